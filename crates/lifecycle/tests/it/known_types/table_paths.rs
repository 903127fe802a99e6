//! The types and paths in `cf-schemas/semantics/` and in `row_paths`, against the current resource schemas.
//!
//! The metadata cannot show a rename, because it keeps the properties that AWS has removed.
#![allow(clippy::disallowed_methods, reason = "the tests read the folder of tables")]

use std::collections::{BTreeMap, BTreeSet};

use cfn::bundle::Bundle;
use lifecycle::model::row_paths;
use semantics::Tables;
use semantics::names::Reference;
use serde_json::{Value as Json, json};

/// The names and texts of the folder's files.
fn files() -> BTreeMap<String, String> {
    let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../cf-schemas/semantics")).unwrap();
    let entries = folder.map(|entry| entry.unwrap());
    let named = entries.map(|entry| (entry.file_name().into_string().unwrap(), entry.path()));
    let tables = named.filter(|(name, _)| [".md", ".tsv", ".yaml"].iter().any(|ending| name.ends_with(ending)));
    tables.map(|(name, path)| (name, std::fs::read_to_string(path).unwrap())).collect()
}

fn references() -> Vec<Reference> {
    let mut tables = Tables::default();
    files().iter().for_each(|(name, text)| tables.read(name, text).unwrap());
    let constants = row_paths::ALL.iter().map(|it| Reference {
        file: "row_paths.rs",
        line: 0,
        cfn_type: Some(it.cfn_type.to_owned()),
        path: it.path.to_owned(),
    });
    // A custom resource has no schema.
    let is_custom = |it: &Reference| it.cfn_type.as_ref().is_some_and(|name| name.starts_with("Custom::"));
    tables.paths().into_iter().filter(|it| !is_custom(it)).chain(constants).collect()
}

fn bundle() -> Bundle<'static> {
    Bundle::open(generated::RESOURCE_SCHEMAS_ZST).unwrap()
}

/// A type's schema, unless it is only rebuilt for the published SDKs.
fn current_schema(cfn_type: &str) -> Option<Json> {
    let schema: Json = bundle().read(cfn_type).unwrap()?.parse().unwrap();
    schema.get(cfn::RETIRED_KEYWORD).is_none().then_some(schema)
}

/// The schemas that describe a value or its elements: through references, unions and lists.
fn arms<'s>(root: &'s Json, node: &'s Json) -> Vec<&'s Json> {
    let (mut pending, mut found) = (vec![node], Vec::<&Json>::new());
    while let Some(node) = pending.pop() {
        if !found.iter().any(|known| std::ptr::eq(*known, node)) {
            found.push(node);
            pending.extend(node["$ref"].as_str().and_then(|it| root.pointer(it.strip_prefix('#')?)));
            pending.extend(["allOf", "anyOf", "oneOf"].iter().filter_map(|it| node[it].as_array()).flatten());
            pending.extend(node.get("items"));
        }
    }
    found
}

fn is_named(cfn_name: &str, name: &str) -> bool {
    let sdk_name = || cfn::naming::to_sdk(cfn_name);
    cfn_name == name
        || (cfn_name.eq_ignore_ascii_case(name) && sdk_name() == name)
        || (cfn_name, name) == ("Id", "awsId")
}

/// Whether the path leads to a property, or into a map or a document.
fn has_path(root: &Json, node: &Json, path: &[&str]) -> bool {
    match path {
        [] | [""] => true,
        ["**", name] => {
            let (mut pending, mut seen) = (vec![node], Vec::<&Json>::new());
            while let Some(node) = pending.pop() {
                let objects = arms(root, node).into_iter().filter_map(|arm| arm["properties"].as_object());
                for (cfn_name, child) in objects.flatten() {
                    if is_named(cfn_name, name) {
                        return true;
                    } else if !seen.iter().any(|known| std::ptr::eq(*known, child)) {
                        seen.push(child);
                        pending.push(child);
                    }
                }
            }
            false
        }
        ["*", rest @ ..] => has_path(root, node, rest),
        [name, rest @ ..] => {
            let arms = arms(root, node);
            let mut properties = arms.iter().filter_map(|arm| arm["properties"].as_object()).flatten().peekable();
            let is_open =
                |arm: &&Json| arm["type"].to_string().contains("object") || arm["patternProperties"].is_object();
            match properties.peek() {
                None => arms.iter().any(is_open) || arms.iter().all(|arm| arm["type"].is_null()),
                Some(_) => properties.any(|(cfn_name, child)| is_named(cfn_name, name) && has_path(root, child, rest)),
            }
        }
    }
}

/// Returns the references that `schema` does not resolve.
fn unresolved(references: &[Reference], schema: impl Fn(&str) -> Option<Json>) -> Vec<&Reference> {
    let resolves = |schema: &Json, it: &Reference| has_path(schema, schema, &Vec::from_iter(it.path.split('/')));
    let mut by_type = BTreeMap::<_, Vec<_>>::new();
    references.iter().for_each(|it| by_type.entry(it.cfn_type.as_deref()).or_default().push(it));
    for (cfn_type, missing) in &mut by_type {
        // A service stands for its types, and no type for all.
        let is_of_service = |name: &str| cfn_type.is_none_or(|it| name.rsplit_once("::").unwrap().0 == it);
        let mut types = bundle().type_names().filter(|name| *cfn_type == Some(*name) || is_of_service(name));
        while !missing.is_empty()
            && let Some(name) = types.next()
        {
            schema(name).iter().for_each(|schema| missing.retain(|it| !resolves(schema, it)));
        }
    }
    by_type.into_values().flatten().collect()
}

/// Returns a line for each unresolved reference that `retired` lacks, and for each needless line of `retired`.
fn faults(references: &[Reference], retired: &str, schema: impl Fn(&str) -> Option<Json>) -> BTreeSet<String> {
    let marks = retired.lines().filter(|line| !line.starts_with('#')).map(|line| Vec::from_iter(line.split('\t')));
    let marks =
        Vec::from_iter(marks.inspect(|cells| assert!(matches!(cells[..], [_, _, it] if !it.is_empty()), "{cells:?}")));
    let type_of = |it: &Reference| it.cfn_type.clone().unwrap_or_else(|| "*".to_owned());
    let covers = |mark: &[&str], it: &Reference| mark[0] == type_of(it) && (mark[1] == "*" || mark[1] == it.path);

    let missing = unresolved(references, schema);
    let unmarked = missing.iter().filter(|it| !marks.iter().any(|mark| covers(mark, it)));
    let needless = marks.iter().filter(|mark| !missing.iter().any(|it| covers(mark, it)));
    let unmarked = unmarked.map(|it| format!("{}: no schema has {} {}", it.file, type_of(it), it.path));
    unmarked.chain(needless.map(|mark| format!("retired.tsv: remove {} {}", mark[0], mark[1]))).collect()
}

#[test]
fn every_path_is_in_the_current_schemas_or_marked_as_retired() {
    let references = references();
    for file in Tables::FILES.iter().chain(&["kept-values.tsv", "omitted.tsv", "row_paths.rs"]) {
        assert!(references.iter().any(|it| it.file == *file), "{file} names nothing");
    }
    let faults = Vec::from_iter(faults(&references, &files()["retired.tsv"], current_schema));
    assert!(faults.is_empty(), "fix these, or see cf-schemas/semantics/retired.tsv:\n{}", faults.join("\n"));
}

/// The faults of one type after an overlay has renamed the property at a JSON pointer.
fn after_renaming(cfn_type: &str, pointer: &str, retired: &str) -> Vec<String> {
    let overlay = json!([{"op": "move", "from": pointer, "path": format!("{pointer}V2")}]);
    let overlay: json_patch::Patch = serde_json::from_value(overlay).unwrap();
    let mut schema = current_schema(cfn_type).unwrap();
    json_patch::patch(&mut schema, &overlay).unwrap();
    let mut references = references();
    references.retain(|it| it.cfn_type.as_deref() == Some(cfn_type));
    Vec::from_iter(faults(&references, retired, |_| Some(schema.clone())))
}

#[test]
fn renaming_overlay_fails_the_rows_and_constants_that_name_the_property() {
    for (cfn_type, pointer, file, path) in [
        ("AWS::S3::Bucket", "/properties/RegionalDomainName", "row_paths.rs", "regionalDomainName"),
        ("AWS::EC2::Volume", "/properties/Size", "updates.yaml", "Size"),
        ("AWS::ApiGatewayV2::Stage", "/properties/AutoDeploy", "updates.yaml", "AutoDeploy"),
        ("AWS::SNS::Topic", "/properties/TopicName", "existence.yaml", "TopicName"),
        (
            "AWS::SNS::Topic",
            "/definitions/Subscription/properties/Protocol",
            "shared-lists.yaml",
            "Subscription/*/Protocol",
        ),
        ("AWS::SNS::Subscription", "/properties/TopicArn", "shared-lists.yaml", "TopicArn"),
        ("AWS::ApiGateway::RestApi", "/properties/RootResourceId", "stable-outputs.yaml", "rootResourceId"),
        ("AWS::ApiGateway::DomainNameV2", "/properties/Policy", "omitted.tsv", "Policy"),
        (
            "AWS::ElasticLoadBalancingV2::Listener",
            "/definitions/Action/properties/ForwardConfig",
            "writes.yaml",
            "**/forwardConfig",
        ),
    ] {
        let faults = after_renaming(cfn_type, pointer, "");
        assert!(faults.contains(&format!("{file}: no schema has {cfn_type} {path}")), "{pointer}: {faults:?}");
    }
    assert_eq!(after_renaming("AWS::EC2::Volume", "/properties/VolumeId", ""), [""; 0], "no row names it");
}

#[test]
fn retired_path_needs_a_mark_and_a_mark_needs_a_retired_path() {
    let mark = "AWS::EC2::Volume\tSize\tStacks of earlier releases have it.";
    assert_eq!(after_renaming("AWS::EC2::Volume", "/properties/Size", mark), [""; 0]);
    assert_eq!(
        after_renaming("AWS::EC2::Volume", "/properties/VolumeId", mark),
        ["retired.tsv: remove AWS::EC2::Volume Size"]
    );
}

#[test]
fn field_of_another_section_is_rejected() {
    let row = "\nkept:\n  - { type: AWS::EC2::Volume, paths: [Size], source: s, evidence: seen }\n";
    let read =
        |row: &str| Tables::default().read("updates.yaml", &files()["updates.yaml"].replacen("\nkept:\n", row, 1));
    read(row).unwrap();
    let error = read(&row.replace("source:", "reset: '1', source:")).unwrap_err().to_string();
    assert!(error.contains("unknown field `reset`"), "{error}");
}

#[test]
fn readme_names_every_file_and_section() {
    let mut files = files();
    let readme = files.remove("README.md").unwrap();
    let mut missing = Vec::new();
    for (file, text) in &files {
        let rows =
            Vec::from_iter(readme.lines().filter(|line| line.starts_with('|') && line.contains(&format!("`{file}`"))));
        missing.extend(rows.is_empty().then(|| file.clone()));
        let keys = text.lines().filter(|line| file.ends_with(".yaml") && line.starts_with(char::is_lowercase));
        let sections = keys.filter_map(|line| Some(line.split_once(':')?.0));
        let unlisted = sections.filter(|section| !rows.iter().any(|row| row.contains(&format!("`{section}`"))));
        missing.extend(unlisted.map(|section| format!("{file}, {section}")));
    }
    assert_eq!(missing, [""; 0], "add a symptom to cf-schemas/semantics/README.md for each");
}
