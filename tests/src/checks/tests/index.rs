//! Checks that `docs/README.md`, or the emulator's index, lists every page of the manual.

use std::fs;
use std::path::{Path, PathBuf};

use crate::harness::binaries::repository;

fn pages_below(folder: &Path) -> Vec<PathBuf> {
    let mut pages = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            pages.extend(pages_below(&path));
        } else if path.extension() == Some("md".as_ref()) {
            pages.push(path);
        }
    }
    pages
}

fn linked_from_index_of(folder: &Path) -> Vec<PathBuf> {
    let index = fs::read_to_string(folder.join("README.md")).unwrap();
    let links = index.split("](").skip(1).filter_map(|rest| rest.split([')', '#']).next());
    links.map(|link| folder.join(link)).collect()
}

#[test]
fn index_links_to_every_page() {
    let docs = repository().join("docs");
    let index_path = docs.join("README.md");
    let mut linked = linked_from_index_of(&docs);
    assert!(linked.contains(&docs.join("emulator/README.md")), "link to the emulator's index in docs/README.md");
    linked.extend(linked_from_index_of(&docs.join("emulator")));

    let mut missing = pages_below(&docs);
    assert!(missing.contains(&docs.join("user/getting-started.md")), "the search found {missing:?}");
    // These only redirect the links that releases print.
    let redirects = [
        "names.md",
        "sdks.md",
        "testing.md",
        "user/emptying.md",
        "user/write-only.md",
        "dev/credential-outputs.md",
        "dev/parity.md",
        "dev/service-names.md",
    ];
    let unlisted = redirects.map(|page| docs.join(page));
    missing.retain(|page| *page != index_path && !unlisted.contains(page) && !linked.contains(page));
    assert!(missing.is_empty(), "add these pages to docs/README.md: {missing:#?}");
}
