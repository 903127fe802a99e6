//! Looks up service-specific behavior in the embedded `data/` files.
//!
//! `data/services/` describes generated values and other behavior, and `data/forms/` adds defaults and normalization.
//! Each has one file per namespace, parsed on first use.

pub(crate) mod file;
pub(crate) mod forms;
pub(crate) mod handler_rules;
mod json_schema;
pub(crate) mod ordered_lists;
pub(crate) mod references;
pub(crate) mod regions;
pub(crate) mod removals;
pub(crate) mod shared_lists;
pub(crate) mod template;
pub(crate) mod unique_keys;

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use self::file::{CommonFacts, DefaultRule, Names, Protection, ServiceFacts, TypeFacts, ValueRule};
use self::forms::ServiceForms;
use self::handler_rules::RulesByType;
use self::references::ReferenceRules;
use self::regions::Regions;
use self::removals::{Removal, RemovalsByType};
use self::shared_lists::SharedLists;
use self::template::Template;
use crate::codec::yaml;
use crate::config::service_data::unique_keys::UniqueKeys;
use crate::error::EmulatorError;
use crate::schema::InstancePath;

include!(concat!(env!("OUT_DIR"), "/services.rs"));

/// The content of the data files.
#[derive(Debug)]
pub(crate) struct ServiceData {
    services: BTreeMap<&'static str, Service>,
    common: CommonFacts,
    pub(crate) regions: Regions,
    pub(crate) unique_keys: UniqueKeys,
    pub(crate) handler_rules: RulesByType,
    pub(crate) shared_lists: SharedLists,
    pub(crate) references: ReferenceRules,
    empty_facts: Arc<TypeFacts>,
    documented: OnceLock<BTreeMap<&'static str, Arc<[DefaultRule]>>>,
    removals: OnceLock<RemovalsByType>,
}

/// The lazily parsed files of one service.
#[derive(Debug, Default)]
struct Service {
    text: Option<&'static str>,
    forms: Option<&'static str>,
    facts: OnceLock<Arc<ServiceFacts>>,
}

impl ServiceData {
    pub(crate) fn load() -> Result<ServiceData, EmulatorError> {
        let common = yaml::read("common.yaml", include_str!("../../../data/common.yaml"))
            .map_err(|error| EmulatorError::Data { file: "common.yaml", reason: error.to_string() })?;
        let regions = yaml::read("regions.yaml", include_str!("../../../data/regions.yaml"))
            .map_err(|error| EmulatorError::Data { file: "regions.yaml", reason: error.to_string() })?;
        let unique_keys = yaml::read("unique.yaml", include_str!("../../../data/unique.yaml"))
            .map_err(|error| EmulatorError::Data { file: "unique.yaml", reason: error.to_string() })?;
        let handler_rules = yaml::read("handlers.yaml", include_str!("../../../data/handlers.yaml"))
            .map_err(|error| EmulatorError::Data { file: "handlers.yaml", reason: error.to_string() })?;
        let shared_lists = yaml::read("shared-lists.yaml", include_str!("../../../data/shared-lists.yaml"))
            .map_err(|error| EmulatorError::Data { file: "shared-lists.yaml", reason: error.to_string() })?;
        let references = yaml::read("references.yaml", include_str!("../../../data/references.yaml"))
            .map_err(|error| EmulatorError::Data { file: "references.yaml", reason: error.to_string() })?;

        let mut services: BTreeMap<&'static str, Service> = BTreeMap::new();
        for (namespace, text) in SERVICES {
            services.entry(namespace).or_default().text = Some(text);
        }
        for (namespace, text) in forms::files() {
            services.entry(namespace).or_default().forms = Some(text);
        }

        Ok(ServiceData {
            services,
            common,
            regions,
            unique_keys,
            handler_rules,
            shared_lists,
            references,
            empty_facts: Arc::default(),
            documented: OnceLock::new(),
            removals: OnceLock::new(),
        })
    }

    fn known(&self, namespace: &str) -> Option<&Arc<ServiceFacts>> {
        let service = self.services.get(namespace)?;
        Some(service.facts.get_or_init(|| {
            let mut facts: ServiceFacts = read(namespace, service.text);
            let forms: ServiceForms = read(namespace, service.forms);
            for (kind, forms) in forms.types {
                let type_data = Arc::make_mut(facts.types.entry(kind).or_default());
                type_data.defaults.extend(forms.defaults);
                type_data.normalize.extend(forms.normalize);
            }
            Arc::new(facts)
        }))
    }

    /// Returns a type's defaults from `data/documented-defaults.tsv`. Its other defaults are in `for_type`.
    pub(crate) fn documented_defaults(&self, type_name: &str) -> Arc<[DefaultRule]> {
        let documented = self.documented.get_or_init(forms::documented_defaults);
        documented.get(type_name).cloned().unwrap_or_default()
    }

    /// Returns a type's rows of `data/removals.tsv`, which is parsed on first use.
    pub(crate) fn removals(&self, type_name: &str) -> &[Removal] {
        self.removals.get_or_init(removals::load).get(type_name).map_or(&[], Vec::as_slice)
    }

    /// Returns the data for a type, which may be empty.
    pub(crate) fn for_type(&self, type_name: &str) -> Arc<TypeFacts> {
        Arc::clone(self.known_type(type_name).unwrap_or(&self.empty_facts))
    }

    fn known_type(&self, type_name: &str) -> Option<&Arc<TypeFacts>> {
        let (namespace, kind) = parts(type_name)?;
        self.known(namespace)?.types.get(kind)
    }

    /// Returns the service segment of a namespace's ARNs.
    pub(crate) fn arn_service(&self, namespace: &str) -> String {
        let known = self.known(namespace).and_then(|facts| facts.arn.clone());
        known.unwrap_or_else(|| namespace.to_ascii_lowercase())
    }

    /// Whether a namespace's ARNs omit the region.
    pub(crate) fn has_global_arns(&self, namespace: &str) -> bool {
        self.known(namespace).is_some_and(|facts| facts.global)
    }

    /// Whether resources of a type exist once per account instead of once per region.
    pub(crate) fn is_global(&self, type_name: &str) -> bool {
        parts(type_name).is_some_and(|(namespace, _)| self.has_global_arns(namespace))
            || self.known_type(type_name).is_some_and(|facts| facts.global)
    }

    pub(crate) fn is_globally_unique(&self, type_name: &str) -> bool {
        self.known_type(type_name).is_some_and(|facts| facts.everywhere)
    }

    /// Returns the common and the type-specific deletion protections.
    pub(crate) fn protections(&self, type_name: &str) -> impl Iterator<Item = &Protection> {
        let own = self.known_type(type_name).into_iter().flat_map(|facts| &facts.protection);
        self.common.protection.iter().chain(own)
    }

    pub(crate) fn has_lower_case_names(&self, namespace: &str) -> bool {
        self.known(namespace).is_some_and(|facts| facts.names == Names::Lower)
    }

    /// Returns the prefix of a generated ID. `kind` is the last part of the type name.
    pub(crate) fn id_prefix(&self, namespace: &str, kind: &str, property: &str) -> Option<&str> {
        let ids = &self.known(namespace)?.ids;
        let by_type = || ids.types.get(kind);
        let prefix = match property {
            "Id" => by_type(),
            // Prefer the type's prefix for its own ID: other types use the same property name for references.
            _ if property.strip_suffix("Id").is_some_and(|stem| stem.eq_ignore_ascii_case(kind)) => {
                by_type().or_else(|| ids.properties.get(property))
            }
            _ => ids.properties.get(property),
        };
        prefix.map(String::as_str)
    }

    /// Finds a value's template by type and path, or else by service and property name.
    pub(crate) fn value_rule(&self, type_name: &str, path: &InstancePath) -> Option<&ValueRule> {
        let type_rule = self.known_type(type_name).and_then(|facts| facts.values.get(path.pointer()));
        type_rule.or_else(|| self.known(parts(type_name)?.0)?.values.get(path.short_name()))
    }

    /// Finds the fallback template for a property name in `common.yaml`.
    pub(crate) fn common_rule(&self, name: &str) -> Option<&ValueRule> {
        self.common.values.get(name)
    }

    /// Returns a type's ARN format.
    pub(crate) fn arn(&self, type_name: &str) -> Option<&Template> {
        let (namespace, kind) = parts(type_name)?;
        self.known(namespace)?.arns.get(kind)
    }

    /// Returns a type's ARN format, or else the templates of the property that has its own ARN.
    pub(crate) fn arn_formats(&self, type_name: &str) -> Vec<&str> {
        let own_rule = || {
            let values = &self.known_type(type_name)?.values;
            values.get("/properties/Arn").or(values.get(&format!("/properties/{}Arn", parts(type_name)?.1)))
        };
        match (self.arn(type_name), own_rule()) {
            (Some(template), _) | (None, Some(ValueRule::One(template))) => vec![template.text()],
            (None, Some(ValueRule::Cases(cases))) => cases.iter().map(|case| case.value.text()).collect(),
            (None, None) => Vec::new(),
        }
    }

    /// Looks up a region in a table of `regions.yaml`.
    pub(crate) fn regional_value(&self, table: &str, region: &str) -> Option<&str> {
        self.regions.tables.get(table)?.entries.get(region).map(String::as_str)
    }
}

fn read<T: serde::de::DeserializeOwned + Default>(namespace: &str, text: Option<&str>) -> T {
    let Some(text) = text else { return T::default() };
    yaml::read(&format!("{namespace}.yaml"), text).unwrap_or_else(|error| {
        // A test ensures that every embedded file parses.
        tracing::error!(%error, "a data file cannot be read; please report this");
        T::default()
    })
}

/// The second and third part of a type name.
fn parts(type_name: &str) -> Option<(&str, &str)> {
    let mut parts = type_name.split("::").skip(1);
    Some((parts.next()?, parts.next()?))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;
    use crate::schema::Library;
    use crate::schema::library::SchemaSource;
    use crate::schema::stale::assert_few_stale;

    #[test]
    fn data_files_parse_and_match_their_namespace() {
        for (namespace, text) in SERVICES {
            let read: Result<ServiceFacts, _> = yaml::read(&format!("data/services/{namespace}.yaml"), text);
            let facts = read.unwrap_or_else(|error| panic!("{error}"));
            assert_eq!(facts.namespace, *namespace);
            for (kind, facts) in &facts.types {
                assert!(facts.reason.is_some(), "{namespace} {kind}: missing reason");
            }
            let needs_reason = facts.arn.is_some() || facts.global || facts.names != Names::Mixed;
            assert!(!needs_reason || facts.reason.is_some(), "{namespace}: missing reason");
        }
    }

    /// The minimum number of types with their own templates, defaults or normalization rules.
    const MIN_TYPES: usize = 120;

    #[test]
    fn service_data_matches_the_schemas() {
        let library = Library::load(&SchemaSource::Embedded).expect("run `make generate` first");
        let (mut described, mut invalid) = (0, Vec::new());
        for (namespace, text) in SERVICES {
            let facts: ServiceFacts = yaml::read(namespace, text).unwrap();
            for (kind, facts) in &facts.types {
                let Some(resource) = library.get(&format!("AWS::{namespace}::{kind}")) else {
                    invalid.push(format!("{namespace} {kind}: unknown resource type"));
                    continue;
                };
                described +=
                    usize::from(!facts.values.is_empty() || !facts.defaults.is_empty() || !facts.normalize.is_empty());
                for pointer in facts.values.keys() {
                    let path = InstancePath::parse(pointer).unwrap();
                    // A map accepts any key.
                    let is_present = resource.node(&path).is_some()
                        || pointer
                            .rsplit_once('/')
                            .and_then(|(parent, _)| resource.node(&InstancePath::parse(parent)?))
                            .is_some_and(|parent| resource.keyword(parent, "patternProperties").is_some());
                    if !is_present {
                        invalid.push(format!("{namespace} {kind}: {pointer} does not resolve to a property"));
                    }
                }
            }
        }
        assert_few_stale(&invalid, described);
        assert!(described >= MIN_TYPES, "{described} types have facts of their own");
    }

    #[test]
    fn service_data_is_looked_up_by_namespace_and_type() {
        let service_data = ServiceData::load().unwrap();
        assert_eq!(service_data.arn_service("CertificateManager"), "acm");
        assert_eq!(service_data.arn_service("Lambda"), "lambda");
        assert_eq!(service_data.id_prefix("EC2", "VPC", "VpcId"), Some("vpc"));
        assert_eq!(service_data.id_prefix("EC2", "EIPAssociation", "Id"), Some("eipassoc"));
        assert_eq!(service_data.id_prefix("EC2", "Subnet", "NetworkAclAssociationId"), Some("aclassoc"));
        assert_eq!(
            service_data.id_prefix("EC2", "TransitGatewayConnectPeer", "TransitGatewayConnectPeerId"),
            Some("tgw-connect-peer")
        );
        assert_eq!(service_data.id_prefix("RDS", "VPC", "VpcId"), None);
        let arn = InstancePath::parse("/properties/Arn").unwrap();
        assert!(service_data.value_rule("AWS::S3::Bucket", &arn).is_some());
        assert!(service_data.arn("AWS::SNS::Topic").is_some_and(|arn| arn.text().contains(":sns:")));
        assert!(
            service_data.is_globally_unique("AWS::S3::Bucket") && !service_data.is_globally_unique("AWS::SQS::Queue")
        );
        assert!(service_data.is_global("AWS::IAM::Role") && !service_data.is_global("AWS::SQS::Queue"));
        assert_eq!(service_data.protections("A::B::C").count(), 14);
        assert!(service_data.for_type("AWS::None::Such").values.is_empty());
    }

    #[test]
    fn data_file_errors_include_their_position() {
        let check = |text: &str, expected: &str| {
            let error = yaml::read::<ServiceFacts>("X.yaml", text).unwrap_err().to_string();
            assert!(error.starts_with(expected), "{error}");
        };
        check("namespace: X\nlinks: y\n", "X.yaml:2:1: unknown field `links`");
        check("namespace: X\ntypes:\n  T:\n    values:\n      /properties/A: '{'\n", "X.yaml:5:");
        check("namespace: X\ntypes:\n  T:\n    latency: { create: swift }\n", "X.yaml:4:");
    }
}
