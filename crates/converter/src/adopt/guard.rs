//! Declares and imports an [import guard](crate::translate::guard).

use std::collections::HashSet;
use std::path::Path;

use provider::adopted::Adopted;
use value::Map;

use super::Import;
use crate::diagnostic::Location;
use crate::load;
use crate::template::{Resource, Template};
use crate::translate::CUSTOM_RESOURCE;
use crate::translate::guard::{ID, INPUTS, PROPERTIES, TYPE};

/// The guard of an adoption. The provider chooses its error by this name.
const NAME: &str = provider::adopted::ADOPTION_GUARD;
const COMMENT: &str = "Until `pulumi import` has added this guard, it fails `pulumi up`, which would create the resources again. It creates no AWS resource. The first `pulumi up` shows `~protect` for it, and lifts the protection that the import adds.";

pub(super) fn is_declared_in(directory: &Path) -> bool {
    load::declared::any(directory, |name| name == NAME)
}

/// Returns the import of the guard if the current project declares it. Any other would stay in the state, protected.
pub(crate) fn of_project() -> Option<Import> {
    import(NAME.to_owned(), Map::new()).filter(|_| load::project_directory().is_some_and(|it| is_declared_in(&it)))
}

/// Makes the resources and components of a root template wait for a guard.
pub(super) fn add(template: &mut Template) {
    let Some(at) = template.resources.first().map(|it| it.at.clone()) else { return };
    let repeated = template.resources.iter().filter(|it| it.for_each.is_some());
    let repeated: HashSet<_> = repeated.map(|it| it.name.clone()).collect();
    for resource in &mut template.resources {
        // PCL cannot add a dependency to the instances of a repeated resource, which wait for the guard themselves.
        if !resource.depends_on.iter().any(|name| repeated.contains(name)) {
            resource.depends_on.push(NAME.to_owned());
        }
    }
    template.resources.insert(0, declaration(NAME.to_owned(), at));
}

pub(crate) fn declaration(name: String, at: Location) -> Resource {
    Resource { comments: vec![COMMENT.to_owned()], is_guard: true, ..Resource::protected(name, TYPE, at) }
}

pub(crate) fn import(name: String, data: Map) -> Option<Import> {
    let mut inputs: Map = INPUTS.iter().map(|(name, value)| ((*name).to_owned(), (*value).into())).collect();
    inputs.insert(PROPERTIES.to_owned(), Map::new().into());
    // It belongs to no region.
    let (inputs, outputs) = Adopted::custom_resource(inputs, ID, data.into(), None)?.encode();
    Some(Import { token: CUSTOM_RESOURCE.to_owned(), name, id: Some(ID.to_owned()), parent: None, inputs, outputs })
}
