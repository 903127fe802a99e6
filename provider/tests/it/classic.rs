//! Names from the classic `aws` package. `explain.rs` tests the command's output.

use std::process::Command;
use std::sync::LazyLock;

use package_schema::{Package, classic_hint};

const TABLE: &str = include_str!("../../../cf-schemas/semantics/classic.tsv");

static PACKAGE: LazyLock<Package> = LazyLock::new(|| {
    let output = Command::new(env!("CARGO_BIN_EXE_pulumi-resource-aws-native")).arg("schema").output().unwrap();
    Package::parse(output.stdout).unwrap()
});

/// With `RENAMED`, the names that three or more of the AWS programs in pulumi/examples use.
const SAME: &str = "apigateway:Deployment apigateway:RestApi apigateway:Stage apigatewayv2:Api apigatewayv2:Integration
    apigatewayv2:Route apigatewayv2:Stage cloudfront:Distribution dynamodb:Table ec2:Eip ec2:Instance ec2:InternetGateway
    ec2:KeyPair ec2:Route ec2:RouteTable ec2:SecurityGroup ec2:Subnet ec2:Vpc ec2:VpcEndpoint ec2:getAmi ecr:Repository
    ecr:getAuthorizationToken ecs:Cluster ecs:Service ecs:TaskDefinition iam:Group iam:InstanceProfile iam:Role
    iam:RolePolicy iam:User index:getRegion kinesis:Stream kms:Key lambda:Function lambda:Permission s3:Bucket
    s3:BucketObject s3:BucketPolicy secretsmanager:Secret servicediscovery:PrivateDnsNamespace sns:Topic sqs:Queue
    ssm:Parameter";

const RENAMED: &[(&str, &str)] = &[
    ("Provider", "pulumi:providers:aws-native"),
    ("acm:Certificate", "certificatemanager:Certificate"),
    ("acm:CertificateValidation", "certificatemanager:Certificate.domainValidationOptions"),
    ("cloudwatch:EventBus", "events:EventBus"),
    ("cloudwatch:EventRule", "events:Rule"),
    ("cloudwatch:EventTarget", "events:Rule.targets"),
    ("cloudwatch:LogGroup", "logs:LogGroup"),
    ("cloudwatch:LogStream", "logs:LogStream"),
    ("ec2:MainRouteTableAssociation", "none"),
    ("ec2:RouteTableAssociation", "ec2:SubnetRouteTableAssociation"),
    ("ec2:getSubnets", "cloudcontrol:findResources"),
    ("ec2:getVpc", "cloudcontrol:findResources"),
    ("ecr:LifecyclePolicy", "ecr:Repository.lifecyclePolicy"),
    ("ecs:ClusterCapacityProviders", "ecs:ClusterCapacityProviderAssociations"),
    ("getAvailabilityZones", "index:getAzs"),
    ("getCallerIdentity", "index:getAccountId"),
    ("glue:CatalogDatabase", "glue:Database"),
    ("iam:Policy", "iam:ManagedPolicy"),
    ("iam:RolePolicyAttachment", "iam:Role.managedPolicyArns"),
    ("iam:getPolicyDocument", "none"),
    ("lambda:CallbackFunction", "lambda:Function"),
    ("lb:Listener", "elasticloadbalancingv2:Listener"),
    ("lb:LoadBalancer", "elasticloadbalancingv2:LoadBalancer"),
    ("lb:TargetGroup", "elasticloadbalancingv2:TargetGroup"),
    ("rds:Instance", "rds:DbInstance"),
    ("rds:SubnetGroup", "rds:DbSubnetGroup"),
    ("route53:Record", "route53:RecordSet"),
    ("route53:getZone", "cloudcontrol:findResources"),
    ("s3:BucketAcl", "s3:Bucket.accessControl"),
    ("s3:BucketOwnershipControls", "s3:Bucket.ownershipControls"),
    ("s3:BucketPublicAccessBlock", "s3:Bucket.publicAccessBlockConfiguration"),
    ("s3:BucketWebsiteConfiguration", "s3:Bucket.websiteConfiguration"),
    ("secretsmanager:SecretVersion", "secretsmanager:Secret.secretString"),
];

#[test]
fn common_names_lead_to_their_equivalent_first() {
    for (name, expected) in SAME.split_whitespace().map(|name| (name, name)).chain(RENAMED.iter().copied()) {
        check(&format!("aws:{name}"), expected);
    }
}

#[test]
fn spellings_of_every_language_are_accepted() {
    for name in [
        "iam:RolePolicyAttachment",
        "aws:iam/rolePolicyAttachment:RolePolicyAttachment",
        "aws-native:iam:RolePolicyAttachment",
        "aws.iam.RolePolicyAttachment",
        "pulumi_aws.iam.RolePolicyAttachment",
        "iam.RolePolicyAttachment",
        "iam:RolePolicyAttachment.policyArn",
        "RolePolicyAttachment",
    ] {
        check(name, "iam:Role.managedPolicyArns");
    }
    for name in ["get_zone", "route53.get_zone_output", "aws.route53.getZoneOutput"] {
        check(name, "cloudcontrol:findResources");
    }
    check("aws:s3/bucketV2:BucketV2", "s3:Bucket");
    check("s3:BucketObjectv2", "s3:BucketObject");
    check("s3:BucketVersioningV2", "s3:Bucket.versioningConfiguration");
    check("aws.lambda_.FunctionUrl", "lambda:Url");
    check("aws.get_caller_identity", "index:getAccountId");
    check("pulumi:providers:aws", "pulumi:providers:aws-native");
}

#[test]
fn functions_follow_their_resources() {
    check("lb:getListener", "elasticloadbalancingv2:getListener");
    check("iam:getPolicy", "iam:getManagedPolicy");
    check("iam:getRoles", "cloudcontrol:findResources");
}

#[test]
fn misspellings_and_other_packages_get_no_answer() {
    let tokens = tokens();
    for name in ["s3:Buckt", "lb:Nothing", "AWS::IAM::Policy", "gcp:iam:Policy", "Policy", "aws:Bucket", "", ":", "é."]
    {
        assert_eq!(classic_hint(name, &tokens), None, "{name}");
    }
    assert!(classic_hint("aws:swf:Domain", &tokens).unwrap().contains("no known equivalent"));
    assert_eq!(classic_hint("aws:swf:Domain", &[]), None);
    check("aws:appmesh:Mesh", "none");
}

#[test]
fn table_names_only_what_the_package_has() {
    let tokens = tokens();
    let names = Vec::from_iter(rows().map(|(name, ..)| name));
    assert!(names.is_sorted_by(|left, right| left < right), "sort the rows, and list a name once");
    for (name, equivalents, note) in rows() {
        let equivalents = equivalents.split(' ').map(|code| (code, true));
        let mentioned = note.split('`').skip(1).step_by(2).map(|code| (code, false));
        for (code, must_be_input) in equivalents.chain(mentioned) {
            let token = format!("aws-native:{code}");
            let exists = match (token.strip_suffix('*'), token.split_once('.')) {
                _ if ["none", "pulumi:providers:aws-native"].contains(&code) => true,
                _ if !code.contains(':') => !must_be_input,
                (Some(prefix), _) => name.ends_with('*') && tokens.iter().any(|token| token.starts_with(prefix)),
                (None, Some((token, property))) => PACKAGE.resources.get(token).unwrap().is_some_and(|resource| {
                    let object = if must_be_input { &resource.inputs } else { &resource.outputs };
                    object.properties.contains_key(property)
                }),
                (None, None) => tokens.contains(&token.as_str()),
            };
            assert!(exists, "{name}: {code}");
        }
    }
}

#[test]
fn answer_has_every_equivalent_and_the_note_of_its_row() {
    let tokens = tokens();
    for (name, equivalents, note) in rows().filter(|(name, ..)| !name.ends_with('*')) {
        let hint = classic_hint(&format!("aws:{name}"), &tokens).unwrap();
        // The answer adds the package to a token, and puts an input before its resource.
        for part in equivalents.split([' ', '.']).chain(note.split(['`', '.'])) {
            assert!(hint.contains(part), "{name}: {part:?} is not in {hint:?}");
        }
    }
}

/// Asserts the first equivalent in the answer, which is written as in the table.
#[track_caller]
fn check(name: &str, expected: &str) {
    let hint = classic_hint(name, &tokens()).unwrap_or_else(|| panic!("{name} has no answer"));
    let answer = hint.split_once("equivalent: ").or(hint.split_once("did you mean ")).map_or("", |(_, answer)| answer);
    let expected = match expected.split_once('.') {
        Some((resource, input)) => format!("`{input}` of `aws-native:{resource}`"),
        None if expected == "none" => expected.to_owned(),
        None if expected.starts_with("pulumi:") => format!("`{expected}`"),
        None => format!("`aws-native:{expected}`"),
    };
    assert!(answer.starts_with(&expected), "{name}: {hint}");
}

fn tokens() -> Vec<&'static str> {
    PACKAGE.resources.tokens().chain(PACKAGE.functions.tokens()).collect()
}

fn rows() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    TABLE.lines().filter(|line| !line.starts_with('#')).map(|line| match line.split('\t').collect::<Vec<_>>()[..] {
        [name, equivalents] => (name, equivalents, ""),
        [name, equivalents, note] => (name, equivalents, note),
        _ => panic!("expected two or three cells: {line}"),
    })
}
