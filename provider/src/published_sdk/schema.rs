//! Edits the package schema so that code generators name only the enums of the published SDK.
//!
//! A missing enum becomes a string. The other enums stay, because a string would not compile in their place in Go.

use std::collections::{BTreeMap, VecDeque};
use std::io::{self, Cursor, Read};

use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value as Json, json};

use super::missing::Missing;

const REFERENCE: &str = "#/types/";

#[derive(Deserialize)]
struct Sections<'a> {
    #[serde(borrow)]
    functions: BTreeMap<&'a str, &'a RawValue>,
    resources: BTreeMap<&'a str, &'a RawValue>,
    types: BTreeMap<&'a str, &'a RawValue>,
}

/// Replacements for the entries of a schema that change, in order of position.
pub(crate) struct Edits(VecDeque<Edit>);

struct Edit {
    start: usize,
    length: usize,
    replacement: Cursor<String>,
}

impl Edits {
    pub(crate) fn of(schema: &[u8]) -> serde_json::Result<Self> {
        let Sections { functions, resources, types } = serde_json::from_slice(schema)?;
        let (missing, references) = (Missing::load(), memchr::memmem::Finder::new(REFERENCE));
        let mut edits = Vec::new();
        for entry in [functions, resources, types].into_iter().flat_map(BTreeMap::into_values) {
            let source = entry.get();
            let starts = references.find_iter(source.as_bytes());
            let mut targets = starts.filter_map(|start| source.get(start + REFERENCE.len()..)?.split('"').next());
            if !targets.any(|token| missing.lacks_enum(token)) {
                continue;
            }
            let mut entry: Json = serde_json::from_str(source)?;
            replace_enums(&mut entry, &missing);
            // `source` borrows from `schema`, so the difference of their addresses is its offset.
            let start = source.as_ptr().addr() - schema.as_ptr().addr();
            edits.push(Edit { start, length: source.len(), replacement: Cursor::new(entry.to_string()) });
        }
        edits.sort_by_key(|edit| edit.start);
        Ok(Self(edits.into()))
    }

    /// The length of the edited schema.
    pub(crate) fn length_after(&self, length: usize) -> usize {
        self.0.iter().fold(length, |length, edit| length - edit.length + edit.replacement.get_ref().len())
    }

    /// Edits the same schema while it is read from `source`.
    pub(crate) fn apply(self, source: impl Read) -> impl Read {
        Edited { source, position: 0, edits: self.0 }
    }
}

fn replace_enums(spec: &mut Json, missing: &Missing) {
    let Json::Object(fields) = spec else { return };
    fields.values_mut().for_each(|field| replace_enums(field, missing));
    let target = fields.get("$ref").and_then(Json::as_str).and_then(|reference| reference.strip_prefix(REFERENCE));
    let mut is_string = target.is_some_and(|token| missing.lacks_enum(token));
    if let Some(Json::Array(arms)) = fields.get_mut("oneOf") {
        let mut distinct = Vec::new();
        for mut arm in arms.drain(..) {
            replace_enums(&mut arm, missing);
            if !distinct.contains(&arm) {
                distinct.push(arm);
            }
        }
        is_string = distinct == [json!({"type": "string"})];
        *arms = distinct;
    }
    if is_string {
        fields.retain(|key, _| key != "$ref" && key != "oneOf");
        fields.insert("type".to_owned(), "string".into());
    }
}

struct Edited<R> {
    source: R,
    /// The number of bytes consumed from `source`.
    position: usize,
    edits: VecDeque<Edit>,
}

impl<R: Read> Read for Edited<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while let Some(edit) = self.edits.front_mut() {
            if self.position < edit.start {
                let count = self.source.by_ref().take((edit.start - self.position) as u64).read(buffer)?;
                self.position += count;
                return Ok(count);
            }
            let count = edit.replacement.read(buffer)?;
            if count > 0 || buffer.is_empty() {
                return Ok(count);
            }
            io::copy(&mut self.source.by_ref().take(edit.length as u64), &mut io::sink())?;
            self.position += edit.length;
            self.edits.pop_front();
        }
        self.source.read(buffer)
    }
}

#[cfg(test)]
#[cfg(feature = "embedded")]
mod tests {
    use super::*;

    #[test]
    fn only_enums_change() {
        let own = zstd::decode_all(generated::PACKAGE_SCHEMA_ZST).unwrap();
        let edits = Edits::of(&own).unwrap();
        let (length, mut served) = (edits.length_after(own.len()), Vec::new());
        edits.apply(own.as_slice()).read_to_end(&mut served).unwrap();
        assert_eq!(served.len(), length);

        let [own, served] = [own, served].map(|schema| serde_json::from_slice::<Json>(&schema).unwrap());
        let tenancy = &served["resources"]["aws-native:ec2:Vpc"]["inputProperties"]["instanceTenancy"];
        assert!(tenancy["type"] == "string" && tenancy["description"].is_string() && tenancy.get("oneOf").is_none());
        let names = |properties: &Json| properties.as_object().map(|all| all.keys().cloned().collect::<Vec<_>>());
        for section in ["functions", "resources", "types"] {
            assert_eq!(names(&served[section]), names(&own[section]));
            for (token, entry) in own[section].as_object().unwrap() {
                for key in ["inputProperties", "properties"] {
                    assert_eq!(names(&served[section][token][key]), names(&entry[key]), "{token}");
                }
            }
        }
    }
}
