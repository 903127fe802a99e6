//! Secrets stay out of logs at the highest verbosity and out of errors, with the real engine in between.

use tests::harness::cloud::Cloud;
use tests::harness::sandbox::{Said, Sandbox};
use tests::scenarios::demo::{API_KEY, DB_PASSWORD};

fn sandbox(endpoint: &str) -> Sandbox {
    let sandbox = Sandbox::new("first-steps", endpoint).unwrap();
    sandbox.configure("apiKey", API_KEY, true).unwrap();
    sandbox.configure("dbPassword", DB_PASSWORD, true).unwrap();
    sandbox
}

#[track_caller]
fn assert_no_canary(said: &Said) {
    for text in [&said.out, &said.err] {
        for canary in [API_KEY, DB_PASSWORD] {
            let line = text.lines().find(|line| line.contains(canary));
            assert!(line.is_none(), "a secret was printed: {line:?}");
        }
    }
}

#[test]
fn verbose_logs_contain_no_secrets() {
    let cloud = Cloud::start().unwrap();
    let sandbox = sandbox(cloud.url());
    let said = sandbox.run(&["up", "--yes", "--skip-preview", "--logtostderr", "--logflow", "-v=11"]).unwrap();
    assert!(said.ok, "{}", said.out);
    assert!(said.err.len() > 10_000, "the log is not verbose: {}", said.err);
    assert_no_canary(&said);
}

#[test]
fn validation_errors_contain_no_secrets() {
    let cloud = Cloud::start().unwrap();
    let sandbox = sandbox(cloud.url());
    // The service rejects the memory size, and the rejected model contains the secret.
    let program = sandbox.program().join("Pulumi.yaml");
    let text = std::fs::read_to_string(&program).unwrap().replace("memorySize: 256", "memorySize: 1");
    std::fs::write(&program, text).unwrap();
    let said = sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap();
    assert!(!said.ok);
    assert!(said.out.contains("AWS::Lambda::Function") && said.out.contains("MemorySize"), "{}", said.out);
    assert_no_canary(&said);
}

#[test]
fn connection_errors_contain_no_secrets() {
    let url = tests::harness::endpoint::closed_url().unwrap();
let sandbox = sandbox(&url);
    let said = sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap();
    assert!(!said.ok);
    assert!(said.out.contains(&url) || said.out.contains("refused"), "{}", said.out);
    assert_no_canary(&said);
}
