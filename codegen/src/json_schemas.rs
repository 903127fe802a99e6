//! Derives the JSON Schemas in `docs/schemas`, which editors use to validate the hand-written input files.

use schemars::{SchemaGenerator, generate::SchemaSettings};
use semantics::Tables;

use crate::fetch::lock::Lock;
use lowering::source::overlay::Overlay;
use lowering::source::semantics::equality::EqualityRule;
use lowering::source::semantics::name_limits::NameLimit;
use lowering::source::semantics::sets::SetRules;
use lowering::source::yaml::Located;

/// Returns each schema's file name and contents.
#[must_use]
pub fn all() -> Vec<(&'static str, String)> {
    // Draft 7 has the widest editor support.
    let generator = SchemaGenerator::new(SchemaSettings::draft07());
    let schemas = [
        ("equality.schema.json", generator.clone().into_root_schema_for::<Vec<Located<EqualityRule>>>()),
        ("lock.schema.json", generator.clone().into_root_schema_for::<Lock>()),
        ("name-limits.schema.json", generator.clone().into_root_schema_for::<Vec<Located<NameLimit>>>()),
        ("overlay.schema.json", generator.clone().into_root_schema_for::<Overlay>()),
        ("sets.schema.json", generator.clone().into_root_schema_for::<SetRules>()),
    ];
    let schemas = schemas.into_iter().chain(Tables::json_schemas(&generator));
    schemas.map(|(name, schema)| (name, format!("{:#}\n", schema.to_value()))).collect()
}
