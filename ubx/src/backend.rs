//! Maps the IR's backend and `meta.backend_uri` to the engine's backend URLs.

use std::path::Path;

use percent_encoding::percent_decode_str;
use url::Url;

use crate::error::{Error, Result};
use crate::ir::Backend;

/// The accepted query parameters. Others could carry credentials into the artifact.
const OPTIONS: [&str; 12] = [
    "awssdk",
    "disableSSL",
    "disable_https",
    "domain",
    "endpoint",
    "kmskeyid",
    "profile",
    "region",
    "s3ForcePathStyle",
    "ssetype",
    "storage_account",
    "use_path_style",
];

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
    let unsupported =
        || Error::invalid(location, "expected file:///FOLDER, s3://BUCKET, gs://BUCKET or azblob://CONTAINER");
    let url = Url::parse(uri).map_err(|_| unsupported())?;
    match url.scheme() {
        "file" => return file_url(location, &url.to_file_path().map_err(|()| unsupported())?),
        "s3" | "gs" | "azblob" if url.has_host() => {}
        _ => return Err(unsupported()),
    }
    if url.authority().contains('@') || url.query_pairs().any(|(name, value)| name == "endpoint" && value.contains('@'))
    {
        return Err(Error::invalid(location, "the URL contains credentials; set them in the server's environment"));
    }
    match url.query_pairs().find(|(name, _)| !OPTIONS.contains(&name.as_ref())) {
        Some((name, _)) => Err(Error::unknown(location, "option", &name, OPTIONS)),
        None => Ok(url.into()),
    }
}
