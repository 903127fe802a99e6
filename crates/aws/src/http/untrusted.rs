//! Explains why a server's certificate was not accepted.

use std::error::Error;
use std::io;
use std::sync::Arc;

use rustls::pki_types::alg_id::{ECDSA_P521, ECDSA_SHA512};
use rustls::{CertificateError, OtherError};

use crate::causes::root;

/// The start of rustls's message, by which other modules recognize the failure.
const INVALID: &str = "invalid peer certificate";

#[derive(Debug, thiserror::Error)]
#[error("no root certificates were found")]
struct NoRoots;

/// The verifier's error on a system without root certificates.
pub(super) fn no_roots() -> rustls::Error {
    CertificateError::Other(OtherError(Arc::new(NoRoots))).into()
}

/// Returns the cause and the next step, or `None` if the connection failed for another reason.
pub(super) fn explain(error: &(dyn Error + 'static)) -> Option<String> {
    let algorithm = match certificate_error(error) {
        Some(CertificateError::Other(other)) if other.0.is::<NoRoots>() => {
            return Some(format!(
                "{INVALID}: {NoRoots} (install the package ca-certificates, or correct SSL_CERT_FILE and SSL_CERT_DIR)"
            ));
        }
        Some(CertificateError::UnsupportedSignatureAlgorithmContext { signature_algorithm_id: id, .. }) => {
            if id[..] == ECDSA_SHA512[..] { "ECDSA and SHA-512" } else { "an algorithm such as SHA-1" }
        }
        Some(CertificateError::UnsupportedSignatureAlgorithmForPublicKeyContext {
            public_key_algorithm_id: id,
            ..
        }) => {
            if id[..] == ECDSA_P521[..] {
                "a P-521 key"
            } else {
                "an uncommon kind of key"
            }
        }
        _ => {
            let cause = Some(root(error)).filter(|cause| cause.contains(INVALID))?;
            return Some(format!("{cause} (to trust a private certificate authority, set AWS_CA_BUNDLE or ca_bundle)"));
        }
    };
    Some(format!(
        "{INVALID}: it or its issuer is signed with {algorithm}, which this provider cannot verify (exempt AWS from \
         the proxy's inspection, or use an authority with RSA, or with P-256 or P-384 and at most SHA-384)"
    ))
}

fn certificate_error<'a>(error: &'a (dyn Error + 'static)) -> Option<&'a CertificateError> {
    let mut cause = error;
    loop {
        if let Some(rustls::Error::InvalidCertificate(found)) = cause.downcast_ref() {
            return Some(found);
        }
        cause = match cause.downcast_ref::<io::Error>() {
            // Its `source` skips the error that it wraps.
            Some(wrapper) => wrapper.get_ref()? as &(dyn Error + 'static),
            None => cause.source()?,
        };
    }
}
