//! The values by which other resources can refer to a resource.
//!
//! An ARN, an endpoint, a generated id or a name with CloudFormation's random suffix is *unique*: wherever it appears, it stands for that resource. A *name* does so only
//! in a property that is known to refer to the resource's type, and together with the rest of its identifier.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::hash::Hash;
use std::ops::Range;
use std::rc::Rc;

use lifecycle::model::detector::is_credential_name;
use metadata::view::{Property, Resource, Type};
use value::{Map, Value};

use super::found::{is_own, stem};

/// The services whose names can contain `/`, so that `role/app` is not the resource in `role/app/admin`.
const PATH_SERVICES: [&str; 7] = ["ecr", "events", "iam", "kms", "logs", "secretsmanager", "ssm"];
const MAX_KEY_BYTES: usize = 512;

/// An output of a resource.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Link {
    /// The position among the found resources.
    pub target: usize,
    /// With CloudFormation's names, and a dot in a nested one.
    pub attribute: Rc<str>,
}

#[derive(Default)]
pub(super) struct Index {
    unique: HashMap<String, Claim>,
    /// By the type, the name and the other parts of the identifier.
    named: HashMap<(&'static str, Vec<String>), Claim>,
}

struct Claim {
    link: Link,
    /// The lowest wins.
    rank: u8,
    is_ambiguous: bool,
}

impl Index {
    pub fn add(&mut self, target: usize, resource: Resource, live: &Map) {
        let parts = resource.primary_identifier();
        let is_part = |property: Property| parts.iter().any(|part| part == property.name());
        let text = |property: Property| live.get(property.name())?.as_str().filter(|it| !it.is_empty());
        let inputs: Vec<_> = resource.properties().iter().filter(|it| it.input()).filter_map(text).collect();
        let keys = resource.properties().iter().filter(|it| is_part(*it) || is_own(resource, it.name()));
        let keys: Vec<_> = keys.filter_map(text).collect();
        let scope: Option<Vec<_>> = scope(resource).map(|name| Some(live.get(name)?.as_str()?.to_owned())).collect();

        for (property, attribute, value) in outputs(resource, live) {
            let link = Link { target, attribute: attribute.into() };
            let is_key = is_own(resource, property.name()) || (is_part(property) && parts.len() == 1);
            // An output that repeats an input is a name that the user chose, or the key of another resource.
            if !property.input() && !inputs.contains(&value) {
                let is_included = ["Default", "Root"].iter().any(|start| property.cfn_name().starts_with(start));
                let has_key = keys.iter().any(|key| key.len() > 2 && value.contains(key));
                let is_own_address = (value.starts_with("arn:") && has_key) || is_endpoint(value, has_key);
                if (is_key || is_part(property)) && (value.starts_with("arn:") || is_generated(value)) {
                    claim(&mut self.unique, value.to_owned(), &link, u8::from(!is_key));
                } else if is_own_address || (is_included && is_generated(value)) {
                    claim(&mut self.unique, value.to_owned(), &link, 2);
                }
            }

            if is_key && stem(property.name()).1 == "name" && has_random_suffix(value) {
                claim(&mut self.unique, value.to_owned(), &link, 1);
            }
            if let Some(scope) = scope.as_ref().filter(|_| is_key) {
                let key = [value.to_owned()].into_iter().chain(scope.iter().cloned()).collect();
                claim(&mut self.named, (resource.cfn_type(), key), &link, u8::from(!is_part(property)));
            }
        }
    }

    pub fn unique(&self, value: &str) -> Option<&Link> {
        self.unique.get(value).filter(|claim| !claim.is_ambiguous).map(|claim| &claim.link)
    }

    /// Finds a resource by name. `beside` returns the value that the referring resource has for a part of the identifier.
    pub fn named(&self, resource: Resource, name: &str, beside: &dyn Fn(&str) -> Option<String>) -> Option<&Link> {
        let key = [Some(name.to_owned())].into_iter().chain(scope(resource).map(beside)).collect::<Option<_>>()?;
        self.named.get(&(resource.cfn_type(), key)).filter(|claim| !claim.is_ambiguous).map(|claim| &claim.link)
    }

    /// Finds the unique values inside a longer string, such as the bucket in `arn:aws:s3:::photos/*`.
    pub fn embedded(&self, text: &str) -> Vec<(Range<usize>, &Link)> {
        let (bytes, mut found, mut start) = (text.as_bytes(), Vec::new(), 0);
        let is_word = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_') || !byte.is_ascii();
        while start < bytes.len() {
            let run =
                |accepts: &dyn Fn(u8) -> bool| start + bytes[start..].iter().take_while(|it| accepts(**it)).count();
            let word_end = run(&is_word);

            // Every boundary here is an ASCII character.
            let rest = text.get(start..).unwrap_or_default();
            let mut ends = vec![word_end];
            if rest.starts_with("arn:") || rest.starts_with("https://") {
                let has_paths = rest.split(':').nth(2).is_some_and(|service| PATH_SERVICES.contains(&service));
                let window = bytes[start..].iter().take(MAX_KEY_BYTES).enumerate();
                let length = window.take_while(|(_, it)| is_word(**it) || b":/.+=@*".contains(it)).count();
                let is_boundary = |at: &usize| bytes[*at] == b':' || (bytes[*at] == b'/' && !has_paths);
                ends = (start..start + length).filter(is_boundary).chain([start + length]).collect();
            } else if word_end > start {
                let window = bytes[start..].iter().take(MAX_KEY_BYTES);
                ends.push(start + window.take_while(|it| is_word(**it) || **it == b'.').count());
            }

            let longest =
                ends.into_iter().rev().find_map(|end| Some((start..end, self.unique(text.get(start..end)?)?)));
            start = longest.as_ref().map_or(word_end, |(range, _)| range.end).max(start + 1);
            found.extend(longest);
        }
        found
    }
}

/// Returns the parts of a composite identifier that belong to the parents, such as the API of a stage.
fn scope(resource: Resource) -> impl Iterator<Item = &'static str> {
    let parts = resource.primary_identifier();
    parts.iter().filter(move |name| parts.len() > 1 && !is_own(resource, name))
}

/// Returns the strings among the outputs, with those of read-only objects such as `Endpoint.Address`.
fn outputs(resource: Resource, live: &Map) -> Vec<(Property, String, &str)> {
    let mut outputs = Vec::new();
    for property in resource.properties().iter().filter(|it| !is_credential_name(it.name())) {
        match (live.get(property.name()), property.ty()) {
            (Some(Value::String(text)), Type::String) if !text.is_empty() => {
                outputs.push((property, property.cfn_name().to_owned(), text.as_str()));
            }
            (Some(Value::Object(members)), Type::Object(object)) if !property.input() => {
                for member in object.properties().iter().filter(|it| matches!(it.ty(), Type::String)) {
                    let text = members.get(member.name()).and_then(Value::as_str).filter(|it| is_endpoint(it, false));
                    outputs.extend(
                        text.map(|it| (property, format!("{}.{}", property.cfn_name(), member.cfn_name()), it)),
                    );
                }
            }
            _ => {}
        }
    }
    // Of two outputs with one value, the first is used, and `GroupId` reads better than `awsId`.
    outputs.sort_by_key(|(property, ..)| stem(property.name()).0.is_empty() && property.cfn_name() == "Id");
    outputs
}

fn claim<K: Hash + Eq>(claims: &mut HashMap<K, Claim>, key: K, link: &Link, rank: u8) {
    let new = || Claim { link: link.clone(), rank, is_ambiguous: false };
    match claims.entry(key) {
        Entry::Vacant(entry) => _ = entry.insert(new()),
        Entry::Occupied(mut entry) if rank < entry.get().rank => _ = entry.insert(new()),
        Entry::Occupied(mut entry) => {
            let claim = entry.get_mut();
            claim.is_ambiguous |= claim.rank == rank && claim.link.target != link.target;
        }
    }
}

/// A word, a version number or an account could be equal by chance.
fn is_generated(value: &str) -> bool {
    value.len() >= 8 && value.contains(|it: char| it.is_ascii_digit()) && !value.bytes().all(|it| it.is_ascii_digit())
}

/// Whether a name ends like `shop-Orders-7TqLm2VxR9aB`. A person's suffix, as in `shop-production01`, changes between
/// letters and digits too rarely.
fn has_random_suffix(name: &str) -> bool {
    let suffix = name.rsplit_once(['-', '_']).map_or("", |(_, suffix)| suffix).as_bytes();
    let changes = suffix.windows(2).filter(|pair| pair[0].is_ascii_digit() != pair[1].is_ascii_digit()).count();
    (12..=13).contains(&suffix.len()) && suffix.iter().all(u8::is_ascii_alphanumeric) && changes >= 3
}

/// Whether a value is the host or URL of one resource, rather than of its service.
fn is_endpoint(value: &str, has_key: bool) -> bool {
    let host = value.rsplit("://").next().unwrap_or(value);
    let is_aws = [".amazonaws.com", ".cloudfront.net", ".on.aws"].iter().any(|domain| host.contains(domain));
    let labels = host.split('.').take(2);
    is_aws && (has_key || labels.into_iter().any(|label| is_generated(label) && !generated::regions().contains(&label)))
}
