//! Codec options.

/// Handling of unknowns.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Unknowns {
    /// Preserve them.
    #[default]
    Keep,
    /// Omit them from objects and replace them with null in arrays. This includes secret unknowns.
    Drop,
}

/// Handling of secrets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Secrets {
    /// Preserve them.
    #[default]
    Keep,
    /// Replace them with their plaintext values.
    Unwrap,
}

/// Handling of nulls in objects. Nulls in arrays are always preserved.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Nulls {
    /// Preserve them.
    #[default]
    Keep,
    /// Omit them.
    Skip,
}

/// Whether assets and archives may occur.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Assets {
    /// Decode them.
    #[default]
    Allow,
    /// Return an error.
    Reject,
}

/// Decoding options. The default is [`DecodeOptions::KEEP`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct DecodeOptions {
    /// Handling of unknowns.
    pub unknowns: Unknowns,
    /// Handling of secrets.
    pub secrets: Secrets,
    /// Handling of nulls.
    pub nulls: Nulls,
    /// Whether assets and archives may occur.
    pub assets: Assets,
}

impl DecodeOptions {
    /// Keeps unknowns, secrets and nulls, and allows assets.
    pub const KEEP: Self =
        Self { unknowns: Unknowns::Keep, secrets: Secrets::Keep, nulls: Nulls::Keep, assets: Assets::Allow };

    /// Rejects assets and archives.
    pub const KEEP_REJECT_ASSETS: Self = Self { assets: Assets::Reject, ..Self::KEEP };

    /// Skips nulls.
    pub const SKIP_NULLS: Self = Self { nulls: Nulls::Skip, ..Self::KEEP };

    /// Drops unknowns and nulls and unwraps secrets.
    pub const PLAIN: Self =
        Self { unknowns: Unknowns::Drop, secrets: Secrets::Unwrap, nulls: Nulls::Skip, assets: Assets::Allow };

    /// Unwraps secrets.
    pub const UNWRAP_SECRETS: Self = Self { secrets: Secrets::Unwrap, ..Self::KEEP };
}

/// Encoding options. The default preserves everything.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct EncodeOptions {
    /// Handling of unknowns.
    pub unknowns: Unknowns,
    /// Handling of secrets.
    pub secrets: Secrets,
    /// Handling of nulls.
    pub nulls: Nulls,
}

impl EncodeOptions {
    /// Keeps everything.
    pub const KEEP: Self = Self { unknowns: Unknowns::Keep, secrets: Secrets::Keep, nulls: Nulls::Keep };

    /// Skips nulls.
    pub const SKIP_NULLS: Self = Self { nulls: Nulls::Skip, ..Self::KEEP };
}
