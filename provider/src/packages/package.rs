//! Lowers schemas to a package and holds its resource types.

use std::collections::HashMap;
use std::sync::{Arc, OnceLock};

use base64::prelude::{BASE64_STANDARD, Engine as _};
use lifecycle::inputs::Schema;
use lifecycle::model::intern_type;
use lowering::Source;
use lowering::package::tokens::PACKAGE;
use lowering::standalone::Standalone;
use metadata::view::Resource;
use serde_json::json;

use super::arguments::validate_identity;
use super::{Arguments, Document, PackageError, parameter};
use crate::catalog::SEMANTICS;

pub(crate) struct Package {
    pub name: String,
    pub version: String,
    /// Whether the built-in package's provider manages the resources, instead of a provider of this package.
    pub is_extension: bool,
    pub(super) types: Vec<Arc<PackageType>>,
    parameter: Vec<u8>,
    lowered: Standalone,
}

/// A resource type of a package.
pub(crate) struct PackageType {
    pub resource: Resource,
    /// The CloudFormation schema.
    pub json: String,
    validator: OnceLock<Option<Arc<Schema>>>,
}

impl Package {
    pub(crate) fn from_documents(arguments: Arguments, documents: Vec<Document>) -> Result<Self, PackageError> {
        let (parameter, derived_version) = parameter::encode(&arguments.name, arguments.extension, &documents)?;
        Self::lower(arguments.name, arguments.version.unwrap_or(derived_version), parameter, documents)
    }

    pub(crate) fn from_parameter(name: String, version: String, parameter: Vec<u8>) -> Result<Self, PackageError> {
        validate_identity(&name, Some(&version))?;
        let documents = parameter::decode(&name, &parameter)?;
        Self::lower(name, version, parameter, documents)
    }

    fn lower(
        name: String,
        version: String,
        parameter: Vec<u8>,
        documents: Vec<Document>,
    ) -> Result<Self, PackageError> {
        let mut json_by_type: HashMap<String, String> = documents
            .iter()
            .filter_map(|Document { json, .. }| {
                Some((json["typeName"].as_str()?.to_owned(), cfn::bundle::compact(json).ok()?))
            })
            .collect();
        let sources = documents.into_iter().map(|Document { origin, json }| Source::from_document(origin, json));
        let (lowered, models) = Standalone::lower(&name, sources.collect(), SEMANTICS.clone())?;
        let mut types = Vec::new();
        for model in models {
            let resource = intern_type(&model).map_err(|error| PackageError::schema(&model.cfn_type, error))?;
            let json = json_by_type.remove(&model.cfn_type).unwrap_or_default();
            types.push(Arc::new(PackageType { resource, json, validator: OnceLock::new() }));
        }
        Ok(Self { name, version, is_extension: parameter::is_extension(&parameter), types, parameter, lowered })
    }

    /// Returns the package schema.
    pub(crate) fn schema(&self) -> String {
        let mut schema = self.lowered.schema();
        schema["version"] = json!(self.version);
        if let Some(fields) = schema.as_object_mut().filter(|_| self.is_extension) {
            fields.retain(|key, _| key != "provider" && key != "config");
        }
        schema[if self.is_extension { "extensionParameterization" } else { "parameterization" }] = json!({
            "baseProvider": {"name": PACKAGE, "version": env!("CARGO_PKG_VERSION")},
            "parameter": BASE64_STANDARD.encode(&self.parameter),
        });
        // The same variable sets the URL in the built-in package.
        if let Some(url) = option_env!("PLUGIN_DOWNLOAD_URL").filter(|url| !url.is_empty()) {
            schema["pluginDownloadURL"] = json!(url);
        }
        schema.to_string()
    }
}

impl PackageType {
    /// Returns the schema for Check, which is parsed on first use.
    pub(crate) fn validator(&self) -> Option<Arc<Schema>> {
        self.validator.get_or_init(|| Schema::parse(&self.json).map(Arc::new)).clone()
    }
}
