//! Tests an input against a changed limit, pattern or list of values.

use std::cell::OnceCell;

use cfn::java_pattern::{self, Pattern};
use serde_json::Value;

use super::inputs::{elements, is_secret};
use crate::compat::changes::deployment::DeploymentKind;
use crate::compat::changes::review::{Category, Entry};
use crate::compat::constraints;

/// What a change means for an input, best first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Verdict {
    Met,
    Untested,
    Secret,
    Affected,
}

pub(super) struct Constraint {
    /// The levels of lists and maps above the constrained values.
    depth: usize,
    keyword: String,
    stored: String,
    /// The stored limit or list of values.
    operand: Value,
    pattern: OnceCell<Option<Pattern>>,
}

impl Constraint {
    pub fn of(entry: &Entry) -> Option<Self> {
        use DeploymentKind::{ConstraintChanged, LimitTightened, ValuesLost};
        let is_testable = matches!(entry.kind, Category::Deployment(ValuesLost | LimitTightened | ConstraintChanged));
        let (name, stored) = entry.fact.clone().filter(|_| is_testable)?;
        Some(Self {
            depth: name.matches("*/").count(),
            keyword: name.trim_start_matches("*/").to_owned(),
            operand: stored.parse().unwrap_or_default(),
            stored,
            pattern: OnceCell::new(),
        })
    }

    pub fn test(&self, input: &Value) -> Verdict {
        let mut values = vec![input];
        for _ in 0..self.depth {
            values = values.into_iter().flat_map(elements).collect();
        }
        let verdict = |value: &Value| match self.allows(value) {
            _ if is_secret(value) => Verdict::Secret,
            Some(true) => Verdict::Met,
            Some(false) => Verdict::Affected,
            None => Verdict::Untested,
        };
        values.into_iter().map(verdict).max().unwrap_or(Verdict::Met)
    }

    /// Returns `None` if the constraint is only known by its digest, or if its pattern cannot be evaluated.
    fn allows(&self, value: &Value) -> Option<bool> {
        let number = value.as_f64().or_else(|| value.as_str()?.parse().ok());
        let is_listed = || {
            let is_same = |it: &Value| it == value || (it.is_number() && it.as_f64() == number);
            self.operand.as_array().map(|listed| listed.iter().any(is_same))
        };
        let size = match self.keyword.as_str() {
            "allowed" => return is_listed(),
            "lost" => return is_listed().map(|is_lost| !is_lost),
            "integer" => return Some(number.is_none_or(|it| it.fract() == 0.0)),
            "pattern" => {
                let pattern = self.pattern.get_or_init(|| java_pattern::compile(&constraints::pattern(&self.stored)?));
                return value.as_str().map_or(Some(true), |text| pattern.as_ref()?.is_found(text));
            }
            "minLength" | "maxLength" => value.as_str().map(|text| text.chars().count() as f64),
            "minItems" | "maxItems" => value.as_array().map(|items| items.len() as f64),
            "minProperties" | "maxProperties" => value.as_object().map(|entries| entries.len() as f64),
            _ => number,
        };
        let limit = self.operand.as_f64().filter(|_| constraints::LIMITS.contains(&self.keyword.as_str()))?;
        Some(size.is_none_or(|size| {
            let is_excluded = self.keyword.starts_with("exclusive") && size == limit;
            !is_excluded && !constraints::is_stricter(&self.keyword, limit, size)
        }))
    }
}
