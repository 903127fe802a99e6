//! Tests the package's functions over gRPC.

use serde_json::{Value as Json, json};
use tests::harness::binaries::built;
use tests::harness::cloud::{ACCOUNT, Cloud};
use tests::harness::endpoint::{Endpoint, Reply};
use tonic::Code;

use crate::support::{Provider, REGION, assert_error, secret, unknown};

fn put_parameter(cloud: &Cloud, name: &str, kind: &str, value: &str) {
    ureq::post(cloud.url())
        .header("x-amz-target", "AmazonSSM.PutParameter")
        .header("x-emu-region", REGION)
        .content_type("application/x-amz-json-1.1")
        .send(json!({"Name": name, "Type": kind, "Value": value}).to_string())
        .unwrap();
}

fn json_response(status: u16, body: &Json) -> Reply {
    Reply::Says(status, "application/x-amz-json-1.0", body.to_string())
}

/// Builds a value for each required property of an object in the package schema.
fn required_arguments(inputs: &Json) -> Json {
    let names = inputs["required"].as_array().into_iter().flatten().map(|name| name.as_str().unwrap());
    let sample = |name: &str| match inputs["properties"][name]["type"].as_str() {
        Some("integer" | "number") => json!(1),
        Some("boolean") => json!(true),
        Some("array") => json!(["a"]),
        _ => json!("a"),
    };
    names.map(|name| (name, sample(name))).collect()
}

#[tokio::test]
async fn location_functions_follow_the_region() {
    let (_cloud, provider) = Provider::on_emulator(json!({"region": "cn-north-1"})).await;
    for (function, expected) in [
        ("index:getAccountId", json!({"accountId": ACCOUNT})),
        ("index:getRegion", json!({"region": "cn-north-1"})),
        ("index:getUrlSuffix", json!({"urlSuffix": "amazonaws.com.cn"})),
        ("index:getPartition", json!({"partition": "aws-cn", "dnsSuffix": "amazonaws.com.cn"})),
    ] {
        assert_eq!(provider.invoke(function, json!({})).await.unwrap(), expected);
    }
    for (region, zone) in [(Json::Null, "cn-north-1a"), (json!(""), "cn-north-1a"), (json!("eu-west-1"), "eu-west-1a")]
    {
        assert_eq!(provider.invoke("index:getAzs", json!({"region": region})).await.unwrap()["azs"][0], zone);
    }
    assert_error(provider.invoke("index:getAzs", json!({"region": "EU West"})).await, "must be a region name");
}

#[tokio::test]
async fn secure_strings_and_results_of_secret_arguments_are_secret() {
    let cloud = Cloud::start().unwrap();
    let mut provider = Provider::start_with(cloud.url(), json!({}), &[("PULUMI_AWS_NATIVE_RPC_LOG", "-")]).await;
    put_parameter(&cloud, "plain", "String", "visible");
    put_parameter(&cloud, "list", "StringList", "a,b");
    put_parameter(&cloud, "secure", "SecureString", "hunter2hunter2");
    let string = async |name: Json| provider.invoke("index:getSsmParameterString", json!({"name": name})).await;
    assert_eq!(string(json!("plain")).await.unwrap(), json!({"value": "visible"}));
    assert_eq!(string(secret("plain")).await.unwrap(), json!({"value": secret("visible")}));
    assert_eq!(string(json!("secure")).await.unwrap(), json!({"value": secret("hunter2hunter2")}));
    assert_eq!(string(unknown()).await.unwrap(), json!({}));
    assert_error(string(json!("list")).await, "use getSsmParameterList");
    assert_error(string(Json::Null).await, "missing required property 'name'");
    assert_error(string(secret("hidden-name")).await, "parameter '[secret]' does not exist in us-east-1");
    assert_eq!(
        provider.invoke("index:getSsmParameterList", json!({"name": "list"})).await.unwrap()["value"],
        json!(["a", "b"])
    );
    // The SDKs' plain functions remove the mark.
    let inputs = json!({"type": "String", "value": "db://hunter2hunter2", "description": "visible"});
    let checked = provider.resource("ssm:Parameter").check(&json!({}), &inputs).await.unwrap();
    assert_eq!((&checked["value"], &checked["description"]), (&secret("db://hunter2hunter2"), &json!("visible")));
    let log = provider.0.log().unwrap();
    assert!(log.contains("getSsmParameterString") && !log.contains("hunter2"), "{log}");
}

#[tokio::test]
async fn import_value_reads_every_page() {
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    let exports: Json = (0..250).map(|index| (format!("export-{index:03}"), format!(" <{index}> & "))).collect();
    ureq::put(format!("{}/_emu/exports?account={ACCOUNT}&region={REGION}", cloud.url())).send_json(exports).unwrap();
    assert_eq!(
        provider.invoke("index:importValue", json!({"name": "export-249"})).await.unwrap()["value"],
        " <249> & "
    );
    assert_error(provider.invoke("index:importValue", json!({"name": "other"})).await, "unknown export 'other'");
}

#[tokio::test]
async fn each_service_follows_its_own_endpoint() {
    let cloud = Cloud::start().unwrap();
    let named = json!({"name": "a"});
    for (service, function, arguments) in [
        ("cloudcontrol", "ssm:getParameter", &named),
        ("cloudformation", "index:importValue", &named),
        ("ec2", "index:getAzs", &named),
        ("ec2", "ec2:getDefaultVpc", &json!({})),
        ("ecr", "ecr:getAuthorizationToken", &json!({})),
        ("secretsmanager", "secretsmanager:getSecretVersion", &json!({"secretId": "a"})),
        ("ssm", "index:getSsmParameterString", &named),
        ("sts", "index:getAccountId", &named),
    ] {
        let [setting, variable] = [(); 2].map(|()| Endpoint::start(json_response(400, &json!({}))).unwrap());
        let name = format!("AWS_ENDPOINT_URL_{}", service.to_uppercase().replace("SECRETS", "SECRETS_"));
        for (settings, expected) in [(json!({"endpoints": {service: setting.url()}}), (1, 0)), (json!({}), (1, 1))] {
            let provider = Provider::start_with(cloud.url(), settings, &[(&name, variable.url())]).await;
            provider.invoke(function, arguments.clone()).await.unwrap_err();
            assert_eq!((setting.requests(), variable.requests()), expected, "{service}");
        }
    }
}

#[tokio::test]
async fn service_calls_retry_throttling_and_name_a_denied_action() {
    let mut codes = ["ThrottlingException", "AccessDeniedException"].into_iter();
    let ssm = Endpoint::scripted(move |_, _| json_response(400, &json!({"__type": codes.next()}))).unwrap();
    let provider = Provider::start_with(ssm.url(), json!({}), &[]).await;
    let result = provider.invoke("index:getSsmParameterString", json!({"name": "a"})).await;
    assert_eq!(assert_error(result, "the IAM action ssm:GetParameter").code(), Code::PermissionDenied);
}

#[tokio::test]
async fn getters_join_identifier_parts_and_keep_document_keys() {
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    let missing =
        provider.invoke("quicksight:getDataSet", json!({"dataSetId": "ds1", "awsAccountId": "111122223333"})).await;
    assert_eq!(assert_error(missing, r#"AWS::QuickSight::DataSet "111122223333|ds1""#).code(), Code::NotFound);
    assert_error(provider.invoke("iam:getRole", json!({})).await, r#"missing identifier property "roleName""#);

    let policy = json!({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole"}]});
    cloud
        .create_resource(REGION, "AWS::IAM::Role", &json!({"RoleName": "app", "AssumeRolePolicyDocument": policy}))
        .unwrap();
    assert_eq!(
        provider.invoke("iam:getRole", json!({"roleName": "app"})).await.unwrap()["assumeRolePolicyDocument"],
        policy
    );
}

#[tokio::test]
async fn find_resources_filters_by_properties_and_tags_within_bounds() {
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    for (name, days, team) in [("a", 7, "shop"), ("b", 14, "shop"), ("c", 14, "bank")] {
        let model = json!({"LogGroupName": name, "RetentionInDays": days, "Tags": [{"Key": "team", "Value": team}]});
        cloud.create_resource(REGION, "AWS::Logs::LogGroup", &model).unwrap();
    }
    let find = async |mut arguments: Json| {
        arguments["type"] = "AWS::Logs::LogGroup".into();
        provider.invoke("cloudcontrol:findResources", arguments).await
    };
    for (arguments, ids, truncated) in [
        (json!({"tags": {"team": "*"}}), json!(["a", "b", "c"]), false),
        (json!({"tags": {"team": "shop"}, "properties": {"retentionInDays": 14}}), json!(["b"]), false),
        (json!({"properties": {"tags": [{"value": "bank"}]}}), json!(["c"]), false),
        (json!({"limit": 2}), json!(["a", "b"]), true),
        (json!({"tags": {"other": "*"}, "maxScanned": 2}), json!([]), true),
    ] {
        assert_eq!(
            find(arguments).await.unwrap(),
            json!({"ids": ids, "token": "aws-native:logs:LogGroup", "truncated": truncated})
        );
    }
    assert_error(find(json!({"properties": {"retentionDays": 7}})).await, r#"did you mean "retentionInDays""#);
    assert_error(find(json!({"tag": {}})).await, r#"unknown argument "tag""#);
}

/// A provider whose account has `count` log groups, of which only the last has a tag. The list ends with an empty page.
async fn with_log_groups(count: usize) -> (Endpoint, Provider) {
    let endpoint = Endpoint::scripted(move |_, request| {
        let request: Json = serde_json::from_str(request).unwrap_or_default();
        if let Some(id) = request["Identifier"].as_str() {
            let tags = Vec::from_iter((id == (count - 1).to_string()).then(|| json!({"Key": "team", "Value": "shop"})));
            let properties = json!({"LogGroupName": id, "Tags": tags}).to_string();
            return json_response(200, &json!({"ResourceDescription": {"Identifier": id, "Properties": properties}}));
        }
        let start = request["NextToken"].as_str().map_or(0, |token| token.parse().unwrap());
        let page = Vec::from_iter((start..count.min(start + 100)).map(|id| json!({"Identifier": id.to_string()})));
        let next = (start < count).then(|| (start + 100).to_string());
        json_response(200, &json!({"ResourceDescriptions": page, "NextToken": next}))
    });
    let endpoint = endpoint.unwrap();
    let provider = Provider::start_with(endpoint.url(), json!({}), &[]).await;
    (endpoint, provider)
}

#[tokio::test]
async fn find_resources_returns_a_part_only_at_a_limit_of_the_caller() {
    for (count, mut arguments, expected) in [
        (101, json!({}), Some((101, false))),
        (1003, json!({"tags": {"team": "shop"}}), Some((1, false))),
        (10_000, json!({}), Some((10_000, false))),
        (10_001, json!({}), None),
        (10_001, json!({"limit": 10_000}), Some((10_000, true))),
        (10_001, json!({"maxScanned": 150}), Some((150, true))),
    ] {
        let (_endpoint, provider) = with_log_groups(count).await;
        arguments["type"] = "AWS::Logs::LogGroup".into();
        let result = provider.invoke("cloudcontrol:findResources", arguments).await;
        match expected {
            Some((ids, truncated)) => {
                let result = result.unwrap();
                assert_eq!((result["ids"].as_array().unwrap().len(), &result["truncated"]), (ids, &json!(truncated)));
            }
            None => _ = assert_error(result, "has more than 10000 resources; narrow it with `query`"),
        }
    }
}

#[tokio::test]
async fn find_resources_skips_what_is_listed_but_not_here_and_fails_for_any_other_error() {
    const ASSOCIATION: &str = "AWS::EC2::SubnetRouteTableAssociation";
    let flags = ["--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--seed", "1"];
    let cloud = Cloud::start_binary(&built("cloudcontrol-emulator").unwrap(), &flags).unwrap();
    let provider = Provider::start_with(cloud.url(), json!({"maxRetries": 1}), &[]).await;
    let find = async |arguments: Json| {
        provider.invoke("cloudcontrol:findResources", arguments).await.map(|result| result["ids"].clone())
    };
    for (region, name) in [(REGION, "near"), (REGION, "other"), ("ap-south-1", "far")] {
        let model = json!({"BucketName": name, "Tags": [{"Key": "team", "Value": "shop"}]});
        cloud.create_resource(region, "AWS::S3::Bucket", &model).unwrap();
    }
    let tagged = || json!({"type": "aws-native:s3:Bucket", "tags": {"team": "shop"}});
    assert_eq!(find(tagged()).await.unwrap(), json!(["near", "other"]));
    // Without a filter nothing is read, so the permission to list is enough.
    assert_eq!(find(json!({"type": "aws-native:s3:Bucket"})).await.unwrap(), json!(["far", "near", "other"]));
    assert_error(provider.invoke("s3:getBucket", json!({"bucketName": "far"})).await, "Status Code: 301");

    cloud.create_resource(REGION, "AWS::EC2::VPC", &json!({"CidrBlock": "10.0.0.0/16"})).unwrap();
    let model = json!({"SubnetId": "subnet-1", "RouteTableId": "rtb-1"});
    let association = cloud.create_resource(REGION, ASSOCIATION, &model).unwrap();
    assert_eq!(find(json!({"type": ASSOCIATION})).await.unwrap().as_array().unwrap().len(), 2);
    let of_subnet = json!({"type": ASSOCIATION, "properties": {"subnetId": "subnet-1"}});
    assert_eq!(find(of_subnet).await.unwrap(), json!([association]));

    let fail_read = |code: &str, message: &str| {
        cloud.clear_rules().unwrap();
        let error = json!({"code": code, "message": message});
        cloud.rule(&json!({"when": {"operation": "read", "identifier": "other"}, "then": {"error": error}})).unwrap();
    };
    fail_read("ResourceNotFoundException", "deleted after the list");
    assert_eq!(find(tagged()).await.unwrap(), json!(["near"]));
    for (code, message) in [
        ("AccessDeniedException", "not authorized to perform: s3:GetBucketTagging on arn:aws:s3:::permanentredirect"),
        ("GeneralServiceException", "Access Denied (Service: S3, Status Code: 403)"),
        ("GeneralServiceException", "We encountered an internal error (Service: S3, Status Code: 500)"),
        ("InvalidRequestException", "Invalid request provided"),
    ] {
        fail_read(code, message);
        assert_error(find(tagged()).await, message);
    }
}

#[tokio::test]
async fn get_permissions_combines_the_selected_handlers() {
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    let arguments = json!({"types": ["aws-native:sqs:Queue", "AWS::SNS::Topic"], "operations": ["delete"]});
    let result = provider.invoke("cloudcontrol:getPermissions", arguments).await.unwrap();
    let policy: Json = serde_json::from_str(result["policy"].as_str().unwrap()).unwrap();
    assert_eq!(policy["Statement"][0]["Action"], result["actions"]);
    let allows = |action: &str| result["actions"].as_array().unwrap().contains(&action.into());
    assert_eq!(
        ["sqs:DeleteQueue", "sns:DeleteTopic", "cloudformation:DeleteResource", "sqs:CreateQueue"].map(allows),
        [true, true, true, false]
    );
    assert_error(
        provider.invoke("cloudcontrol:getPermissions", json!({"types": ["Queue"]})).await,
        "unknown resource type",
    );
}

#[tokio::test]
async fn get_permissions_knows_hand_written_resources_functions_and_force_destroy() {
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    for (name, needed, unneeded) in [
        ("s3:BucketObject", "s3:PutObject", "cloudformation:CreateResource"),
        ("s3:BucketObject", "s3:DeleteObjectVersion", "s3:DeleteBucket"),
        ("cloudformation:CustomResourceEmulator", "lambda:InvokeFunction", "cloudformation:CreateResource"),
        ("index:ExtensionResource", "cloudformation:DescribeType", "s3:PutObject"),
        ("s3:Bucket.forceDestroy", "s3:ListBucketVersions", "s3:BypassGovernanceRetention"),
        ("ecr:Repository", "ecr:DeleteRepository", "s3:ListBucketVersions"),
        ("ec2:getAmi", "ec2:DescribeImages", "ec2:DescribeVpcs"),
        ("secretsmanager:getSecretVersion", "secretsmanager:GetSecretValue", "secretsmanager:PutSecretValue"),
        ("sqs:getQueue", "cloudformation:GetResource", "sqs:DeleteQueue"),
    ] {
        let arguments = json!({"types": [format!("aws-native:{name}"), "aws-native:index:getRegion"]});
        let result = provider.invoke("cloudcontrol:getPermissions", arguments).await.unwrap();
        let allows = |action: &str| result["actions"].as_array().unwrap().contains(&action.into());
        assert!(allows(needed) && !allows(unneeded), "{name}: {result}");
    }
    let search = provider.invoke("cloudcontrol:findResources", json!({"type": "aws-native:s3:BucketObject"})).await;
    assert_error(search, "is not a Cloud Control type");
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn every_function_and_resource_of_the_package_has_a_working_handler() {
        let package: Json = serde_json::from_slice(&zstd::decode_all(generated::PACKAGE_SCHEMA_ZST).unwrap()).unwrap();
        // Responds with a model that has every property of the requested type.
        let cloud_control = Endpoint::scripted(|_, body| {
            let request: Json = serde_json::from_str(body).unwrap();
            let resource = generated::resource_by_cfn(request["TypeName"].as_str().unwrap()).unwrap();
            let model: Json = resource.properties().iter().map(|property| (property.cfn_name(), "a")).collect();
            let description = json!({"Identifier": "a", "Properties": model.to_string()});
            json_response(200, &json!({"ResourceDescription": description, "ResourceDescriptions": [description]}))
        })
        .unwrap();
        let (cloud, provider) =
            Provider::on_emulator(json!({"endpoints": {"cloudcontrol": cloud_control.url()}})).await;
        put_parameter(&cloud, "a", "String", "value");
        put_parameter(&cloud, "list", "StringList", "a,b");
        ureq::put(format!("{}/_emu/exports?account={ACCOUNT}&region={REGION}", cloud.url()))
            .send_json(json!({"a": "value"}))
            .unwrap();

        cloud
            .create_resource(REGION, "AWS::SecretsManager::Secret", &json!({"Name": "a", "SecretString": "a"}))
            .unwrap();

        for (token, function) in package["functions"].as_object().unwrap() {
            let name = token.strip_prefix("aws-native:").unwrap();
            let arguments = match name {
                "index:cidr" => json!({"ipBlock": "10.0.0.0/8", "count": 1, "cidrBits": 8}),
                "index:getSsmParameterList" => json!({"name": "list"}),
                "index:listFiles" => json!({"path": "src"}),
                "ec2:getAmi" => json!({"owners": ["amazon"], "mostRecent": true}),
                "cloudcontrol:findResources" => json!({"type": "AWS::S3::Bucket"}),
                "cloudcontrol:getPermissions" => json!({"types": ["AWS::S3::Bucket"]}),
                _ => required_arguments(&function["inputs"]),
            };
            let result = provider.invoke(name, arguments).await.unwrap_or_else(|error| panic!("{token}: {error}"));
            for output in function["outputs"]["properties"].as_object().unwrap().keys() {
                assert!(!result[output].is_null(), "{token} did not return {output}");
            }
        }
        for (token, resource) in package["resources"].as_object().unwrap() {
            // These only keep classes in the SDKs.
            if ["aws-native:cloudformation:UntypedUnionArms", "aws-native:dynamodb:UntypedUnionArms"]
                .contains(&token.as_str())
            {
                continue;
            }
            let required = resource["requiredInputs"].as_array().into_iter().flatten();
            let mut inputs: Json = required.map(|name| (name.as_str().unwrap(), unknown())).collect();
            if token == "aws-native:s3:BucketObject" {
                // The schema cannot require it, because an import does not return it.
                inputs["source"] = unknown();
            }
            // These names are optional in the SDKs, but no generated one is valid.
            match token.as_str() {
                "aws-native:amplify:Domain" => inputs["domainName"] = unknown(),
                "aws-native:cognito:Terms" => inputs["termsName"] = unknown(),
                "aws-native:servicediscovery:PublicDnsNamespace" => inputs["name"] = unknown(),
                _ => {}
            }
            let checked =
                provider.resource(token.strip_prefix("aws-native:").unwrap()).check(&json!({}), &inputs).await;
            let preview = protocol::pulumirpc::CreateRequest {
                urn: format!("urn:pulumi:dev::shop::{token}::thing"),
                properties: Some(tests::harness::provider::structure(
                    &checked.unwrap_or_else(|error| panic!("{token}: {error}")),
                )),
                preview: true,
                ..Default::default()
            };
            provider.client().create(preview).await.unwrap_or_else(|error| panic!("{token}: {error}"));
            if let Some(list_inputs) = resource.get("listInputs") {
                let page =
                    crate::list::page(&provider, crate::list::request(token, &required_arguments(list_inputs))).await;
                assert_eq!(page.unwrap_or_else(|error| panic!("{token}: {error}")).0, ["a"]);
            }
        }
    }
}
