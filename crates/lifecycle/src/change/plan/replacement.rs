//! Chooses between create-before-delete and delete-before-replace, and finds renames that need a replacement.

use metadata::model::ReplacementStrategy;
use metadata::view::Resource;
use value::{Map, Urn, Value};

use super::{Plan, coexistence};
use crate::compare::is_equivalent;
use crate::inputs::autoname;
use crate::model::names::{NameRule, value_at};
use crate::model::place::{Object, lookup};
use crate::model::requests::ChangeKind;

/// Whether a replacement must delete the old resource first, which is the Go provider's order.
///
/// Creating first requires that both resources can coexist: the name changes or the type has no unique name, and they
/// share no exclusive value.
pub fn deletes_first(resource: Resource, urn: &Urn, olds: &Map, news: &Map) -> bool {
    let is_unchanged = |path| is_unchanged(resource, path, urn, olds, news);
    let identifier = resource.primary_identifier();
    if resource.replacement_strategy() == Some(ReplacementStrategy::DeleteThenCreate)
        || (!identifier.is_empty() && identifier.iter().all(is_unchanged))
        || coexistence::conflict(resource, olds, news)
    {
        return true;
    }
    // In a type without generated names, a single identifier that the program gives is the name.
    let given_identifier = identifier.get(0).filter(|path| identifier.len() == 1 && lookup(news, path).is_some());
    let name = resource.auto_name().map(|spec| spec.property).or(given_identifier);
    !coexistence::is_unconstrained(resource) && name.is_none_or(is_unchanged)
}

/// Turns the change of a nested name, such as `databaseInput.name`, into a replacement.
///
/// Unlike a create-only input, the name may be removed, and it does not count if the outer name is the one in effect.
pub(super) fn replace_if_renamed(resource: Resource, outputs: &Map, news: &Map, plan: &mut Plan) {
    let Some(path) = NameRule::of(resource).and_then(|rule| rule.nested) else { return };
    let (Some(actual), Some(new)) = (value_at(outputs, path).and_then(Value::as_str), value_at(news, path)) else {
        return;
    };
    let is_actual = |name: &Value| name.as_str().is_some_and(|name| name.to_lowercase() == actual.to_lowercase());
    let outer = resource.auto_name().and_then(|spec| value_at(news, spec.property));
    if is_actual(new) || outer.is_some_and(is_actual) {
        return;
    }
    if let Some(kind @ (ChangeKind::Add | ChangeKind::Update)) = plan.detailed.get_mut(&path.replace('/', ".")) {
        *kind = ChangeKind::UpdateReplace;
        plan.replaces.extend(path.split('/').next().map(str::to_owned));
    }
}

/// Whether the replacement would have the same value at a path. A generated name is regenerated, so it changes.
fn is_unchanged(resource: Resource, path: &str, urn: &Urn, olds: &Map, news: &Map) -> bool {
    let spec = resource.auto_name().filter(|spec| spec.property == path);
    let nested = || lookup(news, spec.and(NameRule::of(resource))?.nested?);
    let Some(new) = lookup(news, path).or_else(nested).map(Value::unsecret) else { return false };
    if new.is_unknown() || spec.is_some_and(|spec| autoname::has_generated_name(spec, urn, news)) {
        return false;
    }
    let Some(old) = lookup(olds, path).map(Value::unsecret) else { return false };
    // Many services, such as IAM, keep the case of a name but reject another that differs only in case. No schema
    // specifies that.
    if old.as_str().zip(new.as_str()).is_some_and(|(old, new)| old.to_lowercase() == new.to_lowercase()) {
        return true;
    }
    match Object::of(resource).properties.get(path) {
        // The service treats equivalent names as the same name.
        Some(property) => {
            let place = Object::of(resource).place(property);
            is_equivalent(old, new, place)
        }
        None => value::equality::equal_ignoring_secrets(old, new),
    }
}

#[cfg(test)]
mod tests {
    use metadata::model;
    use serde_json::{Value as Json, json};

    use super::*;

    /// Builds an autonamed type with these identifier parts.
    fn resource(identifier: &[&str], strategy: Option<ReplacementStrategy>) -> Resource {
        let name = model::AutoName {
            property: "name".to_owned(),
            min_length: 0,
            max_length: 0,
            suffix_rule: None,
            form: Default::default(),
        };
        let model = model::Resource {
            token: "aws-native:test:Thing".to_owned(),
            cfn_type: "AWS::Test::Thing".to_owned(),
            primary_identifier: identifier.iter().map(|part| (*part).to_owned()).collect(),
            auto_name: Some(name),
            replacement_strategy: strategy,
            ..model::Resource::default()
        };
        metadata::encode(&model).expect("a model of a test is well-formed").leak().into()
    }

    #[test]
    fn same_identifier_deletes_first() {
        use ReplacementStrategy::{CreateThenDelete, DeleteThenCreate};
        let named = |name: &str| json!({ "name": name, "region": "r" });
        // Identifier, strategy, old inputs, new inputs, expected order.
        check(&["name"], None, named("mine"), named("mine"), true);
        check(&["name"], None, named("mine"), named("other"), false);
        check(&["name"], None, named("mine"), json!({}), false);
        check(&["name"], None, json!({}), named("mine"), false);
        check(&["name"], None, named("thing-dd5306f"), named("thing-dd5306f"), false);
        check(&["name"], Some(DeleteThenCreate), named("mine"), named("other"), true);
        check(&["name"], Some(CreateThenDelete), named("mine"), named("mine"), true);
        check(&["name", "region"], None, named("mine"), named("mine"), true);
        check(&["name", "region"], None, named("thing-dd5306f"), named("thing-dd5306f"), false);
        check(&["name", "id"], None, named("mine"), named("mine"), true);
        check(&["spec/name"], None, json!({ "spec": named("mine") }), json!({ "spec": named("mine") }), true);
        check(&[], None, named("mine"), named("mine"), true);
        // Only one property is autonamed.
        check(&["region"], None, json!({ "region": "thing-dd5306f" }), json!({ "region": "thing-dd5306f" }), true);

        #[track_caller]
        fn check(identifier: &[&str], strategy: Option<ReplacementStrategy>, old: Json, new: Json, expected: bool) {
            assert_eq!(first(identifier, strategy, &members(&old), &members(&new)), expected, "{old} {new}");
        }
    }

    #[test]
    fn rename_that_changes_only_case_deletes_first() {
        for (identifier, old, new) in [
            (&["name"][..], json!({"name": "Deploy"}), json!({"name": "deploy"})),
            (&["id"], json!({"name": "Übung"}), json!({"name": "üBUNG"})),
            (&["region"], json!({"name": "a", "region": "West"}), json!({"name": "b", "region": "west"})),
            (&["spec/name"], json!({"spec": {"name": "Deploy"}}), json!({"spec": {"name": "DEPLOY"}})),
        ] {
            assert!(first(identifier, None, &members(&old), &members(&new)), "{old} {new}");
        }
        let named = |name: Value| Map::from([("name".to_owned(), name)]);
        assert!(first(&["name"], None, &named(Value::secret("Deploy")), &named("deploy".into())));
        assert!(!first(&["name"], None, &named("Deploy".into()), &named("deploy2".into())));
    }

    #[test]
    fn secrets_compare_by_value_and_unknowns_differ() {
        let named = |name: Value| Map::from([("name".to_owned(), name)]);
        assert!(first(&["name"], None, &named("mine".into()), &named(Value::secret("mine"))));
        assert!(!first(&["name"], None, &named("mine".into()), &named(value::Unknown::String.into())));
    }

    #[test]
    fn names_may_be_case_insensitive() {
        let model = model::Resource {
            properties: vec![model::Property {
                name: "name".to_owned(),
                cfn_name: "Name".to_owned(),
                ty: model::Type::String,
                input: true,
                required: false,
                default: None,
            }],
            primary_identifier: vec!["name".to_owned()],
            equality: vec![("name".to_owned(), model::EqualityHint::CaseInsensitive)],
            ..model::Resource::default()
        };
        let resource: Resource = metadata::encode(&model).expect("a model of a test is well-formed").leak().into();
        let urn = Urn::new("dev", "test", None, "aws-native:test:Thing", "thing").expect("a URN");
        let named = |name: &str| members(&json!({ "name": name }));
        assert!(deletes_first(resource, &urn, &named("Mine"), &named("mine")));
        assert!(!deletes_first(resource, &urn, &named("Mine"), &named("other")));
    }

    fn first(identifier: &[&str], strategy: Option<ReplacementStrategy>, old: &Map, new: &Map) -> bool {
        let urn = Urn::new("dev", "test", None, "aws-native:test:Thing", "thing").expect("a URN");
        deletes_first(resource(identifier, strategy), &urn, old, new)
    }

    fn members(json: &Json) -> Map {
        value::json::from_json(json).as_object().cloned().unwrap_or_default()
    }
}
