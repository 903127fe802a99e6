//! Generates example strings that satisfy length and pattern constraints where possible.

use cfn::{Node, java_pattern};
use serde_json::Value;

/// Examples by schema format.
const FORMATS: &[(&str, &str)] = &[
    ("AWS::IAM::Role.Arn", "arn:aws:iam::123456789012:role/example"),
    ("AWS::KMS::Key.Arn", "arn:aws:kms:us-east-1:123456789012:key/12345678-1234-1234-1234-123456789012"),
    ("AWS::KMS::Key.Id", "12345678-1234-1234-1234-123456789012"),
    ("AWS::KMS::Alias.AliasName", "alias/example"),
    ("AWS::Lambda::Function.Arn", "arn:aws:lambda:us-east-1:123456789012:function:example"),
    ("AWS::SNS::Topic.Arn", "arn:aws:sns:us-east-1:123456789012:example"),
    ("AWS::SQS::Queue.Arn", "arn:aws:sqs:us-east-1:123456789012:example"),
    (
        "AWS::ACM::Certificate.Arn",
        "arn:aws:acm:us-east-1:123456789012:certificate/12345678-1234-1234-1234-123456789012",
    ),
    ("AWS::EC2::SecurityGroup.Id", "sg-0123456789abcdef0"),
    ("AWS::EC2::Subnet.Id", "subnet-0123456789abcdef0"),
    ("AWS::EC2::VPC.Id", "vpc-0123456789abcdef0"),
    ("AWS::EC2::Image.Id", "ami-0123456789abcdef0"),
    ("AWS::S3::Bucket.Name", "example-bucket"),
    ("AWS::Logs::LogGroup.Name", "/example/log-group"),
    ("ipv4-network", "10.0.0.0/16"),
    ("ipv6-network", "2001:db8::/56"),
    ("date-time", "2030-01-01T00:00:00Z"),
    ("uri", "https://example.com/"),
    ("json", "{}"),
];

/// Examples by lowercase property name suffix, in order of preference.
const NAMES: &[(&str, &[&str])] = &[
    ("rolearn", &["arn:aws:iam::123456789012:role/example"]),
    ("kmskeyarn", &["arn:aws:kms:us-east-1:123456789012:key/12345678-1234-1234-1234-123456789012"]),
    ("functionarn", &["arn:aws:lambda:us-east-1:123456789012:function:example"]),
    ("bucketarn", &["arn:aws:s3:::example-bucket"]),
    ("topicarn", &["arn:aws:sns:us-east-1:123456789012:example"]),
    ("arn", &["arn:aws:iam::123456789012:role/example", "arn:aws:s3:::example-bucket"]),
    ("subnetid", &["subnet-0123456789abcdef0"]),
    ("vpcid", &["vpc-0123456789abcdef0"]),
    ("securitygroupid", &["sg-0123456789abcdef0"]),
    ("instanceid", &["i-0123456789abcdef0", "12345678-1234-1234-1234-123456789012"]),
    ("accountid", &["123456789012"]),
    ("email", &["user@example.com"]),
    ("emailaddress", &["user@example.com"]),
    ("cidr", &["10.0.0.0/16"]),
    ("cidrblock", &["10.0.0.0/16"]),
    ("cidrip", &["10.0.0.0/16"]),
    ("ipaddress", &["10.0.0.1"]),
    ("availabilityzone", &["us-east-1a"]),
    ("region", &["us-east-1"]),
    ("url", &["https://example.com/"]),
    ("uri", &["https://example.com/", "s3://example-bucket/example"]),
    ("domainname", &["example.com"]),
    ("domain", &["example.com"]),
    ("bucket", &["example-bucket"]),
    ("bucketname", &["example-bucket"]),
    ("description", &["An example"]),
    ("version", &["1.0", "1"]),
    ("expression", &["rate(1 day)"]),
    ("port", &["443"]),
];

/// Fallback candidates.
const COMMON: &[&str] = &[
    "example",
    "Example",
    "EXAMPLE",
    "example-1",
    "example_1",
    "12345678-1234-1234-1234-123456789012",
    "123456789012",
    "0123456789abcdef0123456789abcdef",
    "1",
    "ABCDEFGHIJ1234567890",
    "a1b2c3d4e5",
    "abc",
    "us-east-1",
    "arn:aws:iam::123456789012:role/example",
    "arn:aws:kms:us-east-1:123456789012:key/12345678-1234-1234-1234-123456789012",
    "arn:aws:s3:::example-bucket",
    "https://example.com/",
    "s3://example-bucket/example",
    "example.com",
    "user@example.com",
    "/example",
    "/example/",
    "example/example",
    "10.0.0.0/16",
    "10.0.0.1",
    "2030-01-01T00:00:00Z",
    "2030-01-01",
    "00:00",
    "1.0",
    "1.0.0",
    "rate(1 day)",
    "+12065550100",
    "{}",
    "subnet-0123456789abcdef0",
    "vpc-0123456789abcdef0",
    "sg-0123456789abcdef0",
];

/// Returns an example for a string property.
pub(super) fn text(node: Option<&Node>, name: &str) -> String {
    let listed = node.and_then(|node| node.enumeration.iter().find_map(Value::as_str));
    if let Some(listed) = listed {
        return listed.to_owned();
    }
    let rules = Rules::of(node);
    let lower = name.to_ascii_lowercase();
    let by_format = FORMATS.iter().filter(|(format, _)| rules.format == Some(*format)).map(|(_, text)| *text);
    let by_name = NAMES.iter().filter(|(end, _)| lower.ends_with(end)).flat_map(|(_, samples)| samples.iter().copied());
    best(&rules, by_format.chain(by_name))
}

/// Whether the property's pattern allows a name such as the provider generates.
pub(crate) fn allows_generated_name(node: Option<&Node>) -> bool {
    let rules = Rules { max_length: usize::MAX, ..Rules::of(node) };
    ["example-1a2b3c4", "example1a2b3c4"].iter().any(|name| rules.accepts(&rules.lengthened(name)))
}

/// Returns a map key that matches `pattern`, if one can be found, or else `example`.
pub(super) fn key(pattern: &str) -> String {
    let compiled = java_pattern::compile(pattern);
    let rules =
        Rules { format: None, pattern: compiled, pattern_text: Some(pattern), min_length: 1, max_length: usize::MAX };
    best(&rules, std::iter::empty())
}

/// Returns the first valid string among `candidates`, the fallbacks and pattern samples, or else the first candidate.
fn best(rules: &Rules<'_>, candidates: impl Iterator<Item = &'static str>) -> String {
    let candidates = candidates.chain(COMMON.iter().copied());
    let mut first = None;
    for candidate in candidates {
        let candidate = rules.lengthened(candidate);
        if rules.accepts(&candidate) {
            return candidate;
        }
        first.get_or_insert(candidate);
    }
    let sampled = rules.sampled().into_iter().find(|text| rules.accepts(text));
    sampled.or(first).unwrap_or_default()
}

/// Replaces the final digit, or appends one, to vary list elements. The result can equal `text`.
pub(super) fn another(text: &str, number: u64) -> String {
    match text.char_indices().next_back() {
        Some((at, last)) if last.is_ascii_digit() => {
            format!("{}{}", text.get(..at).unwrap_or_default(), (number + 1) % 10)
        }
        _ => format!("{text}{}", number + 1),
    }
}

/// The constraints on a string.
struct Rules<'n> {
    format: Option<&'n str>,
    pattern: Option<java_pattern::Pattern>,
    pattern_text: Option<&'n str>,
    min_length: usize,
    max_length: usize,
}

impl<'n> Rules<'n> {
    fn of(node: Option<&'n Node>) -> Rules<'n> {
        let constraints = node.and_then(|node| node.constraints.as_ref());
        let pattern = constraints.and_then(|constraints| constraints.pattern.as_deref());
        let length = |bound: Option<u64>| bound.and_then(|bound| usize::try_from(bound).ok());
        Rules {
            format: constraints.and_then(|constraints| constraints.format.as_deref()),
            pattern: pattern.and_then(java_pattern::compile),
            pattern_text: pattern,
            min_length: length(constraints.and_then(|constraints| constraints.min_length)).unwrap_or(0),
            max_length: length(constraints.and_then(|constraints| constraints.max_length)).unwrap_or(usize::MAX),
        }
    }

    /// Repeats an alphanumeric string up to the minimum length, if that is at most 512.
    fn lengthened(&self, text: &str) -> String {
        let is_simple = text.chars().all(|character| character.is_ascii_alphanumeric());
        match text.len() < self.min_length && self.min_length <= 512 && is_simple {
            true => text.chars().cycle().take(self.min_length).collect(),
            false => text.to_owned(),
        }
    }

    /// Samples the pattern deterministically.
    fn sampled(&self) -> Vec<String> {
        let samples = |pattern: &str| {
            cfn::pattern::samples(pattern, self.min_length, |attempt| {
                let mut counter = attempt;
                move |limit: usize| {
                    counter += 1;
                    (counter - 1).checked_rem(limit).unwrap_or_default()
                }
            })
        };
        self.pattern_text.map(samples).unwrap_or_default()
    }

    fn accepts(&self, text: &str) -> bool {
        (self.min_length..=self.max_length).contains(&text.chars().count())
            && self.pattern.as_ref().is_none_or(|pattern| pattern.is_found(text) == Some(true))
    }
}
