//! Checks that top-level modules import in one direction, in the order of the table in each crate's `lib.rs`.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use proc_macro2::{Delimiter, TokenStream, TokenTree};

use crate::checks::architecture::PROVIDER;
use crate::harness::binaries::repository;

const LAYERED_CRATES: [&str; 8] = [
    "codegen",
    "crates/converter",
    "crates/lifecycle",
    "crates/lowering",
    "crates/ubx",
    "crates/yaml",
    "emulator",
    "provider",
];

/// The modules in the first column of the table, lowest first.
fn layers(lib: &str) -> Vec<&str> {
    let cells = lib.lines().filter_map(|line| line.strip_prefix("//! |")?.split('|').next());
    cells.flat_map(|cell| cell.split('`').skip(1).step_by(2)).collect()
}

/// Finds the names that a module and its submodules take from the crate root, outside `#[cfg(test)]`.
#[derive(Default)]
struct Imports(BTreeSet<(String, PathBuf)>);

impl Imports {
    /// `module` is a path without extension, `depth` levels below the crate root.
    fn scan_file(&mut self, module: &Path, depth: usize) {
        let source =
            fs::read_to_string(module.with_extension("rs")).or_else(|_| fs::read_to_string(module.join("mod.rs")));
        let source = source.unwrap_or_else(|error| panic!("{}: {error}", module.display()));
        self.scan(source.parse().unwrap(), module, depth);
    }

    fn scan(&mut self, stream: TokenStream, module: &Path, depth: usize) {
        let tokens: Vec<_> = stream.into_iter().collect();
        let words: Vec<_> = tokens.iter().map(ToString::to_string).collect();
        let words: Vec<_> = words.iter().map(String::as_str).collect();
        let roots = [vec!["crate", ":", ":"], ["super", ":", ":"].repeat(depth)];
        let mut in_test_item = false;
        for (index, token) in tokens.iter().enumerate() {
            let before = &words[..index];
            if in_test_item || words[index] == "[cfg (test)]" {
                in_test_item = !words[index].ends_with([';', '}']);
            } else if roots.iter().any(|root| before.ends_with(root)) {
                self.0.extend(first_segments(token).into_iter().map(|name| (name, module.to_owned())));
            } else {
                match (before, token) {
                    ([.., "mod", name], TokenTree::Group(body)) => {
                        self.scan(body.stream(), &module.join(name), depth + 1)
                    }
                    ([.., "mod", name], _) if words[index] == ";" => self.scan_file(&module.join(name), depth + 1),
                    // Quoted code belongs to the generated crate.
                    ([.., "quote" | "parse_quote", "!"], _) => {}
                    (_, TokenTree::Group(group)) => self.scan(group.stream(), module, depth),
                    _ => {}
                }
            }
        }
    }
}

/// `a` for `a`; `a` and `c` for `{a::b, c}`.
fn first_segments(token: &TokenTree) -> Vec<String> {
    match token {
        TokenTree::Group(group) if group.delimiter() == Delimiter::Brace => {
            let words: Vec<_> = group.stream().into_iter().map(|token| token.to_string()).collect();
            words.split(|word| word == ",").filter_map(|path| path.first().cloned()).collect()
        }
        _ => vec![token.to_string()],
    }
}

#[test]
fn modules_import_only_from_lower_layers() {
    let mut violations = Vec::new();
    for name in LAYERED_CRATES {
        let source = repository().join(name).join("src");
        let lib = fs::read_to_string(source.join("lib.rs")).unwrap();
        let layers = layers(&lib);
        let without_tests = lib.replace("#[cfg(test)]\nmod ", "");
        let declared = without_tests.lines().filter_map(|line| line.split_once("mod ")?.1.strip_suffix(';'));
        let unlisted = declared.filter(|module| !layers.contains(module));
        violations.extend(unlisted.map(|module| format!("the table in {name}/src/lib.rs lacks `{module}`")));

        for (level, layer) in layers.iter().enumerate() {
            let mut imports = Imports::default();
            imports.scan_file(&source.join(layer), 1);
            for (import, module) in imports.0 {
                if !layers[..=level].contains(&import.as_str()) && !lib.contains(&format!("const {import}:")) {
                    violations.push(format!("{} imports `crate::{import}`", module.display()));
                }
            }
        }
    }
    assert!(violations.is_empty(), "{}", violations.join("\n"));
}

#[test]
fn scanner_finds_grouped_relative_and_inline_imports() {
    let source = "use crate::{a::{x, y}, b}; use super::sibling; #[cfg(test)] mod tests { use crate::z; }
                  fn f() { super::super::c::g(); m!(crate::d::H); } mod inner { use super::super::sibling; }";
    let mut imports = Imports::default();
    imports.scan(source.parse().unwrap(), Path::new("layer/module"), 2);
    assert_eq!(imports.0.iter().map(|(name, _)| name).collect::<Vec<_>>(), ["a", "b", "c", "d"]);
}

/// The compiler keeps the constants of the keys private, so a module could only spell one out.
#[test]
fn only_the_entry_module_spells_hidden_keys() {
    const ENTRY: &str = "crates/lifecycle/src/state/entry";
    let source = repository();
    let table = fs::read_to_string(source.join(ENTRY).join("keys.rs")).unwrap();
    let keys = Vec::from_iter(table.lines().filter_map(|line| line.split_once("const ")?.1.split('"').nth(1)));
    assert!(keys.contains(&"__inputs"), "{keys:?}");

    let crates = PROVIDER.into_iter().chain(["crates/converter"]);
    let (mut pending, mut users) = (Vec::from_iter(crates.map(|folder| source.join(folder).join("src"))), Vec::new());
    while let Some(path) = pending.pop() {
        if path == source.join(ENTRY) || path.file_stem().is_some_and(|name| name == "tests") {
            continue;
        }
        if path.is_dir() {
            pending.extend(fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path()));
            continue;
        }
        let text = fs::read_to_string(&path).unwrap();
        let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
        users.extend(keys.iter().filter(|key| code.contains(&format!("\"{key}\""))).map(|key| (path.clone(), *key)));
    }
    assert_eq!(users, []);
}
