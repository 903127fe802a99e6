//! JSON schemas of `Template` and `Detail`, which have custom deserializers.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};

use super::template::Template;
use crate::config::Detail;

impl JsonSchema for Template {
    fn schema_name() -> Cow<'static, str> {
        Cow::Borrowed("Template")
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "description": "A string with placeholders in braces: a property, {region}, {account}, {hex:17} and others.",
            "type": "string",
        })
    }
}

impl JsonSchema for Detail {
    fn schema_name() -> Cow<'static, str> {
        Cow::Borrowed("Detail")
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"description": "The level of detail of a model.", "type": "string", "enum": Detail::NAMES})
    }
}
