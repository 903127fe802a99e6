//! The registry of resource types. Loading only indexes type names; each schema is parsed on first use.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use cfn::bundle::Bundle;

use super::resource_type::ResourceType;
use super::roots::Root;
use crate::codec::json;
use crate::error::EmulatorError;

/// A source of resource schemas.
#[derive(Debug, Clone, Default)]
pub enum SchemaSource {
    /// The schemas embedded at build time.
    #[default]
    Embedded,
    /// A directory (searched recursively), a `.zip` archive, a `.json` file or a bundle from `make generate`. A
    /// type is named by its `typeName`, not by its file, and defining it twice is an error.
    Path(PathBuf),
    /// Schema documents as strings.
    Texts(Vec<String>),
    /// Several sources, none of them layered. Types in later ones override earlier ones.
    Layers(Vec<SchemaSource>),
}

impl SchemaSource {
    /// Builds a source from command-line paths. `embedded` or an empty list selects the embedded schemas.
    pub fn of_paths(paths: Vec<PathBuf>) -> SchemaSource {
        let source = |path: PathBuf| match path.to_str() {
            Some("embedded") => SchemaSource::Embedded,
            _ => SchemaSource::Path(path),
        };
        let mut sources: Vec<SchemaSource> = paths.into_iter().map(source).collect();
        match sources.len() {
            0 => SchemaSource::Embedded,
            1 => sources.remove(0),
            _ => SchemaSource::Layers(sources),
        }
    }
}

#[derive(Debug)]
struct Entry {
    origin: Origin,
    parsed: OnceLock<Result<Arc<ResourceType>, String>>,
}

#[derive(Debug)]
enum Origin {
    Text {
        file: String,
        text: Box<str>,
    },
    /// An index into `Library::bundles`.
    Bundle(usize),
}

/// The resource types that an emulator serves.
#[derive(Debug, Default)]
pub(crate) struct Library {
    entries: BTreeMap<String, Entry>,
    bundles: Vec<(PathBuf, Cow<'static, [u8]>)>,
    /// Files that are unreadable, too large or not resource schemas, with the reason.
    skipped: Vec<(String, String)>,
    /// Types overridden by a later source.
    replaced: Vec<String>,
    is_linted: bool,
}

impl Library {
    pub(crate) fn load(source: &SchemaSource) -> Result<Library, EmulatorError> {
        let mut library = Library::default();
        match source {
            SchemaSource::Layers(layers) => {
                for layer in layers {
                    library.add(Root::read(layer)?);
                }
            }
            single => library.add(Root::read(single)?),
        }
        Ok(library)
    }

    /// Sets whether cfn-lint's keywords for objects are enforced.
    pub(crate) fn linted(self, is_linted: bool) -> Library {
        Library { is_linted, ..self }
    }

    fn add(&mut self, root: Root) {
        let bundle = self.bundles.len();
        self.bundles.extend(root.bundle.map(|bytes| (root.name.clone(), bytes)));
        let bundled = root.bundled.into_iter().map(|type_name| (type_name, Origin::Bundle(bundle)));
        let from_files =
            root.files.into_iter().map(|(type_name, (file, text))| (type_name, Origin::Text { file, text }));
        for (type_name, origin) in bundled.chain(from_files) {
            let entry = Entry { origin, parsed: OnceLock::new() };
            if self.entries.insert(type_name.clone(), entry).is_some() {
                self.replaced.push(type_name);
            }
        }
        self.skipped.extend(root.skipped);
    }

    /// Returns a type, parsing and caching it on first use.
    pub(crate) fn get(&self, type_name: &str) -> Option<Arc<ResourceType>> {
        let entry = self.entries.get(type_name)?;
        let parsed = entry.parsed.get_or_init(|| {
            self.read(type_name).map(Arc::new).inspect_err(|error| {
                tracing::warn!(type_name, error, "failed to parse schema; the type is unavailable");
            })
        });
        parsed.clone().ok()
    }

    /// Parses a type without caching it. Parse errors start with the file name.
    pub(crate) fn read(&self, type_name: &str) -> Result<ResourceType, String> {
        let entry = self.entries.get(type_name).ok_or("unknown resource type")?;
        let (location, text) = match &entry.origin {
            Origin::Text { file, text } => (file.clone(), Cow::Borrowed(&**text)),
            Origin::Bundle(number) => {
                let (name, bytes) = self.bundles.get(*number).ok_or("missing bundle")?;
                let location = name.display().to_string();
                let read = Bundle::open(bytes).and_then(|bundle| bundle.read(type_name));
                let text = read.map_err(|error| format!("{location}: {error}"))?;
                (
                    location.clone(),
                    Cow::Owned(text.ok_or_else(|| format!("{location}: the type is not in the bundle"))?),
                )
            }
        };
        let schema = json::parse(&text).map_err(|error| format!("{location}: the schema is {error}"))?;
        if !schema.is_object() {
            return Err(format!("{location}: the schema is not an object"));
        }
        Ok(ResourceType::new(type_name.to_owned(), schema).linted(self.is_linted))
    }

    /// The names of all types, sorted.
    pub(crate) fn type_names(&self) -> impl Iterator<Item = &str> {
        self.entries.keys().map(String::as_str)
    }

    /// Returns the file or bundle that defines a type.
    pub(crate) fn origin(&self, type_name: &str) -> Option<String> {
        Some(match &self.entries.get(type_name)?.origin {
            Origin::Text { file, .. } => file.clone(),
            Origin::Bundle(number) => self.bundles.get(*number)?.0.display().to_string(),
        })
    }

    pub(crate) fn skipped(&self) -> &[(String, String)] {
        &self.skipped
    }

    pub(crate) fn replaced(&self) -> &[String] {
        &self.replaced
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[test]
    fn schemas_are_indexed_by_type_and_other_files_are_reported() {
        let strings = [r#"{"typeName":"A::B::C","properties":{}}"#, r#"{"properties":{}}"#, "{"];
        let library = Library::load(&SchemaSource::Texts(strings.map(str::to_owned).to_vec()));
        let seen = library
            .map(|library| (library.type_names().map(str::to_owned).collect::<Vec<_>>(), library.skipped().len()));
        assert!(matches!(&seen, Ok((names, 2)) if names == &["A::B::C"]), "{seen:?}");
    }

    #[test]
    fn duplicate_types_fail_within_a_source_and_override_across_sources() {
        let strings = |strings: &[&str]| SchemaSource::Texts(strings.iter().map(|text| (*text).to_owned()).collect());
        let (old, new) = (r#"{"typeName":"A::B::C","title":"old"}"#, r#"{"typeName":"A::B::C","title":"new"}"#);
        let error = Library::load(&strings(&[old, new])).map(|_| ()).map_err(|error| error.to_string());
        assert_eq!(error, Err("A::B::C is defined twice in the given schemas: #0 and #1".to_owned()));
        let layers = SchemaSource::Layers(vec![strings(&[old, r#"{"typeName":"A::B::D"}"#]), strings(&[new])]);
        let library = Library::load(&layers).unwrap();
        assert_eq!(library.type_names().collect::<Vec<_>>(), ["A::B::C", "A::B::D"]);
        assert_eq!(library.get("A::B::C").unwrap().schema["title"], "new");
        assert_eq!(library.replaced(), ["A::B::C"]);
        let nested = SchemaSource::Layers(vec![layers]);
        assert!(Library::load(&nested).is_err_and(|error| error.to_string().contains("cannot be nested")));
    }

    #[test]
    fn paths_become_ordered_sources() {
        let of = |paths: &[&str]| format!("{:?}", SchemaSource::of_paths(paths.iter().map(PathBuf::from).collect()));
        assert_eq!(of(&[]), "Embedded");
        assert_eq!(of(&["embedded"]), "Embedded");
        assert_eq!(of(&["a.json"]), "Path(\"a.json\")");
        assert_eq!(of(&["embedded", "d"]), "Layers([Embedded, Path(\"d\")])");
    }
}
