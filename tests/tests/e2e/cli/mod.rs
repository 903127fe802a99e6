//! The commands of the provider binary, and the release archives.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde_json::Value as Json;
use tests::harness::binaries::{built, repository};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

#[cfg(unix)]
mod ci;
#[cfg(unix)]
mod engines;
#[cfg(unix)]
mod newer;

const PLUGIN: &str = "pulumi-resource-aws-native";
const VERSION: &str = env!("CARGO_PKG_VERSION");
const PROGRAM: &str = "name: pinned
runtime: yaml
resources:
  queue: {type: 'aws-native:sqs:Queue', options: {version: 1.84.0}}
outputs:
  account:
    fn::invoke: {function: 'aws-native:index:getAccountId', options: {version: 1.84.0}, return: accountId}
";

/// A project that requests version 1.84.0, with an empty plugin cache.
struct Project {
    sandbox: Sandbox,
    cloud: Cloud,
}

impl Project {
    fn new() -> Self {
        Self::of(PROGRAM)
    }

    fn of(program: &str) -> Self {
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_text(program, cloud.url()).unwrap().with_cli();
        fs::remove_dir_all(sandbox.home().join("plugins")).unwrap();
        Self { sandbox, cloud }
    }

    #[track_caller]
    fn run(&self, arguments: &[&str], exit_code: i32) -> String {
        let pulumi = self.sandbox.command(&[]).unwrap();
        let variables = pulumi.get_envs().filter_map(|(name, value)| Some((name, value?)));
        output(provider(arguments).env_clear().envs(variables).current_dir(self.sandbox.program()), exit_code)
    }

    fn write_to_home(&self, path: &str, contents: &str) -> PathBuf {
        let path = self.sandbox.home().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, contents).unwrap();
        path
    }

    fn install_other_plugin(&self, contents: &str) -> PathBuf {
        let binary = self.write_to_home(&format!("plugins/resource-aws-native-v1.84.0/{PLUGIN}"), contents);
        #[cfg(unix)]
        fs::set_permissions(&binary, std::os::unix::fs::PermissionsExt::from_mode(0o755)).unwrap();
        binary
    }

    /// The major and the minor version of the Pulumi CLI.
    #[cfg(unix)]
    fn engine_version(&self) -> (u32, u32) {
        let printed = output(&mut self.sandbox.command(&["version"]).unwrap(), 0);
        let mut parts = printed.trim_start_matches('v').split('.').map(|part| part.parse().unwrap());
        (parts.next().unwrap(), parts.next().unwrap())
    }

    fn assert_deploys(&self) {
        self.sandbox.up().unwrap();
        assert_eq!(crate::support::stack_outputs(&self.sandbox)["account"], "123456789012");
        assert_eq!(self.cloud.resources("AWS::SQS::Queue").unwrap().len(), 1);
    }
}

fn provider(arguments: &[&str]) -> Command {
    let mut command = Command::new(built(PLUGIN).unwrap());
    command.args(arguments);
    command
}

#[track_caller]
fn output(command: &mut Command, exit_code: i32) -> String {
    let output = command.output().unwrap();
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(exit_code), "{printed}");
    printed
}

#[track_caller]
fn assert_contains(printed: &str, expected: &[&str]) {
    for expected in expected {
        assert!(printed.contains(expected), "expected {expected:?} in:\n{printed}");
    }
}

#[test]
fn version_and_help_identify_the_binary() {
    let lock: Json = serde_json::from_slice(&fs::read(repository().join("cf-schemas/lock.json")).unwrap()).unwrap();
    let pin = format!("cfn-lint {}", lock["version"].as_str().unwrap());
    assert_contains(&output(&mut provider(&["--version"]), 0), &[VERSION, "commit ", &pin]);
    let help = output(&mut provider(&["--help"]), 0);
    assert_contains(&help, &["Pulumi provider for AWS", "install --as", "check-plan"]);
    assert!(!help.contains("-logtostderr") && !help.contains("--lumi"), "{help}");
    assert_contains(&output(&mut provider(&["docter"]), 2), &["'doctor'"]);
}

#[test]
fn version_is_outside_the_range_of_the_go_provider() {
    assert!(env!("CARGO_PKG_VERSION_PATCH").parse::<u32>().unwrap() >= 1000);
}

#[test]
fn schema_prints_the_package_or_one_entry() {
    let schema = |arguments: &[&str]| serde_json::from_str::<Json>(&output(&mut provider(arguments), 0)).unwrap();
    let package = schema(&["schema"]);
    assert_eq!(package["version"], VERSION);
    for name in ["aws-native:sqs:Queue", "sqs:Queue", "AWS::SQS::Queue"] {
        assert_eq!(schema(&["schema", name]), package["resources"]["aws-native:sqs:Queue"]);
    }
    assert_eq!(schema(&["schema", "sqs:getQueue"]), package["functions"]["aws-native:sqs:getQueue"]);
    assert_contains(&output(&mut provider(&["schema", "AWS::S3::Buckt"]), 1), &["did you mean `aws-native:s3:Bucket`"]);
}

#[test]
fn explain_shows_what_an_extension_resource_needs() {
    let explain = |arguments: &[&str]| output(provider(&["explain"]).args(arguments), 0);
    let page = explain(&["AWS::Chime::AppInstance", "--nested"]);
    assert_contains(&page, &["\n  name: string (required), in CloudFormation: Name\n", "SDK 1.84.0 lacks this type"]);
    assert_contains(&page, &["\n  metadata: string, in CloudFormation: Metadata\n", "in CloudFormation: Key\n"]);

    let page = explain(&["AWS::SQS::Queue"]);
    assert_contains(&page, &["\n  queueName: string, in CloudFormation: QueueName\n"]);
    assert!(!page.contains("lacks this type"), "{page}");
    // The provider generates the name, so a program with an SDK need not give it.
    assert_contains(&explain(&["chime:AppInstance"]), &["\n  name: string\n"]);
}

#[test]
fn schema_names_the_equivalents_of_a_missing_type() {
    for name in ["aws-native:iam:Policy", "iam:Policy", "AWS::IAM::Policy"] {
        assert_contains(&output(&mut provider(&["schema", name]), 1), &["use aws-native:iam:RolePolicy or"]);
    }
}

mod slow {
    #[cfg(unix)]
    mod advice;
    #[cfg(unix)]
    mod check_plan;
    #[cfg(unix)]
    mod doctor;
    #[cfg(unix)]
    mod earlier_versions;
    #[cfg(unix)]
    mod findings;
    #[cfg(unix)]
    mod lookup;
    #[cfg(unix)]
    mod old_resources;
    #[cfg(unix)]
    mod sst;
    #[cfg(unix)]
    mod switch;
    #[cfg(unix)]
    mod switch_command;

    use super::*;

    #[test]
    fn install_switches_a_project_and_uninstall_restores_the_go_plugin() {
        let project = Project::new();
        let binary = project.install_other_plugin("the Go plugin");
        let cached_schema = project.write_to_home("schemas/aws-native-1.84.0.json", "{}");
        assert_contains(&project.run(&["doctor"], 0), &["1.84.0: another provider, from the plugin cache"]);

        // A second installation must not back up this provider over the Go plugin.
        for version in ["1.84.0", "v1.84.0"] {
            assert_contains(&project.run(&["install", "--as", version], 0), &["Kept the previous plugin"]);
        }
        assert!(!cached_schema.exists());
        project.run(&["install"], 0);
        assert_contains(&project.run(&["doctor"], 0), &["1.84.0: this provider", &format!("{VERSION}: this provider")]);
        project.assert_deploys();

        assert_contains(&project.run(&["uninstall"], 0), &["Restored", &format!("Removed aws-native {VERSION}")]);
        assert_contains(&project.run(&["uninstall", "--as", "1.84.0"], 1), &["not this provider"]);
        assert_eq!(fs::read_to_string(binary).unwrap(), "the Go plugin");
        assert!(!cached_schema.exists());
    }

    #[test]
    fn install_rejects_bad_versions_and_never_overwrites_a_backup() {
        let project = Project::new();
        for version in ["1.84", "latest", "../../x"] {
            assert_contains(&project.run(&["install", "--as", version], 2), &["expected a full version"]);
        }
        project.install_other_plugin("first");
        project.run(&["install", "--as", "1.84.0"], 0);
        let binary = project.install_other_plugin("second");
        assert_contains(&project.run(&["install", "--as", "1.84.0"], 1), &["already holds a different plugin"]);
        assert_eq!(fs::read_to_string(binary.with_extension("original")).unwrap(), "first");
        assert_eq!(fs::read_to_string(binary).unwrap(), "second");
    }

    #[test]
    fn install_replaces_an_interrupted_download() {
        let project = Project::new();
        let binary = project.install_other_plugin("truncated");
        let marker = project.write_to_home("plugins/resource-aws-native-v1.84.0.partial", "");
        project.run(&["install", "--as", "1.84.0"], 0);
        assert!(!marker.exists());
        project.run(&["uninstall"], 0);
        assert!(!binary.exists());
    }

    #[test]
    fn project_plugin_serves_resources_and_functions_of_any_version() {
        let project = Project::new();
        project.install_other_plugin("the Go plugin");
        let directory = built(PLUGIN).unwrap().with_file_name("");
        let program = format!("\u{feff}{PROGRAM}plugins:\n  providers: [{{name: aws-native, path: {directory:?}}}]\n");
        project.sandbox.write_program(&program.replace('\n', "\r\n")).unwrap();
        let report = project.run(&["doctor"], 0);
        assert_contains(&report, &["any version: this provider, from the project file"]);
        assert!(!report.contains("plugin cache"), "{report}");
        output(Command::new(built("pulumi-language-yaml").unwrap()).arg("check").arg(project.sandbox.program()), 0);
        project.assert_deploys();
    }

    #[test]
    fn uninstall_warns_of_a_plugin_on_path() {
        let mut project = Project::new();
        project.sandbox.set_env("PATH", built(PLUGIN).unwrap().parent().unwrap().to_str().unwrap());
        project.sandbox.set_env("PULUMI_IGNORE_AMBIENT_PLUGINS", "false");
        assert_contains(&project.run(&["uninstall"], 0), &["because it is on PATH"]);
    }

    #[test]
    fn doctor_applies_stack_settings_and_prints_no_secret() {
        let project = Project::new();
        let endpoint = format!("{}/ is reachable", project.cloud.url());
        assert_contains(&project.run(&["doctor"], 0), &["eu-west-1", "access keys from the environment", &endpoint]);

        project.sandbox.configure("aws-native:region", "us-west-2", false).unwrap();
        project.sandbox.configure("aws-native:accessKey", "hidden-access-key", true).unwrap();
        project.sandbox.configure("aws-native:secretKey", "hidden-secret-key", true).unwrap();
        let mistyped = serde_json::json!({"secretsmanger": project.cloud.url()});
        project.sandbox.configure("aws-native:endpoints", &mistyped.to_string(), false).unwrap();
        let report = project.run(&["doctor", "--stack", "dev"], 0);
        assert_contains(&report, &["warning", "secretsmanger", "secretsmanager"]);
        assert_contains(&report, &["us-west-2", "access keys from the provider configuration", "123456789012"]);
        assert!(!report.contains("hidden"), "{report}");

        for key in ["protectData", "roleArn"] {
            project.sandbox.configure(&format!("aws-native:{key}"), "hidden-value", true).unwrap();
            let report = project.run(&["doctor"], 1);
            assert!(report.contains(key) && !report.contains("hidden"), "{report}");
        }
    }

    #[test]
    fn doctor_fails_on_a_missing_stack_or_an_unreachable_endpoint() {
        let mut project = Project::new();
        assert_contains(
            &project.run(&["doctor", "--stack", "missing"], 1),
            &["stack        FAILED", "region       not checked"],
        );

        let closed = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
        project.sandbox.set_env("AWS_ENDPOINT_URL_CLOUDCONTROL", &format!("http://user:hidden@{closed}"));
        let report = project.run(&["doctor"], 1);
        assert_contains(&report, &["endpoint     FAILED", &closed.to_string()]);
        assert!(!report.contains("hidden"), "{report}");
    }

    #[test]
    fn region_of_an_unnamed_default_profile_warns() {
        const WARNING: &str =
            "the region us-east-1 comes from the AWS profile `default`, because aws-native has no region";
        let mut project = Project::new();
        let profiles = project.write_to_home("profiles", "[default]\nregion = us-east-1\n");
        let sandbox = &mut project.sandbox;
        sandbox.use_plugin("1.84.0", &built(PLUGIN).unwrap()).unwrap();
        sandbox.set_env("AWS_CONFIG_FILE", profiles.to_str().unwrap());
        sandbox.set_env("AWS_REGION", "");
        sandbox.set_env("AWS_DEFAULT_REGION", "");
        let warnings = |command: &str, variable: Option<(&str, &str)>| {
            let mut command = sandbox.command(&[command, "--yes", "--skip-preview", "--diff"]).unwrap();
            output(command.envs(variable), 0).matches(WARNING).count()
        };

        assert_eq!(warnings("up", None), 1);
        assert_eq!(warnings("refresh", None), 0);
        assert_eq!(warnings("up", Some(("AWS_PROFILE", "default"))), 0);
        assert_eq!(warnings("up", Some(("AWS_REGION", "us-east-1"))), 0);
        sandbox.configure("aws-native:region", "us-east-1", false).unwrap();
        assert_eq!(warnings("up", None), 0);

        let explicit = "resources:\n  other: {type: 'pulumi:providers:aws-native', options: {version: 1.84.0}}\n";
        sandbox.edit("resources:\n", explicit).unwrap();
        assert_eq!(warnings("up", None), 1);
    }

    #[test]
    fn release_archives_deploy_the_published_sdk_and_serve_a_download_url() {
        let dist = tempfile::tempdir().unwrap();
        let script = |name: &str| Command::new(repository().join("scripts").join(name));
        // Compressing the development binaries would take a third of this test's time.
        let mut pack = script("dist.py");
        pack.arg("--level=0").arg(built(PLUGIN).unwrap().parent().unwrap()).arg(dist.path());
        // Development binaries are linked as those of a build with RUSTFLAGS are.
        if cfg!(target_os = "linux") {
            assert_contains(&output(&mut pack, 1), &["is linked dynamically", "unset RUSTFLAGS"]);
            assert_eq!(fs::read_dir(&dist).unwrap().count(), 0);
        }
        output(pack.arg("--allow-dynamic"), 0);
        let mut check = script("check-install.sh");
        check.arg("archive").arg(dist.path()).env("SDK_PYTHON", tests::harness::service::published_sdk_python());
        assert_contains(&output(&mut check, 0), &["check-install: passed"]);
    }
}
