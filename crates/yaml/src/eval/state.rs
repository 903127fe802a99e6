//! The state of registered resources.

use std::collections::BTreeMap;
use std::rc::Rc;

use value::{Map, Reference, Value};

use super::Evaluator;
use super::effects::{InvokeRequest, Outcome, Route};
use crate::diagnostic::Span;
use crate::marks::{Marks, UNKNOWN};
use crate::packages::types::ResourceType;

pub(super) struct ResourceState {
    pub reference: Reference,
    pub outputs: Map,
    /// Whether absent outputs are unknown, as in a preview, and not null.
    pub incomplete: bool,
    /// The resource is yet to be created, or it is a local component with such a child.
    pub pending: bool,
    /// `None` for a resource that was declared elsewhere, or read by `fn::stackReference`.
    pub ty: Option<Rc<ResourceType>>,
    /// The provider or plugin that the resource was registered with, if known.
    pub route: Option<Route>,
    /// The providers that children inherit, by package.
    pub providers: BTreeMap<String, String>,
}

impl ResourceState {
    /// Returns an output property and adds the dependency on this resource to `marks`.
    pub fn output(&self, key: &str, marks: &mut Marks) -> &Value {
        marks.dependencies.insert(self.reference.urn.clone());
        let declared = self.ty.as_ref().and_then(|ty| ty.outputs.schema.properties.get(key));
        let value = self.outputs.get(key).unwrap_or(if self.incomplete { const { &UNKNOWN } } else { &Value::Null });
        marks.secret |= !value.is_null() && declared.is_some_and(|property| property.secret);
        value
    }
}

impl Evaluator<'_> {
    pub(super) fn store(&self, state: ResourceState) -> Rc<ResourceState> {
        let state = Rc::new(state);
        self.has_pending.set(self.has_pending.get() || state.pending);
        self.registry.resources.borrow_mut().insert(state.reference.urn.clone(), Rc::clone(&state));
        state
    }

    pub(super) fn stored(&self, urn: &str) -> Option<Rc<ResourceState>> {
        self.registry.resources.borrow().get(urn).cloned()
    }

    /// Returns the state behind a reference. If this run has not stored it, it is fetched from the engine.
    pub(super) async fn state(&self, reference: &Reference, span: Span) -> Outcome<Rc<ResourceState>> {
        if let Some(state) = self.stored(&reference.urn) {
            return Ok(state);
        }
        let request = InvokeRequest {
            route: Route { token: "pulumi:pulumi:getResource".to_owned(), ..Route::default() },
            arguments: Map::from([("urn".to_owned(), reference.urn.as_str().into())]),
            depends_on: [].into(),
        };
        let result = self.ctx.monitor.invoke(request, span).await?.unwrap_or_default();
        Ok(self.store(ResourceState {
            reference: reference.clone(),
            outputs: result.get("state").and_then(Value::as_object).cloned().unwrap_or_default(),
            incomplete: self.ctx.deployment.preview,
            pending: reference.id == Some(UNKNOWN),
            ty: None,
            route: None,
            providers: BTreeMap::new(),
        }))
    }
}
