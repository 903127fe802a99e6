//! Repeated and conditional resources.
//!
//! The engine deletes each instance that a successful run does not register. So all keys are computed before the
//! first registration, and a set of instances that is not known fails an update.

use std::collections::{BTreeSet, HashSet};

use futures_util::stream::{FuturesUnordered, StreamExt as _};
use value::Value;

use super::Evaluator;
use super::effects::{Failure, Outcome};
use super::expr::unreserved;
use super::loops::Iteration;
use super::operand::Operand;
use super::shared::{Kind, Shared};
use crate::ast::{Expr, ExprKind, Loop, MAX_INSTANCES, Name, Repetition, Resource};
use crate::diagnostic::{Diagnostic, Result, Span, error, warning};
use crate::marks::Marks;

/// The most instances of one declaration that are in progress, which bounds the memory for their requests.
const MAX_CONCURRENT: usize = 1024;

/// The contribution of a loop or condition to the registration of one resource.
#[derive(Default)]
pub(super) struct Instance {
    /// The suffix of the name.
    pub key: Option<String>,
    /// The resources that decided that it exists.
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
    instances: Vec<(Instance, Evaluator<'a>)>,
}

impl<'a> Evaluator<'a> {
    pub(super) async fn repeated(&self, name: &Name, resource: &Resource, repetition: &Repetition) -> Outcome<Shared> {
        let mut marks = Marks::default();
        let (plan, span) = match repetition {
            Repetition::If(condition) => (self.plan_condition(condition, &mut marks).await?, condition.span),
            Repetition::For { header, key } => (
                self.plan_loop(&resource.logical_name, header, key.as_ref(), &mut marks).await?,
                header.collection.span,
            ),
        };
        let Some(Plan { shape, instances }) = plan else { return self.unknown_instances(name, span) };

        self.reserve_instances(instances.len(), span)?;
        let registrations = instances.iter().enumerate().map(async |(position, (own, scope))| {
            let dependencies = marks.resources().chain(&own.dependencies).cloned().collect();
            (position, scope.resource(name, resource, Instance { key: own.key.clone(), dependencies }).await)
        });
        let mut outcomes = run_in_batches(registrations).await;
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
            Shape::Optional => references.pop().unwrap_or_else(Shared::missing),
            Shape::List => Shared::new(Kind::List(references)),
            Shape::Object => {
                let keys = instances.into_iter().filter_map(|(instance, _)| instance.key);
                Shared::new(Kind::Object(keys.zip(references).collect()))
            }
        })
    }

    /// Returns `None` if the condition is unknown.
    async fn plan_condition(&self, condition: &Expr, marks: &mut Marks) -> Outcome<Option<Plan<'a>>> {
        let Some(exists) = self.condition(condition, marks).await? else { return Ok(None) };
        Ok(Some(Plan {
            shape: Shape::Optional,
            instances: Vec::from_iter(exists.then(|| (Instance::default(), self.clone()))),
        }))
    }

    /// Returns `None` if the collection, a filter or a key is unknown. `marks` gets those of the collection.
    async fn plan_loop(
        &self,
        name: &str,
        header: &Loop,
        key: Option<&Expr>,
        marks: &mut Marks,
    ) -> Outcome<Option<Plan<'a>>> {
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

        let is_declared = |name: &str| self.ctx.graph.lookup(name).is_some();
        // The positions of another loop's instances are that loop's concern.
        let follows_loop =
            matches!(&header.collection.kind, ExprKind::Reference(it) if it.steps.is_empty() && self.is_repeated(it));
        if key.is_none() && !follows_loop && has_movable_items(&collection) {
            Repetition::unkeyed_list(name, header, is_declared)
                .into_iter()
                .for_each(|it| self.ctx.diagnostics.report(it));
        }

        let mut header_marks = Marks::default();
        let iterations = self.iterate_over(header, collection.marked(marks.clone()), &mut header_marks).await?;
        if header_marks.unknown {
            return Ok(None);
        }

        let mut keys = HashSet::new();
        let mut instances = Vec::new();
        for Iteration { key: item_key, scope, ordering: mut dependencies } in iterations {
            let (value, span) = match (key, &shape) {
                (Some(key), _) => (scope.share(key).await?, key.span),
                (None, Shape::Object) => (Shared::from(item_key).marked(marks.clone()), span),
                (None, Shape::List) => (item_key.into(), span),
                (None, Shape::Optional) => {
                    instances.push((Instance { key: None, dependencies }, scope));
                    continue;
                }
            };

            let mut key_marks = Marks::default();
            let text = self.key_text(&value, span, &mut key_marks)?;
            self.reject_wrong_text(&key_marks)?;
            if key_marks.secret {
                return Err(secret_key(header, key.is_some(), span, is_declared).into());
            }
            let Some(text) = text.map(|text| unreserved(text, span)).transpose()? else { return Ok(None) };
            dependencies.extend(key_marks.resources().cloned());

            if !keys.insert(text.clone()) {
                let duplicate = error(span, format!("the loop produces the key `{text}` more than once"));
                return Err(duplicate.help("make the keys unique, or skip items with `if`").into());
            }
            instances.push((Instance { key: Some(text), dependencies }, scope));
        }

        Ok(Some(Plan { shape: if key.is_some() { Shape::Object } else { shape }, instances }))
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

/// Starts more futures once half have finished. One new request per response would cost a thread switch and a write each.
async fn run_in_batches<F: Future>(mut waiting: impl Iterator<Item = F>) -> Vec<F::Output> {
    let (mut running, mut outputs) = (FuturesUnordered::new(), Vec::new());
    loop {
        if running.len() <= MAX_CONCURRENT / 2 {
            running.extend(waiting.by_ref().take(MAX_CONCURRENT - running.len()));
        }
        let Some(output) = running.next().await else { return outputs };
        outputs.push(output);
    }
}

/// Whether `collection` is a list other than `[0, 1, …]`.
fn has_movable_items(collection: &Shared) -> bool {
    let Kind::List(items) = collection.kind() else { return false };
    let is_index = |(index, item): (usize, &Shared)| item.unmarked().leaf() == Some(&Value::Number(index as f64));
    !items.iter().enumerate().all(is_index)
}

/// One secret in a config object makes all of it secret, so the advice must not reveal the collection.
fn secret_key(header: &Loop, has_key: bool, span: Span, is_declared: impl Fn(&str) -> bool) -> Diagnostic {
    let (name, item) = (header.key_name("name", is_declared), &header.value.text);
    let help = match has_key {
        true => "if the key may be public, wrap only `key` in `fn::unsecret`, never `in`".to_owned(),
        false => format!(
            "if the keys may be public, write `as: [{name}, {item}]` and `key: {{fn::unsecret: \"${{{name}}}\"}}`; \
             the items stay secret"
        ),
    };
    error(span, "the key of an instance cannot be secret, because it is part of the resource's name").help(help)
}
