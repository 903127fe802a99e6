//! The steps that the commands advise, and the stack and the binary that those steps reach.

use std::io::Write as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use super::*;

const SWITCH: [&str; 3] = ["switch", "--as", "1.84.0"];
const FOLDER: &str = "resource-aws-native-v1.84.0";
const OTHER_BUILD: &str = "another build";

impl Project {
    /// Runs `script` before each call that the provider's commands make to the CLI.
    fn wrap_cli(&self, script: &str) {
        let cli = self.sandbox.home().with_file_name("host").join("pulumi");
        let real = self.sandbox.command(&[]).unwrap().get_program().to_owned();
        fs::write(&cli, format!("#!/bin/sh\n{script}\nexec {real:?} \"$@\"\n")).unwrap();
        fs::set_permissions(&cli, fs::Permissions::from_mode(0o755)).unwrap();
    }

    /// Makes the plugin in `folder` another build, and checks that the command in the report replaces it.
    #[track_caller]
    pub(super) fn assert_replaces_other_build(&self, folder: &Path, doctor: &[&str]) {
        alter(folder);
        let report = self.run(doctor, 0);
        let command = report.split_once(OTHER_BUILD).and_then(|(_, rest)| rest.split('`').nth(1)).expect(&report);
        output(self.sandbox.process("sh".as_ref()).unwrap().args(["-c", command]), 0);
        assert!(!self.run(doctor, 0).contains(OTHER_BUILD));
    }
}

fn alter(folder: &Path) {
    fs::File::options().append(true).open(folder.join(PLUGIN)).unwrap().write_all(b"older").unwrap();
}

#[test]
fn every_advice_to_switch_names_the_command_that_locks() {
    let project = Project::new();
    for arguments in [&["install", "--as", "1.84.0"][..], &["install", "--project", "--as", "1.84.0"], &["doctor"]] {
        let printed = project.run(arguments, 0);
        assert!(printed.contains(" switch --as 1.84.0`") && !printed.contains("--project --as"), "{printed}");
    }
    assert_contains(&project.run(&SWITCH, 0), &["dev: locked"]);
}

#[test]
fn no_command_advises_removing_this_provider_from_the_project() {
    let project = Project::new();
    project.run(&SWITCH, 0);
    for command in ["install", "uninstall"] {
        let printed = project.run(&[command], 0);
        assert!(!printed.contains("warning"), "{printed}");
    }

    fs::write(project.sandbox.program().join(".pulumi").join(FOLDER).join(PLUGIN), "the Go plugin").unwrap();
    assert_contains(&project.run(&["install"], 0), &["remove it from the project file's `plugins`"]);

    let folder = built(PLUGIN).unwrap().with_file_name("");
    project.sandbox.write_program(&format!("{PROGRAM}packages: {{aws-native: {folder:?}}}\n")).unwrap();
    assert!(!project.run(&["install"], 0).contains("warning"));
}

#[test]
fn commands_keep_the_organization_of_the_selected_stack() {
    let project = Project::new();
    // As on Pulumi Cloud, if the stack is not in the user's default organization.
    project.wrap_cli("case \"$*\" in *--stack=dev) echo \"error: no stack named 'dev' found\" >&2; exit 1 ;; esac");
    assert_contains(&project.run(&SWITCH, 0), &["dev: locked", "pulumi up --stack organization/pinned/dev\n"]);

    project.sandbox.configure("aws-native:endpoints.sts", project.cloud.url(), false).unwrap();
    let report = project.run(&["doctor", "--strict"], 1);
    assert_eq!(report.matches("--stack organization/pinned/dev").count(), 2, "{report}");
}

#[test]
fn file_backend_without_projects_keeps_its_short_names() {
    let mut project = Project::new();
    // Pulumi 3.277 has removed that layout.
    if project.engine_version() >= (3, 277) {
        return;
    }
    let backend = tempfile::tempdir().unwrap();
    project.sandbox.set_env("PULUMI_BACKEND_URL", &format!("file://{}", backend.path().display()));
    project.sandbox.set_env("PULUMI_DIY_BACKEND_LEGACY_LAYOUT", "true");
    project.sandbox.set_env("PULUMI_DIY_BACKEND_IGNORE_DEPRECATION_ERROR", "true");
    output(&mut project.sandbox.command(&["stack", "init", "flat"]).unwrap(), 0);
    assert_contains(&project.run(&SWITCH, 0), &["  flat: locked", "pulumi up --stack flat\n"]);
}

#[test]
fn plain_install_supplies_a_package_of_a_switched_project() {
    let project = Project::new();
    project.run(&SWITCH, 0);
    project.run(&["install"], 0);
    let (plugin, schemas) = (format!("aws-native@{VERSION}"), repository().join("examples/package/schemas"));
    let add = ["package", "add", &plugin, "--", "--name", "acme", schemas.to_str().unwrap()];
    project.sandbox.succeed(&add).unwrap();

    // The steps of the manual's CI job, on a machine without plugins.
    fs::remove_dir_all(project.sandbox.home().join("plugins")).unwrap();
    fs::remove_dir_all(project.sandbox.program().join("sdks")).unwrap();
    project.run(&["install", "--project"], 0);
    project.run(&["install"], 0);
    project.sandbox.succeed(&["install", "--no-plugins"]).unwrap();
    assert!(project.sandbox.program().join("sdks/acme").is_dir());
}

#[test]
fn plain_install_also_switches_programs_that_request_no_version() {
    let project = Project::new();
    project.install_other_plugin("#!/bin/sh\nexit 1\n");
    let unversioned = "name: pinned\nruntime: yaml\nresources: {queue: {type: 'aws-native:sqs:Queue'}}\n";
    project.sandbox.write_program(unversioned).unwrap();
    assert!(!project.sandbox.run(&["preview"]).unwrap().ok);

    project.run(&["install"], 0);
    project.sandbox.succeed(&["preview"]).unwrap();
    project.sandbox.write_program(PROGRAM).unwrap();
    assert!(!project.sandbox.run(&["preview"]).unwrap().ok, "a request for 1.84.0 must keep its plugin");
}

#[test]
fn doctor_reports_another_build_with_the_step_that_replaces_it() {
    let project = Project::new();
    project.run(&["install", "--as", "1.84.0"], 0);
    project.assert_replaces_other_build(&project.sandbox.home().join("plugins").join(FOLDER), &["doctor"]);

    project.run(&SWITCH, 0);
    let copy = project.sandbox.program().join(".pulumi").join(FOLDER);
    project.assert_replaces_other_build(&copy, &["doctor", "--strict"]);

    alter(&copy);
    fs::rename(copy, project.sandbox.program().join("own")).unwrap();
    let block = "plugins: {providers: [{name: aws-native, path: own}]}\n";
    project.sandbox.write_program(&format!("{PROGRAM}{block}")).unwrap();
    assert_contains(&project.run(&SWITCH, 0), &[OTHER_BUILD, "copy this binary over that file"]);
}

#[test]
fn doctor_waits_for_a_slow_state_and_for_the_name() {
    let project = Project::new();
    project.run(&SWITCH, 0);
    project.wrap_cli("if [ $1 = stack ]; then sleep 11; fi");
    let expected = ["stack        organization/pinned/dev", "lock         locked\n", "none needs a step"];
    assert_contains(&project.run(&["doctor"], 0), &expected);
}
