//! Opens what release 1.85.1002 stored. `tests/states/README.md` gives the history of each fixture.
//!
//! The tests assert plans, requests and the resulting resources, never the keys, so they hold for any later format.

mod discovered;
// On Windows every file is executable, so the digests differ.
#[cfg(unix)]
mod objects;
mod reverts;
mod writes;

use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use super::release::Release;

const RELEASE: Release = Release("release-1.85.1002");

super::histories::test_histories!();

/// Loads the program and the state of a fixture folder into the engine.
fn load_stack(folder: &str, cloud: &Cloud) -> Sandbox {
    let sandbox = Sandbox::of_folder(&RELEASE.path(folder), cloud.url()).unwrap();
    sandbox.succeed(&["stack", "import", "--file", "state.json"]).unwrap();
    sandbox
}

/// The steps of a preview, as sorted `NAME OPERATION`.
fn steps(sandbox: &Sandbox) -> Vec<String> {
    let steps = sandbox.preview().unwrap().steps.into_iter();
    let mut steps = Vec::from_iter(steps.map(|step| format!("{} {}", step.name, step.operation)));
    steps.sort();
    steps
}
