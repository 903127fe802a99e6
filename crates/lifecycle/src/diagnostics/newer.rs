//! The advice for a type or an input that this provider lacks, and that AWS may have added since it was built.

const SECTION: &str = "see \"Newer types and inputs\" in the manual's generator.md";

/// The sentence for an unknown type. The package comes before the `ExtensionResource`, because only the package can
/// take over a deployed resource through an alias.
pub fn type_advice() -> String {
    format!(
        "A type that is newer than this provider needs a newer release, a package from `pulumi package add`, or for a \
         new resource an ExtensionResource; {SECTION}"
    )
}

/// What follows the reason of a resource's first unknown input.
pub fn input_advice() -> String {
    format!(" (if it is newer than this provider, {SECTION})")
}
