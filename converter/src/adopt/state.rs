//! Builds the state of an imported resource with the provider's own rules, and predicts the first `pulumi up`.
//!
//! The provider's import lacks what only the template knows. Without the write-only values, the first `up` would send them
//! again, which resets a rotated password or rolls back a function's code. Without the secret marks, the value of a `NoEcho`
//! parameter would be in the state in clear. The engine's supplied inputs are not enough for either: they are merged only
//! at the top level, and the provider compares a program with the checkpoint in the outputs.

use std::sync::LazyLock;

use cfn::bundle::Bundle;
use metadata::view::Resource;
use provider::aws::cloud_control::{
    CloudControl, CloudError, CloudErrorKind, CreateFailure, Created, Model, Operation, UpdateFailure,
};
use provider::inputs::validate::Schemas;
use provider::lifecycle::{DiffRequest, Lifecycle, ReadRequest};
use provider::model::marks::Mark;
use provider::model::place::{Object, Place, Shape};
use provider::state::{self, secrets, write_only};
use value::{Map, Urn, Value};

static SCHEMAS: LazyLock<Schemas> =
    LazyLock::new(|| Schemas::new(|name| Bundle::open(generated::RESOURCE_SCHEMAS_ZST).ok()?.read(name).ok()?));

/// The part of an import that depends on the resource's values.
#[derive(Default)]
pub(super) struct Prepared {
    /// Empty, like `outputs`, if the provider's own import gives the same state.
    pub inputs: Map,
    pub outputs: Map,
    /// The inputs that differ from AWS so that the first `up` would replace the resource.
    pub replaces: Vec<String>,
    /// The write-only inputs whose values are unknown, so that the first `up` sends them.
    pub resends: Vec<String>,
}

/// `program` has the inputs that the converted program passes. Returns `None` if the provider rejects the model.
pub(super) async fn prepare(resource: Resource, found: &Created, program: &Map) -> Option<Prepared> {
    let (id, object) = (found.identifier.clone(), Object::of(resource));
    let urn = Urn::new("stack", "project", None, resource.token(), "resource").ok()?;
    let request = ReadRequest { id: id.clone(), urn: urn.clone(), properties: None, inputs: None, timeout: None };
    let lifecycle = Lifecycle::new(resource, &*SCHEMAS, None);
    let imported = lifecycle.read(request, &Snapshot(&found.model)).await.ok()??;

    let (mut inputs, mut outputs) = (imported.inputs.clone(), imported.properties.clone());
    let known = program.iter().filter_map(|(name, it)| Some((name.clone(), recordable(it, object.member(name).1)?)));
    write_only::carry(&known.collect(), &mut inputs, object);
    secrets::mark(program, &mut inputs, object);
    secrets::mark(program, &mut outputs, object);
    let outputs = state::outputs_of(resource, outputs, inputs.clone());

    let unknown = program.iter().filter(|(name, value)| is_resent(value, object.member(name).1));
    let resends = unknown.filter(|(name, _)| !found.model.get(cfn_name(resource, name)).is_some_and(Model::is_string));
    let resends = resends.map(|(name, _)| name.clone()).collect();
    // After an import, an omitted input never causes a replacement.
    let mut news = program.clone();
    news.retain(|_, value| !value.contains_unknown());
    let old_inputs = Some(inputs.clone());
    let request = DiffRequest { id, urn, olds: outputs.clone(), news, old_inputs, ignore_changes: Vec::new() };
    let prepared = Prepared { replaces: lifecycle.diff(&request).replaces, resends, ..Prepared::default() };
    Some(if outputs == imported.properties { prepared } else { Prepared { inputs, outputs, ..prepared } })
}

/// Removes unknown values, and immutable ones that AWS does not return. A list that would lose an item is removed.
///
/// The provider accepts any such immutable value after an import. If one were recorded, the least difference from the
/// program's spelling would replace the resource. An updatable write-only value is the exception: it is sent whole if any
/// part is missing, so it keeps its immutable parts, as a pipe's `sourceParameters` keep their `startingPosition`.
fn recordable(value: &Value, place: Place) -> Option<Value> {
    if value.unsecret().is_unknown() || (place.is_write_only() && is_immutable(place)) {
        return None;
    }
    match (value, place.shape(value)) {
        _ if place.is_write_only() && !value.contains_unknown() => Some(value.clone()),
        (Value::Secret(inner), _) => recordable(inner, place).map(Value::secret),
        (Value::Object(entries), Shape::Declared(object)) => Some(
            entries.iter().filter_map(|(key, it)| Some((key.clone(), recordable(it, object.member(key).1)?))).collect(),
        ),
        (Value::Object(entries), Shape::Entries(map)) => {
            Some(entries.iter().filter_map(|(key, it)| Some((key.clone(), recordable(it, map.entry(key))?))).collect())
        }
        (Value::Array(items), Shape::Items(element)) => {
            items.iter().map(|item| recordable(item, element)).collect::<Option<Vec<_>>>().map(Value::Array)
        }
        _ => Some(value.clone()),
    }
}

fn is_resent(value: &Value, place: Place) -> bool {
    if !value.contains_unknown() || is_immutable(place) {
        return false;
    }
    place.is_write_only() || place.parts(value).any(|(part, place)| is_resent(part, place))
}

pub(super) fn is_immutable(place: Place) -> bool {
    place.marks.covered(Mark::CreateOnly) || !place.marks.updatable()
}

fn cfn_name(resource: Resource, name: &str) -> &'static str {
    resource.properties().get(name).map_or("", |property| property.cfn_name())
}

/// A model that was already read, as the cloud of the provider's import.
struct Snapshot<'a>(&'a Model);

impl CloudControl for Snapshot<'_> {
    async fn read(&self, _: &Operation<'_>, _: &str) -> Result<Option<Model>, CloudError> {
        Ok(Some(self.0.clone()))
    }

    async fn create(&self, _: &Operation<'_>, _: &Model) -> Result<Created, CreateFailure> {
        Err(CreateFailure::Nothing(read_only()))
    }

    async fn update(&self, _: &Operation<'_>, _: &str, _: &Model) -> Result<Model, UpdateFailure> {
        Err(UpdateFailure { model: None, unsettled: false, error: read_only() })
    }

    async fn delete(&self, _: &Operation<'_>, _: &str) -> Result<(), CloudError> {
        Err(read_only())
    }

    async fn warn(&self, _: &str, _: &str) {}
}

fn read_only() -> CloudError {
    CloudError::new(CloudErrorKind::NotStarted, "the converter only reads from AWS")
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;
    use serde_json::json;

    use super::*;
    use crate::adopt::evaluate::UNKNOWN;

    fn map(json: &Model) -> Map {
        value::json::from_json(json).as_object().unwrap().clone()
    }

    fn prepared(type_name: &str, model: Model, program: &Map) -> Prepared {
        let found = Created { identifier: "orders".to_owned(), model };
        prepare(generated::resource_by_cfn(type_name).unwrap(), &found, program).now_or_never().unwrap().unwrap()
    }

    #[test]
    fn write_only_values_are_no_change_for_the_provider() {
        let model = json!({"FunctionName": "orders", "Role": "r", "Code": {}, "MemorySize": 128});
        let news = map(&json!({"role": "r", "code": {"s3Bucket": "b", "s3Key": "k"}}));
        let Prepared { inputs, outputs: olds, replaces, resends } = prepared("AWS::Lambda::Function", model, &news);
        assert!(replaces.is_empty() && resends.is_empty());
        let function = generated::resource_by_cfn("AWS::Lambda::Function").unwrap();
        let urn = Urn::new("dev", "shop", None, function.token(), "Orders").unwrap();
        let id = "orders".to_owned();
        let request = DiffRequest { id, urn, olds, news, old_inputs: Some(inputs), ignore_changes: Vec::new() };
        assert_eq!(Lifecycle::new(function, &*SCHEMAS, None).diff(&request).detailed, Default::default());
    }

    #[test]
    fn immutable_write_only_value_is_recorded_only_inside_an_updatable_one() {
        let source = json!({"dynamoDbStreamParameters": {"startingPosition": "LATEST", "maximumRetryAttempts": 3}});
        let program = map(&json!({"sourceParameters": source}));
        let pipe = prepared("AWS::Pipes::Pipe", json!({"Name": "orders"}), &program);
        assert_eq!(pipe.inputs["sourceParameters"], program["sourceParameters"]);

        let program = map(&json!({"ipv4IpamPoolId": "ipam-pool-1"}));
        assert!(prepared("AWS::EC2::VPC", json!({"VpcId": "orders"}), &program).inputs.is_empty());
    }

    #[test]
    fn unknown_secrets_are_marked_or_omitted() {
        let model = json!({"DBInstanceIdentifier": "orders", "MasterUsername": "admin", "Engine": "mysql"});
        let program = ["masterUsername", "masterUserPassword"].map(|name| (name.to_owned(), Value::secret(UNKNOWN)));
        let Prepared { inputs, outputs, replaces, resends } = prepared("AWS::RDS::DBInstance", model, &program.into());
        for values in [inputs, outputs] {
            assert_eq!(values["masterUsername"], Value::secret("admin"));
            assert!(!Value::from(values).contains_unknown());
        }
        assert_eq!((replaces, resends), (Vec::new(), vec!["masterUserPassword".to_owned()]));
    }

    #[test]
    fn plain_resource_is_left_to_the_provider_and_replacement_is_predicted() {
        let program = map(&json!({"logGroupName": "invoices"}));
        let prepared = prepared("AWS::Logs::LogGroup", json!({"LogGroupName": "orders"}), &program);
        assert!(prepared.inputs.is_empty() && prepared.outputs.is_empty());
        assert_eq!(prepared.replaces, ["logGroupName"]);
    }
}
