//! Corrects the Go that Pulumi generates for a call of a function without inputs, and for a check of the config.
//!
//! PCL requires an argument, and the generator prints it although the SDK's function has no such parameter.
//! Nothing reads the variable of a check, so the generator names it `_`, which Go cannot declare.

/// A function that has inputs, even only optional ones, gets a struct instead of the map.
const CALL_WITH_EMPTY_MAP: &str = "(ctx, map[string]interface{}{}";

/// Removes the empty map from each call, assigns to `_` without declaring it, and leaves literals and comments unchanged.
pub(super) fn correct(source: &str) -> String {
    let mut fixed = String::with_capacity(source.len());
    let mut rest = source;
    while !rest.is_empty() {
        if let Some(options) = rest.strip_prefix(CALL_WITH_EMPTY_MAP) {
            fixed.push_str("(ctx");
            // In a component, the options name the parent.
            rest = options.strip_prefix(", nil").unwrap_or(options);
        } else if let Some(value) = rest.strip_prefix("\t_ := ") {
            fixed.push_str("\t_ = ");
            rest = value;
        } else {
            let after = skip_token(rest).unwrap_or_default();
            fixed.push_str(&rest[..rest.len() - after.len()]);
            rest = after;
        }
    }
    fixed
}

/// Returns the source after its first comment, literal or other character, or `None` if that is unterminated.
fn skip_token(source: &str) -> Option<&str> {
    for (open, close) in [("//", "\n"), ("/*", "*/"), ("`", "`")] {
        if let Some(body) = source.strip_prefix(open) {
            return body.split_once(close).map(|(_, after)| after);
        }
    }

    let mut characters = source.chars();
    if let quote @ ('"' | '\'') = characters.next()? {
        loop {
            let character = characters.next()?;
            if character == quote {
                break;
            }
            if character == '\\' {
                characters.next();
            }
        }
    }
    Some(characters.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    const CALL: &str = "aws.GetRegion(ctx, map[string]interface{}{}, nil)";

    #[test]
    fn call_in_a_component_keeps_its_parent() {
        let source = "aws.GetAccountId(ctx, map[string]interface{}{}, pulumi.Parent(&componentResource))";
        assert_eq!(correct(source), "aws.GetAccountId(ctx, pulumi.Parent(&componentResource))");
    }

    #[test]
    fn only_calls_outside_literals_and_comments_change() {
        for text in [
            r#""é CALL""#,
            r#""\" CALL \\""#,
            r#""https://example.com/*`""#,
            "`\"\nCALL\\`",
            "`CALL` + \"`\" + `CALL`",
            "// the user's \" CALL\n",
            "/* `\nCALL */",
            "'\"'",
            "é / 2",
        ] {
            let text = text.replace("CALL", CALL);
            let fixed = correct(&format!("{CALL}; {text}; {CALL}"));
            assert_eq!(fixed, format!("aws.GetRegion(ctx); {text}; aws.GetRegion(ctx)"));
        }
    }

    #[test]
    fn unused_variable_is_assigned() {
        let others = "\tfor _, it := range all {\n\tx, _ := f()\n`\t_ := 1`";
        assert_eq!(correct(&format!("\t_ := tmp0\n{others}")), format!("\t_ = tmp0\n{others}"));
    }

    #[test]
    fn inputs_and_other_maps_stay() {
        for source in [
            "aws.GetAzs(ctx, &aws.GetAzsArgs{}, nil)",
            r#"f(ctx, map[string]interface{}{"name": name}, nil)"#,
            "pulumi.Any(map[string]interface{}{})",
        ] {
            assert_eq!(correct(source), source);
        }
    }

    #[test]
    fn unterminated_text_stays() {
        for open in ["\"", "'", "`", "//", "/*"] {
            let source = format!("{open}{CALL}\\");
            assert_eq!(correct(&source), source);
        }
    }
}
