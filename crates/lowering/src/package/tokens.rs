//! Derives the tokens of resources, getters and nested types.

use crate::package::rules::Rule;
use cfn::TypeName;
use cfn::naming::lower_acronyms;

/// The package, and the first part of every token.
pub const PACKAGE: &str = "aws-native";

/// Services whose module name Pulumi reserves. Columns: service, module, reason.
pub(super) const MODULES: &[(&str, &str, &str)] =
    &[("Config", "Configuration", "the module `config` is reserved for provider configuration")];

/// Amazon's own namespaces, whose modules are named after the service alone.
const FIRST_PARTY: [&str; 3] = ["AMZN", "AWS", "Alexa"];

/// Resources that keep a name ending in `Output`.
const KEEPS_OUTPUT_SUFFIX: &[(&str, &str)] =
    &[("AWS::MediaConnect::FlowOutput", "published under this name before the suffix rule existed")];

/// The names of one resource type.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Names {
    /// The module as a C# namespace: `DocDb`.
    pub(crate) display_module: String,
    /// The module in tokens: `docdb`.
    pub(crate) module: String,
    /// The resource: `DbCluster`.
    pub(crate) resource: String,
    /// The resource's token: `aws-native:docdb:DbCluster`.
    pub token: String,
    /// The token of its getter: `aws-native:docdb:getDbCluster`.
    pub(crate) getter: String,
}

impl Names {
    /// The default names of a CloudFormation type. The name lock can override them.
    pub fn new(type_name: &TypeName) -> Names {
        let (display_module, _) = module_name(type_name);
        let module = display_module.to_lowercase();
        let (resource, _) = resource_name(type_name);
        Names {
            token: format!("{PACKAGE}:{module}:{resource}"),
            getter: format!("{PACKAGE}:{module}:get{resource}"),
            display_module,
            module,
            resource,
        }
    }

    /// Returns the rules that determine the type's default token.
    pub(crate) fn rules(type_name: &TypeName) -> Vec<Rule> {
        let (_, module) = module_name(type_name);
        let (_, resource) = resource_name(type_name);
        [Rule::Token].into_iter().chain(module).chain(resource).collect()
    }

    pub(crate) fn with_resource(&self, resource: &str) -> Names {
        let module = &self.module;
        Names {
            token: format!("{PACKAGE}:{module}:{resource}"),
            getter: format!("{PACKAGE}:{module}:get{resource}"),
            display_module: self.display_module.clone(),
            module: module.clone(),
            resource: resource.to_owned(),
        }
    }

    /// The token of a nested type of this resource.
    pub(crate) fn type_token(&self, name: &str) -> String {
        format!("{PACKAGE}:{}:{name}", self.module)
    }
}

/// Whether `name` is an ASCII letter followed by letters, digits and `_`. Keywords are not rejected.
pub(crate) fn is_identifier(name: &str) -> bool {
    name.starts_with(|first: char| first.is_ascii_alphabetic())
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

/// Whether Amazon publishes the type.
pub(crate) fn is_first_party(type_name: &TypeName) -> bool {
    FIRST_PARTY.contains(&type_name.organization())
}

/// Returns the module of a token: `s3` for `aws-native:s3:Bucket`.
pub(crate) fn module_of(token: &str) -> &str {
    token.split(':').nth(1).unwrap_or_default()
}

/// Returns the module name in Pascal case and the special rule applied, if any.
fn module_name(type_name: &TypeName) -> (String, Option<Rule>) {
    let (vendor, service) = (type_name.organization(), type_name.service());
    if !is_first_party(type_name) {
        // A module cannot start with a digit.
        let prefix = if is_identifier(vendor) { "" } else { "Vendor" };
        return (format!("{prefix}{}{}", lower_acronyms(vendor), lower_acronyms(service)), None);
    }
    match MODULES.iter().find(|(name, ..)| *name == service) {
        Some((_, module, _)) => ((*module).to_owned(), Some(Rule::ModuleName)),
        None => (lower_acronyms(service).into_owned(), None),
    }
}

/// Returns the resource name and the special rule applied, if any. Names ending in `Output` would collide with the
/// output wrappers of some SDKs.
fn resource_name(type_name: &TypeName) -> (String, Option<Rule>) {
    let name = type_name.resource();
    if KEEPS_OUTPUT_SUFFIX.iter().any(|(kept, _)| *kept == type_name.as_str()) {
        return (name.to_owned(), Some(Rule::KeptOutputSuffix));
    }
    if name.ends_with("Output") {
        return (lower_acronyms(&format!("{name}Resource")).into_owned(), Some(Rule::OutputSuffix));
    }
    (lower_acronyms(name).into_owned(), None)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tokens_follow_the_type_name() {
        for (type_name, token, getter) in [
            ("AWS::EC2::VPCEndpoint", "aws-native:ec2:VpcEndpoint", "aws-native:ec2:getVpcEndpoint"),
            ("AWS::WAFv2::WebACL", "aws-native:wafv2:WebAcl", "aws-native:wafv2:getWebAcl"),
            (
                "AWS::Config::ConfigRule",
                "aws-native:configuration:ConfigRule",
                "aws-native:configuration:getConfigRule",
            ),
            (
                "AWS::MediaConnect::RouterOutput",
                "aws-native:mediaconnect:RouterOutputResource",
                "aws-native:mediaconnect:getRouterOutputResource",
            ),
            (
                "AWS::MediaConnect::FlowOutput",
                "aws-native:mediaconnect:FlowOutput",
                "aws-native:mediaconnect:getFlowOutput",
            ),
            (
                "AWS::DataSync::LocationFSxLustre",
                "aws-native:datasync:LocationFSxLustre",
                "aws-native:datasync:getLocationFSxLustre",
            ),
            ("AWS::EC2::VPNConnection", "aws-native:ec2:VpnConnection", "aws-native:ec2:getVpnConnection"),
            ("AMZN::SDC::Deployment", "aws-native:sdc:Deployment", "aws-native:sdc:getDeployment"),
            ("Datadog::IAM::User", "aws-native:datadogiam:User", "aws-native:datadogiam:getUser"),
            ("3M::Config::Tape", "aws-native:vendor3mconfig:Tape", "aws-native:vendor3mconfig:getTape"),
            ("AWS::Route53::DNSSEC", "aws-native:route53:Dnssec", "aws-native:route53:getDnssec"),
        ] {
            let names = TypeName::parse(type_name).map(|name| Names::new(&name));
            let tokens = names.map(|names| (names.token, names.getter));
            assert_eq!(tokens, Some((token.to_owned(), getter.to_owned())), "{type_name}");
        }
    }

    #[test]
    fn validates_identifiers() {
        for name in ["Name", "name", "S3Bucket", "N", "Shift_"] {
            assert!(is_identifier(name), "{name:?}");
        }

        for name in [
            "",
            " ",
            "a b",
            "a\nb",
            "a\rb",
            "a\u{0}",
            "\u{202e}a",
            "a\u{200b}",
            "\"",
            "a'",
            "*/",
            "a`",
            "0",
            "5g",
            "-a",
            "x-amz-meta",
            "__proto__",
            "$id",
            "Größe",
            "Ä",
            "a.b",
            "A::B",
            "a/b",
            "a~b",
            "a\\b",
            "a{b}",
            "…",
        ] {
            assert!(!is_identifier(name), "{name:?}");
        }
    }

    #[test]
    fn display_module_preserves_case() {
        for (service, display) in [
            ("DocDB", "DocDb"),
            ("WAFv2", "WaFv2"),
            ("FSx", "FSx"),
            ("IoTWireless", "IoTWireless"),
            ("ACMPCA", "Acmpca"),
            ("SMSVOICE", "Smsvoice"),
            ("BCMDataExports", "BcmDataExports"),
            ("PCAConnectorAD", "PcaConnectorAd"),
            ("XRay", "XRay"),
            ("Config", "Configuration"),
        ] {
            let names = TypeName::parse(&format!("AWS::{service}::Thing")).map(|name| Names::new(&name));
            let modules = names.map(|names| (names.display_module, names.module));
            assert_eq!(modules, Some((display.to_owned(), display.to_lowercase())), "{service}");
        }
    }
}
