//! Attributes that AWS introduces after the last write, or that the Go provider's state has no record of.

use serde_json::{Value as Json, json};

use super::{json_of, outputs, resource};
use crate::support::deployment::{Deployment, History, NOTHING, with};

/// A list or map of a type. Its entries are written as `a=1 b=2`.
#[derive(Debug, Clone, Copy)]
pub struct Entries {
    pub token: &'static str,
    /// CloudFormation names, and `[]` for a list with one entry.
    pub path: &'static str,
    /// The names of a list entry's key and value, or `None` for a map.
    pub fields: Option<[&'static str; 2]>,
}

pub const BALANCER: Entries =
    Entries::list("elasticloadbalancingv2:LoadBalancer", "LoadBalancerAttributes", "Key", "Value");
pub const LISTENER: Entries = Entries::list("elasticloadbalancingv2:Listener", "ListenerAttributes", "Key", "Value");
pub const GROUP: Entries = Entries::list("elasticloadbalancingv2:TargetGroup", "TargetGroupAttributes", "Key", "Value");
pub const POOL: Entries = Entries::list("cognito:UserPool", "Schema", "Name", "AttributeDataType");

impl Entries {
    pub const fn list(token: &'static str, path: &'static str, key: &'static str, value: &'static str) -> Self {
        Self { token, path, fields: Some([key, value]) }
    }

    pub fn model(self, entries: &str) -> Json {
        let pairs = entries.split(' ').filter_map(|pair| pair.split_once('='));
        let entries: Json = match self.fields {
            Some([key, value]) => pairs.map(|pair| json!({key: pair.0, value: pair.1})).collect(),
            None => pairs.collect(),
        };
        self.path
            .rsplit('/')
            .fold(entries, |inner, step| if step == "[]" { json!([inner]) } else { json!({step: inner}) })
    }

    pub fn program(self, entries: &str) -> Json {
        json_of(outputs(resource(self.token), &self.model(entries)))
    }

    pub async fn deploy(self, history: History, program: &str, live: &str) -> Deployment {
        Deployment::new(history, self.token, &self.program(program), &self.model(live)).await
    }

    /// Runs an update after which AWS has `after`, and returns its warnings.
    pub async fn update(self, deployment: &mut Deployment, program: &str, after: &str) -> String {
        deployment.cloud.with(|script| script.dictated = Some(self.model(after)));
        deployment.update(&self.program(program)).await.unwrap();
        deployment.cloud.with(|script| script.dictated = None);
        deployment.take_warnings()
    }

    /// The number of changes that `program` plans after a refresh that reads `live`.
    pub async fn drift(self, deployment: &mut Deployment, program: &str, live: &str) -> usize {
        deployment.cloud.set(self.model(live));
        deployment.refresh().await;
        deployment.plan(&self.program(program)).len()
    }
}

#[tokio::test]
async fn new_attribute_is_no_drift_until_its_value_changes() {
    for list in [BALANCER, LISTENER, GROUP] {
        for (history, program) in
            [(History::Created, "a=1"), (History::Imported, "a=1"), (History::Switched, "x=0 a=1")]
        {
            let mut deployment = list.deploy(history, program, "x=0 a=1").await;
            for (live, changes) in
                [("new=0 x=0 a=1", 0), ("x=0 new=0 a=1", 0), ("x=0 new=1 a=1", 1), ("x=0 new=1 a=1", 1)]
            {
                assert_eq!(list.drift(&mut deployment, program, live).await, changes, "{list:?} {history:?} {live}");
            }
            assert_eq!(deployment.take_warnings(), "");
        }
    }
}

#[tokio::test]
async fn changed_attribute_is_drift_beside_a_new_one_and_can_be_repaired() {
    for live in ["x=5 a=1 new=0", "x=0 a=2 new=0"] {
        let mut balancer = BALANCER.deploy(History::Created, "a=1", "x=0 a=1").await;
        assert_eq!(BALANCER.drift(&mut balancer, "a=1", live).await, 1, "{live}");

        assert_eq!(BALANCER.update(&mut balancer, "a=1", "x=0 a=1 new=0").await, "");
        assert_eq!(BALANCER.drift(&mut balancer, "a=1", "x=0 a=1 new=0").await, 0, "{live}");
    }
}

#[tokio::test]
async fn attribute_that_one_read_omitted_is_not_new() {
    let mut balancer = BALANCER.deploy(History::Created, "a=1", "x=0 y=0 a=1").await;
    assert_eq!(BALANCER.drift(&mut balancer, "a=1", "y=0 a=1").await, 0);
    assert_eq!(BALANCER.drift(&mut balancer, "a=1", "x=5 y=0 a=1").await, 1);
}

#[tokio::test]
async fn new_attribute_that_an_update_of_something_else_reads_first_is_no_drift() {
    let program = with(&BALANCER.program("a=1"), &json!({"ipAddressType": "dualstack"}));
    for before in ["x=0 a=1 new=0", "x=0 a=1"] {
        let mut balancer = BALANCER.deploy(History::Created, "a=1", "x=0 a=1").await;
        balancer.cloud.set(BALANCER.model(before));
        balancer.cloud.with(|script| script.made_by_update = Some(BALANCER.model("x=0 a=1 new=0")));
        balancer.update(&program).await.unwrap();

        balancer.refresh().await;
        assert_eq!(balancer.plan(&program), NOTHING, "{before}");
    }
}

#[tokio::test]
async fn one_update_settles_a_switch_that_meets_a_new_attribute() {
    let mut group = GROUP.deploy(History::Switched, "a=1", "x=0 a=1").await;
    assert_eq!(GROUP.drift(&mut group, "a=1", "x=0 new=0 a=1").await, 1);

    GROUP.update(&mut group, "a=1", "x=0 new=0 a=1").await;
    assert_eq!(GROUP.drift(&mut group, "a=1", "x=0 new=0 a=1").await, 0);
}

#[tokio::test]
async fn first_edit_after_a_switch_records_the_other_attributes_even_if_the_read_stays() {
    let live = "x=0 y=0 z=0 a=1";
    for list in [BALANCER, LISTENER, GROUP] {
        // The program adds an attribute with the value that it has. Only `y` drifts if it deletes one that AWS keeps.
        for (old, new, changes) in [("a=1", "a=1 y=0", 0), ("a=1 y=0", "a=1", 1)] {
            let mut deployment = list.deploy(History::Switched, old, live).await;
            let warnings = list.update(&mut deployment, new, live).await;
            assert_eq!(warnings.contains("every refresh reports them"), changes > 0, "{list:?}: {warnings}");

            assert_eq!(list.drift(&mut deployment, new, live).await, changes, "{list:?} {new}");
            assert_eq!(list.drift(&mut deployment, new, "x=5 y=0 z=0 a=1").await, changes + 1, "{list:?} {new}");
        }
    }
}

#[tokio::test]
async fn first_edit_after_a_switch_stays_drift_if_aws_ignores_it() {
    let live = "x=0 y=0 a=1";
    for list in [BALANCER, GROUP] {
        for program in ["a=2", "a=1 y=1", "a=1 b=1"] {
            let mut deployment = list.deploy(History::Switched, "a=1", live).await;
            let warnings = list.update(&mut deployment, program, live).await;
            assert!(warnings.contains("does not return the program's value"), "{list:?} {program}: {warnings}");
            assert_eq!(list.drift(&mut deployment, program, live).await, 1, "{list:?} {program}");
        }
    }
}

#[tokio::test]
async fn edit_without_a_change_in_the_read_accepts_nothing_in_our_state_or_in_another_list() {
    for (list, history, live) in [
        (BALANCER, History::Created, "x=5 y=0 a=1"),
        (GROUP, History::Imported, "x=5 y=0 a=1"),
        (POOL, History::Switched, "x=0 y=0 a=1"),
    ] {
        let mut deployment = list.deploy(history, "a=1", "x=0 y=0 a=1").await;
        deployment.cloud.set(list.model(live));
        deployment.aws().dictated = Some(list.model(live));
        let result = deployment.update(&list.program("a=1 y=0")).await;
        assert_eq!(result.is_err(), live.starts_with("x=5"), "{list:?} {history:?}");
        assert_ne!(list.drift(&mut deployment, "a=1 y=0", live).await, 0, "{list:?} {history:?}");
    }
}

#[tokio::test]
async fn new_key_of_any_other_list_is_reported() {
    let user = Entries::list("cognito:UserPoolUser", "UserAttributes", "Name", "Value");
    for list in [POOL, user, Entries { path: "Tags", ..BALANCER }] {
        let mut deployment = list.deploy(History::Created, "a=1", "x=0 a=1").await;
        let changes = list.drift(&mut deployment, "a=1", "x=0 a=1 custom:role=admin").await;
        // A user's attributes are create-only, so their drift is a warning.
        assert!(changes > 0 || deployment.take_warnings().contains("userAttributes"), "{list:?}");
    }
}
