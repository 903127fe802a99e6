//! Releases a function's code in the real engine: below a protected parent, with patterns and with links.

use std::fs;
use std::os::unix::fs::symlink;

use serde_json::Value as Json;
use tests::harness::binaries::repository;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use super::super::sources::{unzip, write};
use super::engine::steps;
use crate::support::stack_outputs;

const SOURCE: &str = "        fn::fileArchive: ./code\n";
const UNPROTECTED: &str = "      protect: false\n";

fn example(cloud: &Cloud) -> Sandbox {
    Sandbox::of_folder(&repository().join("examples/function-from-folder"), cloud.url()).unwrap()
}

fn entry(sandbox: &Sandbox, name: &str) -> Json {
    let suffix = format!("::{name}");
    sandbox.state().unwrap().into_iter().find(|entry| entry["urn"].as_str().unwrap().ends_with(&suffix)).unwrap()
}

/// Returns the name and mode of each file in the object that the function refers to.
fn deployed(sandbox: &Sandbox, cloud: &Cloud) -> Vec<String> {
    let code = &entry(sandbox, "handler")["inputs"]["code"];
    let url = format!("{}/{}/{}", cloud.url(), code["s3Bucket"].as_str().unwrap(), code["s3Key"].as_str().unwrap());
    let zip = ureq::get(url).call().unwrap().body_mut().read_to_vec().unwrap();
    unzip(&zip).into_iter().map(|(name, mode, _)| format!("{name} {mode:o}")).collect()
}

#[test]
fn code_below_a_protected_parent_is_released_and_the_rest_stays_protected() {
    let cloud = Cloud::start().unwrap();
    let sandbox = example(&cloud);
    let inherits = "      parent: ${app}\n";
    let app = "resources:\n  app:\n    type: aws-native:sqs:Queue\n    options:\n      protect: true\n";
    sandbox.edit("resources:\n", app).unwrap();
    for token in ["aws-native:s3:Bucket\n", "aws-native:lambda:Function\n"] {
        sandbox.edit(token, &format!("{token}    options:\n{inherits}")).unwrap();
    }
    sandbox.edit(UNPROTECTED, &format!("{inherits}      # inherited\n")).unwrap();
    sandbox.up().unwrap();
    write(&sandbox.program().join("code/first.mjs"), "", 0o644);
    let output = sandbox.run(&["preview"]).unwrap();
    assert!(!output.ok && output.all().contains("marked for protection"), "{}", output.all());

    // The first release also finds the object stored as protected.
    sandbox.edit("      # inherited\n", UNPROTECTED).unwrap();
    for file in ["first.mjs", "second.mjs"] {
        write(&sandbox.program().join("code").join(file), "", 0o644);
        sandbox.up().unwrap();
        assert!(deployed(&sandbox, &cloud).contains(&format!("{file} 644")));
    }
    let protected = ["artifacts", "handler", "code"].map(|name| entry(&sandbox, name)["protect"] == true);
    assert_eq!(protected, [true, true, false]);
}

#[test]
fn shared_code_is_deployed_with_one_warning_and_excluded_files_change_nothing() {
    let cloud = Cloud::start().unwrap();
    let sandbox = example(&cloud);
    let path = |name: &str| sandbox.program().join(name);
    write(&path("code/.env"), "one", 0o644);
    sandbox.up().unwrap();

    sandbox.edit(SOURCE, &format!("{SOURCE}      exclude: [.env, .venv]\n")).unwrap();
    fs::create_dir(path("../.git")).unwrap();
    write(&path("../shared/util.mjs"), "shared", 0o644);
    symlink("../../shared/util.mjs", path("code/util.mjs")).unwrap();
    let output = sandbox.up().unwrap().out;
    assert!(output.contains("+exclude"), "{output}");
    let warnings = Vec::from_iter(
        output.lines().filter(|line| line.trim_start().starts_with("warning: ") && line.contains("\": the link")),
    );
    assert!(matches!(warnings[..], [warning] if warning.ends_with("/shared/util.mjs")), "{output}");
    assert_eq!(deployed(&sandbox, &cloud), ["greeting.mjs 644", "index.mjs 644", "util.mjs 644"]);

    write(&path("code/.env"), "two", 0o644);
    fs::create_dir(path("code/.venv")).unwrap();
    symlink("../../../home", path("code/.venv/home")).unwrap();
    assert_eq!(sandbox.preview().unwrap().steps, []);

    sandbox.edit("[.env, .venv]", "[.env, .venv, util.mjs]").unwrap();
    sandbox.edit(UNPROTECTED, "      ignoreChanges: [source]\n").unwrap();
    let output = sandbox.succeed(&["preview", "--expect-no-changes"]).unwrap().all();
    assert!(output.contains("the change of `exclude` has no effect"), "{output}");
}

#[test]
fn repaired_links_reach_the_function_before_the_old_object_is_deleted() {
    let cloud = Cloud::start().unwrap();
    let sandbox = example(&cloud);
    let link = sandbox.program().join("code/main.mjs");
    fs::copy(sandbox.program().join("code/index.mjs"), &link).unwrap();
    sandbox.up().unwrap();
    let first = stack_outputs(&sandbox);
    fs::remove_file(&link).unwrap();
    symlink("index.mjs", &link).unwrap();

    let ignored = "      ignoreChanges: [source]\n";
    sandbox.edit(UNPROTECTED, ignored).unwrap();
    assert_eq!(sandbox.preview().unwrap().steps, []);
    sandbox.edit(ignored, UNPROTECTED).unwrap();
    let steps = steps(&sandbox);
    let position = |step: &str| steps.iter().position(|done| done == step).unwrap();
    assert!(position("lambda:Function handler updated") < position("s3:BucketObject code deleted original"));
    assert_ne!(stack_outputs(&sandbox)["codeObject"], first["codeObject"]);
    assert!(deployed(&sandbox, &cloud).contains(&"main.mjs 120777".to_owned()));
}
