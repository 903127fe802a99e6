//! Opens what the first 1.85.1000 stored outside a plain stack: a package, a UbxPlugin store and an installation.

use std::fs;
use std::path::Path;
use std::process::Command;

use tests::harness::binaries::{built, repository};
use tests::harness::cloud::Cloud;
use tests::harness::ubx::{IR_FILE, Ubx};
use tests::scenarios::package::monitor;

use super::{fixture, fixture_text, load};
use crate::support::assert_destroys;

const PLUGIN: &str = "pulumi-resource-aws-native";

#[test]
fn uninstall_restores_the_backup_of_a_released_installation() {
    let home = tempfile::tempdir().unwrap();
    copy_folder(&fixture("installed"), home.path());
    // An upgrade must not take the released binary for the Go plugin.
    for arguments in [&["install", "--as", "1.84.0"][..], &["uninstall"]] {
        let output =
            Command::new(built(PLUGIN).unwrap()).args(arguments).env("PULUMI_HOME", home.path()).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }
    let plugin = home.path().join("plugins/resource-aws-native-v1.84.0").join(PLUGIN);
    assert_eq!(fs::read(plugin).unwrap(), b"the Go plugin\n");
}

pub(super) fn copy_folder(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap().map(Result::unwrap) {
        match entry.path().is_dir() {
            true => copy_folder(&entry.path(), &to.join(entry.file_name())),
            false => _ = fs::copy(entry.path(), to.join(entry.file_name())).unwrap(),
        }
    }
}

mod slow {
    use super::*;

    #[test]
    fn package_works_from_its_stored_parameter_and_inherited_settings() {
        let cloud = Cloud::with_schemas(&repository().join("examples/package/schemas")).unwrap();
        let sandbox = load("package", &cloud);
        sandbox.use_plugin("1.85.1000", &built(PLUGIN).unwrap()).unwrap();
        let (identifier, _) = monitor(&cloud).unwrap();
        sandbox.configure("aws-native:region", "eu-north-1", false).unwrap();
        sandbox.edit("60", "30").unwrap();
        sandbox.up().unwrap();
        let (updated, model) = monitor(&cloud).unwrap();
        assert_eq!((updated, model["IntervalSeconds"].as_u64()), (identifier, Some(30)));
        // The stored provider ignores settings that are added later.
        sandbox.configure("aws-native:allowedAccountIds", r#"["999999999999"]"#, false).unwrap();
        assert_destroys(&sandbox, &cloud);
    }

    #[test]
    fn ubx_store_continues_its_stack() {
        let ubx = Ubx::start(&fixture_text("ubx/ir.json").parse().unwrap()).unwrap();
        copy_folder(&fixture("ubx/store"), &ubx.sandbox.program().join(".ubx"));
        ubx.cloud.restore(&fixture_text("ubx/cloud.json").parse().unwrap()).unwrap();
        ubx.run(&["apply", IR_FILE]).unwrap();
        assert_eq!((ubx.cloud.mutations().unwrap().len(), ubx.cloud.all_resources().unwrap().len()), (0, 1));
        ubx.run(&["destroy", IR_FILE]).unwrap();
        assert_eq!(ubx.cloud.all_resources().unwrap(), []);
    }
}
