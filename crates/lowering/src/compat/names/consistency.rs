//! Checks that the name lock and the inventory are consistent.

use super::NameLock;
use crate::compat::inventory::{Inventory, TypeFacts, module_of};
use std::collections::BTreeSet;
use std::fmt;

/// Names found in only one of the lock and the inventory, which indicates a damaged file.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Disagreement {
    /// Locked names missing from the inventory.
    pub(crate) only_locked: Vec<String>,
    /// Locked modules missing from the inventory.
    pub(crate) modules_not_listed: BTreeSet<String>,
    /// Inventory names that the lock lacks or marks as removed.
    pub(crate) only_listed: Vec<String>,
}

impl NameLock {
    /// Compares the lock's current tokens (except getters), property names and enum values with the inventory's.
    ///
    /// # Errors
    ///
    /// [`Disagreement`] lists the names that either one lacks.
    pub fn agrees_with(&self, inventory: &Inventory) -> Result<(), Disagreement> {
        let locked = self.inventory();
        let (only_locked, only_listed) = (missing(&locked, inventory), missing(inventory, &locked));
        if only_locked.is_empty() && only_listed.is_empty() {
            return Ok(());
        }
        let listed: BTreeSet<&str> = tokens(inventory).map(module_of).collect();
        let modules = only_locked.iter().map(|name| module_of(name)).filter(|module| !listed.contains(module));
        Err(Disagreement { modules_not_listed: modules.map(str::to_owned).collect(), only_locked, only_listed })
    }
}

fn tokens(inventory: &Inventory) -> impl Iterator<Item = &str> {
    inventory.functions.iter().chain(inventory.resources.keys()).chain(inventory.types.keys()).map(String::as_str)
}

/// Returns the names missing from `other`. The members of a missing token are not listed.
fn missing(inventory: &Inventory, other: &Inventory) -> Vec<String> {
    let mut missing: Vec<String> = inventory.functions.difference(&other.functions).cloned().collect();
    let member = |token: &str, name: &str| format!("{token}.{name}");
    for (token, facts) in &inventory.resources {
        match other.resources.get(token) {
            None => missing.push(token.clone()),
            Some(other) => {
                let names = facts.properties.keys().filter(|name| !other.properties.contains_key(*name));
                missing.extend(names.map(|name| member(token, name)));
            }
        }
    }
    for (token, facts) in &inventory.types {
        match (facts, other.types.get(token)) {
            (TypeFacts::Object(members), Some(TypeFacts::Object(others))) => {
                let names = members.keys().filter(|name| !others.contains_key(*name));
                missing.extend(names.map(|name| member(token, name)));
            }
            (TypeFacts::Enum(members), Some(TypeFacts::Enum(others))) => {
                let names = members.keys().filter(|name| !others.contains_key(*name));
                missing.extend(names.map(|name| member(token, name)));
            }
            (TypeFacts::Object(_) | TypeFacts::Enum(_), _) => missing.push(token.clone()),
        }
    }
    missing
}

/// Joins the first `limit` names and counts the rest.
pub(super) fn abbreviate(names: &[String], limit: usize) -> String {
    let (shown, rest) = names.split_at(names.len().min(limit));
    let rest = if rest.is_empty() { String::new() } else { format!(" and {} more", rest.len()) };
    format!("{}{rest}", shown.join(", "))
}

impl fmt::Display for Disagreement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut parts = Vec::new();
        if !self.modules_not_listed.is_empty() {
            let modules: Vec<String> = self.modules_not_listed.iter().map(|module| format!("{module}.tsv")).collect();
            parts.push(format!("the inventory has no {}, while names.lock has its names", abbreviate(&modules, 3)));
        } else if !self.only_locked.is_empty() {
            parts.push(format!("the inventory lacks names that names.lock has: {}", abbreviate(&self.only_locked, 3)));
        }
        if !self.only_listed.is_empty() {
            parts.push(format!("names.lock lacks names that the inventory has: {}", abbreviate(&self.only_listed, 3)));
        }
        f.write_str(&parts.join("; "))
    }
}

impl std::error::Error for Disagreement {}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    const LOCK: &str = "module\tindex\t4\nfunction\tgetA\nobject\tTag\n\tkey\n\told\tOld\tgone\n\
        module\ts3\t5\nresource\tBucket\tAWS::S3::Bucket\t-\n\tname\nenum\tMode\n\ton\tOn\ngone\tobject\tRule\n\
        module\tsqs\t1\ngone\tresource\tQueue\tAWS::SQS::Queue\t-\nend\t3\n";

    #[test]
    fn detects_damage_to_either_file() {
        let lock = NameLock::parse(LOCK).unwrap();
        let whole = lock.inventory();
        assert_eq!(lock.agrees_with(&whole), Ok(()));

        let check = |damage: &dyn Fn(&mut Inventory), expected: &str| {
            let mut inventory = whole.clone();
            damage(&mut inventory);
            assert_eq!(lock.agrees_with(&inventory).unwrap_err().to_string(), expected);
        };

        check(
            &|all| drop(all.functions.pop_first()),
            "the inventory lacks names that names.lock has: aws-native:index:getA",
        );
        check(
            &|all| all.resources.values_mut().for_each(|one| one.properties.clear()),
            "the inventory lacks names that names.lock has: aws-native:s3:Bucket.name",
        );
        check(
            &|all| all.types.retain(|token, _| token.contains("Tag")),
            "the inventory lacks names that names.lock has: aws-native:s3:Mode",
        );
        check(
            &|all| {
                all.types.retain(|token, _| token.contains("Tag"));
                all.resources.clear();
            },
            "the inventory has no s3.tsv, while names.lock has its names",
        );
        check(
            &|all| *all = Inventory::default(),
            "the inventory has no index.tsv, s3.tsv, while names.lock has its names",
        );
        check(
            &|all| {
                for name in ["a", "b", "c", "d"] {
                    all.functions.insert(format!("aws-native:zoo:{name}"));
                }
            },
            "names.lock lacks names that the inventory has: aws-native:zoo:a, aws-native:zoo:b, aws-native:zoo:c and \
             1 more",
        );

        let as_enum = |all: &mut Inventory| {
            all.types.insert("aws-native:index:Tag".to_owned(), TypeFacts::Enum(Default::default()));
        };
        check(
            &as_enum,
            "the inventory lacks names that names.lock has: aws-native:index:Tag; names.lock lacks names that the \
             inventory has: aws-native:index:Tag",
        );
    }
}
