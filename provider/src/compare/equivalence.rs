//! Applies the equivalence rules, in order, to values that are not equal.

use metadata::model::EqualityHint;
use metadata::view::Type;
use value::Value;

use super::input_context::At;
use super::{Against, Comparison, Secrecy, arn, document, hints, policy, scalars};
use crate::model::convert::{Select, value_to_cfn};
use crate::model::marks::Rule;
use crate::model::place::Place;

impl Comparison {
    /// Whether the service treats two unequal values as the same. Unknowns never match.
    ///
    /// If secretness counts, values that contain secrets do not match either: the rules cannot pair their parts.
    pub(super) fn equivalent(&self, first: &Value, second: &Value, place: Place, at: At<'_>) -> bool {
        if self.secrecy == Secrecy::Counts && (first.contains_secret() || second.contains_secret()) {
            return false;
        }
        let hint = place.marks.hint();
        if hint.is_some_and(|hint| self.hint_counts(hint) && hints::same(hint, first, second, self.against)) {
            return true;
        }
        if hint == Some(EqualityHint::ArnOrId) && self.is_unchanged(at) && may_be_key_alias(first, second) {
            return true;
        }
        let is_free_form = self.against.is_live() && matches!(place.ty, Type::Any);
        if is_free_form && hints::as_text(first).is_some_and(|text| hints::as_text(second) == Some(text)) {
            return true;
        }
        if let Some(rule) = place.marks.rewrite()
            && self.rule_explains(rule, second, place, at)
        {
            return true;
        }
        if hints::is_text_of(place.ty, first, second, self.against) {
            return true;
        }
        if self.against.is_live()
            && (self.is_normalized_scalar(first, second, place, at) || self.is_same_document(first, second, place, at))
        {
            return true;
        }
        if place.accepts_cfn_names() && is_sent_alike(first, second, place) {
            return true;
        }
        if place.may_hold_policy() && policy::equivalent(first, second) == Some(true) {
            return true;
        }
        match (first, second) {
            (Value::String(one), Value::String(other)) => {
                self.against.is_live()
                    && self.names_match_arns
                    && place.is_immutable()
                    && arn::same_resource(one, other)
            }
            _ => false,
        }
    }

    /// Whether the live scalar is a normalized input. Tags and variables preserve the exact string, so reformatting a
    /// timestamp or address in the program is a change, unless the property is immutable.
    fn is_normalized_scalar(&self, input: &Value, live: &Value, place: Place, at: At<'_>) -> bool {
        let is_immutable = place.is_immutable();
        let may_be_verbatim =
            matches!(input.unsecret(), Value::String(_)) && !scalars::is_listed(place.ty) && !is_immutable;
        (!may_be_verbatim || self.is_unchanged(at)) && scalars::is_form_of(place.ty, input, live)
    }

    /// Whether both values are the same JSON document. Reformatting a JSON string in the program is a change, because
    /// some services use the exact string.
    fn is_same_document(&self, input: &Value, live: &Value, place: Place, at: At<'_>) -> bool {
        let is_comparable = match (input, live) {
            (Value::String(_), Value::String(_)) => {
                matches!(place.ty, Type::Any | Type::String | Type::Union(_)) && self.is_unchanged(at)
            }
            (Value::String(_), _) | (_, Value::String(_)) => true,
            _ => false,
        };
        is_comparable && document::equivalent(input, live, self.against)
    }

    /// Whether the input is known to be unchanged, so that the live value need not be derivable from it.
    fn is_unchanged(&self, at: At<'_>) -> bool {
        // Constant results are allowed only where the inputs cannot have changed.
        self.against.is_live()
            && at.first.transforms_and_steps().is_some_and(|(transforms, _)| !transforms.rejects_constants())
    }

    /// Whether the property transform maps the input to the live value, or two desired values to the same result.
    fn rule_explains(&self, rule: Rule, second: &Value, place: Place, at: At<'_>) -> bool {
        let Some((transforms, steps)) = at.first.transforms_and_steps() else { return false };
        if self.against.is_live() && !self.names_match_arns {
            return false;
        }
        // The hint respects version component boundaries; the transform's pattern does not.
        if transforms.rejects_constants() && place.marks.hint() == Some(EqualityHint::VersionPrefix) {
            return false;
        }
        match self.against {
            Against::Live(_) | Against::Exactly => transforms.explains(&steps, rule, second, place),
            Against::Desired => at
                .second
                .transforms_and_steps()
                .is_some_and(|(other, other_steps)| transforms.alike(&steps, rule, other, &other_steps)),
        }
    }

    fn hint_counts(&self, hint: EqualityHint) -> bool {
        hint != EqualityHint::ArnOrId || self.names_match_arns
    }
}

/// Whether both values convert to the same CloudFormation JSON.
fn is_sent_alike(first: &Value, second: &Value, place: Place) -> bool {
    let sent = |value| value_to_cfn(value, place, Select::All).ok().flatten();
    sent(first).is_some_and(|first| sent(second) == Some(first))
}

/// Whether `first` is a KMS alias that could refer to the key `second`.
fn may_be_key_alias(first: &Value, second: &Value) -> bool {
    matches!((first.as_str(), second.as_str()), (Some(alias), Some(key)) if arn::may_be_alias_of(alias, key))
}
