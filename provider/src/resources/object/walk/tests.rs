//! Patterns and links in the walk of a folder.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::PathBuf;

use value::{Archive, ArchiveMember, Asset};

use super::super::exclude::tests::patterns;
use super::super::files::Mode;
use super::super::host::Host;
use super::super::links::Reach;
use super::super::notes::warning;
use super::{Layout, Rules, visit};

/// A repository below a hidden folder. Its project is `infra`, and the folder to upload is `code`.
struct Checkout {
    root: PathBuf,
    _temporary: tempfile::TempDir,
}

impl Checkout {
    /// Each entry is a file, whose content is its path, or `LINK -> TARGET`.
    fn new(entries: &[&str]) -> Self {
        let temporary = tempfile::tempdir().unwrap();
        let root = temporary.path().canonicalize().unwrap().join(".cache/repository");
        for entry in [".git", "infra/Pulumi.yaml"].iter().chain(entries) {
            let (name, target) = entry.split_once(" -> ").unwrap_or((*entry, ""));
            let path = root.join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            let created = if target.is_empty() { fs::write(path, name) } else { symlink(target, path) };
            created.unwrap();
        }
        Self { root, _temporary: temporary }
    }

    fn archive(&self, folder: &str) -> Archive {
        Archive::path(self.root.join(folder).to_str().unwrap())
    }

    fn zip(&self, exclude: &[&str]) -> Result<Vec<String>, String> {
        self.walk(&self.archive("code"), Layout::Linked, exclude, &Reach::of_project(&self.root.join("infra")))
    }

    /// Asserts that the warning has one line with each of `expected`, and no other.
    #[track_caller]
    fn assert_warns(&self, archive: &Archive, exclude: &[&str], expected: &[&str]) {
        let mut lines = self.walk(archive, Layout::Linked, exclude, &Reach::of_project(&self.root)).unwrap();
        lines.retain(|line| line.starts_with("the "));
        assert_eq!(lines.len(), expected.len(), "{exclude:?}: {lines:#?}");
        assert!(lines.iter().zip(expected).all(|(line, part)| line.contains(part)), "{exclude:?}: {lines:#?}");
    }

    /// Returns the files and then the lines of the warning, with paths from the repository's root.
    fn walk(&self, archive: &Archive, layout: Layout, exclude: &[&str], reach: &Reach) -> Result<Vec<String>, String> {
        let shorten = |message: &str| message.replace(&format!("{}/", self.root.display()), "");
        let mut lines = Vec::new();
        let exclude = patterns(exclude);
        let visited = visit(archive, Rules { host: Host::Unix, layout, exclude: &exclude, reach }, &mut |file| {
            let relation = if file.mode == Mode::Link { "->" } else { "=" };
            lines.push(format!("{} {relation} {}", file.name, std::io::read_to_string(file.content).unwrap()));
            Ok(())
        });
        let notes = visited.map_err(|error| shorten(&error))?.notes;
        assert!(!warning(&notes, true).unwrap_or_default().contains('/'));
        lines.extend(warning(&notes, false).unwrap_or_default().lines().map(shorten));
        Ok(lines)
    }
}

#[test]
fn link_to_a_shared_file_is_copied_with_a_warning_that_names_the_last_target() {
    let checkout = Checkout::new(&["code/util.py -> ../latest.py", "latest.py -> shared/util.py", "shared/util.py"]);
    assert_eq!(
        checkout.zip(&[]).unwrap(),
        [
            "util.py = shared/util.py",
            "the link code/util.py leaves the folder, so the zip file has a copy of shared/util.py"
        ]
    );
    assert_eq!(
        checkout.walk(&checkout.archive("code"), Layout::Copied, &[], &Reach::Folder).unwrap_err(),
        "the link code/util.py leaves the folder for shared/util.py; replace it with a copy, or remove it"
    );
}

#[test]
fn shared_folder_keeps_its_own_links_and_omits_hidden_names() {
    let checkout = Checkout::new(&[
        "code/.keep",
        "code/lib -> ../shared",
        "shared/.env",
        "shared/a.py",
        "shared/a.pyc",
        "shared/b.py -> a.py",
        "shared/c.py -> ../other/c.py",
        "other/c.py",
    ]);
    assert_eq!(
        checkout.zip(&["/lib/*.pyc"]).unwrap(),
        [
            ".keep = code/.keep",
            "lib/a.py = shared/a.py",
            "lib/b.py -> a.py",
            "lib/c.py = other/c.py",
            "the link code/lib leaves the folder, so the zip file has a copy of shared",
            "the link shared/c.py leaves the folder, so the zip file has a copy of other/c.py",
            "the copy omits shared/.env, which has a hidden name",
        ]
    );
}

#[test]
fn rejected_link_is_omitted_by_the_pattern_that_its_error_offers() {
    const OUTSIDE: &str = "outside the project's Git repository";
    const HIDDEN: &str = "a hidden name in its path";
    const PACKAGE: &str = "loses its dependencies";
    for (links, pattern, reason) in [
        (&["code/.venv/bin/python -> ../../../../python"][..], "/.venv/bin/python", OUTSIDE),
        (&["code/a -> ../hop", "hop -> ../python"], "/a", OUTSIDE),
        (&["code/a -> ../shared", "shared/b -> ../../python"], "/a/b", OUTSIDE),
        (&["code/a -> ../shared/.env"], "/a", HIDDEN),
        (&["code/a -> ../.aws/credentials"], "/a", HIDDEN),
        (&["code/a -> ../shared", "shared/b -> .env"], "/a/b", HIDDEN),
        (&["code/node_modules/@app/a -> ../../../shared"], "/node_modules/@app/a", PACKAGE),
        (&["code/node_modules -> ../shared"], "/node_modules", PACKAGE),
        (&["code/a -> ../shared", "shared/node_modules/b -> ../../infra"], "/a/node_modules/b", PACKAGE),
    ] {
        let checkout = Checkout::new(&[links, &["code/main", "../python", "shared/.env", ".aws/credentials"]].concat());
        let error = checkout.zip(&[]).unwrap_err();
        assert!(error.contains(reason) && error.contains(&format!("add `{pattern}` or a folder above")), "{error}");
        assert_eq!(checkout.zip(&[pattern]).unwrap()[0], "main = code/main");
    }
}

#[test]
fn link_is_rejected_without_a_repository_or_if_the_folder_itself_is_node_modules() {
    let checkout = Checkout::new(&["code/a -> ../shared", "node_modules/a -> ../shared", "shared/a"]);
    let error = |archive: &Archive, reach: &Reach| checkout.walk(archive, Layout::Linked, &[], reach).unwrap_err();
    let no_repository = Reach::Repository { project: checkout.root.clone(), root: std::cell::OnceCell::from(None) };
    assert!(error(&checkout.archive("code"), &no_repository).contains("not in a Git repository"));
    let layer =
        Archive::members([("nodejs/node_modules".to_owned(), ArchiveMember::Archive(checkout.archive("code")))]);
    for archive in [layer, checkout.archive("node_modules")] {
        assert!(error(&archive, &Reach::of_project(&checkout.root)).contains("loses its dependencies"));
    }
}

#[test]
fn closest_repository_is_the_boundary() {
    let checkout = Checkout::new(&["infra/.git/HEAD", "code/a -> ../shared", "shared"]);
    assert!(checkout.zip(&[]).unwrap_err().contains("outside the project's Git repository"));
}

#[test]
fn cycles_and_dangling_links_are_errors() {
    for (links, expected) in [
        (&["code/up -> .."][..], "the link code/up leads back"),
        (&["code/a -> ../a", "a/b -> ../b", "b/a -> ../a"], "the link b/a leads back"),
        (&["code/a -> ../a", "a/code -> ../code"], "the link a/code leads back"),
        (&["code/a -> ../none"], "failed to read code/a"),
    ] {
        let error = Checkout::new(links).zip(&[]).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn copies_that_multiply_are_bounded() {
    let mut entries = vec!["code/a -> ../0".to_owned()];
    for level in 0..30 {
        entries.extend(["a", "b"].map(|link| format!("{level}/{link} -> ../{}", level + 1)));
    }
    entries.extend((0..200).map(|index| format!("30/.{index}")));
    let checkout = Checkout::new(&Vec::from_iter(entries.iter().map(String::as_str)));
    assert!(checkout.zip(&[]).unwrap_err().contains("add more than 100000 files"));
}

#[test]
fn copy_of_a_link_does_not_bring_back_an_excluded_file() {
    let checkout = Checkout::new(&["code/lib/a", "code/lib/key", "code/linked -> lib", "code/token -> lib/key"]);
    let broken = "the link token is broken in the zip file, because `exclude` omits lib/key; narrow the patterns, or \
                  exclude the link too";
    assert_eq!(
        checkout.zip(&["/lib/key"]).unwrap(),
        ["lib/a = code/lib/a", "linked -> lib", "token -> lib/key", broken]
    );
    assert_eq!(
        checkout.walk(&checkout.archive("code"), Layout::Copied, &["/lib/key"], &Reach::Folder).unwrap(),
        ["lib/a = code/lib/a", "linked/a = code/lib/a"]
    );
    let checkout = Checkout::new(&["code/key", "code/lib -> ../shared", "shared/a", "shared/b -> ../code/key"]);
    assert_eq!(checkout.zip(&["/key"]).unwrap().len(), 2, "`lib/a` and the warning for `lib`");
}

#[test]
fn patterns_apply_to_the_paths_of_members_in_the_zip_file() {
    let checkout = Checkout::new(&["code/a", "code/tests/a", "code/venv -> /", "code/.venv/python -> none"]);
    let archive = Archive::members([
        ("./python".to_owned(), ArchiveMember::Archive(checkout.archive("code"))),
        ("docs/a.md".to_owned(), ArchiveMember::Asset(Asset::text("a"))),
        ("tests".to_owned(), ArchiveMember::Asset(Asset::text("b"))),
        ("venv".to_owned(), ArchiveMember::Archive(checkout.archive("none"))),
    ]);
    let zip = |exclude: &[&str]| checkout.walk(&archive, Layout::Linked, exclude, &Reach::Folder);
    assert_eq!(zip(&["/python/tests", "docs/", "*venv/"]).unwrap(), ["python/a = code/a", "tests = b"]);
    assert_eq!(zip(&["*"]).unwrap_err(), "`exclude` omits every file; narrow its patterns");
}

#[test]
fn pattern_that_starts_with_the_path_of_the_source_warns() {
    let checkout = Checkout::new(&["apps/code/.env", "apps/code/main", "web/web/.env", "web/main"]);
    let code = checkout.archive("apps/code/");
    for (pattern, expected) in [
        ("code/.env", &["for code/FILE, write `/FILE`"][..]),
        ("/code/.env", &["the pattern of exclude[0] matches nothing"]),
        ("*.pyc\napps/code/*.pem", &["exclude[0] in line 2 matches nothing"]),
        ("/.env\ncode/\n/code\ncodes/.env\nabsent/.env", &[]),
    ] {
        checkout.assert_warns(&code, &[pattern], expected);
    }
    checkout.assert_warns(&checkout.archive("web"), &["web/.env", "web/absent"], &[]);

    let below = |name: &str| Archive::members([(name.to_owned(), ArchiveMember::Archive(code.clone()))]);
    checkout.assert_warns(&below("code"), &["code/.env"], &[]);
    checkout.assert_warns(&below("python"), &["code/.env"], &["write `/python/FILE`"]);
}

#[test]
fn git_folder_stays_and_warns_unless_a_pattern_names_it() {
    let checkout =
        Checkout::new(&["code/.git/HEAD", "code/.git/config", "code/a/.git/HEAD", "code/b/.git", "code/c.git/d"]);
    let both = ["add `/.git` to `exclude`", "add `/a/.git` to `exclude`"];
    for (exclude, expected) in [
        (&[][..], &both[..]),
        (&["!*/", ".git/config"], &both),
        (&["/.git"], &both[1..]),
        (&["!/a/.git"], &both[..1]),
        (&["/.git/*", "!/.git/HEAD"], &both[1..]),
        (&[".git"], &[]),
        (&["!.git"], &[]),
    ] {
        checkout.assert_warns(&checkout.archive("code"), exclude, expected);
    }
    assert_eq!(checkout.zip(&[]).unwrap()[..5], checkout.zip(&["!.git"]).unwrap());
}

#[test]
fn link_to_an_excluded_target_warns() {
    let checkout = Checkout::new(&[
        "code/main",
        "code/node_modules/.pnpm/web/index.js",
        "code/node_modules/.pnpm/web/README.md",
        "code/node_modules/web -> .pnpm/web",
    ]);
    let broken = ["the link node_modules/web is broken"];
    for (exclude, expected) in
        [(&[".*"][..], &broken[..]), (&["*.js", "*.md"], &broken), (&["*.md"], &[]), (&[".*", "web"], &[])]
    {
        checkout.assert_warns(&checkout.archive("code"), exclude, expected);
    }

    let checkout = Checkout::new(&["code/lib -> ../shared", "shared/a", "shared/bin/b -> ../a"]);
    checkout.assert_warns(&checkout.archive("code"), &["/lib/a"], &["leaves the folder", "lib/bin/b is broken"]);
}
