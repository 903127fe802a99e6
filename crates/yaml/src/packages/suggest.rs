//! Hints for a token that a package does not define.

use std::collections::BTreeSet;

const MAX_RELATED: usize = 6;

/// Returns the tokens to suggest. In order of preference: `similar` if it is in the written module, the [`related`]
/// tokens of that module, and `similar` from any module.
pub(super) fn alternatives<'s>(
    written: &str,
    similar: Option<&'s str>,
    tokens: impl Iterator<Item = &'s str>,
) -> Vec<&'s str> {
    let related = related(written, tokens);
    if related.is_empty() || similar.is_some_and(|token| is_same_module(token, written)) {
        return Vec::from_iter(similar);
    }
    related
}

/// Returns a few tokens of the module whose names have all words of the written name, such as `iam:RolePolicy` for
/// `iam:Policy`. If there are none, returns those with the most of its words and no others: `RecordSet` for
/// `RecordSetGroup`.
fn related<'s>(written: &str, tokens: impl Iterator<Item = &'s str>) -> Vec<&'s str> {
    let wanted = words(written);
    let mut ranked = Vec::new();
    for token in tokens.filter(|token| is_same_module(token, written)) {
        let found = words(token);
        if found.is_superset(&wanted) || found.is_subset(&wanted) {
            ranked.push((wanted.difference(&found).count(), found.len(), token));
        }
    }
    ranked.sort_unstable();
    let best = ranked.iter().take_while(|(missing, ..)| *missing == ranked[0].0);
    best.take(MAX_RELATED).map(|(.., token)| *token).collect()
}

/// Ignores the file part of a module, as in `aws:s3/bucket:Bucket`.
fn is_same_module(left: &str, right: &str) -> bool {
    module(left).eq_ignore_ascii_case(module(right))
}

fn module(token: &str) -> &str {
    match token.split(':').collect::<Vec<_>>()[..] {
        [_, module, _] => module.split('/').next().unwrap_or_default(),
        _ => "index",
    }
}

/// Splits the name in a token before each capital that follows a small letter.
fn words(token: &str) -> BTreeSet<Vec<u8>> {
    let name = token.rsplit(':').next().unwrap_or_default().as_bytes();
    let words = name.chunk_by(|left, right| !(left.is_ascii_lowercase() && right.is_ascii_uppercase()));
    words.map(<[u8]>::to_ascii_lowercase).collect()
}

#[cfg(test)]
mod tests {
    use package_schema::Package;
    use serde_json::{Value as Json, json};

    use super::*;

    #[test]
    fn missing_type_leads_to_related_types_of_its_module() {
        let tokens = "iam:Role iam:RolePolicy iam:UserPolicy iot:Policy sqs:Queue sqs:QueueInlinePolicy \
            route53:Record route53:RecordSet route53:HostedZone s3:Bucket s3:BucketPolicy";
        let resources = Json::from_iter(tokens.split(' ').map(|token| (format!("p:{token}"), json!({}))));
        let package = Package::parse(json!({"name": "p", "resources": resources}).to_string()).unwrap();
        for (written, expected) in [
            ("p:iam:Policy", &["p:iam:RolePolicy", "p:iam:UserPolicy"][..]),
            ("p:sqs:QueuePolicy", &["p:sqs:QueueInlinePolicy"]),
            ("p:route53:RecordSetGroup", &["p:route53:RecordSet"]),
            ("p:s3:BucketPolcy", &["p:s3:BucketPolicy"]),
            ("p:route53:Bucket", &["p:s3:Bucket"]),
            ("p:iam:Unrelated", &[]),
        ] {
            let section = &package.resources;
            assert_eq!(alternatives(written, section.suggest(written), section.tokens()), expected, "{written}");
        }
    }
}
