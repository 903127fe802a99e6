//! The tokens under which the published SDKs know the resources that the lock gave a numbered name.
//!
//! An alias follows from the locked resources. None of them ever leaves the lock, so an alias keeps its owner.

use std::collections::BTreeMap;

use cfn::TypeName;

use super::{LockedModule, NameLock};
use crate::package::tokens::{Names, PACKAGE};

/// A resource's token, and its CloudFormation type unless it is hand-written.
type Owner<'a> = (String, Option<&'a str>);

impl NameLock {
    /// Returns the aliases by token, for the locked resources together with `others`.
    pub(crate) fn aliases<'a>(&'a self, others: impl IntoIterator<Item = Owner<'a>>) -> BTreeMap<String, String> {
        let locked = self.modules.iter().flat_map(|(name, module)| owners(name, module));
        assign(&locked.chain(others).collect())
    }
}

/// Returns the aliases of one module by resource name, without the package and the module.
pub(super) fn of_module(name: &str, module: &LockedModule) -> BTreeMap<String, String> {
    let short = |token: &str| token.rsplit(':').next().unwrap_or_default().to_owned();
    assign(&owners(name, module).collect()).iter().map(|(token, alias)| (short(token), short(alias))).collect()
}

fn owners<'a>(module_name: &'a str, module: &'a LockedModule) -> impl Iterator<Item = Owner<'a>> {
    let resources = module.resources.iter();
    resources.map(move |(name, resource)| (format!("{PACKAGE}:{module_name}:{name}"), resource.cfn_type.as_deref()))
}

/// A default token that no resource has goes to the resource that wanted it first, which has the lowest number.
fn assign(resources: &BTreeMap<String, Option<&str>>) -> BTreeMap<String, String> {
    let numbered = resources.iter().filter(|(token, _)| token.ends_with(|last: char| last.is_ascii_digit()));
    let mut candidates = Vec::from_iter(numbered.filter_map(|(token, cfn_type)| {
        let alias = Names::new(&TypeName::parse((*cfn_type)?)?).token;
        let number: u32 = token.strip_prefix(alias.as_str())?.parse().ok()?;
        (!resources.contains_key(&alias)).then_some((alias, number, token))
    }));
    candidates.sort_unstable();
    candidates.dedup_by(|later, first| later.0 == first.0);
    candidates.into_iter().map(|(alias, _, token)| (token.clone(), alias)).collect()
}
