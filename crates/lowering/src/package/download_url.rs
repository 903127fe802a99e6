//! The optional `pluginDownloadURL` of the package schema.

use serde::Serialize;

use super::Package;

/// A package schema as it is published.
#[derive(Debug, Clone, Copy, Serialize)]
pub struct PublishedPackage<'a> {
    #[serde(flatten)]
    package: &'a Package,
    #[serde(rename = "pluginDownloadURL", skip_serializing_if = "Option::is_none")]
    url: Option<&'a str>,
}

impl Package {
    /// Adds the URL from which the Pulumi engine downloads the plugin.
    pub fn with_download_url<'a>(&'a self, url: Option<&'a str>) -> PublishedPackage<'a> {
        PublishedPackage { package: self, url }
    }
}
