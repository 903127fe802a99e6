//! Tests `pulumi import` and YAML programs on the provider, installed as the published SDK 1.84.0.

use std::fs;
use std::path::Path;

use serde_json::{Value as Json, json};
use tests::harness::binaries::{built, repository, tools};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;
use tests::harness::service::published_sdk_python;

const REGION: &str = "eu-west-1";

fn execute(sandbox: &Sandbox, program: &Path, arguments: &[&str]) -> String {
    let output = sandbox.process(program).unwrap().args(arguments).output().unwrap();
    assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

pub(super) fn installed_as_published(project: &str, cloud: &Cloud) -> Sandbox {
    let sandbox = Sandbox::of_text(project, cloud.url()).unwrap();
    fs::remove_dir_all(sandbox.home().join("plugins")).unwrap();
    execute(&sandbox, &built("pulumi-resource-aws-native").unwrap(), &["install", "--as", "1.84.0"]);
    sandbox
}

fn switched_in_project(project: &str, cloud: &Cloud) -> Sandbox {
    let sandbox = Sandbox::of_text(project, cloud.url()).unwrap();
    fs::remove_dir_all(sandbox.home().join("plugins")).unwrap();
    let printed =
        execute(&sandbox, &built("pulumi-resource-aws-native").unwrap(), &["install", "--project", "--as", "1.84.0"]);
    sandbox.write_program(&format!("{project}{}\n", printed.split("\n\n").nth(1).unwrap())).unwrap();
    sandbox
}

/// Creates a resource of each type with every property and imports it. Returns the CLI's output and the code in `file`.
fn import(sandbox: &Sandbox, cloud: &Cloud, types: &[&str], file: &str) -> (String, String) {
    let agent: ureq::Agent = ureq::Agent::config_builder().proxy(None).build().into();
    let mut resources = Vec::new();
    for cfn_type in types {
        let resource = generated::resource_by_cfn(cfn_type).unwrap();
        let request = json!({"type": cfn_type, "size": "maximal"});
        let mut response = agent.post(format!("{}/_emu/generate", cloud.url())).send_json(request).unwrap();
        let mut generated: Json = response.body_mut().read_json().unwrap();
        // The schema allows any string here, and the published SDK only the members of its enum.
        if let Some(mode) = generated.pointer_mut("/desiredState/Replicas/0/GlobalTableSettingsReplicationMode") {
            *mode = json!("ENABLED");
        }
        let id = cloud.create_resource(REGION, cfn_type, &generated["desiredState"]).unwrap();
        let name = cfn_type.replace("::", "");
        resources.push(json!({"type": resource.token(), "name": name, "id": id, "version": "1.84.0"}));
    }
    fs::write(sandbox.program().join("import.json"), json!({"resources": resources}).to_string()).unwrap();
    let output = sandbox.succeed(&["import", "--yes", "--skip-preview", "--file", "import.json", "--out", file]);
    (output.unwrap().all(), fs::read_to_string(sandbox.program().join(file)).unwrap())
}

#[test]
fn printed_python_runs_on_the_published_sdk() {
    let cloud = Cloud::start().unwrap();
    let sandbox = switched_in_project("name: python\nruntime: python\n", &cloud);
    let host = sandbox.home().with_file_name("host").join("pulumi-language-python");
    std::os::unix::fs::symlink(tools().unwrap().join("gen-sdk"), host).unwrap();
    let deployed = ["AWS::EC2::VPC", "AWS::CloudTrail::Trail", "AWS::CloudFront::Distribution"];
    let (output, printed) = import(&sandbox, &cloud, &deployed, "deployed.py");
    assert!(printed.contains("instance_tenancy=\""), "{printed}");
    assert!(!printed.contains("recursive_logging") && output.contains("1.84.0 lacks: recursiveLogging"), "{output}");

    let python = published_sdk_python();
    let run = |runner: &str, file: &str| -> Json {
        let runner = repository().join("tests/programs/python").join(runner);
        serde_json::from_str(&execute(&sandbox, &python, &[runner.to_str().unwrap(), file])).unwrap()
    };
    let before = cloud.all_resources().unwrap();
    // The first run records which imported values the program omits.
    run("run.py", "deployed.py");
    assert_eq!(run("run.py", "deployed.py"), json!({"same": deployed.len() + 1}));
    assert_eq!(cloud.all_resources().unwrap(), before);

    let list = fs::read_to_string(repository().join("tests/tests/data/common-types.txt")).unwrap();
    let others: Vec<&str> = list.lines().filter(|line| !line.starts_with('#') && !deployed.contains(line)).collect();
    import(&sandbox, &cloud, &others, "others.py");
    assert_eq!(run("mocked.py", "others.py"), others.len());
    assert_eq!(deployed.len() + others.len(), 100);
}

#[test]
fn yaml_keeps_what_the_published_sdk_lacks() {
    let program = "
name: newer
runtime: yaml
resources:
  trail:
    type: aws-native:cloudtrail:Trail
    properties: {isLogging: true, s3BucketName: logs, recursiveLogging: true}
  type:
    type: aws-native:ecr:PublicRepository
  value:
    type: aws-native:appintegrations:Application
    properties:
      namespace: shop
      applicationType: A2A_SERVER
      applicationSourceConfig: {externalUrlConfig: {accessUrl: 'https://example.com'}}
";
    let cloud = Cloud::start().unwrap();
    let sandbox = installed_as_published(program, &cloud);
    sandbox.up().unwrap();
    let trail = json!({"TrailName": "audit", "IsLogging": true, "S3BucketName": "logs", "RecursiveLogging": true});
    let id = cloud.create_resource(REGION, "AWS::CloudTrail::Trail", &trail).unwrap();
    let import = ["import", "--yes", "--skip-preview", "aws-native:cloudtrail:Trail", "audit", &id];
    let output = sandbox.succeed(&import).unwrap().all();
    assert!(output.contains("recursiveLogging: true") && !output.contains("published SDK"), "{output}");
}
