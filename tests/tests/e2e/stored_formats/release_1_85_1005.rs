//! Opens what release 1.85.1005 stored.

use serde_json::json;

use super::release::{Release, model, steps};

const RELEASE: Release = Release("release-1.85.1005");

mod slow {
    use super::*;

    #[test]
    fn next_update_resends_only_the_value_that_has_not_moved_and_keeps_its_secrets() {
        let cloud = RELEASE.cloud("stack");
        let sandbox = RELEASE.load_stack("stack", &cloud);
        assert_eq!(steps(&sandbox), [""; 0]);

        sandbox.edit("team: sales", "team: support").unwrap();
        sandbox.up().unwrap();
        for function in ["plain", "hidden"] {
            let variables = &model(&cloud, function).unwrap()["Environment"]["Variables"];
            assert_eq!(*variables, json!({"MOVED": "by-hand", "STUCK": "second"}), "{function}");
        }

        let mut secret = sandbox.state().unwrap();
        secret.retain(|resource| resource["id"] != "plain");
        let stored = json!(secret).to_string();
        assert!(!stored.contains("STUCK") && !stored.contains("released-token"), "{stored}");
    }
}
