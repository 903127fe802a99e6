//! Conversions between the evaluator's types and protobuf messages.

use std::collections::HashMap;

use bytes::Bytes;
use protocol::codec::{self, EncodeOptions};
use protocol::pulumirpc as wire;
use protocol::pulumirpc::construct_request::{CustomTimeouts, PropertyDependencies};
use tonic::Status;
use value::Map;

use crate::eval::effects::{Alias, Properties, ResourceRequest, Route, Timeouts};
use crate::marks::Marks;
use crate::packages::descriptor::Parameter;

pub(super) fn encode(values: &Map) -> Option<Bytes> {
    Some(codec::encode(values, EncodeOptions::KEEP))
}

pub(super) fn decode(bytes: Option<&Bytes>) -> Result<Map, Status> {
    codec::decode_lossless(bytes.map_or(&[], |bytes| bytes))
        .map_err(|cause| Status::invalid_argument(cause.to_string()))
}

/// Marks properties with the dependencies that were sent beside them, unless they carry their own.
pub(super) fn add_dependencies(values: &mut Map, dependencies: &HashMap<String, PropertyDependencies>) {
    for (key, value) in values {
        if let Some(dependencies) = dependencies.get(key)
            && !value.any(&|part| matches!(part, value::Value::Output(_)))
        {
            let marks = Marks { dependencies: dependencies.urns.iter().cloned().collect(), ..Marks::default() };
            *value = marks.apply(std::mem::take(value));
        }
    }
}

pub(super) fn parameterization(Parameter { name, version, value }: Parameter) -> wire::Parameterization {
    wire::Parameterization { name, version, value }
}

pub(super) fn registration(request: ResourceRequest) -> wire::RegisterResourceRequest {
    let ResourceRequest { route, name, is_component, is_local, properties, options } = request;
    let Timeouts { create, read, update, delete } = options.custom_timeouts;
    let property_dependencies = properties
        .dependencies
        .into_iter()
        .map(|(key, urns)| (key, PropertyDependencies { urns: Vec::from_iter(urns) }));

    wire::RegisterResourceRequest {
        r#type: route.token,
        provider: route.provider.unwrap_or_default(),
        package_ref: route.package_ref.unwrap_or_default(),
        version: route.pin.version.unwrap_or_default(),
        plugin_download_url: route.pin.download_url.unwrap_or_default(),
        name,
        custom: !is_component,
        remote: is_component && !is_local,
        object: encode(&properties.values),
        property_dependencies: property_dependencies.collect(),
        additional_secret_outputs: options.additional_secret_outputs,
        aliases: options.aliases.into_iter().map(alias).collect(),
        custom_timeouts: Some(CustomTimeouts { create, update, delete, read }),
        delete_before_replace: options.delete_before_replace.unwrap_or_default(),
        delete_before_replace_defined: options.delete_before_replace.is_some(),
        deleted_with: options.deleted_with,
        dependencies: options.depends_on.into_iter().collect(),
        env_var_mappings: options.env_var_mappings.into_iter().collect(),
        hide_diffs: options.hide_diffs,
        ignore_changes: options.ignore_changes,
        import_id: options.import,
        parent: options.parent,
        protect: options.protect,
        providers: options.providers.into_iter().filter(|_| is_component).collect(),
        replace_on_changes: options.replace_on_changes,
        replace_with: options.replace_with,
        replacement_trigger: options.replacement_trigger.map(|value| codec::encode_value(&value, EncodeOptions::KEEP)),
        retain_on_delete: options.retain_on_delete,
        ..wire::RegisterResourceRequest::default()
    }
}

/// Returns the registration of the component instance that `request` constructs.
pub(super) fn component_registration(request: wire::ConstructRequest) -> wire::RegisterResourceRequest {
    wire::RegisterResourceRequest {
        r#type: request.r#type,
        name: request.name,
        object: request.inputs,
        property_dependencies: request.input_dependencies,
        additional_secret_outputs: request.additional_secret_outputs,
        aliases: request.aliases,
        custom_timeouts: request.custom_timeouts,
        delete_before_replace: request.delete_before_replace.unwrap_or_default(),
        delete_before_replace_defined: request.delete_before_replace.is_some(),
        deleted_with: request.deleted_with,
        dependencies: request.dependencies,
        hooks: request.resource_hooks,
        ignore_changes: request.ignore_changes,
        parent: request.parent,
        parent_stack_trace_handle: request.stack_trace_handle,
        protect: request.protect,
        providers: request.providers,
        replace_on_changes: request.replace_on_changes,
        replace_with: request.replace_with,
        replacement_trigger: request.replacement_trigger,
        retain_on_delete: request.retain_on_delete,
        ..wire::RegisterResourceRequest::default()
    }
}

pub(super) fn read(id: String, request: ResourceRequest) -> wire::ReadResourceRequest {
    let ResourceRequest { route, name, properties, options, .. } = request;
    wire::ReadResourceRequest {
        id,
        r#type: route.token,
        provider: route.provider.unwrap_or_default(),
        package_ref: route.package_ref.unwrap_or_default(),
        version: route.pin.version.unwrap_or_default(),
        plugin_download_url: route.pin.download_url.unwrap_or_default(),
        name,
        properties: encode(&properties.values),
        additional_secret_outputs: options.additional_secret_outputs,
        dependencies: options.depends_on.into_iter().collect(),
        parent: options.parent,
        ..wire::ReadResourceRequest::default()
    }
}

fn alias(Alias { urn, name, token, stack, project, parent, no_parent }: Alias) -> wire::Alias {
    use wire::alias::spec::Parent;
    let parent =
        if parent.is_empty() { no_parent.then_some(Parent::NoParent(true)) } else { Some(Parent::ParentUrn(parent)) };
    let spec = wire::alias::Spec { name, r#type: token, stack, project, parent };
    wire::Alias {
        alias: Some(if urn.is_empty() { wire::alias::Alias::Spec(spec) } else { wire::alias::Alias::Urn(urn) }),
    }
}

pub(super) fn call_request(route: Route, arguments: Properties) -> wire::ResourceCallRequest {
    let dependencies = arguments.dependencies.into_iter();
    wire::ResourceCallRequest {
        tok: route.token,
        args: encode(&arguments.values),
        arg_dependencies: dependencies
            .map(|(key, urns)| (key, wire::call_request::ArgumentDependencies { urns: Vec::from_iter(urns) }))
            .collect(),
        provider: route.provider.unwrap_or_default(),
        version: route.pin.version.unwrap_or_default(),
        plugin_download_url: route.pin.download_url.unwrap_or_default(),
        package_ref: route.package_ref.unwrap_or_default(),
        accepts_byte_string: true,
    }
}
