//! The resources whose loss a consent still allows. Nothing else shows a consent that was set and then not used.

use aws::config::consent::{self, Consents};

use super::records::{Record, Records};
use super::{Finding, Kind};
use crate::stack::ForceDestroy;

pub(super) fn find(records: &Records, consents: &Consents) -> Vec<Finding> {
    if consents.digests.is_empty() {
        return Vec::new();
    }
    let current = records.current().map(|record| (record, ""));
    let all = current.chain(records.replaced().map(|record| (record, "its old resource")));
    let covered = all.filter(|(record, _)| is_covered(record, consents));
    covered.map(|(record, detail)| Finding::about(Kind::UnusedConsent, record, detail)).collect()
}

fn is_covered(record: &Record, consents: &Consents) -> bool {
    let own = consent::of_record(&record.urn, &record.id, record.stored.state.created_at);
    let mut inputs = record.inputs.clone();
    ForceDestroy::remove(record.token(), &mut inputs);
    let of_inputs = consent::of_inputs(&record.urn, &inputs);
    let is_spent = record.stored.spent.contains(&of_inputs);
    consents.digests.contains(&own) || (consents.digests.contains(&of_inputs) && !is_spent)
}
