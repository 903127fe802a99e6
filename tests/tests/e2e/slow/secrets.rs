//! Secrets stay out of logs at the highest verbosity and out of errors, with the real engine in between.

use tests::harness::cloud::Cloud;
use tests::harness::sandbox::{CliOutput, Sandbox};
use tests::scenarios::demo::{API_KEY, DB_PASSWORD};

fn sandbox(endpoint: &str) -> Sandbox {
    let sandbox = Sandbox::new("first-steps", endpoint).unwrap();
    sandbox.configure("apiKey", API_KEY, true).unwrap();
    sandbox.configure("dbPassword", DB_PASSWORD, true).unwrap();
    sandbox
}

#[track_caller]
fn assert_no_canary(output: &CliOutput) {
    for text in [&output.out, &output.err] {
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
    let output = sandbox.run(&["up", "--yes", "--skip-preview", "--logtostderr", "--logflow", "-v=11"]).unwrap();
    assert!(output.ok, "{}", output.out);
    assert!(output.err.len() > 10_000, "the log is not verbose: {}", output.err);
    assert_no_canary(&output);
}

#[test]
fn validation_errors_contain_no_secrets() {
    let cloud = Cloud::start().unwrap();
    let sandbox = sandbox(cloud.url());
    // The service rejects the memory size, and the rejected model contains the secret.
    let program = sandbox.program().join("Pulumi.yaml");
    let text = std::fs::read_to_string(&program).unwrap().replace("memorySize: 256", "memorySize: 1");
    std::fs::write(&program, text).unwrap();
    let output = sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap();
    assert!(!output.ok);
    assert!(output.out.contains("AWS::Lambda::Function") && output.out.contains("MemorySize"), "{}", output.out);
    assert_no_canary(&output);
}

#[test]
fn connection_errors_contain_no_secrets() {
    let url = tests::harness::endpoint::closed_url().unwrap();
    let sandbox = sandbox(&url);
    let output = sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap();
    assert!(!output.ok);
    assert!(output.out.contains(&url) || output.out.contains("refused"), "{}", output.out);
    assert_no_canary(&output);
}
