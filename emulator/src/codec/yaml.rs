//! Parses YAML with positions in errors.

use serde::de::DeserializeOwned;
use serde_saphyr::UserMessageFormatter;

/// A syntax or structure error.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{file}:{line}:{column}: {message}")]
pub(crate) struct YamlError {
    pub(crate) file: String,
    /// 1-based.
    pub(crate) line: u64,
    /// 1-based, in characters.
    pub(crate) column: u64,
    pub(crate) message: String,
}

/// Parses a document. Only `true` and `false` are booleans, and duplicate keys are errors.
pub(crate) fn read<T: DeserializeOwned>(file: &str, text: &str) -> Result<T, YamlError> {
    let options = serde_saphyr::options! { with_snippet: false, strict_booleans: true, coerce_quoted_scalars: true };
    serde_saphyr::from_str_with_options(text, options).map_err(|error| {
        let (line, column) = error.location().map_or((1, 1), |location| (location.line(), location.column()));
        // The default message includes advice meant for users of the parser's API.
        let message = error.render_with_formatter(&UserMessageFormatter);
        let message = message.strip_suffix(&format!(" at line {line}, column {column}")).unwrap_or(&message);
        let message = match message.strip_prefix("invalid ") {
            Some(name @ ("u16" | "u32" | "u64" | "usize" | "f64")) => {
                format!("expected {}", super::typed::json_term(name))
            }
            _ => message.to_owned(),
        };
        YamlError { file: file.to_owned(), line, column, message }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quoted_numbers_and_booleans_are_accepted() {
        assert_eq!(read::<(u16, bool)>("profile.yaml", "['4', \"true\"]").unwrap(), (4, true));
    }
}
