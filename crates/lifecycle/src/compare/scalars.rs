//! Scalar normalizations common to all services: enum case, single precision, timestamps and IPv6 addresses.

use std::net::Ipv6Addr;

use aws_smithy_types::DateTime;
use aws_smithy_types::date_time::Format;
use metadata::view::Type;
use value::Value;

use crate::model::convert::MAX_EXACT_INTEGER;

/// Whether `live` is the service's normalization of `input`.
pub(crate) fn is_form_of(ty: Type, input: &Value, live: &Value) -> bool {
    match (input.unsecret(), live.unsecret()) {
        (Value::Number(input), Value::Number(live)) => matches!(ty, Type::Number) && is_single_precision(*input, *live),
        (Value::String(input), Value::String(live)) => {
            is_enum_case_variant(ty, input, live) || is_same_time(input, live) || is_same_address(input, live)
        }
        _ => false,
    }
}

/// Whether the type is an enum or has an enum arm.
pub(crate) fn is_listed(ty: Type) -> bool {
    match ty {
        Type::Union(arms) => arms.iter().any(|arm| matches!(arm, Type::Enum(_))),
        other => matches!(other, Type::Enum(_)),
    }
}

/// Whether two strings differ only in case and exactly one is an enum value.
fn is_enum_case_variant(ty: Type, input: &str, live: &str) -> bool {
    let contains_one = |ty| match ty {
        Type::Enum(values) => values.contains(input) != values.contains(live),
        _ => false,
    };
    input.eq_ignore_ascii_case(live)
        && match ty {
            Type::Union(arms) => arms.iter().any(contains_one),
            other => contains_one(other),
        }
}

/// Whether `live` is `input` rounded to single precision, as 0.30000001192092896 is for 0.3. Integers must match exactly,
/// and the result must not be shorter than the input: 0.5 does not match 0.50000001.
fn is_single_precision(input: f64, live: f64) -> bool {
    let is_integer = input.fract() == 0.0 && input.abs() <= MAX_EXACT_INTEGER;
    !is_integer && f64::from(input as f32) == live && input.to_string().len() <= live.to_string().len()
}

/// Whether two timestamps are the same instant: `2026-01-01T00:00:00Z` and `2026-01-01T01:00:00.000+01:00`.
fn is_same_time(input: &str, live: &str) -> bool {
    time(input).is_some_and(|input| time(live) == Some(input))
}

/// Whether two IPv6 addresses or blocks are equal: `2001:DB8:0::/32` and `2001:db8::/32`.
pub(super) fn is_same_address(input: &str, live: &str) -> bool {
    address(input).is_some_and(|input| address(live) == Some(input))
}

/// Returns `None` unless every value is an IPv6 address or block.
pub(super) fn sorted_addresses(values: Vec<&Value>) -> Option<Vec<(u128, Option<&str>)>> {
    let parsed = values.into_iter().map(|value| address(value.as_str()?));
    let mut addresses: Vec<_> =
        parsed.map(|it| it.map(|(address, bits)| (address.to_bits(), bits))).collect::<Option<_>>()?;
    addresses.sort_unstable();
    Some(addresses)
}

/// What all spellings of a timestamp or of an IPv6 address have in common.
pub(super) fn meaning(text: &str) -> Option<(u128, Option<&str>)> {
    let of_time = || time(text).map(|time| (time.as_nanos().cast_unsigned(), None));
    address(text).map(|(address, bits)| (address.to_bits(), bits)).or_else(of_time)
}

fn time(text: &str) -> Option<DateTime> {
    // The length and the first dash rule out most strings cheaply.
    let is_plausible = text.len() >= 20 && text.as_bytes().get(4) == Some(&b'-');
    is_plausible.then(|| DateTime::from_str(text, Format::DateTimeWithOffset).ok()).flatten()
}

/// The address, and the length of its prefix if it is a block.
fn address(text: &str) -> Option<(Ipv6Addr, Option<&str>)> {
    // A colon follows at most four digits, which rules out most strings cheaply.
    text.bytes().take(5).find(|byte| *byte == b':')?;
    let end = text.bytes().position(|byte| byte == b'/');
    let (address, bits) = end.map_or((text, None), |end| (&text[..end], Some(&text[end + 1..])));
    Some((groups(address.as_bytes()).or_else(|| address.parse().ok())?, bits))
}

/// Reads an address without an IPv4 part. The standard parser tries IPv4 at every group, and WAF returns thousands.
fn groups(address: &[u8]) -> Option<Ipv6Addr> {
    let (mut groups, mut count, mut digits, mut gap) = ([0_u16; 8], 0, 0, None);
    for byte in address {
        match (*byte, digits) {
            (b':', 1..) => (count, digits) = (count + 1, 0),
            (b':', 0) if count > 0 && gap.is_none() => gap = Some(count),
            (_, ..4) => {
                let group = groups.get_mut(count)?;
                *group = *group << 4 | char::from(*byte).to_digit(16)? as u16;
                digits += 1;
            }
            _ => return None,
        }
    }
    let count = count + usize::from(digits > 0);
    let is_complete = digits > 0 || gap == Some(count);
    match gap {
        None if count == 8 && is_complete => {}
        Some(gap) if count < 8 && is_complete => groups[gap..].rotate_right(8 - count),
        _ => return None,
    }
    Some(groups.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_are_read_as_by_the_standard_parser() {
        const PIECES: [&str; 6] = [":", "1:", "0Fa0:2:3:", "b", "12345", "g"];
        let mut valid = 0;
        for length in 0..=7 {
            for number in 0..PIECES.len().pow(length) {
                let text: String =
                    (0..length).map(|place| PIECES[number / PIECES.len().pow(place) % PIECES.len()]).collect();
                let expected = text.parse().ok();
                assert_eq!(address(&text), expected.map(|address| (address, None)), "{text}");
                assert!(text.starts_with("::") || groups(text.as_bytes()) == expected, "{text}");
                valid += usize::from(expected.is_some());
            }
        }
        assert!(valid > 100, "{valid}");
    }

    #[test]
    fn timestamps_and_addresses_are_normalized() {
        for (input, live, expected) in [
            ("2026-01-01T00:00:00Z", "2026-01-01T00:00:00.000Z", true),
            ("2026-01-01T00:00:00Z", "2026-01-01T01:00:00+01:00", true),
            ("2026-01-01T00:00:00Z", "2026-01-01T00:00:00+01:00", false),
            ("2026-01-01T00:00:00Z", "2026-01-01T00:00:01Z", false),
            ("2026-01-01T00:00:00", "2026-01-01T00:00:00Z", false),
            ("2001:DB8:0::/32", "2001:db8::/32", true),
            ("2001:db8:0:0:0:0:0:1", "2001:db8::1", true),
            ("::/0", "0::/0", true),
            ("2001:db8::fe:1/128", "2001:0DB8:0000:0000:0000:0000:00fe:0001/128", true),
            ("2001:db8::fe:1", "2001:0db8:0000:0000:0000:0000:00fe:0002", false),
            ("2001:db8::fe:1", "2001:0db8:0000:0000:0000:0000:00fe-0001", false),
            ("2001:db8::fe:1", "2001:0db8:0000:0000:0000:0000:00fe:+001", false),
            // As long as the long form.
            ("1:2:3:4:5:6:a0a:a0a", "0001:0002:0003:0004:005:006:10.10.10.10", true),
            ("2001:db8::/32", "2001:db8::/48", false),
            ("2001:db8::/32", "2001:db8::", false),
            ("2001:db8::1", "2001:db8::2", false),
            // Different strings.
            ("a:b", "A:B", false),
            ("10.0.0.0/8", "10.00.0.0/8", false),
            ("", ":", false),
        ] {
            assert_eq!(is_form_of(Type::String, &input.into(), &live.into()), expected, "{input} {live}");
            assert_eq!(is_form_of(Type::String, &live.into(), &input.into()), expected, "{live} {input}");
        }
    }
}
