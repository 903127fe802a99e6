//! Replaces what `sam package` or AWS would resolve before the translator runs with marked placeholders.

use crate::diagnostic::{Diagnostic, Location, warning};
use crate::document::edit::{entries_mut, get_mut, set};
use crate::document::{Kind, Node};

/// Not a valid name of a bucket or registry, so a program that still has it cannot deploy someone else's code.
const PLACEHOLDER: &str = "TODO_UPLOAD";

/// The properties in which a local path becomes a placeholder, by SAM type. `*` is any key.
const LOCAL_PATHS: [(&str, &[&str]); 8] = [
    ("Api", &["DefinitionUri"]),
    ("Function", &["CodeUri"]),
    ("GraphQLApi", &["SchemaUri"]),
    ("GraphQLApi", &["Functions", "*", "CodeUri"]),
    ("GraphQLApi", &["Resolvers", "*", "*", "CodeUri"]),
    ("HttpApi", &["DefinitionUri"]),
    ("LayerVersion", &["ContentUri"]),
    ("StateMachine", &["DefinitionUri"]),
];

/// Returns a warning for each placeholder.
pub(super) fn replace_local(root: &mut Node) -> Vec<Diagnostic> {
    let mut warnings = Vec::new();
    if let Some(globals) = get_mut(root, "Globals") {
        for (kind, path) in LOCAL_PATHS {
            replace_path(globals, &[&[kind], path].concat(), &mut warnings);
        }
    }
    let defaults = root.get("Globals").and_then(|globals| globals.get("Function")).cloned();
    for (_, resource) in get_mut(root, "Resources").map(entries_mut).unwrap_or_default() {
        let type_name = resource.get("Type").and_then(|name| name.text().ok()).unwrap_or_default().to_owned();
        let Some(kind) = type_name.strip_prefix("AWS::Serverless::") else { continue };
        let Some(properties) = get_mut(resource, "Properties") else { continue };
        match kind {
            "Function" => add_implicit_code(properties, defaults.as_ref(), &mut warnings),
            "Application" => replace_repository_application(properties, &mut warnings),
            _ => {}
        }
        for (_, path) in LOCAL_PATHS.iter().filter(|(owner, _)| *owner == kind) {
            replace_path(properties, path, &mut warnings);
        }
    }
    warnings
}

fn replace_path(node: &mut Node, path: &[&str], warnings: &mut Vec<Diagnostic>) {
    if let [first, rest @ ..] = path {
        for (_, child) in entries_mut(node).iter_mut().filter(|(key, _)| *first == "*" || key == first) {
            replace_path(child, rest, warnings);
        }
    } else if let Kind::String(local) = &mut node.kind
        && !local.starts_with("s3://")
    {
        warnings.push(warning(
            &node.at,
            format!("`{local}` is a local path, so the program has the placeholder `{PLACEHOLDER}` as its bucket"),
            "upload it with an `aws-native:s3:BucketObject` and use that, or convert the output of `sam package`",
        ));
        // The translator parses the result as a URL.
        let key = local.trim_matches(['.', '/']).replace(['?', '#'], "-");
        *local = format!("s3://{PLACEHOLDER}/{}", if key.is_empty() { "code" } else { &key });
    }
}

/// The SAM CLI builds the image of a function that names none, and packages the template's directory as its code.
fn add_implicit_code(properties: &mut Node, defaults: Option<&Node>, warnings: &mut Vec<Diagnostic>) {
    let get = |key| properties.get(key).or_else(|| defaults?.get(key));
    let at = properties.at.clone();
    if get("PackageType").is_some_and(|it| it.text().is_ok_and(|name| name == "Image")) {
        if get("ImageUri").is_none() {
            let message = format!("the function has no ImageUri, so the program has the placeholder `{PLACEHOLDER}`");
            warnings.push(warning(
                &at,
                message,
                "push the image and use its URI, or convert the output of `sam package`",
            ));
            set(properties, "ImageUri", Kind::String(PLACEHOLDER.to_owned()));
        }
    } else if get("CodeUri").or(get("InlineCode")).is_none() {
        set(properties, "CodeUri", Kind::String(".".to_owned()));
    }
}

/// The translator would call the Serverless Application Repository for the URL of the template.
fn replace_repository_application(properties: &mut Node, warnings: &mut Vec<Diagnostic>) {
    if let Some(location) = get_mut(properties, "Location")
        && matches!(location.kind, Kind::Mapping(_))
    {
        warnings.push(warning(
            &location.at,
            format!("the application is not a local template, so its stack has the placeholder `{PLACEHOLDER}` in its URL"),
            "download its template (`aws serverlessrepo create-cloud-formation-template`), and set Location to that file",
        ));
        *location = string(&location.at, &format!("https://{PLACEHOLDER}/template.yaml"));
    }
}

fn string(at: &Location, text: &str) -> Node {
    Node { at: at.clone(), kind: Kind::String(text.to_owned()) }
}
