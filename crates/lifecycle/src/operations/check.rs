//! Check: removes unset values, adds a generated name and default tags, validates the result and marks its credentials.
//! It does not call AWS.

use value::Map;

use super::{Lifecycle, default_tags};
use crate::diagnostics::regions;
use crate::inputs::autoname::{Naming, former, nested};
use crate::inputs::python_keys;
use crate::inputs::validate::{Given, Schema, Validation, size};
use crate::model::names::NameRule;
use crate::model::requests::{CheckResult, EngineNamingMode, Settings};
use crate::model::resource_type::ResourceType;
use crate::model::{nulls, tags};
use crate::operations::name_tracker::NameTracker;
use crate::requests::{CheckRequest, Failure};
use crate::state::credentials;

/// A region that does not offer a type.
#[derive(Debug, Clone, Copy)]
pub struct Absence<'a> {
    pub region: &'a str,
    /// The regions that do, in order.
    pub offered_in: &'a [&'a str],
}

impl Lifecycle<'_> {
    /// Validates and completes the inputs of a resource. It reuses the generated name of an interrupted Create.
    ///
    /// It consumes only the new inputs, so that the caller need not copy the old ones.
    ///
    /// # Errors
    ///
    /// No name can be generated, or default tags cannot be merged into a mistyped tags property.
    pub fn check(
        self,
        request: &mut CheckRequest,
        settings: &Settings,
        absent: Option<Absence<'_>>,
    ) -> Result<CheckResult, Failure> {
        // The tracker may add the name of an interrupted Create to the old inputs. The converter passes an empty key, only
        // to prevent a generated name.
        let exists = request.olds.as_ref().is_some_and(|olds| !olds.contains_key(""));
        let named = self.records.zip(self.resource_type.auto_name());
        let tracker = named.map(|(records, name)| NameTracker::begin(records, name.property, request));
        let checked = check_inputs(self.resource_type, request, exists, settings, self.schema().as_deref(), absent)?;
        if let Some(tracker) = tracker {
            tracker.end(&checked.inputs);
        }
        if let Some(records) = self.records {
            records.steps().with(request.urn.as_str(), |step| step.checked(&checked.inputs));
        }
        Ok(checked)
    }
}

/// If the resource `exists`, a finding that its old inputs also have is not reported.
fn check_inputs(
    resource_type: ResourceType,
    request: &mut CheckRequest,
    exists: bool,
    settings: &Settings,
    schema: Option<&Schema>,
    absent: Option<Absence<'_>>,
) -> Result<CheckResult, Failure> {
    let mut news = std::mem::take(&mut request.news);
    let CheckRequest { urn, olds, random_seed, naming, .. } = &*request;
    let olds = olds.as_ref();
    let had = |property| olds.is_some_and(|olds| olds.contains_key(property));
    python_keys::translate(resource_type.properties(), &mut news);
    nulls::remove_unset(resource_type.resource, &mut news);
    olds.iter().for_each(|olds| former::preserve(resource_type, urn, olds, &mut news));
    nested::copy_name(resource_type.resource, olds, &mut news);

    let (mut generated, mut missing_name) = (None, None);
    let is_required = |property| schema.is_none_or(|schema| schema.requires(resource_type.resource, property));
    // Do not name an existing unnamed resource, because that would rename or replace it.
    if let Some(spec) = resource_type.auto_name().filter(|spec| olds.is_none() || had(spec.property))
        && !news.contains_key(spec.property)
        && (olds.is_some() || !nested::has_name(resource_type.resource, &news) || is_required(spec.property))
    {
        generated = Some(spec.property);
        let seed = if random_seed.is_empty() { &system_seed() } else { random_seed };
        let naming = Naming {
            spec,
            logical_name: urn.name(),
            engine: naming.as_ref(),
            settings: settings.auto_naming,
            seed,
            characters: schema
                .zip(resource_type.properties().get(spec.property))
                .and_then(|(schema, property)| schema.name_pattern(property.cfn_name())),
        };
        missing_name = naming
            .apply(NameRule::of(resource_type.resource), olds.unwrap_or(const { &Map::new() }), &mut news)
            .map_err(|error| Failure::invalid_argument(format!("failed to apply auto-naming: {error}")))?
            .filter(|_| is_required(spec.property));
    }

    // Check the program's tags before the defaults are merged in.
    let mut warnings = tags::ignored::warnings(*resource_type, &resource_type.settings.ignore_tags, &news);
    let tag_warning = default_tags::apply(resource_type.resource, schema, &settings.default_tags, &mut news);
    warnings.extend(tag_warning.map_err(|error| Failure::invalid_argument(error.to_string()))?);

    let deployed = olds.filter(|_| exists);
    let validate =
        |news: &Map, generated| Validation::since(resource_type.resource, deployed, news, Given { schema, generated });
    let mut validation = validate(&news, generated);

    // A schema can forbid the name together with another input. Drop a newly generated name if that only removes
    // violations.
    if !validation.doubts.is_empty()
        && let Some(property) = generated.filter(|property| !had(property))
    {
        let mut unnamed = news.clone();
        unnamed.remove(property);
        let unnamed_validation = validate(&unnamed, generated);
        if unnamed_validation.doubts.len() < validation.doubts.len()
            && unnamed_validation.doubts.iter().all(|doubt| validation.doubts.contains(doubt))
            && !schema.is_some_and(|schema| schema.requires(resource_type.resource, property))
        {
            (news, validation) = (unnamed, unnamed_validation);
        }
    }

    // The provider fits the names that it generates, but not one that the engine dictates.
    if generated.is_some() && naming.as_ref().is_some_and(|naming| naming.mode == EngineNamingMode::Enforce) {
        validation = validate(&news, None);
    }

    let Validation { mut failures, doubts } = validation;
    failures.extend(missing_name);
    if let Some(warning) = size::warning(&news)
        && deployed.and_then(size::warning).is_none()
    {
        warnings.push(warning);
    }
    // Not an error, because an existing resource must not block its stack.
    warnings.extend(schema.is_some_and(Schema::is_retired).then(|| {
        format!("{} has left Cloud Control's schemas, so AWS may reject requests for it", resource_type.cfn_type())
    }));
    let mut findings = doubts;
    if settings.strict {
        failures.append(&mut findings);
    }
    warnings.extend(findings.iter().map(|finding| finding.reason.clone()));
    if let Some(Absence { region, offered_in }) = absent
        && !exists
    {
        warnings.insert(0, regions::not_offered(resource_type.cfn_type(), region, offered_in));
    }

    credentials::mark_inputs(resource_type.resource, &mut news);
    failures.sort_by(|one, other| (&one.property, &one.reason).cmp(&(&other.property, &other.reason)));
    Ok(CheckResult { inputs: news, failures, warnings, findings })
}

/// Returns 244 random bits, for engines that send no seed.
fn system_seed() -> Vec<u8> {
    [uuid::Uuid::new_v4(), uuid::Uuid::new_v4()].into_iter().flat_map(uuid::Uuid::into_bytes).collect()
}
