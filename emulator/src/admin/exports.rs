//! Sets the CloudFormation exports that ListExports returns.

use std::collections::BTreeMap;

use super::{Admin, AdminError};
use crate::api::scope;
use crate::api::scope::Scope;
use crate::services::exports;

impl Admin {
    /// Replaces the CloudFormation exports (name to value) of an account and region, by default those of the options.
    ///
    /// # Errors
    ///
    /// [`AdminError::Invalid`] for an invalid account, region or export; nothing is changed in that case.
    pub fn set_exports(
        &self,
        values: &BTreeMap<String, String>,
        scope: Option<(&str, &str)>,
    ) -> Result<(), AdminError> {
        let invalid = |reason: String| AdminError::Invalid { reason };
        let (account, region) = scope.unwrap_or((&self.core.options.account, &self.core.options.region));
        scope::check(account, region).map_err(invalid)?;
        values.iter().try_for_each(|(name, value)| exports::validate(name, value)).map_err(invalid)?;
        exports::replace(&mut self.core.txn(), &Scope::new(account, region), values);
        Ok(())
    }
}
