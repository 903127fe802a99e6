//! Finds changes to the identifier of an `ExtensionResource` whose type the package also has.

use lifecycle::compare::{as_text, same_resource, undotted};
use lifecycle::model::value_at;
use metadata::view::{Resource, Type};
use value::{Map, Value};

/// Returns the CloudFormation paths of the identifier's parts whose value in `news` matches neither the old inputs nor
/// the outputs.
///
/// An `ExtensionResource` lacks the type's equality rules, so a value that may only be reformatted stays an update.
pub(super) fn changed_parts(built_in: Resource, olds: [&Map; 2], news: &Map) -> Vec<String> {
    let identifier = built_in.primary_identifier();
    let paths = identifier.iter().filter_map(|path| cfn_path(built_in, path));
    let is_changed = |path: &String| {
        value_at(news, path)
            .is_some_and(|new| !olds.iter().filter_map(|olds| value_at(olds, path)).any(|old| may_be_same(old, new)))
    };
    paths.filter(is_changed).collect()
}

fn cfn_path(resource: Resource, path: &str) -> Option<String> {
    let mut properties = resource.properties();
    let mut names = Vec::new();
    for segment in path.split('/') {
        let property = properties.get(segment).filter(|property| property.input())?;
        names.push(property.cfn_name());
        if let Type::Object(object) = property.ty() {
            properties = object.properties();
        }
    }
    Some(names.join("/"))
}

fn may_be_same(old: &Value, new: &Value) -> bool {
    let Some((old, new)) = as_text(old).zip(as_text(new)) else { return old == new };
    undotted(&old).eq_ignore_ascii_case(&undotted(&new)) || same_resource(&old, &new)
}
