//! Finds and parses the files of a Pulumi project as the engine does.

use std::path::{Path, PathBuf};
use std::{fs, io};

use serde::de::DeserializeOwned;
use serde_json::error::Category;
use serde_saphyr::Error as YamlError;

/// In the engine's order.
pub(crate) const EXTENSIONS: [&str; 3] = ["json", "yaml", "yml"];

const WRONG_TYPE: &str = "a value has the wrong type";

/// Why a file cannot be read. It quotes nothing of the file, which may contain secrets.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ReadError {
    #[error("failed to read {0}: {1}")]
    Io(PathBuf, io::Error),
    #[error("{path}:{line}:{column}: {reason}; correct the file there, or quote the value")]
    Invalid { path: PathBuf, line: u64, column: u64, reason: String },
}

/// Returns the file with this stem in `start` or the closest directory above it.
pub(crate) fn nearest(start: &Path, stem: &str) -> Option<PathBuf> {
    let paths = start.ancestors().flat_map(|directory| EXTENSIONS.map(|it| directory.join(format!("{stem}.{it}"))));
    paths.into_iter().find(|path| path.is_file())
}

/// Reads a file in UTF-8, or in the encoding of its byte order mark.
pub(crate) fn read<T: DeserializeOwned + Default>(path: &Path) -> Result<T, ReadError> {
    let bytes = fs::read(path).map_err(|error| ReadError::Io(path.to_owned(), error))?;
    let (text, ..) = encoding_rs::UTF_8.decode(&bytes);
    let invalid = |line, column, reason| ReadError::Invalid { path: path.to_owned(), line, column, reason };
    if path.extension().is_some_and(|extension| extension == "json") {
        return serde_json::from_str(&text).map_err(|error| {
            let reason = if error.classify() == Category::Data { WRONG_TYPE } else { "it is not valid JSON" };
            invalid(error.line() as u64, error.column() as u64, reason.to_owned())
        });
    }
    parse_yaml(&text).map_err(|error| {
        let (line, column) = error.location().map_or((1, 1), |location| (location.line(), location.column()));
        invalid(line, column, reason(&error))
    })
}

/// Parses the first document, because the engine ignores the others.
pub(crate) fn parse_yaml<T: DeserializeOwned + Default>(text: &str) -> Result<T, YamlError> {
    // The limit on expanded nodes still applies.
    let budget = serde_saphyr::budget! { enforce_alias_anchor_ratio: false };
    let options = serde_saphyr::options! { with_snippet: false, strict_booleans: true, budget: budget };
    let mut source = text.as_bytes();
    let first = serde_saphyr::read_with_options(&mut source, options).next();
    first.unwrap_or_else(|| Ok(T::default()))
}

fn reason(error: &YamlError) -> String {
    match error.original_error() {
        // A syntax error quotes at most one character, at its end.
        YamlError::ExternalMessage { msg, .. } => msg.split(": `").next().unwrap_or_default().to_owned(),
        YamlError::Budget { .. } | YamlError::AliasReplayLimitExceeded { .. } => {
            "the file is too large or too deeply nested, with its aliases expanded".to_owned()
        }
        YamlError::DuplicateMappingKey { .. } => "a key is repeated".to_owned(),
        YamlError::UnknownAnchor { .. } => "an alias has no anchor".to_owned(),
        YamlError::SerdeMissingField { field, .. } => format!("the key `{field}` is missing"),
        _ => WRONG_TYPE.to_owned(),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde::Deserialize;

    use super::*;

    #[derive(Debug, Default, Deserialize)]
    struct Project {
        name: String,
        #[serde(rename = "port")]
        _port: Option<u16>,
    }

    fn name(file: &str, bytes: impl AsRef<[u8]>) -> Result<String, String> {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join(file), bytes).unwrap();
        let path = nearest(&folder.path().join("src"), "Pulumi").unwrap();
        read::<Project>(&path).map(|project| project.name).map_err(|error| error.to_string())
    }

    #[test]
    fn file_that_the_engine_runs_is_read() {
        let utf16 = |text: &str, bytes: fn(u16) -> [u8; 2]| Vec::from_iter(text.encode_utf16().flat_map(bytes));
        let aliases = format!("name: café\na: &a x\nb: [{}]\n", "*a, ".repeat(1000));
        for bytes in [
            utf16("\u{feff}name: café\r\n", u16::to_le_bytes),
            utf16("\u{feff}name: café\n", u16::to_be_bytes),
            "\u{feff}name: café\n---\n".into(),
            "---\nname: café\n...\n---\nname: other\n".into(),
            aliases.into(),
        ] {
            assert_eq!(name("Pulumi.yaml", &bytes).as_deref(), Ok("café"), "{bytes:?}");
        }
        assert_eq!(name("Pulumi.json", "\u{feff}{\"name\": \"café\"}").as_deref(), Ok("café"));
    }

    #[test]
    fn error_has_the_place_and_the_cause_but_no_value() {
        let level = |it: usize| format!("a{it}: &a{it} [{}]\n", format!("*a{}, ", it - 1).repeat(10));
        let expanding = format!("name: a\na0: &a0 hunter2\n{}", String::from_iter((1..12).map(level)));
        for (file, source, expected) in [
            ("Pulumi.yaml", "name: a\nrun: [hunter2, -]\n", "Pulumi.yaml:2:16: plain scalar cannot start with '-'"),
            ("Pulumi.yaml", "name: a\nb: \"hunter2\\'s\"\n", "unknown escape character"),
            ("Pulumi.yaml", "name: a\nb: \"hunter2\"# note\n", "comments must be separated"),
            ("Pulumi.yaml", "name: a\nport: hunter2\n", "Pulumi.yaml:2:7: a value has the wrong type"),
            ("Pulumi.yaml", "name: a\nhunter2: 1\nhunter2: 2\n", "a key is repeated"),
            ("Pulumi.yml", "name: *hunter2\n", "an alias has no anchor"),
            ("Pulumi.yaml", "port: 1\n", "the key `name` is missing"),
            ("Pulumi.yaml", &expanding, "too large"),
            (
                "Pulumi.json",
                "{\"name\": \"a\",\n\"port\": \"hunter2\"}",
                "Pulumi.json:2:17: a value has the wrong type",
            ),
            ("Pulumi.json", "{\"name\": hunter2}", "it is not valid JSON"),
        ] {
            let error = name(file, source).unwrap_err();
            assert!(error.contains(expected) && !error.contains("hunter2"), "{error}");
        }
    }
}
