//! Values in the live model that no program wrote and that the handler rejects.

use serde_json::json;

use super::{Edit, with};

#[tokio::test]
async fn an_empty_description_is_removed_and_an_empty_action_stays() {
    let rules = json!([{"Name": "theirs", "Action": {"Count": {}}}]);
    let live =
        json!({"Description": "", "DefaultAction": {"Allow": {}}, "Rules": rules, "Tags": [], "TokenDomains": []});
    let old = json!({"defaultAction": {"allow": {}}});
    let edit = Edit::new("wafv2:WebAcl", &old, json!({"defaultAction": {"block": {}}}), &live);
    assert_eq!(edit.model().await, json!({"DefaultAction": {"Block": {}}, "Rules": rules, "TokenDomains": []}));
}

#[tokio::test]
async fn only_empty_values_that_the_program_did_not_write_are_removed() {
    for (input, live, expected) in [
        (json!(""), "", json!("")),
        // Someone cleared the program's value.
        (json!("own"), "", json!(null)),
        // Invalid, but someone's setting.
        (json!(null), "!", json!("!")),
    ] {
        let old = with(&json!({"addresses": ["10.0.0.0/8"]}), json!({"description": input}));
        let live = json!({"Addresses": ["10.0.0.0/8"], "Description": live});
        let edit = Edit::new("wafv2:IpSet", &old, json!({"addresses": []}), &live);
        assert_eq!(edit.model().await["Description"], expected, "{old} {live}");
    }
}

#[tokio::test]
async fn a_removal_is_never_the_only_operation() {
    let live = json!({"Addresses": [], "Description": ""});
    let edit = Edit::new("wafv2:IpSet", &json!({"addresses": ["10.0.0.0/8"]}), json!({"addresses": []}), &live);
    assert_eq!(edit.patch().await, json!([]));
}

#[tokio::test]
async fn empty_destinations_are_removed() {
    let old = json!({"maximumRetryAttempts": 1});
    let live = json!({"MaximumRetryAttempts": 1, "DestinationConfig": {"OnSuccess": {}, "OnFailure": {}}});
    let arn = "arn:aws:sqs:us-east-1:111122223333:q";
    for (change, expected) in [
        (json!({"maximumRetryAttempts": 2}), json!({})),
        (json!({"destinationConfig": {"onFailure": {"destination": arn}}}), json!({"OnFailure": {"Destination": arn}})),
    ] {
        let edit = Edit::new("lambda:EventInvokeConfig", &old, change, &live);
        assert_eq!(edit.model().await["DestinationConfig"], expected);
    }
}

#[tokio::test]
async fn a_required_empty_value_goes_only_with_its_parent() {
    let old = json!({"maximumRetryAttempts": 1});
    let live =
        json!({"MaximumRetryAttempts": 1, "Qualifier": "", "DestinationConfig": {"OnFailure": {"Destination": null}}});
    let edit = Edit::new("lambda:EventInvokeConfig", &old, json!({"maximumRetryAttempts": 2}), &live);
    assert_eq!(edit.model().await, json!({"MaximumRetryAttempts": 2, "Qualifier": "", "DestinationConfig": {}}));
}

#[tokio::test]
async fn null_elements_are_removed_and_never_sent() {
    let old = json!({"metricsConfigurations": [{"id": "a", "prefix": "a/"}]});
    let live = json!({"MetricsConfigurations": [{"Id": "a", "Prefix": "a/", "TagFilters": [null]}]});
    assert_eq!(
        Edit::new("s3:Bucket", &old, json!({"tags": [{"key": "k", "value": "v"}]}), &live).patch().await,
        json!([
            {"op": "add", "path": "/Tags", "value": [{"Key": "k", "Value": "v"}]},
            {"op": "remove", "path": "/MetricsConfigurations/0/TagFilters"},
        ])
    );
    let second = json!({"metricsConfigurations": [{"id": "b"}, {"id": "a", "prefix": "a/"}]});
    assert_eq!(
        Edit::new("s3:Bucket", &old, second, &live).patch().await,
        json!([{"op": "replace", "path": "/MetricsConfigurations", "value": [{"Id": "b"}, {"Id": "a", "Prefix": "a/"}]}])
    );
}

#[tokio::test]
async fn elements_beside_a_null_stay() {
    let filter = json!({"Key": "k", "Value": "v"});
    let live = json!({"MetricsConfigurations": [{"Id": "a", "TagFilters": [null, filter, null]}]});
    let edit = Edit::new("s3:Bucket", &json!({}), json!({"tags": [{"key": "k", "value": "v"}]}), &live);
    assert_eq!(edit.model().await["MetricsConfigurations"], json!([{"Id": "a", "TagFilters": [filter]}]));
}

#[tokio::test]
async fn a_volume_loses_the_settings_that_its_new_type_lacks() {
    let (old, live) = (json!({"volumeType": "gp3"}), json!({"VolumeType": "gp3", "Iops": 3000, "Throughput": 125}));
    for (change, expected) in [
        (json!({"volumeType": "gp2"}), json!({"VolumeType": "gp2"})),
        (json!({"volumeType": "io2"}), json!({"VolumeType": "io2", "Iops": 3000})),
        (json!({"volumeType": "gp2", "iops": 3000}), json!({"VolumeType": "gp2", "Iops": 3000})),
        (json!({"size": 9}), with(&live, json!({"Size": 9}))),
    ] {
        assert_eq!(Edit::new("ec2:Volume", &old, change, &live).model().await, expected);
    }
}

#[tokio::test]
async fn a_tcp_health_check_loses_its_http_settings() {
    let live = json!({"HealthCheckProtocol": "HTTP", "HealthCheckPath": "/", "Matcher": {"HttpCode": "200"}});
    let (old, change) = (json!({"healthCheckProtocol": "HTTP"}), json!({"healthCheckProtocol": "TCP"}));
    let edit = Edit::new("elasticloadbalancingv2:TargetGroup", &old, change, &live);
    assert_eq!(edit.model().await, json!({"HealthCheckProtocol": "TCP"}));
}

#[tokio::test]
async fn a_job_keeps_only_the_capacity_that_the_program_sets() {
    let live = json!({"WorkerType": "G.1X", "NumberOfWorkers": 2, "MaxCapacity": 2, "AllocatedCapacity": 2});
    let workers = json!({"WorkerType": "G.1X", "NumberOfWorkers": 2, "Timeout": 5});
    for (old, expected) in [
        (json!({"workerType": "G.1X", "numberOfWorkers": 2}), &workers),
        (json!({}), &workers),
        (json!({"maxCapacity": 2}), &json!({"MaxCapacity": 2, "Timeout": 5})),
    ] {
        assert_eq!(&Edit::new("glue:Job", &old, json!({"timeout": 5}), &live).model().await, expected, "{old}");
    }
}

#[tokio::test]
async fn one_of_excludes_the_other_alternative_in_every_update() {
    let live = json!({"LocalRoleName": "r", "RoleArn": "arn:aws:iam::111122223333:role/r"});
    let edit = |old| Edit::new("servicecatalog:LaunchRoleConstraint", &old, json!({"description": "d"}), &live);
    assert_eq!(edit(json!({"localRoleName": "r"})).model().await, json!({"LocalRoleName": "r", "Description": "d"}));
    // The program has not chosen.
    assert_eq!(edit(json!({})).model().await, with(&live, json!({"Description": "d"})));
}

#[tokio::test]
async fn a_group_excludes_its_other_properties_if_the_input_changes() {
    let token = "elasticloadbalancingv2:LoadBalancer";
    let (old, live) = (json!({"subnets": ["a"]}), json!({"Subnets": ["a"], "SubnetMappings": [{"SubnetId": "a"}]}));
    assert_eq!(Edit::new(token, &old, json!({"subnets": ["b"]}), &live).model().await, json!({"Subnets": ["b"]}));
    let unrelated = Edit::new(token, &old, json!({"securityGroups": ["g"]}), &live);
    assert_eq!(unrelated.model().await, with(&live, json!({"SecurityGroups": ["g"]})));

    let alarm =
        Edit::new("cloudwatch:Alarm", &json!({}), json!({"extendedStatistic": "p99"}), &json!({"Statistic": "Sum"}));
    assert_eq!(alarm.model().await, json!({"ExtendedStatistic": "p99"}));
}

#[tokio::test]
async fn an_empty_value_that_only_the_handler_rejects_is_removed() {
    let live = json!({"DestinationConfig": {"OnFailure": {}}, "FunctionResponseTypes": []});
    let edit = Edit::new("lambda:EventSourceMapping", &json!({}), json!({"batchSize": 5}), &live);
    assert_eq!(edit.model().await, json!({"DestinationConfig": {}, "FunctionResponseTypes": [], "BatchSize": 5}));
}

#[tokio::test]
async fn some_values_are_excluded_only_by_a_change() {
    let (old, live) = (json!({"volumeType": "gp2"}), json!({"VolumeType": "gp2", "Iops": 100}));
    let edit = Edit::new("ec2:Volume", &old, json!({"volumeType": "gp3"}), &live);
    assert_eq!(edit.model().await, json!({"VolumeType": "gp3"}));
}

#[tokio::test]
async fn a_nested_value_can_exclude_another() {
    let live = json!({"ShardCount": 4, "StreamModeDetails": {"StreamMode": "PROVISIONED"}});
    let change = json!({"streamModeDetails": {"streamMode": "ON_DEMAND"}});
    let edit = Edit::new("kinesis:Stream", &json!({}), change, &live);
    assert_eq!(edit.model().await, json!({"StreamModeDetails": {"StreamMode": "ON_DEMAND"}}));
}
