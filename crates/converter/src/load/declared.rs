//! Finds the logical names that a program still declares, in any language, from the text of its source files.

use std::collections::HashSet;
use std::path::Path;

use super::program::visit_sources;

/// Returns those of `names` that the program in `directory` declares. If it seems to declare none, its source is elsewhere,
/// and all count.
pub(crate) fn among<'n>(names: &HashSet<&'n str>, directory: &Path) -> HashSet<&'n str> {
    let mut declared = HashSet::new();
    visit_sources(directory, &mut |text| {
        declared.extend(candidates(text).filter_map(|name| names.get(name).copied()));
    });
    if declared.is_empty() { names.clone() } else { declared }
}

/// Whether the program in `directory` declares a name that passes `test`.
pub(crate) fn any(directory: &Path, test: impl Fn(&str) -> bool) -> bool {
    let mut is_declared = false;
    visit_sources(directory, &mut |text| is_declared |= candidates(text).any(&test));
    is_declared
}

/// Returns the quoted strings, the labels of PCL, and the keys and `name` values of YAML, on the lines that are not comments.
fn candidates(text: &str) -> impl Iterator<Item = &str> {
    let mut in_comment = false;
    let code = text.lines().map(str::trim).filter(move |line| {
        let is_comment = in_comment || line.starts_with("/*");
        in_comment = is_comment && !line.contains("*/");
        !is_comment && !line.starts_with('#') && !line.starts_with("//")
    });
    code.flat_map(|line| {
        let key = line.split_once(':').map(|(key, _)| key);
        let label = line.strip_prefix("resource ").and_then(|rest| rest.split(' ').next());
        line.split(['"', '\'']).skip(1).chain(key).chain(label).chain(line.strip_prefix("name: "))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_references_declare_nothing() {
        let text = r#"
  inYaml:
    name: renamedInYaml
    role: ${referenced.arn}
in_python = aws_native.s3.Bucket('inPython', policy="arn:aws:s3:::a/*")
resource inPcl "aws-native:s3:Bucket" {
# hashed = aws_native.s3.Bucket("hashed")
// new aws_native.s3.Bucket("slashed");
/*
new aws_native.s3.Bucket("blocked");
*/
new aws_native.s3.Bucket("inTypeScript");"#;
        let found: HashSet<_> = candidates(text).collect();
        for name in ["inYaml", "renamedInYaml", "inPython", "inPcl", "inTypeScript"] {
            assert!(found.contains(name), "{name}");
        }
        assert!(!["referenced", "hashed", "slashed", "blocked"].iter().any(|name| found.contains(name)));
    }
}
