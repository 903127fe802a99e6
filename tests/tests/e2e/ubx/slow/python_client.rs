//! The cases of `tests/python/ubx_*.py`, which start and kill their own servers.

use std::io::Write as _;

use serde_json::json;
use tests::harness::binaries::{built, repository};
use tests::harness::ministack::Ministack;
use tests::harness::service::{grpc_python, stdout_of};
use tests::harness::ubx::Ubx;

fn run(script: &str, case: &str, variables: &[(&str, &str)]) {
    let ubx = Ubx::start(&json!({})).unwrap();
    let mut python = ubx.sandbox.process(&grpc_python()).unwrap();
    python.arg("-B").arg(repository().join("tests/python").join(script)).arg(built("ubx-pulumi").unwrap()).arg(case);
    python.env_remove("PULUMI_BACKEND_URL");
    let output = stdout_of(python.envs(variables.iter().copied())).unwrap_or_else(|error| panic!("{error}"));
    if !output.is_empty() {
        // Unlike `println!`, this is not captured, so a skipped test is visible.
        std::io::stdout().write_all(format!("{output}\n").as_bytes()).unwrap();
    }
}

fn run_with_s3(script: &str, case: &str) {
    let Some(s3) = Ministack::start().unwrap() else { return };
    ureq::put(format!("{}/state", s3.url())).send_empty().unwrap();
    run(script, case, &[("UBX_TEST_S3", s3.url())]);
}

macro_rules! cases {
    ($run:expr; $($case:ident),*) => {$(
        #[test]
        fn $case() {
            $run(stringify!($case));
        }
    )*};
}

cases!(
    |case| run("ubx_cases.py", case, &[]);
    other_user,
    socket_and_token,
    folders_keep_stacks_apart,
    new_store_is_announced,
    other_location_in_the_environment,
    other_location_in_the_ir,
    other_location_than_the_first_1_85_1000,
    outside_changes,
    outdated_provider_settings,
    engine_locks,
    killed_server,
    authors_input,
    targeted_runs
);

cases!(|case| run_with_s3("ubx_cases.py", case); killed_with_its_engine_on_s3);

cases!(
    |case| run("ubx_teams.py", case, &[]);
    lock_of_the_plain_cli,
    engine_with_the_same_host_and_process_id,
    backend_from_the_environment,
    postgres_backend,
    checkouts_share_a_stack,
    only_the_store_that_started_a_create_resumes_it
);

cases!(
    |case| run_with_s3("ubx_teams.py", case);
    checks_are_under_the_lock,
    refused_call_changes_and_reports_nothing,
    unlock_command
);

cases!(|case| run("ubx_race.py", case, &[]); servers_race_on_file, servers_race_on_postgres);
cases!(|case| run_with_s3("ubx_race.py", case); servers_race_on_s3);
