//! Loops and aliases of our YAML host, judged by what the real engine then does.

use std::collections::BTreeSet;

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::random::Random;
use tests::harness::sandbox::Sandbox;

/// The ways to the subnet of `zone`, which is the item `position` of `ids`.
const SELECTIONS: [&str; 9] = [
    "{fn::select: ['${position}', '${ids}']}",
    "{fn::select: [{~modulo: ['${position}', {fn::length: '${ids}'}]}, {fn::unsecret: '${ids}'}]}",
    "{~element: [{~concat: ['${ids}', [other]]}, '${position}']}",
    "{fn::select: ['${position}', {~flatten: {~for: {in: '${ids}', as: id, value: ['${id}']}}}]}",
    "{~index: ['${byZone}', '${zone}']}",
    "{~lookup: [{~merge: [{other: x}, '${byZone}']}, '${zone}', none]}",
    "{~index: [{~entries: '${byZone}'}, '${position}', value]}",
    "{~try: [{~index: ['${ids}', '${position}']}, none]}",
    "{~index: [{~for: {in: '${subnets}', as: s, if: {~notEquals: ['${s.cidrBlock}', '']}, value: '${s.subnetId}'}}, \
     '${position}']}",
];

/// A subnet per zone, and in each an interface per selection. `blocks` has the third number of each range.
fn network(blocks: &[usize], selections: &[&str]) -> String {
    let zones = blocks.iter().zip('a'..).map(|(block, zone)| (format!("eu-west-1{zone}"), json!(block)));
    let mut program = format!(
        "name: loops
runtime: yaml
variables:
  zones: {}
  ids: {{~for: {{in: '${{subnets}}', as: s, value: '${{s.subnetId}}'}}}}
  byZone: {{~for: {{in: '${{subnets}}', as: s, key: '${{s.availabilityZone}}', value: '${{s.subnetId}}'}}}}
  names: {{~for: {{in: '${{zones}}', as: [zone, block], value: '${{zone}}'}}}}
resources:
  vpc: {{type: 'aws-native:ec2:Vpc', properties: {{cidrBlock: 10.0.0.0/16}}}}
  subnets:
    ~for:
      in: ${{zones}}
      as: [zone, block]
      resource:
        type: aws-native:ec2:Subnet
        properties: {{vpcId: '${{vpc.vpcId}}', availabilityZone: '${{zone}}', cidrBlock: '10.0.${{block}}.0/24'}}
        options: {{deleteBeforeReplace: true}}
",
        Json::from_iter(zones)
    );
    for (number, selection) in selections.iter().enumerate() {
        let resource = format!("{{type: 'aws-native:ec2:NetworkInterface', properties: {{subnetId: {selection}}}}}");
        program += &format!(
            "  nic{number}: {{~for: {{in: '${{names}}', as: [position, zone], key: '${{zone}}', resource: {resource}}}}}\n"
        );
    }
    program.replace('~', "fn::pulumi:")
}

/// Returns the IDs of the resources by name.
fn identities(sandbox: &Sandbox) -> BTreeSet<(String, String)> {
    let name = |entry: &Json| entry["urn"].as_str().unwrap().rsplit("::").next().unwrap().to_owned();
    sandbox.state().unwrap().iter().map(|entry| (name(entry), entry["id"].to_string())).collect()
}

/// Deploys `blocks`, and requires that neither the preview nor the update touches another zone than `edited`.
fn assert_only_touches(sandbox: &Sandbox, blocks: &[usize], selections: &[&str], edited: usize) {
    let (program, zone) = (network(blocks, selections), format!("-eu-west-1{}", ('a'..).nth(edited).unwrap()));
    let before = identities(sandbox);
    sandbox.write_program(&program).unwrap();
    let planned: BTreeSet<_> = sandbox.preview().unwrap().steps.into_iter().map(|step| step.name).collect();
    sandbox.up().unwrap();
    let changed: BTreeSet<_> = before.symmetric_difference(&identities(sandbox)).map(|it| it.0.clone()).collect();
    assert!(planned.iter().all(|name| name.ends_with(&zone)), "{planned:?}\n{program}");
    assert_eq!((&changed, changed.len()), (&planned, selections.len() + 1), "{program}");
}

#[test]
fn replacing_or_adding_a_subnet_leaves_the_other_subnets_alone() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_text(&network(&[0, 1], &SELECTIONS), cloud.url()).unwrap();
    sandbox.up().unwrap();
    assert_only_touches(&sandbox, &[0, 9], &SELECTIONS, 1);
    assert_only_touches(&sandbox, &[0, 9, 2], &SELECTIONS, 2);
}

#[test]
#[allow(clippy::disallowed_methods, reason = "the environment configures the test")]
fn editing_one_item_of_a_random_program_touches_no_other() {
    let setting = |name: &str, default: u64| std::env::var(name).map_or(default, |text| text.parse().unwrap());
    let mut random = Random::new(setting("LOOPS_SEED", 1));
    for _ in 0..setting("LOOPS_COUNT", 2) {
        let selections = Vec::from_iter((0..=random.below(3)).map(|_| SELECTIONS[random.below(SELECTIONS.len())]));
        let mut blocks = Vec::from_iter(0..2 + random.below(2));
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_text(&network(&blocks, &selections), cloud.url()).unwrap();
        sandbox.up().unwrap();
        for block in 10..12 {
            let edited = random.below(blocks.len() + 1);
            if edited < blocks.len() {
                blocks[edited] = block;
            } else if random.below(2) == 0 || blocks.len() < 3 {
                blocks.push(block);
            } else {
                blocks.pop();
            }
            assert_only_touches(&sandbox, &blocks, &selections, edited.min(blocks.len()));
        }
    }
}

/// Each recipe of the manual, as the `resources` before and after. `GROUP` stands for the start of a log group.
const MOVES: [(&str, &str); 6] = [
    ("old: GROUP}", "new: GROUP, options: {aliases: [old]}}"),
    ("old: GROUP}", "new: GROUP, options: {aliases: [{name: old}]}}"),
    (
        "a: GROUP}",
        "all: {~for: {in: [a], as: item, key: '${item}', resource: GROUP, options: {aliases: [{name: '${item}'}]}}}}",
    ),
    (
        "old: {~for: {in: {a: 1, b: 2}, as: item, resource: GROUP}}}",
        "new: {~for: {in: {a: 1, b: 2}, as: item, resource: GROUP, options: {aliases: [{name: old}]}}}}",
    ),
    (
        "all: {~for: {in: [a, b], as: item, resource: GROUP}}}",
        "all: {~for: {in: [a, b], as: [index, item], key: '${item}', resource: GROUP, options: {aliases: [{name: 'all-${index}'}]}}}}",
    ),
    (
        "part: {type: 'components:Old'}",
        "part: {type: 'components:New', options: {aliases: [{type: 'components:Old'}]}}",
    ),
];

#[test]
fn every_recipe_for_moving_a_resource_works_in_every_scope() {
    let program = |side: fn(&(&'static str, &'static str)) -> &'static str, inner: &str, moved: [&str; 2]| {
        let (mut top, mut components) = (String::new(), String::new());
        for (number, recipe) in MOVES.iter().enumerate() {
            let body = ["old", "new", "all", "part"]
                .iter()
                .fold(side(recipe).to_owned(), |body, name| body.replace(name, &format!("{name}{number}")));
            top += &format!("  {body}\n  plain{number}: {{type: 'components:C{number}'}}\n");
            top += &format!(
                "  each{number}: {{~for: {{in: {{x: 1}}, as: i, resource: {{type: 'components:C{number}'}}}}}}\n"
            );
            components += &format!("  C{number}: {{resources: {{{body}}}}}\n");
        }
        format!(
            "name: moves\nruntime: yaml\nresources:\n{top}  home: {{type: 'components:Home'}}\n{}components:\n{components}  \
             {inner}: {{resources: {{group: GROUP}}}}}}\n  Home: {{resources: {{{}}}}}\n",
            moved[0], moved[1]
        )
        .replace("GROUP", "{type: 'aws-native:logs:LogGroup'")
        .replace('~', "fn::pulumi:")
    };
    let cloud = Cloud::start().unwrap();
    let sandbox =
        Sandbox::of_text(&program(|it| it.0, "Old", ["  lone: GROUP}\n", "leaving: GROUP}"]), cloud.url()).unwrap();
    sandbox.up().unwrap();
    let left = "  leaving: GROUP, options: {aliases: [{name: leaving, parent: '${home}'}]}}\n";
    let moved = "lone: GROUP, options: {aliases: [{name: lone, noParent: true}]}}";
    sandbox.write_program(&program(|it| it.1, "New", [left, moved])).unwrap();
    cloud.clear_log().unwrap();
    sandbox.up().unwrap();
    assert_eq!((cloud.mutations().unwrap().len(), sandbox.state().unwrap().len()), (0, 26));
}

#[test]
fn preview_names_the_absent_output_that_keeps_it_from_being_empty() {
    let cloud = Cloud::start().unwrap();
    let program = "name: absent
runtime: yaml
resources:
  q: {type: 'aws-native:sqs:Queue'}
  logs: {type: 'aws-native:logs:LogGroup', properties: {logGroupName: {fn::pulumi:try: ['${q.kmsMasterKeyId}', plain]}}}
";
    let sandbox = Sandbox::of_text(program, cloud.url()).unwrap();
    let is_explained = || sandbox.succeed(&["preview"]).unwrap().all().contains("has no value for `kmsMasterKeyId`");
    assert!(!is_explained());
    sandbox.up().unwrap();
    assert!(is_explained());
}
