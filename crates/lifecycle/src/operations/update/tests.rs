//! What follows a write, without a cloud.
#![allow(clippy::unwrap_used, clippy::panic, reason = "a failure here is the test's failure")]

use serde_json::json;
use value::Urn;

use super::planned::patch_failure;
use super::start::Unsent;
use super::*;
use crate::cloud::{CloudError, CloudErrorKind, UpdateFailure};
use crate::state::stored::tests::{map, run, thing};

const CREATED: &str = "create size=1 password=*a -> size=1";

/// Starts an update to `news` after `history`, with a read of `size=1`, and lets `check` end it.
fn update(history: &str, news: &str, ignored: &[&str], check: impl FnOnce(&Start<'_>, &Model)) {
    let request = UpdateRequest {
        id: "a".to_owned(),
        urn: Urn::new("dev", "test", None, "aws-native:test:Thing", "a").unwrap(),
        state: run(history),
        news: map(news),
        old_inputs: None,
        ignore_changes: ignored.iter().map(|path| (*path).to_owned()).collect(),
        timeout: None,
        preview: false,
    };
    let (lifecycle, model) = (Lifecycle::new(thing(), &None, None), json!({"size": 1}));
    let sides = lifecycle.sides(&request).for_update();
    let update = Update::of(lifecycle, &request, &sides).unwrap();
    let awaited = Awaited { state: Cow::Borrowed(&sides.state), still_open: sides.state.open_request() };
    check(&Start::of(&update, awaited, &model).unwrap(), &model);
}

fn rejected(is_accepted: bool, model: Option<Model>) -> UpdateFailure {
    let mut error = CloudError::new(CloudErrorKind::Service { code: "InvalidRequest".to_owned() }, "no");
    error.accepted = is_accepted;
    UpdateFailure { model, unsettled: false, open_request: None, error }
}

/// The entry that an update stores, and whether it has succeeded.
fn stored(start: &Start<'_>, end: Result<End, Failure>) -> Option<(StateEntry, bool)> {
    match start.finish(end.ok()?).0 {
        Ok(entry) => Some((entry, true)),
        Err(Failure::InitFailed { state, .. }) => Some((*state, false)),
        Err(other) => panic!("{other}"),
    }
}

#[test]
fn ordinary_update_has_no_recovery_and_doubts_a_stale_read() {
    update(CREATED, "size=2 password=*a", &[], |start, _| {
        assert!(!start.recovery.finishes_create && !start.recovery.finishes_update && start.recovery.unsent.is_none());
        let stale = start.end_after_write(None, map("size=1")).1;
        assert!(stale.needs_read && stale.warnings.len() == 1);
        let (end, doubts) = start.end_after_write(None, map("size=2"));
        let (entry, has_succeeded) = stored(start, end).unwrap();
        assert!(!doubts.needs_read && doubts.warnings.is_empty());
        assert!(has_succeeded && entry.is_current(&map("size=2 password=*a")));
    });
}

#[test]
fn edit_of_a_value_that_aws_never_returns_warns_without_another_read() {
    update("create size=1 key=k -> size=1", "size=1 key=x", &[], |start, _| {
        let doubts = start.end_after_write(None, map("size=1")).1;
        assert!(!doubts.needs_read);
        assert!(
            matches!(&doubts.warnings[..], [only] if only.contains("does not confirm key")),
            "{:?}",
            doubts.warnings
        );
    });
}

#[test]
fn failed_write_stores_a_state_only_if_it_may_have_had_an_effect() {
    for (news, is_accepted, read, is_stored) in [
        ("size=2 password=*a", true, 1, false),
        ("size=2 password=*a", true, 2, true),
        ("size=1 password=*b", true, 1, true),
        ("size=1 password=*b", false, 1, false),
    ] {
        update(CREATED, news, &[], |start, model| {
            let end = start.end_after_failure(model, rejected(is_accepted, Some(json!({"size": read}))), |_| {});
            let found = stored(start, end).map(|(entry, has_succeeded)| (entry.has_unfinished_update(), has_succeeded));
            assert_eq!(found, is_stored.then_some((true, false)), "{news} {is_accepted} {read}");
        });
    }
}

#[test]
fn update_after_a_failed_one_starts_from_what_is_applied() {
    update(
        "create size=1 key=k -> size=1 key=k; fail-update size=1 key=x -> size=1",
        "size=1 key=k",
        &[],
        |start, _| {
            assert!(start.recovery.finishes_update);
            assert_eq!(start.write().old, &map("size=1"));
        },
    );
}

#[test]
fn request_that_may_still_run_lets_no_empty_patch_settle_the_state() {
    update("create size=1 -> size=1; open-update size=2 -> size=1", "size=1", &[], |start, _| {
        let end = start.end_without_write(None, map("size=1"));
        assert!(matches!(end, Err(Failure::Refused { code: Code::Aborted, .. })));
    });
}

#[test]
fn mark_of_unsent_values_stays_only_while_they_are_ignored() {
    let history = format!("{CREATED}; fail-update size=1 password=*b -> size=1; refresh -> size=1");
    update(&history, "size=1 password=*a", &["password"], |start, _| {
        assert!(matches!(start.recovery.unsent, Some(Unsent::Stays(_))));
        assert!(stored(start, start.end_without_write(None, map("size=1"))).unwrap().0.is_unsettled());
    });
    update(&history, "size=1 password=*a", &[], |start, _| {
        assert!(matches!(start.recovery.unsent, Some(Unsent::Restored(..))));
        assert!(!stored(start, start.end_after_write(None, map("size=1")).0).unwrap().0.is_unsettled());
    });
}

#[test]
fn inapplicable_patch_is_reported_as_a_bug() {
    let error = patch::verify::applied(&json!({}), &[patch::operation::Operation::Remove { path: "/A".to_owned() }])
        .unwrap_err();
    let Failure::Refused { code: Code::FailedPrecondition, message } = patch_failure(thing().resource, &error) else {
        panic!("another failure")
    };
    assert_eq!(
        message,
        "updating resource: the patch does not apply to the resource, even after a second read (remove /A: invalid path); \
         this is a bug in the aws-native provider, please report it with the type AWS::Test::Thing"
    );
}
