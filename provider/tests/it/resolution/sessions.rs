//! The cached sessions of `aws sso login` and `aws login`, with a service whose refresh tokens work only once.

use std::fs::{self, Permissions};
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _};
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};

use futures_util::future::join_all;
use serde_json::{Value as Json, json};

use super::mock::{self, Mock};
use super::{Case, Provider, call, write};
use crate::support::server::{ReceivedRequest, Reply, Server};

const CONFIG: &str = "[default]\nsso_account_id = 1\nsso_role_name = r\nsso_session = corp\n\
    [sso-session corp]\nsso_region = eu-west-1\nsso_start_url = https://start.test\n\
    [profile login]\nlogin_session = expired\n";
const SSO_TOKEN: &str = ".aws/sso/cache/ee0bfd2552fbd840c02cc48b6e823320543c450f.json";
const LOGIN_TOKEN: &str = ".aws/login/cache/fa64ea1e82e1206f828ab2a02917c7e92accb98e3b95881a1b4ad52b914b66e3.json";
const PAST: &str = "2020-01-01T02:00:00+02:00";
const FUTURE: &str = "2099-01-01T00:00:00-05:00";

fn token(access_token: &str, expires_at: &str) -> Json {
    json!({"accessToken": access_token, "expiresAt": expires_at, "refreshToken": "canary", "clientId": "c",
        "clientSecret": "canary", "startUrl": "https://start.test", "other": {"tool": [1]}})
}

fn error(status: u16, code: &str) -> Reply {
    Reply::json(status, json!({"__type": code}).to_string())
}

type Hook = Arc<Mutex<Box<dyn Fn() -> Option<Reply> + Send>>>;

/// A home directory, and a service that rejects the access token `revoked`.
struct Machine {
    home: tempfile::TempDir,
    aws: Server,
    /// Runs before a renewal, and may replace its response.
    on_renewal: Hook,
}

impl Machine {
    async fn new(token: &Json) -> Self {
        let home = tempfile::tempdir().unwrap();
        write(&home.path().join(".aws/config"), CONFIG, None);
        write(&home.path().join(SSO_TOKEN), &token.to_string(), None);
        let on_renewal: Hook = Arc::new(Mutex::new(Box::new(|| None)));
        let hook = on_renewal.clone();
        let is_spent = AtomicBool::new(false);
        let aws = Server::handling(move |request| {
            if is_renewal(request) {
                if let Some(reply) = hook.lock().unwrap()() {
                    return reply;
                }
                if is_spent.swap(true, Ordering::SeqCst) {
                    return error(400, "InvalidGrantException");
                }
            } else if request.head.contains("bearer_token: revoked") {
                return error(401, "UnauthorizedException");
            }
            let body = if request.target == "getresource" { ".GetResource" } else { &request.body };
            let (status, body) = mock::respond(&format!("{}\r\n\r\n{body}", request.head), true);
            Reply::json(status, body)
        })
        .await;
        Self { home, aws, on_renewal }
    }

    fn file(&self) -> PathBuf {
        self.home.path().join(SSO_TOKEN)
    }

    fn renewals(&self) -> usize {
        self.aws.seen().iter().filter(|request| is_renewal(request)).count()
    }

    /// Configures `count` providers at once, and reads a resource with each.
    async fn run(&self, count: usize, profile: &str) -> Result<(), String> {
        let engine = Mock::start("server").await;
        let address = self.aws.url.trim_start_matches("http://");
        let expand = |text: &str| text.replace("$MOCK", address).replace("$HOME", self.home.path().to_str().unwrap());
        let case = Case { env: [("AWS_PROFILE".to_owned(), profile.to_owned())].into(), ..Case::default() };
        let providers = join_all((0..count).map(|_| Provider::start(&case, self.home.path(), &engine, expand))).await;
        let results = join_all(providers.iter().map(|provider| call(&provider.port, &case, expand))).await;
        for provider in providers {
            let output = format!("{} {results:?}", provider.stop().await);
            assert!(!output.contains("canary"), "{output}");
        }
        results.into_iter().try_for_each(|result| result.map_err(|status| status.message().to_owned()))
    }
}

fn is_renewal(request: &ReceivedRequest) -> bool {
    ["post /token ", "post /v1/token "].iter().any(|start| request.head.starts_with(start))
}

#[tokio::test]
async fn a_valid_token_with_a_time_zone_is_used_as_it_is() {
    let cached = token("valid", FUTURE);
    let machine = Machine::new(&cached).await;
    assert_eq!((machine.run(1, "default").await, machine.renewals()), (Ok(()), 0));
    assert_eq!(fs::read_to_string(machine.file()).unwrap(), cached.to_string());
}

#[tokio::test]
async fn providers_that_start_together_renew_once_and_replace_the_file() {
    for (cached, mode) in [(token("old", PAST), 0o600), (token("revoked", FUTURE), 0o664)] {
        let machine = Machine::new(&cached).await;
        fs::set_permissions(machine.file(), Permissions::from_mode(mode)).unwrap();
        let before = fs::metadata(machine.file()).unwrap();
        assert_eq!((machine.run(8, "default").await, machine.renewals()), (Ok(()), 1));

        let after = fs::metadata(machine.file()).unwrap();
        assert_eq!(after.mode(), before.mode());
        assert_ne!(after.ino(), before.ino(), "rewritten in place");
        assert_eq!(fs::read_dir(machine.file().parent().unwrap()).unwrap().count(), 1);
        let stored: Json = fs::read_to_string(machine.file()).unwrap().parse().unwrap();
        let expiry = stored["expiresAt"].as_str().unwrap();
        assert!(expiry.ends_with('Z'), "{expiry}");
        let mut expected = token("refreshed-token", expiry);
        expected["refreshToken"] = json!("rotated-canary");
        assert_eq!(stored, expected);
    }
}

#[tokio::test]
async fn providers_that_start_together_renew_a_login_once() {
    let machine = Machine::new(&Json::Null).await;
    let keys = json!({"accessKeyId": "login", "secretAccessKey": "canary", "sessionToken": "canary", "accountId": "1",
        "expiresAt": "2020-01-01T00:00:00Z"});
    let key = include_str!("../../fixtures/resolution/key.pem");
    let cached = json!({"accessToken": keys, "clientId": "c", "refreshToken": "canary", "dpopKey": key});
    write(&machine.home.path().join(LOGIN_TOKEN), &cached.to_string(), None);
    assert_eq!((machine.run(8, "login").await, machine.renewals()), (Ok(()), 1));
}

#[tokio::test]
async fn a_renewal_by_another_program_is_used() {
    let machine = Machine::new(&token("old", PAST)).await;
    let file = machine.file();
    *machine.on_renewal.lock().unwrap() = Box::new(move || {
        fs::write(&file, token("foreign", FUTURE).to_string()).unwrap();
        Some(error(400, "InvalidGrantException"))
    });
    assert_eq!(machine.run(1, "default").await, Ok(()));
    assert!(machine.aws.seen().iter().any(|request| request.head.contains("bearer_token: foreign")));
}

#[tokio::test]
async fn errors_name_their_cause() {
    let bare = |access_token, expires_at| json!({"accessToken": access_token, "expiresAt": expires_at});
    let cases = [
        (bare("old", PAST), None, "has expired; run `aws sso login --profile default`"),
        (bare("revoked", FUTURE), None, "was rejected by AWS; run `aws sso login"),
        (bare("canary", "tomorrow"), None, ".json is invalid: its expiresAt is not an RFC 3339 time; run"),
        (json!("canary"), None, ".json is invalid: it is not a JSON object; run"),
        (token("old", PAST), Some("InvalidGrantException"), "AWS returned InvalidGrantException; run `aws sso login"),
        (token("old", PAST), Some("SlowDownException"), "AWS returned SlowDownException; retry later"),
    ];
    join_all(cases.map(async |(cached, code, expected)| {
        let machine = Machine::new(&cached).await;
        *machine.on_renewal.lock().unwrap() = Box::new(move || code.map(|code| error(400, code)));
        let message = machine.run(1, "default").await.unwrap_err();
        assert!(message.contains(expected), "{message}");
        assert_eq!(fs::read_to_string(machine.file()).unwrap(), cached.to_string());
    }))
    .await;
}
