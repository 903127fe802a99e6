//! The engines and engine settings under which the provider cannot protect resources.

use semver::Version;

/// The oldest supported Pulumi CLI. Decision 12 has the reasons.
pub(crate) const OLDEST_VERSION: Version = Version::new(3, 175, 0);

/// Under this variable the engine skips the Diff of unchanged inputs, which is what claims a resource.
const LEGACY_DIFF: &str = "PULUMI_ENABLE_LEGACY_DIFF";
const NO_REFRESH_BEFORE_UPDATE: &str = "PULUMI_DISABLE_REFRESH_BEFORE_UPDATE";

type Variables<'a> = &'a dyn Fn(&str) -> Option<String>;

/// The features that reveal the age of an engine, which does not send its version.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Features {
    /// Configure has the provider's id, from 3.154.0.
    pub(crate) sends_provider_id: bool,
    /// Handshake has announced refresh before update, from 3.172.0, or views.
    pub(crate) has_recent_handshake: bool,
}

impl Features {
    /// Whether the engine is certainly older than [`OLDEST_VERSION`]. No call distinguishes 3.172 to 3.174 from it.
    pub(crate) fn is_too_old(self, variables: Variables<'_>) -> bool {
        let may_be_recent = self.has_recent_handshake || is_enabled(NO_REFRESH_BEFORE_UPDATE, variables);
        !(self.sends_provider_id && may_be_recent)
    }
}

/// Returns a warning for each reason why the protections are off.
pub(crate) fn warnings(is_too_old: bool, variables: Variables<'_>) -> Vec<String> {
    let mut warnings = Vec::new();
    if is_too_old {
        warnings.push(format!(
            "this Pulumi CLI is older than {OLDEST_VERSION}, the oldest that aws-native supports, so a revert or an \
             interrupted run may lose a resource or fail to recover it; upgrade the CLI"
        ));
    }
    if is_enabled(LEGACY_DIFF, variables) {
        warnings.push(format!(
            "{LEGACY_DIFF} hides unchanged resources from aws-native, so the deletion of an old state entry may delete \
             a resource that the program still has; unset the variable"
        ));
    }
    warnings
}

/// Reads a boolean variable as the engine does.
pub(crate) fn is_enabled(name: &str, variables: Variables<'_>) -> bool {
    variables(name).is_some_and(|value| value == "1" || value.eq_ignore_ascii_case("true"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn only(name: &'static str, value: &'static str) -> impl Fn(&str) -> Option<String> {
        move |requested| (requested == name).then(|| value.to_owned())
    }

    #[test]
    fn disabled_refresh_before_update_excuses_only_the_handshake() {
        for (sends_provider_id, has_recent_handshake, disabled, is_too_old) in [
            (true, true, "", false),
            (true, false, "", true),
            (true, false, "false", true),
            (true, false, "true", false),
            (false, false, "", true),
            (false, false, "1", true),
        ] {
            let features = Features { sends_provider_id, has_recent_handshake };
            let variables = only(NO_REFRESH_BEFORE_UPDATE, disabled);
            assert_eq!(features.is_too_old(&variables), is_too_old, "{features:?} {disabled:?}");
        }
    }

    #[test]
    fn legacy_diff_warns_only_for_the_values_that_enable_it() {
        for (value, count) in [("1", 1), ("TRUE", 1), ("0", 0), ("yes", 0), ("", 0)] {
            assert_eq!(warnings(false, &only(LEGACY_DIFF, value)).len(), count, "{value:?}");
        }
        assert_eq!(warnings(true, &only(LEGACY_DIFF, "1")).len(), 2);
    }

    #[test]
    fn documents_and_scripts_name_the_oldest_version() {
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        for file in ["README.md", "docs/user/installation.md", "scripts/tools.sh"] {
            let content = std::fs::read_to_string(root.join(file)).unwrap();
            assert!(content.contains(&OLDEST_VERSION.to_string()), "{file}");
        }
    }
}
