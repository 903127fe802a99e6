//! Replaces and deletes the resources of the stack, by what their state and the claims of a run record.

use serde_json::json;

use super::super::histories::claims::{digest, publish};
use super::super::histories::stack::load;
use super::super::release::{assert_contains, model};
use super::super::release_1_85_1001;
use super::super::run::Run;
use super::super::state::State;
use super::RELEASE;
use crate::support::assert_error;

#[tokio::test]
async fn claim_in_the_temporary_folder_keeps_an_original_that_the_program_may_want() {
    let (cloud, state, run) = load(RELEASE).await;
    // The folder's name ends with the digest of the engine's address.
    let recorded = RELEASE.only_name("stack/temporary");
    let folder = format!("{}-{}", recorded.rsplit_once('-').unwrap().0, digest(&run.engine));
    let _lock = publish(&RELEASE.path("stack/temporary").join(recorded), &folder, &cloud, &run);
    assert_error(run.delete(&state.replaced("renamed-table")).await, "orders was not deleted");
    assert!(model(&cloud, "orders").is_some());

    let other_run = Run::start(&cloud, &state.entry("default")).await;
    other_run.delete(&state.replaced("renamed-table")).await.unwrap();
    assert_eq!(model(&cloud, "orders"), None);
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn other_account_cannot_delete_a_resource_without_an_arn() {
        let cloud = RELEASE.cloud("stack");
        let state = State::load(RELEASE, "stack/state.json");
        let run = Run::start_in_account(&cloud, &state.entry("default"), "999999999999").await;
        let expected = "belongs to account 123456789012, but the credentials are for account 999999999999";
        assert_error(run.delete(&state.entry("network")).await, expected);
        assert_eq!(cloud.mutations().unwrap().len(), 0);
    }

    #[tokio::test]
    async fn only_the_replacement_of_an_earlier_state_is_blamed_on_a_refresh() {
        let (_cloud, state, run) = load(RELEASE).await;
        let program = json!({"cidrBlock": "10.9.0.0/16"});
        assert_eq!(run.diff(&state.entry("network"), &program).await.unwrap().replaces, ["cidrBlock"]);
        assert_eq!(run.warnings(), "");

        let earlier = State::load(release_1_85_1001::RELEASE, "stack/state.json");
        run.diff(&earlier.entry("network"), &program).await.unwrap();
        assert_contains(&run.warnings(), "if you did not edit cidrBlock");
    }

    #[tokio::test]
    async fn resource_that_a_revert_gave_up_is_deleted_although_the_program_has_no_name() {
        let (cloud, state, run) = load(RELEASE).await;
        let logs = state.entry("reverted");
        assert_eq!(run.diff(&logs, &logs.program_without("logGroupName")).await.unwrap().replaces, [""; 0]);
        run.delete(&state.replaced("reverted")).await.unwrap();
        assert_eq!(model(&cloud, "named"), None);
    }
}
