//! A small stack under fault injection; `make chaos` runs large ones.

use tests::scenarios::chaos;

/// The chaos profile rarely affects ten resources, so one create is certain to fail halfway.
const PROFILE: &str = "
extends: chaos
time-scale: 0
rules:
  - when: { operation: create, times: 1 }
    then: { fail: { code: NotStabilized, at: 0.8, left: { part: { fraction: 0.5 } } } }
";

#[test]
fn stack_equals_the_cloud_after_failed_commands_are_rerun() {
    let profile = tempfile::Builder::new().suffix(".yaml").tempfile().unwrap();
    std::fs::write(&profile, PROFILE).unwrap();
    let mut phases = Vec::new();
    chaos::run(2, profile.path().to_str().unwrap(), 1, &mut |phase| phases.push(phase)).unwrap();
    assert_eq!(Vec::from_iter(phases.iter().map(|phase| phase.resources)), [10, 10, 0]);
    assert!(phases[0].runs > 1, "{phases:?}");
}
