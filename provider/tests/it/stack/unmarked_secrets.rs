//! Secrets that no program has marked, or that have lost their mark, stay out of the state's clear text.

use serde_json::{Value as Json, json};
use value::{Map, Value};

use super::driver::{Fault, Resource, Stack, database, function, resource, role};

const CANARY: &str = "Zk3Jq8Lm2Xv9";
/// The detector takes this for a harmless word.
const WORD: &str = "summertime";

fn secret(text: &str) -> Json {
    json!({"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "value": text})
}

fn with_variables(variables: Json) -> Resource {
    function("worker").with("environment", json!({"variables": variables}))
}

fn parameter(name: &str, value: Json) -> Resource {
    resource("ssm:Parameter", json!({"name": name, "type": "String", "value": value}))
}

fn set_variables(stack: &Stack, variables: Json) {
    stack.cloud.change("worker", json!({"Environment": {"Variables": variables}}));
}

fn has_in_clear(properties: &Map, text: &str) -> bool {
    fn within(value: &Value, text: &str) -> bool {
        match value {
            Value::String(string) => string.contains(text),
            Value::Array(items) => items.iter().any(|item| within(item, text)),
            Value::Object(members) => has_in_clear(members, text),
            _ => false,
        }
    }
    properties.values().any(|value| within(value, text))
}

#[track_caller]
fn assert_encrypted(stack: &Stack, text: &str) {
    let sides = || stack.state.iter().flat_map(|entry| [&entry.inputs, &entry.outputs]);
    assert!(!sides().any(|side| has_in_clear(side, text)), "{:?}", Vec::from_iter(sides()));
    assert!(sides().flat_map(Map::values).any(|it| it.any(&|part| part.as_str().is_some_and(|it| it.contains(text)))));
}

#[test]
fn credential_that_someone_adds_is_secret_and_other_values_are_not() {
    for program in [with_variables(json!({"LEVEL": "info"})), function("worker")] {
        let edited = program.clone().with("description", json!("edited"));
        let runs: [&dyn Fn(&mut Stack); 3] = [
            &|stack| _ = stack.refresh().succeeds().never_mentions(CANARY),
            &|stack| _ = stack.up(&edited).succeeds().never_mentions(CANARY),
            &|stack| {
                stack.cloud.fail_next("update", Fault::Halfway);
                stack.up(&edited).fails_with(&["denied"]).never_mentions(CANARY);
            },
        ];
        for run in runs {
            let mut stack = Stack::deployed(&program);
            set_variables(&stack, json!({"DB_PASSWORD": CANARY, "STAGE": "blue"}));
            run(&mut stack);
            assert_encrypted(&stack, CANARY);
            assert!(has_in_clear(&stack.current().outputs, "blue"));
        }
    }
}

#[test]
fn text_that_someone_replaces_with_a_credential_is_secret_after_an_update() {
    let parameter = parameter("db-password", json!("none"));
    let mut stack = Stack::deployed(&parameter);
    stack.cloud.change("db-password", json!({"Value": CANARY}));
    stack.up(&parameter.with("description", json!("edited"))).succeeds();
    assert_encrypted(&stack, CANARY);
}

#[test]
fn value_of_a_parameter_is_secret_only_by_its_name_its_format_or_a_label() {
    let token = ["ghp", "_", &"madeUp".repeat(4)].concat();
    for (name, value, is_secret) in [
        ("/dns/zone", "Z0123456789ABCDEFGHIJ", false),
        ("/shop/bucket", "shop-assets-1a2b3c4", false),
        ("/auth/user-pool", "eu-west-1_Zk3Jq8Lm2", false),
        ("/shop/image-tag", "3f9c2ab", false),
        ("/shop/image", "shop:latest", false),
        ("/vpc/private-subnets", "subnet-0a1b2c3d,subnet-1a2b3c4d", false),
        ("/kms/key-id", "123e4567-e89b-42d3-a456-426614174000", false),
        ("/kms/key", "arn:aws:kms:eu-west-1:123456789012:key/1", false),
        ("/model/max-tokens", "1024", false),
        ("/db/password", WORD, true),
        ("/db/password/prod", WORD, true),
        ("/secrets/vendor", CANARY, true),
        ("/vendor/key", CANARY, true),
        ("/vendor/auth", CANARY, true),
        ("/db/url", "postgres://app:summer@db/shop", true),
        ("/db/settings", r#"{"user": "app", "password": "summer"}"#, true),
        ("/vendor/call", "Bearer Zk3Jq8Lm2Xv9", true),
        ("/ci/checkout", &token, true),
    ] {
        let program = parameter(name, json!("none")).ignoring("value");
        let mut stack = Stack::deployed(&program);
        stack.cloud.change(name, json!({"Value": value}));
        stack.refresh().succeeds();
        stack.up(&program).succeeds().writes(&[]);
        assert_eq!(stack.current().outputs["value"].is_secret(), is_secret, "{name} after a refresh");

        // `get` reads as an import does.
        stack.state.clear();
        stack.import(&program, name);
        assert_eq!(stack.current().outputs["value"].is_secret(), is_secret, "{name} after an import");
    }
}

#[test]
fn secure_string_and_the_programs_secret_stay_secret_under_a_neutral_name() {
    let program = parameter("vendor", secret("none")).ignoring("value");
    let mut stack = Stack::deployed(&program);
    stack.cloud.change("vendor", json!({"Value": CANARY}));
    stack.refresh().succeeds();
    assert_encrypted(&stack, CANARY);

    stack.state.clear();
    stack.cloud.change("vendor", json!({"Type": "SecureString"}));
    stack.import(&program, "vendor");
    assert_encrypted(&stack, CANARY);
}

/// The state does not show whether a mark is the program's, so no read may remove it.
#[test]
fn stored_mark_of_a_parameter_ends_when_the_program_has_the_value_in_clear() {
    let ignoring = parameter("tag", json!("none")).ignoring("value");
    let mut stack = Stack::deployed(&ignoring);
    for value in ["password=summer", "3f9c2ab"] {
        stack.cloud.change("tag", json!({"Value": value}));
        stack.refresh().succeeds();
        assert_encrypted(&stack, value);
    }

    stack.up(&parameter("tag", json!("3f9c2ab"))).succeeds().writes(&[]);
    stack.cloud.change("tag", json!({"Value": "7d1e4c5"}));
    stack.refresh().succeeds();
    stack.up(&ignoring).succeeds().writes(&[]);
    assert!(!stack.current().outputs["value"].is_secret());
}

#[test]
fn changed_count_of_tokens_stays_readable() {
    let mut stack = Stack::deployed(&with_variables(json!({"MAX_TOKENS": "4096"})));
    set_variables(&stack, json!({"MAX_TOKENS": "1024"}));
    stack.refresh().succeeds();
    let entry = stack.current();
    assert!(has_in_clear(&entry.inputs, "1024") && has_in_clear(&entry.outputs, "1024"));
}

#[test]
fn keys_of_a_lorawan_device_are_encrypted_after_a_create_and_an_import() {
    let (key, address) = ("0f".repeat(16), "1e".repeat(8));
    let session = json!({"appSKey": key, "fNwkSIntKey": key, "nwkSEncKey": key, "sNwkSIntKey": key});
    for activation in [
        json!({"otaaV11": {"appKey": key, "nwkKey": key, "joinEui": address}}),
        json!({"otaaV10x": {"appKey": key, "appEui": address}}),
        json!({"abpV11": {"devAddr": address[..8], "sessionKeys": session}}),
        json!({"abpV10x": {"devAddr": address[..8], "sessionKeys": {"appSKey": key, "nwkSKey": key}}}),
    ] {
        let inputs = json!({"type": "LoRaWAN", "destinationName": "uplink", "loRaWan": activation});
        let device = resource("iotwireless:WirelessDevice", inputs);
        let mut stack = Stack::deployed(&device);
        assert_encrypted(&stack, &key);

        let id = stack.state.remove(0).id;
        stack.import(&device, &id);
        assert_encrypted(&stack, &key);
        assert!(has_in_clear(&stack.current().outputs, &address[..8]));
        stack.up(&device).succeeds().writes(&[]);
    }
}

#[test]
fn value_that_the_program_has_in_clear_stays_readable() {
    let mut stack = Stack::deployed(&with_variables(json!({"BUILD": CANARY})));
    set_variables(&stack, json!({"STAGE": "blue"}));
    stack.refresh().succeeds();
    assert!(!stack.current().outputs["environment"].contains_secret());
}

#[test]
fn import_encrypts_credentials_and_any_program_takes_it_over_without_a_write() {
    for value in [secret(CANARY), json!(CANARY)] {
        let program = parameter("db-password", value.clone());
        let mut stack = Stack::deployed(&program);
        stack.state.clear();
        stack.import(&program, "db-password");
        assert_encrypted(&stack, CANARY);
        stack.drift_job().reports_drift(&[]);
        stack.up(&program).succeeds().writes(&[]);
        assert_eq!(has_in_clear(&stack.current().outputs, CANARY), value.is_string());
    }

    let details = json!({"client_id": "shop", "client_secret": WORD});
    let inputs = json!({"userPoolId": "pool", "providerName": "Google", "providerType": "Google"});
    let provider = resource("cognito:UserPoolIdentityProvider", inputs).with("providerDetails", details);
    let mut stack = Stack::deployed(&provider);
    assert_encrypted(&stack, WORD);
    stack.drift_job().reports_drift(&[]);
    stack.up(&provider).changes_nothing();
}

#[test]
fn import_omits_a_generated_credential_from_its_inputs() {
    let key = |value: Json| resource("apigateway:ApiKey", json!({"name": "shop"})).with("value", value);
    for (value, step) in [(Json::Null, "same"), (json!(CANARY), "same"), (json!("another-key-of-this-shop"), "replace")]
    {
        let mut stack = Stack::disposable(&key(json!(CANARY)));
        let id = stack.state.remove(0).id;
        stack.import(&key(Json::Null), &id);
        assert!(!stack.current().inputs.contains_key("value"));
        assert_encrypted(&stack, CANARY);
        stack.preview(&key(value)).succeeds().plans(&[step]);
    }
}

#[test]
fn plain_password_is_encrypted_and_an_existing_one_costs_an_update_without_a_write() {
    let directory = json!({"name": "corp.example.com", "size": "Small", "password": WORD, "vpcSettings": {"vpcId": "v", "subnetIds": []}});
    let user = json!({"engine": "redis", "userId": "app", "userName": "app"});
    let mode = json!({"type": "password", "passwords": [WORD]});
    for program in [
        database("db").with("masterUserPassword", json!(WORD)),
        resource("directoryservice:SimpleAd", directory),
        resource("elasticache:User", user.clone()).with("passwords", json!([WORD])),
        resource("elasticache:User", user).with("authenticationMode", mode.clone()),
        resource("memorydb:User", json!({"userName": "app", "authenticationMode": mode})),
    ] {
        let mut stack = Stack::deployed(&program);
        assert_encrypted(&stack, WORD);

        // As an earlier release has stored it.
        fn reveal(value: &mut Value) {
            *value = std::mem::take(value).into_unsecret();
            value.each_child_mut(reveal);
        }
        let entry = stack.current();
        entry.inputs.values_mut().chain(entry.outputs.values_mut()).for_each(reveal);
        stack.drift_job().reports_drift(&[]);
        stack.up(&program.clone().replaced_on_changes()).succeeds().plans(&["update"]).writes(&[]);
        assert_encrypted(&stack, WORD);
        stack.up(&program).changes_nothing();
    }
}

#[test]
fn nested_password_of_an_extension_resource_is_encrypted_but_its_data_is_not() {
    let properties = json!({
        "UserName": "app",
        "LoginProfile": {"Password": WORD},
        "Policies": [{"PolicyName": "read", "PolicyDocument": {"token": "example", "USE_TOKEN": "sometimes"}}],
    });
    let inputs = json!({"type": "AWS::IAM::User", "properties": properties, "writeOnly": ["LoginProfile.Password"]});
    let program = resource("index:ExtensionResource", inputs);
    let mut stack = Stack::deployed(&program);
    assert_encrypted(&stack, WORD);
    for text in ["read", "example", "sometimes"] {
        assert!(has_in_clear(&stack.current().inputs, text), "{text}");
    }
    stack.up(&program).changes_nothing();
}

#[test]
fn secret_stays_marked_when_it_is_restored_or_copied() {
    let mut stack = Stack::deployed(&with_variables(json!({"GREETING": secret(WORD), "LEVEL": "info"})));
    set_variables(&stack, json!({"COPY": WORD}));
    stack.refresh().succeeds();
    assert_encrypted(&stack, WORD);

    set_variables(&stack, json!({"COPY": null, "GREETING": null}));
    for _ in 0..2 {
        stack.refresh().succeeds();
    }
    set_variables(&stack, json!({"GREETING": WORD}));
    stack.refresh().succeeds();
    assert_encrypted(&stack, WORD);
    assert!(has_in_clear(&stack.current().outputs, "info"));

    // A program without the secret ends that.
    stack.up(&with_variables(json!({"LEVEL": "info"}))).succeeds();
    set_variables(&stack, json!({"STAGE": "blue"}));
    stack.refresh().succeeds();
    assert!(has_in_clear(&stack.current().outputs, "blue"));
}

#[test]
fn output_that_contains_a_secret_is_secret_unless_the_secret_is_public() {
    for (text, is_secret) in
        [("project-x", true), ("123456789012", false), ("eu-west-1", false), ("worker-one", false), ("role", false)]
    {
        let mut stack = Stack::deployed(&role("worker-one").with("description", secret(text)));
        stack
            .cloud
            .change("worker-one", json!({"Arn": "arn:aws:iam:eu-west-1:123456789012:role/project-x/worker-one"}));
        stack.refresh().succeeds();
        assert_eq!(stack.current().outputs["arn"].is_secret(), is_secret, "{text}");
    }
}

#[test]
fn parent_hides_what_a_separate_resource_may_have_as_a_secret() {
    let rule = |cidr: &str| json!({"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "CidrIp": cidr});
    let own = json!([{"ipProtocol": "tcp", "fromPort": 22, "toPort": 22, "cidrIp": "10.0.0.0/8"}]);
    let group = resource("ec2:SecurityGroup", json!({"groupDescription": "web", "securityGroupIngress": own}));
    let mut stack = Stack::deployed(&group);
    let id = stack.first_id();
    stack.cloud.change(&id, json!({"SecurityGroupIngress": [rule("10.0.0.0/8"), rule("203.0.113.7/32")]}));
    stack.refresh().succeeds().warns(&["fromPort: 22"]).never_mentions("203.0.113.7");
    assert_encrypted(&stack, "203.0.113.7");

    // The list stays readable when that rule goes.
    stack.cloud.change(&id, json!({"SecurityGroupIngress": [rule("10.0.0.0/8"), rule("0.0.0.0/0")]}));
    stack.refresh().succeeds().warns(&["0.0.0.0/0"]);
    assert!(!stack.current().outputs["securityGroupIngress"].contains_secret());

    let mut stack = Stack::deployed(&role("worker"));
    let document = json!({"Statement": [{"Resource": WORD}]});
    stack.cloud.change("worker", json!({"Policies": [{"PolicyName": "partner", "PolicyDocument": document}]}));
    stack.up(&role("worker").with("description", json!("edited"))).succeeds().warns(&["partner"]);
    assert_encrypted(&stack, WORD);
}

#[test]
fn third_partys_generated_credential_is_secret() {
    let client = resource(
        "index:ExtensionResource",
        json!({"type": "AWS::Logs::LogGroup", "properties": {"LogGroupName": "a"}}),
    );
    let mut stack = Stack::deployed(&client);
    stack.cloud.change("a", json!({"ClientSecret": WORD}));
    stack.refresh().succeeds().reports_drift(&[]);
    assert_encrypted(&stack, WORD);
    assert!(has_in_clear(&stack.current().outputs, "arn:aws:logs"));
}
