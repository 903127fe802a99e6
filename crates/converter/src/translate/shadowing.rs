//! Finds the variables that a generated `apply` would hide.
//!
//! Pulumi's generators name the parameters of a callback after the attributes that it waits for, whatever else it reads.
//! `"${domainName} -> ${site.domainName}"` becomes `lambda domain_name: f"{domain_name} -> {domain_name}"`.

use std::collections::{BTreeSet, HashSet};

use crate::pcl::{Body, Declaration, Term};

/// Returns the plain variables that share a value with an output of the same name. `outputs` are the other variables.
pub(super) fn hidden(declarations: &[Declaration], outputs: &HashSet<String>) -> BTreeSet<String> {
    let mut hidden = BTreeSet::new();
    for declaration in declarations {
        let values: Vec<&Term> = match &declaration.body {
            Body::Local(_, value) => vec![value],
            Body::Block { attributes, .. } => attributes.iter().map(|(_, value)| value).collect(),
        };
        values.into_iter().for_each(|value| search(value, outputs, &mut hidden));
    }
    hidden
}

/// A callback never spans the members of a written list or object.
fn search(value: &Term, outputs: &HashSet<String>, hidden: &mut BTreeSet<String>) {
    match value {
        Term::List(items) => return items.iter().for_each(|item| search(item, outputs, hidden)),
        Term::Object(entries) => return entries.iter().for_each(|(_, entry)| search(entry, outputs, hidden)),
        _ => {}
    }

    let (mut variables, mut parameters) = (Vec::new(), HashSet::new());
    value.any(&mut |term| {
        match term {
            Term::Name(name) if !outputs.contains(name) => variables.push(name.clone()),
            Term::Name(name) => _ = parameters.insert(key(name)),
            Term::Attribute(object, name) => {
                parameters.insert(key(name));
                // The name for two attributes that are named alike.
                parameters.extend(root(object).map(|root| key(&format!("{root}{name}"))));
            }
            Term::Index(operands) if root(&operands[0]).is_some_and(|root| outputs.contains(root)) => {
                if let Term::String(name) | Term::Name(name) = &operands[1] {
                    parameters.insert(key(name));
                }
            }
            Term::Matching(_, names, _) => parameters.extend(names.map(key)),
            _ => {}
        }
        false
    });

    hidden.extend(variables.into_iter().filter(|name| parameters.contains(&key(name))));
}

fn root(term: &Term) -> Option<&String> {
    match term {
        Term::Name(name) => Some(name),
        Term::Attribute(object, _) => root(object),
        Term::Index(operands) => root(&operands[0]),
        _ => None,
    }
}

/// Equates the names that a generator may confuse: Python's have no case, and an item takes its list's name in the singular.
fn key(name: &str) -> String {
    let name: String = name.chars().filter(char::is_ascii_alphanumeric).map(|it| it.to_ascii_lowercase()).collect();
    name.trim_end_matches(['s', 'e', 'i', 'y']).to_owned()
}
