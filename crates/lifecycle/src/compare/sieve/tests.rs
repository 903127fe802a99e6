//! The sieve against the comparison of all pairs, on the lists of real types.
#![allow(clippy::unwrap_used, reason = "tests panic on failure")]

use std::cell::Cell;

use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};
use serde_json::{Value as Json, json};
use value::Map;

use super::*;
use crate::compare::bipartite::maximum_matching;
use crate::compare::input_context::{At, InputPath};
use crate::compare::transforms::{Constants, Transforms};
use crate::compare::{Hidden, Secrecy, Tolerance, matching};
use crate::model::place::Object;

/// Groups of scalars that some allowance takes for one value.
fn spellings() -> Vec<Json> {
    vec![
        json!(["a", "A", "a.", "arn:aws:x:::a", "arn:aws:x:::r/a"]),
        json!(["*.b.test", "\\052.B.test.", "r/a", "ARN:aws:x:::r/a"]),
        json!(["alias/k", "arn:aws:kms:r:1:alias/k", "arn:aws:kms:r:1:key/k", "k"]),
        json!([1, "1", "1.0", "1.0.2", 0, -0.0, ""]),
        json!([0.3, 0.30000001192092896, "0.3"]),
        json!([true, "true", "TRUE", false]),
        json!(["{\"a\":1}", " { \"a\": 1 }", {"a": 1}, "[]", []]),
        json!(["2001:db8::/32", "2001:0DB8:0::/32", "2001:db8::/48"]),
        json!(["2030-01-01T00:00:00Z", "2030-01-01T01:00:00.000+01:00"]),
    ]
}

struct Random {
    rng: ChaCha8Rng,
    spellings: Vec<Json>,
}

impl Random {
    fn new(seed: u64) -> Self {
        Self { rng: ChaCha8Rng::seed_from_u64(seed), spellings: spellings() }
    }

    fn below(&mut self, limit: usize) -> usize {
        self.rng.next_u32() as usize % limit
    }

    /// An input and a live value that probably match.
    fn values(&mut self, place: Place, depth: usize) -> [Value; 2] {
        if let (Shape::Declared(object), 1..) = (place.shape(&Map::new().into()), depth) {
            let mut sides = [Map::new(), Map::new()];
            let properties: Vec<_> = object.properties.iter().collect();
            for _ in 0..=self.below(3) {
                let property = properties[self.below(properties.len())];
                let default = property.default().and_then(|text| serde_json::from_str(text).ok());
                let mut values = self.values(object.place(property), depth - 1);
                if let Some(default) = default.filter(|_| self.below(2) == 0) {
                    values[0] = value::json::from_json(&default);
                }
                for (side, value) in sides.iter_mut().zip(values) {
                    side.extend((self.below(8) > 0).then(|| (property.name().to_owned(), value)));
                }
            }
            return sides.map(Value::from);
        }

        let group = self.below(self.spellings.len());
        let group = value::json::from_json(&self.spellings[group]);
        let group = group.as_array().unwrap();
        let first = self.below(group.len());
        let second = if self.below(2) == 0 { first } else { self.below(group.len()) };
        [first, second].map(|at| if self.below(16) == 0 { Value::secret(group[at].clone()) } else { group[at].clone() })
    }

    /// Two versions of a list, in different orders and with some unrelated elements.
    fn lists(&mut self, element: Place, length: usize) -> [Vec<Value>; 2] {
        let [mut first, mut second] = [Vec::new(), Vec::new()];
        for _ in 0..length {
            let [own, other] = self.values(element, 2);
            first.extend((self.below(10) > 0).then_some(own));
            let at = self.below(second.len() + 1);
            second.insert(at, other);
        }
        [first, second]
    }
}

/// The element places of the lists in a type's inputs, down to some depth.
fn elements(place: Place, depth: usize, found: &mut Vec<Place>) {
    if let (Type::Array(_), Shape::Items(element)) = (place.ty, place.shape(&Vec::new().into())) {
        found.push(element);
    } else if let (Shape::Declared(object), 1..) = (place.shape(&Map::new().into()), depth) {
        object.properties.iter().for_each(|property| elements(object.place(property), depth - 1, found));
    }
}

fn comparisons() -> [Comparison; 4] {
    let guessing = Comparison::live(Hidden::Assumed).tolerating(Tolerance::GUESSES);
    [guessing, Comparison::live(Hidden::Missing), Comparison::exactly(), Comparison::desired(Secrecy::Ignored)]
}

fn element_of(cfn_type: &str, path: &[&str]) -> Place {
    let mut shape = Shape::Declared(Object::of(generated::resource_by_cfn(cfn_type).unwrap()));
    for name in path {
        let place = shape.part(name).unwrap();
        shape = place.shape(&if matches!(place.ty, Type::Array(_)) { Vec::new().into() } else { Map::new().into() });
    }
    shape.part("*").unwrap()
}

#[test]
fn no_match_is_ruled_out_in_any_list_of_any_type() {
    let (mut random, none) = (Random::new(1), Map::new());
    let (mut matches, mut ruled_out) = (0, 0);
    for resource in generated::resources() {
        let (object, mut places) = (Object::of(resource), Vec::new());
        object.properties.iter().for_each(|property| elements(object.place(property), 2, &mut places));
        // An unchanged input has the most allowances.
        let transforms = Transforms::of(resource, &none, Constants::Allowed);
        let at = At::live(InputPath::root(&transforms));

        for element in places {
            let [first, second] = random.lists(element, 6);
            let comparison = &comparisons()[random.below(4)];
            let sieve = Sieve::of(comparison, &Vec::from_iter(&second), element);
            for own in &first {
                let Some(candidates) = sieve.candidates(own, usize::MAX) else { continue };
                for (index, other) in second.iter().enumerate() {
                    let (is_match, is_candidate) =
                        (comparison.matches_at(own, other, element, at), candidates.contains(&index));
                    assert!(is_candidate || !is_match, "{}: {own:?} {other:?}", resource.cfn_type());
                    matches += usize::from(is_match);
                    ruled_out += usize::from(!is_candidate);
                }
            }
        }
    }
    assert!(matches > 5_000 && ruled_out > 50_000, "{matches} matches, {ruled_out} ruled out");
}

/// The pairs of the greedy passes and of a matching of the rest, unless matching all pairs again finds more.
fn exhaustive(first: &[&Value], second: &[&Value], eq: impl Fn(usize, usize) -> bool) -> Vec<Option<usize>> {
    let complete = |mut partners: Vec<Option<usize>>| {
        let free: Vec<_> = (0..second.len()).filter(|other| !partners.contains(&Some(*other))).collect();
        let fits = |(own, partner): (usize, &Option<usize>)| {
            Vec::from_iter(free.iter().copied().filter(|other| partner.is_none() && eq(own, *other)))
        };
        let owners = maximum_matching(&Vec::from_iter(partners.iter().enumerate().map(fits)), second.len());
        for (own, other) in owners.into_iter().enumerate().filter_map(|(other, own)| Some((own?, other))) {
            partners[own] = Some(other);
        }
        partners
    };

    // Without a budget, only the greedy passes run.
    let greedy = complete(matching::tests::pair(first, second, &Cell::new(0), &eq));
    let all = complete(vec![None; first.len()]);
    if all.iter().flatten().count() > greedy.iter().flatten().count() { all } else { greedy }
}

#[test]
fn lists_of_up_to_256_elements_get_the_pairs_of_an_exhaustive_search() {
    let places = [
        element_of("AWS::ApiGateway::Stage", &["methodSettings"]),
        element_of("AWS::EC2::PrefixList", &["entries"]),
        element_of("AWS::EC2::SecurityGroup", &["securityGroupIngress"]),
        element_of("AWS::WAFv2::IPSet", &["addresses"]),
        element_of("AWS::Route53Resolver::FirewallDomainList", &["domains"]),
        element_of("AWS::CloudFront::Distribution", &["distributionConfig", "cacheBehaviors"]),
    ];
    for seed in 0..300 {
        let mut random = Random::new(seed);
        let element = places[seed as usize % places.len()];
        let length = if seed < 6 { 256 } else { 2 + random.below(40) };
        let lists = random.lists(element, length);
        let [first, second] = lists.each_ref().map(Vec::from_iter);
        let [own, other] = lists.each_ref().map(|items| Vec::from_iter(items.iter().enumerate()));

        let kind = random.below(4);
        let comparison = &comparisons()[kind];
        let found = comparison.pair(&own, &other, element, At::NOWHERE);
        assert!(!comparison.was_cut_short(), "seed {seed}");
        let expected = exhaustive(&first, &second, |own, other| comparison.matches(first[own], second[other], element));
        assert_eq!(found, expected, "seed {seed}");

        // The searches of one comparison share a budget, so each gets its own.
        let pairs_all =
            |own: &[_]| comparisons()[kind].search((own, &other), element, At::NOWHERE, matching::pairs_all);
        assert_eq!(pairs_all(&own), found.iter().all(Option::is_some), "seed {seed}");
        assert!(pairs_all(&Vec::from_iter(own.into_iter().filter(|(at, _)| found[*at].is_some()))), "seed {seed}");
    }
}

#[test]
fn a_set_of_addresses_matches_only_the_same_blocks_equally_often() {
    let place = Object::of(generated::resource_by_cfn("AWS::WAFv2::IPSet").unwrap()).member("addresses").1;
    let input = value::json::from_json(&json!(["2001:DB8::/32", "2001:db8:1::/48", "2001:db8:1::/48"]));
    for (live, is_match) in [
        (json!(["2001:db8:1:0::/48", "2001:0db8::/32", "2001:db8:01::/48"]), true),
        (json!(["2001:db8:1:0::/48", "2001:0db8::/32", "2001:0db8::/32"]), false),
        (json!(["2001:db8:1:0::/48", "2001:0db8::/33", "2001:db8:01::/48"]), false),
        (json!(["2001:db8:1:0::/48", "2001:0db8::/32", "10.0.0.0/8"]), false),
    ] {
        let live = value::json::from_json(&live);
        assert_eq!(Comparison::live(Hidden::Assumed).matches(&input, &live, place), is_match, "{live:?}");
        // A new spelling in the program is an edit.
        assert!(!Comparison::desired(Secrecy::Ignored).matches(&input, &live, place), "{live:?}");
    }
}

#[test]
fn edited_lists_take_a_few_comparisons_for_each_element() {
    let setting: fn(usize, usize) -> Json =
        |at, it| json!({"resourcePath": format!("/{at}"), "httpMethod": "GET", "throttlingRateLimit": it});
    let behavior: fn(usize, usize) -> Json =
        |at, it| json!({"pathPattern": format!("/{at}/*"), "targetOriginId": "o", "maxTtl": it});
    for (element, item) in [
        (element_of("AWS::ApiGateway::Stage", &["methodSettings"]), setting),
        (element_of("AWS::CloudFront::Distribution", &["distributionConfig", "cacheBehaviors"]), behavior),
    ] {
        for (length, edited) in [(25, 25), (250, 250), (250, 1), (2500, 2500), (2500, 1)] {
            // Each edit takes the value of the next element, so that no value alone rules out every partner.
            let lists = [0, edited].map(|edited| {
                Vec::from_iter((0..length).map(|at| value::json::from_json(&item(at, at + usize::from(at < edited)))))
            });
            let [first, second] = lists.each_ref().map(Vec::from_iter);
            let (comparison, count) = (Comparison::live(Hidden::Assumed), Cell::new(0));
            let sieve = Sieve::of(&comparison, &second, element);
            let search = matching::Search {
                eq: &|own, other| {
                    count.set(count.get() + 1);
                    comparison.matches(first[own], second[other], element)
                },
                sieve: &|own, limit| sieve.candidates(first[own], limit),
                budget: &Cell::new(usize::MAX),
                allowance: Cell::new(0),
                is_cut_short: &Cell::new(false),
            };

            let found = matching::pair_within(&first, &second, &search);
            assert_eq!(found.iter().flatten().count(), length - edited);
            assert!(count.get() <= 5 * length, "{} comparisons for {edited} of {length}", count.get());
        }
    }
}
