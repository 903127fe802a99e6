//! Rust identifiers of resources. Lowering uses them to detect resources whose identifiers would collide.

use heck::ToShoutySnakeCase;

/// Sorted Rust keywords.
pub const KEYWORDS: &[&str] = &[
    "Self", "_", "abstract", "as", "async", "await", "become", "box", "break", "const", "continue", "crate", "do",
    "dyn", "else", "enum", "extern", "false", "final", "fn", "for", "gen", "if", "impl", "in", "let", "loop", "macro",
    "match", "mod", "move", "mut", "override", "priv", "pub", "ref", "return", "self", "static", "struct", "super",
    "trait", "true", "try", "type", "typeof", "unsafe", "unsized", "use", "virtual", "where", "while", "yield",
];

/// Returns the module and static for `package:service:Name`, or `None` if they are not valid Rust identifiers.
///
/// A keyword gets a trailing underscore, and a name that starts with a digit gets a leading one.
pub fn rust_names(token: &str) -> Option<(String, String)> {
    let mut parts = token.split(':');
    let (Some(_), Some(service), Some(name), None) = (parts.next(), parts.next(), parts.next(), parts.next()) else {
        return None;
    };
    let escape_digit =
        |name: String| if name.starts_with(|c: char| c.is_ascii_digit()) { format!("_{name}") } else { name };
    let is_ident = |name: &str| {
        !name.is_empty()
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
            && KEYWORDS.binary_search(&name).is_err()
    };
    let name = escape_digit(name.to_shouty_snake_case());
    let module = escape_digit(service.to_owned());
    let module = if is_ident(&module) { module } else { format!("{module}_") };
    (is_ident(&module) && is_ident(&name)).then_some((module, name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn derives_rust_names_from_tokens() {
        check("aws-native:s3:Bucket", Some(("s3", "BUCKET")));
        check("aws-native:ec2:VPCEndpoint", Some(("ec2", "VPC_ENDPOINT")));
        check("aws-native:wafv2:IpSet", Some(("wafv2", "IP_SET")));
        check("aws-native:static:Thing", Some(("static_", "THING")));
        check("aws-native:mod:Thing", Some(("mod_", "THING")));
        check("aws-native:4g:5gCore", Some(("_4g", "_5G_CORE")));
        check("aws-native:s3", None);
        check("aws-native:s3:Bucket:Rule", None);
        check("aws-native:s3:", None);
        check("aws-native::Bucket", None);
        check("aws-native:../../s3:Bucket", None);
    }

    #[track_caller]
    fn check(token: &str, expected: Option<(&str, &str)>) {
        let names = rust_names(token);
        let names = names.as_ref().map(|(module, name)| (module.as_str(), name.as_str()));
        assert_eq!(names, expected, "{token}");
    }
}
