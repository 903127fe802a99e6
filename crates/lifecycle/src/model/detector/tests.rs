//! The detector on the models of resources.
#![allow(clippy::unwrap_used, reason = "a failure here is the test's failure")]

use serde_json::{Value as Json, json};

use super::*;

fn has_secret(type_name: &str, model: &Json) -> bool {
    let resource = generated::resource_by_cfn(&format!("AWS::{type_name}")).unwrap();
    let mut members = crate::model::convert::from_cfn(model, resource.properties()).unwrap();
    let owners = [type_name.rsplit("::").next().unwrap()];
    let detector = Detector { owners: &owners, is_public: &|text| text == "shop-Orders-7TqLm2VxR9aB" };
    detector.mark(&mut members, Object::of(resource));
    Value::from(members).contains_secret()
}

fn is_secret_variable(name: &str, value: &str) -> bool {
    has_secret("Lambda::Function", &json!({"Environment": {"Variables": {name: value}}}))
}

#[test]
fn variables_are_secret_by_name_or_unless_plainly_harmless() {
    for (name, value) in [
        ("STRIPE_KEY", "abc"),
        ("DB_PASS", "summer"),
        ("PGPASSWORD", "summer"),
        ("SECRET_KEY_BASE", "1234"),
        ("DB", "Server=db;User Id=app;Password=summer"),
        ("DATABASE_URL", "postgres://app:summer@db/shop"),
        ("PASSCODE", "4815162342"),
        ("A", "Bearer summer"),
        ("A", "--password summer"),
        ("A", "hunter2"),
        ("A", "correct-horse-battery"),
        ("A", "3f9c2ab07d1e"),
        ("A", "xKqPzLmNvB"),
        ("A", "123e4567-e89b-42d3-a456-426614174000"),
        ("A", "https://example.com/hook/Zk3Jq8Lm2Xv9"),
        ("A", "https://example.com/?sig=abc"),
        ("A", r#"{"level": "info", "pass": "summer"}"#),
        ("A", "ü\u{1b}=\"é"),
        ("DBPW", "summer"),
        ("MYSQLPWD2", "summer"),
        ("STRIPEKEY", "summer"),
        ("A", "bob:summer"),
        ("A", "admin:1234"),
        ("A", "root/summer"),
        ("A", "--user bob:summer"),
        ("A", "/bin/redis --requirepass summer"),
        ("A", "--auth,summer"),
        ("A", "mysql -psummer"),
        ("A", r#"["-a", "summer"]"#),
    ] {
        assert!(is_secret_variable(name, value), "{name}={value}");
    }
    for (name, value) in [
        ("LOG_LEVEL", "INFO"),
        ("TOKEN_TTL", "3600"),
        ("SECRET_ARN", "arn:aws:secretsmanager:eu-west-1:123456789012:secret:db-AbC123"),
        ("USE_AUTH", "true"),
        ("TABLE", "shop-Orders-7TqLm2VxR9aB"),
        ("REGIONS", "eu-west-1,ap-northeast-1"),
        ("QUEUE", "https://sqs.eu-west-1.amazonaws.com/123456789012/orders"),
        ("HOST", "db.example.com:5432"),
        ("SUBNET", "subnet-0a1b2c3d"),
        ("RANGE", "10.0.0.0/16"),
        ("HOME", "/opt/app"),
        ("A", r#"{"level": "info"}"#),
        ("DB_PASS", ""),
        ("CACHE", "redis:6379"),
        ("PATH", "/usr/bin:/bin"),
        ("OPTIONS", "-p 8080"),
    ] {
        assert!(!is_secret_variable(name, value), "{name}={value}");
    }
}

#[test]
fn activation_code_and_device_key_are_credentials_but_what_describes_them_is_not() {
    for (name, expected) in [
        ("ActivationCode", true),
        ("GatewayActivationCode", true),
        ("DeviceSpecificKey", true),
        ("ActivationId", false),
        ("ActivationCodeExpiry", false),
        ("ActivationStatusCode", false),
        ("CountryCode", false),
        ("DeviceSpecificKeyId", false),
        ("DeviceSpecificName", false),
        ("DeviceKey", false),
    ] {
        // The type declares none of them, and the value shows nothing.
        assert_eq!(has_secret("SQS::Queue", &json!({name: "summer"})), expected, "{name}");
    }
}

#[test]
fn count_of_tokens_is_harmless_but_a_numeric_credential_is_not() {
    for (name, value, expected) in [
        ("MAX_TOKENS", "1024", false),
        ("maxOutputTokens", "200000", false),
        ("MAX_TOKENS_TO_SAMPLE", "300", false),
        ("TOKEN_LIMIT", "4096", false),
        ("MODEL", r#"{"max_tokens": 1024}"#, false),
        ("OPTIONS", "--max-tokens 1024", false),
        ("API_TOKEN", "1024", true),
        ("DB_PASSWORD", "1024", true),
        ("AUTH_TOKENS", "1024", true),
        ("API_TOKENS", "4815162342", true),
        ("API_TOKENS", "summer", true),
        ("MODEL", r#"{"token": 1024}"#, true),
    ] {
        assert_eq!(is_secret_variable(name, value), expected, "{name}={value}");
    }
}

#[test]
fn vendors_key_is_secret_without_a_label_but_a_similar_name_is_not() {
    let is_secret = |text: &str| {
        has_secret("CloudFront::Function", &json!({"FunctionCode": format!("var upstream = \"{text}\";")}))
    };
    for parts in [
        ["ABSK", "QmVkcm9j"],
        ["bedrock-api-key-", "YmVkcm9j"],
        ["ghp", "_"],
        ["ghr", "_"],
        ["ghu", "_"],
        ["sk-", "admin-"],
        ["sk-", "svcacct-"],
        ["sk-madeUp", "T3BlbkFJ"],
    ] {
        assert!(is_secret(&(parts.concat() + &"madeUp".repeat(4))), "{parts:?}");
    }
    for name in ["bedrock-api-key-production", "sk-admin-dashboard-1a2b3c4", "ghr_runner_scale_up_queue"] {
        assert!(!is_secret(name), "{name}");
    }
}

#[test]
fn keys_of_a_lorawan_device_are_secret_but_its_addresses_are_not() {
    let is_secret = |device: Json| has_secret("IoTWireless::WirelessDevice", &json!({"LoRaWAN": device}));
    let hex = "0f".repeat(16);
    for key in ["AppKey", "NwkKey"] {
        assert!(is_secret(json!({"OtaaV11": {key: hex}})), "{key}");
    }
    for key in ["AppSKey", "FNwkSIntKey", "NwkSEncKey", "SNwkSIntKey"] {
        assert!(is_secret(json!({"AbpV11": {"SessionKeys": {key: hex}}})), "{key}");
    }
    assert!(is_secret(json!({"AbpV10x": {"SessionKeys": {"NwkSKey": hex}}})));
    assert!(!is_secret(json!({"DevEui": hex[..16], "OtaaV11": {"JoinEui": hex[..16]}})));
}

#[test]
fn argument_is_judged_with_the_one_before_it() {
    for (command, expected) in [
        (json!(["redis-server", "--requirepass", "summer"]), true),
        (json!(["redis-cli", "-a", "summer"]), true),
        (json!(["redis-cli", "AUTH", "1234"]), true),
        (json!(["curl", "-u", "bob:summer"]), true),
        (json!(["serve", "-p", "8080", "--level", "info"]), false),
        (json!(["serve", "--no-auth", "--key-file", "/etc/tls"]), false),
    ] {
        let model = json!({"ContainerDefinitions": [{"Command": command}]});
        assert_eq!(has_secret("ECS::TaskDefinition", &model), expected, "{command}");
    }
}

#[test]
fn labels_descriptions_and_conditions_keep_no_generated_string() {
    let policy = |key: &str, text: &str| json!({"Statement": [{"Condition": {"StringEquals": {key: [text]}}}]});
    for (text, expected) in [("Zk3Jq8Lm2Xv9", true), ("shop", false), ("shop-Orders-7TqLm2VxR9aB", false)] {
        let rule = json!({"IpProtocol": "tcp", "Description": format!("Opened for {text}.")});
        for (type_name, model) in [
            ("ECS::TaskDefinition", json!({"ContainerDefinitions": [{"DockerLabels": {"vendor": text}}]})),
            ("Lambda::Function", json!({"Description": format!("Calls the vendor of invoices with {text}")})),
            ("EC2::SecurityGroup", json!({"SecurityGroupIngress": [rule]})),
            ("CloudWatch::Alarm", json!({"AlarmDescription": format!("See https://example.com/{text}")})),
            ("S3::BucketPolicy", json!({"PolicyDocument": policy("aws:Referer", text)})),
            ("IAM::Role", json!({"AssumeRolePolicyDocument": policy("aws:PrincipalTag/a", text)})),
            ("Logs::ResourcePolicy", json!({"PolicyDocument": policy("sts:ExternalId", text).to_string()})),
        ] {
            assert_eq!(has_secret(type_name, &model), expected, "{type_name} {model}");
        }
    }
    assert!(has_secret("IAM::Role", &json!({"AssumeRolePolicyDocument": policy("sts:ExternalId", "hunter2")})));
    assert!(has_secret("Lambda::Function", &json!({"Description": "Needs DBPW=summer"})));
}

#[test]
fn free_places_and_typed_credentials_follow_from_the_schema() {
    const RANDOM: &str = "Zk3Jq8Lm2Xv9";
    let pair = json!([{"Name": "A", "Value": RANDOM}]);
    let origin = json!({"OriginCustomHeaders": [{"HeaderName": "X-Verify", "HeaderValue": RANDOM}]});
    let header = json!({"HttpHeaderConfig": {"HttpHeaderName": "X-Verify", "Values": [RANDOM]}});
    for (type_name, model, expected) in [
        ("ApiGateway::ApiKey", json!({"Value": "word"}), true),
        ("ApiGateway::Stage", json!({"Variables": {"a": RANDOM}}), true),
        ("CloudFront::Distribution", json!({"DistributionConfig": {"Origins": [origin]}}), true),
        ("EC2::Instance", json!({"UserData": "IyEvYmluL3No"}), true),
        ("ECS::TaskDefinition", json!({"ContainerDefinitions": [{"Environment": pair}]}), true),
        ("ECS::TaskDefinition", json!({"ContainerDefinitions": [{"Command": ["run", RANDOM]}]}), true),
        ("ElasticLoadBalancingV2::ListenerRule", json!({"Conditions": [header]}), true),
        ("ECS::TaskDefinition", json!({"ContainerDefinitions": [{"DockerLabels": {"a": "u:$apr1$x"}}]}), true),
        ("Glue::Job", json!({"DefaultArguments": {"--a": RANDOM}}), true),
        ("SSM::Parameter", json!({"Value": RANDOM}), true),
        ("SSM::Parameter", json!({"Name": "/db/password", "Value": "word"}), true),
        ("SNS::Subscription", json!({"Endpoint": "https://hooks.slack.com/services/T0/B0/x"}), true),
        ("StepFunctions::StateMachine", json!({"DefinitionString": r#"{"x-api-key": "summer"}"#}), true),
        ("SSM::Parameter", json!({"Name": "/shop/a-rather-long-name-of-a-setting", "Value": "on"}), false),
        ("SQS::Queue", json!({"Tags": [{"Key": "commit", "Value": RANDOM}]}), false),
        ("CloudWatch::Alarm", json!({"Dimensions": pair, "AlarmDescription": "The secret: rotated"}), false),
        ("ApiGateway::Authorizer", json!({"AuthorizerCredentials": "arn:aws:iam::1:role/a"}), false),
    ] {
        assert_eq!(has_secret(type_name, &model), expected, "{type_name} {model}");
    }
}

#[test]
fn url_to_which_aws_delivers_is_a_free_value() {
    for (url, expected) in [
        ("https://events.eu.pagerduty.com/integration/3f9c2ab07d1e4c553f9c2ab07d1e4c55/enqueue", true),
        ("https://alerts.example.com/v1/sns?routing=sales", true),
        ("https://eo4x7k2m9q1z8w3.m.example.net", true),
        ("https://example.com/notify/123e4567-e89b-42d3-a456-426614174000", true),
        ("https://api.example.com/v1/orders", false),
        ("https://api.example.com/{proxy}", false),
        ("https://a1b2c3d4e5.execute-api.eu-west-1.amazonaws.com/prod/orders", false),
        ("https://shop-Orders-7TqLm2VxR9aB/orders", false),
        ("ops2024x7@example.com", false),
    ] {
        for (type_name, model) in [
            ("SNS::Subscription", json!({"Endpoint": url})),
            ("SNS::Topic", json!({"Subscription": [{"Endpoint": url}]})),
            ("Events::ApiDestination", json!({"InvocationEndpoint": url})),
            ("ApiGatewayV2::Integration", json!({"IntegrationUri": url})),
            ("IoT::TopicRule", json!({"TopicRulePayload": {"Actions": [{"Http": {"Url": url}}]}})),
        ] {
            assert_eq!(has_secret(type_name, &model), expected, "{type_name} {url}");
        }
    }
    let issuer = "https://oidc.eks.eu-west-1.amazonaws.com/id/3F9C2AB07D1E4C553F9C2AB07D1E4C55";
    assert!(!has_secret("IAM::OIDCProvider", &json!({"Url": issuer})));
    assert!(!has_secret("ApiGatewayV2::Authorizer", &json!({"JwtConfiguration": {"Issuer": issuer}})));
}

#[test]
fn code_and_documents_are_secret_only_for_a_labeled_credential() {
    let code = |text: &str| ("CloudFront::Function", json!({"FunctionCode": text}));
    let document = |member: Json| ("SSM::Document", json!({"Content": {"mainSteps": [{"inputs": member}]}}));
    for ((type_name, model), expected) in [
        (code(r#"var expected = "Basic c3RhZ2U6c3VtbWVy";"#), true),
        (code(r#"var release = "Zk3Jq8Lm2Xv9";"#), false),
        (document(json!({"runCommand": ["agent register --auth Zk3Jq8Lm2Xv9"]})), true),
        (document(json!({"vendorKey": "Zk3Jq8Lm2Xv9"})), true),
        (document(json!({"commit": "Zk3Jq8Lm2Xv9", "partitionKey": "orders"})), false),
    ] {
        assert_eq!(has_secret(type_name, &model), expected, "{model}");
    }
}

#[test]
fn parts_of_a_text_include_passwords_that_look_like_words() {
    let parts = |text| Vec::from_iter(super::credential_parts(text));
    assert_eq!(parts("log in with password=midsummer, as user=admin"), ["midsummer"]);
    assert_eq!(parts("postgres://app:midwinter@db/shop"), ["midwinter"]);
}

#[test]
fn only_a_whole_address_block_is_exempt_from_the_search() {
    let is_secret = |address: &str| has_secret("WAFv2::IPSet", &json!({"Addresses": [address]}));
    assert!(!is_secret("2001:0db8:85a3:0000:0000:8a2e:0370:7334/128"));
    assert!(is_secret("10.0.0.0/8 password=summer"));
}
