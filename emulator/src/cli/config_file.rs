//! Reads the `--config` file. Its entries become clap defaults, so flags and environment variables override them.

use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

use clap::{Arg, ArgAction};
use serde::de::{Error as _, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_saphyr::{Spanned, UserMessageFormatter};

/// The only flag that the file cannot set.
const CONFIG_FLAG: &str = "config";

/// The value of one entry.
#[derive(Debug)]
enum Values {
    Number,
    One(String),
    Several(Vec<String>),
}

impl<'de> Deserialize<'de> for Values {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Values, D::Error> {
        struct ValuesVisitor;
        impl<'de> Visitor<'de> for ValuesVisitor {
            type Value = Values;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a flag value or a list of flag values")
            }

            fn visit_str<E>(self, text: &str) -> Result<Values, E> {
                Ok(Values::One(text.to_owned()))
            }

            fn visit_bool<E>(self, value: bool) -> Result<Values, E> {
                Ok(Values::One(value.to_string()))
            }

            fn visit_i64<E>(self, _: i64) -> Result<Values, E> {
                Ok(Values::Number)
            }

            fn visit_u64<E>(self, _: u64) -> Result<Values, E> {
                Ok(Values::Number)
            }

            fn visit_f64<E>(self, _: f64) -> Result<Values, E> {
                Ok(Values::Number)
            }

            fn visit_seq<A: SeqAccess<'de>>(self, mut elements: A) -> Result<Values, A::Error> {
                let mut strings = Vec::new();
                while let Some(text) = elements.next_element::<String>()? {
                    strings.push(text);
                }
                Ok(Values::Several(strings))
            }

            fn visit_map<A: MapAccess<'de>>(self, _: A) -> Result<Values, A::Error> {
                Err(A::Error::custom("expected a flag value such as throttle: 30/60, not a mapping"))
            }
        }
        deserializer.deserialize_any(ValuesVisitor)
    }
}

/// Sets the file's entries as the command's defaults. Errors include file, line and column.
pub(crate) fn with_defaults(mut command: clap::Command, file: &Path) -> Result<clap::Command, String> {
    let text = std::fs::read(file)
        .and_then(emulator::decode_text)
        .map_err(|error| format!("--config {}: {error}", file.display()))?;
    for (name, values, position) in entries(&text).map_err(|problem| format!("{}:{problem}", file.display()))? {
        let invalid = |reason: &str| format!("{}:{position}: {name}: {reason}", file.display());
        let known = command.get_arguments().find(|argument| argument.get_long() == Some(&name) && name != CONFIG_FLAG);
        let argument = known.ok_or_else(|| invalid("unknown flag; see --help"))?;
        // A comma-separated flag also accepts a YAML list.
        let value_names = argument.get_value_names().unwrap_or_default();
        let has_commas = value_names.iter().any(|name| name.contains(','));
        let values = match argument.get_action() {
            ArgAction::Append => values,
            _ if has_commas => vec![values.join(",")],
            _ if values.len() > 1 => return Err(invalid("expected one value, not a list")),
            _ => values,
        };
        // clap needs static strings, and the file is read only once.
        let values: Vec<&'static str> = values.into_iter().map(|value| &*value.leak()).collect();
        validate_flag(argument, name.clone().leak(), &values).map_err(|reason| invalid(&reason))?;
        let id = argument.get_id().clone();
        command = command.mut_arg(id, |argument| argument.default_values(values));
    }
    Ok(command)
}

/// Returns the name, values and `LINE:COLUMN` of each entry.
fn entries(text: &str) -> Result<Vec<(String, Vec<String>, String)>, String> {
    let options = serde_saphyr::options! { with_snippet: false, strict_booleans: true };
    if text.lines().all(|line| line.trim().is_empty() || line.trim_start().starts_with('#')) {
        return Ok(Vec::new());
    }
    let read = serde_saphyr::from_str_with_options::<BTreeMap<String, Spanned<Values>>>(text, options);
    let entries = read.map_err(|error| {
        let (line, column) = error.location().map_or((1, 1), |location| (location.line(), location.column()));
        let message = error.render_with_formatter(&UserMessageFormatter);
        let message = message.strip_suffix(&format!(" at line {line}, column {column}")).unwrap_or(&message);
        format!("{line}:{column}: {message}")
    })?;
    let entry = |(name, spanned): (String, Spanned<Values>)| {
        let (line, column) = (spanned.referenced.line(), spanned.referenced.column());
        let values = match spanned.value {
            // Use the source text: an account ID may have leading zeros, and a large seed may lose precision.
            Values::Number => vec![source_token(text, line, column)],
            Values::One(value) => vec![value],
            Values::Several(values) => values,
        };
        (name, values, format!("{line}:{column}"))
    };
    Ok(entries.into_iter().map(entry).collect())
}

/// Returns the source token at a position.
fn source_token(text: &str, line: u64, column: u64) -> String {
    let zero_based = |position: u64| usize::try_from(position.saturating_sub(1)).unwrap_or(usize::MAX);
    let line = text.lines().nth(zero_based(line)).unwrap_or_default();
    let word: String =
        line.chars().skip(zero_based(column)).take_while(|character| !character.is_whitespace()).collect();
    word.trim_end_matches([',', '}']).to_owned()
}

/// Validates the values of one flag in isolation.
fn validate_flag(argument: &Arg, name: &'static str, values: &[&'static str]) -> Result<(), String> {
    let action = if matches!(argument.get_action(), ArgAction::Append) { ArgAction::Append } else { ArgAction::Set };
    let parser = match argument.get_action() {
        ArgAction::SetTrue => clap::value_parser!(bool),
        _ => argument.get_value_parser().clone(),
    };
    let alone = Arg::new(name).long(name).value_parser(parser).action(action);
    let command = clap::Command::new(name).no_binary_name(true).disable_help_flag(true).arg(alone);
    let given = values.iter().map(|value| format!("--{name}={value}"));
    command.try_get_matches_from(given).map(drop).map_err(|error| {
        let text = error.to_string();
        // Drop clap's usage hint, which refers to the command line.
        let reason = text.strip_prefix("error: ").unwrap_or(&text).split("\n\n").next().unwrap_or_default();
        reason.split('\n').map(str::trim).collect::<Vec<_>>().join(" ")
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    fn command() -> clap::Command {
        clap::Command::new("test")
            .arg(Arg::new("port").long("port").value_parser(clap::value_parser!(u16)).default_value("0"))
            .arg(Arg::new("json").long("json").action(ArgAction::SetTrue))
            .arg(Arg::new("schemas").long("schemas").action(ArgAction::Append))
            .arg(Arg::new("regions").long("regions").value_name("A,B"))
            .arg(Arg::new("config").long("config"))
    }

    fn read(text: &str, arguments: &[&str]) -> Result<String, String> {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("emulator.yaml");
        std::fs::write(&file, text).unwrap();
        let command = with_defaults(command(), &file)
            .map_err(|problem| problem.replace(&format!("{}/", folder.path().display()), ""))?;
        let found = command.try_get_matches_from([&["test"], arguments].concat()).unwrap();
        let schemas: Vec<&String> = found.get_many("schemas").into_iter().flatten().collect();
        Ok(format!("{} {} {schemas:?}", found.get_one::<u16>("port").unwrap(), found.get_flag("json")))
    }

    #[test]
    fn flags_override_file_entries() {
        assert_eq!(read("", &[]).unwrap(), "0 false []");
        assert_eq!(read("# nothing\n", &[]).unwrap(), "0 false []");
        assert_eq!(read("port: 80\njson: true\nschemas: [a, b]\n", &[]).unwrap(), "80 true [\"a\", \"b\"]");
        assert_eq!(read("{ port: 80, schemas: 007 } # why not\n", &[]).unwrap(), "80 false [\"007\"]");
        assert_eq!(read("port: 80\nschemas: a\n", &["--port", "81", "--schemas", "c"]).unwrap(), "81 false [\"c\"]");
    }

    #[test]
    fn values_with_commas_may_be_lists() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("emulator.yaml");
        for text in ["regions: [a, b]\n", "regions: a,b\n"] {
            std::fs::write(&file, text).unwrap();
            let found = with_defaults(command(), &file).unwrap().try_get_matches_from(["test"]).unwrap();
            assert_eq!(found.get_one::<String>("regions").map(String::as_str), Some("a,b"), "{text}");
        }
    }

    #[test]
    fn errors_include_their_position() {
        for (text, expected) in [
            ("ports: 80\n", "emulator.yaml:1:8: ports: unknown flag; see --help"),
            ("config: other.yaml\n", "emulator.yaml:1:9: config: unknown flag; see --help"),
            (
                "\nport: many\n",
                "emulator.yaml:2:7: port: invalid value 'many' for '--port <port>': invalid digit found in string",
            ),
            (
                "json: maybe\n",
                "emulator.yaml:1:7: json: invalid value 'maybe' for '--json <json>' [possible values: true, false]",
            ),
            ("port: [1, 2]\n", "emulator.yaml:1:7: port: expected one value, not a list"),
            ("port: { a: 1 }\n", "emulator.yaml:1:7: "),
            ("- port\n", "emulator.yaml:1:1: "),
            ("port: 1\nport: 2\n", "emulator.yaml:2:1: "),
        ] {
            let problem = read(text, &[]).unwrap_err();
            assert!(problem.starts_with(expected), "{text:?}: {problem}");
        }
        let missing = with_defaults(command(), Path::new("/no/such/file")).map(drop).unwrap_err();
        assert!(missing.starts_with("--config /no/such/file: "), "{missing}");
    }
}
