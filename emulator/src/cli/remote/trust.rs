//! Verifies the emulator's TLS certificate.

use std::path::Path;
use std::sync::Arc;

use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::ring;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::{ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme};
use tokio_rustls::TlsConnector;

/// Builds a connector that trusts the certificates in a file and those they have signed.
pub(super) fn connector(file: &Path) -> Result<TlsConnector, String> {
    let invalid = |reason: &dyn std::fmt::Display| format!("--tls-ca {}: {reason}", file.display());
    let certificates: Result<Vec<_>, _> =
        CertificateDer::pem_file_iter(file).map_err(|error| invalid(&error))?.collect();
    let certificates = certificates.map_err(|error| invalid(&error))?;
    if certificates.is_empty() {
        return Err(invalid(&"the file contains no certificate"));
    }
    let mut roots = RootCertStore::empty();
    for certificate in &certificates {
        roots.add(certificate.clone()).map_err(|error| invalid(&error))?;
    }
    #[expect(deprecated, reason = "ring has no post-quantum key exchange; see `rustls` in Cargo.toml")]
    let provider = Arc::new(ring::default_provider());
    let webpki_verifier = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), Arc::clone(&provider)).build();
    let verifier = PinningVerifier { certificates, webpki_verifier: webpki_verifier.map_err(|error| invalid(&error))? };
    let config = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(|error| invalid(&error))?
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(verifier))
        .with_no_client_auth();
    Ok(TlsConnector::from(Arc::new(config)))
}

/// Extracts the host from `HOST:PORT`.
pub(super) fn server_name(authority: &str) -> Option<ServerName<'static>> {
    let host = authority.rsplit_once(':').map_or(authority, |(host, _)| host);
    ServerName::try_from(host.trim_start_matches('[').trim_end_matches(']').to_owned()).ok()
}

/// Accepts a certificate that is listed exactly or passes normal verification.
///
/// The exact match is needed because self-signed certificates are often marked as CAs, which webpki rejects for
/// servers.
#[derive(Debug)]
struct PinningVerifier {
    certificates: Vec<CertificateDer<'static>>,
    webpki_verifier: Arc<WebPkiServerVerifier>,
}

impl ServerCertVerifier for PinningVerifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        if self.certificates.iter().any(|known| known.as_ref() == certificate.as_ref()) {
            return Ok(ServerCertVerified::assertion());
        }
        self.webpki_verifier.verify_server_cert(certificate, intermediates, name, ocsp, now)
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.webpki_verifier.verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.webpki_verifier.verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.webpki_verifier.supported_verify_schemes()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn server_name_excludes_the_port() {
        let named = |authority: &str| server_name(authority).map(|name| name.to_str().into_owned());
        assert_eq!(named("localhost:90").as_deref(), Some("localhost"));
        assert_eq!(named("[::1]:90").as_deref(), Some("::1"));
        assert_eq!(named(":90"), None);
    }
}
