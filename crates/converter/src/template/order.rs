//! Sorts declarations so that each follows its dependencies, and otherwise keeps the template's order.

use std::collections::HashMap;

use super::{Condition, Resource};
use crate::diagnostic::{Diagnostics, Location, error};

/// The most names that the message about a cycle lists.
const MAX_LISTED: usize = 10;

struct Declaration<'d> {
    name: &'d str,
    at: &'d Location,
    dependencies: Vec<&'d str>,
}

pub(super) fn resources(resources: Vec<Resource>, diagnostics: &mut Diagnostics) -> Vec<Resource> {
    let declarations =
        resources.iter().map(|it| Declaration { name: &it.name, at: &it.at, dependencies: it.dependencies() });
    let order = sort(&declarations.collect::<Vec<_>>(), diagnostics);
    reorder(resources, order).collect()
}

pub(super) fn conditions(
    conditions: Vec<(String, Condition, Location)>,
    diagnostics: &mut Diagnostics,
) -> Vec<(String, Condition)> {
    let mut declarations = Vec::new();
    for (name, condition, at) in &conditions {
        let mut dependencies = Vec::new();
        condition.walk(&mut |operand| {
            if let Condition::Named(name) = operand {
                dependencies.push(name.as_str());
            }
        });
        declarations.push(Declaration { name, at, dependencies });
    }
    let order = sort(&declarations, diagnostics);
    reorder(conditions, order).map(|(name, condition, _)| (name, condition)).collect()
}

fn reorder<T>(items: Vec<T>, order: Vec<usize>) -> impl Iterator<Item = T> {
    let mut items: Vec<_> = items.into_iter().map(Some).collect();
    order.into_iter().filter_map(move |index| items[index].take())
}

#[derive(Clone, Copy)]
enum Mark {
    New,
    /// With its position in the current path.
    Open(usize),
    Done,
}

/// A depth-first search without recursion, because a chain can be as long as the template.
fn sort(declarations: &[Declaration], diagnostics: &mut Diagnostics) -> Vec<usize> {
    let indices: HashMap<_, _> = declarations.iter().enumerate().map(|(index, it)| (it.name, index)).collect();
    let mut marks = vec![Mark::New; declarations.len()];
    let mut order = Vec::new();

    for start in 0..declarations.len() {
        if !matches!(marks[start], Mark::New) {
            continue;
        }
        marks[start] = Mark::Open(0);
        let mut path = vec![(start, declarations[start].dependencies.iter())];
        while let Some((current, remaining)) = path.last_mut() {
            let Some(&next) = remaining.find_map(|name| indices.get(name)) else {
                marks[*current] = Mark::Done;
                order.push(*current);
                path.pop();
                continue;
            };

            match marks[next] {
                Mark::New => {
                    marks[next] = Mark::Open(path.len());
                    path.push((next, declarations[next].dependencies.iter()));
                }
                Mark::Open(position) => {
                    let cycle = &path[position..];
                    let mut names: Vec<_> =
                        cycle.iter().take(MAX_LISTED).map(|(it, _)| declarations[*it].name).collect();
                    names.extend((cycle.len() > MAX_LISTED).then_some("…"));
                    names.push(declarations[next].name);
                    let message = format!("circular dependency: {}", names.join(" → "));
                    let help = "remove one of these references, or move it to a declaration of its own";
                    diagnostics.report(error(declarations[next].at, message, help));
                }
                Mark::Done => {}
            }
        }
    }

    order
}
