//! The Pulumi YAML programs that the benchmarks deploy.

const HEADER: &str = "name: scale\nruntime: yaml\nresources:\n";
pub(super) const REGIONS: [&str; 10] = [
    "us-east-1",
    "us-east-2",
    "us-west-1",
    "us-west-2",
    "eu-west-1",
    "eu-west-2",
    "eu-central-1",
    "ap-south-1",
    "ap-northeast-1",
    "sa-east-1",
];

/// Independent resources, each of which contains `version`.
pub(crate) fn independent(count: usize, version: &str) -> String {
    program((0..count).map(|number| resource(number, version, "")))
}

/// Resources that each depend on the previous one. They have explicit names, so that the emulator's seed determines
/// their handler durations.
pub(super) fn chain(count: usize) -> String {
    program((0..count).map(|number| link(number, "sqs:Queue", &format!("queueName: queue-{number}"))))
}

/// The given resources, as pairs of a token and properties. Each depends on the previous one.
pub(super) fn sequence(resources: &[(&str, &str)]) -> String {
    program(resources.iter().enumerate().map(|(number, (token, properties))| link(number, token, properties)))
}

/// Independent resources, spread over one explicit provider for each of [`REGIONS`].
pub(super) fn with_providers(count: usize) -> String {
    let provider = |region| {
        format!("  {region}:\n    type: pulumi:providers:aws-native\n    properties: {{ region: {region} }}\n")
    };
    let resources = (0..count).zip(REGIONS.iter().cycle());
    let resources = resources.map(|(number, region)| resource(number, "first", &format!("provider: '${{{region}}}'")));
    program(REGIONS.iter().map(provider).chain(resources))
}

fn program(entries: impl Iterator<Item = String>) -> String {
    std::iter::once(HEADER.to_owned()).chain(entries).collect()
}

/// Cycles through four types, two of them with generated names.
fn resource(number: usize, version: &str, options: &str) -> String {
    let tags = format!("tags: [{{ key: version, value: {version} }}]");
    let policy = "assumeRolePolicyDocument: { Version: '2012-10-17', Statement: [] }";
    let (token, properties) = match number % 4 {
        0 => ("logs:LogGroup", format!("logGroupName: group-{number}, retentionInDays: 7, {tags}")),
        1 => ("sqs:Queue", format!("visibilityTimeout: 30, {tags}")),
        2 => ("ssm:Parameter", format!("name: /scale/{number}, type: String, value: {version}")),
        _ => ("iam:Role", format!("description: {version}, {policy}")),
    };
    entry(number, token, &properties, options)
}

/// A resource that depends on the previous one, if there is one.
fn link(number: usize, token: &str, properties: &str) -> String {
    let options = number.checked_sub(1).map(|previous| format!("dependsOn: ['${{r{previous}}}']"));
    entry(number, token, properties, &options.unwrap_or_default())
}

fn entry(number: usize, token: &str, properties: &str, options: &str) -> String {
    format!(
        "  r{number}:\n    type: aws-native:{token}\n    properties: {{ {properties} }}\n    options: {{ {options} }}\n"
    )
}
