//! Inspects and reloads the resource schemas.

use serde_json::Value;

use super::Admin;
use crate::error::{EmulatorError, SchemaReport};
use crate::schema::report;
use crate::schema::report::TypeReport;

impl Admin {
    /// Parses and checks all loaded schemas.
    pub fn schemas(&self) -> SchemaReport {
        report::for_library(&self.core.library())
    }

    /// Returns the report for one type, or `None` if the type is unknown.
    pub fn type_report(&self, type_name: &str) -> Option<TypeReport> {
        let library = self.core.library();
        library.origin(type_name)?;
        Some(report::for_type(&library, type_name))
    }

    /// Returns the unmodified schema of a type.
    pub fn schema(&self, type_name: &str) -> Option<Value> {
        self.core.library().get(type_name).map(|resource| resource.schema.clone())
    }

    /// Reloads the schemas from their source.
    ///
    /// Calls and requests in progress are unaffected. Resources of a removed type remain, but calls for that type are
    /// rejected.
    ///
    /// # Errors
    ///
    /// Fails if the schemas cannot be read, or have warnings in strict mode. The previous schemas stay in use.
    pub fn reload(&self) -> Result<SchemaReport, EmulatorError> {
        let library = self.core.reload()?;
        Ok(report::for_library(&library))
    }
}
