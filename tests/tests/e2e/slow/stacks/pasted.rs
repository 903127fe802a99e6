//! Pastes each kind of printed `pulumi` command into a shell.
//!
//! The stack `prod` prints the commands while `dev` is selected. Both run one program, in different regions, so each
//! resource has one of the same name that a wrong command would reach.

use std::collections::BTreeMap;
use std::path::Path;

use serde_json::{Value as Json, json};
use tests::harness::cloud::ACCOUNT;

use super::{
    FUNCTION, LOGS, Stack, UP, assert_contains, code_spans, function, log_group, resource, role, with_options,
};

const PROD_REGION: &str = "eu-west-1";
const DEV_REGION: &str = "eu-west-2";
/// The regions of the explicit provider.
const PROD_FAR_REGION: &str = "us-west-2";
const DEV_FAR_REGION: &str = "us-west-1";

struct Project(Stack);

/// What a command has changed in `prod` and in AWS.
#[derive(Debug, Default, PartialEq)]
struct Changes {
    /// The logical names of the records that were added, changed or removed.
    state: Vec<String>,
    is_config_changed: bool,
    /// The requests that AWS has accepted, such as `DELETE`.
    operations: Vec<String>,
}

/// Everything of one stack that a command can change.
#[derive(Debug, PartialEq)]
struct Files {
    /// The id and inputs of each resource of the provider, by its logical name.
    state: BTreeMap<String, Json>,
    config: String,
}

impl Project {
    fn new() -> Self {
        let project = Self(Stack::new());
        project.pulumi(&["stack", "init", "prod", "--no-select", "--secrets-provider=hashivault://tests"]);
        for (stack, region, far) in [("dev", DEV_REGION, DEV_FAR_REGION), ("prod", PROD_REGION, PROD_FAR_REGION)] {
            let (region, far) = (format!("aws-native:region={region}"), format!("far={far}"));
            project.pulumi(&["config", "set-all", "--stack", stack, "--plaintext", &region, "--plaintext", &far]);
        }
        project
    }

    fn deployed(resources: &Json) -> Self {
        let project = Self::new();
        project.write(resources);
        project.assert_both_deploy();
        project
    }

    #[track_caller]
    fn pulumi(&self, arguments: &[&str]) -> String {
        self.0.sandbox.succeed(arguments).unwrap().all()
    }

    fn write(&self, resources: &Json) {
        let config = json!({"far": {"type": "string"}});
        let program = json!({"name": "stacks", "runtime": "yaml", "config": config, "resources": resources});
        self.0.sandbox.write_program(&program.to_string()).unwrap();
    }

    #[track_caller]
    fn assert_both_deploy(&self) {
        for stack in ["prod", "dev"] {
            self.pulumi(&[&UP[..], &["--stack", stack]].concat());
        }
    }

    /// Returns the output of an `up` of `prod` that must fail.
    #[track_caller]
    fn fail(&self, resources: &Json) -> String {
        self.write(resources);
        self.fail_unedited(&["--continue-on-error"])
    }

    #[track_caller]
    fn fail_unedited(&self, flags: &[&str]) -> String {
        let output = self.0.sandbox.run(&[&UP[..], &["--stack", "prod"], flags].concat()).unwrap();
        assert!(!output.ok, "{}", output.all());
        output.all()
    }

    fn fail_once(&self, operation: &str, type_name: &str, failure: Json) {
        let when = json!({"operation": operation, "type": type_name, "times": 1});
        self.0.cloud.rule(&json!({"when": when, "then": {"fail": failure}})).unwrap();
    }

    /// Pastes the command in `output` that has `part`. It must have exactly these placeholders, and must fail without an
    /// effect for as long as one is left.
    #[track_caller]
    fn paste(&self, output: &str, part: &str, placeholders: &[(&str, &str)]) -> Changes {
        let mut command = printed(output, part).to_owned();
        for (placeholder, value) in placeholders {
            assert!(command.contains(placeholder), "{command}");
            assert_eq!(self.run_in_shell(&command, false), Changes::default(), "{command}");
            command = command.replace(placeholder, &format!("'{value}'"));
        }
        self.run_in_shell(&command, true)
    }

    /// Also asserts that `dev` and its regions are unchanged.
    #[track_caller]
    fn run_in_shell(&self, command: &str, succeeds: bool) -> Changes {
        // Every region lists the roles of `prod` too, because they are global.
        let regional = |region| Vec::from_iter(self.models(region).into_iter().filter(|it| it["RoleName"].is_null()));
        let of_dev = || (self.files("dev"), [DEV_REGION, DEV_FAR_REGION].map(regional));
        let (dev, before, requests) = (of_dev(), self.files("prod"), self.0.cloud.accepted().unwrap());

        let mut shell = self.0.sandbox.process(Path::new("sh")).unwrap();
        let output = shell.args(["-c", command]).env("PULUMI_SKIP_CONFIRMATIONS", "true").output().unwrap();
        assert_eq!(output.status.success(), succeeds, "{command}: {output:?}");
        assert_eq!(of_dev(), dev, "{command}");

        let after = self.files("prod");
        let mut state = Vec::from_iter(before.state.keys().chain(after.state.keys()).cloned());
        state.retain(|name| before.state.get(name) != after.state.get(name));
        state.sort();
        state.dedup();

        let token = |request: &Json| request["event"]["RequestToken"].clone();
        let mut new = self.0.cloud.accepted().unwrap();
        new.retain(|request| requests.iter().all(|old| token(old) != token(request)));
        let operations = new.iter().map(|request| request["event"]["Operation"].as_str().unwrap().to_owned());
        let mut operations = Vec::from_iter(operations);
        operations.sort();
        Changes { state, is_config_changed: before.config != after.config, operations }
    }

    /// Reads the backend's file, which saves a command.
    fn files(&self, stack: &str) -> Files {
        let read = |path: &Path| std::fs::read_to_string(path).unwrap();
        let backend = self.0.sandbox.home().with_file_name("backend");
        let file: Json = read(&backend.join(format!(".pulumi/stacks/stacks/{stack}.json"))).parse().unwrap();
        let records = file["checkpoint"]["latest"]["resources"].as_array().into_iter().flatten();
        let records = records.filter(|record| record["type"].as_str().unwrap().starts_with("aws-native:"));
        let named = |record: &Json| {
            let name = record["urn"].as_str().unwrap().rsplit("::").next().unwrap();
            (name.to_owned(), json!([record["id"], record["inputs"]]))
        };
        let config = read(&self.0.sandbox.program().join(format!("Pulumi.{stack}.yaml")));
        Files { state: records.map(named).collect(), config }
    }

    fn models(&self, region: &str) -> Vec<Json> {
        let url = format!("{}/_emu/resources?region={region}", self.0.cloud.url());
        let resources: Vec<Json> = ureq::get(url).call().unwrap().body_mut().read_json().unwrap();
        resources.into_iter().map(|mut resource| resource["model"].take()).collect()
    }
}

/// The first command that has `part`. One without a stack is only mentioned.
#[track_caller]
fn printed<'a>(output: &'a str, part: &str) -> &'a str {
    let is_command = |span: &&str| span.starts_with("pulumi ") && span.contains(" --stack ");
    code_spans(output).filter(is_command).find(|command| command.contains(part)).expect(output)
}

fn changes(state: &[&str], operations: &[&str]) -> Changes {
    let owned = |strings: &[&str]| Vec::from_iter(strings.iter().map(|string| (*string).to_owned()));
    Changes { state: owned(state), is_config_changed: false, operations: owned(operations) }
}

fn config_change() -> Changes {
    Changes { is_config_changed: true, ..Changes::default() }
}

fn prod_urn(token: &str, name: &str) -> String {
    format!("urn:pulumi:prod::stacks::{token}::{name}")
}

#[test]
fn import_reaches_the_resource_that_collided() {
    let mut resources = json!({
        "distant": {"type": "pulumi:providers:aws-native", "properties": {"region": "${far}"}},
        "owner": resource("sns:Topic", json!({})),
    });
    let project = Project::deployed(&resources);
    let existing =
        [(PROD_REGION, "audit", 7), (PROD_REGION, "jobs", 7), (PROD_FAR_REGION, "app", 7), (PROD_REGION, "app", 30)];
    for (region, name, days) in existing {
        project.0.cloud.create_resource(region, LOGS, &json!({"LogGroupName": name, "RetentionInDays": days})).unwrap();
    }
    let unmanaged = || Vec::from_iter(project.models(PROD_REGION).into_iter().filter(|it| it["LogGroupName"] == "app"));
    let namesake = unmanaged();

    let logs = |name: &str| resource("logs:LogGroup", json!({"logGroupName": name, "retentionInDays": 7}));
    resources["audit"] = logs("audit");
    resources["jobs"] = logs("jobs");
    // The CLI must not read this logical name as a flag.
    resources["jobs"]["name"] = json!("-y");
    resources["logs"] = with_options(logs("app"), json!({"provider": "${distant}", "parent": "${owner}"}));
    let errors = project.fail(&resources);

    assert_eq!(project.paste(&errors, "'audit'", &[]), changes(&["audit"], &[]));
    assert_eq!(project.paste(&errors, "'jobs'", &[]), changes(&["-y"], &[]));
    let (parent, provider) =
        (prod_urn("aws-native:sns:Topic", "owner"), prod_urn("pulumi:providers:aws-native", "distant"));
    let placeholders = [("<PROVIDER_URN>", provider.as_str()), ("<PARENT_URN>", parent.as_str())];
    assert_eq!(project.paste(&errors, "'app'", &placeholders), changes(&["logs"], &[]));

    project.assert_both_deploy();
    assert_eq!(unmanaged(), namesake);
}

#[test]
fn import_of_a_discovery_reaches_one_stack() {
    let project = Project::new();
    let sandbox = &project.0.sandbox;
    sandbox.add_converter().unwrap();
    project.0.cloud.create_resource(PROD_REGION, LOGS, &json!({"LogGroupName": "app"})).unwrap();
    let filters = ["--type", "logs:LogGroup"];
    let convert = ["convert", "--from", "cloudformation", "--language", "yaml", "--", "--force", "--discover"];
    project.pulumi(&[&convert[..], &filters].concat());
    // The conversion names the project after its folder.
    sandbox.edit("name: program", "name: stacks").unwrap();

    // `dev` creates a log group of its own.
    let import = ["import", "--from", "cloudformation", "--generate-code=false", "--yes", "--skip-preview", "--"];
    project.pulumi(&[&import[..], &["--discover", "--new-stack"]].concat());
    project.pulumi(&UP);

    let error = project.fail_unedited(&[]);
    assert_contains(&error, &["with the filters of the conversion"]);
    let command = format!("{} {}", printed(&error, "--discover"), filters.join(" "));
    assert_eq!(project.run_in_shell(&command, true), changes(&["appLogGroup", "runPulumiImportFirst"], &[]));
    project.assert_both_deploy();
}

#[test]
fn refresh_reaches_one_stack() {
    let [audit, other] = ["audit", "other"].map(log_group);
    let project = Project::deployed(&json!({"logs": log_group("app"), "audit": audit, "other": other}));
    let edited = resource("logs:LogGroup", json!({"logGroupName": "app", "retentionInDays": 7}));

    // After an update, the command also selects the resource.
    project.0.delete_in_aws(LOGS, "app");
    project.0.delete_in_aws(LOGS, "other");
    let error = project.fail(&json!({"logs": edited, "audit": audit, "other": other}));
    assert_eq!(project.paste(&error, "refresh", &[]), changes(&["logs"], &[]));

    project.fail_once("delete", LOGS, json!({"code": "InvalidRequest", "message": "It is kept"}));
    let error = project.fail(&json!({"logs": edited, "other": other}));
    project.0.delete_in_aws(LOGS, "audit");
    assert_eq!(project.paste(&error, "refresh", &[("<STACK>", "prod")]), changes(&["audit", "other"], &[]));
    project.assert_both_deploy();
}

#[test]
fn refresh_replacement_and_destroy_reach_one_resource() {
    let layer = |name: &str| format!("arn:aws:lambda:eu-west-1:{ACCOUNT}:layer:{name}:1");
    let program = |name: &str, timeout: u8, options: Json| {
        let worker = function(json!({"functionName": "worker", "layers": [layer(name)], "timeout": timeout}));
        // The shell must not interpret this logical name.
        let mut worker = with_options(worker, options);
        worker["name"] = json!("it's $HOME");
        json!({"worker": worker, "logs": log_group("app")})
    };
    let project = Project::deployed(&program("first", 3, json!({})));

    let patch = json!([{"op": "add", "path": "/Layers/-", "value": layer("agent")}]);
    let drift =
        json!({"account": ACCOUNT, "region": PROD_REGION, "type": FUNCTION, "identifier": "worker", "patch": patch});
    ureq::post(format!("{}/_emu/drift", project.0.cloud.url())).send_json(drift).unwrap();
    let error = project.fail(&program("second", 3, json!({})));
    assert_eq!(project.paste(&error, "up --refresh", &[]), changes(&["it's $HOME"], &["UPDATE"]));
    project.assert_both_deploy();

    project.fail_once("update", FUNCTION, json!({"code": "NotUpdatable", "message": "Timeout cannot be changed"}));
    let error = project.fail(&program("second", 9, json!({})));
    assert_contains(&error, &["set `deleteBeforeReplace` for one run, then run"]);
    project.write(&program("second", 9, json!({"deleteBeforeReplace": true})));
    assert_eq!(project.paste(&error, "up --replace", &[]), changes(&["it's $HOME"], &["CREATE", "DELETE"]));
    let mut resources = program("second", 9, json!({}));
    project.write(&resources);
    project.assert_both_deploy();

    resources["owner"] = role(json!({"roleName": "owner-${pulumi.stack}", "path": "/team/"}));
    let halfway = json!({"code": "NotStabilized", "left": {"part": {"fraction": 0.0}}});
    project.fail_once("create", "AWS::IAM::Role", halfway);
    let error = project.fail(&resources);
    assert_eq!(project.paste(&error, "destroy --target", &[]), changes(&["owner"], &["DELETE"]));
    project.assert_both_deploy();
}

#[test]
fn config_and_state_commands_reach_one_stack() {
    let project = Project::deployed(&json!({"logs": log_group("app"), "audit": log_group("audit")}));
    let stack = [("<STACK>", "prod")];
    let settings =
        ["--plaintext", "aws-native:protectData=true", "--plaintext", "aws-native:defaultTags.tags.team=web"];
    project.pulumi(&[&["config", "set-all", "--stack", "prod"], &settings[..]].concat());

    let remaining = json!({"audit": log_group("audit")});
    let output = project.fail(&remaining);
    assert_eq!(project.paste(&output, "<VALUE>", &[("<VALUE>", "web")]), config_change());
    assert_eq!(project.paste(&output, "config rm", &[]), config_change());
    assert_eq!(project.paste(&output, "allowDataLossOnce", &[]), config_change());

    project.fail_once("delete", LOGS, json!({"code": "InvalidRequest", "message": "It is kept"}));
    let error = project.fail(&remaining);
    assert_eq!(project.paste(&error, "state delete", &stack), changes(&["logs"], &[]));

    project.assert_both_deploy();
    assert_eq!((project.models(PROD_REGION).len(), project.models(DEV_REGION).len()), (2, 1));
}

#[test]
fn missing_region_and_missing_secret_are_set_in_one_stack() {
    let mut project = Project::deployed(&json!({"logs": log_group("app")}));
    let profiles = project.0.sandbox.home().join("aws-config");
    std::fs::write(&profiles, format!("[default]\nregion = {PROD_REGION}\n")).unwrap();
    for (name, value) in
        [("AWS_REGION", ""), ("AWS_DEFAULT_REGION", ""), ("AWS_CONFIG_FILE", profiles.to_str().unwrap())]
    {
        project.0.sandbox.set_env(name, value);
    }

    project.pulumi(&["config", "rm", "--stack", "prod", "aws-native:region"]);
    let warning = project.pulumi(&["preview", "--stack", "prod"]);
    assert_eq!(project.paste(&warning, "aws-native:region", &[("<REGION>", PROD_REGION)]), config_change());

    // The CLI itself reports a key that is missing under `config`, so this one is left to the YAML host.
    let declaration = r#""configuration":{"token":{"type":"string","secret":true}},"config":"#;
    project.0.sandbox.edit(r#""config":"#, declaration).unwrap();
    project.pulumi(&["config", "set", "--secret", "token", "of-dev"]);
    let error = project.fail_unedited(&[]);
    assert_eq!(project.paste(&error, "--secret", &[("<VALUE>", "of-prod")]), config_change());
    assert!(!project.files("prod").config.contains("of-prod"));
    project.assert_both_deploy();
}

#[test]
fn commands_after_a_change_of_region_reach_one_stack() {
    let logs = resource("logs:LogGroup", json!({}));
    let project = Project::deployed(&json!({"logs": logs, "audit": logs}));
    project.pulumi(&["config", "set", "--stack", "prod", "aws-native:region", "eu-central-1"]);
    let warning = project.pulumi(&["preview", "--stack", "prod"]);

    let urn = prod_urn("aws-native:logs:LogGroup", "logs");
    let moved = project.paste(&warning, "--replace", &[("<URN>", urn.as_str())]);
    assert_eq!(moved, changes(&["logs"], &["CREATE", "DELETE"]));

    let emptied = project.paste(&warning, "state delete --all", &[("<STACK>", "prod")]);
    assert_eq!(emptied, changes(&["audit", "logs"], &[]));
    project.assert_both_deploy();
}
