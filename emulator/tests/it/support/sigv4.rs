//! Signs requests with the AWS SDK's signer, an independent check on the emulator's verifier.

use std::time::Duration;

use aws_credential_types::Credentials;
use aws_sigv4::http_request::{
    PayloadChecksumKind, SignableBody, SignableRequest, SignatureLocation, SigningInstructions, SigningSettings, sign,
};
use aws_sigv4::sign::v4::SigningParams;
use time::OffsetDateTime;
use time::format_description::well_known::Iso8601;

/// The credentials, region and time of a signature.
#[derive(Clone, Copy)]
pub struct Signer<'s> {
    pub key: &'s str,
    pub secret: &'s str,
    pub token: Option<&'s str>,
    pub region: &'s str,
    /// `20270115T080000Z`.
    pub time: &'s str,
}

impl Signer<'_> {
    /// Returns the signature headers for a request.
    pub fn headers(&self, method: &str, path: &str, host: &str, service: &str, body: &str) -> String {
        let mut settings = SigningSettings::default();
        settings.payload_checksum_kind = PayloadChecksumKind::XAmzSha256;
        let signed =
            self.sign(method, &format!("http://{host}{path}"), service, SignableBody::Bytes(body.as_bytes()), settings);
        signed.headers().map(|(name, value)| format!("{name}: {value}\r\n")).collect()
    }

    /// Returns the path and query of a presigned URL that is valid for `seconds`.
    pub fn presigned(&self, method: &str, path: &str, host: &str, service: &str, seconds: u64) -> String {
        let mut settings = SigningSettings::default();
        settings.signature_location = SignatureLocation::QueryParams;
        settings.expires_in = Some(Duration::from_secs(seconds));
        let signed =
            self.sign(method, &format!("http://{host}{path}"), service, SignableBody::UnsignedPayload, settings);
        format!("{path}?{}", form_urlencoded::Serializer::new(String::new()).extend_pairs(signed.params()).finish())
    }

    fn sign(
        &self,
        method: &str,
        url: &str,
        service: &str,
        body: SignableBody<'_>,
        settings: SigningSettings,
    ) -> SigningInstructions {
        let identity = Credentials::new(self.key, self.secret, self.token.map(str::to_owned), None, "test").into();
        let time = OffsetDateTime::parse(self.time, &Iso8601::PARSING).unwrap().into();
        let params = SigningParams::builder().identity(&identity).region(self.region).name(service).time(time);
        let request = SignableRequest::new(method, url, std::iter::empty(), body).unwrap();
        sign(request, &params.settings(settings).build().unwrap().into()).unwrap().into_parts().0
    }
}
