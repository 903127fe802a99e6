//! Imports an `ExtensionResource` by an id of the form `TypeName#identifier`.

use std::sync::Arc;

use aws::cloud_control::AwsCloud;
use cfn::{PropertyPath, ResourceSchema};
use lifecycle::cloud::CloudControl;
use lifecycle::inputs::Schema;
use lifecycle::model::{ResourceType, remove_unset_cfn_nulls};
use lifecycle::state::StateEntry;
use lifecycle::{Failure, Lifecycle, ReadRequest, ReadResult};
use value::{Map, Value};

use super::definition::Definition;
use super::state::{flatten_inputs, nest_inputs};
use super::{Extension, Sources, TYPE};

impl Extension {
    pub(super) async fn import(
        self,
        request: ReadRequest,
        cloud: &AwsCloud,
        sources: Sources<'_>,
    ) -> Result<ReadResult, Failure> {
        let (type_name, identifier) = parse_id(&request.id)?;
        let built_in = (self.built_in)(type_name);
        let mut inputs = Map::from([(TYPE.to_owned(), type_name.into())]);
        let request =
            ReadRequest { id: identifier.to_owned(), state: StateEntry::default(), inputs: None, ..request.clone() };

        // Only declared properties become inputs, so a first read finds out which ones the resource has.
        let probe = Definition::parse(&inputs)?.untyped_metadata(&Map::new())?;
        let Some(found) = Self::read_with(self.lifecycle(probe, None), &inputs, request.clone(), cloud).await? else {
            return Ok(None);
        };
        let live = found.state.outputs.get(super::OUTPUTS).and_then(Value::as_object).cloned().unwrap_or_default();

        let (mut read_only, mut validator) = (Vec::new(), None);
        match self.type_schema(type_name, sources).await {
            Ok((schema, json)) => {
                validator = Schema::parse(&json).map(Arc::new);
                let paths =
                    |paths: &[PropertyPath]| paths.iter().map(|path| path.stripped().to_owned()).collect::<Vec<_>>();
                read_only = paths(&schema.read_only);
                read_only.sort_unstable();
                let mut create_only = paths(&schema.create_only);
                for part in paths(&schema.primary_identifier) {
                    // Diff knows the identifier of a built-in type.
                    if !create_only.contains(&part) && !read_only.contains(&part) && built_in.is_none() {
                        create_only.push(part);
                    }
                }
                for (name, paths) in [("createOnly", create_only), ("writeOnly", paths(&schema.write_only))] {
                    if !paths.is_empty() {
                        inputs.insert(name.to_owned(), paths.into_iter().map(Value::from).collect());
                    }
                }
            }
            Err(error) => {
                let warning = format!(
                    "failed to read the schema of {type_name}: {error}; remove read-only properties from the imported inputs"
                );
                cloud.warn(request.urn.as_str(), &warning).await;
            }
        }
        let mut definition = Definition::parse(&inputs)?;
        definition.read_only = read_only;
        let resource = definition.untyped_metadata(&live)?;
        let lifecycle = Lifecycle::new(ResourceType { resource, settings: self.settings }, &validator, None);
        let mut found = Self::read_with(lifecycle, &inputs, request, cloud).await?;
        if let Some(found) = &mut found {
            let mut properties = flatten_inputs(&found.inputs);
            remove_unset_cfn_nulls(built_in, &mut properties);
            found.inputs = nest_inputs(&found.inputs, properties);
            found.state.inputs = Some(found.inputs.clone());
        }
        Ok(found)
    }

    /// Returns the type's schema from the account's registry, or else the embedded one, which may be older.
    async fn type_schema(self, type_name: &str, sources: Sources<'_>) -> Result<(ResourceSchema, String), String> {
        let json = match (sources.describe(type_name).await, (self.embedded_schema)(type_name), sources.services) {
            (Some(Ok(described)), ..) => described.json.clone(),
            (_, Some(embedded), _) => embedded,
            // An import can also use a schema that cannot be lowered.
            (_, None, Some(services)) => services.describe_type(type_name).await.map_err(|error| error.to_string())?,
            (_, None, None) => return Err("the provider is not configured".to_owned()),
        };
        Ok((ResourceSchema::from_slice(json.as_bytes()).map_err(|error| error.to_string())?, json))
    }
}

/// Splits an import id. A type name contains neither `#` nor `|`, so both work as the separator.
fn parse_id(id: &str) -> Result<(&str, &str), Failure> {
    let parts = id.split_once(['#', '|']);
    parts.filter(|(type_name, identifier)| type_name.split("::").count() == 3 && !identifier.is_empty()).ok_or_else(|| {
        Failure::invalid_argument(format!(
            "invalid import id {id:?}; write the type name, '#' and the identifier, as in AWS::Logs::LogGroup#orders"
        ))
    })
}
