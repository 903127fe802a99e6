//! The rules of `docs/dev/engine-steps.md`, through the provider's RPCs.
//!
//! `driver` sends the engine's calls. That the engine sends them in this order is tested in `tests/tests/e2e`.

mod accounts;
mod candidates;
mod claims;
mod classic_settings;
mod commands;
mod commands_of_the_cli;
mod consents;
mod converted;
mod copies;
mod data_guard;
mod delete_table;
mod driver;
mod extension_schemas;
mod failed_steps;
mod failed_updates;
mod immutable_drift;
mod interrupted;
mod invalid_successors;
mod kept_values;
mod long_errors;
mod new_entries;
mod omitted_drift;
mod proofs;
mod refused_deletes;
mod regions;
mod registry;
mod rejected_entries;
mod shared_items;
mod spellings;
mod take_back_table;
mod unmarked_secrets;
mod unreadable;
mod unreviewed_types;
mod wanted_again;

use driver::{Stack, table};

const FAILED_OR_SKIPPED: &str = "was not deleted: the create, update or import of this resource failed or was \
     skipped.\n  \
     next step: fix the other error and run `pulumi up` again";

/// A stack in which both the current entry and an old one list the table `orders`.
fn after_failed_revert() -> Stack {
    let mut stack = Stack::after_failed_replacement(&table("orders"), &table("orders-v2"));
    stack.up_until_deletions(&table("orders")).succeeds().warns(&["orders is taken back"]);
    assert_eq!(stack.ids(), ["orders", "orders-v2", "orders"]);
    stack
}
