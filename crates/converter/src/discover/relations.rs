//! Decides which types a property refers to.
//!
//! The evidence is in the schemas: a `format` or `relationshipRef`, or a name that says so, as `LogGroupName` does. A value
//! never decides, because a queue and a table may both be named `orders`.

use std::cell::RefCell;
use std::collections::HashMap;
use std::rc::Rc;

use metadata::view::Resource;
use serde_json::Value as Json;

use super::found::{self, is_own, noun, service, stem};

const TABLE: &str = include_str!("../../data/relations.tsv");

type Types = Rc<[Resource]>;

#[derive(Default)]
pub(super) struct Relations {
    /// By the type and the lower-case name of a property at any depth.
    declared: RefCell<HashMap<&'static str, HashMap<String, Vec<Resource>>>>,
    /// By the service and the name of the property.
    named: RefCell<HashMap<(String, String), Types>>,
}

impl Relations {
    pub fn of_property(&self, source: Resource, name: &str) -> Types {
        let mut declared = self.declared.borrow_mut();
        let declared =
            declared.entry(source.cfn_type()).or_insert_with(|| declared_in(&found::schema(source.cfn_type())));
        match declared.get(&name.to_ascii_lowercase()) {
            Some(types) => types.as_slice().into(),
            None => self.of_name(service(source.cfn_type()), name),
        }
    }

    /// Returns the types that a name stands for within a service.
    pub fn of_name(&self, service: &str, name: &str) -> Types {
        let mut named = self.named.borrow_mut();
        Rc::clone(named.entry((service.to_owned(), name.to_owned())).or_insert_with(|| by_name(service, name).into()))
    }
}

fn by_name(own_service: &str, name: &str) -> Vec<Resource> {
    let name = name.strip_suffix('s').filter(|rest| !rest.ends_with('s')).unwrap_or(name);
    let (stem, _) = stem(name);

    let lower = |text: &str| text.to_ascii_lowercase();
    let siblings = || generated::resources().filter(|it| service(it.cfn_type()).eq_ignore_ascii_case(own_service));
    let is_key =
        |it: &Resource| it.properties().iter().any(|key| key.name().eq_ignore_ascii_case(name)) && is_own(*it, name);
    let named_at_end = |it: &Resource| stem.ends_with(&lower(noun(it.cfn_type())));

    let listed = || {
        let rows = found::rows::<3>(TABLE).filter(|[service, property, _]| {
            (*service == "*" || service.eq_ignore_ascii_case(own_service)) && property.eq_ignore_ascii_case(name)
        });
        rows.filter_map(|[.., target]| generated::resource_by_cfn(&format!("AWS::{target}"))).collect()
    };

    // Another service's type needs its service in the name (`S3Bucket`), or a noun of several words that only it has.
    let foreign = || {
        let candidates: Vec<_> = generated::resources().filter(named_at_end).collect();
        let is_clear = |it: &Resource| {
            let (service, own) = (service(it.cfn_type()), noun(it.cfn_type()));
            let is_compound = own.chars().skip(1).any(|it| it.is_ascii_uppercase()) && own.contains(char::is_lowercase);
            let is_unique = candidates.iter().filter(|other| noun(other.cfn_type()) == own).count() == 1;
            stem.ends_with(&lower(&format!("{service}{own}"))) || (is_compound && is_unique)
        };
        candidates.iter().copied().filter(is_clear).collect()
    };

    let rules: [&dyn Fn() -> Vec<Resource>; 5] = [
        &|| siblings().filter(|it| lower(noun(it.cfn_type())) == stem).collect(),
        &|| siblings().filter(is_key).collect(),
        &listed,
        &foreign,
        &|| Vec::from_iter(siblings().filter(named_at_end).max_by_key(|it| it.cfn_type().len())),
    ];
    let mut results = rules.iter().filter(|_| !stem.is_empty()).map(|rule| rule());
    results.find(|types| !types.is_empty()).unwrap_or_default()
}

fn declared_in(schema: &Json) -> HashMap<String, Vec<Resource>> {
    let mut declared = HashMap::<_, Vec<_>>::new();
    let definitions = schema["definitions"].as_object().into_iter().flatten().map(|(_, definition)| definition);
    let objects = [schema].into_iter().chain(definitions).filter_map(|object| object["properties"].as_object());
    for (name, property) in objects.flatten() {
        // The annotation is on the property, its items or its alternatives, which may be definitions.
        let (mut open, mut budget) = (vec![property], 0..16);
        while let Some(node) = open.pop().filter(|_| budget.next().is_some()) {
            let format = node["format"].as_str().and_then(|format| format.split('.').next());
            let types = [format, node["relationshipRef"]["typeName"].as_str()];
            for target in types.into_iter().flatten().filter_map(generated::resource_by_cfn) {
                declared.entry(name.to_ascii_lowercase()).or_default().push(target);
            }
            open.extend(node.get("items"));
            open.extend(["anyOf", "oneOf"].iter().filter_map(|keyword| node[keyword].as_array()).flatten());
            open.extend(node["$ref"].as_str().and_then(|reference| schema.pointer(reference.strip_prefix('#')?)));
        }
    }
    declared
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn schemas_and_names_give_the_type() {
        let relations = Relations::default();
        for (source, property, expected) in [
            ("S3::BucketPolicy", "bucket", "S3::Bucket"),
            ("S3::Bucket", "destinationBucketName", "S3::Bucket"),
            ("IAM::InstanceProfile", "roles", "IAM::Role"),
            ("EC2::Instance", "iamInstanceProfile", "IAM::InstanceProfile"),
            ("EC2::Instance", "keyName", "EC2::KeyPair"),
            ("AutoScaling::AutoScalingGroup", "loadBalancerNames", "ElasticLoadBalancing::LoadBalancer"),
            ("ElastiCache::CacheCluster", "cacheSubnetGroupName", "ElastiCache::SubnetGroup"),
            ("Neptune::DBCluster", "dbSubnetGroupName", "Neptune::DBSubnetGroup"),
            ("ECS::Service", "cluster", "ECS::Cluster"),
            ("ApiGateway::UsagePlan", "apiId", "ApiGateway::RestApi"),
            ("SQS::Queue", "description", ""),
            ("Lambda::Function", "clusterName", ""),
            ("SSM::Parameter", "name", ""),
        ] {
            let types = relations.of_property(generated::resource_by_cfn(&format!("AWS::{source}")).unwrap(), property);
            let mut names: Vec<_> = types.iter().map(|it| &it.cfn_type()["AWS::".len()..]).collect();
            names.dedup();
            assert_eq!(names.join(" "), expected, "{source} {property}");
        }
    }

    #[test]
    fn every_row_decides() {
        for [service, property, target] in found::rows(TABLE) {
            let types = by_name(service.replace('*', "Batch").as_str(), property);
            assert!(types.iter().map(|it| it.cfn_type()).eq([format!("AWS::{target}")]), "{service} {property}");
        }
    }
}
