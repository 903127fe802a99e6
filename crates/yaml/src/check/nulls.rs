//! Null properties in free-form JSON.
//!
//! Both hosts omit null properties. In a schema's object that means "unset", but in a document a null can be data:
//! a state machine without its `ResultPath: null` behaves differently. Sending it would change deployed programs, so
//! the run stops.

use std::mem::discriminant;

use value::Value;

use super::{Checker, Inferred};
use crate::ast::{Expr, ExprKind};
use crate::diagnostic::error;
use crate::packages::types::Ty;

impl<'a> Checker<'a> {
    /// Reports `key: null` in a free-form part of `properties`, or in a variable used there. Objects with computed
    /// keys are not searched.
    pub(super) fn report_dropped_nulls(&self, properties: &Expr, ty: Ty) {
        let mut visited = self.searched_for_nulls.borrow_mut();
        let mut pending = vec![(self.type_of(properties), ty)];
        while let Some((found, ty)) = pending.pop() {
            let expr = match found {
                Inferred::Written(expr) if visited.insert((std::ptr::from_ref(expr), discriminant(&ty))) => expr,
                Inferred::Either(members) => {
                    pending.extend(members.iter().map(|member| (member.clone(), ty.clone())));
                    continue;
                }
                _ => continue,
            };

            match &expr.kind {
                ExprKind::List(items) => pending.extend(items.iter().map(|item| (self.type_of(item), ty.item()))),
                ExprKind::For(each) if each.key.is_none() => pending.push((self.type_of(&each.value), ty.item())),
                ExprKind::For(each) => pending.push((self.type_of(&each.value), self.packages.field_type(&ty, ""))),
                ExprKind::Object(object) => {
                    for (key, field) in &object.fields {
                        let field_type = self.packages.field_type(&ty, key);
                        let is_free_form = matches!(field_type, Ty::Any) && !declares(&ty, key);
                        // A null in place of a merged value is the only way to remove that key.
                        if is_free_form
                            && !field.overrides_merged
                            && matches!(field.value.kind, ExprKind::Literal(Value::Null))
                        {
                            let help = "remove the key if it is unset; to send the null, pass the document as a \
                                        string, with `fn::toJSON`";
                            let omitted = error(field.key_span, format!("`{key}` is null, so it would not be sent"));
                            self.diagnostics.report(omitted.help(help));
                        }
                        pending.push((self.type_of(&field.value), field_type));
                    }
                }
                _ => {}
            }
        }
    }
}

/// Whether the schema decides about the property `key` of a value of this type.
fn declares(ty: &Ty, key: &str) -> bool {
    match ty {
        Ty::Object(_) => true,
        Ty::Union(members) => members
            .iter()
            .any(|member| matches!(member, Ty::Object(object) if object.schema.properties.contains_key(key))),
        _ => false,
    }
}
