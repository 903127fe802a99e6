//! The advice for a type or an input that this provider lacks, and that AWS may have added since it was built.

use super::unknown_property;

const SECTION: &str = "see \"Newer types and inputs\" in the manual's generator.md";

/// The sentence for an unknown type. The package comes before the `ExtensionResource`, because only the package can
/// take over a deployed resource through an alias.
pub(crate) fn type_advice() -> String {
    format!(
        "A type that is newer than this provider needs a newer release, a package from `pulumi package add`, or for a \
         new resource an ExtensionResource; {SECTION}"
    )
}

/// Adds the advice to the first of a resource's failures that reports an unknown input without explaining it.
pub(crate) fn advise_on_input<'a>(mut reasons: impl Iterator<Item = &'a mut String>) {
    if let Some(reason) = reasons.find(|reason| unknown_property::is_unexplained(reason)) {
        reason.push_str(&format!(" (if it is newer than this provider, {SECTION})"));
    }
}
