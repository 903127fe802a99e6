//! Checks the table against the schemas.

use super::super::pattern::{Pattern, Piece};
use super::*;

const EVIDENCE: [&str; 5] = ["seen", "docs", "cdk", "cdkd", "inferred"];
const VARIABLES: [&str; 5] = ["id", "ref", "partition", "region", "account"];

fn rows() -> impl Iterator<Item = (Resource, table::Row)> {
    table::lines().map(|line| {
        let (name, row) = table::parse(line).unwrap_or_else(|| panic!("malformed row: {line}"));
        (generated::resource_by_cfn(name).unwrap_or_else(|| panic!("no type {name}")), row)
    })
}

/// Returns the SDK path and type of a dotted CloudFormation path.
fn lookup(properties: Properties, path: &str) -> Option<(String, Type)> {
    let Some((name, rest)) = path.split_once('.') else {
        return properties.get_cfn(path).map(|property| (property.name().to_owned(), property.ty()));
    };
    let property = properties.get_cfn(name)?;
    let Type::Object(object) = property.ty() else { return None };
    lookup(object.properties(), rest).map(|(rest, ty)| (format!("{}/{rest}", property.name()), ty))
}

fn variables(pattern: &Pattern) -> impl Iterator<Item = (&'static str, bool)> {
    pattern.pieces.iter().filter_map(|piece| match piece {
        Piece::Text(_) => None,
        Piece::Variable { name, filters } => Some((*name, !filters.is_empty())),
    })
}

#[test]
fn rows_are_sorted_and_state_their_evidence() {
    let rows: Vec<Vec<&str>> = table::lines().map(|line| line.split('\t').collect()).collect();
    for pair in rows.windows(2) {
        assert!(pair[0][0] < pair[1][0], "{} is out of order", pair[1][0]);
    }
    for row in rows {
        assert!(["-", "unique"].contains(&row[3]), "{row:?}");
        assert!(row[4].split(',').all(|evidence| EVIDENCE.contains(&evidence)), "{row:?}");
    }
}

#[test]
fn physical_ids_consist_of_string_outputs() {
    for (resource, row) in rows() {
        let type_name = resource.cfn_type();
        assert!(row.physical_ids.last().is_none_or(|last| last.condition.is_none()), "{type_name} needs a default");
        for (name, has_filters) in row.physical_ids.iter().flat_map(variables) {
            assert!(!has_filters, "{type_name}: a `Part` has no filters");
            if name == "id" {
                continue;
            }
            let (path, ty) = lookup(resource.properties(), name).unwrap_or_else(|| panic!("no {type_name}.{name}"));
            assert!(matches!(ty, Type::String), "{type_name}.{name} is {ty:?}");
            assert!(!resource.write_only().contains(&path), "{type_name}.{name} is never returned");
        }
    }
}

#[test]
fn conditions_and_identifier_patterns_name_inputs() {
    for (resource, row) in rows() {
        let conditions = row.physical_ids.iter().chain(&row.identifiers).filter_map(|pattern| pattern.condition);
        let names = row.identifiers.iter().flat_map(variables).map(|(name, _)| name);
        for name in names.filter(|name| !VARIABLES.contains(name)).chain(conditions.map(|condition| condition.property))
        {
            let found = lookup(resource.properties(), name);
            assert!(found.is_some_and(|(path, _)| !resource.read_only().contains(&path)), "{resource:?}: {name}");
        }
    }
}

/// A change of a type's primary identifier must not go unnoticed.
#[test]
fn rows_fit_the_primary_identifier() {
    for (resource, row) in rows() {
        let names = identifier_properties(resource);
        if let Some(name) = row.sole_property().filter(|_| row.identifiers.is_empty()) {
            assert!(names.len() > 1 && names.iter().any(|part| part == name), "{resource:?}: {name} in {names:?}");
        }
        for pattern in &row.identifiers {
            let parts = pattern.parts();
            let count = 1 + parts.iter().filter(|part| matches!(part, Part::Text(text) if text.contains('|'))).count();
            assert!(parts == [Part::Identifier] || count == names.len(), "{resource:?}: {pattern:?}");
        }
    }
}

#[test]
fn every_primary_identifier_has_cloudformation_names() {
    for resource in generated::resources() {
        assert_eq!(identifier_properties(resource).len(), resource.primary_identifier().len(), "{resource:?}");
    }
}
