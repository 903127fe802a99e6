//! Checks that the documentation refers to files and make targets that exist.

use std::fs;
use std::path::PathBuf;

use crate::harness::binaries::repository;

fn pages() -> Vec<(PathBuf, String)> {
    let folders = ["", "docs", "docs/decisions", "docs/dev", "docs/emulator", "docs/user", "examples"];
    let entries = folders.into_iter().flat_map(|folder| fs::read_dir(repository().join(folder)).unwrap());
    let paths = entries.map(|entry| entry.unwrap().path()).filter(|path| path.extension() == Some("md".as_ref()));
    paths.map(|path| (path.clone(), fs::read_to_string(path).unwrap())).collect()
}

#[test]
fn links_source_paths_and_make_targets_exist() {
    let makefile = fs::read_to_string(repository().join("Makefile")).unwrap();
    let is_broken_code = |code: &str| {
        if let Some(target) = code.strip_prefix("make ").and_then(|rest| rest.split(' ').next()) {
            return !makefile.contains(&format!("\n{target}:"));
        }
        let is_source = ["/src/", "/tests/", "docs/", "scripts/"].iter().any(|part| code.contains(part));
        is_source && !code.contains([' ', '*', '{', '<', '…']) && !repository().join(code).exists()
    };

    let mut broken = Vec::new();
    for (path, page) in pages() {
        let links = page.split("](").skip(1).filter_map(|rest| rest.split([')', '#']).next());
        let links = links.filter(|link| !link.contains("://") && !path.with_file_name(link).exists());
        let code = page.lines().flat_map(|line| line.split('`').skip(1).step_by(2)).filter(|code| is_broken_code(code));
        broken.extend(links.chain(code).map(|target| format!("{}: {target}", path.display())));
    }
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}
