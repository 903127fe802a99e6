//! Generated names fit the limits of the services' APIs, in `service-names.tsv`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cfn::java_pattern::{self, Pattern};
use lifecycle::inputs::{Schema, looks_generated_by};
use lifecycle::{AutoNamingSettings, CheckRequest, CheckResult, Settings};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::known_types::resource;
use crate::known_types::values::{props, urn};
use crate::support::calls::{check_against, embedded_schema};
use crate::support::values::deployed;

const TABLE: &str = include_str!("../../../../../cf-schemas/semantics/service-names.tsv");
const WRITTEN_RULES: [&str; 2] = [
    include_str!("../../../../../cf-schemas/semantics/names.yaml"),
    include_str!("../../../../../cf-schemas/semantics/name-limits.yaml"),
];

struct Limits {
    property: &'static str,
    lengths: std::ops::RangeInclusive<usize>,
    pattern: Option<Pattern>,
}

impl Limits {
    fn accept(&self, name: &str) -> bool {
        self.lengths.contains(&name.chars().count())
            && self.pattern.as_ref().is_none_or(|pattern| pattern.is_found(name) == Some(true))
    }
}

fn table() -> BTreeMap<&'static str, Limits> {
    let rows = TABLE.lines().filter(|line| !line.starts_with('#')).map(|line| {
        let [cfn_type, property, min, max, pattern, _source] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("expected six columns: {line}")
        };
        let pattern = (!pattern.is_empty()).then(|| java_pattern::compile(&format!("^(?:{pattern})$")).expect(line));
        (cfn_type, Limits { property, lengths: min.parse().unwrap_or(0)..=max.parse().unwrap_or(usize::MAX), pattern })
    });
    rows.collect()
}

struct Subject {
    resource: Resource,
    schema: Arc<Schema>,
    settings: Settings,
}

impl Subject {
    fn new(resource: Resource) -> Self {
        let schema = Arc::new(Schema::parse(&embedded_schema(resource.cfn_type()).unwrap()).unwrap());
        Self { resource, schema, settings: Settings::default() }
    }

    fn check(&self, logical: &str, olds: Json, news: Json) -> CheckResult {
        let (olds, news) = (props(olds), props(news));
        let request =
            CheckRequest { urn: urn(logical), olds: deployed(olds), news, random_seed: vec![0; 32], naming: None };
        check_against(self.resource, request, &self.settings, Some(Arc::clone(&self.schema)), None)
    }

    fn property(&self) -> &'static str {
        self.resource.auto_name().unwrap().property
    }

    fn name(&self, logical: &str, olds: Json) -> Option<String> {
        let inputs = self.check(logical, olds, json!({})).inputs;
        Some(inputs.get(self.property())?.as_str().unwrap().to_owned())
    }
}

#[test]
fn names_match_the_whole_pattern_and_the_maximum_of_the_api() {
    for (token, logical, expected) in [
        // The schema's pattern lacks anchors.
        ("sagemaker:Pipeline", "my_service", "my-service-dd5306f"),
        ("memorydb:User", "my_service", "my-service-dd5306f"),
        ("eks:Cluster", "site.example.com", "site-example-com-dd5306f"),
        ("logs:DeliverySource", "site.example.com", "site-example-com-dd5306f"),
        // The schema has no pattern.
        ("iam:ManagedPolicy", "read only", "read-only-dd5306f"),
        ("bedrockagentcore:BrowserCustom", "my-service", "my_service_dd5306f"),
        // The schema's maximum is too high.
        ("rds:DbProxy", &"a".repeat(56), &format!("{}-dd5306", "a".repeat(56))),
        ("opensearchservice:Application", &"a".repeat(28), &format!("{}-d", "a".repeat(28))),
        // The service accepts more than its model or the schema states.
        ("lightsail:Instance", "site.example.com", "site.example.com-dd5306f"),
        ("lightsail:Distribution", "site.example.com", "site.example.com-dd5306f"),
        ("route53recoveryreadiness:Cell", "my-service", "my-service-dd5306f"),
        ("servicecatalogappregistry:Application", "my-service", "my-service-dd5306f"),
        ("wisdom:QuickResponse", &"a".repeat(50), &format!("{}-dd5306f", "a".repeat(50))),
        ("connect:Workspace", "app", "app-dd5306f"),
    ] {
        let subject = Subject::new(resource(token));
        assert_eq!(subject.name(logical, json!({})).as_deref(), Some(expected), "{token}");
        assert!(looks_generated_by(subject.resource.auto_name().unwrap(), logical, expected), "{token}");
    }
}

#[test]
fn a_name_that_cannot_be_generated_is_required() {
    for (token, valid) in [
        ("cognito:Terms", "terms-of-use"),
        ("amplify:Domain", "example.com"),
        ("servicediscovery:PublicDnsNamespace", "example.com"),
    ] {
        let subject = Subject::new(resource(token));
        let property = subject.property();
        let reasons = |logical: &str, olds, news| {
            let CheckResult { failures, warnings, .. } = subject.check(logical, olds, news);
            let failures = failures.into_iter().map(|failure| failure.reason);
            Vec::from_iter(failures.chain(warnings).filter(|reason| reason.contains(property)))
        };
        for logical in ["app", &"a".repeat(300)] {
            let reasons = reasons(logical, json!({}), json!({}));
            let start = format!("missing required property {property}: no generated name matches ^");
            assert!(matches!(&reasons[..], [reason] if reason.starts_with(&start)), "{token}: {reasons:?}");
        }
        assert_eq!(reasons("app", json!({}), json!({ property: valid })), [""; 0], "{token}");
        assert_eq!(reasons("app", json!({ property: valid }), json!({})), [""; 0], "{token}");
    }
}

#[test]
fn an_optional_name_that_cannot_be_generated_is_left_to_the_service() {
    let schema = json!({ "properties": { "QueueName": { "type": "string", "pattern": "^(yes|no)$" } } });
    let subject =
        Subject { schema: Schema::parse(&schema.to_string()).unwrap().into(), ..Subject::new(resource("sqs:Queue")) };
    let checked = subject.check("app", json!({}), json!({}));
    assert!(checked.inputs.is_empty() && checked.failures.is_empty(), "{checked:?}");
}

#[test]
fn an_existing_name_outside_the_limits_is_preserved_and_recognized() {
    let (logical, old) = ("A.b-".repeat(80), "A.b-".repeat(80) + "-0a1b2c3");
    for (cfn_type, limits) in table() {
        let subject = Subject::new(generated::resource_by_cfn(cfn_type).expect(cfn_type));
        assert_eq!(subject.property(), limits.property, "{cfn_type}");
        assert_eq!(subject.name(&logical, json!({ limits.property: old })).as_ref(), Some(&old), "{cfn_type}");
        assert!(looks_generated_by(subject.resource.auto_name().unwrap(), &logical, &old), "{cfn_type}");
    }
}

#[test]
fn every_type_gets_a_name_that_its_schema_and_its_api_accept() {
    let long = "orders-service-production-eu-west-1-".repeat(9);
    let kinds =
        ["app", "my-service", "my_service", "site.example.com", "MyService", "1st", "my service", "_a--b", "a", &long];
    let (table, mut unnamed, mut rejected, mut changed) = (table(), BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for resource in generated::resources().filter(|resource| resource.auto_name().is_some()) {
        let (cfn_type, mut subject) = (resource.cfn_type(), Subject::new(resource));
        subject.settings.auto_naming = Some(AutoNamingSettings { auto_trim: true, random_suffix_min_length: 7 });

        let spec = resource.auto_name().unwrap();
        let pattern = subject.schema.name_pattern(resource.properties().get(spec.property).unwrap().cfn_name());
        let accepts = |name: &str| {
            (spec.max_length == 0 || name.len() <= spec.max_length as usize)
                && name.len() >= spec.min_length as usize
                && pattern.is_none_or(|pattern| pattern.matches(name))
                && table.get(cfn_type).is_none_or(|limits| limits.accept(name))
        };

        let is_derived = table.contains_key(cfn_type) && !WRITTEN_RULES.iter().any(|rules| rules.contains(cfn_type));
        for logical in kinds {
            let of_go = format!("{logical}-dd5306f");
            match subject.name(logical, json!({})) {
                None => unnamed.insert(cfn_type),
                Some(name) if !accepts(&name) => rejected.insert(cfn_type),
                Some(name) => is_derived && accepts(&of_go) && name != of_go && changed.insert(cfn_type),
            };
        }
    }

    let domains_and_terms =
        ["AWS::Amplify::Domain", "AWS::Cognito::Terms", "AWS::ServiceDiscovery::PublicDnsNamespace"];
    assert_eq!(Vec::from_iter(unnamed), domains_and_terms);
    // Zonal names need another input.
    assert_eq!(Vec::from_iter(rejected), ["AWS::S3Express::AccessPoint", "AWS::S3Express::DirectoryBucket"]);
    // The schema's pattern has only lowercase letters.
    assert_eq!(Vec::from_iter(changed), ["AWS::MemoryDB::User"], "names that differ from the Go provider's");
}
