//! Sends the Create event.

use lifecycle::diagnostics::Secrets;
use lifecycle::{CreateRequest, CreateResult, Failure};
use value::Map;

use super::CustomResource;
use super::invocation::{Call, EventError, new_request};
use super::messages::{Event, Inputs};
use super::state::{self, State};

impl CustomResource<'_> {
    pub(crate) async fn create(self, request: CreateRequest) -> Result<CreateResult, Failure> {
        let inputs = request.properties;
        if request.preview {
            return Ok(CreateResult { id: String::new(), state: state::preview(&inputs) });
        }
        let call = Call::new(self, &request.urn, request.timeout, Secrets::of([&inputs]));
        let result = call.create(inputs).await;
        call.finish();
        result
    }
}

impl Call<'_> {
    pub(super) async fn create(&self, inputs: Map) -> Result<CreateResult, Failure> {
        const CONTEXT: &str = "failed to create custom resource";
        let parsed = Inputs::parse(&inputs)?;
        let request = new_request(&inputs, parsed.route);
        let result = self.invoke(Event::Create, parsed, &request.id).await;
        let state = match &result {
            Ok(response) => State::created(request, Some(response)),
            // A failure without a physical id leaves nothing to delete.
            Err(EventError::Failed(response)) if response.physical_id.is_some() => {
                State::created(request, Some(response))
            }
            Err(EventError::NoResponse(_)) => State::created(request, None),
            Err(error) => return Err(error.to_failure(CONTEXT)),
        };
        let (id, state) = (state.physical_id().to_owned(), state.to_entry());
        match result {
            Ok(_) => Ok(CreateResult { id, state }),
            Err(error) => Err(Failure::partial(id, state, error.to_failure(CONTEXT).to_string())),
        }
    }
}
