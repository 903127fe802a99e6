//! Finds out how to list each type: by itself, or once for each resource of a parent type.
//!
//! A list handler's schema names the inputs that it requires, but not where they come from. Their names tell: the `ApiId`
//! of a route is the key of an `Api` of the same service. A type without a list handler is read under the identifiers that
//! its parents suggest. `data/parents.tsv` has the types for which that fails.

use std::collections::BTreeMap;

use metadata::view::{Operation, Resource, Type};
use serde_json::Value as Json;

use super::found::{self, is_own, noun, scalar, service, stem, values_at};

const TABLE: &str = include_str!("../../data/parents.tsv");
const ACCOUNT_INPUTS: [&str; 3] = ["AccountId", "AwsAccountId", "CatalogId"];

/// One way to find resources of a type.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Source {
    pub parent: Option<&'static str>,
    /// The handler may reject the request, and then the other sources find every resource.
    pub is_optional: bool,
    /// The inputs of the list handler. Without one, the parts of the identifier in order.
    inputs: Vec<(String, Input)>,
}

#[derive(Debug, Clone, PartialEq)]
enum Input {
    /// A path in the parent's model.
    Parent(&'static str),
    Account,
    Each(Vec<String>),
}

impl Source {
    /// Returns the inputs of each request. There is none if the parent lacks a value.
    pub fn requests(&self, parent: &Json, account: &str) -> Vec<Vec<(String, String)>> {
        self.inputs.iter().fold(vec![Vec::new()], |requests, (name, input)| {
            let values = match input {
                Input::Parent(path) => values_at(parent, path).into_iter().filter_map(scalar).collect(),
                Input::Account => vec![account.to_owned()],
                Input::Each(values) => values.clone(),
            };
            let extend = |request: &Vec<_>| -> Vec<_> {
                let values = values.iter().filter(|value| !value.is_empty());
                values.map(|value| [&request[..], &[(name.clone(), value.clone())]].concat()).collect()
            };
            requests.iter().flat_map(extend).collect()
        })
    }
}

/// Whether a type holds records or history rather than infrastructure, and is therefore searched only by name.
pub(super) fn is_on_request(type_name: &str) -> bool {
    rows_of(type_name).any(|[_, parent, ..]| parent == "on-request")
}

/// Returns nothing for a type that cannot be listed.
pub(super) fn of(resource: Resource, region: Option<&str>) -> Vec<Source> {
    let mut rows = rows_of(resource.cfn_type()).filter(|[_, parent, ..]| *parent != "on-request").peekable();
    if rows.peek().is_some() {
        let rows = rows.filter(|[.., only]| only.is_empty() || region.is_none_or(|region| region == *only));
        return rows.filter(|[_, parent, ..]| *parent != "never").map(parse).collect();
    }
    if resource.handler(Operation::Read).is_none() {
        return Vec::new();
    }

    if resource.handler(Operation::List).is_none() {
        let parts = resource.primary_identifier().iter().map(|name| resource.properties().get(name));
        let names: Option<Vec<_>> = parts.map(|part| part.filter(|it| it.input()).map(|it| it.cfn_name())).collect();
        // Without a parent, the read would return a setting that every account has.
        let sources = names.map(|names| infer(resource, &names, &Json::Null)).unwrap_or_default();
        return sources.into_iter().filter(|source| source.parent.is_some()).collect();
    }

    let schema = found::schema(resource.cfn_type());
    let handler = &schema["handlers"]["list"]["handlerSchema"];
    let alternatives = ["oneOf", "anyOf"].iter().filter_map(|keyword| handler[keyword].as_array()).flatten();
    let mut alternatives: Vec<_> = alternatives.collect();
    alternatives.extend(alternatives.is_empty().then_some(&Json::Null));
    let mut sources = alternatives.into_iter().map(|alternative| {
        let required = [handler, alternative].into_iter().flat_map(|it| values_at(it, "required/*"));
        infer(resource, &required.filter_map(Json::as_str).collect::<Vec<_>>(), &schema)
    });
    sources.find(|sources| !sources.is_empty()).unwrap_or_default()
}

fn rows_of(type_name: &str) -> impl Iterator<Item = [&'static str; 4]> {
    let short = type_name.strip_prefix("AWS::").unwrap_or(type_name);
    found::rows::<4>(TABLE).filter(move |[types, ..]| types.split(' ').any(|it| it == short))
}

fn parse([_, parent, inputs, _]: [&'static str; 4]) -> Source {
    let inputs = inputs.split(' ').filter_map(|input| input.split_once('=')).map(|(name, value)| {
        let input = match value.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            Some(values) => Input::Each(values.split(',').map(str::to_owned).collect()),
            None if value == "@account" => Input::Account,
            None => Input::Parent(value),
        };
        (name.to_owned(), input)
    });
    Source {
        parent: generated::resource_by_cfn(&format!("AWS::{parent}")).map(Resource::cfn_type),
        is_optional: parent == "-?",
        inputs: inputs.collect(),
    }
}

fn infer(resource: Resource, names: &[&str], schema: &Json) -> Vec<Source> {
    let fixed = |name: &str| {
        if ACCOUNT_INPUTS.contains(&name) { Some(Input::Account) } else { choices(schema, name).map(Input::Each) }
    };

    let source = |parent: Option<Resource>| {
        let input = |name: &&str| {
            // The `Schema` of a Glue schema version, for example, is an object with the key of its parent.
            if resource.properties().get_cfn(name).is_some_and(|it| matches!(it.ty(), Type::Object(_) | Type::Array(_)))
            {
                return None;
            }
            Some(((*name).to_owned(), fixed(name).or_else(|| supplier(parent?, name).map(Input::Parent))?))
        };
        let inputs = names.iter().map(input).collect::<Option<_>>()?;
        Some(Source { parent: parent.map(Resource::cfn_type), is_optional: false, inputs })
    };

    if let Some(root) = source(None) {
        return vec![root];
    }
    let is_sibling =
        |it: &Resource| service(it.cfn_type()) == service(resource.cfn_type()) && it.cfn_type() != resource.cfn_type();
    let mut ranked = BTreeMap::<_, Vec<_>>::new();
    for parent in generated::resources().filter(is_sibling) {
        if let Some(rank) = names.iter().filter_map(|name| rank(parent, name)).min() {
            ranked.entry(rank).or_default().extend(source(Some(parent)));
        }
    }
    ranked.into_values().find(|sources| !sources.is_empty()).unwrap_or_default()
}

/// Rates how well an input names a type. The lowest wins, and both `Api` and `GraphQLApi` win for `ApiId`.
fn rank(parent: Resource, input: &str) -> Option<u8> {
    let (noun, (stem, _)) = (noun(parent.cfn_type()).to_ascii_lowercase(), stem(input));
    let generates_it = parent.properties().get_cfn(input).is_some_and(|it| !it.input());
    match () {
        () if stem.is_empty() => None,
        () if noun == stem || (noun.ends_with(&stem) && generates_it) => Some(0),
        () if noun.ends_with(&stem) => Some(1),
        () => stem.ends_with(&noun).then_some(2),
    }
}

/// Returns the property of the parent that has the value of an input: its own key, or the key of its own parent.
fn supplier(parent: Resource, input: &str) -> Option<&'static str> {
    let (properties, (wanted, ending)) = (parent.properties(), stem(input));
    if let Some(same) = properties.iter().find(|it| it.cfn_name().eq_ignore_ascii_case(input)) {
        return Some(same.cfn_name());
    }
    let is_parent = rank(parent, input).is_some();
    let with_ending = |ending: &str| {
        properties.iter().find(|it| {
            let (its_stem, its_ending) = stem(it.name());
            its_ending == ending && (its_stem == wanted || (is_parent && is_own(parent, it.name())))
        })
    };
    let parts = parent.primary_identifier();
    let sole = parts.iter().next().filter(|_| is_parent && parts.len() == 1).and_then(|name| properties.get(name));
    let found = match ending {
        "identifier" | "id" => with_ending("id").or_else(|| with_ending("identifier")).or(sole),
        "" => sole.or_else(|| with_ending("name")),
        ending => with_ending(ending),
    };
    found.map(|it| it.cfn_name())
}

/// Returns the values of an input that is an enum.
fn choices(schema: &Json, name: &str) -> Option<Vec<String>> {
    let in_handler = &schema["handlers"]["list"]["handlerSchema"]["properties"][name];
    [in_handler, &schema["properties"][name]].into_iter().find_map(|node| {
        let target = |node: &&Json| schema.pointer(node["$ref"].as_str()?.split_once('#')?.1);
        let mut nodes = std::iter::successors(Some(node), target).take(8);
        nodes.find_map(|node| Some(node["enum"].as_array()?.iter().filter_map(scalar).collect()))
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn sources(name: &str) -> Vec<Source> {
        of(generated::resource_by_cfn(&format!("AWS::{name}")).unwrap(), Some("eu-west-1"))
    }

    #[test]
    fn parents_follow_from_the_names_of_inputs() {
        for (name, expected) in [
            ("S3::Bucket", "-"),
            ("EC2::Route", "RouteTable RouteTableId"),
            ("EKS::Nodegroup", "Cluster Name"),
            ("Lambda::Url", "Function Arn"),
            ("ElasticLoadBalancingV2::Listener", "LoadBalancer LoadBalancerArn"),
            ("AppConfig::HostedConfigurationVersion", "ConfigurationProfile ApplicationId ConfigurationProfileId"),
            ("AppSync::DataSource", "Api ApiId, GraphQLApi ApiId"),
            ("Route53::RecordSet", "HostedZone Id"),
            ("SQS::QueueInlinePolicy", "Queue QueueUrl"),
            ("OpenSearchService::Domain", ""),
            ("Glue::SchemaVersion", ""),
        ] {
            let describe = |source: &Source| {
                let paths = source.inputs.iter().map(|(_, it)| if let Input::Parent(path) = it { path } else { "?" });
                [source.parent.map_or("-", noun)].into_iter().chain(paths).collect::<Vec<_>>().join(" ")
            };
            assert_eq!(sources(name).iter().map(describe).collect::<Vec<_>>().join(", "), expected, "{name}");
        }
    }

    #[test]
    fn optional_list_has_a_parent_to_fall_back_on() {
        let optional = found::rows::<2>(TABLE).filter(|[_, parent]| *parent == "-?");
        for name in optional.flat_map(|[types, _]| types.split(' ')) {
            assert!(sources(name).iter().any(|it| it.parent.is_some()), "{name}");
        }
    }

    #[test]
    fn each_entry_of_the_parent_gives_a_request() {
        let role = json!({"RoleName": "app", "Policies": [{"PolicyName": "a"}, {"PolicyName": "b"}]});
        let requests = sources("IAM::RolePolicy")[0].requests(&role, "");
        let values: Vec<Vec<_>> = requests.iter().map(|it| it.iter().map(|(_, value)| &**value).collect()).collect();
        assert_eq!(values, [["a", "app"], ["b", "app"]]);
        assert!(sources("IAM::RolePolicy")[0].requests(&json!({"RoleName": "app"}), "").is_empty());
    }

    #[test]
    fn every_row_names_known_types_and_properties() {
        let find = |name: &str| generated::resource_by_cfn(&format!("AWS::{name}")).unwrap_or_else(|| panic!("{name}"));
        for row @ [types, parent, ..] in found::rows::<4>(TABLE) {
            let source = parse(row);
            assert!(source.parent.is_some() || ["-", "-?", "never", "on-request"].contains(&parent), "{row:?}");
            for resource in types.split(' ').map(find).filter(|_| !source.inputs.is_empty()) {
                let parts = resource.primary_identifier().iter().filter_map(|it| resource.properties().get(it));
                let is_identifier = parts.map(|it| it.cfn_name()).eq(source.inputs.iter().map(|(name, _)| name));
                assert!(resource.handler(Operation::List).is_some() || is_identifier, "{row:?}");
            }
            for (_, input) in &source.inputs {
                let Input::Parent(path) = input else { continue };
                assert!(find(parent).properties().get_cfn(path.split('/').next().unwrap()).is_some(), "{row:?}");
            }
        }
    }
}
