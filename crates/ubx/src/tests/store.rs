use std::fs;
use std::path::Path;

use url::Url;

use super::{IR, assert_error, build};
use crate::artifact::{MANIFEST_FILE, SECRETS_FILE};
use crate::store::{Store, encryption};

#[test]
fn altered_artifact_is_rejected_until_it_is_compiled_again() {
    let folder = tempfile::tempdir().unwrap();
    let (store, artifact) = (Store::new(&folder.path().join("my store")).unwrap(), build(IR).unwrap());
    let uri = store.save(&artifact).unwrap();
    for file in ["Main.yaml", "added.yaml"] {
        fs::write(Url::parse(&uri).unwrap().to_file_path().unwrap().join(file), "{}").unwrap();
        assert_error(store.load(&uri), "was altered after compilation; run Compile");
        assert_eq!(store.save(&artifact).unwrap(), uri);
        assert_eq!(store.load(&uri).unwrap().files, artifact.files);
    }
    assert_error(store.load(&format!("{uri}0")), "is missing");
    assert_error(store.load(&format!("{uri}/../..")), "contains `..`");
    assert_error(Store::new(folder.path()).unwrap().load(&uri), "is not an artifact of the store");
}

#[test]
fn newer_format_is_rejected() {
    let mut files = build(IR).unwrap().files;
    files.insert(MANIFEST_FILE.to_owned(), files[MANIFEST_FILE].replace("\"format\": 1", "\"format\": 2"));
    assert_error(crate::artifact::Artifact::from_files(files), "not in format 1");
}

#[test]
fn artifact_of_the_first_1_85_1000_opens() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .nth(2)
        .unwrap()
        .join("tests/states/release-1.85.1000-first/ubx/store");
    let folder = fs::read_dir(root.join("artifacts")).unwrap().next().unwrap().unwrap().path();
    let artifact = Store::new(&root).unwrap().load(Url::from_file_path(folder).unwrap().as_str()).unwrap();
    let secrets = encryption::decrypt("a passphrase for the demo", &artifact.files[SECRETS_FILE]);
    assert_eq!(secrets.unwrap(), br#"{"s0":"fake-password"}"#);
}

#[test]
fn format_1_artifact_opens() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/store-1");
    let folder = fs::read_dir(root.join("artifacts")).unwrap().next().unwrap().unwrap().path();
    let artifact = Store::new(&root).unwrap().load(Url::from_file_path(folder).unwrap().as_str()).unwrap();
    let urns = artifact.manifest.target_urns(&["logs".to_owned()]).unwrap();
    assert_eq!(urns, ["urn:pulumi:dev::ubx::aws-native:logs:LogGroup::logs"]);
    assert_eq!(encryption::decrypt("fixture", &artifact.files[SECRETS_FILE]).unwrap(), br#"{"s0":"example"}"#);
    assert_eq!(encryption::decrypt("wrong", &artifact.files[SECRETS_FILE]), None);
}
