//! `kept-values.tsv`: the inputs whose value AWS keeps after their removal.
//!
//! The rules and the descriptions search this one copy in place, because a parsed table would be several times larger.

static TABLE: &str = include_str!("../../../cf-schemas/semantics/kept-values.tsv");

/// The paths of a type, with CloudFormation names.
pub fn of(cfn_type: &str) -> impl Iterator<Item = &'static str> + use<> {
    let row = TABLE.lines().find_map(|line| line.strip_prefix(cfn_type)?.strip_prefix('\t')?.split('\t').next());
    row.into_iter().flat_map(|paths| paths.split(' '))
}

/// Whether the table has this path of the type.
pub fn lists(cfn_type: &str, path: &str) -> bool {
    of(cfn_type).any(|listed| listed == path)
}
