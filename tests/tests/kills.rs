//! Twelve kills of the provider and of the engine; `make kill COUNT=210` does more.
#![cfg(target_os = "linux")]
#![allow(clippy::unwrap_used, reason = "tests panic on failure")]

use tests::scenarios::kills::tally::Outcome;

mod slow {
    use super::*;

    #[test]
    fn interrupted_resources_are_saved_or_reported() {
        let tally = tests::scenarios::kills::run(12, 1, &mut |line| eprintln!("{line}")).unwrap();
        assert_eq!((tally.count(Outcome::Lost), tally.doubled), (0, 0), "{tally}");
        // A kill between two calls almost always interrupts a request.
        assert!(tally.count(Outcome::PickedUp) > 0, "{tally}");
        assert!(tally.collisions > 0, "{tally}");
    }
}
