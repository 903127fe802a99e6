//! Formats requests as compact, deterministic text.

use std::collections::BTreeMap;
use std::fmt::Debug;

use bytes::Bytes;
use protocol::codec::{DecodeOptions, decode_lossless, decode_value};
use protocol::pulumirpc as wire;
use value::{Map, Value};

pub const URN_PREFIX: &str = "urn:pulumi:dev::shop::";

pub fn decode(bytes: &Option<Bytes>) -> Map {
    decode_lossless(bytes.as_deref().unwrap_or_default()).unwrap()
}

/// Formats the listed fields of a message, except those with default values.
macro_rules! fields {
    ($message:expr, $($field:ident)*) => { [$(field(stringify!($field), &$message.$field)),*].concat() };
}

pub fn register(request: &wire::RegisterResourceRequest) -> String {
    let dependencies = request.property_dependencies.iter().filter(|(_, it)| !it.urns.is_empty());
    let trigger =
        request.replacement_trigger.as_ref().map(|bytes| show(&decode_value(bytes, DecodeOptions::KEEP).unwrap()));
    let kind = if request.custom { "custom" } else { "component" };
    let line = request.source_position.as_ref().map(|it| format!(" (line {})", it.line)).unwrap_or_default();
    [
        format!("register {kind} {} {}{line}", request.name, request.r#type),
        properties(&request.object),
        fields!(request, remote parent provider version plugin_download_url package_ref dependencies protect import_id),
        fields!(request, additional_secret_outputs ignore_changes replace_on_changes hide_diffs env_var_mappings),
        fields!(request, delete_before_replace delete_before_replace_defined deleted_with replace_with retain_on_delete),
        field("property_dependencies", &dependencies.map(|(key, it)| (key, &it.urns)).collect::<BTreeMap<_, _>>()),
        field("providers", &BTreeMap::from_iter(&request.providers)),
        field("custom_timeouts", &request.custom_timeouts.clone().unwrap_or_default()),
        field("replacement_trigger", &trigger),
        request.aliases.iter().map(|alias| field("alias", &alias.alias)).collect(),
    ]
    .concat()
}

pub fn read(request: &wire::ReadResourceRequest) -> String {
    let fields = fields!(request, id parent provider version package_ref dependencies);
    format!("read {} {}{}{fields}", request.name, request.r#type, properties(&request.properties))
}

pub fn invoke(request: &wire::ResourceInvokeRequest) -> String {
    format!(
        "invoke {}{}{}",
        request.tok,
        properties(&request.args),
        fields!(request, provider version package_ref depends_on)
    )
}

pub fn package(request: &wire::RegisterPackageRequest) -> String {
    format!("package {}{}", request.name, fields!(request, version download_url parameterization extension))
}

pub fn properties(bytes: &Option<Bytes>) -> String {
    decode(bytes).iter().map(|(key, value)| format!("\n  {key} = {}", show(value))).collect()
}

fn field<T: Debug + Default + PartialEq>(name: &str, value: &T) -> String {
    let line = format!("\n  [{name}] {value:?}");
    if *value == T::default() || line.ends_with("Stack::shop-dev\"") { String::new() } else { line }
}

fn show(value: &Value) -> String {
    match value {
        Value::Array(items) => format!("[{}]", Vec::from_iter(items.iter().map(show)).join(", ")),
        Value::Object(fields) => {
            format!("{{{}}}", Vec::from_iter(fields.iter().map(|(key, it)| format!("{key}: {}", show(it)))).join(", "))
        }
        Value::Unknown(_) => "unknown".to_owned(),
        Value::Secret(inner) => format!("secret({})", show(inner)),
        Value::Output(it) => {
            format!("output({:?}, secret: {}, {:?})", it.value.as_ref().map(show), it.secret, it.dependencies)
        }
        Value::Reference(reference) => format!("resource({})", reference.urn),
        other => format!("{other:?}"),
    }
}
