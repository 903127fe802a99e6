//! Finds the references in the inputs of a resource.

use std::ops::Range;

use lifecycle::model::{Mark, Object, Place, Shape};
use metadata::view::Resource;
use value::{Map, PropertyPath, Value};

use super::found::{is_own, noun, service, stem};
use super::index::{Index, Link};
use super::relations::Relations;

/// The namespaces of metrics that are not named after their service.
const NAMESPACES: [(&str, &str); 2] = [("ELB", "ElasticLoadBalancing"), ("EBS", "EC2")];

/// A string, or a part of one, that is an output of another resource.
#[derive(Debug, PartialEq)]
pub(super) struct Reference {
    pub path: PropertyPath,
    pub range: Range<usize>,
    pub link: Link,
    pub strength: Strength,
}

/// The order in which references give way in a cycle.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Strength {
    /// In free text, a map or a document.
    Mention,
    Property,
    /// The resource cannot be created without the other one.
    Essential,
}

pub(super) struct Linker<'a> {
    pub index: &'a Index,
    pub relations: &'a Relations,
}

/// The surroundings of a value.
#[derive(Clone, Copy)]
struct Context<'v> {
    source: (usize, Resource),
    /// The top-level inputs, and the members of the nearest object.
    objects: [&'v Map; 2],
    /// The nearest declared property, unless a map or free-form JSON is in between.
    property: Option<&'static str>,
    is_essential: bool,
    /// The service of the metric that a dimension belongs to.
    metric_service: Option<&'v str>,
}

impl Linker<'_> {
    /// `source` is the resource's position and type. Secrets have no references.
    pub fn references(&self, source: (usize, Resource), inputs: &Map) -> Vec<Reference> {
        let context =
            Context { source, objects: [inputs; 2], property: None, is_essential: true, metric_service: None };
        let mut found = Vec::new();
        self.members(inputs, Shape::Declared(Object::of(source.1)), context, &PropertyPath::new(), &mut found);
        found.retain(|reference| reference.link.target != source.0);
        found
    }

    fn members<'v>(
        &self,
        members: &'v Map,
        shape: Shape,
        outer: Context<'v>,
        path: &PropertyPath,
        found: &mut Vec<Reference>,
    ) {
        let namespace =
            members.get("namespace").and_then(Value::as_str).map(|it| it.strip_prefix("AWS/").unwrap_or(""));
        let outer = Context {
            objects: [outer.objects[0], members],
            metric_service: namespace.or(outer.metric_service),
            ..outer
        };

        for (name, value) in members {
            let (property, place) = match shape {
                Shape::Declared(object) => object.member(name),
                Shape::Entries(entries) => (None, entries.entry(name)),
                Shape::Items(_) | Shape::Leaf => continue,
            };
            let is_own_name = path.is_empty() && is_own(outer.source.1, name) && stem(name).1 == "name";
            let is_fixed = property.is_some_and(|it| it.required()) || place.marks.covered(Mark::CreateOnly);
            let property = property.filter(|_| !is_own_name).map(|it| it.name());
            let context = Context { property, is_essential: outer.is_essential && is_fixed, ..outer };
            self.value(value, place, context, &path.join(name.as_str()), found);
        }
    }

    fn value<'v>(
        &self,
        value: &'v Value,
        place: Place,
        context: Context<'v>,
        path: &PropertyPath,
        found: &mut Vec<Reference>,
    ) {
        match (value, place.shape(value)) {
            (Value::Object(members), shape) => self.members(members, shape, context, path, found),
            (Value::Array(items), Shape::Items(element)) => {
                for (index, item) in items.iter().enumerate() {
                    self.value(item, element, context, &path.join(index), found);
                }
            }
            (Value::String(text), _) => {
                let reference = |range, link: &Link, strength| Reference {
                    path: path.clone(),
                    range,
                    link: link.clone(),
                    strength,
                };
                let strength = match context.property {
                    Some(_) if context.is_essential => Strength::Essential,
                    Some(_) => Strength::Property,
                    None => Strength::Mention,
                };

                let whole = self.index.unique(text).or_else(|| self.named(text, context)).map(|link| (0, link));
                match whole.or_else(|| self.in_collection(text, context)) {
                    Some((start, link)) => found.push(reference(start..text.len(), link, strength)),
                    None => {
                        let embedded = self.index.embedded(text).into_iter();
                        found.extend(embedded.map(|(range, link)| reference(range, link, Strength::Mention)));
                    }
                }
            }
            _ => {}
        }
    }

    fn named(&self, text: &str, context: Context<'_>) -> Option<&Link> {
        let Context { source: (_, resource), objects, .. } = context;
        // A dimension of one of AWS's metrics is a property in the form `{name: QueueName, value: orders}`.
        let dimension =
            objects[1].get("name").and_then(Value::as_str).zip(context.metric_service.filter(|it| !it.is_empty()));
        let types = match (context.property?, dimension) {
            ("value", Some((name, namespace))) => {
                let service =
                    NAMESPACES.iter().find(|(it, _)| *it == namespace).map_or(namespace, |(_, service)| service);
                self.relations.of_name(service, name)
            }
            (property, _) => self.relations.of_property(resource, property),
        };
        self.one_of(&types, text, context)
    }

    /// Finds the key in a value that names a type of the same service, as the `integrations/1bua60y` of a route does.
    fn in_collection(&self, text: &str, context: Context<'_>) -> Option<(usize, &Link)> {
        let (collection, key) = text.split_once('/').filter(|_| context.property.is_some())?;
        let is_type = |it: &Resource| collection.strip_suffix('s') == Some(&noun(it.cfn_type()).to_ascii_lowercase());
        if !collection.ends_with('s') || !collection.bytes().all(|it| it.is_ascii_lowercase()) {
            return None;
        }
        let types = self.relations.of_name(service(context.source.1.cfn_type()), collection);
        let types = Vec::from_iter(types.iter().copied().filter(is_type));
        // Without a parent in its identifier, a name such as the `app` of `roles/app` could be a folder's.
        let link =
            self.one_of(&types, key, context).filter(|_| types.iter().all(|it| it.primary_identifier().len() > 1));
        Some((collection.len() + 1, link?))
    }

    /// Finds the only resource of `types` with this name.
    fn one_of(&self, types: &[Resource], name: &str, context: Context<'_>) -> Option<&Link> {
        let beside = |part: &str| {
            let mut members = context.objects.iter().rev().flat_map(|object| object.iter());
            // A usage plan has the `restApiId` of a stage as `apiId`.
            let (lower, ending) = (part.to_ascii_lowercase(), stem(part).1);
            let is_part = |name: &str| name.len() > ending.len() && lower.ends_with(&name.to_ascii_lowercase());
            let found = members.find(|(name, _)| *name == part || (!ending.is_empty() && is_part(name)));
            found.and_then(|(_, value)| value.as_str()).map(str::to_owned)
        };
        let mut links = types.iter().filter_map(|target| self.index.named(*target, name, &beside));
        let first = links.next()?;
        links.all(|other| other.target == first.target).then_some(first)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value as Json, json};

    use super::super::found::example;
    use super::*;

    const ROLE: &str = "arn:aws:iam::123456789012:role/app";

    /// Returns the references of a resource in an account with a few others, as `PATH TARGET.ATTRIBUTE`.
    fn references(type_name: &str, model: &Json) -> Vec<String> {
        let all = [
            example("S3::Bucket", "orders", &json!({"BucketName": "orders", "Arn": "arn:aws:s3:::orders"})),
            example(
                "SQS::Queue",
                "",
                &json!({"QueueName": "orders", "Arn": "arn:aws:sqs:eu-west-1:123456789012:orders"}),
            ),
            example("IAM::Role", "app", &json!({"RoleName": "app", "Arn": ROLE})),
            example("EC2::VPC", "", &json!({"VpcId": "vpc-0a1b2c3d", "DefaultSecurityGroup": "sg-0a1b2c3d"})),
            example("ApiGateway::Stage", "", &json!({"RestApiId": "one", "StageName": "prod"})),
            example("ApiGateway::Stage", "", &json!({"RestApiId": "two", "StageName": "prod"})),
            example("DynamoDB::Table", "", &json!({"TableName": "shop-Orders-7TqLm2VxR9aB"})),
            example("DynamoDB::Table", "", &json!({"TableName": "shop-production01"})),
            example("ApiGatewayV2::Integration", "", &json!({"ApiId": "one", "IntegrationId": "abcdefg"})),
            example(type_name, "", model),
        ];
        let mut index = Index::default();
        all.iter().enumerate().for_each(|(position, it)| index.add(position, it.resource, &it.live()));
        let linker = Linker { index: &index, relations: &Relations::default() };
        let found = linker.references((9, all[9].resource), &all[9].live());
        found.iter().map(|it| format!("{} {}.{}", it.path, it.link.target, it.link.attribute)).collect()
    }

    #[test]
    fn unique_values_are_references_anywhere() {
        let variables = json!({"A": "vpc-0a1b2c3d", "B": "in sg-0a1b2c3d.", "C": "arn:aws:s3:::orders/*", "D": "shop-Orders-7TqLm2VxR9aB"});
        assert_eq!(
            references("Lambda::Function", &json!({"Role": ROLE, "Environment": {"Variables": variables}})),
            [
                "environment.variables.A 3.VpcId",
                "environment.variables.B 3.DefaultSecurityGroup",
                "environment.variables.C 0.Arn",
                "environment.variables.D 6.TableName",
                "role 2.Arn"
            ]
        );
    }

    #[test]
    fn equal_and_longer_values_are_not_references() {
        let variables = json!({
            "BucketName": "orders",
            "A": "arn:aws:s3:::orders-old/*",
            "B": "arn:aws:s3:::orders*",
            "C": "arn:aws:s3:::orders.example",
            "D": format!("{ROLE}/admin"),
            "E": "vpc-0a1b2c3d4 évpc-0a1b2c3d",
            "F": "shop-production01",
        });
        let model = json!({"FunctionName": "orders", "Description": "app", "Environment": {"Variables": variables}});
        assert_eq!(references("Lambda::Function", &model), [""; 0]);
        assert_eq!(references("DynamoDB::Table", &json!({"TableName": "orders"})), [""; 0]);
    }

    #[test]
    fn names_need_the_type_and_the_parent() {
        assert_eq!(references("S3::BucketPolicy", &json!({"Bucket": "orders"})), ["bucket 0.BucketName"]);
        let mapping =
            |api: &str| references("ApiGateway::BasePathMapping", &json!({"RestApiId": api, "Stage": "prod"}));
        assert_eq!(mapping("two"), ["stage 5.StageName"]);
        assert_eq!(mapping("three"), [""; 0]);
        let plan = json!({"ApiStages": [{"ApiId": "one", "Stage": "prod"}]});
        assert_eq!(references("ApiGateway::UsagePlan", &plan), ["apiStages[0].stage 4.StageName"]);
        let route =
            |api: &str| references("ApiGatewayV2::Route", &json!({"ApiId": api, "Target": "integrations/abcdefg"}));
        assert_eq!((route("one"), route("two").len()), (vec!["target 8.IntegrationId".to_owned()], 0));
        let alarm = |namespace: &str| {
            let dimensions = json!([{"Name": "QueueName", "Value": "orders"}]);
            references("CloudWatch::Alarm", &json!({"Namespace": namespace, "Dimensions": dimensions}))
        };
        assert_eq!(alarm("AWS/SQS"), ["dimensions[0].value 1.QueueName"]);
        assert_eq!(alarm("Shop"), [""; 0]);
    }
}
