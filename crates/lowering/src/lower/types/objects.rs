//! Lowers object types: definitions once per resource, and inline objects on every visit.

use super::{Registered, TypeBuilder, Typed};
use crate::compat::baseline::property_type;
use crate::compat::inventory::Members;
use crate::compat::names::NameStatus;
use crate::docs::constraints;
use crate::lower::combine::with_members_of_alternatives;
use crate::lower::pointers::declaring;
use crate::lower::retired;
use crate::package::deprecation::NOW_REQUIRED;
use crate::package::rules::Rule;
use crate::package::text;
use crate::package::{ObjectType, PropertySpec, Token, TypeDefinition, TypeSpec};
use crate::source::error::LowerError;
use cfn::Node;
use cfn::naming::{has_acronym, lower_acronyms, to_cfn, to_sdk};
use metadata::model;
use serde_json::Value;
use std::collections::{BTreeMap, HashSet};

/// Properties named like their C# class, which the SDK generator does not detect.
///
/// Columns: CloudFormation name, C# name, reason.
const CSHARP_NAMES: &[(&str, &str, &str)] =
    &[("ClusterLogging", "ClusterLoggingValue", "the class around it is called ClusterLogging in EKS")];

impl<'a> TypeBuilder<'a> {
    /// Lowers an object definition. Its token and slot are assigned before its properties, so it can be recursive.
    pub(super) fn definition_object(
        &mut self,
        definition: &'a str,
        name: &str,
        node: &Node,
    ) -> Result<Typed, LowerError> {
        let released = self.renamed_object(name);
        if let (None, Some((token, index))) = (&released, self.by_definition.get(definition).cloned()) {
            self.note(Rule::KnownDefinition);
            return Ok(Typed::new(TypeSpec::Ref(token), model::Type::Object(index)));
        }

        self.check_name(name, Some(definition))?;
        let token = released.unwrap_or_else(|| self.object_token(name));
        // The first definition with this token wins.
        if let Some(index) = self.by_token.get(&token).copied() {
            self.note(Rule::KnownDefinition);
            return Ok(Typed::new(TypeSpec::Ref(token), model::Type::Object(index)));
        }

        let index = self.restored.remove(&token).unwrap_or_else(|| self.reserve(&token));
        if !self.successors.contains_key(&token) {
            self.by_definition.insert(definition, (token.clone(), index));
        }
        self.by_token.insert(token.clone(), index);

        // An object breaks inlining cycles.
        let outer_inlining = std::mem::take(&mut self.inlining);
        let object = self.object(&token, name, node, self.baseline.unshared_object(&token));
        self.inlining = outer_inlining;
        let (object, members) = object?;

        self.registered.insert(token.clone(), Registered { definition: TypeDefinition::Object(object), inline: false });
        self.trace_registered(&token);
        self.fill(index, members);
        Ok(Typed::new(TypeSpec::Ref(token), model::Type::Object(index)))
    }

    /// Lowers an inline object. No resource prefix is added to its name, and it overwrites any object type with its
    /// token.
    pub(super) fn inline_object(&mut self, parent: &str, node: &Node) -> Result<Typed, LowerError> {
        let name = format!("{parent}Properties");
        self.check_name(&name, None)?;
        self.note(Rule::InlineName);
        let token = self.renamed_object(&name).unwrap_or_else(|| self.object_token(&name));
        let index = self.reserve(&token);
        let (object, members) = self.object(&token, &name, node, self.baseline.unshared_object(&token))?;
        self.registered.insert(token.clone(), Registered { definition: TypeDefinition::Object(object), inline: true });
        self.trace_registered(&token);
        self.fill(index, members);
        let index = self.reuse(index);
        Ok(Typed::new(TypeSpec::Ref(token), model::Type::Object(index)))
    }

    /// Returns the locked token, else the preferred one, else the next free one.
    fn object_token(&mut self, name: &str) -> Token {
        let wanted = self.token(name);
        let token = match self.resolver.object(self.names, name) {
            NameStatus::Own(own) if own == name => wanted.clone(),
            NameStatus::Own(own) => self.token(own),
            NameStatus::Free if !self.is_token_reserved(&wanted) => self.avoid_enums(name, &wanted),
            NameStatus::Free | NameStatus::Taken => self.substitute(name, &wanted),
        };
        self.claim(&wanted, &token, Rule::ObjectNameTaken);
        token
    }

    /// Appends `Object` until the name no longer collides with an enum or a locked name.
    fn avoid_enums(&self, name: &str, wanted: &Token) -> Token {
        let (mut name, mut token) = (name.to_owned(), wanted.clone());
        while matches!(self.lookup(&token), Some(TypeDefinition::Enum(_)))
            || self.resolver.is_locked(&self.names.module, &name)
        {
            name.push_str("Object");
            token = self.token(&name);
        }
        token
    }

    /// Whether an earlier resource reserved the token, or this one uses it as a substitute.
    fn is_token_reserved(&self, token: &Token) -> bool {
        self.resolver.is_token_reserved(token) || self.substitutes.values().any(|substitute| substitute == token)
    }

    /// Returns a stable substitute for a token that is locked or reserved for another type.
    fn substitute(&mut self, name: &str, wanted: &Token) -> Token {
        if let Some(token) = self.substitutes.get(wanted) {
            return token.clone();
        }
        let mut number = 2;
        let token = loop {
            let name = format!("{name}{number}");
            let token = self.token(&name);
            let is_taken = self.resolver.is_locked(&self.names.module, &name)
                || self.lookup(&token).is_some()
                || self.claims.contains_key(&token);
            if !is_taken {
                break token;
            }
            number += 1;
        };
        self.substitutes.insert(wanted.clone(), token.clone());
        token
    }

    /// Lowers the properties of `node` and the `released` ones.
    pub(super) fn object(
        &mut self,
        token: &str,
        name: &str,
        node: &Node,
        released: Option<&Members>,
    ) -> Result<(ObjectType, Vec<model::Property>), LowerError> {
        let mut node = with_members_of_alternatives(node, self.schema);
        for cfn_name in retired::missing_properties(released, &node.properties, to_sdk) {
            node.to_mut().properties.insert(cfn_name, retired::placeholder());
        }

        let mut object =
            ObjectType { description: text::description(node.description.as_deref()), ..ObjectType::default() };
        let mut members = Vec::with_capacity(node.properties.len());
        let mut cfn_names = BTreeMap::new();
        let all_required: HashSet<&str> = node.required.iter().map(String::as_str).collect();
        for (cfn_name, property) in node.properties.iter() {
            self.check_property(cfn_name)?;
            let sdk_name = to_sdk(cfn_name);
            if let Some(first) = cfn_names.insert(sdk_name.clone(), cfn_name) {
                return Err(LowerError::NameCollision {
                    pointer: declaring(self.schema, first, cfn_name).unwrap_or_else(|| "#".to_owned()),
                    place: name.to_owned(),
                    first: first.to_owned(),
                    second: cfn_name.to_owned(),
                    sdk_name,
                });
            }

            self.trace_member(cfn_name, &sdk_name, Rule::PropertyName);
            let facts = released.and_then(|released| released.get(&sdk_name));
            let released_type = facts.and_then(|facts| property_type(token, &sdk_name, facts));
            let typed = self.type_as(released_type, &format!("{name}{}", lower_acronyms(cfn_name)), property)?;
            let mut spec = PropertySpec::new(typed.spec);
            spec.description = Some(constraints::describe(self.schema, property));
            if let Some((_, to, _)) = CSHARP_NAMES.iter().find(|(from, ..)| *from == cfn_name) {
                spec.extras_mut().csharp_name = Some((*to).to_owned());
            }

            if has_acronym(cfn_name) {
                object.irreversible.insert(sdk_name.clone(), cfn_name.to_owned());
            }
            if to_cfn(&sdk_name) != cfn_name {
                object.cfn_names.insert(sdk_name.clone(), cfn_name.to_owned());
            }

            let required = all_required.contains(cfn_name) && facts.is_none_or(|facts| facts.required);
            if required {
                object.required.push(sdk_name.clone());
            } else if all_required.contains(cfn_name) {
                spec.prepend_notice(NOW_REQUIRED);
            }

            members.push(model::Property {
                name: sdk_name.clone(),
                cfn_name: cfn_name.to_owned(),
                ty: typed.view,
                input: true,
                required,
                default: self.scalar_default(property),
            });
            object.properties.insert(sdk_name, spec);
        }

        object.required.sort_unstable();
        members.sort_unstable_by(|a, b| a.name.cmp(&b.name));
        Ok((object, members))
    }

    /// The scalar default of a property as JSON text: its own, or that of the definition it refers to.
    pub(crate) fn scalar_default(&self, property: &Node) -> Option<String> {
        let own = property.default_value();
        let default = own.or_else(|| self.schema.resolve(property).and_then(Node::default_value))?;
        match default {
            Value::Bool(_) | Value::Number(_) | Value::String(_) => Some(default.to_string()),
            Value::Null | Value::Array(_) | Value::Object(_) => None,
        }
    }

    /// Reserves a slot for a runtime object type.
    pub(super) fn reserve(&mut self, token: &str) -> u32 {
        let index = u32::try_from(self.view.len()).unwrap_or(u32::MAX);
        self.view.push(model::ObjectType { token: token.to_owned(), properties: Vec::new() });
        self.view_by_token.entry(token.to_owned()).or_default().push(index);
        index
    }

    pub(super) fn fill(&mut self, index: u32, members: Vec<model::Property>) {
        if let Some(object) = self.view.get_mut(index as usize) {
            object.properties = members;
        }
    }

    /// Releases the last slot if it duplicates an earlier one, as happens when an inline object is revisited.
    fn reuse(&mut self, index: u32) -> u32 {
        if index as usize + 1 != self.view.len() {
            return index;
        }
        let Some(last) = self.view.last() else { return index };
        let Some(same_token) = self.view_by_token.get_mut(&last.token) else { return index };
        let equals_last = |known: &u32| self.view.get(*known as usize) == Some(last);
        match same_token.iter().copied().find(equals_last) {
            Some(known) if known != index => {
                same_token.pop();
                self.view.pop();
                known
            }
            Some(_) | None => index,
        }
    }
}
