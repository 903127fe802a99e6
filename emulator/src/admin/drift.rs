//! Drift: out-of-band creation of resources and random property changes.

use serde::Serialize;
use serde_json::{Value, json};

use super::{Admin, AdminError, Check, ResourceFilter, ResourceView};
use crate::api::scope;
use crate::api::scope::Scope;
use crate::config::service_data::handler_rules::Write;
use crate::engine::shared_lists;
use crate::engine::store::{Cause, Operation, Txn};
use crate::entropy::{Entropy, digest};
use crate::model::synthesize::context::Context;
use crate::model::synthesize::sample::Size;
use crate::model::{protection, read};
use crate::operations::{complete, content_digest, prepare};
use crate::schema::validate::Validator;
use crate::schema::{InstancePath, ResourceType};

/// The account, region and type of a resource to create.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ResourceLocation {
    /// The account.
    pub account: String,
    /// The region. For global types, any region or `-`.
    pub region: String,
    /// The CloudFormation type.
    pub type_name: String,
}

/// One change applied by [`Admin::drift`].
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct DriftChange {
    /// The account.
    pub account: String,
    /// The region; empty for global types.
    pub region: String,
    /// The CloudFormation type.
    #[serde(rename = "type")]
    pub type_name: String,
    /// The primary identifier.
    pub identifier: String,
    /// `add`, `replace` or `remove`.
    pub op: &'static str,
    /// The JSON pointer of the changed value.
    pub path: String,
    /// The old value; null for `add`.
    pub before: Value,
    /// The new value; null for `remove`.
    pub after: Value,
}

/// Maximum attempts when identical creates race.
const MAX_ATTEMPTS: usize = 3;

impl Admin {
    /// Creates a resource out of band from the given model or a generated one, and adds service-generated values.
    ///
    /// # Errors
    ///
    /// [`AdminError`] for an invalid account or region, an unknown type, an invalid model or a duplicate identifier.
    pub fn create(&self, location: &ResourceLocation, model: Option<Value>) -> Result<ResourceView, AdminError> {
        let core = &self.core;
        let invalid = |reason: String| AdminError::Invalid { reason };
        let unknown = || AdminError::NotFound { what: format!("type {}", location.type_name) };
        let resource = core.library().get(&location.type_name).ok_or_else(unknown)?;
        let is_regionless = location.region.is_empty() && core.service_data.is_global(&location.type_name);
        let region = if is_regionless { &core.options.region } else { &location.region };
        scope::check(&location.account, region).map_err(invalid)?;

        let desired = model.map_or_else(|| self.generate(&location.type_name, Size::Minimal), Ok)?;
        Validator::of_requests(&resource, &core.patterns).model(&desired).map_err(invalid)?;
        if let Some((code, message)) = core.handler_rules(&resource.name).rejection(Write::Create, &desired) {
            return Err(invalid(message.unwrap_or_else(|| code.name().to_owned())));
        }

        let is_global = core.service_data.is_global(&location.type_name);
        let region = match location.region.as_str() {
            "" | "-" if is_global => &core.options.region,
            "" | "-" => return Err(invalid(format!("{} is regional; specify a region", location.type_name))),
            region => region,
        };
        let scope = Scope::new(location.account.clone(), region.to_owned());
        let key = core.table_key(&scope, &location.type_name);

        let document = desired.to_string();
        // CreateResource counts in the same place, so that two resources with one model never get one generated identifier.
        let content = content_digest(&scope, Operation::Create, &resource.name, "", &document);
        // State that an earlier release stored has its count here.
        let former = digest(&["drift", &location.account, &location.region, &location.type_name, &document]);
        let count = |txn: &Txn<'_>| txn.occurrence(content).max(txn.occurrence(former));

        for _ in 0..MAX_ATTEMPTS {
            let occurrence = count(&core.txn());
            let entropy_key = (core.options.seed, &desired, occurrence);
            let context = Context::new(&core.service_data, &scope, &location.type_name, entropy_key, core.now());
            let mut model = prepare(core, &scope, &resource, None, &desired);
            complete(core, &resource, &context, None, &mut model);
            let record = core.record(&resource, &model).map_err(invalid)?;
            let identifier = record.identifier.clone();

            let mut txn = core.txn();
            if count(&txn) != occurrence {
                continue;
            }
            let everywhere = core.service_data.is_globally_unique(&location.type_name);
            if let Some(taken) = txn.find_conflict(&key, &record, everywhere) {
                return Err(AdminError::Taken { reason: format!("{} {taken} already exists", location.type_name) });
            }

            shared_lists::put(&mut txn, &key, record, Cause::Admin);
            txn.import_occurrence(content, occurrence.saturating_add(1));
            let stored = txn.resource(&key, &identifier).cloned().ok_or_else(unknown)?;
            drop(txn);
            return Ok(self.view(&key, stored));
        }
        Err(AdminError::Conflict { what: location.type_name.clone() })
    }

    /// Adds, replaces or removes up to `count` mutable values of the matching resources, keeping their models valid.
    ///
    /// Write-only properties are skipped, because reads do not return them. The seed determines the changes.
    pub fn drift(&self, filter: &ResourceFilter, count: usize, seed: u64) -> Vec<DriftChange> {
        let mut proposals: Vec<(String, DriftChange)> = Vec::new();
        for found in self.unmasked().resources(filter) {
            self.propose(&found, seed, &mut proposals);
        }
        proposals.sort_by(|(a, _), (b, _)| a.cmp(b));

        let mut applied: Vec<DriftChange> = Vec::new();
        for (_, proposal) in proposals {
            if applied.len() >= count {
                break;
            }
            // One change must not hide another.
            let overlaps = |other: &DriftChange| {
                let is_at_or_above =
                    |a: &str, b: &str| b.strip_prefix(a).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
                other.identifier == proposal.identifier
                    && other.type_name == proposal.type_name
                    && (other.account == proposal.account && other.region == proposal.region)
                    && (is_at_or_above(&other.path, &proposal.path) || is_at_or_above(&proposal.path, &other.path))
            };
            if !applied.iter().any(overlaps) && self.try_drift(&proposal) {
                applied.push(proposal);
            }
        }
        applied
    }

    /// Collects the possible changes to a resource, each with a seeded sort key.
    fn propose(&self, found: &ResourceView, seed: u64, proposals: &mut Vec<(String, DriftChange)>) {
        let Some(resource) = self.core.library().get(&found.type_name) else { return };
        let visible = read::visible(&resource, &found.model);
        let key = [&seed.to_string(), &found.account, &found.region, &found.type_name, &found.identifier];
        let entropy = Entropy::new(&["drift", key[0], key[1], key[2], key[3], key[4]]);
        let mut propose = |op: &'static str, path: String, before: Value, after: Value| {
            let sort_key = entropy.within(op).within(&path).hex(16);
            let [account, region, type_name, identifier] =
                [&found.account, &found.region, &found.type_name, &found.identifier].map(String::clone);
            proposals.push((sort_key, DriftChange { account, region, type_name, identifier, op, path, before, after }));
        };

        let mut leaves = Vec::new();
        scalars(&visible, &mut String::new(), &mut leaves);
        for (pointer, value) in leaves {
            let enum_values = enum_values(&resource, &pointer);
            let alternative_values = if enum_values.is_empty() {
                alternative_values(&value, &entropy.within(&pointer))
            } else {
                enum_values
            };
            for other in alternative_values.into_iter().filter(|other| *other != value) {
                propose("replace", pointer.clone(), value.clone(), other);
            }
        }

        let Some(fields) = visible.as_object() else { return };
        for (name, value) in fields {
            propose("remove", format!("/{}", cfn::escape_token(name)), value.clone(), Value::Null);
        }

        let sample = self.generate(&found.type_name, Size::Maximal).unwrap_or_default();
        for (name, value) in sample.as_object().into_iter().flatten() {
            let starts_at_property =
                |path: &InstancePath| path.segments().first().and_then(cfn::Segment::name) == Some(name);
            if !fields.contains_key(name) && !resource.write_only.iter().any(starts_at_property) {
                propose("add", format!("/{}", cfn::escape_token(name)), Value::Null, value.clone());
            }
        }
    }

    /// Applies a change unless it touches a read-only or create-only value or makes the model invalid.
    fn try_drift(&self, proposal: &DriftChange) -> bool {
        let filter = ResourceFilter {
            account: Some(proposal.account.clone()),
            region: Some(proposal.region.clone()),
            type_name: Some(proposal.type_name.clone()),
            identifier: Some(proposal.identifier.clone()),
        };
        let (resource, found) =
            (self.core.library().get(&proposal.type_name), self.unmasked().resources(&filter).pop());
        let (Some(resource), Some(found)) = (resource, found) else { return false };
        let patch = match proposal.op {
            "remove" => json!([{"op": "remove", "path": proposal.path}]),
            op => json!([{"op": op, "path": proposal.path, "value": proposal.after}]),
        };
        let current = read::visible(&resource, &found.model);
        let Ok(patched) = crate::model::patch::apply(&patch.to_string(), &current) else { return false };
        protection::check(&resource, &current, &patched).is_ok() && self.change(&filter, &patch, Check::On).is_ok()
    }
}

/// Collects every scalar of a document with its JSON pointer.
fn scalars(value: &Value, at: &mut String, found: &mut Vec<(String, Value)>) {
    let mut within = |step: &str, value: &Value| {
        let length = at.len();
        at.push('/');
        at.push_str(step);
        scalars(value, at, found);
        at.truncate(length);
    };
    match value {
        Value::Object(fields) => fields.iter().for_each(|(name, value)| within(&cfn::escape_token(name), value)),
        Value::Array(elements) => {
            elements.iter().enumerate().for_each(|(index, value)| within(&index.to_string(), value));
        }
        scalar => found.push((at.clone(), scalar.clone())),
    }
}

/// Returns the `enum` values that the schema allows at a pointer.
fn enum_values(resource: &ResourceType, pointer: &str) -> Vec<Value> {
    let step = |step: &str| if step.parse::<usize>().is_ok() { "*".to_owned() } else { step.to_owned() };
    let segments: Vec<String> = pointer.split('/').skip(1).map(step).collect();
    let path = InstancePath::parse(&format!("/properties/{}", segments.join("/")));
    let node = path.as_ref().and_then(|path| resource.node(path));
    let enum_values = node.and_then(|node| resource.keyword(node, "enum")).and_then(Value::as_array);
    enum_values.cloned().unwrap_or_default()
}

/// Returns different values of the same JSON type, those most likely to be valid first.
fn alternative_values(value: &Value, entropy: &Entropy) -> Vec<Value> {
    match value {
        Value::Bool(boolean) => vec![json!(!boolean)],
        Value::Number(number) => match (number.as_i64(), number.as_f64()) {
            (Some(integer), _) => vec![json!(integer.saturating_add(1)), json!(integer.saturating_sub(1))],
            (None, Some(float)) => vec![json!(float / 2.0)],
            (None, None) => Vec::new(),
        },
        Value::String(text) => {
            let tail = entropy.within("tail").lower(4);
            let prefix: String = text.chars().take(text.chars().count().saturating_sub(4)).collect();
            vec![json!(format!("{text}-{tail}")), json!(format!("{prefix}{tail}"))]
        }
        Value::Null | Value::Array(_) | Value::Object(_) => Vec::new(),
    }
}
