//! The values that a refused update is sent again without, and those that it keeps.

use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, History, with};

/// A refused update. `edit` is a merge patch of the program.
struct Case {
    token: &'static str,
    history: History,
    program: Json,
    live: Json,
    edit: Json,
    message: &'static str,
}

impl Case {
    /// Returns the model of the second attempt, if there is one.
    async fn refused(self) -> Option<Json> {
        let mut deployment = Deployment::new(self.history, self.token, &self.program, &self.live).await;
        deployment.refuse("InvalidRequest", self.message);
        let model = deployment.update(&with(&self.program, &self.edit)).await.ok();
        assert_eq!(deployment.cloud.requests().len(), 1 + usize::from(model.is_some()), "{}", self.message);
        model
    }
}

#[tokio::test]
async fn a_filled_value_goes_at_any_depth() {
    let group = Case {
        token: "eks:Nodegroup",
        history: History::Created,
        program: json!({"launchTemplate": {"id": "lt-1", "version": "1"}, "releaseVersion": "a"}),
        live: json!({"LaunchTemplate": {"Id": "lt-1", "Name": "web", "Version": "1"}, "ReleaseVersion": "a"}),
        edit: json!({"releaseVersion": "b"}),
        message: "Either provide launch template ID or launch template name in the request.",
    };
    let expected = json!({"LaunchTemplate": {"Id": "lt-1", "Version": "1"}, "ReleaseVersion": "b"});
    assert_eq!(group.refused().await, Some(expected));

    for (message, is_retried) in
        [("No log group is allowed here", true), ("Invalid value '/aws/lambda/f'", true), ("Bad format", false)]
    {
        let function = Case {
            token: "lambda:Function",
            history: History::Created,
            program: json!({"timeout": 3, "loggingConfig": {"logFormat": "Text"}}),
            live: json!({"Timeout": 3, "LoggingConfig": {"LogFormat": "Text", "LogGroup": "/aws/lambda/f"}}),
            edit: json!({"timeout": 4}),
            message,
        };
        assert_eq!(
            function.refused().await,
            is_retried.then(|| json!({"Timeout": 4, "LoggingConfig": {"LogFormat": "Text"}}))
        );
    }
}

#[tokio::test]
async fn a_common_word_does_not_remove_a_distant_value() {
    let group = Case {
        token: "eks:Nodegroup",
        history: History::Created,
        program: json!({"launchTemplate": {"id": "lt-1"}, "labels": {"a": "1"}}),
        live: json!({"LaunchTemplate": {"Id": "lt-1", "Name": "web"}, "Labels": {"a": "1"}}),
        edit: json!({"labels": {"!": "1"}}),
        message: "The name of a label is invalid on the web",
    };
    assert_eq!(group.refused().await, None);
}

/// Other updates keep the values.
#[tokio::test]
async fn a_node_group_can_be_upgraded() {
    let program = json!({"version": "1.32"});
    let live = json!({"Version": "1.32", "ReleaseVersion": "1.32.1", "AmiType": "AL2023_x86_64_STANDARD"});
    let custom = json!({"launchTemplate": {"id": "lt-1", "version": "1"}});
    let custom_live = with(&live, &json!({"AmiType": "CUSTOM", "LaunchTemplate": {"Id": "lt-1", "Version": "1"}}));
    for (program, live, edit, change) in [
        (&program, &live, json!({"version": "1.33"}), json!({"Version": "1.33", "ReleaseVersion": null})),
        (&program, &live, json!({"labels": {"a": "b"}}), json!({"Labels": {"a": "b"}})),
        (
            &custom,
            &custom_live,
            json!({"launchTemplate": {"version": "2"}}),
            json!({"LaunchTemplate": {"Version": "2"}, "Version": null, "ReleaseVersion": null}),
        ),
        (&custom, &custom_live, json!({"labels": {"a": "b"}}), json!({"Labels": {"a": "b"}})),
    ] {
        for history in [History::Created, History::Switched, History::Imported] {
            let mut deployment = Deployment::new(history, "eks:Nodegroup", program, live).await;
            assert_eq!(deployment.update(&with(program, &edit)).await.unwrap(), with(live, &change), "{history:?}");
        }
    }
}

#[tokio::test]
async fn the_filled_values_of_a_feature_go_with_its_switch() {
    for (token, switch, cfn_switch, key) in [
        ("rds:DbCluster", "performanceInsightsEnabled", "PerformanceInsightsEnabled", "PerformanceInsightsKmsKeyId"),
        ("rds:DbInstance", "enablePerformanceInsights", "EnablePerformanceInsights", "PerformanceInsightsKMSKeyId"),
    ] {
        let case = Case {
            token,
            history: History::Created,
            program: json!({switch: true}),
            live: json!({cfn_switch: true, key: "k", "PerformanceInsightsRetentionPeriod": 7, "BackupRetentionPeriod": 1}),
            edit: json!({switch: false}),
            message: "To enable Performance Insights, the feature must be set to true",
        };
        assert_eq!(case.refused().await, Some(json!({cfn_switch: false, "BackupRetentionPeriod": 1})));
    }
}

#[tokio::test]
async fn an_empty_list_goes_from_an_object_that_the_refusal_names() {
    for history in [History::Created, History::Switched] {
        let logging = json!({"Enabled": true, "LogGroupName": "g"});
        let application = Case {
            token: "emrserverless:Application",
            history,
            program: json!({"releaseLabel": "a", "monitoringConfiguration": {"cloudWatchLoggingConfiguration": {"enabled": true, "logGroupName": "g"}}}),
            live: json!({"ReleaseLabel": "a", "MonitoringConfiguration": {"CloudWatchLoggingConfiguration": with(&logging, &json!({"LogTypeMap": []}))}}),
            edit: json!({"releaseLabel": "b"}),
            message: "Value at 'monitoringConfiguration.cloudWatchLoggingConfiguration.logTypes' failed to satisfy constraint",
        };
        assert_eq!(
            application.refused().await.unwrap()["MonitoringConfiguration"]["CloudWatchLoggingConfiguration"],
            logging
        );
        let function = Case {
            token: "lambda:Function",
            history,
            program: json!({"timeout": 3}),
            live: json!({"Timeout": 3, "Layers": [], "ImageConfig": {"Command": ["a"], "EntryPoint": []}}),
            edit: json!({"timeout": 4}),
            message: "imageConfig has an empty member",
        };
        assert_eq!(function.refused().await, Some(json!({"Timeout": 4, "ImageConfig": {"Command": ["a"]}})));
    }
}

/// A valid value of unknown origin stays.
#[tokio::test]
async fn an_imported_value_goes_only_if_the_schema_rejects_it() {
    for (token, live, message, is_retried) in [
        (
            "amplify:Branch",
            json!({"Stage": "NONE"}),
            "Model validation failed (#/Stage: NONE is not a valid enum value)",
            true,
        ),
        ("amplify:Branch", json!({"Stage": "BETA"}), "The stage BETA does not allow this", false),
        (
            "iam:Role",
            json!({"Description": "\u{2603}"}),
            "Model validation failed (#/Description: failed validation constraint)",
            true,
        ),
    ] {
        let edit = json!({"tags": [{"key": "a", "value": "b"}]});
        let case = Case { token, history: History::Imported, program: json!({}), live, edit, message };
        assert_eq!(
            case.refused().await,
            is_retried.then(|| json!({"Tags": [{"Key": "a", "Value": "b"}]})),
            "{message}"
        );
    }
}

#[tokio::test]
async fn only_the_keys_that_aws_calls_extraneous_go() {
    let tag = |value: &str| json!({"Key": "team", "Value": value, "PropagateAtLaunch": true});
    let read = with(&tag("a"), &json!({"ResourceId": "g", "ResourceType": "auto-scaling-group"}));
    let program = |value: &str| json!({"tags": [{"key": "team", "value": value, "propagateAtLaunch": true}]});
    let group = Case {
        token: "autoscaling:AutoScalingGroup",
        history: History::Switched,
        program: program("a"),
        live: json!({"Tags": [read], "NewSetting": 1}),
        edit: program("b"),
        message: "Model validation failed (#/Tags/0: extraneous key [ResourceId] is not permitted\n#/Tags/0: extraneous key [ResourceType] is not permitted)",
    };
    assert_eq!(group.refused().await, Some(json!({"Tags": [tag("b")], "NewSetting": 1})));
    let queue = Case {
        token: "sqs:Queue",
        history: History::Imported,
        program: json!({"delaySeconds": 1}),
        live: json!({"DelaySeconds": 1, "Id": "q", "NewSetting": 1}),
        edit: json!({"delaySeconds": 2}),
        message: "Model validation failed (#: extraneous key [Id] is not permitted)",
    };
    assert_eq!(queue.refused().await, Some(json!({"DelaySeconds": 2, "NewSetting": 1})));
}

#[tokio::test]
async fn values_that_protect_stay_although_the_refusal_names_them() {
    let bucket = json!({
        "PublicAccessBlockConfiguration": {"BlockPublicAcls": true, "RestrictPublicBuckets": true},
        "OwnershipControls": {"Rules": [{"ObjectOwnership": "BucketOwnerEnforced"}]},
        "BucketEncryption": {"ServerSideEncryptionConfiguration": [{"BucketKeyEnabled": false}]},
    });

    for (token, live, edit, message) in [
        (
            "s3:Bucket",
            bucket,
            json!({"accessControl": "PublicRead"}),
            "PublicAccessBlockConfiguration has BlockPublicAcls and RestrictPublicBuckets; OwnershipControls has \
             ObjectOwnership 'BucketOwnerEnforced'; see BucketEncryption and BucketKeyEnabled",
        ),
        (
            "rds:DbInstance",
            json!({"EngineVersion": "8.0.35", "DeletionProtection": true}),
            json!({"dbInstanceClass": "db.x"}),
            "RDS does not support DBInstanceClass=db.x with EngineVersion='8.0.35' and deletion protection",
        ),
        (
            "elasticache:CacheCluster",
            json!({"EngineVersion": "7.1"}),
            json!({"cacheNodeType": "x"}),
            "Not for this engine version",
        ),
    ] {
        let case = Case { token, history: History::Created, program: json!({}), live, edit, message };
        assert_eq!(case.refused().await, None, "{token}");
    }
}

#[tokio::test]
async fn a_value_that_states_the_absence_of_a_protection_goes() {
    let kms = json!({"encryptionConfiguration": {"kmsEncryptionConfig": {"awskmsKeyArn": "k"}}});
    let [plain, encrypted] =
        [json!({"NoEncryptionConfig": "NoEncryption"}), json!({"KMSEncryptionConfig": {"AWSKMSKeyARN": "k"}})]
            .map(|it| json!({"EncryptionConfiguration": it}));
    type Nest = fn(&Json) -> Json;
    let destinations: [(Nest, Nest); 2] = [
        (
            |it| json!({"extendedS3DestinationConfiguration": it}),
            |it| json!({"ExtendedS3DestinationConfiguration": it}),
        ),
        (
            |it| json!({"extendedS3DestinationConfiguration": {"s3BackupConfiguration": it}}),
            |it| json!({"ExtendedS3DestinationConfiguration": {"S3BackupConfiguration": it}}),
        ),
    ];

    for (program, live) in destinations {
        for history in [History::Imported, History::Switched] {
            let case = Case {
                token: "kinesisfirehose:DeliveryStream",
                history,
                program: program(&json!({"bucketArn": "b"})),
                live: live(&with(&plain, &json!({"BucketARN": "b"}))),
                edit: program(&kms),
                message: "Exactly one of NoEncryptionConfig and KMSEncryptionConfig must be specified",
            };
            assert_eq!(case.refused().await, Some(live(&with(&encrypted, &json!({"BucketARN": "b"})))));
        }
    }
}

#[tokio::test]
async fn a_protection_that_is_false_stays() {
    let case = Case {
        token: "rds:DbInstance",
        history: History::Created,
        program: json!({}),
        live: json!({"PubliclyAccessible": false}),
        edit: json!({"dbInstanceClass": "db.x"}),
        message: "PubliclyAccessible is not supported for db.x",
    };
    assert_eq!(case.refused().await, None);
}
