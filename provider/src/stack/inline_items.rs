//! Spares the Delete of a separate resource whose item the program now lists inline.
//!
//! For example, one commit removes the `RolePolicy` named `logs`, and adds that policy to the role's `policies`. In AWS
//! both are one policy, and the Delete comes last.

use lifecycle::DiffRequest;
use lifecycle::model::IgnoreChanges;
use lifecycle::model::shared_lists::{self, SharedList};
use value::{Map, Value};

use super::{Entry, Stack};
use crate::claims::{Fact, Key};
use crate::resources::Kind;

impl Stack<'_> {
    /// Records the items that the program lists. An ignored list is the state's.
    pub(super) fn claim_items(self, entry: &Entry, request: &DiffRequest) {
        let Kind::Standard(resource_type) = entry.kind else { return };
        for list in shared_lists::of(resource_type.cfn_type()).filter(|list| list.separate.is_some()) {
            let items = list.entries(&request.news).unwrap_or_default();
            if !items.is_empty() && !IgnoreChanges::parse(&request.ignore_changes).overlaps_property(&list.name()) {
                let keys = list.keys(items);
                let fact = Fact::lists(&self.list_key(list, entry, &entry.id), keys.iter().map(|key| key.id()));
                self.records.claims.announce(fact);
            }
        }
    }

    /// The name of the list in which the program has the item of this separate resource.
    pub(super) fn inline_list(self, entry: &Entry, inputs: &dyn Fn() -> Map) -> Option<String> {
        let Kind::Standard(resource_type) = entry.kind else { return None };
        let (list, (_, owner)) = shared_lists::all().iter().find_map(|list| {
            Some((list, list.separate.filter(|(cfn_type, _)| *cfn_type == resource_type.cfn_type())?))
        })?;
        let inputs = Value::from(inputs());
        let owner =
            inputs.as_object()?.iter().find(|(name, _)| name.eq_ignore_ascii_case(owner))?.1.unsecret().as_str()?;
        self.records.claims.lists(&self.list_key(list, entry, owner), list.key(&inputs).id()).then(|| list.name())
    }

    fn list_key(self, list: &SharedList, entry: &Entry, owner: &str) -> Key {
        let owner = if list.cfn_type.starts_with("AWS::IAM::") { owner.to_lowercase() } else { owner.to_owned() };
        Key::new(list.cfn_type, &entry.region, &format!("{}/{owner}/{}", self.account().unwrap_or_default(), list.path))
    }
}
