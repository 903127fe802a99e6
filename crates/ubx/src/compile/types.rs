//! Checks values against declared types and package schemas.
//!
//! This pass also adapts values to the schema. For example, it normalizes property names, marks secret properties,
//! converts tag maps to lists and fills in required constants. Unions and enum values are left to the provider.
//! The keys of a free-form object are data, and stay as written.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use package_schema::{NamedType, Object, Package, Property, Type};
use serde_json::Value as Json;
use value::Segment;

use super::scope::{Declaration, Scope, Source, duplicate};
use super::tags;
use super::variables::Variables;
use crate::error::{Error, Result};
use crate::ir::{MAX_DEPTH, ValueType};
use crate::program::{Expr, NodeId, Program};

/// Variables can nest without limit. Beyond this depth, their contents are left to the provider.
const MAX_VARIABLE_DEPTH: usize = 2 * MAX_DEPTH;

struct Checker<'a> {
    scope: &'a Scope<'a>,
    variables: Variables<'a>,
    /// The results of [`Self::conform`], by variable and expected type.
    conformed: HashMap<(NodeId, String), NodeId>,
    depth: usize,
    /// See [`Program::null_in_document`].
    null_in_document: Option<String>,
    /// The variables that have no such null.
    searched: HashSet<NodeId>,
}

pub(super) fn check(program: &mut Program, scope: &Scope<'_>) -> Result<()> {
    let mut outputs = std::mem::take(&mut program.outputs);
    let (variables, order) = Variables::new(program);
    let mut checker = Checker {
        scope,
        variables,
        conformed: HashMap::new(),
        depth: 0,
        null_in_document: None,
        searched: HashSet::new(),
    };
    for id in order {
        let mut value = checker.variables.value(id).take();
        let ty = checker.node(&mut value, &scope.declarations[id])?;
        checker.variables.define(id, value, ty);
    }
    for (name, value) in &mut outputs {
        checker.infer(value, &format!("outputs.{name}"))?;
    }
    let Checker { variables, null_in_document, .. } = checker;
    variables.finish();
    (program.outputs, program.null_in_document) = (outputs, null_in_document);
    Ok(())
}

impl Checker<'_> {
    fn node(&mut self, value: &mut Expr, Declaration { location, source, .. }: &Declaration<'_>) -> Result<ValueType> {
        match (source, value) {
            (Source::Input(input), value) => return self.expect(value, input.value_type, location),
            (Source::Resource(_, ty), Expr::Object(props)) => {
                let at = format!("{location}.props");
                self.properties(props, &ty.schema.inputs, ty.package, &at)?;
                add_required(props, &ty.schema.inputs, &at)?;
            }
            (Source::Provider(_, ty), Expr::Object(config)) => {
                self.properties(config, &ty.schema.inputs, ty.package, &format!("{location}.config"))?;
                // A provider takes even its required settings from the environment. A YAML host allows that for null.
                for (name, _) in ty.schema.inputs.properties.iter().filter(|(_, property)| property.required) {
                    config.entry(name.clone()).or_insert(Expr::Scalar(Json::Null));
                }
            }
            (_, value) => return self.infer(value, location),
        }
        Ok(ValueType::Map)
    }

    fn properties(
        &mut self,
        entries: &mut BTreeMap<String, Expr>,
        object: &Object,
        package: &Package,
        at: &str,
    ) -> Result<()> {
        for (key, mut value) in std::mem::take(entries) {
            let (name, property) = property(object, &key, at)?;
            let at = format!("{at}.{key}");
            if matches!(value, Expr::Scalar(Json::Null)) {
                continue;
            }
            self.value(&mut value, &property.ty, package, &at)?;
            if property.secret {
                value.wrap(Expr::Secret);
            }
            if entries.insert(name.clone(), value).is_some() {
                return Err(duplicate(&at));
            }
        }
        Ok(())
    }

    fn value(&mut self, value: &mut Expr, ty: &Type, package: &Package, at: &str) -> Result<()> {
        if let (Expr::Object(entries), Type::Array(element)) = (&*value, ty)
            && let Some(NamedType::Object(element)) = definition(element, package)?.as_deref()
            && let Some(list) = tags::to_list(entries, element)
        {
            *value = list;
        }
        let named = definition(ty, package)?;
        let expected = value_type(ty, named.as_deref());

        if self.null_in_document.is_none() && is_document(ty, package)? {
            self.null_in_document =
                self.variables.find_null_member(value, &mut self.searched).map(|key| format!("{at}: {key:?}"));
        }

        self.depth += 1;
        match (value, ty, named.as_deref()) {
            (Expr::Secret(inner), ..) => self.value(inner, ty, package, at)?,
            (Expr::Variable(id), ..) if matches!(expected, ValueType::List | ValueType::Map) => {
                if self.depth <= MAX_VARIABLE_DEPTH {
                    *id = self.conform(*id, ty, expected, package, at)?;
                }
            }
            (Expr::Object(entries), _, Some(NamedType::Object(object))) if !is_free_form(object) => {
                self.properties(entries, object, package, at)?;
                add_required(entries, object, at)?;
            }
            (Expr::Object(entries), Type::Map(ty), _) => {
                for (key, value) in entries {
                    self.value(value, ty, package, &format!("{at}.{key}"))?;
                }
            }
            (Expr::List(items), Type::Array(ty), _) => {
                for (index, item) in items.iter_mut().enumerate() {
                    self.value(item, ty, package, &format!("{at}[{index}]"))?;
                }
            }
            (value, ..) => _ = self.expect(value, expected, at)?,
        }
        self.depth -= 1;
        Ok(())
    }

    /// Checks the contents of a variable. Returns its definition, or a copy if the check has changed them.
    fn conform(&mut self, id: NodeId, ty: &Type, expected: ValueType, package: &Package, at: &str) -> Result<NodeId> {
        let id = self.variables.definition(id);
        let key = (id, format!("{} {ty:?}", package.header.name));
        if let Some(conformed) = self.conformed.get(&key) {
            return Ok(*conformed);
        }
        let at = self.scope.declarations.get(id).map_or_else(|| at.to_owned(), |it| format!("{at} -> {}", it.location));
        let mut copy = self.variables.value(id).clone();
        self.value(&mut copy, ty, package, &at)?;
        let mut conformed = id;
        if copy != *self.variables.value(id) {
            // Copy again now that the literals have moved out, so that the copy refers to them.
            self.variables.share_literals(id);
            copy = self.variables.value(id).clone();
            self.value(&mut copy, ty, package, &at)?;
            conformed = self.variables.add_copy(id, copy, expected);
        }
        self.conformed.insert(key, conformed);
        Ok(conformed)
    }

    /// Returns the value's type after any conversion.
    fn expect(&self, value: &mut Expr, expected: ValueType, at: &str) -> Result<ValueType> {
        match (expected, self.infer(value, at)?) {
            (ValueType::Any, known) | (known, ValueType::Any) => Ok(known),
            (ValueType::String, ValueType::Number | ValueType::Bool) => {
                value.wrap(Expr::Format);
                Ok(expected)
            }
            (_, found) if found == expected => Ok(expected),
            (_, found) => Err(Error::invalid(at, format!("expected a {expected:?}, found a {found:?}").to_lowercase())),
        }
    }

    fn infer(&self, value: &mut Expr, at: &str) -> Result<ValueType> {
        let expect_each = |items: &mut [Expr], ty| {
            let mut items = items.iter_mut().enumerate();
            items.try_for_each(|(index, item)| self.expect(item, ty, &format!("{at}[{index}]")).map(drop))
        };
        match value {
            Expr::Scalar(Json::String(_)) | Expr::Format(_) => Ok(ValueType::String),
            Expr::Scalar(Json::Number(_)) => Ok(ValueType::Number),
            Expr::Scalar(Json::Bool(_)) => Ok(ValueType::Bool),
            Expr::Scalar(_) | Expr::Encrypted(_) => Ok(ValueType::Any),
            Expr::List(items) => expect_each(items, ValueType::Any).and(Ok(ValueType::List)),
            Expr::Concat(parts) => expect_each(parts, ValueType::String).and(Ok(ValueType::String)),
            Expr::Object(entries) => {
                entries.iter_mut().try_for_each(|(key, value)| self.infer(value, &format!("{at}.{key}")).map(drop))?;
                Ok(ValueType::Map)
            }
            Expr::Variable(id) => Ok(self.variables.value_type(*id)),
            Expr::Attribute(id, path) => self.attribute(*id, path, at),
            Expr::Secret(inner) => self.infer(inner, at),
        }
    }

    fn attribute(&self, id: NodeId, path: &mut [Segment], at: &str) -> Result<ValueType> {
        let (Source::Resource(_, resource), [Segment::Key(first), rest @ ..]) =
            (&self.scope.declarations[id].source, path)
        else {
            return Err(Error::invalid(at, "expected `attr` to start with a property name, such as `id`"));
        };

        let select = |object: &Object, key: &mut String| -> Result<Type> {
            let (name, property) = property(object, key, at)?;
            key.clone_from(name);
            Ok(property.ty.clone())
        };
        let mut ty =
            if first == "id" || first == "urn" { Type::String } else { select(&resource.schema.outputs, first)? };

        for segment in rest {
            ty = match (definition(&ty, resource.package)?.as_deref(), ty, segment) {
                (Some(NamedType::Object(object)), _, Segment::Key(_)) if is_free_form(object) => Type::Any,
                (Some(NamedType::Object(object)), _, Segment::Key(key)) => select(object, key)?,
                (_, Type::Map(element), Segment::Key(_)) | (_, Type::Array(element), Segment::Index(_)) => *element,
                (named, ty, _) if value_type(&ty, named) == ValueType::Any => Type::Any,
                _ => {
                    return Err(Error::invalid(at, format!("{first:?} has no such element; check the path in `attr`")));
                }
            };
        }
        Ok(value_type(&ty, definition(&ty, resource.package)?.as_deref()))
    }
}

/// Adds the required properties that have only one value or a default, and reports any other that is missing.
fn add_required(entries: &mut BTreeMap<String, Expr>, object: &Object, at: &str) -> Result<()> {
    for (name, property) in object.properties.iter().filter(|(_, property)| property.required) {
        if !entries.contains_key(name) {
            let implied = property.constant.as_ref().or(property.default.as_ref());
            let missing = || Error::invalid(at, format!("missing required property {name:?}; add it"));
            entries.insert(name.clone(), Expr::Scalar(implied.ok_or_else(missing)?.clone()));
        }
    }
    Ok(())
}

/// Finds a property by its exact name, or else ignoring case and the underscores in `key`, which allows snake_case.
fn property<'a>(object: &'a Object, key: &str, at: &str) -> Result<(&'a String, &'a Property)> {
    let by_snake_case = || {
        let joined = key.replace('_', "");
        object.properties.iter().find(|(name, _)| name.eq_ignore_ascii_case(&joined))
    };
    let found = object.properties.get_key_value(key).or_else(by_snake_case);
    found.ok_or_else(|| Error::unknown(at, "property", key, object.names()))
}

/// Schemas use an object type without properties for any JSON object, such as the definition of a state machine.
fn is_free_form(object: &Object) -> bool {
    object.properties.is_empty()
}

/// Whether every object in a value of this type is free-form.
fn is_document(ty: &Type, package: &Package) -> Result<bool> {
    Ok(match (ty, definition(ty, package)?.as_deref()) {
        (_, Some(NamedType::Object(object))) => is_free_form(object),
        (Type::Map(value), _) => **value == Type::Any,
        (Type::Union(arms), _) => {
            let documents = arms.iter().filter(|arm| **arm != Type::String).map(|arm| is_document(arm, package));
            !documents.collect::<Result<Vec<_>>>()?.contains(&false)
        }
        _ => *ty == Type::Any,
    })
}

fn definition(ty: &Type, package: &Package) -> Result<Option<Arc<NamedType>>> {
    match ty {
        Type::Named(reference) if reference.package.is_none() => Ok(package.types.get(&reference.token)?),
        _ => Ok(None),
    }
}

fn value_type(ty: &Type, definition: Option<&NamedType>) -> ValueType {
    match (ty, definition) {
        (_, Some(NamedType::Enum { base, .. })) => value_type(base, None),
        (Type::Map(_), _) | (_, Some(NamedType::Object(_))) => ValueType::Map,
        (Type::Array(_), _) => ValueType::List,
        (Type::String, _) => ValueType::String,
        (Type::Integer | Type::Number, _) => ValueType::Number,
        (Type::Boolean, _) => ValueType::Bool,
        _ => ValueType::Any,
    }
}
