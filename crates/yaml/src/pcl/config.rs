//! Config declarations and component inputs.

use std::collections::HashMap;

use hcl_edit::structure::Block;

use super::Translator;
use super::module::LOGICAL_NAME;
use super::read::File;
use super::term::{Kind, Term};
use crate::diagnostic::Result;
use crate::packages::types::Ty;
use crate::syntax::writer::Yaml;

impl Translator<'_> {
    pub(super) fn config(&mut self, block: &Block, key: &str, comment: &mut String) -> Result<Yaml> {
        self.check_fields(block, &["default", "description", "nullable", "secret", LOGICAL_NAME], comment)?;
        let (type_name, ty) = config_type(written_type(block));
        let mut fields = Vec::from_iter(type_name.map(|name| ("type", Term::Text(name))));
        let name = self.constant_attribute(block, LOGICAL_NAME)?.unwrap_or_else(|| block.labels[0].as_str().to_owned());
        if name != key && self.directory.is_empty() {
            fields.push(("name", Term::Text(name)));
        }
        match block.body.get_attribute("default") {
            Some(default) => fields.push(("default", self.expr(&default.value, &ty)?)),
            None if is_nullable(block) => fields.push(("default", Term::null())),
            None => {}
        }
        if let Some(secret) = block.body.get_attribute("secret").filter(|it| it.value.as_bool() != Some(false)) {
            fields.push(("secret", self.expr(&secret.value, &Ty::Boolean)?));
        }
        Ok(Term::mapping(fields).into_yaml())
    }
}

/// Returns the kind of a config value, which is unknown if it can be null.
pub(super) fn kind(block: &Block) -> Kind {
    match config_type(written_type(block)).1 {
        _ if is_nullable(block) => Kind::Unknown,
        Ty::Boolean => Kind::Boolean,
        Ty::Number => Kind::Number,
        Ty::String => Kind::String,
        _ if argument(written_type(block), "map").is_some() => Kind::Map,
        _ => Kind::Unknown,
    }
}

/// Returns the type of each input of a component.
pub(super) fn input_types(files: &[File]) -> HashMap<String, Ty> {
    let inputs = files.iter().flat_map(|file| file.body.get_blocks("config"));
    inputs.filter_map(|it| Some((it.labels.first()?.as_str().to_owned(), config_type(written_type(it)).1))).collect()
}

fn written_type(block: &Block) -> &str {
    block.labels.get(1).map_or("", |label| label.as_str().trim())
}

fn is_nullable(block: &Block) -> bool {
    block.body.get_attribute("nullable").is_some_and(|it| it.value.as_bool() == Some(true))
        || block.body.get_attribute("default").is_some_and(|it| it.value.is_null())
        || argument(written_type(block), "optional").is_some()
}

/// Returns the closest YAML type, and the type that a default is converted to.
fn config_type(written: &str) -> (Option<String>, Ty) {
    let written = without_optional(written);
    if let Some((name, ty)) = scalar_type(written) {
        return (Some(name.to_owned()), ty);
    }
    let item = ["list", "set", "map"].into_iter().find_map(|it| scalar_type(without_optional(argument(written, it)?)));
    match (written.split('(').next().unwrap_or_default().trim(), item) {
        ("list" | "set", Some((name, ty))) => (Some(format!("list<{name}>")), ty.list()),
        ("list" | "set" | "tuple", _) => (Some("array".to_owned()), Ty::Any),
        ("map" | "object", item) => (Some("object".to_owned()), item.map_or(Ty::Any, |(_, ty)| ty.map())),
        _ => (None, Ty::Any),
    }
}

fn scalar_type(written: &str) -> Option<(&'static str, Ty)> {
    match written {
        "bool" => Some(("boolean", Ty::Boolean)),
        "int" => Some(("integer", Ty::Number)),
        "number" => Some(("number", Ty::Number)),
        "string" => Some(("string", Ty::String)),
        _ => None,
    }
}

fn without_optional(written: &str) -> &str {
    argument(written, "optional").unwrap_or(written)
}

/// Returns `T` of `CONSTRUCTOR(T)`.
fn argument<'t>(written: &'t str, constructor: &str) -> Option<&'t str> {
    Some(written.strip_prefix(constructor)?.trim_start().strip_prefix('(')?.strip_suffix(')')?.trim())
}
