//! `Fn::Sub`, concatenation and dynamic references.
//!
//! CloudFormation looks for `{{resolve:…}}` in the finished string, so a reference can span the parts of a join:
//! `["{{resolve:ssm:", {Ref: Name}, "}}"]`. Each concatenation is therefore flattened and then searched again.

use std::collections::HashMap;

use super::functions::{Parser, Result};
use super::{DynamicReference, Expr, ExprKind};
use crate::diagnostic::{Location, error};
use crate::document::Node;

const OPENING: &str = "{{resolve:";

impl Parser<'_> {
    pub(super) fn sub(&mut self, argument: &Node) -> Result<ExprKind> {
        let (text, variables) = match argument.items() {
            Ok([text, variables]) => (text, variables.entries()?),
            Ok([text]) => (text, [].as_slice()),
            _ => (argument, [].as_slice()),
        };
        let variables: HashMap<_, _> = variables.iter().map(|(name, value)| (name.as_str(), value)).collect();

        let at = &argument.at;
        let mut parts = Vec::new();
        let mut rest = text.text()?;
        while let Some((before, after)) = rest.split_once("${") {
            // Only the marker is dropped, since the braces may hold a variable: `${!prefix-${Name}}`.
            if let Some(after) = after.strip_prefix('!') {
                parts.extend([string(at, before), string(at, "${")]);
                rest = after;
                continue;
            }

            let Some((name, after)) = after.split_once('}') else { break };
            parts.push(string(at, before));
            rest = after;
            if let Some(value) = variables.get(name.trim()) {
                parts.push(self.expr(value));
            } else {
                let kind = match name.trim().split_once('.') {
                    Some((resource, attribute)) => self.attribute(resource, attribute, at),
                    None => self.reference(name.trim(), at),
                };
                let kind = kind.map_err(|mut cause| {
                    cause.help = format!("{} To keep `${{…}}` as text, write `${{!…}}`", sentence(&cause.help));
                    cause
                });
                parts.push(self.recover(kind, at));
            }
        }

        parts.push(string(at, rest));
        concat(at, parts)
    }
}

fn sentence(help: &str) -> String {
    if help.ends_with('?') { help.to_owned() } else { format!("{help}.") }
}

pub(super) fn string(at: &Location, text: &str) -> Expr {
    Expr { at: at.clone(), kind: ExprKind::String(text.to_owned()) }
}

/// Concatenates strings, and recognizes the dynamic references in the result.
pub(super) fn concat(at: &Location, parts: Vec<Expr>) -> Result<ExprKind> {
    let mut result = Vec::new();
    // The start in `result` of a reference that is not closed yet.
    let mut open = None;

    for part in flatten(parts) {
        let Some(mut rest) = part.constant() else {
            result.push(part);
            continue;
        };
        loop {
            match open {
                None => {
                    let Some((before, after)) = rest.split_once(OPENING) else { break };
                    result.extend([string(at, before), string(at, OPENING)]);
                    (open, rest) = (Some(result.len()), after);
                }
                Some(start) => {
                    let Some((before, after)) = rest.split_once("}}") else { break };
                    result.push(string(at, before));
                    let reference = dynamic_reference(at, flatten(result.split_off(start)))?;
                    result.pop();
                    result.push(part.with(ExprKind::Dynamic(Box::new(reference))));
                    (open, rest) = (None, after);
                }
            }
        }
        result.push(string(at, rest));
    }

    Ok(joined(at, result).kind)
}

/// Inlines nested concatenations, merges adjacent constants and drops empty ones.
fn flatten(parts: Vec<Expr>) -> Vec<Expr> {
    let mut result: Vec<Expr> = Vec::new();
    let parts = parts.into_iter().flat_map(|part| match part.kind {
        ExprKind::Concat(inner) => inner,
        _ => vec![absent_as_empty(part)],
    });
    for part in parts {
        match (part.constant(), result.last_mut().map(|last| &mut last.kind)) {
            (Some(""), _) => {}
            (Some(text), Some(ExprKind::String(last))) => last.push_str(text),
            (Some(text), _) => result.push(string(&part.at, text)),
            (None, _) => result.push(part),
        }
    }
    result
}

fn absent_as_empty(expr: Expr) -> Expr {
    let kind = match expr.kind {
        ExprKind::NoValue | ExprKind::Null => ExprKind::String(String::new()),
        ExprKind::If { condition, then, otherwise } => {
            let [then, otherwise] = [then, otherwise].map(|branch| Box::new(absent_as_empty(*branch)));
            ExprKind::If { condition, then, otherwise }
        }
        kind => kind,
    };
    Expr { at: expr.at, kind }
}

fn joined(at: &Location, parts: Vec<Expr>) -> Expr {
    match <[Expr; 1]>::try_from(flatten(parts)) {
        Ok([only]) => only,
        Err(parts) if parts.is_empty() => string(at, ""),
        Err(parts) => Expr { at: at.clone(), kind: ExprKind::Concat(parts) },
    }
}

/// Parses the parts between `{{resolve:` and `}}`.
fn dynamic_reference(at: &Location, mut parts: Vec<Expr>) -> Result<DynamicReference> {
    let first = parts.first().and_then(Expr::constant).unwrap_or_default().to_owned();
    let Some((service @ ("ssm" | "ssm-secure" | "secretsmanager"), rest)) = first.split_once(':') else {
        let help = "after `{{resolve:`, write `ssm:`, `ssm-secure:` or `secretsmanager:`";
        return Err(error(at, "unknown service in a dynamic reference", help));
    };
    parts[0] = string(at, rest);
    if service != "secretsmanager" {
        return Ok(DynamicReference::Parameter { name: joined(at, parts), is_secure: service == "ssm-secure" });
    }

    // The id can be an ARN, whose colons are not separators.
    let mut selector = Vec::new();
    let end_of_id = parts.iter().enumerate().find_map(|(index, part)| {
        let text = part.constant()?;
        let (id, rest) = text.split_at(text.find(":SecretString").or_else(|| text.find("::"))?);
        Some((index, string(at, id), string(at, &rest[1..])))
    });
    if let Some((index, id, rest)) = end_of_id {
        selector = parts.split_off(index);
        selector[0] = rest;
        parts.push(id);
    }

    let fields = split_fields(at, &selector).into_iter().skip(1).collect();
    let selector = joined(at, selector).to_string().trim_end_matches(':').to_owned();
    Ok(DynamicReference::Secret { id: joined(at, parts), selector, fields })
}

/// Splits at the colons in the constant parts.
fn split_fields(at: &Location, parts: &[Expr]) -> Vec<Expr> {
    let (mut fields, mut field) = (Vec::new(), Vec::new());
    for part in parts {
        let Some(text) = part.constant() else {
            field.push(part.clone());
            continue;
        };
        for (index, piece) in text.split(':').enumerate() {
            if index > 0 {
                fields.push(joined(at, std::mem::take(&mut field)));
            }
            field.extend((!piece.is_empty()).then(|| string(at, piece)));
        }
    }
    fields.push(joined(at, field));
    fields
}
