//! Resources that something else owns, and lists that return more or less than the region's own resources.

use serde_json::{Value as Json, json};
use tests::harness::cloud::{ACCOUNT, Cloud};
use tests::harness::endpoint::{Endpoint, Reply};
use tests::scenarios::convert;

use super::{REGION, column, role};
use crate::convert::{Templates, assert_contains};

impl Templates {
    fn realistic() -> Self {
        let cloud = Cloud::start_with("realistic", 1).unwrap();
        Self { sandbox: convert::sandbox(&cloud).unwrap(), cloud }
    }

    fn write_state(&self, entries: &Json) {
        self.write("prod.json", &json!({"version": 3, "deployment": {"resources": entries}}).to_string());
    }

    fn set(&self, type_name: &str, identifier: &str, property: &str, value: &str) {
        let patch = json!([{"op": "add", "path": format!("/{property}"), "value": value}]);
        self.cloud.drift(type_name, identifier, &patch).unwrap();
    }
}

#[test]
fn states_are_matched_without_an_arn_and_in_either_spelling() {
    let account = Templates::new(&[]);
    let zone = account.create("AWS::Route53::HostedZone", &json!({"Name": "example.com"}));
    let record = json!({"HostedZoneId": zone, "Name": "a.example.com", "Type": "A", "TTL": "60", "ResourceRecords": ["192.0.2.1"]});
    account.create("AWS::Route53::RecordSet", &record);
    let api = account.create("AWS::ApiGateway::RestApi", &json!({"Name": "shop"}));
    let service = account.create("AWS::ECS::Service", &json!({"ServiceName": "web", "Cluster": "main"}));
    let service = service.replace("|main", &format!("|arn:aws:ecs:{REGION}:{ACCOUNT}:cluster/main"));
    assert_contains(&service, &["cluster/main"]);
    account.write_state(&json!([
        {"urn": "a", "type": "aws:route53/zone:Zone", "id": zone},
        {"urn": "b", "type": "aws:apigateway/restApi:RestApi", "id": api},
        {"urn": "c", "type": "aws-native:ecs:Service", "id": service},
    ]));
    let types = "route53:HostedZone,route53:RecordSet,apigateway:RestApi,ecs:Service";
    let result = account.discover(&["--type", types, "--state", "prod.json"]);
    assert_eq!((&result["resources"], column(&result, "leftOut", "owner")), (&json!([]), vec!["pulumi"; 4]));
}

#[test]
fn resource_of_several_types_has_one_declaration_and_one_owner() {
    let account = Templates::realistic();
    let group = json!({"DBSubnetGroupName": "db", "DBSubnetGroupDescription": "db", "SubnetIds": ["subnet-1"]});
    account.create("AWS::RDS::DBSubnetGroup", &group);
    let all = account.discover(&["--type", "rds:DbSubnetGroup,neptune:DbSubnetGroup,docdb:DbSubnetGroup"]);
    assert_eq!(column(&all, "resources", "type"), ["AWS::RDS::DBSubnetGroup"]);
    account.write_state(&json!([{"urn": "a", "type": "aws-native:rds:DbSubnetGroup", "id": "db"}]));
    let others = account.discover(&["--type", "neptune:DbSubnetGroup,docdb:DbSubnetGroup", "--state", "prod.json"]);
    assert_eq!((&others["resources"], column(&others, "leftOut", "owner")), (&json!([]), vec!["pulumi"; 2]));
}

#[test]
fn resources_of_other_accounts_and_controllers_are_left_out() {
    let account = Templates::new(&[]);
    let trail = account
        .create("AWS::CloudTrail::Trail", &json!({"TrailName": "org", "S3BucketName": "logs", "IsLogging": true}));
    account.set(
        "AWS::CloudTrail::Trail",
        &trail,
        "Arn",
        &format!("arn:aws:cloudtrail:{REGION}:999999999999:trail/org"),
    );
    let tags = json!([{"Key": "kubernetes.io/cluster/prod", "Value": "owned"}]);
    account.create("AWS::EC2::Volume", &json!({"AvailabilityZone": "eu-west-1a", "Size": 8, "Tags": tags}));
    let tags = json!([{"Key": "elbv2.k8s.aws/cluster", "Value": "prod"}]);
    let balancer =
        account.create("AWS::ElasticLoadBalancingV2::LoadBalancer", &json!({"Subnets": ["subnet-1"], "Tags": tags}));
    let listener = json!({"LoadBalancerArn": balancer, "Port": 80, "DefaultActions": [{"Type": "forward"}]});
    account.create("AWS::ElasticLoadBalancingV2::Listener", &listener);
    account.create("AWS::IAM::Role", &role("OrganizationAccountAccessRole", "/"));
    let types =
        "cloudtrail:Trail,ec2:Volume,elasticloadbalancingv2:LoadBalancer,elasticloadbalancingv2:Listener,iam:Role";
    let result = account.discover(&["--type", types]);
    assert_eq!(result["resources"], json!([]));
    let details = ["the account 999999999999", "Kubernetes", "Kubernetes", "Kubernetes", "the organization"];
    assert_eq!(column(&result, "leftOut", "detail"), details);
    for (owner, count) in [("account", 2), ("controller", 3)] {
        assert_eq!(column(&account.discover(&["--type", types, "--include", owner]), "resources", "id").len(), count);
    }
}

#[test]
fn main_association_and_distant_bucket_leave_the_result_complete() {
    let account = Templates::realistic();
    account.cloud.create_resource("us-east-1", "AWS::S3::Bucket", &json!({"BucketName": "distant"})).unwrap();
    let result = account.discover(&["--service", "ec2,s3"]);
    assert_eq!((&result["resources"], &result["complete"]), (&json!([]), &json!(true)), "{}", result["problems"]);
    assert_eq!(column(&result, "leftOut", "owner"), ["region"]);

    account.create("AWS::EC2::VPC", &json!({"CidrBlock": "10.0.0.0/16"}));
    let output = account.command(&["discover", "--type", "ec2:SubnetRouteTableAssociation,s3:Bucket"]);
    assert!(output.ok && !output.out.contains("searched"), "{}", output.all());
    assert_contains(&output.out, &["Found 0 resources", "1 created by AWS: a part of a VPC", "1 in another region"]);
}

#[test]
fn every_type_is_accounted_for_and_an_unused_service_is_no_problem() {
    let account = Templates::new(&[]);
    let failure = json!({"fail": {"code": "AccessDenied", "message": "Macie is not enabled"}});
    account.cloud.rule(&json!({"when": {"operation": "list", "type": "AWS::Macie::*"}, "then": failure})).unwrap();
    let filters = ["--type", "wafv2:IpSet,macie:AllowList,macie:FindingsFilter,opensearchservice:Domain,sqs:Queue"];
    let statuses = ["not searched", "not searched", "not searched", "searched", "partly searched"];
    assert_eq!(column(&account.discover(&filters), "types", "status"), statuses);
    let output = account.command(&[&["discover"], &filters[..]].concat());
    assert!(output.ok && !output.out.contains("grant"), "{}", output.all());
    assert_contains(&output.out, &["Not enabled in this account: Macie.", "listed only in us-east-1"]);
}

#[test]
fn rules_of_custom_buses_are_listed_by_their_service() {
    let account = Templates::new(&[]);
    account.create("AWS::Events::EventBus", &json!({"Name": "jobs"}));
    let [custom, _] = ["jobs", "default"].map(|bus| {
        let rule = json!({"Name": format!("on-{bus}"), "EventBusName": bus, "EventPattern": {"source": ["shop"]}});
        account.create("AWS::Events::Rule", &rule)
    });
    let filters = ["--type", "events:Rule"];
    let result = account.discover(&filters);
    assert_eq!((column(&result, "resources", "id").len(), column(&result, "types", "status")), (2, vec!["searched"]));
    // The emulator's handler lists the rules of every bus, unlike AWS's.
    let failure = json!({"fail": {"code": "AccessDenied"}});
    account.cloud.rule(&json!({"when": {"operation": "list", "type": "AWS::Events::Rule"}, "then": failure})).unwrap();
    assert_eq!(column(&account.discover(&filters), "resources", "id"), [custom]);
}

#[test]
fn permissions_of_versions_are_found() {
    let account = Templates::new(&[]);
    let function =
        json!({"FunctionName": "worker", "Role": format!("arn:aws:iam::{ACCOUNT}:role/a"), "Code": {"ZipFile": "a"}});
    account.create("AWS::Lambda::Function", &function);
    let version = account.create("AWS::Lambda::Version", &json!({"FunctionName": "worker"}));
    let permission =
        json!({"FunctionName": version, "Action": "lambda:InvokeFunction", "Principal": "s3.amazonaws.com"});
    let permission = account.create("AWS::Lambda::Permission", &permission);
    assert_eq!(column(&account.discover(&["--type", "lambda:Permission"]), "resources", "id"), [permission]);
}

#[test]
fn parts_with_tags_of_their_own_follow_an_omitted_parent() {
    let account = Templates::new(&[]);
    let [in_state, _, own] = [("state", "none"), ("tagged", "terraform"), ("own", "none")].map(|(name, tool)| {
        let api = json!({"Name": name, "ProtocolType": "HTTP", "Tags": {"tool": tool}});
        let api = account.create("AWS::ApiGatewayV2::Api", &api);
        account.create("AWS::ApiGatewayV2::Stage", &json!({"ApiId": api, "StageName": "prod"}))
    });
    let api = in_state.split('|').find(|it| *it != "prod").unwrap();
    account.write_state(&json!([{"urn": "a", "type": "aws-native:apigatewayv2:Api", "id": api}]));
    let filters = ["--type", "apigatewayv2:Stage", "--state", "prod.json", "--exclude-tag", "tool=terraform"];
    let result = account.discover(&filters);
    assert_eq!((column(&result, "resources", "id"), column(&result, "leftOut", "id").len()), (vec![&*own], 2));
    let named = account.discover(&[&filters[..], &["--resource", &format!("apigatewayv2:Stage={in_state}")]].concat());
    assert_eq!(column(&named, "leftOut", "owner"), ["excluded"]);
}

#[test]
fn network_with_the_tag_of_a_cluster_is_the_users() {
    let account = Templates::new(&[]);
    let tags = json!([{"Key": "kubernetes.io/cluster/prod", "Value": "owned"}]);
    let vpc = account.create("AWS::EC2::VPC", &json!({"CidrBlock": "10.0.0.0/16", "Tags": tags}));
    let subnet = account.create("AWS::EC2::Subnet", &json!({"VpcId": vpc, "CidrBlock": "10.0.1.0/24", "Tags": tags}));
    assert_eq!(column(&account.discover(&["--type", "ec2:Vpc,ec2:Subnet"]), "resources", "id"), [subnet, vpc]);
}

#[test]
fn backup_plans_of_a_service_or_the_organization_are_omitted_with_their_selections() {
    let account = Templates::new(&[]);
    let mut renamed = Vec::new();
    for prefix in ["aws/efs/", "orgs/", ""] {
        let rules = json!([{"RuleName": "daily", "TargetBackupVault": "vault"}]);
        let plan = json!({"BackupPlan": {"BackupPlanName": "plan", "BackupPlanRule": rules}});
        let plan = account.create("AWS::Backup::BackupPlan", &plan);
        let selection = json!({"SelectionName": "all", "IamRoleArn": format!("arn:aws:iam::{ACCOUNT}:role/backup")});
        let selection = json!({"BackupPlanId": plan, "BackupSelection": selection});
        renamed.push((account.create("AWS::Backup::BackupSelection", &selection), format!("{prefix}all_{prefix}plan")));
        renamed.push((plan, format!("{prefix}plan")));
    }
    // Only AWS generates such ids.
    let snapshot = account.cloud.snapshot().unwrap().to_string();
    let snapshot = renamed.iter().fold(snapshot, |snapshot, (old, new)| snapshot.replace(old, new));
    account.cloud.restore(&snapshot.parse().unwrap()).unwrap();

    for (types, kept) in [
        ("backup:BackupPlan,backup:BackupSelection", &["plan", "all_plan"][..]),
        ("backup:BackupSelection", &["all_plan"]),
    ] {
        let result = account.discover(&["--type", types]);
        assert_eq!(column(&result, "resources", "id"), kept, "{result:#}");
        assert_eq!(column(&result, "leftOut", "id").len(), 2 * kept.len(), "{result:#}");
    }
}

#[test]
fn keys_that_override_the_profile_cause_a_warning() {
    const WARNING: &str = "override AWS_PROFILE=dev; to use the profile, unset them or pass --profile";
    let mut account = Templates::new(&[("profiles", "[dev]\naws_access_key_id = dev\naws_secret_access_key = dev\n")]);
    account.sandbox.set_env("AWS_SHARED_CREDENTIALS_FILE", "profiles");
    account.sandbox.set_env("AWS_PROFILE", "dev");
    for command in [&["discover", "--type", "sqs:Queue"][..], &["convert", "--out", "out", "--stack", "shop"]] {
        assert_contains(&account.command(command).err, &[WARNING]);
        assert!(!account.command(&[command, &["--profile", "dev"]].concat()).err.contains("AWS_PROFILE"));
    }
}

mod slow {
    use super::*;

    #[test]
    fn global_resources_need_the_stacks_of_every_region() {
        let mut account = Templates::new(&[]);
        account.create("AWS::IAM::Role", &role("deploy", "/"));
        account.create("AWS::Logs::LogGroup", &json!({"LogGroupName": "deploy"}));
        let member = |type_name| json!({"type": type_name, "physicalId": "deploy"});
        let resources = json!({"Role": member("AWS::IAM::Role"), "Logs": member("AWS::Logs::LogGroup")});
        let url = format!("{}/_emu/stacks?account={ACCOUNT}&region=us-east-1", account.cloud.url());
        ureq::put(url).send_json(json!({"CDKToolkit": {"template": "", "resources": resources}})).unwrap();
        let filters = ["--type", "iam:Role,logs:LogGroup"];
        let result = account.discover(&filters);
        assert_eq!((column(&result, "resources", "name"), &result["complete"]), (vec!["deployLogGroup"], &json!(true)));
        assert_contains(column(&result, "leftOut", "detail")[0], &["us-east-1", "stack/CDKToolkit/"]);

        let stacks = Endpoint::scripted(|head, _| match head.contains("/us-east-1/") {
            true => Reply::Says(
                403,
                "text/xml",
                "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>".into(),
            ),
            false => Reply::Says(200, "text/xml", "<Response><DescribeStacksResult/></Response>".into()),
        });
        let stacks = stacks.unwrap();
        account.sandbox.set_env("AWS_ENDPOINT_URL_CLOUDFORMATION", stacks.url());
        assert_eq!(account.discover(&filters)["complete"], false);
        let converted = account.convert(&[&["--discover"], &filters[..]].concat());
        assert_contains(&converted.all(), &["other regions", "in us-east-1", "the discovery is partial"]);
    }

    #[test]
    fn rules_that_a_controller_adds_to_a_group_are_left_out() {
        let account = Templates::new(&[]);
        let rule = |port, text| json!({"IpProtocol": "tcp", "FromPort": port, "ToPort": port, "CidrIp": "10.0.0.0/8", "Description": text});
        let inline = [rule(22, "mine"), rule(30101, "kubernetes.io/rule/nlb/health=a6ba247c8d1e94b0691e80c29a769193")];
        let group = json!({"GroupName": "nodes", "GroupDescription": "nodes", "SecurityGroupIngress": inline});
        let mut separate = rule(8080, "elbv2.k8s.aws/targetGroupBinding=shared");
        separate["GroupId"] = account.create("AWS::EC2::SecurityGroup", &group).into();
        account.create("AWS::EC2::SecurityGroupIngress", &separate);
        let filters = ["--type", "ec2:SecurityGroup,ec2:SecurityGroupIngress"];
        assert_contains(&account.take_over(&filters, &[]), &["run by Kubernetes"]);
        let program = account.read("Main.yaml");
        assert!(program.contains("fromPort: 22") && program.matches("fromPort").count() == 1, "{program}");
        let included = account.discover(&[&filters[..], &["--include", "controller"]].concat());
        assert_eq!(included["leftOut"], json!([]));
    }
}
