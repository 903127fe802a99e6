//! The operations of RFC 6902 that an update sends.

use serde::{Deserialize, Serialize};
use serde_json::Value as Json;

/// `path` is a pointer (RFC 6901). `Debug` omits the value, which may be a plaintext secret.
#[derive(Clone, Serialize, Deserialize)]
#[serde(tag = "op", rename_all = "lowercase")]
pub(crate) enum Operation {
    Add { path: String, value: Json },
    Replace { path: String, value: Json },
    Remove { path: String },
}

impl Operation {
    pub(super) fn path(&self) -> &str {
        let (Self::Add { path, .. } | Self::Replace { path, .. } | Self::Remove { path }) = self;
        path
    }

    /// `None` for a removal.
    pub(super) fn value(&self) -> Option<&Json> {
        if let Self::Add { value, .. } | Self::Replace { value, .. } = self { Some(value) } else { None }
    }

    /// The value that the operation sets above `pointer`, and the rest of that pointer.
    pub(super) fn enclosing<'p>(&mut self, pointer: &'p str) -> Option<(&mut Json, &'p str)> {
        let (Self::Add { path, value } | Self::Replace { path, value }) = self else { return None };
        Some((value, pointer.strip_prefix(path.as_str()).filter(|below| below.starts_with('/'))?))
    }
}

impl std::fmt::Debug for Operation {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let name = match self {
            Self::Add { .. } => "add",
            Self::Replace { .. } => "replace",
            Self::Remove { .. } => "remove",
        };
        write!(formatter, "{name} {}", self.path())
    }
}
