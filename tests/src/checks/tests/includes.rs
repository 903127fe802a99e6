//! Checks that product code includes no file of another crate, which would bypass the crate table of ARCHITECTURE.md.

use std::fs;
use std::path::{Component, Path, PathBuf};

use proc_macro2::{Delimiter, TokenStream, TokenTree};

use crate::checks::architecture::ALLOWED;
use crate::harness::binaries::repository;

/// Finds the files that a module and its submodules name with `#[path]` or an `include` macro, outside of tests.
#[derive(Default)]
struct Includes {
    /// The including file, and the included one.
    found: Vec<(PathBuf, PathBuf)>,
}

impl Includes {
    /// `folder` has the file's submodules.
    fn scan_file(&mut self, file: &Path, folder: &Path) {
        let source = fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        self.scan(source.parse().unwrap(), file, folder);
    }

    fn scan(&mut self, stream: TokenStream, file: &Path, folder: &Path) {
        let tokens: Vec<_> = stream.into_iter().collect();
        let words: Vec<_> = tokens.iter().map(ToString::to_string).collect();
        let words: Vec<_> = words.iter().map(String::as_str).collect();
        let mut in_test_item = false;
        let mut path_attribute = None;
        for (index, token) in tokens.iter().enumerate() {
            let word = words[index];
            if in_test_item || word == "[cfg (test)]" || word.starts_with("[cfg (all (test ,") {
                in_test_item = !word.ends_with([';', '}']);
                continue;
            }
            match (&words[..index], token) {
                ([.., "#"], TokenTree::Group(group)) if word.starts_with("[path =") => {
                    path_attribute = Some(self.record(file, group.stream()));
                }
                // A path in Cargo's environment leads to generated code.
                ([.., "include" | "include_str" | "include_bytes", "!"], _) if word.contains("env !") => {}
                ([.., "include" | "include_str" | "include_bytes", "!"], TokenTree::Group(group)) => {
                    self.record(file, group.stream());
                }
                // Quoted code belongs to the generated crate.
                ([.., "quote" | "parse_quote", "!"], _) => {}
                ([.., "mod", name], TokenTree::Group(body)) if body.delimiter() == Delimiter::Brace => {
                    self.scan(body.stream(), file, &folder.join(name));
                }
                ([.., "mod", name], _) if word == ";" => {
                    let module = folder.join(name);
                    match path_attribute.take() {
                        Some(path) => self.scan_file(&path, path.parent().unwrap()),
                        None if module.join("mod.rs").is_file() => self.scan_file(&module.join("mod.rs"), &module),
                        None => self.scan_file(&module.with_extension("rs"), &module),
                    }
                }
                (_, TokenTree::Group(group)) => self.scan(group.stream(), file, folder),
                _ => {}
            }
        }
    }

    /// Records and returns the path that the string literals of `arguments` spell.
    fn record(&mut self, file: &Path, arguments: TokenStream) -> PathBuf {
        let relative: String = arguments.to_string().split('"').skip(1).step_by(2).collect();
        let mut path = file.parent().unwrap().to_owned();
        for component in Path::new(&relative).components() {
            if component == Component::ParentDir {
                path.pop();
            } else {
                path.push(component);
            }
        }
        self.found.push((file.to_owned(), path.clone()));
        path
    }
}

/// `demo` is exempt with `tests`, because it consists of that crate's files.
#[test]
fn product_code_includes_no_file_of_another_crate() {
    let root = repository();
    let crates = || ALLOWED.iter().map(|(name, _)| *name);
    let mut violations = Vec::new();
    let mut count = 0;
    for name in crates().filter(|name| !name.starts_with("tests")) {
        let mut includes = Includes::default();
        for file in ["src/lib.rs", "src/main.rs", "build.rs"].map(|file| root.join(name).join(file)) {
            if file.is_file() {
                includes.scan_file(&file, file.parent().unwrap());
            }
        }
        count += includes.found.len();
        for (file, included) in includes.found {
            if crates().any(|other| other != name && included.starts_with(root.join(other))) {
                violations.push(format!("{} includes {}", file.display(), included.display()));
            }
        }
    }
    assert!(count > 20, "found only {count} includes");
    assert!(violations.is_empty(), "move the type to a lower crate, or the data:\n{}", violations.join("\n"));
}

#[test]
fn scanner_finds_path_attributes_and_include_macros_outside_of_tests() {
    let root = tempfile::tempdir().unwrap();
    fs::write(root.path().join("shared.rs"), r#"const A: &[u8] = include_bytes!("a.bin");"#).unwrap();
    let source = r#"#[path = "../../shared.rs"] mod shared;
                    #[cfg(test)] mod tests { const T: &str = include_str!("test.txt"); }
                    fn f() { g(include_str!(concat!("../../other/", "b.tsv"))); }
                    include!(concat!(env!("OUT_DIR"), "/generated.rs"));"#;
    let folder = root.path().join("own/src");
    let mut includes = Includes::default();
    includes.scan(source.parse().unwrap(), &folder.join("lib.rs"), &folder);
    let found: Vec<_> = includes.found.into_iter().map(|(_, included)| included).collect();
    assert_eq!(found, ["shared.rs", "a.bin", "other/b.tsv"].map(|path| root.path().join(path)));
}
