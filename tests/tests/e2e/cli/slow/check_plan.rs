//! The verdict of `check-plan`, compared with the deployment that follows it.

use serde_json::json;

use super::*;

const PASSED: &str = "No consent is missing.\n";
const TOPIC: &str = "  alerts: {type: 'aws-native:sns:Topic'}\n";
const ORDERS: &str = "  orders: {type: 'aws-native:sqs:Queue', properties: {queueName: orders}}\n";
const JOBS: &str = "  jobs: {type: 'aws-native:sqs:Queue', properties: {queueName: jobs}}\n";
const LOGS: &str = "  logs: {type: 'aws-native:logs:LogGroup'}\n";
const MACHINE: &str = "  machine: {type: 'aws-native:ec2:Instance', properties: {imageId: ami-0123456789abcdef0}}\n";

struct Stack(Project);

impl Stack {
    fn deployed(resources: &[&str]) -> Self {
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_text("name: shop\nruntime: yaml\n", cloud.url()).unwrap();
        let stack = Self(Project { sandbox, cloud });
        stack.write("", resources);
        stack.0.sandbox.up().unwrap();
        stack
    }

    fn write(&self, config: &str, resources: &[&str]) {
        let (config, resources) = (format!("config: {{{config}}}"), resources.concat());
        self.0
            .sandbox
            .write_program(&format!("name: shop\nruntime: yaml\n{config}\nresources:\n{TOPIC}{resources}"))
            .unwrap();
    }

    fn set(&self, key: &str, value: &str) {
        self.0.sandbox.succeed(&["config", "set", "--path", &format!("aws-native:{key}"), value]).unwrap();
    }

    #[track_caller]
    fn check_plan(&self, flags: &[&str], exit_code: i32) -> String {
        output(
            self.0.sandbox.process(built(PLUGIN).unwrap().as_ref()).unwrap().arg("check-plan").args(flags),
            exit_code,
        )
    }

    /// Asserts that the command names exactly these resources, and that the deployment refuses exactly those.
    #[track_caller]
    fn check(&self, refused: &[&str]) -> String {
        let printed = self.check_plan(&[], i32::from(!refused.is_empty()));
        let errors = printed.lines().filter(|line| line.starts_with("error: data at risk in "));
        let mut names = Vec::from_iter(errors.filter_map(|line| line.rsplit("::").next()));
        names.sort_unstable();
        assert_eq!(names, refused, "{printed}");

        let run = self.0.sandbox.run(&["up", "--yes", "--skip-preview", "--continue-on-error"]).unwrap();
        assert_eq!(run.ok, refused.is_empty(), "{}", run.all());
        for name in refused {
            assert_contains(&run.all(), &[&format!(" {name} **deleting failed** error: this run would delete")]);
        }
        printed
    }

    fn paste(&self, printed: &str) {
        let commands = Vec::from_iter(printed.lines().filter(|line| line.contains("pulumi config set")));
        assert!(!commands.is_empty(), "{printed}");
        output(self.0.sandbox.process("sh".as_ref()).unwrap().args(["-ec", &commands.join("\n")]), 0);
    }

    /// Runs an `up` whose deletes AWS denies.
    fn fail_deletes(&self) {
        let rule = json!({"when": {"operation": "delete"}, "then": {"fail": {"code": "AccessDenied"}}});
        self.0.cloud.rule(&rule).unwrap();
        assert_contains(&self.0.sandbox.up().unwrap_err().to_string(), &["AccessDenied"]);
        self.0.cloud.clear_rules().unwrap();
    }
}

#[test]
fn each_class_follows_the_setting_and_the_printed_list_allows_all_at_once() {
    let stack = Stack::deployed(&[ORDERS, JOBS, LOGS, MACHINE]);
    stack.write("aws-native:protectData: true", &[]);
    stack.check(&["jobs", "logs", "machine", "orders"]);

    stack.write("", &[]);
    let printed = stack.check(&["jobs", "orders"]);
    stack.write(printed.lines().find(|line| line.contains("{value: ")).unwrap(), &[]);
    assert_eq!(stack.check(&[]), PASSED);
}

#[test]
fn stack_config_hides_the_list_of_the_project_and_takes_every_form() {
    let stack = Stack::deployed(&[ORDERS, JOBS, LOGS]);
    stack.write("aws-native:allowDataLoss: {value: [jobs]}", &[LOGS]);
    stack.set("allowDataLoss[0].urn1", "urn:pulumi:dev::shop::aws-native:sqs:Queue::orders");
    stack.check(&["jobs"]);
    stack.set("protectData", "false");
    stack.check(&[]);
}

#[test]
fn protection_in_code_ignores_the_list_of_the_config_but_not_a_consent() {
    let own = "  own: {type: 'pulumi:providers:aws-native', properties: {region: eu-west-1, protectData: true}}\n";
    let stack = Stack::deployed(&[own, "  logs: {type: 'aws-native:logs:LogGroup', options: {provider: '${own}'}}\n"]);
    stack.write("aws-native:allowDataLoss: {value: [logs]}", &[]);
    stack.paste(&stack.check(&["logs"]));
    stack.check(&[]);
}

#[test]
fn old_record_of_a_failed_run_gets_a_consent_that_spares_the_current_one() {
    let stack = Stack::deployed(&[ORDERS]);
    let renamed = ORDERS.replace("Name: orders", "Name: orders-v2");
    stack.write("aws-native:protectData: false", &[&renamed]);
    stack.fail_deletes();

    stack.write("", &[&renamed]);
    let printed = stack.check(&["orders"]);
    assert!(!printed.contains("{value: "), "{printed}");
    stack.paste(&printed);
    stack.check(&[]);
    stack.write("", &[]);
    stack.check(&["orders"]);
}

#[test]
fn revert_that_takes_the_old_resource_back_needs_only_the_consent_of_the_preview() {
    let stack = Stack::deployed(&[ORDERS]);
    stack.write("aws-native:protectData: false", &[&ORDERS.replace("Name: orders", "Name: orders-v2")]);
    stack.fail_deletes();
    stack.write("", &[ORDERS]);
    let printed = stack.check_plan(&[], 1);
    assert_contains(&printed, &["1 consent is missing"]);
    stack.paste(&printed);
    stack.check(&[]);
}

#[test]
fn consent_for_inputs_covers_the_old_record_and_not_its_successor() {
    let queue = |trigger: u32| {
        format!(
            "  orders: {{type: 'aws-native:sqs:Queue', options: {{replacementTrigger: {trigger}}}, properties: \
             {{delaySeconds: 5, tags: [{{key: é, value: {{'fn::secret': hidden}}}}]}}}}\n"
        )
    };
    let stack = Stack::deployed(&[&queue(1)]);
    stack.write("", &[&queue(2)]);
    let printed = stack.check_plan(&[], 1);
    assert_contains(&printed, &["orders@i"]);
    stack.paste(&printed);
    stack.fail_deletes();
    stack.check(&[]);
    stack.write("", &[]);
    stack.check(&["orders"]);
}

#[test]
fn retained_imported_and_unfinished_resources_need_no_consent() {
    let stack = Stack::deployed(&[ORDERS, &JOBS.replace("}}", "}, options: {retainOnDelete: true}}")]);
    let (url, _) =
        stack.0.cloud.resources("AWS::SQS::Queue").unwrap().into_iter().find(|it| it.0.ends_with("orders")).unwrap();
    let imported = ORDERS.replace("  orders", "  moved").replace("}}", &format!("}}, options: {{import: '{url}'}}}}"));
    stack.write("", &[&imported]);
    stack.check(&[]);

    let fail = json!({"fail": {"code": "NotStabilized", "at": 0.8, "left": {"part": {"fraction": 1.0}}}});
    stack.0.cloud.rule(&json!({"when": {"operation": "create"}, "then": fail})).unwrap();
    stack.write("", &[&imported, "  broken: {type: 'aws-native:sqs:Queue'}\n"]);
    stack.0.sandbox.up().unwrap_err();
    assert_eq!(stack.0.sandbox.state().unwrap().len(), 3);
    stack.write("", &[&imported]);
    stack.check(&[]);
}

#[test]
fn resource_without_a_class_fails_only_under_strict_until_it_is_listed() {
    let bucket = "  files: {type: 'aws-native:s3:Bucket'}\n";
    let object = "  page: {type: 'aws-native:s3:BucketObject', properties: {bucket: '${files.id}', source: {'fn::stringAsset': hi}}}\n";
    let extension = "  extra: {type: 'aws-native:index:ExtensionResource', properties: {type: 'AWS::SQS::Queue', properties: {QueueName: extra}}}\n";
    let stack = Stack::deployed(&[bucket, object, extension]);
    stack.write("", &[bucket, extension]);
    assert_contains(&stack.check_plan(&[], 0), &["warning: ", "::page is deleted or replaced"]);
    assert_contains(&stack.check_plan(&["--strict"], 1), &["error: ", "::page is deleted or replaced"]);
    stack.write("aws-native:allowDataLoss: {value: [page]}", &[bucket, extension]);
    assert_eq!(stack.check_plan(&["--strict"], 0), PASSED);

    stack.write("", &[bucket]);
    stack.check(&["extra"]);
}

/// The path and the content of each file below a folder, apart from the logs that every command of the CLI writes.
fn files(folder: &std::path::Path) -> Vec<(PathBuf, Vec<u8>)> {
    let mut paths = Vec::from_iter(fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()));
    paths.retain(|path| !path.ends_with("home/logs"));
    paths.sort();
    let read = |path: PathBuf| if path.is_dir() { files(&path) } else { vec![(path.clone(), fs::read(path).unwrap())] };
    paths.into_iter().flat_map(read).collect()
}

#[test]
fn one_run_lists_every_replacement_and_removal_and_changes_no_file() {
    let own = "  own: {type: 'pulumi:providers:aws-native', properties: {region: eu-west-1, protectData: true}}\n";
    let groups = |prefix: &str| {
        String::from_iter([("a", ""), ("b", ""), ("c", "provider: '${own}'")].map(|(name, options)| {
            format!(
                "  {name}: {{type: 'aws-native:logs:LogGroup', properties: {{logGroupName: {prefix}-{name}}}, \
                 options: {{{options}}}}}\n"
            )
        }))
    };
    let stack = Stack::deployed(&[own, &groups("old"), ORDERS]);
    stack.write("", &[own, &groups("new")]);
    let refused = stack.0.sandbox.run(&["preview"]).unwrap();
    assert_contains(&refused.all(), &["and lose what it holds", "check-plan --stack dev`"]);

    let before = files(stack.0.sandbox.program().parent().unwrap());
    let printed = stack.check_plan(&["--stack", "dev"], 1);
    assert_contains(
        &printed,
        &["The plan replaces old-a.", "::a\n", "::b\n", "::c\n", "::orders\n", "4 consents are missing"],
    );
    assert!(files(stack.0.sandbox.program().parent().unwrap()) == before);

    let mut up = stack.0.sandbox.process("pulumi".as_ref()).unwrap();
    up.env("PULUMI_AWS_NATIVE_CHECK_PLAN", "true").args(["up", "--yes"]);
    let up = up.output().unwrap();
    assert_contains(&String::from_utf8_lossy(&up.stdout), &["and lose what it holds"]);
    assert_eq!(stack.0.cloud.resources("AWS::Logs::LogGroup").unwrap().len(), 3);

    stack.paste(&printed);
    assert_eq!(stack.check(&[]), PASSED);
}

#[test]
fn new_logical_name_is_a_loss_until_it_has_an_alias_and_so_is_a_tainted_store() {
    let stack = Stack::deployed(&["  orders: {type: 'aws-native:sqs:Queue'}\n"]);
    stack.write("", &["  sales: {type: 'aws-native:sqs:Queue'}\n"]);
    assert_contains(&stack.check_plan(&[], 1), &["::orders\n", "`aliases`"]);
    let alias = "urn:pulumi:dev::shop::aws-native:sqs:Queue::orders";
    stack.write("", &[&format!("  sales: {{type: 'aws-native:sqs:Queue', options: {{aliases: ['{alias}']}}}}\n")]);
    assert_eq!(stack.check(&[]), PASSED);

    stack.0.sandbox.succeed(&["state", "taint", "--yes", &alias.replace("orders", "sales")]).unwrap();
    stack.paste(&stack.check_plan(&[], 1));
    assert_eq!(stack.check(&[]), PASSED);
}

#[test]
fn replacement_that_deletes_first_and_keeps_its_id_is_listed() {
    let table = |key: &str| {
        format!(
            "  orders: {{type: 'aws-native:dynamodb:Table', options: {{replaceOnChanges: [keySchema], \
             deleteBeforeReplace: true}}, properties: {{tableName: orders, billingMode: PAY_PER_REQUEST, \
             keySchema: [{{attributeName: {key}, keyType: HASH}}], \
             attributeDefinitions: [{{attributeName: {key}, attributeType: S}}]}}}}\n"
        )
    };
    let stack = Stack::deployed(&[&table("id")]);
    stack.write("", &[&table("sku")]);
    let printed = stack.check_plan(&[], 1);
    assert_contains(&printed, &["The plan replaces orders."]);
    stack.paste(&printed);
    assert_eq!(stack.check(&[]), PASSED);
}

#[test]
fn other_failure_of_the_preview_shows_its_errors_without_the_plan() {
    let stack = Stack::deployed(&[]);
    stack.write("", &[&ORDERS.replace("queueName", "queueNam")]);
    let printed = stack.check_plan(&[], 1);
    assert!(printed.contains("queueNam") && !printed.contains("\"steps\""), "{printed}");
    assert_contains(&stack.check_plan(&["--stack", "absent"], 1), &["no stack named"]);
}

/// Projects have copied `check_plan_script.py` from `examples/ci` of 1.85.1010.
#[test]
fn script_of_an_earlier_release_still_judges_a_plan() {
    let stack = Stack::deployed(&[ORDERS, LOGS]);
    let script = |exit_code| {
        let mut python = stack.0.sandbox.process("python3".as_ref()).unwrap();
        python.env("RUST_PROVIDER", built(PLUGIN).unwrap().parent().unwrap());
        output(python.arg(repository().join("tests/tests/e2e/cli/slow/check_plan_script.py")).arg("dev"), exit_code)
    };
    stack.write("", &[]);
    let printed = script(1);
    assert!(printed.contains("Queue::orders\n") && !printed.contains("::logs"), "{printed}");
    stack.paste(&stack.check_plan(&[], 1));
    assert_eq!(script(0), "");
}
