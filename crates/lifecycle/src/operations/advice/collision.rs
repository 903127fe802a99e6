//! Advice for a create whose name is taken.
//!
//! AWS reports the same error for any owner of the name. An import has an id only if a read has found it or the
//! state lists it, and the manual has the cases that only the user can tell apart.

use metadata::view::Resource;
use value::Urn;

use super::{class, data, id_format, is_about_the_resource};
use crate::cloud::CloudError;
use crate::cloud::classify::ErrorClass;
use crate::cloud::message_patterns::{BLOCKED_AFTER_DELETE, contains_any};
use crate::cloud::receipt::Existence;
use crate::diagnostics::commands::{self, Argument, ProviderFlags, Pulumi};
use crate::diagnostics::manual::{Advice, Topic};
use crate::diagnostics::redact::Secrets;
use crate::records::Namesake;

/// What the provider knows about a failed create besides its error.
#[derive(Default)]
pub struct Facts {
    pub(in crate::operations) existence: Existence,
    /// A replaced resource of the stack that had the name.
    pub(in crate::operations) namesake: Option<Namesake>,
    /// The id of the entry that the create replaces. A forced replacement looks like the create of a new resource.
    pub(in crate::operations) replaces: Option<String>,
    pub(in crate::operations) provider: ProviderFlags,
    /// Those of the inputs, which an id may contain.
    pub(in crate::operations) secrets: Secrets,
}

/// The step that imports `id` in place of the entry `current`. The engine ignores an id that the entry has already.
pub fn import(resource: Option<Resource>, id: &str, current: &str) -> String {
    let json = resource.filter(|_| id == current).and_then(|resource| json_identifier(resource, id));
    commands::import_option(json.as_deref().unwrap_or(id))
}

/// The command that imports `id` as a new resource. An unknown or secret id becomes a placeholder with its format.
pub(super) fn import_command(resource: Resource, urn: &Urn, id: Option<&str>, facts: &Facts) -> String {
    import_into(Pulumi::for_step(urn), resource, urn, id, facts)
}

/// The same for a call whose URN may not name the stack.
pub(in crate::operations) fn import_into(
    pulumi: Pulumi<'_>,
    resource: Resource,
    urn: &Urn,
    id: Option<&str>,
    facts: &Facts,
) -> String {
    // The id of an extension resource includes the type name.
    let (prefix, format) = match resource.primary_identifier().is_empty() {
        true => (format!("{}#", resource.cfn_type()), "Identifier".to_owned()),
        false => (String::new(), id_format(resource)),
    };

    // Quoting can change a secret so that the redaction of the whole message misses it.
    let id = id.filter(|id| !id.is_empty() && facts.secrets.hide((*id).to_owned()) == *id);
    let text = format!("{prefix}{}", id.unwrap_or(&format));
    let id = if id.is_some() { Argument::Known(&text) } else { Argument::Placeholder(&text) };
    pulumi.import(urn, id, &facts.provider)
}

/// The warning for a planned create whose name another resource gives up only at the end of the run.
pub(in crate::operations) fn warning(resource: Resource, urn: &Urn, holder: &Namesake) -> Option<String> {
    (holder.replaced_by.is_none() && holder.urn != *urn).then(|| {
        format!(
            "this create fails while the old resource of `{0}` has the same name.\n  \
             This run replaces `{0}`, but by default deletes its old resource only at the end of the run.\n  \
             next step: choose another name, or make sure that `{0}` has the resource option \
             `deleteBeforeReplace`.{1}",
            holder.urn.name(),
            data::loss_clause(resource.cfn_type())
        )
    })
}

/// The advice if the create has collided. Some handlers report that under another code.
pub(super) fn advice(resource: Resource, urn: &Urn, error: &CloudError, facts: &Facts) -> Option<Advice> {
    const ANOTHER_NAME: &str = "choose another name.\n  \
         caution: do not change the name if a resource of this stack already has it and must keep its data.";

    // No resource has a name that is only blocked, and the general advice says how long to wait.
    let class = class(error).filter(|_| !contains_any(error.aws_message(), BLOCKED_AFTER_DELETE))?;
    let is_known = matches!(facts.existence, Existence::Found(_)) || facts.namesake.is_some();
    if class != ErrorClass::AlreadyExists && !(is_known && error.existing.is_some() && is_about_the_resource(class)) {
        return None;
    }

    let step = match (&facts.existence, &facts.namesake, &facts.replaces) {
        (Existence::Absent, _, _) => format!(
            "{ANOTHER_NAME}\n  \
             The provider found no such resource in this account and region, so the name is probably taken elsewhere."
        ),
        (_, Some(holder), _) if holder.urn == *urn && holder.replaced_by.is_some() => format!(
            "if an earlier run failed after replacing this resource, run:\n    {}\n  \
             If that fails too, and \"{}\" is still the old resource of `{}`, {}.\n  \
             Otherwise choose another name.",
            Pulumi::for_step(urn).plain("up --refresh"),
            holder.id,
            urn.name(),
            import(Some(resource), &holder.id, holder.replaced_by.as_deref().unwrap_or_default())
        ),
        (_, Some(holder), _) => format!(
            "if \"{1}\" is still the old resource of `{0}`, {2}, which keeps it with its data.\n  \
             `{0}` had the name before it was replaced, and its old resource is deleted only when a run succeeds.",
            holder.urn.name(),
            holder.id,
            import(Some(resource), &holder.id, holder.replaced_by.as_deref().unwrap_or_default())
        ),
        (Existence::Found(id), None, Some(current)) if id == current => format!(
            "to keep the existing resource, {}.\n  \
             The resource that this one replaces has the same id and still exists.\n  \
             caution: with another name, the stack gets an empty resource. The old one is deleted \
             with its data, or left unmanaged under `retainOnDelete`.",
            import(Some(resource), id, current)
        ),
        (Existence::Found(id), None, Some(current)) => format!(
            "choose another name. Or, if \"{id}\" is yours and no stack manages it, {}.\n  \
             caution: either way, the resource that this one replaces is deleted with any data that it holds.",
            import(Some(resource), id, current)
        ),
        (Existence::Found(id), None, None) => find_holder(resource, urn, Some(id), facts),
        (Existence::Unknown, None, None) if has_name(resource) => find_holder(resource, urn, None, facts),
        (Existence::Unknown, None, Some(_)) if has_name(resource) => ANOTHER_NAME.to_owned(),
        (Existence::Unknown, None, Some(_)) => format!(
            "revert the change. Or, if the existing resource is yours and no stack manages it, {}.\n  \
             caution: an import deletes the resource that this one replaces, with any data that it holds.",
            commands::import_option("<ID>")
        ),
        (Existence::Unknown, None, None) => format!(
            "import the existing resource if it is yours and no stack manages it:\n    \
             {}\n  \
             Otherwise remove this one from the program.\n  \
             caution: if this stack has it, as after a rename or with `--replace`, removing it deletes it. \
             After a rename, add its old name to `aliases`.",
            import_command(resource, urn, None, facts)
        ),
    };
    Some(Topic::NAME_TAKEN.step(step))
}

/// The step for a new resource, whose name may be its own from before a rename.
fn find_holder(resource: Resource, urn: &Urn, id: Option<&str>, facts: &Facts) -> String {
    format!(
        "find out who has {}.\n  \
         If you renamed this resource, add its old name to `aliases`. For `--replace`, see E146. \
         Either way, a new name in AWS deletes the resource and its data.\n  \
         If it is another resource, even in this program, choose another name.\n  \
         If it is yours and no stack manages it, import it:\n    \
         {}",
        id.map_or_else(|| "the name".to_owned(), |id| format!("\"{id}\"")),
        import_command(resource, urn, id, facts)
    )
}

/// Whether a program can choose another name. A Security Hub standard, for example, has none.
fn has_name(resource: Resource) -> bool {
    let mut inputs = resource.properties().iter().filter(|property| property.input());
    resource.auto_name().is_some() || inputs.any(|input| input.name().to_ascii_lowercase().contains("name"))
}

/// Cloud Control's other spelling of an ID: `{"FunctionName":"resize"}`.
///
/// The engine imports nothing if the option `import` repeats the ID that the state has, so such an import needs this one.
fn json_identifier(resource: Resource, id: &str) -> Option<String> {
    let names = resource.primary_identifier();
    let part = |(name, part): (&str, &str)| Some((resource.properties().get(name)?.cfn_name().to_owned(), part.into()));
    let parts: serde_json::Map<_, _> =
        names.iter().zip(id.splitn(names.len(), '|')).map(part).collect::<Option<_>>()?;
    (!parts.is_empty()).then(|| serde_json::Value::Object(parts).to_string())
}
