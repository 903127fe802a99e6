//! Formats the resource lifecycle messages.

use protocol::pulumirpc::check_request::autonaming_options::Mode;
use protocol::pulumirpc::diff_response::DiffChanges;
use protocol::pulumirpc::property_diff::Kind;
use serde_json::{Map as JsonMap, Value as Json, json};

use super::super::super::pb;
use super::{Fields, ToJson, failures};

impl ToJson for pb::CheckRequest {
    fn to_json(&self) -> Json {
        let autonaming = self.autonaming.as_ref().map(|options| {
            let mode = Mode::try_from(options.mode).unwrap_or_default();
            let mode = (mode != Mode::Propose).then(|| json!(mode.as_str_name()));
            Fields::default().text("proposed_name", &options.proposed_name).put("mode", mode).done()
        });
        Fields::default()
            .text("urn", &self.urn)
            .structure("olds", &self.olds)
            .structure("news", &self.news)
            .bytes("randomSeed", &self.random_seed)
            .text("name", &self.name)
            .text("type", &self.r#type)
            .put("autonaming", autonaming)
            .structure("old_outputs", &self.old_outputs)
            .done()
    }
}

impl ToJson for pb::CheckResponse {
    fn to_json(&self) -> Json {
        Fields::default().structure("inputs", &self.inputs).put("failures", failures(&self.failures)).done()
    }
}

impl ToJson for pb::DiffRequest {
    fn to_json(&self) -> Json {
        Fields::default()
            .text("id", &self.id)
            .text("urn", &self.urn)
            .structure("olds", &self.olds)
            .structure("news", &self.news)
            .strings("ignoreChanges", &self.ignore_changes)
            .structure("old_inputs", &self.old_inputs)
            .text("name", &self.name)
            .text("type", &self.r#type)
            .done()
    }
}

impl ToJson for pb::DiffResponse {
    fn to_json(&self) -> Json {
        let detailed = self.detailed_diff.iter().map(|(path, diff)| {
            let kind = Kind::try_from(diff.kind).unwrap_or_default();
            let kind = (kind != Kind::Add).then(|| json!(kind.as_str_name()));
            (path.clone(), Fields::default().put("kind", kind).boolean("inputDiff", diff.input_diff).done())
        });
        let detailed: JsonMap<String, Json> = detailed.collect();
        Fields::default()
            .strings("replaces", &self.replaces)
            .strings("stables", &self.stables)
            .boolean("deleteBeforeReplace", self.delete_before_replace)
            .put("changes", Some(json!(DiffChanges::try_from(self.changes).unwrap_or_default().as_str_name())))
            .strings("diffs", &self.diffs)
            .put("detailedDiff", (!detailed.is_empty()).then_some(Json::Object(detailed)))
            .boolean("hasDetailedDiff", self.has_detailed_diff)
            .done()
    }
}

impl ToJson for pb::CreateRequest {
    fn to_json(&self) -> Json {
        Fields::default()
            .text("urn", &self.urn)
            .structure("properties", &self.properties)
            .number("timeout", self.timeout)
            .boolean("preview", self.preview)
            .text("name", &self.name)
            .text("type", &self.r#type)
            .done()
    }
}

impl ToJson for pb::CreateResponse {
    fn to_json(&self) -> Json {
        Fields::default().text("id", &self.id).structure("properties", &self.properties).done()
    }
}

impl ToJson for pb::ReadRequest {
    fn to_json(&self) -> Json {
        Fields::default()
            .text("id", &self.id)
            .text("urn", &self.urn)
            .structure("properties", &self.properties)
            .structure("inputs", &self.inputs)
            .text("name", &self.name)
            .text("type", &self.r#type)
            .number("timeout", self.timeout)
            .done()
    }
}

impl ToJson for pb::ReadResponse {
    fn to_json(&self) -> Json {
        Fields::default()
            .text("id", &self.id)
            .structure("properties", &self.properties)
            .structure("inputs", &self.inputs)
            .done()
    }
}

impl ToJson for pb::UpdateRequest {
    fn to_json(&self) -> Json {
        Fields::default()
            .text("id", &self.id)
            .text("urn", &self.urn)
            .structure("olds", &self.olds)
            .structure("news", &self.news)
            .number("timeout", self.timeout)
            .strings("ignoreChanges", &self.ignore_changes)
            .boolean("preview", self.preview)
            .structure("old_inputs", &self.old_inputs)
            .text("name", &self.name)
            .text("type", &self.r#type)
            .done()
    }
}

impl ToJson for pb::UpdateResponse {
    fn to_json(&self) -> Json {
        Fields::default().structure("properties", &self.properties).done()
    }
}

impl ToJson for pb::DeleteRequest {
    fn to_json(&self) -> Json {
        Fields::default()
            .text("id", &self.id)
            .text("urn", &self.urn)
            .structure("properties", &self.properties)
            .number("timeout", self.timeout)
            .structure("old_inputs", &self.old_inputs)
            .text("name", &self.name)
            .text("type", &self.r#type)
            .done()
    }
}

impl ToJson for pb::ErrorResourceInitFailed {
    fn to_json(&self) -> Json {
        Fields::default()
            .text("id", &self.id)
            .structure("properties", &self.properties)
            .strings("reasons", &self.reasons)
            .structure("inputs", &self.inputs)
            .done()
    }
}
