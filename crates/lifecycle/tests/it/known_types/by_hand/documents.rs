//! An edit of a policy or another JSON document, which is sent whole.

use serde_json::{Value as Json, json};

use super::{Deployment, HISTORIES, History, assert_has, with};
use crate::support::fake_cloud::Outcome;

fn allow(sid: &str, action: Json) -> Json {
    json!({"Sid": sid, "Effect": "Allow", "Principal": {"AWS": "123456789012"}, "Action": action, "Resource": "*"})
}

fn read() -> Json {
    allow("Read", json!(["s3:GetObject"]))
}

fn write() -> Json {
    allow("Write", json!(["s3:PutObject"]))
}

fn deny() -> Json {
    with(&allow("Incident", json!("s3:*")), &json!({"Effect": "Deny"}))
}

fn policy(statements: &[Json]) -> Json {
    json!({"Version": "2012-10-17", "Statement": statements})
}

fn program(statements: &[Json], is_text: bool) -> Json {
    let document = if is_text { policy(statements).to_string().into() } else { policy(statements) };
    json!({"bucket": "a", "policyDocument": document})
}

fn model(statements: &[Json]) -> Json {
    json!({"Bucket": "a", "PolicyDocument": policy(statements)})
}

async fn deployed(history: History, is_text: bool) -> Deployment {
    Deployment::new(history, "s3:BucketPolicy", &program(&[read()], is_text), &model(&[read()])).await
}

#[tokio::test]
async fn added_statement_stops_every_edit_and_each_step_leads_out() {
    let widened = allow("Read", json!(["s3:GetObject", "s3:ListBucket"]));
    for edited in [vec![read(), write()], vec![widened], vec![write()]] {
        for (history, is_text) in HISTORIES.into_iter().flat_map(|history| [(history, false), (history, true)]) {
            for step in ["copy", "undo", "refresh"] {
                let mut bucket = deployed(history, is_text).await;
                bucket.set("/PolicyDocument", policy(&[read(), deny()]));
                let error = bucket.stopped(&program(&edited, is_text)).await;
                assert_has(&error, "policyDocument.Statement[1]");
                assert_has(&error, "Incident");

                let mut statements = edited.clone();
                match step {
                    "copy" => statements.push(deny()),
                    "undo" => bucket.set("/PolicyDocument", policy(&[read()])),
                    _ => _ = bucket.refresh().await,
                }
                let sent = bucket.update(&program(&statements, is_text)).await.unwrap();
                assert_eq!(sent.to_string().contains("Incident"), step == "copy");
            }
        }
    }
}

#[tokio::test]
async fn copied_condition_passes_together_with_an_edit_of_its_statement() {
    let condition = json!({"Condition": {"Bool": {"aws:SecureTransport": "true"}}});
    let widened = allow("Read", json!(["s3:GetObject", "s3:ListBucket"]));
    let mut bucket = deployed(History::Created, true).await;
    bucket.set("/PolicyDocument", policy(&[with(&read(), &condition)]));
    assert_has(&bucket.stopped(&program(std::slice::from_ref(&widened), true)).await, "Statement[0].Condition");
    bucket.update(&program(&[with(&widened, &condition)], true)).await.unwrap();
}

#[tokio::test]
async fn statement_stays_known_after_an_unrelated_or_a_failed_update() {
    let role = |statements: &[Json], description: &str| json!({"assumeRolePolicyDocument": policy(statements), "description": description});
    for (history, fails) in HISTORIES.into_iter().flat_map(|history| [(history, false), (history, true)]) {
        let live = json!({"AssumeRolePolicyDocument": policy(&[read()]), "Description": "a", "Path": "/"});
        let mut deployment = Deployment::new(history, "iam:Role", &role(&[read()], "a"), &live).await;
        deployment.set("/AssumeRolePolicyDocument", policy(&[read(), deny()]));
        deployment.aws().outcome = if fails { Outcome::FailsAfterEffect } else { Outcome::Succeeds };
        deployment.up(&role(&[read()], "b")).await;

        deployment.aws().outcome = Outcome::Succeeds;
        assert_has(&deployment.stopped(&role(&[read(), write()], "b")).await, "Incident");
    }
}

#[tokio::test]
async fn retry_and_revert_of_a_failed_edit_stop_for_a_later_statement_only() {
    for last in [vec![read(), write()], vec![read()]] {
        for has_deny in [false, true] {
            let mut bucket = deployed(History::Created, false).await;
            bucket.aws().outcome = Outcome::FailsAfterEffect;
            bucket.up(&program(&[read(), write()], false)).await;

            bucket.aws().outcome = Outcome::Succeeds;
            if has_deny {
                bucket.list("/PolicyDocument/Statement").push(deny());
                assert_has(&bucket.stopped(&program(&last, false)).await, "Incident");
            } else {
                assert_eq!(bucket.update(&program(&last, false)).await.unwrap(), model(&last));
            }
        }
    }
}

#[tokio::test]
async fn own_late_write_in_the_spelling_of_aws_stops_nothing() {
    let principal = json!({"Principal": {"AWS": "arn:aws:iam::123456789012:root"}});
    let respelled = |sid, action: &str| with(&allow(sid, json!(action)), &principal);
    for next in [vec![read(), write(), deny()], vec![read(), allow("Write", json!(["s3:Put*"]))], vec![read()]] {
        let mut bucket = deployed(History::Created, false).await;
        bucket.update_to(&program(&[read(), write()], false), &model(&[read()])).await;
        bucket.set("/PolicyDocument", policy(&[respelled("Read", "s3:GetObject"), respelled("Write", "s3:PutObject")]));
        assert_eq!(bucket.update(&program(&next, false)).await.unwrap(), model(&next));
    }
}

#[tokio::test]
async fn edit_of_a_dashboard_keeps_a_new_widget_and_a_changed_setting() {
    let widget = |text: &str| json!({"type": "text", "properties": {"markdown": text}});
    let program = |body: &Json| json!({"dashboardName": "a", "dashboardBody": body.to_string()});
    let old = json!({"start": "-PT1H", "widgets": [widget("one")]});
    for (change, named) in [
        (json!({"widgets": [widget("one"), widget("theirs")]}), Some("dashboardBody.widgets[1]")),
        (json!({"start": "-PT6H"}), Some("dashboardBody.start is \"-PT6H\"")),
        (json!({}), None),
    ] {
        let mut dashboard = Deployment::deployed("cloudwatch:Dashboard", &program(&old)).await;
        dashboard.set("/DashboardBody", format!("{:#}", with(&old, &change)).into());
        let new = program(&with(&old, &json!({"widgets": [widget("one"), widget("two")]})));
        match named {
            Some(named) => assert_has(&dashboard.stopped(&new).await, named),
            None => _ = dashboard.update(&new).await.unwrap(),
        }
    }
}

#[tokio::test]
async fn change_in_a_secret_document_is_not_printed() {
    let program =
        |statements: &[Json]| json!({"bucket": "a", "policyDocument": {"$secret": policy(statements).to_string()}});
    let mut bucket = Deployment::new(History::Created, "s3:BucketPolicy", &program(&[read()]), &model(&[read()])).await;
    bucket.set("/PolicyDocument", policy(&[read(), deny()]));
    let error = bucket.stopped(&program(&[read(), write()])).await;
    assert!(error.contains("is [secret]") && !error.contains("Incident") && !error.contains("Deny"), "{error}");
}
