//! Fuzzes patch generation.

use std::pin::pin;
use std::sync::{LazyLock, Mutex, PoisonError};
use std::task::{Context, Poll, Waker};

use lifecycle::change::patched;
use lifecycle::cloud::{
    CloudControl, CloudError, CreateFailure, Created, Operation, Receipt, RecordedCreate, UpdateFailure,
};
use lifecycle::diagnostics::Secrets;
use lifecycle::inputs::Schemas;
use lifecycle::model::Object;
use lifecycle::model::convert::to_cfn;
use lifecycle::state::Outline;
use lifecycle::{Code, Failure, Lifecycle, UpdateRequest};
use serde_json::Value as Json;
use value::{Map, Urn, Value};

use super::{documents, feature, size, thing};

static SCHEMAS: LazyLock<Schemas> = LazyLock::new(|| Schemas::new(thing::schema));

/// Updates a resource from three documents: old inputs, new inputs and an optional live model. Panics if the patch does not apply.
pub fn run(data: &[u8]) -> u64 {
    let Some(resource) = thing::find(thing::TOKEN) else { return 0 };
    let mut documents = documents(data).into_iter();
    let (Some(old), Some(new)) = (documents.next(), documents.next()) else { return 0 };
    let (old, new) = (inputs(&old), inputs(&new));
    let model = documents.next().map_or_else(|| to_cfn(&old, Object::of(resource)), Ok);
    let Ok(model) = model else { return 1 };
    let Ok(live) = lifecycle::model::convert::from_cfn(&model, resource.properties()) else { return 1 };
    let state = lifecycle::state::of_read(resource, live, old.clone());
    let Ok(urn) = Urn::new("dev", "fuzz", None, thing::TOKEN, "thing") else { return 0 };
    let request = UpdateRequest {
        id: "thing".to_owned(),
        urn,
        state,
        news: new,
        old_inputs: None,
        ignore_changes: Vec::new(),
        timeout: None,
        preview: false,
    };
    let cloud = Recorder { model, operations: Mutex::default() };
    let update = Lifecycle::new(resource, &*SCHEMAS, None).update(request, &cloud);
    match pin!(update).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(Ok(_)) => {}
        Poll::Ready(Err(failure)) => {
            let is_bug = matches!(&failure, Failure::Refused { code: Code::FailedPrecondition, message }
                if !message.contains("nothing was changed, because AWS cannot change"));
            assert!(!is_bug, "{failure:?} on {}", cloud.model);
            return 2;
        }
        Poll::Pending => unreachable!("the recorder never waits"),
    }
    let operations = cloud.operations.lock().unwrap_or_else(PoisonError::into_inner);
    let kinds: Vec<&str> = operations.iter().take(4).filter_map(|operation| operation["op"].as_str()).collect();
    feature((kinds, size(operations.len())))
}

fn inputs(document: &Json) -> Map {
    match value::json::from_json(document) {
        Value::Object(properties) => properties,
        _ => Map::new(),
    }
}

/// A cloud with one resource, which remembers the patch.
struct Recorder {
    model: Json,
    operations: Mutex<Vec<Json>>,
}

impl CloudControl for Recorder {
    fn conceal(&self, _: &Secrets) {}

    async fn find(&self, _: &Operation<'_>, identifier: &str) -> Result<Option<Created>, CloudError> {
        Ok(Some(Created { identifier: identifier.to_owned(), model: self.model.clone() }))
    }

    async fn update(&self, _: &Operation<'_>, _: &str, patch: &Json) -> Result<Json, UpdateFailure> {
        let operations = patch.as_array().cloned().unwrap_or_default();
        let applied = patched(&self.model, patch);
        assert!(applied.is_some(), "{operations:?} does not apply to {}", self.model);
        *self.operations.lock().unwrap_or_else(PoisonError::into_inner) = operations;
        Ok(applied.unwrap_or_default())
    }

    async fn create(&self, _: &Operation<'_>, _: &Json, _: &Outline) -> (Result<Created, CreateFailure>, Receipt) {
        unreachable!("an update creates nothing")
    }

    async fn delete(&self, _: &Operation<'_>, _: &str, _: RecordedCreate<'_>) -> Result<(), CloudError> {
        unreachable!("an update deletes nothing")
    }

    async fn warn(&self, _: &str, _: &str) {}
}
