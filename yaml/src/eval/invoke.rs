//! Calls of provider functions.

use value::{Map, ProviderReference, Value};

use super::Evaluator;
use super::effects::{InvokeRequest, Outcome};
use super::inputs::{Tracking, lower_properties};
use crate::ast::Invoke;
use crate::diagnostic::{Result, error};
use crate::marks::{Marks, UNKNOWN};
use crate::packages::types::Ty;

impl Evaluator<'_> {
    /// The whole result is secret if any argument or any part of the response is.
    pub(super) async fn invoke(&self, invoke: &Invoke) -> Outcome<Value> {
        let target = &invoke.target;
        let function = self.ctx.packages.function(target, &self.ctx.graph.body.pin(target))?;
        let options = self.options(target).await?;
        let route = self.route(target, &function.arguments, &options);
        let mut arguments = self.properties(invoke.arguments.as_ref(), &function.arguments).await?;
        self.conform_object(&mut arguments, &function.arguments);
        let mut marks = Marks { typed: true, dependencies: options.depends_on, ..Marks::default() };
        arguments.values_mut().for_each(|argument| *argument = marks.flatten(argument));
        if marks.unknown || marks.resources().any(|urn| self.is_pending(urn)) {
            return Ok(marks.apply(UNKNOWN));
        }
        let arguments = lower_properties(&arguments, Tracking::PerProperty).values;
        let may_be_unconfigured = route.provider.as_ref().is_some_and(|it| self.may_be_unconfigured(it, invoke));
        let request = InvokeRequest { route, arguments, depends_on: marks.resources().cloned().collect() };
        let response = self.ctx.monitor.invoke(request, target.token.span).await?;
        // In a preview, the engine returns an empty result for a provider whose configuration is unknown.
        let Some(mut response) = response.filter(|it| !(it.is_empty() && may_be_unconfigured)) else {
            return Ok(marks.apply(UNKNOWN));
        };
        response.values_mut().for_each(|property| *property = marks.flatten(property));
        Ok(marks.apply(select_result(invoke, function.result.as_ref(), response)?))
    }

    /// Whether the configuration of an explicit provider can be unknown. That of the engine's default one never is.
    fn may_be_unconfigured(&self, provider: &str, invoke: &Invoke) -> bool {
        let Ok(provider) = ProviderReference::parse(provider) else { return false };
        let has_unknown_inputs = match self.stored(provider.urn.as_str()) {
            Some(state) => state.outputs.values().any(Value::contains_unknown),
            // A component cannot see the inputs of an inherited provider. With `return`, an empty result would fail.
            None => invoke.selected.is_some(),
        };
        self.ctx.deployment.preview && (provider.id.is_none() || has_unknown_inputs)
    }

    /// Whether a resource is yet to be created.
    fn is_pending(&self, urn: &str) -> bool {
        self.stored(urn).is_some_and(|state| state.pending)
    }
}

fn select_result(invoke: &Invoke, ty: Option<&Ty>, mut response: Map) -> Result<Value> {
    match (&invoke.selected, ty) {
        (Some(selected), _) => response.remove(&selected.text).ok_or_else(|| {
            error(selected.span, format!("the function's result has no `{}`", selected.text))
                .help("for an optional property, remove `return` and use `${variable.property}`")
        }),
        (None, None | Some(Ty::Object(_))) => Ok(response.into()),
        // Any other type arrives as the only property of the response.
        (None, Some(_)) => Ok(response.into_values().next().unwrap_or_default()),
    }
}
