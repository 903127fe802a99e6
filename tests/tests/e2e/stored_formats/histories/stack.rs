//! Continues the resources of a stack whose last `pulumi up` failed.

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;

use super::super::bucket::Bucket;
use super::super::release::{Release, assert_contains, model};
use super::super::run::Run;
use super::super::state::State;
use super::super::tools::copy_folder;
use crate::support::assert_error;

const RECOVERY: &str = "pointInTimeRecoverySpecification/pointInTimeRecoveryEnabled";

pub(in crate::stored_formats) async fn load(release: Release) -> (Cloud, State, Run) {
    let cloud = release.cloud("stack");
    let state = State::load_as_recent(release, "stack");
    let run = Run::start(&cloud, &state.entry("default")).await;
    (cloud, state, run)
}

/// One property of each entry of a list in a resource's model, sorted.
fn column(cloud: &Cloud, identifier: &str, list: &str, property: &str) -> Vec<String> {
    let model = model(cloud, identifier).unwrap();
    let mut values = Vec::from_iter(model[list].as_array().unwrap().iter().map(|it| it[property].as_str().unwrap()));
    values.sort_unstable();
    values.into_iter().map(str::to_owned).collect()
}

pub(in crate::stored_formats) async fn value_that_aws_filled_in_goes_beside_a_change_and_a_foreign_one_stays(
    release: Release,
) {
    let (cloud, state, run) = load(release).await;
    let table = state.entry("replicas");
    let [first, second] = [0, 1].map(|index| format!("/replicas/{index}/{RECOVERY}"));
    run.update(&table, &table.program_with(&[(&first, json!(false)), (&second, json!(false))])).await;
    let replicas = &model(&cloud, &table.id).unwrap()["Replicas"];
    let expected = [
        json!({"PointInTimeRecoveryEnabled": false}),
        json!({"PointInTimeRecoveryEnabled": false, "RecoveryPeriodInDays": 7}),
    ];
    assert_eq!([0, 1].map(|index| replicas[index]["PointInTimeRecoverySpecification"].clone()), expected);

    let table = state.entry("secret-table");
    run.update(&table, &table.program_with(&[(&format!("/{RECOVERY}"), json!(false))])).await;
    assert_eq!(model(&cloud, &table.id).unwrap()["PointInTimeRecoverySpecification"], expected[0]);
}

pub(in crate::stored_formats) async fn verified_entry_is_removed_without_a_warning(release: Release) {
    let (cloud, state, run) = load(release).await;
    // The record of `held` has digests too.
    for (name, remaining) in [("verified", &[][..]), ("held", &["data"])] {
        let role = state.entry(name);
        run.update(&role, &role.program_with(&[("/policies", json!([]))])).await;
        assert_eq!(run.warnings(), "", "{name}");
        let policies = model(&cloud, name).unwrap()["Policies"].as_array().cloned().unwrap_or_default();
        assert_eq!(Vec::from_iter(policies.iter().map(|policy| policy["PolicyName"].as_str().unwrap())), remaining);
    }
}

pub(in crate::stored_formats) async fn entry_that_a_failed_update_added_is_removed_after_a_revert(release: Release) {
    let (cloud, state, run) = load(release).await;
    let role = state.entry("held");
    let program = role.program_with(&[("/policies", json!([role.program()["policies"][0]]))]);
    let refreshed = run.refresh(&role).await;
    assert_eq!(run.changed_paths(&refreshed, &program).await, ["policies[1]"]);
    run.update(&refreshed, &program).await;
    assert_eq!(column(&cloud, "held", "Policies", "PolicyName"), ["data", "logs"]);
}

pub(in crate::stored_formats) async fn removing_a_rule_that_names_its_source_keeps_a_foreign_one_with_the_same_ports(
    release: Release,
) {
    let (cloud, state, run) = load(release).await;
    let group = state.entry("resolved");
    run.update(&group, &group.program_with(&[("/securityGroupIngress", json!([]))])).await;
    assert_eq!(column(&cloud, &group.id, "SecurityGroupIngress", "SourceSecurityGroupId"), ["sg-0000000000000000b"]);
}

pub(in crate::stored_formats) async fn refresh_still_warns_about_a_widened_rule(release: Release) {
    let (_cloud, state, run) = load(release).await;
    run.refresh(&state.entry("suspects")).await;
    let warnings = run.warnings();
    assert_contains(&warnings, "securityGroupIngress lost an item");
    assert_contains(&warnings, "0.0.0.0/0");
}

pub(in crate::stored_formats) async fn resource_that_no_read_has_found_is_replaced_by_creating_first(release: Release) {
    let (_cloud, state, run) = load(release).await;
    let logs = state.entry("missing");
    let diff = run.diff(&logs, &logs.program()).await.unwrap();
    assert_eq!(diff.replaces, ["id"]);
    assert!(!diff.delete_before_replace);
}

pub(in crate::stored_formats) async fn reverted_rename_takes_the_table_back(release: Release) {
    let (cloud, state, run) = load(release).await;
    let table = state.entry("renamed-table");
    let program = table.program_with(&[("/tableName", json!("orders"))]);
    let refusal = assert_error(run.diff(&table, &program).await, "orders-v2 and lose its data");
    let run = Run::start_with_consent(&cloud, &state.entry("default"), &refusal).await;
    assert_eq!(run.diff(&table, &program).await.unwrap().replaces, ["tableName"]);
    assert_eq!(run.create(&table.urn, &program).await.unwrap(), "orders");
    run.delete(&state.replaced("renamed-table")).await.unwrap();
    assert!(model(&cloud, "orders").is_some());
    assert_eq!(cloud.mutations().unwrap().len(), 0);
}

pub(in crate::stored_formats) async fn bucket_is_emptied_when_it_is_deleted(release: Release) {
    let (cloud, state, run) = load(release).await;
    for name in ["emptied", "secret-emptied"] {
        let bucket = state.entry(name);
        let url = format!("{}/{name}/file.txt", cloud.url());
        ureq::put(url).header("authorization", Bucket::AUTHORIZATION).send("content").unwrap();
        assert_eq!(run.changed_paths(&bucket, &bucket.program()).await, [""; 0]);
        let refusal = assert_error(run.delete(&bucket).await, "and lose its data");
        Run::start_with_consent(&cloud, &state.entry("default"), &refusal).await.delete(&bucket).await.unwrap();
        assert_eq!(model(&cloud, name), None::<Json>);
    }
}

pub(in crate::stored_formats) async fn object_keeps_its_settings_and_its_owner(release: Release) {
    let (_cloud, state, run) = load(release).await;
    let object = state.entry("object");
    assert_eq!(run.changed_paths(&object, &object.program()).await, [""; 0]);
    for name in ["cacheControl", "metadata", "tags"] {
        assert_eq!(run.changed_paths(&object, &object.program_without(name)).await, [name]);
    }
    // Only an object with another owner mark needs a record in the journal.
    assert!(!run.folder().join("objects").exists());
}

pub(in crate::stored_formats) async fn forced_replacement_of_a_renamed_object_overwrites_it(release: Release) {
    let (cloud, state, run) = load(release).await;
    let object = state.entry("renamed-object");
    let source = json!({value::json::SIGNATURE_KEY: "c44067f5952c0a294b673a41bacd8c17", "text": "second"});
    let program = object.program_with(&[("/source", source)]);
    assert_error(run.create(&object.urn, &program).await, "was not created by this resource");
    copy_folder(&release.path("stack/journal"), run.folder());
    run.create(&object.urn, &program).await.unwrap();
    assert_eq!(Bucket(&cloud).objects()["renamed.txt"], "second");
}

pub(in crate::stored_formats) async fn provider_in_another_region_leaves_resources_and_deletes_them_where_they_are(
    release: Release,
) {
    let cloud = release.cloud("stack");
    let state = State::load(release, "stack/state.json");
    let run = Run::start_with(&cloud, &state.entry("default"), &json!({"region": "eu-west-2"})).await;
    for name in ["network", "secret-network", "extension", "custom"] {
        let entry = state.entry(name);
        assert_eq!(run.diff(&entry, &entry.program()).await.unwrap().replaces, [""; 0], "{name}");
    }
    assert_contains(&run.warnings(), "existing resources stay in eu-west-1");
    for entry in ["network", "secret-network", "extension"].map(|name| state.entry(name)) {
        assert!(model(&cloud, &entry.id).is_some());
        run.delete(&entry).await.unwrap();
        assert_eq!(model(&cloud, &entry.id), None);
    }
}
