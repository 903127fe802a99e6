//! Checks that only the provider's module `commands` formats a command that acts on a stack or in a region.

use crate::checks::literals;
use crate::harness::binaries::repository;

/// The commands of the Pulumi CLI that act on the selected stack.
const STACK_COMMANDS: [&str; 9] =
    ["cancel", "config", "destroy", "import", "preview", "refresh", "stack", "state", "up"];

/// Prose may name a command in backticks, but not with a value or a placeholder for one.
fn assembles_command(literal: &str) -> bool {
    let has_value = |command: &str| {
        let is_placeholder = |word: &str| word.starts_with(char::is_uppercase);
        command.contains(['{', '<', '\'']) || command.split(' ').any(is_placeholder)
    };
    let is_assembled = |(start, program): (usize, &str)| {
        let command = literal[start + program.len()..].split(['`', '\n']).next().unwrap_or_default();
        let is_known = command.split(' ').next().is_some_and(|name| STACK_COMMANDS.contains(&name));
        match literal[..start].ends_with('`') {
            true => is_known && has_value(command),
            false => is_known || command.starts_with('{'),
        }
    };
    literal.contains("aws cloudcontrol ") || literal.match_indices("pulumi ").any(is_assembled)
}

#[test]
fn no_message_assembles_a_command() {
    let own = literals::below(&repository().join("crates/lifecycle/src/diagnostics/commands")).unwrap();
    assert!(own.iter().any(|literal| assembles_command(literal)));

    let mut others = literals::of_provider().unwrap();
    for literal in &own {
        others.remove(others.iter().position(|other| other == literal).unwrap());
    }
    others.retain(|literal| assembles_command(literal));
    assert!(others.is_empty(), "format these with crates/lifecycle/src/diagnostics/commands/mod.rs: {others:#?}");
}

#[test]
fn command_is_told_from_its_mention() {
    for (literal, expected) in [
        ("pulumi up --replace {}", true),
        ("first run:\n    pulumi state delete --all", true),
        ("pulumi {command} --yes", true),
        ("run `pulumi destroy --target {urn}`", true),
        ("run `pulumi config set aws-native:region REGION`", true),
        ("check it with `aws cloudcontrol list-resource-requests`", true),
        ("run `pulumi refresh` for {id}, then `pulumi up --refresh`", false),
        ("`pulumi {name}` failed", false),
        ("pulumi package add aws-native@VERSION --", false),
    ] {
        assert_eq!(assembles_command(literal), expected, "{literal}");
    }
}
