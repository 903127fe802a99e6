//! Chooses the names of variables.

use std::collections::{HashMap, HashSet};
use std::ops::RangeInclusive;

use heck::{ToLowerCamelCase, ToUpperCamelCase};

/// Names that PCL or the code from Pulumi's generators gives another meaning. The generators rename keywords themselves.
const RESERVED: &str = "awsnative base64 buffer config ctx element entries err false float for if in int invoke item join \
    json len length lookup max min notimplemented null project pulumi range secret split stack str this tobase64 \
    tojson true try undefined unsecret";

/// Names that an input or output of a component cannot have: the keywords of Python, TypeScript and Go, which the generators
/// rename only in some places there, the parameters and members of its class, and the attribute `token` of its block.
const RESERVED_IN_COMPONENTS: &str = "and args arguments as assert async await break case catch chan class const constructor \
    continue debugger def default defer del delete do elif else enum eval except export extends fallthrough finally from func \
    function getdata getprovider global go goto id implements import instanceof interface is lambda let map name new nonlocal not \
    opts or package pass private protected public raise registeroutputs return select self static struct super switch throw \
    token type typeof urn var void while with yield";

/// Most logical ids from the CDK end in a hash of their path. Deployments and versions add one of their content.
const PATH_HASH_LENGTH: usize = 8;
const CONTENT_HASH_LENGTH: usize = 32;

/// Returns the key of a parameter in the stack's config. If two share it, the second uses its variable's name instead.
pub(super) fn config_key(parameter: &str) -> String {
    parameter.to_lower_camel_case()
}

pub(super) struct Names {
    /// In lower case, because Python's names ignore the difference between `subnetAB` and `subnetAb`.
    taken: HashSet<String>,
    /// The last number that was appended to a name, which keeps many uses of one name linear.
    numbers: HashMap<String, usize>,
}

impl Names {
    pub fn new() -> Self {
        Self { taken: RESERVED.split_whitespace().map(str::to_owned).collect(), numbers: HashMap::new() }
    }

    pub fn of_component() -> Self {
        let mut names = Self::new();
        names.taken.extend(RESERVED_IN_COMPONENTS.split_whitespace().map(str::to_owned));
        names
    }

    /// Reserves exactly `name`, and returns whether it was free.
    pub fn reserve(&mut self, name: &str) -> bool {
        self.taken.insert(name.to_lowercase())
    }

    /// Reserves `name` in camel case. If that is not possible, it adds `kind`, and then a number.
    pub fn add(&mut self, name: &str, kind: &str) -> String {
        let words = name.replace(|it: char| !it.is_ascii_alphanumeric(), " ");
        let mut name = words.to_lower_camel_case();
        if !name.starts_with(|first: char| first.is_ascii_alphabetic()) {
            name = format!("{}{}", kind.to_lower_camel_case(), words.to_upper_camel_case());
        }
        if self.taken.insert(name.to_lowercase()) {
            return name;
        }
        if !name.to_lowercase().ends_with(&kind.to_lowercase()) {
            name = format!("{name}{kind}");
        } else if RESERVED.split_whitespace().any(|reserved| reserved == name) {
            name = format!("main {name}").to_lower_camel_case();
        }
        let mut candidate = name.clone();
        while !self.taken.insert(candidate.to_lowercase()) {
            let number = self.numbers.entry(name.clone()).or_insert(1);
            *number += 1;
            candidate = format!("{name}{number}");
        }
        candidate
    }
}

/// Removes the hashes that the CDK appends to a logical id: `UploadsBucket4A1B2C3D` is `UploadsBucket`.
pub(crate) fn without_hash(logical_id: &str) -> &str {
    without_hex(without_hex(logical_id, CONTENT_HASH_LENGTH, 'a'..='f'), PATH_HASH_LENGTH, 'A'..='F')
}

fn without_hex(text: &str, length: usize, letters: RangeInclusive<char>) -> &str {
    match text.split_at_checked(text.len().saturating_sub(length)) {
        Some((name, hash))
            if !name.is_empty() && hash.chars().all(|it| it.is_ascii_digit() || letters.contains(&it)) =>
        {
            name
        }
        _ => text,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_unique_identifiers() {
        let mut names = Names::new();
        for (name, kind, expected) in [
            ("VPC", "Vpc", "vpc"),
            ("Vpc", "Parameter", "vpcParameter"),
            ("vpc", "Vpc", "vpc2"),
            ("Secret", "Secret", "mainSecret"),
            ("Config", "Bucket", "configBucket"),
            ("2Tier", "Subnet", "subnet2tier"),
            ("/app/é${x}", "Value", "appX"),
            ("", "Value", "value"),
            (without_hash("UploadsBucket4A1B2C3D"), "Bucket", "uploadsBucket"),
        ] {
            assert_eq!(names.add(name, kind), expected);
        }
    }
}
