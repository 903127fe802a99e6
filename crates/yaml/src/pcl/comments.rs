//! Extracts comments from the whitespace around PCL syntax.

use hcl_edit::{Decorate, RawString};

/// Returns the comments before and after `syntax`, without their markers. Each line ends with a newline.
pub(super) fn around(syntax: &impl Decorate) -> String {
    syntax.decor().prefix().into_iter().chain(syntax.decor().suffix()).map(within).collect()
}

pub(super) fn within(whitespace: &RawString) -> String {
    let mut comment = String::new();
    let mut rest = whitespace.trim_start();
    while !rest.is_empty() {
        let is_block = rest.starts_with("/*");
        let text = rest.strip_prefix("/*").or(rest.strip_prefix("//")).or(rest.strip_prefix('#')).unwrap_or(rest);
        let (text, after) = text.split_once(if is_block { "*/" } else { "\n" }).unwrap_or((text, ""));
        if is_block {
            for line in text.trim_matches(['*', ' ', '\r', '\n']).lines() {
                comment.extend([line.trim_start().trim_start_matches('*').trim_start(), "\n"]);
            }
        } else {
            comment.extend([text.strip_prefix(' ').unwrap_or(text), "\n"]);
        }
        rest = after.trim_start();
    }
    comment
}
