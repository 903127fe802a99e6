//! The alias of a resource. Like a deprecation, it is stored as a notice in the description.
//!
//! For the resource `CageDoor2` with the alias `CageDoor`, each place has these tokens:
//!
//! | Place | Tokens |
//! |---|---|
//! | The provider and `generated::resource` | Both; the provider also serves both getters |
//! | Generated SDKs, Rust modules and `explain` | `CageDoor2` |
//! | The package schema | `CageDoor2`, with `CageDoor` in its `aliases` and its description |
//! | The schema under the version of a published SDK | Both, each as an alias of the other, and both getters |
//! | `names.lock` | `CageDoor2`, with `CageDoor` in a fifth column |
//!
//! Two resources never share a token: there is no alias if another resource has or once had that name, or already has
//! it as its alias. A hand-written function, such as `ec2:getAmi`, keeps its token too.

use super::ResourceSpec;

const NOTICE: &str = "The provider also serves this resource under the token that the published SDKs use: `";

impl ResourceSpec {
    /// The resource's token in the published SDKs, if it has another one here; see `docs/dev/names.md`.
    pub fn alias(&self) -> Option<&str> {
        self.description.as_deref()?.lines().find_map(|line| line.strip_prefix(NOTICE)?.strip_suffix("`."))
    }

    pub(crate) fn set_alias(&mut self, token: &str) {
        let description = format!("{}\n\n{NOTICE}{token}`.", self.description.as_deref().unwrap_or_default());
        self.description = Some(description.trim_start().into());
    }
}
