//! A part of the live model under both of its names: the passes decide by SDK names, and patch CloudFormation's.

use serde_json::Value as Json;
use value::{Map, Value};

/// A live object under CloudFormation and SDK names. Its secrets are unmarked, so it must not be printed.
#[derive(Clone, Copy)]
pub(super) struct LiveObject<'a> {
    pub(crate) model: &'a Json,
    pub(crate) live: &'a Map,
}

/// A live value of any type. Like a [`LiveObject`], it must not be printed.
#[derive(Clone, Copy)]
pub(super) struct LiveValue<'a> {
    /// Under CloudFormation names.
    pub(crate) model: &'a Json,
    /// Under SDK names.
    pub(crate) live: &'a Value,
}

/// A live value, if it exists.
pub(super) type Found<'a> = Option<LiveValue<'a>>;

impl<'a> LiveValue<'a> {
    /// Returns `None` unless the value exists under both names.
    pub(crate) fn of(model: Option<&'a Json>, live: Option<&'a Value>) -> Option<Self> {
        Some(Self { model: model?, live: live? })
    }
}

impl<'a> LiveObject<'a> {
    /// Looks up a property or map entry. A null counts as missing.
    pub(crate) fn get(self, cfn_name: &str, sdk_name: &str) -> Found<'a> {
        let model = self.model.get(cfn_name).filter(|model| !model.is_null())?;
        Some(LiveValue { model, live: self.live.get(sdk_name)? })
    }

    /// Wraps a child value if it is an object.
    pub(crate) fn object(found: Found<'a>) -> Option<Self> {
        let LiveValue { model, live } = found?;
        if !model.is_object() {
            return None;
        }
        Some(Self { model, live: live.as_object()? })
    }
}
