//! Validates required properties, types and property names against the metadata, at every depth.
//!
//! Enum mismatches are warnings by default, because services accept values that are newer than their schemas.

use metadata::view::{Properties, Property, Resource, StrList, Type, TypeList};
use value::{Map, Value};

use super::Findings;
use super::findings::Finding;
use super::messages::{self, DisplayValue};
use super::path::{Path, Step};
use crate::diagnostics::suggest::closest;
use crate::model::convert::{MAX_EXACT_INTEGER, kind_name};
use crate::model::requests::CheckFailure;
use crate::model::requests::FailureKind;
use crate::model::{union, writes};

/// Inside a union or a secret, this module does not check required properties.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Strictness {
    Full,
    SkipRequired,
}

/// The failures of a value that goes through the untyped arm of a union, against the only typed arm of its JSON type.
/// They replace the schema's doubts about the value, which are less specific.
pub(super) struct Mistyped {
    pub(crate) property: String,
    pub(crate) failures: Vec<Finding>,
}

/// Validates `inputs`. Enum values are checked only if `check_enums` is set.
pub(super) fn validate(resource: Resource, inputs: &Map, check_enums: bool) -> (Findings, Vec<Mistyped>) {
    let (found, mistyped, path) = Default::default();
    let mut validator = Validator { found, mistyped, path, secret: false, is_untyped: false, check_enums };
    validator.members(inputs, resource.properties(), Strictness::Full);
    validator.found.failures.iter_mut().for_each(|failure| explain_delete_option(resource, &mut failure.message));
    (validator.found, validator.mistyped)
}

/// Gives the type's behavior in place of a similar name, if the failure is about an input such as `skipFinalSnapshot`.
fn explain_delete_option(resource: Resource, failure: &mut CheckFailure) {
    let name = &failure.property;
    if writes::is_delete_option(name) && resource.properties().get(name).is_none() {
        let effect = writes::delete_effect(resource.cfn_type()).map(|effect| format!(", which {effect}"));
        let explanation = format!(
            "Cloud Control has no options for a delete{}; remove the input, and use the resource option \
             `retainOnDelete` if the resource must stay",
            effect.unwrap_or_default()
        );
        *failure = CheckFailure::invalid(name, format!("unknown property {name}: {explanation}"));
    }
}

/// Whether the type is that of a tag. Other providers take a map where most types here take a list of these.
fn is_key_value_pair(ty: Type) -> bool {
    matches!(ty, Type::Object(object) if ["key", "value"].iter().all(|name| object.properties().get(name).is_some()))
}

struct Validator<'a> {
    found: Findings,
    mistyped: Vec<Mistyped>,
    path: Path<'a>,
    /// Whether the current value is inside a secret and must not be quoted.
    secret: bool,
    /// Whether the current value is inside the untyped arm of a union, where failures become warnings.
    is_untyped: bool,
    check_enums: bool,
}

impl<'a> Validator<'a> {
    fn members(&mut self, members: &'a Map, properties: Properties, strictness: Strictness) {
        for (name, value) in members {
            match properties.get(name).filter(|property| property.input()) {
                Some(property) => self.at(Step::Member(name), |this| this.value(value, property.ty(), strictness)),
                None => self.at(Step::key(name, self.secret), |this| this.unknown_property(name, properties)),
            }
        }
        if strictness == Strictness::SkipRequired {
            return;
        }
        for property in properties.iter().filter(|property| property.input() && property.required()) {
            if members.get(property.name()).is_none_or(Value::is_null) {
                self.at(Step::Member(property.name()), |this| {
                    let finding =
                        this.failure(FailureKind::Missing, |path| format!("missing required property {path}"));
                    this.found.failures.push(finding);
                });
            }
        }
    }

    fn unknown_property(&mut self, name: &str, properties: Properties) {
        if properties.get(name).is_some() {
            self.fail(|path| format!("unknown property {path}: it is a read-only output"));
            return;
        }
        let names = properties.iter().filter(|property| property.input()).map(Property::name);
        let kind = FailureKind::Unknown { has_suggestion: false };
        let mut finding = self.failure(kind, |path| format!("unknown property {path}"));
        if let Some(suggestion) = closest(name, names) {
            finding.message.suggest(suggestion);
        }
        self.found.failures.push(finding);
    }

    fn value(&mut self, value: &'a Value, ty: Type, strictness: Strictness) {
        if let Value::Secret(inner) = value {
            let outer = std::mem::replace(&mut self.secret, true);
            self.value(inner, ty, strictness);
            self.secret = outer;
            return;
        }
        if value.is_null() || value.is_unknown() {
            return;
        }

        match (ty, value) {
            (Type::Any, _)
            | (Type::Boolean, Value::Bool(_))
            | (Type::Number, Value::Number(_))
            | (Type::String, Value::String(_)) => {}
            (Type::Integer, Value::Number(number)) if number.fract() == 0.0 && number.abs() <= MAX_EXACT_INTEGER => {}
            (Type::Integer, Value::Number(number)) if number.fract() == 0.0 => {
                self.fail(|path| format!("{path} must be an integer of at most 2^53; larger values lose precision"));
            }
            (Type::Enum(allowed), Value::String(text)) => self.enumeration(text, allowed),
            (Type::Array(element), Value::Array(items)) => {
                let element = element.get();
                for (index, item) in items.iter().enumerate() {
                    self.at(Step::Index(index), |this| this.value(item, element, strictness));
                }
            }
            (Type::Map(element), Value::Object(members)) => {
                let element = element.get();
                for (key, member) in members {
                    self.at(Step::key(key, self.secret), |this| this.value(member, element, strictness));
                }
            }
            (Type::Object(object), Value::Object(members)) => {
                if !object.properties().is_empty() {
                    // Missing properties of a secret object may be supplied later.
                    self.members(
                        members,
                        object.properties(),
                        if self.secret { Strictness::SkipRequired } else { strictness },
                    );
                }
            }
            (Type::Union(arms), _) => match union::choose(arms, value) {
                Type::Any if arms.iter().any(|arm| matches!(arm, Type::Any)) => self.untyped(value, arms),
                Type::Any | Type::Union(_) => {
                    let kinds = alternatives(arms.iter());
                    self.fail(|path| format!("{path} must be {kinds}"));
                }
                arm => self.value(value, arm, Strictness::SkipRequired),
            },
            (Type::Array(element), Value::Object(_)) if is_key_value_pair(element.get()) => {
                self.fail(|path| format!("{path} must be an array of the form [{{key, value}}]"));
            }
            _ => self.fail(|path| format!("{path} must be {}", kind_name(ty))),
        }
    }

    /// A misspelled key in `[{attributeName: pk, kind: HASH}]` selects the untyped arm, which translates no key.
    fn untyped(&mut self, value: &'a Value, arms: TypeList) {
        let fits = |arm: &Type| {
            matches!((arm, value), (Type::Array(_), Value::Array(_)) | (Type::Object(_), Value::Object(_)))
        };
        let [arm] = arms.iter().filter(fits).collect::<Vec<_>>()[..] else { return };
        let outer = std::mem::take(&mut self.found);
        let was_untyped = std::mem::replace(&mut self.is_untyped, true);
        self.value(value, arm, Strictness::SkipRequired);
        self.is_untyped = was_untyped;
        let failures = std::mem::replace(&mut self.found, outer).failures;
        // That arm is meant for CloudFormation's own names.
        let is_sdk_name = |failure: &Finding| {
            failure.message.property.rsplit('.').next().is_some_and(|name| name.starts_with(char::is_lowercase))
        };
        if !failures.is_empty() && failures.iter().all(is_sdk_name) {
            self.mistyped.push(Mistyped { property: self.path.property(), failures });
        }
    }

    fn enumeration(&mut self, text: &str, allowed: StrList) {
        if !self.check_enums || allowed.is_empty() || allowed.contains(text) {
            return;
        }
        let value = if self.secret { DisplayValue::Secret } else { DisplayValue::String(text) };
        let allowed = allowed.iter().map(|value| format!("{value:?}"));
        let reason = messages::not_in_enum(&self.path.for_warning(), value, allowed);
        self.found.doubts.push(self.finding(reason, "enum", text));
    }

    fn at(&mut self, step: Step<'a>, visit: impl FnOnce(&mut Self)) {
        self.path.push(step);
        visit(self);
        self.path.pop();
    }

    fn fail(&mut self, reason: impl Fn(&str) -> String) {
        self.found.failures.push(self.failure(FailureKind::Invalid, reason));
    }

    fn failure(&self, kind: FailureKind, reason: impl Fn(&str) -> String) -> Finding {
        let path = if self.is_untyped { self.path.for_warning() } else { self.path.for_error() };
        let mut finding = self.finding(reason(&path), &reason(""), "");
        finding.message.kind = kind;
        finding
    }

    fn finding(&self, reason: String, problem: &str, value: &str) -> Finding {
        Finding {
            message: CheckFailure::invalid(self.path.property(), reason),
            identity: format!("{} {problem}", self.path.without_indexes()),
            value: Some(value.to_owned()),
            is_dated: false,
        }
    }
}

/// The kinds of a union's arms, each once, joined by "or".
fn alternatives(arms: impl Iterator<Item = Type>) -> String {
    let mut kinds: Vec<&str> = Vec::new();
    for arm in arms.map(kind_name) {
        if !kinds.contains(&arm) {
            kinds.push(arm);
        }
    }
    kinds.join(" or ")
}
