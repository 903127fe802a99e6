//! Sorts nodes by their dependencies and reports cycles.

use super::scope::Scope;
use crate::error::{Error, Result};
use crate::program::{Expr, Node, NodeId, Program};

#[derive(Clone, Copy, PartialEq)]
enum Visit {
    New,
    InProgress,
    Done,
}

/// A depth-first search with an explicit stack, because a chain of references can be arbitrarily long.
pub(super) fn sort(program: &Program, scope: &Scope<'_>) -> Result<Vec<NodeId>> {
    let mut edges: Vec<_> = program.nodes.iter().map(dependencies).collect();
    let mut visits = vec![Visit::New; edges.len()];
    let mut order = Vec::new();
    for root in 0..edges.len() {
        let mut path = Vec::from_iter((visits[root] == Visit::New).then_some(root));
        while let Some(&id) = path.last() {
            visits[id] = Visit::InProgress;
            match edges[id].pop().map(|next| (next, visits[next])) {
                Some((next, Visit::New)) => path.push(next),
                Some((next, Visit::InProgress)) => return Err(cycle(scope, &path, next)),
                Some((_, Visit::Done)) => {}
                None => {
                    visits[id] = Visit::Done;
                    order.extend(path.pop());
                }
            }
        }
    }
    Ok(order)
}

fn dependencies(node: &Node) -> Vec<NodeId> {
    let options = node.resource.iter().flat_map(|resource| resource.depends_on.iter().chain(&resource.provider));
    let mut ids: Vec<_> = options.copied().collect();
    node.value.walk(&mut |expr| {
        if let Expr::Variable(id) | Expr::Attribute(id, _) = expr {
            ids.push(*id);
        }
    });
    ids
}

fn cycle(scope: &Scope<'_>, path: &[NodeId], start: NodeId) -> Error {
    let ids = path.iter().copied().skip_while(|&id| id != start).chain([start]);
    let names = ids.map(|id| scope.declarations[id].name.as_str()).collect::<Vec<_>>().join(" -> ");
    Error::invalid(
        &scope.declarations[start].location,
        format!("dependency cycle {names}; remove one of the references"),
    )
}
