//! Random edits of a list that someone has changed since the last read.

use metadata::model::Type::{Integer, String as Text};
use serde_json::{Value as Json, json};
use value::Map;

use super::driver::Driver;
use super::holds;
use crate::support::models::{list, object, paths, prop, resource};
use crate::support::rng::Random;
use crate::support::values::props;

const SEEDS: u64 = 300;

/// A list before and after an edit, in a type where it may be nested and unordered.
struct Edit {
    driver: Driver,
    is_nested: bool,
    old: Vec<Json>,
    new: Vec<Json>,
}

impl Edit {
    fn new(random: &mut Random) -> Self {
        let is_set = random.once_in(2);
        let driver = Driver::of(resource(|model| {
            let entry = object(model, [prop("name", Text), prop("port", Integer), prop("weight", Integer)]);
            let nested = object(model, [prop("entries", list(entry.clone()))]);
            model.properties = vec![prop("entries", list(entry)), prop("nested", nested)];
            if is_set {
                model.unordered = paths(&["entries", "nested/entries"]);
            }
        }));

        let entry = |name: &str, random: &mut Random| json!({ "name": name, "port": random.below(2), "weight": random.below(3) });
        let old: Vec<Json> =
            ["a", "b", "c", "d"][..2 + random.below(3)].iter().map(|name| entry(name, random)).collect();
        let mut new = old.clone();
        let at = random.below(new.len());
        match random.below(4) {
            0 => new.insert(at, entry("new", random)),
            1 => new.push(entry("new", random)),
            2 => _ = new.remove(at),
            _ => new[at]["port"] = json!(443),
        }
        if random.once_in(3) {
            new.reverse();
        }

        Self { driver, is_nested: random.once_in(2), old, new }
    }

    fn inputs(&self, entries: &[Json]) -> Map {
        let inputs = json!({ "entries": entries });
        props(if self.is_nested { json!({ "nested": inputs }) } else { inputs })
    }

    fn pointer(&self) -> &'static str {
        if self.is_nested { "/Nested/Entries" } else { "/Entries" }
    }
}

#[test]
fn added_entry_survives_an_edit_of_its_list() {
    for seed in 0..SEEDS {
        let random = &mut Random::new(seed);
        let edit = Edit::new(random);
        let entry = json!({ "Name": "by-hand", "Port": random.below(2), "Weight": random.below(3) });

        holds::added_entry_survives(
            &edit.driver,
            &edit.inputs(&edit.old),
            &edit.inputs(&edit.new),
            edit.pointer(),
            &entry,
        )
        .unwrap_or_else(|problem| panic!("seed {seed}: {problem}"));
    }
}

#[test]
fn ignored_value_survives_an_edit_of_its_list() {
    for seed in 0..SEEDS {
        let random = &mut Random::new(seed);
        let mut edit = Edit::new(random);
        let state = edit.driver.created(&edit.inputs(&edit.old));
        let mut before = edit.driver.cloud.model();
        before.pointer_mut(edit.pointer()).unwrap()[random.below(edit.old.len())]["Weight"] = json!(100);
        edit.driver.cloud.set(before.clone());

        // The engine copies ignored values by position.
        for (new, old) in edit.new.iter_mut().zip(&edit.old) {
            new["weight"] = old["weight"].clone();
        }
        let ignored = if edit.is_nested { "nested.entries[*].weight" } else { "entries[*].weight" };
        edit.driver
            .try_update(&state, &edit.inputs(&edit.new), &[ignored])
            .unwrap_or_else(|failure| panic!("seed {seed}: {failure:?}"));

        let after = edit.driver.cloud.model();
        let [before, after] = [&before, &after].map(|model| model.pointer(edit.pointer()).unwrap().as_array().unwrap());
        assert_eq!(after.len(), edit.new.len(), "seed {seed}");
        for new in &edit.new {
            let live = before.iter().find(|entry| entry["Name"] == new["name"]);
            let weight = live.map_or(&new["weight"], |live| &live["Weight"]);
            let expected = json!({ "Name": new["name"], "Port": new["port"], "Weight": weight });
            assert!(after.contains(&expected), "seed {seed}: {after:?} lacks {expected}");
        }
    }
}
