//! Compares the public Rust API with the committed listing. See "Rust API" in docs/dev/releasing.md.
//!
//! The listing condenses rustdoc's JSON to signatures and these lines:
//!
//! | Line | Meaning |
//! |---|---|
//! | `pub struct a::X { x, y }` | A program may name all members in a literal, a `match` or an `impl`, so none can be added |
//! | `impl a::X: Clone; Send` | The traits of a type, without their methods |
//! | `alias a::b::X = a::X` | Another path of a type. Signatures keep the released name, so a move with an alias changes no line |
//! | `pub use a::X = b::X` | An item of another crate, whose own file has the signature |
//!
//! The members of a type that has no public path are not listed, nor is whether a returned future is `Send`.
//!
//! The check compares lines as text, so some compatible changes fail, such as a more general parameter type or a move
//! to another crate. Keep the old item as a wrapper in that case.
//!
//! The JSON format is unstable. After a compiler upgrade, select the matching versions in this tool's `Cargo.toml`.

mod files;
mod listing;
mod names;

use std::collections::BTreeSet;
use std::path::Path;
use std::process::ExitCode;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

const USAGE: &str = "usage: check-api check|accept|release RUSTDOC_JSON_DIR LISTING_DIR";

/// The crate whose released items stay, but whose new items are not API.
const TEST_SUPPORT: &str = "tests";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let result = match arguments.as_slice() {
        [mode, json, listing] => run(mode, Path::new(json), Path::new(listing)),
        _ => Err(USAGE.into()),
    };
    if let Err(error) = result {
        eprintln!("check-api: {error}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn run(mode: &str, json: &Path, folder: &Path) -> Result<()> {
    let (released_folder, unreleased_file) = (folder.join("released"), folder.join("unreleased.txt"));
    let mut released = BTreeSet::new();
    for file in files::with_extension(&released_folder, "txt")? {
        released.extend(files::read(&file)?);
    }
    let mut crates = listing::of_folder(json, &released)?;
    if let Some(lines) = crates.get_mut(TEST_SUPPORT) {
        lines.retain(|line| released.contains(line));
    }
    let current: BTreeSet<String> = crates.values().flatten().cloned().collect();

    // Every mode starts with this, so that no update of the listing drops a released line.
    if !released.is_subset(&current) {
        return Err(format!(
            "these released items were removed or changed:\n{}Restore them. A moved or renamed item needs an alias, \
             and a type whose members are listed in braces cannot gain one.",
            marked('-', released.difference(&current))
        )
        .into());
    }

    let added = &current - &released;
    match mode {
        "check" => {
            let accepted = files::read(&unreleased_file)?;
            if added != accepted {
                return Err(format!(
                    "the unreleased items differ from {}:\n{}{}Make new items `pub(crate)` if possible, \
                     then run `make accept-api`.",
                    unreleased_file.display(),
                    marked('-', accepted.difference(&added)),
                    marked('+', added.difference(&accepted)),
                )
                .into());
            }
            Ok(())
        }
        "accept" => files::write(&unreleased_file, &added),
        "release" => {
            for (name, lines) in &crates {
                files::write(&released_folder.join(name).with_extension("txt"), lines)?;
            }
            files::write(&unreleased_file, &BTreeSet::new())
        }
        _ => Err(USAGE.into()),
    }
}

fn marked<'a>(mark: char, lines: impl Iterator<Item = &'a String>) -> String {
    lines.map(|line| format!("  {mark} {line}\n")).collect()
}
