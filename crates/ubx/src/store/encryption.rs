//! Encrypts an artifact's secrets with the stack passphrase.
//!
//! The format is `salt | nonce | AES-256-GCM ciphertext` in hexadecimal. The nonce is an HMAC of the plaintext under a
//! separate key, so compilation is reproducible and different plaintexts do not share a nonce.

use std::io;
use std::num::NonZeroU32;

use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::{hmac, pbkdf2, rand};

const ITERATIONS: NonZeroU32 = NonZeroU32::new(220_000).expect("the count is not zero");

pub(crate) type Salt = [u8; 16];

pub(crate) fn random_salt() -> io::Result<Salt> {
    let salt = rand::generate(&rand::SystemRandom::new());
    salt.map(rand::Random::expose).map_err(|_| io::Error::other("the system's random generator failed"))
}

#[allow(clippy::expect_used, reason = "sealing fails only above 64 GiB")]
pub(crate) fn encrypt(passphrase: &str, salt: &Salt, mut data: Vec<u8>) -> String {
    let (key, nonce_key) = derive_keys(passphrase, salt);
    let mut nonce = [0; NONCE_LEN];
    nonce.copy_from_slice(&hmac::sign(&nonce_key, &data).as_ref()[..NONCE_LEN]);
    key.seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::empty(), &mut data)
        .expect("the IR size limit is below that of AES-GCM");
    hex::encode([salt.as_slice(), &nonce, &data].concat())
}

/// Returns `None` if the passphrase is wrong or the data is damaged.
pub(crate) fn decrypt(passphrase: &str, encrypted: &str) -> Option<Vec<u8>> {
    let mut bytes = hex::decode(encrypted).ok()?;
    let (salt, rest) = bytes.split_first_chunk_mut()?;
    let (nonce, data) = rest.split_first_chunk_mut()?;
    let (key, _) = derive_keys(passphrase, salt);
    Some(key.open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::empty(), data).ok()?.to_vec())
}

#[allow(clippy::expect_used, reason = "the key length is a constant")]
fn derive_keys(passphrase: &str, salt: &Salt) -> (LessSafeKey, hmac::Key) {
    let mut keys = [0; 64];
    pbkdf2::derive(pbkdf2::PBKDF2_HMAC_SHA512, ITERATIONS, salt, passphrase.as_bytes(), &mut keys);
    let cipher = UnboundKey::new(&AES_256_GCM, &keys[..32]).expect("the key has 256 bits");
    (LessSafeKey::new(cipher), hmac::Key::new(hmac::HMAC_SHA256, &keys[32..]))
}
