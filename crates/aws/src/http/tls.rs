//! Verification of server certificates: by the system, with its roots, with a CA bundle, or not at all.
//!
//! On macOS and Windows, the system's verifier also accepts an authority that this module cannot verify, such as one
//! with a P-521 key, if it is in the system's store and no CA bundle is set.
//!
//! By its source, the verifier of Windows can stall each new connection for up to 10 s if a firewall silently drops its
//! requests to revocation servers. That has not been observed. A CA bundle avoids that verifier.

use std::ffi::OsString;
use std::sync::{Arc, LazyLock};

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{WebPkiSupportedAlgorithms, ring, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{CertificateError, ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme};

use super::{system_roots, untrusted};
use crate::identity::{MissingCredentials, decode};

/// Read during the first handshake.
static SYSTEM_ROOTS: LazyLock<Roots> = LazyLock::new(|| Roots::new(system_roots::load()));

/// The system's own verifier, where it takes the place of [`SYSTEM_ROOTS`].
#[allow(clippy::disallowed_methods, reason = "rustls-native-certs reads the same variables from the process")]
static SYSTEM_VERIFIER: LazyLock<Option<Box<dyn ServerCertVerifier>>> = LazyLock::new(|| {
    if uses_system_verifier(std::env::consts::OS, |name| std::env::var_os(name)) { system_verifier() } else { None }
});

/// Windows installs most roots only when its own verifier needs them, and macOS is slow to list them.
fn uses_system_verifier(os: &str, variable: impl Fn(&str) -> Option<OsString>) -> bool {
    let is_set = |name: &str| variable(name).is_some_and(|value| !value.is_empty());
    matches!(os, "windows" | "macos") && !is_set("SSL_CERT_FILE") && !is_set("SSL_CERT_DIR")
}

#[cfg(any(windows, target_os = "macos"))]
#[expect(deprecated, reason = "ring has no post-quantum key exchange; see `rustls` in Cargo.toml")]
fn system_verifier() -> Option<Box<dyn ServerCertVerifier>> {
    Some(Box::new(rustls_platform_verifier::Verifier::new(Arc::new(ring::default_provider())).ok()?))
}

#[cfg(not(any(windows, target_os = "macos")))]
fn system_verifier() -> Option<Box<dyn ServerCertVerifier>> {
    None
}

/// The certificates that are accepted.
#[derive(Debug)]
pub(crate) enum Trust {
    System,
    Bundle(Roots),
    /// The `insecure` setting: any certificate, for any name.
    Any,
}

/// Trusted certificates.
#[derive(Debug)]
pub(crate) struct Roots {
    store: RootCertStore,
    certificates: Vec<CertificateDer<'static>>,
}

impl Roots {
    fn new(certificates: Vec<CertificateDer<'static>>) -> Self {
        let mut store = RootCertStore::empty();
        store.add_parsable_certificates(certificates.iter().cloned());
        Self { store, certificates }
    }
}

impl Trust {
    /// Trusts only the certificates in a PEM file. Entries that do not parse are skipped.
    pub(crate) fn bundle(path: &str) -> Result<Self, MissingCredentials> {
        let invalid = |reason: &str| {
            let what = format!("failed to load the CA bundle {path}: {reason}");
            MissingCredentials::new(what, "correct AWS_CA_BUNDLE, or ca_bundle in the profile")
        };
        let pem = decode(&std::fs::read(path).map_err(|error| invalid(&error.to_string()))?);
        let entries = pem.split_inclusive("-----END CERTIFICATE-----");
        let roots = Roots::new(entries.flat_map(|entry| CertificateDer::from_pem_slice(entry.as_bytes())).collect());
        if roots.store.is_empty() { Err(invalid("it contains no PEM certificate")) } else { Ok(Self::Bundle(roots)) }
    }

    #[allow(clippy::expect_used, reason = "no setting changes the TLS versions")]
    pub(super) fn into_client_config(self) -> ClientConfig {
        #[expect(deprecated, reason = "ring has no post-quantum key exchange; see `rustls` in Cargo.toml")]
        let provider = ring::default_provider();
        let verifier = Verifier { trust: self, algorithms: provider.signature_verification_algorithms };
        ClientConfig::builder_with_provider(Arc::new(provider))
            .with_safe_default_protocol_versions()
            .expect("ring supports the default TLS versions")
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(verifier))
            .with_no_client_auth()
    }
}

#[derive(Debug)]
struct Verifier {
    trust: Trust,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        server_name: &ServerName<'_>,
        ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let roots = match &self.trust {
            Trust::System => match &*SYSTEM_VERIFIER {
                Some(system) => {
                    return system.verify_server_cert(end_entity, intermediates, server_name, ocsp_response, now);
                }
                None if SYSTEM_ROOTS.store.is_empty() => return Err(untrusted::no_roots()),
                None => &*SYSTEM_ROOTS,
            },
            Trust::Bundle(roots) => roots,
            Trust::Any => return Ok(ServerCertVerified::assertion()),
        };

        let parsed = ParsedCertificate::try_from(end_entity)?;
        match verify_server_cert_signed_by_trust_anchor(&parsed, &roots.store, intermediates, now, self.algorithms.all)
        {
            // Like Go, accept a server certificate that is itself trusted, even if its issuer is unknown or it is marked
            // as a CA (the default of `openssl req -x509`). Expiry is checked first and has its own error.
            Err(Error::InvalidCertificate(CertificateError::UnknownIssuer | CertificateError::Other(_)))
                if roots.certificates.contains(end_entity) => {}
            result => result?,
        }

        verify_server_name(&parsed, server_name)?;
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

#[cfg(test)]
mod tests {
    use super::uses_system_verifier;

    #[test]
    fn windows_and_macos_verify_unless_a_variable_names_the_roots() {
        for (name, value, is_overridden) in [
            ("PATH", "bin", false),
            ("SSL_CERT_FILE", "roots.pem", true),
            ("SSL_CERT_DIR", "roots", true),
            ("SSL_CERT_FILE", "", false),
        ] {
            let uses = |os| uses_system_verifier(os, |requested| (requested == name).then(|| value.into()));
            assert_eq!(
                ["windows", "macos", "linux"].map(uses),
                [!is_overridden, !is_overridden, false],
                "{name}={value}"
            );
        }
    }
}
