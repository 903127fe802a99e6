//! Translates written values together with the schema, so that typed properties are renamed but other keys are not.

use lifecycle::model::detector;
use metadata::view::{Properties, Type};

use super::lists::without_null_entries;
use super::program::Translator;
use super::shape::{Shape, find_property};
use crate::diagnostic::{Location, suggest, warning};
use crate::pcl::Term;
use crate::template::{Condition, Expr, ExprKind};

impl<'a> Translator<'a> {
    pub(super) fn value(&mut self, expr: &'a Expr, shape: &Shape) -> Term {
        if let Some(stand_in) = self.rejected(expr) {
            return stand_in;
        }
        if let Some(parameter) = self.stack_parameter(expr, shape) {
            return parameter;
        }

        match (&expr.kind, shape.arm(expr)) {
            (ExprKind::Null, Shape::Any) => Term::JsonNull,
            (ExprKind::NoValue | ExprKind::Null, _) => Term::Null,
            (ExprKind::If { condition, then, otherwise }, _) => {
                self.choice(condition, [then, otherwise], |it, branch| it.value(branch, shape))
            }
            // Some handlers accept one value in place of a list, such as the `TopicARN` of an Auto Scaling group.
            (_, Shape::List(item)) if matches!(**item, Shape::String) && self.is_known_scalar(expr) => {
                Term::List(vec![self.value(expr, item)])
            }
            (ExprKind::Boolean(value), Shape::Any) => Term::Boolean(*value),
            (ExprKind::Number(text), Shape::Any) => Term::Number(text.clone()),
            (ExprKind::Boolean(_) | ExprKind::Number(_) | ExprKind::String(_), shape) => self.scalar(expr, shape),
            (ExprKind::List(items), Shape::Any) => self.property_list(items, &Shape::Any),
            (ExprKind::List(items), Shape::List(item)) => self.property_list(items, item),
            (ExprKind::Object(entries), Shape::Any) => self.map(entries, &Shape::Any),
            (ExprKind::Object(entries), Shape::Map(value)) => self.map(entries, value),
            (ExprKind::Object(entries), Shape::Object(properties)) => {
                Term::Object(self.properties(entries, *properties, &expr.at))
            }
            // CloudFormation serializes a document for a property that holds JSON as a string.
            (ExprKind::Object(entries), Shape::String) => Term::Call("toJSON", vec![self.map(entries, &Shape::Any)]),
            (ExprKind::List(_) | ExprKind::Object(_), shape) => self.mismatch(expr, shape),
            _ => self.computed(expr, shape),
        }
    }

    /// Translates a value for a place that TypeScript does not let be `undefined`: a required property, a list item or
    /// the value of a map.
    pub(super) fn required(&mut self, expr: &'a Expr, shape: &Shape) -> Term {
        match (&expr.kind, shape) {
            (ExprKind::If { condition, then, otherwise }, Shape::String) => {
                self.choice(condition, [then, otherwise], |it, branch| it.required(branch, shape))
            }
            (ExprKind::Attribute(name, attribute), Shape::String) if self.is_optional_output(name, attribute) => {
                let output = self.value(expr, shape);
                self.present(name, output)
            }
            (ExprKind::Attribute(..), Shape::Union(arms)) if arms.iter().all(|it| matches!(it, Shape::String)) => {
                self.required(expr, &Shape::String)
            }
            (ExprKind::Ref(name), Shape::String) => match self.value(expr, shape) {
                term if self.is_optional_physical_id(name, &term) => term.into_string(),
                term => term,
            },
            _ => self.value(expr, shape),
        }
    }

    /// Counts a value, and returns a stand-in if it must not reach the program.
    pub(super) fn rejected(&mut self, expr: &Expr) -> Option<Term> {
        let text = expr.constant().unwrap_or_default();
        let counted = self.budget.count(text, 0, &expr.at);
        if self.diagnostics.check(counted).is_none() || self.diagnostics.is_full() {
            return Some(Term::Null);
        }
        text.contains("{{resolve:").then(|| {
            let message = "the end of this dynamic reference depends on a function".to_owned();
            self.placeholder(&expr.at, message, "write a whole reference in each branch")
        })
    }

    pub(super) fn choice(
        &mut self,
        condition: &'a Condition,
        branches: [&'a Expr; 2],
        translate: impl Fn(&mut Self, &'a Expr) -> Term,
    ) -> Term {
        let condition = self.condition(condition);
        self.guards += 1;
        let [then, otherwise] = branches.map(|branch| translate(self, branch));
        self.guards -= 1;
        Term::choice(condition, then, otherwise)
    }

    fn is_known_scalar(&self, expr: &Expr) -> bool {
        match &expr.kind {
            ExprKind::Ref(_) | ExprKind::ImportValue(_) | ExprKind::Concat(_) | ExprKind::Join(..) => true,
            ExprKind::Parameter(name) => self.parameters.get(name.as_str()).is_some_and(|it| !it.source.is_list),
            _ => expr.constant().is_some_and(|text| !text.is_empty()),
        }
    }

    fn scalar(&mut self, expr: &Expr, shape: &Shape) -> Term {
        let text = expr.constant().unwrap_or_default();
        match shape.scalar(text) {
            Some(term) => term,
            // Templates write an empty string for "not set", whatever the type.
            None if text.is_empty() => Term::Null,
            None => self.mismatch(expr, shape),
        }
    }

    fn mismatch(&mut self, expr: &Expr, shape: &Shape) -> Term {
        self.placeholder(&expr.at, format!("the schema expects {} here", shape.noun()), "correct the value")
    }

    pub(super) fn map(&mut self, entries: impl IntoIterator<Item = &'a (String, Expr)>, shape: &Shape) -> Term {
        let mut terms = Vec::new();
        let mut optional_at = None;
        for (key, value) in entries {
            self.check_literal(key, value);
            let is_attribute = matches!(value.kind, ExprKind::Attribute(..));
            let term = if is_attribute { self.required(value, shape) } else { self.value(value, shape) };
            optional_at = optional_at.or(value.may_be_absent().then_some(&value.at));
            terms.push((key.clone(), if matches!(shape, Shape::Any) { term } else { self.optional(term) }));
        }
        // In free-form JSON, the provider would send a null as data.
        let Some(at) = optional_at.filter(|_| matches!(shape, Shape::Any)) else { return Term::Object(terms) };
        without_null_entries(&terms).unwrap_or_else(|| {
            let message = "this mapping has too many optional keys, so those without a value are null".to_owned();
            self.note(at, message, "remove them in the program if the service rejects null");
            Term::Object(terms)
        })
    }

    /// Translates the properties of a resource or of a typed object.
    pub(super) fn properties(
        &mut self,
        entries: &'a [(String, Expr)],
        properties: Properties,
        at: &Location,
    ) -> Vec<(String, Term)> {
        let mut terms: Vec<(String, Term)> = Vec::new();
        for (key, value) in entries {
            let property = find_property(properties, key).filter(|it| it.input());
            let Some(property) = property.filter(|it| terms.iter().all(|(name, _)| name != it.name())) else {
                self.unknown_property(key, value, properties);
                continue;
            };

            if property.cfn_name() != key {
                let message = format!("`{key}` is read as `{}`", property.cfn_name());
                self.diagnostics.report(warning(&value.at, message, "check that CloudFormation did not ignore it"));
            }
            if !matches!(property.ty(), Type::Enum(_)) {
                self.check_literal(key, value);
            }

            let shape = property.ty().into();
            let term = if property.required() { self.required(value, &shape) } else { self.value(value, &shape) };
            let term = if lacks_properties(property.ty()) { term.in_branches(&untyped) } else { term };
            let term = self.without_casts(term, matches!(property.ty(), Type::Enum(_)));
            terms.extend(
                (!matches!(term, Term::Null | Term::JsonNull))
                    .then(|| (property.name().to_owned(), self.optional(term))),
            );
        }

        for property in properties.iter().filter(|it| it.input() && it.required()) {
            if terms.iter().all(|(name, _)| name != property.name()) {
                let message = format!("the required property `{}` is missing", property.cfn_name());
                terms.push((property.name().to_owned(), self.placeholder(at, message, "give it a value")));
            }
        }
        terms
    }

    /// Warns about a credential that the template has as text.
    fn check_literal(&mut self, key: &str, value: &Expr) {
        let is_credential = |text| detector::is_credential(key, text) || detector::has_labeled(text, &|_| false);
        if matches!(&value.kind, ExprKind::String(text) if is_credential(text)) {
            let message = format!("the template's `{key}` looks like a credential, and the program repeats it");
            self.diagnostics.report(warning(
                &value.at,
                message,
                "move it to secret config before you commit the program",
            ));
        }
    }

    /// A program cannot name such a property, so its placeholder is a variable.
    fn unknown_property(&mut self, key: &str, value: &Expr, properties: Properties) {
        let known = properties.iter().filter(|it| it.input()).map(|it| it.cfn_name());
        let help = suggest(key, known, "remove it, or check its indentation");
        let placeholder = self.placeholder(&value.at, format!("the schema has no input `{key}` here"), &help);
        self.wait_for(&format!("unknown {key}"), placeholder);
    }
}

/// Whether the SDKs type free-form JSON as an object without properties, alone or as the elements of a collection.
fn lacks_properties(ty: Type) -> bool {
    match ty {
        Type::Object(object) => object.properties().is_empty(),
        Type::Array(element) | Type::Map(element) => lacks_properties(element.get()),
        Type::Union(arms) => {
            let has_properties = |arm| matches!(arm, Type::Object(object) if !object.properties().is_empty());
            arms.iter().any(lacks_properties) && !arms.iter().any(has_properties)
        }
        _ => false,
    }
}

/// Writes `[VALUE][0]`, which the generators do not check against the property's type. They reject any key otherwise.
fn untyped(term: Term) -> Term {
    match term.any(&mut |part| matches!(part, Term::Object(entries) if !entries.is_empty())) {
        true => Term::List(vec![term]).index(Term::Number("0".into())),
        false => term,
    }
}
