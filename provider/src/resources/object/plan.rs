//! Decides what a change of the inputs does, and derives keys and content types.

use std::collections::BTreeMap;
use std::path::Path;

use lifecycle::model::IgnoreChanges;
use lifecycle::{ChangeKind, DiffResult};
use value::{ArchiveSource, AssetSource};

use super::inputs::{BUCKET, Inputs, KEY, SOURCE, Source};
use super::state::State;

const MAX_NAME_LENGTH: usize = 64;
const MAX_EXTENSION_LENGTH: usize = 16;

/// Compares inputs with the state. Every entry of `detailed` uploads the content again.
pub(super) fn diff(state: &State, news: &Inputs, ignore_changes: &[String]) -> DiffResult {
    let State { location, record } = state;
    let mut detailed = BTreeMap::new();
    if news.bucket != location.bucket {
        detailed.insert(BUCKET.to_owned(), ChangeKind::UpdateReplace);
    }
    if news.key.as_ref().is_some_and(|key| *key != location.key) {
        detailed.insert(KEY.to_owned(), ChangeKind::UpdateReplace);
    }
    let is_at_same_key = news.key.is_some() && detailed.is_empty();

    // A generated key reveals the digest, so content that becomes secret needs a new one.
    let needs_new_key = news.key.is_none() && news.secrecy.content && !record.secrecy.content && !record.imported;
    let content_changed = news.digest.as_ref().is_some_and(|digest| *digest != record.digest || record.overwritten);
    if (content_changed || needs_new_key) && !ignores_source(ignore_changes) {
        // The engine deletes a replaced object only after it has updated the resources that use it.
        let kind = if news.key.is_none() { ChangeKind::UpdateReplace } else { ChangeKind::Update };
        detailed.insert(SOURCE.to_owned(), kind);
    }

    // Imported settings cause no upload, but the plan shows that an upload for another reason drops them.
    if !(record.unclaimed && detailed.is_empty() && record.settings.includes(&news.settings)) {
        detailed.extend(record.settings.changes(&news.settings).map(|(name, kind)| (name.to_owned(), kind)));
    }

    let replaces = detailed.iter().filter(|(_, kind)| **kind == ChangeKind::UpdateReplace);
    DiffResult {
        replaces: replaces.map(|(name, _)| name.clone()).collect(),
        detailed,
        record_only: news.secrecy != record.secrecy,
        delete_before_replace: is_at_same_key,
        ..DiffResult::default()
    }
}

/// The engine ignores a change by passing the old asset, but its path leads Check to the new content.
pub(super) fn ignores_source(ignore_changes: &[String]) -> bool {
    IgnoreChanges::parse(ignore_changes).covers(SOURCE)
}

/// Returns the start of all keys that are generated for one resource of one stack.
pub(super) fn key_prefix(name: &str, owner: &str) -> String {
    let safe = name.chars().map(|c| if c.is_ascii_alphanumeric() || "._".contains(c) { c } else { '-' });
    format!("{}-{owner:.16}-", safe.take(MAX_NAME_LENGTH).collect::<String>())
}

/// Returns a generated key. It ends with the upload's extension, if any, by which Glue and others recognize its type.
pub(super) fn generated_key(prefix: &str, hash: &str, source: &Source) -> String {
    match extension(source) {
        Some(extension) if is_plain(extension) => format!("{prefix}{hash:.32}.{extension}"),
        _ => format!("{prefix}{hash:.32}"),
    }
}

/// Returns the content type of an object without `contentType`. The key comes first: `index.html` may be uploaded from
/// `index.html.gz`, with a `contentEncoding`.
pub(super) fn default_type(key: &str, source: &Source) -> Option<&'static str> {
    let of_key = Path::new(key).extension().and_then(|extension| extension.to_str());
    match source {
        Source::Archive(..) => Some("application/zip"),
        Source::Asset(_) => {
            [of_key, extension(source)].into_iter().flatten().find_map(|it| mime_guess::from_ext(it).first_raw())
        }
    }
}

fn extension(source: &Source) -> Option<&str> {
    match source {
        Source::Asset(asset) => match &asset.source {
            AssetSource::Path(path) => Path::new(path).extension().and_then(|extension| extension.to_str()),
            _ => None,
        },
        Source::Archive(archive, _) => match &archive.source {
            ArchiveSource::Path(path) if path.ends_with(".jar") => Some("jar"),
            _ => Some("zip"),
        },
    }
}

fn is_plain(extension: &str) -> bool {
    (1..=MAX_EXTENSION_LENGTH).contains(&extension.len()) && extension.bytes().all(|byte| byte.is_ascii_alphanumeric())
}
