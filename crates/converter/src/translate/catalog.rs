//! Decides what each resource of a template becomes.

use lifecycle::diagnostics::unsupported_types;

use super::components::{Interface, Interfaces};
use crate::diagnostic::{Diagnostic, error, suggest};
use crate::template::{Resource, Stack};

#[derive(Clone, Copy)]
pub(super) enum Target<'a> {
    Native(metadata::view::Resource),
    Custom,
    /// A type from the account's own registry.
    Extension,
    Component(&'a Interface),
    /// A type that Cloud Control does not manage, alone in a CloudFormation stack.
    Wrapped,
    /// A placeholder, with the token of the equivalent in the `aws` package if there is one.
    Unsupported(&'static str),
}

pub(super) fn target<'a>(
    resource: &Resource,
    stack: &Stack,
    interfaces: &'a Interfaces,
) -> Result<Target<'a>, Diagnostic> {
    let name = resource.type_name.as_str();
    if let Some(interface) = stack.nested.get(&resource.name).and_then(|it| interfaces.get(it.template.file.as_str())) {
        return Ok(Target::Component(interface));
    }
    if resource.is_custom() {
        return Ok(Target::Custom);
    }
    if let Some(native) = generated::resource_by_cfn(name) {
        return Ok(Target::Native(native));
    }
    match unsupported_types().find(|unsupported| unsupported.cfn_type == name) {
        Some(unsupported) if unsupported.fits_in_a_stack() => return Ok(Target::Wrapped),
        Some(unsupported) => return Ok(Target::Unsupported(unsupported.classic.unwrap_or_default())),
        None => {}
    }

    let segments: Vec<_> = name.split("::").collect();
    let help = match segments.as_slice() {
        [.., "MODULE"] => {
            "modules are expanded by CloudFormation; convert the running stack with `--stack NAME`".to_owned()
        }
        [vendor, _, _] if !vendor.eq_ignore_ascii_case("AWS") => return Ok(Target::Extension),
        _ => {
            let known = generated::resources().map(metadata::view::Resource::cfn_type);
            suggest(name, known, "correct the name; a type that is newer than this converter needs a newer release")
        }
    };
    Err(error(&resource.at, format!("unknown resource type `{name}`"), help))
}
