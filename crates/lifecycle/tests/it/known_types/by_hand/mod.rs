//! What an update does to values that someone has changed in AWS, if no refresh has put them into the plan.
//!
//! Programs are written as models here, so that each can be compared with what the handler gets.

use serde_json::{Value as Json, json};

use super::{json_of, outputs, resource};
use crate::support::deployment::{Deployment, History, with};
use crate::support::handler::without;
use crate::support::stored::Failure;

mod copies;
mod documents;
mod independent_items;
mod keyless;
mod lookalikes;
mod moved_values;
mod overwritten;
mod pairing;
mod principals;
mod properties;
mod resent_lists;
mod trimmed;

const HISTORIES: [History; 3] = [History::Created, History::Switched, History::Imported];

/// A list of a real type.
#[derive(Clone, Copy)]
struct List {
    token: &'static str,
    pointer: &'static str,
    /// A string outside the list.
    other: &'static str,
}

const RULES: List =
    List { token: "s3:Bucket", pointer: "/LifecycleConfiguration/Rules", other: "/LoggingConfiguration/LogFilePrefix" };
const ACTIONS: List =
    List { token: "elasticloadbalancingv2:Listener", pointer: "/DefaultActions", other: "/SslPolicy" };
const ENDPOINTS: List =
    List { token: "globalaccelerator:EndpointGroup", pointer: "/EndpointConfigurations", other: "/HealthCheckPath" };
const BEHAVIORS: List = List {
    token: "cloudfront:Distribution",
    pointer: "/DistributionConfig/CacheBehaviors",
    other: "/DistributionConfig/Comment",
};
const ERROR_PAGES: List = List { pointer: "/DistributionConfig/CustomErrorResponses", ..BEHAVIORS };
const COLUMNS: List =
    List { token: "glue:Table", pointer: "/TableInput/StorageDescriptor/Columns", other: "/TableInput/Description" };
const EXITS: List = List {
    token: "batch:JobDefinition",
    pointer: "/RetryStrategy/EvaluateOnExit",
    other: "/ContainerProperties/Image",
};
const STRATEGY: List = List { token: "ecs:Service", pointer: "/CapacityProviderStrategy", other: "/TaskDefinition" };

/// A deployed list.
struct Scene {
    list: List,
    deployment: Deployment,
    entries: Json,
    revision: u32,
}

impl List {
    fn model(self, entries: &Json, revision: u32) -> Json {
        let nested = |pointer: &str, value| pointer[1..].rsplit('/').fold(value, |value, name| json!({name: value}));
        with(&nested(self.pointer, entries.clone()), &nested(self.other, json!(format!("v{revision}"))))
    }

    fn program(self, entries: &Json, revision: u32) -> Json {
        json_of(outputs(resource(self.token), &self.model(entries, revision)))
    }

    fn readable(self, model: &Json) -> Json {
        without(model, resource(self.token), resource(self.token).write_only())
    }

    async fn deploy(self, history: History, entries: Json) -> Scene {
        self.deploy_read_as(history, entries.clone(), &entries).await
    }

    async fn deploy_read_as(self, history: History, entries: Json, read: &Json) -> Scene {
        let read = self.readable(&self.model(read, 0));
        let deployment = Deployment::new(history, self.token, &self.program(&entries, 0), &read).await;
        deployment.cloud.with(|script| script.resource = Some(resource(self.token)));
        Scene { list: self, deployment, entries, revision: 0 }
    }
}

impl Scene {
    /// Changes the list in AWS, and returns it with its write-only values.
    fn by_hand(&self, entries: Json) -> Json {
        self.deployment.set(self.list.pointer, entries.clone());
        entries
    }

    /// Deploys other entries. Returns the list that AWS then has, or the error of a stop.
    async fn edit(&mut self, entries: Json) -> Result<Json, String> {
        let writes = self.deployment.cloud.patches().len();
        match self.deployment.update(&self.list.program(&entries, self.revision)).await {
            Ok(_) => {
                self.entries = entries;
                Ok(self.deployment.model().pointer(self.list.pointer).cloned().unwrap_or_default())
            }
            Err(Failure::Refused { message, .. }) => {
                assert_eq!(self.deployment.cloud.patches().len(), writes, "{message}");
                Err(message)
            }
            Err(other) => panic!("{other:?}"),
        }
    }

    async fn edit_other(&mut self) -> Result<Json, String> {
        self.revision += 1;
        self.edit(self.entries.clone()).await
    }

    fn ignore_list(&mut self) {
        let name = self.list.pointer[1..].split('/').next().unwrap();
        self.deployment.ignore_changes = vec![name[..1].to_lowercase() + &name[1..]];
    }

    #[track_caller]
    fn assert_quiet(&self) {
        assert_eq!(self.deployment.take_warnings(), "");
    }
}

fn rule(id: &str, days: u32) -> Json {
    json!({"Id": id, "Status": "Enabled", "ExpirationInDays": days})
}

fn marker_rule() -> Json {
    json!({"Id": "markers", "Status": "Enabled", "ExpiredObjectDeleteMarker": true})
}

#[track_caller]
fn assert_has(message: &str, part: &str) {
    assert!(message.contains(part), "{part:?} is not in {message:?}");
}
