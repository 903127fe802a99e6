//! Builds the URLs of S3 buckets, paths and query strings.

use std::net::Ipv4Addr;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// Everything but the unreserved characters of RFC 3986, as Signature Version 4 requires.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// Returns a bucket's URL: virtual-hosted where the name and the host allow it, unless `path_style` is set.
pub(super) fn bucket_url(service_url: &str, bucket: &str, path_style: bool) -> String {
    let (scheme, address) = service_url.split_once("://").unwrap_or(("https", service_url));
    let host = address.split([':', '/']).next().unwrap_or_default();
    let has_subdomains = !(host.starts_with('[') || host == "localhost" || host.parse::<Ipv4Addr>().is_ok());
    match !path_style && has_subdomains && is_host_label(bucket) {
        true => format!("{scheme}://{bucket}.{address}"),
        false => format!("{service_url}/{}", escape(bucket)),
    }
}

/// Checks that a string is a single lowercase DNS label. A trailing hyphen passes.
pub fn is_host_label(label: &str) -> bool {
    (1..=63).contains(&label.len())
        && !label.starts_with('-')
        && label.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
}

/// Percent-encodes a path segment or a query value.
pub fn escape(segment: &str) -> String {
    utf8_percent_encode(segment, RESERVED).to_string()
}

/// Formats a query string or a form body.
pub(super) fn query_string<'a>(parameters: impl Iterator<Item = (&'a str, &'a str)>) -> String {
    parameters.map(|(name, value)| format!("{name}={}", escape(value))).collect::<Vec<_>>().join("&")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buckets_are_virtual_hosted_unless_path_style_is_set_or_required() {
        for (service_url, bucket, path_style, expected) in [
            ("https://s3.example", "logs", false, "https://logs.s3.example"),
            ("https://s3.example", "logs", true, "https://s3.example/logs"),
            ("https://s3.example", "my.logs", false, "https://s3.example/my.logs"),
            ("https://s3.example", "a/b#", false, "https://s3.example/a%2Fb%23"),
            ("http://127.0.0.1:4566", "logs", false, "http://127.0.0.1:4566/logs"),
            ("http://[::1]:4566", "logs", false, "http://[::1]:4566/logs"),
        ] {
            assert_eq!(bucket_url(service_url, bucket, path_style), expected);
        }
    }
}
