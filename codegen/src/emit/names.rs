//! Assigns each resource its module and static in the `generated` crate.

use std::collections::BTreeMap;

use metadata::model;

use super::EmitError;
use lowering::package::rust_names::rust_names;

/// A resource and its Rust path.
#[derive(Debug, Clone)]
pub struct Entry<'a> {
    /// Its metadata.
    pub(crate) resource: &'a model::Resource,
    /// Rust module and file name, derived from the service.
    pub(crate) module: String,
    /// Name of the static.
    pub(crate) name: String,
}

/// Returns the resources with their Rust names, sorted by token.
///
/// # Errors
///
/// [`EmitError::Token`] and [`EmitError::NameCollision`].
pub fn entries(resources: &[model::Resource]) -> Result<Vec<Entry<'_>>, EmitError> {
    let mut sorted: Vec<&model::Resource> = resources.iter().collect();
    sorted.sort_by(|one, other| one.token.cmp(&other.token));
    let mut taken: BTreeMap<(String, String), &str> = BTreeMap::new();
    let mut entries = Vec::with_capacity(sorted.len());
    for resource in sorted {
        let (module, name) = rust_names(&resource.token)
            .ok_or_else(|| EmitError::Token { cfn_type: resource.cfn_type.clone(), token: resource.token.clone() })?;
        if let Some(first) = taken.insert((module.clone(), name.clone()), &resource.token) {
            let (first, second) = (first.to_owned(), resource.token.clone());
            return Err(EmitError::NameCollision { first, second, module, name });
        }
        entries.push(Entry { resource, module, name });
    }
    Ok(entries)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colliding_names_are_an_error() {
        let resource = |token: &str| model::Resource { token: token.to_owned(), ..model::Resource::default() };
        let resources = [resource("aws-native:waf:IPSet"), resource("aws-native:waf:IpSet")];
        assert_eq!(
            entries(&resources).map(|_| ()).map_err(|error| error.to_string()),
            Err("aws-native:waf:IPSet and aws-native:waf:IpSet both become the static `IP_SET` in the module `waf`"
                .to_owned())
        );
    }
}
