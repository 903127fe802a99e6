//! Follows the next step of each error about credentials in the real engine.

use std::sync::{Arc, Mutex};

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::endpoint::{Endpoint, Reply};
use tests::harness::sandbox::Sandbox;

const ROLE: &str = "arn:aws:iam::123456789012:role/deploy";
/// A JSON Web Token without its signature.
const TOKEN: &str = "eyJhbGciOiJSUzI1NiJ9.eyJpc3MiOiJjaSIsInN1YiI6ImEiLCJhdWQiOiJiIn0";

/// A stack whose AWS is the emulator behind a gate.
struct Stack {
    cloud: Cloud,
    sandbox: Sandbox,
    /// The gate rejects a request that contains the first string, with the second as the error code.
    rejection: Arc<Mutex<Option<(String, &'static str)>>>,
}

impl Stack {
    fn new(resources: &Json) -> Self {
        let cloud = Cloud::start().unwrap();
        let upstream = cloud.url().to_owned();
        let rejection = Arc::new(Mutex::new(None::<(String, &'static str)>));
        let current = rejection.clone();
        let gate = Endpoint::scripted(move |head, body| {
            let is_json = head.contains("x-amz-target");
            let (status, body) = match &*current.lock().unwrap() {
                Some((part, code)) if head.contains(part) || body.contains(part) => (403, error(code, is_json)),
                _ => forward(&upstream, head, body),
            };
            Reply::Says(status, if is_json { "application/x-amz-json-1.0" } else { "text/xml" }, body)
        });
        let program = json!({"name": "credentials", "runtime": "yaml", "resources": resources});
        Self { cloud, sandbox: Sandbox::of_text(&program.to_string(), gate.unwrap().url()).unwrap(), rejection }
    }

    fn set(&self, key: &str, value: &str) {
        self.sandbox.configure(&format!("aws-native:{key}"), value, false).unwrap();
    }

    fn reject(&self, part: &str, code: &'static str) {
        *self.rejection.lock().unwrap() = Some((part.to_owned(), code));
    }

    fn accept_all(&self) {
        *self.rejection.lock().unwrap() = None;
    }

    #[track_caller]
    fn run(&self, command: &str, succeeds: bool) -> String {
        let arguments = Vec::from_iter(command.split(' ').chain(["--yes", "--skip-preview"]));
        let output = self.sandbox.run(&arguments).unwrap();
        assert_eq!(output.ok, succeeds, "{command}: {}", output.all());
        output.all()
    }

    #[track_caller]
    fn fail(&self, command: &str, advice: &[&str], wrong_advice: &str) -> String {
        let output = self.run(command, false);
        assert!(advice.iter().all(|part| output.contains(part)) && !output.contains(wrong_advice), "{output}");
        output
    }

    fn log_groups(&self) -> usize {
        self.cloud.all_resources().unwrap().iter().filter(|(type_name, ..)| type_name == "AWS::Logs::LogGroup").count()
    }
}

fn error(code: &str, is_json: bool) -> String {
    if is_json {
        json!({"__type": code, "message": "no"}).to_string()
    } else {
        format!("<ErrorResponse><Error><Code>{code}</Code><Message>no</Message></Error></ErrorResponse>")
    }
}

fn forward(upstream: &str, head: &str, body: &str) -> (u16, String) {
    let headers = head.lines().filter_map(|line| line.split_once(": "));
    let headers = headers.filter(|(name, _)| !["host", "content-length"].contains(name));
    let request = ureq::post(upstream).config().http_status_as_error(false).build();
    let mut response = headers.fold(request, |request, (name, value)| request.header(name, value)).send(body).unwrap();
    (response.status().as_u16(), response.body_mut().read_to_string().unwrap())
}

fn logs() -> Json {
    json!({"logs": {"type": "aws-native:logs:LogGroup"}})
}

/// Lets the credentials that `configure` sets expire before each command, and puts in new ones.
fn follow_advice_for_stored_settings(stack: &Stack, configure: impl Fn(&str), step: &str) {
    configure("generation0");
    stack.run("up", true);
    let sequences: [(&str, &[&str]); 4] = [
        ("refresh", &["up", "refresh"]),
        ("refresh", &["refresh --run-program", "up"]),
        ("up --refresh", &["up --refresh --run-program"]),
        ("destroy", &["destroy --run-program"]),
    ];
    for (generation, (command, remedy)) in sequences.into_iter().enumerate() {
        stack.reject(&format!("generation{generation}"), "ExpiredToken");
        configure(&format!("generation{}", generation + 1));
        stack.fail(command, &[step, "add `--run-program` or run a plain `pulumi up` first"], "aws sso login");
        assert_eq!(stack.log_groups(), 1);
        for command in remedy {
            stack.run(command, true);
        }
    }
    assert_eq!(stack.log_groups(), 0);
}

#[test]
fn expired_keys_in_the_state() {
    // Without validation Cloud Control rejects the keys, and with a role it is the call that assumes it.
    let role = json!({"roleArn": ROLE}).to_string();
    for (key, value) in
        [("skipCredentialsValidation", "false"), ("skipCredentialsValidation", "true"), ("assumeRole", &role)]
    {
        let stack = Stack::new(&logs());
        stack.set(key, value);
        stack.set("secretKey", "not-the-real-one");
        let step = "renew the credentials in the settings `accessKey`, `secretKey` and `token`";
        follow_advice_for_stored_settings(&stack, |name| stack.set("accessKey", name), step);
    }
}

#[test]
fn expired_web_identity_token_in_the_state() {
    let stack = Stack::new(&logs());
    let configure = |signature: &str| {
        let identity = json!({"roleArn": ROLE, "webIdentityToken": format!("{TOKEN}.{signature}")});
        stack.set("assumeRoleWithWebIdentity", &identity.to_string());
    };
    follow_advice_for_stored_settings(&stack, configure, "get a new web identity token");
}

#[test]
fn renamed_profile_in_the_state() {
    let stack = Stack::new(&logs());
    let file = stack.sandbox.home().join("credentials");
    let rename = |name: &str| {
        std::fs::write(&file, format!("[{name}]\naws_access_key_id = a\naws_secret_access_key = s")).unwrap();
        stack.set("profile", name);
    };
    stack.set("sharedCredentialsFile", file.to_str().unwrap());
    rename("former");
    stack.run("up", true);
    rename("current");
    stack.fail("destroy", &["`former`", "add `--run-program`"], "renew");
    stack.run("destroy --run-program", true);
    assert_eq!(stack.log_groups(), 0);
}

#[cfg(unix)]
#[test]
fn role_that_needs_mfa() {
    // The role is that of the selected profile, or one on the way to it.
    for selected in ["admin", "chained"] {
        let mut stack = Stack::new(&logs());
        let file = stack.sandbox.home().join("config");
        let config = format!(
            "[profile user]\naws_access_key_id = without-mfa\naws_secret_access_key = s\n\
             [profile admin]\nrole_arn = {ROLE}\nsource_profile = user\nmfa_serial = device\n\
             [profile chained]\nrole_arn = {ROLE}2\nsource_profile = admin\n"
        );
        std::fs::write(&file, &config).unwrap();
        stack.sandbox.set_env("AWS_CONFIG_FILE", file.to_str().unwrap());
        stack.set("profile", selected);
        // A role that works without a code is not rejected for its `mfa_serial`.
        stack.sandbox.preview().unwrap();
        stack.reject("Credential=without-mfa/", "AccessDenied");
        let output = stack.fail("up", &["`admin` has an mfa_serial", "credential_process"], "trust policy");

        // A shell function stands for the AWS CLI, which has the code by now.
        let command = output.split('`').find(|part| part.starts_with("aws configure")).unwrap();
        let keys = json!({"Version": 1, "AccessKeyId": "with-mfa", "SecretAccessKey": "s"});
        let cli = format!(r#"aws() ( [ "$*" = "configure export-credentials --profile admin" ] && echo '{keys}' )"#);
        std::fs::write(&file, format!("{config}[profile exported]\ncredential_process = {cli} && {command}\n"))
            .unwrap();
        stack.set("profile", "exported");
        stack.run("up", true);
        assert_eq!(stack.log_groups(), 1);
    }
}

#[test]
fn region_that_is_not_enabled() {
    let role = json!({"roleArn": ROLE}).to_string();
    for (region, key, value, code) in [
        ("ap-east-1", "assumeRole", role.as_str(), "InvalidClientTokenId"),
        ("eu-central-2", "skipCredentialsValidation", "true", "UnrecognizedClientException"),
    ] {
        let stack = Stack::new(&logs());
        stack.set("region", region);
        stack.set(key, value);
        stack.reject(&format!("/{region}/"), code);
        stack.fail("up", &[&format!("{region}, an opt-in region; enable it for their account")], "renew");
        stack.accept_all();
        stack.run("up", true);
        assert_eq!(stack.log_groups(), 1);
    }
}

#[test]
fn keys_of_another_partition() {
    let mut stack = Stack::new(&logs());
    stack.set("region", "us-gov-west-1");
    stack.reject("Credential=test/", "InvalidClientTokenId");
    stack.fail("up", &["belongs to the partition `aws-us-gov`"], "renew");
    stack.sandbox.set_env("AWS_ACCESS_KEY_ID", "government");
    stack.run("up", true);
    assert_eq!(stack.log_groups(), 1);
}

#[test]
fn role_of_the_same_run() {
    for (key, role) in [
        ("assumeRole", json!({"roleArn": "${role.arn}"})),
        ("assumeRoleWithWebIdentity", json!({"roleArn": "${role.arn}", "webIdentityToken": format!("{TOKEN}.a")})),
    ] {
        let policy = json!({"Version": "2012-10-17", "Statement": []});
        let stack = Stack::new(&json!({
            "role": {"type": "aws-native:iam:Role", "properties": {"assumeRolePolicyDocument": policy}},
            "aws": {"type": "pulumi:providers:aws-native", "properties": {"region": "eu-west-1", key: role}},
            "logs": {"type": "aws-native:logs:LogGroup", "options": {"provider": "${aws}"}},
        }));
        stack.reject("Action=AssumeRole", "AccessDenied");
        stack.fail("up", &["if the role is new, wait some seconds and retry"], "mfa_serial");
        stack.accept_all();
        stack.run("up", true);
        assert_eq!((stack.log_groups(), stack.cloud.all_resources().unwrap().len()), (1, 2));
    }
}
