//! Settings that apply to the connection whatever the source of credentials is.

use value::Map;

use super::ConfigError;
use super::parse::Reader;

/// The profile, the credentials file, certificate verification and S3 addressing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Connection {
    /// `profile`. Its region, endpoints and CA bundle also apply with configured keys.
    pub profile: Option<String>,
    /// `sharedCredentialsFile`.
    pub(crate) credentials_file: Option<String>,
    /// `insecure`: server certificates are not verified.
    pub(crate) insecure: bool,
    /// `s3UsePathStyle`.
    pub(crate) s3_use_path_style: bool,
}

impl Connection {
    pub fn read(values: &Map) -> Result<Self, ConfigError> {
        let reader = Reader::new(values);
        Ok(Self {
            profile: reader.text("profile")?,
            credentials_file: reader.text("sharedCredentialsFile")?,
            insecure: reader.boolean("insecure")?.unwrap_or(false),
            s3_use_path_style: reader.lenient_boolean("s3UsePathStyle")?.unwrap_or(false),
        })
    }
}
