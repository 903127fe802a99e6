//! Stores the withheld values of an import as secret config, through the Pulumi CLI.
//!
//! The engine reads a stack's config and takes its lock only after the converter has responded, so nothing conflicts.

use std::path::Path;

use serde_json::Value as Json;

use crate::diagnostic::{Diagnostic, Diagnostics, warning};
use crate::withheld::Values;
use crate::{commands, document, load, pulumi_cli};

/// The start of the command that a conversion prints. The CLI does not pass a converter its own `--stack`.
pub(crate) const IMPORT_COMMAND: &str =
    "pulumi import --stack STACK --from cloudformation --generate-code=false -- --config-stack STACK";

/// The CLI removes one line ending from its input. `--raw`, which prevents that, is missing in older versions.
const LINE_ENDING: &str = if cfg!(windows) { "\r\n" } else { "\n" };

/// Runs the CLI with arguments and an input.
type Run<'a> = dyn FnMut(&[&str], Option<&[u8]>) -> Result<Vec<u8>, String> + 'a;

/// Shows a line to the user at once, whereas diagnostics appear at the end.
type Announce<'a> = dyn Fn(String) + 'a;

/// Sets the keys that `stack` lacks. Every failure is a warning.
pub(crate) fn store(stack: Option<&str>, values: &Values, announce: &Announce<'_>, diagnostics: &mut Diagnostics) {
    if values.is_empty() {
        return;
    }
    let Some(stack) = stack else {
        let message =
            format!("the program needs secret config that the import has not stored: {}", list(values.keys()));
        let help = format!(
            "import again with `--config-stack STACK` after `--`, or run `{}` for each key that is not set",
            commands::set_config("<KEY>", true)
        );
        diagnostics.report(warning(None, message, help));
        return;
    };
    // The user's own directory, because the paths of a backend and of a passphrase file can be relative to it.
    let mut run = |arguments: &[&str], input: Option<&[u8]>| {
        pulumi_cli::run(Path::new("."), arguments, input, pulumi_cli::DEFAULT_TIMEOUT)
    };
    let Some(project) = project_name() else {
        diagnostics.report(not_stored(stack, values.keys(), "failed to read the project's name from Pulumi.yaml"));
        return;
    };
    store_with(&mut run, &project, stack, values, announce, diagnostics);
}

fn project_name() -> Option<String> {
    let text = ["Pulumi.json", "Pulumi.yaml", "Pulumi.yml"].into_iter().find_map(load::text_in_project)?;
    let root = document::read("Pulumi.yaml", text.as_bytes(), &mut Diagnostics::default()).ok()?;
    Some(root.get("name")?.text().ok()?.to_owned())
}

fn store_with(
    run: &mut Run<'_>,
    project: &str,
    stack: &str,
    values: &Values,
    announce: &Announce<'_>,
    diagnostics: &mut Diagnostics,
) {
    let option = format!("--stack={stack}");
    let existing = match require_project(project, stack).and_then(|()| read(run, &option)) {
        Ok(existing) => existing,
        Err(cause) => {
            diagnostics.report(not_stored(stack, values.keys(), &cause));
            return;
        }
    };

    let mut missing = Vec::new();
    for (key, value) in values {
        match existing.get(format!("{project}:{key}")) {
            None => missing.push((key, value)),
            Some(entry) if is_same(entry, value) => {}
            Some(_) => {
                let message =
                    format!("`{key}` in the config of the stack {stack} differs from AWS, and is not overwritten");
                let help = format!(
                    "`pulumi up` would write the configured value to AWS; to store AWS's value instead, run `pulumi config \
                     rm {option} {key}` and import again"
                );
                diagnostics.report(warning(None, message, help));
            }
        }
    }

    if !missing.is_empty() {
        announce(format!(
            "Secret config keys to store in the stack {stack}, with one run of `pulumi` each: {}",
            missing.len()
        ));
    }
    // `set-all` takes its values only as arguments, which other users of the machine can read.
    for (count, (key, value)) in missing.iter().enumerate() {
        let input = format!("{value}{LINE_ENDING}");
        if let Err(cause) = run(&["config", "set", "--secret", &option, key], Some(input.as_bytes())) {
            // The others would fail too, perhaps each after the timeout.
            diagnostics.report(not_stored(stack, missing[count..].iter().map(|(key, _)| *key), &cause));
            return;
        }
    }
}

/// The CLI would encrypt for the other project's stack, and write the result into this project's file.
fn require_project(project: &str, stack: &str) -> Result<(), String> {
    match Vec::from_iter(stack.split('/'))[..] {
        [_, other, _] if other != project => Err(format!("it is not a stack of the project {project}")),
        _ => Ok(()),
    }
}

/// Returns the config by qualified key, including what the project file and the stack's environments set.
fn read(run: &mut Run<'_>, option: &str) -> Result<Json, String> {
    let output = run(&["config", "--json", "--show-secrets", option], None)?;
    let config = serde_json::from_slice(&output).ok().filter(Json::is_object);
    config.ok_or_else(|| "expected a JSON object from `pulumi config`".to_owned())
}

/// A list can be stored as an object.
fn is_same(entry: &Json, value: &str) -> bool {
    entry["value"] == value
        || entry.get("objectValue").is_some_and(|it| value.parse::<Json>().is_ok_and(|own| own == *it))
}

fn not_stored<'a>(stack: &str, keys: impl Iterator<Item = &'a String>, cause: &str) -> Diagnostic {
    let message = format!("failed to store {} in the config of the stack {stack}: {cause}", list(keys));
    let command = commands::set_config("<KEY>", true);
    warning(None, message, format!("fix that and import again, or run `{command}` for each key"))
}

fn list<'a>(keys: impl Iterator<Item = &'a String>) -> String {
    Vec::from_iter(keys.map(|key| format!("`{key}`"))).join(", ")
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use serde_json::json;

    use super::*;

    /// Stores `a`, `b` and `c`. Returns the announcements and the calls, each with its input, and the warnings.
    /// Setting `failing` fails.
    fn calls(stack: &str, existing: &Result<String, String>, failing: &str) -> (Vec<String>, String) {
        let calls = RefCell::new(Vec::new());
        let mut run = |arguments: &[&str], input: Option<&[u8]>| {
            let Some(input) = input else { return existing.clone().map(String::into_bytes) };
            let input = std::str::from_utf8(input).unwrap().strip_suffix(LINE_ENDING).unwrap();
            calls.borrow_mut().push(format!("{} < {input}", arguments.join(" ")));
            if arguments.contains(&failing) { Err("denied".to_owned()) } else { Ok(Vec::new()) }
        };
        let values = [("a", "summer\n"), ("b", r#"["winter"]"#), ("c", "spring")];
        let values = values.map(|(key, value)| (key.to_owned(), value.to_owned()));
        let mut diagnostics = Diagnostics::default();
        store_with(&mut run, "shop", stack, &values.into(), &|line| calls.borrow_mut().push(line), &mut diagnostics);
        assert!(!diagnostics.has_errors());
        let warnings: String = diagnostics.into_sorted().iter().map(|it| format!("{}; ", it.message)).collect();
        assert!(!["summer", "winter", "spring"].iter().any(|it| warnings.contains(it)), "{warnings}");
        (calls.take(), warnings)
    }

    #[test]
    fn only_missing_keys_are_set_and_a_different_value_is_reported() {
        let existing = json!({
            "other:a": {"value": "x"},
            "shop:b": {"value": "[ \"winter\" ]", "objectValue": ["winter"]},
            "shop:c": {"value": "autumn"},
        });
        let (calls, warnings) = calls("dev", &Ok(existing.to_string()), "");
        let count = "Secret config keys to store in the stack dev, with one run of `pulumi` each: 1";
        assert_eq!(calls, [count, "config set --secret --stack=dev a < summer\n"]);
        assert_eq!(warnings, "`c` in the config of the stack dev differs from AWS, and is not overwritten; ");
    }

    #[test]
    fn repeated_import_announces_and_sets_nothing() {
        let existing = json!({"shop:a": {"value": "summer\n"}, "shop:b": {"value": "[\"winter\"]"}, "shop:c": {"value": "spring"}});
        assert_eq!(calls("dev", &Ok(existing.to_string()), ""), (Vec::new(), String::new()));
    }

    #[test]
    fn failure_names_the_keys_that_are_not_stored() {
        let (calls, warnings) = calls("org/shop/dev", &Ok("{}".to_owned()), "b");
        assert!(calls.len() == 3 && calls[0].ends_with(": 3"), "{calls:?}");
        assert_eq!(warnings, "failed to store `b`, `c` in the config of the stack org/shop/dev: denied; ");
    }

    #[test]
    fn nothing_is_set_if_the_config_is_unknown_or_the_stack_is_foreign() {
        for (stack, existing, cause) in [
            ("dev", Err("passphrase must be set".to_owned()), "passphrase must be set"),
            ("dev", Ok("\"summer\"".to_owned()), "expected a JSON object"),
            ("org/bank/dev", Ok("{}".to_owned()), "not a stack of the project shop"),
        ] {
            let (calls, warnings) = calls(stack, &existing, "");
            assert!(calls.is_empty() && warnings.contains("`a`, `b`, `c`") && warnings.contains(cause), "{warnings}");
        }
    }
}
