//! The verdict of `examples/ci/check_plan.py`, compared with the deployment that follows it.

use serde_json::json;

use super::*;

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
    fn script(&self, flags: &[&str], exit_code: i32) -> String {
        let mut python = self.0.sandbox.process("python3".as_ref()).unwrap();
        python.env("RUST_PROVIDER", built(PLUGIN).unwrap().parent().unwrap());
        output(python.arg(repository().join("examples/ci/check_plan.py")).arg("dev").args(flags), exit_code)
    }

    /// Asserts that the script names exactly these resources, and that the deployment refuses exactly those.
    #[track_caller]
    fn check(&self, refused: &[&str]) -> String {
        let printed = self.script(&[], i32::from(!refused.is_empty()));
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
        let command = printed.lines().find(|line| line.contains("pulumi config set")).unwrap();
        output(self.0.sandbox.process("sh".as_ref()).unwrap().args(["-c", command]), 0);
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
    assert_eq!(stack.check(&[]), "");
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
    stack.paste(&stack.0.sandbox.run(&["preview"]).unwrap().all());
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
    let refusal = stack.0.sandbox.run(&["preview"]).unwrap().all();
    assert_contains(&refusal, &["inputs@i"]);
    stack.paste(&refusal);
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
    assert_contains(&stack.script(&[], 0), &["warning: ", "::page is deleted or replaced"]);
    assert_contains(&stack.script(&["--strict"], 1), &["error: ", "::page is deleted or replaced"]);
    stack.write("aws-native:allowDataLoss: {value: [page]}", &[bucket, extension]);
    assert_eq!(stack.script(&["--strict"], 0), "");

    stack.write("", &[bucket]);
    stack.check(&["extra"]);
}
