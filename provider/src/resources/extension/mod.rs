//! Implements `ExtensionResource`, which manages any registry type by its raw CloudFormation properties.
//!
//! It builds metadata from the inputs and runs the lifecycle of standard resources with it.
//! The type's own schema only [validates and watches](schemas) the properties.
//!
//! - A refresh updates only the keys that the program wrote. Lists, tags and IAM policy documents are compared as a
//!   whole, so an item that someone adds to a list counts as a change.
//! - If the type has no `read` handler, the outputs repeat the inputs, and a refresh notices no change.
//! - An edit that replaces the resource deletes the old one first. `pulumi up --replace` creates the new one first, so
//!   it needs `deleteBeforeReplace` if both have the same name.
//! - `autoNaming` does not rename an existing resource.

use std::sync::Arc;

use aws::cloud_control::AwsCloud;
use lifecycle::inputs::Schema;
use lifecycle::model::{ResourceType, remove_unset_cfn_nulls};
use lifecycle::state::StateEntry;
use lifecycle::{
    ChangeKind, CheckRequest, CheckResult, CreateRequest, CreateResult, DeleteRequest, DiffRequest, DiffResult,
    Failure, Lifecycle, ReadFound, ReadRequest, ReadResult, Records, Settings, UpdateRequest,
};
use metadata::view::Resource;
use value::{Map, Unknown, Value};

use super::inputs::{self, changes, field, is_unknown};
use definition::Definition;
use schemas::Subject;
use state::{dropped_properties, flatten_inputs, flatten_state, nest_failure, nest_inputs, nest_state};

mod definition;
mod identifier;
mod import;
mod schemas;
mod state;

pub(crate) use schemas::Sources;
pub(crate) use state::with_flat_state;

pub(crate) const TOKEN: &str = "aws-native:index:ExtensionResource";
pub(crate) const TYPE: &str = "type";
pub(crate) const PROPERTIES: &str = "properties";
pub(crate) const OUTPUTS: &str = "outputs";
/// Inputs that configure the provider and are not sent to AWS.
const SETTINGS: [&str; 5] = ["autoNaming", "createOnly", "tagsProperty", "tagsStyle", "writeOnly"];

/// The lifecycle of `ExtensionResource`.
#[derive(Clone, Copy)]
pub(crate) struct Extension {
    pub settings: &'static Settings,
    pub embedded_schema: fn(&str) -> Option<String>,
    /// Finds the package's own resource for a CloudFormation type.
    pub built_in: fn(&str) -> Option<Resource>,
}

impl Extension {
    /// Validates the settings, then runs the standard Check on the properties to add a name and default tags.
    /// The second step is skipped while a setting or `properties` as a whole is unknown.
    ///
    /// Without `sources`, as for the inputs that an import has read, the properties are not validated.
    pub(crate) async fn check(
        self,
        request: &mut CheckRequest,
        settings: &Settings,
        records: Option<&dyn Records>,
        sources: Option<Sources<'_>>,
    ) -> Result<CheckResult, Failure> {
        let inputs = std::mem::take(&mut request.news);
        let mut definition = match Definition::parse(&inputs) {
            Ok(definition) if !is_incomplete(&inputs) => definition,
            result => return Ok(CheckResult { failures: result.err().into_iter().collect(), ..inputs.into() }),
        };

        let (olds, mut news) = (request.olds.as_ref().map(flatten_inputs), flatten_inputs(&inputs));
        remove_unset_cfn_nulls((self.built_in)(&definition.type_name), &mut news);
        // The Go provider never sent its generated names, so AWS named those resources. They keep their names.
        definition.auto_name.take_if(|name| olds.as_ref().is_some_and(|olds| !olds.contains_key(&name.property)));

        let generated =
            definition.auto_name.as_ref().map(|name| name.property.as_str()).filter(|name| !news.contains_key(*name));

        let lifecycle = self.lifecycle(definition.untyped_metadata(&news)?, records);
        let mut flat = CheckRequest {
            urn: request.urn.clone(),
            olds: olds.filter(|olds| !olds.is_empty()),
            news,
            random_seed: request.random_seed.clone(),
            naming: request.naming.clone(),
        };
        let checked = lifecycle.check(&mut flat, settings, None)?;
        let mut checked = CheckResult { inputs: nest_inputs(&inputs, checked.inputs), ..checked };
        if let Some(sources) = sources {
            let subject = Subject {
                type_name: &definition.type_name,
                olds: request.olds.as_ref(),
                generated,
                is_strict: settings.strict,
            };
            self.validate(subject, sources, &mut checked).await;
        }
        Ok(checked)
    }

    pub(crate) async fn diff(
        self,
        request: &DiffRequest,
        records: Option<&dyn Records>,
        sources: Sources<'_>,
    ) -> Result<DiffResult, Failure> {
        let (olds, news) = (inputs::recorded(&request.state, request.old_inputs.as_ref())?, &request.news);
        let type_changed = !changes(&[TYPE], olds, news).is_empty();
        let mut diff = match type_changed || is_unknown(news, PROPERTIES) {
            true => DiffResult { detailed: changes(&[PROPERTIES], olds, news), ..DiffResult::default() },
            false => self.diff_properties(request, olds, records, sources).await?,
        };
        if type_changed {
            diff.detailed.insert(TYPE.to_owned(), ChangeKind::UpdateReplace);
            diff.replaces.push(TYPE.to_owned());
        }
        diff.detailed.extend(changes(&SETTINGS, olds, news));
        // Without a schema, nothing shows that the old and the new resource can coexist.
        diff.delete_before_replace = true;
        Ok(diff)
    }

    async fn diff_properties(
        self,
        request: &DiffRequest,
        old_inputs: &Map,
        records: Option<&dyn Records>,
        sources: Sources<'_>,
    ) -> Result<DiffResult, Failure> {
        let (old_properties, news) = (flatten_inputs(old_inputs), flatten_inputs(&request.news));
        let (mut definition, state) = (Definition::parse(&request.news)?, flatten_state(&request.state));
        if let Some(built_in) = (self.built_in)(&definition.type_name) {
            definition.create_only.extend(identifier::changed_parts(
                built_in,
                [&old_properties, &state.outputs],
                &news,
            ));
        }

        // Only the note of a refresh makes a Diff look at omitted properties.
        let watched = match state.has_drift_note() {
            true => self.watched(&definition.type_name, &news, sources).await,
            false => None,
        };
        let lifecycle = self.lifecycle(definition.metadata(&[&old_properties, &news])?, records).watching(watched);
        let flat = DiffRequest {
            id: request.id.clone(),
            urn: request.urn.clone(),
            state,
            news,
            old_inputs: Some(flatten_inputs(latest(request.old_inputs.as_ref(), old_inputs))),
            ignore_changes: flatten_paths(&request.ignore_changes),
        };
        let diff = lifecycle.diff(&flat);

        let is_replacement = !diff.replaces.is_empty();
        let is_secret =
            [old_inputs, &request.news].iter().any(|inputs| field(inputs, PROPERTIES).is_some_and(Value::is_secret));
        let nest = |(path, kind): (String, ChangeKind)| match (is_secret, is_replacement) {
            (true, true) => (PROPERTIES.to_owned(), ChangeKind::UpdateReplace),
            (true, false) => (PROPERTIES.to_owned(), ChangeKind::Update),
            (false, _) if path.starts_with('[') => (format!("{PROPERTIES}{path}"), kind),
            (false, _) => (format!("{PROPERTIES}.{path}"), kind),
        };
        Ok(DiffResult {
            detailed: diff.detailed.into_iter().map(nest).collect(),
            outputs: diff.outputs.into_iter().map(|(path, kind)| (format!("{OUTPUTS}.{path}"), kind)).collect(),
            replaces: is_replacement.then(|| PROPERTIES.to_owned()).into_iter().collect(),
            stables: Vec::new(),
            ..diff
        })
    }

    pub(crate) async fn create(
        self,
        request: CreateRequest,
        records: Option<&dyn Records>,
        cloud: &AwsCloud,
    ) -> Result<CreateResult, Failure> {
        if request.preview {
            return Ok(CreateResult { id: String::new(), state: unknown_outputs() });
        }
        let inputs = request.properties;
        let properties = flatten_inputs(&inputs);
        let lifecycle = self.lifecycle(Definition::parse(&inputs)?.metadata(&[&properties])?, records);
        match lifecycle.create(CreateRequest { properties, ..request }, cloud).await {
            Ok(created) => Ok(CreateResult { id: created.id, state: nest_state(&inputs, created.state) }),
            Err(failure) => Err(nest_failure(&inputs, failure)),
        }
    }

    pub(crate) async fn read(
        self,
        request: ReadRequest,
        records: Option<&dyn Records>,
        cloud: &AwsCloud,
        sources: Sources<'_>,
    ) -> Result<ReadResult, Failure> {
        let Ok(inputs) = inputs::recorded(&request.state, request.inputs.as_ref()) else {
            return self.import(request, cloud, sources).await;
        };
        let (definition, properties) = (Definition::parse(inputs)?, flatten_inputs(inputs));
        let watched = self.watched(&definition.type_name, &properties, sources).await;
        let lifecycle = self.lifecycle(definition.metadata(&[&properties])?, records).watching(watched);
        let settings = latest(request.inputs.as_ref(), inputs);
        let flat =
            ReadRequest { state: flatten_state(&request.state), inputs: Some(flatten_inputs(settings)), ..request };
        Self::read_with(lifecycle, settings, flat, cloud).await
    }

    async fn read_with(
        lifecycle: Lifecycle<'_>,
        inputs: &Map,
        request: ReadRequest,
        cloud: &AwsCloud,
    ) -> Result<ReadResult, Failure> {
        let found = lifecycle.read(request, cloud).await;
        Ok(found.map_err(|failure| nest_failure(inputs, failure))?.map(|found| ReadFound {
            id: found.id,
            state: nest_state(inputs, found.state),
            inputs: nest_inputs(inputs, found.inputs),
        }))
    }

    pub(crate) async fn update(
        self,
        request: UpdateRequest,
        records: Option<&dyn Records>,
        cloud: &AwsCloud,
        sources: Sources<'_>,
    ) -> Result<StateEntry, Failure> {
        let recorded = inputs::recorded(&request.state, request.old_inputs.as_ref());
        let keeps_type = recorded.as_ref().is_ok_and(|olds| changes(&[TYPE], olds, &request.news).is_empty());
        // A preview goes on only for the stops and warnings of the plan.
        if request.preview && (!keeps_type || is_incomplete(&request.news) || Definition::parse(&request.news).is_err())
        {
            return Ok(unknown_outputs());
        }

        let old_inputs = recorded?;
        if !keeps_type {
            return Err(Failure::invalid_argument(
                "changing the type of an extension resource requires a replacement; run `pulumi up --replace`",
            ));
        }

        let (old_properties, news) = (flatten_inputs(old_inputs), flatten_inputs(&request.news));
        let dropped = dropped_properties(&request.state, [&old_properties, &news]);
        let definition = Definition::parse(&request.news)?;
        let resource = definition.metadata(&[&old_properties, &news, &dropped])?;
        let watched = self.watched(&definition.type_name, &news, sources).await;
        let flat = UpdateRequest {
            state: flatten_state(&request.state),
            news,
            old_inputs: Some(flatten_inputs(latest(request.old_inputs.as_ref(), old_inputs))),
            ignore_changes: flatten_paths(&request.ignore_changes),
            ..request
        };

        match self.lifecycle(resource, records).watching(watched).update(flat, cloud).await {
            Ok(_) if request.preview => Ok(unknown_outputs()),
            Ok(state) => Ok(nest_state(&request.news, state)),
            Err(failure) => Err(nest_failure(old_inputs, failure)),
        }
    }

    pub(crate) async fn delete(
        self,
        request: DeleteRequest,
        old_inputs: &Map,
        cloud: &AwsCloud,
    ) -> Result<(), Failure> {
        let definition = Definition::parse(inputs::recorded(&request.state, Some(old_inputs))?)?;
        self.lifecycle(definition.untyped_metadata(&Map::new())?, None)
            .delete(DeleteRequest { state: flatten_state(&request.state), ..request }, cloud)
            .await
            .map_err(|failed| failed.failure)
    }

    /// The CloudFormation type of a stored resource.
    pub(crate) fn type_name(state: &StateEntry) -> Option<&str> {
        inputs::string(inputs::recorded(state, None).ok()?, TYPE).ok()
    }

    /// The program defines the type, so no schema shapes its names or patches.
    fn lifecycle(self, resource: Resource, records: Option<&dyn Records>) -> Lifecycle<'_> {
        Lifecycle::new(ResourceType { resource, settings: self.settings }, &None::<Arc<Schema>>, records)
    }
}

/// The old inputs of every call, as for a standard resource: the engine's copy, if the caller has sent one.
fn latest<'a>(engine: Option<&'a Map>, recorded: &'a Map) -> &'a Map {
    engine.filter(|inputs| field(inputs, TYPE).is_some()).unwrap_or(recorded)
}

fn is_incomplete(inputs: &Map) -> bool {
    is_unknown(inputs, PROPERTIES)
        || SETTINGS.iter().any(|name| field(inputs, name).is_some_and(Value::contains_unknown))
}

fn unknown_outputs() -> StateEntry {
    StateEntry::new(Map::from([(OUTPUTS.to_owned(), Unknown::String.into())]), None)
}

/// Makes `ignoreChanges` paths relative to `properties`, and drops the others.
fn flatten_paths(paths: &[String]) -> Vec<String> {
    let relative = paths.iter().filter_map(|path| match path.strip_prefix(PROPERTIES) {
        None => (path == "*").then_some("*"),
        Some("") => Some("*"),
        Some(rest) if rest.starts_with('[') => Some(rest),
        Some(rest) => rest.strip_prefix('.'),
    });
    relative.map(str::to_owned).collect()
}
