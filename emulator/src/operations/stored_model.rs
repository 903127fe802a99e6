//! Turns an accepted model into the stored one by adding defaults, normalizing and generating values.

use serde_json::Value;

use crate::api::scope::Scope;
use crate::config::Defaults;
use crate::engine::core::Core;
use crate::model::normalize::Part;
use crate::model::synthesize::context::Context;
use crate::model::{defaults, normalize, realistic, reorder, shared_lists, synthesize};
use crate::schema::ResourceType;
use crate::schema::transform::TransformScope;
use crate::schema::validate::Validator;

/// Applies normalization, defaults, transforms and reordering. Values that are unchanged from `before` are not
/// transformed or reordered again.
pub(crate) fn prepare(
    core: &Core,
    scope: &Scope,
    resource: &ResourceType,
    before: Option<&Value>,
    model: &Value,
) -> Value {
    let mut prepared = model.clone();
    let facts = core.service_data.for_type(&resource.name);
    let recorded = core.options.profile.model_facts.as_ref().and_then(|facts| facts.for_type(&resource.name));
    let (rewrites, unordered) = recorded.map(|known| (&*known.rewrites, &*known.unordered)).unwrap_or_default();
    let transform_scope = TransformScope { seed: core.options.seed, scope };
    // A default must not break one of cfn-lint's conditions, unless the request has done so.
    let strict = Validator::new(resource, &core.patterns);
    let validator = if strict.model(model).is_ok() { strict } else { Validator::of_requests(resource, &core.patterns) };
    let normalizer = normalize::Normalizer {
        resource,
        validator: &validator,
        service_data: &core.service_data,
        transform_scope: &transform_scope,
    };

    // Identifiers are always normalized on write. Lookups do not normalize them.
    normalize::apply(&normalizer, &facts.normalize, Part::Identifiers, &mut prepared);
    normalize::apply(&normalizer, rewrites, Part::Identifiers, &mut prepared);

    if core.options.switches.defaults == Defaults::Full {
        // An empty shared list counts as omitted, so `SecurityGroupEgress: []` gets the default rule.
        for name in core.service_data.shared_lists.names(&resource.name) {
            shared_lists::edit(&mut prepared, name, |_| {});
        }
    }
    add_defaults(core, resource, &validator, &mut prepared);

    if core.options.switches.transforms {
        let failures = resource.transforms().apply(&validator, resource, &transform_scope, before, &mut prepared);
        for _ in 0..failures {
            core.metrics.count("emulator_transforms_skipped", &[("type", &resource.name)]);
        }
        normalize::apply(&normalizer, &facts.normalize, Part::Others, &mut prepared);
        normalize::apply(&normalizer, rewrites, Part::Others, &mut prepared);
    }

    if core.options.switches.reorder {
        reorder::apply(resource, unordered, core.options.seed, before, &mut prepared);
    }
    prepared
}

/// Adds the values that the service generates and, with full defaults, those that the profile's model facts call for.
pub(crate) fn complete(
    core: &Core,
    resource: &ResourceType,
    context: &Context<'_>,
    before: Option<&Value>,
    model: &mut Value,
) {
    synthesize::complete(resource, &core.patterns, context, model);
    if let Some(facts) = &core.options.profile.model_facts
        && core.options.switches.defaults == Defaults::Full
    {
        let generator = synthesize::generator(resource, &core.patterns, context);
        realistic::apply(facts, &generator, before, model);
        // Added objects get their own defaults now; otherwise the next update would change them.
        add_defaults(core, resource, &generator.validator, model);
    }
}

/// Adds the schema's defaults, or none of them if the result is invalid. With full defaults, also adds those from
/// service data that keep the model valid.
fn add_defaults(core: &Core, resource: &ResourceType, validator: &Validator<'_>, model: &mut Value) {
    let choice = core.options.switches.defaults;
    if choice == Defaults::Off {
        return;
    }
    let mut complete = model.clone();
    defaults::apply(resource, &mut complete);
    if validator.model(&complete).is_ok() {
        *model = complete;
    }
    if choice == Defaults::Full {
        let facts = core.service_data.for_type(&resource.name);
        let documented = core.service_data.documented_defaults(&resource.name);
        defaults::apply_rules(resource, validator, facts.defaults.iter().chain(&*documented), model);
    }
}
