//! Parses the names and delimiters that must be known before the deployment.
//!
//! Only there does the parser replace `Fn::FindInMap` by its result. Elsewhere the lookup stays, for the translation
//! and for adoption.

use std::collections::HashMap;

use super::functions::{Parser, Result};
use super::{Expr, ExprKind};
use crate::diagnostic::{Diagnostic, Location, error};
use crate::document::{BYTES_PER_NODE, Node};

/// The values of all mappings, by the mapping's name and the two keys.
pub(super) struct MappingValues(HashMap<[String; 3], Expr>);

impl MappingValues {
    pub fn new(mappings: &[(String, Expr)]) -> Self {
        let mut values = HashMap::new();
        for (name, mapping) in mappings {
            for (first, row) in mapping.entries() {
                let entries = row.entries().iter();
                values.extend(entries.map(|(second, value)| ([name, first, second].map(String::clone), value.clone())));
            }
        }
        Self(values)
    }
}

impl Parser<'_> {
    /// Parses a name or delimiter. It may be a function of constants, as a loop leaves it.
    pub fn constant(&mut self, node: &Node) -> Result<String> {
        if node.single_entry().is_none() {
            return Ok(node.text()?.to_owned());
        }
        let value = Expr { at: node.at.clone(), kind: self.folding_lookups(|parser| parser.kind(node))? };
        value.constant().map(str::to_owned).ok_or_else(|| not_constant(&value))
    }

    /// Runs `parse`, during which a lookup with constant keys becomes its result.
    pub fn folding_lookups<T>(&mut self, parse: impl FnOnce(&mut Self) -> T) -> T {
        let outer = std::mem::replace(&mut self.folds_lookups, true);
        let result = parse(self);
        self.folds_lookups = outer;
        result
    }

    /// Returns the result of a `lookup` that can be folded, or else the lookup.
    pub fn fold_lookup(&mut self, lookup: ExprKind, at: &Location) -> Result<ExprKind> {
        let values = self.mapping_values.as_ref().filter(|_| self.folds_lookups);
        let (Some(values), Some(path), ExprKind::FindInMap { default, .. }) = (values, constant_path(&lookup), &lookup)
        else {
            return Ok(lookup);
        };
        let Some(value) = values.0.get(&path.map(str::to_owned)).or(default.as_deref()) else { return Ok(lookup) };

        let mut size = 0;
        value.walk(&mut |expr| size += 1 + expr.constant().map_or(0, str::len) / BYTES_PER_NODE);
        self.budget.spend(size, 0, at)?;
        Ok(value.kind.clone())
    }
}

/// Returns the mapping and the keys of a lookup, unless a key is computed.
fn constant_path(kind: &ExprKind) -> Option<[&str; 3]> {
    let ExprKind::FindInMap { mapping, keys, .. } = kind else { return None };
    Some([mapping.as_str(), keys[0].constant()?, keys[1].constant()?])
}

fn not_constant(value: &Expr) -> Diagnostic {
    // A lookup with constant keys remains only if it has no result.
    let mut missing = None;
    value.walk(&mut |expr| missing = missing.or_else(|| constant_path(&expr.kind)));
    match missing {
        Some([mapping, first, second]) => {
            let message = format!("the mapping `{mapping}` has no value for the keys `{first}` and `{second}`");
            error(&value.at, message, "add it, or correct the keys")
        }
        None => {
            let help = "write the text, or choose between constants with `Fn::If` around the whole function";
            error(&value.at, "this name or delimiter must be a constant", help)
        }
    }
}
