//! Generated ids and ARNs satisfy the pattern and length limits of every property that refers to them.
//!
//! Few schemas declare their references, so [`Input::refers_to`] also infers them from names and patterns. If an input may
//! refer to several types, it must accept one of them. `exceptions.tsv` lists the wrong inferences.

use super::support::{Client, published};
use crate::support::stale::assert_few_stale;
use cfn::java_pattern::{self, Pattern};
use emulator::{ResourceLocation, Size};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Each region yields other random values.
const REGIONS: [&str; 3] = ["us-east-1", "eu-west-1", "ap-southeast-2"];

/// A read-only property that holds the id or ARN of its own resource.
struct Output<'s> {
    type_name: &'s str,
    pointer: &'s str,
    namespace: String,
    kind: String,
    /// The `format` that marks references to it, such as `AWS::IAM::Role.Arn`.
    format: String,
    /// For an ARN, the service and the first word of the resource: `:iam:` and `:role/`.
    arn: Option<(String, String)>,
    /// One generated value per region.
    values: Vec<String>,
}

fn outputs<'s>(client: &Client, schema: &'s Value) -> Vec<Output<'s>> {
    let (admin, type_name) = (client.emulator.admin(), schema["typeName"].as_str().unwrap());
    let mut desired = admin.generate(type_name, Size::Minimal).unwrap();
    // Inputs that become part of an ARN, where the service is stricter than its schema.
    if type_name.starts_with("AWS::ImageBuilder::") && schema["properties"]["Version"].is_object() {
        desired["Version"] = json!("1.0.0");
    } else if type_name == "AWS::Lex::BotAlias" {
        desired["BotId"] = json!("ABCDE12345");
    }
    let models = REGIONS.map(|region| {
        admin.reset(None);
        let location =
            ResourceLocation { account: client.account.into(), region: region.into(), type_name: type_name.into() };
        admin.create(&location, Some(desired.clone())).unwrap().model
    });
    let output = |pointer: &'s str| {
        let (namespace, kind) = lowercase_parts(type_name);
        let name = pointer.strip_prefix("/properties/")?;
        let (stem, _) = split_suffix(name).filter(|_| !name.contains('/'))?;
        let values: Vec<String> =
            models.iter().map(|model| Some(model[name].as_str()?.into())).collect::<Option<_>>()?;
        let arn = match values[0].splitn(6, ':').collect::<Vec<_>>()[..] {
            ["arn", _, service, _, _, resource] => {
                Some((format!(":{service}:"), format!(":{}", resource.split_inclusive(['/', ':']).next()?)))
            }
            _ => None,
        };
        let format = format!("{type_name}.{}", if arn.is_some() { "Arn" } else { "Id" });
        let is_own = kind.ends_with(&stem) || stem.ends_with(&kind) || schema["primaryIdentifier"] == json!([pointer]);
        is_own.then_some(Output { type_name, pointer, namespace, kind, format, arn, values })
    };
    read_only(schema).filter_map(output).collect()
}

/// A writable string property, or list of strings, that has a pattern or length limits.
struct Input<'s> {
    label: String,
    namespace: String,
    /// The lowercase name, split into `role` and `arn`; empty if it has no such suffix.
    name: (String, &'static str),
    /// The pattern without escapes, to search for literal parts.
    literals: String,
    format: &'s str,
    relationship: Option<&'s Value>,
    node: &'s Value,
}

fn inputs(schema: &Value) -> Vec<Input<'_>> {
    let type_name = schema["typeName"].as_str().unwrap();
    let definitions = schema["definitions"].as_object().into_iter().flat_map(|definitions| definitions.values());
    let properties = definitions.chain([schema]).filter_map(|owner| owner["properties"].as_object()).flatten();
    let writable = properties.filter(|(name, _)| !read_only(schema).any(|path| path.rsplit('/').next() == Some(name)));
    let inputs = writable.filter_map(|(name, node)| {
        let chain = std::iter::successors(Some(node), |node| {
            node.get("items").or_else(|| schema.pointer(node["$ref"].as_str()?.strip_prefix('#')?))
        });
        let chain: Vec<&Value> = chain.take(8).collect();
        let keyword = |keyword: &str| chain.iter().rev().find_map(|node| node.get(keyword));
        let node = *chain
            .iter()
            .find(|node| ["pattern", "minLength", "maxLength"].iter().any(|key| node.get(key).is_some()))?;
        Some(Input {
            label: format!("{type_name}.{name}"),
            namespace: lowercase_parts(type_name).0,
            name: split_suffix(name.trim_end_matches("List").trim_end_matches('s')).unwrap_or_default(),
            literals: node["pattern"].as_str().unwrap_or_default().replace('\\', ""),
            format: keyword("format").and_then(Value::as_str).unwrap_or_default(),
            relationship: keyword("relationshipRef"),
            node,
        })
    });
    let may_refer = |input: &Input<'_>| {
        !input.name.1.is_empty()
            || input.literals.contains("arn")
            || !input.format.is_empty()
            || input.relationship.is_some()
    };
    inputs.filter(may_refer).collect()
}

impl Input<'_> {
    fn refers_to(&self, output: &Output<'_>) -> bool {
        let (stem, suffix) = &self.name;
        let is_declared = self.format == output.format
            || self
                .relationship
                .is_some_and(|to| to["typeName"] == output.type_name && to["propertyPath"] == output.pointer);
        let qualifier = stem.strip_suffix(&output.kind);
        let is_named =
            qualifier.is_some_and(|rest| self.namespace == output.namespace || rest.ends_with(&output.namespace));
        let needs_arn = || *suffix == "arn" || self.literals.starts_with("^arn") || self.literals.starts_with("arn");
        match &output.arn {
            Some((service, resource)) => {
                is_declared
                    || is_named && needs_arn()
                    || self.literals.contains(service) && (qualifier.is_some() || self.literals.contains(resource))
            }
            None => {
                let has_prefix = || {
                    output.values[0]
                        .rsplit_once('-')
                        .is_some_and(|(prefix, _)| self.literals.contains(&format!("^{prefix}-")))
                };
                (is_declared || is_named || qualifier.is_some() && has_prefix()) && !needs_arn()
            }
        }
    }

    fn pattern(&self) -> &str {
        self.node["pattern"].as_str().unwrap_or_default()
    }

    fn accepts(&self, pattern: &Pattern, value: &str) -> bool {
        let lengths =
            self.node["minLength"].as_u64().unwrap_or(0)..=self.node["maxLength"].as_u64().unwrap_or(u64::MAX);
        lengths.contains(&(value.len() as u64)) && pattern.is_found(value) == Some(true)
    }
}

fn read_only(schema: &Value) -> impl Iterator<Item = &str> {
    schema["readOnlyProperties"].as_array().into_iter().flatten().filter_map(Value::as_str)
}

fn split_suffix(name: &str) -> Option<(String, &'static str)> {
    let name = name.to_lowercase();
    ["arn", "id", "identifier"].into_iter().find_map(|suffix| Some((name.strip_suffix(suffix)?.to_owned(), suffix)))
}

/// The second and third part of a type name.
fn lowercase_parts(type_name: &str) -> (String, String) {
    let mut parts = type_name.split("::").skip(1).map(str::to_lowercase);
    (parts.next().unwrap(), parts.next().unwrap())
}

mod slow {
    use super::*;

    #[test]
    fn generated_ids_and_arns_are_accepted_by_referring_properties() {
        let (client, mut schemas) = published();
        schemas.retain(|schema| schema["handlers"]["create"].is_object());
        let outputs: Vec<Output> = schemas.iter().flat_map(|schema| outputs(&client, schema)).collect();
        let (mut references, mut rejected) = (0, BTreeMap::new());
        for input in schemas.iter().flat_map(inputs) {
            let (arns, ids): (Vec<&Output>, _) =
                outputs.iter().filter(|output| input.refers_to(output)).partition(|output| output.arn.is_some());
            for candidates in [arns, ids].iter().filter(|candidates| !candidates.is_empty()) {
                references += 1;
                let pattern = java_pattern::compile(input.pattern()).unwrap();
                if !candidates.iter().any(|output| output.values.iter().all(|value| input.accepts(&pattern, value))) {
                    let Output { type_name, values, .. } = candidates[0];
                    let value = values.iter().find(|value| !input.accepts(&pattern, value)).unwrap();
                    rejected.insert(
                        input.label.clone(),
                        format!("{type_name} generates {value}; pattern {}", input.pattern()),
                    );
                }
            }
        }
        let exceptions = include_str!("../fixtures/references/exceptions.tsv")
            .lines()
            .filter_map(|line| Some(line.split_once('\t')?.0));
        let unused: Vec<&str> = exceptions.filter(|label| rejected.remove(*label).is_none()).collect();
        let missing =
            rejected.iter().map(|(input, cause)| format!("add a template to data/services for {input}: {cause}"));
        let stale: Vec<String> =
            missing.chain(unused.iter().map(|input| format!("remove {input} from exceptions.tsv"))).collect();
        assert_few_stale(&stale, references);
        assert!(references * 10 > schemas.len() * 8, "found only {references} references");
    }
}
