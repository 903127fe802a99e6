//! A new resource stops if the stack's `aws:*` settings select another account or region.

use std::fs;

use serde_json::{Value as Json, json};
use tempfile::TempDir;

use super::driver::{
    ACCOUNT, OTHER_ACCOUNT, OTHER_REGION, Outcome, REGION, Resource, Stack, alarm, function, resource,
};

const STOPS: &str = "would go to another account or region";
const FOLLOW: &str = "to follow the `aws:*` settings";
const CONFIRM: &str = "to stay where aws-native is now";
const OTHER_ROLE: &str = "arn:aws:iam::210987654321:role/deploy";
const SAME_ROLE: &str = "arn:aws:iam::123456789012:role/deploy";
const STACK_FILE: &str = "config:\n  aws:region: eu-west-2\n";

/// The profile `other` is in another account, and `same` is only another name.
const PROFILES: &str = "\
[profile other]\naws_access_key_id = key210987654321\naws_secret_access_key = s\n\
[profile same]\naws_access_key_id = key123456789012\naws_secret_access_key = s\n\
[profile london]\naws_access_key_id = key123456789012\naws_secret_access_key = s\nregion = eu-west-2\n\
[profile role]\nrole_arn = arn:aws:iam::210987654321:role/deploy\nsource_profile = same\n\
[profile keyless]\nregion = eu-west-2\n\
[default]\nregion = eu-west-1\n";

/// A stack whose provider has its region and credentials from the shell.
struct Project {
    stack: Stack,
    folder: TempDir,
}

impl Project {
    fn new() -> Self {
        let mut project = Self { stack: Stack::new(), folder: tempfile::tempdir().unwrap() };
        project.write("Pulumi.yaml", "name: stacks\nruntime: nodejs\n");
        project.write("profiles", PROFILES);
        project.stack.settings.config =
            json!({"region": null, "accessKey": null, "secretKey": null, "protectData": false});
        let variables = [
            ("PWD", project.path("")),
            ("AWS_CONFIG_FILE", project.path("profiles")),
            ("AWS_SHARED_CREDENTIALS_FILE", project.path("missing")),
            ("AWS_ACCESS_KEY_ID", format!("key{ACCOUNT}")),
            ("AWS_SECRET_ACCESS_KEY", "secret-of-the-shell".to_owned()),
            ("AWS_EC2_METADATA_DISABLED", "true".to_owned()),
            ("AWS_REGION", REGION.to_owned()),
        ];
        project.stack.settings.environment.extend(variables);
        project
    }

    fn with(config: Json) -> Self {
        let project = Self::new();
        project.configure(config);
        project
    }

    fn configure(&self, config: Json) {
        self.write("Pulumi.dev.yaml", json!({"config": config}).to_string());
    }

    fn path(&self, name: &str) -> String {
        self.folder.path().join(name).to_str().unwrap().to_owned()
    }

    fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        let path = self.folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }

    fn up(&mut self) -> Outcome {
        self.stack.up(&alarm("a"))
    }

    #[track_caller]
    fn stops(&mut self, parts: &[&str]) -> Outcome {
        let outcome = self.up();
        outcome.fails_with(&[&[STOPS, "explain E235"], parts].concat()).writes(&[]);
        outcome
    }

    #[track_caller]
    fn passes(&mut self) {
        self.up().succeeds().writes(&["create a"]);
    }

    /// Runs the commands of one step, which must have their values.
    fn paste(&mut self, stopped: &Outcome, step: &str) {
        for command in commands(stopped, step) {
            let words = Vec::from_iter(command.split('\''));
            let ["pulumi config set ", key, " ", value, " --stack dev"] = words[..] else { panic!("{command}") };
            self.stack.settings.config[key.strip_prefix("aws-native:").unwrap()] = json!(value);
        }
    }
}

fn commands<'a>(stopped: &'a Outcome, step: &str) -> Vec<&'a str> {
    let (_, rest) = stopped.errors()[0].split_once(step).unwrap();
    rest.lines().skip(1).map_while(|line| line.strip_prefix("    ")).collect()
}

fn copy(key: &str, flag: &str) -> String {
    format!("pulumi config get 'aws:{key}' --stack dev | pulumi config set {flag} 'aws-native:{key}' --stack dev")
}

#[test]
fn each_step_leads_to_its_place() {
    let both = format!("create a in {OTHER_ACCOUNT} in {OTHER_REGION}");
    for (config, difference, followed) in [
        (
            json!({"aws:region": OTHER_REGION}),
            "`aws:region` for the region eu-west-2, but aws-native uses eu-west-1",
            "create a in eu-west-2",
        ),
        (
            json!({"aws:profile": "other"}),
            "`aws:profile` for the account 210987654321, but aws-native uses 123456789012",
            "create a in 210987654321",
        ),
        (json!({"aws:profile": "other", "aws:region": OTHER_REGION}), "`aws:profile`", &both),
    ] {
        for (step, write) in [(FOLLOW, followed), (CONFIRM, "create a")] {
            let mut project = Project::with(config.clone());
            let stopped = project.stops(&[difference, "take the second step"]);
            project.paste(&stopped, step);
            project.up().succeeds().writes(&[write]);
        }
    }
}

#[test]
fn preview_and_retry_stop_too() {
    let mut project = Project::with(json!({"aws:region": OTHER_REGION}));
    project.stack.preview(&alarm("a")).fails_with(&[STOPS]);
    project.stops(&[]);
    project.stops(&[]);
    let run = project.stack.run().continue_on_error().register(&alarm("a")).register(&alarm("b").named("b"));
    assert_eq!(run.finish().writes(&[]).errors().len(), 2);
}

#[test]
fn role_is_compared_by_the_account_of_the_last_one() {
    let role = |arn: &str| json!({"roleArn": arn, "sessionName": "deploy"});
    let forms = |arn, first| {
        [
            ("assumeRoles", json!([role(arn)])),
            ("assumeRoles", json!([role(first), role(arn)])),
            ("assumeRoles", json!(json!([role(arn)]).to_string())),
            ("assumeRole", role(arn)),
            ("assumeRole", json!(role(arn).to_string())),
            ("assumeRoleWithWebIdentity", role(arn)),
        ]
    };
    for (key, value) in forms(OTHER_ROLE, SAME_ROLE) {
        let mut project = Project::with(json!({format!("aws:{key}"): value}));
        let stopped = project.stops(&[&format!("`aws:{key}` for the account {OTHER_ACCOUNT}")]);
        let flag = if key == "assumeRoleWithWebIdentity" { "--secret" } else { "--plaintext" };
        assert_eq!(commands(&stopped, FOLLOW), [copy(key, flag)]);
        project.paste(&stopped, CONFIRM);
        project.passes();
    }
    // The role decides, whatever the profile that assumes it.
    for (key, value) in forms(SAME_ROLE, OTHER_ROLE) {
        Project::with(json!({format!("aws:{key}"): value, "aws:profile": "other"})).passes();
    }
}

#[test]
fn following_a_role_copies_what_it_needs_and_prints_no_external_id() {
    for (external_id, flag) in [(json!("canary"), "--plaintext"), (json!({"secure": "v1:canary"}), "--secret")] {
        let roles = json!([{"roleArn": OTHER_ROLE, "externalId": external_id}]);
        let mut project = Project::with(json!({"aws:assumeRoles": roles, "aws:profile": "same", "aws:region": REGION}));
        let stopped = project.stops(&[]);
        let set = |key, value| format!("pulumi config set 'aws-native:{key}' '{value}' --stack dev");
        assert_eq!(
            commands(stopped.never_mentions("canary"), FOLLOW),
            [set("region", REGION), set("profile", "same"), copy("assumeRoles", flag)]
        );

        // A copy of the profile alone does not settle the role.
        project.stack.settings.config["profile"] = json!("same");
        assert_eq!(commands(&project.stops(&[]), FOLLOW), [set("region", REGION), copy("assumeRoles", flag)]);
    }
}

#[test]
fn account_list_stops_credentials_that_it_excludes() {
    for (key, excluding, admitting) in [
        ("allowedAccountIds", json!([OTHER_ACCOUNT]), json!([OTHER_ACCOUNT, ACCOUNT])),
        ("allowedAccountIds", json!([210_987_654_321_u64]), json!([123_456_789_012_u64])),
        ("allowedAccountIds", json!(r#"["210987654321"]"#), json!("[]")),
        ("forbiddenAccountIds", json!([ACCOUNT]), json!([OTHER_ACCOUNT])),
    ] {
        Project::with(json!({format!("aws:{key}"): admitting})).passes();
        let mut project = Project::with(json!({format!("aws:{key}"): excluding, "aws:profile": "undefined"}));
        let stopped = project.stops(&["for another account", "use credentials that they allow"]);
        assert_eq!(commands(&stopped, FOLLOW), [copy(key, "--plaintext")]);
        project.stack.settings.environment.insert("AWS_ACCESS_KEY_ID", format!("key{OTHER_ACCOUNT}"));
        project.up().succeeds().writes(&["create a in 210987654321"]);
    }
}

#[test]
fn profile_is_compared_by_its_account_and_its_region() {
    for name in ["same", "undefined", "keyless", "london"] {
        Project::with(json!({"aws:profile": name})).passes();
    }

    let mut project = Project::with(json!({"aws:profile": "role"}));
    project.stops(&["`aws:profile` for the account 210987654321"]);
    assert_eq!(project.stack.cloud.count("getcalleridentity"), 1, "only that of Configure");

    // Without the variable, each provider has the region of its own profile.
    let mut project = Project::with(json!({"aws:profile": "london"}));
    project.stack.settings.environment.remove("AWS_REGION");
    let stopped = project.stops(&["`aws:profile` for the region eu-west-2"]);
    project.paste(&stopped, FOLLOW);
    project.up().succeeds().writes(&["create a in eu-west-2"]);
}

#[test]
fn profile_of_another_endpoint_is_not_asked_for_its_account() {
    let (mut project, elsewhere) = (Project::with(json!({"aws:profile": "other"})), Stack::new());
    let (own, other) = (project.stack.cloud.url(), elsewhere.cloud.url());
    let keys = "aws_access_key_id = key210987654321\naws_secret_access_key = s";
    project
        .write("profiles", format!("[default]\nendpoint_url = {own}\n[profile other]\n{keys}\nendpoint_url = {other}"));
    project.stack.settings.config["endpoints"] = json!({"sts": null});
    project.passes();
    assert_eq!(elsewhere.cloud.count("getcalleridentity"), 0);
}

#[test]
fn healthy_stack_meets_no_stop() {
    let secure = json!({"secure": "v1:abc"});
    for (classic, own) in [
        (json!({}), json!({})),
        (json!({"aws:region": " EU-west-1"}), json!({})),
        (json!({"aws:region": "", "aws:assumeRoles": [], "aws:assumeRole": {"roleArn": ""}}), json!({})),
        (json!({"awsx:region": OTHER_REGION, "stacks:region": OTHER_REGION}), json!({})),
        (json!({"aws:region": secure, "aws:profile": secure, "aws:allowedAccountIds": [secure]}), json!({})),
        (json!({"aws:assumeRoles": [{"roleArn": secure}], "aws:profile": "other"}), json!({})),
        (json!({"aws:assumeRoles": secure}), json!({})),
        (json!({"aws:profile": "other", "aws:accessKey": secure, "aws:secretKey": secure}), json!({})),
        (json!({"aws:profile": "other", "aws:sharedConfigFiles": ["elsewhere"]}), json!({})),
        // The usual settings for LocalStack.
        (json!({"aws:profile": "other", "aws:skipRequestingAccountId": "true", "aws:region": REGION}), json!({})),
        (json!({"aws:region": OTHER_REGION}), json!({"region": REGION})),
        (json!({"aws:profile": "other"}), json!({"profile": "same"})),
        (json!({"aws:assumeRole": {"roleArn": OTHER_ROLE}}), json!({"allowedAccountIds": [ACCOUNT]})),
        // The provider runs with another file, and the printed command has written this one.
        (json!({"aws:region": OTHER_REGION, "aws-native:region": REGION}), json!({})),
    ] {
        let mut project = Project::with(classic);
        own.as_object().unwrap().iter().for_each(|(key, value)| project.stack.settings.config[key] = value.clone());
        project.passes();
    }

    let mut project = Project::with(json!({"aws:profile": "other"}));
    project.stack.settings.environment.retain(|name, _| *name != "AWS_ACCESS_KEY_ID");
    project.stack.settings.environment.insert("AWS_PROFILE", "other".to_owned());
    project.up().succeeds();
    assert_eq!(project.stack.cloud.count("getcalleridentity"), 1);
}

#[test]
fn unknown_account_leaves_only_the_region_to_compare() {
    let mut project = Project::with(json!({"aws:assumeRole": {"roleArn": OTHER_ROLE}, "aws:region": OTHER_REGION}));
    project.stack.settings.config["skipCredentialsValidation"] = json!(true);
    project.stops(&["`aws:assumeRole`", "`aws:region`"]);

    project.stack.settings.config["skipRequestingAccountId"] = json!(true);
    let stopped = project.stops(&["`aws:region`"]);
    project.paste(stopped.never_mentions("assumeRole"), CONFIRM);
    project.passes();
    assert_eq!(project.stack.cloud.count("getcalleridentity"), 1);
}

#[test]
fn existing_resources_never_stop() {
    let gateway = || resource("ec2:InternetGateway", json!({}));
    let forced = alarm("a").forced().deleted_first();
    for (before, after, step) in [
        (alarm("a"), alarm("a").with("alarmRule", json!("FALSE")), "update"),
        (gateway(), gateway(), "same"),
        (gateway(), gateway().with("tags", json!([{"key": "a", "value": "b"}])), "update"),
        (gateway(), gateway().with("tags", json!([{"key": "a", "value": "b"}])).replaced_on_changes(), "replace"),
        (alarm("a"), alarm("b"), "replace"),
        (alarm("a"), alarm("b").triggered(), "replace"),
        (alarm("a"), alarm("b").named("renamed").formerly("main"), "replace"),
        (alarm("a"), forced, "replace"),
    ] {
        let mut project = Project::new();
        project.stack.up(&before).succeeds();
        project.configure(json!({"aws:region": OTHER_REGION, "aws:profile": "other"}));
        project.stack.up(&after).succeeds().plans(&[step]);
        project.stack.refresh().succeeds();
        project.stack.assert_destroys();
    }
}

#[test]
fn forced_replacement_passes_if_the_cli_names_it() {
    let mut project = Project::new();
    project.stack.up(&alarm("a")).succeeds();
    project.configure(json!({"aws:region": OTHER_REGION}));
    project.stack.settings.parent.replaces = |urn| urn.name() == "main";
    project.stack.up(&alarm("b").forced()).succeeds().plans(&["replace"]);
    project.stack.up(&alarm("c").named("other")).fails_with(&["would go to another account or region"]);
}

#[test]
fn dependent_that_was_deleted_first_is_created_again() {
    let mut project = Project::new();
    project.stack.up(&function("f")).succeeds();
    project.configure(json!({"aws:region": OTHER_REGION}));
    let run = project.stack.run().probe(&function("f"), "functionName").register(&function("f"));
    run.finish().succeeds().writes(&["delete f", "create f"]);
}

#[test]
fn import_passes_and_a_further_resource_stops() {
    let mut project = Project::new();
    project.passes();
    project.stack.state.clear();
    project.configure(json!({"aws:region": OTHER_REGION}));
    project.stack.up(&alarm("a").importing("a")).succeeds().writes(&[]);

    let run = project.stack.run().register(&alarm("a")).register(&alarm("b").named("b"));
    run.finish().fails_with(&[STOPS]).writes(&[]);
}

#[test]
fn explicit_provider_and_frontend_without_files_never_stop() {
    let mut project = Project::with(json!({"aws:region": OTHER_REGION}));
    project.stack.settings.provider_name = "east";
    project.passes();

    for (variable, stops) in [("SST_SERVER", false), ("UBX_ENGINE", false), ("PULUMI_AUTOMATION_API", true)] {
        let mut project = Project::with(json!({"aws:region": OTHER_REGION}));
        project.stack.settings.environment.insert(variable, "true".to_owned());
        assert_eq!(project.up().errors().len(), usize::from(stops), "{variable}");
    }
}

#[test]
fn every_kind_of_resource_stops() {
    let function = "arn:aws:lambda:eu-west-1:123456789012:function:f";
    let kinds: [Resource; 3] = [
        resource("s3:BucketObject", json!({"bucket": "assets", "key": "k", "source": "$unknown"})),
        resource("index:ExtensionResource", json!({"type": "AWS::SQS::Queue", "properties": {}})),
        resource(
            "cloudformation:CustomResourceEmulator",
            json!({"bucketName": "b", "bucketKeyPrefix": "p", "serviceToken": function, "resourceType": "Custom::A",
                "customResourceProperties": {}}),
        ),
    ];
    for kind in kinds {
        Project::with(json!({"aws:region": OTHER_REGION})).stack.preview(&kind).fails_with(&[STOPS]);
    }
}

#[test]
fn setting_is_found_wherever_the_engine_finds_it() {
    let aliases = format!("name: stacks\na: &a 1\nb: [{}]\nstackConfigDir: conf\n---\n", "*a, ".repeat(200));
    let json = "{\n\t\"config\": {\"aws:region\": \"eu-west-2\"}\n}";
    for (extension, project_file, stack_path, stack_file) in [
        ("yml", "name: stacks", "Pulumi.dev.yml", STACK_FILE),
        ("json", r#"{"name": "stacks"}"#, "Pulumi.dev.json", json),
        ("yaml", "name: stacks\nstackConfigDir: conf/all", "conf/all/Pulumi.dev.yaml", STACK_FILE),
        ("yaml", "name: stacks\nconfig: conf", "conf/Pulumi.dev.yaml", STACK_FILE),
        ("yaml", &aliases, "conf/Pulumi.dev.yaml", STACK_FILE),
        ("yaml", "name: stacks\nargs: [\"it\\'s\"]", "Pulumi.dev.yaml", STACK_FILE),
        ("yaml", "name: stacks", "Pulumi.dev.yaml", "config:\n  aws:config:region: eu-west-2\n---\n"),
        ("yaml", "name: stacks\nconfig:\n  aws:region: eu-west-2", "Pulumi.other.yaml", ""),
        ("yaml", "name: stacks\nconfig:\n  aws:region: {value: eu-west-2}", "Pulumi.dev.yaml", ""),
        ("yaml", "name: stacks\nconfig:\n  aws:region: eu-west-1", "Pulumi.dev.yaml", STACK_FILE),
    ] {
        let mut project = Project::new();
        fs::remove_file(project.path("Pulumi.yaml")).unwrap();
        project.write(&format!("Pulumi.{extension}"), project_file);
        project.write(stack_path, stack_file);
        assert_eq!(project.up().errors().iter().filter(|it| it.contains(STOPS)).count(), 1, "{project_file}");
    }

    // With `main`, the plugin starts below the project, perhaps in another one.
    let mut project = Project::with(json!({"aws:region": OTHER_REGION}));
    project.write("app/Pulumi.yaml", "name: another");
    project.stack.settings.environment.insert("PWD", project.path("app/src"));
    project.stops(&[]);
}

#[test]
fn files_are_read_as_editors_save_them() {
    let utf16 = |text: &str, bytes: fn(u16) -> [u8; 2]| Vec::from_iter(text.encode_utf16().flat_map(bytes));
    let saved = |text: &str| {
        let text = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        [utf16(&text, u16::to_le_bytes), utf16(&text, u16::to_be_bytes), text.into_bytes()]
    };
    for (project_file, stack_file) in saved("name: stacks\nstackConfigDir: conf\n").into_iter().zip(saved(STACK_FILE)) {
        let mut project = Project::new();
        project.write("Pulumi.yaml", project_file);
        project.write("conf/Pulumi.dev.yaml", stack_file);
        project.stops(&["eu-west-2"]);
    }
}

#[test]
fn file_that_does_not_apply_or_cannot_be_read_stops_nothing() {
    const SHARED: &str = "name: stacks\nconfig:\n  aws:region: eu-west-2";
    for (project_file, path, content) in [
        ("name: stacks", "Pulumi.prod.yaml", STACK_FILE.as_bytes()),
        ("name: another", "Pulumi.dev.yaml", STACK_FILE.as_bytes()),
        ("name: stacks\nstackConfigDir: conf", "Pulumi.dev.yaml", STACK_FILE.as_bytes()),
        ("name: stacks", "Pulumi.dev.yaml", b"config: [aws:region]"),
        (SHARED, "Pulumi.dev.yaml", b"config:\n  aws:region: eu-west-1"),
        (SHARED, "Pulumi.dev.yaml", b"config:\n  aws:region: {secure: abc}"),
        (SHARED, "Pulumi.dev.yaml", b"environment: [shop/dev]"),
        (SHARED, "Pulumi.dev.yaml", b"config: {aws:region: ["),
        (SHARED, "Pulumi.dev.yaml", b"\xff\x00\x01"),
        (SHARED, "Pulumi.dev.yaml/a-folder", b""),
    ] {
        let mut project = Project::new();
        project.write("Pulumi.yaml", project_file);
        project.write(path, content);
        assert!(project.up().errors().is_empty(), "{project_file} {path} {}", content.escape_ascii());
    }
}

#[test]
fn files_are_read_once_and_only_for_a_new_resource() {
    let mut project = Project::with(json!({"aws:profile": "same"}));
    let path = project.path("Pulumi.dev.yaml");
    let run = project.stack.run().register(&alarm("a")).meanwhile(|_| fs::write(&path, STACK_FILE).unwrap());
    run.register(&alarm("b").named("b")).finish().succeeds();
    assert_eq!(project.stack.cloud.count("getcalleridentity"), 2);

    project.configure(json!({"aws:profile": "same"}));
    project.up().succeeds();
    assert_eq!(project.stack.cloud.count("getcalleridentity"), 3, "only that of Configure is new");
}
