//! Checks the emulator's manual: runs its Rust example and follows its links. `clients.rs` runs the Python and shell
//! examples.

#[path = "../../../docs/emulator/examples/test.rs"]
mod example;

use tests::harness::binaries::repository;

#[test]
fn linked_pages_exist() {
    let folder = repository().join("docs/emulator");
    let page = std::fs::read_to_string(folder.join("README.md")).unwrap();
    let links: Vec<&str> = page.split("](").skip(1).filter_map(|rest| rest.split(')').next()).collect();
    let files: Vec<&&str> = links.iter().filter(|link| !link.starts_with("https:") && !link.starts_with('#')).collect();
    assert!(files.len() >= 5, "{links:?}");
    for file in files {
        let path = folder.join(file.split('#').next().unwrap());
        assert!(path.exists(), "{file} does not exist");
    }
}
