//! Continues a stack whose state records why AWS's values differ from the program's.

use serde_json::json;

use super::super::release::{model, steps};
use super::RELEASE;

mod slow {
    use super::*;

    #[test]
    fn next_update_resends_only_the_unconfirmed_and_the_write_only_value() {
        let cloud = RELEASE.cloud("stack");
        let sandbox = RELEASE.load_stack("stack", &cloud);
        sandbox.edit("team: sales", "team: support").unwrap();
        sandbox.edit("second/", "third/").unwrap();
        sandbox.up().unwrap();

        let rules = |bucket: &str| model(&cloud, bucket).unwrap()["LifecycleConfiguration"]["Rules"].clone();
        let dropped = rules("dropped");
        assert_eq!((&dropped[0]["Prefix"], dropped[0].get("ExpirationInDays")), (&json!("third/"), None));
        assert_eq!(rules("resent")[1]["ExpiredObjectDeleteMarker"], true);
        assert_eq!(model(&cloud, "unconfirmed").unwrap()["RetentionInDays"], 30);

        let calls = cloud.mutations().unwrap();
        let balancer = calls.iter().find(|call| call.type_name.ends_with("::LoadBalancer")).unwrap();
        let paths = Vec::from_iter(balancer.patch.iter().map(|it| it["path"].as_str().unwrap()));
        assert!(matches!(paths[..], [path] if path.starts_with("/Tags")), "{paths:?}");
    }

    #[test]
    fn unchanged_program_has_no_plan_and_a_refresh_shows_only_the_unconfirmed_value() {
        let cloud = RELEASE.cloud("stack");
        let sandbox = RELEASE.load_stack("stack", &cloud);
        assert_eq!(steps(&sandbox), [""; 0]);

        sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
        assert_eq!(steps(&sandbox), ["unconfirmed update"]);
    }
}
