//! The warning about SDKs whose names this provider does not have.

use semver::Version;
use value::Map;

/// This version changed the case of acronyms in the names of types and properties.
const FIRST_WITH_CURRENT_NAMES: Version = Version::new(0, 72, 0);

/// The version of the SDK that has supplied a provider's arguments.
pub fn version(args: &Map) -> Option<Version> {
    Version::parse(args.get("version")?.as_str()?.trim_start_matches('v')).ok()
}

/// It is not an error, because a program that uses none of the renamed properties works.
pub fn of_version(version: &Version) -> Option<String> {
    (*version < FIRST_WITH_CURRENT_NAMES).then(|| {
        format!(
            "the program or its state uses the aws-native SDK {version}, which is too old for this provider.\n  \
             SDKs before {FIRST_WITH_CURRENT_NAMES} spell acronyms differently, such as `websiteURL` for \
             `websiteUrl`. After a refresh or an update such an output is empty, so `pulumi up` can remove the \
             values that use it.\n  \
             next step: upgrade the SDK and deploy once with Pulumi's own aws-native provider, before you switch to \
             this one."
        )
    })
}
