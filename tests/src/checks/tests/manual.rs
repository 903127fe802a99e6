//! Checks that the documentation refers to files, headings and make targets that exist.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::harness::binaries::repository;

/// Returns the files that Git does not ignore, relative to the repository's root.
pub(super) fn files() -> Vec<String> {
    // An empty Git directory makes this work in a source archive too, and for a page that is not yet added.
    let empty = tempfile::tempdir().unwrap();
    let git = |arguments: &[&str]| {
        let mut command = Command::new("git");
        command.current_dir(repository()).env("GIT_DIR", empty.path()).env("GIT_WORK_TREE", repository());
        let output = command.env_remove("GIT_INDEX_FILE").args(arguments).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    };
    git(&["init"]);
    git(&["ls-files", "--others", "--exclude-standard", "-z"]).split_terminator('\0').map(str::to_owned).collect()
}

fn pages() -> Vec<(PathBuf, String)> {
    let paths = files().into_iter().filter(|file| file.ends_with(".md")).map(|file| repository().join(file));
    paths.map(|path| (path.clone(), fs::read_to_string(path).unwrap())).collect()
}

#[test]
fn pages_beside_the_code_are_checked() {
    let files = files();
    for page in
        ["README.md", "scripts/README.md", "docs/user/errors.md", "emulator/docs/admin.md", "crates/yaml/README.md"]
    {
        assert!(files.iter().any(|file| file == page), "{page} is not found");
    }
    assert!(!files.iter().any(|file| file.starts_with("generated/report/")));
}

#[test]
fn links_source_paths_and_make_targets_exist() {
    let makefiles = files().into_iter().filter(|file| file == "Makefile" || file.starts_with("scripts/make/"));
    let makefile: String = makefiles.map(|file| fs::read_to_string(repository().join(file)).unwrap()).collect();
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

#[test]
fn linked_anchors_exist() {
    let mut checked = 0;
    let mut broken = Vec::new();
    for (path, page) in pages() {
        let links = prose(&page).into_iter().flat_map(|line| line.split("](").skip(1));
        for (file, anchor) in links.filter_map(|rest| rest.split(')').next()?.split_once('#')) {
            let target = if file.is_empty() { path.clone() } else { path.with_file_name(file) };
            if file.contains("://") || target.extension() != Some("md".as_ref()) {
                continue;
            }
            checked += 1;
            if !fs::read_to_string(target).is_ok_and(|target| anchors(&target).iter().any(|it| it == anchor)) {
                broken.push(format!("{}: {file}#{anchor}", path.display()));
            }
        }
    }
    assert!(checked > 100, "found only {checked} links");
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

#[test]
fn anchors_are_derived_as_on_github() {
    let page = "## E4: \"Ctrl-C\", [`a_b`](c.md)<a id=\"old\"></a>\n```sh\n# A comment\n```\n";
    assert_eq!(anchors(page), ["old", "e4-ctrl-c-a_b"]);
}

/// Returns the lines outside code blocks.
pub(super) fn prose(page: &str) -> Vec<&str> {
    let mut is_code = false;
    let mut lines = Vec::new();
    for line in page.lines() {
        if line.trim_start().starts_with("```") {
            is_code = !is_code;
        } else if !is_code {
            lines.push(line);
        }
    }
    lines
}

/// Returns the page's HTML anchors, and those that GitHub derives from its headings.
pub(super) fn anchors(page: &str) -> Vec<String> {
    let ids = page.split("<a id=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let mut anchors = Vec::from_iter(ids.map(str::to_owned));
    for heading in prose(page).into_iter().filter(|line| line.starts_with('#')) {
        let mut title = heading.split_once("<a id=").map_or(heading, |(title, _)| title).to_lowercase();
        while let Some((text, link)) = title.split_once("](") {
            title = format!("{text}{}", link.split_once(')').map_or("", |(_, rest)| rest));
        }
        title.retain(|it| it.is_alphanumeric() || " -_".contains(it));
        anchors.push(title.trim_start().replace(' ', "-"));
    }
    anchors
}
