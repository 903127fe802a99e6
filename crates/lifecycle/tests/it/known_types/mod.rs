//! Diff behavior of popular resource types, using their real metadata.

use lifecycle::model::convert::from_cfn;
use lifecycle::state::refresh;
use lifecycle::{ChangeKind, DiffResult};
use metadata::view::Resource;
use serde_json::{Value as Json, json};
use value::Map;

mod addresses;
mod after_failure;
mod allowances;
mod ambiguous;
mod by_hand;
mod create_only;
mod echoes;
mod encoded_secrets;
mod exchanged;
mod failed_status;
mod filled_in;
mod firewall_console;
mod formats;
mod identifiers;
mod ignored;
mod ignored_keys;
mod immutable_drift;
mod imports;
mod inapplicable;
mod kept_values;
mod last_write;
mod lasting_faults;
mod long_lists;
mod masks;
mod merge;
mod names;
mod new_attributes;
mod next_steps;
mod ordered_lists;
mod ordinary_edits;
mod patch_size;
mod plans;
mod previews;
mod probes;
mod regressions;
mod rejected_defaults;
mod rejected_entries;
mod rejected_items;
mod rejections;
mod retained;
mod retries;
mod rotated_secrets;
mod second_attempt;
mod sequences;
mod service_names;
mod side_effects;
mod substitutions;
mod survivors;
mod swapped;
mod table_paths;
mod tables;
mod tags_only;
mod transforms;
mod unchangeable;
mod unconfirmed;
mod unlisted;
mod write_only;
use values::{props, state, urn};

use crate::support::calls::{diff, patch};
use crate::support::stored::{DiffRequest, checkpoint};
use crate::support::values;

fn resource(token: &str) -> Resource {
    generated::resource(&format!("aws-native:{token}")).unwrap_or_else(|| panic!("unknown type {token}"))
}

fn outputs(resource: Resource, model: &Json) -> Map {
    from_cfn(model, resource.properties()).unwrap()
}

fn json_of(props: Map) -> Json {
    value::json::to_json(&props.into()).unwrap()
}

/// Diffs `old` against `new`, with the given live model.
fn planned(resource: Resource, old: &Json, new: &Json, model: &Json) -> DiffResult {
    let request = DiffRequest {
        id: "id-1".to_owned(),
        urn: urn("thing"),
        olds: state(json_of(outputs(resource, model)), old.clone()),
        news: props(new.clone()),
        old_inputs: Some(props(old.clone())),
        ignore_changes: Vec::new(),
    };
    diff(resource, &request)
}

fn patched(resource: Resource, old: &Json, new: &Json, model: &Json) -> Json {
    let (old, new) = (props(old.clone()), props(new.clone()));
    Json::Array(patch(resource, &old, &new, model))
}

fn refreshed(resource: Resource, inputs: &Json, model: &Json) -> Json {
    let live = outputs(resource, model);
    json_of(refresh(resource, &props(inputs.clone()), &live, &live).inputs)
}

/// Asserts that `model` is equivalent to `inputs` in Diff, patch and refresh, even if the state recorded the service's
/// format.
#[track_caller]
fn assert_equivalent(token: &str, inputs: Json, model: Json) {
    let resource = resource(token);
    assert_eq!(refreshed(resource, &inputs, &model), inputs, "{token}: refresh by {model}");
    let mut recorded = json_of(outputs(resource, &model));
    recorded.as_object_mut().unwrap().retain(|name, _| inputs.get(name).is_some());
    for old in [&inputs, &recorded] {
        let response = planned(resource, old, &inputs, &model);
        assert!(response.detailed.is_empty() && !response.record_only, "{token}: {old} {inputs} {model}: {response:?}");
        assert_eq!(patched(resource, old, &inputs, &model), json!([]), "{token}: {old} {inputs} {model}");
    }
}

/// Asserts that refresh detects drift and that reapplying `inputs` is a change.
#[track_caller]
fn assert_drift(token: &str, inputs: Json, model: Json) {
    let resource = resource(token);
    let found = refreshed(resource, &inputs, &model);
    assert_ne!(found, inputs, "{token}: refresh by {model}");
    changes(token, found, inputs, model);
}

/// Asserts that the program's edit is planned, given the live `model`.
#[track_caller]
fn changes(token: &str, old: Json, new: Json, model: Json) {
    let response = planned(resource(token), &old, &new, &model);
    assert!(!response.detailed.is_empty(), "{token}: {old} {new} {model}");
}

#[test]
fn create_only_properties_of_known_types_replace() {
    let container = |image: &str| json!([{ "name": "c", "image": image }]);
    check("ec2:Vpc", "cidrBlock", json!("10.20.0.0/16"), json!("10.21.0.0/16"), Some("cidrBlock"));
    check("ecs:TaskDefinition", "containerDefinitions", container("a"), container("b"), None);
    check("ecs:TaskDefinition", "networkMode", json!("bridge"), json!("awsvpc"), Some("networkMode"));
    check("ecs:TaskDefinition", "taskRoleArn", json!("a"), json!("b"), Some("taskRoleArn"));
    check("eks:Nodegroup", "instanceTypes", json!(["t3.medium"]), json!(["t3.large"]), None);
    check("ecr:Repository", "repositoryName", json!("a"), json!("b"), Some("repositoryName"));
    check("amplify:Branch", "appId", json!("a"), json!("b"), Some("appId"));
    let template = |name: &str| json!({ "templateName": name });
    check("ses:Template", "template", template("a"), template("b"), Some("template.templateName"));

    #[track_caller]
    fn check(token: &str, name: &str, old: Json, new: Json, path: Option<&str>) {
        let with = |value: &Json| json!({ name: value });
        let response = planned(resource(token), &with(&old), &with(&new), &json!({}));
        assert_eq!(response.replaces, [name], "{token}");
        assert!(response.stables.is_empty(), "{token}");
        if let Some(path) = path {
            let detailed: Vec<_> = response.detailed.into_iter().collect();
            assert_eq!(detailed, [(path.to_owned(), ChangeKind::UpdateReplace)], "{token}");
        } else {
            let replaces = |kind: &ChangeKind| {
                matches!(kind, ChangeKind::AddReplace | ChangeKind::DeleteReplace | ChangeKind::UpdateReplace)
            };
            assert!(
                response.detailed.values().all(replaces) && !response.detailed.is_empty(),
                "{token}: {:?}",
                response.detailed
            );
        }
    }
}

#[test]
fn reordered_sets_have_no_diff() {
    let tag = |key: &str| json!({ "key": key, "value": "v" });
    let held = |key: &str| json!({ "Key": key, "Value": "v" });
    assert_equivalent(
        "cloudwatch:Alarm",
        json!({ "tags": [tag("Z"), tag("A")] }),
        json!({ "Tags": [held("A"), held("Z")] }),
    );
    assert_equivalent(
        "lambda:Function",
        json!({ "vpcConfig": { "subnetIds": ["subnet-b", "subnet-a"], "securityGroupIds": ["sg-b", "sg-a"] } }),
        json!({ "VpcConfig": { "SubnetIds": ["subnet-a", "subnet-b"], "SecurityGroupIds": ["sg-a", "sg-b"] } }),
    );
    assert_drift(
        "lambda:Function",
        json!({ "vpcConfig": { "subnetIds": ["subnet-b", "subnet-a"] } }),
        json!({ "VpcConfig": { "SubnetIds": ["subnet-a", "subnet-c"] } }),
    );
    // Layer order is significant.
    assert_drift("lambda:Function", json!({ "layers": ["b", "a"] }), json!({ "Layers": ["a", "b"] }));
}

#[test]
fn tags_of_a_map_are_changed_by_key() {
    let application = resource("servicecatalogappregistry:Application");
    let model = json!({ "Name": "n", "Tags": { "env": "a", "aws:servicecatalog:x": "1" } });
    let inputs = |tags: Json| json!({ "name": "n", "tags": tags });
    assert_eq!(
        patched(application, &inputs(json!({ "env": "a" })), &inputs(json!({ "env": "b", "team/one": "t" })), &model),
        json!([
            { "op": "replace", "path": "/Tags/env", "value": "b" },
            { "op": "add", "path": "/Tags/team~1one", "value": "t" },
        ])
    );
}

#[test]
fn known_policies_are_compared_semantically() {
    let own = |extra: Json| {
        let mut statement = json!({ "Effect": "Allow", "Action": "a:Get*", "Principal": { "AWS": "111122223333" } });
        statement.as_object_mut().unwrap().extend(extra.as_object().unwrap().clone());
        json!({ "Version": "2012-10-17", "Statement": [statement] })
    };
    let held = |extra: Json| {
        let mut statement = json!({ "Effect": "Allow", "Action": ["a:Get*"],
            "Principal": { "AWS": "arn:aws:iam::111122223333:root" } });
        statement.as_object_mut().unwrap().extend(extra.as_object().unwrap().clone());
        json!({ "Version": "2012-10-17", "Statement": statement })
    };

    for (token, name, cfn_name) in [
        ("s3:BucketPolicy", "policyDocument", "PolicyDocument"),
        ("sqs:QueueInlinePolicy", "policyDocument", "PolicyDocument"),
        ("sns:TopicInlinePolicy", "policyDocument", "PolicyDocument"),
        ("kms:Key", "keyPolicy", "KeyPolicy"),
        ("iam:Role", "assumeRolePolicyDocument", "AssumeRolePolicyDocument"),
        ("iam:ManagedPolicy", "policyDocument", "PolicyDocument"),
        ("ecr:Repository", "repositoryPolicyText", "RepositoryPolicyText"),
        ("secretsmanager:ResourcePolicy", "resourcePolicy", "ResourcePolicy"),
    ] {
        assert_equivalent(token, json!({ name: own(json!({})) }), json!({ cfn_name: held(json!({})) }));
        assert_drift(
            token,
            json!({ name: own(json!({})) }),
            json!({ cfn_name: held(json!({ "Action": ["a:Put*"] })) }),
        );
    }

    let inline = |document: Json| json!({ "policies": [{ "policyName": "p", "policyDocument": document }] });
    let held_inline = |document: Json| json!({ "Policies": [{ "PolicyName": "p", "PolicyDocument": document }] });
    assert_equivalent("iam:Role", inline(own(json!({}))), held_inline(held(json!({}))));
}

#[test]
fn replica_protection_has_no_false_diff() {
    let inputs = |mode: &str| json!({ "fileSystemProtection": { "replicationOverwriteProtection": mode } });
    let model = |mode: &str| json!({ "FileSystemProtection": { "ReplicationOverwriteProtection": mode } });
    assert_equivalent("efs:FileSystem", inputs("DISABLED"), model("REPLICATING"));
    assert_equivalent("efs:FileSystem", inputs("DISABLED"), model("DISABLED"));
    assert_drift("efs:FileSystem", inputs("DISABLED"), model("ENABLED"));
}

#[test]
fn policies_under_other_names_are_compared_semantically() {
    let own = json!({ "Statement": [{ "Effect": "Allow", "Principal": "*", "Action": ["es:b", "es:a"] }] });
    let held = json!({ "Statement": { "Effect": "Allow", "Principal": { "AWS": "*" }, "Action": ["es:a", "es:b"] } });
    for (token, sdk_name, cfn_name) in [
        ("opensearchservice:Domain", "accessPolicies", "AccessPolicies"),
        ("ecr:RegistryPolicy", "policyText", "PolicyText"),
    ] {
        assert_equivalent(token, json!({ sdk_name: own }), json!({ cfn_name: held }));
        assert_equivalent(token, json!({ sdk_name: own.to_string() }), json!({ cfn_name: held }));
        changes(token, json!({ sdk_name: own }), json!({ sdk_name: { "Statement": [] } }), json!({ cfn_name: own }));
    }
}

#[test]
fn null_in_a_json_string_is_significant() {
    let text = |path: &str| format!("{{\"States\":{{\"a\":{{\"Type\":\"Pass\"{path}}}}}}}");
    let (discards, keeps) = (text(",\"ResultPath\":null"), text(""));
    for (old, new) in [(&discards, &keeps), (&keeps, &discards)] {
        let inputs = |text: &String| json!({ "definitionString": text });
        let model = json!({ "DefinitionString": old });
        changes("stepfunctions:StateMachine", inputs(old), inputs(new), model.clone());
        let state_machine = resource("stepfunctions:StateMachine");
        assert_ne!(patched(state_machine, &inputs(old), &inputs(new), &model), json!([]));
    }
    let loose = discards.replace(',', " ,\n ");
    assert_equivalent(
        "stepfunctions:StateMachine",
        json!({ "definitionString": discards }),
        json!({ "DefinitionString": loose }),
    );
}

#[test]
fn stable_outputs_of_known_types_stay_known() {
    for (token, own, fixed, other) in [
        ("apigateway:RestApi", json!({ "name": "a" }), "rootResourceId", None),
        ("apigatewayv2:Api", json!({ "name": "a" }), "apiEndpoint", None),
        ("appsync:GraphQlApi", json!({ "name": "a" }), "graphQlUrl", None),
        ("lambda:Url", json!({ "authType": "NONE" }), "functionUrl", None),
        ("route53:HostedZone", json!({ "queryLoggingConfig": {} }), "nameServers", None),
        ("ec2:Instance", json!({ "monitoring": true }), "privateIp", Some("publicIp")),
        ("dynamodb:GlobalTable", json!({ "replicas": [] }), "tableId", Some("streamArn")),
        ("dynamodb:GlobalTable", json!({ "billingMode": "a" }), "streamArn", None),
        ("dynamodb:Table", json!({ "billingMode": "a" }), "streamArn", None),
        ("dynamodb:Table", json!({ "streamSpecification": {} }), "arn", Some("streamArn")),
        ("rds:DbInstance", json!({ "allocatedStorage": "30" }), "endpoint", None),
        ("rds:DbInstance", json!({ "port": "1" }), "dbiResourceId", Some("endpoint")),
        ("rds:DbCluster", json!({ "engineVersion": "1" }), "endpoint", None),
        ("elasticache:ReplicationGroup", json!({ "cacheNodeType": "a" }), "primaryEndPoint", None),
        ("ec2:LaunchTemplate", json!({ "tagSpecifications": [] }), "launchTemplateId", Some("latestVersionNumber")),
        ("mwaa:Environment", json!({ "webserverAccessMode": "a" }), "arn", Some("webserverUrl")),
        ("iam:ManagedPolicy", json!({ "policyDocument": {} }), "policyId", Some("defaultVersionId")),
        ("ec2:LaunchTemplate", json!({ "launchTemplateData": {} }), "launchTemplateId", Some("latestVersionNumber")),
    ] {
        let mut olds = state(json!({ "arn": "known", fixed: "known" }), json!({}));
        olds.extend(other.map(|other| (other.to_owned(), "known".into())));

        let outputs = lifecycle::change::predict_update(resource(token), &olds, checkpoint::inputs(&olds), &props(own));
        assert_eq!(outputs.get(fixed), Some(&"known".into()), "{token}");
        if let Some(other) = other {
            assert!(outputs[other].is_unknown(), "{token}.{other}");
        }
    }
}
