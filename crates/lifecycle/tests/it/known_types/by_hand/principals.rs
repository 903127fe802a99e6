//! An edit of a policy in which AWS shows the id of a deleted user or role.

use serde_json::{Value as Json, json};

use super::{Deployment, HISTORIES, History, assert_has, with};

const ANN: &str = "arn:aws:iam::123456789012:user/ann";
const BOB: &str = "arn:aws:iam::123456789012:user/bob";
const EVE: &str = "arn:aws:iam::123456789012:user/eve";
const DEPLOYER: &str = "arn:aws:iam::123456789012:role/deployer";
const USER_ID: &str = "AIDACKCEVSQ6C2EXAMPLE";
const ROLE_ID: &str = "AROADBQP57FF2AEXAMPLE";

fn allow(principals: Json) -> Json {
    json!({"Effect": "Allow", "Principal": {"AWS": principals}, "Action": "s3:GetObject", "Resource": "*"})
}

fn service() -> Json {
    json!({"Effect": "Allow", "Principal": {"Service": "s3.amazonaws.com"}, "Action": "s3:PutObject", "Resource": "*"})
}

fn policy(statements: &Json) -> Json {
    json!({"Version": "2012-10-17", "Statement": statements})
}

fn program(statements: &Json, is_text: bool) -> Json {
    let document = if is_text { policy(statements).to_string().into() } else { policy(statements) };
    json!({"bucket": "a", "policyDocument": document})
}

async fn changed(history: History, is_text: bool, old: &Json, live: &Json) -> Deployment {
    let model = json!({"Bucket": "a", "PolicyDocument": policy(old)});
    let bucket = Deployment::new(history, "s3:BucketPolicy", &program(old, is_text), &model).await;
    bucket.set("/PolicyDocument", policy(live));
    bucket
}

#[tokio::test]
async fn a_deleted_principal_holds_back_no_edit() {
    let (both, dead) = (json!([allow(json!([ANN, BOB])), service()]), json!([allow(json!([USER_ID, ANN])), service()]));
    let public = with(&allow(json!([])), &json!({"Principal": "*"}));
    for (old, live, new) in [
        (&both, &dead, json!([service()])),
        (&both, &dead, json!([allow(json!(EVE)), service()])),
        (&both, &dead, json!([allow(json!([ANN])), service()])),
        (&both, &dead, json!([allow(json!([BOB])), service()])),
        (&both, &dead, json!([public])),
        (&both, &dead, json!([allow(json!([ANN, BOB]))])),
        (&json!([allow(json!(BOB))]), &json!([allow(json!(USER_ID))]), json!([allow(json!(EVE)), service()])),
    ] {
        for (history, is_text) in HISTORIES.into_iter().flat_map(|history| [(history, false), (history, true)]) {
            let mut bucket = changed(history, is_text, old, live).await;
            let sent = bucket.update(&program(&new, is_text)).await.unwrap()["PolicyDocument"].clone();
            assert_eq!(sent.as_str().map_or(sent.clone(), |text| text.parse().unwrap()), policy(&new));
        }
    }
}

#[tokio::test]
async fn a_trust_policy_follows_a_replaced_role_also_after_another_update_has_stored_its_id() {
    let trust = |principal: &str| policy(&json!([allow(json!(principal))]));
    let role = |principal, text: &str| json!({"assumeRolePolicyDocument": trust(principal), "description": text});
    let successor = format!("{DEPLOYER}-2");
    for (history, is_stored) in HISTORIES.into_iter().flat_map(|history| [(history, false), (history, true)]) {
        let live = json!({"AssumeRolePolicyDocument": trust(DEPLOYER), "Description": "a"});
        let mut deployment = Deployment::new(history, "iam:Role", &role(DEPLOYER, "a"), &live).await;
        deployment.set("/AssumeRolePolicyDocument", trust(ROLE_ID));
        if is_stored {
            deployment.up(&role(DEPLOYER, "b")).await;
        }
        let sent = deployment.update(&role(&successor, "b")).await.unwrap();
        assert_eq!(sent["AssumeRolePolicyDocument"], trust(&successor));
    }
}

#[tokio::test]
async fn any_other_change_beside_a_deleted_principal_still_stops() {
    let condition = |ids: Json| json!({"Condition": {"StringNotLike": {"aws:userId": ids}}});
    let limited = |principals, ids| with(&allow(principals), &condition(ids));
    let old = limited(json!([ANN, BOB]), json!([ROLE_ID]));
    for (live, named) in [
        (limited(json!([ANN, USER_ID, EVE]), json!([ROLE_ID])), "user/eve"),
        (limited(json!([ANN, BOB]), json!([ROLE_ID, USER_ID])), "aws:userId"),
        (limited(json!([ANN, USER_ID]), json!([ROLE_ID, USER_ID])), "aws:userId"),
        // Someone has also revoked the access of a user.
        (limited(json!([USER_ID]), json!([ROLE_ID])), "was removed in AWS"),
        (limited(json!([ANN, ROLE_ID]), json!([ROLE_ID])), "was removed in AWS"),
    ] {
        for history in HISTORIES {
            let mut bucket = changed(history, false, &json!([old]), &json!([live])).await;
            assert_has(&bucket.stopped(&program(&json!([old, service()]), false)).await, named);
        }
    }
}
