//! Types and inputs that are newer than the provider.

use serde_json::json;

use super::*;
use crate::support::{Provider, assert_error};

const SECTION: &str = "see \"Newer types and inputs\" in the manual's generator.md";

#[test]
fn explain_names_the_remedies_unless_the_name_is_a_typo_or_a_classic_one() {
    let manual = fs::read_to_string(repository().join("docs/user/generator.md")).unwrap();
    assert_contains(&manual, &["\n## Newer types and inputs\n"]);

    for (name, expected, is_advised) in [
        ("AWS::Lantern::Beacon", "newer than this provider by its token", true),
        ("aws-native:lantern:Archive", "`aws-native:events:Archive`", true),
        ("AWS::SQS::Qeue", "did you mean `aws-native:sqs:Queue`?", false),
        ("acm:Certificate", "`aws-native:certificatemanager:Certificate`", false),
    ] {
        let printed = output(&mut provider(&["explain", name]), 1);
        assert_contains(&printed, &[expected]);
        assert_eq!(printed.contains(SECTION), is_advised, "{printed}");
    }
}

#[tokio::test]
async fn input_that_the_registry_lacks_too_is_not_called_newer() {
    let cloud = Cloud::start().unwrap();
    let provider = Provider::start_with(cloud.url(), json!({}), &[]).await;
    let bucket = provider.resource("s3:Bucket");
    for inputs in [json!({"recallDepth": 3}), json!({"loggingConfiguration": {"recallDepth": 3}})] {
        let error = assert_error(bucket.check(&json!({}), &inputs).await, "recallDepth");
        assert!(!error.message().contains("generator.md"), "{error:?}");
    }
    let error = format!("{:?}", bucket.check(&json!({}), &json!({"arn": "a"})).await.unwrap_err());
    assert!(error.contains("read-only output") && !error.contains("generator.md"), "{error}");
}

mod slow {
    use super::*;

    #[test]
    fn yaml_host_names_the_section_for_a_type_and_for_an_input() {
        let cloud = Cloud::start().unwrap();
        let program = "name: newer\nruntime: yaml\nresources:
  beacon: {type: 'aws-native:lantern:Beacon'}
  queue: {type: 'aws-native:sqs:Queue', properties: {recallDepth: 3}}\n";
        let printed = Sandbox::of_text(program, cloud.url()).unwrap().run(&["preview"]).unwrap().all();
        assert_eq!(printed.matches(SECTION).count(), 2, "{printed}");
    }

    #[test]
    fn switch_and_doctor_name_only_the_types_that_this_provider_lacks() {
        let project = Project::new();
        let import = |tokens: &[&str]| {
            let resources = Vec::from_iter(tokens.iter().enumerate().map(|(index, token)| {
                let urn = format!("urn:pulumi:dev::pinned::{token}::r{index}");
                json!({"urn": urn, "type": token, "custom": !token.ends_with("Component")})
            }));
            let state = json!({"version": 3, "deployment": {"resources": resources}});
            let file = project.write_to_home("state.json", &state.to_string());
            project.sandbox.succeed(&["stack", "import", "--file", file.to_str().unwrap()]).unwrap();
        };
        let retired = "aws-native:datasync:StorageSystem";
        let served = [
            "aws-native:sqs:Queue",
            "aws-native:index:ExtensionResource",
            "aws-native:cloudformation:CustomResourceEmulator",
            "aws-native:s3:BucketObject",
            retired,
            "aws-native:index:Component",
            "aws-native-next:lantern:Beacon",
        ];
        // Cloud Control does not support the second, according to this build's schemas.
        let unknown = ["aws-native:lantern:Beacon", "aws-native:appmesh:Mesh", "aws-native:lantern:Beacon"];

        import(&[&served[..], &unknown[..]].concat());
        let lines = ["of the state: aws-native:appmesh:Mesh, aws-native:lantern:Beacon.\n", "DescribeType"];
        assert_contains(&project.run(&["switch", "--as", "1.84.0"], 0), &lines);
        assert_contains(&project.run(&["doctor", "--strict"], 0), &lines);

        import(&served);
        let report = project.run(&["doctor", "--strict"], 0);
        assert!(!report.contains("warning") && !report.contains("DescribeType"), "{report}");
    }
}
