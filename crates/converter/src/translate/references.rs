//! Translates `Ref` and `Fn::GetAtt` of resources.

use std::cell::Cell;

use metadata::view::{Properties, Type};

use super::catalog::Target;
use super::program::Translator;
use super::shape::{Shape, find_property};
use super::{checks, wrappers};
use crate::diagnostic::{Location, error, suggest};
use crate::pcl::{self, Operator, Term};
use crate::physical_id::{self, Part};
use crate::template::{Condition, Expr, ExprKind, Resource};

impl<'a> Translator<'a> {
    /// Returns the variable of a resource, and notes that the current declaration reads it.
    fn instance(&mut self, name: &'a str) -> Option<(Term, &'a Resource, Target<'a>)> {
        let variable = self.resources.get(name)?;
        let (resource, target) = variable.source;
        self.read.insert(name);
        Some((Term::name(&variable.name), resource, target))
    }

    pub(super) fn physical_id(&mut self, name: &'a str, at: &Location) -> Term {
        let term = self.unguarded_physical_id(name, at);
        self.guarded(name, "id", term)
    }

    pub(super) fn attribute(&mut self, name: &'a str, attribute: &str, shape: &Shape, at: &Location) -> Term {
        let term = self.unguarded_attribute(name, attribute, shape, at);
        self.guarded(name, attribute, term)
    }

    /// Whether an attribute has a nullable type, as the `QueueName` of a queue and the fields of `Endpoint` do.
    pub(super) fn is_optional_output(&self, name: &str, attribute: &str) -> bool {
        let Some((_, Target::Native(native))) = self.resources.get(name).map(|it| it.source) else { return false };
        let properties = native.properties();
        match find_property(properties, attribute).or_else(|| properties.get_cfn(&attribute.replace('.', ""))) {
            Some(property) => property.input() && !property.required(),
            None => true,
        }
    }

    /// Gives an optional output of the resource `name` the type of a string.
    ///
    /// A join is enough for TypeScript, but not for Python's type checkers. A discovered program, which has no conditional
    /// resources, reads the `id` if that is the same value, and otherwise tests for null.
    pub(super) fn present(&self, name: &str, output: Term) -> Term {
        let is_discovered = self.running.is_some() && self.stack.id.is_none();
        let target = self.resources.get(name).map(|it| it.source).filter(|_| is_discovered);
        let Some((_, Target::Native(native))) = target else { return output.into_string() };
        match output {
            Term::Attribute(instance, property)
                if matches!(*instance, Term::Name(_)) && native.primary_identifier().iter().eq([&*property]) =>
            {
                instance.attribute("id")
            }
            output => {
                let is_absent = Term::Operation(Operator::Equal, vec![output.clone(), Term::Null]);
                Term::choice(is_absent, Term::string(""), output)
            }
        }
    }

    /// Whether `term`, the `Ref` of a resource, is an output with a nullable type, as the name of an EventBridge rule is.
    pub(super) fn is_optional_physical_id(&self, name: &str, term: &Term) -> bool {
        let Some((_, Target::Native(native))) = self.resources.get(name).map(|it| it.source) else { return false };
        let Term::Attribute(_, output) = term else { return false };
        native.properties().iter().any(|it| it.name() == output && it.input() && !it.required())
    }

    /// Looks `attribute` up among the top-level string properties of the resource, which do not include enums.
    pub(super) fn computed_attribute(&mut self, name: &'a str, attribute: &'a Expr) -> Term {
        let Some((instance, _, Target::Native(native))) = self.instance(name).filter(has_strings) else {
            return self.placeholder(
                &attribute.at,
                format!("the attribute of `{name}` is computed"),
                "name one attribute",
            );
        };
        let strings = native.properties().iter().filter(|it| matches!(it.ty(), Type::String));
        let values =
            Vec::from_iter(strings.map(|it| (it.cfn_name().to_owned(), instance.clone().attribute(it.name()))));
        let (names, key) = (Vec::from_iter(values.iter().map(|(name, _)| name.clone())), self.string(attribute));
        let is_known = checks::is_one_of(&key, names.iter().map(Term::string));
        let note = checks::one_of(&format!("the attribute of {name}"), &names);
        let key = self.checked_key(&format!("{name} attribute"), key, is_known, &note);
        Term::Call("lookup", vec![Term::Object(values), key, Term::Null])
    }

    /// Moves a value of a conditional resource to a variable, unless the current declaration has the same condition.
    ///
    /// The Python generator turns a whole property into `None` if any part of it names a resource that is absent.
    fn guarded(&mut self, name: &str, attribute: &str, term: Term) -> Term {
        let Some(variable) = self.resources.get(name) else { return term };
        let (resource, _) = variable.source;
        match (&resource.condition, self.own_condition) {
            (None, _) => term,
            (Some(Condition::Named(theirs)), Some(Condition::Named(own))) if theirs == own => term,
            (Some(condition), _) => {
                let name = format!("{} {attribute}", variable.name);
                let value = Term::choice(self.plain_condition(condition), term, Term::string("").into_output());
                self.share(&name, value)
            }
        }
    }

    fn unguarded_physical_id(&mut self, name: &'a str, at: &Location) -> Term {
        match self.instance(name) {
            Some((instance, _, Target::Custom)) => instance.attribute("physicalResourceId"),
            Some((instance, _, Target::Extension)) => instance.attribute("id"),
            Some((instance, _, Target::Wrapped)) => stack_output(instance, wrappers::REF_OUTPUT),
            Some((instance, _, Target::Unsupported(_))) => instance,
            // The physical id of a replaced type is an opaque name, so any id serves.
            Some((_, Resource { for_each: Some(_), .. }, _)) => {
                self.read.remove(name);
                Term::string(name)
            }
            Some((instance, Resource { origin: Some(_), .. }, _)) => instance.attribute("id"),
            Some((instance, resource, Target::Native(native))) => {
                self.native_physical_id(&instance, resource, native).unwrap_or_else(|| {
                    let message = format!("the value of `Ref` for {} is not known", resource.type_name);
                    self.note(at, message, "check that the resource's `id` is the right value");
                    instance.attribute("id")
                })
            }
            Some((_, _, Target::Component(_))) | None => {
                self.read.remove(name);
                self.placeholder(at, format!("`{name}` has no id in the program"), "use another value")
            }
        }
    }

    /// The form of a physical id can depend on whether a property is set, which in turn can depend on a condition.
    fn native_physical_id(
        &mut self,
        instance: &Term,
        resource: &'a Resource,
        native: metadata::view::Resource,
    ) -> Option<Term> {
        let deciding = Cell::new(None);
        let [then, otherwise] = [true, false].map(|holds| {
            compose(instance, native, &|name| match resource.property(name) {
                Some(Expr { kind: ExprKind::If { condition, then, otherwise }, .. }) => {
                    deciding.set(Some(condition));
                    counts_as_set(if holds { then } else { otherwise })
                }
                value => value.is_some_and(counts_as_set),
            })
        });
        match deciding.get().filter(|_| then != otherwise) {
            Some(condition) => Some(Term::choice(self.condition(condition), then?, otherwise?)),
            None => then,
        }
    }

    fn unguarded_attribute(&mut self, name: &'a str, attribute: &str, shape: &Shape, at: &Location) -> Term {
        let Some((instance, resource, target)) = self.instance(name) else { return self.physical_id(name, at) };
        let key = pcl::text(vec![Term::string(attribute)]);

        match target {
            Target::Custom => instance.attribute("data").index(key),
            Target::Extension => {
                attribute.split('.').fold(instance.attribute("outputs"), |it, key| it.index(Term::string(key)))
            }
            Target::Wrapped => {
                let output = stack_output(instance, &wrappers::output_name(attribute));
                match wrappers::is_list(resource, attribute) {
                    true => Term::Call("split", vec![Term::string(","), output]),
                    false => output,
                }
            }
            Target::Unsupported(_) => Term::placeholder(&format!("{attribute} of {name}")),
            Target::Component(interface) => {
                let output = attribute.strip_prefix("Outputs.").unwrap_or(attribute);
                if let Some(output) = interface.outputs.get(output) {
                    return instance.attribute(output);
                }
                let help = suggest(output, interface.outputs.keys().map(String::as_str), "declare it in that template");
                self.diagnostics.report(error(at, format!("the nested stack `{name}` has no output `{output}`"), help));
                Term::Null
            }
            Target::Native(_) if resource.origin.is_some() && attribute == "Id" => self.unguarded_physical_id(name, at),
            Target::Native(_) if resource.is_nested_stack() && attribute.starts_with("Outputs.") => {
                stack_output(instance, &attribute["Outputs.".len()..])
            }
            Target::Native(native) => match output(instance, native.properties(), attribute) {
                // In free-form JSON, CloudFormation passes a port as a string.
                Some((term, Type::Integer | Type::Number | Type::Boolean)) if matches!(shape, Shape::Any) => {
                    term.into_string()
                }
                Some((term, _)) => term,
                None => {
                    let known = native.properties().iter().map(|it| it.cfn_name());
                    let help = suggest(attribute, known, "use an attribute that the type has");
                    let message = format!("{} has no attribute `{attribute}`", resource.type_name);
                    self.diagnostics.report(error(at, message, help));
                    Term::Null
                }
            },
        }
    }
}

fn has_strings((_, _, target): &(Term, &Resource, Target)) -> bool {
    matches!(target, Target::Native(native) if native.properties().iter().any(|it| matches!(it.ty(), Type::String)))
}

/// Reads an output of a stack that stays in CloudFormation.
fn stack_output(stack: Term, name: &str) -> Term {
    Term::Matching(Box::new(stack.attribute("outputs")), ["outputKey", "outputValue"], name.to_owned())
        .index(Term::Number("0".into()))
}

/// Follows the path of an attribute, such as `Endpoint.Port`.
fn output(object: Term, properties: Properties, path: &str) -> Option<(Term, Type)> {
    if let Some(property) = find_property(properties, path).or_else(|| properties.get_cfn(&path.replace('.', ""))) {
        return Some((object.attribute(property.name()), property.ty()));
    }
    let (first, rest) = path.split_once('.')?;
    let property = find_property(properties, first)?;
    let object = object.attribute(property.name());
    match property.ty() {
        Type::Object(inner) if !inner.properties().is_empty() => output(object, inner.properties(), rest),
        Type::Map(value) => Some((object.index(Term::string(rest)), value.get())),
        Type::Any | Type::Object(_) => {
            Some((rest.split('.').fold(object, |it, key| it.index(Term::string(key))), Type::Any))
        }
        _ => None,
    }
}

/// Whether a value changes the form of the physical id. A rule on the bus `default` is named like one without a bus.
fn counts_as_set(value: &Expr) -> bool {
    !matches!(value.kind, ExprKind::NoValue | ExprKind::Null) && !matches!(value.constant(), Some("" | "default"))
}

fn compose(instance: &Term, native: metadata::view::Resource, is_set: &dyn Fn(&str) -> bool) -> Option<Term> {
    let mut terms = Vec::new();
    for part in physical_id::parts(native, is_set)? {
        terms.push(match part {
            Part::Text(text) => Term::string(text),
            Part::Identifier => instance.clone().attribute("id"),
            Part::Property(path) => property_value(instance, native, path)?,
        });
    }
    Some(pcl::text(terms))
}

/// Reads a property for a physical id. An optional output has a nullable type, so a part of `id` is preferred to it.
fn property_value(instance: &Term, native: metadata::view::Resource, path: &str) -> Option<Term> {
    let optional = native.properties().get_cfn(path).filter(|it| it.input() && !it.required());
    let identifier = native.primary_identifier();
    match optional.and_then(|property| identifier.iter().position(|part| part == property.name())) {
        Some(position) => {
            let parts = Term::Call("split", vec![Term::string("|"), instance.clone().attribute("id")]);
            Some(parts.index(Term::Number(position.to_string())))
        }
        None => output(instance.clone(), native.properties(), path).map(|(term, _)| term),
    }
}
