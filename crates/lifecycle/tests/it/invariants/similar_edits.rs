//! Edits of real types whose new value is derived from the old one, because random values never resemble each other.
//!
//! The oracle does not call `compare`. It knows the two guesses of `docs/dev/comparison.md`, and leaves the paths that
//! have a row or a transform to the pairs of that page.

use std::collections::BTreeMap;

use lifecycle::model::{Mark, Object, Place, Shape};
use metadata::view::{Property, Resource, Type};
use value::{Map, PropertyPath, Value};

use super::holds::{self, Exit};
use super::samples::samples_of;
use crate::support::rng::Random;

/// A position in a sample.
#[derive(Clone)]
struct Site {
    path: PropertyPath,
    place: Place,
    is_in_collection: bool,
}

/// Collects the free strings and the free-form values below `site`.
fn collect(value: &Value, site: Site, found: &mut Vec<Site>) {
    let (place, marks) = (site.place, site.place.marks);
    let is_free_form = matches!(place.ty, Type::Any);
    if marks.covered(Mark::ReadOnly) || marks.rewrite().is_some() || (marks.hint().is_some() && !is_free_form) {
        return;
    }

    let mut visit =
        |value, path, place, is_in_collection| collect(value, Site { path, place, is_in_collection }, found);
    match (value, place.shape(value)) {
        _ if is_free_form || matches!(place.ty, Type::String) => found.push(site),
        (Value::Object(members), Shape::Declared(object)) => {
            for (name, member) in members {
                visit(member, site.path.join(name.as_str()), object.member(name).1, site.is_in_collection);
            }
        }
        (Value::Object(members), Shape::Entries(entries)) => {
            for (key, member) in members {
                visit(member, site.path.join(key.as_str()), entries.entry(key), true);
            }
        }
        (Value::Array(items), Shape::Items(element)) => visit(&items[0], site.path.join(0), element, true),
        _ => {}
    }
}

/// Returns a value for the site and one that is derived from it, in either order.
fn similar_values(site: &Site, random: &mut Random) -> [Value; 2] {
    let name = *random.pick(&["orders", "web:7", "team/app", "alias/app"]);
    let arn = format!("arn:aws:sns:us-east-1:111111111111:{name}");
    let mut pairs: Vec<[Value; 2]> = vec![
        [name.into(), name[..3].into()],
        [name.into(), name[4..].into()],
        [name.into(), format!("{name}.1").into()],
        [name.into(), name.to_uppercase().into()],
        [format!("{arn}/*").into(), "*".into()],
        [arn.replace('1', "2").into(), arn.as_str().into()],
    ];

    let is_free_form = matches!(site.place.ty, Type::Any);
    let is_updatable = site.place.marks.updatable() && !site.place.marks.covered(Mark::CreateOnly);
    if is_updatable || site.is_in_collection || is_free_form {
        pairs.push([name.into(), arn.into()]);
    }
    if is_free_form {
        pairs.extend([["8".into(), 8.into()], ["true".into(), true.into()], ["[1]".into(), vec![1.into()].into()]]);
    }

    let mut pair = random.pick(&pairs).clone();
    pair.rotate_left(random.below(2));
    if is_free_form {
        return pair.map(|value| Value::object([("detail", Value::object([("code", value)]))]));
    }
    pair
}

/// Returns `None` if the type has nothing to edit.
fn edit_once(resource: Resource, random: &mut Random) -> Result<Option<Exit>, String> {
    let sample = samples_of(resource, Property::input).next().unwrap();
    let mut sites = Vec::new();
    for (name, value) in &sample {
        let (path, place) = (PropertyPath::new().join(name.as_str()), Object::of(resource).member(name).1);
        collect(value, Site { path, place, is_in_collection: false }, &mut sites);
    }
    if sites.is_empty() {
        return Ok(None);
    }

    let site = random.pick(&sites);
    let values = similar_values(site, random);
    let [old, new]: [Map; 2] = values.clone().map(|value| {
        let mut inputs = Value::from(sample.clone());
        site.path.set(&mut inputs, value).unwrap();
        inputs.as_object().cloned().unwrap()
    });
    holds::edit_reaches_the_cloud(resource, &old, &new)
        .map(Some)
        .map_err(|problem| format!("{} {} {values:?}: {problem}", resource.token(), site.path))
}

fn assert_edits_arrive(resources: impl Iterator<Item = Resource>, seed: u64, min_completed: usize) {
    let mut random = Random::new(seed);
    let (mut exits, mut problems) = (BTreeMap::from([(Exit::Completed, 0)]), Vec::new());
    for result in resources.filter_map(|resource| edit_once(resource, &mut random).transpose()) {
        match result {
            Ok(exit) => *exits.entry(exit).or_default() += 1,
            Err(problem) => problems.push(problem),
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    assert!(exits[&Exit::Completed] >= min_completed, "{exits:?}");
}

#[test]
fn similar_edits_of_common_types_reach_the_cloud() {
    let types = ["IAM::Role", "Events::Rule", "SNS::Subscription", "Lambda::Function", "Backup::BackupSelection"];
    let resources = types.map(|name| generated::resource_by_cfn(&format!("AWS::{name}")).unwrap());
    assert_edits_arrive(resources.into_iter().cycle().take(500), 1, 320);
}

mod slow {
    #[test]
    fn similar_edits_of_every_type_reach_the_cloud() {
        super::assert_edits_arrive(generated::resources(), 2, 1_150);
    }
}
