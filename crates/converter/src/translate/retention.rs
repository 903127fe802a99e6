//! Deletion policies. A resource that CloudFormation would retain or snapshot gets `retainOnDelete`.
//!
//! Pulumi has one option for both deletion and replacement, and none that requests a snapshot, so any such policy retains.

use super::program::Translator;
use crate::diagnostic::warning;
use crate::pcl::{Operator, Term};
use crate::template::{Expr, ExprKind, Resource};

impl<'a> Translator<'a> {
    /// Returns the value of `retainOnDelete`, or `None` if the resource's own policies never retain it.
    pub(super) fn retention(&mut self, resource: &'a Resource) -> Option<Term> {
        let policies = [&resource.deletion_policy, &resource.update_replace_policy];
        let is_default_snapshot =
            snapshots_by_default(resource) && resource.deletion_policy.as_ref().is_none_or(Expr::may_be_absent);
        let mut may_snapshot = is_default_snapshot;
        for policy in policies.into_iter().flatten() {
            policy.walk(&mut |expr| may_snapshot |= expr.constant() == Some("Snapshot"));
        }
        if may_snapshot {
            let message =
                format!("`{}` is retained, because no Pulumi option requests a final snapshot", resource.name);
            self.diagnostics.report(warning(&resource.at, message, "when you remove it, delete it in AWS yourself"));
        }

        let [on_delete, on_replace] = policies.map(|policy| policy.as_ref().map_or(Some("Delete"), Expr::constant));
        if !may_snapshot && on_delete == Some("Delete") && on_replace != Some("Delete") {
            let message = format!("`{}` is retained on deletion too, not only on replacement", resource.name);
            self.diagnostics.report(warning(&resource.at, message, "when you remove it, delete it in AWS yourself"));
        }

        if is_default_snapshot {
            return Some(Term::Boolean(true));
        }

        let mut reasons: Vec<_> = policies.into_iter().flatten().map(|policy| self.retains(policy)).collect();
        reasons.retain(|reason| *reason != Term::Boolean(false));
        reasons.dedup();
        // In a component, a computed `false` would override the policy of the nested stack itself.
        if reasons.contains(&Term::Boolean(true)) || (self.is_component && !reasons.is_empty()) {
            return Some(Term::Boolean(true));
        }
        if reasons.len() > 1 { Some(Term::Operation(Operator::Or, reasons)) } else { reasons.pop() }
    }

    fn retains(&mut self, policy: &'a Expr) -> Term {
        match (&policy.kind, policy.constant()) {
            (_, Some(text)) => Term::Boolean(text != "Delete"),
            (ExprKind::NoValue, _) => Term::Boolean(false),
            (ExprKind::If { condition, .. }, _) if self.eventual_conditions.classify(condition).is_some() => {
                self.retains_unknown(policy)
            }
            (ExprKind::If { condition, then, otherwise }, _) => match [self.retains(then), self.retains(otherwise)] {
                [then, otherwise] if then == otherwise => then,
                [Term::Boolean(true), Term::Boolean(false)] => self.condition(condition),
                [Term::Boolean(false), Term::Boolean(true)] => self.condition(condition).negated(),
                [then, otherwise] => Term::choice(self.condition(condition), then, otherwise),
            },
            _ if self.eventual_conditions.classify_operand(policy).is_some() => self.retains_unknown(policy),
            _ => {
                self.in_condition = true;
                let operands = vec![self.string(policy), Term::string("Delete")];
                self.in_condition = false;
                Term::Operation(Operator::NotEqual, operands)
            }
        }
    }

    /// A resource option cannot wait for an output.
    fn retains_unknown(&mut self, policy: &Expr) -> Term {
        let message = "this policy is not known when the program starts, so the resource is always retained";
        self.note(&policy.at, message.to_owned(), "when you remove it, delete it in AWS yourself");
        Term::Boolean(true)
    }
}

fn snapshots_by_default(resource: &Resource) -> bool {
    match resource.type_name.as_str() {
        "AWS::RDS::DBCluster" => true,
        "AWS::RDS::DBInstance" => !resource.property("DBClusterIdentifier").is_some_and(is_never_empty),
        _ => false,
    }
}

fn is_never_empty(value: &Expr) -> bool {
    match &value.kind {
        ExprKind::Ref(_) | ExprKind::Attribute(..) | ExprKind::ImportValue(_) => true,
        ExprKind::Concat(parts) => parts.iter().any(is_never_empty),
        _ => value.constant().is_some_and(|text| !text.is_empty()),
    }
}
