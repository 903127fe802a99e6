//! Reviews auto-naming for name patterns without anchors.
//!
//! Such a pattern formally accepts any string that contains a match. Most services match the whole name, but some
//! patterns are just imprecise. Each pattern that does not fully match the default name format must be listed here.

use std::collections::BTreeMap;

use cfn::bundle::Bundle;
use cfn::{Node, ResourceSchema, java_pattern};
use generated::{RESOURCE_SCHEMAS_ZST, resources};
use metadata::model::{NameForm, Separator};

/// A name in the Go provider's format, long enough for every type.
const DEFAULT_NAME: &str = "MyName-0a1b2c3";

/// Reviewed types, grouped by name format.
const REVIEWED: &[(NameForm, &[&str])] = &[
    (
        NameForm { lower_case: false, separator: Separator::Underscore },
        &[
            "AWS::Backup::Framework",
            "AWS::Backup::ReportPlan",
            "AWS::Forecast::Dataset",
            "AWS::Forecast::DatasetGroup",
            "AWS::IoTAnalytics::Channel",
            "AWS::IoTAnalytics::Dataset",
            "AWS::IoTAnalytics::Datastore",
            "AWS::IoTAnalytics::Pipeline",
        ],
    ),
    (
        NameForm { lower_case: true, separator: Separator::Dash },
        &[
            "AWS::MemoryDB::ACL",
            "AWS::MemoryDB::Cluster",
            "AWS::MemoryDB::SubnetGroup",
            "AWS::MemoryDB::User",
            "AWS::OSIS::Pipeline",
            "AWS::ObservabilityAdmin::TelemetryPipelines",
            "AWS::OpenSearchService::Application",
            "AWS::S3Outposts::Bucket",
        ],
    ),
    (
        NameForm { lower_case: true, separator: Separator::Underscore },
        &["AWS::Omics::AnnotationStore", "AWS::Omics::VariantStore"],
    ),
    (NameForm { lower_case: false, separator: Separator::Nothing }, &["AWS::SageMaker::PartnerApp"]),
    // These use the default format. Single-character patterns are uninformative, the user must supply a
    // location's `custom-` prefix, and service-names.tsv records that the other services accept dashes.
    (
        NameForm { lower_case: false, separator: Separator::Dash },
        &[
            "AWS::EC2::PrefixList",
            "AWS::EC2::SecurityGroup",
            "AWS::GameLift::Location",
            "AWS::RDS::DBProxy",
            "AWS::RDS::DBProxyEndpoint",
            "AWS::Route53RecoveryReadiness::Cell",
            "AWS::Route53RecoveryReadiness::ReadinessCheck",
            "AWS::Route53RecoveryReadiness::RecoveryGroup",
            "AWS::SecurityHub::ActionTarget",
            "AWS::SecurityHub::AutomationRule",
            "AWS::SecurityHub::ConfigurationPolicy",
            "AWS::SecurityHub::Connector",
            "AWS::SecurityHub::Insight",
            "AWS::ServiceCatalogAppRegistry::Application",
            "AWS::ServiceCatalogAppRegistry::AttributeGroup",
        ],
    ),
];

#[test]
fn every_unanchored_pattern_is_reviewed() {
    let bundle = Bundle::open(RESOURCE_SCHEMAS_ZST).unwrap();
    let mut found: BTreeMap<String, (NameForm, String)> = BTreeMap::new();
    for resource in resources() {
        let Some(rule) = resource.auto_name() else { continue };
        let text = bundle.read(resource.cfn_type()).unwrap().unwrap();
        let schema = ResourceSchema::from_slice(text.as_bytes()).unwrap();
        let property = resource.properties().get(rule.property).unwrap();
        let Some(pattern) = pattern(&schema, property.cfn_name()) else { continue };
        let is_anchored = pattern.starts_with('^') && pattern.ends_with('$');
        let whole = java_pattern::compile(&format!("^(?:{pattern})$"));
        let accepts_default = whole.is_some_and(|whole| whole.is_found(DEFAULT_NAME) == Some(true));
        if !is_anchored && !accepts_default {
            found.insert(resource.cfn_type().to_owned(), (rule.form, pattern));
        }
    }
    let mut reviewed: BTreeMap<&str, NameForm> = BTreeMap::new();
    for (form, names) in REVIEWED {
        reviewed.extend(names.iter().map(|name| (*name, *form)));
    }
    for (name, (form, pattern)) in &found {
        assert_eq!(
            reviewed.remove(name.as_str()),
            Some(*form),
            "{name} has names of the form {form:?}, and the pattern {pattern:?}; look up whether the service takes {DEFAULT_NAME}, \
             record any correction in scripts/service_names/derive.py, and list the type here"
        );
    }
    assert!(reviewed.is_empty(), "stale entries: {reviewed:?}");
}

/// The pattern of a property, or of the definition that it refers to.
fn pattern(schema: &ResourceSchema, property: &str) -> Option<String> {
    let node = schema.properties.get(property)?;
    let of = |node: &Node| node.constraints.as_deref()?.pattern.clone();
    of(node).or_else(|| of(schema.resolve(node)?)).map(|pattern| pattern.to_string())
}
