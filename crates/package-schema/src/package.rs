//! An indexed package schema.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use bytes::Bytes;
use regex_lite::Regex;
use serde::Deserialize;
use serde_json::value::RawValue;

use crate::definitions::{Function, NamedType, Resource};
use crate::error::Error;
use crate::section::Section;

/// A package schema whose definitions are parsed on first use. It keeps the JSON document in memory.
pub struct Package {
    /// The identity of the package.
    pub header: Header,
    /// The provider resource, `pulumi:providers:NAME`.
    pub provider: Arc<Resource>,
    /// The resources and components.
    pub resources: Section<Resource>,
    /// The functions.
    pub functions: Section<Function>,
    /// The object and enum types.
    pub types: Section<NamedType>,
}

/// The identity of a package.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Header {
    /// The package name.
    pub name: String,
    /// The package version.
    pub version: Option<String>,
    /// The server that the plugin is downloaded from.
    #[serde(rename = "pluginDownloadURL")]
    pub plugin_download_url: Option<String>,
    /// Set if the package replaces the schema of a base provider.
    pub parameterization: Option<Parameterization>,
    /// Set if the package extends the schema of a base provider.
    pub extension_parameterization: Option<Parameterization>,
}

/// The plugin and parameter that produce a parameterized package.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Parameterization {
    /// The plugin.
    pub base_provider: BaseProvider,
    /// The parameter in base64.
    pub parameter: Option<String>,
}

/// The plugin behind a parameterized package.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct BaseProvider {
    /// The plugin name.
    pub name: String,
    /// The plugin version.
    pub version: String,
}

#[derive(Deserialize)]
struct Document<'a> {
    #[serde(flatten)]
    header: Header,
    meta: Option<Meta>,
    provider: Option<Resource>,
    #[serde(borrow, default)]
    resources: BTreeMap<String, &'a RawValue>,
    #[serde(borrow, default)]
    functions: BTreeMap<String, &'a RawValue>,
    #[serde(borrow, default)]
    types: BTreeMap<String, &'a RawValue>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Meta {
    module_format: Option<String>,
}

impl Package {
    /// Indexes a schema without copying it.
    ///
    /// # Errors
    ///
    /// [`Error::Document`] or [`Error::ModuleFormat`]. Errors inside a [`Section`] entry are reported when it is used.
    pub fn parse(json: impl Into<Bytes>) -> Result<Self, Error> {
        Self::index(&json.into())
    }

    fn index(json: &Bytes) -> Result<Self, Error> {
        let document: Document<'_> = serde_json::from_slice(json).map_err(Error::Document)?;
        let module_format = document.meta.and_then(|meta| meta.module_format);
        let module_format = module_format.as_deref().map(Regex::new).transpose().map_err(Error::ModuleFormat)?;
        Ok(Self {
            header: document.header,
            provider: Arc::new(document.provider.unwrap_or_default()),
            resources: Section::new(json, document.resources, module_format.clone()),
            functions: Section::new(json, document.functions, module_format.clone()),
            types: Section::new(json, document.types, module_format),
        })
    }
}

impl fmt::Debug for Package {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Package").field("header", &self.header).finish_non_exhaustive()
    }
}
