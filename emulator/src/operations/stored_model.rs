//! What the service makes of a model that it accepts: what it fills in, and the form in which it keeps what it was given.

use serde_json::Value;

use crate::api::scope::Scope;
use crate::config::Defaults;
use crate::engine::core::Core;
use crate::model::normalize::Part;
use crate::model::synthesize::context::Context;
use crate::model::{defaults, normalize, realistic, reorder, synthesize};
use crate::schema::ResourceType;
use crate::schema::transform::Place;
use crate::schema::validate::Validator;

/// The model as the service keeps it, before it adds what only it can make. `before` is what it kept so far: values that
/// did not change keep their form.
pub(crate) fn kept(
    core: &Core,
    scope: &Scope,
    resource: &ResourceType,
    before: Option<&Value>,
    model: &Value,
) -> Value {
    let mut kept = model.clone();
    let facts = core.knowledge.of_type(&resource.name);
    let recorded = core.options.profile.model_facts.as_ref().and_then(|facts| facts.of_type(&resource.name));
    let (rewrites, unordered) = recorded.map(|known| (&*known.rewrites, &*known.unordered)).unwrap_or_default();
    let place = Place { seed: core.options.seed, scope };
    let validator = Validator::new(resource, &core.patterns);
    let keep = normalize::Keep { resource, validator: &validator, knowledge: &core.knowledge, place: &place };
    // Identifiers have their form before anybody can ask for them; a lookup takes them as they are asked for.
    normalize::apply(&keep, &facts.normalize, Part::Identifiers, &mut kept);
    normalize::apply(&keep, rewrites, Part::Identifiers, &mut kept);
    fill_in(core, resource, &validator, &mut kept);
    if core.options.switches.transforms {
        let failures = resource.transforms().apply(&validator, resource, &place, before, &mut kept);
        for _ in 0..failures {
            core.metrics.count("emulator_transforms_skipped", &[("type", &resource.name)]);
        }
        normalize::apply(&keep, &facts.normalize, Part::Others, &mut kept);
        normalize::apply(&keep, rewrites, Part::Others, &mut kept);
    }
    if core.options.switches.reorder {
        reorder::apply(resource, unordered, core.options.seed, before, &mut kept);
    }
    kept
}

/// Adds the values that the service generates, and those that the profile's model facts call for.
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
        fill_in(core, resource, &generator.validator, model);
    }
}

/// Adds defaults, those that contradict what the caller chose left out.
fn fill_in(core: &Core, resource: &ResourceType, validator: &Validator<'_>, model: &mut Value) {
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
        let facts = core.knowledge.of_type(&resource.name);
        let documented = core.knowledge.documented_defaults(&resource.name);
        defaults::apply_rules(resource, validator, facts.defaults.iter().chain(&*documented), model);
    }
}
