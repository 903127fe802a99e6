//! Reads the inferred rows of `cf-schemas/semantics/`.

use std::fmt;
use std::path::Path;

use anyhow::{Context, Result};
use serde_json::{Value as Json, json};

/// In these files, a row without `evidence` is inferred. Elsewhere only rows with `evidence: inferred` count.
const INFERRED_BY_DEFAULT: [&str; 3] = ["name-limits", "updates", "writes"];

/// One fact about one type.
pub struct Row {
    file: String,
    /// The top-level key that the row is under, or the file's name if it has no sections.
    pub section: String,
    pub type_name: String,
    pub fields: Json,
}

impl Row {
    /// The properties or paths that the row is about.
    pub fn paths(&self) -> Vec<&str> {
        let mut paths = Vec::new();
        for key in ["path", "paths", "property", "properties"] {
            let field = &self.fields[key];
            paths.extend(field.as_array().into_iter().flatten().chain([field]).filter_map(Json::as_str));
        }
        paths
    }
}

impl fmt::Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.yaml, ", self.file)?;
        if self.section != self.file {
            write!(f, "{}, ", self.section)?;
        }
        write!(f, "{}", self.type_name)?;
        self.paths().iter().try_for_each(|path| write!(f, " {path}"))
    }
}

/// Reads every YAML file in `directory`, so that inferred rows without a probe are at least reported as not tested.
pub fn inferred(directory: &Path) -> Result<Vec<Row>> {
    let entries = std::fs::read_dir(directory).with_context(|| format!("reading {}", directory.display()))?;
    let mut paths = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "yaml"));
    paths.sort();
    let mut rows = Vec::new();
    for path in paths {
        let unreadable = || format!("reading {}", path.display());
        let source = std::fs::read_to_string(&path).with_context(unreadable)?;
        let document = serde_saphyr::from_str(&source).with_context(unreadable)?;
        rows.extend(parse(&path.file_stem().unwrap_or_default().to_string_lossy(), document));
    }
    Ok(rows)
}

fn parse(file: &str, document: Json) -> Vec<Row> {
    let sections = match document {
        Json::Object(sections) if !sections.keys().any(|key| key.contains("::")) => sections.into_iter().collect(),
        section => vec![(file.to_owned(), section)],
    };
    let mut rows = Vec::new();
    for (section, content) in sections {
        for fields in entries(content) {
            let evidence = fields["evidence"].as_str();
            if evidence.map_or(INFERRED_BY_DEFAULT.contains(&file), |evidence| evidence == "inferred") {
                let type_name = fields["type"].as_str().unwrap_or("any type").to_owned();
                rows.push(Row { file: file.to_owned(), section: section.clone(), type_name, fields });
            }
        }
    }
    rows
}

/// A section lists types or rows, or maps types to their paths or rows.
fn entries(section: Json) -> Vec<Json> {
    let mut entries = Vec::new();
    match section {
        Json::Array(rows) => {
            entries.extend(rows.into_iter().map(|row| if row.is_string() { json!({"type": row}) } else { row }));
        }
        Json::Object(types) => {
            for (name, content) in types {
                let mut row = if content.is_object() { content } else { json!({"paths": content}) };
                row["type"] = name.into();
                entries.push(row);
            }
        }
        _ => {}
    }
    entries
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_row_formats_are_read_and_seen_rows_are_skipped() {
        let document = json!({
            "a": ["T::One", {"type": "T::Two", "property": "p", "evidence": "inferred"}, {"type": "T", "evidence": "seen"}],
            "b": {"T::Three": ["x", "y"]},
        });
        let names = |file| parse(file, document.clone()).iter().map(Row::to_string).collect::<Vec<_>>();
        assert_eq!(
            names("writes"),
            ["writes.yaml, a, T::One", "writes.yaml, a, T::Two p", "writes.yaml, b, T::Three x y"]
        );
        assert_eq!(names("other"), ["other.yaml, a, T::Two p"]);
        let by_type = parse("names", json!({"T::Four": {"pattern": "a", "evidence": "inferred"}}));
        assert_eq!((by_type[0].section.as_str(), by_type[0].type_name.as_str()), ("names", "T::Four"));
    }
}
