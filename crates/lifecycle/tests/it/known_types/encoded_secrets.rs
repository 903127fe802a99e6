//! Secrets that a read also returns in another encoding.

use lifecycle::model::Object;
use lifecycle::model::convert::to_cfn;
use serde_json::{Value as Json, json};

use super::resource;
use super::values::props;
use crate::support::deployment::{Deployment, History, NOTHING, with};

const NAMES: [&str; 2] = ["searchString", "searchStringBase64"];
/// A string under each of the names.
const FIRST: [&str; 2] = ["canary", "Y2FuYXJ5"];
const ROTATED: [&str; 2] = ["rotated", "cm90YXRlZA=="];

/// A rule that matches a secret string.
#[derive(Clone, Copy)]
struct Case {
    token: &'static str,
    /// The index in [`NAMES`] of the program's encoding.
    encoding: usize,
    nest: fn(Json) -> Json,
}

fn cases() -> Vec<Case> {
    let nests: [fn(Json) -> Json; 3] = [
        |inner| inner,
        |inner| json!({"notStatement": {"statement": inner}}),
        |inner| json!({"andStatement": {"statements": [{"labelMatchStatement": {"key": "k"}}, inner]}}),
    ];
    let mut cases = Vec::new();
    for token in ["wafv2:WebAcl", "wafv2:RuleGroup"] {
        for nest in nests {
            cases.extend([0, 1].map(|encoding| Case { token, encoding, nest }));
        }
    }
    cases
}

fn both([plain, base64]: [&str; 2]) -> Json {
    json!({"searchString": plain, "searchStringBase64": base64})
}

impl Case {
    fn rules(self, strings: Json) -> Json {
        json!({"rules": [{"name": "a", "statement": (self.nest)(json!({"byteMatchStatement": strings}))}]})
    }

    fn program(self) -> Json {
        let (name, text) = (NAMES[self.encoding], FIRST[self.encoding]);
        self.rules(json!({name: {"$secret": text}}))
    }

    fn model(self, outputs: Json) -> Json {
        to_cfn(&props(outputs), Object::of(resource(self.token))).unwrap()
    }

    async fn deploy(self, history: History) -> Deployment {
        Deployment::new(history, self.token, &self.program(), &self.model(self.rules(both(FIRST)))).await
    }

    /// A state whose outputs have both encodings in clear.
    async fn deploy_in_clear(self) -> Deployment {
        let mut deployment = self.deploy(History::Switched).await;
        deployment.state.extend(props(self.rules(both(FIRST))));
        deployment
    }

    /// Updates the description, after which AWS returns both encodings again.
    async fn update(self, deployment: &mut Deployment) {
        let description = json!({"description": "new"});
        let after = self.model(with(&self.rules(both(FIRST)), &description));
        deployment.cloud.with(|script| script.dictated = Some(after));
        deployment.update(&with(&self.program(), &description)).await.unwrap();
    }
}

#[track_caller]
fn assert_lacks_secrets(printed: &str) {
    assert!(!FIRST.iter().chain(&ROTATED).any(|text| printed.contains(text)), "{printed}");
}

/// The debug format of a value omits its secrets.
#[track_caller]
fn assert_hidden(deployment: &Deployment) {
    assert_lacks_secrets(&format!("{:?} {}", deployment.state, deployment.take_warnings()));
}

#[tokio::test]
async fn copy_is_secret_after_a_create_a_refresh_and_an_update_and_is_no_drift() {
    for case in cases() {
        let mut deployment = case.deploy(History::Created).await;
        assert_hidden(&deployment);

        deployment.refresh().await;
        assert_hidden(&deployment);
        assert_eq!(deployment.plan(&case.program()), NOTHING);

        case.update(&mut deployment).await;
        assert_hidden(&deployment);
    }
}

#[tokio::test]
async fn copy_is_secret_once_a_program_takes_over_an_import() {
    for case in cases().into_iter().filter(|case| case.encoding == 0) {
        assert_hidden(&case.deploy(History::Imported).await);
    }
}

#[tokio::test]
async fn refresh_or_update_encrypts_what_an_earlier_provider_stored_in_clear() {
    for case in cases() {
        let mut refreshed = case.deploy_in_clear().await;
        refreshed.refresh().await;
        assert_hidden(&refreshed);

        let mut updated = case.deploy_in_clear().await;
        case.update(&mut updated).await;
        assert_hidden(&updated);
    }
}

/// In a list of statements, no entry then matches the program's.
#[tokio::test]
async fn value_that_was_rotated_in_aws_is_secret_in_both_encodings_and_is_drift() {
    for case in cases() {
        for mut deployment in [case.deploy(History::Created).await, case.deploy_in_clear().await] {
            deployment.cloud.set(case.model(case.rules(both(ROTATED))));
            deployment.refresh().await;
            assert_hidden(&deployment);
            assert_ne!(deployment.plan(&case.program()), NOTHING);
        }
    }
}

#[tokio::test]
async fn message_about_a_rotated_value_has_neither_encoding() {
    for case in cases() {
        for mut deployment in [case.deploy(History::Created).await, case.deploy_in_clear().await] {
            deployment.cloud.set(case.model(case.rules(both(ROTATED))));
            let mut program = case.program();
            program["rules"][0]["priority"] = json!(1);

            // The update warns, or stops at an entry of a nested list.
            let error = deployment.update(&program).await.err();
            let printed = format!("{error:?} {}", deployment.take_warnings());
            assert!(printed.contains("[secret]"), "{printed}");
            assert_lacks_secrets(&printed);
        }
    }
}

#[tokio::test]
async fn plain_string_stays_plain_beside_a_secret_one() {
    for case in cases() {
        let extended = |mut rules: Json, strings: Json| {
            let rule = json!({"name": "b", "statement": {"byteMatchStatement": strings}});
            rules["rules"].as_array_mut().unwrap().push(rule);
            rules
        };
        let program = extended(case.program(), json!({"searchString": "/admin"}));
        let live = case.model(extended(case.rules(both(FIRST)), both(["/admin", "L2FkbWlu"])));

        let deployment = Deployment::new(History::Created, case.token, &program, &live).await;
        assert_hidden(&deployment);
        assert!(format!("{:?}", deployment.state).contains("/admin"));
    }
}
