//! Selects the skipped schemas that a run names. `report/skips.json` has all of them.

use std::collections::BTreeSet;

use codegen::Skip;
use codegen::emit::report;

/// The organizations of the types that AWS publishes. Over a hundred of those types lack handlers.
const AWS_ORGANIZATIONS: [&str; 3] = ["AWS", "AMZN", "Alexa"];

/// A user who adds more of AWS's unsupported types than this has added an archive, and has not chosen them.
const MAX_NAMED_AWS_TYPES: usize = 10;

/// Names the defective schemas, the user's own types and the `added` files or, if `verbose`, every skipped schema.
pub fn messages(skips: &[Skip], added: &BTreeSet<String>, verbose: bool) -> Vec<String> {
    let is_always_named = |skip: &Skip| verbose || skip.reason.is_defect() || !is_published_by_aws(skip);
    let added_aws_types = skips.iter().filter(|skip| !is_always_named(skip) && added.contains(&skip.file)).count();
    let is_archive = added_aws_types > MAX_NAMED_AWS_TYPES;

    let named = skips.iter().filter(|skip| is_always_named(skip) || (!is_archive && added.contains(&skip.file)));
    let mut lines =
        Vec::from_iter(named.map(|skip| format!("skipped {}: {}", report::name_and_file(skip), skip.reason)));
    if is_archive {
        lines.push(format!("skipped {added_aws_types} of the added AWS types; `generate --verbose` lists them"));
    }
    lines
}

fn is_published_by_aws(skip: &Skip) -> bool {
    let organization = skip.type_name.as_deref().and_then(|name| name.split("::").next());
    organization.is_some_and(|organization| AWS_ORGANIZATIONS.contains(&organization))
}
