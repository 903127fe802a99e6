//! Copies inputs and locals whose value depends on the property that uses them.
//!
//! One map of tags can be a list in one resource and a map in another, so each expected type that changes it gets a
//! copy. The copies share their literals: if one of them becomes secret, none keeps the literal in plaintext.

use std::collections::HashSet;

use serde_json::Value as Json;

use crate::ir::ValueType;
use crate::program::{Expr, Node, NodeId, Program};

pub(super) struct Variables<'a> {
    program: &'a mut Program,
    /// By node, known once it is checked.
    types: Vec<ValueType>,
    /// By node, the end of its chain of plain references.
    definitions: Vec<NodeId>,
    /// The variables that [`Self::share_literals`] created. They depend on nothing, and so come first in the order.
    literals: Vec<NodeId>,
}

impl<'a> Variables<'a> {
    /// Returns the declared nodes in order. The program's order is rebuilt as they are checked.
    pub(super) fn new(program: &'a mut Program) -> (Self, Vec<NodeId>) {
        let (order, count) = (std::mem::take(&mut program.order), program.nodes.len());
        let definitions = (0..count).collect();
        (Self { program, types: vec![ValueType::Any; count], definitions, literals: Vec::new() }, order)
    }

    pub(super) fn finish(self) {
        self.program.order.splice(..0, self.literals);
    }

    pub(super) fn value_type(&self, id: NodeId) -> ValueType {
        self.types[id]
    }

    pub(super) fn definition(&self, id: NodeId) -> NodeId {
        self.definitions[id]
    }

    pub(super) fn value(&mut self, id: NodeId) -> &mut Expr {
        &mut self.program.nodes[id].value
    }

    /// Returns a key whose value is a literal null, in a value or in the variables that it uses and `searched` lacks.
    pub(super) fn find_null_member(&self, value: &Expr, searched: &mut HashSet<NodeId>) -> Option<String> {
        let (mut pending, mut found) = (vec![value], None);
        while let Some(value) = pending.pop() {
            value.walk(&mut |expr| match expr {
                Expr::Variable(id) if searched.insert(*id) => pending.push(&self.program.nodes[*id].value),
                Expr::Object(entries) if found.is_none() => {
                    found = entries.iter().find(|(_, it)| **it == Expr::Scalar(Json::Null)).map(|(key, _)| key.clone());
                }
                _ => {}
            });
        }
        found
    }

    pub(super) fn define(&mut self, id: NodeId, value: Expr, ty: ValueType) {
        if let Expr::Variable(other) = value {
            self.definitions[id] = self.definitions[other];
        }
        (self.program.nodes[id].value, self.types[id]) = (value, ty);
        self.program.order.push(id);
    }

    pub(super) fn add_copy(&mut self, original: NodeId, value: Expr, ty: ValueType) -> NodeId {
        let id = self.add(original, Expr::Scalar(Json::Null), ty);
        self.define(id, value, ty);
        id
    }

    /// Moves the literals of a variable to variables of their own.
    pub(super) fn share_literals(&mut self, id: NodeId) {
        let mut value = self.value(id).take();
        self.extract_literals(id, &mut value);
        *self.value(id) = value;
    }

    fn extract_literals(&mut self, owner: NodeId, value: &mut Expr) {
        let ty = match value {
            Expr::Scalar(Json::String(_)) => ValueType::String,
            Expr::Scalar(Json::Number(_)) => ValueType::Number,
            Expr::Scalar(Json::Bool(_)) => ValueType::Bool,
            Expr::List(items) | Expr::Concat(items) => {
                return items.iter_mut().for_each(|item| self.extract_literals(owner, item));
            }
            Expr::Object(entries) => return entries.values_mut().for_each(|item| self.extract_literals(owner, item)),
            Expr::Format(inner) | Expr::Secret(inner) => return self.extract_literals(owner, inner),
            Expr::Scalar(_) | Expr::Variable(_) | Expr::Attribute(..) | Expr::Encrypted(_) => return,
        };
        let id = self.add(owner, value.take(), ty);
        self.literals.push(id);
        *value = Expr::Variable(id);
    }

    fn add(&mut self, named_after: NodeId, value: Expr, ty: ValueType) -> NodeId {
        let (id, name) = (self.program.nodes.len(), self.program.nodes[named_after].name.clone());
        self.program.nodes.push(Node { name, value, resource: None });
        self.types.push(ty);
        self.definitions.push(id);
        id
    }
}
