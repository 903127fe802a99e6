//! Checks the emulator's manual: runs its Rust example and compares its switch table with the code. `clients.rs` runs
//! the Python and shell examples.

#[path = "../../../docs/emulator/examples/test.rs"]
mod example;

use emulator::{SWITCHES, Switch, Switches};
use tests::harness::binaries::repository;

#[test]
fn documented_switches_match_the_code() {
    let defaults = Switches::default();
    let row = |switch: &Switch| {
        let default = match (switch.get)(&defaults) {
            none if none.is_empty() => String::new(),
            text => format!("`{text}`"),
        };
        let values = match switch.values {
            [] => switch.value_name.to_owned(),
            values => values.iter().map(|value| format!("`{value}`")).collect::<Vec<_>>().join(" "),
        };
        // A `|` ends a cell.
        format!(
            "| `--{}` | {default} | {} | {} |",
            switch.name,
            values.replace('|', "\\|"),
            switch.help.replace('|', "\\|")
        )
    };
    let expected: Vec<String> = SWITCHES.iter().map(row).collect();
    let page = std::fs::read_to_string(repository().join("docs/emulator/configuration.md")).unwrap();
    let (_, rest) = page.split_once("| Switch | Default | Values | Description |\n|---|---|---|---|\n").unwrap();
    let found: Vec<&str> = rest.lines().take_while(|line| line.starts_with('|')).collect();
    assert!(found == expected, "docs/emulator/configuration.md must have this table:\n{}", expected.join("\n"));
}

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
