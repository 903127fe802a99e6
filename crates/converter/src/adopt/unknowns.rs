//! The values that CloudFormation does not return, and what its outputs and the resources reveal about them.
//!
//! For example, a function has `DB_URL: !Sub "postgres://app:${Password}@db"`, and AWS returns `postgres://app:hunter2@db`.
//! That gives the `NoEcho` parameter, so the program can keep its reference, and other uses of it can be checked for drift.
//! What the program looks up at each run, such as `{{resolve:ssm:…}}`, is never learned: it may have another value by now.

use std::collections::{BTreeMap, HashMap, HashSet};

use base64::Engine as _;
use value::{Map, Value};

use super::evaluate::{self, Scope, UNKNOWN, scalar};
use super::literal;
use crate::template::{DynamicReference, Expr, ExprKind, Supplied};

/// A shorter secret would be found in unrelated text.
const MIN_SECRET_LENGTH: usize = 6;

/// It has no `Debug`, because it contains secrets.
#[derive(Default)]
pub(super) struct Unknowns {
    /// The resources whose attributes no read returns.
    pub opaque: HashMap<String, Opaque>,
    /// By the text of the expression.
    facts: BTreeMap<String, Fact>,
    /// The values of the config that stands for an expression, by its description.
    pub config: BTreeMap<String, Value>,
    /// The expressions that also feed an input that no read returns. The import does not store a learned value for them:
    /// it may have drifted, no preview would show that, and a later update would send it.
    pub unverifiable: HashSet<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Opaque {
    /// The state gets the attributes that are learned. Unless the stack's outputs show them, they may be `NoEcho`.
    Custom {
        is_secret: bool,
    },
    Omitted {
        is_secret: bool,
    },
}

#[derive(Clone)]
struct Fact {
    value: Value,
    /// The input that revealed it, or `None` for an output.
    place: Option<String>,
    /// The resource and attribute that it is.
    attribute: Option<(String, String)>,
}

impl Unknowns {
    /// Says where the user finds a value, as the end of a noun phrase.
    pub fn hint(&self, expr: &Expr) -> String {
        let place = self.facts.get(&expr.to_string()).and_then(|fact| fact.place.as_ref());
        place.map(|place| format!(", which AWS has {place}")).unwrap_or_default()
    }

    pub fn learned(&self, expr: &Expr) -> Option<&Value> {
        self.facts.get(&expr.to_string()).map(|fact| &fact.value)
    }

    /// Records that no read returns what becomes of the parameters and the config in `expr`.
    pub fn mark_unverifiable(&mut self, expr: &Expr) {
        for part in evaluate::parts(expr) {
            match &part.kind {
                ExprKind::Parameter(_) => _ = self.unverifiable.insert(part.to_string()),
                ExprKind::Supplied(supplied) => _ = self.unverifiable.insert(supplied.description.clone()),
                _ => {}
            }
        }
    }

    /// Returns the `data` of a custom resource.
    pub fn data(&self, resource: &str) -> Value {
        let attributes = self.facts.values().filter_map(|fact| Some((fact.attribute.as_ref()?, &fact.value)));
        let own = attributes.filter(|((owner, _), _)| owner == resource);
        let data: Map = own.map(|((_, name), value)| (name.clone(), value.unsecret().clone())).collect();
        if self.opaque.get(resource) == Some(&Opaque::Custom { is_secret: true }) {
            Value::secret(data)
        } else {
            data.into()
        }
    }

    /// Whether `text` repeats a secret that has been learned.
    pub fn leaks(&self, text: &str) -> bool {
        let mut secrets =
            self.facts.values().filter(|fact| fact.value.is_secret()).filter_map(|fact| scalar(&fact.value));
        secrets.any(|secret| secret.len() >= MIN_SECRET_LENGTH && text.contains(&secret))
    }

    /// Records the value of config that the program reads.
    pub fn supply(&mut self, config: &Expr, value: Value) {
        self.facts.insert(config.to_string(), Fact { value, place: None, attribute: None });
    }
}

impl Scope<'_> {
    /// Returns whether the expression is secret, if it is one whose value can be learned.
    fn secrecy(&self, expr: &Expr) -> Option<bool> {
        match &expr.kind {
            ExprKind::Parameter(name) => self.is_hidden(name).then_some(true),
            ExprKind::Dynamic(reference) => {
                (!matches!(**reference, DynamicReference::Parameter { is_secure: false, .. })).then_some(true)
            }
            ExprKind::Supplied(supplied) => Some(supplied.is_secret),
            ExprKind::Attribute(name, _) | ExprKind::ComputedAttribute(name, _) => {
                match self.unknowns.opaque.get(name)? {
                    Opaque::Custom { is_secret } => {
                        Some(*is_secret || !self.unknowns.facts.contains_key(&expr.to_string()))
                    }
                    Opaque::Omitted { is_secret } => Some(*is_secret),
                }
            }
            _ => None,
        }
    }

    /// Returns the value of such an expression, which is unknown until it is learned.
    pub fn unknown_value(&self, expr: &Expr) -> Option<Value> {
        let is_secret = self.secrecy(expr)?;
        let value = self.unknowns.facts.get(&expr.to_string()).map_or(UNKNOWN, |fact| fact.value.unsecret().clone());
        Some(if is_secret { Value::secret(value) } else { value })
    }

    /// Learns from `actual` being the value of `expr`. `place` names the input that has it, or is `None` for an output.
    pub fn learn(&mut self, expr: &Expr, actual: &Value, place: Option<&str>) {
        self.learn_part(expr, actual.unsecret(), place, "as");
    }

    fn learn_part(&mut self, expr: &Expr, actual: &Value, place: Option<&str>, preposition: &str) {
        if !self.value(expr, &UNKNOWN).is_some_and(|value| value.contains_unknown()) {
            return;
        }

        match (&expr.kind, scalar(actual)) {
            (ExprKind::If { condition, then, otherwise }, _) => {
                if let Some(holds) = self.holds(condition) {
                    self.learn_part(if holds { then } else { otherwise }, actual, place, preposition);
                }
            }
            (ExprKind::Base64(inner), Some(text)) => {
                let bytes = base64::engine::general_purpose::STANDARD.decode(text).ok();
                if let Some(text) = bytes.and_then(|bytes| String::from_utf8(bytes).ok()) {
                    self.learn_part(inner, &text.into(), place, "inside");
                }
            }
            (ExprKind::Concat(parts), Some(text)) => {
                let known: Vec<_> = parts
                    .iter()
                    .map(|it| self.value(it, &UNKNOWN).map_or(Some(String::new()), |it| scalar(&it)))
                    .collect();
                for (part, piece) in parts.iter().zip(split(&known, &text).unwrap_or_default()) {
                    self.learn_part(part, &piece.into(), place, "inside");
                }
            }
            _ => self.record(expr, actual, place.map(|place| format!("{preposition} {place}"))),
        }
    }

    fn record(&mut self, expr: &Expr, actual: &Value, place: Option<String>) {
        let Some(mut is_secret) = self.secrecy(expr) else { return };
        let mut attribute = None;
        if let ExprKind::Attribute(name, key) = &expr.kind
            && let Some(Opaque::Custom { is_secret: has_secret }) = self.unknowns.opaque.get_mut(name)
        {
            *has_secret |= place.is_some();
            // It may be an id that drifted values contain too, so it does not make those secret.
            (attribute, is_secret) = (Some((name.clone(), key.clone())), false);
        }
        let value = if is_secret { Value::secret(actual.clone()) } else { actual.clone() };
        self.unknowns.facts.insert(expr.to_string(), Fact { value, place, attribute });
    }

    /// Returns what the program has in place of an expression that it cannot evaluate: the deployed value, or config.
    pub fn stand_in(&mut self, expr: &Expr, owner: Option<&str>) -> Option<ExprKind> {
        let known = self.unknowns.facts.get(&expr.to_string()).map(|fact| fact.value.clone());
        let is_credential = |text| lifecycle::model::detector::is_credential(&expr.to_string(), text);
        let is_secret = self.secrecy(expr)? || known.as_ref().and_then(Value::as_str).is_some_and(is_credential);

        let (name, description) = match (&expr.kind, &known) {
            (ExprKind::Parameter(_), _) | (ExprKind::Dynamic(_) | ExprKind::Supplied(_), None) => return None,
            (_, Some(value)) if !is_secret && !self.is_custom_attribute(expr) => {
                return Some(literal::plain(value, &expr.at).kind);
            }
            (ExprKind::Attribute(..), Some(_)) if self.is_custom_attribute(expr) => return None,
            (ExprKind::Attribute(name, attribute), _) => {
                let resource = super::survey::qualified(owner, name);
                (
                    format!("{} {attribute}", crate::translate::without_hash(name)),
                    format!("the attribute {attribute} of `{resource}`"),
                )
            }
            (ExprKind::Dynamic(reference), _) => {
                (crate::translate::secret_name(reference), format!("the deployed value of {expr}"))
            }
            _ => ("attribute".to_owned(), format!("the deployed value of {expr}")),
        };

        let description = description + &self.unknowns.hint(expr);
        self.unknowns.config.extend(known.clone().map(|value| (description.clone(), value)));
        let config = expr.with(ExprKind::Supplied(Box::new(Supplied::new(name, description, is_secret))));
        known.into_iter().for_each(|value| self.unknowns.supply(&config, value));
        Some(config.kind)
    }

    pub fn is_custom_attribute(&self, expr: &Expr) -> bool {
        matches!(&expr.kind, ExprKind::Attribute(name, _) if matches!(self.unknowns.opaque.get(name), Some(Opaque::Custom { .. })))
    }
}

/// Divides `text` among the parts of a concatenation, of which `None` matches the shortest text that fits.
fn split<'t>(parts: &[Option<String>], text: &'t str) -> Option<Vec<&'t str>> {
    let (mut pieces, mut rest) = (Vec::new(), text);
    for (index, part) in parts.iter().enumerate() {
        let length = match part {
            Some(known) => rest.starts_with(known.as_str()).then_some(known.len())?,
            None => {
                let following = parts[index + 1..].iter().map_while(Option::as_deref);
                let (count, next) = (following.clone().count(), following.collect::<String>());
                match index + 1 + count == parts.len() {
                    true => rest.strip_suffix(&next)?.len(),
                    // Two unknowns in a row have no boundary.
                    false => rest.find(&next).filter(|_| !next.is_empty())?,
                }
            }
        };
        let (piece, tail) = rest.split_at(length);
        pieces.push(piece);
        rest = tail;
    }
    rest.is_empty().then_some(pieces)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_divided_at_the_known_parts() {
        let known = |text: &str| Some(text.to_owned());
        let url = [known("db://"), None, known(":"), None, known("@"), known("host")];
        assert_eq!(split(&url, "db://app:p@ss:1@host"), Some(vec!["db://", "app", ":", "p@ss:1", "@", "host"]));
        assert_eq!(split(&url, "db://app:pass@other"), None);
        assert_eq!(split(&[None, None], "ab"), None);
    }
}
