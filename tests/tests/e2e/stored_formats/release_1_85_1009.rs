//! Opens what release 1.85.1009 stored.

use super::release::{Release, assert_contains, steps};
use crate::support::assert_settled;

const RELEASE: Release = Release("release-1.85.1009");

mod slow {
    use serde_json::Value as Json;
    use tests::harness::cloud::Cloud;
    use tests::harness::sandbox::Sandbox;

    use super::super::journal::shift_times;
    use super::*;
    use crate::support::run_with_consents;

    /// Opens `renamed` as if its run had just failed, because `__previous` expires.
    fn open_renamed() -> (Cloud, Sandbox) {
        let cloud = RELEASE.cloud("renamed");
        let sandbox = RELEASE.open_project("renamed", &cloud);
        let mut state = RELEASE.json("renamed/state.json");
        let records = state["deployment"]["resources"].as_array_mut().unwrap().iter_mut();
        for stored in records.filter_map(|record| record.pointer_mut("/outputs/__previous/plaintext")) {
            let mut previous: Json = stored.as_str().unwrap().parse().unwrap();
            shift_times(&mut previous[0]["at"], RELEASE.age("renamed"));
            *stored = previous.to_string().into();
        }
        std::fs::write(sandbox.program().join("state.json"), state.to_string()).unwrap();
        sandbox.succeed(&["stack", "import", "--file", "state.json"]).unwrap();
        (cloud, sandbox)
    }

    fn ids(cloud: &Cloud) -> Vec<String> {
        let mut ids = Vec::from_iter(cloud.all_resources().unwrap().into_iter().map(|(_, id, _)| id));
        ids.sort();
        ids
    }

    #[test]
    fn stack_plans_nothing_and_its_printed_exemption_covers_only_its_resource() {
        let cloud = RELEASE.cloud("stack");
        let sandbox = RELEASE.open_project("stack", &cloud);
        assert_eq!(steps(&sandbox), [""; 0]);

        sandbox.edit("tableName: orders", "tableName: orders-v2").unwrap();
        sandbox.up().unwrap();
        assert_settled(&sandbox);
        sandbox.edit("queueName: jobs", "queueName: jobs-v2").unwrap();
        assert_contains(&sandbox.up().unwrap_err().to_string(), "and lose its data");
    }

    #[test]
    fn printed_exemption_also_holds_under_the_default() {
        let cloud = RELEASE.cloud("stack");
        let sandbox = RELEASE.open_project("stack", &cloud);
        sandbox.succeed(&["config", "rm", "aws-native:protectData"]).unwrap();
        sandbox.edit("tableName: orders", "tableName: orders-v2").unwrap();
        sandbox.up().unwrap();
        assert_eq!(ids(&cloud)[1..], ["orders-v2"]);
    }

    #[test]
    fn failed_renames_are_finished_only_with_consent_for_the_old_table() {
        let (cloud, sandbox) = open_renamed();
        let consents = run_with_consents(&sandbox, &["up", "--yes", "--skip-preview"]);
        assert!(matches!(&consents[..], [only] if only.contains("'orders@")), "{consents:?}");
        assert_eq!(ids(&cloud), ["names", "orders-v2", "worker-v2"]);
    }

    /// The release stored a stamp for the table, and none for the function, which only the refresh proves.
    #[test]
    fn failed_renames_are_reverted_without_a_create() {
        let (cloud, sandbox) = open_renamed();
        sandbox.edit("orders-v2", "orders").unwrap();
        sandbox.edit("worker-v2", "worker").unwrap();
        let consents = run_with_consents(&sandbox, &["up", "--yes", "--refresh"]);
        assert!(matches!(&consents[..], [only] if only.contains("'orders-v2@")), "{consents:?}");
        assert_eq!(ids(&cloud), ["names", "orders", "worker"]);
        let calls = cloud.mutations().unwrap();
        assert!(calls.iter().all(|call| call.operation != "CreateResource"), "{calls:?}");
        assert_settled(&sandbox);
    }

    #[test]
    fn plain_revert_takes_the_table_back_and_names_the_refresh_for_the_function() {
        let (cloud, sandbox) = open_renamed();
        sandbox.edit("worker-v2", "worker").unwrap();
        assert_contains(&sandbox.up().unwrap_err().to_string(), "pulumi up --refresh");

        sandbox.edit("functionName: worker", "functionName: worker-v2").unwrap();
        sandbox.edit("orders-v2", "orders").unwrap();
        run_with_consents(&sandbox, &["up", "--yes"]);
        assert_eq!(ids(&cloud), ["names", "orders", "worker-v2"]);
    }
}
