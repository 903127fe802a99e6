//! Runs every program in `examples/` in the real engine. The demos' tests run `cloudformation`, `first-steps` and `package`,
//! and `bucket_object` runs `function-from-folder` and `static-site`. `make check-extras` runs `python-function` and
//! `typescript-function`. `java` has a Maven project, but no program.

use std::process::Command;

use serde_json::{Value as Json, json};
use tests::harness::binaries::{built, repository};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;
use tests::harness::service::published_sdk_python;

use crate::support::{assert_destroys, assert_settled, stack_outputs};

fn sandbox(example: &str, cloud: &Cloud) -> Sandbox {
    let source = repository().join("examples").join(example);
    Sandbox::of_text(&std::fs::read_to_string(source.join("Pulumi.yaml")).unwrap(), cloud.url()).unwrap()
}

fn run_yaml(example: &str) -> Json {
    let cloud = Cloud::realistic().unwrap();
    let sandbox = sandbox(example, &cloud);
    sandbox.succeed(&["up", "--yes"]).unwrap();
    assert_settled(&sandbox);
    let outputs = stack_outputs(&sandbox);
    assert_destroys(&sandbox, &cloud);
    outputs
}

/// Runs an Automation API program as `examples/README.md` describes, with the provider first on PATH.
fn run_inline(example: &str, files: &[&str], install: &str, start: &str) -> Json {
    let cloud = Cloud::realistic().unwrap();
    let sandbox = sandbox(example, &cloud);
    for file in files {
        std::fs::copy(repository().join("examples").join(example).join(file), sandbox.program().join(file)).unwrap();
    }
    let shell = |script: &str| {
        let output = Command::new("sh")
            .args(["-ec", &format!("PATH=$PLUGIN_FOLDER:$PATH; {script}")])
            .current_dir(sandbox.program())
            .env_remove("AWS_PROFILE")
            .envs(sandbox.command(&[]).unwrap().get_envs().filter_map(|(name, value)| Some((name, value?))))
            .env("PLUGIN_FOLDER", built("pulumi-resource-aws-native").unwrap().parent().unwrap())
            .env("PYTHON", published_sdk_python())
            .output()
            .unwrap();
        let printed = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert!(output.status.success(), "{script}: {printed}");
        printed
    };
    shell(install);
    shell(&format!("{start} preview"));
    shell(&format!("{start} up"));
    let outputs = stack_outputs(&sandbox);
    shell(&format!("{start} destroy"));
    assert_eq!(cloud.all_resources().unwrap(), []);
    outputs
}

#[test]
fn every_example_has_a_test() {
    let entries = std::fs::read_dir(repository().join("examples")).unwrap().map(Result::unwrap);
    let mut names: Vec<_> = entries.filter(|entry| entry.path().is_dir()).map(|entry| entry.file_name()).collect();
    names.sort();
    assert_eq!(
        names,
        [
            "ci",
            "cloudformation",
            "first-steps",
            "function-from-folder",
            "instance",
            "java",
            "network",
            "package",
            "python",
            "python-function",
            "renamed-queue",
            "serverless-api",
            "static-site",
            "typescript",
            "typescript-function",
            "ubx"
        ]
    );
}

#[test]
fn java_example_uses_the_library_that_the_sdk_is_compiled_against() {
    let version = |folder: &str| {
        let pom = std::fs::read_to_string(repository().join(folder).join("pom.xml")).unwrap();
        let (_, rest) = pom.split_once("<artifactId>pulumi</artifactId>").unwrap();
        rest.split_once("</version>").unwrap().0.trim().to_owned()
    };
    assert_eq!(version("examples/java"), version("tools/check-sdk/java"));
}

mod slow {
    use super::*;

    #[test]
    fn network_example_spreads_subnets_over_zones() {
        assert_eq!(run_yaml("network")["subnets"], json!(["10.20.0.0/24 in eu-west-1a", "10.20.1.0/24 in eu-west-1b"]));
    }

    #[test]
    fn instance_example_deploys_updates_and_destroys() {
        let cloud = Cloud::realistic().unwrap();
        let sandbox = sandbox("instance", &cloud);
        sandbox.succeed(&["up", "--yes"]).unwrap();
        let created = stack_outputs(&sandbox);
        assert_eq!(created["latestImage"], "al2023-ami-2023.9.20251208.0-kernel-6.1-arm64");
        sandbox.configure("instanceType", "t4g.micro", false).unwrap();
        sandbox.up().unwrap();
        let [(id, model)] = cloud.resources("AWS::EC2::Instance").unwrap().try_into().unwrap();
        assert_eq!((&json!(id), &model["InstanceType"]), (&created["instanceId"], &json!("t4g.micro")));
        assert!(model["ImageId"].as_str().unwrap().starts_with("ami-") && model["SubnetId"].is_string(), "{model}");
        assert_settled(&sandbox);
        assert_destroys(&sandbox, &cloud);
    }

    /// Other tests read the checkpoint, which is faster.
    #[test]
    fn harness_exports_what_the_cli_does() {
        let cloud = Cloud::realistic().unwrap();
        let sandbox = sandbox("network", &cloud).with_cli();
        sandbox.up().unwrap();
        let exported: Json = serde_json::from_str(&sandbox.succeed(&["stack", "export"]).unwrap().out).unwrap();
        assert_eq!(sandbox.export().unwrap(), exported);
    }

    #[test]
    fn serverless_api_example_builds_its_url() {
        assert!(run_yaml("serverless-api")["url"].as_str().unwrap().ends_with(".execute-api.eu-west-1.amazonaws.com"));
    }

    #[test]
    fn python_example_runs_on_the_published_sdk() {
        let outputs = run_inline("python", &["main.py"], "", r#""$PYTHON" main.py"#);
        assert_eq!(
            (&outputs["location"], &outputs["visibilityTimeout"]),
            (&json!("123456789012/eu-west-1"), &json!(60))
        );
        assert!(outputs["queueUrl"].as_str().unwrap().contains("/orders-"));
    }

    #[test]
    fn typescript_example_runs_on_the_published_sdk() {
        let files = ["main.ts", "package.json", "package-lock.json", "tsconfig.json"];
        let outputs =
            run_inline("typescript", &files, "npm ci --ignore-scripts --no-audit; npm run build", "npm start --");
        assert_eq!(outputs["blocks"], json!(["10.30.0.0/24", "10.30.1.0/24", "10.30.2.0/24"]));
    }
}
