//! The cases of `tests/python/ubx_cases.py`, which starts and kills its own servers.

use std::io::Write as _;

use serde_json::json;
use tests::harness::binaries::{built, repository};
use tests::harness::ministack::Ministack;
use tests::harness::service::{grpc_python, stdout_of};
use tests::harness::ubx::Ubx;

fn run(case: &str, variables: &[(&str, &str)]) {
    let ubx = Ubx::start(&json!({})).unwrap();
    let mut python = ubx.sandbox.process(&grpc_python()).unwrap();
    python.arg("-B").arg(repository().join("tests/python/ubx_cases.py")).arg(built("ubx-pulumi").unwrap()).arg(case);
    let output = stdout_of(python.envs(variables.iter().copied())).unwrap_or_else(|error| panic!("{error}"));
    if !output.is_empty() {
        // Unlike `println!`, this is not captured, so a skipped test is visible.
        std::io::stdout().write_all(format!("{output}\n").as_bytes()).unwrap();
    }
}

macro_rules! cases {
    ($($case:ident),*) => {$(
        #[test]
        fn $case() {
            run(stringify!($case), &[]);
        }
    )*};
}

cases!(
    p01_other_user,
    p01_socket_and_token,
    p02_folders,
    new_store_is_announced,
    other_location_in_the_environment,
    other_location_in_the_ir,
    other_location_than_release_45cd0f6,
    p07_outside_changes,
    p07_outdated_provider_settings,
    p07_locks,
    p07_killed_server,
    p10_authors_input,
    p11_targets
);

#[test]
fn p07_killed_with_its_engine_on_s3() {
    let s3 = Ministack::start().unwrap().expect("ministack could not be installed");
    ureq::put(format!("{}/state", s3.url())).send_empty().unwrap();
    let backend = json!({"type": "s3", "bucket": "state", "region": "us-east-1", "endpoint": s3.url()});
    run("p07_killed_with_its_engine", &[("UBX_TEST_BACKEND", &backend.to_string())]);
}
