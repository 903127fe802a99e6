//! Derives `docs/schemas/*.schema.json`, which editors use to validate some of the hand-written input files.

use schemars::{JsonSchema, SchemaGenerator, generate::SchemaSettings};

use crate::fetch::lock::Lock;
use lowering::source::overlay::Overlay;
use lowering::source::semantics::equality::EqualityRule;
use lowering::source::semantics::name_limits::NameLimit;
use lowering::source::semantics::sets::SetRules;
use lowering::source::yaml::Located;

/// Returns each schema's file name and contents.
#[must_use]
pub fn all() -> Vec<(&'static str, String)> {
    vec![
        ("equality.schema.json", render::<Vec<Located<EqualityRule>>>()),
        ("lock.schema.json", render::<Lock>()),
        ("name-limits.schema.json", render::<Vec<Located<NameLimit>>>()),
        ("overlay.schema.json", render::<Overlay>()),
        ("sets.schema.json", render::<SetRules>()),
    ]
}

/// Renders a schema in draft 7, which has the widest editor support.
fn render<T: JsonSchema>() -> String {
    let schema = SchemaGenerator::new(SchemaSettings::draft07()).into_root_schema_for::<T>();
    format!("{:#}\n", schema.to_value())
}
