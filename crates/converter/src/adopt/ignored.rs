//! Chooses the `ignoreChanges` of an adopted resource from `data/ignored-paths.tsv`.

use value::{PropertyPath, Value};

const TABLE: &str = include_str!("../../data/ignored-paths.tsv");

/// Returns the paths that `inputs` has and that something else manages, each with a noun for that.
///
/// `differs` tells whether AWS has another value than the template, and `is_used_by` whether a resource of a type refers to
/// this one.
pub(crate) fn paths(
    type_name: &str,
    inputs: &Value,
    differs: &dyn Fn(&PropertyPath) -> bool,
    is_used_by: &dyn Fn(&str) -> bool,
) -> Vec<(PropertyPath, &'static str)> {
    let mut ignored = Vec::new();
    for [_, pattern, when, manager] in rows().filter(|[name, ..]| *name == type_name) {
        let is_managed = when == "always" || when.split(' ').any(is_used_by);
        let mut found = vec![(PropertyPath::new(), inputs)];
        for key in pattern.split('.') {
            found = found.into_iter().flat_map(|(path, value)| children(&path, value.unsecret(), key)).collect();
        }
        ignored
            .extend(found.into_iter().map(|(path, _)| (path, manager)).filter(|(path, _)| is_managed || differs(path)));
    }
    ignored
}

pub(crate) fn comment(path: &PropertyPath, manager: &str) -> String {
    format!("{path}: {manager} may change it, so edits have no effect while it is ignored.")
}

fn children<'v>(path: &PropertyPath, value: &'v Value, key: &str) -> Vec<(PropertyPath, &'v Value)> {
    match value.as_array().filter(|_| key == "*") {
        Some(items) => items.iter().enumerate().map(|(index, item)| (path.join(index), item)).collect(),
        None => Vec::from_iter(value.get(key).map(|member| (path.join(key), member))),
    }
}

/// Whether a program may ignore a top-level input, or a part of it.
pub(crate) fn may_be_ignored(type_name: &str, input: &str) -> bool {
    rows().any(|[name, pattern, ..]| name == type_name && pattern.split(['.', '[']).next() == Some(input))
}

fn rows() -> impl Iterator<Item = [&'static str; 4]> {
    TABLE.lines().filter_map(|line| line.split('\t').collect::<Vec<_>>().try_into().ok())
}

#[cfg(test)]
mod tests {
    use metadata::view::Type;

    use super::*;

    #[test]
    fn every_row_names_a_scalar_input() {
        assert_eq!(rows().count(), TABLE.lines().filter(|line| !line.starts_with('#')).count());
        for [type_name, pattern, when, _] in rows() {
            let mut keys = pattern.split('.');
            let first = generated::resource_by_cfn(type_name).unwrap().properties().get(keys.next().unwrap()).unwrap();
            let leaf = keys.fold(first.ty(), |ty, key| match ty {
                Type::Array(element) if key == "*" => element.get(),
                Type::Object(object) => object.properties().get(key).unwrap().ty(),
                _ => panic!("{type_name} has no {pattern}"),
            });
            assert!(first.input() && matches!(leaf, Type::Integer | Type::String), "{type_name} {pattern}");
            assert!(
                when.split(' ').all(|it| ["always", "-"].contains(&it) || generated::resource_by_cfn(it).is_some())
            );
        }
    }
}
