//! All tables together.

use std::collections::BTreeMap;

use crate::formats::{Equivalent, Existence, NameRule, Replacement, SharedList, StableOutputs};
use crate::names::{CfnType, Reference, Scope};
use crate::updates::Updates;
use crate::writes::Writes;

/// The tab-separated tables that name properties, each with the zero-based columns of the type and the paths.
const TSV_FILES: &[(&str, usize, usize)] =
    &[("credentials.tsv", 0, 1), ("kept-values.tsv", 0, 1), ("omitted.tsv", 2, 3), ("service-names.tsv", 0, 1)];

macro_rules! tables {
    ($($field:ident: $ty:ty = $name:literal,)*) => {
        /// The tables that have been [read](Self::read). The others are empty.
        #[derive(Default)]
        pub struct Tables {
            $(#[doc = concat!("`", $name, ".yaml`.")] pub $field: $ty,)*
            tsv_paths: Vec<Reference>,
        }

        impl Tables {
            /// The names of the YAML files.
            pub const FILES: &[&str] = &[$(concat!($name, ".yaml")),*];

            /// Returns the file name and the contents of each YAML table's JSON Schema.
            #[cfg(feature = "schemars")]
            pub fn json_schemas(generator: &schemars::SchemaGenerator) -> Vec<(&'static str, schemars::Schema)> {
                vec![$((concat!($name, ".json"), generator.clone().into_root_schema_for::<$ty>())),*]
            }

            /// Parses a file of the folder, given by its name. Ignores one whose format this crate does not declare.
            ///
            /// # Errors
            ///
            /// If a YAML table is malformed, or has a field that its section lacks.
            pub fn read(&mut self, file: &str, text: &str) -> Result<(), Box<serde_saphyr::Error>> {
                match file {
                    $(concat!($name, ".yaml") => self.$field = serde_saphyr::from_str(text)?,)*
                    _ => self.tsv_paths.extend(tsv_paths(file, text)),
                }
                Ok(())
            }

            /// Returns every type and property that a row names.
            pub fn paths(&self) -> Vec<Reference> {
                [$(Scope::collect(concat!($name, ".yaml"), &self.$field),)* self.tsv_paths.clone()].concat()
            }
        }
    };
}

tables! {
    equivalents: BTreeMap<CfnType, Equivalent> = "equivalents",
    existence: Existence = "existence",
    names: BTreeMap<CfnType, NameRule> = "names",
    replacement: Replacement = "replacement",
    shared_lists: Vec<SharedList> = "shared-lists",
    stable_outputs: StableOutputs = "stable-outputs",
    updates: Updates = "updates",
    writes: Writes = "writes",
}

fn tsv_paths(file: &str, text: &str) -> Vec<Reference> {
    let Some(&(file, cfn_type, path)) = TSV_FILES.iter().find(|(name, ..)| *name == file) else { return Vec::new() };
    let rows = (1..).zip(text.lines()).filter(|(_, row)| !row.is_empty() && !row.starts_with('#'));
    let references = rows.flat_map(|(line, row)| {
        let cell = move |column| row.split('\t').nth(column).unwrap_or_default();
        let cfn_type = Some(cell(cfn_type).to_owned());
        cell(path).split(' ').map(move |path| Reference {
            file,
            line,
            cfn_type: cfn_type.clone(),
            path: path.to_owned(),
        })
    });
    references.collect()
}
