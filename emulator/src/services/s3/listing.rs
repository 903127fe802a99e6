//! ListObjectsV2, with pagination and common prefixes.

use std::collections::BTreeSet;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE;

use super::object::Metadata;
use crate::codec::date;
use crate::wire::{form, xml};

#[derive(Debug, Clone, Default)]
pub(super) struct ListQuery {
    pub(super) prefix: String,
    pub(super) delimiter: String,
    /// Only keys after this.
    pub(super) after: String,
    pub(super) max_keys: usize,
    /// Whether to URL-encode keys, since XML cannot represent all of them.
    pub(super) is_encoded: bool,
}

const MAX_KEYS: usize = 1_000;

impl ListQuery {
    /// Parses a query string. Returns `None` for an invalid continuation token.
    pub(super) fn read(query: &str) -> Option<ListQuery> {
        let get = |name: &str| form::get(query, name).unwrap_or_default();
        let after = match form::get(query, "continuation-token") {
            None => get("start-after"),
            Some(token) => String::from_utf8(URL_SAFE.decode(token).ok()?).ok()?,
        };
        let max_keys = get("max-keys").parse::<usize>().map_or(MAX_KEYS, |max_keys| max_keys.min(MAX_KEYS));
        let (prefix, delimiter) = (get("prefix"), get("delimiter"));
        Some(ListQuery { prefix, delimiter, after, max_keys, is_encoded: get("encoding-type") == "url" })
    }
}

/// Renders one page from the sorted keys that match the prefix.
pub(super) fn document(bucket: &str, options: &ListQuery, keys: Vec<(String, Metadata)>) -> String {
    let text = |key: &str| if options.is_encoded { form::encode_path(key) } else { xml::escape(key) };

    let (mut items, mut folders, mut count) = (String::new(), BTreeSet::new(), 0);
    let (mut last, mut is_truncated) = (String::new(), false);
    for (key, metadata) in keys {
        let rest = key.get(options.prefix.len()..).unwrap_or_default();
        let cut = rest.find(&options.delimiter).filter(|_| !options.delimiter.is_empty());
        let folder = cut.and_then(|at| key.get(..options.prefix.len() + at + options.delimiter.len()));
        // A common prefix on an earlier page covers all keys under it.
        let is_past = key <= options.after || folder.is_some_and(|folder| folder <= options.after.as_str());
        if is_past || folder.is_some_and(|folder| folders.contains(folder)) {
            continue;
        }

        if count == options.max_keys {
            is_truncated = true;
            break;
        }
        count += 1;
        match folder {
            Some(folder) => {
                last = folder.to_owned();
                folders.insert(folder.to_owned());
            }
            None => {
                items += &format!(
                    "<Contents><Key>{}</Key><LastModified>{}</LastModified><ETag>&quot;{}&quot;</ETag><Size>{}</Size>\
                     <StorageClass>STANDARD</StorageClass></Contents>",
                    text(&key),
                    date::iso(metadata.modified),
                    metadata.etag,
                    metadata.size
                );
                last = key;
            }
        }
    }

    let folders: String = folders
        .iter()
        .map(|folder| format!("<CommonPrefixes><Prefix>{}</Prefix></CommonPrefixes>", text(folder)))
        .collect();
    let optional = |name: &str, value: String| {
        if value.is_empty() { String::new() } else { format!("<{name}>{value}</{name}>") }
    };
    format!(
        "<ListBucketResult xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"><Name>{bucket}</Name><Prefix>{}</Prefix>{}\
         <KeyCount>{count}</KeyCount><MaxKeys>{}</MaxKeys><IsTruncated>{is_truncated}</IsTruncated>{}{}{items}{folders}\
         </ListBucketResult>",
        text(&options.prefix),
        optional("Delimiter", text(&options.delimiter)),
        options.max_keys,
        optional("EncodingType", if options.is_encoded { "url".to_owned() } else { String::new() }),
        optional("NextContinuationToken", if is_truncated { URL_SAFE.encode(last) } else { String::new() }),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn keys(names: &[&str]) -> Vec<(String, Metadata)> {
        let metadata = Metadata { etag: "e".to_owned(), modified: 0, size: 1, headers: Vec::new() };
        names.iter().map(|name| ((*name).to_owned(), metadata.clone())).collect()
    }

    fn listed_names(document: &str) -> Vec<String> {
        let parts =
            document.split('<').filter_map(|element| element.strip_prefix("Key>").or(element.strip_prefix("Prefix>")));
        parts.skip(1).map(str::to_owned).collect()
    }

    #[test]
    fn pages_continue_after_the_previous_one() {
        let names = ["a", "b/1", "b/2", "c/1", "d"];
        let mut seen = Vec::new();
        let mut query = "max-keys=1&delimiter=/".to_owned();
        for _ in 0..10 {
            let options = ListQuery::read(&query).unwrap_or_default();
            let page = document("bucket", &options, keys(&names));
            seen.extend(listed_names(&page));
            let Some((_, token)) = page.split_once("<NextContinuationToken>") else { break };
            let token = token.split('<').next().unwrap_or_default();
            query = format!("max-keys=1&delimiter=/&continuation-token={token}");
        }
        assert_eq!(seen, ["a", "b/", "c/", "d"]);
    }

    #[test]
    fn keys_are_encoded_on_demand() {
        let options = ListQuery::read("encoding-type=url&prefix=a").unwrap_or_default();
        let page = document("bucket", &options, keys(&["a b&"]));
        assert_eq!(listed_names(&page), ["a%20b%26"]);
        assert!(page.contains("<IsTruncated>false</IsTruncated>") && page.contains("<KeyCount>1</KeyCount>"));
        assert!(ListQuery::read("continuation-token=!").is_none());
    }
}
