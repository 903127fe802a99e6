//! Every public path of the release at commit 9b73d87 still resolves.

#![allow(unused_imports, reason = "compiling these imports is the test")]

use std::time::SystemTime;

use emulator::{
    Action, Admin, AdminAccess, AdminError, ApiError, Auth, CallView, Cause, CfnResponse, CfnStatus, Change, Check,
    Class, Clock, Code, Coerce, Conditional, Credential, Credentials, Defaults, Denial, Detail, Drifted, Drive,
    Durability, Emulator, EmulatorBuilder, EmulatorError, FirstStatus, FunctionAction, FunctionError, FunctionRule,
    Glob, HandlerErrorCode, Imported, Latencies, LogLimit, Nulls, OnReadOnly, Operations, Options, Per, Place, Profile,
    ProfileError, References, RequestView, ResourceView, RetryAfter, Rule, RuleId, RuleView, SWITCHES, SchemaReport,
    SchemaSource, Selector, Size, Span, Subscription, Switch, Switches, Throttle, TlsFiles, Token, Told, TypeReport,
    Unprovisionable, What, Which, WhichCalls, WhichRequests, check_schemas, json_schemas,
};

mod faults {
    use emulator::faults::{
        Action, CallError, Case, Discarded, Failure, FailureMode, Glob, Hang, Hook, HookStatus, Lag, Lie, Moment,
        Named, Operations, Part, Per, PollError, Readback, Recase, Remnant, Reset, Rule, RuleId, Selector, Slow, Span,
        Stale, Stuck, StuckIn, Throttling, Truncate, Wait,
    };
}

mod fuzz {
    use emulator::fuzz::{identifier, log_file, patch_document, profile_file, request_body, schema_file};
}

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
