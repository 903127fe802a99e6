//! Repeated and conditional resources.
//!
//! The engine deletes each instance that a successful run does not register. So all keys are computed before the
//! first registration, and a set of instances that is not known fails an update.

use std::collections::{BTreeSet, HashSet};

use futures_util::stream::{self, StreamExt as _};
use value::Value;

use super::Evaluator;
use super::effects::{Failure, Outcome};
use super::loops::Iteration;
use super::operand::Operand;
use super::shared::{Kind, Shared};
use crate::ast::{Expr, Loop, MAX_INSTANCES, Name, Repetition, Resource};
use crate::diagnostic::{Result, Span, error, warning};
use crate::marks::Marks;

/// The most instances of one declaration that are in progress, which bounds the memory for their requests.
const MAX_CONCURRENT: usize = 1024;

/// The contribution of a loop or condition to the registration of one resource.
#[derive(Default)]
pub(super) struct Instance {
    /// The suffix of the name.
    pub key: Option<String>,
    /// The resources that the collection or condition derives from.
    pub dependencies: BTreeSet<String>,
}

impl Instance {
    pub fn name(&self, base: &str) -> String {
        self.key.as_ref().map_or_else(|| base.to_owned(), |key| format!("{base}-{key}"))
    }
}

/// The form of the declaration's value.
enum Shape {
    /// The resource, or null.
    Optional,
    List,
    Object,
}

struct Plan<'a> {
    shape: Shape,
    instances: Vec<(Option<String>, Evaluator<'a>)>,
}

impl<'a> Evaluator<'a> {
    pub(super) async fn repeated(&self, name: &Name, resource: &Resource, repetition: &Repetition) -> Outcome<Shared> {
        let mut marks = Marks::default();
        let (plan, span) = match repetition {
            Repetition::If(condition) => (self.plan_condition(condition, &mut marks).await?, condition.span),
            Repetition::For { header, key } => {
                (self.plan_loop(header, key.as_ref(), &mut marks).await?, header.collection.span)
            }
        };
        let Some(Plan { shape, instances }) = plan else { return self.unknown_instances(name, span) };
        self.reserve_instances(instances.len(), span)?;
        let registrations = instances.iter().enumerate().map(async |(position, (key, scope))| {
            let instance = Instance { key: key.clone(), dependencies: marks.dependencies.clone() };
            (position, scope.resource(name, resource, instance).await)
        });
        let mut outcomes: Vec<_> = stream::iter(registrations).buffer_unordered(MAX_CONCURRENT).collect().await;
        outcomes.sort_unstable_by_key(|(position, _)| *position);
        let mut references = Vec::new();
        for (_, outcome) in outcomes {
            match outcome {
                Ok(reference) => references.push(Shared::from(reference)),
                Err(failure) => failure.report(self.ctx.diagnostics),
            }
        }
        if references.len() < instances.len() {
            return Err(Failure::Reported);
        }
        Ok(match shape {
            Shape::Optional => references.pop().unwrap_or_else(|| Value::Null.into()),
            Shape::List => Shared::new(Kind::List(references)),
            Shape::Object => {
                let keys = instances.into_iter().filter_map(|(key, _)| key);
                Shared::new(Kind::Object(keys.zip(references).collect()))
            }
        })
    }

    /// Returns `None` if the condition is unknown.
    async fn plan_condition(&self, condition: &Expr, marks: &mut Marks) -> Outcome<Option<Plan<'a>>> {
        let Some(exists) = self.condition(condition, marks).await? else { return Ok(None) };
        Ok(Some(Plan { shape: Shape::Optional, instances: Vec::from_iter(exists.then(|| (None, self.clone()))) }))
    }

    /// Returns `None` if the collection, a filter or a key is unknown. `marks` gets those of the collection.
    async fn plan_loop(&self, header: &Loop, key: Option<&Expr>, marks: &mut Marks) -> Outcome<Option<Plan<'a>>> {
        let span = header.collection.span;
        let collection = self.share(&header.collection).await?;
        let mut collection = collection.peel(marks).structured().clone();
        let mut shape = if matches!(collection.kind(), Kind::Object(_)) { Shape::Object } else { Shape::List };
        if let Some(scalar) = collection.leaf().map(|leaf| Operand::new(leaf, span)) {
            if let Ok(count) = scalar.number() {
                Repetition::check_count(count, span)?;
            } else if let Ok(exists) = scalar.boolean() {
                shape = Shape::Optional;
                collection = Value::Number(u8::from(exists).into()).into();
            }
        }
        let mut header_marks = Marks::default();
        let iterations = self.iterate_over(header, collection.marked(marks.clone()), &mut header_marks).await?;
        if header_marks.unknown {
            return Ok(None);
        }
        let mut keys = HashSet::new();
        let mut instances = Vec::new();
        for Iteration { key: item_key, scope } in iterations {
            let (value, span) = match (key, &shape) {
                (Some(key), _) => (scope.share(key).await?, key.span),
                (None, Shape::Object) => (Shared::from(item_key).marked(marks.clone()), span),
                (None, Shape::List) => (item_key.into(), span),
                (None, Shape::Optional) => {
                    instances.push((None, scope));
                    continue;
                }
            };
            let Some(text) = self.instance_key(&value, span)? else { return Ok(None) };
            if !keys.insert(text.clone()) {
                let duplicate = error(span, format!("the loop produces the key `{text}` more than once"));
                return Err(duplicate.help("make the keys unique, or skip items with `if`").into());
            }
            instances.push((Some(text), scope));
        }
        Ok(Some(Plan { shape: if key.is_some() { Shape::Object } else { shape }, instances }))
    }

    fn instance_key(&self, key: &Shared, span: Span) -> Result<Option<String>> {
        let mut marks = Marks::default();
        let text = self.key_text(key, span, &mut marks)?;
        if marks.secret {
            let secret =
                error(span, "the key of an instance cannot be secret, because it is part of the resource's name");
            return Err(secret.help("set `key` to a value that is not secret, or wrap it in `fn::unsecret`"));
        }
        text.map(|text| super::expr::unreserved(text, span)).transpose()
    }

    fn unknown_instances(&self, name: &Name, span: Span) -> Outcome<Shared> {
        let name = &name.text;
        if !self.ctx.deployment.preview {
            let unknown = error(span, format!("the instances of `{name}` depend on a value that is not known"));
            return Err(unknown.help("include the resource that produces the value in the update").into());
        }
        let message = format!(
            "the instances of `{name}` are not known yet, so the preview omits new ones and shows existing ones as deleted"
        );
        let help =
            "the update deletes only those that the final value lacks; for an exact preview, use config or constants";
        self.ctx.diagnostics.report_always(warning(span, message).help(help));
        Ok(Shared::unknown())
    }

    /// Counts instances over the whole run, because components and loops multiply when they are nested.
    pub(super) fn reserve_instances(&self, count: usize, span: Span) -> Result<()> {
        let total = &self.registry.instances;
        total.set(total.get() + count);
        if total.get() > MAX_INSTANCES {
            let exceeded = error(span, format!("loops and components create more than {MAX_INSTANCES} resources"));
            return Err(exceeded.help("split the resources over several stacks"));
        }
        Ok(())
    }
}
