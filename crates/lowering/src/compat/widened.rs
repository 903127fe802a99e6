//! Inputs that accept a second type because an existing SDK declares it, from `data/widened-inputs.tsv`.
//!
//! A `string` or `any` row means that the SDK takes any string or any value. A `map` row widens only the provider, and
//! an overlay gives the list's elements a `mapKey`.
//!
//! The matching outputs are widened too, because the Python SDK fails on an output that is not a member of its enum. In
//! a regenerated SDK, an output of type enum or string is a plain string, as in the published SDK, and the other unions
//! are untyped in Go and Python. The typed Rust modules keep the type that they were released with.

use crate::package::TypeSpec;
use crate::package::tokens::PACKAGE;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// An additional type of one property.
#[derive(Debug)]
pub struct Widening {
    /// `String`, `Any` or a map of `Any`. The map means that a list may also be given as a map of its elements, which
    /// changes only the runtime metadata.
    pub(crate) extra: TypeSpec,
    /// Whether this provider released the property with only that type. It is then the first arm of the union.
    pub(crate) released: bool,
}

/// Widenings by resource or type token, then by property.
pub(crate) static WIDENED: LazyLock<BTreeMap<String, BTreeMap<&str, Widening>>> = LazyLock::new(|| {
    let mut table: BTreeMap<_, BTreeMap<_, _>> = BTreeMap::new();
    for (owner, property, widening) in rows().filter_map(parse_row) {
        table.entry(format!("{PACKAGE}:{owner}")).or_default().insert(property, widening);
    }
    table
});

/// Looks up the widening of a property.
pub fn find(token: &str, property: &str) -> Option<&'static Widening> {
    WIDENED.get(token)?.get(property)
}

fn rows() -> impl Iterator<Item = &'static str> {
    include_str!("../../data/widened-inputs.tsv").lines().filter(|line| !line.starts_with('#'))
}

fn parse_row(row: &str) -> Option<(&str, &str, Widening)> {
    let (location, columns) = row.split_once('\t')?;
    let (owner, property) = location.split_once('.')?;
    let released = columns.strip_suffix("\treleased");
    let extra = match released.unwrap_or(columns) {
        "string" => TypeSpec::String,
        "any" => TypeSpec::Any,
        "map" => TypeSpec::map(TypeSpec::Any),
        _ => return None,
    };
    Some((owner, property, Widening { extra, released: released.is_some() }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_valid_and_unique() {
        assert_eq!(rows().find(|row| parse_row(row).is_none()), None);
        assert_eq!(WIDENED.values().map(BTreeMap::len).sum::<usize>(), rows().count());
    }
}
