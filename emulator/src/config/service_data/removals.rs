//! The format of `data/removals.tsv`: what AWS's update handlers do with a property that an update omits.

use std::collections::BTreeMap;

use crate::schema::InstancePath;

const TABLE: &str = include_str!("../../../data/removals.tsv");

/// The rows of each type.
pub(super) type RemovalsByType = BTreeMap<&'static str, Vec<Removal>>;

/// The effect of omitting any of some properties.
#[derive(Debug)]
pub(crate) struct Removal {
    pub(crate) paths: Vec<InstancePath>,
    pub(crate) effect: Effect,
    /// They must all hold.
    pub(crate) conditions: Vec<Condition>,
}

#[derive(Debug)]
pub(crate) enum Effect {
    /// The update succeeds and the value stays.
    Keep,
    /// Each omitted entry of the list stays. `key` has the properties that identify one; without any, its value does.
    KeepEntries { key: Vec<&'static str> },
    /// The update fails.
    Reject { message: Option<&'static str> },
}

/// A condition on another property of an update.
#[derive(Debug)]
pub(crate) struct Condition {
    pub(crate) path: InstancePath,
    pub(crate) test: Test,
}

#[derive(Debug, Clone)]
pub(crate) enum Test {
    Has,
    Lacks,
    /// The value is one of these. Non-strings are compared as JSON.
    Is(Vec<&'static str>),
    Changed,
    Unchanged,
    /// The update does not give the property a new value.
    UnlessSet,
}

/// Parses the table. A test ensures that no line is skipped.
pub(super) fn load() -> RemovalsByType {
    let mut by_type = RemovalsByType::new();
    for (type_name, removal) in lines().filter_map(parse_line) {
        by_type.entry(type_name).or_default().push(removal);
    }
    by_type
}

fn lines() -> impl Iterator<Item = &'static str> {
    TABLE.lines().filter(|line| !line.starts_with('#'))
}

fn parse_line(line: &'static str) -> Option<(&'static str, Removal)> {
    let mut cells = line.split('\t');
    let (type_name, effect, paths) = (cells.next()?, cells.next()?, cells.next()?);
    let _source = cells.next().filter(|source| !source.is_empty())?;
    let conditions = cells.next().unwrap_or_default().split_whitespace().map(parse_conditions);
    let conditions = conditions.collect::<Option<Vec<_>>>()?.into_iter().flatten().collect();
    let effect = match (effect, cells.next()) {
        ("keep", None) => Effect::Keep,
        ("keep-entries", key) => Effect::KeepEntries { key: key.unwrap_or_default().split_whitespace().collect() },
        ("reject", message) => Effect::Reject { message },
        _ => return None,
    };
    let paths = paths.split(' ').map(parse_path).collect::<Option<_>>()?;
    Some((type_name, Removal { paths, effect, conditions }))
}

/// Parses `TEST:PATH,PATH` or `is:PATH=VALUE,VALUE`.
fn parse_conditions(text: &'static str) -> Option<Vec<Condition>> {
    let (test, paths) = match text.split_once(':')? {
        ("has", paths) => (Test::Has, paths),
        ("lacks", paths) => (Test::Lacks, paths),
        ("changed", paths) => (Test::Changed, paths),
        ("unchanged", paths) => (Test::Unchanged, paths),
        ("unless-set", paths) => (Test::UnlessSet, paths),
        ("is", rest) => rest.split_once('=').map(|(path, values)| (Test::Is(values.split(',').collect()), path))?,
        _ => return None,
    };
    paths.split(',').map(|path| Some(Condition { path: parse_path(path)?, test: test.clone() })).collect()
}

fn parse_path(path: &str) -> Option<InstancePath> {
    InstancePath::parse(&format!("/{path}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::schema::Library;
    use crate::schema::library::SchemaSource;
    use crate::schema::stale::assert_few_stale;

    #[test]
    fn every_line_parses() {
        assert_eq!(lines().filter(|line| parse_line(line).is_none()).collect::<Vec<_>>(), [""; 0]);
        for line in
            ["T\tkeep\tA", "T\tdrop\tA\ts", "T\tkeep\tA\ts\thaz:B", "T\treject\tA\ts\tis:B", "T\tkeep\tA\ts\t\tK"]
        {
            assert!(parse_line(line).is_none(), "{line}");
        }
    }

    #[test]
    fn removals_match_the_schemas() {
        let library = Library::load(&SchemaSource::Embedded).expect("run `make generate` first");
        let (mut total, mut stale) = (0, Vec::new());
        for (type_name, removals) in load() {
            let resource = library.get(type_name);
            for removal in removals {
                let conditions = removal.conditions.iter().map(|condition| condition.path.pointer().to_owned());
                let mut pointers: Vec<String> = conditions.collect();
                for path in &removal.paths {
                    pointers.push(path.pointer().to_owned());
                    if let Effect::KeepEntries { key } = &removal.effect {
                        pointers.extend(key.iter().map(|name| format!("{}/*/{name}", path.pointer())));
                    }
                }
                total += pointers.len();
                let resolves = |pointer: &str| Some(resource.as_ref()?.resolves(&InstancePath::parse(pointer)?));
                pointers.retain(|pointer| resolves(pointer) != Some(true));
                stale.extend(pointers.iter().map(|pointer| format!("{type_name} has no {pointer}")));
            }
        }
        assert_few_stale(&stale, total);
    }
}
