//! The hand-written types.

use super::properties;
use crate::package::data::Region;
use crate::package::tags::{CREATE_ONLY_TAG, TAG};
use crate::package::{
    DefaultValue, EnumType, EnumValue, ObjectType, Properties, Text, Token, TypeDefinition, TypeSpec,
};

pub(super) fn all(regions: &[Region]) -> Vec<(Token, TypeDefinition)> {
    let mut types = settings();
    types.push(object("aws-native:index:AutoNaming", "Auto-naming settings.", auto_naming_rule()));
    types.push(tag(TAG, "A tag."));
    // Its members have no `replaceOnChanges`: a published input keeps this type after AWS has made it updatable.
    types.push(tag(CREATE_ONLY_TAG, "A tag. Most resources that use this type accept tags only at creation."));
    types.push((Token::from("aws-native:index:Region"), TypeDefinition::Enum(region_enum(regions))));
    types
}

fn object(token: &str, description: &str, properties: Properties) -> (Token, TypeDefinition) {
    let description = Some(Text::from(description));
    (Token::from(token), TypeDefinition::Object(ObjectType { description, properties, ..ObjectType::default() }))
}

fn tag(token: &str, description: &str) -> (Token, TypeDefinition) {
    let members = properties(&[("key", TypeSpec::String, "The key."), ("value", TypeSpec::String, "The value.")]);
    let required = members.keys().cloned().collect();
    let description = Some(Text::from(description));
    let tag = ObjectType { description, properties: members, required, ..ObjectType::default() };
    (Token::from(token), TypeDefinition::Object(tag))
}

fn auto_naming_rule() -> Properties {
    properties(&[
        ("maxLength", TypeSpec::Integer, "The maximum name length."),
        ("minLength", TypeSpec::Integer, "The minimum name length."),
        ("propertyName", TypeSpec::String, "The property that gets the name."),
    ])
}

/// Returns the types of the settings, each under a configuration token and a provider token.
fn settings() -> Vec<(Token, TypeDefinition)> {
    let strings = || TypeSpec::array(TypeSpec::String);
    let mut auto_naming = properties(&[
        ("autoTrim", TypeSpec::Boolean, "Whether names that are too long are shortened."),
        ("randomSuffixMinLength", TypeSpec::Integer, "The minimum length of the random suffix."),
    ]);
    if let Some(length) = auto_naming.get_mut("randomSuffixMinLength") {
        length.extras_mut().default = Some(DefaultValue::Integer(1));
    }

    let role = |specific: &[(&str, TypeSpec, &str)]| {
        let session = [
            ("durationSeconds", TypeSpec::Integer, "The session duration in seconds."),
            ("policy", TypeSpec::String, "A policy in JSON that restricts the session further."),
            ("policyArns", strings(), "ARNs of managed policies that restrict the session further."),
            ("roleArn", TypeSpec::String, "The ARN of the role."),
            ("sessionName", TypeSpec::String, "The name of the session."),
        ];
        properties(&[&session, specific].concat())
    };

    let pairs = [
        (
            ["aws-native:config:AssumeRole", "aws-native:index:ProviderAssumeRole"],
            "A role to assume for temporary credentials.",
            role(&[
                ("externalId", TypeSpec::String, "The external ID that the role requires."),
                ("sourceIdentity", TypeSpec::String, "The source identity that CloudTrail records for the session."),
                ("tags", TypeSpec::map(TypeSpec::String), "Tags of the session."),
                ("transitiveTagKeys", strings(), "Keys of the tags that further sessions inherit."),
            ]),
        ),
        (
            ["aws-native:config:AssumeRoleWithWebIdentity", "aws-native:index:ProviderAssumeRoleWithWebIdentity"],
            "A role to assume with an OpenID Connect token.",
            role(&[
                ("webIdentityToken", TypeSpec::String, "The token. Conflicts with `webIdentityTokenFile`."),
                ("webIdentityTokenFile", TypeSpec::String, "The path of a file that contains the token."),
            ]),
        ),
        (
            ["aws-native:config:DefaultTags", "aws-native:index:ProviderDefaultTags"],
            "Default tags for all taggable resources.",
            properties(&[("tags", TypeSpec::map(TypeSpec::String), "The tags.")]),
        ),
        (
            ["aws-native:config:Endpoints", "aws-native:index:ProviderEndpoint"],
            "Custom service endpoints.",
            properties(&[
                ("cloudcontrol", TypeSpec::String, "The endpoint of Cloud Control."),
                ("cloudformation", TypeSpec::String, "The endpoint of CloudFormation."),
                ("ec2", TypeSpec::String, "The endpoint of EC2."),
                ("ecr", TypeSpec::String, "The endpoint of ECR."),
                ("lambda", TypeSpec::String, "The endpoint of Lambda."),
                ("s3", TypeSpec::String, "The endpoint of S3."),
                ("secretsmanager", TypeSpec::String, "The endpoint of Secrets Manager."),
                ("ssm", TypeSpec::String, "The endpoint of Systems Manager."),
                ("sso", TypeSpec::String, "The endpoint of the IAM Identity Center portal."),
                ("ssooidc", TypeSpec::String, "The endpoint of IAM Identity Center OIDC."),
                ("sts", TypeSpec::String, "The endpoint of STS."),
            ]),
        ),
        (
            ["aws-native:config:IgnoreTags", "aws-native:index:ProviderIgnoreTags"],
            "Tags to ignore.",
            properties(&[
                ("keyPrefixes", strings(), "Prefixes of the keys to ignore."),
                ("keys", strings(), "Keys to ignore."),
            ]),
        ),
        (["aws-native:config:AutoNaming", "aws-native:index:ProviderAutoNaming"], "Auto-naming settings.", auto_naming),
    ];

    let mut types = Vec::with_capacity(2 * pairs.len());
    for (tokens, description, mut members) in pairs {
        // The Go provider sets this on both variants.
        members.iter_mut().for_each(|(_, property)| property.extras_mut().python_map_case = Some(false));
        types.extend(tokens.map(|token| object(token, description, members.clone())));
    }
    types
}

fn region_enum(regions: &[Region]) -> EnumType {
    let mut values: Vec<_> = regions
        .iter()
        .map(|region| EnumValue {
            description: Some(region.description.clone()),
            name: region.name.split('-').map(capitalized).collect(),
            value: region.name.clone(),
        })
        .collect();
    values.sort_by(|a, b| a.name.cmp(&b.name));
    EnumType { description: Some(Text::from("An AWS region.")), values }
}

fn capitalized(word: &str) -> String {
    let mut word = word.to_owned();
    if let Some(first) = word.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    word
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn region_members_are_pascal_case() {
        let region = |name: &str| Region { name: name.to_owned(), description: String::new() };
        let regions = region_enum(&[region("us-gov-west-1"), region("eusc-de-east-1")]);
        let names: Vec<_> = regions.values.iter().map(|value| value.name.as_str()).collect();
        assert_eq!(names, ["EuscDeEast1", "UsGovWest1"]);
    }
}
