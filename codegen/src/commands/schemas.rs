//! Reads, patches and parses schema files.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use cfn::schema::{document, is_type_configuration};
use cfn::{TypeName, bundle};
use codegen::fetch::source::SchemaFile;
use codegen::source::merge::Merge;
use codegen::source::overlay::{OverlayError, Overlays};
use codegen::{SkipReason, Source};
use indicatif::ProgressBar;
use serde_json::Value;
use sha2::{Digest, Sha256};

#[derive(Debug, Default)]
pub struct Schemas {
    /// The parsed schemas and the unusable files, in order of source and then of file name.
    pub sources: Vec<Source>,
    /// The patched documents, by type name.
    pub documents: BTreeMap<String, Document>,
    /// Overlays that did not apply.
    pub stale_overlays: Vec<OverlayError>,
    pub merge: Merge,
    /// Number of bytes read.
    pub bytes: usize,
}

/// A patched schema document.
#[derive(Debug)]
pub struct Document {
    /// Compact JSON without descriptions.
    pub text: String,
}

/// The files of one source.
#[derive(Debug)]
pub struct Files {
    pub source: String,
    pub files: Vec<SchemaFile>,
}

impl Files {
    /// Returns the names that the files have in a run with several sources.
    pub fn qualified_names(&self) -> impl Iterator<Item = String> {
        self.files.iter().map(|file| qualified_name(&self.source, file))
    }
}

/// Reads all files, skips type configurations and applies the overlays. The first source that has a type wins.
///
/// Malformed files stay in the result for the generator to report. Loading is single-threaded: a second thread raises
/// peak memory by half for little gain.
pub fn load(sources: Vec<Files>, overlays: &Overlays, bar: &ProgressBar) -> Result<Schemas> {
    let merge = Merge::new(sources.iter().map(|files| files.source.clone()).collect());
    let mut schemas = Schemas { merge, ..Schemas::default() };
    let is_merge = sources.len() > 1;
    for (position, Files { source, files }) in sources.into_iter().enumerate() {
        for file in files {
            let name = if is_merge { qualified_name(&source, &file) } else { file.name.clone() };
            schemas.add(name, &file, position, overlays)?;
            bar.inc(1);
        }
    }

    Ok(schemas)
}

impl Schemas {
    fn add(&mut self, name: String, file: &SchemaFile, source: usize, overlays: &Overlays) -> Result<()> {
        let bytes = match file.read() {
            Ok(bytes) => bytes,
            Err(error) => {
                let reason = super::console::error_chain(&error.into());
                self.sources.push(Source::unusable(name, SkipReason::Unavailable { reason }));
                return Ok(());
            }
        };
        self.bytes += bytes.len();

        if is_type_configuration(&file.name, &bytes) {
            return Ok(());
        }
        let (mut document, duplicate_keys) = match document(&bytes) {
            Ok(parsed) => parsed,
            Err(error) => {
                self.sources.push(Source::unusable(name, error.into()));
                return Ok(());
            }
        };
        drop(bytes);

        // The generator reports documents without a valid type name.
        let type_name = document.get("typeName").and_then(Value::as_str).and_then(TypeName::parse);
        if let Some(type_name) = type_name.map(|type_name| type_name.to_string()) {
            let text = |document: &Value| {
                bundle::compact(document).with_context(|| format!("{name}: cannot be written as JSON"))
            };
            // Compare sources before patching, ignoring descriptions.
            let fingerprint = if self.merge.is_of_several() { hash(&text(&document)?) } else { String::new() };
            if !self.merge.add(source, &type_name, fingerprint) {
                return Ok(());
            }

            self.stale_overlays.extend(overlays.apply(&type_name, &mut document).err());
            let text = text(&document)?;
            // The generator uses the first file of a type and reports the others.
            self.documents.entry(type_name).or_insert(Document { text });
        }

        self.sources.push(Source::from_document(name, document).with_faults(duplicate_keys));
        Ok(())
    }
}

/// File names repeat across sources.
fn qualified_name(source: &str, file: &SchemaFile) -> String {
    format!("{source}: {}", file.name)
}

fn hash(text: &str) -> String {
    hex::encode(&Sha256::digest(text.as_bytes())[..6])
}
