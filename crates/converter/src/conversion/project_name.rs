//! Names of Pulumi projects.

use std::path::Path;

const MAX_LENGTH: usize = 100;
const DEFAULT: &str = "stack";
const SUFFIXES: [&str; 5] = [".json", ".yaml", ".yml", ".template", ".cfn"];

/// Accepts a name that the user chose.
pub(super) fn parse(name: &str) -> Result<String, String> {
    if !(1..=MAX_LENGTH).contains(&name.len()) || !name.chars().all(|it| it == '.' || is_plain(it)) {
        return Err(format!("expected 1 to {MAX_LENGTH} letters, digits, hyphens, underscores or periods"));
    }
    if is_reserved(name) {
        return Err("Pulumi reserves this name".to_owned());
    }
    Ok(name.to_owned())
}

/// Names a project after its template, or after the directory of a file such as `template.yaml`.
pub(super) fn of_file(path: &Path) -> String {
    let file_name = path.file_name().unwrap_or_default().to_string_lossy();
    let stem = SUFFIXES.iter().fold(&*file_name, |name, suffix| name.strip_suffix(suffix).unwrap_or(name));
    match path.parent().and_then(Path::file_name) {
        Some(directory) if stem == "template" => sanitize(&directory.to_string_lossy()),
        _ => sanitize(stem),
    }
}

/// Names a project after a stack, given by name or as `arn:…:stack/NAME/ID`.
pub(super) fn of_stack(stack: &str) -> String {
    sanitize(crate::template::stack_name(stack))
}

/// Returns the name of the project in a directory, so that its stacks stay with it, or else names one after the directory.
pub(super) fn of_directory(directory: &Path) -> String {
    let settings = crate::load::text_in(directory, "Pulumi.yaml").unwrap_or_default();
    let mut values = settings.lines().filter_map(|line| line.strip_prefix("name:"));
    let existing = values.next().and_then(|value| value.split_whitespace().next());
    existing.and_then(|name| parse(name.trim_matches(['"', '\''])).ok()).unwrap_or_else(|| {
        let path = std::path::absolute(directory).unwrap_or_default();
        sanitize(&path.file_name().unwrap_or_default().to_string_lossy())
    })
}

/// Also replaces periods, which some generators put into package and namespace names.
fn sanitize(name: &str) -> String {
    let words: Vec<_> = name.split(|it| !is_plain(it)).filter(|word| !word.is_empty()).collect();
    let mut name = words.join("-");
    if name.is_empty() {
        return DEFAULT.to_owned();
    }
    if is_reserved(&name) || !name.starts_with(|it: char| it.is_ascii_alphabetic()) {
        name = format!("{DEFAULT}-{name}");
    }
    name.truncate(MAX_LENGTH);
    name
}

fn is_plain(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '-' | '_')
}

/// `aws-native` is the provider's config namespace, which a project's own keys must not share.
fn is_reserved(name: &str) -> bool {
    name == "aws-native" || name.split('.').next().is_some_and(|first| first.eq_ignore_ascii_case("pulumi"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn derived_names_are_valid() {
        let long = "x".repeat(300);
        for (path, expected) in [
            ("infra/vpc.yaml", "vpc"),
            ("cdk.out/Shop.template.json", "Shop"),
            ("orders/template.yaml", "orders"),
            ("template.yaml", "template"),
            ("my app (v1.2).yml", "my-app-v1-2"),
            ("3-tier.json", "stack-3-tier"),
            ("Pulumi.json", "stack-Pulumi"),
            ("模板.yaml", "stack"),
            (&long, &long[..MAX_LENGTH]),
        ] {
            assert_eq!(parse(&of_file(Path::new(path))).as_deref(), Ok(expected));
        }
        assert_eq!(of_stack("shop"), "shop");
        assert_eq!(of_stack("arn:aws:cloudformation:eu-west-1:123456789012:stack/shop/1f0c"), "shop");
    }

    #[test]
    fn invalid_names_are_rejected() {
        for name in ["", "a b", "a/b", "pulumi", "Pulumi.App", &"x".repeat(101)] {
            assert!(parse(name).is_err(), "{name}");
        }
    }
}
