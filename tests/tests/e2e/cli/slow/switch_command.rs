//! The `switch` command, and what `doctor` reports about a stack before and after it.

use std::os::unix::fs::PermissionsExt as _;

use serde_json::json;

use super::*;

const KEY: &str = "aws-native:maxRetryRateTokens";
const BLOCK: &str = "plugins:\n  providers:\n    - name: aws-native\n      path: .pulumi/resource-aws-native-v1.84.0\n";

impl Project {
    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.sandbox.program().join(file)).unwrap_or_default()
    }

    /// Gives the stack a state with these providers, as their names and inputs, and one queue for each.
    fn import_providers(&self, stack: &str, providers: &[(&str, Json)]) {
        let resources = providers.iter().flat_map(|(name, inputs)| {
            let urn = |token: &str| format!("urn:pulumi:{stack}::pinned::{token}::{name}");
            let (provider, queue) = ("pulumi:providers:aws-native", "aws-native:sqs:Queue");
            let reference = format!("{}::id", urn(provider));
            [
                json!({"urn": urn(provider), "custom": true, "id": "id", "type": provider, "inputs": inputs}),
                json!({"urn": urn(queue), "custom": true, "id": "q", "type": queue, "provider": reference}),
            ]
        });
        let state = json!({"version": 3, "deployment": {"resources": Vec::from_iter(resources)}});
        let file = self.write_to_home("state.json", &state.to_string());
        self.sandbox.succeed(&["stack", "import", "--stack", stack, "--file", file.to_str().unwrap()]).unwrap();
    }

    #[track_caller]
    fn assert_unswitched(&self, program: &str) {
        assert_eq!(self.read("Pulumi.yaml"), program);
        assert!(!self.sandbox.program().join(".pulumi").exists() && !self.read("Pulumi.dev.yaml").contains(KEY));
    }
}

fn deployed(version: &str) -> (&'static str, Json) {
    ("default", json!({"version": version}))
}

#[test]
fn switch_leaves_the_stack_pending_until_an_up_and_can_be_repeated() {
    let project = Project::new();
    let program = format!("\u{feff}# ours\r\n{}", PROGRAM.trim_end().replace('\n', "\r\n"));
    project.sandbox.write_program(&program).unwrap();
    project.sandbox.use_plugin("1.84.0", &built(PLUGIN).unwrap()).unwrap();
    project.assert_deploys();
    project.sandbox.use_plugin("1.84.0", "/bin/false".as_ref()).unwrap();
    assert_contains(&project.run(&["doctor", "--strict"], 1), &["lock         unlocked", "the Go provider would run"]);

    let (state, switched) =
        (project.sandbox.export().unwrap(), format!("{program}\r\n{}", BLOCK.replace('\n', "\r\n")));
    project.cloud.clear_log().unwrap();
    let printed = project.run(&["switch"], 0);
    assert_contains(&printed, &["Added the `plugins` block", "every stack", "  organization/pinned/dev: pending"]);
    assert_contains(&printed, &["stack        organization/pinned/dev"]);
    assert_contains(
        &printed,
        &["protectData  default: ", "1. `pulumi up` now needs consent", "2. Read a preview and run `pulumi up`"],
    );
    assert_eq!((project.read("Pulumi.yaml"), project.sandbox.export().unwrap()), (switched.clone(), state));
    assert_eq!(project.cloud.mutations().unwrap().len(), 0);
    assert_contains(&project.run(&["doctor", "--strict"], 1), &["failed under --strict: the lock is pending\n"]);

    project.sandbox.configure("aws-native:protectData", "true", false).unwrap();
    project.sandbox.up().unwrap();
    assert_contains(&project.run(&["doctor", "--strict"], 0), &["protectData  on", "lock         locked\n"]);

    // A new clone.
    let config = project.read("Pulumi.dev.yaml");
    fs::remove_dir_all(project.sandbox.program().join(".pulumi")).unwrap();
    assert_contains(&project.run(&["switch"], 0), &["Installed", "already selects this provider", "/dev: locked"]);
    assert_eq!((project.read("Pulumi.yaml"), project.read("Pulumi.dev.yaml")), (switched, config));
}

#[test]
fn yaml_project_without_versions_needs_no_flag_and_keeps_every_version_from_the_go_provider() {
    let (project, own) = (Project::new(), env!("CARGO_PKG_VERSION"));
    project
        .sandbox
        .write_program("name: pinned\nruntime: yaml\nresources: {new: {type: 'aws-native:sqs:Queue'}}\n")
        .unwrap();
    project.sandbox.use_plugin("1.84.0", "/bin/false".as_ref()).unwrap();
    let report = project.run(&["switch"], 0);
    assert_contains(&report, &["for programs that request any version: this provider"]);
    let switched = project.read("Pulumi.yaml");
    assert_contains(&switched, &[&format!("      version: {own}+pinned #")]);
    project.sandbox.up().unwrap();

    // A resource that later requests a version.
    let versioned = "resources: {old: {type: 'aws-native:sqs:Queue', options: {version: 1.84.0}}, ";
    project.sandbox.write_program(&switched.replace("resources: {", versioned)).unwrap();
    project.sandbox.up().unwrap();
    assert_contains(&project.run(&["doctor", "--strict"], 0), &["any version: this provider", "lock         locked"]);
    assert_contains(&project.run(&["switch"], 0), &["already selects this provider"]);
}

#[test]
fn version_must_be_certain_and_every_stack_readable() {
    let project = Project::new();
    project.sandbox.write_program("name: pinned\nruntime: python\n").unwrap();
    assert_contains(&project.run(&["switch"], 1), &["nothing was changed", "no version", "`--as VERSION`"]);
    project.sandbox.write_program(PROGRAM).unwrap();

    project.sandbox.succeed(&["stack", "init", "prod", "--no-select"]).unwrap();
    project.import_providers("dev", &[deployed("1.84.0")]);
    project.import_providers("prod", &[deployed("0.71.0")]);
    for (arguments, expected) in [
        (&["--stack", "dev", "--stack", "prod"][..], "the versions 0.71.0, 1.84.0"),
        (&["--stack", "prod"], "is too old"),
        (&["--stack", "dev", "--stack", "missing"], "cannot read the stack missing"),
        (&["--stack", ""], "empty name"),
    ] {
        assert_contains(&project.run(&[&["switch"], arguments].concat(), 1), &["nothing was changed", expected]);
    }
    project.assert_unswitched(PROGRAM);

    project.run(&["switch", "--stack", "prod", "--as", "1.84.0"], 0);
    assert!(project.read("Pulumi.prod.yaml").contains(KEY) && !project.read("Pulumi.dev.yaml").contains(KEY));
    assert_eq!(project.sandbox.succeed(&["stack", "--show-name"]).unwrap().out.trim(), "dev");
}

#[test]
fn project_file_in_utf16_that_ends_with_a_marker_is_switched() {
    let project = Project::new();
    let file = project.sandbox.program().join("Pulumi.yaml");
    let utf16 = |text: String| Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes));
    fs::write(&file, utf16(format!("\u{feff}{PROGRAM}---\n"))).unwrap();
    assert_contains(&project.run(&["switch", "--as", "1.84.0"], 0), &["Added the `plugins` block"]);
    let written = fs::read(&file).unwrap();
    assert!(written.starts_with(&utf16(format!("\u{feff}{PROGRAM}plugins:\n"))));
    assert!(written.ends_with(&utf16("\n---\n".to_owned())));
    assert_contains(&project.run(&["switch"], 0), &["already selects"]);
}

#[test]
fn project_file_that_cannot_take_the_block_stops_every_step() {
    let project = Project::new();
    let other = "plugins:\n  providers: [{name: aws-native, path: ., version: 1.80.0}]\n";
    for (end, step) in [("description: |\n  one", "Add this to"), (other, "Replace the aws-native entry")] {
        let program = format!("{PROGRAM}{end}");
        project.sandbox.write_program(&program).unwrap();
        assert_contains(&project.run(&["switch", "--as", "1.84.0"], 1), &["nothing was changed", step, BLOCK]);
        project.assert_unswitched(&program);
    }

    // A folder of the user's own stays in use.
    let folder = built(PLUGIN).unwrap().with_file_name("");
    let program = format!("{PROGRAM}plugins: {{providers: [{{name: aws-native, path: {folder:?}}}]}}\n");
    project.sandbox.write_program(&program).unwrap();
    assert_contains(&project.run(&["switch", "--no-lock"], 0), &["already selects", "/dev: unlocked"]);
    project.assert_unswitched(&program);
}

#[test]
fn number_stays_and_a_stack_that_cannot_be_locked_fails_the_command() {
    let project = Project::new();
    project.sandbox.configure(KEY, "500", false).unwrap();
    for stack in ["prod", "test"] {
        project.sandbox.succeed(&["stack", "init", stack, "--no-select"]).unwrap();
    }
    let cli = project.sandbox.home().with_file_name("host").join("pulumi");
    let real = project.sandbox.command(&[]).unwrap().get_program().to_owned();
    let refusal = "case \"$*\" in 'config set'*=prod) echo 'error: read-only' >&2; exit 1 ;; esac";
    fs::write(&cli, format!("#!/bin/sh\n{refusal}\nexec {real:?} \"$@\"\n")).unwrap();
    fs::set_permissions(&cli, fs::Permissions::from_mode(0o755)).unwrap();

    let printed = project.run(&["switch", "--as", "1.84.0", "-s", "dev", "-s", "prod", "-s", "test"], 1);
    assert_contains(
        &printed,
        &["the stack dev keeps its own value", "dev: unlocked\n  prod: unlocked\n  test: locked"],
    );
    assert_contains(&printed, &["remain unlocked:\n  prod: `pulumi config set` failed: read-only\nCorrect"]);
    assert!(project.read("Pulumi.dev.yaml").contains("500"));
}

#[test]
fn doctor_finds_the_lock_in_every_provider_of_the_state() {
    let project = Project::new();
    let with = |name, value: Json| (name, json!({"version": "1.84.0", "maxRetryRateTokens": value}));
    let locked = || with("default", json!("rust-provider-only"));
    project.sandbox.configure(KEY, "rust-provider-only", true).unwrap();
    for (providers, expected) in [
        (vec![locked(), with("east", Json::Null)], "lock         pending; the Go provider can still destroy"),
        (vec![locked(), with("east", json!(500))], "for these providers: east."),
        (vec![locked()], "would run, and fail on the lock"),
    ] {
        project.import_providers("dev", &providers);
        assert_contains(&project.run(&["doctor"], 0), &[expected]);
    }

    // A secret value is encrypted in the state.
    project.sandbox.use_plugin("1.84.0", &built(PLUGIN).unwrap()).unwrap();
    project.import_providers("dev", &[]);
    project.sandbox.up().unwrap();
    assert!(!project.sandbox.export().unwrap().to_string().contains("rust-provider-only"));
    let report = project.run(&["doctor", "--strict"], 1);
    assert_contains(&report, &["lock         locked\n", "would run for some SDK versions"]);

    project.sandbox.succeed(&["config", "rm", KEY]).unwrap();
    assert_contains(&project.run(&["doctor"], 0), &["the state keeps the lock until you run `pulumi up`\n"]);

    // As after `pulumi state move`, or in a checkout from before the switch.
    project.sandbox.use_plugin("1.84.0", "/bin/false".as_ref()).unwrap();
    let report = project.run(&["doctor", "--strict"], 1);
    assert_contains(&report, &["unlocked; the state keeps", "its `up` would remove the lock from the state"]);
    assert!(!report.contains("fail on the lock"), "{report}");
    // A destroy outside the project has only the state's settings.
    fs::remove_file(project.sandbox.program().join("Pulumi.yaml")).unwrap();
    let report = project.run(&["doctor", "--stack", "organization/pinned/dev"], 0);
    assert_contains(&report, &["would run, and fail on the lock"]);
}

#[test]
fn doctor_needs_a_region_only_for_the_default_provider() {
    let mut project = Project::new();
    project.run(&["switch", "--as", "1.84.0", "--no-lock"], 0);
    project.sandbox.set_env("AWS_REGION", "");
    project.sandbox.set_env("AWS_DEFAULT_REGION", "");
    let east = || ("east", json!({"version": "1.84.0", "region": "us-east-1"}));
    assert_contains(&project.run(&["doctor"], 1), &["FAILED: no AWS region is set"]);

    project.import_providers("dev", &[east(), ("default_1_84_0", json!({"version": "1.84.0"}))]);
    assert_contains(&project.run(&["doctor"], 1), &["FAILED: no AWS region is set"]);

    project.import_providers("dev", &[east(), ("defaults", east().1)]);
    assert_contains(&project.run(&["doctor"], 0), &["every resource has an explicit provider"]);
    assert_contains(&project.run(&["doctor", "--strict"], 0), &["credentials  not checked"]);
}

#[test]
fn doctor_warns_if_only_the_classic_provider_has_the_profile_or_the_region() {
    let mut project = Project::new();
    let profiles =
        project.write_to_home("profiles", "[prod]\naws_access_key_id = 111122223333\naws_secret_access_key = b\n");
    project.sandbox.set_env("AWS_SHARED_CREDENTIALS_FILE", profiles.to_str().unwrap());
    project.sandbox.configure("aws:profile", "prod", false).unwrap();
    project.sandbox.configure("aws:region", "us-west-2", true).unwrap();
    let warned = |project: &Project| {
        let report = project.run(&["doctor"], 0);
        assert_eq!(report.contains("us-west-2"), report.contains("region       us-west-2"), "{report}");
        ["profile", "region"].map(|key| report.contains(&format!("the stack sets `aws:{key}`")))
    };
    assert_eq!(warned(&project), [true, true]);

    // The keys in the environment outrank this variable, but not the setting.
    project.sandbox.set_env("AWS_PROFILE", "prod");
    project.sandbox.set_env("AWS_REGION", "us-west-2");
    assert_eq!(warned(&project), [true, false]);
    project.sandbox.configure("aws-native:profile", "prod", false).unwrap();
    assert_eq!(warned(&project), [false, false]);
}
