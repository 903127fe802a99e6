//! Downloads AWS's per-region schema archives.
//!
//! Each run revalidates the cached archive with a conditional request. Proxies come from the usual environment
//! variables, and certificates from the system store.

use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use rustls::pki_types::CertificateDer;
use rustls_native_certs::{load_certs_from_paths, load_native_certs};
use serde::{Deserialize, Serialize};
use ureq::Agent;
use ureq::http::StatusCode;
use ureq::tls::{Certificate, RootCerts, TlsConfig};

use super::FetchError;
use super::contents::hash;
use super::download::lock_folder;
use super::source::open_archive;
use lowering::source::availability::is_region_name;

/// The default region, which gets most types first.
pub const DEFAULT_REGION: &str = "us-east-1";
/// Over fifty times the size of a real archive.
const MAX_BYTES: u64 = 256 << 20;
/// Timeout for connecting and for each read.
const NETWORK_TIMEOUT: Duration = Duration::from_secs(60);
/// The folders in which Linux distributions have their root certificates, also as one bundle.
const ROOT_FOLDERS: [&str; 2] = ["/etc/ssl/certs", "/etc/pki/tls/certs"];
/// Partition domains by region prefix. The first match wins.
const DOMAINS: [(&str, &str); 7] = [
    ("cn-", "amazonaws.com.cn"),
    ("eusc-", "amazonaws.eu"),
    ("us-isob-", "sc2s.sgov.gov"),
    ("us-isof-", "csp.hci.ic.gov"),
    ("eu-isoe-", "cloud.adc-e.uk"),
    ("us-iso-", "c2s.ic.gov"),
    ("", "amazonaws.com"),
];

/// The server of the archives.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Site {
    /// AWS.
    Aws,
    /// A server that has them at `<this address>/<region>/CloudformationSchema.zip`.
    At(String),
}

/// The result of updating an archive.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Arrival {
    /// It was downloaded.
    Transferred,
    /// The cached archive is current.
    Current,
}

/// Cache metadata, stored next to the archive.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct CacheEntry {
    url: String,
    sha256: String,
    etag: Option<String>,
    modified: Option<String>,
}

impl Site {
    /// Returns the URL of a region's archive.
    ///
    /// # Errors
    ///
    /// [`FetchError::Region`] for a malformed region name.
    pub fn url(&self, region: &str) -> Result<String, FetchError> {
        if !is_region_name(region) {
            return Err(FetchError::Region { region: region.to_owned() });
        }
        Ok(match self {
            Self::At(address) => format!("{address}/{region}/CloudformationSchema.zip"),
            Self::Aws => {
                let domain = DOMAINS.iter().find(|(prefix, _)| region.starts_with(prefix));
                let domain = domain.map_or("amazonaws.com", |(_, domain)| domain);
                format!("https://schema.cloudformation.{region}.{domain}/CloudformationSchema.zip")
            }
        })
    }
}

/// Returns the cache path of a region's archive.
#[must_use]
pub fn archive(folder: &Path, region: &str) -> PathBuf {
    folder.join(format!("{region}.zip"))
}

/// Updates the cached archive of `region`. Safe against concurrent and interrupted runs.
///
/// # Errors
///
/// A failed download leaves the cached archive unchanged.
pub fn ensure(site: &Site, region: &str, folder: &Path) -> Result<Arrival, FetchError> {
    let url = site.url(region)?;
    let _guard = lock_folder(folder)?;

    let path = archive(folder, region);
    let entry_path = folder.join(format!("{region}.json"));
    let cache_entry = cache_entry(&entry_path, &path, &url);
    let mut request = agent(site).get(&url);
    if let Some(etag) = cache_entry.as_ref().and_then(|cache_entry| cache_entry.etag.as_ref()) {
        request = request.header("If-None-Match", etag);
    } else if let Some(modified) = cache_entry.as_ref().and_then(|cache_entry| cache_entry.modified.as_ref()) {
        request = request.header("If-Modified-Since", modified);
    }
    let failed = |reason: String| {
        let cached = cache_entry.as_ref().map(|_| path.display().to_string());
        FetchError::Transfer { url: url.clone(), reason, hint: hint(region, cached.as_deref()) }
    };
    let response = request.call().map_err(|error| failed(error.to_string()))?;
    match response.status() {
        StatusCode::NOT_MODIFIED if cache_entry.is_some() => return Ok(Arrival::Current),
        StatusCode::OK => {}
        status => return Err(failed(format!("the server returned {status}"))),
    }
    let header = |name: &str| Some(response.headers().get(name)?.to_str().ok()?.to_owned());
    let (etag, modified) = (header("etag"), header("last-modified"));

    let partial = folder.join(format!("{region}.partial"));
    let mut file = File::create(&partial).map_err(FetchError::file("create", &partial))?;
    let mut body = response.into_body().into_reader().take(MAX_BYTES + 1);
    let length = io::copy(&mut body, &mut file).map_err(|error| failed(error.to_string()))?;
    if length > MAX_BYTES {
        return Err(FetchError::TooLarge { what: url, limit: MAX_BYTES });
    }
    // Do not cache a truncated archive or a proxy's error page.
    open_archive(&partial).map_err(|_| failed(format!("the response is not a zip archive ({length} bytes)")))?;
    let sha256 = hash(&fs::read(&partial).map_err(FetchError::file("read", &partial))?);
    let cache_entry = CacheEntry { url, sha256, etag, modified };
    fs::rename(&partial, &path).map_err(FetchError::file("replace", &path))?;
    let text = serde_json::to_vec(&cache_entry).unwrap_or_default();
    fs::write(&entry_path, text).map_err(FetchError::file("write", &entry_path))?;
    Ok(Arrival::Transferred)
}

/// Reads the cache metadata if it matches `url` and the archive's hash.
fn cache_entry(entry_path: &Path, path: &Path, url: &str) -> Option<CacheEntry> {
    let cache_entry: CacheEntry = serde_json::from_slice(&fs::read(entry_path).ok()?).ok()?;
    (cache_entry.url == url && hash(&fs::read(path).ok()?) == cache_entry.sha256).then_some(cache_entry)
}

fn hint(region: &str, cached: Option<&str>) -> String {
    match cached {
        Some(path) => format!("to use the cached archive, pass --source {region}={path}"),
        None => {
            format!("check the network, the proxy, and that {region} is a region; or use local schemas with --source")
        }
    }
}

/// Windows installs most roots only when its own verifier needs them, and macOS is slow to list them.
#[allow(clippy::disallowed_methods, reason = "rustls-native-certs reads the same variables from the process")]
fn root_certificates() -> RootCerts {
    let is_set = |name: &str| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    if cfg!(any(windows, target_os = "macos")) && !is_set("SSL_CERT_FILE") && !is_set("SSL_CERT_DIR") {
        return RootCerts::PlatformVerifier;
    }

    let mut found = load_native_certs().certs;
    if cfg!(target_os = "linux") {
        found.extend(omitted_roots(&ROOT_FOLDERS, |name| std::env::var_os(name)));
    }
    let certificates: Vec<Certificate<'static>> =
        found.iter().map(|certificate| Certificate::from_der(certificate).to_owned()).collect();
    RootCerts::Specific(Arc::new(certificates))
}

/// The system's roots that `load_native_certs` omits: it reads none once either variable exists, even if that is empty.
/// For Go, each variable replaces only its own default, so the system's roots apply unless both have a value.
fn omitted_roots(folders: &[&str], variable: impl Fn(&str) -> Option<OsString>) -> Vec<CertificateDer<'static>> {
    match ["SSL_CERT_FILE", "SSL_CERT_DIR"].map(variable) {
        [None, None] => Vec::new(),
        [Some(file), Some(list)] if !file.is_empty() && !list.is_empty() => Vec::new(),
        _ => folders.iter().flat_map(|folder| load_certs_from_paths(None, Some(Path::new(folder))).certs).collect(),
    }
}

fn agent(site: &Site) -> Agent {
    #[expect(deprecated, reason = "ring has no post-quantum key exchange; see `rustls` in Cargo.toml")]
    let tls = TlsConfig::builder()
        .root_certs(root_certificates())
        .unversioned_rustls_crypto_provider(Arc::new(rustls::crypto::ring::default_provider()))
        .build();
    Agent::config_builder()
        .tls_config(tls)
        .https_only(*site == Site::Aws)
        .http_status_as_error(false)
        .timeout_connect(Some(NETWORK_TIMEOUT))
        .timeout_recv_response(Some(NETWORK_TIMEOUT))
        .timeout_per_read(Some(NETWORK_TIMEOUT))
        .build()
        .into()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[test]
    fn archive_urls() {
        let check = |region: &str, host: &str| {
            let expected = format!("https://schema.cloudformation.{host}/CloudformationSchema.zip");
            assert_eq!(Site::Aws.url(region).unwrap(), expected);
        };
        check("us-east-1", "us-east-1.amazonaws.com");
        check("us-gov-west-1", "us-gov-west-1.amazonaws.com");
        check("cn-north-1", "cn-north-1.amazonaws.com.cn");
        check("us-iso-east-1", "us-iso-east-1.c2s.ic.gov");
        check("us-isob-east-1", "us-isob-east-1.sc2s.sgov.gov");
        check("us-isof-south-1", "us-isof-south-1.csp.hci.ic.gov");
        check("eu-isoe-west-1", "eu-isoe-west-1.cloud.adc-e.uk");
        check("eusc-de-east-1", "eusc-de-east-1.amazonaws.eu");
        assert_eq!(
            Site::At("http://localhost:1".to_owned()).url("eu-west-1").unwrap(),
            "http://localhost:1/eu-west-1/CloudformationSchema.zip"
        );
    }

    #[test]
    fn system_roots_apply_unless_both_variables_have_a_value() {
        let system = tempfile::tempdir().unwrap();
        let pem = "-----BEGIN CERTIFICATE-----\nAQID\n-----END CERTIFICATE-----\n";
        fs::write(system.path().join("root.pem"), pem).unwrap();

        for (file, list, expected) in [
            (Some("company.pem"), None, 1),
            (Some(""), None, 1),
            (None, Some("company"), 1),
            (Some("company.pem"), Some(""), 1),
            (Some("company.pem"), Some("company"), 0),
            // `load_native_certs` has read them.
            (None, None, 0),
        ] {
            let variable = |name: &str| (if name == "SSL_CERT_FILE" { file } else { list }).map(OsString::from);
            let roots = omitted_roots(&[system.path().to_str().unwrap()], variable);
            assert_eq!(roots.len(), expected, "{file:?} {list:?}");
        }
    }

    #[test]
    fn rejects_malformed_regions() {
        for region in ["", "evil.example/x", "us-east-1.evil", "US-EAST-1", "../x-y-1"] {
            assert!(matches!(Site::Aws.url(region), Err(FetchError::Region { .. })), "{region}");
        }
    }
}
