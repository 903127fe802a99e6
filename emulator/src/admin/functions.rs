//! Gets and sets Lambda function rules.

use super::{Admin, AdminError};
use crate::config::function_rule::FunctionRule;
use crate::services::lambda::execution;

impl Admin {
    /// Returns the function rules set through this API. They take precedence over those in the options.
    pub fn functions(&self) -> Vec<FunctionRule> {
        execution::admin_rules(&self.core.txn())
    }

    /// Replaces the function rules set through this API.
    ///
    /// # Errors
    ///
    /// [`AdminError::Invalid`] for an invalid rule; nothing is changed in that case.
    pub fn set_functions(&self, rules: &[FunctionRule]) -> Result<(), AdminError> {
        for (index, rule) in rules.iter().enumerate() {
            let own_port = self.core.port();
            rule.check_for(own_port)
                .map_err(|reason| AdminError::Invalid { reason: format!("rule {}: {reason}", index + 1) })?;
        }
        execution::set(&mut self.core.txn(), rules);
        Ok(())
    }
}
