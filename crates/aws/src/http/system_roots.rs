//! Reads the system's root certificates from the files that Go reads.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use rustls::pki_types::CertificateDer;
use rustls_native_certs::{load_certs_from_paths, load_native_certs};

/// The bundles of the Linux distributions. The first one that exists is read.
const FILES: [&str; 6] = [
    "/etc/ssl/certs/ca-certificates.crt",
    "/etc/pki/tls/certs/ca-bundle.crt",
    "/etc/ssl/ca-bundle.pem",
    "/etc/pki/tls/cacert.pem",
    "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
    "/etc/ssl/cert.pem",
];
const FOLDERS: [&str; 2] = ["/etc/ssl/certs", "/etc/pki/tls/certs"];

#[allow(clippy::disallowed_methods, reason = "rustls-native-certs reads the same variables from the process")]
pub(super) fn load() -> Vec<CertificateDer<'static>> {
    if cfg!(target_os = "linux") {
        load_from(&FILES, &FOLDERS, |name| std::env::var_os(name))
    } else {
        load_native_certs().certs
    }
}

/// `SSL_CERT_FILE` replaces only `files`, and `SSL_CERT_DIR` only `folders`. With `load_native_certs`, either variable
/// would replace both, even if it is empty.
fn load_from(
    files: &[&str],
    folders: &[&str],
    variable: impl Fn(&str) -> Option<OsString>,
) -> Vec<CertificateDer<'static>> {
    let variable = |name: &str| variable(name).filter(|value| !value.is_empty());
    let file = match variable("SSL_CERT_FILE") {
        Some(file) => Some(PathBuf::from(file)),
        None => files.iter().map(Path::new).find(|file| file.is_file()).map(Path::to_owned),
    };
    let folders = match variable("SSL_CERT_DIR") {
        Some(list) => Vec::from_iter(std::env::split_paths(&list)),
        None => Vec::from_iter(folders.iter().map(PathBuf::from)),
    };

    // The first folder usually contains the file, which one call reads only once.
    let mut folders = folders.iter().map(PathBuf::as_path);
    let mut certificates = load_certs_from_paths(file.as_deref(), folders.next()).certs;
    certificates.extend(folders.flat_map(|folder| load_certs_from_paths(None, Some(folder)).certs));
    certificates
}

#[cfg(all(test, unix))]
mod tests {
    use base64::Engine as _;
    use base64::engine::general_purpose::STANDARD;

    use super::*;

    #[test]
    fn each_variable_replaces_only_its_own_default() {
        // Each place has one certificate, whose content is the name of the place.
        let root = tempfile::tempdir().unwrap();
        let folder = |name: &str| format!("{}/{name}", root.path().display());
        let file = |name: &str| format!("{}/root.pem", folder(name));
        for name in ["bundle", "second-bundle", "folder", "company", "team"] {
            let pem = format!("-----BEGIN CERTIFICATE-----\n{}\n-----END CERTIFICATE-----\n", STANDARD.encode(name));
            std::fs::create_dir(folder(name)).unwrap();
            std::fs::write(file(name), pem).unwrap();
        }
        let files = ["absent", "bundle", "second-bundle"].map(file);
        let folders = ["absent", "folder"].map(folder);

        for (name, value, expected) in [
            ("PATH", folder("company"), "bundle folder"),
            ("SSL_CERT_FILE", file("company"), "company folder"),
            ("SSL_CERT_FILE", file("absent"), "folder"),
            ("SSL_CERT_FILE", String::new(), "bundle folder"),
            ("SSL_CERT_DIR", format!("{}:{}", folder("company"), folder("team")), "bundle company team"),
            ("SSL_CERT_DIR", String::new(), "bundle folder"),
        ] {
            let variable = |requested: &str| (requested == name).then(|| OsString::from(&value));
            let loaded =
                load_from(&files.each_ref().map(String::as_str), &folders.each_ref().map(String::as_str), variable);
            let names = Vec::from_iter(loaded.iter().map(|content| String::from_utf8(content.to_vec()).unwrap()));
            assert_eq!(names.join(" "), expected, "{name}={value}");
        }
    }
}
