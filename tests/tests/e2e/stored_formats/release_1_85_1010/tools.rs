//! Opens the constraints of an accepted inventory, a switched project and an artifact of the UbxPlugin server.

use std::fs;
use std::process::Command;

use serde_json::{Value as Json, json};
use tests::harness::binaries::built;

use super::super::release::{Release, assert_contains};
use super::super::tools::copy_folder;
use super::RELEASE;

#[test]
fn accepted_constraints_have_the_text_of_a_changed_pattern() {
    let (checkout, earlier) = (tempfile::tempdir().unwrap(), Release("release-1.85.1001"));
    for release in [earlier, RELEASE] {
        copy_folder(&release.path("accepted"), &checkout.path().join("cf-schemas"));
    }
    fs::create_dir(checkout.path().join("cf-schemas/overlays")).unwrap();
    fs::write(checkout.path().join("cf-schemas/lock.json"), "{}").unwrap();
    let report = |schema: &Json| {
        fs::write(checkout.path().join("schema.json"), schema.to_string()).unwrap();
        let mut command = Command::new(built("pulumi-gen-aws-native").unwrap());
        command.args(["report", "--source", "schema.json", "--fail-on", "deployment"]);
        let output = command.current_dir(checkout.path()).output().unwrap();
        (output.status.success(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
    };
    let mut schema = earlier.json("accepted/schema.json");
    let (is_unchanged, printed) = report(&schema);
    assert!(is_unchanged, "{printed}");

    let accepted = std::mem::replace(&mut schema["properties"]["Note"]["pattern"], json!("^[a-c]+$"));
    let (is_unchanged, printed) = report(&schema);
    assert!(!is_unchanged);
    assert_contains(&printed, "Thing.note: pattern or rule changed");
    assert_contains(&printed, accepted.as_str().unwrap());
}

#[cfg(unix)]
mod slow {
    use tests::harness::ubx::Ubx;

    use super::super::super::release::{run_plugin, steps};
    use super::*;

    #[test]
    fn install_replaces_the_copy_that_both_entries_of_the_project_name() {
        let cloud = RELEASE.cloud("project");
        let sandbox = RELEASE.open_project("project", &cloud);
        assert_contains(&run_plugin(&sandbox, &["install", "--project"]), "serves every SDK version");
        assert_eq!(fs::read_dir(sandbox.program().join(".pulumi")).unwrap().count(), 1);

        // The stand-in for the released binary cannot run, so this plan comes from the new one.
        assert_eq!(steps(&sandbox), [""; 0]);
    }

    #[test]
    fn artifact_with_a_null_that_its_runtime_would_omit_is_not_applied() {
        let ubx = Ubx::start(&RELEASE.json("ubx/ir.json")).unwrap();
        let store = ubx.sandbox.program().canonicalize().unwrap().join(".ubx");
        copy_folder(&RELEASE.path("ubx/store"), &store);
        let artifact = store.join("artifacts").join(RELEASE.only_name("ubx/store/artifacts"));
        let error = ubx.run(&["apply", &format!("file://{}", artifact.display())]).unwrap_err();
        assert_contains(&format!("{error:#}"), "would omit this null");
    }
}
