//! The error for a name from the classic `aws` package.

use anyhow::{Error, anyhow};
use lifecycle::diagnostics::unsupported_type;
use package_schema::classic_hint;

use crate::cli::schema::Package;

/// Returns an error that names the equivalent of `name`, which the package lacks. `None` if it may be a misspelling.
pub(super) fn answer(package: &Package<'_>, name: &str) -> Option<Error> {
    let tokens = Vec::from_iter(package.resources.keys().chain(package.functions.keys()).copied());
    // A dotted name can end with a property.
    let hint = classic_hint(name, &tokens).or_else(|| classic_hint(name.rsplit_once('.')?.0, &tokens))?;
    // `iam:Policy` is also the token of a CloudFormation type, with another meaning.
    let unsupported = unsupported_type(&format!("aws-native:{}", name.trim_start_matches("aws-native:")));
    let advice = unsupported.map(|unsupported| format!("\n{}", unsupported.advice())).unwrap_or_default();
    Some(anyhow!("the schema has no resource or function `{name}`; {hint}{advice}"))
}
