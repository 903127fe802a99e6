//! The inputs of a package's resources and functions.

use std::collections::BTreeSet;

use serde_json::{Map, Value as Json, json};

use super::{Additions, Selection, computable, list, record, reference, typed};
use crate::diagnostic::{Result, error};

/// A description is cut here, because examples in every language follow.
const EXAMPLES: [&str; 2] = ["{{% examples %}}", "## Example Usage"];

pub(super) fn add(selection: &Selection<'_>, additions: &mut Additions) -> Result<()> {
    let Selection { name, schema, modules } = selection;
    let entries = |section: &str| schema[section].as_object().into_iter().flatten();
    let known: BTreeSet<_> = entries("resources").chain(entries("functions")).map(|(token, _)| module(token)).collect();
    if let Some(unknown) = modules.iter().flatten().find(|module| !known.contains(*module)) {
        return Err(error(None, format!("package `{name}` has no module `{unknown}`"))
            .suggest(unknown.split(':').next().unwrap_or(unknown), known));
    }

    let is_selected = |token: &str| modules.as_ref().is_none_or(|modules| modules.contains(&module(token)));
    let mut types = Types { package: name, needed: Vec::new(), seen: BTreeSet::new() };
    let provider = format!("pulumi:providers:{name}");
    let resources = entries("resources").filter(|(token, _)| is_selected(token));
    let mut tokens = Vec::new();
    for (token, resource) in resources.chain([(&provider, &schema["provider"])]) {
        let inputs = types.object(resource, "inputProperties", "requiredInputs");
        let is_type = json!({"properties": {"type": {"enum": spellings(token)}}, "required": ["type"]});
        let then = json!({"properties": {"properties": described(computable(inputs), resource)}});
        additions.resource_rules.push(json!({"if": is_type, "then": then}));
        tokens.extend(spellings(token));
    }

    let prefixes = known.iter().filter(|it| modules.as_ref().is_none_or(|modules| modules.contains(it)));
    let prefixes = Vec::from_iter(prefixes.map(|module| literal(&format!("{name}:{module}:")))).join("|");
    if !prefixes.is_empty() {
        let is_in_module = json!({"properties": {"type": {"pattern": format!("^({prefixes})")}}, "required": ["type"]});
        let is_known = json!({"enum": tokens, "errorMessage": "Unknown resource type."});
        additions.resource_rules.push(json!({"if": is_in_module, "then": {"properties": {"type": is_known}}}));
    }
    additions.resource_tokens.append(&mut tokens);

    for (token, function) in entries("functions").filter(|(token, _)| is_selected(token)) {
        let arguments = described(computable(types.object(&function["inputs"], "properties", "required")), function);
        additions.functions.extend(spellings(token).iter().map(|it| (format!("fn::{it}"), arguments.clone())));
    }

    while let Some(token) = types.needed.pop() {
        let definition = types.named(&schema["types"][&token]);
        additions.definitions.insert(types.definition_name(&token), definition);
    }
    Ok(())
}

/// Translates types, and collects the named ones that they refer to.
struct Types<'a> {
    package: &'a str,
    needed: Vec<String>,
    seen: BTreeSet<String>,
}

impl Types<'_> {
    fn object(&mut self, owner: &Json, properties: &str, required: &str) -> Json {
        let declared = &owner[properties];
        let fields = declared.as_object().into_iter().flatten();
        let fields: Map<_, _> = fields.map(|(name, it)| (name.clone(), described(self.value(it), it))).collect();
        let is_variable = |name: &&Json| name.as_str().is_some_and(|name| declared[name].get("const").is_none());
        let required = owner[required].as_array().into_iter().flatten().filter(is_variable).cloned().collect();
        let mut object = record(fields.into(), required);
        object["patternProperties"] = json!({r"\$\{": reference("value")});
        object
    }

    fn named(&mut self, ty: &Json) -> Json {
        match (ty["enum"].as_array(), ty["properties"].as_object()) {
            (Some(members), _) => {
                json!({"enum": Vec::from_iter(members.iter().map(|member| &member["value"]).chain([&Json::Null]))})
            }
            (None, Some(properties)) if !properties.is_empty() => self.object(ty, "properties", "required"),
            // Published schemas use an object without properties for free-form JSON.
            (None, _) => reference("value"),
        }
    }

    fn value(&mut self, ty: &Json) -> Json {
        computable(match (ty["$ref"].as_str(), ty["oneOf"].as_array(), ty["type"].as_str()) {
            (Some(target), ..) => {
                let Some(token) = target.strip_prefix("#/types/") else { return reference("value") };
                let token = token.replace("%2F", "/");
                let definition = reference(&self.definition_name(&token));
                self.needed.extend(self.seen.insert(token.clone()).then_some(token));
                definition
            }
            (_, Some(members), _) => json!({"anyOf": Vec::from_iter(members.iter().map(|it| self.value(it)))}),
            (.., Some("array")) => list(self.value(&ty["items"])),
            (.., Some("object")) => {
                json!({"type": ["object", "null"], "additionalProperties": self.value(&ty["additionalProperties"])})
            }
            (.., Some(scalar @ ("boolean" | "integer" | "number" | "string"))) => typed(scalar),
            _ => return reference("value"),
        })
    }

    /// Returns a name that needs no escapes in a reference.
    fn definition_name(&self, token: &str) -> String {
        let escape = |byte: u8| match byte {
            b':' => ".".to_owned(),
            _ if byte.is_ascii_alphanumeric() || byte == b'-' => char::from(byte).to_string(),
            _ => format!("_{byte:02x}"),
        };
        format!("{}:{token}", self.package).bytes().map(escape).collect()
    }
}

fn described(mut schema: Json, source: &Json) -> Json {
    let text = source["description"].as_str().unwrap_or_default();
    let text = EXAMPLES.iter().fold(text, |text, marker| text.split(marker).next().unwrap_or(text)).trim();
    if !text.is_empty() {
        // Draft 7 ignores the siblings of `$ref`.
        schema = if schema.get("$ref").is_some() { json!({"allOf": [schema]}) } else { schema };
        schema["description"] = text.into();
    }
    schema
}

/// Returns `s3` for both `aws:s3/bucket:Bucket` and `aws-native:s3:Bucket`.
fn module(token: &str) -> &str {
    token.split(':').nth(1).and_then(|module| module.split('/').next()).unwrap_or_default()
}

/// Returns a token and its short forms.
fn spellings(token: &str) -> Vec<String> {
    let mut spellings = vec![token.to_owned()];
    if let [package, full, name] = token.split(':').collect::<Vec<_>>()[..] {
        let short = full.rsplit_once('/').filter(|(_, file)| file.eq_ignore_ascii_case(name)).map(|(short, _)| short);
        spellings.extend(short.map(|short| format!("{package}:{short}:{name}")));
        spellings.extend((short.unwrap_or(full) == "index").then(|| format!("{package}:{name}")));
    }
    spellings
}

/// Returns a pattern for `text` in which each unusual character matches any.
fn literal(text: &str) -> String {
    text.replace(|character: char| !character.is_ascii_alphanumeric() && !":-_".contains(character), ".")
}
