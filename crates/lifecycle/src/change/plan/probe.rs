//! The engine's probe of a dependent, before it deletes a resource that is replaced.
//!
//! The engine makes every top-level input that refers to that resource unknown, and calls Diff without a Check. If the
//! result is a replacement, it deletes the dependent and never asks again. For example, an Airflow environment lists a
//! security group in `networkConfiguration`, beside create-only subnets that stay the same. So an unknown input that is
//! only partly create-only is an update here. The Diff that follows the dependent's own Check can still replace it.

use value::Map;

use super::Plan;
use crate::model::place::Object;
use crate::model::requests::ChangeKind;
use crate::model::resource_type::ResourceType;

impl Plan {
    /// Turns the replacements that only create-only parts of an unknown input suggest into updates.
    pub(crate) fn limit_to_probe(&mut self, resource_type: ResourceType, news: &Map) {
        for (name, _) in news.iter().filter(|(_, value)| value.unsecret().is_unknown()) {
            if !Object::of(resource_type).member(name).1.is_immutable() && self.replaces.remove(name) {
                self.detailed.insert(name.clone(), ChangeKind::Update);
            }
        }
    }
}
