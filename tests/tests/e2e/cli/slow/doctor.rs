//! The reports of `doctor` on mistakes in the setup.

use super::*;

#[test]
fn plugin_below_another_home_is_not_a_switch() {
    let project = Project::new();
    let home = tempfile::tempdir().unwrap();
    let cache = home.path().join(".pulumi");
    let run = |arguments: &[&str], pulumi_home: Option<&PathBuf>| {
        let mut command = project.sandbox.process(&built(PLUGIN).unwrap()).unwrap();
        // No CLI is on this PATH, because it would write to the real home.
        command.args(arguments).current_dir(&home).env("HOME", home.path()).env("PATH", home.path());
        output(command.env_remove("PULUMI_HOME").envs(pulumi_home.map(|path| ("PULUMI_HOME", path))), 0)
    };
    let (install, switched) = (["install", "--as", "1.2.345"], "1.2.345: this provider");
    let advice = format!("export PULUMI_HOME='{}'", cache.display());

    let printed = run(&install, None);
    assert!(printed.contains(&advice) && printed.matches("warning:").count() == 1, "{printed}");
    assert_contains(&printed, &["uninstall`.\n"]);
    let report = run(&["doctor"], None);
    assert!(report.contains(&advice) && !report.contains(switched), "{report}");

    let report = run(&["doctor"], Some(&cache));
    assert!(report.contains(switched) && !report.contains("PULUMI_HOME"), "{report}");
    assert!(!run(&install, Some(&cache)).contains("warning:"));
    assert_contains(&run(&["uninstall"], None), &["Removed aws-native 1.2.345", &advice]);
}

#[test]
fn role_or_endpoint_without_the_path_flag_fails_until_the_printed_commands_have_run() {
    const ROLE: &str = "arn:aws:iam::222222222222:role/deploy";
    let project = Project::new();
    project.sandbox.configure("aws-native:defaultTags.tags.team", "core", false).unwrap();
    assert_contains(&project.run(&["doctor"], 0), &["warning", "defaultTags.tags.team"]);

    for (key, value, is_secret) in
        [("endpoints.sts", project.cloud.url(), false), ("assumeRoles[0].roleArn", ROLE, true)]
    {
        project.sandbox.configure(&format!("aws-native:{key}"), value, is_secret).unwrap();
        let report = project.run(&["doctor"], 1);
        assert_contains(&report, &[&format!("FAILED: aws-native:{key} is ignored")]);
        assert!(!report.contains(value) && !report.contains("123456789012"), "{report}");
        assert_eq!(report.contains("--secret"), is_secret, "{report}");
        assert_eq!(report.contains("another account"), value == ROLE, "{report}");

        for command in report.lines().map(str::trim).filter(|line| line.starts_with("pulumi ")) {
            let mut shell = project.sandbox.process("sh".as_ref()).unwrap();
            output(shell.args(["-c", &command.replace("<VALUE>", value)]), 0);
        }
    }
    assert_contains(&project.run(&["doctor"], 0), &["account      222222222222"]);
}

#[test]
fn invalid_project_file_shows_the_cause() {
    let project = Project::new();
    project.sandbox.write_program(&format!("{PROGRAM}plugins:\nproviders:\n- name: aws-native\n  path: .\n")).unwrap();

    let report = project.run(&["doctor"], 1);
    assert_eq!(report.matches("#/plugins: expected object").count(), 2, "{report}");
}

#[test]
fn stack_is_checked_without_a_project_file() {
    let project = Project::new();
    fs::remove_file(project.sandbox.program().join("Pulumi.yaml")).unwrap();

    let report = project.run(&["doctor", "--stack", "organization/pinned/dev"], 0);
    assert_contains(&report, &["no version that another provider", "environment only", "is reachable"]);
    let report = project.run(&["doctor", "--stack", "organization/pinned/missing"], 1);
    assert_contains(&report, &["state        FAILED", "is reachable"]);
}

#[test]
fn unreadable_stack_or_project_is_the_only_failure() {
    let project = Project::new();
    project.sandbox.configure("aws-native:region", "us-west-2", true).unwrap();
    let empty = tempfile::tempdir().unwrap();
    let check = |arguments: &[&str], variable: Option<(&str, &str)>, label: &str| {
        let mut command = project.sandbox.process(&built(PLUGIN).unwrap()).unwrap();
        // The first case has another region in the environment, and the others have none.
        if arguments.len() < 3 {
            command.env_remove("AWS_REGION").env_remove("AWS_DEFAULT_REGION");
        }
        let report = output(command.args(arguments).envs(variable), 1);
        assert_eq!(report.matches("FAILED").count(), 1, "{report}");
        assert_contains(
            &report,
            &[&format!("{label:<12} FAILED"), "region       not checked", "endpoint     not checked"],
        );
        assert_contains(&report, &["resources    not checked"]);
    };

    check(&["doctor", "--stack", "mistyped"], None, "stack");
    check(&["doctor"], Some(("PULUMI_BACKEND_URL", &format!("file://{}", empty.path().display()))), "stack");
    check(&["doctor"], Some(("PATH", empty.path().to_str().unwrap())), "stack");
    project.sandbox.succeed(&["stack", "unselect"]).unwrap();
    check(&["doctor"], None, "stack");
    project.sandbox.write_program("name: [").unwrap();
    check(&["doctor", "--stack=dev"], None, "project");
    assert_eq!(project.cloud.requests().unwrap().len(), 0);
}

#[test]
fn missing_credentials_are_the_only_failure() {
    let mut project = Project::new();
    project.sandbox.set_env("AWS_ACCESS_KEY_ID", "");
    project.sandbox.set_env("AWS_SECRET_ACCESS_KEY", "");
    let report = project.run(&["doctor"], 1);
    assert_eq!(report.matches("FAILED").count(), 1, "{report}");
    assert_contains(&report, &["endpoint     not checked"]);
}
