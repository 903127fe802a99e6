//! The runs after a conversion, whose state lacks the values that only the program has.

use provider::adopted::Adopted;
use serde_json::json;

use super::driver::{REGION, Resource, Stack, database};

fn with_password(password: &str) -> Resource {
    database("orders").with("masterUserPassword", json!({"$secret": password}))
}

/// A stack with the state that the converter writes for a database that exists.
fn converted(program: &Resource) -> Stack {
    let mut stack = Stack::deployed(program);
    let entry = stack.current();
    let mut live = entry.outputs.clone();
    live.retain(|name, _| !name.starts_with("__") && name != "masterUserPassword");

    let resource = generated::resource("aws-native:rds:DbInstance").unwrap();
    let adopted = Adopted::resource(resource, entry.inputs.clone(), live, REGION);
    (entry.inputs, entry.outputs) = adopted.encode();
    stack
}

#[test]
fn password_of_the_first_program_counts_as_applied_and_a_later_one_is_sent() {
    let mut stack = converted(&with_password("first-password"));
    stack.up(&with_password("first-password")).changes_nothing();
    stack.up(&with_password("first-password")).changes_nothing();

    stack.up(&with_password("second-password")).succeeds().writes(&["update orders"]);
}
