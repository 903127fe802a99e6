//! The omitted properties that a refresh reports, from `cf-schemas/semantics/omitted.tsv`.

use metadata::view::Type;

const TABLE: &str = include_str!("../../../../cf-schemas/semantics/omitted.tsv");

/// The kind of a row. The table explains each.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Watch,
    Quiet,
    Member,
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Row {
    pub(crate) kind: Kind,
    cfn_type: &'static str,
    /// CloudFormation names, which differ from the SDK's only in case.
    pub(crate) path: &'static str,
}

pub(crate) fn of(cfn_type: &str) -> Vec<Row> {
    TABLE
        .lines()
        .filter(|line| line.contains(cfn_type))
        .filter_map(parse)
        .filter(|row| row.cfn_type == cfn_type)
        .collect()
}

/// Whether a type is a boolean or an enum, which may accept other strings too.
pub(crate) fn is_switch(ty: Type) -> bool {
    match ty {
        Type::Union(arms) => {
            arms.iter().any(is_switch) && arms.iter().all(|it| is_switch(it) || matches!(it, Type::String))
        }
        _ => matches!(ty, Type::Boolean | Type::Enum(_)),
    }
}

fn parse(line: &'static str) -> Option<Row> {
    let mut cells = line.split('\t');
    let kind = match cells.next()? {
        "watch" => Kind::Watch,
        "quiet" => Kind::Quiet,
        "member" => Kind::Member,
        _ => return None,
    };
    Some(Row { kind, cfn_type: cells.nth(1)?, path: cells.next()? })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::marks::Mark;
    use crate::model::place::{Object, Shape};
    use crate::model::updates::resolve;

    #[test]
    fn every_line_names_a_readable_input() {
        for line in TABLE.lines().filter(|line| !line.starts_with('#')) {
            let row = parse(line).unwrap_or_else(|| unreachable!("{line}"));
            let resource = generated::resource_by_cfn(row.cfn_type).unwrap_or_else(|| unreachable!("{line}"));
            let target = resolve(resource, row.path).unwrap_or_else(|| unreachable!("{line}"));
            assert!(
                target.path.eq_ignore_ascii_case(row.path) && !resource.write_only().contains(&target.path),
                "{line}"
            );
        }
    }

    /// A refresh of the schemas can add a status that the schema makes writable, which would fail every drift job.
    #[test]
    fn every_optional_enum_with_a_transient_member_is_quiet() {
        const TRANSIENT: [&str; 6] = ["PENDING", "CREATING", "UPDATING", "DELETING", "INPROGRESS", "STOPPING"];
        fn search(object: Object, parent: &str, rows: &[Row], found: &mut Vec<String>) {
            for property in object.properties.iter().filter(|property| property.input()) {
                let (place, path) = (object.place(property), format!("{parent}{}", property.cfn_name()));
                let is_quiet = rows.iter().any(|row| row.kind == Kind::Quiet && row.path == path);
                if is_quiet || place.is_immutable() || place.is_write_only() || place.marks.covered(Mark::ReadOnly) {
                    continue;
                }
                let is_transient = |member: &str| TRANSIENT.contains(&&*member.to_uppercase().replace(['_', '-'], ""));
                let moves = |ty| matches!(ty, Type::Enum(members) if members.iter().any(is_transient));
                match (place.ty, place.shape(&value::Map::new().into())) {
                    (Type::Union(arms), _) if arms.iter().any(moves) => found.push(path),
                    (ty, _) if moves(ty) => found.push(path),
                    (Type::Object(_), Shape::Declared(inner)) if path.matches('/').count() < 4 => {
                        search(inner, &format!("{path}/"), rows, found);
                    }
                    _ => {}
                }
            }
        }

        let mut missing = Vec::new();
        for resource in generated::resources() {
            let mut found = Vec::new();
            search(Object::of(resource), "", &of(resource.cfn_type()), &mut found);
            found.retain(|path| !resource.properties().get_cfn(path).is_some_and(|property| property.required()));
            missing.extend(found.into_iter().map(|path| format!("{} {path}", resource.cfn_type())));
        }
        assert_eq!(missing, [""; 0], "add a `quiet` row to omitted.tsv");
    }
}
