//! A change of region moves nothing.

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use super::{
    BUCKET, FUNCTION, LOGS, REFRESH, Stack, TABLE, VPC, advised, assert_contains, code_spans, function, log_group,
    resource, role, table, urn, vpc, with_options,
};
use crate::support::load_recorded_stack;

const STAYS: &str = "existing resources stay in eu-west-1";

impl Stack {
    pub(super) fn set_region(&self, region: &str) {
        self.sandbox.configure("aws-native:region", region, false).unwrap();
    }

    /// Moves `moved` to eu-west-2 in a run that fails before it deletes the original, and restores the region.
    fn half_a_move(token: &str, moved: &Json) -> Self {
        let stack = Self::disposable(&json!({"moved": moved}));
        stack.set_region("eu-west-2");
        stack.deny("create", LOGS);
        let later = with_options(log_group("later"), json!({"dependsOn": ["${moved}"]}));
        stack.fail(&json!({"moved": moved, "later": later}), &["--replace", &urn(token, "moved")]);
        stack.set_region("eu-west-1");
        stack
    }
}

/// The bucket has no region in its ARN, and the VPC has no ARN.
fn mixed() -> Json {
    let files = resource("s3:Bucket", json!({"bucketName": "files"}));
    json!({"logs": log_group("app"), "files": files, "network": vpc(), "role": role(json!({"roleName": "app"}))})
}

#[test]
fn global_resource_is_not_replaced_by_a_provider_in_another_region() {
    let zone = resource("route53:HostedZone", json!({"name": "example.com."}));
    let stack = Stack::deployed(&json!({"zone": zone}));
    stack.cloud.clear_log().unwrap();
    let east = json!({"type": "pulumi:providers:aws-native", "properties": {"region": "us-east-1"}});
    stack.up(&json!({"east": east, "zone": with_options(zone, json!({"provider": "${east}"}))}), &[]);
    assert_eq!(stack.cloud.mutations().unwrap().len(), 0);
}

/// The published SDKs copy `AWS_REGION` into the `region` of an explicit provider.
#[test]
fn another_region_of_an_explicit_provider_replaces_nothing() {
    let program = |region: &str| {
        let provider = json!({"type": "pulumi:providers:aws-native", "properties": {"region": region}});
        json!({"tagged": provider, "orders": with_options(table("orders"), json!({"provider": "${tagged}"}))})
    };
    let stack = Stack::deployed(&program("eu-west-1"));
    stack.cloud.clear_log().unwrap();
    assert_contains(&stack.up(&program("eu-west-2"), &[]), &[STAYS]);
    assert_eq!(stack.cloud.mutations().unwrap().len(), 0);
    stack.assert_destroys();
}

#[test]
fn pinning_the_true_region_deploys_and_stores_no_guess() {
    let mut stack = Stack::deployed(&mixed());
    stack.forget_locations();
    stack.sandbox.set_env("AWS_REGION", "us-east-1");
    stack.set_region("eu-west-1");
    stack.cloud.clear_log().unwrap();
    stack.up(&mixed(), &[]);
    stack.up(&mixed(), &["--refresh"]);
    assert!(!stack.sandbox.export().unwrap().to_string().contains("us-east-1"));
    assert_eq!(stack.cloud.mutations().unwrap().len(), 0);
    stack.assert_destroys();
}

#[test]
fn state_without_a_region_is_found_by_its_arn_or_in_the_old_providers_region() {
    let resources = json!({"logs": log_group("app"), "network": vpc()});
    let stack = Stack::new();
    stack.set_region("eu-west-1");
    stack.up(&resources, &[]);
    stack.forget_locations();
    stack.set_region("eu-west-2");
    stack.cloud.clear_log().unwrap();
    assert_contains(&stack.up(&resources, &[]), &[STAYS]);
    stack.up(&resources, &["--refresh"]);
    assert_eq!((stack.cloud.mutations().unwrap().len(), stack.places(VPC, "region").len()), (0, 1));
    stack.assert_destroys();
}

#[test]
fn region_from_the_environment_moves_nothing_and_loses_nothing() {
    let mut stack = Stack::deployed(&mixed());
    stack.sandbox.set_env("AWS_REGION", "eu-west-2");
    assert_contains(&stack.up(&mixed(), &["--refresh"]), &[STAYS]);
    assert_eq!([LOGS, BUCKET].map(|it| stack.places(it, "region")), [["eu-west-1"]; 2]);
    stack.assert_destroys();
}

#[test]
fn edit_replaces_nothing_while_the_regions_differ_and_the_advised_command_moves_it() {
    let kept = |days: u8, options: Json| json!({"logs": with_options(resource("logs:LogGroup", json!({"logGroupName": "app", "retentionInDays": days})), options)});
    let stack = Stack::deployed(&kept(1, json!({})));
    stack.set_region("eu-west-2");
    stack.up(&kept(3, json!({})), &[]);
    assert_eq!(stack.model(LOGS)["RetentionInDays"], 3);
    let refusal = ["app stays in eu-west-1, but its replacement would be created in eu-west-2"];
    assert_contains(&stack.fail(&kept(5, json!({"replaceOnChanges": ["retentionInDays"]})), &[]), &refusal);
    let renamed = json!({"logs": log_group("app-v2")});
    let error = stack.run(&renamed, &["preview"], false);
    assert_contains(&error, &refusal);
    stack.up(&renamed, &advised(&error, "up --replace")[1..]);
    assert_eq!(stack.places(LOGS, "region"), ["eu-west-2"]);
}

#[test]
fn original_of_half_a_move_is_kept_or_given_up_as_the_error_says() {
    for keeps in [true, false] {
        let stack = Stack::half_a_move("dynamodb:Table", &table("orders"));
        let mut edited = table("orders");
        edited["properties"]["tags"] = json!([{"key": "team", "value": "shop"}]);
        let error = stack.fail(&json!({"moved": edited}), &[]);
        assert_contains(
            &error,
            &[r#"`import: '{"TableName":"orders"}'`"#, "deploy once with the region of its replacement"],
        );
        assert_eq!(stack.places(TABLE, "region"), ["eu-west-1", "eu-west-2"]);
        let options = if keeps { json!({"import": r#"{"TableName":"orders"}"#}) } else { json!({}) };
        let region = if keeps { "eu-west-1" } else { "eu-west-2" };
        stack.set_region(region);
        stack.up(&json!({"moved": with_options(table("orders"), options)}), &[]);
        assert_eq!(stack.places(TABLE, "region"), [region]);
    }
}

#[test]
fn original_without_data_survives_the_revert_of_half_a_move() {
    let stack = Stack::half_a_move("ec2:Vpc", &vpc());
    let error = stack.fail(&json!({"moved": vpc()}), &[]);
    assert_contains(&error, &["this run looks like a revert to it"]);
    assert_eq!(stack.places(VPC, "region"), ["eu-west-1", "eu-west-2"]);

    let id = code_spans(&error).find_map(|span| span.strip_prefix("import: ")).expect(&error);
    stack.up(&json!({"moved": with_options(vpc(), json!({"import": id}))}), &[]);
    assert_eq!((stack.ids(VPC), stack.places(VPC, "region")), (vec![id.to_owned()], vec!["eu-west-1".to_owned()]));
}

#[test]
fn bucket_of_the_go_provider_survives_a_refresh_in_another_region() {
    let cloud = Cloud::start().unwrap();
    let mut sandbox = Sandbox::of_program("interop", cloud.url()).unwrap();
    load_recorded_stack("go-1.84.0", &cloud, &sandbox);
    sandbox.set_env("AWS_REGION", "eu-west-2");
    let bucket = "urn:pulumi:dev::interop::aws-native:s3:Bucket::uploads";
    sandbox.succeed(&[&REFRESH[..], &["--target", bucket]].concat()).unwrap();
    let entry = sandbox.state().unwrap().into_iter().find(|entry| entry["urn"] == bucket).unwrap();
    assert_eq!(entry["outputs"]["__region"], "eu-west-1");
}

#[test]
fn revert_of_a_move_by_an_earlier_release_takes_the_original_back() {
    let worker = function(json!({"functionName": "worker"}));
    let stack = Stack::half_a_move("lambda:Function", &worker);
    stack.edit_state(|entries| {
        let mut state = entries.iter().find(|entry| entry["delete"] == true).unwrap()["outputs"].clone();
        state.as_object_mut().unwrap().retain(|key, _| key != "__region" && key != "__account");
        let current = entries.iter_mut().find(|entry| entry["id"] == "worker" && entry["delete"] != true).unwrap();
        let at = current["outputs"]["__created"].as_f64().unwrap() / 1000.0;
        current["outputs"]["__previous"] = json!([{"id": "worker", "region": "eu-west-1", "state": state, "at": at}]);
    });
    // That release stored no proof of a function's identity.
    assert_contains(&stack.up(&json!({"moved": worker}), &["--refresh"]), &["worker is taken back"]);
    assert_eq!(
        (stack.places(FUNCTION, "region"), stack.requests("CREATE", "worker")),
        (vec!["eu-west-1".to_owned()], 2)
    );
    stack.assert_destroys();
}

#[test]
fn copy_of_a_stack_gets_its_own_resources_after_the_advised_command() {
    let resources = json!({"orders": table("orders")});
    let stack = Stack::deployed(&resources);
    stack.set_region("eu-west-2");
    assert_contains(
        &stack.up(&resources, &[]),
        &[STAYS, "First empty the state of the copy", "pulumi state delete --all"],
    );
    stack.sandbox.succeed(&["state", "delete", "--all", "--yes"]).unwrap();
    stack.up(&resources, &[]);
    assert_eq!(stack.places(TABLE, "region"), ["eu-west-1", "eu-west-2"]);
    stack.run(&resources, &super::DESTROY, true);
    assert_eq!(stack.places(TABLE, "region"), ["eu-west-1"]);
}
