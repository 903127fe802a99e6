//! Continues a stack with consents in `allowDataLossOnce`, and a run in which a process of the release has published them.

use super::super::histories::claims::publish;
use super::super::release::{assert_contains, model, steps};
use super::super::run::Run;
use super::super::state::State;
use super::RELEASE;
use crate::support::{assert_error, assert_settled};

#[test]
fn stack_plans_nothing_and_its_consent_covers_only_its_record() {
    let cloud = RELEASE.cloud("consents");
    let sandbox = RELEASE.open_project("consents", &cloud);
    assert_eq!(steps(&sandbox), [""; 0]);

    sandbox.edit("\"orders\"", "\"orders-v2\"").unwrap();
    sandbox.up().unwrap();
    assert_settled(&sandbox);
    sandbox.edit("\"orders-v2\"", "\"orders-v3\"").unwrap();
    assert_contains(&sandbox.up().unwrap_err().to_string(), "and lose its data");
}

#[tokio::test]
async fn facts_of_an_up_make_a_delete_a_removal_and_pass_on_its_consent() {
    let (cloud, state) = (RELEASE.cloud("consents"), State::load(RELEASE, "consents/state.json"));
    let run = Run::start(&cloud, &state.entry("default")).await;
    let _lock = publish(&RELEASE.path("consents/facts"), "runs", &cloud, &run);
    assert_error(run.delete(&state.entry("queue")).await, "and lose its data");
    run.delete(&state.entry("table")).await.unwrap();
    assert_eq!(model(&cloud, "orders"), None);
}

mod slow {
    use super::*;

    #[test]
    fn spent_consent_does_not_cover_the_successor_with_the_same_inputs() {
        let cloud = RELEASE.cloud("consents");
        let sandbox = RELEASE.open_project("consents", &cloud);
        sandbox.edit("\"second\"", "\"third\"").unwrap();
        assert_contains(&sandbox.up().unwrap_err().to_string(), "and lose its data");
        assert_eq!(cloud.mutations().unwrap().len(), 0);
    }
}
