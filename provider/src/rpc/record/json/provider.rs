//! Formats the provider-level and function messages.

use serde_json::{Value as Json, json};

use super::super::super::pb;
use super::{Fields, ToJson, failures};

impl ToJson for pb::ProviderHandshakeRequest {
    fn to_json(&self) -> Json {
        Fields::default()
            .text("engine_address", &self.engine_address)
            .text("root_directory", self.root_directory.as_deref().unwrap_or_default())
            .text("program_directory", self.program_directory.as_deref().unwrap_or_default())
            .boolean("configure_with_urn", self.configure_with_urn)
            .boolean("supports_views", self.supports_views)
            .boolean("supports_refresh_before_update", self.supports_refresh_before_update)
            .boolean("invoke_with_preview", self.invoke_with_preview)
            .done()
    }
}

impl ToJson for pb::ProviderHandshakeResponse {
    fn to_json(&self) -> Json {
        Fields::default()
            .boolean("accept_secrets", self.accept_secrets)
            .boolean("accept_resources", self.accept_resources)
            .boolean("accept_outputs", self.accept_outputs)
            .boolean("supports_autonaming_configuration", self.supports_autonaming_configuration)
            .done()
    }
}

impl ToJson for pb::PluginAttach {
    fn to_json(&self) -> Json {
        Fields::default().text("address", &self.address).done()
    }
}

impl ToJson for pb::PluginInfo {
    fn to_json(&self) -> Json {
        Fields::default().text("version", &self.version).done()
    }
}

impl ToJson for pb::GetSchemaRequest {
    fn to_json(&self) -> Json {
        Fields::default()
            .number("version", self.version)
            .text("subpackage_name", &self.subpackage_name)
            .text("subpackage_version", &self.subpackage_version)
            .done()
    }
}

impl ToJson for pb::GetSchemaResponse {
    fn to_json(&self) -> Json {
        // The schema is too large to log.
        Fields::default().text("schema", &format!("({} bytes)", self.schema.len())).done()
    }
}

impl ToJson for pb::ConfigureRequest {
    fn to_json(&self) -> Json {
        #[allow(deprecated)] // older engines send nothing else
        let variables = (!self.variables.is_empty()).then(|| json!(self.variables));
        Fields::default()
            .put("variables", variables)
            .structure("args", &self.args)
            .boolean("acceptSecrets", self.accept_secrets)
            .boolean("acceptResources", self.accept_resources)
            .boolean("sends_old_inputs", self.sends_old_inputs)
            .boolean("sends_old_inputs_to_delete", self.sends_old_inputs_to_delete)
            .text("id", self.id.as_deref().unwrap_or_default())
            .text("urn", self.urn.as_deref().unwrap_or_default())
            .text("name", self.name.as_deref().unwrap_or_default())
            .text("type", self.r#type.as_deref().unwrap_or_default())
            .done()
    }
}

impl ToJson for pb::ConfigureResponse {
    fn to_json(&self) -> Json {
        Fields::default()
            .boolean("acceptSecrets", self.accept_secrets)
            .boolean("supportsPreview", self.supports_preview)
            .boolean("acceptResources", self.accept_resources)
            .boolean("acceptOutputs", self.accept_outputs)
            .boolean("supports_autonaming_configuration", self.supports_autonaming_configuration)
            .done()
    }
}

impl ToJson for pb::InvokeRequest {
    fn to_json(&self) -> Json {
        Fields::default().text("tok", &self.tok).structure("args", &self.args).boolean("preview", self.preview).done()
    }
}

impl ToJson for pb::InvokeResponse {
    fn to_json(&self) -> Json {
        Fields::default().structure("return", &self.r#return).put("failures", failures(&self.failures)).done()
    }
}

impl ToJson for pb::ListRequest {
    fn to_json(&self) -> Json {
        #[allow(clippy::cast_precision_loss)] // a log of page sizes
        let count = |number: i64| number as f64;
        Fields::default()
            .text("token", &self.token)
            .structure("query", &self.query)
            .number("limit", count(self.limit))
            .number("page_size", count(self.page_size))
            .text("continuation_token", &self.continuation_token)
            .done()
    }
}

impl ToJson for pb::CallRequest {
    fn to_json(&self) -> Json {
        Fields::default().text("tok", &self.tok).structure("args", &self.args).done()
    }
}

impl ToJson for pb::CallResponse {
    fn to_json(&self) -> Json {
        Fields::default().structure("return", &self.r#return).put("failures", failures(&self.failures)).done()
    }
}

impl ToJson for pb::ConstructRequest {
    fn to_json(&self) -> Json {
        Fields::default().text("type", &self.r#type).text("name", &self.name).structure("inputs", &self.inputs).done()
    }
}

impl ToJson for pb::ConstructResponse {
    fn to_json(&self) -> Json {
        Fields::default().text("urn", &self.urn).structure("state", &self.state).done()
    }
}

impl ToJson for pb::ParameterizeRequest {
    fn to_json(&self) -> Json {
        use pb::parameterize_request::{Parameters, ParametersValue};
        match &self.parameters {
            Some(Parameters::Args(arguments)) => json!({"args": {"args": arguments.args}}),
            Some(Parameters::Value(ParametersValue { name, version, value })) => {
                json!({"value": Fields::default().text("name", name).text("version", version).bytes("value", value).done()})
            }
            None => json!({}),
        }
    }
}

impl ToJson for pb::ParameterizeResponse {
    fn to_json(&self) -> Json {
        Fields::default().text("name", &self.name).text("version", &self.version).done()
    }
}

impl ToJson for pb::GetMappingRequest {
    fn to_json(&self) -> Json {
        Fields::default().text("key", &self.key).text("provider", &self.provider).done()
    }
}

impl ToJson for pb::GetMappingResponse {
    fn to_json(&self) -> Json {
        Fields::default().text("provider", &self.provider).bytes("data", &self.data).done()
    }
}

impl ToJson for pb::GetMappingsRequest {
    fn to_json(&self) -> Json {
        Fields::default().text("key", &self.key).done()
    }
}

impl ToJson for pb::GetMappingsResponse {
    fn to_json(&self) -> Json {
        Fields::default().strings("providers", &self.providers).done()
    }
}

impl ToJson for pb::ConfigureErrorMissingKeys {
    fn to_json(&self) -> Json {
        let keys = self.missing_keys.iter();
        let keys: Vec<_> = keys.map(|key| json!({"name": key.name, "description": key.description})).collect();
        json!({ "missingKeys": keys })
    }
}
