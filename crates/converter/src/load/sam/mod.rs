//! Expands the SAM transform with AWS's translator, the Python package `aws-sam-translator`.

mod artifacts;
mod locations;
mod python;

use std::collections::HashSet;

use crate::diagnostic::{Diagnostics, Location, error, warning};
use crate::document::edit::{get_mut, set};
use crate::document::{Kind, Node};

const TRANSFORM: &str = "AWS::Serverless-2016-10-31";

/// Returns the template with its SAM resources expanded, or unchanged if it does not use SAM.
/// Also returns the parameters whose defaults the expansion has used.
pub(super) fn expand(
    mut root: Node,
    region: Option<&str>,
    diagnostics: &mut Diagnostics,
) -> Option<(Node, HashSet<String>)> {
    let (sam, other_transforms): (Vec<_>, _) = transforms(&root).into_iter().partition(is_sam);
    let Some(Node { at, .. }) = sam.first() else { return Some((root, HashSet::new())) };
    let warnings = artifacts::replace_local(&mut root);
    let mut response = diagnostics.check(python::translate(&root, region, at))?;

    for message in strings(&response, "errors") {
        let at = message
            .split_once("Resource with id [")
            .and_then(|(_, rest)| rest.split_once(']'))
            .map_or(at, |(id, _)| locations::declaration(&root, "Resources", id).unwrap_or(at));
        let help = "correct the template, or convert the deployed stack with `--stack NAME`";
        diagnostics.report(error(at, format!("the SAM translator rejects the template: {message}"), help));
    }
    let fixed: HashSet<_> = strings(&response, "fixed").map(str::to_owned).collect();
    for name in strings(&response, "fixed") {
        diagnostics.report(warning(
            locations::declaration(&root, "Parameters", name).unwrap_or(at),
            format!("SAM needs the value of `{name}` to expand the template, so the program accepts only its default"),
            "for another value, change the default and convert again",
        ));
    }
    let mut expanded = std::mem::replace(get_mut(&mut response, "template")?, null(at));
    warnings.into_iter().for_each(|warning| diagnostics.report(warning));
    locations::restore(&mut expanded, &root, at);
    // The translator removes the whole section.
    if !other_transforms.is_empty() {
        set(&mut expanded, "Transform", Kind::List(other_transforms));
    }
    Some((expanded, fixed))
}

fn transforms(root: &Node) -> Vec<Node> {
    root.get("Transform").map(|node| node.items().unwrap_or(std::slice::from_ref(node)).to_vec()).unwrap_or_default()
}

fn is_sam(transform: &Node) -> bool {
    transform.get("Name").unwrap_or(transform).text().is_ok_and(|name| name == TRANSFORM)
}

fn strings<'a>(response: &'a Node, key: &str) -> impl Iterator<Item = &'a str> {
    let items = response.get(key).and_then(|list| list.items().ok()).unwrap_or_default();
    items.iter().filter_map(|item| item.text().ok())
}

fn null(at: &Location) -> Node {
    Node { at: at.clone(), kind: Kind::Null }
}
