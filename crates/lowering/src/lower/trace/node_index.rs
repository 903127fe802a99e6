//! Maps schema nodes to their JSON pointers.

use crate::lower::pointers::{children, members};
use cfn::{Node, ResourceSchema, escape_token};
use std::collections::HashMap;

/// An index of the nodes under one schema's properties and definitions.
#[derive(Debug)]
pub(crate) struct NodeIndex<'a> {
    nodes: Vec<(&'a Node, String)>,
    by_address: HashMap<*const Node, usize>,
    by_pointer: HashMap<String, usize>,
}

impl<'a> NodeIndex<'a> {
    pub(crate) fn new(schema: &'a ResourceSchema) -> NodeIndex<'a> {
        let mut stack = members("#/definitions", &schema.definitions);
        stack.extend(members("#/properties", &schema.properties));
        let mut table = NodeIndex { nodes: Vec::new(), by_address: HashMap::new(), by_pointer: HashMap::new() };
        while let Some((node, pointer)) = stack.pop() {
            stack.extend(children(node, &pointer));
            table.by_address.insert(std::ptr::from_ref(node), table.nodes.len());
            table.by_pointer.insert(pointer.clone(), table.nodes.len());
            table.nodes.push((node, pointer));
        }
        table
    }

    /// Returns a node's pointer, or `None` for a merged node.
    ///
    /// A copied node is found by content, preferring the property `name` and pointers under `near`.
    pub(crate) fn find(&self, node: &Node, near: &[&str], name: Option<&str>) -> Option<&str> {
        let pointer = |index: usize| self.nodes.get(index).map(|(_, pointer)| pointer.as_str());
        if let Some(index) = self.by_address.get(&std::ptr::from_ref(node)) {
            return pointer(*index);
        }
        let last = name.map(|name| format!("/properties/{}", escape_token(name)));
        let score = |pointer: &str| {
            let is_named = last.as_deref().is_none_or(|last| pointer.ends_with(last));
            let is_near = near.iter().any(|near| pointer.starts_with(near));
            (is_named, is_near)
        };
        let equal = self.nodes.iter().filter(|(other, _)| *other == node);
        let scored = equal.map(|(_, pointer)| (score(pointer), pointer.as_str()));
        // Break ties by pointer order.
        scored
            .min_by(|(one, first), (other, second)| other.cmp(one).then(first.cmp(second)))
            .map(|(_, pointer)| pointer)
    }

    /// Finds the `required` entry for `cfn_name` in the nodes at `pointers` or in the nodes composed of them.
    pub(crate) fn required_entry(&self, pointers: &[&str], cfn_name: &str) -> Option<String> {
        pointers.iter().find_map(|pointer| {
            let mut enclosing = Some(*pointer);
            while let Some(pointer) = enclosing {
                let node = self.by_pointer.get(pointer).and_then(|index| self.nodes.get(*index)).map(|(node, _)| *node);
                if let Some(index) = node.and_then(|node| node.required.iter().position(|name| name == cfn_name)) {
                    return Some(format!("{pointer}/required/{index}"));
                }
                enclosing = enclosing_composition(pointer);
            }
            None
        })
    }
}

/// Returns the pointer of the node that lists the one at `pointer` in `anyOf`, `oneOf` or `allOf`.
fn enclosing_composition(pointer: &str) -> Option<&str> {
    let (list, _) = pointer.rsplit_once('/')?;
    ["/anyOf", "/oneOf", "/allOf"].iter().find_map(|keyword| list.strip_suffix(keyword))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a test that cannot read its own schema has failed")]

    use super::*;
    use serde_json::json;

    #[test]
    fn nodes_are_found_by_identity_and_copies_by_content() {
        let schema = ResourceSchema::from_value(json!({
            "typeName": "AWS::Zoo::Cage",
            "properties": {"A/B": {"type": "array", "items": {"type": "string"}}, "C": {"type": "integer"}},
            "definitions": {"D": {"oneOf": [{}, {"properties": {"C": {"type": "integer"}}}]}}
        }))
        .unwrap();
        let table = NodeIndex::new(&schema);
        let list = schema.properties.get("A/B").unwrap();
        assert_eq!(table.find(list, &[], None), Some("#/properties/A~1B"));
        assert_eq!(table.find(list.items.first().unwrap(), &[], None), Some("#/properties/A~1B/items"));
        let copy = schema.properties.get("C").unwrap().clone();
        assert_eq!(table.find(&copy, &["#/definitions/D"], Some("C")), Some("#/definitions/D/oneOf/1/properties/C"));
        assert_eq!(table.find(&copy, &["#/properties"], Some("C")), Some("#/properties/C"));
        let other = Node { description: Some("new".to_owned()), ..copy };
        assert_eq!(table.find(&other, &[], Some("C")), None);
    }
}
