//! Moves the non-null scalars of secrets, and of the variables that they use, out of the program text. Keys stay.

use std::collections::BTreeMap;

use serde_json::Value as Json;

use crate::program::{Expr, Program};

struct Extractor<'a> {
    secrets: &'a mut BTreeMap<String, Json>,
    /// By node, whether it is a variable that a secret uses.
    used_in_secret: Vec<bool>,
}

pub(super) fn extract(program: &mut Program) {
    let mut extractor = Extractor { secrets: &mut program.secrets, used_in_secret: vec![false; program.nodes.len()] };
    program.outputs.values_mut().for_each(|output| extractor.visit(output, false));
    // In reverse order, every use of a variable comes before its definition.
    for &id in program.order.iter().rev() {
        extractor.visit(&mut program.nodes[id].value, extractor.used_in_secret[id]);
    }
}

impl Extractor<'_> {
    fn visit(&mut self, expr: &mut Expr, in_secret: bool) {
        match expr {
            Expr::Scalar(value) if in_secret && !value.is_null() => {
                let key = format!("s{}", self.secrets.len());
                self.secrets.insert(key.clone(), value.take());
                *expr = Expr::Encrypted(key);
            }
            Expr::Variable(id) => self.used_in_secret[*id] |= in_secret,
            Expr::List(items) | Expr::Concat(items) => items.iter_mut().for_each(|item| self.visit(item, in_secret)),
            Expr::Object(entries) => entries.values_mut().for_each(|value| self.visit(value, in_secret)),
            Expr::Format(inner) => self.visit(inner, in_secret),
            Expr::Secret(inner) => self.visit(inner, true),
            Expr::Scalar(_) | Expr::Attribute(..) | Expr::Encrypted(_) => {}
        }
    }
}
