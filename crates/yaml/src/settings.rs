//! Switches that users set in the environment.

pub(crate) const ALLOW_ANY_PATH: &str = "PULUMI_YAML_ALLOW_ANY_PATH";

#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Settings {
    /// Type mismatches are warnings.
    pub lenient_types: bool,
    /// File functions may read outside the project.
    pub allow_any_path: bool,
    /// As in the reference host: no conversions, untyped config, exponents in strings.
    pub legacy_values: bool,
    /// The engine sends IDs in place of resource references.
    pub disable_resource_references: bool,
}

impl Settings {
    pub fn from_variables(variable: impl Fn(&str) -> Option<String>) -> Self {
        let is_set = |name| variable(name).is_some_and(|value| value == "1" || value.eq_ignore_ascii_case("true"));
        Self {
            lenient_types: is_set("PULUMI_DEBUG_YAML_DISABLE_TYPE_CHECKING"),
            allow_any_path: is_set(ALLOW_ANY_PATH),
            legacy_values: is_set("PULUMI_YAML_LEGACY_VALUES"),
            disable_resource_references: is_set("PULUMI_DISABLE_RESOURCE_REFERENCES"),
        }
    }
}
