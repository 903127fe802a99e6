//! Checks that a value fits an expected type.

use std::collections::BTreeSet;

use value::Value;

use super::{Checker, Inferred};
use crate::ast::{Expr, ExprKind, Object, Operator};
use crate::diagnostic::{Diagnostic, Severity, Span, error};
use crate::packages::IF_NEWER;
use crate::packages::types::{EnumType, ObjectType, Ty};

/// Recursive unions and shared variables can make the comparison exponential. Past these limits the value is accepted.
const MAX_STEPS: usize = 200_000;
const MAX_DEPTH: usize = 64;

pub(super) struct Assignment<'c, 'a> {
    checker: &'c Checker<'a>,
    problems: Vec<Diagnostic>,
    /// The keys that resemble a property.
    misspelled: BTreeSet<Span>,
    steps: usize,
}

/// The position of a value within the checked expression.
#[derive(Clone, Copy)]
struct Site {
    span: Span,
    depth: usize,
    /// The value is inside a list, map, variable or function call, where the reference host does not check enums.
    indirect: bool,
    /// The value goes to a provider.
    is_sent: bool,
    /// The value is the result of an operator or a loop, which the host converts to the expected type, unlike a literal.
    is_converted: bool,
}

impl Site {
    fn indirect(self) -> Self {
        Self { indirect: true, ..self }
    }

    /// The site of a property or item. A conversion does not reach into a collection.
    fn part(self) -> Self {
        Self { is_converted: false, ..self }
    }
}

impl<'c, 'a> Assignment<'c, 'a> {
    /// A misspelled property is an error whatever `on_mismatch` is, because a provider would ignore it.
    pub fn check(checker: &'c Checker<'a>, expr: &Expr, expected: &Ty, on_mismatch: Severity) -> Vec<Diagnostic> {
        let mut assignment = Self { checker, problems: Vec::new(), misspelled: BTreeSet::new(), steps: 0 };
        // Only the inputs of resources, functions and methods have an object type.
        let is_sent = matches!(expected, Ty::Object(_));
        assignment.expr(
            expr,
            expected,
            Site { span: expr.span, depth: 0, indirect: false, is_sent, is_converted: false },
        );
        let Self { mut problems, misspelled, .. } = assignment;
        if on_mismatch == Severity::Warning {
            let mismatches = problems.iter_mut().filter(|it| it.span.is_none_or(|span| !misspelled.contains(&span)));
            mismatches.for_each(|mismatch| mismatch.severity = Severity::Warning);
        }
        problems
    }

    fn expr(&mut self, expr: &Expr, expected: &Ty, parent: Site) {
        if let ExprKind::Operation(Operator::If, arguments) = &expr.kind {
            return arguments
                .iter()
                .skip(1)
                .for_each(|branch| self.expr(branch, expected, Site { is_converted: true, ..parent }));
        }

        if let ExprKind::Operation(operator, arguments) = &expr.kind
            && let [Expr { kind: ExprKind::List(parts), .. }] = arguments.as_slice()
        {
            // A part of a merge need not have the required properties.
            let part_type = match (operator, expected) {
                (Operator::Concat, Ty::List(_)) | (Operator::Merge, Ty::Map(_)) => Some(expected.clone()),
                (Operator::Merge, Ty::Object(object)) => Some(super::all_optional(object)),
                _ => None,
            };
            if let Some(ty) = part_type {
                return parts.iter().for_each(|part| self.expr(part, &ty, parent));
            }
        }

        let indirect = parent.indirect || matches!(expr.kind, ExprKind::Reference(_) | ExprKind::Call(..));
        let is_converted = parent.is_converted
            || matches!(&expr.kind, ExprKind::Operation(..))
            || matches!(&expr.kind, ExprKind::Reference(access) if access.is_local);
        self.value(&self.checker.type_of(expr), expected, Site { span: expr.span, indirect, is_converted, ..parent });
    }

    /// Records a problem if `found` does not fit.
    fn value(&mut self, found: &Inferred<'a>, expected: &Ty, site: Site) {
        if let Inferred::Either(members) = found {
            return self.either(members, expected, site);
        }
        if self.matches_kind(found, expected, site) {
            return;
        }
        // The host converts the inputs of a provider, and this conversion cannot fail.
        if site.is_sent && matches!((found, expected), (Inferred::QuotedNumber, Ty::Number)) {
            return;
        }

        let mismatch = error(site.span, format!("expected {expected}, found {}", found.widen()));
        self.problems.push(match (found, expected) {
            (Inferred::Typed(Ty::String) | Inferred::QuotedNumber, Ty::Number | Ty::Boolean) => mismatch
                .with_severity(Severity::Warning)
                .help(format!("this only works if the string contains a {expected}")),
            _ => mismatch.help(mismatch_help(&found.widen(), expected)),
        });
    }

    /// If one member fits, the problems of the others are warnings, because they may never be selected.
    fn either(&mut self, members: &[Inferred<'a>], expected: &Ty, site: Site) {
        let start = self.problems.len();
        let mut any_fits = false;
        for member in members {
            let before = self.problems.len();
            self.value(member, expected, Site { is_converted: true, ..site });
            any_fits |= self.problems[before..].iter().all(|problem| problem.severity == Severity::Warning);
        }
        if any_fits {
            self.problems[start..].iter_mut().for_each(|problem| problem.severity = Severity::Warning);
        }
    }

    /// Returns whether the outermost kind fits, and records the problems inside the value if so.
    fn matches_kind(&mut self, found: &Inferred<'a>, expected: &Ty, site: Site) -> bool {
        self.steps += 1;
        if self.steps > MAX_STEPS || site.depth > MAX_DEPTH {
            return true;
        }

        let site = Site { depth: site.depth + 1, ..site };
        let written = if let Inferred::Written(expr) = found { Some(&expr.kind) } else { None };
        let is_sent_as_written = site.is_sent && !site.is_converted;
        match (written, expected) {
            (_, Ty::Union(members)) => return self.union(found, members, site),
            (Some(ExprKind::Literal(value)), Ty::Enum(enumeration)) => self.enum_member(value, enumeration, site),
            (_, Ty::Enum(enumeration)) => return self.matches_kind(found, &enumeration.base, site),
            (Some(ExprKind::List(items)), Ty::List(item)) => {
                items.iter().for_each(|expr| self.expr(expr, item, site.indirect().part()));
            }
            (Some(ExprKind::Object(object)), Ty::Map(item)) => {
                object.fields.values().for_each(|field| self.expr(&field.value, item, site.indirect().part()));
            }
            (Some(ExprKind::For(each)), Ty::List(item) | Ty::Map(item))
                if each.key.is_some() == matches!(expected, Ty::Map(_)) =>
            {
                self.expr(&each.value, item, site.part());
            }
            (Some(ExprKind::Object(object)), Ty::Object(ty)) => self.object(object, ty, site.part()),
            (Some(ExprKind::Literal(Value::Number(number))), Ty::String)
                if number.fract() != 0.0 || is_sent_as_written =>
            {
                let severity = if self.loses_digits(found, *number) { Severity::Error } else { Severity::Warning };
                self.unquoted(&format!("number {number}"), severity, site);
            }
            (Some(ExprKind::Literal(Value::Bool(boolean))), Ty::String) if is_sent_as_written => {
                self.unquoted(&format!("boolean {boolean}"), Severity::Warning, site);
            }
            _ => return self.types(&found.widen(), expected, site),
        }
        true
    }

    /// Some providers convert such a value, so it need not be an error.
    fn unquoted(&mut self, literal: &str, severity: Severity, site: Site) {
        let mismatch = error(site.span, format!("expected string, but this is the {literal}"));
        self.problems.push(mismatch.with_severity(severity).help("put it in quotes"));
    }

    /// Whether a literal has digits that its number lacks, as the version `1.10` does.
    fn loses_digits(&self, literal: &Inferred<'a>, number: f64) -> bool {
        let Inferred::Written(Expr { span, .. }) = literal else { return false };
        let source = self.checker.diagnostics.source(*span);
        let written = source.text.get(span.start..span.end).unwrap_or_default();
        written.starts_with(|first: char| first.is_ascii_digit())
            && written.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.')
            && written != number.to_string()
    }

    fn types(&mut self, found: &Ty, expected: &Ty, site: Site) -> bool {
        match (found, expected) {
            (Ty::List(found), Ty::List(expected)) | (Ty::Map(found), Ty::Map(expected)) => {
                self.value(&Inferred::Typed((**found).clone()), expected, site);
                true
            }
            (Ty::Object(found), Ty::Object(expected)) => {
                found.token == expected.token || self.structural(found, expected, site)
            }
            (Ty::Resource(found), Ty::Resource(expected)) => found.token() == expected.token(),
            (Ty::Resource(found), Ty::AnyProvider) => found.is_provider(),
            (Ty::Any, _)
            | (_, Ty::Any)
            | (Ty::Boolean, Ty::Boolean)
            | (Ty::Number, Ty::Number)
            | (Ty::String | Ty::Number | Ty::Boolean | Ty::Resource(_), Ty::String)
            | (Ty::Asset | Ty::Archive, Ty::Asset)
            | (Ty::Archive, Ty::Archive)
            | (Ty::Resource(_), Ty::AnyResource)
            | (Ty::Map(_), Ty::Object(_))
            | (Ty::Object(_), Ty::Map(_)) => true,
            _ => false,
        }
    }

    fn structural(&mut self, found: &ObjectType, expected: &ObjectType, site: Site) -> bool {
        let packages = self.checker.packages;
        missing_properties(expected, |name| found.schema.properties.contains_key(name), site.span).is_none()
            && found.schema.names().all(|name| {
                let types = packages.property_type(found, name).zip(packages.property_type(expected, name));
                types.is_some_and(|(found, expected)| self.matches_kind(&Inferred::Typed(found), &expected, site))
            })
    }

    /// Records the problems of the member that fits best.
    fn union(&mut self, found: &Inferred<'a>, members: &[Ty], site: Site) -> bool {
        let start = self.problems.len();
        let mut attempts = Vec::new();
        for member in members {
            let matches = self.matches_kind(found, member, site);
            let problems = self.problems.split_off(start);
            if matches && problems.is_empty() {
                return true;
            }
            attempts.extend(matches.then_some(problems));
        }
        let errors = |problems: &Vec<Diagnostic>| problems.iter().filter(|it| it.severity == Severity::Error).count();
        attempts.into_iter().min_by_key(errors).map(|problems| self.problems.extend(problems)).is_some()
    }

    fn object(&mut self, object: &Object, expected: &ObjectType, site: Site) {
        let mut misspelled = Vec::new();
        for (key, field) in &object.fields {
            if let Some(ty) = self.checker.packages.property_type(expected, key) {
                self.expr(&field.value, &ty, site);
                continue;
            }
            if let Some(name) = package_schema::closest(key, expected.schema.names()) {
                misspelled.push(name);
                self.misspelled.insert(field.key_span);
            }
            let mut unknown = error(field.key_span, format!("`{}` has no property `{key}`", expected.token));
            // A close name replaces this hint.
            if expected.token.starts_with("aws-native:") && expected.package.resource_token(&expected.token).is_some() {
                let command = format!("pulumi-resource-aws-native explain {}", expected.token);
                unknown = unknown.help(format!("`{command}` describes its inputs and its behavior {IF_NEWER}"));
            }
            self.problems.push(unknown.suggest(key, expected.schema.names()));
        }

        let is_present = |name: &str| object.fields.contains_key(name) || misspelled.contains(&name);
        self.problems.extend(missing_properties(expected, is_present, site.span));
    }

    fn enum_member(&mut self, value: &Value, enumeration: &EnumType, site: Site) {
        if value.is_null() || enumeration.values.contains(value) {
            return;
        }
        let spell = |value: &Value| match value {
            Value::String(text) => text.clone(),
            other => value::json::to_json(other).unwrap_or_default().to_string(),
        };
        let members: Vec<_> = enumeration.values.iter().map(spell).collect();
        let severity = if site.indirect || value.as_str().is_none() { Severity::Warning } else { Severity::Error };
        let invalid =
            error(site.span, format!("this is not a value of `{}`", enumeration.token)).with_severity(severity);
        self.problems.push(invalid.suggest(&spell(value), members.iter().map(String::as_str)));
    }
}

pub(super) fn missing_properties(
    object: &ObjectType,
    is_present: impl Fn(&str) -> bool,
    span: Span,
) -> Option<Diagnostic> {
    let required = object.schema.properties.iter().filter(|(_, it)| it.required && it.constant.is_none());
    let missing: Vec<_> = required.map(|(name, _)| name.as_str()).filter(|name| !is_present(name)).collect();
    (!missing.is_empty()).then(|| {
        error(span, format!("missing required properties of `{}`", object.token))
            .help(format!("add `{}`", missing.join("`, `")))
    })
}

fn mismatch_help(found: &Ty, expected: &Ty) -> &'static str {
    match (found, expected) {
        (_, Ty::Boolean) => "write `true` or `false` without quotes",
        (_, Ty::Number) => "write a number without quotes",
        (Ty::List(_) | Ty::Map(_) | Ty::Object(_), Ty::String) => "use `fn::toJSON` or `fn::join` to build a string",
        (_, Ty::List(_)) => "write a list, with `- ` before each item",
        (_, Ty::Asset | Ty::Archive) => "use a function such as `fn::fileAsset` or `fn::fileArchive`",
        (_, Ty::AnyProvider) => "refer to a resource of type `pulumi:providers:PACKAGE` as `${name}`",
        (_, Ty::AnyResource | Ty::Resource(_)) => "refer to the resource itself, as `${name}`",
        _ => "change the value to the expected type",
    }
}
