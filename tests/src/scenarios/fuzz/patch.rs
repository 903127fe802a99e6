//! Fuzzes patch generation.

use provider::change::patch::{self, Update, verify};
use provider::model::convert::to_cfn;
use provider::model::place::Object;
use serde_json::Value as Json;
use value::{Map, Value};

use super::{documents, feature, size, thing};

/// Builds a patch from three documents: old inputs, new inputs and an optional live model. Panics if it does not apply.
pub fn run(data: &[u8]) -> u64 {
    let Some(resource) = thing::find(thing::TOKEN) else { return 0 };
    let mut documents = documents(data).into_iter();
    let (Some(old), Some(new)) = (documents.next(), documents.next()) else { return 0 };
    let (old, new) = (inputs(&old), inputs(&new));
    let model = documents.next().map_or_else(|| to_cfn(&old, Object::of(resource)), Ok);
    let Ok(model) = model else { return 1 };
    let update = Update { old: Some(&old), new: &new, model: &model };
    let Ok(patch) = patch::patch(resource, update) else { return 2 };
    let operations = patch.operations();
    let applied = verify::applied(&model, operations);
    assert!(applied.is_ok(), "{:?} on {model}: {operations:?}", applied.err());
    let kinds: Vec<&str> = operations.iter().take(4).filter_map(|operation| operation["op"].as_str()).collect();
    feature((kinds, size(operations.len())))
}

fn inputs(document: &Json) -> Map {
    match value::json::from_json(document) {
        Value::Object(properties) => properties,
        _ => Map::new(),
    }
}
