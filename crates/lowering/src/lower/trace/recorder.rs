//! Tracing hooks for the type builder. They do nothing unless tracing is enabled.

use super::node_index::NodeIndex;
use super::{Member, Step};
use crate::lower::types::{TypeBuilder, Typed};
use crate::package::rules::Rule;
use crate::package::{Token, TypeSpec};
use cfn::{Node, ResourceSchema, escape_token};

/// A trace under construction.
#[derive(Debug)]
pub(crate) struct Recorder<'a> {
    nodes: NodeIndex<'a>,
    pub(crate) steps: Vec<Step>,
    /// Nested types in the order of registration, with their steps.
    pub(crate) registered: Vec<(Token, usize)>,
    stack: Vec<usize>,
    /// The property that the next step describes.
    member: Option<Member>,
    /// The step that ended last.
    last: Option<usize>,
}

impl<'a> Recorder<'a> {
    pub(crate) fn new(schema: &'a ResourceSchema) -> Recorder<'a> {
        let nodes = NodeIndex::new(schema);
        Recorder { nodes, steps: Vec::new(), registered: Vec::new(), stack: Vec::new(), member: None, last: None }
    }

    fn enter(&mut self, node: &Node) {
        let mut member = self.member.take();
        let parent = self.stack.last().copied();
        let enclosing = parent.and_then(|parent| self.steps.get(parent));
        let near: Vec<&str> = enclosing
            .into_iter()
            .flat_map(|step| step.target.as_deref().into_iter().chain([step.pointer.as_str()]))
            .collect();
        let name = member.as_ref().map(|member| member.cfn_name.as_str());
        let found = self.nodes.find(node, &near, name);
        let pointer = found.or(near.first().copied()).unwrap_or("#").to_owned();

        if let Some(member) = &mut member {
            let own = pointer.rsplit_once("/properties/").map(|(object, _)| object);
            let objects: Vec<&str> = own.into_iter().chain(near.iter().copied()).collect();
            member.required_at = self.nodes.required_entry(&objects, &member.cfn_name);
        }

        let target = node.definition().map(|definition| format!("#/definitions/{}", escape_token(definition)));
        self.stack.push(self.steps.len());
        self.steps.push(Step {
            parent,
            pointer,
            target,
            member,
            rules: Vec::new(),
            result: TypeSpec::Any,
            registered: None,
            values: Vec::new(),
        });
    }

    fn current(&mut self) -> Option<(usize, &mut Step)> {
        let index = *self.stack.last()?;
        self.steps.get_mut(index).map(|step| (index, step))
    }
}

impl TypeBuilder<'_> {
    /// Records the property that the next node describes and the rule that named it.
    pub(crate) fn trace_member(&mut self, cfn_name: &str, sdk_name: &str, rule: Rule) {
        if let Some(trace) = &mut self.trace {
            let (cfn_name, sdk_name) = (cfn_name.to_owned(), sdk_name.to_owned());
            trace.member = Some(Member { cfn_name, sdk_name, rule, required_at: None });
        }
    }

    /// Begins the step of a node.
    pub(crate) fn trace_enter(&mut self, node: &Node) {
        if let Some(trace) = &mut self.trace {
            trace.enter(node);
        }
    }

    /// Ends the current step. An error discards the whole resource, including its trace.
    pub(crate) fn trace_leave<E>(&mut self, typed: &Result<Typed, E>) {
        let (Some(trace), Ok(typed)) = (&mut self.trace, typed) else { return };
        if let Some((_, step)) = trace.current() {
            step.result = typed.spec.clone();
        }
        trace.last = trace.stack.pop();
    }

    /// Records a rule applied to the current node.
    pub(crate) fn note(&mut self, rule: Rule) {
        if let Some((_, step)) = self.trace.as_mut().and_then(Recorder::current) {
            step.rules.push(rule);
        }
    }

    /// Records that the current step registered a named type.
    pub(crate) fn trace_registered(&mut self, token: &Token) {
        let Some(trace) = &mut self.trace else { return };
        let Some((index, step)) = trace.current() else { return };
        step.registered = Some(token.clone());
        trace.registered.push((token.clone(), index));
    }

    /// Records the rules that named the current enum's members.
    pub(crate) fn trace_values<'v>(&mut self, values: impl IntoIterator<Item = (&'v str, Rule)>) {
        if let Some((_, step)) = self.trace.as_mut().and_then(Recorder::current) {
            step.values = values.into_iter().map(|(value, rule)| (value.to_owned(), rule)).collect();
        }
    }

    /// Records that a rule replaced the type of the last property.
    pub(crate) fn trace_replaced(&mut self, rule: Rule, spec: &TypeSpec) {
        let Some(trace) = &mut self.trace else { return };
        let Some(step) = trace.last.and_then(|last| trace.steps.get_mut(last)) else { return };
        if step.result != *spec {
            step.result = spec.clone();
            step.rules.push(rule);
        }
    }
}
