//! The indexed search against a ranking of all pairs.

use metadata::view::Type;
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

use super::*;
use crate::model::marks::Cursor;

fn vetoes() -> [Veto; 3] {
    let resource = metadata::encode(&metadata::model::Resource::default()).unwrap().leak().into();
    let element = Place { ty: Type::Any, marks: Cursor::root(resource), tags: None, name: None };
    [Veto::None, Veto::Distinct(element), Veto::Keys(vec!["name", "type"], element)]
}

/// Returns the pairs and the number of comparisons, or `None` if the search was cut short.
fn searched(first: &[Value], second: &[Value], veto: Veto, budget: usize) -> Option<(Vec<Option<usize>>, usize)> {
    let [own, other] = [first, second].map(|items| Vec::from_iter(0..items.len()));
    let mut search = Search { budget, ..Search::of(first, (second, &other), veto) };
    let mut found = vec![None; first.len()];
    search.pair(&own, &mut found).ok()?;
    Some((found, budget - search.budget))
}

fn exhaustive(first: &[Value], second: &[Value], veto: Veto) -> Vec<Option<usize>> {
    let search = Search::of(first, (second, &[]), veto);
    let pairs = (0..first.len()).flat_map(|own| (0..second.len()).map(move |other| (own, other)));
    let mut ranked: Vec<_> = pairs.filter_map(|(own, other)| search.rank(own, other)).collect();
    ranked.sort_unstable();

    let (mut found, mut taken) = (vec![None; first.len()], BTreeSet::new());
    for (_, _, own, other) in ranked {
        if found[own].is_none() && taken.insert(other) {
            found[own] = Some(other);
        }
    }
    found
}

#[test]
fn lists_of_up_to_256_elements_get_the_pairs_of_an_exhaustive_search() {
    for seed in 0..600 {
        let mut rng = ChaCha8Rng::seed_from_u64(seed);
        let mut below = |limit: usize| rng.next_u32() as usize % limit;
        let length = if seed < 6 { 256 } else { 1 + below(30) };
        // Each property has its own number of values, and some are optional.
        let properties =
            ["name", "type", "a", "b", "c", "d"].map(|name| (name, [1, 2, 3, length][below(4)], below(3) == 0));
        let properties = &properties[below(3)..3 + below(4)];

        let [first, second] = [length, length + 1 - below(3)].map(|length| {
            let item = |_| match below(40) {
                0 => Value::from("scalar"),
                _ => Value::from_iter(properties.iter().filter_map(|(name, values, is_optional)| {
                    let value = Value::from(below(*values).to_string());
                    let value = if below(20) == 0 { Value::secret(value) } else { value };
                    (!is_optional || below(2) == 0).then(|| ((*name).to_owned(), value))
                })),
            };
            Vec::from_iter((0..length).map(item))
        });

        let veto = || vetoes().into_iter().nth(seed as usize % 3).unwrap();
        let (found, _) = searched(&first, &second, veto(), BUDGET).unwrap();
        assert_eq!(found, exhaustive(&first, &second, veto()), "seed {seed}");
    }
}

fn settings(key: &str, keys: impl Iterator<Item = usize>, limit: i32) -> Vec<Value> {
    let setting = |at: usize| {
        Value::object([
            (key, at.to_string().into()),
            ("method", "GET".into()),
            ("burst", 5.into()),
            ("limit", limit.into()),
        ])
    };
    keys.map(setting).collect()
}

#[test]
fn edit_of_every_element_takes_a_few_comparisons_for_each() {
    const LENGTH: usize = 3000;
    let [none, distinct, keys] = vetoes();
    let reversed = Vec::from_iter((0..LENGTH).rev().map(Some));
    for (key, edited, veto, expected) in [
        ("path", settings("path", (0..LENGTH).rev(), 2), none, reversed),
        // Half of the values agree, but every name is new.
        ("name", settings("name", LENGTH..2 * LENGTH, 2), distinct, vec![None; LENGTH]),
        ("name", settings("name", LENGTH..2 * LENGTH, 2), keys, vec![None; LENGTH]),
    ] {
        let (found, comparisons) = searched(&settings(key, 0..LENGTH, 1), &edited, veto, BUDGET).unwrap();
        assert_eq!(found, expected);
        assert!(comparisons <= 2 * LENGTH, "{comparisons} comparisons");
    }
}

#[test]
fn one_equal_value_is_no_pair() {
    let rule =
        |target: &str| Value::object([("priority", 1.into()), ("action", target.into()), ("target", target.into())]);
    assert_eq!(searched(&[rule("a")], &[rule("b"), rule("c")], Veto::None, BUDGET).unwrap().0, [None]);
}

#[test]
fn exhausted_budget_is_reported() {
    let (first, second) = (settings("path", 0..4, 1), settings("path", (0..4).rev(), 2));
    assert!(searched(&first, &second, Veto::None, 4).is_some());
    assert!(searched(&first, &second, Veto::None, 3).is_none());
}
