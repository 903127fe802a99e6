//! Entries of lists and maps that a read returns and an update rejects.

use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, History, NOTHING, with};

const HISTORIES: [History; 3] = [History::Created, History::Switched, History::Imported];
const DOMAIN: &str = "opensearchservice:Domain";
const DETECTOR: &str = "guardduty:Detector";
const OPTION: &str = "override_main_response_version";

fn domain(size: u32, option: Option<&str>) -> Json {
    let model = json!({"EBSOptions": {"VolumeSize": size}, "AdvancedOptions": {"own": "1", "other": "false"}});
    with(&model, &json!({"AdvancedOptions": {OPTION: option}}))
}

fn features(s3: &str, eks: Option<&str>) -> Json {
    let all = [("EKS_RUNTIME_MONITORING", eks), ("S3_DATA_EVENTS", Some(s3)), ("RUNTIME_MONITORING", Some("DISABLED"))];
    all.into_iter().filter_map(|(name, status)| Some(json!({"Name": name, "Status": status?}))).collect()
}

#[tokio::test]
async fn an_option_goes_only_while_it_is_unwritten_and_off() {
    for history in HISTORIES {
        for (options, live, sent) in [
            (json!(null), "false", None),
            (json!({"own": "1", "other": "false"}), "false", None),
            (json!(null), "true", Some("true")),
            (json!({"own": "1", "other": "false", OPTION: "false"}), "false", Some("false")),
        ] {
            let program =
                |size: u32| with(&json!({"ebsOptions": {"volumeSize": size}}), &json!({"advancedOptions": options}));
            let mut deployment = Deployment::new(history, DOMAIN, &program(10), &domain(10, Some(live))).await;
            for size in [20, 30] {
                deployment.cloud.with(|script| script.dictated = Some(domain(size, Some(live))));
                assert_eq!(
                    deployment.update(&program(size)).await.unwrap(),
                    domain(size, sent),
                    "{history:?} {options}"
                );
                assert_eq!(deployment.take_warnings(), "", "{history:?} {options}");
            }
        }
    }
}

#[tokio::test]
async fn a_feature_goes_only_while_it_is_unwritten_and_disabled() {
    let listed = |name: &str, status: &str| json!({"enable": true, "features": [{"name": name, "status": status}]});
    for history in [History::Created, History::Switched] {
        for (program, live, sent) in [
            (json!({"enable": true}), "DISABLED", None),
            (listed("S3_DATA_EVENTS", "ENABLED"), "DISABLED", None),
            (listed("S3_DATA_EVENTS", "ENABLED"), "ENABLED", Some("ENABLED")),
            (listed("EKS_RUNTIME_MONITORING", "DISABLED"), "DISABLED", Some("DISABLED")),
        ] {
            let live = json!({"Enable": true, "Features": features("ENABLED", Some(live))});
            let mut deployment = Deployment::new(history, DETECTOR, &program, &live).await;
            let edited = with(&program, &json!({"findingPublishingFrequency": "ONE_HOUR"}));
            let model = deployment.update(&edited).await.unwrap();
            let mut expected = features("ENABLED", sent);
            // AWS rejects its successor beside a feature that the program lists.
            if program["features"][0]["name"] == "EKS_RUNTIME_MONITORING" {
                expected.as_array_mut().unwrap().pop();
            }
            assert_eq!(model["Features"], expected, "{history:?} {program}");
        }
    }
}

#[tokio::test]
async fn a_new_feature_stops_an_edit_of_the_list_only_if_it_is_enabled() {
    let program = |status: &str| {
        let runtime = json!({"name": "RUNTIME_MONITORING", "status": "DISABLED"});
        json!({"features": [{"name": "S3_DATA_EVENTS", "status": status}, runtime]})
    };
    for (status, expected) in [("DISABLED", Some(features("ENABLED", None))), ("ENABLED", None)] {
        let live = json!({"Features": features("DISABLED", None)});
        let mut deployment = Deployment::new(History::Created, DETECTOR, &program("DISABLED"), &live).await;
        deployment.set("/Features", features("DISABLED", Some(status)));
        let sent = deployment.update(&program("ENABLED")).await.ok();
        assert_eq!(sent.map(|model| model["Features"].clone()), expected);
    }
}

#[tokio::test]
async fn an_imported_option_that_is_on_is_compared_like_any_other() {
    let program = json!({"ebsOptions": {"volumeSize": 10}, "advancedOptions": {"own": "1", "other": "false"}});
    assert_eq!(Deployment::imported(DOMAIN, &domain(10, Some("false"))).await.plan(&program), NOTHING);
    let plan = Deployment::imported(DOMAIN, &domain(10, Some("true"))).await.plan(&program);
    assert_eq!(plan, [format!("Delete advancedOptions.{OPTION}")]);
}
