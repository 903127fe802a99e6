//! The `explain` command. `make check-reference` tests the static pages.

use std::process::{Command, Stdio};

use metadata::view::Operation;
use serde_json::Value;

#[test]
fn resource_page_has_every_section() {
    let page = check(
        "aws-native:sqs:Queue",
        &[
            "aws-native:sqs:Queue (resource, AWS::SQS::Queue)\n",
            "\nEXAMPLE\n",
            "\n        type: aws-native:sqs:Queue\n",
            "\nINPUTS\n",
            "\n  tags: list of index:Tag\n",
            "\nOUTPUTS\n",
            "\n  arn: string\n",
            "replaces the resource:\n\n  - `fifoQueue`\n  - `queueName`\n",
            "pulumi import aws-native:sqs:Queue example \"QueueUrl\"",
            "- create: `cloudformation:",
            "`sqs:CreateQueue`",
            "- delete:",
            "`sqs:DeleteQueue`",
        ],
    );
    for markup in ["{{%", "```", "](", "## ", "**"] {
        assert!(!page.contains(markup), "{markup} in {page}");
    }
    assert_eq!(page.lines().find(|line| line.chars().count() > 80 && line.trim().contains(' ')), None);
    assert_eq!(check("sqs:Queue", &[]), page);

    // CloudFormation's type name adds the names of its properties.
    let with_names = check("AWS::SQS::Queue", &["\n  fifoQueue: boolean, in CloudFormation: FifoQueue\n"]);
    let note = "  CloudFormation's name follows each input, and `required` marks those that AWS\n  \
                requires. In an SDK, you can omit a required name that the provider generates.\n";
    let rest = with_names.replace(note, "").replace("explain AWS::SQS::Queue.", "explain aws-native:sqs:Queue.");
    let lines = rest.lines().map(|line| line.split(", in CloudFormation: ").next().unwrap());
    assert_eq!(Vec::from_iter(lines), Vec::from_iter(page.lines()));
}

#[test]
fn type_without_a_class_is_declared_by_its_token() {
    let typescript = "new AppInstanceResource(\"aws-native:chime:AppInstance\", \"example\", {\n";
    let python = "pulumi.CustomResource(\"aws-native:chime:AppInstance\", \"example\", {\n";
    let parts =
        ["\nDECLARATION\n", typescript, " appInstanceArn: undefined,\n", python, " \"appInstanceArn\": None,\n"];
    assert!(!check("chime:AppInstance", &parts).contains("ExtensionResource"));

    for (name, token) in [
        ("AWS::LanternDB::KMSVault", Some("aws-native:lanterndb:KmsVault")),
        ("aws-native:lantern:Vault", Some("aws-native:lantern:Vault")),
        // No token can declare these.
        ("aws-native:lantern:getVault", None),
        ("Acme::Lantern::Vault", None),
        ("AWS::IAM::Policy", None),
        ("AWS::Sqs::Queue", None),
        ("sqs:Qeue", None),
    ] {
        let output = explain(name).output().unwrap();
        let page = String::from_utf8(output.stdout).unwrap();
        assert!(!output.status.success() && page.is_empty() == token.is_none(), "{name}: {page}");
        let Some(token) = token else { continue };
        assert!(page.contains(&format!("pulumi.CustomResource(\"{token}\"")), "{page}");
        assert!(
            page.contains("`cloudformation:DescribeType`") && page.contains("`cloudformation:ListTypes`"),
            "{page}"
        );
    }
}

#[test]
fn hand_written_resources_and_functions_have_pages() {
    let object = ["bucket: string (required)", "acl:", "`bucket` or `key`", "`BUCKET/KEY`", "`s3:PutObject`"];
    check("s3:BucketObject", &object);
    check("ExtensionResource", &["properties: map of any", "`TypeName#identifier`", "cloudformation:CreateResource"]);
    check("cloudformation:CustomResourceEmulator", &["new physical id", "adopting", "lambda:InvokeFunction"]);
    check("sqs:getQueue", &["(function)", "queueUrl: string (required)", "OUTPUTS", "sqs:GetQueueAttributes"]);
    check("ec2:getAmi", &["- invoke: `ec2:DescribeImages`"]);
    check("aws-native:getRegion", &["region: string", "PERMISSIONS\n  None."]);
    check("s3:Bucket", &["- forceDestroy:", "s3:ListBucketVersions"]);
}

#[test]
fn input_with_a_known_handler_fault_says_what_to_do() {
    for (input, step) in [
        ("memorydb:ParameterGroup.parameters", "change a tag and run `pulumi up` again"),
        ("configuration:ConfigRule.inputParameters", "Write numbers as strings"),
        ("sns:Subscription.filterPolicyScope", "Set it to the default, `MessageAttributes`"),
        ("servicecatalog:TagOption.active", "Set it to the default, `true`"),
        ("elasticbeanstalk:Application.description", "`ServiceRole`. Run `pulumi up` again"),
    ] {
        let page = Vec::from_iter(check(input, &[]).split_whitespace()).join(" ");
        assert!(page.contains(step), "{page}");
    }
}

#[test]
fn outputs_include_the_id_and_its_format() {
    check("apigateway:Deployment", &["\n  id: string\n      The composite `deploymentId|restApiId`."]);
    check("wafv2:WebAcl.id", &["`name|awsId|scope`"]);
    check("sqs:Queue", &["\n  id: string\n      The value of `queueUrl`."]);
    check("cognito:UserPoolClient", &["Secret outputs:", "`clientSecret`."]);
}

#[test]
fn nested_types_are_reached_by_token_path_or_flag() {
    check("s3:BucketVersioningConfiguration", &["(type)", "status: s3:", "add --nested"]);
    check("AWS::S3::Bucket.VersioningConfiguration.Status", &["Values: `\"Enabled\"`, `\"Suspended\"`"]);
    // A resource has the same token as this type.
    check("ec2:SecurityGroup.securityGroupEgress", &["TYPE ec2:SecurityGroupEgress\n", "ipProtocol: string"]);
    let recursive = check("wafv2:WebAcl --nested", &[]);
    assert_eq!(recursive.matches("\nTYPE wafv2:WebAclStatement\n").count(), 1);
    assert!(!recursive.contains("add --nested"));
}

#[test]
fn deprecation_notice_appears_once() {
    let page = check("sagemaker:ExperimentTrialComponent", &["Deprecated:"]);
    assert_eq!(page.matches("Cloud Control does not support").count(), 1);
}

#[test]
fn defects_in_the_documentation_are_repaired() {
    check("sqs:Queue", &["The URL of the queue."]);
    for (name, defect) in [("kms:Key.multiRegion", "in the **"), ("lambda:Function.code", "LAMlong")] {
        assert!(!check(name, &["AWS KMS"]).contains(defect), "{name}");
    }
}

#[test]
fn unknown_names_get_a_next_step() {
    for (arguments, expected) in [
        ("s3:Buckt", "did you mean `aws-native:s3:Bucket`?"),
        ("AWS::SQS::Qeue", "did you mean `aws-native:sqs:Queue`?"),
        ("aws:sqs/queue:Queue", "did you mean `aws-native:sqs:Queue`?"),
        ("sqs.Queue", "did you mean `aws-native:sqs:Queue`?"),
        ("sqs", "name one of its resources: sqs:Queue, "),
        ("aws.iam.RolePolicyAttachment", "equivalent: `managedPolicyArns` of `aws-native:iam:Role`"),
        ("aws.iam.Role.assume_role_policy", "did you mean `aws-native:iam:Role`?"),
        ("acm:Certificate", "equivalent: `aws-native:certificatemanager:Certificate`\n"),
        ("iam:Policy", "equivalent: `aws-native:iam:ManagedPolicy`"),
        ("iam:AccessKey", "\nCloud Control does not support AWS::IAM::AccessKey"),
        ("bucket", "`aws-native:s3:Bucket`"),
        ("AWS::IAM::Policy", "use aws-native:iam:RolePolicy"),
        ("s3:Bucket.tag", "has no property `tag`; did you mean `tags`?"),
        ("s3:Bucket.arn.arn", "see `explain aws-native:s3:Bucket.arn`"),
        ("é.", "expected a token"),
        ("--pages=lamda", "lambda"),
    ] {
        let output = explain(arguments).output().unwrap();
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(error.contains(expected), "{arguments}: {error}");
        // AWS may have added a type with this name, so it also gets the declaration by its token.
        let has_page = arguments == "AWS::SQS::Qeue";
        assert_eq!((output.status.code(), output.stdout.is_empty()), (Some(1), !has_page), "{arguments}");
    }
}

#[test]
fn page_says_if_the_name_means_something_else_in_the_aws_package() {
    check("s3:BucketWebsiteConfiguration", &["(type)", "\nCLASSIC\n", "`websiteConfiguration`", "\nPROPERTIES\n"]);
    check("lex:Bot", &["(resource", "\nCLASSIC\n", "V1"]);
    assert!(!check("sqs:Queue", &[]).contains("CLASSIC"));
}

#[test]
fn entry_is_rendered_for_a_terminal() {
    let parts = [
        "E146: Create of an existing resource\n",
        "\n  - The name belongs to: ",
        "\n    Remedy: ",
        "\nA resource outside the state\n",
    ];
    for page in [check("E146", &parts), check("E25", &["\n  - Codes: `AccessDenied`\n    Who must act: you\n"])] {
        for markup in ["```", "](", "## ", "**", "|--", ".md#"] {
            assert!(!page.contains(markup), "{markup} in {page}");
        }
    }
}

#[test]
fn closed_pipe_is_not_an_error() {
    for arguments in ["s3:Bucket --nested", "--pages=s3"] {
        let mut child = explain(arguments).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        drop(child.stdout.take());
        let output = child.wait_with_output().unwrap();
        assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
    }
}

/// Pages read the generator's notes, so this fails if their wording changes on one side only.
#[test]
fn replacement_distinguishes_nested_conditional_and_rejected_changes() {
    check("glue:Database", &["REPLACEMENT", "- in `databaseInput`: `name`"]);
    check("ec2:Vpc", &["REPLACEMENT", "- `cidrBlock`", "use `replaceOnChanges`:", "- `instanceTenancy`"]);
    let key = check("kms:Key", &["REPLACEMENT", "these inputs, declare a second resource", "- `keySpec`"]);
    let table = check("dynamodb:Table", &["REPLACEMENT", "AWS rejects any change", "- `keySchema`"]);
    assert!(![key, table].concat().contains("replaceOnChanges"));
    check("connect:User", &["REPLACEMENT", "AWS rejects any change", "- `password`"]);
}

/// Scripts match these words.
#[test]
fn page_names_the_data_class() {
    check("sqs:Queue", &["This resource holds data. Data class: store."]);
    check("ec2:Instance", &["This resource holds data. Data class: machine."]);
    assert!(!check("logs:LogGroup", &["Data class: identity."]).contains("This resource holds data"));
    assert!(!check("iam:Role", &[]).contains("Data class"));
}

#[test]
fn every_resource_page_agrees_with_the_metadata() {
    let mut count = 0;
    for line in check("--pages=", &[]).lines() {
        let page: Value = serde_json::from_str(line).unwrap();
        let token = page["token"].as_str().unwrap();
        let Some(resource) = generated::resource(token) else { continue };
        count += 1;
        let sections = page["sections"].as_array().unwrap();
        let section = |title: &str| sections.iter().find(|section| section["title"] == title).unwrap_or(&Value::Null);
        let text = |title: &str| section(title)["text"].as_str().expect(token);
        assert!(text("Import").contains(token), "{token}");
        for (row, operation) in [("- create: ", Operation::Create), ("- update: ", Operation::Update)] {
            assert_eq!(text("Permissions").contains(row), resource.handler(operation).is_some(), "{token}");
        }
        let replacing = text("Replacement").strip_prefix("A change").and_then(|rest| rest.split("\n\n").nth(1));
        for input in section("Inputs")["properties"].as_array().into_iter().flatten() {
            let name = input["name"].as_str().unwrap();
            if resource.create_only().iter().any(|path| path.eq_ignore_ascii_case(name)) {
                assert!(replacing.expect(token).contains(&format!("- `{name}`")), "{token}.{name}");
            }
        }
    }
    assert_eq!(count, generated::resources().len());
}

/// Returns the output, which must have the `expected` strings in that order.
#[track_caller]
fn check(arguments: &str, expected: &[&str]) -> String {
    let output = explain(arguments).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let page = String::from_utf8(output.stdout).unwrap();
    let mut rest = page.as_str();
    for part in expected {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("{arguments}: no {part:?} in {rest}")).1;
    }
    page
}

fn explain(arguments: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_pulumi-resource-aws-native"));
    command.arg("explain").args(arguments.split(' '));
    command
}
