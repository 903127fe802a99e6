//! The three-way merge of an update, on real types, for state with and without known origins.

use serde_json::{Value as Json, json};
use value::{Map, Value};

use crate::support::deployment::{Deployment, History};
use crate::support::stored::Failure;
use crate::support::values::props;

#[tokio::test]
async fn edited_element_without_a_key_keeps_a_foreign_value() {
    let stage = |rate: u32| {
        let setting = json!({"httpMethod": "*", "resourcePath": "/*", "throttlingRateLimit": rate});
        json!({"restApiId": "a", "stageName": "a", "methodSettings": [setting]})
    };
    let setting = json!({"HttpMethod": "*", "ResourcePath": "/*", "ThrottlingRateLimit": 5, "MetricsEnabled": false});
    let live = json!({"RestApiId": "a", "StageName": "a", "MethodSettings": [setting]});
    let mut deployment = Deployment::new(History::Created, "apigateway:Stage", &stage(5), &live).await;
    deployment.set("/MethodSettings/0/MetricsEnabled", true.into());
    for rate in [6, 7] {
        let setting = &deployment.update(&stage(rate)).await.unwrap()["MethodSettings"][0];
        assert_eq!((&setting["ThrottlingRateLimit"], &setting["MetricsEnabled"]), (&json!(rate), &json!(true)));
    }
}

#[tokio::test]
async fn removed_object_of_defaults_goes_whole() {
    let program = json!({"releaseLabel": "emr-7.0.0", "type": "Spark"});
    let mut old = program.clone();
    old["autoStartConfiguration"] = json!({"enabled": true});
    let live = json!({"ReleaseLabel": "emr-7.0.0", "Type": "Spark", "AutoStartConfiguration": {"Enabled": true}});
    let mut deployment = Deployment::new(History::Created, "emrserverless:Application", &old, &live).await;
    assert_eq!(deployment.update(&program).await.unwrap(), json!({"ReleaseLabel": "emr-7.0.0", "Type": "Spark"}));
}

/// Why these rows of `updates.yaml` stay: the general rules drop nothing of unknown origin, or far from the change.
#[tokio::test]
async fn excluded_nested_value_goes_whatever_its_origin() {
    let group = |size: &str| json!({"minSize": "0", "maxSize": size, "launchTemplate": {"launchTemplateId": "lt-1", "version": "1"}});
    let template = json!({"LaunchTemplateId": "lt-1", "LaunchTemplateName": "web", "Version": "1"});
    let function = |format: &str| json!({"role": "r", "code": {}, "loggingConfig": {"logFormat": format}});
    let logging = json!({"LogFormat": "JSON", "SystemLogLevel": "INFO"});
    for (token, old, live, new, pointer) in [
        (
            "autoscaling:AutoScalingGroup",
            group("1"),
            json!({"MinSize": "0", "MaxSize": "1", "LaunchTemplate": template}),
            group("2"),
            "/LaunchTemplate/LaunchTemplateName",
        ),
        (
            "lambda:Function",
            function("JSON"),
            json!({"Role": "r", "Code": {}, "LoggingConfig": logging}),
            function("Text"),
            "/LoggingConfig/SystemLogLevel",
        ),
    ] {
        let mut deployment = Deployment::new(History::Switched, token, &old, &live).await;
        assert_eq!(deployment.update(&new).await.unwrap().pointer(pointer), None, "{token}");
    }
}

/// One edit, and the resulting model if the origins of the live values are known and if they are not.
struct Row {
    name: &'static str,
    token: &'static str,
    old: Json,
    live: Json,
    new: Json,
    known: Json,
    /// `None` if it equals `known`.
    unknown: Option<Json>,
}

fn recovery(inputs: Json) -> Json {
    json!({ "pointInTimeRecoverySpecification": inputs })
}

fn recovery_model(is_enabled: bool, days: Option<u32>) -> Json {
    let mut model = json!({ "PointInTimeRecoveryEnabled": is_enabled });
    days.into_iter().for_each(|days| model["RecoveryPeriodInDays"] = days.into());
    json!({ "PointInTimeRecoverySpecification": model })
}

fn scaling(min: u32, max: u32) -> Json {
    json!({ "serverlessV2ScalingConfiguration": { "minCapacity": min, "maxCapacity": max } })
}

fn scaling_model(min: u32, max: u32, seconds: Option<u32>) -> Json {
    let mut model = json!({ "MinCapacity": min, "MaxCapacity": max });
    seconds.into_iter().for_each(|seconds| model["SecondsUntilAutoPause"] = seconds.into());
    json!({ "ServerlessV2ScalingConfiguration": model })
}

fn rows() -> Vec<Row> {
    let rule = |id: &str, days: u32| json!({ "id": id, "status": "Enabled", "expirationInDays": days });
    let rules = |rules: Json| json!({ "lifecycleConfiguration": { "rules": rules } });
    let stored = |id: &str, days: u32| json!({ "Id": id, "Status": "Enabled", "ExpirationInDays": days });
    let filled = |id: &str, days: u32| json!({ "Id": id, "Status": "Enabled", "ExpirationInDays": days, "Prefix": "" });
    let lifecycle = |rules: Json| json!({ "LifecycleConfiguration": { "Rules": rules, "TransitionDefaultMinimumObjectSize": "all_storage_classes_128K" } });
    let criterion = |severity: Json| json!({ "FindingCriteria": { "Criterion": { "severity": severity } } });
    let policy = json!({ "Statement": [{ "Effect": "Allow", "Action": "ecr:*", "Principal": "*" }] });

    vec![
        Row {
            name: "a removed object takes what AWS added to it",
            token: "ecr:Repository",
            old: json!({ "lifecyclePolicy": { "lifecyclePolicyText": "{}" } }),
            live: json!({ "LifecyclePolicy": { "LifecyclePolicyText": "{}", "RegistryId": "111122223333" } }),
            new: json!({}),
            known: json!({}),
            unknown: None,
        },
        Row {
            name: "a removed object leaves no property that depends on another",
            token: "dynamodb:Table",
            old: recovery(json!({ "pointInTimeRecoveryEnabled": true })),
            live: recovery_model(true, Some(35)),
            new: json!({}),
            known: json!({}),
            unknown: None,
        },
        Row {
            name: "a removed document goes whole",
            token: "ecr:Repository",
            old: json!({ "repositoryPolicyText": policy }),
            live: json!({ "RepositoryPolicyText": { "Version": "2008-10-17", "Statement": policy["Statement"] } }),
            new: json!({}),
            known: json!({}),
            unknown: None,
        },
        Row {
            name: "a removed object leaves only its create-only values",
            token: "eks:Cluster",
            old: json!({ "kubernetesNetworkConfig": { "elasticLoadBalancing": { "enabled": true } } }),
            live: json!({ "KubernetesNetworkConfig": { "IpFamily": "ipv4", "ElasticLoadBalancing": { "Enabled": true } } }),
            new: json!({}),
            known: json!({ "KubernetesNetworkConfig": { "IpFamily": "ipv4" } }),
            unknown: None,
        },
        Row {
            name: "a default goes when the flag beside it changes",
            token: "dynamodb:Table",
            old: recovery(json!({ "pointInTimeRecoveryEnabled": true })),
            live: recovery_model(true, Some(35)),
            new: recovery(json!({ "pointInTimeRecoveryEnabled": false })),
            known: recovery_model(false, None),
            unknown: Some(recovery_model(false, Some(35))),
        },
        Row {
            name: "a default goes when the number beside it changes",
            token: "rds:DbCluster",
            old: scaling(0, 4),
            live: scaling_model(0, 4, Some(300)),
            new: scaling(1, 4),
            known: scaling_model(1, 4, None),
            unknown: Some(scaling_model(1, 4, Some(300))),
        },
        Row {
            name: "a default stays at the top level and in an unchanged object",
            token: "sqs:Queue",
            old: json!({ "delaySeconds": 1 }),
            live: json!({ "DelaySeconds": 1, "VisibilityTimeout": 30 }),
            new: json!({ "delaySeconds": 2 }),
            known: json!({ "DelaySeconds": 2, "VisibilityTimeout": 30 }),
            unknown: None,
        },
        Row {
            name: "only the changed element of a list loses its defaults",
            token: "s3:Bucket",
            old: rules(json!([rule("a", 1), rule("b", 2)])),
            live: lifecycle(json!([filled("a", 1), filled("b", 2)])),
            new: rules(json!([rule("a", 1), rule("b", 3)])),
            known: lifecycle(json!([filled("a", 1), stored("b", 3)])),
            unknown: Some(lifecycle(json!([filled("a", 1), filled("b", 3)]))),
        },
        Row {
            name: "an object that AWS filled in loses its defaults when the program first sets a part of it",
            token: "lambda:Function",
            old: json!({ "timeout": 3 }),
            live: json!({ "Timeout": 3, "LoggingConfig": { "LogFormat": "Text", "LogGroup": "/aws/lambda/f" } }),
            new: json!({ "timeout": 3, "loggingConfig": { "logFormat": "JSON" } }),
            known: json!({ "Timeout": 3, "LoggingConfig": { "LogFormat": "JSON" } }),
            unknown: Some(
                json!({ "Timeout": 3, "LoggingConfig": { "LogFormat": "JSON", "LogGroup": "/aws/lambda/f" } }),
            ),
        },
        Row {
            name: "an entry of a map loses the alias that AWS added to it",
            token: "guardduty:Filter",
            old: json!({ "findingCriteria": { "criterion": { "severity": { "gte": 4 } } } }),
            live: criterion(json!({ "Gte": 4, "GreaterThanOrEqual": 4 })),
            new: json!({ "findingCriteria": { "criterion": { "severity": { "gte": 5 } } } }),
            known: criterion(json!({ "Gte": 5 })),
            unknown: Some(criterion(json!({ "Gte": 5, "GreaterThanOrEqual": 4 }))),
        },
        Row {
            name: "a value that the schema requires beside the change stays",
            token: "dynamodb:Table",
            old: recovery(json!({ "recoveryPeriodInDays": 7 })),
            live: recovery_model(true, Some(7)),
            new: recovery(json!({ "recoveryPeriodInDays": 14 })),
            known: recovery_model(true, Some(14)),
            unknown: None,
        },
    ]
}

#[tokio::test]
async fn each_value_follows_its_origin() {
    for Row { name, token, old, live, new, known, unknown } in rows() {
        for history in [History::Created, History::Switched, History::Imported] {
            for refreshes in [false, true] {
                let mut deployment = Deployment::new(history, token, &old, &live).await;
                if refreshes {
                    deployment.refresh().await;
                }
                let expected = unknown.as_ref().filter(|_| history != History::Created).unwrap_or(&known);
                assert_eq!(deployment.update(&new).await.unwrap(), *expected, "{name}: {history:?}, {refreshes}");
                assert_eq!(deployment.cloud.requests().len(), 1, "{name}");
            }
        }
    }
}

#[tokio::test]
async fn a_value_of_unknown_origin_goes_once_aws_refuses_it() {
    let table = (
        "dynamodb:Table",
        [true, false].map(|is_enabled| recovery(json!({ "pointInTimeRecoveryEnabled": is_enabled }))),
        [recovery_model(true, Some(35)), recovery_model(false, None)],
        "Invalid Request: Cannot specify RecoveryPeriodInDays when disabling point-in-time recovery.",
        "pointInTimeRecoverySpecification.recoveryPeriodInDays",
    );
    let cluster = (
        "rds:DbCluster",
        [scaling(0, 4), scaling(1, 4)],
        [scaling_model(0, 4, Some(300)), scaling_model(1, 4, None)],
        "SecondsUntilAutoPause can only be specified when minimum capacity is 0. (Service: Rds, Status Code: 400)",
        "serverlessV2ScalingConfiguration.secondsUntilAutoPause",
    );

    for (token, [old, new], [live, expected], message, path) in [table, cluster] {
        for history in [History::Switched, History::Imported] {
            let mut deployment = Deployment::new(history, token, &old, &live).await;
            deployment.refuse("InvalidRequest", message);
            assert_eq!(deployment.update(&new).await.unwrap(), expected, "{token} {history:?}");
            assert_eq!(deployment.cloud.requests().len(), 2);
            assert_eq!(
                deployment.take_warnings(),
                format!(
                    "AWS rejected the update with a message that mentions or may concern {path}, which the program \
                     does not set.\n  \
                     The update included the value that AWS had there, and is now sent again without it.\n  \
                     next step: to keep such a value, set it in the program."
                )
            );
        }
    }
}

#[tokio::test]
async fn a_refusal_removes_a_top_level_value_only_if_aws_filled_it_in() {
    let live = json!({ "DelaySeconds": 1, "VisibilityTimeout": 30 });
    for (history, is_changed, is_retried) in
        [(History::Created, false, true), (History::Created, true, false), (History::Switched, false, false)]
    {
        let mut deployment = Deployment::new(history, "sqs:Queue", &json!({ "delaySeconds": 1 }), &live).await;
        if is_changed {
            deployment.set("/VisibilityTimeout", 60.into());
        }
        deployment.refuse("InvalidRequest", "The visibility timeout does not fit the delay");
        let result = deployment.update(&json!({ "delaySeconds": 2 })).await;
        assert_eq!(result.ok(), is_retried.then(|| json!({ "DelaySeconds": 2 })), "{history:?} {is_changed}");
        assert_eq!(deployment.cloud.requests().len(), 1 + usize::from(is_retried));
    }
}

#[tokio::test]
async fn other_failures_are_not_retried() {
    for (code, message) in [
        ("AccessDenied", "not authorized to set SecondsUntilAutoPause"),
        ("InvalidRequest", "MinCapacity must not exceed MaxCapacity"),
    ] {
        let live = scaling_model(0, 4, Some(300));
        let mut deployment = Deployment::new(History::Switched, "rds:DbCluster", &scaling(0, 4), &live).await;
        deployment.refuse(code, message);
        let failure = deployment.update(&scaling(8, 4)).await.unwrap_err();
        assert!(matches!(&failure, Failure::Refused { message: text, .. } if text.contains(message)), "{failure:?}");
        assert_eq!((deployment.cloud.requests().len(), deployment.take_warnings()), (1, String::new()));
    }
}

#[tokio::test]
async fn a_refusal_never_removes_a_list() {
    let live = json!({ "Description": "a", "ManagedPolicyArns": ["arn:aws:iam::aws:policy/ReadOnlyAccess"] });
    let mut deployment = Deployment::new(History::Created, "iam:Role", &json!({ "description": "a" }), &live).await;
    deployment.refuse("InvalidRequest", "too many managed policy ARNs");
    assert!(deployment.update(&json!({ "description": "b" })).await.is_err());
    assert_eq!(deployment.model(), live);
}

#[tokio::test]
async fn a_console_setting_survives_a_tag_update_and_then_an_edit_of_its_sibling() {
    const DELAY: &str = "/ServerlessV2ScalingConfiguration/SecondsUntilAutoPause";
    let tagged = |max| {
        let mut program = scaling(0, max);
        program["tags"] = json!([{ "key": "team", "value": "core" }]);
        program
    };
    for (refreshes, final_delay) in [(false, 900), (true, 900), (false, 300), (true, 300)] {
        let live = scaling_model(0, 4, Some(300));
        let mut deployment = Deployment::new(History::Created, "rds:DbCluster", &scaling(0, 4), &live).await;
        deployment.set(DELAY, 900.into());
        if refreshes {
            deployment.refresh().await;
        }
        deployment.update(&tagged(4)).await.unwrap();
        // A value stays theirs even if they restore the default.
        deployment.set(DELAY, final_delay.into());
        for max in [8, 16] {
            assert_eq!(deployment.update(&tagged(max)).await.unwrap().pointer(DELAY), Some(&final_delay.into()));
        }
    }
}

#[tokio::test]
async fn a_console_setting_follows_its_element_through_a_reordering() {
    let rule = |id: &str, days: u32| json!({ "id": id, "status": "Enabled", "expirationInDays": days });
    let program = |rules: Json| json!({ "lifecycleConfiguration": { "rules": rules } });
    let stored = |id: &str| json!({ "Id": id, "Status": "Enabled", "ExpirationInDays": 1, "Prefix": "" });
    let live = json!({ "LifecycleConfiguration": { "Rules": [stored("a"), stored("b")] } });
    let old = program(json!([rule("a", 1), rule("b", 1)]));
    let mut deployment = Deployment::new(History::Created, "s3:Bucket", &old, &live).await;
    deployment.set("/LifecycleConfiguration/Rules/0/Prefix", "logs/".into());
    deployment.update(&program(json!([rule("c", 1), rule("b", 1), rule("a", 1)]))).await.unwrap();
    let model = deployment.update(&program(json!([rule("c", 1), rule("b", 2), rule("a", 2)]))).await.unwrap();
    let rules = model["LifecycleConfiguration"]["Rules"].as_array().unwrap();
    let prefixes: Vec<_> = rules.iter().map(|rule| (rule["Id"].as_str().unwrap(), rule["Prefix"].as_str())).collect();
    assert_eq!(prefixes, [("c", None), ("b", None), ("a", Some("logs/"))]);
}

#[tokio::test]
async fn a_value_that_appears_with_an_update_is_filled_in_even_after_an_import() {
    let mut deployment =
        Deployment::new(History::Imported, "rds:DbCluster", &scaling(1, 4), &scaling_model(1, 4, None)).await;
    deployment.cloud.with(|script| script.made_by_update = Some(scaling_model(0, 4, Some(300))));
    deployment.update(&scaling(0, 4)).await.unwrap();
    assert_eq!(deployment.update(&scaling(1, 4)).await.unwrap(), scaling_model(1, 4, None));
}

#[tokio::test]
async fn an_ignored_default_stays() {
    let live = scaling_model(0, 4, Some(300));
    let mut deployment = Deployment::new(History::Created, "rds:DbCluster", &scaling(0, 4), &live).await;
    deployment.ignore_changes = vec!["serverlessV2ScalingConfiguration.secondsUntilAutoPause".to_owned()];
    assert_eq!(deployment.update(&scaling(0, 8)).await.unwrap(), scaling_model(0, 8, Some(300)));
}

#[tokio::test]
async fn the_state_records_only_the_paths_of_foreign_values() {
    let mut live = scaling_model(0, 4, Some(300));
    live["Port"] = 5432.into();
    let mut deployment = Deployment::new(History::Created, "rds:DbCluster", &scaling(0, 4), &live).await;
    assert_eq!(deployment.state["__foreign"], Value::from(Map::new()));
    deployment.set("/ServerlessV2ScalingConfiguration/SecondsUntilAutoPause", 900.into());
    deployment.refresh().await;
    let expected = props(json!({ "serverlessV2ScalingConfiguration": { "secondsUntilAutoPause": true } }));
    assert_eq!(deployment.state["__foreign"], Value::from(expected));

    let state = deployment.state.clone();
    deployment.refresh().await;
    assert_eq!(deployment.state, state);
    // Without the key, every value counts as foreign.
    deployment.set("/Port", 5433.into());
    deployment.refresh().await;
    assert!(!deployment.state.contains_key("__foreign"));
}
