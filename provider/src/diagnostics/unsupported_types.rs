//! CloudFormation types that Cloud Control does not support, and their alternatives.

/// A test compares this table with the types that the generator skips.
const TABLE: &str = include_str!("../../../cf-schemas/semantics/unsupported-types.tsv");

/// A CloudFormation type that has no resource in the package.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UnsupportedType {
    /// The token that its resource would have.
    pub token: &'static str,
    /// The CloudFormation type.
    pub cfn_type: &'static str,
    /// The handlers that the type lacks.
    pub reason: &'static str,
    /// The equivalent resource of the `aws` package, if known.
    pub classic: Option<&'static str>,
}

/// Returns all unsupported types, sorted by CloudFormation name.
pub fn all() -> impl Iterator<Item = UnsupportedType> {
    TABLE.lines().filter(|line| !line.starts_with('#')).skip(1).filter_map(|line| {
        let mut cells = line.split('\t');
        let (token, cfn_type, reason) = (cells.next()?, cells.next()?, cells.next()?);
        Some(UnsupportedType { token, cfn_type, reason, classic: cells.next().filter(|classic| !classic.is_empty()) })
    })
}

/// Looks up an unsupported type by token.
pub fn find(token: &str) -> Option<UnsupportedType> {
    all().find(|unsupported| unsupported.token == token)
}

impl UnsupportedType {
    /// Explains why the type is unsupported and what to use instead.
    pub fn advice(&self) -> String {
        let alternative = match self.classic {
            Some(classic) => format!("{classic} from the aws provider"),
            None => "a provider that calls the service's own API".to_owned(),
        };
        let Self { cfn_type, reason, .. } = self;
        format!(
            "Cloud Control does not support {cfn_type} according to this build's schemas ({reason}); use {alternative}"
        )
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn rows_are_complete_and_unique() {
        let tokens: BTreeSet<&str> = all().map(|unsupported| unsupported.token).collect();
        let rows = TABLE.lines().filter(|line| !line.starts_with('#')).count() - 1;
        assert!(rows > 0 && all().count() == rows && tokens.len() == rows, "{rows} rows, {} tokens", tokens.len());
        for UnsupportedType { token, cfn_type, reason, classic } in all() {
            assert!(token.starts_with("aws-native:") && cfn_type.split("::").count() == 3, "{token} {cfn_type}");
            assert!(reason.starts_with("no ") && classic.is_none_or(|classic| classic.starts_with("aws:")), "{token}");
            assert_eq!(find(token).map(|found| found.cfn_type), Some(cfn_type));
        }
        assert!(find("aws-native:s3:Bucket").is_none() && find("token").is_none());
    }

    #[test]
    fn advice_names_the_alternative() {
        for (token, expected) in [
            (
                "aws-native:appmesh:Mesh",
                "Cloud Control does not support AWS::AppMesh::Mesh according to this build's schemas (no create, \
                 read, delete handler); use aws:appmesh:Mesh from the aws provider",
            ),
            (
                "aws-native:sdc:Deployment",
                "Cloud Control does not support AMZN::SDC::Deployment according to this build's schemas (no create, \
                 read, delete handler); use a provider that calls the service's own API",
            ),
        ] {
            assert_eq!(find(token).map(|unsupported| unsupported.advice()).as_deref(), Some(expected));
        }
    }
}
