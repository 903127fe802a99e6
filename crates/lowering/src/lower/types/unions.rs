//! Lowers unions.
//!
//! The branches of a union have no names, so their types are named by position: `Target0Properties`,
//! `Target1Properties`. Programs use those names, but AWS may reorder the branches or insert one. Each object branch
//! therefore takes the number of the released type with the same properties, or else with the most in common.
//!
//! For example, `oneOf: [{Arn}, {Name}]` was released and becomes `oneOf: [{Id}, {Arn}, {Name}]`. `{Arn}` and `{Name}`
//! stay 0 and 1, and `{Id}` gets 2.

use super::{TypeBuilder, Typed};
use crate::compat::inventory::Members;
use crate::lower::combine::flatten;
use crate::package::TypeSpec;
use crate::package::rules::Rule;
use crate::source::error::LowerError;
use cfn::Node;
use std::borrow::Cow;
use std::collections::HashSet;

impl TypeBuilder<'_> {
    /// Lowers `anyOf` or `oneOf`.
    ///
    /// Inline alternatives are named by number. If only one has such a name, it is lowered again without the number.
    /// The numbered type stays registered because published SDKs have it.
    pub(super) fn union(&mut self, parent: &str, node: &Node) -> Result<Typed, LowerError> {
        let mut branches = self.number_branches(parent, flatten(node));
        branches.sort_by_key(|(number, _)| *number);

        let mut arms: Vec<Typed> = Vec::with_capacity(branches.len());
        let mut seen = HashSet::with_capacity(branches.len());
        for (number, branch) in &branches {
            let arm = self.type_as(self.released_arm(branch), &format!("{parent}{number}"), branch)?;
            if seen.insert(arm.spec.clone()) {
                arms.push(arm);
            }
        }

        let mut numbered_arms = arms.iter().enumerate().filter(|(index, arm)| {
            let token = arm.spec.token();
            token.is_some_and(|token| token.ends_with("Properties") || token.ends_with(&format!("{parent}{index}")))
        });
        if let (Some((index, _)), None) = (numbered_arms.next(), numbered_arms.next()) {
            // The index counts distinct types but selects from all branches, so it is off after a duplicate branch.
            // Published types depend on this behavior.
            if let Some((_, branch)) = branches.get(index) {
                self.note(Rule::RenamedAlternative);
                let renamed = self.type_as(self.released_arm(branch), parent, branch)?;
                if let Some(arm) = arms.get_mut(index) {
                    *arm = renamed;
                }
            }
        }

        if arms.len() == 1
            && let Some(arm) = arms.pop()
        {
            return Ok(arm);
        }
        Ok(Typed::union(arms))
    }

    /// Returns the part of the released type that a branch corresponds to. Objects are matched by number instead.
    fn released_arm(&self, branch: &Node) -> Option<TypeSpec> {
        let arms = match self.released.as_ref()? {
            scalar @ (TypeSpec::Any | TypeSpec::String) => return Some(scalar.clone()),
            TypeSpec::Union(arms) => arms.as_slice(),
            other => std::slice::from_ref(other),
        };
        let branch = self.schema.resolve(branch)?;
        let mut candidates = arms.iter().filter(|arm| match arm {
            TypeSpec::Array(_) => !branch.items.is_empty(),
            TypeSpec::Map(_) => branch.map_value().is_some(),
            TypeSpec::Union(_) => branch.is_union(),
            _ => false,
        });
        candidates.next().filter(|_| candidates.next().is_none()).cloned()
    }

    /// Gives each object branch the number that it was released with, and the other branches the free numbers.
    fn number_branches<'n>(&self, parent: &str, branches: Vec<Cow<'n, Node>>) -> Vec<(usize, Cow<'n, Node>)> {
        let released =
            |number: usize| self.baseline.unshared_object(&self.token(&format!("{parent}{number}Properties")));
        let candidates = (0..).take_while(|number| *number < branches.len() || released(*number).is_some());
        let mut unmatched: Vec<_> = candidates.filter_map(|number| Some((number, released(number)?))).collect();
        let mut numbers = vec![None; branches.len()];
        for exact in [true, false] {
            for (branch, number) in branches.iter().zip(&mut numbers).filter(|(_, number)| number.is_none()) {
                *number = closest_arm(branch, &unmatched, exact).map(|index| unmatched.remove(index).0);
            }
        }
        let mut free = (0..).filter(|number| released(*number).is_none());
        numbers.into_iter().filter_map(|number| number.or_else(|| free.next())).zip(branches).collect()
    }
}

/// Finds the first released arm with exactly the branch's properties if `exact`, or else with the most in common.
fn closest_arm(branch: &Node, arms: &[(usize, &Members)], exact: bool) -> Option<usize> {
    let shared = |arm: &Members| arm.values().filter(|facts| branch.properties.contains(&facts.cfn_name)).count();
    if exact {
        return arms.iter().position(|(_, arm)| arm.len() == branch.properties.len() && shared(arm) == arm.len());
    }
    let overlaps = arms.iter().map(|(_, arm)| shared(arm)).enumerate().filter(|(_, count)| *count > 0);
    overlaps.rev().max_by_key(|(_, count)| *count).map(|(index, _)| index)
}
