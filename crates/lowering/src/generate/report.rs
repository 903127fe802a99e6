//! Statistics and findings for maintainers.

use crate::docs::coverage::Coverage;
use crate::docs::example::Examples;
use crate::lower::resource::Resource;
use crate::package::{Package, TypeDefinition};
use crate::source::merge::MergeReport;
use crate::source::skip::Skip;
use metadata::model::TagsStyle;
use serde::Serialize;
use std::collections::BTreeMap;

/// The findings of a run.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// Totals.
    pub counts: Counts,
    /// Resources without auto-naming.
    pub missed_autonaming: BTreeMap<String, MissedAutonaming>,
    /// SDK paths of tags properties that have an unknown shape or are not at the top level.
    pub unexpected_tag_shapes: BTreeMap<String, String>,
    /// Create-only paths that could not be marked `replaceOnChanges`. The provider still honors them.
    pub unmarked_create_only: BTreeMap<String, Vec<String>>,
    /// Types renamed to avoid a collision or to preserve a released name, from preferred token to actual token.
    pub renamed_types: BTreeMap<String, String>,
    /// Non-fatal schema problems by resource.
    pub warnings: BTreeMap<String, Vec<String>>,
    /// Regions missing from `crates/lowering/data/regions.json`.
    pub undescribed_regions: Vec<String>,
    /// Differences between sources, if there are several.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub merge: Option<MergeReport>,
    /// The resources with and without an example.
    pub examples: Examples,
    /// Description coverage.
    pub coverage: Coverage,
}

/// A resource without auto-naming.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MissedAutonaming {
    /// CloudFormation type name.
    pub(crate) cf_type_name: String,
    /// SDK names of its inputs.
    pub(crate) inputs: Vec<String>,
}

/// Totals of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Counts {
    /// Resources, the hand-written ones included.
    pub resources: usize,
    /// Functions, the hand-written ones included.
    pub functions: usize,
    /// Object types.
    pub object_types: usize,
    /// Enum types.
    pub enum_types: usize,
    /// Schemas of types that Cloud Control does not manage, or that the list of supported types omits.
    pub not_provisionable: usize,
    /// Defective schemas.
    pub defective: usize,
}

impl Report {
    pub(crate) fn add(&mut self, resource: &Resource) {
        let token = &resource.names.token;
        if resource.model.auto_name.is_none() {
            let missed = MissedAutonaming {
                cf_type_name: resource.model.cfn_type.clone(),
                inputs: resource.spec.inputs.keys().cloned().collect(),
            };
            self.missed_autonaming.insert(token.clone(), missed);
        }
        if let Some(tags) = resource.model.tags.as_ref().filter(|tags| tags.style == TagsStyle::Unknown) {
            self.unexpected_tag_shapes.insert(token.clone(), tags.property.clone());
        }
        if !resource.findings.unmarked.is_empty() {
            self.unmarked_create_only.insert(token.clone(), resource.findings.unmarked.clone());
        }
        self.renamed_types.extend(resource.findings.renamed_types.iter().cloned());
        if !resource.findings.warnings.is_empty() {
            self.warnings.insert(token.clone(), resource.findings.warnings.clone());
        }
    }

    pub(crate) fn count(&mut self, package: &Package, skips: &[Skip]) {
        let is_object = |definition: &&TypeDefinition| matches!(definition, TypeDefinition::Object(_));
        let object_types = package.types.values().filter(is_object).count();
        let defective = skips.iter().filter(|skip| skip.reason.is_defect()).count();
        self.counts = Counts {
            resources: package.resources.len(),
            functions: package.functions.len(),
            object_types,
            enum_types: package.types.len() - object_types,
            not_provisionable: skips.len() - defective,
            defective,
        };
    }
}
