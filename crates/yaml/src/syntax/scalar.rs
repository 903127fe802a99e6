//! The types of unquoted scalars.
//!
//! The rules are those of the reference host's YAML library: YAML 1.2, plus the octal and binary numbers and digit
//! separators of YAML 1.1. Dates, `yes` and `no` are strings.

use super::NodeKind;

pub(super) fn resolve(text: &str) -> NodeKind {
    match text {
        "" | "~" | "null" | "Null" | "NULL" => NodeKind::Null,
        "true" | "True" | "TRUE" => NodeKind::Bool(true),
        "false" | "False" | "FALSE" => NodeKind::Bool(false),
        ".nan" | ".NaN" | ".NAN" => NodeKind::Number(f64::NAN),
        _ => number(text).map_or_else(|| NodeKind::String(text.into()), NodeKind::Number),
    }
}

fn number(text: &str) -> Option<f64> {
    if !text.starts_with(|first: char| first.is_ascii_digit() || matches!(first, '+' | '-' | '.')) {
        return None;
    }
    let sign: i8 = if text.starts_with('-') { -1 } else { 1 };
    let text = text.replace('_', "");
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(&text);
    if matches!(unsigned, ".inf" | ".Inf" | ".INF") {
        return Some(f64::from(sign) * f64::INFINITY);
    }
    match integer(unsigned) {
        Some(magnitude) => Some((i128::from(sign) * i128::from(magnitude)) as f64),
        None => text.parse().ok().filter(|number: &f64| number.is_finite()),
    }
}

fn integer(text: &str) -> Option<u64> {
    let (digits, radix) = match text.split_at_checked(2) {
        Some(("0x" | "0X", digits)) => (digits, 16),
        Some(("0o" | "0O", digits)) => (digits, 8),
        Some(("0b" | "0B", digits)) => (digits, 2),
        _ if text.starts_with('0') => (text, 8),
        _ => (text, 10),
    };
    u64::from_str_radix(digits, radix).ok().filter(|_| !digits.starts_with('+'))
}
