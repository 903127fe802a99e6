//! Values that a read returns as a placeholder.

use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, History, NOTHING, with};
use crate::support::fake_cloud::Outcome;
use crate::support::stored::checkpoint;
use crate::support::values::{props, val};

/// A resource with one masked value.
struct Masked {
    token: &'static str,
    /// The program for a secret and for the value of an unrelated input.
    program: fn(Json, &str) -> Json,
    live: Json,
    pointer: &'static str,
    mask: fn(&mut Json),
}

fn stack() -> Masked {
    Masked {
        token: "cloudformation:Stack",
        program: |password, size| json!({"stackName": "a", "parameters": {"Password": password, "Size": size}}),
        live: json!({"StackName": "a", "Parameters": {"Password": "****", "Size": "1"}}),
        pointer: "/Parameters/Password",
        mask: |model| model["Parameters"]["Password"] = "****".into(),
    }
}

/// CodePipeline masks the OAuth token in the free-form configuration of an action.
fn pipeline() -> Masked {
    const TOKEN: &str = "/Stages/0/Actions/0/Configuration/OAuthToken";
    Masked {
        token: "codepipeline:Pipeline",
        program: |token, role| {
            let action = json!({"name": "get", "configuration": {"Repo": "r", "OAuthToken": token}});
            json!({"roleArn": role, "stages": [{"name": "source", "actions": [action]}]})
        },
        live: json!({"RoleArn": "1", "Stages": [{"Name": "source", "Actions": [
            {"Name": "get", "RunOrder": 1, "Configuration": {"Repo": "r", "OAuthToken": "****"}},
        ]}]}),
        pointer: TOKEN,
        mask: |model| *model.pointer_mut(TOKEN).unwrap() = "****".into(),
    }
}

fn provider() -> Masked {
    Masked {
        token: "cognito:UserPoolIdentityProvider",
        program: |secret, id| json!({"providerDetails": {"client_id": id, "client_secret": secret}}),
        live: json!({"ProviderDetails": {"client_id": "1", "client_secret": "REDACTED"}}),
        pointer: "/ProviderDetails/client_secret",
        mask: |model| model["ProviderDetails"]["client_secret"] = "REDACTED".into(),
    }
}

/// A write-only path can have any placeholder.
fn connection() -> Masked {
    Masked {
        token: "events:Connection",
        program: |password, text| json!({"description": text, "authParameters": {"basicAuthParameters": {"username": "u", "password": password}}}),
        live: json!({"Description": "1", "AuthParameters": {"BasicAuthParameters": {"Username": "u", "Password": "HIDDEN"}}}),
        pointer: "/AuthParameters/BasicAuthParameters/Password",
        mask: |model| model["AuthParameters"]["BasicAuthParameters"]["Password"] = "HIDDEN".into(),
    }
}

/// An object that is named like a policy and is none.
fn queue() -> Masked {
    Masked {
        token: "sqs:Queue",
        program: |target, key| json!({"kmsMasterKeyId": key, "redrivePolicy": {"deadLetterTargetArn": target}}),
        live: json!({"KmsMasterKeyId": "1", "RedrivePolicy": {"deadLetterTargetArn": "****"}}),
        pointer: "/RedrivePolicy/deadLetterTargetArn",
        mask: |model| model["RedrivePolicy"]["deadLetterTargetArn"] = "****".into(),
    }
}

fn secret(text: &str) -> Json {
    json!({ "$secret": text })
}

impl Masked {
    async fn deploy(&self, history: History) -> Deployment {
        let deployment = Deployment::new(history, self.token, &(self.program)(secret("one"), "1"), &self.live).await;
        deployment.respell(self.mask);
        deployment
    }
}

#[tokio::test]
async fn an_unrelated_update_sends_the_programs_value() {
    for case in [stack(), pipeline(), provider(), connection(), queue()] {
        for history in [History::Created, History::Switched] {
            let mut deployment = case.deploy(history).await;
            for unrelated in ["2", "3"] {
                let program = (case.program)(secret("one"), unrelated);
                assert_eq!(deployment.preview(&program).await, "", "{}", case.token);
                let model = deployment.update(&program).await.unwrap();
                assert_eq!(model.pointer(case.pointer).unwrap(), "one", "{} {history:?}", case.token);
                assert_eq!(deployment.take_warnings(), "", "{}", case.token);
            }
        }
    }
}

/// Starts from the state that 1.85.1001 wrote.
#[tokio::test]
async fn a_mask_that_was_recorded_as_a_spelling_is_not_sent() {
    let (case, parameters) = (stack(), |password| json!({"parameters": {"Password": secret(password), "Size": "1"}}));
    let mut deployment = case.deploy(History::Created).await;
    deployment.state.extend(props(parameters("****")));
    let record = json!({"$secret": {"inputs": parameters("one"), "outputs": parameters("****")}});
    deployment.state.insert("__lastWrite".to_owned(), val(record));
    let program = with(&(case.program)(secret("one"), "1"), &json!({"tags": [{"key": "a", "value": "b"}]}));
    assert_eq!(deployment.update(&program).await.unwrap()["Parameters"]["Password"], "one");
    deployment.refresh().await;
    assert_eq!((deployment.plan(&program), deployment.take_warnings()), (vec![], String::new()));
}

#[tokio::test]
async fn a_rotated_secret_causes_no_warning_and_no_drift() {
    for case in [stack(), pipeline(), provider(), connection(), queue()] {
        let mut deployment = case.deploy(History::Created).await;
        let program = (case.program)(secret("two"), "1");
        assert_eq!(deployment.update(&program).await.unwrap().pointer(case.pointer).unwrap(), "two");
        deployment.refresh().await;
        assert_eq!((deployment.plan(&program), deployment.take_warnings()), (vec![], String::new()), "{}", case.token);
        assert!(!format!("{:?}", deployment.state).contains("two"), "{}", case.token);
    }
}

#[tokio::test]
async fn a_failed_rotation_is_undone_by_the_earlier_program() {
    let case = stack();
    let mut deployment = case.deploy(History::Created).await;
    deployment.cloud.with(|script| script.outcome = Outcome::LandsLate);
    deployment.update(&(case.program)(secret("two"), "1")).await.unwrap_err();
    let program = (case.program)(secret("one"), "1");
    assert!(deployment.diff(&program).record_only);
    assert_eq!(deployment.update(&program).await.unwrap()["Parameters"]["Password"], "one");
}

#[tokio::test]
async fn an_import_records_no_mask_and_an_update_asks_for_the_value() {
    for (case, path, edit) in [
        (stack(), "parameters.Password", json!({"parameters": {"Size": "2"}})),
        (pipeline(), "stages[0].actions[0].configuration.OAuthToken", json!({"roleArn": "2"})),
        (
            pipeline(),
            "stages[0].actions[0].configuration.OAuthToken",
            json!({"stages": [{"name": "source", "actions": [{"name": "get", "configuration": {"Repo": "s"}}]}]}),
        ),
    ] {
        let mut deployment = Deployment::imported(case.token, &case.live).await;
        let imported = super::json_of(checkpoint::inputs(&deployment.state).unwrap().clone());
        assert!(!imported.to_string().contains("****"), "{imported}");
        deployment.refresh().await;
        assert_eq!(deployment.plan(&imported), NOTHING);
        let program = with(&imported, &edit);
        assert!(deployment.stopped(&program).await.contains(&format!("overwrite {path} with a placeholder")), "{path}");
        assert_eq!(deployment.preview(&(case.program)(secret("one"), "3")).await, "");
    }
}

/// The program is the code that an import with 1.85.1001 printed.
#[tokio::test]
async fn a_mask_that_an_earlier_import_printed_is_named() {
    let case = stack();
    let mut deployment = Deployment::imported(case.token, &case.live).await;
    deployment.store_inputs((case.program)("****".into(), "1"));
    assert!(deployment.preview(&(case.program)("****".into(), "2")).await.contains("**** in parameters.Password"));
}

#[tokio::test]
async fn a_masked_create_only_value_does_not_replace_an_import() {
    let live = json!({"TopicArn": "t", "Protocol": "https", "Endpoint": "https://u:****@example.com/in"});
    let program = json!({"topicArn": "t", "protocol": "https", "endpoint": secret("https://u:pw@example.com/in")});
    let mut deployment = Deployment::imported("sns:Subscription", &live).await;
    assert_eq!(deployment.plan(&program), NOTHING);
    deployment.update(&program).await.unwrap();
    assert_eq!(deployment.cloud.requests(), []);
    let rotated = with(&program, &json!({"endpoint": secret("https://u:other@example.com/in")}));
    assert_eq!(deployment.plan(&rotated), ["UpdateReplace endpoint"]);
}

#[tokio::test]
async fn asterisks_in_a_policy_a_tag_or_the_program_are_values() {
    let policy = |action: &str| json!({"Statement": [{"Effect": "Allow", "Action": action, "Principal": "p"}]});
    let program = json!({"assumeRolePolicyDocument": policy("sts:AssumeRole"), "description": "****", "tags": [{"key": "k", "value": "v"}]});
    let live = json!({"AssumeRolePolicyDocument": policy("sts:AssumeRole"), "Description": "****", "Tags": [{"Key": "k", "Value": "v"}]});
    for (pointer, value, path) in [
        ("/AssumeRolePolicyDocument", policy("*"), "assumeRolePolicyDocument.Statement[0].Action"),
        ("/AssumeRolePolicyDocument", policy("****"), "assumeRolePolicyDocument.Statement[0].Action"),
        ("/Tags/0/Value", "REDACTED".into(), "tags[0].value"),
        ("/Description", "REDACTED".into(), "description"),
    ] {
        let mut deployment = Deployment::new(History::Created, "iam:Role", &program, &live).await;
        assert_eq!(deployment.preview(&with(&program, &json!({"maxSessionDuration": 7200}))).await, "");
        deployment.set(pointer, value);
        deployment.refresh().await;
        assert_eq!(deployment.plan(&program), [format!("Update {path}")]);
    }
}

#[tokio::test]
async fn only_the_spelling_of_a_secret_is_replaced() {
    let program = |size| json!({"parameters": {"Key": secret("abc"), "Mode": "fast", "Size": size}});
    let live = json!({"Parameters": {"Key": "sha:123", "Mode": "FAST", "Size": "1"}});
    let mut deployment = Deployment::new(History::Created, "cloudformation:Stack", &program("1"), &live).await;
    let model = deployment.update(&program("2")).await.unwrap();
    assert_eq!(model["Parameters"], json!({"Key": "abc", "Mode": "FAST", "Size": "2"}));
    // A rotation outside Pulumi is drift.
    deployment.set("/Parameters/Key", "sha:456".into());
    assert_eq!(deployment.update(&program("3")).await.unwrap()["Parameters"]["Key"], "sha:456");
}

#[tokio::test]
async fn the_mask_of_a_password_that_is_not_resent_is_omitted() {
    let program = |days| json!({"masterUserPassword": secret("one"), "backupRetentionPeriod": days});
    let live = json!({"MasterUserPassword": "****", "BackupRetentionPeriod": 1});
    let mut deployment = Deployment::new(History::Created, "rds:DbCluster", &program(1), &live).await;
    assert_eq!(deployment.update(&program(2)).await.unwrap(), json!({"BackupRetentionPeriod": 2}));
}
