//! The trial, the switch of a project, and the check of the versions in a state.

use std::collections::BTreeMap;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::path::Path;

use serde_json::json;

use super::*;

const INSTALL: [&str; 4] = ["install", "--project", "--as", "1.84.0"];
const FOLDER: &str = ".pulumi/resource-aws-native-v1.84.0";

fn page(path: &str) -> String {
    fs::read_to_string(repository().join(path)).unwrap()
}

fn printed_entry(printed: &str) -> &str {
    printed.split("\n\n").nth(1).unwrap()
}

/// A program of log groups, each given by its logical name and its properties.
fn log_groups(version: &str, groups: &[(&str, &str)]) -> String {
    let resources = groups.iter().map(|(name, properties)| {
        format!("  {name}: {{type: 'aws-native:logs:LogGroup', properties: {{{properties}}}, options: {{version: {version}}}}}")
    });
    format!("name: pinned\nruntime: yaml\nresources:\n{}\n", Vec::from_iter(resources).join("\n"))
}

/// The contents of the files below a folder, and the targets of its links.
fn contents(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut files = BTreeMap::new();
    for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if let Ok(target) = fs::read_link(&path) {
            files.insert(path, target.into_os_string().into_encoded_bytes());
        } else if path.is_dir() {
            files.extend(contents(&path));
        } else {
            files.insert(path.clone(), fs::read(path).unwrap());
        }
    }
    files
}

#[test]
fn trial_only_reads_and_shows_which_provider_ran() {
    const PROOF: &str = "using pulumi-resource-aws-native from $PATH";
    let manual = page("docs/user/migration.md");
    let block = manual.split("```sh\n").nth(1).unwrap().split("```").next().unwrap();
    assert_contains(&page("README.md"), &[block, PROOF]);
    assert_contains(&manual, &[PROOF]);
    let [usual, trial] = Vec::from_iter(block.lines())[..] else { panic!("expected two commands:\n{block}") };

    // The copy in the cache stands in for the Go provider.
    let Project { sandbox, cloud } = Project::new();
    sandbox.use_plugin("1.84.0", &built(PLUGIN).unwrap()).unwrap();
    let deployed = [("updated", ""), ("replaced", "logGroupName: a"), ("deleted", "")];
    sandbox.write_program(&log_groups("1.84.0", &deployed)).unwrap();
    sandbox.up().unwrap();
    let edited = [("updated", "retentionInDays: 7"), ("replaced", "logGroupName: b"), ("created", "logGroupName: c")];
    sandbox.write_program(&log_groups("1.84.0", &edited)).unwrap();
    crate::support::run_with_consents(&sandbox, &["preview"]);

    let folder = sandbox.home().with_file_name("rust provider");
    fs::create_dir(&folder).unwrap();
    symlink(built(PLUGIN).unwrap(), folder.join(PLUGIN)).unwrap();
    let shell = |command: &str, folder: &Path| {
        output(sandbox.process(Path::new("sh")).unwrap().args(["-c", command]).env("RUST_PROVIDER", folder), 0)
    };
    let stored = || {
        [sandbox.home().join("plugins"), sandbox.home().with_file_name("backend"), sandbox.program()]
            .map(|it| contents(&it))
    };
    let before = stored();
    assert!(!shell(usual, &folder).contains(PROOF));
    cloud.clear_log().unwrap();

    assert_contains(&shell(trial, &folder), &[PROOF, "1 to create", "1 to update", "1 to replace", "1 to delete"]);
    assert_eq!(Vec::from_iter(cloud.requests().unwrap().into_iter().map(|call| call.operation)), ["GetResource"; 3]);
    assert!(stored() == before);
    assert!(!shell(trial, Path::new("../rust provider")).contains(PROOF));
}

#[test]
fn switched_project_outlasts_an_sdk_upgrade_and_fails_without_its_copy() {
    let project = Project::new();
    let sandbox = &project.sandbox;
    let other = project.install_other_plugin("#!/bin/sh\ntouch \"$0.ran\"\n");
    let printed = project.run(&["install", "--project", "--as", "1.74.1"], 0);
    assert_contains(&project.run(&["doctor"], 0), &["the project is not switched", "switch --as 1.74.1`"]);

    let write = |version: &str, groups: &[(&str, &str)]| {
        sandbox.write_program(&(log_groups(version, groups) + printed_entry(&printed))).unwrap();
    };
    write("1.74.1", &[("orders", "logGroupName: a")]);
    sandbox.configure("aws-native:protectData", "true", false).unwrap();
    sandbox.up().unwrap();

    for upgraded in [("orders", "logGroupName: b"), ("sales", "")] {
        write("1.84.0", &[upgraded]);
        assert_contains(&sandbox.up().unwrap_err().to_string(), &["protectData"]);
        assert!(project.cloud.resources("AWS::Logs::LogGroup").unwrap().iter().any(|(id, _)| id == "a"));
    }

    fs::remove_dir_all(sandbox.program().join(".pulumi")).unwrap();
    assert_contains(&sandbox.up().unwrap_err().to_string(), &[".pulumi/resource-aws-native-v1.74.1"]);
    assert_contains(&project.run(&["doctor"], 1), &["install --project`"]);
    for arguments in [&INSTALL[..], &INSTALL[..2]] {
        assert_contains(&project.run(arguments, 0), &["v1.74.1", "serves every SDK version"]);
    }
    assert_contains(&project.run(&["doctor"], 0), &["any version: this provider", "no version that another provider"]);
    assert!(!other.with_extension("ran").exists());
}

#[test]
fn copy_ignores_itself_and_changes_no_file_of_the_user() {
    let project = Project::new();
    let root = project.sandbox.program();
    let git = |arguments: &[&str]| output(Command::new("git").current_dir(&root).args(arguments), 0);
    // A file backend in the project keeps its state beside the copy.
    fs::create_dir(root.join(".pulumi")).unwrap();
    fs::write(root.join(".pulumi/meta.yaml"), "version: 1\n").unwrap();
    git(&["init", "--quiet"]);
    let untracked = || git(&["ls-files", "--others", "--exclude-per-directory=.gitignore"]);
    let before = untracked();
    let schema = project.write_to_home("schemas/aws-native-1.80.0.json", "{}");

    fs::create_dir(root.join("src")).unwrap();
    let mut install = project.sandbox.process(&built(PLUGIN).unwrap()).unwrap();
    let printed = output(install.args(INSTALL).current_dir(root.join("src")), 0);
    // The guide has the version of the SDK for Node.js.
    let entry = printed_entry(&printed).replace("1.84.0", "1.79.0");
    assert_contains(&page("docs/user/migration.md"), &[&format!("```yaml\n{entry}\n```")]);
    assert_eq!(untracked(), before);
    assert_eq!(fs::read_to_string(root.join("Pulumi.yaml")).unwrap(), PROGRAM);
    assert!(!schema.exists() && !project.sandbox.home().join("plugins").exists());

    let copy = root.join(FOLDER).join(PLUGIN);
    fs::write(&copy, "an earlier release").unwrap();
    project.run(&INSTALL, 0);
    assert_contains(&output(Command::new(copy).arg("--version"), 0), &[VERSION]);
}

#[test]
fn install_names_the_edit_that_the_project_file_needs() {
    let project = Project::new();
    assert_contains(&project.run(&INSTALL[..2], 1), &["add `--as VERSION`"]);
    assert_contains(&project.run(&[&INSTALL[..], &["--as", "1.80.0"]].concat(), 1), &["`--as` once"]);
    for (entry, expected) in [
        (format!("name: aws-native, path: ./{FOLDER}/"), "serves every SDK version"),
        (format!("name: aws-native, path: {FOLDER}, version: 1.84.0"), "Replace the aws-native entry"),
        (format!("name: aws-native, path: ../{FOLDER}"), "Replace the aws-native entry"),
        (format!("name: aws-native, path: .pulumi/resource-aws-native-v{VERSION}"), "Replace the aws-native entry"),
        ("name: other, path: absent".to_owned(), "Merge this into `plugins`"),
    ] {
        project.sandbox.write_program(&format!("{PROGRAM}plugins: {{providers: [{{{entry}}}]}}\n")).unwrap();
        assert_contains(&project.run(&INSTALL, 0), &[FOLDER, expected]);
    }

    fs::remove_file(project.sandbox.program().join("Pulumi.yaml")).unwrap();
    assert_contains(&project.run(&INSTALL, 1), &["found no Pulumi.yaml"]);
    let file = project.sandbox.program().join("Pulumi.json");
    fs::write(&file, r#"{"name": "pinned"}"#).unwrap();
    fs::write(&file, format!("{{{}}}", printed_entry(&project.run(&INSTALL, 0)))).unwrap();
    assert_contains(&project.run(&INSTALL, 0), &["serves every SDK version"]);
}

#[test]
fn install_warns_about_an_sdk_that_is_newer_than_the_provider() {
    let project = Project::new();
    let printed = project.run(&INSTALL, 0);
    assert!(!printed.contains("warning"), "{printed}");

    project.sandbox.write_program(&format!("{PROGRAM}{}", printed_entry(&printed))).unwrap();
    let upgraded = project.run(&["install", "--project", "--as", "1.999.0"], 0);
    assert_contains(&upgraded, &[FOLDER, "warning: 1.999.0 is newer than this provider"]);
}

#[test]
fn doctor_warns_about_each_version_of_the_state_that_another_provider_serves() {
    let project = Project::new();
    project.install_other_plugin("the Go plugin");
    for (version, is_published) in [("1.80.0", true), (VERSION, false)] {
        assert_eq!(project.run(&["install", "--as", version], 0).contains("An SDK upgrade ends"), is_published);
    }
    let package = json!({"name": "aws-native", "version": "1.70.0", "parameterization": ""});
    let providers = [
        ("aws-native", json!({"version": "1.84.0"})),
        ("aws-native", json!({"version": "1.84.0", "region": "us-east-1"})),
        ("aws-native", json!({"version": "1.74.1"})),
        ("acme", json!({"version": "1.0.0", "__internal": package})),
        ("aws-native", json!({"version": "1.80.0"})),
        ("aws-native", json!({"version": "1.85.1001"})),
        ("aws-native", json!({})),
        ("aws", json!({"version": "7.0.0"})),
    ];
    let resources = Vec::from_iter(providers.iter().enumerate().map(|(index, (package, inputs))| {
        let token = format!("pulumi:providers:{package}");
        let urn = format!("urn:pulumi:dev::pinned::{token}::p{index}");
        json!({"urn": urn, "custom": true, "id": "id", "type": token, "inputs": inputs})
    }));
    let state = json!({"version": 3, "deployment": {"resources": resources}});
    let state = project.write_to_home("state.json", &state.to_string());
    project.sandbox.succeed(&["stack", "import", "--file", state.to_str().unwrap()]).unwrap();
    project.sandbox.succeed(&["stack", "init", "empty"]).unwrap();

    let report = project.run(&["doctor", "--stack", "dev"], 0);
    let versions = report.split("state requests ").skip(1).map(|rest| rest.split(',').next().unwrap());
    assert_eq!(Vec::from_iter(versions), ["1.70.0", "1.74.1", "1.84.0"], "{report}");
    assert_contains(&report, &["1.74.1, so the Go provider", "1.84.0, so the Go provider", "switch --as 1.84.0"]);
    assert_eq!(report.matches("warning      the stack is not switched: ").count(), 3, "{report}");
    assert_contains(&report, &["still manages it and ignores `protectData`"]);
    assert!(!report.lines().any(|line| line.starts_with("warning") && line.contains("delete")), "{report}");
    assert_contains(&project.run(&["doctor"], 0), &["no version that another provider"]);
}

#[test]
fn doctor_goes_on_without_the_state() {
    let mut project = Project::new();
    let cli = project.sandbox.home().with_file_name("host").join("pulumi");
    let skipped = ["state        not checked", "resources    not checked, because the state was not read"];
    for (export, cause) in
        [("echo 'error: log in' >&2; exit 1", "failed: log in"), ("echo '{\"deploy'; exit", "unexpected output")]
    {
        fs::write(&cli, format!("#!/bin/sh\nif [ $1 = stack ]; then {export}; fi\necho '{{}}'\n")).unwrap();
        fs::set_permissions(&cli, fs::Permissions::from_mode(0o755)).unwrap();
        assert_contains(&project.run(&["doctor"], 0), &[&skipped[..], &[cause, "is reachable"]].concat());
    }

    // Only the state shows whether every resource has an explicit provider.
    project.sandbox.set_env("AWS_REGION", "");
    project.sandbox.set_env("AWS_DEFAULT_REGION", "");
    assert_contains(&project.run(&["doctor"], 0), &["region       not set", "account      not checked"]);
    assert_contains(&project.run(&["doctor", "--strict"], 1), &["a check was skipped"]);
}

#[test]
fn sdk_before_the_current_names_warns_once_per_run() {
    for (version, count) in [("0.57.0", 1), ("0.71.0", 1), ("0.72.0", 0)] {
        let project = Project::new();
        project.sandbox.use_plugin(version, &built(PLUGIN).unwrap()).unwrap();
        let explicit = format!(
            "  other: {{type: 'pulumi:providers:aws-native', options: {{version: {version}}}}}
  away: {{type: 'aws-native:sqs:Queue', options: {{provider: '${{other}}', version: {version}}}}}\n"
        );
        project.sandbox.write_program(&(log_groups(version, &[("home", "")]) + &explicit)).unwrap();
        for command in ["up", "refresh"] {
            let printed =
                output(&mut project.sandbox.command(&[command, "--yes", "--skip-preview", "--diff"]).unwrap(), 0);
            assert_eq!(printed.matches("is too old for this provider").count(), count, "{printed}");
        }
    }
}

#[test]
fn package_with_a_low_version_is_not_an_old_sdk() {
    let cloud = Cloud::with_schemas(&repository().join("examples/package/schemas")).unwrap();
    let sandbox = Sandbox::of_folder(&repository().join("examples/package"), cloud.url()).unwrap();
    let plugin = format!("aws-native@{VERSION}");
    sandbox.succeed(&["package", "add", &plugin, "--", "--name", "acme", "--version", "0.1.0", "schemas"]).unwrap();
    let printed = sandbox.up().unwrap().all();
    assert!(!printed.contains("acronyms"), "{printed}");
    assert_contains(&sandbox.export().unwrap().to_string(), &[r#""version":"0.1.0""#]);
}
