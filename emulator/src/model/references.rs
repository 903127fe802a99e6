//! Finds the values of a model that refer to other resources, for the `refs` switch.
//!
//! A missed reference costs less than the rejection of a valid model, so a value counts only in these cases:
//!
//! - It has the ARN format or id prefix of a type, and the property's `format`, `relationshipRef` or name gives that type.
//! - Its property is at the top level and is named after another type of the service, as `RestApiId` and `Roles` are.
//! - `data/references.yaml` links its property to a type. That file also has the exceptions.
//!
//! Only declared properties are visited, which excludes maps and free-form objects such as policy documents.

use serde_json::{Map, Value};

use crate::api::scope::{Scope, is_account};
use crate::config::service_data::ServiceData;
use crate::schema::{Library, ResourceType};

/// Lowercase endings that follow the type in the name of a referring property.
const SUFFIXES: [&str; 10] = ["identifiers", "identifier", "names", "name", "arns", "arn", "ids", "id", "s", ""];

/// Lowercase endings of properties that select the account or region of their siblings, as `PeerRegion` does.
const SCOPE_SUFFIXES: [&str; 7] = ["region", "regionname", "owner", "ownerid", "account", "accountid", "catalogid"];

/// A value that refers to a resource.
#[derive(Debug)]
pub(crate) struct Reference {
    /// The location in the model, such as `VpcConfig/SubnetIds/0`.
    pub(crate) path: String,
    pub(crate) value: String,
    pub(crate) form: Form,
    /// The types that the resource may have; never empty.
    pub(crate) types: Vec<String>,
}

/// The way a value names a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Form {
    Arn,
    /// An id with its type's prefix, such as `vpc-`.
    PrefixedId,
    /// A name or id that says nothing about the type.
    Name,
}

impl Reference {
    /// Returns the strings of which the resource has at least one. The value may add a path, a qualifier or a revision
    /// to its name, and the resource may not store its ARN.
    pub(crate) fn keys(&self) -> Vec<&str> {
        let local = Arn::parse(&self.value).map_or(self.value.as_str(), |arn| arn.resource);
        let name = match self.form {
            Form::Arn => local.split_once(['/', ':']).map_or(local, |(_, name)| name),
            Form::PrefixedId | Form::Name => local,
        };
        let keys = [self.value.as_str(), local, name].into_iter().chain(name.split(':')).chain(name.split(['/', ':']));
        keys.filter(|key| !key.is_empty()).collect()
    }
}

/// The parts of an ARN or of an ARN format.
struct Arn<'t> {
    service: &'t str,
    region: &'t str,
    account: &'t str,
    resource: &'t str,
}

impl<'t> Arn<'t> {
    fn parse(text: &'t str) -> Option<Arn<'t>> {
        let mut parts = text.strip_prefix("arn:")?.splitn(5, ':').skip(1);
        Some(Arn { service: parts.next()?, region: parts.next()?, account: parts.next()?, resource: parts.next()? })
    }

    fn has_format(&self, format: &str) -> bool {
        Arn::parse(format).is_some_and(|format| {
            let start = format.resource.split('{').next().unwrap_or_default();
            format.service == self.service && self.resource.starts_with(start)
        })
    }
}

/// Finds the references of one type's models.
pub(crate) struct Finder<'f> {
    pub(crate) library: &'f Library,
    pub(crate) service_data: &'f ServiceData,
    pub(crate) resource: &'f ResourceType,
    pub(crate) scope: &'f Scope,
}

/// A location in a model.
#[derive(Clone, Default)]
struct Location<'f> {
    path: Vec<String>,
    /// The path without list indexes.
    names: Vec<&'f str>,
    /// The types that the schema gives for the property.
    declared: Vec<&'f str>,
    /// Whether an enclosing object selects another account or region.
    is_foreign: bool,
}

impl<'f> Finder<'f> {
    pub(crate) fn find(&self, model: &'f Value) -> Vec<Reference> {
        let mut found = Vec::new();
        self.visit(vec![&self.resource.schema], model, Location::default(), &mut found);
        found
    }

    fn visit(&self, nodes: Vec<&'f Value>, value: &'f Value, mut location: Location<'f>, found: &mut Vec<Reference>) {
        let nodes = self.with_alternatives(nodes);
        if nodes.is_empty() {
            return;
        }
        location.declared.extend(nodes.iter().copied().flat_map(declared_types));

        match value {
            Value::String(text) => found.extend(self.reference(&location, text)),
            Value::Array(elements) => {
                let items: Vec<&Value> = nodes.iter().copied().filter_map(|node| node.get("items")).collect();
                for (index, element) in elements.iter().enumerate() {
                    let mut inner = location.clone();
                    inner.path.push(index.to_string());
                    self.visit(items.clone(), element, inner, found);
                }
            }
            Value::Object(fields) => {
                location.is_foreign |= self.selects_other_scope(fields);
                location.declared.clear();
                for (name, field) in fields {
                    let schemas = nodes.iter().copied().filter_map(|node| node.get("properties")?.get(name));
                    let mut inner = location.clone();
                    inner.path.push(name.clone());
                    inner.names.push(name);
                    self.visit(schemas.collect(), field, inner, found);
                }
            }
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }

    /// Adds the definitions and branches of schema nodes, each once, because they may be recursive.
    fn with_alternatives(&self, mut open: Vec<&'f Value>) -> Vec<&'f Value> {
        let mut nodes: Vec<&Value> = Vec::new();
        while let Some(node) = open.pop() {
            if nodes.iter().any(|seen| std::ptr::eq(*seen, node)) {
                continue;
            }
            nodes.push(node);
            open.extend(self.resource.reference(node));
            open.extend(["oneOf", "anyOf", "allOf"].into_iter().filter_map(|key| node.get(key)?.as_array()).flatten());
        }
        nodes
    }

    fn selects_other_scope(&self, fields: &Map<String, Value>) -> bool {
        fields.iter().any(|(name, value)| {
            let name = name.to_ascii_lowercase();
            SCOPE_SUFFIXES.iter().any(|suffix| name.ends_with(suffix))
                && value.as_str().is_some_and(|text| text != &*self.scope.account && text != &*self.scope.region)
        })
    }

    fn reference(&self, location: &Location<'_>, value: &str) -> Option<Reference> {
        let rules = &self.service_data.references;
        let property = format!("{}.{}", self.resource.name, location.names.join("/"));
        let name = location.names.last()?.to_ascii_lowercase();
        let is_pattern = value.contains(['*', '?', '$', '{']);
        if value.is_empty() || is_pattern || !rules.checks_property(&property) {
            return None;
        }

        let link = rules.link(&property);
        let stems: Vec<&str> =
            SUFFIXES.iter().filter_map(|suffix| name.strip_suffix(suffix)).filter(|stem| !stem.is_empty()).collect();
        let is_top_level = location.names.len() == 1;
        // The `TableName` of a global table is its own name.
        let own_kind = kind(&self.resource.name).to_ascii_lowercase();
        let is_own = is_top_level && stems.iter().any(|stem| own_kind.trim_end_matches("v2").ends_with(stem));
        if is_own {
            return None;
        }

        let declared: Vec<&str> = link.into_iter().chain(location.declared.iter().copied()).collect();
        let (form, types) = if let Some(arn) = Arn::parse(value) {
            let is_here = arn.account == &*self.scope.account && ["", &*self.scope.region].contains(&arn.region);
            let fits = |type_name: &str| self.service_data.arn_formats(type_name).iter().any(|it| arn.has_format(it));
            (Form::Arn, if is_here { self.fitting_types(&declared, &stems, fits) } else { Vec::new() })
        } else if location.is_foreign {
            return None;
        } else {
            let types = self.types_by_prefix(&declared, &stems, &name, value);
            let sibling = || self.sibling(&declared, &stems).filter(|_| is_top_level);
            if types.is_empty() { (Form::Name, vec![link.or_else(sibling)?]) } else { (Form::PrefixedId, types) }
        };

        let is_exempt = |part: &str| {
            rules.is_built_in(part) || (form == Form::Name && is_account(part) && part != &*self.scope.account)
        };
        let local = Arn::parse(value).map_or(value, |arn| arn.resource);
        let is_checked = !types.is_empty()
            && types.iter().all(|type_name| rules.checks_type(type_name))
            && !local.split(['/', ':']).any(is_exempt);
        is_checked.then(|| Reference {
            path: location.path.join("/"),
            value: value.to_owned(),
            form,
            types: types.into_iter().map(str::to_owned).collect(),
        })
    }

    /// Returns the declared types that fit the value, or else the fitting types with the longest name that ends a stem.
    fn fitting_types<'t>(&'t self, declared: &[&'t str], stems: &[&str], fits: impl Fn(&str) -> bool) -> Vec<&'t str> {
        let mut types: Vec<&str> = declared.iter().copied().filter(|type_name| fits(type_name)).collect();
        if types.is_empty() {
            let is_named = |type_name: &str| stems.iter().any(|stem| ends_with_kind(stem, type_name));
            types.extend(self.library.type_names().filter(|type_name| is_named(type_name) && fits(type_name)));
            let longest = types.iter().map(|type_name| kind(type_name).len()).max();
            types.retain(|type_name| Some(kind(type_name).len()) == longest);
        }
        types.sort_unstable();
        types.dedup();
        types
    }

    fn types_by_prefix<'t>(&'t self, declared: &[&'t str], stems: &[&str], name: &str, value: &str) -> Vec<&'t str> {
        let Some((_, end)) = value.rsplit_once('-') else { return Vec::new() };
        // A chosen name may begin like an id, as the volume name `vol-data` does.
        let is_id = name.trim_end_matches('s').ends_with("id")
            || (matches!(end.len(), 8 | 17)
                && end.bytes().all(|byte| byte.is_ascii_hexdigit())
                && !name.contains("name"));
        let fits = |type_name: &str| {
            let prefix = self.service_data.id_prefix(namespace(type_name), kind(type_name), "Id");
            prefix.and_then(|prefix| value.strip_prefix(prefix)).is_some_and(|rest| rest.starts_with('-'))
        };
        self.fitting_types(declared, if is_id { stems } else { &[] }, fits)
    }

    /// Returns the type of the same service that a stem names, unless the schema also allows another.
    fn sibling(&self, declared: &[&str], stems: &[&str]) -> Option<&'f str> {
        let (service, _) = self.resource.name.rsplit_once("::")?;
        let is_named = |type_name: &&str| {
            let rest = type_name.strip_prefix(service).and_then(|rest| rest.strip_prefix("::"));
            rest.is_some_and(|rest| stems.iter().any(|stem| stem.eq_ignore_ascii_case(rest)))
        };
        let sibling = self.library.type_names().find(is_named)?;
        declared.iter().all(|type_name| *type_name == sibling).then_some(sibling)
    }
}

/// Returns the types in a node's `format`, such as `AWS::EC2::VPC.Id`, and `relationshipRef`.
fn declared_types(node: &Value) -> impl Iterator<Item = &str> {
    let format = node["format"].as_str().filter(|format| format.contains("::"));
    let by_format = format.and_then(|format| format.split('.').next());
    by_format.into_iter().chain(node["relationshipRef"]["typeName"].as_str())
}

fn ends_with_kind(stem: &str, type_name: &str) -> bool {
    let kind = kind(type_name);
    let end = stem.len().checked_sub(kind.len()).and_then(|start| stem.get(start..));
    end.is_some_and(|end| end.eq_ignore_ascii_case(kind))
}

/// The second part of a type name.
pub(crate) fn namespace(type_name: &str) -> &str {
    type_name.split("::").nth(1).unwrap_or_default()
}

/// The last part of a type name.
pub(crate) fn kind(type_name: &str) -> &str {
    type_name.rsplit_once(':').map_or(type_name, |(_, kind)| kind)
}
