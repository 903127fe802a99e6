//! Instances of the components that a program declares itself.

use std::collections::BTreeMap;
use std::rc::Rc;

use value::{Map, Reference, Urn};

use super::effects::{Options, Pending, ResourceRequest};
use super::operand::Operand;
use super::options::provider_entry;
use super::state::ResourceState;
use super::{Context, Evaluator, Root};
use crate::ast::{Body, DeclarationKind};
use crate::config::Inputs;
use crate::diagnostic::{Result, Span, error};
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

/// Selects the declared inputs. Null selects the default, if there is one.
fn declared_inputs(body: &Body, mut given: Map) -> Map {
    let mut inputs = Map::new();
    for declaration in &body.declarations {
        let DeclarationKind::Config(config) = &declaration.kind else { continue };
        let Some((name, value)) = given.remove_entry(&declaration.name.text) else { continue };
        if config.default.is_none() || !Marks::default().peel(&value).is_null() {
            inputs.insert(name, value);
        }
    }
    inputs
}
