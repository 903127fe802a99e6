//! The advice for a type or an input that this provider lacks, and that AWS may have added since it was built.

const SECTION: &str = "see \"Newer types and inputs\" in the manual's generator.md";

/// The sentence of a command that does not ask the registry about an unknown type.
pub fn type_advice() -> String {
    format!("A program can declare a type that is newer than this provider by its token; {SECTION}")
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
