//! Formats protobuf messages as JSON for the RPC log.
//!
//! Fields have their names from `provider.proto`. Secrets keep their envelopes, and bytes are hexadecimal.

use std::collections::HashMap;

use bytes::Bytes;
use protocol::codec::{DecodeOptions, SECRET_SIGNATURE, decode};
use protocol::pulumirpc::check_request::AutonamingOptions;
use protocol::pulumirpc::check_request::autonaming_options::Mode;
use protocol::pulumirpc::configure_error_missing_keys::MissingKey;
use protocol::pulumirpc::diff_response::DiffChanges;
use protocol::pulumirpc::parameterize_request::{Parameters, ParametersValue};
use protocol::pulumirpc::property_diff::Kind;
use serde_json::{Value as Json, json};
use value::Value;
use value::json::SIGNATURE_KEY;

use crate::rpc::{Field, pb};

/// A message, or a field of one, that can be logged. A message omits the fields that are null here.
pub(in crate::rpc) trait ToJson {
    fn to_json(&self) -> Json;
}

/// Lists the logged fields of messages: `field`, or `field as "name"`, and `=> function` if its type does not decide its format.
macro_rules! messages {
    (@format $value:expr) => { $value.to_json() };
    (@format $value:expr, $format:ident) => { $format(&$value) };
    ($($message:ty { $($field:ident $(as $name:literal)? $(=> $format:ident)?),* })*) => {$(
        impl ToJson for $message {
            #[allow(deprecated, reason = "older engines send nothing but the variables of Configure")]
            fn to_json(&self) -> Json {
                let fields = [$(([$($name,)? stringify!($field)][0], messages!(@format self.$field $(, $format)?))),*];
                fields.into_iter().filter(|(_, json)| !json.is_null()).collect()
            }
        }
    )*};
}

messages! {
    pb::ProviderHandshakeRequest {
        engine_address, root_directory, program_directory, configure_with_urn, supports_views,
        supports_refresh_before_update, invoke_with_preview
    }
    pb::ProviderHandshakeResponse { accept_secrets, accept_resources, accept_outputs, supports_autonaming_configuration }
    pb::PluginAttach { address }
    pb::PluginInfo { version }
    pb::GetSchemaRequest { version, subpackage_name, subpackage_version }
    pb::GetSchemaResponse { schema => size }
    pb::ConfigureRequest {
        variables, args, accept_secrets as "acceptSecrets", accept_resources as "acceptResources", sends_old_inputs,
        sends_old_inputs_to_delete, id, urn, name, r#type as "type"
    }
    pb::ConfigureResponse {
        accept_secrets as "acceptSecrets", supports_preview as "supportsPreview", accept_resources as "acceptResources",
        accept_outputs as "acceptOutputs", supports_autonaming_configuration
    }
    pb::ConfigureErrorMissingKeys { missing_keys as "missingKeys" => missing_keys }
    pb::InvokeRequest { tok, args, preview }
    pb::InvokeResponse { r#return as "return", failures }
    pb::ListRequest { token, query, limit, page_size, continuation_token }
    pb::CallRequest { tok, args }
    pb::CallResponse { r#return as "return", failures }
    pb::ConstructRequest { r#type as "type", name, inputs }
    pb::ConstructResponse { urn, state }
    ParametersValue { name, version, value }
    pb::ParameterizeResponse { name, version }
    pb::GetMappingRequest { key, provider }
    pb::GetMappingResponse { provider, data }
    pb::GetMappingsRequest { key }
    pb::GetMappingsResponse { providers }

    pb::CheckRequest { urn, olds, news, random_seed as "randomSeed", name, r#type as "type", autonaming, old_outputs }
    AutonamingOptions { proposed_name, mode => naming_mode }
    pb::CheckResponse { inputs, failures }
    pb::DiffRequest { id, urn, olds, news, ignore_changes as "ignoreChanges", old_inputs, name, r#type as "type" }
    pb::DiffResponse {
        replaces, stables, delete_before_replace as "deleteBeforeReplace", changes => changes, diffs,
        detailed_diff as "detailedDiff", has_detailed_diff as "hasDetailedDiff"
    }
    pb::PropertyDiff { kind => change_kind, input_diff as "inputDiff" }
    pb::CreateRequest { urn, properties, timeout, preview, name, r#type as "type" }
    pb::CreateResponse { id, properties }
    pb::ReadRequest { id, urn, properties, inputs, name, r#type as "type", timeout }
    pb::ReadResponse { id, properties, inputs }
    pb::UpdateRequest {
        id, urn, olds, news, timeout, ignore_changes as "ignoreChanges", preview, old_inputs, name, r#type as "type"
    }
    pb::UpdateResponse { properties }
    pb::DeleteRequest { id, urn, properties, timeout, old_inputs, name, r#type as "type" }
    pb::ErrorResourceInitFailed { id, properties, reasons, inputs }
}

/// Gives the format of each type of field. One that has its default value is omitted.
macro_rules! fields {
    ($($type:ty: |$value:ident| $format:expr;)*) => {$(
        impl ToJson for $type {
            fn to_json(&self) -> Json {
                let $value = self;
                if *self == <$type>::default() { Json::Null } else { json!($format) }
            }
        }
    )*};
}

fields! {
    bool: |value| value;
    i32: |value| value;
    i64: |value| value;
    f64: |value| value::json::number(*value);
    String: |value| value;
    Option<String>: |value| value.as_ref().map(String::to_json);
    Vec<String>: |value| value;
    HashMap<String, String>: |value| value;
    Bytes: |value| hex::encode(value);
    Field: |value| value.as_deref().map(structure);
    Option<AutonamingOptions>: |value| value.as_ref().map(AutonamingOptions::to_json);
    Vec<pb::CheckFailure>: |value| failures(value);
    HashMap<String, pb::PropertyDiff>: |value| Json::from_iter(value.iter().map(|(path, diff)| (path, diff.to_json())));
}

impl ToJson for pb::ParameterizeRequest {
    fn to_json(&self) -> Json {
        match &self.parameters {
            Some(Parameters::Args(arguments)) => json!({"args": {"args": arguments.args}}),
            Some(Parameters::Value(value)) => json!({"value": value.to_json()}),
            None => json!({}),
        }
    }
}

/// The schema is too large to log.
fn size(schema: &[u8]) -> Json {
    format!("({} bytes)", schema.len()).into()
}

fn missing_keys(keys: &[MissingKey]) -> Json {
    keys.iter().map(|key| json!({"name": key.name, "description": key.description})).collect()
}

fn naming_mode(mode: &i32) -> Json {
    json!(Mode::try_from(*mode).ok().filter(|mode| *mode != Mode::Propose).map(|mode| mode.as_str_name()))
}

fn change_kind(kind: &i32) -> Json {
    json!(Kind::try_from(*kind).ok().filter(|kind| *kind != Kind::Add).map(|kind| kind.as_str_name()))
}

fn changes(changes: &i32) -> Json {
    DiffChanges::try_from(*changes).unwrap_or_default().as_str_name().into()
}

/// Formats a `Struct`. Undecodable bytes are omitted, because they may contain secrets.
fn structure(bytes: &[u8]) -> Json {
    match decode(bytes, DecodeOptions::KEEP) {
        Ok(fields) => fields.iter().map(|(name, value)| (name.clone(), enveloped(value))).collect(),
        Err(_) => json!(format!("({} undecodable bytes)", bytes.len())),
    }
}

/// Formats a value, with secrets and unknowns as they are on the wire.
fn enveloped(value: &Value) -> Json {
    match value {
        Value::Secret(inner) => json!({ SIGNATURE_KEY: SECRET_SIGNATURE, "value": enveloped(inner) }),
        Value::Unknown(unknown) => json!(unknown.sentinel()),
        Value::Array(items) => items.iter().map(enveloped).collect(),
        Value::Object(fields) => fields.iter().map(|(name, value)| (name.clone(), enveloped(value))).collect(),
        // Outputs and references have been resolved to plain values by now.
        plain => value::json::to_json(plain).unwrap_or_else(|_| json!(format!("({})", plain.type_name()))),
    }
}

fn failures(failures: &[pb::CheckFailure]) -> Vec<[&String; 2]> {
    let mut pairs: Vec<_> = failures.iter().map(|failure| [&failure.property, &failure.reason]).collect();
    pairs.sort();
    pairs
}

impl ToJson for () {
    fn to_json(&self) -> Json {
        json!({})
    }
}
