//! Parses `exclusiveLists`.

use lifecycle::diagnostics::closest;
use lifecycle::model::shared_lists;

use super::ConfigError;
use super::parse::Reader;

const KEY: &str = "exclusiveLists";

/// Reads a list of resource tokens or CloudFormation type names, and returns the latter.
pub(super) fn read(reader: &Reader<'_>) -> Result<Vec<&'static str>, ConfigError> {
    let names = reader.strings(KEY)?.unwrap_or_default();
    names.iter().enumerate().map(|(index, name)| resolve(name).ok_or_else(|| unknown(index, name))).collect()
}

fn resolve(name: &str) -> Option<&'static str> {
    let mut types = shared_lists::all().iter().map(|list| list.cfn_type);
    types.find(|cfn_type| {
        let token = cfn_type.replacen("AWS", "aws-native", 1).replace("::", ":");
        name.eq_ignore_ascii_case(cfn_type) || name.eq_ignore_ascii_case(&token)
    })
}

/// A misspelled type would leave its lists shared without notice. The name is not quoted, because it may be secret.
fn unknown(index: usize, name: &str) -> ConfigError {
    let mut types: Vec<_> = shared_lists::all().iter().map(|list| list.cfn_type).collect();
    types.dedup();
    let next_step = match closest(&name.replacen("aws-native", "AWS", 1), types.iter().copied()) {
        Some(closest) => format!("did you mean {closest}?"),
        None => format!("use one of {}", types.join(", ")),
    };
    ConfigError::Shape {
        key: format!("{KEY}[{index}]"),
        reason: format!("not a resource type with a list that other resources add to; {next_step}"),
    }
}
