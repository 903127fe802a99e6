//! The slow tier, which `make test-slow` runs.

mod adopt;
mod sam;

use super::*;

#[test]
fn demo_converts_deploys_and_adopts() {
    let mut output = Vec::new();
    convert::demo(&mut output).unwrap();
    assert_contains(&String::from_utf8(output).unwrap(), &["aws-native:iam:RolePolicy", "Adopted 5 resources"]);
}
