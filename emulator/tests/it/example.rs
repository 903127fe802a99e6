//! Runs the Rust example in `emulator/docs/admin.md`.

use emulator::{Change, Emulator, Profile, ResourceFilter, ResourceLocation, Rule};
use std::error::Error;
use std::time::Duration;

#[test]
fn documented_admin_example_works() -> Result<(), Box<dyn Error>> {
    let emulator = Emulator::builder().profile(Profile::chaos()).seed(7).start_blocking()?;
    let admin = emulator.admin();
    let mut changes = admin.subscribe();
    for rule in Rule::read("when: { operation: create, nth: 1 }\nthen: { fail: { code: NotStabilized } }")? {
        admin.add_rule(rule)?;
    }
    let location = ResourceLocation {
        account: "123456789012".into(),
        region: "us-east-1".into(),
        type_name: "AWS::SQS::Queue".into(),
    };
    let queue = admin.create(&location, None)?;
    let drifted = admin.drift(&ResourceFilter::one("AWS::SQS::Queue", &queue.identifier), 3, 7);
    let reported: Vec<Change> = std::iter::from_fn(|| changes.next(Duration::ZERO)).collect();

    assert_eq!((drifted.len(), reported.len()), (3, 4), "{drifted:?} {reported:?}");
    let page = include_str!("../../docs/admin.md");
    let block = page.split("```rust\n").nth(1).and_then(|rest| rest.split("```").next()).unwrap();
    let own: Vec<&str> = include_str!("example.rs").lines().map(str::trim).collect();
    let lines: Vec<&str> = block.lines().map(str::trim).collect();
    assert!(own.windows(lines.len()).any(|window| window == lines), "the page and this test differ:\n{block}");
    Ok(())
}
