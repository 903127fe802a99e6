//! Checks that `docs/README.md` lists the pages for users, and `CONTRIBUTING.md` those for maintainers.

use std::fs;

use super::manual::files;
use crate::checks::architecture::crate_of;
use crate::harness::binaries::repository;

const USERS_INDEX: &str = "docs/README.md";
const MAINTAINERS_INDEX: &str = "CONTRIBUTING.md";

/// Returns the pages that may list `page`, of which one must. It is empty for a page that needs no entry.
fn indexes(page: &str) -> Vec<String> {
    match Vec::from_iter(page.split('/')).as_slice() {
        ["docs", "README.md"] => Vec::new(),
        ["docs", "dev" | "decisions", ..] => vec![MAINTAINERS_INDEX.to_owned()],
        ["docs", ..] => vec![USERS_INDEX.to_owned()],
        _ => match crate_of(page) {
            Some((_, "README.md")) => vec![USERS_INDEX.to_owned()],
            Some((folder, path)) if path.starts_with("docs/") => {
                vec![USERS_INDEX.to_owned(), format!("{folder}/README.md")]
            }
            _ => Vec::new(),
        },
    }
}

fn links_to(index: &str, page: &str) -> bool {
    let (index, page) = (repository().join(index), repository().join(page).canonicalize().unwrap());
    let text = fs::read_to_string(&index).unwrap_or_default();
    let mut links = text.split("](").skip(1).filter_map(|rest| rest.split([')', '#']).next());
    links.any(|link| index.with_file_name(link).canonicalize().is_ok_and(|target| target == page))
}

#[test]
fn index_links_to_every_page() {
    let mut missing = Vec::new();
    for page in files().into_iter().filter(|file| file.ends_with(".md")) {
        let indexes = indexes(&page);
        if !indexes.is_empty() && !indexes.iter().any(|index| links_to(index, &page)) {
            missing.push(format!("add {page} to {}", indexes.join(" or ")));
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

#[test]
fn each_kind_of_page_has_its_index() {
    assert_eq!(indexes("docs/user/ci.md"), [USERS_INDEX]);
    assert_eq!(indexes("docs/dev/manual.md"), [MAINTAINERS_INDEX]);
    assert_eq!(indexes("docs/decisions/README.md"), [MAINTAINERS_INDEX]);
    assert_eq!(indexes("crates/yaml/README.md"), [USERS_INDEX]);
    assert_eq!(indexes("emulator/docs/admin.md"), [USERS_INDEX, "emulator/README.md"]);
    assert!(indexes("emulator/data/README.md").is_empty());

    assert!(links_to(USERS_INDEX, "crates/yaml/README.md"));
    assert!(!links_to(USERS_INDEX, "Cargo.toml"));
}
