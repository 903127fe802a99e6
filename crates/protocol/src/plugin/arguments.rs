//! Parses a plugin's command line: `NAME [flags] [engine-address]`.
//!
//! The engine forwards Go logging flags, so the syntax is Go's: one or two dashes, with the value after `=` or in the
//! next argument.

use std::fmt::Write as _;

/// Parsed command-line arguments.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Arguments {
    /// `host:port` of the engine; without one, an engine will attach later.
    pub engine: Option<String>,
    /// The value of `-logtostderr` or `-alsologtostderr`. The plugins ignore it.
    pub(crate) log_to_stderr: bool,
    /// The log level (`-v`).
    pub verbosity: u8,
    /// The tracing endpoint (`-tracing`). The plugins ignore it.
    pub(crate) tracing: Option<String>,
}

/// An error parsing the command line.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum ArgumentError {
    /// Help was requested.
    #[error("usage requested")]
    Help,
    /// The flag does not exist.
    #[error("flag provided but not defined: -{0}")]
    UnknownFlag(String),
    /// The flag needs a value.
    #[error("flag needs an argument: -{0}")]
    MissingValue(String),
    /// The flag cannot have this value.
    #[error("invalid value {value:?} for flag -{flag}: expected {expected}")]
    InvalidValue {
        /// The flag.
        flag: String,
        /// The actual value.
        value: String,
        /// The expected type.
        expected: &'static str,
    },
    /// More than one address.
    #[error("expected at most one argument, the address of the engine; found {0}")]
    TooManyArguments(usize),
}

impl ArgumentError {
    /// The exit status of the process: 2 for a wrong flag, as with Go's `flag` package.
    pub(crate) fn exit_status(&self) -> u8 {
        match self {
            Self::Help => 0,
            Self::UnknownFlag(_) | Self::MissingValue(_) | Self::InvalidValue { .. } => 2,
            Self::TooManyArguments(_) => 1,
        }
    }

    /// Whether to print the usage text with this error.
    pub(crate) fn shows_usage(&self) -> bool {
        !matches!(self, Self::TooManyArguments(_))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum FlagType {
    /// Takes a value only after `=`. The flag alone means true.
    Bool,
    Int,
    String,
}

/// The name, type and help of every flag.
const FLAGS: [(&str, FlagType, &str); 10] = [
    ("alsologtostderr", FlagType::Bool, "accepted and ignored"),
    ("log_backtrace_at", FlagType::String, "accepted and ignored"),
    ("log_dir", FlagType::String, "accepted and ignored"),
    ("log_link", FlagType::String, "accepted and ignored"),
    ("logbuflevel", FlagType::Int, "accepted and ignored"),
    ("logtostderr", FlagType::Bool, "accepted and ignored"),
    ("stderrthreshold", FlagType::String, "accepted and ignored"),
    ("tracing", FlagType::String, "accepted and ignored"),
    ("v", FlagType::Int, "log level"),
    ("vmodule", FlagType::String, "accepted and ignored"),
];

impl Arguments {
    /// Reads the arguments after the name of the program.
    ///
    /// # Errors
    ///
    /// Any [`ArgumentError`].
    pub(crate) fn parse(arguments: impl IntoIterator<Item = String>) -> Result<Self, ArgumentError> {
        let mut parsed = Self::default();
        let mut addresses = Vec::new();
        let mut arguments = arguments.into_iter();
        while let Some(argument) = arguments.next() {
            let flag = argument.strip_prefix("--").or_else(|| argument.strip_prefix('-'));
            match flag {
                None => addresses.push(argument),
                // A lone dash is a positional argument.
                Some("") if argument == "-" => addresses.push(argument),
                Some("") => addresses.extend(arguments.by_ref()),
                Some(flag) => parsed.read_flag(flag, &mut arguments)?,
            }
        }
        match addresses.len() {
            0 | 1 => parsed.engine = addresses.pop(),
            count => return Err(ArgumentError::TooManyArguments(count)),
        }
        Ok(parsed)
    }

    fn read_flag(&mut self, text: &str, rest: &mut impl Iterator<Item = String>) -> Result<(), ArgumentError> {
        let (name, value) = match text.split_once('=') {
            None => (text, None),
            Some((name, value)) => (name, Some(value.to_owned())),
        };
        if matches!(name, "h" | "help") {
            return Err(ArgumentError::Help);
        }
        let flag_type = FLAGS.iter().find(|(flag, ..)| *flag == name).map(|(_, flag_type, _)| *flag_type);
        let value = match flag_type.ok_or_else(|| ArgumentError::UnknownFlag(name.to_owned()))? {
            FlagType::Bool => value.unwrap_or_else(|| "true".to_owned()),
            FlagType::Int | FlagType::String => {
                value.or_else(|| rest.next()).ok_or_else(|| ArgumentError::MissingValue(name.to_owned()))?
            }
        };
        match name {
            "logtostderr" | "alsologtostderr" => self.log_to_stderr = parse_bool(name, value)?,
            "v" => self.verbosity = u8::try_from(parse_number(name, value)?.clamp(0, 255)).unwrap_or(u8::MAX),
            "logbuflevel" => drop(parse_number(name, value)?),
            "tracing" => self.tracing = Some(value).filter(|endpoint| !endpoint.is_empty()),
            _ => {}
        }
        Ok(())
    }
}

fn parse_bool(flag: &str, value: String) -> Result<bool, ArgumentError> {
    match value.as_str() {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Ok(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Ok(false),
        _ => Err(ArgumentError::InvalidValue { flag: flag.to_owned(), value, expected: "true or false" }),
    }
}

fn parse_number(flag: &str, value: String) -> Result<i64, ArgumentError> {
    value.parse().map_err(|_| ArgumentError::InvalidValue { flag: flag.to_owned(), value, expected: "an integer" })
}

/// The usage text of the plugin `program`.
pub(super) fn usage(program: &str) -> String {
    let mut text = format!("Usage: {program} [flags] [engine-address]\n");
    for (name, flag_type, help) in FLAGS {
        let value = match flag_type {
            FlagType::Bool => "",
            FlagType::Int => " int",
            FlagType::String => " string",
        };
        let _ = writeln!(text, "  -{name}{value}\n    \t{help}");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_valid_arguments() {
        let with = |change: fn(&mut Arguments)| {
            let mut arguments = Arguments::default();
            change(&mut arguments);
            arguments
        };
        check("", Ok(Arguments::default()));
        check("127.0.0.1:5", Ok(with(|a| a.engine = Some("127.0.0.1:5".into()))));
        check("-logtostderr", Ok(with(|a| a.log_to_stderr = true)));
        check("--logtostderr=false", Ok(Arguments::default()));
        // A boolean flag does not consume the next argument.
        let logging = with(|a| (a.log_to_stderr, a.engine) = (true, Some("h:1".into())));
        check("-alsologtostderr h:1", Ok(logging));
        check("-v=9", Ok(with(|a| a.verbosity = 9)));
        check("--v 9", Ok(with(|a| a.verbosity = 9)));
        check("-v -1", Ok(Arguments::default()));
        check("-v 1000", Ok(with(|a| a.verbosity = 255)));
        check("--tracing http://x/y?a=b", Ok(with(|a| a.tracing = Some("http://x/y?a=b".into()))));
        check("-tracing=", Ok(Arguments::default()));
        check(
            "-stderrthreshold 2 --log_dir=/tmp -vmodule a=1 -log_backtrace_at f:1 -logbuflevel=-1 -log_link x",
            Ok(Arguments::default()),
        );
        check("-- -v", Ok(with(|a| a.engine = Some("-v".into()))));
        check("h:1 -v=3", Ok(with(|a| (a.engine, a.verbosity) = (Some("h:1".into()), 3))));
    }

    #[test]
    fn rejects_invalid_arguments() {
        check("-wat", Err((2, "flag provided but not defined: -wat")));
        check("--wat=1", Err((2, "flag provided but not defined: -wat")));
        check("---v=1", Err((2, "flag provided but not defined: --v")));
        check("-v", Err((2, "flag needs an argument: -v")));
        check("-v=x", Err((2, "invalid value \"x\" for flag -v: expected an integer")));
        check("-logtostderr=maybe", Err((2, "invalid value \"maybe\" for flag -logtostderr: expected true or false")));
        check("a:1 b:2", Err((1, "expected at most one argument, the address of the engine; found 2")));
        check("-help", Err((0, "usage requested")));
    }

    #[track_caller]
    fn check(line: &str, expected: Result<Arguments, (u8, &str)>) {
        let parsed = Arguments::parse(line.split_whitespace().map(str::to_owned));
        let expected = expected.map_err(|(status, text)| (status, text.to_owned()));
        assert_eq!(parsed.map_err(|error| (error.exit_status(), error.to_string())), expected, "{line}");
    }

    #[test]
    fn usage_lists_every_flag() {
        let usage = usage("plugin");
        for (name, ..) in FLAGS {
            assert!(usage.contains(&format!("  -{name}")), "{usage}");
        }
    }
}
