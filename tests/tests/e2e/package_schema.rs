//! The Pulumi CLI validates the package schema and type-checks programs against it.

use std::process::Command;

use serde_json::Value;
use tests::harness::binaries::{built, repository, tools};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::{Sandbox, shared_environment};

#[test]
fn the_cli_binds_every_resource_type_and_function() {
    let folder = tempfile::tempdir().unwrap();
    let schema = folder.path().join("schema.json");
    let export = Command::new(built("pulumi-gen-aws-native").unwrap()).args(["export", "schema"]).output().unwrap();
    assert!(export.status.success(), "{}", String::from_utf8_lossy(&export.stderr));
    std::fs::write(&schema, &export.stdout).unwrap();
    let check = Command::new(tools().unwrap().join("pulumi"))
        .args(["schema", "check", "--allow-dangling-references"])
        .arg(&schema)
        .env("PULUMI_HOME", folder.path())
        .envs(shared_environment())
        .output()
        .unwrap();
    assert!(check.status.success(), "{}", String::from_utf8_lossy(&check.stderr));
}

mod slow {
    use super::*;

    #[test]
    fn misspelled_property_fails_type_checking() {
        let sandbox = Sandbox::new("first-steps", &tests::harness::endpoint::closed_url().unwrap()).unwrap();
        let program = sandbox.program().join("Pulumi.yaml");
        let text = std::fs::read_to_string(&program).unwrap().replace("visibilityTimeout:", "visibilityTimeoot:");
        std::fs::write(&program, text).unwrap();
        sandbox.configure("apiKey", "one", true).unwrap();
        sandbox.configure("dbPassword", "two", true).unwrap();
        let output = sandbox.run(&["preview"]).unwrap();
        assert!(!output.ok);
        assert!(
            format!("{}{}", output.out, output.err).contains("visibilityTimeoot"),
            "{}\n{}",
            output.out,
            output.err
        );
    }

    #[test]
    fn pulumi_do_has_a_flag_for_the_region() {
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_text("name: empty\nruntime: yaml\n", cloud.url()).unwrap();
        let plugin = built("pulumi-resource-aws-native").unwrap().display().to_string();

        let command = ["do", "--package", &plugin, "aws-native:index:getRegion", "--aws-native:region", "eu-west-3"];
        assert!(sandbox.succeed(&command).unwrap().out.contains("eu-west-3"));
    }

    #[test]
    fn make_schema_writes_a_versioned_file_and_keeps_it_after_a_failure() {
        let folder = tempfile::tempdir().unwrap();
        let target = folder.path().join("target");
        std::fs::create_dir(&target).unwrap();
        std::os::unix::fs::symlink(
            built("pulumi-resource-aws-native").unwrap().parent().unwrap(),
            target.join("debug"),
        )
        .unwrap();
        std::os::unix::fs::symlink(repository().join("cf-schemas"), folder.path().join("cf-schemas")).unwrap();
        let make_schema = |services: &str| {
            Command::new("make")
                .args(["schema", "--assume-old=generate", "CARGO=true", &format!("SERVICES={services}"), "--file"])
                .arg(repository().join("Makefile"))
                .env_remove("CARGO_TARGET_DIR")
                .env_remove("MAKEFLAGS")
                .current_dir(folder.path())
                .output()
                .unwrap()
        };

        let output = make_schema("sqs");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        assert!(!make_schema("nowhere").status.success());

        let schema: Value = serde_json::from_slice(&std::fs::read(folder.path().join("schema.json")).unwrap()).unwrap();
        assert_eq!(schema["version"], env!("CARGO_PKG_VERSION"));
        assert!(schema["resources"]["aws-native:sqs:Queue"].is_object());
        // TypeScript programs rely on the type of these two.
        for region in [&schema["provider"]["properties"]["region"], &schema["config"]["variables"]["region"]] {
            assert_eq!(region["$ref"], "#/types/aws-native:index:region");
        }
    }
}
