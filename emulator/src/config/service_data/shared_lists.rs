//! The format of `data/shared-lists.yaml`: lists that also show other resources.

use serde::Deserialize;
use serde_json::Value;

use super::handler_rules::Evidence;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SharedLists {
    pub(crate) children: Vec<ChildList>,
    attachments: Vec<Attachment>,
}

/// A list in which each resource of the `child` type has an entry.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[allow(dead_code, reason = "`source` and `evidence` only document the data")]
pub(crate) struct ChildList {
    pub(crate) parent: String,
    /// A top-level property of the parent.
    pub(crate) list: String,
    pub(crate) child: String,
    /// A property of the child, and the parent's property that it equals. The first that the child has applies.
    pub(crate) references: Vec<(String, String)>,
    /// The properties that identify an entry. Like `values`, they have the same names in the child.
    pub(crate) key: Vec<String>,
    #[serde(default)]
    pub(crate) values: Vec<String>,
    /// A default entry, which the creation of a child removes.
    pub(crate) displaces: Option<Value>,
    /// Whether the parent's delete handler removes the children first.
    #[serde(default)]
    pub(crate) cascades: bool,
    source: String,
    evidence: Evidence,
}

/// Two types, each with a top-level list of the other's primary identifiers.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[allow(dead_code, reason = "`source` and `evidence` only document the data")]
struct Attachment {
    ends: [(String, String); 2],
    source: String,
    evidence: Evidence,
}

/// An attachment as one of its types sees it.
pub(crate) struct AttachmentEnd<'d> {
    pub(crate) list: &'d str,
    pub(crate) other_type: &'d str,
    pub(crate) other_list: &'d str,
}

impl SharedLists {
    pub(crate) fn attachments(&self, type_name: &str) -> impl Iterator<Item = AttachmentEnd<'_>> {
        let directions = self.attachments.iter().flat_map(|Attachment { ends: [a, b], .. }| [(a, b), (b, a)]);
        directions
            .filter(move |((own_type, _), _)| own_type == type_name)
            .map(|((_, list), (other_type, other_list))| AttachmentEnd { list, other_type, other_list })
    }

    /// Returns the names of a type's shared lists.
    pub(crate) fn names(&self, type_name: &str) -> impl Iterator<Item = &str> {
        let with_children = self.children.iter().filter(move |rule| rule.parent == type_name);
        with_children.map(|rule| rule.list.as_str()).chain(self.attachments(type_name).map(|end| end.list))
    }

    /// Whether a write to a resource of this type can change another resource.
    pub(crate) fn involve(&self, type_name: &str) -> bool {
        self.names(type_name).next().is_some() || self.children.iter().any(|rule| rule.child == type_name)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::config::service_data::ServiceData;
    use crate::schema::library::SchemaSource;
    use crate::schema::stale::assert_few_stale;
    use crate::schema::{InstancePath, Library};

    #[test]
    fn shared_lists_match_the_schemas() {
        let library = Library::load(&SchemaSource::Embedded).expect("run `make generate` first");
        let lists = ServiceData::load().unwrap().shared_lists;
        let mut paths: Vec<(&str, String)> = Vec::new();
        for rule in &lists.children {
            for (own, parents) in &rule.references {
                paths.extend([(&*rule.child, own.clone()), (&*rule.parent, parents.clone())]);
            }
            let displaced = rule.displaces.clone().unwrap_or_else(|| json!({}));
            for name in rule.key.iter().chain(&rule.values).chain(displaced.as_object().unwrap().keys()) {
                paths.extend([(&*rule.child, name.clone()), (&*rule.parent, format!("{}/*/{name}", rule.list))]);
            }
        }
        let ends = lists.attachments.iter().flat_map(|attachment| &attachment.ends);
        paths.extend(ends.map(|(type_name, list)| (type_name.as_str(), format!("{list}/*"))));
        let is_missing = |(type_name, path): &&(&str, String)| {
            let path = InstancePath::parse(&format!("/properties/{path}")).unwrap();
            library.get(type_name).is_none_or(|resource| resource.node(&path).is_none())
        };
        let missing: Vec<String> = paths.iter().filter(is_missing).map(|path| format!("{path:?}")).collect();
        assert_few_stale(&missing, paths.len());
    }
}
