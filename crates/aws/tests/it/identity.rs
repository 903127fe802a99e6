//! Accounts and credentials through the real AWS SDK.

use aws::config;
use aws::identity::IdentityError;
use futures_util::future::join_all;

use super::http_responses::{client, configuration, connect, operation};
use super::server::{Reply, Server};

fn xml(status: u16, body: &str) -> Reply {
    Reply { content_type: "text/xml", ..Reply::json(status, body) }
}

pub const STORED: &str = "refresh and destroy read provider settings from the state, so after a change add `--run-program` \
    or run a plain `pulumi up` first";

const IDENTITY: &str = "<GetCallerIdentityResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\"><GetCallerIdentityResult>\
    <Arn>arn:aws:iam::111122223333:user/u</Arn><UserId>U</UserId><Account>111122223333</Account>\
    </GetCallerIdentityResult></GetCallerIdentityResponse>";

#[tokio::test]
async fn account_id_is_fetched_once() {
    let server = Server::start(|_, _| xml(200, IDENTITY)).await;
    let session = connect(&configuration(&server.url, &[])).unwrap();
    assert_eq!(session.known_account(), None);
    let (one, two) = tokio::join!(session.account(), session.account());
    assert_eq!((one.unwrap(), two.unwrap()), ("111122223333", "111122223333"));
    session.account().await.unwrap();
    assert_eq!(server.count("getcalleridentity"), 1);
    assert!(server.seen()[0].head.contains("user-agent: apn/1.1 (c7qiae2l6usvzoynupds6v7hf)"));
}

#[tokio::test]
async fn rejected_credentials_include_a_hint() {
    let server = Server::start(|_, _| {
        xml(
            403,
            "<ErrorResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\"><Error><Type>Sender</Type><Code>\
             ExpiredToken</Code><Message>The security token included in the request is expired</Message></Error>\
             <RequestId>r</RequestId></ErrorResponse>",
        )
    })
    .await;
    let session = connect(&configuration(&server.url, &[])).unwrap();
    let error = session.account().await.unwrap_err();
    assert!(matches!(error, IdentityError::Account { credentials: true, .. }), "{error:?}");
    assert_eq!(
        error.to_string(),
        format!(
            "could not get AWS account ID: STS returned ExpiredToken: The security token included in the request is \
             expired; renew the credentials in the settings `accessKey`, `secretKey` and `token`; {STORED}"
        )
    );
}

#[tokio::test]
async fn sts_throttling_does_not_suggest_renewing_credentials() {
    let server = Server::start(|_, _| {
        xml(
            400,
            "<ErrorResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\"><Error><Code>Throttling</Code>\
             <Message>Rate exceeded</Message></Error></ErrorResponse>",
        )
    })
    .await;
    let session = connect(&configuration(&server.url, &[])).unwrap();
    let error = session.account().await.unwrap_err();
    assert!(matches!(error, IdentityError::Account { credentials: false, .. }), "{error:?}");
    assert_eq!(error.to_string(), "could not get AWS account ID: STS returned Throttling: Rate exceeded; retry later");
}

#[tokio::test]
async fn an_assumed_role_signs_requests() {
    let server = Server::start(|target, _| {
        if target == "assumerole" {
            xml(
                200,
                "<AssumeRoleResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\"><AssumeRoleResult><Credentials>\
                 <AccessKeyId>AKIDROLE</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>\
                 <Expiration>2099-01-01T00:00:00Z</Expiration></Credentials></AssumeRoleResult></AssumeRoleResponse>",
            )
        } else {
            xml(200, IDENTITY)
        }
    })
    .await;
    let role = r#"{"roleArn":"arn:aws:iam::111122223333:role/Deploy","sessionName":"ci","durationSeconds":1800,
        "externalId":"e","tags":{"team":"infra"},"transitiveTagKeys":["team"]}"#;
    let session = connect(&configuration(&server.url, &[("assumeRole", role)])).unwrap();
    session.account().await.unwrap();
    session.account().await.unwrap();
    let seen = server.seen();
    assert_eq!((server.count("assumerole"), server.count("getcalleridentity")), (1, 1));
    assert!(seen[0].head.contains("credential=akidtest/"), "the role is fetched with the base credentials");
    for part in ["RoleSessionName=ci", "DurationSeconds=1800", "ExternalId=e", "Tags.member.1.Key=team"] {
        assert!(seen[0].body.contains(part), "{part} in {}", seen[0].body);
    }
    assert!(seen[1].head.contains("credential=akidrole/"), "{}", seen[1].head);
}

/// An STS response with credentials whose access key is `name`.
pub fn role_credentials(call: &str, name: &str) -> Reply {
    xml(
        200,
        &format!(
            "<{call}Response xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\"><{call}Result><Credentials>\
             <AccessKeyId>AKID{name}</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>\
             <Expiration>2099-01-01T00:00:00Z</Expiration></Credentials></{call}Result></{call}Response>"
        ),
    )
}

#[tokio::test]
async fn roles_are_chained() {
    let server = Server::start(|target, before| match target {
        "assumerole" => role_credentials("AssumeRole", ["one", "two"][before]),
        _ => xml(200, IDENTITY),
    })
    .await;
    let roles = r#"[{"roleArn":"arn:aws:iam::111122223333:role/one"},
        {"roleArn":"arn:aws:iam::111122223333:role/two","sourceIdentity":"ann"}]"#;
    let session = connect(&configuration(&server.url, &[("assumeRole", roles)])).unwrap();
    session.account().await.unwrap();
    session.account().await.unwrap();
    let seen = server.seen();
    let signers = ["credential=akidtest/", "credential=akidone/", "credential=akidtwo/"];
    assert_eq!(seen.len(), signers.len());
    for (request, signer) in seen.iter().zip(signers) {
        assert!(request.head.contains(signer), "{signer}: {}", request.head);
    }
    assert!(!seen[0].body.contains("SourceIdentity") && seen[1].body.contains("SourceIdentity=ann"));
}

#[tokio::test]
async fn a_web_identity_signs_requests() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("token");
    std::fs::write(&file, "header.body.signature\n").unwrap();
    let role =
        |token: &str| format!(r#"{{"roleArn":"arn:aws:iam::111122223333:role/web","sessionName":"ci",{token}}}"#);

    for token in
        [format!(r#""webIdentityTokenFile":{file:?}"#), r#""webIdentityToken":"header.body.signature""#.to_owned()]
    {
        let server = Server::start(|target, _| match target {
            "assumerolewithwebidentity" => role_credentials("AssumeRoleWithWebIdentity", "web"),
            "assumerole" => role_credentials("AssumeRole", "two"),
            _ => xml(200, IDENTITY),
        })
        .await;

        let variables = [
            ("region", "eu-west-1"),
            ("profile", "absent"),
            ("assumeRoleWithWebIdentity", role(&token).as_str()),
            ("assumeRole", r#"{"roleArn":"arn:aws:iam::111122223333:role/two"}"#),
            ("endpoints", &format!(r#"{{"sts":"{}"}}"#, server.url)),
        ]
        .map(|(key, text)| (format!("aws-native:config:{key}"), text.to_owned()));
        let configuration = config::read(&value::Map::new(), &variables.into(), None, &|_| None).unwrap();
        let session = connect(&configuration).unwrap();
        session.account().await.unwrap();

        let seen = server.seen();
        // The token authenticates the first request, so it is unsigned.
        assert!(!seen[0].head.contains("credential="), "{}", seen[0].head);
        for part in ["WebIdentityToken=header.body.signature", "RoleSessionName=ci", "DurationSeconds=3600"] {
            assert!(seen[0].body.contains(part), "{part} in {}", seen[0].body);
        }
        assert!(seen[1].head.contains("credential=akidweb/"), "{}", seen[1].head);
        assert!(seen[2].head.contains("credential=akidtwo/"), "{}", seen[2].head);
    }
}

#[tokio::test]
async fn invalid_web_identity_includes_a_hint() {
    let cause = std::fs::read("/nowhere/token").unwrap_err();
    let unreadable = format!(
        "failed to read webIdentityTokenFile /nowhere/token: {cause}; check that the file exists and is readable; \
         STORED"
    );

    for (token, code, expected) in [
        (
            r#""webIdentityToken":"old""#,
            "ExpiredTokenException",
            "the role arn:aws:iam::111122223333:role/web cannot be assumed: STS returned ExpiredTokenException: \
             no; get a new web identity token, then retry; STORED",
        ),
        (
            r#""webIdentityToken":"x""#,
            "AccessDenied",
            "the role arn:aws:iam::111122223333:role/web cannot be assumed: STS returned AccessDenied: no; if the \
             role is new, wait some seconds and retry; otherwise check the principal and conditions in the role's \
             trust policy; STORED",
        ),
        (
            r#""webIdentityToken":"a b""#,
            "none",
            "the web identity token is empty, or contains whitespace or another character that is invalid in an \
             AWS key; get a new web identity token, then retry",
        ),
        (r#""webIdentityTokenFile":"/nowhere/token""#, "none", unreadable.as_str()),
    ] {
        let server = Server::start(move |_, _| {
            xml(
                400,
                &format!(
                    "<ErrorResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\"><Error><Code>{code}</Code>\
                     <Message>no</Message></Error></ErrorResponse>"
                ),
            )
        })
        .await;

        let role = format!(r#"{{"roleArn":"arn:aws:iam::111122223333:role/web",{token}}}"#);
        let variables = [
            ("region", "eu-west-1"),
            ("assumeRoleWithWebIdentity", role.as_str()),
            ("endpoints", &format!(r#"{{"sts":"{}"}}"#, server.url)),
        ]
        .map(|(key, text)| (format!("aws-native:config:{key}"), text.to_owned()));
        let configuration = config::read(&value::Map::new(), &variables.into(), None, &|_| None).unwrap();

        let error = connect(&configuration).unwrap().account().await.unwrap_err();
        assert_eq!(error.to_string(), format!("could not get AWS account ID: {expected}").replace("STORED", STORED));
    }
}

#[tokio::test]
async fn assume_role_error_names_the_role() {
    let server = Server::start(|_, _| {
        xml(
            403,
            "<ErrorResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\"><Error><Code>AccessDenied</Code>\
             <Message>not authorized</Message></Error></ErrorResponse>",
        )
    })
    .await;
    let role = r#"{"roleArn":"arn:aws:iam::111122223333:role/Deploy"}"#;
    let session = connect(&configuration(&server.url, &[("assumeRole", role)])).unwrap();
    let error = session.account().await.unwrap_err().to_string();
    assert_eq!(
        error,
        format!(
            "could not get AWS account ID: the role arn:aws:iam::111122223333:role/Deploy cannot be assumed: STS \
             returned AccessDenied: not authorized; if the role is new, wait some seconds and retry; otherwise check \
             the role's trust policy and external id; {STORED}"
        )
    );
}

#[tokio::test]
async fn a_configured_profile_outranks_other_sources() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("credentials");
    std::fs::write(&file, "[p]\naws_access_key_id = AKIDPROFILE\naws_secret_access_key = s\n").unwrap();
    let server = Server::start(|_, _| xml(200, IDENTITY)).await;
    let variables = [
        ("region", "eu-west-1"),
        ("profile", "p"),
        ("sharedCredentialsFile", file.to_str().unwrap()),
        ("endpoints", &format!(r#"{{"sts":"{}"}}"#, server.url)),
    ]
    .map(|(key, text)| (format!("aws-native:config:{key}"), text.to_owned()));
    let configuration = config::read(&value::Map::new(), &variables.into(), None, &|_| None).unwrap();
    let session = connect(&configuration).unwrap();
    session.account().await.unwrap();
    assert!(server.seen()[0].head.contains("credential=akidprofile/"), "{}", server.seen()[0].head);
}

/// Fails without any request, even if the account lookup is skipped.
#[tokio::test]
async fn missing_profile_error_lists_the_searched_files() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("credentials");
    std::fs::write(&file, "[other]\naws_access_key_id = canary\n").unwrap();
    let variables = [
        ("region", "eu-west-1"),
        ("profile", "absent"),
        ("skipCredentialsValidation", "true"),
        ("sharedCredentialsFile", file.to_str().unwrap()),
        ("endpoints", r#"{"sts":"http://127.0.0.1:9"}"#),
    ]
    .map(|(key, text)| (format!("aws-native:config:{key}"), text.to_owned()));
    let configuration = config::read(&value::Map::new(), &variables.into(), None, &|_| None).unwrap();
    let error = connect(&configuration).unwrap_err();
    assert!(matches!(error, IdentityError::Profile(_)), "{error:?}");
    let text = error.to_string();
    for part in [
        "could not load AWS config: AWS profile `absent` (`aws-native:profile`) not found: ",
        file.to_str().unwrap(),
        "; correct `aws-native:profile`, or create the profile with `aws configure`",
    ] {
        assert!(text.contains(part), "{part:?} is not in {text}");
    }
    assert!(!text.contains("canary"), "{text}");
}

#[cfg(unix)]
const NO_KEYS: [(&str, &str); 2] = [("accessKey", ""), ("secretKey", "")];

/// Runs on the virtual clock. No shorter timeout of the surrounding call may end the process.
#[cfg(unix)]
#[tokio::test(start_paused = true)]
async fn a_credential_process_may_run_for_a_minute() {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, "[slow]\ncredential_process = exec sleep 600\n").unwrap();
    let server = Server::start(|_, _| xml(200, IDENTITY)).await;
    let settings = [("sharedCredentialsFile", file.path().to_str().unwrap()), ("profile", "slow")];
    let configuration = configuration(&server.url, &[NO_KEYS, settings].concat());
    let error = connect(&configuration).unwrap().account().await.unwrap_err().to_string();
    assert!(error.contains("did not finish within 60 s"), "{error}");
}

/// The listener accepts nothing, so the TLS handshake or the response never comes.
#[tokio::test(start_paused = true)]
async fn optional_lookup_ends_after_three_seconds_wherever_it_stalls() {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    for scheme in ["https", "http"] {
        let session = connect(&configuration(&format!("{scheme}://{}", listener.local_addr().unwrap()), &[])).unwrap();
        let start = tokio::time::Instant::now();
        assert_eq!(session.try_account().await, None);
        assert_eq!(start.elapsed().as_secs(), 3, "{scheme}");
    }
}

#[cfg(unix)]
#[tokio::test(start_paused = true)]
async fn slow_credentials_do_not_use_up_the_time_of_an_optional_lookup() {
    // While a blocking task runs, only `advance` moves the clock.
    let (_sender, never) = std::sync::mpsc::channel::<()>();
    tokio::task::spawn_blocking(move || never.recv());

    let folder = tempfile::tempdir().unwrap();
    let (file, pipe) = (folder.path().join("credentials"), folder.path().join("pipe"));
    assert!(std::process::Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    std::fs::write(&file, format!("[p]\ncredential_process = cat {pipe:?}\n")).unwrap();
    let server = Server::start(|_, _| xml(200, IDENTITY)).await;
    let settings = [("sharedCredentialsFile", file.to_str().unwrap()), ("profile", "p")];
    let session = connect(&configuration(&server.url, &[NO_KEYS, settings].concat())).unwrap();

    let answer_late = async {
        // The pipe opens once the process reads it.
        let mut pipe = tokio::task::spawn_blocking(|| std::fs::File::create(pipe)).await.unwrap().unwrap();
        tokio::time::advance(std::time::Duration::from_secs(50)).await;
        std::io::Write::write_all(&mut pipe, br#"{"Version": 1, "AccessKeyId": "AK", "SecretAccessKey": "SK"}"#)
            .unwrap();
    };
    assert_eq!(tokio::join!(session.try_account(), answer_late).0, Some("111122223333"));
}

#[cfg(unix)]
#[tokio::test]
async fn waiting_requests_share_a_failed_prompt() {
    let role = r#"{"roleArn":"arn:aws:iam::111122223333:role/Deploy"}"#;
    for role in ["", role] {
        let folder = tempfile::tempdir().unwrap();
        let prompts = folder.path().join("prompts");
        let file = folder.path().join("credentials");
        std::fs::write(&file, format!("[p]\ncredential_process = echo >> {prompts:?} && false\n")).unwrap();
        let server = Server::start(|_, _| xml(200, IDENTITY)).await;
        let settings = [("sharedCredentialsFile", file.to_str().unwrap()), ("profile", "p"), ("assumeRole", role)];
        let configuration = configuration(&server.url, &[&NO_KEYS[..], &settings].concat());
        let client = client(&configuration).await;
        let operation = operation();
        // A later request tries again.
        for round in 1..=2 {
            for result in join_all((0..8).map(|_| client.read(&operation, "q-1"))).await {
                let error = result.unwrap_err();
                assert!(error.message.contains("the credential_process of the AWS profile `p`"), "{error}");
            }
            assert_eq!(std::fs::read(&prompts).unwrap().len(), round, "{role}");
        }
    }
}

#[tokio::test]
async fn waiting_requests_share_a_denied_role() {
    let server = Server::start(|target, before| match (target, before) {
        ("assumerole", 0) => xml(403, "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>"),
        ("assumerole", _) => role_credentials("AssumeRole", "role"),
        _ => Reply::json(200, super::server::MODEL),
    })
    .await;
    let role = r#"{"roleArn":"arn:aws:iam::111122223333:role/Deploy"}"#;
    let client = client(&configuration(&server.url, &[("assumeRole", role)])).await;
    let operation = operation();
    for (requests, succeeds) in [(1, false), (2, true), (2, true)] {
        let results = join_all((0..8).map(|_| client.read(&operation, "q-1"))).await;
        assert!(results.iter().all(|result| result.is_ok() == succeeds), "{results:?}");
        assert_eq!(server.count("assumerole"), requests);
    }
}
