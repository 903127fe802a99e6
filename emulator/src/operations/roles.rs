//! Implements the `role-switches-account` switch.

use crate::api::members::Members;
use crate::api::scope::Scope;

/// Returns the scope of the request's role if it differs from the caller's.
pub(super) fn acting_scope(scope: &Scope, members: &Members<'_>, switches_account: bool) -> Option<Scope> {
    let role = members.optional("RoleArn").filter(|_| switches_account)?;
    // The format is `arn:PARTITION:iam::ACCOUNT:role/NAME`. Only operations that have this member validate it.
    let account = role.split(':').nth(4)?;
    (*account != *scope.account).then(|| Scope::new(account, scope.region.clone()))
}
