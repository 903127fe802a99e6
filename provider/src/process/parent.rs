//! The command of the Pulumi CLI that started this plugin.
//!
//! The protocol cannot tell a destroy from an `up` that only deletes, but the CLI starts each plugin as its direct
//! child. Its arguments can hold a secret, as in `--config`, so nothing keeps or logs them.

use std::ffi::OsString;

use value::Urn;

/// The CLI's global flags that take no value. Any other flag before the command takes one.
const SWITCHES: [&str; 8] = [
    "--disable-integrity-checking",
    "--emoji",
    "-e",
    "--fully-qualify-stack-names",
    "-Q",
    "--logflow",
    "--logtostderr",
    "--non-interactive",
];

/// What the plugin can learn about its parent. Each function is called only if a decision depends on it.
#[derive(Clone, Copy)]
pub struct Parent {
    /// Its command.
    pub command: fn() -> Command,
    /// Whether a flag forces the replacement of this resource, whose calls are then those of a new one.
    pub replaces: fn(&Urn) -> bool,
}

impl Parent {
    /// Reads the arguments of this process's parent.
    pub const CLI: Self = Self {
        command: || Command::parse(&parent_arguments().unwrap_or_default()),
        replaces: |urn| replaces(&parent_arguments().unwrap_or_default(), urn),
    };
    /// Leaves every decision to the calls.
    pub const UNKNOWN: Self = Self { command: || Command::Other, replaces: |_| false };
}

/// The commands that change a decision.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Command {
    /// It deploys the program.
    Up,
    /// It changes nothing.
    Preview,
    /// Any other command, and a parent that is not the CLI or cannot be read.
    Other,
}

impl Command {
    /// Finds the command as the CLI does. The first argument is the program.
    fn parse(arguments: &[OsString]) -> Self {
        let mut arguments = arguments.iter().skip(1).map(|argument| argument.to_string_lossy());
        while let Some(argument) = arguments.next() {
            match &*argument {
                "up" | "update" | "watch" => return Self::Up,
                "preview" | "pre" => return Self::Preview,
                flag if flag.starts_with('-') => {
                    let has_value = flag.contains('=') || (!flag.starts_with("--") && flag.len() > 2);
                    if !has_value && !SWITCHES.contains(&flag) {
                        arguments.next();
                    }
                }
                _ => break,
            }
        }
        Self::Other
    }
}

/// A URN with a wildcard does not count, because it may also match a new resource.
fn replaces(arguments: &[OsString], urn: &Urn) -> bool {
    ["--replace", "--target-replace"].into_iter().any(|flag| {
        let joined = format!("{flag}={}", urn.as_str());
        arguments.iter().any(|it| *it == *joined) || arguments.windows(2).any(|pair| pair == [flag, urn.as_str()])
    })
}

#[cfg(target_os = "linux")]
fn parent_arguments() -> Option<Vec<OsString>> {
    use std::os::unix::ffi::OsStringExt as _;

    let line = std::fs::read(format!("/proc/{}/cmdline", std::os::unix::process::parent_id())).ok()?;
    Some(line.split(|byte| *byte == 0).map(|argument| OsString::from_vec(argument.to_vec())).collect())
}

#[cfg(not(target_os = "linux"))]
fn parent_arguments() -> Option<Vec<OsString>> {
    use sysinfo::{ProcessRefreshKind, ProcessesToUpdate, System, UpdateKind};

    let mut system = System::new().ok()?;
    let mut read = |pid| {
        let fields = ProcessRefreshKind::nothing().with_cmd(UpdateKind::Always);
        system.refresh_processes_specifics(ProcessesToUpdate::Some(&[pid]), false, fields);
        system.process(pid).map(|process| (process.parent(), process.cmd().to_vec()))
    };
    let (parent, _) = read(sysinfo::get_current_pid().ok()?)?;
    read(parent?).map(|(_, arguments)| arguments)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn command_is_the_first_argument_that_is_neither_a_flag_nor_its_value() {
        for (line, expected) in [
            ("pulumi up --yes", Command::Up),
            ("pulumi update", Command::Up),
            ("pulumi up -m destroy", Command::Up),
            ("pulumi --non-interactive up --exec-kind auto.local", Command::Up),
            ("pulumi -e -Q --logflow --logtostderr --disable-integrity-checking up", Command::Up),
            ("pulumi -C destroy --color never -v3 --cwd=down up", Command::Up),
            ("pulumi --stack preview up", Command::Up),
            ("pulumi -C up pre", Command::Preview),
            ("pulumi preview --json", Command::Preview),
            ("pulumi destroy -m up", Command::Other),
            ("pulumi -C up destroy --stack up", Command::Other),
            ("pulumi --stack up --non-interactive down", Command::Other),
            ("pulumi -Cinfra destroy up", Command::Other),
            ("pulumi -- up", Command::Other),
            ("/bin/sh wrapper.sh up", Command::Other),
            ("up", Command::Other),
            ("", Command::Other),
        ] {
            assert_eq!(Command::parse(&Vec::from_iter(line.split(' ').map(OsString::from))), expected, "{line}");
        }
    }

    #[test]
    fn only_a_flag_that_names_the_resource_forces_its_replacement() {
        let urn = Urn::new("dev", "shop", None, "aws-native:sqs:Queue", "orders").unwrap();
        for (flags, expected) in [
            ("--replace URN", true),
            ("--replace=URN", true),
            ("--replace other --target-replace URN", true),
            ("--target URN --replace other", false),
            ("--replace URN-2", false),
        ] {
            let line = format!("pulumi up {}", flags.replace("URN", urn.as_str()));
            assert_eq!(replaces(&Vec::from_iter(line.split(' ').map(OsString::from)), &urn), expected, "{line}");
        }
    }

    #[test]
    fn parent_can_be_read() {
        assert!(parent_arguments().is_some_and(|arguments| !arguments[0].is_empty()));
    }
}
