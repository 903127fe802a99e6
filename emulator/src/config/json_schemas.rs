//! Generates JSON schemas of profiles and data files, for use in editors.

use schemars::generate::SchemaSettings;
use schemars::{JsonSchema, SchemaGenerator};

use crate::config::ProfileFile;
use crate::config::service_data::file::ServiceFacts;
use crate::config::service_data::forms::ServiceForms;

/// Returns the file name and content of each schema in `docs/emulator/schemas/`.
pub fn json_schemas() -> Vec<(&'static str, String)> {
    vec![
        ("forms.schema.json", text::<ServiceForms>()),
        ("profile.schema.json", text::<ProfileFile>()),
        ("service.schema.json", text::<ServiceFacts>()),
    ]
}

/// Uses draft 7, which has the best editor support.
fn text<T: JsonSchema>() -> String {
    let schema = SchemaGenerator::new(SchemaSettings::draft07()).into_root_schema_for::<T>();
    format!("{:#}\n", schema.to_value())
}
