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

/// What follows the reason of a resource's first unknown input, if the registry did not answer because of `cause`.
pub fn input_advice(cause: &str) -> String {
    format!(
        " (if it is newer than this provider, {SECTION}; its schema needs cloudformation:DescribeType, but {cause})"
    )
}

/// The same for an unknown type.
pub fn registry_advice(cause: &str) -> String {
    format!(
        "A type that is newer than this provider needs its schema from AWS, but {cause}.\n  \
         next step: allow cloudformation:DescribeType and cloudformation:ListTypes, or install a newer release; {SECTION}"
    )
}
