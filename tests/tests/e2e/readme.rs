//! Keeps this provider's half of the README's comparison true. `make demo-peer` also runs the Go provider.

use std::path::Path;

use tests::scenarios::comparison::{demo, readme_block};

#[test]
fn missing_peer_fails_before_any_output() {
    let mut out = Vec::new();
    let error = demo(Some(Path::new("no-such-folder")), &mut out).unwrap_err().to_string();
    assert!(error.starts_with("no-such-folder/pulumi-resource-aws-native is missing"), "{error}");
    assert!(error.contains("pulumi plugin install"), "{error}");
    assert!(out.is_empty());
}

mod slow {
    use super::*;

    #[test]
    fn readme_shows_the_result_of_its_program() {
        let mut out = Vec::new();
        demo(None, &mut out).unwrap();
        let printed = String::from_utf8(out).unwrap();

        let shown = readme_block("text").unwrap();
        let paragraphs = Vec::from_iter(shown.trim_end().split("\n\n"));
        let [commands, theirs, ours] = paragraphs[..] else { panic!("expected the command and two results:\n{shown}") };
        assert!(theirs.starts_with("Go provider:\n"), "{theirs}");
        assert!(printed.contains(&format!("\n\n{commands}\n\n{ours}\n\n")), "{printed}");
        assert!(printed.contains("pulumi plugin install resource aws-native"), "{printed}");
    }
}
