//! The secret config that the import of a discovery stores.

use serde_json::{Value as Json, json};
use tests::harness::cloud::ACCOUNT;

use crate::convert::{Templates, assert_contains};

const TASK: &str = "AWS::ECS::TaskDefinition";
const TASKS: [&str; 2] = ["--type", "ecs:TaskDefinition"];
const SERVICE_NAME: (&str, &str) = ("SERVICE_NAME", "order-authorizer-logging");
const MAX_HEAP: (&str, &str) = ("MAX_HEAP", "512m");

fn environment(variables: &[(&str, &str)]) -> Json {
    variables.iter().map(|(name, value)| json!({"Name": name, "Value": value})).collect()
}

impl Templates {
    fn create_task(&self, variables: &[(&str, &str)]) -> String {
        let container = json!({"Name": "app", "Image": "nginx", "Environment": environment(variables)});
        self.create(TASK, &json!({"Family": "web", "ContainerDefinitions": [container]}))
    }

    #[track_caller]
    fn convert_discovered(&self, filters: &[&str]) -> String {
        let output = self.convert(&[&["--force", "--discover"], filters].concat());
        assert!(output.ok, "{}", output.all());
        output.all()
    }

    #[track_caller]
    fn import_and_store(&self, stack: &str, filters: &[&str]) -> String {
        let output = self.import_discovered(&[&["--config-stack", stack], filters].concat());
        assert!(output.ok, "{}", output.all());
        output.all()
    }
}

#[test]
fn import_stores_each_withheld_value_exactly() {
    const LOGIN: &str = "c3RhZ2U6c3VtbWVy";
    const ROUTING_KEY: &str = "3f9c2ab07d1e4c553f9c2ab07d1e4c55";
    let account = Templates::new(&[]);
    let certificate = "line Zk3Jq8Lm2Xv9\r\nü ${x}\n\n";
    account.create_task(&[MAX_HEAP, ("PIN", "007"), ("TLS_KEY", certificate), ("LEVEL", "info")]);
    let endpoint = format!("https://events.eu.pagerduty.com/integration/{ROUTING_KEY}/enqueue");
    let subscription = json!([{"Protocol": "https", "Endpoint": endpoint}]);
    account.create("AWS::SNS::Topic", &json!({"TopicName": "alerts", "Subscription": subscription}));
    let code = format!("function handler(event) {{\n  var expected = \"Basic {LOGIN}\";\n}}\n");
    let settings = json!({"Comment": "login", "Runtime": "cloudfront-js-2.0"});
    account.create(
        "AWS::CloudFront::Function",
        &json!({"Name": "gate", "FunctionCode": code, "FunctionConfig": settings}),
    );
    let filters = ["--type", "ecs:TaskDefinition,sns:Topic,cloudfront:Function"];
    let mut output = account.convert_discovered(&filters);
    let (before, after) = output.split_once("-- --config-stack STACK --discover").unwrap();
    assert_contains(before, &["from config: `alertsTopicEndpoint`, `gateFunctionFunctionCode`, `webTask"]);
    assert!(!output.contains("pulumi config set") && !after.contains("next step"), "{output}");
    let program = account.read("Main.yaml");
    assert_contains(&program, &["The import with `--config-stack` sets this to", "of `webTaskDefinition` (MAX_HEAP)"]);
    account.sandbox.init_stack().unwrap();
    output += &account.import_and_store("dev", &filters);

    let expected = json!({
        "alertsTopicEndpoint": endpoint,
        "gateFunctionFunctionCode": code,
        "webTaskDefinitionMaxHeap": "512m",
        "webTaskDefinitionPin": "007",
        "webTaskDefinitionTlsKey": certificate,
    });
    assert_eq!(account.secret_config(), expected);
    assert_eq!(account.sandbox.preview().unwrap().steps, []);
    let files = ["Main.yaml", "Pulumi.yaml", "Pulumi.dev.yaml", "discovery.json"].map(|file| account.read(file));
    let all = [files.concat(), output, account.sandbox.export().unwrap().to_string()].concat();
    assert_eq!([LOGIN, ROUTING_KEY, "Zk3Jq8Lm2Xv9"].iter().find(|it| all.contains(**it)), None);
}

#[test]
fn import_succeeds_without_storing_and_never_overwrites() {
    let account = Templates::new(&[]);
    account.create_task(&[SERVICE_NAME, MAX_HEAP]);
    account.convert_discovered(&TASKS);
    account.sandbox.init_stack().unwrap();
    let keys = "`webTaskDefinitionMaxHeap`, `webTaskDefinitionServiceName`";
    assert_contains(&account.import_discovered(&TASKS).all(), &["has not stored", keys]);
    assert_contains(&account.import_and_store("absent", &TASKS), &["failed to store", keys, "absent: no stack named"]);
    assert_eq!((account.discovered().len(), account.secret_config()), (1, json!({})));

    account.sandbox.configure("webTaskDefinitionMaxHeap", "1024m", true).unwrap();
    assert_contains(
        &account.import_and_store("dev", &TASKS),
        &["`webTaskDefinitionMaxHeap` in the config of the stack dev differs"],
    );
    let expected = json!({"webTaskDefinitionMaxHeap": "1024m", "webTaskDefinitionServiceName": SERVICE_NAME.1});
    assert_eq!(account.secret_config(), expected);
}

#[test]
fn numbered_keys_of_a_released_program_stay_with_their_variables() {
    let account = Templates::new(&[]);
    let id = account.create_task(&[SERVICE_NAME, MAX_HEAP]);
    account.write_released_project("discovery", &["Main.yaml", "Pulumi.yaml", "discovery.json"]);
    account.sandbox.init_stack().unwrap();
    account.import_and_store("dev", &TASKS);
    let expected = json!({"webTaskDefinitionValue": SERVICE_NAME.1, "webTaskDefinitionValue2": MAX_HEAP.1});
    assert_eq!(account.secret_config(), expected);
    assert_eq!(account.sandbox.preview().unwrap().steps, []);

    let keys_after = |variables: &[(&str, &str)]| {
        let patch =
            json!([{"op": "add", "path": "/ContainerDefinitions/0/Environment", "value": environment(variables)}]);
        account.cloud.drift(TASK, &id, &patch).unwrap();
        account.convert_discovered(&TASKS);
        let program = account.read("Main.yaml");
        Vec::from_iter(program.lines().filter_map(|line| line.split_once("value: ${webTaskDefinition")).map(|it| it.1))
            .concat()
    };
    assert_eq!(keys_after(&[SERVICE_NAME, MAX_HEAP]), "Value}Value2}");
    // The key of a variable that is gone may still be set.
    assert_eq!(keys_after(&[MAX_HEAP, ("VALUE", "1024m"), ("MIN_HEAP", "256m")]), "Value2}Value3}MinHeap}");
    account.write_released_project("discovery", &["discovery.json"]);
    assert_contains(&account.import_and_store("dev", &TASKS), &["does not record its config keys"]);
    assert_eq!(keys_after(&[MAX_HEAP, SERVICE_NAME]), "MaxHeap}ServiceName}");
}

#[test]
fn value_that_looks_masked_is_named_and_never_stored() {
    let account = Templates::new(&[]);
    let variables = json!({"CENSOR": "****", "MODE": "REDACTED", "DB": "db://app:****@host", "LEVEL": "info"});
    let function = json!({
        "FunctionName": "worker",
        "Role": format!("arn:aws:iam::{ACCOUNT}:role/worker"),
        "Code": {"S3Bucket": "code", "S3Key": "worker.zip"},
        "Environment": {"Variables": variables},
    });
    account.create("AWS::Lambda::Function", &function);
    let filters = ["--type", "lambda:Function"];
    let expected = [
        "omits `environment.variables.CENSOR`, because AWS returns only a placeholder",
        "omits `environment.variables.MODE`",
        "`environment.variables.DB` of `workerFunction`, which AWS does not return",
    ];
    assert_contains(&account.convert_discovered(&filters), &expected);
    assert_contains(&account.read("Main.yaml"), &["environment.variables.CENSOR: omitted"]);
    account.sandbox.init_stack().unwrap();
    account.import_and_store("dev", &filters);
    assert_eq!(account.secret_config(), json!({}));
    account.sandbox.configure("workerFunctionDb", "db://app:summer@host", true).unwrap();
    assert_eq!(account.sandbox.preview().unwrap().steps, []);
}

#[test]
fn git_ignores_the_secrets_that_a_failed_import_leaves() {
    let account = Templates::new(&[]);
    account.create_task(&[("DB_PASSWORD", "midsummer")]);
    account.convert_discovered(&TASKS);
    account.write(".gitignore", "venv");
    account.sandbox.init_stack().unwrap();
    account.sandbox.configure("aws-native:maxRetries", "many", false).unwrap();
    let imported = account.import_discovered(&TASKS);
    assert!(!imported.ok, "{}", imported.all());

    let git = |arguments: &[&str]| account.execute("git".as_ref(), arguments).out;
    git(&["init"]);
    assert_contains(&git(&["grep", "-l", "--no-index", "midsummer"]), &["pulumi-import-"]);
    assert_eq!(git(&["grep", "-l", "--untracked", "midsummer"]), "");
    assert_eq!(account.read(".gitignore"), "venv\npulumi-import-*.json\n");
}
