//! The generated data that the provider serves.

use std::sync::LazyLock;

use cfn::bundle::Bundle;
use lifecycle::diagnostics::not_offered;
use lifecycle::{Code, Failure};
use lowering::source::semantics::Semantics;
use metadata::view::Resource;

/// The generator's semantics, whose rules by property name also apply to types that this build does not know.
#[allow(clippy::expect_used, reason = "the semantics are compiled in")]
pub(crate) static SEMANTICS: LazyLock<Semantics> = LazyLock::new(|| {
    Semantics::parse([
        ("name-limits.yaml", include_str!("../../cf-schemas/semantics/name-limits.yaml")),
        ("sets.yaml", include_str!("../../cf-schemas/semantics/sets.yaml")),
        ("equality.yaml", include_str!("../../cf-schemas/semantics/equality.yaml")),
    ])
    .expect("the generator has validated the semantics")
});

/// The resource types of the built-in package, with their schemas, rules and regions.
#[derive(Debug, Clone, Copy)]
pub struct Catalog {
    /// Finds a resource type by its Pulumi token.
    pub resource: fn(&str) -> Option<Resource>,
    /// Finds a resource type by its CloudFormation name.
    pub resource_by_cfn_type: fn(&str) -> Option<Resource>,
    /// The package schema, one zstd frame with the size of its content.
    pub package_schema: &'static [u8],
    /// Returns the JSON schema for a CloudFormation type name.
    pub schema: fn(&str) -> Option<String>,
    /// The rules on single resources that Check reports, in the format of `generated::RULES`.
    pub rules: &'static str,
    /// Whether a region offers a type; `None` when that is not known.
    pub offered: fn(Resource, &str) -> Option<bool>,
    /// The regions that offer a type, in order; `None` when that is not known.
    pub regions: fn(Resource) -> Option<Vec<&'static str>>,
}

impl Catalog {
    /// A catalog without types, to which a test adds its own.
    pub const EMPTY: Self = Self {
        resource: |_| None,
        resource_by_cfn_type: |_| None,
        package_schema: b"",
        schema: |_| None,
        rules: "",
        offered: |_, _| None,
        regions: |_| None,
    };

    /// The data of `generated`. Nothing is decoded yet.
    pub fn built_in() -> Self {
        Self {
            resource: generated::resource,
            resource_by_cfn_type: generated::resource_by_cfn,
            package_schema: generated::PACKAGE_SCHEMA_ZST,
            // A corrupt bundle only disables the checks that need it.
            schema: |cfn_type| Bundle::open(generated::RESOURCE_SCHEMAS_ZST).ok()?.read(cfn_type).ok()?,
            rules: generated::RULES,
            offered: generated::is_offered_in,
            regions: |resource| generated::regions_offering(resource).map(Iterator::collect),
        }
    }

    /// Names the regions that offer the type, if AWS lacks it and `region` is known not to offer it.
    pub(crate) fn with_offering_regions(&self, mut failure: Failure, resource: Resource, region: &str) -> Failure {
        if let Failure::Refused { code: Code::Unimplemented, message } = &mut failure
            && let Some(offered_in) = self.alternative_regions(resource, Some(region))
        {
            message.extend(["\n  note: ", &not_offered(resource.cfn_type(), region, &offered_in)]);
        }
        failure
    }

    /// The regions that offer the type, if the given one is known not to.
    pub(crate) fn alternative_regions(&self, resource: Resource, region: Option<&str>) -> Option<Vec<&'static str>> {
        match (self.offered)(resource, region?) {
            Some(false) => Some((self.regions)(resource).unwrap_or_default()),
            Some(true) | None => None,
        }
    }
}
