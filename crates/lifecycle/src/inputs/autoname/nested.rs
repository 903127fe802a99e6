//! Names that the program gives in a nested property, such as `databaseInput.name`.

use metadata::view::{Resource, Type};
use value::Map;

use crate::model::names::{NameRule, value_at};

/// Whether an object that describes the resource itself, such as the `samplingRule` of a `SamplingRule`, repeats its
/// name property. Other objects name other things: `command.name` of a Glue job is the kind of its command.
pub(crate) fn has_name(resource: Resource, news: &Map) -> bool {
    let Some(spec) = resource.auto_name() else { return false };
    let noun = resource.cfn_type().rsplit("::").next().unwrap_or_default();
    resource.properties().iter().any(|outer| {
        outer.cfn_name().starts_with(noun)
            && matches!(outer.ty(), Type::Object(object) if object.properties().get(spec.property).is_some())
            && value_at(news, &format!("{}/{}", outer.name(), spec.property)).is_some()
    })
}

/// Copies the nested name that `names.yaml` lists to the top-level name property.
///
/// The Go provider generates a name for inputs that have none at the top level, and then replaces the resource. With the
/// copy in the state, a stack can switch back to it.
pub(crate) fn copy_name(resource: Resource, olds: Option<&Map>, news: &mut Map) {
    let (Some(spec), Some(path)) = (resource.auto_name(), NameRule::of(resource).and_then(|rule| rule.nested)) else {
        return;
    };
    let Some(name) = value_at(news, path).filter(|_| !news.contains_key(spec.property)) else { return };
    // An old name of its own is the one in effect.
    let applies = olds.is_none_or(|olds| value_at(olds, path) == value_at(olds, spec.property).or(Some(name)));
    if applies {
        let is_secret = path.split('/').next().and_then(|first| news.get(first)).is_some_and(|outer| {
            outer.is_secret()
                || path.rsplit('/').next().and_then(|last| outer.get(last)).is_some_and(|it| it.is_secret())
        });
        let name = if is_secret { value::Value::secret(name.clone()) } else { name.clone() };
        news.insert(spec.property.to_owned(), name);
    }
}
