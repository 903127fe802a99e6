//! Parses operands and resolves the names in them.

use std::collections::BTreeMap;

use serde::Deserialize as _;
use serde_json::Value as Json;
use value::json::SIGNATURE_KEY;
use value::{PropertyPath, Segment, Unknown};

use super::scope::{Declaration, Namespace, ResourceType, Scope, Source, duplicate, qualified};
use crate::error::{Error, Result};
use crate::ir::{self, Expression, Ir, MAX_DEPTH};
use crate::program::{Expr, Node, Program, Resource};

/// The engine stores numbers as 64-bit floats.
const MAX_EXACT_INTEGER: u128 = 1 << 53;
/// Bounds the length of the paths that are built for error messages.
const MAX_KEY_BYTES: usize = 4096;

/// A position in an operand.
#[derive(Clone)]
struct Cursor<'a> {
    scope: &'a Scope<'a>,
    location: String,
    depth: usize,
    /// Inside a literal, `kind` is an ordinary key.
    in_literal: bool,
}

pub(super) fn lower(ir: &Ir, scope: &Scope<'_>) -> Result<Program> {
    let nodes = scope.declarations.iter().map(|declaration| node(declaration, scope)).collect::<Result<_>>()?;
    let outputs = ir.outputs.iter().flatten().map(|output| (&output.name, &output.value.0));
    let outputs = Cursor::new(scope, "outputs".to_owned()).entries(outputs)?;
    let warnings = scope.declarations.iter().filter_map(version_warning).collect();
    Ok(Program { nodes, outputs, warnings, ..Program::default() })
}

/// ubx authors write the versions of other providers, such as `~> 6.0` for the classic AWS provider.
fn version_warning(Declaration { location, source, .. }: &Declaration<'_>) -> Option<String> {
    let Source::Provider(provider, ty) = source else { return None };
    let in_config = provider.config.iter().flatten().any(|(key, _)| is_plugin_version(key, ty));
    let name = &ty.package.header.name;
    (in_config || provider.version.as_ref().is_some_and(|version| !version.is_empty()))
        .then(|| format!("{location}: `version` is ignored; the installed {name} plugin is used"))
}

fn is_plugin_version(key: &str, provider: &ResourceType<'_>) -> bool {
    key == "version" && !provider.schema.inputs.properties.contains_key(key)
}

fn node(Declaration { name, location, source }: &Declaration<'_>, scope: &Scope<'_>) -> Result<Node> {
    let cursor = |field: &str| Cursor::new(scope, format!("{location}{field}"));
    let (value, resource) = match source {
        Source::Input(input) => {
            let operand = input.value.as_ref().or(input.default.as_ref());
            let operand = operand.ok_or_else(|| Error::invalid(location, "no value; set `default` or `value`"))?;
            let value = cursor("").operand(&operand.0)?;
            (if input.secret { Expr::Secret(value.into()) } else { value }, None)
        }
        Source::Local(operand) => (cursor("").operand(&operand.0)?, None),
        Source::Provider(provider, ty) => {
            let config = provider.config.iter().flatten().filter(|(key, _)| !is_plugin_version(key, ty));
            let config = config.map(|(key, value)| (key, &value.0));
            (Expr::Object(cursor(".config").entries(config)?), Some(schema_options(ty)))
        }
        Source::Resource(resource, ty) => {
            let props = resource.props.iter().flatten().map(|prop| (&prop.key, &prop.value.0));
            (Expr::Object(cursor(".props").entries(props)?), Some(options(resource, ty, scope, location)?))
        }
    };
    Ok(Node { name: name.clone(), value, resource })
}

fn schema_options(ty: &ResourceType<'_>) -> Resource {
    let secret_outputs = ty.schema.outputs.properties.iter().filter(|(_, property)| property.secret);
    let secret_outputs = secret_outputs.map(|(name, _)| name.clone()).collect();
    Resource { token: ty.token.clone(), secret_outputs, ..Resource::default() }
}

fn options(resource: &ir::Resource, ty: &ResourceType<'_>, scope: &Scope<'_>, location: &str) -> Result<Resource> {
    let name = qualified(&ty.package.header.name, resource.provider.as_deref());
    let provider = match resource.provider {
        Some(_) => Some(scope.resolve(Namespace::Provider, &name, &format!("{location}.provider"))?),
        None => scope.get(Namespace::Provider, &name),
    };
    let resolve = |name: &String| scope.resolve(Namespace::Resource, name, &format!("{location}.depends_on"));
    let depends_on = resource.depends_on.iter().flatten().map(resolve).collect::<Result<_>>()?;
    Ok(Resource { provider, depends_on, ..schema_options(ty) })
}

impl<'a> Cursor<'a> {
    fn new(scope: &'a Scope<'a>, location: String) -> Self {
        Self { scope, location, depth: 0, in_literal: false }
    }

    fn child(&self, suffix: std::fmt::Arguments<'_>) -> Self {
        Self { location: format!("{}{suffix}", self.location), depth: self.depth + 1, ..*self }
    }

    fn error(&self, reason: impl std::fmt::Display) -> Error {
        Error::invalid(&self.location, reason)
    }

    fn operand(&self, json: &Json) -> Result<Expr> {
        match json {
            _ if self.depth > MAX_DEPTH => Err(self.error(format!("more than {MAX_DEPTH} levels; flatten the value"))),
            Json::Object(fields) if !self.in_literal && fields.contains_key("kind") => {
                self.expression(&Expression::deserialize(json).map_err(|error| self.error(ir::shape_error(&error)))?)
            }
            Json::Object(fields) => self.entries(fields).map(Expr::Object),
            Json::Array(items) => self.items(items).map(Expr::List),
            Json::Number(number) if number.as_i128().is_some_and(|n| n.unsigned_abs() > MAX_EXACT_INTEGER) => {
                Err(self.error("an integer beyond 2^53 would be rounded; write it as a string"))
            }
            Json::String(text) if Unknown::from_sentinel(text).is_some() => {
                Err(self.error("Pulumi reserves this string for unknown values; use another"))
            }
            scalar => Ok(Expr::Scalar(scalar.clone())),
        }
    }

    fn expression(&self, expression: &Expression) -> Result<Expr> {
        let resolve = |namespace, name: &str| self.scope.resolve(namespace, name, &self.location);
        Ok(match expression {
            Expression::Literal { value } => Self { in_literal: true, ..self.clone() }.operand(value)?,
            Expression::InputRef { name } => Expr::Variable(resolve(Namespace::Input, name)?),
            Expression::LocalRef { name, key } => {
                Expr::Variable(resolve(Namespace::Local, &qualified(name, Some(key)))?)
            }
            Expression::ResourceRef { binding, attr } => {
                Expr::Attribute(resolve(Namespace::Resource, binding)?, self.path(attr)?)
            }
            Expression::Concat { parts } => Expr::Concat(self.items(parts.iter().map(|part| &part.0))?),
            Expression::Object { entries } => {
                Expr::Object(self.entries(entries.iter().map(|(k, value)| (k, &value.0)))?)
            }
            Expression::Secret { value } => Expr::Secret(self.child(format_args!("")).operand(&value.0)?.into()),
        })
    }

    fn path(&self, attr: &str) -> Result<Vec<Segment>> {
        let path = PropertyPath::parse_strict(attr).map_err(|error| self.error(error))?;
        // Pulumi YAML has no way to escape a backslash in a property access.
        match path.segments().iter().any(|segment| matches!(segment, Segment::Key(key) if key.contains('\\'))) {
            true => Err(self.error("a key in `attr` contains a backslash; refer to the enclosing value instead")),
            false => Ok(path.segments().to_vec()),
        }
    }

    fn items<'j>(&self, items: impl IntoIterator<Item = &'j Json>) -> Result<Vec<Expr>> {
        items.into_iter().enumerate().map(|(index, item)| self.child(format_args!("[{index}]")).operand(item)).collect()
    }

    fn entries<'j>(&self, entries: impl IntoIterator<Item = (&'j String, &'j Json)>) -> Result<BTreeMap<String, Expr>> {
        let mut lowered = BTreeMap::new();
        for (key, value) in entries {
            if key.len() > MAX_KEY_BYTES {
                return Err(self.error(format!("a key is longer than {MAX_KEY_BYTES} bytes; shorten it")));
            }
            let child = self.child(format_args!(".{key}"));
            if key == SIGNATURE_KEY {
                return Err(child.error("Pulumi reserves this key for special values; use another"));
            }
            if lowered.insert(key.clone(), child.operand(value)?).is_some() {
                return Err(duplicate(&child.location));
            }
        }
        Ok(lowered)
    }
}
