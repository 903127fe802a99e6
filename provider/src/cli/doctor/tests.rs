//! The report on a stack of which a part was not read. No case reaches AWS.

use anyhow::anyhow;

use super::*;
use crate::cli::stack::Settings;

const EMPTY: &str = r#"{"deployment": {}}"#;

fn stack(settings: Result<Settings>, export: &str) -> Stack {
    let state = State::parse(export.as_bytes()).ok_or_else(|| anyhow!("the export is damaged"));
    Stack { name: Some("dev".to_owned()), settings: Some(settings), state }
}

async fn printed(stack: &Stack) -> String {
    let mut out = Vec::new();
    check_stack(stack, None, Catalog::built_in(), &mut Report::new(&mut out)).await;
    String::from_utf8(out).unwrap()
}

#[track_caller]
fn assert_omitted(report: &str, labels: &[&str], reason: &str) {
    for label in labels {
        assert!(report.contains(&format!("{label:<12} not checked, because {reason}")), "{label} in:\n{report}");
    }
}

#[tokio::test]
async fn unreadable_settings_are_the_only_failure() {
    for export in [EMPTY, "{"] {
        let report = printed(&stack(Err(anyhow!("incorrect passphrase")), export)).await;
        assert_eq!(report.matches("FAILED").count(), 1, "{report}");
        assert!(report.starts_with("stack        dev\nstack        FAILED: incorrect passphrase\n"), "{report}");
        assert_omitted(&report, &[&["protectData", "lock"][..], &account::LABELS].concat(), UNREAD_SETTINGS);
        assert_eq!(report.contains("none needs a step"), export == EMPTY, "{report}");
    }
}

#[tokio::test]
async fn invalid_setting_is_the_only_failure() {
    let mut settings = Settings::default();
    settings.own.insert("protectData".to_owned(), "perhaps".into());
    let report = printed(&stack(Ok(settings), EMPTY)).await;
    assert_eq!(report.matches("FAILED").count(), 1, "{report}");
    assert_omitted(&report, &[&["protectData"][..], &account::LABELS].concat(), INVALID_SETTINGS);
}

#[test]
fn resources_that_were_not_checked_say_so_and_fail_nothing() {
    let odd_record = r#"{"deployment": {"resources": [{"type": "a", "id": 1}]}}"#;
    for (export, has_unknown_types, expected) in [
        (r#"{"deployment": {"resou"#, false, "not checked, because the state was not read"),
        (odd_record, false, "not checked, because a record"),
        (EMPTY, true, "not checked in full"),
    ] {
        let mut out = Vec::new();
        let mut report = Report::new(&mut out);
        check_resources(&stack(Ok(Settings::default()), export), Catalog::built_in(), has_unknown_types, &mut report);
        assert!(report.has_gaps && !report.has_errors && report.doubts.is_empty());
        let report = String::from_utf8(out).unwrap();
        assert!(report.starts_with(&format!("resources    {expected}")), "{report}");
    }
}

#[test]
fn newer_type_or_input_names_a_permission_until_its_schema_is_stored() {
    let (describe, list) = ("needs cloudformation:DescribeType", "cloudformation:ListTypes");
    for (token, inputs, expected) in [
        ("lantern:Vault", "{}", &["aws-native:lantern:Vault.", describe, list][..]),
        ("sqs:Queue", r#"{"hue": "red"}"#, &["aws-native:sqs:Queue.hue.", describe]),
        ("lantern:Vault", r#"{"__schema": "stored"}"#, &[]),
        ("sqs:Queue", r#"{"hue": "red", "__schema": "stored"}"#, &[]),
        ("s3:Bucket", r#"{"bucketName": "files", "forceDestroy": true, "__defaults": []}"#, &[]),
        ("index:ExtensionResource", r#"{"type": "AWS::Lantern::Vault"}"#, &[]),
    ] {
        let record = format!(r#"{{"type": "aws-native:{token}", "custom": true, "inputs": {inputs}}}"#);
        let stack = stack(Ok(Settings::default()), &format!(r#"{{"deployment": {{"resources": [{record}]}}}}"#));
        let mut out = Vec::new();
        let mut report = Report::new(&mut out);
        assert_eq!(check_types(&stack, Catalog::built_in(), &mut report), expected.contains(&list));
        assert!(!report.has_errors && report.doubts.is_empty());
        let report = String::from_utf8(out).unwrap();
        assert!(expected.iter().all(|part| report.contains(part)), "{report}");
        assert_eq!((report.is_empty(), report.contains(list)), (expected.is_empty(), expected.contains(&list)));
    }
}

#[test]
fn protection_has_three_states() {
    for (flag, losses, expected) in [
        (None, "[]", "default: `pulumi up` needs consent to delete data, and `pulumi destroy` does not\n"),
        (None, r#"["orders"]"#, "default: `pulumi up` needs consent to delete data, except for the resources in"),
        (Some("true"), "[]", "on\n"),
        (Some("true"), r#"["orders"]"#, "on, except for the resources in `allowDataLoss`\n"),
        (Some("false"), r#"["orders"]"#, "off: every run"),
    ] {
        let (mut settings, mut out) = (Settings::default(), Vec::new());
        settings.own.extend(flag.map(|flag| ("protectData".to_owned(), flag.into())));
        settings.own.insert("allowDataLoss".to_owned(), losses.into());
        check_settings(&stack(Ok(settings), EMPTY), &mut Report::new(&mut out));
        let report = String::from_utf8(out).unwrap();
        assert!(report.contains(&format!("protectData  {expected}")), "{report}");
    }
}
