//! Defaults that AWS returns and rejects for some resources: an endpoint's policy, and a log delivery's S3 settings.

use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, History, with};
use crate::support::stored::checkpoint;

const HISTORIES: [History; 3] = [History::Created, History::Switched, History::Imported];
const REFUSAL: &str = "Service com.amazonaws.vpce.eu-central-1.vpce-svc-1 only supports the full-access endpoint policy. \
                       (Service: Ec2, Status Code: 400, Request ID: 1)";

fn policy(statement: Json) -> Json {
    let full_access = json!({"Action": "*", "Resource": "*", "Effect": "Allow", "Principal": "*"});
    json!({"Statement": [with(&full_access, &statement)]})
}

fn full_access() -> Json {
    policy(json!({}))
}

fn program(has_private_dns: bool) -> Json {
    json!({"vpcId": "vpc-1", "vpcEndpointType": "Interface", "privateDnsEnabled": has_private_dns})
}

fn model(has_private_dns: bool, policy: &Json) -> Json {
    let model = json!({"VpcId": "vpc-1", "VpcEndpointType": "Interface", "PrivateDnsEnabled": has_private_dns});
    with(&model, &json!({"PolicyDocument": policy}))
}

async fn endpoint(history: History, policy: &Json) -> Deployment {
    Deployment::new(history, "ec2:VpcEndpoint", &program(false), &model(false, policy)).await
}

/// Asserts that a refused update is not sent again, and that the endpoint keeps its policy.
async fn assert_no_second_attempt(mut endpoint: Deployment, program: &Json, message: &str) {
    let before = endpoint.model();
    endpoint.refuse("GeneralServiceException", message);
    endpoint.update(program).await.unwrap_err();

    let patches = endpoint.cloud.patches();
    assert_eq!(patches.len(), 1, "{before}: {patches:?}");
    assert!(!patches[0].to_string().contains("PolicyDocument"), "{before}: {patches:?}");
    assert_eq!(endpoint.model(), before);
}

#[tokio::test]
async fn a_refused_default_policy_goes_in_the_second_attempt() {
    for history in HISTORIES {
        let mut endpoint = endpoint(history, &full_access()).await;
        endpoint.respell(|model| model["PolicyDocument"] = full_access());
        endpoint.refuse("GeneralServiceException", REFUSAL);

        assert_eq!(endpoint.update(&program(true)).await.unwrap(), model(true, &Json::Null), "{history:?}");
        let patches = endpoint.cloud.patches();
        assert!(patches.len() == 2 && !patches[0].to_string().contains("PolicyDocument"), "{patches:?}");
        let warnings = endpoint.take_warnings();
        assert!(warnings.contains("policyDocument, which the program does not set"), "{warnings}");
        assert_eq!(warnings.matches("policyDocument").count(), 1, "{warnings}");

        endpoint.refresh().await;
        assert_eq!(endpoint.plan(&program(true)), [""; 0], "{history:?}");
    }
}

#[tokio::test]
async fn the_update_that_takes_over_an_import_drops_only_the_default_policy() {
    let mut endpoint = Deployment::imported("ec2:VpcEndpoint", &model(false, &full_access())).await;
    endpoint.refuse("GeneralServiceException", REFUSAL);
    assert_eq!(endpoint.update(&program(true)).await.unwrap(), model(true, &Json::Null));

    let restricted = model(false, &policy(json!({"Action": "sqs:SendMessage"})));
    assert_no_second_attempt(Deployment::imported("ec2:VpcEndpoint", &restricted).await, &program(true), REFUSAL).await;
}

#[tokio::test]
async fn the_first_attempt_keeps_the_default_policy() {
    for history in HISTORIES {
        let mut endpoint = endpoint(history, &full_access()).await;
        assert_eq!(endpoint.update(&program(true)).await.unwrap(), model(true, &full_access()), "{history:?}");
        assert_eq!((endpoint.cloud.patches().len(), endpoint.take_warnings()), (1, String::new()));
    }
}

#[tokio::test]
async fn a_refusal_for_another_reason_keeps_the_default_policy() {
    for history in HISTORIES {
        let message = "Private DNS can't be enabled because the service has not verified the private DNS name.";
        assert_no_second_attempt(endpoint(history, &full_access()).await, &program(true), message).await;
    }
}

#[tokio::test]
async fn a_restricted_policy_is_never_removed() {
    let denial = policy(json!({"Effect": "Deny", "Action": "s3:*"}));
    let restricted = [
        policy(json!({"Action": "sqs:SendMessage"})),
        policy(json!({"Effect": "Deny"})),
        policy(json!({"Condition": {"StringEquals": {"aws:PrincipalOrgID": "o-1"}}})),
        json!({"Statement": [full_access()["Statement"][0], denial["Statement"][0]]}),
    ];
    for history in HISTORIES {
        for policy in &restricted {
            for message in [REFUSAL, "Invalid PolicyDocument: the policy document is not supported"] {
                assert_no_second_attempt(endpoint(history, policy).await, &program(true), message).await;

                let by_hand = endpoint(history, &full_access()).await;
                by_hand.set("/PolicyDocument", policy.clone());
                assert_no_second_attempt(by_hand, &program(true), message).await;
            }
        }
    }
}

#[tokio::test]
async fn a_policy_that_the_program_sets_or_ignores_is_never_removed() {
    let own = |has_private_dns| with(&program(has_private_dns), &json!({"policyDocument": full_access()}));
    for history in HISTORIES {
        let written = Deployment::new(history, "ec2:VpcEndpoint", &own(false), &model(false, &full_access())).await;
        assert_no_second_attempt(written, &own(true), REFUSAL).await;
        assert_no_second_attempt(endpoint(history, &full_access()).await, &own(true), REFUSAL).await;

        let mut ignored = endpoint(history, &full_access()).await;
        ignored.ignore_changes = vec!["policyDocument".to_owned()];
        assert_no_second_attempt(ignored, &program(true), REFUSAL).await;
    }
}

#[tokio::test]
async fn only_a_delivery_to_a_bucket_keeps_its_s3_settings() {
    let program = json!({"deliverySourceName": "traces"});
    let tagged = with(&program, &json!({"tags": [{"key": "team", "value": "shop"}]}));
    for (destination, stays) in [("CWL", false), ("FH", false), ("XRAY", false), ("S3", true)] {
        let live = json!({
            "DeliverySourceName": "traces", "DeliveryDestinationType": destination,
            "S3SuffixPath": if stays { "logs" } else { "" }, "S3EnableHiveCompatiblePath": false,
        });
        for history in HISTORIES {
            let sent = Deployment::new(history, "logs:Delivery", &program, &live).await.update(&tagged).await.unwrap();
            for name in ["S3SuffixPath", "S3EnableHiveCompatiblePath"] {
                assert_eq!(sent.get(name), live.get(name).filter(|_| stays), "{destination} {history:?}");
            }
        }

        let imported = Deployment::imported("logs:Delivery", &live).await;
        let inputs = checkpoint::inputs(&imported.state).unwrap();
        assert_eq!(inputs.contains_key("s3SuffixPath"), stays, "{destination}");
        assert!(stays || !inputs.contains_key("s3EnableHiveCompatiblePath"), "{destination}");
    }
}
