//! Calls of provider functions.

use value::{Map, ProviderReference, Value};

use super::Evaluator;
use super::effects::{Failure, InvokeRequest, Outcome};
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
        let mut secrets = Vec::new();
        arguments.values().for_each(|argument| collect_secrets(argument, false, &mut secrets));
        let mut marks = Marks { typed: true, dependencies: options.depends_on, ..Marks::default() };
        arguments.values_mut().for_each(|argument| *argument = marks.flatten(argument));
        if marks.unknown || marks.resources().any(|urn| self.is_pending(urn)) {
            return Ok(marks.apply(UNKNOWN));
        }
        let arguments = lower_properties(&arguments, Tracking::PerProperty).values;
        let may_be_unconfigured = route.provider.as_ref().is_some_and(|it| self.may_be_unconfigured(it, invoke));
        let request = InvokeRequest { route, arguments, depends_on: marks.resources().cloned().collect() };
        let response = self.ctx.monitor.invoke(request, target.token.span).await.map_err(|it| redacted(it, secrets))?;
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

fn collect_secrets(value: &Value, is_secret: bool, found: &mut Vec<String>) {
    let mut marks = Marks { secret: is_secret, ..Marks::default() };
    match marks.peel(value) {
        Value::Array(items) => items.iter().for_each(|item| collect_secrets(item, marks.secret, found)),
        Value::Object(fields) => fields.values().for_each(|field| collect_secrets(field, marks.secret, found)),
        // A provider may quote the text with escapes.
        Value::String(text) if marks.secret && !text.is_empty() => {
            found.extend([text.clone(), text.escape_debug().to_string()]);
        }
        Value::Number(number) if marks.secret => found.push(number.to_string()),
        _ => {}
    }
}

/// A provider gets the arguments without their marks, so its error can quote a secret.
fn redacted(mut failure: Failure, mut secrets: Vec<String>) -> Failure {
    if let Failure::Unreported(diagnostic) | Failure::Fatal(diagnostic) = &mut failure {
        secrets.sort_by_key(|secret| std::cmp::Reverse(secret.len()));
        // The placeholder comes last, because a short secret could be a part of it.
        let hidden = secrets.iter().fold(diagnostic.message.clone(), |text, secret| text.replace(secret, "\0"));
        diagnostic.message = hidden.replace('\0', "[secret]");
    }
    failure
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
