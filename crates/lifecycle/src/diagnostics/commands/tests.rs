#![allow(clippy::unwrap_used, reason = "tests panic on failure")]

use super::Argument::{Known, Placeholder};
use super::*;

const QUEUE: &str = "aws-native:sqs:Queue";

fn urn(qualified_type: &str, name: &str) -> Urn {
    Urn::parse(&format!("urn:pulumi:prod::shop::{qualified_type}::{name}")).unwrap()
}

fn explicit() -> ProviderFlags {
    ProviderFlags::new(true, Known("eu-west-1"), None)
}

#[test]
fn command_names_the_stack_of_a_step_and_no_other() {
    let urn = urn(QUEUE, "jobs");
    for (pulumi, stack) in [(Pulumi::for_step(&urn), "prod"), (Pulumi::UNKNOWN_STACK, "<STACK>")] {
        let commands = [
            (pulumi.replace(&urn).unwrap(), "up --replace"),
            (pulumi.update(&urn).unwrap(), "up --target"),
            (pulumi.refresh_and_update(&urn).unwrap(), "up --refresh --target"),
            (pulumi.destroy(&urn).unwrap(), "destroy --target"),
            (pulumi.state_delete(Some(&urn)), "state delete"),
            (pulumi.set_config(&["--path"], "a[0]", Known(urn.as_str())), "config set --path 'a[0]'"),
        ];
        for (command, start) in commands {
            assert_eq!(command, format!("pulumi {start} '{urn}' --stack {stack}"));
        }
    }

    let message = Pulumi::UNKNOWN_STACK.remove_config("a.b");
    assert_eq!(Pulumi::for_step(&urn).fill_in(&message), "pulumi config rm 'a.b' --stack prod");
    assert_eq!(Pulumi::empty_state(), "pulumi state delete --all --stack <STACK>");
    assert!(REFRESH_FIRST.contains(&format!("`{}`", Pulumi::UNKNOWN_STACK.refresh())));
}

#[test]
fn no_flag_gets_a_urn_that_the_engine_reads_as_a_pattern() {
    for urn in [urn(QUEUE, "*.example.com"), urn(QUEUE, "GET /**"), urn(&format!("my:*:Site${QUEUE}"), "jobs")] {
        let pulumi = Pulumi::for_step(&urn);
        assert_eq!(pulumi.replace(&urn), Err(Wildcard { flag: "--replace" }));
        assert_eq!(pulumi.update(&urn), Err(Wildcard { flag: "--target" }));
        assert_eq!(pulumi.refresh_and_update(&urn), Err(Wildcard { flag: "--target" }));
        assert_eq!(pulumi.destroy(&urn), Err(Wildcard { flag: "--target" }));
    }

    // No other character has a meaning.
    assert!(Pulumi::UNKNOWN_STACK.replace(&urn(QUEUE, "[a-z]?.+")).is_ok());
}

#[test]
fn import_is_quoted_for_a_shell() {
    for (name, id, expected) in [
        ("my-queue_1.a", "a|b", "my-queue_1.a 'a|b'"),
        ("my queue", "a", "'my queue' 'a'"),
        ("q[$x]", "<a>", "'q[$x]' '<a>'"),
        ("it's", "o'clock", r"'it'\''s' 'o'\''clock'"),
    ] {
        let command = ProviderFlags::default().import_created(urn(QUEUE, name).as_str(), Some(id));
        assert_eq!(command, format!("pulumi import {QUEUE} {expected} --stack prod"));
    }

    for (name, id) in [("-y", "a"), ("jobs", "--yes")] {
        let command = ProviderFlags::default().import_created(urn(QUEUE, name).as_str(), Some(id));
        assert_eq!(command, format!("pulumi import --stack prod -- {QUEUE} {name} '{id}'"));
    }
}

#[test]
fn import_asks_for_the_parent_and_for_an_explicit_provider() {
    let child = format!("my:app:Site${QUEUE}");
    for (qualified_type, provider, options) in [
        (QUEUE, explicit(), "--provider <PROVIDER_URN>"),
        (child.as_str(), ProviderFlags::default(), "--parent <PARENT_URN>"),
        (child.as_str(), explicit(), "--parent <PARENT_URN> --provider <PROVIDER_URN>"),
    ] {
        let command = provider.import_created(urn(qualified_type, "jobs").as_str(), Some("a"));
        assert_eq!(command, format!("pulumi import --stack prod {QUEUE} jobs 'a' {options}"));
    }
}

#[test]
fn aws_command_has_the_region_and_the_profile() {
    for (region, profile, flags) in [
        (Known("eu-west-1"), None, "--region eu-west-1"),
        (Known("eu-west-1"), Some(Known("shop prod")), "--region eu-west-1 --profile 'shop prod'"),
        (Placeholder("REGION"), Some(Known("shop")), "--profile shop --region <REGION>"),
    ] {
        let provider = ProviderFlags::new(false, region, profile);
        assert_eq!(provider.request_status(None), format!("aws cloudcontrol list-resource-requests {flags}"));
        assert_eq!(
            provider.request_status(Some("r-1")),
            format!("aws cloudcontrol get-resource-request-status --request-token r-1 {flags}")
        );
    }

    let listing = ProviderFlags::default().request_status(None);
    assert_eq!(listing, "aws cloudcontrol list-resource-requests --region <REGION>");
    assert_eq!(aws_for_profile("sso login", "shop prod"), "aws sso login --profile 'shop prod'");
}

/// `sh -n` only parses.
#[test]
#[cfg(unix)]
fn shell_rejects_exactly_the_commands_with_a_placeholder() {
    let urn = urn(QUEUE, "it's <here>");
    let (pulumi, default) = (Pulumi::for_step(&urn), ProviderFlags::default());
    for (command, has_placeholder) in [
        (pulumi.replace(&urn).unwrap(), false),
        (pulumi.import(&urn, Known("<a>"), &default), false),
        (pulumi.import_converted("--discover"), false),
        (explicit().request_status(Some("r-1")), false),
        (Pulumi::empty_state(), true),
        (Pulumi::UNKNOWN_STACK.refresh(), true),
        (Pulumi::UNKNOWN_STACK.state_delete(Some(&urn)), true),
        (pulumi.state_delete(None), true),
        (pulumi.replace_any(), true),
        (pulumi.import(&urn, Placeholder("Name|Scope"), &default), true),
        (pulumi.import(&urn, Known("a"), &explicit()), true),
        (pulumi.set_config(&[], "aws-native:region", Placeholder("REGION")), true),
        (default.request_status(None), true),
    ] {
        let parsed = std::process::Command::new("sh").args(["-n", "-c", &command]).output().unwrap();
        assert_eq!(!parsed.status.success(), has_placeholder, "{command}");
    }
}

#[test]
fn import_option_is_yaml_for_the_same_string() {
    let plain = ["orders", "/shop/orders", "https://sqs.eu-west-1.amazonaws.com/1/jobs", "a1b2c3|prod"];
    let special = ["*.example.com", "123456789012", "1e3", "true", "No", "a: b", "a #b", "a:", "it's", r#"{"A":"b"}"#];
    for id in plain.into_iter().chain(special) {
        let step = import_option(id);
        let option: serde_json::Value = serde_saphyr::from_str(step.split('`').nth(1).unwrap()).unwrap();
        assert_eq!(option, serde_json::json!({"import": id}), "{step}");
        assert_eq!(step.contains(&format!("`import: {id}`")), plain.contains(&id), "{step}");
    }
}

#[test]
#[cfg(unix)]
fn own_command_has_the_path_of_the_plugin() {
    for (folder, home, expected) in [
        ("/opt/bin", Some("/home/ci"), format!("/opt/bin/{PROGRAM}")),
        ("/home/ci/.pulumi/plugins/v1", Some("/home/ci"), format!("~/.pulumi/plugins/v1/{PROGRAM}")),
        ("/home/ci/my shop", Some("/home/ci"), format!("~/'my shop/{PROGRAM}'")),
        ("/home/circle", Some("/home/ci"), format!("/home/circle/{PROGRAM}")),
        ("/my shop", Some(""), format!("'/my shop/{PROGRAM}'")),
        ("/opt", None, format!("/opt/{PROGRAM}")),
    ] {
        assert_eq!(invocation(&Path::new(folder).join(PROGRAM), home.map(Path::new)), expected);
    }

    assert_eq!(invocation(Path::new("/opt/bin/pulumi-converter-cloudformation"), None), PROGRAM);
}
