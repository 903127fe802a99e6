//! Advice for a create whose name a replaced resource of the stack still has.

use metadata::view::Resource;
use value::Urn;

use super::{class, data, is_about_the_resource, json_identifier, with_next_step};
use crate::aws::cloud_control::CloudError;
use crate::aws::cloud_control::classify::ErrorClass;
use crate::step::Namesake;

/// The step that imports `id` in place of the entry `current`. The engine ignores an id that the entry has already.
pub(crate) fn import(resource: Option<Resource>, id: &str, current: &str) -> String {
    let json = resource.filter(|_| id == current).and_then(|resource| json_identifier(resource, id));
    format!("set the resource option `import: {}` for one run", json.as_deref().unwrap_or(id))
}

/// The warning for a planned create whose name another resource gives up only at the end of the run.
pub(in crate::lifecycle) fn warning(resource: Resource, urn: &Urn, holder: &Namesake) -> Option<String> {
    (holder.replaced_by.is_none() && holder.urn != *urn).then(|| {
        format!(
            "this create fails while the old resource of `{0}` has the same name; unless `{0}` has the resource option \
             `deleteBeforeReplace`, it is deleted only at the end of the run{1}",
            holder.urn.name(),
            data::cost_clause(resource.cfn_type())
        )
    })
}

/// The error message of such a create, if it has collided.
pub(in crate::lifecycle) fn error(
    resource: Resource,
    urn: &Urn,
    holder: &Namesake,
    error: &CloudError,
) -> Option<String> {
    class(error).filter(|class| {
        *class == ErrorClass::AlreadyExists || (error.existing.is_some() && is_about_the_resource(*class))
    })?;
    let id = &holder.id;
    let import = import(Some(resource), id, holder.replaced_by.as_deref().unwrap_or_default());
    let next = match holder.urn == *urn {
        true => format!(
            "this resource had the name before it was replaced, and the old resource is deleted only when a run \
             succeeds; the provider cannot verify that {id} is the original resource, unchanged; if it is yours, \
             {import}; otherwise choose another name"
        ),
        false => format!(
            "`{0}` had the name before it was replaced, and its old resource is deleted only when a run succeeds; \
             if {id} is still that one, {import}, which keeps it with its data, or deploy once without this name, which \
             deletes it; `deleteBeforeReplace` on `{0}` avoids such a conflict",
            holder.urn.name()
        ),
    };
    Some(with_next_step(error, &next))
}
