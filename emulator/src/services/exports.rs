//! Storage of CloudFormation exports. The emulator deploys no stacks, so exports are set through the admin API.

use std::collections::BTreeMap;

use crate::api::scope::Scope;
use crate::engine::persist::Table;
use crate::engine::store::Txn;

const MAX_NAME_LENGTH: usize = 255;

/// Checks that the name follows CloudFormation's rules and that the value is non-empty and has no control characters.
pub(crate) fn validate(name: &str, value: &str) -> Result<(), String> {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b":-".contains(&byte);
    if name.is_empty() || name.len() > MAX_NAME_LENGTH || !name.bytes().all(is_allowed) {
        return Err(format!(
            "export {name:?}: use 1 to {MAX_NAME_LENGTH} letters, digits, colons and hyphens as the name"
        ));
    }
    if value.is_empty() || value.contains(char::is_control) {
        return Err(format!("export {name:?}: the value must not be empty or contain control characters"));
    }
    Ok(())
}

/// Replaces all exports of a scope.
pub(crate) fn replace(txn: &mut Txn<'_>, scope: &Scope, values: &BTreeMap<String, String>) {
    let prefix = key_prefix(scope);
    txn.remove_blobs(Table::Exports, &prefix);
    for (name, value) in values {
        txn.put_blob(Table::Exports, &format!("{prefix}{name}"), Some(value.clone().into_bytes()));
    }
}

/// Returns the names and values of up to `limit` exports whose names sort after `name`.
pub(super) fn after(txn: &Txn<'_>, scope: &Scope, name: &str, limit: usize) -> Vec<(String, String)> {
    let prefix = key_prefix(scope);
    txn.blobs_from(Table::Exports, &format!("{prefix}{name}\0"))
        .map_while(|(key, value)| Some((key.strip_prefix(&prefix)?.to_owned(), String::from_utf8_lossy(value).into())))
        .take(limit)
        .collect()
}

fn key_prefix(scope: &Scope) -> String {
    format!("{}\0{}\0", scope.account, scope.region)
}
