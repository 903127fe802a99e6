//! Copies of an input in a read, which the handler prefers to an edit of that input.

use serde_json::{Value as Json, json};

use super::{WRITERS, case, tag};
use crate::support::deployment::with;

/// A merge patch that sets one path.
fn at(path: &str, value: Json) -> Json {
    path.rsplit('/').fold(value, |value, name| json!({name: value}))
}

#[tokio::test]
async fn copy_is_omitted_from_the_edit_that_it_would_undo() {
    let (old, new) = (json!("Code {####}"), json!("Your code is {####}"));
    let prefixes = json!([{"Ipv4Prefix": "10.0.0.32/28"}]);
    let mut rows = vec![
        (
            "cognito:UserPool",
            "EmailVerificationSubject",
            old.clone(),
            new.clone(),
            "VerificationMessageTemplate/EmailSubject",
            old.clone(),
        ),
        (
            "cognito:UserPool",
            "EmailVerificationMessage",
            old.clone(),
            new.clone(),
            "VerificationMessageTemplate/EmailMessage",
            old.clone(),
        ),
        ("cognito:UserPool", "SmsVerificationMessage", old.clone(), new, "VerificationMessageTemplate/SmsMessage", old),
        ("dms:Endpoint", "MongoDbSettings/ServerName", json!("a"), json!("b"), "ServerName", json!("a")),
        ("dms:Endpoint", "MongoDbSettings/Port", json!(27017), json!(27018), "Port", json!(27017)),
        ("dms:Endpoint", "MicrosoftSqlServerSettings/DatabaseName", json!("a"), json!("b"), "DatabaseName", json!("a")),
        ("dms:Endpoint", "MicrosoftSqlServerSettings/Username", json!("a"), json!("b"), "Username", json!("a")),
        ("ec2:NetworkInterface", "Ipv4PrefixCount", json!(1), json!(2), "Ipv4Prefixes", prefixes.clone()),
        ("ec2:NetworkInterface", "Ipv4Prefixes", prefixes, Json::Null, "Ipv4PrefixCount", json!(1)),
        (
            "ec2:NetworkInterface",
            "Ipv6PrefixCount",
            json!(1),
            Json::Null,
            "Ipv6Prefixes",
            json!([{"Ipv6Prefix": "2001:db8:1::/80"}]),
        ),
        (
            "ec2:NatGateway",
            "SecondaryAllocationIds",
            json!(["eipalloc-1"]),
            Json::Null,
            "SecondaryPrivateIpAddresses",
            json!(["10.0.0.9"]),
        ),
        (
            "autoscaling:ScheduledAction",
            "Recurrence",
            json!("0 6 * * *"),
            json!("0 7 * * *"),
            "StartTime",
            json!("2030-01-01T06:00:00Z"),
        ),
        ("glue:Job", "MaxCapacity", json!(4), Json::Null, "AllocatedCapacity", json!(4)),
        ("glue:Job", "AllocatedCapacity", json!(4), Json::Null, "MaxCapacity", json!(4)),
    ];
    for (copy, value) in [
        ("AutoAcceptConfigs", json!([{"Channel": "VOICE", "AutoAccept": true}])),
        ("PhoneNumberConfigs", json!([{"Channel": "VOICE", "PhoneType": "SOFT_PHONE"}])),
    ] {
        rows.push(("connect:User", "PhoneConfig", json!({"AutoAccept": true}), Json::Null, copy, value.clone()));
        rows.push(("connect:User", "PhoneConfig/AutoAccept", json!(true), Json::Null, copy, value));
    }

    for (token, input, old, new, copy, value) in rows {
        let case = case(token, at(input, old)).filled(at(copy, value.clone()));
        case.sends(at(input, new.clone()), at(copy, Json::Null)).await;
        case.setting(at(copy, value)).sends_only(at(input, new)).await;
    }
}

#[tokio::test]
async fn copy_stays_in_any_other_edit() {
    let message =
        json!({"EmailMessage": "Code {####}", "EmailSubject": "Welcome", "DefaultEmailOption": "CONFIRM_WITH_CODE"});
    let program = json!({"EmailVerificationMessage": "Code {####}", "EmailVerificationSubject": "Welcome"});
    let pool = case("cognito:UserPool", program).filled(json!({"VerificationMessageTemplate": message}));
    pool.sends_only(json!({"MfaConfiguration": "OPTIONAL"})).await;
    pool.sends(
        json!({"EmailVerificationSubject": "Hello"}),
        at("VerificationMessageTemplate/EmailSubject", Json::Null),
    )
    .await;

    let interface = case("ec2:NetworkInterface", json!({"Ipv4PrefixCount": 1}));
    interface.filled(json!({"Ipv4Prefixes": [{"Ipv4Prefix": "10.0.0.32/28"}]})).sends_only(tag()).await;

    let gateway = case("ec2:NatGateway", json!({"SecondaryAllocationIds": ["eipalloc-1"]}));
    let gateway = gateway.filled(json!({"SecondaryPrivateIpAddresses": ["10.0.0.9"]}));
    gateway.sends_only(json!({"SecondaryAllocationIds": ["eipalloc-2"]})).await;
}

#[tokio::test]
async fn ignored_copy_stays() {
    let (start, edit) = (json!({"StartTime": "2030-01-01T06:00:00Z"}), json!({"Recurrence": "0 7 * * *"}));
    let action = case("autoscaling:ScheduledAction", json!({"Recurrence": "0 6 * * *"})).filled(start.clone());
    for writer in WRITERS {
        let mut deployment = action.deployed(writer).await;
        deployment.ignore_changes = vec!["startTime".to_owned()];
        assert_eq!(deployment.update(&action.edited(&edit)).await.unwrap(), with(&start, &edit), "{writer:?}");
    }
}
