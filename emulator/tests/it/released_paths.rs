//! Renamed methods still work under their released names.

use std::time::SystemTime;

use emulator::{Clock, Options, Rule, WhichCalls};

#[test]
fn renamed_methods_keep_their_released_names() {
    assert_eq!(Clock::by_hand(SystemTime::UNIX_EPOCH).now(), SystemTime::UNIX_EPOCH);
    let client = crate::support::Client::start(&[serde_json::json!({"typeName": "A::B::C"})], Options::default());
    let admin = client.emulator.admin();
    assert_eq!(admin.vain_rules(&Rule::read("{ when: { type: X }, then: twice }").unwrap()).len(), 1);
    client.call("ListResourceRequests", &serde_json::json!({}));
    assert_eq!(admin.log(&WhichCalls::default()).len(), 1);
    admin.forget_log();
    assert!(admin.log(&WhichCalls::default()).is_empty());
}
