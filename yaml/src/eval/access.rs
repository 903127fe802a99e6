//! Property access. The result has the marks of the values along its path, but not those of their siblings.

use value::{Reference, Value};

use super::Evaluator;
use super::effects::{Failure, Outcome};
use super::operand::describe;
use crate::ast::{Access, Accessor, Step};
use crate::diagnostic::{Result, Span, error};
use crate::graph::{Binding, PULUMI_PROPERTIES};
use crate::marks::{Marks, UNKNOWN};

impl Evaluator<'_> {
    pub(super) async fn access(&self, access: &Access) -> Outcome<Value> {
        let root = match self.ctx.graph.lookup(&access.root.text).ok_or(Failure::Reported)? {
            Binding::Pulumi => &self.pulumi_variable(),
            Binding::Declaration(index) => self.values[index].get().ok_or(Failure::Reported)?,
            Binding::Input(value) => value,
        };
        let mut marks = Marks::default();
        let mut steps = access.steps.as_slice();
        let mut value = descend(root, &mut steps, &mut marks)?;
        while let (Value::Reference(reference), Some(step)) = (&value, steps.split_off_first()) {
            value = self.descend_into_resource(reference, step, &mut steps, &mut marks).await?;
        }
        // Pulumi's SDKs fetch every resource that they receive, which adds the built-in provider to the stack's state.
        if let Value::Reference(reference) = &value {
            self.state(reference, access.root.span).await?;
        }
        Ok(marks.apply(value))
    }

    async fn descend_into_resource(
        &self,
        reference: &Reference,
        step: &Step,
        rest: &mut &[Step],
        marks: &mut Marks,
    ) -> Outcome<Value> {
        let Accessor::Key(key) = &step.accessor else { return Err(error(step.span, "cannot index a resource").into()) };
        let state = self.state(reference, step.span).await?;
        marks.dependencies.insert(reference.urn.clone());
        Ok(match (key.as_str(), &reference.id) {
            ("urn", _) => descend(&reference.urn.as_str().into(), rest, marks)?,
            ("id", Some(id)) => descend(id, rest, marks)?,
            _ => descend(state.output(key, marks), rest, marks)?,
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

/// Consumes steps until none is left or a resource or unknown is reached.
fn descend(root: &Value, steps: &mut &[Step], marks: &mut Marks) -> Result<Value> {
    let mut value = marks.peel(root);
    while !matches!(value, Value::Reference(_) | Value::Unknown(_))
        && let Some(step) = steps.split_off_first()
    {
        value = marks.peel(child(value, step)?);
    }
    Ok(value.clone())
}

fn child<'v>(parent: &'v Value, step: &Step) -> Result<&'v Value> {
    match (parent, &step.accessor) {
        (Value::Array(items), Accessor::Index(index)) => item(items, *index, step.span),
        (Value::Object(fields), Accessor::Key(key)) => Ok(match fields.get(key) {
            Some(field) => field,
            // A provider's preview of an object may lack properties that the real object will have.
            None if parent.contains_unknown() => const { &UNKNOWN },
            None => &Value::Null,
        }),
        (_, Accessor::Key(key)) => {
            Err(error(step.span, format!("cannot read property `{key}` of {}", describe(parent))))
        }
        (_, Accessor::Index(_)) => Err(error(step.span, format!("cannot index {}", describe(parent)))),
    }
}

pub(super) fn item(items: &[Value], index: usize, span: Span) -> Result<&Value> {
    items.get(index).ok_or_else(|| {
        error(span, format!("the index is out of range for a list of length {}", items.len()))
            .help("indexes start at 0")
    })
}
