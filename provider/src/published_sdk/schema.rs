//! Edits the package schema so that code generators name only the types of the published SDK.
//!
//! A missing enum becomes a string. The other enums stay, because a string would not compile in their place in Go.
//! A missing object type gets the SDK's name for it, or becomes untyped.
//! A resource with an alias, and its getter, are repeated under the token that the SDK uses.

use std::collections::{BTreeMap, VecDeque};
use std::io::{self, Cursor, Read};

use semver::Version;
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value as Json, json};

use super::missing::{Missing, Substitute};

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
    pub(crate) fn of(schema: &[u8], sdk: &Version) -> serde_json::Result<Self> {
        let Sections { functions, resources, types } = serde_json::from_slice(schema)?;
        let (missing, references) = (Missing::from_sdk(sdk), memchr::memmem::Finder::new(REFERENCE));
        let mut edits = Vec::new();
        let getter_alias = |token: &str| {
            let (module, name) = token.rsplit_once(":get")?;
            let alias = resource_alias(resources.get(format!("{module}:{name}").as_str())?)?;
            let getter = format!("{module}:get{}", alias.rsplit(':').next()?);
            (!functions.contains_key(getter.as_str())).then_some(getter)
        };
        let type_alias = |token: &str| match missing.substitute(token) {
            Some(Substitute::Renamed(alias)) if !types.contains_key(alias.as_str()) => Some(alias),
            _ => None,
        };
        let entries = functions
            .iter()
            .map(|(token, entry)| (token, entry, getter_alias(token)))
            .chain(resources.iter().map(|(token, entry)| (token, entry, resource_alias(entry))))
            .chain(types.iter().map(|(token, entry)| (token, entry, type_alias(token))));
        for (token, entry, alias) in entries {
            let source = entry.get();
            let starts = references.find_iter(source.as_bytes());
            let mut targets = starts.filter_map(|start| source.get(start + REFERENCE.len()..)?.split('"').next());
            if alias.is_none() && !targets.any(|token| missing.substitute(token).is_some()) {
                continue;
            }
            let mut entry: Json = serde_json::from_str(source)?;
            replace_types(&mut entry, &missing);
            let replacement = match alias {
                Some(alias) => {
                    let mut copy = entry.clone();
                    // Each token is an alias of the other, so that a YAML program can change it without a replacement.
                    if let Some(aliases) = copy.get_mut("aliases") {
                        *aliases = json!([{"type": token}]);
                    }
                    format!("{entry},{}:{copy}", json!(alias))
                }
                None => entry.to_string(),
            };
            // `source` borrows from `schema`, so the difference of their addresses is its offset.
            let start = source.as_ptr().addr() - schema.as_ptr().addr();
            edits.push(Edit { start, length: source.len(), replacement: Cursor::new(replacement) });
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

/// The generator writes compact JSON with sorted keys, so an alias starts the entry and no other entry needs parsing.
fn resource_alias(resource: &RawValue) -> Option<String> {
    resource.get().strip_prefix(r#"{"aliases":[{"type":""#)?.split('"').next().map(str::to_owned)
}

fn replace_types(spec: &mut Json, missing: &Missing) {
    let Json::Object(fields) = spec else { return };
    fields.values_mut().for_each(|field| replace_types(field, missing));
    let target = fields.get("$ref").and_then(Json::as_str).and_then(|reference| reference.strip_prefix(REFERENCE));
    let mut replacement = target.and_then(|token| missing.substitute(token)).map(|substitute| match substitute {
        Substitute::String => json!({"type": "string"}),
        Substitute::Any => json!({"$ref": "pulumi.json#/Any"}),
        Substitute::Renamed(token) => json!({"$ref": format!("{REFERENCE}{token}")}),
    });
    if let Some(Json::Array(arms)) = fields.get_mut("oneOf") {
        let mut distinct = Vec::new();
        for mut arm in arms.drain(..) {
            replace_types(&mut arm, missing);
            if !distinct.contains(&arm) {
                distinct.push(arm);
            }
        }
        if let [only] = distinct.as_slice() {
            replacement = Some(only.clone());
        }
        *arms = distinct;
    }
    if let Some(Json::Object(replacement)) = replacement {
        fields.retain(|key, _| key != "$ref" && key != "oneOf");
        fields.extend(replacement);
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
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn newer_sdk_keeps_the_types_that_it_has_gained() {
        let reference = |name: &str| json!({"$ref": format!("{REFERENCE}aws-native:{name}")});
        let gained = reference("bedrockagentcore:PaymentManagerCustomJwtAuthorizerConfiguration");
        let inputs = json!({"gained": gained, "lacking": reference("acmpca:PermissionActionsItem")});
        let own =
            json!({"functions": {}, "resources": {"a:b:C": {"inputProperties": inputs}}, "types": {}}).to_string();
        for (minor, expected) in [(85, reference("bedrockagentcore:PaymentManagerCustomJwtAuthorizer")), (89, gained)] {
            let edits = Edits::of(own.as_bytes(), &Version::new(1, minor, 0)).unwrap();
            let served: Json = serde_json::from_reader(edits.apply(own.as_bytes())).unwrap();
            let expected = json!({"gained": expected, "lacking": {"type": "string"}});
            assert_eq!(served["resources"]["a:b:C"]["inputProperties"], expected, "{minor}");
        }
    }

    #[test]
    fn only_references_to_missing_types_change() {
        let own = zstd::decode_all(generated::PACKAGE_SCHEMA_ZST).unwrap();
        let edits = Edits::of(&own, &Version::new(1, 84, 0)).unwrap();
        let (length, mut served) = (edits.length_after(own.len()), Vec::new());
        edits.apply(own.as_slice()).read_to_end(&mut served).unwrap();
        assert_eq!(served.len(), length);
        let (missing, text) = (Missing::load(), String::from_utf8(served.clone()).unwrap());

        let [own, served] = [own, served].map(|schema| serde_json::from_slice::<Json>(&schema).unwrap());
        let tenancy = &served["resources"]["aws-native:ec2:Vpc"]["inputProperties"]["instanceTenancy"];
        assert!(tenancy["type"] == "string" && tenancy["description"].is_string() && tenancy.get("oneOf").is_none());
        let redrive = &served["resources"]["aws-native:sqs:Queue"]["inputProperties"]["redrivePolicy"];
        assert!(redrive["$ref"] == "pulumi.json#/Any" && redrive.get("oneOf").is_none(), "{redrive}");
        for token in text.split(REFERENCE).skip(1).filter_map(|rest| rest.split('"').next()) {
            assert!(missing.substitute(token).is_none(), "{token}");
        }
        let names = |properties: &Json| properties.as_object().map(|all| all.keys().cloned().collect::<Vec<_>>());
        for section in ["functions", "resources", "types"] {
            let aliases = names(&own[section]).unwrap().into_iter().filter_map(|token| {
                let resource = token.replace(":get", ":");
                if let Some(alias) =
                    own["resources"][&resource]["aliases"][0]["type"].as_str().filter(|_| section != "types")
                {
                    return token.strip_suffix(&resource[alias.len()..]).map(str::to_owned);
                }
                let Substitute::Renamed(alias) = missing.substitute(&token)? else { return None };
                assert_eq!(names(&served[section][&alias]["properties"]), names(&own[section][&token]["properties"]));
                Some(alias)
            });
            let expected: BTreeSet<_> = aliases.chain(names(&own[section]).unwrap()).collect();
            assert_eq!(BTreeSet::from_iter(names(&served[section]).unwrap()), expected);
            for (token, entry) in own[section].as_object().unwrap() {
                for key in ["inputProperties", "properties"] {
                    assert_eq!(names(&served[section][token][key]), names(&entry[key]), "{token}");
                }
            }
        }
    }
}
