//! Edits of long lists, which must have the same result as those of short ones.

use serde_json::{Value as Json, json};

use super::{json_of, outputs, resource};
use crate::support::deployment::{Deployment, History};

/// A list whose entries have no key, and a property that someone may set in one of them.
struct List {
    token: &'static str,
    model: fn(Vec<Json>) -> Json,
    pointer: &'static str,
    /// The entry at an index, before or after the edit.
    entry: fn(usize, bool) -> Json,
    foreign: &'static str,
}

const SETTINGS: List = List {
    token: "apigateway:Stage",
    model: |entries| json!({"RestApiId": "a", "StageName": "a", "MethodSettings": entries}),
    pointer: "/MethodSettings",
    entry: |at, is_edited| json!({"ResourcePath": format!("/~1{at}"), "HttpMethod": "GET", "ThrottlingRateLimit": 10 + u8::from(is_edited)}),
    foreign: "CachingEnabled",
};

const WORDS: List = List {
    token: "bedrock:Guardrail",
    model: |entries| json!({"WordPolicyConfig": {"WordsConfig": entries}}),
    pointer: "/WordPolicyConfig/WordsConfig",
    entry: |at, is_edited| json!({"Text": format!("word{at}"), "InputAction": if is_edited { "NONE" } else { "BLOCK" }}),
    foreign: "OutputEnabled",
};

/// Every new entry shares one value with half of the old ones, and matches none. No index can rule those pairs out.
const ALIKE: List = List {
    entry: |at, is_edited| json!({"MetricsEnabled": at % 2 == 0, "DataTraceEnabled": (at % 2 == 0) == is_edited}),
    ..SETTINGS
};

impl List {
    fn version(&self, length: usize, is_edited: bool) -> Json {
        (self.model)((0..length).map(|at| (self.entry)(at, is_edited)).collect())
    }

    fn program(&self, length: usize, is_edited: bool) -> Json {
        json_of(outputs(resource(self.token), &self.version(length, is_edited)))
    }

    async fn deploy(&self, length: usize) -> Deployment {
        Deployment::new(History::Created, self.token, &self.program(length, false), &self.version(length, false)).await
    }

    async fn change_by_hand(&self, deployment: &mut Deployment, is_refreshed: bool) {
        deployment.set(&format!("{}/7/{}", self.pointer, self.foreign), json!(true));
        if is_refreshed {
            deployment.refresh().await;
        }
    }
}

#[tokio::test]
async fn foreign_value_survives_an_edit_of_every_entry_at_any_length() {
    for (list, length, is_refreshed) in
        [(SETTINGS, 256, true), (SETTINGS, 257, true), (SETTINGS, 257, false), (WORDS, 300, true), (WORDS, 1000, true)]
    {
        let mut deployment = list.deploy(length).await;
        list.change_by_hand(&mut deployment, is_refreshed).await;

        let mut expected = list.version(length, true);
        expected.pointer_mut(list.pointer).unwrap()[7][list.foreign] = json!(true);
        let sent = deployment.update(&list.program(length, true)).await.unwrap();
        assert!(sent == expected, "{} {length}: {}", list.token, sent.pointer(list.pointer).unwrap()[7]);
        assert_eq!(deployment.take_warnings(), "", "{} {length}", list.token);
    }
}

#[tokio::test]
async fn search_that_is_cut_short_stops_the_update_only_if_a_foreign_value_could_be_lost() {
    let program = ALIKE.program(601, true);
    let mut deployment = ALIKE.deploy(600).await;
    assert!(deployment.update(&program).await.unwrap() == ALIKE.version(601, true));

    let mut deployment = ALIKE.deploy(600).await;
    ALIKE.change_by_hand(&mut deployment, true).await;
    let error = format!("{:?}", deployment.update(&program).await.unwrap_err());
    assert!(
        error.contains("nothing was changed") && error.contains("too many similar items of methodSettings"),
        "{error}"
    );
    assert_eq!(deployment.cloud.patches().len(), 0);

    // The advised step: a part of the edit at a time.
    let mut step = ALIKE.program(600, false);
    step["methodSettings"]
        .as_array_mut()
        .unwrap()
        .splice(500.., program["methodSettings"].as_array().unwrap()[500..].to_vec());
    let sent = deployment.update(&step).await.unwrap();
    assert_eq!(sent.to_string().matches(ALIKE.foreign).count(), 1);
}
