//! The length and the form of all advice, over the types, codes and messages on which it depends.
#![allow(clippy::unwrap_used, reason = "tests panic on failure")]

use super::collision::Facts;
use super::*;
use crate::cloud::error::Report;
use crate::cloud::event::Hook;
use crate::diagnostics::redact::Secrets;
use crate::records::Namesake;

/// Beside AWS's text and the identifiers, and including the pointer to the manual.
const MAX_LENGTH: usize = 475;
const ID: &str = "\u{1}";
const DENIED: &str = "User: u is not authorized to perform: s3:CreateBucket";

fn error(code: &str, message: &str) -> CloudError {
    CloudError::new(CloudErrorKind::Service { code: code.to_owned() }, message)
}

fn urn(resource: Resource) -> Urn {
    Urn::new("dev", "test", None, resource.token(), "thing").unwrap()
}

fn all_facts(urn: &Urn) -> [Facts; 7] {
    let found = || Existence::Found(ID.to_owned());
    let namesake = Namesake { urn: urn.clone(), id: ID.to_owned(), replaced_by: None };
    [
        Facts::default(),
        Facts { replaces: Some("old".to_owned()), ..Facts::default() },
        Facts { existence: Existence::Absent, ..Facts::default() },
        Facts { existence: found(), ..Facts::default() },
        Facts { existence: found(), replaces: Some("old".to_owned()), ..Facts::default() },
        Facts { existence: found(), replaces: Some(ID.to_owned()), ..Facts::default() },
        Facts { existence: found(), namesake: Some(namesake), ..Facts::default() },
    ]
}

/// Checks the message of every operation that can fail with this error.
fn check(resource: Resource, error: &CloudError) {
    let (urn, inputs) = (urn(resource), Map::new());
    let plan = Plan { conditional: ["engine".to_owned()].into_iter().collect(), ..Plan::default() };
    let mut messages = vec![
        partly_created(resource, &urn, error),
        unread_create(resource, &urn, error),
        read(resource, ID, error),
        list(resource, error),
        unsettled_update(resource, &plan, &urn, error),
        delete(resource, &urn, ID, false, error),
        delete(resource, &urn, ID, true, error),
    ];
    messages.extend(all_facts(&urn).iter().map(|facts| create(resource, &urn, &inputs, error, facts)));
    messages.extend(unfinished::collided_with_missing(error));
    let format = id_format(resource);
    let unpatchable = unpatchable_properties(resource).join(", ");
    if unpatchable.is_empty() {
        let orders = [Order::DeletesFirst, Order::MayCollide, Order::SameName, Order::HoldsData, Order::CreatesFirst];
        messages.extend(
            orders.map(|order| update(Attempt { resource, urn: &urn, plan: &plan, order, write: None }, error)),
        );
    }
    for message in &messages {
        let advice = message.strip_prefix(&error.message).unwrap();
        let identifiers =
            [urn.as_str(), resource.token(), resource.cfn_type(), &format, &unpatchable, "s3:CreateBucket"];
        let words = identifiers.iter().fold(advice.to_owned(), |words, identifier| words.replacen(identifier, "", 1));
        assert!(words.len() <= MAX_LENGTH, "{} characters: {advice}", words.len());
        let lines = Vec::from_iter(advice.lines().skip(1).map(|line| line.split(':').next().unwrap()));
        assert!(matches!(lines[..], ["  next step", .., "  more"] | ["  more"]), "{advice}");
        assert!(advice.matches("next step").count() <= 1, "{advice}");
        assert!(advice.lines().all(|line| !line.contains(urn.as_str()) || line.starts_with("    pulumi ")), "{advice}");
    }
}

#[test]
fn advice_is_short_for_every_code_and_message() {
    let messages = [
        "m",
        DENIED,
        &format!("{DENIED} with an explicit deny"),
        &format!("{DENIED} because no resource control policy allows it"),
        "Access Denied",
        "Rate exceeded",
        "quota",
        "the bucket is not empty",
        "deletion protection is enabled",
        "Engine cannot be changed",
        "Invalid engine",
        "Model validation failed (#/Arn: x)",
        "Value at 'desiredState' failed to satisfy constraint",
        "Value at 'identifier' failed to satisfy constraint",
    ];
    let kinds = [
        CloudErrorKind::Unreachable,
        CloudErrorKind::TimedOut,
        CloudErrorKind::Canceled,
        CloudErrorKind::NotStarted,
        CloudErrorKind::Malformed,
        CloudErrorKind::MadeBefore,
    ];

    let bucket = generated::resource("aws-native:s3:Bucket").unwrap();
    for (code, _) in ErrorClass::known() {
        for message in messages {
            check(bucket, &CloudError { existing: Some(ID.into()), ..error(code, message) });
        }
        let report = Some(Box::new(Report { message: "no".to_owned(), failed_hooks: vec![Hook::default()] }));
        check(bucket, &CloudError { report, ..error(code, "no") });
    }
    for (kind, kept) in kinds.iter().flat_map(|kind| [(kind, true), (kind, false)]) {
        check(bucket, &CloudError { kept, ..CloudError::new(kind.clone(), "m") });
    }
}

#[test]
fn advice_is_short_for_every_type() {
    let errors = [
        error("AccessDenied", DENIED),
        error("AlreadyExists", "m"),
        error("NotUpdatable", "m"),
        error("UnsupportedAction", "m"),
        error("Validation", "m"),
    ];
    for resource in generated::resources() {
        for error in &errors {
            check(resource, error);
        }
    }
}

#[test]
fn advice_is_short_for_a_change_that_no_update_can_make() {
    let database = generated::resource("aws-native:rds:DbInstance").unwrap();
    let (urn, path) = (urn(database), "engineLifecycleSupport");
    let mut plan = Plan::default();
    plan.detailed.insert(path.to_owned(), crate::model::requests::ChangeKind::Update);
    let message = unsettled_update(database, &plan, &urn, &error("NotUpdatable", ""));
    assert!(message.contains("`ignoreChanges`"), "{message}");
    assert!(message.len() - urn.as_str().len() - database.cfn_type().len() - path.len() <= MAX_LENGTH, "{message}");
}

#[test]
fn change_that_the_service_never_makes_gets_the_advice_of_its_row() {
    let group = generated::resource("aws-native:logs:LogGroup").unwrap();
    let mut plan = Plan::default();
    plan.detailed.insert("logGroupClass".to_owned(), crate::model::requests::ChangeKind::Update);
    let message = unsettled_update(group, &plan, &urn(group), &error("NotUpdatable", ""));
    assert!(message.contains("declare a new log group") && !message.contains("--replace"), "{message}");
}

#[test]
fn no_type_that_holds_data_is_advised_a_forced_replacement_after_a_refused_update() {
    let plan = Plan { conditional: ["engine".to_owned()].into_iter().collect(), ..Plan::default() };
    for resource in generated::resources() {
        let message = unsettled_update(resource, &plan, &urn(resource), &error("NotUpdatable", "m"));
        let is_forced = message.contains("--replace") || message.contains("replaceOnChanges");
        let holds_data = existence::is_stateful(resource.cfn_type());
        assert_eq!((is_forced, message.contains("declare a second resource")), (!holds_data, holds_data), "{message}");
    }
}

#[test]
fn delete_that_timed_out_advises_deploying_only_its_resource() {
    let bucket = generated::resource("aws-native:s3:Bucket").unwrap();
    let timed_out = CloudError::new(CloudErrorKind::TimedOut, "m");
    let message = |urn: &Urn, is_replaced| delete(bucket, urn, ID, is_replaced, &timed_out);
    let (plain, pattern) = (urn(bucket), Urn::new("dev", "test", None, bucket.token(), "*").unwrap());
    assert!(message(&plain, false).contains(&format!("\n    pulumi up --target '{plain}' --stack <STACK>\n")));
    // No edit of the program reaches a replaced resource.
    assert!(!message(&plain, true).contains("customTimeouts"));
    let message = message(&pattern, false);
    assert!(message.contains("Avoid `--target`") && !message.contains(pattern.as_str()), "{message}");
}

#[test]
fn import_is_advised_only_for_a_resource_that_is_known_to_exist() {
    let bucket = generated::resource("aws-native:s3:Bucket").unwrap();
    let urn = urn(bucket);
    for (code, class) in ErrorClass::known() {
        let error = CloudError { existing: Some(ID.into()), ..error(code, "m") };
        for facts in all_facts(&urn) {
            let message = create(bucket, &urn, &Map::new(), &error, &facts);
            let expected = matches!(facts.existence, Existence::Found(_)) && is_about_the_resource(class);
            let needs_proof = message.contains("If the request succeeded, import");
            // Without a read, the user must find the resource and fill in its id.
            let needs_id = class == ErrorClass::AlreadyExists
                && facts.existence == Existence::Unknown
                && message.contains("thing <BucketName>");
            assert_eq!(message.contains("import") && !needs_proof && !needs_id, expected, "{code}: {message}");
        }
    }
}

#[test]
fn type_without_a_name_is_not_advised_another_name() {
    let advice = |token: &str, replaces: Option<&str>| {
        let resource = generated::resource(token).unwrap();
        let facts = Facts { replaces: replaces.map(str::to_owned), ..Facts::default() };
        create(resource, &urn(resource), &Map::new(), &error("AlreadyExists", "m"), &facts)
    };

    for token in ["aws-native:securityhub:Standard", "aws-native:ec2:VpcGatewayAttachment"] {
        let (new, replacement) = (advice(token, None), advice(token, Some("old")));
        let import = format!("\n    pulumi import --stack dev {token} thing <");
        let steps = [import.as_str(), "remove this one", "deletes it", "`aliases`"];
        assert!(steps.iter().all(|step| new.contains(step)) && !new.contains("another name"), "{new}");
        assert!(replacement.contains("next step: revert the change"), "{replacement}");
    }
    assert!(advice("aws-native:logs:LogGroup", Some("old")).contains("next step: choose another name"));
}

#[test]
fn collision_of_a_type_without_a_lookup_names_the_alias_before_another_name() {
    let bucket = generated::resource("aws-native:s3vectors:VectorBucket").unwrap();
    let text = create(bucket, &urn(bucket), &Map::new(), &error("AlreadyExists", "m"), &Facts::default());
    let steps = ["next step: find out who has the name", "`aliases`", "choose another name", "thing <VectorBucketArn>"];
    let positions = steps.map(|step| text.find(step));
    assert!(positions[0].is_some() && positions.is_sorted(), "{text}");
}

#[test]
fn secret_id_is_a_placeholder_in_the_import() {
    let group = generated::resource("aws-native:logs:LogGroup").unwrap();
    let secrets = Secrets::of([&Map::from([("logGroupName".to_owned(), Value::secret("o'clock-42"))])]);
    let facts = Facts { secrets, ..Facts::default() };
    for (id, end) in [("o'clock-42", " thing <LogGroupName>"), ("public", " thing 'public' --stack dev")] {
        let command = collision::import_command(group, &urn(group), Some(id), &facts);
        assert!(command.ends_with(end), "{command}");
    }
}

#[test]
fn urn_with_a_wildcard_is_never_a_target() {
    let role = generated::resource("aws-native:iam:Role").unwrap();
    let urn = Urn::new("dev", "test", None, role.token(), "*").unwrap();
    let (inputs, model) = (Map::from([("path".to_owned(), "/team/".into())]), serde_json::json!({}));
    let half_created = beyond_update::unapplied_create_only(role, &urn, &inputs, Some(&model));
    let refresh = hidden::RefreshStep { urn: &urn, reverted: &[] };
    for message in [half_created.unwrap(), hidden::blocking(&[], refresh), ignored::blocking(&[], refresh)] {
        assert!(message.contains("Avoid `--target`") && !message.contains(urn.as_str()), "{message}");
    }
}
