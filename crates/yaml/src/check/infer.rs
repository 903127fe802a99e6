//! The types of expressions and property accesses.

use value::Value;

use super::assign::missing_properties;
use super::{ANY, Checker, Inferred, signatures};
use crate::ast::{Access, Accessor, Builtin, Expr, ExprKind, Invoke, Method, Name, Part, Step};
use crate::diagnostic::{Diagnostic, Result, Severity, Span, error};
use crate::graph::{Binding, PULUMI_PROPERTIES};
use crate::packages::types::{ObjectType, Ty};

impl Inferred<'_> {
    /// Returns the type without the details of a written value.
    pub(super) fn widen(&self) -> Ty {
        match self {
            Self::Typed(Ty::Enum(enumeration)) => enumeration.base.clone(),
            // Which member a value has is only known at run time.
            Self::Typed(Ty::Union(_)) => Ty::Any,
            Self::Typed(ty) => ty.clone(),
            Self::Either(members) => {
                let mut types = members.iter().map(Self::widen);
                let first = types.next().unwrap_or(Ty::Any);
                let name = first.to_string();
                if types.all(|ty| ty.to_string() == name) { first } else { Ty::Any }
            }
            Self::QuotedNumber => Ty::String,
            Self::Pulumi => Ty::String.map(),
            Self::Written(expr) => match &expr.kind {
                ExprKind::Literal(Value::Bool(_)) => Ty::Boolean,
                ExprKind::Literal(Value::Number(_)) => Ty::Number,
                ExprKind::Literal(Value::String(_)) => Ty::String,
                ExprKind::List(_) => Ty::Any.list(),
                ExprKind::For(comprehension) if comprehension.key.is_none() => Ty::Any.list(),
                ExprKind::Object(_) | ExprKind::For(_) => Ty::Any.map(),
                _ => Ty::Any,
            },
        }
    }
}

impl<'a> Checker<'a> {
    /// Infers and records the types of an expression and of those inside it.
    pub(super) fn infer_tree(&mut self, expr: &'a Expr) {
        // Loops infer their children with their locals in scope, and operators with `in_attempt` set as needed.
        if !matches!(expr.kind, ExprKind::Operation(..) | ExprKind::For(_)) {
            expr.children().into_iter().for_each(|child| self.infer_tree(child));
        }
        let inferred = self.infer(expr);
        self.expressions.insert(expr, inferred);
    }

    fn infer(&mut self, expr: &'a Expr) -> Inferred<'a> {
        match &expr.kind {
            ExprKind::Object(object) if !object.computed.is_empty() => ANY,
            ExprKind::Literal(_) | ExprKind::List(_) | ExprKind::Object(_) => Inferred::Written(expr),
            ExprKind::Reference(access) => self.access(access, false),
            ExprKind::Template(parts) => {
                parts.iter().filter_map(Part::as_access).for_each(|access| drop(self.access(access, true)));
                Inferred::Typed(Ty::String)
            }
            ExprKind::Call(builtin, arguments) => self.call(*builtin, arguments),
            ExprKind::Invoke(invoke) => self.invoke(invoke).map_or(ANY, Inferred::Typed),
            ExprKind::Method(method) => self.method(method).map_or(ANY, Inferred::Typed),
            ExprKind::Operation(operator, arguments) => self.operation(*operator, arguments),
            ExprKind::For(comprehension) => {
                self.comprehension(comprehension);
                Inferred::Written(expr)
            }
        }
    }

    fn call(&self, builtin: Builtin, arguments: &'a [Expr]) -> Inferred<'a> {
        let (parameters, result) = signatures::builtin(builtin);
        for (argument, parameter) in arguments.iter().zip(&parameters) {
            self.expect(argument, parameter, Severity::Error);
        }
        match (builtin, arguments.last().map(|last| self.type_of(last))) {
            (Builtin::Secret | Builtin::Unsecret, Some(inner)) => inner,
            (Builtin::Select, Some(Inferred::Typed(Ty::List(item)))) => Inferred::Typed((*item).clone()),
            _ => Inferred::Typed(result),
        }
    }

    fn invoke(&mut self, invoke: &'a Invoke) -> Option<Ty> {
        let pin = self.target(&invoke.target)?;
        let function = self.diagnostics.recover(self.packages.function(&invoke.target, &pin))?;
        match &invoke.arguments {
            Some(arguments) => self.expect(arguments, &Ty::Object(function.arguments), Severity::Warning),
            None => self.warn_if_required(&function.arguments, &invoke.target.token),
        }
        self.selected_result(function.result, invoke.selected.as_ref())
    }

    /// If the receiver's type is only known at run time, so is the method.
    fn method(&self, method: &'a Method) -> Option<Ty> {
        self.expect(&method.receiver, &Ty::AnyResource, Severity::Error);
        let Ty::Resource(resource) = self.type_of(&method.receiver).widen() else { return None };
        let function = self.diagnostics.recover(self.packages.method(&resource, &method.function))?;
        match &method.arguments {
            Some(arguments) => self.expect(arguments, &Ty::Object(function.arguments), Severity::Error),
            None => missing_properties(&function.arguments, |_| false, method.function.span)
                .into_iter()
                .for_each(|missing| self.diagnostics.report(missing)),
        }
        self.selected_result(function.result, method.selected.as_ref())
    }

    fn selected_result(&self, result: Option<Ty>, selected: Option<&Name>) -> Option<Ty> {
        let Some(selected) = selected else { return result };
        self.diagnostics.recover(match result? {
            Ty::Object(object) => self.output(&object, &selected.text, selected.span),
            other => {
                Err(error(selected.span, format!("the function returns {other}, not an object"))
                    .help("remove `return`"))
            }
        })
    }

    /// The reference host checks no access inside a string and no step below a map, so problems there are warnings,
    /// unless the access starts at a loop variable or a name is misspelled.
    fn access(&self, access: &Access, in_template: bool) -> Inferred<'a> {
        let name = access.root.text.as_str();
        let mut value = match self.graph.lookup(name) {
            _ if self.diagnostics.is_full() => ANY,
            _ if access.is_local => self.locals.iter().rfind(|local| local.0 == name).map_or(ANY, |it| it.1.clone()),
            Some(Binding::Pulumi) => Inferred::Pulumi,
            Some(Binding::Declaration(index)) => self.declarations.get(&index).cloned().unwrap_or(ANY),
            Some(Binding::Input) | None => ANY,
        };

        let mut is_lenient = in_template && !access.is_local;
        for step in &access.steps {
            is_lenient |= matches!(value, Inferred::Typed(Ty::Map(_))) && !access.is_local;
            value = self.step(&value, step).unwrap_or_else(|problem| {
                self.report_access(problem, is_lenient);
                ANY
            });
        }
        value
    }

    pub(super) fn report_access(&self, problem: Diagnostic, is_lenient: bool) {
        let is_lenient = is_lenient && (self.settings.lenient_types || !problem.is_misspelled);
        let severity = if is_lenient || self.in_attempt { Severity::Warning } else { Severity::Error };
        self.diagnostics.report(problem.with_severity(severity));
    }

    pub(super) fn step(&self, receiver: &Inferred<'a>, step: &Step) -> Result<Inferred<'a>> {
        match (receiver, &step.accessor) {
            // The items of a list can have different keys, so the step only has to fit one of them.
            (Inferred::Either(members), _) => {
                let results: Vec<_> = members.iter().map(|member| self.step(member, step)).collect();
                match results.first() {
                    Some(Err(first)) if results.iter().all(Result::is_err) => Err(first.clone()),
                    _ => Ok(Inferred::either(results.into_iter().flatten())),
                }
            }
            (Inferred::Written(Expr { kind: ExprKind::For(each), .. }), accessor)
                if each.key.is_some() == matches!(accessor, Accessor::Key(_)) =>
            {
                Ok(self.type_of(&each.value))
            }
            (Inferred::Pulumi, Accessor::Key(key)) if !PULUMI_PROPERTIES.contains(&key.as_str()) => {
                Err(error(step.span, format!("`pulumi` has no property `{key}`")).suggest(key, PULUMI_PROPERTIES))
            }
            (Inferred::Written(Expr { kind: ExprKind::Object(object), .. }), Accessor::Key(key)) => {
                object.fields.get(key).map(|field| self.type_of(&field.value)).ok_or_else(|| {
                    let keys = object.fields.keys().map(String::as_str);
                    let absent = error(step.span, format!("the object has no property `{key}`")).suggest(key, keys);
                    match absent.help.clone().filter(|_| !absent.is_misspelled) {
                        Some(names) => absent.help(format!("{names}; read an optional one with `fn::pulumi:lookup`")),
                        None => absent,
                    }
                })
            }
            (Inferred::Written(Expr { kind: ExprKind::List(items), .. }), Accessor::Index(index)) => {
                items.get(*index).map(|item| self.type_of(item)).ok_or_else(|| {
                    error(step.span, format!("the index is out of range for a list of length {}", items.len()))
                        .help("indexes start at 0")
                })
            }
            _ => self.typed_step(&receiver.widen(), step).map(Inferred::Typed),
        }
    }

    fn typed_step(&self, receiver: &Ty, step: &Step) -> Result<Ty> {
        match (receiver, &step.accessor) {
            (Ty::Any, _) => Ok(Ty::Any),
            (Ty::List(item), Accessor::Index(_)) | (Ty::Map(item), Accessor::Key(_)) => Ok((**item).clone()),
            (Ty::Object(object), Accessor::Key(key)) => self.output(object, key, step.span),
            (Ty::Resource(resource), Accessor::Key(key)) => match key.as_str() {
                "urn" => Ok(Ty::String),
                "id" if !resource.schema.is_component => Ok(Ty::String),
                _ => self.output(&resource.outputs, key, step.span),
            },
            _ => Err(invalid_access(receiver, step)),
        }
    }

    fn output(&self, object: &ObjectType, key: &str, span: Span) -> Result<Ty> {
        self.packages.property_type(object, key).ok_or_else(|| {
            error(span, format!("`{}` has no output `{key}`", object.token)).suggest(key, object.schema.names())
        })
    }
}

fn invalid_access(receiver: &Ty, step: &Step) -> Diagnostic {
    let message = match &step.accessor {
        Accessor::Key(key) => format!("cannot read property `{key}` of {receiver}"),
        Accessor::Index(_) => format!("cannot index {receiver}"),
    };
    error(step.span, message).help("use `[0]` on lists, and `.name` on objects and resources")
}
