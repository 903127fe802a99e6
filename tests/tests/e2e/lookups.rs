//! The lookups of images, the default VPC, secrets, registry logins and local files, on the emulator and on ministack.

use base64::Engine as _;
use serde_json::{Value as Json, json};
use tests::harness::endpoint::{Endpoint, Reply};
use tests::harness::ministack::Ministack;
use tonic::Code;

use crate::support::{Provider, REGION, assert_error, secret};

const DOCUMENT: &str = r#"{"user": "app", "password": "hunter22", "port": 5432}"#;

async fn check_images(provider: &Provider) {
    let find = async |arguments: Json| provider.invoke("ec2:getAmi", arguments).await;
    let several = assert_error(find(json!({"owners": ["amazon"]})).await, "narrow the search with 'filters'");
    assert_eq!(several.code(), Code::FailedPrecondition);
    let newest = find(json!({"owners": ["amazon"], "mostRecent": true})).await.unwrap();
    assert!(newest["id"].as_str().unwrap().starts_with("ami-") && newest["id"] == newest["imageId"], "{newest}");
    let named = |name: &Json| json!({"owners": ["amazon"], "filters": [{"name": "name", "values": [name]}]});
    assert_eq!(find(named(&newest["name"])).await.unwrap(), newest);
    assert_eq!(assert_error(find(named(&json!("none-*"))).await, "remove filters until").code(), Code::NotFound);
    assert_error(find(json!({"owners": ["amazon"], "nameRegex": "^none"})).await, "no image matches");
}

async fn check_default_vpc(provider: &Provider) {
    let vpc = provider.invoke("ec2:getDefaultVpc", json!({})).await.unwrap();
    assert_eq!(vpc["cidrBlock"], "172.31.0.0/16");
    assert!(vpc["arn"].as_str().unwrap().ends_with(&format!(":vpc/{}", vpc["id"].as_str().unwrap())), "{vpc}");
    let subnets = vpc["subnets"].as_array().unwrap();
    assert!(subnets.len() > 1 && subnets.is_sorted_by_key(|subnet| subnet["availabilityZone"].as_str()), "{vpc}");
    assert_eq!(vpc["subnetIds"], subnets.iter().map(|subnet| subnet["id"].clone()).collect::<Json>());
}

/// Expects the secret `db` with [`DOCUMENT`].
async fn check_secret(provider: &Provider) {
    let read = async |arguments: Json| provider.invoke("secretsmanager:getSecretVersion", arguments).await;
    let current = read(json!({"secretId": "db"})).await.unwrap();
    assert_eq!((&current["secretString"], &current["versionStages"]), (&secret(DOCUMENT), &json!(["AWSCURRENT"])));
    let by_version = json!({"secretId": current["arn"], "versionId": current["versionId"], "jsonKey": "port"});
    assert_eq!(read(by_version).await.unwrap()["secretString"], secret("5432"));
    for (arguments, expected) in [
        (json!({"secretId": "other"}), "or does not exist"),
        (json!({"secretId": "db", "versionStage": "STAGED"}), "no value with stage 'STAGED'"),
        (json!({"secretId": "db", "jsonKey": "pass"}), "has no key 'pass'"),
        (json!({"secretId": "db", "stage": "AWSPREVIOUS"}), "unknown argument"),
    ] {
        let error = assert_error(read(arguments).await, expected);
        assert!(!error.message().contains("hunter22") && !error.message().contains("password"), "{error}");
    }
}

async fn check_login(provider: &Provider) {
    let login = provider.invoke("ecr:getAuthorizationToken", json!({})).await.unwrap();
    let token =
        base64::engine::general_purpose::STANDARD.decode(login["authorizationToken"]["value"].as_str().unwrap());
    let password = String::from_utf8(token.unwrap()).unwrap().strip_prefix("AWS:").unwrap().to_owned();
    assert_eq!((&login["userName"], &login["password"]), (&json!("AWS"), &secret(password)));
    assert!(login["expiresAt"].as_str().unwrap().ends_with('Z') && login["proxyEndpoint"].is_string(), "{login}");
}

#[tokio::test]
async fn lookups_on_the_emulator_keep_secrets_out_of_the_log() {
    let cloud = tests::harness::cloud::Cloud::start().unwrap();
    let mut provider = Provider::start_with(cloud.url(), json!({}), &[("PULUMI_AWS_NATIVE_RPC_LOG", "-")]).await;
    let model = json!({"Name": "db", "SecretString": DOCUMENT});
    cloud.create_resource(REGION, "AWS::SecretsManager::Secret", &model).unwrap();
    check_images(&provider).await;
    check_default_vpc(&provider).await;
    check_secret(&provider).await;
    check_login(&provider).await;
    let log = provider.0.log().unwrap();
    assert!(log.contains("getSecretVersion") && !log.contains("hunter22"), "{log}");
}

fn xml(status: u16, body: &str) -> Reply {
    Reply::Says(status, "text/xml", format!("<Response>{body}</Response>"))
}

#[tokio::test]
async fn image_search_retries_and_reads_every_page() {
    let image =
        |id: &str, date: &str| format!("<item><imageId>{id}</imageId><creationDate>{date}</creationDate></item>");
    let mut is_throttled = false;
    let ec2 = Endpoint::scripted(move |_, body| {
        assert!(
            body.contains("Owner.1=self") && body.contains("Filter.1.Name=tag%3AApp&Filter.1.Value.1=a%2A"),
            "{body}"
        );
        is_throttled ^= true;
        match body.split_once("NextToken=").map(|(_, token)| token) {
            None if is_throttled => xml(503, "<Errors><Error><Code>RequestLimitExceeded</Code></Error></Errors>"),
            None => xml(200, &format!("<imagesSet>{}</imagesSet><nextToken>2</nextToken>", image("ami-1", "2024"))),
            Some("2") => xml(200, "<imagesSet/><nextToken>3</nextToken>"),
            Some(_) => {
                xml(200, &format!("<imagesSet>{}{}</imagesSet>", image("ami-2", "2025"), image("ami-3", "2023")))
            }
        }
    });
    let provider = Provider::start_with(ec2.unwrap().url(), json!({}), &[]).await;
    let arguments = json!({"owners": ["self"], "filters": [{"name": "tag:App", "values": ["a*"]}], "mostRecent": true});
    assert_eq!(provider.invoke("ec2:getAmi", arguments).await.unwrap()["id"], "ami-2");
    for (arguments, expected) in [
        (json!({"mostRecent": true}), "missing required property 'owners'"),
        (json!({"owners": []}), "'owners' must list"),
        (json!({"owners": ["self"], "filter": []}), r#"did you mean "filters""#),
        (json!({"owners": ["self"], "filters": [{"name": "name", "values": []}]}), "at least one of 'values'"),
        (json!({"owners": ["self"], "nameRegex": "("}), "not a regular expression"),
    ] {
        assert_error(provider.invoke("ec2:getAmi", arguments).await, expected);
    }
    let endless = Endpoint::start(xml(200, "<imagesSet/><nextToken>same</nextToken>")).unwrap();
    let provider = Provider::start_with(endless.url(), json!({}), &[]).await;
    assert_error(provider.invoke("ec2:getAmi", json!({"owners": ["self"]})).await, "unexpected format");
}

#[tokio::test]
async fn added_subnets_do_not_move_the_default_ones_and_a_missing_vpc_has_advice() {
    let subnet = |id: &str, zone: &str, is_default: bool| {
        format!(
            "<item><subnetId>{id}</subnetId><availabilityZone>{zone}</availabilityZone><defaultForAz>{is_default}</defaultForAz></item>"
        )
    };
    let subnets = [subnet("own", "a", false), subnet("second", "b", true), subnet("first", "a", true)].concat();
    let mut replies = [
        "<vpcSet><item><vpcId>v</vpcId><isDefault>true</isDefault></item></vpcSet>".to_owned(),
        format!("<subnetSet>{subnets}</subnetSet>"),
        "<vpcSet/>".to_owned(),
    ]
    .into_iter();
    let ec2 = Endpoint::scripted(move |_, _| xml(200, &replies.next().unwrap())).unwrap();
    let provider = Provider::start_with(ec2.url(), json!({}), &[]).await;
    let vpc = provider.invoke("ec2:getDefaultVpc", json!({})).await.unwrap();
    assert_eq!((&vpc["subnetIds"], &vpc["subnets"][2]["id"]), (&json!(["first", "second"]), &json!("own")));
    assert_error(provider.invoke("ec2:getDefaultVpc", json!({})).await, "aws ec2 create-default-vpc");
}

#[tokio::test]
async fn folder_listing_is_sorted_and_a_missing_folder_is_an_error() {
    let ((_cloud, provider), folder) = (Provider::on_emulator(json!({})).await, tempfile::tempdir().unwrap());
    for name in ["b/ü x.css", "b.html", ".well-known/id", ".pulumi/state", ".git/HEAD", ".ssh/id", "b/.env.local"] {
        std::fs::create_dir_all(folder.path().join(name).parent().unwrap()).unwrap();
        std::fs::write(folder.path().join(name), "").unwrap();
    }
    let list = async |path: Json| provider.invoke("index:listFiles", json!({"path": path})).await;
    assert_eq!(list(json!(folder.path())).await.unwrap()["files"], json!([".well-known/id", "b.html", "b/ü x.css"]));
    let all = provider.invoke("index:listFiles", json!({"path": folder.path(), "includePrivate": true})).await;
    assert_eq!(
        all.unwrap()["files"],
        json!([".git/HEAD", ".ssh/id", ".well-known/id", "b.html", "b/.env.local", "b/ü x.css"])
    );
    for path in [json!(folder.path().join("none")), json!(folder.path().join("b.html")), json!("")] {
        assert_error(list(path).await, "is not a folder");
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn lookups_on_ministack() {
        let Some(mock) = Ministack::start().unwrap() else { return };
        let provider = Provider::start_with(mock.url(), json!({}), &[]).await;
        let call = |action: &str, request: Json| {
            let authorization =
                format!("AWS4-HMAC-SHA256 Credential=test/20300101/{REGION}/secretsmanager/aws4_request");
            let post = ureq::post(mock.url()).header("authorization", authorization);
            post.header("x-amz-target", format!("secretsmanager.{action}")).send_json(request).unwrap();
        };
        call("CreateSecret", json!({"Name": "db", "SecretString": "first"}));
        call("PutSecretValue", json!({"SecretId": "db", "SecretString": DOCUMENT}));
        call("CreateSecret", json!({"Name": "binary", "SecretBinary": "AAH/"}));
        check_images(&provider).await;
        check_default_vpc(&provider).await;
        check_secret(&provider).await;
        check_login(&provider).await;
        for (arguments, result, value) in [
            (json!({"secretId": "db", "versionStage": "AWSPREVIOUS"}), "secretString", "first"),
            (json!({"secretId": "binary"}), "secretBinary", "AAH/"),
        ] {
            assert_eq!(
                provider.invoke("secretsmanager:getSecretVersion", arguments).await.unwrap()[result],
                secret(value)
            );
        }
    }
}
