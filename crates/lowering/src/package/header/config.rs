//! Derives the configuration variables and the provider resource from one table.

use super::{described, reference};
use crate::package::{Config, DefaultValue, PropertySpec, ResourceSpec, Text, TypeSpec};

struct Setting {
    name: &'static str,
    /// The type as a configuration variable.
    config: TypeSpec,
    /// The type as an input and output of the provider.
    provider: TypeSpec,
    /// Environment variables that SDKs read when the input is not given.
    environment: &'static [&'static str],
    kind: Kind,
    description: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Plain,
    /// Secret, and never an output.
    Secret,
    /// A boolean that defaults to true.
    DefaultTrue,
}

fn setting(name: &'static str, ty: TypeSpec, description: &'static str) -> Setting {
    Setting { name, config: ty.clone(), provider: ty, environment: &[], kind: Kind::Plain, description }
}

fn object(name: &'static str, config: &str, provider: &str, description: &'static str) -> Setting {
    Setting { config: reference(config), ..setting(name, reference(provider), description) }
}

fn secret(name: &'static str, description: &'static str) -> Setting {
    Setting { kind: Kind::Secret, ..setting(name, TypeSpec::String, description) }
}

fn default_true(name: &'static str, description: &'static str) -> Setting {
    Setting { kind: Kind::DefaultTrue, ..setting(name, TypeSpec::Boolean, description) }
}

fn from_environment(
    name: &'static str,
    ty: TypeSpec,
    environment: &'static [&'static str],
    description: &'static str,
) -> Setting {
    Setting { environment, ..setting(name, ty, description) }
}

fn settings() -> Vec<Setting> {
    let strings = || TypeSpec::array(TypeSpec::String);
    let endpoints = Setting {
        // A list on the provider and an object in the configuration; both are published.
        provider: TypeSpec::array(reference("aws-native:index:ProviderEndpoint")),
        ..object("endpoints", "aws-native:config:Endpoints", "", "Custom service endpoints.")
    };

    vec![
        secret("accessKey", "The access key for API calls. It can also come from the shared credentials file."),
        setting(
            "allowDataLoss",
            strings(),
            "The logical names or URNs of resources that may be replaced or deleted with their data, for as long as \
             they are listed. See `protectData`.",
        ),
        setting(
            "allowDataLossOnce",
            TypeSpec::map(TypeSpec::String),
            "Consents to the loss of one resource each. The error that refuses a replacement or a delete prints the key \
             and the value. A consent never covers a resource that is created later.",
        ),
        setting(
            "allowedAccountIds",
            strings(),
            "The only account IDs that may be used. Conflicts with `forbiddenAccountIds`.",
        ),
        object(
            "assumeRole",
            "aws-native:config:AssumeRole",
            "aws-native:index:ProviderAssumeRole",
            "A role to assume for temporary credentials.",
        ),
        Setting {
            kind: Kind::Secret,
            ..object(
                "assumeRoleWithWebIdentity",
                "aws-native:config:AssumeRoleWithWebIdentity",
                "aws-native:index:ProviderAssumeRoleWithWebIdentity",
                "A role to assume with an OpenID Connect token.",
            )
        },
        Setting {
            config: TypeSpec::array(reference("aws-native:config:AssumeRole")),
            ..setting(
                "assumeRoles",
                TypeSpec::array(reference("aws-native:index:ProviderAssumeRole")),
                "Roles to assume in order, each with the credentials of the previous one. Conflicts with `assumeRole`.",
            )
        },
        object(
            "autoNaming",
            "aws-native:config:AutoNaming",
            "aws-native:index:ProviderAutoNaming",
            "Auto-naming settings.",
        ),
        object(
            "defaultTags",
            "aws-native:config:DefaultTags",
            "aws-native:index:ProviderDefaultTags",
            "Default tags for all taggable resources.",
        ),
        endpoints,
        setting(
            "exclusiveLists",
            strings(),
            "Resource types whose shared lists, such as a role's policies, the program owns whole: a refresh records \
             other entries as drift.",
        ),
        setting(
            "forbiddenAccountIds",
            strings(),
            "Account IDs that must not be used. Conflicts with `allowedAccountIds`.",
        ),
        setting(
            "ignoreRules",
            strings(),
            "Rules of cfn-lint that are not reported: a name such as `E3510`, or `E3510:RESOURCE` with the name or URN \
             of one resource.",
        ),
        object(
            "ignoreTags",
            "aws-native:config:IgnoreTags",
            "aws-native:index:ProviderIgnoreTags",
            "Tags to ignore on all resources.",
        ),
        setting(
            "insecure",
            TypeSpec::Boolean,
            "Whether to accept TLS certificates that cannot be verified. Default: false.",
        ),
        setting("maxRetries", TypeSpec::Integer, "The maximum number of attempts per API call. Default: 25."),
        setting(
            "maxRetryRateTokens",
            TypeSpec::Integer,
            "The size of the token bucket that limits retries. Default: no limit. In a stack's configuration, the string \
             `rust-provider-only` counts as unset, and makes Pulumi's own aws-native provider fail.",
        ),
        from_environment(
            "profile",
            TypeSpec::String,
            &["AWS_PROFILE"],
            "The profile of the shared credentials file to use.",
        ),
        setting(
            "protectData",
            TypeSpec::Boolean,
            "Which losses need a consent in `allowDataLossOnce` or `allowDataLoss`. If unset, `pulumi up` needs one to \
             replace or delete a store, such as a table or a bucket, and to replace a log group or an identity, such as \
             a user or an address; `pulumi destroy` needs none for the stack's own resources. If true, every replacement \
             and delete of those and of EC2 instances needs one, also in a destroy. If false, none does.",
        ),
        from_environment(
            "region",
            TypeSpec::Region,
            &["AWS_REGION", "AWS_DEFAULT_REGION"],
            "The AWS region, for example `us-east-1`.",
        ),
        setting(
            "roleArn",
            TypeSpec::String,
            "The ARN of a role that Cloud Control itself assumes to manage resources.",
        ),
        setting(
            "s3UsePathStyle",
            TypeSpec::Boolean,
            "Whether S3 buckets are addressed by path, not by host name. Default: false.",
        ),
        secret("secretKey", "The secret key for API calls. It can also come from the shared credentials file."),
        from_environment(
            "sharedCredentialsFile",
            TypeSpec::String,
            &["AWS_SHARED_CREDENTIALS_FILE"],
            "The shared credentials file. Default: `~/.aws/credentials`.",
        ),
        default_true(
            "skipCredentialsValidation",
            "Whether to skip checking the credentials with STS at the start. The provider still looks up the account once, \
             at its first call for a resource, and ignores a failure.",
        ),
        default_true("skipGetEc2Platforms", "Whether to skip requesting the supported EC2 platforms."),
        default_true(
            "skipMetadataApiCheck",
            "Whether to skip the instance metadata service as a source of credentials.",
        ),
        default_true("skipRegionValidation", "Whether to skip checking that the region exists."),
        setting("skipRequestingAccountId", TypeSpec::Boolean, "Whether to skip requesting the account ID."),
        setting(
            "strictValidation",
            TypeSpec::Boolean,
            "Whether schema violations and unknown settings are errors instead of warnings. Default: false.",
        ),
        secret("token", "The session token of temporary credentials."),
        setting(
            "unlistedItems",
            TypeSpec::map(TypeSpec::String),
            "Whether to `keep` or `remove` each policy or rule that the state lists and the program lacks, after a \
             refresh by the Go provider. The error that asks for an answer prints its key.",
        ),
        setting(
            "verifyDeletes",
            TypeSpec::Boolean,
            "Whether to read each deleted resource and warn if it still exists. Default: false.",
        ),
    ]
}

pub(super) fn variables() -> Config {
    let variables = settings().into_iter().map(|setting| {
        let mut spec = described(setting.config, setting.description);
        apply(setting.kind, &mut spec);
        (setting.name.to_owned(), spec)
    });
    Config { defaults: vec!["region".to_owned()], variables: variables.collect() }
}

pub(super) fn provider() -> ResourceSpec {
    let mut provider = ResourceSpec {
        description: Some(Text::from("The provider for AWS resources that are managed through Cloud Control.")),
        required_inputs: vec!["region".to_owned()],
        ..ResourceSpec::default()
    };
    for setting in settings() {
        let output = described(setting.provider, setting.description);
        let mut input = output.clone();
        // `pulumi do` has no flag for an input whose type is missing. The output and the variable keep the reference,
        // because TypeScript programs assign them to a `Region`.
        if input.ty == TypeSpec::Region {
            input.ty = TypeSpec::String;
        }
        if !setting.environment.is_empty() {
            input.extras_mut().environment = setting.environment;
        }
        apply(setting.kind, &mut input);
        provider.inputs.insert(setting.name.to_owned(), input);
        if setting.kind != Kind::Secret {
            provider.properties.insert(setting.name.to_owned(), output);
        }
    }
    provider
}

fn apply(kind: Kind, spec: &mut PropertySpec) {
    match kind {
        Kind::Plain => {}
        Kind::Secret => spec.secret = true,
        Kind::DefaultTrue => spec.extras_mut().default = Some(DefaultValue::Boolean(true)),
    }
}
