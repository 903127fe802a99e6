//! Registers and reads resources.

use std::rc::Rc;

use value::json::from_json;
use value::{Map, Reference, Unknown, Urn, Value};

use super::Evaluator;
use super::effects::{Alias, Options, Outcome, ResourceRequest, Route};
use super::inputs::{Tracking, lower_properties};
use super::operand::Operand;
use super::repetition::Instance;
use super::state::ResourceState;
use crate::ast::{ExprKind, Name, Resource};
use crate::diagnostic::{Result, Span, warning};
use crate::marks::{Marks, UNKNOWN};
use crate::packages::STACK_REFERENCE;
use crate::packages::types::{ResourceType, Ty};

impl Evaluator<'_> {
    pub(super) async fn resource(&self, name: &Name, resource: &Resource, instance: Instance) -> Outcome<Value> {
        let target = &resource.target;
        let ty = self.ctx.packages.resource(target, &self.ctx.graph.body.pin(target))?;
        let mut inputs = self.deploying().resource_inputs(resource, &ty).await?;
        let mut options = self.deploying().options(target).await?;

        let id = match &resource.get_id {
            _ if ty.token() == STACK_REFERENCE => {
                let stack = inputs.entry("name".to_owned()).or_insert_with(|| name.text.as_str().into());
                Some(read_id(stack, name.span, &mut options)?)
            }
            Some(expr) => {
                let id = self.eval(expr, &Ty::String).await?;
                self.reject_wrong_value(&id)?;
                Some(read_id(&id, expr.span, &mut options)?)
            }
            None => None,
        };

        let (is_component, is_local) = (ty.schema.is_component, target.component.is_some());
        let properties = lower_properties(
            &inputs,
            if is_component && !is_local { Tracking::PerValue } else { Tracking::PerProperty },
        );
        let dependencies = properties.dependencies.values().chain([&properties.ordering, &instance.dependencies]);
        options.depends_on.extend(dependencies.flatten().cloned());

        self.resolve_aliases(&mut options, target, &ty, &instance);
        self.warn_about_component_inputs(resource, &properties.values);
        let registered_name = self.registered_name(&instance.name(&resource.logical_name), &ty, &mut options);
        self.add_schema_options(&ty, &mut options);

        let route = match is_local {
            true => Route { token: ty.token().to_owned(), ..Route::default() },
            false => self.route(target, &ty.inputs, &options),
        };
        let request = ResourceRequest { route, name: registered_name, is_component, is_local, properties, options };

        let state = match target.component {
            Some(index) => {
                let body = &self.ctx.components[index].body;
                self.check_inputs(body, &inputs, resource, name.span)?;
                self.construct(body, request, ty, inputs, name.span).await?
            }
            None => self.send(request, id, Some(ty), name.span).await?,
        };
        Ok(Value::Reference(Box::new(state.reference.clone())))
    }

    /// Evaluates `fn::stackReference`. Each stack is read once, because a second read would have the same URN.
    pub(super) async fn stack_output(&self, stack: Operand<'_>, output: &str) -> Outcome<Value> {
        let name = stack.string()?;
        let request = ResourceRequest {
            route: Route { token: STACK_REFERENCE.to_owned(), ..Route::default() },
            name: name.to_owned(),
            is_component: false,
            is_local: false,
            properties: lower_properties(&[("name".to_owned(), name.into())].into(), Tracking::PerProperty),
            options: Options { parent: self.registry.root.clone(), ..Options::default() },
        };
        let read = Rc::clone(self.registry.stack_references.borrow_mut().entry(name.to_owned()).or_default());
        let state = read.get_or_init(|| self.send(request, Some(name.to_owned()), None, stack.span)).await.clone()?;
        let mut marks = Marks::default();
        let outputs = state.output("outputs", &mut marks);
        let value = marks.peel(outputs).get(output).cloned();
        Ok(marks.apply(value.unwrap_or(if state.incomplete { UNKNOWN } else { Value::Null })))
    }

    /// Reads the resource if `id` is given, and registers it otherwise.
    async fn send(
        &self,
        request: ResourceRequest,
        id: Option<String>,
        ty: Option<Rc<ResourceType>>,
        span: Span,
    ) -> Outcome<Rc<ResourceState>> {
        let (has_id, providers) = (!request.is_component, request.options.providers.clone());
        let route = Some(request.route.clone());
        let response = match id {
            Some(id) => self.ctx.monitor.read(id, request, span).await?,
            None => self.ctx.monitor.register(request, span).await?,
        };

        let is_known = !response.id.is_empty() && Unknown::from_sentinel(&response.id).is_none();
        let id = has_id.then(|| if is_known { response.id.into() } else { UNKNOWN });
        let pending = id == Some(UNKNOWN);
        let incomplete = self.ctx.deployment.preview || response.unknown || pending;
        let reference = Reference { urn: response.urn, id, package_version: None };
        Ok(self.store(ResourceState {
            reference,
            outputs: response.outputs,
            incomplete,
            pending,
            ty,
            route,
            providers,
        }))
    }

    async fn resource_inputs(&self, resource: &Resource, ty: &ResourceType) -> Outcome<Map> {
        let mut inputs = self.properties(resource.properties.as_ref(), &ty.inputs).await?;
        // The resources of a local component decide whether they use an input.
        if resource.target.component.is_none() {
            inputs.values().try_for_each(|value| self.reject_wrong_value(value))?;
        }
        let computed = resource.properties.as_ref().filter(|it| matches!(it.kind, ExprKind::Operation(..)));
        if let Some(expr) = computed
            && inputs.len() > 1
            && inputs.values().all(|value| Marks::default().peel(value).is_unknown())
        {
            let message =
                "no property is known yet, so the preview may show a replacement that the update does not make";
            let help = "for an exact preview, apply the function to single properties";
            self.ctx.diagnostics.report(warning(expr.span, message).help(help));
        }
        self.conform_object(&mut inputs, &ty.inputs);
        for (name, value) in &mut inputs {
            if !value.is_null() && ty.inputs.schema.properties.get(name).is_some_and(|property| property.secret) {
                *value = Value::secret(std::mem::take(value));
            }
        }
        for (name, property) in &ty.outputs.schema.properties {
            inputs.extend(property.constant.as_ref().map(|constant| (name.clone(), from_json(constant))));
        }
        Ok(inputs)
    }

    /// Prefixes the name of a component's child with the instance name.
    ///
    /// Reference hosts before 1.33 did not, so in a plugin the bare name becomes an alias unless a sibling collides.
    fn registered_name(&self, name: &str, ty: &ResourceType, options: &mut Options) -> String {
        if !self.ctx.root.is_component || self.ctx.root.is_local {
            return self.ctx.root.child_name(name);
        }
        let parent = &self.ctx.root.urn;
        let prefix = format!("{}-", parent.name());
        let prefixed = self.ctx.root.child_name(name);
        let is_sibling = |name: &str| self.logical_names.contains(name);
        if !is_sibling(&prefixed) && !name.strip_prefix(&prefix).is_some_and(is_sibling) {
            let bare = Urn::new(parent.stack(), parent.project(), Some(parent), ty.token(), name);
            options.aliases.extend(bare.map(|urn| Alias { urn: urn.to_string(), ..Alias::default() }));
        }
        prefixed
    }

    /// The reference host gives the reference to a component an empty ID. Pulumi's SDKs, and this host, give it none.
    fn warn_about_component_inputs(&self, resource: &Resource, inputs: &Map) {
        let may_be_portable = self.ctx.components.is_empty() && resource.repetition.is_none();
        let Some(properties) = resource.properties.as_ref().filter(|_| may_be_portable) else { return };
        let is_component = |part: &Value| matches!(part, Value::Reference(reference) if reference.id.is_none());
        for (key, _) in inputs.iter().filter(|(_, value)| value.any(&is_component)) {
            let span = properties.field_span(key);
            let differs = warning(span, "this input contains a component, which the reference host sends with an ID");
            self.ctx.diagnostics.report(differs.help("expect one update of the resource after switching hosts"));
        }
    }

    fn add_schema_options(&self, ty: &ResourceType, options: &mut Options) {
        let secrets = ty.outputs.schema.properties.iter().filter(|(_, property)| property.secret);
        options.additional_secret_outputs.extend(secrets.map(|(name, _)| name.clone()));
        options.replace_on_changes.extend_from_slice(self.ctx.packages.replace_on_changes(ty));
        options
            .aliases
            .extend(ty.schema.aliases.iter().map(|token| Alias { token: token.clone(), ..Alias::default() }));
    }
}

/// Returns the ID to read, or the unknown sentinel, and records its dependencies.
fn read_id(id: &Value, span: Span, options: &mut Options) -> Result<String> {
    let mut marks = Marks::default();
    let id = Operand::new(marks.peel(id), span);
    options.depends_on.extend(marks.resources().cloned());
    Ok(if marks.unknown { Unknown::String.sentinel() } else { id.string()? }.to_owned())
}
