//! Chooses the logical names, such as `ordersQueue`.
//!
//! A name depends only on its resource and that resource's parents, except that namesakes all get a hash of their id.

use std::collections::{HashMap, HashSet};

use heck::{ToLowerCamelCase, ToSnakeCase};
use serde_json::Value as Json;
use sha2::{Digest as _, Sha256};

use super::found::{Found, is_own, noun, scalar, service, stem};
use super::manifest::Entry;
use super::record::{Record, parents_first};

const MAX_WORDS: usize = 8;
const MAX_WORD_LENGTH: usize = 24;
/// The properties that tell the parts of one parent apart, where these have no name.
const DETAILS: [&str; 9] =
    ["PathPart", "HttpMethod", "RouteKey", "IpProtocol", "Protocol", "FromPort", "Port", "Priority", "Principal"];

/// Names each resource that is kept.
pub(super) fn assign(records: &mut [Record]) {
    let mut labels = vec![Vec::new(); records.len()];
    let mut counts = HashMap::<_, usize>::new();
    for position in parents_first(records) {
        let Record { found, family, verdict, name } = &mut records[position];
        let parents = &family.parents;
        let model = found.model();
        let inherited = parents.iter().flat_map(|parent| &labels[*parent]).cloned();
        let mut label: Vec<String> = match own_label(found, &model) {
            Some(own) if found.resource.primary_identifier().len() == 1 || parents.is_empty() => own,
            None if parents.is_empty() => words(found.identifier.rsplit(['/', ':']).next().unwrap_or_default()),
            Some(own) => inherited.chain(own).collect(),
            None => {
                let details = DETAILS.iter().filter_map(|name| scalar(model.get(name)?)).filter(|it| it != "-1");
                inherited.chain(details.flat_map(|it| words(it.trim_end_matches(".amazonaws.com")))).collect()
            }
        };

        let mut seen = HashSet::new();
        label.retain(|word| seen.insert(word.clone()) || word.starts_with(|it: char| it.is_ascii_digit()));
        label.drain(..label.len().saturating_sub(MAX_WORDS));

        if verdict.is_kept() {
            *name = with_noun(&label, found.type_name());
            *counts.entry(name.to_lowercase()).or_default() += 1;
        }
        labels[position] = label;
    }

    for Record { name, found, .. } in records.iter_mut().filter(|it| !it.name.is_empty()) {
        if counts[&name.to_lowercase()] > 1 {
            add_hash(name, found);
        }
    }
}

/// Restores the names of an earlier conversion, because a new name would make Pulumi replace an imported resource.
pub(super) fn keep(records: &mut [Record], earlier: &[Entry]) {
    let earlier = earlier.iter().filter(|entry| is_plain(&entry.name));
    let taken: HashSet<_> = earlier.clone().map(|entry| entry.name.to_lowercase()).collect();
    let by_key: HashMap<_, _> = earlier.map(|entry| ((&*entry.r#type, &*entry.id), &entry.name)).collect();
    for Record { name, found, .. } in records.iter_mut().filter(|it| !it.name.is_empty()) {
        match by_key.get(&(found.type_name(), &*found.identifier)) {
            Some(earlier) => name.clone_from(earlier),
            None if taken.contains(&name.to_lowercase()) => add_hash(name, found),
            None => {}
        }
    }
}

pub(super) fn is_plain(name: &str) -> bool {
    !name.is_empty() && name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_')
}

/// No other name has an underscore.
fn add_hash(name: &mut String, found: &Found) {
    let digest = hex::encode(Sha256::digest(format!("{} {}", found.type_name(), found.identifier)));
    *name += &format!("_{digest:.7}");
}

/// Returns the words of the `Name` tag, or else of the physical name.
fn own_label(found: &Found, model: &Json) -> Option<Vec<String>> {
    let tag = found.tags(model).into_iter().find(|(key, _)| key == "Name").map(|(_, value)| value);
    // Without its other letters, `größe` would be `gr e`.
    let tag = tag.filter(|tag| !tag.contains(|it: char| it.is_alphabetic() && !it.is_ascii()));
    let (resource, properties) = (found.resource, found.resource.properties());
    let generated = resource.auto_name().and_then(|name| properties.get(name.property));
    let named = properties.iter().filter(|it| {
        let ending = stem(it.name()).1;
        (is_own(resource, it.name()) && (ending == "name" || (it.input() && ending != "arn"))) || it.name() == "family"
    });
    let physical = generated.into_iter().chain(named).filter_map(|it| model.get(it.cfn_name())?.as_str());
    let physical = physical.map(|name| without_random_suffix(name.trim_start_matches("/aws/")).to_owned());
    tag.into_iter().chain(physical).map(|text| words(&text)).find(|words| !words.is_empty())
}

/// Removes what CloudFormation or Pulumi append: `shop-Orders-7TqLm2VxR9aB` and `orders-3f9c2ab`.
fn without_random_suffix(name: &str) -> &str {
    let is_random = |suffix: &str| {
        let has = |test: fn(&u8) -> bool| suffix.as_bytes().iter().any(test);
        let is_mixed = has(u8::is_ascii_digit) && has(u8::is_ascii_alphabetic);
        let is_hex = suffix.len() == 7 && suffix.bytes().all(|it| it.is_ascii_hexdigit());
        is_mixed
            && (is_hex || ((12..=13).contains(&suffix.len()) && suffix.bytes().all(|it| it.is_ascii_alphanumeric())))
    };
    name.rsplit_once('-').filter(|(rest, suffix)| !rest.is_empty() && is_random(suffix)).map_or(name, |(rest, _)| rest)
}

fn words(text: &str) -> Vec<String> {
    let text = text.replace(|it: char| !it.is_ascii_alphanumeric(), " ").to_snake_case();
    text.split('_').filter(|word| !word.is_empty()).map(|word| word.chars().take(MAX_WORD_LENGTH).collect()).collect()
}

/// Ends a name with the noun of its type, without repeating words: `web-sg` and `SecurityGroup` give `webSgSecurityGroup`,
/// and `main-vpc` and `VPC` give `mainVpc`.
fn with_noun(label: &[String], type_name: &str) -> String {
    let noun = words(noun(type_name));
    let overlap = (0..=noun.len()).rev().find(|length| label.ends_with(&noun[..*length])).unwrap_or(0);
    let mut all = [label, &noun[overlap..]].concat();
    // `vpc-0a1b` is `vpc0a1b`, and a name cannot start with a digit or be a keyword such as `function`.
    if label.len() > noun.len() && label.starts_with(&noun) && overlap == 0 {
        all = label.to_vec();
    } else if all.len() == 1 || all.first().is_some_and(|word| word.starts_with(|it: char| it.is_ascii_digit())) {
        all.insert(0, service(type_name).to_lowercase());
    }
    all.join(" ").to_lower_camel_case()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::found::example;
    use super::*;

    fn names(all: impl Into<Vec<Found>>) -> Vec<String> {
        let mut records = super::super::record::of(all.into(), &Default::default());
        records.iter_mut().for_each(|it| it.verdict.is_selected = true);
        assign(&mut records);
        records.into_iter().map(|it| it.name).collect()
    }

    #[test]
    fn names_come_from_the_tag_the_physical_name_or_the_parent() {
        let tagged = |name: &str| json!({"Tags": [{"Key": "Name", "Value": name}]});
        let all = [
            example("EC2::VPC", "vpc-1", &tagged("Main VPC")),
            example("EC2::VPC", "vpc-0a1b", &tagged("日本")),
            example("EC2::Subnet", "subnet-1", &tagged("1\"${x}\n")),
            example("SQS::Queue", "url", &json!({"QueueName": "shop-Orders-7TqLm2VxR9aB"})),
            example("Lambda::Function", "function", &json!({"FunctionName": "function"})),
            example("S3::Bucket", "photos", &json!({"BucketName": "photos"})),
            example("S3::BucketPolicy", "photos", &json!({"Bucket": "photos"})),
        ];
        assert_eq!(
            names(all),
            [
                "mainVpc",
                "vpc0a1b",
                "ec21XSubnet",
                "shopOrdersQueue",
                "lambdaFunction",
                "photosBucket",
                "photosBucketPolicy"
            ]
        );
    }

    #[test]
    fn namesakes_keep_their_names_in_any_order() {
        let group = |name: &str| example("Logs::LogGroup", name, &json!({"LogGroupName": name}));
        let mut first = names([group("/a/b"), group("a-b")]);
        first.reverse();
        assert_eq!(first, names([group("a-b"), group("/a/b"), group("a.b")])[..2]);
        assert!(first[0] != first[1] && first[0].starts_with("aBLogGroup_"), "{first:?}");
    }
}
