//! Property access. The result has the marks of the values along its path, but not those of their siblings.

use value::{Reference, Value};

use super::Evaluator;
use super::effects::{Failure, Outcome};
use super::shared::{Kind, Shared};
use crate::ast::{Access, Accessor, Expr, Step};
use crate::diagnostic::{Diagnostic, Span, error};
use crate::graph::{Binding, PULUMI_PROPERTIES};
use crate::marks::Marks;

impl Evaluator<'_> {
    pub(super) async fn access(&self, access: &Access) -> Outcome<Shared> {
        let mut marks = Marks::default();
        let mut value = self.root(access).ok_or(Failure::Reported)?;
        for (position, step) in access.steps.iter().enumerate() {
            let receiver = value.peel(&mut marks).structured();
            value = match self.child(receiver, step, &mut marks).await {
                Ok(Some(child)) => {
                    self.note_found(access, step);
                    child
                }
                // A missing property is null, except inside `try` and `can`, which test for it.
                Ok(None) if !self.is_attempt() && !matches!(receiver.kind(), Kind::List(_)) => {
                    self.note_missing(access, position, receiver, &marks)?;
                    Shared::missing()
                }
                failed => {
                    self.record_read(&Shared::from(Value::Null).marked(marks));
                    return Err(failed.err().unwrap_or_else(|| missing(receiver, step.span, None).into()));
                }
            };
        }
        self.accessed(&value, marks, access.root.span).await
    }

    /// Evaluates `index`, or `lookup` if there is a default.
    pub(super) async fn index(&self, receiver: &Expr, keys: &[Expr], default: Option<&Expr>) -> Outcome<Shared> {
        let mut marks = Marks::default();
        let mut value = self.share(receiver).await?;
        for key in keys {
            let parent = value.peel(&mut marks).structured();
            let mut key_marks = Marks::default();
            let text = self.key_text(&self.share(key).await?, key.span, &mut key_marks)?;
            marks.merge(&key_marks.deciding());
            let Some(text) = text else { return Ok(Shared::unknown().marked(marks)) };
            let accessor = accessor(parent.known_part().unwrap_or(parent), &text, key.span)?;
            let step = Step { accessor, span: key.span };
            value = match (self.child(parent, &step, &mut marks).await?, default) {
                (Some(child), _) => child,
                (None, Some(default)) => {
                    marks = marks.deciding();
                    self.share(default).await?
                }
                (None, None) => return Err(missing(parent, key.span, (!marks.secret).then_some(&text)).into()),
            };
        }
        self.accessed(&value, marks, receiver.span).await
    }

    async fn accessed(&self, value: &Shared, marks: Marks, span: Span) -> Outcome<Shared> {
        // Pulumi's SDKs fetch every resource that they receive, which adds the built-in provider to the stack's state.
        if let Some(Value::Reference(reference)) = value.unmarked().leaf() {
            self.state(reference, span).await?;
        }
        Ok(value.marked(marks))
    }

    fn root(&self, access: &Access) -> Option<Shared> {
        let name = access.root.text.as_str();
        if access.is_local {
            return self.local(name);
        }
        match self.ctx.graph.lookup(name)? {
            Binding::Pulumi => Some(self.pulumi_variable().into()),
            Binding::Declaration(index) => self.values[index].get().cloned(),
            Binding::Input => self.input(name),
        }
    }

    /// Returns an item or property of an unmarked value, or `None` if it has no such key.
    /// A null output of a resource counts as missing.
    async fn child(&self, parent: &Shared, step: &Step, marks: &mut Marks) -> Outcome<Option<Shared>> {
        let message = match (parent.kind(), &step.accessor) {
            (Kind::Leaf(Value::Unknown(_)), accessor) => {
                let known = parent.known_part().and_then(|known| item(known, accessor));
                marks.unknown = known.is_none();
                return Ok(Some(known.unwrap_or_else(Shared::unknown)));
            }
            (Kind::List(_), Accessor::Index(_)) => return Ok(item(parent, &step.accessor)),
            (Kind::Object(_), Accessor::Key(_)) => {
                // A provider's preview of an object may lack properties that the real object will have.
                let is_incomplete = parent.contents().unknown && !marks.dependencies.is_empty();
                return Ok(item(parent, &step.accessor).or_else(|| is_incomplete.then(Shared::unknown)));
            }
            (Kind::Leaf(Value::Reference(reference)), Accessor::Key(key)) => {
                return self.output(reference, key, step.span, marks).await;
            }
            (_, Accessor::Key(key)) if !marks.secret => {
                format!("cannot read property `{key}` of {}", parent.describe())
            }
            (_, Accessor::Key(_)) => format!("cannot read a property of {}", parent.describe()),
            (_, Accessor::Index(_)) => format!("cannot index {}", parent.describe()),
        };
        Err(error(step.span, message).into())
    }

    async fn output(&self, reference: &Reference, key: &str, span: Span, marks: &mut Marks) -> Outcome<Option<Shared>> {
        let state = self.state(reference, span).await?;
        marks.dependencies.insert(reference.urn.clone());
        self.warn_if_never_known(&state, key, span);
        Ok(match (key, &reference.id) {
            ("urn", _) => Some(Value::from(reference.urn.as_str()).into()),
            ("id", Some(id)) => Some(id.into()),
            _ => Some(state.output(key, marks)).filter(|value| !value.is_null()).map(|value| {
                let mut outputs = self.outputs.borrow_mut();
                outputs.entry((reference.urn.clone(), key.to_owned())).or_insert_with(|| value.into()).clone()
            }),
        })
    }

    fn pulumi_variable(&self) -> Value {
        let deployment = self.ctx.deployment;
        let values = [
            &deployment.program_directory,
            &deployment.organization,
            &deployment.project,
            &deployment.root_directory,
            &deployment.stack,
        ];
        PULUMI_PROPERTIES.into_iter().zip(values.map(|value| Value::from(value.as_str()))).collect()
    }
}

/// Returns an item of an unmarked list or object.
pub(super) fn item(collection: &Shared, accessor: &Accessor) -> Option<Shared> {
    match (collection.kind(), accessor) {
        (Kind::List(items), Accessor::Index(index)) => items.get(*index).cloned(),
        (Kind::Object(fields), Accessor::Key(key)) => fields.get(key).map(|field| field.without_key().1),
        _ => None,
    }
}

/// Reads a computed key as an index if `parent` is a list.
fn accessor(parent: &Shared, key: &str, span: Span) -> Outcome<Accessor> {
    if !matches!(parent.kind(), Kind::List(_)) {
        return Ok(Accessor::Key(key.to_owned()));
    }
    // A negative index is out of range, so `lookup` returns its default.
    let index = key.parse::<i64>().map_err(|_| error(span, "the index of a list must be an integer"))?;
    Ok(Accessor::Index(usize::try_from(index).unwrap_or(usize::MAX)))
}

/// Describes an absent key. `key` is `None` if it must not be shown.
pub(super) fn missing(parent: &Shared, span: Span, key: Option<&String>) -> Diagnostic {
    if let Kind::List(items) = parent.kind() {
        let message = format!("the index is out of range for a list of length {}", items.len());
        return error(span, message).help("indexes start at 0");
    }
    let key = key.map_or_else(|| "with this key".to_owned(), |key| format!("`{key}`"));
    error(span, format!("found {} that has no property {key}", parent.describe()))
        .help("use `fn::pulumi:lookup` to supply a default")
}
