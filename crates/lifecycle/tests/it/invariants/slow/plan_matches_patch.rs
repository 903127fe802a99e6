//! The plan matches the patch for every single edit of random inputs: a removal, change, duplication or move.

use lifecycle::model::{Mark, Object, Place, Shape};
use metadata::view::Type;
use serde_json::Value as Json;
use value::{Map, PropertyPath, Segment, Value};

use crate::invariants::driver::{Driver, same};
use crate::invariants::random::{Case, NAME};

/// All values that are one edit away from `value`.
fn edits(value: &Value) -> Vec<Value> {
    match value {
        Value::Object(props) => edited_properties(props).into_iter().map(Value::Object).collect(),
        Value::Array(items) => (0..items.len()).flat_map(|index| edited_at(items, index)).map(Value::Array).collect(),
        Value::String(text) => vec![format!("{text}-2").into()],
        Value::Bool(flag) => vec![(!flag).into()],
        Value::Number(number) => vec![(number - 1.0).into()],
        _ => Vec::new(),
    }
}

fn edited_properties(props: &Map) -> Vec<Map> {
    let with = |name: &String, edited: Option<Value>| {
        let mut copy = props.clone();
        match edited {
            Some(edited) => copy.insert(name.clone(), edited),
            None => copy.remove(name),
        };
        copy
    };
    let edited = props.iter().filter(|(name, _)| *name != NAME);
    edited
        .flat_map(|(name, value)| edits(value).into_iter().map(Some).chain([None]).map(|one| with(name, one)))
        .collect()
}

fn edited_at(items: &[Value], index: usize) -> Vec<Vec<Value>> {
    let with = |edit: &dyn Fn(&mut Vec<Value>)| {
        let mut copy = items.to_vec();
        edit(&mut copy);
        copy
    };
    let changed = edits(&items[index]).into_iter().map(|value| with(&|items| items[index] = value.clone()));
    let mut found: Vec<_> = changed.collect();
    found.push(with(&|items| drop(items.remove(index))));
    found.push(with(&|items| items.push(items[index].clone())));
    if index > 0 {
        found.push(with(&|items| items.swap(index, index - 1)));
    }
    found
}

/// Converts a detailed diff path to JSON pointer tokens, resolving it against `values`.
fn steps(path: &str, object: Object, values: [&Map; 2]) -> Vec<String> {
    let mut held: Vec<Value> = values.into_iter().cloned().map(Value::Object).collect();
    let mut shape = Shape::Declared(object);
    let mut steps = Vec::new();
    for segment in PropertyPath::parse(path).unwrap().segments() {
        let (step, place): (String, Option<Place>) = match (segment, shape) {
            (Segment::Key(key), Shape::Declared(object)) => {
                let (property, place) = object.member(key);
                (property.map_or(key.as_str(), |property| property.cfn_name()).to_owned(), Some(place))
            }
            (Segment::Key(key), Shape::Entries(entries)) => (key.clone(), Some(entries.entry(key))),
            (Segment::Index(index), Shape::Items(element)) => (index.to_string(), Some(element)),
            (Segment::Key(key), _) => (key.clone(), None),
            (Segment::Index(index), _) => (index.to_string(), None),
        };
        let part = |value: &Value| match segment {
            Segment::Key(key) => value.get(key).cloned(),
            Segment::Index(index) => value.as_array().and_then(|items| items.get(*index)).cloned(),
        };
        held = held.iter().filter_map(part).collect();
        shape = place.zip(held.first()).map_or(Shape::Leaf, |(place, value)| place.shape(value));
        steps.push(step);
    }
    steps
}

/// Whether one path is a prefix of the other.
fn overlaps(one: &[String], other: &[String]) -> bool {
    one.iter().zip(other).all(|(one, other)| one == other)
}

/// Whether the pointer is or contains a write-only value. Those are removed without an operation and resent when
/// unchanged.
fn is_write_only(case: &Case, pointer: &[String]) -> bool {
    let names = |path: &String| path.split('/').map(str::to_owned).collect::<Vec<_>>();
    let capitals = |name: &String| name[..1].to_uppercase() + &name[1..];
    let mut hidden = case.model.write_only.iter().map(names);
    hidden.any(|path| path.iter().zip(pointer).all(|(name, step)| name == "*" || capitals(name) == *step))
}

fn agree(case: &Case, old: &Map, new: &Map) -> Result<usize, String> {
    let driver = Driver::of(case.resource);
    let state = driver.created(old);
    let response = state.diff(new);
    same("repeated diff", &state.diff(new), &response)?;
    if !response.replaces.is_empty() {
        return Ok(0);
    }
    let before = driver.cloud.with(|script| script.model.clone()).unwrap();
    driver.updated(&state, new);
    let object = Object::of(case.resource);
    let planned: Vec<_> = response.detailed.keys().map(|path| steps(path, object, [new, old])).collect();
    let patches = driver.cloud.patches();
    let operations: Vec<_> = patches.iter().filter_map(Json::as_array).flatten().collect();
    // The removal of a write-only value alone is sent as one operation that changes nothing.
    let is_restatement = matches!(operations[..], [only] if only["op"] == "replace" && before.pointer(only["path"].as_str().unwrap()) == Some(&only["value"]));
    let sent = operations.iter().filter(|_| !is_restatement).filter_map(|operation| operation["path"].as_str());
    let sent: Vec<Vec<String>> = sent
        .map(|path| path.split('/').skip(1).map(|step| step.replace("~1", "/").replace("~0", "~")).collect())
        .collect();
    let lacks = |some: &[Vec<String>], others: &[Vec<String>]| -> Vec<Vec<String>> {
        let alone =
            some.iter().filter(|path| !is_write_only(case, path) && !others.iter().any(|other| overlaps(path, other)));
        alone.cloned().collect()
    };
    same(&format!("planned and not sent, {old:?} {new:?}"), lacks(&planned, &sent), Vec::new())?;
    same(&format!("sent and not planned, {old:?} {new:?}"), lacks(&sent, &planned), Vec::new())?;
    Ok(sent.len())
}

/// The read returns an empty string for every unset one, which the schema rejects. The update must not send those back.
#[test]
fn only_invalid_empty_values_are_removed_beside_the_plan() {
    let mut removed = 0;
    for seed in 0..100 {
        let case = Case::new(seed);
        let Value::Object(old) = value::json::from_json(&case.inputs(0)) else { continue };
        let object = Object::of(case.resource);
        let is_plain = |place: Place| !place.marks.covered(Mark::CreateOnly) && !place.is_write_only();

        for new in edited_properties(&old) {
            let (plain, padded) = (Driver::of(case.resource), Driver::of(case.resource));
            let (state, _) = (plain.created(&old), padded.created(&old));
            let unset: Vec<_> = (case.resource.properties().iter())
                .filter(|property| matches!(property.ty(), Type::String) && property.input() && !property.required())
                .filter(|property| !old.contains_key(property.name()) && is_plain(object.place(*property)))
                .collect();
            if unset.is_empty() || !state.diff(&new).replaces.is_empty() {
                continue;
            }

            let mut model = padded.cloud.model();
            unset.iter().for_each(|property| model[property.cfn_name()] = "".into());
            padded.cloud.set(model);

            plain.updated(&state, &new);
            padded.updated(&state, &new);
            if !plain.cloud.patches().is_empty() {
                assert_eq!(padded.cloud.model(), plain.cloud.model(), "seed {seed}: {old:?} {new:?}");
                removed += unset.len();
            }
        }
    }

    assert!(removed > 50, "{removed} values");
}

#[test]
fn plan_matches_patch() {
    let (mut problems, mut operations) = (Vec::new(), 0);
    for seed in 0..100 {
        let case = Case::new(seed);
        for number in 0..3 {
            let Value::Object(old) = value::json::from_json(&case.inputs(number)) else { continue };
            for new in edited_properties(&old) {
                for (one, other) in [(&old, &new), (&new, &old)] {
                    match agree(&case, one, other) {
                        Ok(sent) => operations += sent,
                        Err(problem) => problems.push(format!("seed {seed}, value {number}: {problem}")),
                    }
                }
            }
        }
    }
    assert!(problems.is_empty(), "{} times:\n{}", problems.len(), problems[..problems.len().min(5)].join("\n"));
    assert!(operations > 5_000, "{operations} operations");
}
