//! Maps the IR's backend, `meta.backend_uri` and `PULUMI_BACKEND_URL` to the engine's backend URLs.

use std::path::Path;

use percent_encoding::percent_decode_str;
use url::{Position, Url, form_urlencoded};

use crate::error::{Error, Result};
use crate::ir::Backend;

pub(crate) const VARIABLE: &str = "PULUMI_BACKEND_URL";

/// The query parameters of buckets. Others could carry credentials into the artifact.
const OPTIONS: [&str; 28] = [
    "accelerate",
    "access_id",
    "anonymous",
    "awssdk",
    "cdn",
    "disableSSL",
    "disable_https",
    "domain",
    "dualstack",
    "endpoint",
    "fips",
    "hostname_immutable",
    "kmskeyid",
    "localemu",
    "prefix",
    "private_key_path",
    "profile",
    "protocol",
    "rate_limiter_capacity",
    "region",
    "request_checksum_calculation",
    "response_checksum_validation",
    "role",
    "s3ForcePathStyle",
    "ssetype",
    "storage_account",
    "universe_domain",
    "use_path_style",
];

/// A backend, and the credentials that its URL had in the server's environment.
pub(crate) struct Connection {
    /// The URL for messages and files, which has no credentials.
    pub url: String,
    /// The complete URL, only for the engine's environment.
    pub engine_url: String,
    secrets: Vec<String>,
}

impl Connection {
    pub(crate) fn new(url: String) -> Self {
        Self { engine_url: url.clone(), url, secrets: Vec::new() }
    }

    /// Parses the value of [`VARIABLE`]. `resolve` makes the path of a `file://` URL absolute.
    pub(crate) fn from_variable(value: &str, resolve: impl Fn(&str) -> String) -> Result<Self> {
        if let Some(rest) = value.strip_prefix("file://") {
            let (path, options) = rest.split_at(rest.find('?').unwrap_or(rest.len()));
            if options.split(['?', '&']).any(|option| option.starts_with("prefix=")) {
                return Err(Error::invalid(VARIABLE, "a folder takes no `prefix`; add it to the path"));
            }
            let url = file_url(VARIABLE, Path::new(&resolve(&percent_decode_str(path).decode_utf8_lossy())))?;
            return Ok(Self { engine_url: format!("{url}{options}"), ..Self::new(url) });
        }

        let complete = parse_remote(VARIABLE, value)?;
        let mut url = complete.clone();
        let mut secrets = Vec::from_iter(complete.password().map(String::from));
        // These fail only for a URL without a host, which has no user either.
        let _ = url.set_password(None);
        if has_credentials(&url) {
            let _ = url.set_username("");
        }

        let options = complete.query().unwrap_or_default().split('&');
        let is_public = |option: &&str| {
            form_urlencoded::parse(option.as_bytes()).all(|(name, value)| is_public_option(&complete, &name, &value))
        };
        let (public, private): (Vec<_>, Vec<_>) = options.partition(is_public);
        url.set_query(Some(public.join("&").as_str()).filter(|query| !query.is_empty()));

        secrets.extend(private.iter().filter_map(|option| Some(option.split_once('=')?.1.to_owned())));
        secrets.extend(secrets.clone().iter().map(|secret| percent_decode_str(secret).decode_utf8_lossy().into()));
        secrets.retain(|secret| !secret.is_empty());
        Ok(Self { url: remote_url(&url), engine_url: value.to_owned(), secrets })
    }

    /// Removes the credentials from a message of the engine.
    pub(crate) fn redact(&self, message: &str) -> String {
        let message = message.replace(&self.engine_url, &self.url);
        self.secrets.iter().fold(message, |message, secret| message.replace(secret, "[secret]"))
    }
}

/// Returns the URL of the IR's backend, or `None` for the store's own.
pub(crate) fn from_ir(backend: &Backend, stack_dir: &Path) -> Result<Option<String>> {
    let (scheme, bucket, key, options) = match backend {
        Backend::Local {} => return Ok(None),
        Backend::File { path } => return file_url("backend.path", &stack_dir.join(path)).map(Some),
        Backend::S3 { bucket, key, region, endpoint, profile } => {
            let options = vec![
                ("region", region.as_deref()),
                ("profile", profile.as_deref()),
                ("endpoint", endpoint.as_deref()),
                ("use_path_style", endpoint.as_ref().map(|_| "true")),
            ];
            ("s3", bucket, key, options)
        }
        Backend::Gs { bucket, key } => ("gs", bucket, key, Vec::new()),
        Backend::Azblob { container, key, storage_account } => {
            ("azblob", container, key, vec![("storage_account", storage_account.as_deref())])
        }
    };

    let mut url = Url::parse(&format!("{scheme}://{bucket}"))
        .ok()
        .filter(|url| url.host_str() == Some(bucket))
        .ok_or_else(|| Error::invalid("backend", "invalid bucket or container name; put any path in `key`"))?;
    if let Some(key) = key {
        reject_parent_segments("backend.key", key)?;
        url.set_path(&key.replace('%', "%25"));
    }
    for (name, value) in options.into_iter().filter_map(|(name, value)| Some((name, value?))) {
        url.query_pairs_mut().append_pair(name, value);
    }
    validate("backend", url.as_str()).map(Some)
}

/// Applies a request's `backend_uri`. If it equals `configured` without the options, those options are preserved.
pub(crate) fn select(backend_uri: &str, configured: Option<String>, stack_dir: &Path) -> Result<Option<String>> {
    if backend_uri.is_empty() {
        return Ok(configured);
    }
    // The Pulumi CLI's notation for a relative folder.
    if backend_uri == "file://." || backend_uri.starts_with("file://./") {
        let path = percent_decode_str(backend_uri["file://.".len()..].trim_start_matches('/')).decode_utf8_lossy();
        return file_url("meta.backend_uri", &stack_dir.join(&*path)).map(Some);
    }
    let requested = validate("meta.backend_uri", backend_uri)?;
    Ok(configured.filter(|url| url.split('?').next() == Some(&requested)).or(Some(requested)))
}

/// Returns the backend URL of a folder.
pub(crate) fn file_url(location: &str, folder: &Path) -> Result<String> {
    let path = folder.to_string_lossy();
    reject_parent_segments(location, &path)?;
    // The engine parses the path as part of a URL.
    if !folder.is_absolute() || path.contains(['?', '#', '%']) || path.contains(char::is_control) {
        let reason = "expected a path without `?`, `#`, `%` or control characters, and `stack_dir` if it is relative";
        return Err(Error::invalid(location, reason));
    }
    Ok(format!("file://{path}"))
}

pub(crate) fn reject_parent_segments(location: &str, path: &str) -> Result<()> {
    match path.split(['/', '\\', '?']).any(|segment| segment == "..") {
        true => Err(Error::invalid(location, "the path contains `..`; specify the location directly")),
        false => Ok(()),
    }
}

/// Errors do not quote the URL, which may contain a password.
fn validate(location: &str, uri: &str) -> Result<String> {
    reject_parent_segments(location, &percent_decode_str(uri).decode_utf8_lossy())?;
    if let Some(url) = Url::parse(uri).ok().filter(|url| url.scheme() == "file") {
        return file_url(location, &url.to_file_path().map_err(|()| unsupported(location))?);
    }
    let url = parse_remote(location, uri)?;
    let private = url.query_pairs().find(|(name, value)| !is_public_option(&url, name, value));
    match private {
        Some((name, _)) if url.scheme() != "postgres" && !OPTIONS.contains(&&*name) && !has_credentials(&url) => {
            Err(Error::unknown(location, "option", &name, OPTIONS))
        }
        None if !has_credentials(&url) => Ok(remote_url(&url)),
        _ => Err(Error::invalid(
            location,
            "the URL contains credentials; set them in the server's environment, such as PGPASSWORD for PostgreSQL",
        )),
    }
}

fn parse_remote(location: &str, uri: &str) -> Result<Url> {
    let url = Url::parse(uri).map_err(|_| unsupported(location))?;
    match url.scheme() {
        // The parser ends a password at `/`, `?` or `#`, and the rest of it would then be shown.
        "postgres" if url[Position::BeforePath..].contains('@') => {
            Err(Error::invalid(location, "the URL has `@` after its host; percent-encode the password and options"))
        }
        "postgres" if url.has_authority() => Ok(url),
        "s3" | "gs" | "azblob" | "https" | "http" if url.has_host() => Ok(url),
        _ => Err(unsupported(location)),
    }
}

/// The CLI finds its login to a service by the exact URL, to which the parser adds a slash.
fn remote_url(url: &Url) -> String {
    if url.is_special() { url.as_str().trim_end_matches('/') } else { url.as_str() }.to_owned()
}

fn has_credentials(url: &Url) -> bool {
    url.password().is_some() || url.scheme() != "postgres" && !url.username().is_empty()
}

/// PostgreSQL takes any setting of a session as an option, so its options cannot be listed.
fn is_public_option(url: &Url, name: &str, value: &str) -> bool {
    match url.scheme() {
        "postgres" => !name.to_ascii_lowercase().contains("password") && !value.contains("PRIVATE KEY"),
        _ => OPTIONS.contains(&name) && !(name == "endpoint" && value.contains('@')),
    }
}

fn unsupported(location: &str) -> Error {
    let reason = "expected file:///FOLDER, file://./FOLDER for a relative one, s3://BUCKET, gs://BUCKET, \
                  azblob://CONTAINER, postgres://HOST/DATABASE or https://HOST";
    Error::invalid(location, reason)
}
