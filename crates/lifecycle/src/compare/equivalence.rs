//! Applies the equivalence rules, in order, to values that are not equal.

use metadata::model::EqualityHint;
use metadata::view::Type;
use value::Value;

use super::input_context::At;
use super::transforms::Transforms;
use super::{Against, Comparison, Leniency, Secrecy, arn, document, hints, policy, scalars};
use crate::model::convert::{Select, value_to_cfn};
use crate::model::marks::{Level, Rule};
use crate::model::place::Place;

impl Comparison {
    /// Whether the service treats two unequal values as the same. Unknowns never match.
    ///
    /// If secretness counts, values that contain secrets do not match either: the rules cannot pair their parts.
    pub(super) fn equivalent(&self, first: &Value, second: &Value, place: Place, at: At<'_>) -> bool {
        if self.secrecy == Secrecy::Counts && (first.contains_secret() || second.contains_secret()) {
            return false;
        }

        self.hint_explains(first, second, place, at)
            || place.marks.rewrite().is_some_and(|rule| self.rule_explains(rule, first, second, place, at))
            || hints::is_text_of(place.ty, first, second, self.against)
            || (self.against.is_live() && self.is_common_form(first, second, place, at))
            || (place.accepts_cfn_names() && is_sent_alike(first, second, place))
            || (place.may_hold_policy() && policy::equivalent(first, second) == Some(true))
    }

    /// Whether the path's row in `equality.yaml` makes the values equivalent.
    fn hint_explains(&self, first: &Value, second: &Value, place: Place, at: At<'_>) -> bool {
        let Some(hint) = place.marks.hint() else { return false };
        if hint != EqualityHint::ArnOrId {
            return hints::same(hint, first, second, self.against);
        }

        if self.is_unchanged(at) && may_be_key_alias(first, second) {
            return true;
        }
        // A read that has only the alias's name is of the resource's own account, which the input may not name.
        if !place.is_immutable() && first.as_str().is_some_and(|input| arn::is_arn(input) && arn::is_key_alias(input)) {
            return false;
        }

        self.names_match_arns
            && hints::same(hint, first, second, self.against)
            && !edits_key_alias(first, second, place, at)
    }

    /// Whether `live` is a form of `input` that needs neither a row nor a transform.
    fn is_common_form(&self, input: &Value, live: &Value, place: Place, at: At<'_>) -> bool {
        self.is_parameter_as_text(input, live, place)
            || self.is_normalized_scalar(input, live, place, at)
            || is_same_address(input, live, place)
            || self.is_same_document(input, live, place, at)
            || self.is_name_for_arn(input, live, place)
    }

    /// Whether an untyped parameter has only changed between a string and a number or boolean. Deeper in a document, such
    /// as an event pattern, the type matters. The top-level properties of an `ExtensionResource` are a free-form map too.
    fn is_parameter_as_text(&self, input: &Value, live: &Value, place: Place) -> bool {
        matches!(place.ty, Type::Any)
            && (matches!(place.marks.level(), Level::Entry | Level::TopProperty) || self.may_guess(place))
            && hints::as_text(input).is_some_and(|text| hints::as_text(live) == Some(text))
    }

    /// Whether one string is the ARN of the other, at a path without a row. That guess is worth its risk only where the
    /// alternative is a replacement, and the string is likely a reference. Lists and maps also hold patterns and variables.
    fn is_name_for_arn(&self, input: &Value, live: &Value, place: Place) -> bool {
        let (Value::String(input), Value::String(live)) = (input, live) else { return false };
        self.names_match_arns
            && match (place.is_immutable(), self.may_guess(place)) {
                (true, true) => arn::same_resource(input, live),
                (true, false) => {
                    !place.marks.is_in_collection() && !place.is_description() && arn::is_name_and_arn(input, live)
                }
                (false, true) => arn::is_name_and_arn(input, live),
                (false, false) => false,
            }
    }

    fn may_guess(&self, place: Place) -> bool {
        self.tolerance.at(place) == Leniency::Guesses
    }

    /// Whether the live scalar is a normalized input. Tags and variables preserve the exact string, so reformatting a
    /// timestamp or address in the program is a change, unless the property is immutable. See also [`is_same_address`].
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
            // Inside a document, a string with JSON is not the object that it encodes.
            (Value::String(_), _) | (_, Value::String(_)) => place.marks.is_property() || self.may_guess(place),
            _ => false,
        };
        is_comparable && document::equivalent(input, live, self.against)
    }

    /// Whether the input is known to be unchanged, so that the live value need not be derivable from it.
    fn is_unchanged(&self, at: At<'_>) -> bool {
        // Constant results are allowed only where the inputs cannot have changed.
        self.against.is_live() && at.first.transforms().is_some_and(|transforms| !transforms.rejects_constants())
    }

    /// Whether the property transform maps the input to the live value, or two desired values to the same result.
    fn rule_explains(&self, rule: Rule, first: &Value, second: &Value, place: Place, at: At<'_>) -> bool {
        let Some((transforms, steps)) = at.first.transforms_and_steps() else { return false };
        // The hint respects version component boundaries; the transform's pattern does not.
        if transforms.rejects_constants() && place.marks.hint() == Some(EqualityHint::VersionPrefix) {
            return false;
        }

        // A needless update is better than a lost edit, but a needless replacement is not.
        let leniency = if place.is_immutable() { Leniency::Guesses } else { self.tolerance.updatable };
        if leniency == Leniency::Strict && edits_key_alias(first, second, place, at) {
            return false;
        }

        match self.against {
            Against::Live(_) | Against::Exactly => {
                self.names_match_arns && transforms.explains(&steps, rule, second, place, leniency)
            }
            // A transform that cuts off a prefix also cuts off the account or the function that it names.
            Against::Desired if leniency == Leniency::Strict && differ_by_prefix(first, second) => false,
            Against::Desired => at
                .second
                .transforms_and_steps()
                .is_some_and(|(other, other_steps)| transforms.alike(&steps, rule, other, &other_steps)),
        }
    }
}

/// Whether two strings spell one IPv6 address, at a path that holds addresses.
fn is_same_address(input: &Value, live: &Value, place: Place) -> bool {
    input.as_str().zip(live.as_str()).is_some_and(|(input, live)| scalars::is_same_address(input, live))
        && place.holds_addresses()
}

/// Whether an updatable input may have been edited to or from a KMS alias. Every account has its own `alias/app`.
fn edits_key_alias(first: &Value, second: &Value, place: Place, at: At<'_>) -> bool {
    !place.is_immutable()
        && [first, second].into_iter().filter_map(Value::as_str).any(arn::is_key_alias)
        && at.first.transforms().is_some_and(Transforms::rejects_constants)
}

fn differ_by_prefix(first: &Value, second: &Value) -> bool {
    first
        .as_str()
        .zip(second.as_str())
        .is_some_and(|(one, other)| arn::has_tail(one, other) || arn::has_tail(other, one))
}

/// Whether both values convert to the same CloudFormation JSON.
fn is_sent_alike(first: &Value, second: &Value, place: Place) -> bool {
    let sent = |value| value_to_cfn(value, place, Select::All).ok().flatten();
    sent(first).is_some_and(|first| sent(second) == Some(first))
}

/// Whether `first` is a KMS alias that could refer to the key `second`.
///
/// The alias is not resolved, so a refresh misses that someone has selected another key. A program that needs to notice
/// that must write the key's ARN.
fn may_be_key_alias(first: &Value, second: &Value) -> bool {
    matches!((first.as_str(), second.as_str()), (Some(alias), Some(key)) if arn::may_be_alias_of(alias, key))
}
