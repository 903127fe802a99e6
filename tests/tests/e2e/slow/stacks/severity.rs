//! SST prints no message of the severity `warning`, so there a warning is sent as `info`.

use serde_json::{Value as Json, json};

use super::{Stack, program, table};

#[test]
fn warning_appears_once_and_changes_its_severity_only_under_sst() {
    let mut stack = Stack::disposable(&json!({"orders": table("orders")}));
    stack.sandbox.write_program(&program(&json!({"orders": table("orders-v2")}))).unwrap();
    stack.sandbox.configure("aws-native:protectDta", "true", false).unwrap();

    for (server, severity) in [(None, "warning"), (Some(""), "warning"), (Some("http://127.0.0.1:13557"), "info")] {
        if let Some(server) = server {
            stack.sandbox.set_env("SST_SERVER", server);
        }
        let output = stack.sandbox.command(&["preview", "--json"]).unwrap().output().unwrap();
        let plan: Json = serde_json::from_slice(&output.stdout).unwrap();
        for part in ["with its data", "protectDta"] {
            let diagnostics = plan["diagnostics"].as_array().unwrap().iter();
            let found = diagnostics.filter(|it| it["message"].as_str().unwrap().contains(part));
            let found = found.map(|it| (it["severity"].as_str().unwrap(), it.to_string().matches("warning: ").count()));
            assert_eq!(Vec::from_iter(found), [(severity, 1)], "{part} in {plan}");
        }
    }
}
