//! What the lock stops when Pulumi runs the Go provider. These are the results in crates/aws/src/config/lock.rs.
//!
//! A stand-in plays the Go provider, unless `PEER` names a folder with the real one.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

use tests::harness::binaries::{built, repository};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;
use tests::harness::service::grpc_python;

const PLUGIN: &str = "pulumi-resource-aws-native";
const KEY: &str = "aws-native:maxRetryRateTokens";
const LOCK: &str = "rust-provider-only";
/// The value follows, unless the engine hides it as a secret.
const ERROR: &str = "invalid config value for 'maxRetryRateTokens': \"";
const SDK: &str = "1.74.1";
const OWN: &str = env!("CARGO_PKG_VERSION");
const LOG_GROUP: &str = "AWS::Logs::LogGroup";

const HEAD: &str = "name: shop\nruntime: yaml\n";
const UP: &[&str] = &["up", "--yes", "--skip-preview"];
const REFRESH: &[&str] = &["refresh", "--yes", "--skip-preview"];
const DESTROY: &[&str] = &["destroy", "--yes", "--skip-preview"];

/// What a command does to the log group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Effect {
    /// It fails on the lock, without a request.
    Fails,
    Runs,
    Deletes,
}
use Effect::{Deletes, Fails, Runs};

/// A project whose plugin cache has the Go provider for the SDK's version.
struct Shop {
    sandbox: Sandbox,
    cloud: Cloud,
}

/// A log group, and a queue of a second provider that the lock does not stop.
fn program(name: &str, options: &str) -> String {
    format!(
        "{HEAD}resources:
  logs: {{type: 'aws-native:logs:LogGroup', properties: {{logGroupName: {name}}}, options: {{version: {SDK}, {options}}}}}
  other: {{type: 'pulumi:providers:aws-native', properties: {{region: eu-west-1, maxRetryRateTokens: 500}}, options: {{version: {OWN}}}}}
  queue: {{type: 'aws-native:sqs:Queue', options: {{provider: '${{other}}', version: {OWN}}}}}
"
    )
}

impl Shop {
    fn new() -> Self {
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_text(HEAD, cloud.url()).unwrap();
        sandbox.add_plugin(SDK, &go_provider(&sandbox)).unwrap();
        Self { sandbox, cloud }
    }

    /// Deploys with this provider.
    fn deploy(&self, program: &str) {
        let folder = built(PLUGIN).unwrap().with_file_name("");
        let block = format!("plugins: {{providers: [{{name: aws-native, path: {folder:?}}}]}}\n");
        self.sandbox.write_program(&format!("{program}{block}")).unwrap();
        self.sandbox.up().unwrap();
    }

    fn set_lock(&self, is_set: bool) {
        let config = self.sandbox.program().join("Pulumi.dev.yaml");
        if is_set {
            self.sandbox.configure(KEY, LOCK, false).unwrap();
        } else if fs::read_to_string(config).unwrap().contains(KEY) {
            self.sandbox.succeed(&["config", "rm", KEY]).unwrap();
        }
    }

    /// Runs a command with the Go provider: in the project without its `plugins` block, or else in an empty folder.
    #[allow(clippy::print_stderr, reason = "a run with the real provider also shows what became of the queue")]
    fn by_go(&self, program: Option<&str>, arguments: &[&str]) -> Effect {
        self.cloud.clear_log().unwrap();
        let (is_ok, printed) = match program {
            Some(program) => {
                self.sandbox.write_program(program).unwrap();
                let output = self.sandbox.run(arguments).unwrap();
                (output.ok, output.all())
            }
            None => {
                let (empty, mut command) = (tempfile::tempdir().unwrap(), self.sandbox.command(arguments).unwrap());
                let output = command.args(["--stack", "organization/shop/dev"]).current_dir(&empty).output().unwrap();
                (output.status.success(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
            }
        };

        let calls = Vec::from_iter(self.cloud.requests().unwrap().into_iter().filter(|it| it.type_name == LOG_GROUP));
        let queues = self.cloud.resources("AWS::SQS::Queue").unwrap().len();
        eprintln!("{arguments:?}: succeeded: {is_ok}, calls for the log group: {}, queues: {queues}", calls.len());
        if !is_ok {
            assert!(
                calls.is_empty() && (printed.contains(ERROR) || printed.contains("not yet implemented")),
                "{printed}"
            );
            return Fails;
        }
        if calls.iter().any(|call| call.operation == "DeleteResource") { Deletes } else { Runs }
    }

    /// The number of providers in the state that have the lock.
    fn stored_locks(&self) -> usize {
        let export = self.sandbox.export().unwrap();
        let resources = export["deployment"]["resources"].as_array().into_iter().flatten();
        resources.filter(|resource| resource["inputs"]["maxRetryRateTokens"] == LOCK).count()
    }
}

#[allow(clippy::disallowed_methods, reason = "the environment selects the real provider")]
fn go_provider(sandbox: &Sandbox) -> PathBuf {
    if let Some(peer) = std::env::var_os("PEER").filter(|peer| !peer.is_empty()) {
        return repository().join(peer).join(PLUGIN);
    }

    let paths = [grpc_python(), repository().join("tests/tests/e2e/slow/lock/go_provider.py"), built(PLUGIN).unwrap()];
    let [python, script, provider] = paths.map(|path| path.display().to_string());
    let launcher = sandbox.home().join("go-provider");
    fs::write(&launcher, format!("#!/bin/sh\nexec '{python}' '{script}' '{provider}' \"$@\"\n")).unwrap();
    fs::set_permissions(&launcher, fs::Permissions::from_mode(0o755)).unwrap();
    launcher
}

/// Checks one column of the table. The stack is deployed again after each command that has changed it.
fn check_table(is_locked: bool) {
    let (usual, replaced) = (program("logs", ""), program("renamed", "deleteBeforeReplace: true"));
    let continuing = [DESTROY, &["--continue-on-error"]].concat();
    let (shop, mut is_intact) = (Shop::new(), false);
    for (program, arguments, pending, locked) in [
        (Some(usual.as_str()), &["preview"][..], Fails, Fails),
        (Some(&usual), UP, Fails, Fails),
        (Some(&replaced), UP, Fails, Fails),
        (Some(&usual), REFRESH, Runs, Fails),
        (Some(&usual), DESTROY, Deletes, Fails),
        (Some(&usual), &continuing, Deletes, Fails),
        (None, DESTROY, Deletes, Fails),
        (Some(HEAD), UP, Deletes, Fails),
    ] {
        // An `up` that has failed on the lock may still have stored it.
        if !is_intact || shop.stored_locks() != usize::from(is_locked) {
            shop.set_lock(is_locked);
            shop.deploy(&usual);
            shop.set_lock(true);
        }

        let effect = shop.by_go(program, arguments);
        assert_eq!(effect, if is_locked { locked } else { pending }, "{arguments:?} of {program:?}");
        is_intact = shop.sandbox.state().unwrap().len() == 2;
    }

    shop.set_lock(is_locked);
    shop.deploy(&usual);
    shop.set_lock(false);
    assert_eq!((shop.by_go(Some(&usual), UP), shop.stored_locks()), (Runs, 0));
}

#[test]
fn pending_stack_stops_only_what_runs_the_program() {
    check_table(false);
}

#[test]
fn locked_stack_stops_everything_but_an_up_without_the_setting() {
    check_table(true);
}

#[test]
fn explicit_provider_gets_the_lock_and_needs_an_argument_to_keep_it() {
    let explicit = |arguments: &str| {
        format!(
            "{HEAD}resources:
  east: {{type: 'pulumi:providers:aws-native', properties: {{{arguments}}}, options: {{version: {SDK}}}}}
  logs: {{type: 'aws-native:logs:LogGroup', options: {{provider: '${{east}}', version: {SDK}}}}}
"
        )
    };
    let (plain, guarded) =
        (explicit("region: us-east-1"), explicit("region: us-east-1, skipRequestingAccountId: false"));
    let shop = Shop::new();
    // The value counts also if it is secret.
    shop.sandbox.configure(KEY, LOCK, true).unwrap();

    shop.deploy(&plain);
    assert_eq!([REFRESH, DESTROY, UP].map(|it| shop.by_go(Some(&plain), it)), [Fails, Fails, Runs]);
    assert_eq!(shop.stored_locks(), 0);

    shop.deploy(&guarded);
    assert_eq!((shop.by_go(Some(&guarded), UP), shop.stored_locks()), (Fails, 1));

    // The way back.
    shop.set_lock(false);
    shop.deploy(&plain);
    assert_eq!((shop.stored_locks(), shop.by_go(Some(&plain), &[UP, &["--refresh"]].concat())), (0, Runs));
}

/// SST passes the settings as `--config`, except to a destroy, and keeps no file of the project or the stack.
#[test]
fn recipe_for_sst_blocks_a_destroy_by_either_provider() {
    let Shop { mut sandbox, cloud } = Shop::new();
    let (root, config) = (tempfile::tempdir().unwrap(), sandbox.home().with_file_name("config"));
    fs::write(root.path().join("sst.config.ts"), format!("providers: {{ \"aws-native\": \"{SDK}\" }}")).unwrap();
    fs::create_dir(&config).unwrap();
    std::os::unix::fs::symlink(sandbox.home(), config.join("sst")).unwrap();
    sandbox.set_env("XDG_CONFIG_HOME", config.to_str().unwrap());
    // That variable also hides the YAML host on `PATH`.
    sandbox.set_env("PULUMI_IGNORE_AMBIENT_PLUGINS", "true");
    let host = sandbox.home().join("plugins/language-yaml-v1.0.0");
    fs::create_dir(&host).unwrap();
    std::os::unix::fs::symlink(built("pulumi-language-yaml").unwrap(), host.join("pulumi-language-yaml")).unwrap();
    let run = |program: &Path, arguments: &[&str]| {
        let output = sandbox.process(program).unwrap().args(arguments).current_dir(&root).output().unwrap();
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
    };

    let recipe = run(&built(PLUGIN).unwrap(), &["switch"]);
    assert!(recipe.contains(&format!("maxRetryRateTokens: \"{LOCK}\"")), "{recipe}");
    assert!(recipe.contains("To stop `sst remove` too, add `protectData: \"true\"`"), "{recipe}");
    let install = recipe.lines().find(|line| line.contains("PULUMI_HOME=")).unwrap();
    assert!(run("sh".as_ref(), &["-c", install]).contains("Installed"));

    let program = program("logs", "");
    sandbox.write_program(&program).unwrap();
    let stack_file = sandbox.program().join("Pulumi.dev.yaml");
    let without_settings = fs::read(&stack_file).unwrap();
    let lock = format!("{KEY}={LOCK}");
    sandbox.succeed(&[UP, &["--config", "aws-native:protectData=true", "--config", &lock]].concat()).unwrap();
    fs::write(&stack_file, without_settings).unwrap();

    let target = "urn:pulumi:dev::shop::aws-native:logs:LogGroup::logs";
    assert!(sandbox.run(&[DESTROY, &["--target", target]].concat()).unwrap().all().contains("protectData"));
    run(&built(PLUGIN).unwrap(), &["uninstall", "--as", SDK]);
    assert_eq!(Shop { sandbox, cloud }.by_go(Some(&program), DESTROY), Fails);
}
