//! What exists in the emulator, and what others do to it.

use anyhow::Result;
use serde_json::{Value as Json, json};

use super::history::Fault;
use super::kind::{self, BUCKET, Kind};
use super::program::{Node, REGIONS};
use crate::harness::cloud::{ACCOUNT, Cloud};

pub(super) const SECOND_ACCOUNT: &str = "210987654321";

/// Tells a resource from a later one with the same identifier. An object has no time, because a write keeps it alive.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Identity {
    pub(super) kind: Kind,
    pub(super) account: String,
    /// Empty for a global resource.
    pub(super) region: String,
    pub(super) id: String,
    created: Json,
}

pub(super) struct Physical {
    pub(super) identity: Identity,
    pub(super) model: Json,
}

impl Identity {
    pub(super) fn is_outside(&self, region: &str) -> bool {
        !self.region.is_empty() && self.region != region
    }
}

impl Physical {
    pub(super) fn name(&self) -> Option<&str> {
        self.model.pointer(&kind::model_path(self.identity.kind.facts().name))?.as_str()
    }

    /// Whether it has the value of a manual change.
    pub(super) fn is_changed(&self) -> bool {
        self.identity.kind.facts().manual.is_some_and(|(path, value)| self.model.pointer(path) == Some(&value.into()))
    }
}

pub(super) struct Request {
    pub(super) token: String,
    pub(super) kind: Kind,
    pub(super) is_create: bool,
}

pub(super) struct World<'a>(pub(super) &'a Cloud);

impl World<'_> {
    pub(super) fn reset(&self) -> Result<()> {
        self.0.reset()?;
        self.0.clear_rules()?;
        self.0.clear_log()?;
        self.0.create_resource(REGIONS[0], "AWS::S3::Bucket", &json!({"BucketName": BUCKET})).map(drop)
    }

    pub(super) fn resources(&self) -> Result<Vec<Physical>> {
        let text = |json: &Json| json.as_str().unwrap_or_default().to_owned();
        let mut found = Vec::new();
        for mut entry in self.0.admin_list("resources", "resources")? {
            let kind = Kind::ALL.into_iter().find(|kind| entry["type"] == kind.facts().cfn_type);
            let Some(kind) = kind.filter(|_| entry["identifier"] != BUCKET) else { continue };
            let identity = Identity {
                kind,
                account: text(&entry["account"]),
                region: text(&entry["region"]),
                id: text(&entry["identifier"]),
                created: entry["created"].take(),
            };
            found.push(Physical { identity, model: entry["model"].take() });
        }
        let listing =
            ureq::get(format!("{}/{BUCKET}?list-type=2", self.0.url())).call()?.body_mut().read_to_string()?;
        for key in listing.split("<Key>").skip(1).filter_map(|rest| rest.split('<').next()) {
            let identity = Identity {
                kind: Kind::Object,
                account: ACCOUNT.to_owned(),
                region: String::new(),
                id: format!("{BUCKET}/{key}"),
                created: Json::Null,
            };
            found.push(Physical { identity, model: Json::Null });
        }
        Ok(found)
    }

    /// Creates the resource that a node names, as someone outside the stack. Returns `None` if that is not possible.
    pub(super) fn create_foreign(&self, node: &Node, region: &str) -> Result<Option<Identity>> {
        if node.name == 0 || node.target.is_some() || matches!(node.kind, Kind::Object | Kind::Zone) {
            return Ok(None);
        }
        let created = self.0.try_create(region, node.kind.facts().cfn_type, &kind::model(&kind::inputs(node, None)))?;
        let Ok((id, _)) = created else { return Ok(None) };
        let is_new =
            |it: &Identity| it.kind == node.kind && it.id == id && it.account == ACCOUNT && !it.is_outside(region);
        Ok(self.resources()?.into_iter().map(|found| found.identity).find(is_new))
    }

    /// Changes a value by hand. Returns false if the kind has no such value.
    pub(super) fn change(&self, Identity { kind, region, id, .. }: &Identity) -> Result<bool> {
        let Some((path, value)) = kind.facts().manual else { return Ok(false) };
        let patch = json!([{"op": "add", "path": path, "value": value}]);
        let region = if region.is_empty() { "-" } else { region };
        let change = json!({"type": kind.facts().cfn_type, "identifier": id, "account": ACCOUNT, "region": region, "patch": patch});
        ureq::post(format!("{}/_emu/drift", self.0.url())).send_json(change)?;
        Ok(true)
    }

    pub(super) fn fill(&self, bucket: &str) -> Result<()> {
        ureq::put(format!("{}/{bucket}/data", self.0.url())).send("data")?;
        Ok(())
    }

    pub(super) fn empty_buckets(&self) -> Result<()> {
        for (bucket, _) in self.0.resources(Kind::Bucket.facts().cfn_type)? {
            ureq::delete(format!("{}/{bucket}/data", self.0.url())).call()?;
        }
        Ok(())
    }

    pub(super) fn arm(&self, kind: Kind, fault: Fault) -> Result<()> {
        let denial = |left| json!({"fail": {"code": "AccessDenied", "left": left}});
        let (operations, action) = match fault {
            Fault::Denied => (json!(["create", "update"]), denial("nothing")),
            Fault::Halfway => (json!("create"), denial("everything")),
            Fault::DeleteDenied => (json!("delete"), denial("nothing")),
            Fault::Abandoned => (json!("create"), json!({"stuck": {}})),
            Fault::ProviderKilled | Fault::EngineKilled => {
                (json!(["create", "update", "delete"]), json!({"stuck": {}}))
            }
        };
        self.0
            .rule(
                &json!({"when": {"operation": operations, "type": kind.facts().cfn_type, "times": 1}, "then": action}),
            )
            .map(drop)
    }

    /// The requests that are in progress.
    pub(super) fn running(&self) -> Result<Vec<Request>> {
        let request = |request: &Json| {
            Some(Request {
                token: request["token"].as_str()?.to_owned(),
                kind: Kind::ALL.into_iter().find(|kind| request["event"]["TypeName"] == kind.facts().cfn_type)?,
                is_create: request["event"]["Operation"] == "CREATE",
            })
        };
        Ok(self.0.admin_list("requests?status=IN_PROGRESS", "requests")?.iter().filter_map(request).collect())
    }
}
