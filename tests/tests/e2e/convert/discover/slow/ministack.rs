//! Discovers a stack on ministack, an independent mock of AWS.

use tests::harness::ministack::Ministack;

use super::*;

#[test]
fn discovery_works_on_ministack() {
    let Some(mock) = Ministack::start().unwrap() else { return };
    let origin = Sandbox::of_program("ministack", mock.url()).unwrap();
    // The config key below is named after the function, and discovery keeps a generated suffix that has only digits.
    origin.edit("runtime: nodejs22.x", "functionName: function-3f9c2ab\n      runtime: nodejs22.x").unwrap();
    origin.configure("apiKey", "canary-ministack-51", true).unwrap();
    origin.up().unwrap();
    let keys = |sandbox: &Sandbox| {
        let state = discover::without_guards(sandbox.state().unwrap());
        let mut keys = Vec::from_iter(state.iter().map(|it| format!("{} {}", it["type"], it["id"])));
        keys.sort();
        keys
    };
    let types = Vec::from_iter(origin.state().unwrap().iter().filter_map(|it| it["type"].as_str().map(String::from)));

    let mut account = Templates::new(&[]);
    account.sandbox.set_env("AWS_ENDPOINT_URL", mock.url());
    let models = || {
        let all = crate::slow::ministack::TYPES
            .iter()
            .flat_map(|name| mock.list(name).unwrap().into_iter().map(move |id| (name, id)));
        Vec::from_iter(all.map(|(name, id)| mock.read(name, &id).unwrap()))
    };
    let before = models();
    account.take_over(&["--type", &types.join(",")], &[("lambdaFunctionApiKey", "canary-ministack-51")]);
    assert_eq!(keys(&account.sandbox), keys(&origin));
    assert_eq!(models(), before);
}
