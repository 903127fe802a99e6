//! STS: identities, roles and sessions.

use super::{element, start, start_in};
use emulator::{Clock, Options, Switches};
use std::time::{Duration, SystemTime};

const ROLE: &str = "RoleArn=arn%3Aaws%3Aiam%3A%3A222222222222%3Arole%2Fpath%2Fdeploy&RoleSessionName=me%40home";

#[test]
fn assumed_role_keys_act_in_the_role_account() {
    let folder = tempfile::tempdir().unwrap();
    let client = start_in(folder.path(), Switches::default());
    let own = client.query("sts", "111111111111", "Action=GetCallerIdentity&Version=2011-06-15").text;
    assert_eq!(element(&own, "Account").as_deref(), Some("111111111111"));
    let form = format!("Action=AssumeRole&{ROLE}&DurationSeconds=900&Tags.member.1.Key=a&Tags.member.1.Value=b");
    let assumed = client.query("sts", "111111111111", &form);
    assert_eq!(assumed.status, 200, "{}", assumed.text);
    let arn = "arn:aws:sts::222222222222:assumed-role/deploy/me@home";
    assert_eq!(element(&assumed.text, "Arn").as_deref(), Some(arn));
    let role_id = element(&assumed.text, "AssumedRoleId").unwrap();
    assert!(role_id.starts_with("AROA") && role_id.ends_with(":me@home"), "{role_id}");
    let key = element(&assumed.text, "AccessKeyId").unwrap();
    assert!(key.starts_with("ASIA") && key.len() == 20, "{key}");
    let second = client.query("sts", "111111111111", &form);
    assert_ne!(element(&second.text, "AccessKeyId").as_deref(), Some(&*key), "every session has its own key");
    client.emulator.stop();

    let client = start_in(folder.path(), Switches::default());
    let who = client.query("sts", &key, "Action=GetCallerIdentity").text;
    assert_eq!(element(&who, "Arn").as_deref(), Some(arn));
    assert_eq!(element(&who, "Account").as_deref(), Some("222222222222"));
    assert_eq!(element(&who, "UserId"), Some(role_id));
    let token = client.query("sts", &key, "Action=GetSessionToken").text;
    let session_response = element(&token, "AccessKeyId").unwrap();
    let who = client.query("sts", &session_response, "Action=GetCallerIdentity").text;
    assert_eq!(element(&who, "Arn").as_deref(), Some(arn));
}

#[test]
fn assumed_role_uses_the_id_of_its_resource() {
    let mut client = start(Options::default());
    client.account = "222222222222";
    let created = client.create("AWS::IAM::Role", &serde_json::json!({"RoleName": "deploy"}));
    assert_eq!(created["OperationStatus"], "SUCCESS", "{created}");
    let id = client.read("AWS::IAM::Role", "deploy")["RoleId"].as_str().unwrap().to_owned();
    let assumed = client.query("sts", "111111111111", &format!("Action=AssumeRole&{ROLE}"));
    assert_eq!(element(&assumed.text, "AssumedRoleId"), Some(format!("{id}:me@home")));
}

#[test]
fn web_identity_gets_a_session_and_its_claims_are_returned() {
    let clock = Clock::manual(SystemTime::UNIX_EPOCH + Duration::from_secs(1_800_000_000));
    let client = start(Options { clock, ..Options::default() });
    // {"sub":"repo:me","aud":["sts.amazonaws.com"],"iss":"https://tokens.example.com"}
    let claims =
        "eyJzdWIiOiJyZXBvOm1lIiwiYXVkIjpbInN0cy5hbWF6b25hd3MuY29tIl0sImlzcyI6Imh0dHBzOi8vdG9rZW5zLmV4YW1wbGUuY29tIn0";
    let form = format!("Action=AssumeRoleWithWebIdentity&Version=2011-06-15&{ROLE}&WebIdentityToken=e30.{claims}.x");
    let kind = "content-type: application/x-www-form-urlencoded\r\n";
    let response = client.send("POST", "/", kind, &form);
    assert_eq!(response.status, 200, "{}", response.text);
    for (name, expected) in [
        ("SubjectFromWebIdentityToken", "repo:me"),
        ("Audience", "sts.amazonaws.com"),
        ("Provider", "tokens.example.com"),
        ("Expiration", "2027-01-15T09:00:00Z"),
    ] {
        assert_eq!(element(&response.text, name).as_deref(), Some(expected));
    }
}

#[test]
fn invalid_assume_role_requests_are_rejected() {
    let client = start(Options::default());
    for (form, code, message) in [
        ("RoleSessionName=me", "ValidationError", "Value null at 'roleArn' failed"),
        ("RoleArn=arn%3Aaws%3Aiam%3A%3A222222222222%3Arole%2Fa", "ValidationError", "Value null at 'roleSessionName'"),
        ("RoleArn=deploy&RoleSessionName=me", "ValidationError", "deploy is invalid"),
        (
            &format!("{ROLE}&DurationSeconds=899"),
            "ValidationError",
            "Member must have value greater than or equal to 900",
        ),
        (&format!("{ROLE}&DurationSeconds=43201"), "ValidationError", "less than or equal to 43200"),
        (&format!("{ROLE}&DurationSeconds=x"), "MalformedInput", "not an integer"),
    ] {
        let response = client.query("sts", "111111111111", &format!("Action=AssumeRole&{form}"));
        assert_eq!((response.status, element(&response.text, "Code").as_deref()), (400, Some(code)), "{form}");
        assert!(response.text.contains(message), "{form}: {}", response.text);
    }
    let form = format!("Action=AssumeRoleWithWebIdentity&{ROLE}&WebIdentityToken=none");
    let response = client.query("sts", "1", &form);
    assert_eq!(element(&response.text, "Code").as_deref(), Some("InvalidIdentityToken"));
}
