//! Calls of resource methods.

use std::collections::BTreeMap;
use std::rc::Rc;

use value::{Map, Value};

use super::Evaluator;
use super::effects::{Failure, Outcome, Route};
use super::inputs::{Tracking, lower_properties};
use super::operand::Operand;
use super::state::ResourceState;
use crate::ast::{Method, Name, Pin, Target};
use crate::diagnostic::{Result, error};
use crate::marks::{Marks, UNKNOWN};
use crate::packages::methods::SELF;
use crate::packages::types::{ResourceType, Ty};

impl Evaluator<'_> {
    /// The result depends on the resource and the arguments, and is secret if one of them is.
    ///
    /// Unlike a function, a method also gets unknown arguments in a preview, because it may register resources.
    pub(super) async fn method(&self, method: &Method) -> Outcome<Value> {
        let mut marks = Marks { typed: true, ..Marks::default() };
        let receiver = marks.flatten(&self.eval(&method.receiver, &Ty::AnyResource).await?);
        if marks.unknown {
            return Ok(marks.apply(UNKNOWN));
        }

        let operand = Operand::new(&receiver, method.receiver.span);
        let state = self.state(operand.resource()?, operand.span).await?;
        // A plugin that fails to load must not select the fallback of a `try`.
        let function =
            self.receiver_type(&state, operand).and_then(|ty| self.ctx.packages.method(&ty, &method.function));
        let function = function.map_err(Failure::Fatal)?;

        let mut arguments = self.properties(method.arguments.as_ref(), &function.arguments).await?;
        self.conform_object(&mut arguments, &function.arguments);
        arguments.values().for_each(|argument| drop(marks.flatten(argument)));
        marks.dependencies.insert(state.reference.urn.clone());
        if state.reference.id == Some(UNKNOWN) {
            return Ok(marks.apply(UNKNOWN));
        }

        let has_unknown_arguments = std::mem::take(&mut marks.unknown);
        arguments.insert(SELF.to_owned(), receiver.clone());
        // Without a route, the engine uses the provider that the resource was registered with.
        let route = Route { token: function.arguments.token.clone(), ..state.route.clone().unwrap_or_default() };
        let arguments = lower_properties(&arguments, Tracking::PerValue);
        let response = self.ctx.monitor.call(route, arguments, method.function.span).await?;
        let may_be_partial = has_unknown_arguments || state.pending;
        Ok(marks.apply(self.method_result(method, function.result.as_ref(), response, may_be_partial)?))
    }

    fn receiver_type(&self, state: &ResourceState, receiver: Operand<'_>) -> Result<Rc<ResourceType>> {
        if let Some(ty) = &state.ty {
            return Ok(Rc::clone(ty));
        }
        let token = Name { text: receiver.urn()?.type_token().to_owned(), span: receiver.span };
        let target = Target { token, pin: Pin::default(), options: BTreeMap::new(), component: None };
        self.ctx.packages.resource(&target, &target.pin)
    }

    /// In a preview, a provider omits the properties that it cannot compute yet.
    fn method_result(
        &self,
        method: &Method,
        ty: Option<&Ty>,
        mut response: Map,
        may_be_partial: bool,
    ) -> Result<Value> {
        let preview = self.ctx.deployment.preview;
        match ty {
            Some(Ty::Object(object)) if preview => {
                for (name, _) in object.schema.properties.iter().filter(|(_, it)| it.required || may_be_partial) {
                    response.entry(name.clone()).or_insert(UNKNOWN);
                }
            }
            None | Some(Ty::Object(_)) => {}
            // Any other type arrives as the only property of the response.
            Some(_) => return Ok(response.into_values().next().unwrap_or(if preview { UNKNOWN } else { Value::Null })),
        }

        let Some(selected) = &method.selected else { return Ok(response.into()) };
        let is_declared =
            matches!(ty, Some(Ty::Object(object)) if object.schema.properties.contains_key(&selected.text));
        response.remove(&selected.text).or(is_declared.then_some(Value::Null)).ok_or_else(|| {
            error(selected.span, format!("the method's result has no `{}`", selected.text)).help("remove `return`")
        })
    }
}
