//! The CloudFormation converter, as a plugin of the real CLI and as a command.

mod cf2pulumi;
mod discover;
mod nested;
mod plugin;
mod slow;

use std::fs;
use std::path::Path;

use serde_json::Value as Json;
use tests::harness::binaries::{built, repository};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::{CliOutput, Sandbox};
use tests::scenarios::convert;

const CONVERTER: &str = "pulumi-converter-cloudformation";
const REGION: &str = "eu-west-1";
const QUEUE: &str = "Resources:\n  Jobs:\n    Type: AWS::SQS::Queue\n    Properties: {DelaySeconds: '5'}\n";

/// A directory of templates, with an emulator and the plugins.
struct Templates {
    cloud: Cloud,
    sandbox: Sandbox,
}

impl Templates {
    fn new(files: &[(&str, &str)]) -> Self {
        let cloud = Cloud::start().unwrap();
        let templates = Self { sandbox: convert::sandbox(&cloud).unwrap(), cloud };
        files.iter().for_each(|(file, text)| templates.write(file, text));
        templates
    }

    fn create(&self, type_name: &str, model: &Json) -> String {
        self.cloud.create_resource(REGION, type_name, model).unwrap()
    }

    fn write(&self, file: &str, text: &str) {
        let path = self.sandbox.program().join(file);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.sandbox.program().join(file)).unwrap()
    }

    fn has(&self, file: &str) -> bool {
        self.sandbox.program().join(file).exists()
    }

    /// Runs `pulumi convert` to YAML, in the directory of the templates. `arguments` follow `--`.
    fn convert(&self, arguments: &[&str]) -> CliOutput {
        let command = ["convert", "--from", "cloudformation", "--language", "yaml", "--strict", "--"];
        self.sandbox.run(&[&command, arguments].concat()).unwrap()
    }

    /// Converts and deploys a template, and checks that the next preview is empty. Returns the output of the conversion.
    #[track_caller]
    fn deploy(&self, template: &str) -> String {
        let converted = self.convert(&[template]);
        assert!(converted.ok, "{}", converted.all());
        self.sandbox.init_stack().unwrap();
        self.sandbox.up().unwrap();
        assert_eq!(self.sandbox.preview().unwrap().steps, []);
        converted.all()
    }

    /// Writes these files of a project that release 1.85.1002 has converted, for the account's only task definition.
    fn write_released_project(&self, name: &str, files: &[&str]) {
        let folder = repository().join("tests/tests/data/converted-1.85.1002").join(name);
        let (id, _) = &self.cloud.resources("AWS::ECS::TaskDefinition").unwrap()[0];
        for file in files {
            let text = fs::read_to_string(folder.join(file)).unwrap();
            self.write(file, &text.replace("arn:aws:ecs:eu-west-1:123456789012:task-definition/web:708182", id));
        }
    }

    /// Returns the stack's secret config, by key without its namespace.
    fn secret_config(&self) -> Json {
        let config: Json = self.sandbox.succeed(&["config", "--json", "--show-secrets"]).unwrap().out.parse().unwrap();
        let secrets = config.as_object().unwrap().iter().filter(|(_, entry)| entry["secret"] == true);
        secrets.map(|(key, entry)| (key.split_once(':').unwrap().1, entry["value"].clone())).collect()
    }

    fn models(&self, type_name: &str) -> Vec<Json> {
        self.cloud.resources(type_name).unwrap().into_iter().map(|(_, model)| model).collect()
    }

    /// Runs the converter without Pulumi.
    fn command(&self, arguments: &[&str]) -> CliOutput {
        self.execute(&built(CONVERTER).unwrap(), arguments)
    }

    fn execute(&self, executable: &Path, arguments: &[&str]) -> CliOutput {
        let output = self.sandbox.process(executable).unwrap().args(arguments).output().unwrap();
        let [out, err] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        CliOutput { ok: output.status.success(), out, err }
    }

    /// Checks that the `convert` command rejects a template and writes nothing.
    #[track_caller]
    fn assert_rejects(&self, template: &str, expected: &[&str]) {
        assert_fails(&self.command(&["convert", "--out", "rejected", template]), expected);
        assert!(!self.has("rejected"));
    }
}

#[track_caller]
fn assert_contains(text: &str, expected: &[&str]) {
    for part in expected {
        assert!(text.contains(part), "expected {part:?} in:\n{text}");
    }
}

#[track_caller]
fn assert_fails(output: &CliOutput, expected: &[&str]) {
    assert!(!output.ok && !output.err.contains("<nil>"), "{}", output.all());
    assert_contains(&output.err, expected);
}

#[test]
fn command_writes_pcl_and_overwrites_only_with_force() {
    let templates = Templates::new(&[("jobs.yaml", QUEUE), ("out/main.pp", "mine")]);
    assert_fails(&templates.command(&["convert", "--out", "out"]), &["overwrite files in out: main.pp", "--force"]);
    assert!(templates.read("out/main.pp") == "mine" && !templates.has("out/Pulumi.yaml"));

    let output = templates.command(&["convert", "--out", "out", "--force", "--name", "batch"]);
    assert_eq!((output.ok, output.all().trim()), (true, ""));
    assert_contains(&templates.read("out/main.pp"), &["aws-native:sqs:Queue"]);
    assert_contains(&templates.read("out/Pulumi.yaml"), &["batch"]);
    assert_eq!(fs::read_dir(templates.sandbox.program().join("out")).unwrap().count(), 2);
}

#[test]
fn unreadable_templates_are_rejected() {
    let templates = Templates::new(&[("folder/jobs.yaml", QUEUE)]);
    fs::File::create(templates.sandbox.program().join("large.yaml")).unwrap().set_len(1 << 40).unwrap();
    assert!(templates.execute(Path::new("mkfifo"), &["pipe.yaml"]).ok);
    templates.assert_rejects("absent.yaml", &["failed to read the template absent.yaml", "correct the path"]);
    templates.assert_rejects("folder", &["folder is a directory"]);
    templates.assert_rejects("pipe.yaml", &["pipe.yaml is a pipe or device"]);
    templates.assert_rejects("large.yaml", &["large.yaml is larger than 16 MiB"]);
    templates.assert_rejects("s3://bucket/jobs.yaml", &["download the template"]);
}
