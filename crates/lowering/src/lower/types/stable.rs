//! Preserves the released type of a position when its schema is only restructured or constrained.
//!
//! The SDK types follow the shape of the schema, so an edit that changes nothing for AWS can stop programs from
//! compiling. For example, a string property gains an `enum`. Lowering that afresh would introduce an enum type, so the
//! property stays a string.

use super::{TypeBuilder, Typed};
use crate::compat::inventory::TypeFacts;
use crate::compat::names::NameStatus;
use crate::lower::combine::{flatten, merge_key_patterns, merge_object_union, without_union};
use crate::lower::retired;
use crate::package::rules::Rule;
use crate::package::{Token, TypeSpec};
use crate::source::error::LowerError;
use cfn::Node;
use cfn::schema::{JsonType, TypeList};
use metadata::model;
use std::collections::HashSet;
use std::mem;

impl TypeBuilder<'_> {
    /// Lowers a node at a position whose type was `released`.
    pub(crate) fn type_as(
        &mut self,
        released: Option<TypeSpec>,
        parent: &str,
        node: &Node,
    ) -> Result<Typed, LowerError> {
        let outer = mem::replace(&mut self.released, released);
        let typed = self.type_of(parent, node);
        self.released = outer;
        typed
    }

    /// Lowers the items of the current array or the values of the current map.
    pub(super) fn element_type(&mut self, parent: &str, node: &Node) -> Result<Typed, LowerError> {
        let released = match &self.released {
            // A map definition with deeply nested values is lowered in full and only then published as a map of any.
            Some(TypeSpec::Map(values)) if **values == TypeSpec::Any && self.is_collection(node) => None,
            Some(TypeSpec::Array(element) | TypeSpec::Map(element)) => Some((**element).clone()),
            Some(TypeSpec::Any) => Some(TypeSpec::Any),
            _ => None,
        };
        self.type_as(released, parent, node)
    }

    fn is_collection(&self, node: &Node) -> bool {
        self.schema.resolve(node).is_some_and(|node| !node.items.is_empty() || node.map_value().is_some())
    }

    /// Like `classify`, but prefers the released type.
    pub(super) fn classify_stable(&mut self, parent: &str, node: &Node) -> Result<Typed, LowerError> {
        let Some(released) = self.released.clone() else { return self.classify(parent, node) };
        if let Some(document) = self.released_document(node)? {
            return Ok(document);
        }
        if retired::is_placeholder(node) || retired::is_retired_resource(self.schema) || self.refines(&released, node) {
            return self.restore(&released);
        }
        let reshaped = self.reshape(&released, parent, node);
        let typed = self.classify(parent, reshaped.as_ref().unwrap_or(node))?;
        if typed.spec == released { Ok(typed) } else { self.reconcile(&released, typed) }
    }

    /// Whether the node would introduce a named type for values that the released type already covers.
    fn refines(&self, released: &TypeSpec, node: &Node) -> bool {
        let Some(node) = self.schema.resolve(node) else { return false };
        let is_enum = !node.enumeration.is_empty() && node.types.first() == Some(JsonType::String);
        match released {
            TypeSpec::String => is_enum,
            // Programs write the keys of an untyped value in CloudFormation's spelling, which an object type rejects.
            TypeSpec::Any => is_enum || !node.properties.is_empty(),
            _ => false,
        }
    }

    /// Rewrites a node so that it lowers to the same kind of type as `released`. The result may accept more values.
    fn reshape(&self, released: &TypeSpec, parent: &str, node: &Node) -> Option<Node> {
        let is_typed = |node: &Node| node.reference.is_some() || node.is_union() || !node.completed_types().is_empty();
        match released {
            TypeSpec::Any => None,
            _ if !is_typed(node) => node.all_of.iter().find(|part| is_typed(part)).cloned(),
            TypeSpec::Map(_) => merge_key_patterns(self.schema.resolve(node)?),
            TypeSpec::Ref(_) if node.is_union() && !node.enumeration.is_empty() => Some(without_union(node)),
            TypeSpec::Ref(_) if node.is_union() && node.properties.is_empty() => match flatten(node).as_slice() {
                // The numbered type exists if the union itself was released.
                [only] => (!only.properties.is_empty()
                    && !self.resolver.is_locked(&self.names.module, &format!("{parent}0Properties")))
                .then(|| Node::clone(only)),
                _ => merge_object_union(&Node { types: TypeList::one(JsonType::Object), ..node.clone() }),
            },
            _ => None,
        }
    }

    /// Resolves a difference between the released and the lowered type. An incompatible lowered type wins.
    fn reconcile(&mut self, released: &TypeSpec, typed: Typed) -> Result<Typed, LowerError> {
        let released_enum = self.baseline.enum_token(released).cloned().map(TypeSpec::Ref);
        match (released, &typed.spec, released_enum) {
            (TypeSpec::Any, ..) | (TypeSpec::Number, TypeSpec::Integer, _) => self.restore(released),
            (_, TypeSpec::String, Some(values)) => self.restore(&TypeSpec::Union(vec![values, TypeSpec::String])),
            (_, lowered, Some(values)) if *lowered == values => Ok(Typed::new(released.clone(), typed.view)),
            (TypeSpec::Union(arms), ..) => self.with_released_arms(arms, typed),
            _ => Ok(typed),
        }
    }

    /// Returns a union of the released arms in their order, followed by the new ones.
    fn with_released_arms(&mut self, released: &[TypeSpec], typed: Typed) -> Result<Typed, LowerError> {
        let mut lowered: Vec<Typed> = match (typed.spec, typed.view) {
            (TypeSpec::Union(specs), model::Type::Union(views)) => {
                specs.into_iter().zip(views).map(|(spec, view)| Typed::new(spec, view)).collect()
            }
            (spec, view) => vec![Typed::new(spec, view)],
        };
        let mut arms = Vec::with_capacity(released.len());
        for spec in released {
            arms.push(match lowered.iter().position(|arm| arm.spec == *spec) {
                Some(index) => lowered.remove(index),
                None => self.restore(spec)?,
            });
        }
        arms.extend(lowered);
        Ok(Typed::union(arms))
    }

    /// Returns the released token of the current object if its definition was renamed, inlined or extracted.
    pub(super) fn renamed_object(&mut self, name: &str) -> Option<Token> {
        let token = self.released.as_ref()?.token()?.clone();
        self.baseline.unshared_object(&token)?;
        if self.resolver.object(self.names, name) == NameStatus::Own(local_name(&token)) {
            return None;
        }
        // If one definition was split in two, only one of them can have the token.
        let mut others = self.schema.definitions.iter().filter(|(other, _)| !self.inlining.contains(other));
        if others.any(|(other, _)| self.definition_type_name("", other).0 == local_name(&token))
            || self.successors.entry(token.clone()).or_insert_with(|| name.to_owned()) != name
        {
            return None;
        }
        self.note(Rule::NameLocked);
        Some(token)
    }

    /// If the current enum was released with one owner, returns its token and adds the values that `values` lacks.
    pub(super) fn released_enum(&self, values: &mut Vec<String>) -> Option<Token> {
        let token = self.baseline.enum_token(self.released.as_ref()?)?;
        let TypeFacts::Enum(released) = self.baseline.unshared_type(token)? else { return None };
        let current: HashSet<&String> = values.iter().collect();
        let retired: Vec<String> = released.keys().filter(|value| !current.contains(value)).cloned().collect();
        values.extend(retired);
        Some(token.clone())
    }
}

/// Returns the last part of a token.
pub(super) fn local_name(token: &str) -> &str {
    token.rsplit(':').next().unwrap_or(token)
}
