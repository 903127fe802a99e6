//! Regional availability of resource types.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use crate::codec::json;
use crate::error::EmulatorError;

/// The enabled regions and their types. By default, every region has every type.
#[derive(Debug, Default)]
pub(crate) struct Regions {
    /// Empty enables all regions.
    known: BTreeSet<String>,
    types: BTreeMap<String, BTreeSet<String>>,
}

impl Regions {
    /// Loads the optional availability table: either one file that maps regions to type lists, or a directory with one
    /// JSON file per region that has the types as array elements or object keys.
    pub(crate) fn load(known: &[String], table: Option<&Path>) -> Result<Regions, EmulatorError> {
        let types = table.map_or_else(|| Ok(BTreeMap::new()), read)?;
        Ok(Regions { known: known.iter().cloned().collect(), types })
    }

    pub(crate) fn exists(&self, region: &str) -> bool {
        self.known.is_empty() || self.known.contains(region)
    }

    /// Whether a type is available in a region. Unlisted regions have all types.
    pub(crate) fn has(&self, region: &str, type_name: &str) -> bool {
        self.types.get(region).is_none_or(|types| types.contains(type_name))
    }
}

fn read(path: &Path) -> Result<BTreeMap<String, BTreeSet<String>>, EmulatorError> {
    let failed = |at: &Path, reason: String| EmulatorError::Options {
        reason: format!("--region-types {}: {reason}", at.display()),
    };
    let text = |at: &Path| {
        std::fs::read(at).and_then(crate::codec::text::decode).map_err(|error| failed(at, error.to_string()))
    };
    if !path.is_dir() {
        let table = crate::codec::yaml::read(&path.display().to_string(), &text(path)?);
        return table.map_err(|error| EmulatorError::Options { reason: format!("--region-types: {error}") });
    }

    let mut table = BTreeMap::new();
    let entries = std::fs::read_dir(path).map_err(|error| failed(path, error.to_string()))?;
    for entry in entries {
        let file = entry.map_err(|error| failed(path, error.to_string()))?.path();
        if file.extension().is_none_or(|extension| extension != "json") {
            continue;
        }

        let value = json::parse(&text(&file)?).map_err(|error| failed(&file, format!("it is {error}")))?;
        let names: BTreeSet<String> = match &value {
            serde_json::Value::Object(fields) => fields.keys().cloned().collect(),
            serde_json::Value::Array(items) => {
                items.iter().filter_map(|item| item.as_str()).map(str::to_owned).collect()
            }
            _ => return Err(failed(&file, "expected an array of types or an object keyed by type".to_owned())),
        };
        table.insert(file.file_stem().unwrap_or_default().to_string_lossy().into_owned(), names);
    }

    if table.is_empty() {
        return Err(failed(path, "the directory contains no REGION.json file".to_owned()));
    }
    Ok(table)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[test]
    fn availability_follows_the_configuration() {
        let all = Regions::default();
        assert!(all.exists("eu-west-1") && all.has("eu-west-1", "A::B::C"));
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("types.yaml");
        std::fs::write(&file, "eu-west-1: [A::B::C]\nus-east-1: []\n").unwrap();
        let regions = Regions::load(&["eu-west-1".to_owned()], Some(&file)).unwrap();
        assert!(regions.exists("eu-west-1") && !regions.exists("eu-west-2"));
        for (region, type_name, expected) in [
            ("eu-west-1", "A::B::C", true),
            ("eu-west-1", "A::B::D", false),
            ("us-east-1", "A::B::C", false),
            ("unlisted", "A::B::D", true),
        ] {
            assert_eq!(regions.has(region, type_name), expected, "{region} {type_name}");
        }
        let tables = folder.path().join("tables");
        std::fs::create_dir(&tables).unwrap();
        let error = |path: &Path| Regions::load(&[], Some(path)).unwrap_err().to_string();
        assert!(error(&tables).ends_with("the directory contains no REGION.json file"));
        std::fs::write(tables.join("eu-west-1.json"), r#"{"A::B::C": "digest"}"#).unwrap();
        std::fs::write(tables.join("us-east-1.json"), r#"["A::B::D"]"#).unwrap();
        let regions = Regions::load(&[], Some(&tables)).unwrap();
        assert!(regions.has("eu-west-1", "A::B::C") && !regions.has("us-east-1", "A::B::C"));
        std::fs::write(tables.join("us-east-1.json"), "5").unwrap();
        assert!(error(&tables).contains("us-east-1.json: expected an array"));
        std::fs::write(&file, "eu-west-1: 5\n").unwrap();
        assert!(error(&file).contains("types.yaml:1:"), "{}", error(&file));
        assert!(error(&folder.path().join("none")).contains("none: "));
    }
}
