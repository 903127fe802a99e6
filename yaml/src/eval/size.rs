//! Limits on the size of values. Without them, variables that repeat each other grow exponentially.

use value::{Archive, ArchiveMember, ArchiveSource, Asset, AssetSource, MAX_DEPTH, Value};

use crate::diagnostic::{Result, Span, error};

const MAX_ELEMENTS: usize = 1_000_000;

/// The engine's limit on one message.
const MAX_MEBIBYTES: usize = 400;

/// The size of a value that is being built.
#[derive(Default)]
pub(super) struct Size {
    elements: usize,
    bytes: usize,
    depth: usize,
}

impl Size {
    /// Counts `part` and returns it, unless the total exceeds a limit.
    pub fn admit(&mut self, part: Value, span: Span) -> Result<Value> {
        self.value(&part, 1);
        self.reserve(0, 0, span).map(|()| part)
    }

    /// Checks the limits before an allocation.
    pub fn reserve(&self, elements: usize, bytes: usize, span: Span) -> Result<()> {
        let exceeded = if self.elements + elements > MAX_ELEMENTS {
            format!("{MAX_ELEMENTS} elements")
        } else if self.bytes.saturating_add(bytes) > MAX_MEBIBYTES << 20 {
            format!("{MAX_MEBIBYTES} MiB")
        } else if self.depth > MAX_DEPTH {
            format!("{MAX_DEPTH} levels of nesting")
        } else {
            return Ok(());
        };
        Err(error(span, format!("the value exceeds {exceeded}"))
            .help("look for variables that include each other repeatedly"))
    }

    fn count(&mut self, bytes: usize, depth: usize) {
        self.elements += 1;
        self.bytes += bytes;
        self.depth = self.depth.max(depth);
    }

    fn value(&mut self, value: &Value, depth: usize) {
        self.count(value.as_str().map_or(0, str::len), depth);
        match value {
            Value::Array(items) => items.iter().for_each(|item| self.value(item, depth + 1)),
            Value::Object(fields) => {
                self.bytes += fields.keys().map(String::len).sum::<usize>();
                fields.values().for_each(|field| self.value(field, depth + 1));
            }
            Value::Secret(inner) => self.value(inner, depth + 1),
            Value::Output(output) => output.value.iter().for_each(|inner| self.value(inner, depth + 1)),
            Value::Asset(asset) => self.asset(asset, depth),
            Value::Archive(archive) => self.archive(archive, depth),
            Value::Null
            | Value::Bool(_)
            | Value::Number(_)
            | Value::String(_)
            | Value::Unknown(_)
            | Value::Reference(_) => {}
        }
    }

    fn asset(&mut self, asset: &Asset, depth: usize) {
        if let AssetSource::Text(text) | AssetSource::Path(text) | AssetSource::Uri(text) = &asset.source {
            self.count(text.len(), depth);
        }
    }

    fn archive(&mut self, archive: &Archive, depth: usize) {
        let ArchiveSource::Members(members) = &archive.source else { return };
        for (name, member) in members {
            self.count(name.len(), depth);
            match member {
                ArchiveMember::Asset(asset) => self.asset(asset, depth + 1),
                ArchiveMember::Archive(archive) => self.archive(archive, depth + 1),
            }
        }
    }
}
