//! Calls [`Lifecycle`] as the RPCs do: with the type's schema, and with a run that links Check to what follows it.

use std::cell::Cell;
use std::collections::HashMap;
use std::sync::{Arc, LazyLock, Mutex};

use futures_util::FutureExt as _;
use lifecycle::cloud::CloudControl;
use lifecycle::diagnostics::ProviderFlags;
use lifecycle::inputs::Schema;
use lifecycle::model::ResourceType;
use lifecycle::model::shared_lists::SharedList;
use lifecycle::{
    Absence, CheckRequest, CheckResult, CreateRequest, DeleteRequest, DiffResult, Lifecycle, Namesake, Records,
    SchemaSource, Settings, Steps,
};
use metadata::view::{Properties, Resource, Type};
use serde_json::{Map as JsonMap, Value as Json, json};
use value::Map;

use super::fake_cloud::FakeCloud;
use super::stored::{CreateResult, DiffRequest, Failure, ReadFound, ReadRequest, UpdateRequest, decode, encode};
use super::values::urn;

thread_local! {
    /// Each test has a thread of its own, and stands for one run.
    static RUN: &'static TestRun = Box::leak(Box::default());
    /// Whether the stack's `ignoreRules` has every rule.
    pub static IGNORES_RULES: Cell<bool> = const { Cell::new(false) };
}

static SCHEMAS: LazyLock<TestSchemas> = LazyLock::new(TestSchemas::default);

/// The run of another caller than the engine, with nothing interrupted. The provider's tests cover deployments.
#[derive(Default)]
struct TestRun(Steps);

impl Records for TestRun {
    fn steps(&self) -> &Steps {
        &self.0
    }

    fn planned_id(&self, _: &value::Urn) -> Option<String> {
        None
    }

    fn is_replaced(&self, _: &value::Urn, _: &str) -> bool {
        false
    }

    fn namesake(&self, _: Resource, _: &Map) -> Option<Namesake> {
        None
    }

    fn flags(&self) -> ProviderFlags {
        ProviderFlags::default()
    }

    fn ignores_rule(&self, _: &str, _: &value::Urn) -> bool {
        IGNORES_RULES.get()
    }

    fn is_deployment(&self) -> bool {
        false
    }

    fn id(&self) -> Option<String> {
        None
    }

    fn interrupted_name(&self, _: &str, _: &str) -> Option<String> {
        None
    }

    fn announce_item(&self, _: &SharedList, _: &str, _: &str) {}

    fn has_item(&self, _: &SharedList, _: &str, _: &str) -> bool {
        false
    }
}

/// The embedded schema of a real type, and a derived one of a test type. The key is the address of the type's token,
/// because test types share their names.
#[derive(Default)]
struct TestSchemas(Mutex<HashMap<usize, Arc<Schema>>>);

impl SchemaSource for TestSchemas {
    fn schema(&self, resource: Resource) -> Option<Arc<Schema>> {
        let key = resource.token().as_ptr().addr();
        if let Some(schema) = self.0.lock().unwrap().get(&key) {
            return Some(schema.clone());
        }
        let text = match generated::resource(resource.token()) {
            Some(real) if real.token().as_ptr().addr() == key => embedded_schema(resource.cfn_type())?,
            _ => derived_schema(resource).to_string(),
        };
        let schema = Arc::new(Schema::parse(&text).unwrap());
        self.0.lock().unwrap().insert(key, schema.clone());
        Some(schema)
    }
}

pub fn embedded_schema(cfn_type: &str) -> Option<String> {
    cfn::bundle::Bundle::open(generated::RESOURCE_SCHEMAS_ZST).ok()?.read(cfn_type).ok()?
}

/// States which properties are required and, like most real schemas, that a string property is not empty.
fn derived_schema(resource: Resource) -> Json {
    fn of_object(properties: Properties, depth: usize) -> Json {
        let members = properties.iter().map(|property| {
            let schema = match property.ty() {
                Type::String => json!({ "minLength": 1 }),
                ty => of_type(ty, depth),
            };
            (property.cfn_name().to_owned(), schema)
        });
        let required = properties.iter().filter(|property| property.required()).map(|property| property.cfn_name());
        json!({ "properties": members.collect::<JsonMap<_, _>>(), "required": required.collect::<Vec<_>>() })
    }
    fn of_type(ty: Type, depth: usize) -> Json {
        match ty {
            Type::Enum(values) => json!({ "enum": values.iter().collect::<Vec<_>>() }),
            Type::Array(element) => json!({ "items": of_type(element.get(), depth) }),
            // Some test types are recursive.
            Type::Object(object) if depth > 0 => of_object(object.properties(), depth - 1),
            _ => json!({}),
        }
    }
    let mut schema = of_object(resource.properties(), 4);
    // Untyped tags get the default tags unless the schema rules that out. Real types test the other case.
    schema["tagging"] = json!({ "taggable": false });
    schema
}

fn of(resource_type: impl Into<ResourceType>) -> Lifecycle<'static> {
    Lifecycle::new(resource_type, &*SCHEMAS, Some(RUN.with(|run| *run)))
}

pub fn check(
    ty: impl Into<ResourceType>,
    mut request: CheckRequest,
    settings: &Settings,
) -> Result<CheckResult, Failure> {
    Ok(of(ty).check(&mut request, settings, None)?)
}

/// Check with a schema of the test's own, in a region that may lack the type.
pub fn check_against(
    resource: Resource,
    mut request: CheckRequest,
    settings: &Settings,
    schema: Option<Arc<Schema>>,
    absent: Option<Absence<'_>>,
) -> CheckResult {
    Lifecycle::new(resource, &schema, None).check(&mut request, settings, absent).unwrap()
}

pub fn diff(ty: impl Into<ResourceType>, request: &DiffRequest) -> DiffResult {
    let DiffRequest { id, urn, olds, news, old_inputs, ignore_changes } = request.clone();
    of(ty).diff(&lifecycle::DiffRequest { id, urn, state: decode(olds), news, old_inputs, ignore_changes })
}

pub async fn create(
    ty: impl Into<ResourceType>,
    request: CreateRequest,
    cloud: &impl CloudControl,
) -> Result<CreateResult, Failure> {
    let created = of(ty).create(request, cloud).await?;
    Ok(CreateResult { id: created.id, properties: encode(created.state) })
}

pub async fn read(
    ty: impl Into<ResourceType>,
    request: ReadRequest,
    cloud: &impl CloudControl,
) -> Result<Option<ReadFound>, Failure> {
    let ReadRequest { id, urn, properties, inputs, timeout } = request;
    let request = lifecycle::ReadRequest { id, urn, state: decode(properties.unwrap_or_default()), inputs, timeout };
    let found = of(ty).read(request, cloud).await?;
    Ok(found.map(|found| ReadFound { id: found.id, properties: encode(found.state), inputs: found.inputs }))
}

pub async fn update(
    ty: impl Into<ResourceType>,
    request: UpdateRequest,
    cloud: &impl CloudControl,
) -> Result<Map, Failure> {
    let UpdateRequest { id, urn, olds, news, old_inputs, ignore_changes, timeout, preview } = request;
    let request =
        lifecycle::UpdateRequest { id, urn, state: decode(olds), news, old_inputs, ignore_changes, timeout, preview };
    Ok(encode(of(ty).update(request, cloud).await?))
}

pub async fn delete(
    ty: impl Into<ResourceType>,
    request: DeleteRequest,
    cloud: &impl CloudControl,
) -> Result<(), Failure> {
    of(ty).delete(request, cloud).await.map_err(|failed| failed.failure.into())
}

/// The operations that an update from `old` to `new` sends, on a state that has only the Go provider's keys.
pub fn patch(ty: impl Into<ResourceType>, old: &Map, new: &Map, model: &Json) -> Vec<Json> {
    let (ty, cloud) = (ty.into(), FakeCloud::holding(model.clone()));
    let request = UpdateRequest {
        id: vec!["n"; ty.primary_identifier().len().max(1)].join("|"),
        urn: urn("thing"),
        olds: stored_outputs(ty, model, old),
        news: new.clone(),
        old_inputs: None,
        ignore_changes: Vec::new(),
        timeout: None,
        preview: false,
    };
    update(ty, request, &cloud).now_or_never().unwrap().unwrap();
    cloud.requests().into_iter().flat_map(|(_, patch)| patch.as_array().unwrap().clone()).collect()
}

/// The outputs that the provider stores for a model.
pub fn stored_outputs(resource_type: impl Into<ResourceType>, model: &Json, inputs: &Map) -> Map {
    let resource_type = resource_type.into();
    let live = lifecycle::model::convert::from_cfn(model, resource_type.properties()).unwrap();
    encode(lifecycle::state::of_read(resource_type, live, inputs.clone()))
}
