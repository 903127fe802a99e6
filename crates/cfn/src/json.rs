//! Measures JSON nesting, so that callers can reject deep input before recursing.

/// Returns the maximum nesting depth of objects and arrays. The input need not be valid JSON.
pub fn depth(text: &[u8]) -> usize {
    let (mut depth, mut deepest) = (0usize, 0usize);
    let (mut in_string, mut escaped) = (false, false);
    for byte in text {
        match (in_string, byte) {
            (true, _) if escaped => escaped = false,
            (true, b'\\') => escaped = true,
            (true, b'"') => in_string = false,
            (true, _) => {}
            (false, b'"') => in_string = true,
            (false, b'{' | b'[') => {
                depth += 1;
                deepest = deepest.max(depth);
            }
            (false, b'}' | b']') => depth = depth.saturating_sub(1),
            (false, _) => {}
        }
    }
    deepest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn depth_ignores_strings() {
        for (text, expected) in [("{}", 1), ("", 0), (r#"{"a":["[[[\"[["]}"#, 2), ("[[]][[[", 3), ("]]]]", 0)] {
            assert_eq!(depth(text.as_bytes()), expected, "{text}");
        }
    }
}
