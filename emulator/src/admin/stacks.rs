//! Sets the CloudFormation stacks that DescribeStacks and the related operations return.

use std::collections::BTreeMap;

use super::{Admin, AdminError};
use crate::api::scope;
use crate::api::scope::Scope;
use crate::services::stacks;
use crate::services::stacks::Stacks;

impl Admin {
    /// Replaces the stacks of an account and region, by default those of the options. Returns their IDs by name.
    pub(crate) fn set_stacks(
        &self,
        values: &Stacks,
        scope: Option<(&str, &str)>,
    ) -> Result<BTreeMap<String, String>, AdminError> {
        let (account, region) = scope.unwrap_or((&self.core.options.account, &self.core.options.region));
        scope::check(account, region)
            .and_then(|()| stacks::validate(values))
            .map_err(|reason| AdminError::Invalid { reason })?;
        let scope = Scope::new(account, region);
        stacks::replace(&mut self.core.txn(), &scope, values);
        Ok(values.keys().map(|name| (name.clone(), stacks::arn(&scope, name))).collect())
    }
}
