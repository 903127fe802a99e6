//! Recovers a stack in a shared backend, whose UbxPlugin server was killed with its engine during a create.

use std::fs;
use std::path::Path;

use sha2::{Digest as _, Sha256};
use tests::harness::ubx::{IR_FILE, Ubx};

use super::super::release::assert_contains;
use super::super::tools::copy_folder;
use super::RELEASE;

const RECORDED_BACKEND: &str = "file:///tmp/shop/backend";

/// The release's folder for the stack `dev` in a backend. It is part of the format.
fn workspace(backend: &str) -> String {
    let mut hash = Sha256::new();
    for part in ["dev", backend] {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    let digest: String = hash.finalize()[..8].iter().map(|byte| format!("{byte:02x}")).collect();
    format!("stacks/dev-{digest}")
}

mod slow {
    use super::*;

    #[test]
    fn lock_excludes_other_stores_and_the_store_that_took_it_recovers() {
        let ubx = Ubx::start(&RELEASE.json("ubx/ir.json")).unwrap();
        let folder = ubx.sandbox.program().canonicalize().unwrap();
        let store = folder.join(".ubx");
        let backend = format!("file://{}/backend", folder.display());
        copy_folder(&RELEASE.path("ubx/backend"), &folder.join("backend"));
        copy_folder(&RELEASE.path("ubx/store"), &store);
        let record = store.join("backends/dev.url");
        fs::write(&record, fs::read_to_string(&record).unwrap().replace(RECORDED_BACKEND, &backend)).unwrap();

        // The server has no PULUMI_BACKEND_URL, so only the artifact and that record lead it to the backend.
        // The recorded workspace belongs to another URL until it is renamed.
        let artifact = store.join("artifacts").join(RELEASE.only_name("ubx/store/artifacts"));
        let error = format!("{:#}", ubx.run(&["apply", &format!("file://{}", artifact.display())]).unwrap_err());
        let lock = RELEASE.only_name("ubx/backend/.pulumi/ubx-locks");
        assert_contains(&error, &format!("{lock}: created by a server on vm at 2026-"));

        copy_folder(&store.join(workspace(RECORDED_BACKEND)), &store.join(workspace(&backend)));
        // Another checkout of the recorded repository owns the stack too.
        for arguments in [&["init", "--quiet"][..], &["remote", "add", "origin", "git@example.com:team/shop.git"]] {
            let mut git = ubx.sandbox.process(Path::new("git")).unwrap();
            assert!(git.args(arguments).env_remove("GIT_DIR").env_remove("GIT_WORK_TREE").status().unwrap().success());
        }
        let output = ubx.client(&["plan", IR_FILE]).unwrap().output().unwrap();
        let output = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        for expected in [
            "removed the lock of a server that was killed",
            "removed the lock of an engine that was killed",
            "logs: an earlier run was killed during its create",
            "+ create logs",
        ] {
            assert_contains(&output, expected);
        }
    }
}
