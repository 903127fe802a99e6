//! The run after a failed update repeats or undoes only what that update has changed.

use serde_json::{Value as Json, json};

use super::resource;
use crate::support::deployment::{Deployment, with};
use crate::support::fake_cloud::Outcome;
use crate::support::values::props;

async fn fail(deployment: &mut Deployment, program: &Json, is_applied: bool) {
    if is_applied {
        deployment.aws().outcome = Outcome::FailsAfterEffect;
    } else {
        deployment.refuse("InvalidRequest", "rejected");
        deployment.aws().update_error.as_mut().unwrap().0.accepted = true;
    }
    deployment.update(program).await.unwrap_err();
    deployment.aws().outcome = Outcome::Succeeds;
}

fn variables(variables: Json) -> Json {
    json!({"environment": {"variables": variables}})
}

#[tokio::test]
async fn variables_of_others_survive_retries_and_a_revert() {
    let secret = |it: Json| json!({"$secret": it});
    for wrap in [std::convert::identity, secret] {
        for is_applied in [false, true] {
            for reverts in [false, true] {
                let program = |it| variables(wrap(it));
                let old = program(json!({"A": "1", "B": "1"}));
                let mut function = Deployment::deployed("lambda:Function", &old).await;
                function.set("/Environment/Variables/EARLIER", json!("x"));
                fail(&mut function, &program(json!({"A": "2", "B": "1", "C": "1"})), is_applied).await;
                function.set("/Environment/Variables/LATER", json!("x"));
                function.set("/Environment/Variables/B", json!("corrected"));
                let new = program(json!({"A": "2", "B": "1", "D": "1"}));
                fail(&mut function, &new, is_applied).await;

                function.up(if reverts { &old } else { &new }).await;
                let own = if reverts { json!({"A": "1"}) } else { json!({"A": "2", "D": "1"}) };
                let expected = with(&own, &json!({"B": "corrected", "EARLIER": "x", "LATER": "x"}));
                assert_eq!(function.model()["Environment"]["Variables"], expected, "{is_applied} {reverts}");
            }
        }
    }
}

#[tokio::test]
async fn first_variable_of_the_program_leaves_those_of_a_tool() {
    for is_applied in [false, true] {
        let mut function = Deployment::deployed("lambda:Function", &json!({"description": "a"})).await;
        function.set("/Environment", json!({"Variables": {"TOOL": "x"}}));
        let new = with(&variables(json!({"A": "1"})), &json!({"description": "a"}));
        fail(&mut function, &new, is_applied).await;
        function.up(&new).await;
        assert_eq!(function.model()["Environment"]["Variables"], json!({"A": "1", "TOOL": "x"}));
    }
}

#[tokio::test]
async fn keys_of_a_secret_map_stay_secret_in_the_record() {
    let mut function = Deployment::deployed("lambda:Function", &json!({"description": "a"})).await;
    let new = with(&variables(json!({"$secret": {"HIDDEN": "1"}})), &json!({"description": "a"}));
    fail(&mut function, &new, true).await;
    let sent = function.state["__pending"].get("sent").unwrap();
    assert!(sent.get("environment").unwrap().get("variables").unwrap().is_secret());
    assert!(function.state["environment"].get("variables").unwrap().is_secret());
}

#[tokio::test]
async fn tags_of_others_survive_the_retry_of_an_edit_of_tags() {
    let program = |tags: &[(&str, &str)]| {
        let tags = Vec::from_iter(tags.iter().map(|(key, value)| json!({"key": key, "value": value})));
        json!({"queueName": "a", "tags": (!tags.is_empty()).then_some(tags)})
    };
    let (none, one, two): (&[_], &[_], &[_]) = (&[], &[("a", "1")], &[("a", "2"), ("b", "1")]);
    for (old, new) in [(one, two), (none, one), (one, none)] {
        for last in [old, new] {
            let mut queue = Deployment::deployed("sqs:Queue", &program(old)).await;
            queue.list("/Tags").push(json!({"Key": "earlier", "Value": "x"}));
            fail(&mut queue, &program(new), true).await;
            queue.list("/Tags").push(json!({"Key": "later", "Value": "x"}));
            queue.up(&program(last)).await;

            let mut keys =
                Vec::from_iter(queue.list("/Tags").iter().map(|tag| tag["Key"].as_str().unwrap().to_owned()));
            keys.sort();
            assert_eq!(
                keys,
                Vec::from_iter(last.iter().map(|(key, _)| *key).chain(["earlier", "later"])),
                "{old:?} {new:?}"
            );
        }
    }
}

#[tokio::test]
async fn revert_removes_the_tag_that_an_interrupted_update_has_added_late() {
    let program =
        |keys: &[&str]| json!({"tags": Vec::from_iter(keys.iter().map(|key| json!({"key": key, "value": "1"})))});
    let mut queue = Deployment::deployed("sqs:Queue", &program(&["a"])).await;
    queue.aws().outcome = Outcome::LandsLate;
    queue.up(&program(&["a", "b"])).await;
    queue.aws().outcome = Outcome::Succeeds;
    queue.list("/Tags").push(json!({"Key": "other", "Value": "1"}));

    queue.up(&program(&["a"])).await;
    assert_eq!(Vec::from_iter(queue.list("/Tags").iter().map(|tag| tag["Key"].clone())), ["a", "other"]);
}

#[tokio::test]
async fn outline_of_an_earlier_release_still_reverts_its_whole_map() {
    let old = variables(json!({"A": "1"}));
    let mut function = Deployment::deployed("lambda:Function", &old).await;
    function.set("/Environment/Variables/C", json!("1"));
    function.state.extend(props(json!({"__pending": {"sent": {"environment": {"variables": false}}}})));
    function.up(&old).await;
    assert_eq!(function.model()["Environment"]["Variables"], json!({"A": "1"}));
}

async fn deployed(token: &str, program: &Json) -> Deployment {
    let mut deployment = Deployment::undeployed(token);
    deployment.aws().resource = Some(resource(token));
    deployment.up(program).await;
    deployment
}

fn has_sent(deployment: &Deployment, name: &str) -> bool {
    deployment.cloud.patches().iter().any(|patch| patch.to_string().contains(name))
}

#[tokio::test]
async fn password_is_sent_after_a_failure_only_if_one_may_have_changed_it() {
    let old = json!({"engine": "postgres", "engineVersion": "15", "masterUserPassword": {"$secret": "first"}});
    let upgrade = with(&old, &json!({"engineVersion": "16", "allowMajorVersionUpgrade": true}));
    let rotation = with(&old, &json!({"masterUserPassword": {"$secret": "second"}}));
    for (failures, last, is_sent) in [
        (vec![&upgrade], &upgrade, false),
        (vec![&upgrade], &old, false),
        (vec![&rotation], &old, true),
        (vec![&rotation, &upgrade], &old, true),
    ] {
        for refreshes in [false, true] {
            let mut database = deployed("rds:DbInstance", &old).await;
            for program in &failures {
                fail(&mut database, program, false).await;
            }
            if refreshes {
                database.refresh().await;
            }
            database.up(last).await;
            assert_eq!(has_sent(&database, "MasterUserPassword"), is_sent, "{failures:?} {last}");
        }
    }

    // Earlier releases stored only a flag.
    let mut database = deployed("rds:DbInstance", &old).await;
    database.state.insert("__unsent".to_owned(), true.into());
    database.up(&old).await;
    assert!(has_sent(&database, "MasterUserPassword"));
}

#[tokio::test]
async fn neither_an_import_nor_a_revert_generates_a_new_password() {
    let program = |length: u32| json!({"name": "db", "generateSecretString": {"passwordLength": length}});
    let mut imported = Deployment::imported("secretsmanager:Secret", &json!({"Name": "db"})).await;
    imported.up(&program(32)).await;
    assert!(!has_sent(&imported, "GenerateSecretString"));

    let mut secret = deployed("secretsmanager:Secret", &program(32)).await;
    fail(&mut secret, &program(40), false).await;
    secret.up(&program(32)).await;
    assert!(!has_sent(&secret, "GenerateSecretString"));
    secret.up(&program(40)).await;
    assert!(has_sent(&secret, "GenerateSecretString"));
}
