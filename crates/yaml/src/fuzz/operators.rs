//! Evaluates random expressions of operators and loops, and compares runs that differ in one input.

use futures_util::FutureExt as _;
use value::{Map, Urn, Value};

use super::{Store, search};
use crate::check::check;
use crate::config::Inputs;
use crate::diagnostic::{Diagnostics, Span};
use crate::eval::effects::{InvokeRequest, Monitor, Pending, Properties, ResourceRequest, ResourceResponse, Route};
use crate::eval::{Context, Deployment, Root, evaluate};
use crate::graph::Graph;
use crate::marks::{Marks, UNKNOWN};
use crate::packages::Packages;
use crate::packages::descriptor::Descriptor;
use crate::parse::parse;
use crate::project::files::ProjectFiles;
use crate::settings::Settings;

/// Two values of the input `x`. Each string contains `hunter`.
const INPUTS: [&str; 2] = [
    r#"{"b": true, "n": 0, "s": "hunter1", "l": [1, 1], "m": {"a": 1, "hunter1": 2}}"#,
    r#"{"b": false, "n": 2, "s": "hunter2", "l": [3], "m": {"k": 0}}"#,
];

/// Productions by kind: boolean, number, string, list, map, any. `#B` stands for a boolean expression, and so on.
/// The first three of each kind are leaves. `~` is the prefix of the extensions.
#[rustfmt::skip]
const GRAMMAR: [(char, &[&str]); 6] = [
    ('B', &["true", "false", "'${x.b}'", "{~not: #B}", "{~and: [#B, #B]}", "{~or: [#B, #B]}", "{~can: #A}",
        "{~equals: [#A, #A]}", "{~notEquals: [#L, #L]}", "{~lessThan: [#N, #N]}", "{~greaterOrEqual: [#N, #N]}",
        "{~contains: [#L, #N]}", "{~contains: [#M, #S]}"]),
    ('N', &["1", "'${x.n}'", "'${i}'", "{~add: [#N, #N]}", "{~subtract: [#N, #N]}", "{~divide: [#N, #N]}",
        "{~modulo: [#N, 2]}", "{fn::length: #M}", "{~max: [#N, #N]}", "{~index: [#L, #N]}", "{~try: [#N, #N]}",
        "{~lookup: [#M, #S, #N]}", "{~if: [#B, #N, #N]}", "{~index: [[#A, #N], 1]}", "'${x.m.a}'",
        "{fn::select: [#N, #L]}", "{~element: [#L, #N]}", "{fn::length: #L}", "{~index: [#M, #S]}"]),
    ('S', &["a", "'${x.s}'", "'k${i}'", "{fn::toJSON: #A}", "{~if: [#B, #S, #S]}", "{~try: ['${x.m.k}-', #S]}",
        "{~lower: #S}"]),
    ('L', &["[]", "[1, 2]", "'${x.l}'", "[#N, #N]", "{~range: #N}", "{~if: [#B, #L, #L]}", "{~try: [#L, #L]}",
        "{~for: {in: #L, as: i, if: #B, value: #N}}", "{~for: {in: #M, as: [k, i], value: #N}}",
        "{~concat: [#L, #L]}", "{~flatten: [#L, #N]}", "{fn::secret: #L}"]),
    ('M', &["{}", "{a: 1}", "'${x.m}'", "{a: #N, k1: #N}", "{'${x.s}': #N}", "{~try: [#M, #M]}",
        "{~for: {in: #L, as: [i, v], key: #S, value: #N}}", "{~merge: [#M, #M]}",
        "{~for: {in: [a, #S], as: k, if: #B, key: '${k}', value: #N}}"]),
    ('A', &["null", "'${x}'", "'${x.m.k}'", "#B", "#N", "#S", "#L", "#M", "{~entries: #M}", "[#A, #A]",
        "{~try: [#A, #A]}", "{~for: {in: #A, as: i, value: #A}}", "{~index: [#A, #A]}", "{~multiply: [#A, #A]}",
        "{~fromJSON: #S}", "{~merge: #A}", "{~flatten: #A}", "{~contains: [#A, #A]}"]),
];

#[test]
fn random_expressions_reveal_no_secret_and_previews_match_updates() {
    search(
        |below| format!("variables: {{i: 0}}\noutputs:\n  result: {}", generate('A', 5, below)),
        |program| {
            let inputs = INPUTS.map(|json| value::json::parse(json.as_bytes()).unwrap());
            let [first, second] = inputs.clone().map(|input| run(program, Value::secret(input)));
            assert!(!format!("{first:?}{second:?}").contains("hunter"), "{first:?} {second:?}");
            if let (Ok(first), Ok(second)) = (&first, &second) {
                assert_agree(first, second);
            }
            let Ok(preview) = run(program, UNKNOWN) else { return };
            for update in inputs.into_iter().flat_map(|input| run(program, input)) {
                assert_agree(&preview, &update);
            }
        },
    );
}

fn generate(kind: char, depth: usize, below: &mut dyn FnMut(usize) -> usize) -> String {
    let (_, productions) = GRAMMAR.iter().find(|(name, _)| *name == kind).unwrap();
    let production = productions[below(if depth == 0 { 3 } else { productions.len() })].replace('~', "fn::pulumi:");
    let mut parts = production.split('#');
    let mut text = parts.next().unwrap().to_owned();
    for part in parts {
        text += &generate(part.chars().next().unwrap(), depth - 1, below);
        text += &part[1..];
    }
    text
}

/// Requires that the parts which are neither secret nor unknown are equal.
fn assert_agree(left: &Value, right: &Value) {
    let mut marks = Marks::default();
    match (marks.peel(left), marks.peel(right)) {
        _ if marks.secret || marks.unknown => {}
        (Value::Array(left), Value::Array(right)) if left.len() == right.len() => {
            left.iter().zip(right).for_each(|(left, right)| assert_agree(left, right));
        }
        (Value::Object(left), Value::Object(right)) if left.keys().eq(right.keys()) => {
            left.values().zip(right.values()).for_each(|(left, right)| assert_agree(left, right));
        }
        (left, right) => assert_eq!(left, right),
    }
}

/// Returns the outputs or the errors. Type errors do not stop the evaluation, so that its own checks are tested.
fn run(program: &str, input: Value) -> Result<Value, String> {
    let diagnostics = &Diagnostics::default();
    let program = parse(&diagnostics.add_source("f", program), diagnostics).unwrap();
    let inputs = Inputs { values: [("x".to_owned(), input)].into(), ..Inputs::default() };
    let graph = &Graph::build(&program.body, &inputs, diagnostics);
    assert_eq!(diagnostics.render_errors(), "");
    let packages = &Packages::new(&Store, &[]);
    check(graph, packages, Settings::default(), diagnostics);
    let deployment = &Deployment::default();
    let urn = Urn::parse("urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev").unwrap();
    let root = &Root { urn, is_component: false, is_local: false, providers: [].into() };
    let files = &ProjectFiles { deployment, consumer: None, diagnostics };
    let ctx = Context { graph, components: &[], packages, deployment, root, monitor: &NoEngine, files, diagnostics };
    evaluate(ctx).now_or_never().unwrap().map(Value::from).map_err(|_| diagnostics.render_errors())
}

/// The grammar has no resources or provider functions.
struct NoEngine;

impl Monitor for NoEngine {
    fn register_package<'a>(&'a self, _: &'a Descriptor) -> Pending<'a, String> {
        unreachable!()
    }

    fn register(&self, _: ResourceRequest, _: Span) -> Pending<'_, ResourceResponse> {
        unreachable!()
    }

    fn register_outputs(&self, _: &str, _: &Map) -> Pending<'_, ()> {
        unreachable!()
    }

    fn read(&self, _: String, _: ResourceRequest, _: Span) -> Pending<'_, ResourceResponse> {
        unreachable!()
    }

    fn invoke(&self, _: InvokeRequest, _: Span) -> Pending<'_, Option<Map>> {
        unreachable!()
    }

    fn call(&self, _: Route, _: Properties, _: Span) -> Pending<'_, Map> {
        unreachable!()
    }

    fn require_version<'a>(&'a self, _: &'a str, _: Span) -> Pending<'a, ()> {
        unreachable!()
    }
}
