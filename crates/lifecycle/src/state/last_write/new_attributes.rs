//! Accepts the attributes that AWS introduces after the last write.
//!
//! For example, a load balancer is written with `[a]` and reads back as `[a, x]`. A year later it reads as `[a, x, y]`.
//! Only AWS can add a key to that list, and no update removes one, so `y` joins the record with its current value. A later
//! change of that value is drift.
//!
//! If someone sets `y` before the first read that has it, their value therefore counts as AWS's default.
//! An edit of the list likewise takes the attributes that the program omits for AWS's defaults, even if someone has set
//! them. Only an attribute that the program lists is certain to be checked for drift.

use std::collections::HashSet;

use value::{Map, Value};

use super::{Forms, LastWrite};
use crate::model::place::unsecret_mut;
use crate::model::resource_type::ResourceType;
use crate::model::{tags, writes};

impl LastWrite {
    /// Adds the attributes of `live` whose keys are in neither `inputs`, the `earlier` read nor the record.
    pub(crate) fn with_new_attributes(
        mut self,
        resource_type: ResourceType,
        inputs: &Map,
        earlier: &Map,
        live: &Map,
    ) -> Self {
        for &name in writes::attribute_lists(resource_type.cfn_type()) {
            // An earlier read without the list does not show which keys are new.
            let [Some(input), Some(earlier), Some(live)] = [inputs, earlier, live].map(|side| side.get(name)) else {
                continue;
            };
            let recorded = self.confirmed.get(name).into_iter().flat_map(|forms| [forms.input, forms.output]);
            let known: HashSet<_> = recorded.chain([input, earlier]).flat_map(|list| tags::keys(Some(list))).collect();
            let is_new = |entry: &&Value| tags::key(entry).is_some_and(|key| !known.contains(key));
            let added: Vec<_> = live.unsecret().as_array().unwrap_or_default().iter().filter(is_new).cloned().collect();
            if added.is_empty() {
                continue;
            }

            if self.confirmed.get(name).is_none() {
                self.confirmed.insert(name, Forms { input, output: input });
            }
            // A tentative form lasts only while it equals the read.
            for table in [&mut self.confirmed, &mut self.tentative] {
                if let Some(Value::Array(entries)) = table.outputs.get_mut(name).map(unsecret_mut) {
                    entries.extend_from_slice(&added);
                }
            }
        }
        self
    }
}
