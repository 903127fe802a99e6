//! Instances of the components that a program declares itself.

use std::collections::BTreeMap;
use std::rc::Rc;

use value::{Map, Reference, Urn, Value};

use super::effects::{Options, Outcome, Pending, ResourceRequest};
use super::operand::{Operand, describe};
use super::options::provider_entry;
use super::state::ResourceState;
use super::{Context, Evaluator, Root};
use crate::ast::{Body, Config, DeclarationKind, Resource};
use crate::config::{Inputs, has_type};
use crate::diagnostic::{Result, Severity, Span, error, warning};
use crate::graph::Graph;
use crate::marks::Marks;
use crate::packages::types::ResourceType;

impl Evaluator<'_> {
    /// Registers the instance and evaluates `body` below it. The future is boxed, because components nest.
    pub(super) fn construct<'e>(
        &'e self,
        body: &'e Body,
        request: ResourceRequest,
        ty: Rc<ResourceType>,
        inputs: Map,
        span: Span,
    ) -> Pending<'e, Rc<ResourceState>> {
        Box::pin(async move {
            let children = body.declarations.iter().filter_map(|declaration| declaration.as_resource());
            self.reserve_instances(children.filter(|child| child.repetition.is_none()).count(), span)?;

            let providers = request.options.providers.clone();
            let urn = self.ctx.monitor.register(request, span).await?.urn;

            let parsed = Urn::parse(&urn).map_err(|cause| error(span, cause.to_string()))?;
            let root = &Root { urn: parsed, is_component: true, is_local: true, providers: providers.clone() };
            let inputs = Inputs { values: declared_inputs(body, inputs), ..Inputs::default() };
            let graph = &Graph::build(body, &inputs, self.ctx.diagnostics);
            let inner = Evaluator::new(Context { graph, root, ..self.ctx }, Rc::clone(&self.registry));
            let outputs = inner.run_body().await?;
            self.ctx.monitor.register_outputs(&urn, &outputs).await?;

            let reference = Reference { urn, id: None, package_version: None };
            let pending = inner.has_pending.get();
            Ok(self.store(ResourceState {
                reference,
                outputs,
                incomplete: false,
                pending,
                ty: Some(ty),
                route: None,
                providers,
            }))
        })
    }

    /// Compares computed inputs with their declarations, which the checker cannot.
    ///
    /// A computed object may have fields for other purposes, so only one that resembles an omitted input is an error.
    pub(super) fn check_inputs(&self, body: &Body, inputs: &Map, resource: &Resource, span: Span) -> Outcome<()> {
        let omitted = || inputs_of(body).map(|(declared, _)| declared).filter(|it| !inputs.contains_key(*it));
        for (name, value) in inputs {
            let mut marks = Marks::default();
            let value = marks.flatten(value);
            let span = resource.properties.as_ref().map_or(span, |properties| properties.field_span(name));

            let is_opaque = |part: &Value| {
                matches!(part, Value::Unknown(_) | Value::Reference(_) | Value::Asset(_) | Value::Archive(_))
            };
            let problem = match inputs_of(body).find(|(declared, _)| declared == name) {
                None => {
                    let name_text = if marks.secret { "with one of these secret names" } else { &format!("`{name}`") };
                    let unknown = error(span, format!("the component has no input {name_text}"));
                    unknown.suggest(name, omitted()).error_if_misspelled(Severity::Warning)
                }
                Some((_, config)) if value.is_null() && config.default.is_none() => {
                    warning(span, format!("the required input `{name}` is null"))
                        .help("check the names in this value; to make the input optional, give it `default: null`")
                }
                Some((_, config)) if !value.is_null() && !value.any(&is_opaque) && !has_type(&value, &config.ty) => {
                    warning(span, format!("the input `{name}` is {}, which does not fit its type", describe(&value)))
                        .help("correct the value, or change the input's `type`")
                }
                Some(_) => continue,
            };
            self.raise(problem)?;
        }
        Ok(())
    }

    /// Passes the default providers of this body on to a component, unless it has its own for the package.
    pub(super) fn pass_default_providers(&self, options: &mut Options, span: Span) -> Result<()> {
        let mut providers = BTreeMap::new();
        for provider in self.ctx.graph.body.default_providers.values() {
            // A provider that depends on the component runs after it.
            if let Some(value) = self.values[provider.declaration].get() {
                providers.extend([provider_entry(Operand::new(&value.to_value(), span))?]);
            }
        }
        providers.extend(options.provider.clone());
        providers.append(&mut options.providers);
        options.providers = providers;
        Ok(())
    }
}

fn inputs_of(body: &Body) -> impl Iterator<Item = (&str, &Config)> {
    body.declarations.iter().filter_map(|declaration| match &declaration.kind {
        DeclarationKind::Config(config) => Some((declaration.name.text.as_str(), config)),
        _ => None,
    })
}

/// Selects the declared inputs. Null selects the default, if there is one.
fn declared_inputs(body: &Body, mut given: Map) -> Map {
    let mut inputs = Map::new();
    for (name, config) in inputs_of(body) {
        let Some((name, value)) = given.remove_entry(name) else { continue };
        if config.default.is_none() || !Marks::default().peel(&value).is_null() {
            inputs.insert(name, value);
        }
    }
    inputs
}
