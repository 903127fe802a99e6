//! The types of expressions and property accesses.

use value::Value;

use super::{ANY, Checker, Inferred, signatures};
use crate::ast::{Access, Accessor, Builtin, Expr, ExprKind, Invoke, Step};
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
            Self::Pulumi => Ty::String.map(),
            Self::Written(expr) => match &expr.kind {
                ExprKind::Literal(Value::Bool(_)) => Ty::Boolean,
                ExprKind::Literal(Value::Number(_)) => Ty::Number,
                ExprKind::Literal(Value::String(_)) => Ty::String,
                ExprKind::List(_) => Ty::Any.list(),
                ExprKind::Object(_) => Ty::Any.map(),
                _ => Ty::Any,
            },
        }
    }
}

impl<'a> Checker<'a> {
    /// Infers the type of an expression whose children have been inferred.
    pub(super) fn infer(&mut self, expr: &'a Expr) -> Inferred<'a> {
        match &expr.kind {
            ExprKind::Object(object) if !object.computed.is_empty() => ANY,
            ExprKind::Literal(_) | ExprKind::List(_) | ExprKind::Object(_) => Inferred::Written(expr),
            ExprKind::Reference(access) => self.access(access),
            ExprKind::Template(_) => {
                expr.accesses().into_iter().for_each(|access| drop(self.access(access)));
                Inferred::Typed(Ty::String)
            }
            ExprKind::Call(builtin, arguments) => self.call(*builtin, arguments),
            ExprKind::Invoke(invoke) => self.invoke(invoke).map_or(ANY, Inferred::Typed),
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
        let Some(selected) = &invoke.selected else { return function.result };
        self.diagnostics.recover(match function.result? {
            Ty::Object(object) => self.output(&object, &selected.text, selected.span),
            other => {
                Err(error(selected.span, format!("the function returns {other}, not an object"))
                    .help("remove `return`"))
            }
        })
    }

    fn access(&self, access: &Access) -> Inferred<'a> {
        let root = match self.graph.lookup(&access.root.text) {
            _ if self.diagnostics.is_full() => ANY,
            Some(Binding::Pulumi) => Inferred::Pulumi,
            Some(Binding::Declaration(index)) => self.declarations.get(&index).cloned().unwrap_or(ANY),
            Some(Binding::Input(_)) | None => ANY,
        };
        let result = access.steps.iter().try_fold(root, |receiver, step| self.step(&receiver, step));
        self.diagnostics.recover(result).unwrap_or(ANY)
    }

    fn step(&self, receiver: &Inferred<'a>, step: &Step) -> Result<Inferred<'a>> {
        match (receiver, &step.accessor) {
            (Inferred::Pulumi, Accessor::Key(key)) if !PULUMI_PROPERTIES.contains(&key.as_str()) => {
                Err(error(step.span, format!("`pulumi` has no property `{key}`")).suggest(key, PULUMI_PROPERTIES))
            }
            (Inferred::Written(Expr { kind: ExprKind::Object(object), .. }), Accessor::Key(key)) => {
                object.fields.get(key).map(|field| self.type_of(&field.value)).ok_or_else(|| {
                    let keys = object.fields.keys().map(String::as_str);
                    error(step.span, format!("the object has no property `{key}`")).suggest(key, keys)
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
