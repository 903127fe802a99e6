//! The entries that a separate resource adds to the shared list of another, from `compat/separate-entries.tsv`.

use value::Value;

use super::records::Record;
use crate::model::shared_lists::{self, SharedList};

const TABLE: &str = include_str!("../../../compat/separate-entries.tsv");

/// A row of the table, which explains each column.
pub(super) struct Row {
    pub(super) list: &'static SharedList,
    pub(super) token: &'static str,
    pub(super) condition: Option<(&'static str, &'static str)>,
    pub(super) owner: &'static str,
    /// Pairs of a key of the entry and a property of the separate resource.
    pub(super) sources: Vec<(&'static str, &'static str)>,
}

pub(super) fn rows() -> impl Iterator<Item = Row> {
    TABLE.lines().filter(|line| !line.starts_with('#')).filter_map(|line| {
        let mut cells = line.split('\t');
        let (cfn_type, path) = (cells.next()?, cells.next()?);
        let mut resource = cells.next()?.split(' ');
        Some(Row {
            list: shared_lists::of(cfn_type).find(|list| list.path == path)?,
            token: resource.next()?,
            condition: resource.next().and_then(|condition| condition.split_once('=')),
            owner: cells.next()?,
            sources: cells.next().unwrap_or_default().split(' ').filter_map(|pair| pair.split_once('=')).collect(),
        })
    })
}

impl Row {
    /// The ids, names or ARNs of the resources whose list gets the entries.
    pub(super) fn owners<'r>(&self, separate: &'r Record) -> impl Iterator<Item = &'r str> + use<'r> {
        let input = |name: &str| separate.inputs.get(name);
        let applies = self.condition.is_none_or(|(name, value)| input(name).and_then(Value::as_str) == Some(value));
        elements(input(self.owner).filter(|_| applies)).iter().filter_map(Value::as_str)
    }

    pub(super) fn entries(&self, separate: &Record) -> Vec<Value> {
        let values = |name: &str| elements(separate.inputs.get(name).or_else(|| separate.outputs.get(name)));
        if let [(".", property)] = self.sources[..] {
            return values(property).to_vec();
        }

        let mut entries = vec![separate.inputs.clone()];
        for (key, property) in &self.sources {
            let mut extended = Vec::new();
            for (entry, value) in entries.iter().flat_map(|entry| values(property).iter().map(move |it| (entry, it))) {
                let mut entry = entry.clone();
                match key.split_once('/') {
                    Some((parent, name)) => entry.insert(parent.to_owned(), Value::object([(name, value.clone())])),
                    None => entry.insert((*key).to_owned(), value.clone()),
                };
                extended.push(entry);
            }
            entries = extended;
        }
        entries.into_iter().map(Value::from).collect()
    }
}

/// The elements of a list, or a single value as one element. The classic provider stores an unset string as empty.
fn elements(value: Option<&Value>) -> &[Value] {
    let value = value.filter(|value| !value.is_null() && value.as_str() != Some(""));
    value.map_or(&[], |value| value.as_array().unwrap_or(std::slice::from_ref(value)))
}
