//! One schema, with the metadata that is lowered from it.

use std::sync::{Arc, OnceLock};

use cfn::ResourceSchema;
use lifecycle::inputs::Schema;
use lifecycle::model::{intern_type, mark_uncovered};
use lifecycle::state::StoredSchema;
use lowering::SkipReason;
use metadata::view::Resource;

use super::{LookupError, graft, stored};
use crate::catalog::SEMANTICS;

pub(crate) struct RuntimeType {
    pub(crate) resource: Resource,
    /// The schema without its descriptions.
    pub(crate) json: String,
    stored: String,
    validator: OnceLock<Option<Arc<Schema>>>,
    extended: OnceLock<Resource>,
}

impl RuntimeType {
    /// Lowers what the state will store, so that this run and the later ones agree.
    pub(super) fn from_registry(json: &str) -> Result<Self, LookupError> {
        let unusable = |cause: String| LookupError::Unavailable(format!("AWS's schema is unusable: {cause}"));
        let (document, _) = cfn::schema::document(json.as_bytes()).map_err(|error| unusable(error.to_string()))?;
        let json = cfn::bundle::compact(&document).map_err(|error| unusable(error.to_string()))?;
        let stored = stored::encode(&json).map_err(|error| unusable(error.to_string()))?;
        Self::lower(json, stored).map_err(|reason| match reason {
            SkipReason::NotProvisionable { .. } => LookupError::NotFound,
            defect => unusable(defect.to_string()),
        })
    }

    pub(super) fn from_state(stored: &str) -> Result<Self, String> {
        let json = stored::decode(stored).map_err(|error| error.to_string())?;
        Self::lower(json, stored.to_owned()).map_err(|reason| reason.to_string())
    }

    fn lower(json: String, stored: String) -> Result<Self, SkipReason> {
        let mut model = lowering::single::metadata(&ResourceSchema::from_slice(json.as_bytes())?, &SEMANTICS)?;
        mark_uncovered(&mut model);
        let resource = intern_type(&model).map_err(|error| SkipReason::Unavailable { reason: error.to_string() })?;
        Ok(Self { resource, json, stored, validator: OnceLock::new(), extended: OnceLock::new() })
    }

    /// Returns the metadata for a resource: that of the built-in type, if there is one, with what this schema adds.
    pub(crate) fn over(&self, built_in: Option<Resource>) -> Resource {
        built_in.map_or(self.resource, |built_in| *self.extended.get_or_init(|| graft(built_in, self.resource)))
    }

    pub(crate) fn stored(&self) -> StoredSchema {
        StoredSchema(self.stored.as_str().into())
    }

    /// Returns the schema for Check, which is parsed on first use.
    pub(crate) fn validator(&self) -> Option<Arc<Schema>> {
        self.validator.get_or_init(|| Schema::parse(&self.json).map(Arc::new)).clone()
    }
}
