//! The Diff without a Check by which the engine asks whether a dependent must be deleted first.

use lifecycle::{ChangeKind, CheckRequest, DiffResult, Settings};
use metadata::view::{Operation, Property, Resource};
use value::{Map, Unknown, Urn, Value};

use crate::support::calls::{check, diff};
use crate::support::samples::samples_of;
use crate::support::stored::{DiffRequest, checkpoint};
use crate::support::values::deployed;

/// Diffs `inputs` with one of them unknown, as a probe and then after a Check.
fn probe_and_preview(resource: Resource, inputs: &Map, name: &str) -> [DiffResult; 2] {
    let urn = Urn::new("dev", "test", None, resource.token(), name).unwrap();
    let (mut olds, mut news) = (inputs.clone(), inputs.clone());
    checkpoint::put(&mut olds, inputs.clone());
    news.insert(name.to_owned(), Value::from(Unknown::String));
    let request = DiffRequest {
        id: "id".to_owned(),
        urn: urn.clone(),
        olds,
        news: news.clone(),
        old_inputs: Some(inputs.clone()),
        ignore_changes: Vec::new(),
    };
    let probe = diff(resource, &request);
    let checked = CheckRequest { urn, olds: deployed(inputs.clone()), news, random_seed: vec![1; 32], naming: None };
    check(resource, checked, &Settings::default()).unwrap();
    [probe, diff(resource, &request)]
}

#[test]
fn only_an_input_that_is_create_only_as_a_whole_deletes_a_dependent() {
    let (mut probed, mut partly, mut wholly) = (Vec::new(), Vec::new(), 0);
    for resource in generated::resources().filter(|resource| resource.handler(Operation::Update).is_some()) {
        let nested = resource.create_only().iter().filter_map(|path| Some(path.split_once('/')?.0));
        let mut names: Vec<_> = nested.filter(|name| !resource.create_only().contains(name)).collect();
        names.sort_unstable();
        names.dedup();
        if names.is_empty() {
            continue;
        }

        let inputs = samples_of(resource, Property::input).next().unwrap();
        for name in names.into_iter().filter(|name| inputs.contains_key(*name)) {
            let [probe, preview] = probe_and_preview(resource, &inputs, name);
            let context = format!("{} {name}: {probe:?}", resource.token());
            assert!(probe.replaces.is_empty() && probe.warnings.is_empty(), "{context}");
            assert_eq!(Vec::from_iter(probe.detailed), [(name.to_owned(), ChangeKind::Update)], "{context}");
            probed.push(resource.token());
            partly.extend((preview.replaces == [name]).then_some(resource.token()));
        }

        for name in resource.create_only().iter().filter(|name| inputs.contains_key(*name)) {
            for result in probe_and_preview(resource, &inputs, name) {
                assert_eq!(result.replaces, [name], "{}", resource.token());
            }
            wholly += 1;
        }
    }

    probed.dedup();
    assert!(probed.len() >= 83, "{}", probed.len());
    partly.dedup();
    // After a Check, the same unknown is still a replacement, so a preview never understates one. The samples of
    // three MediaConnect types select an arm of a union that has no create-only property.
    assert!(partly.len() >= 81 && partly.contains(&"aws-native:mwaa:Environment"), "{}: {partly:?}", partly.len());
    assert!(wholly > 83, "{wholly}");
}
