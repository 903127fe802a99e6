//! Finds inputs that the SDKs still accept although the current schema does not; see `docs/dev/sdk-compatibility.md`.

use metadata::view::Resource;

use super::instance::{Members, Presence};
use super::messages::Violation;
use super::path::Step;
use super::schema::Node;

/// Limits recursion through the arms of combinations.
const MAX_DEPTH: usize = 8;

/// Returns the violations of an object with declared properties, each with the SDK name of its property.
/// `root` is the resource if the object is its inputs.
pub(super) fn violations<'a>(
    node: Node<'_>,
    members: &Members<'a>,
    secret: bool,
    root: Option<Resource>,
) -> Vec<(&'a str, Violation<'static>)> {
    let Some(properties) = members.properties() else { return Vec::new() };

    // Check reports a missing name itself, and leaves an existing resource without one alone.
    let generated = root.and_then(Resource::auto_name).map(|spec| spec.property);
    let missing = node.names("required").filter(|name| members.presence(name, secret) == Presence::Absent);
    let missing = missing.filter_map(|name| properties.get_cfn(name));
    let missing = missing.filter(|property| !property.required() && Some(property.name()) != generated);
    let mut found = Vec::from_iter(missing.map(|property| (property.name(), Violation::NowRequired)));

    let declared = node.get("properties");
    for (cfn_name, step, _) in members.iter() {
        let Step::Member(name) = step else { continue };
        let is_kept_input = |resource: Resource| {
            resource.read_only().contains(name)
                && properties.get(name).is_some_and(|property| property.input())
                && !resource.create_only().contains(name)
        };
        if declared.is_some_and(|declared| declared.get(cfn_name).is_none())
            && node.allows_member(cfn_name) == Some(false)
            && !declares(node, cfn_name, 0)
        {
            found.push((name, Violation::Removed));
        } else if root.is_some_and(is_kept_input) {
            found.push((name, Violation::NowReadOnly));
        }
    }
    found
}

/// Whether the node or one of its arms has the property. The SDK's object has the properties of all arms.
pub(super) fn declares(node: Node<'_>, name: &str, depth: usize) -> bool {
    let mut arms = ["allOf", "anyOf", "oneOf"].into_iter().flat_map(|keyword| node.nodes(keyword));
    node.get("properties").is_some_and(|properties| properties.get(name).is_some())
        || depth > MAX_DEPTH
        || arms.any(|arm| arm.resolved().is_none_or(|arm| declares(arm, name, depth + 1)))
}
