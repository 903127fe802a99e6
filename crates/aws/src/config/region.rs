//! Region names: their format and likely typos.

use lifecycle::diagnostics::{Argument, Pulumi};
use value::Map;

use super::ConfigError;
use super::parse::Reader;

/// Finds the region that applies to provider inputs without one, as `(origin, region)`.
pub type Fallback<'a> = &'a dyn Fn(&Map) -> Option<(String, String)>;

/// Compound directions come first, so that they match before their last part.
const DIRECTIONS: [&str; 9] =
    ["northeast", "northwest", "southeast", "southwest", "central", "north", "south", "east", "west"];

/// Rejects a region that cannot be part of a host name. The SDK sends no request with one.
pub(crate) fn validate(name: &str) -> Result<(), ConfigError> {
    match problem(name) {
        Some(reason) if !name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'.')) => {
            Err(ConfigError::Shape { key: "region".to_owned(), reason })
        }
        _ => Ok(()),
    }
}

/// A warning if the configured region looks mistyped.
pub(super) fn configured_warning(inputs: &Map) -> Option<String> {
    let name = configured(inputs).ok()??;
    typo_warning(inputs, "region", &name).filter(|_| !Reader::new(inputs).is_secret("region"))
}

/// A warning if the region comes from the environment or a profile and looks mistyped.
pub fn fallback_warning(inputs: &Map, fallback: Fallback<'_>) -> Option<String> {
    let (origin, name) = configured(inputs).ok()?.is_none().then(|| fallback(inputs))??;
    typo_warning(inputs, &origin, &name)
}

/// A warning if the region is that of an unnamed default profile. The stack may set `aws:region`, which the engine does
/// not pass to this provider.
pub fn implicit_warning(inputs: &Map, implicit: impl FnOnce() -> Option<String>) -> Option<String> {
    if configured(inputs).ok()?.is_some() {
        return None;
    }
    Some(format!(
        "the region {} comes from the AWS profile `default`, because aws-native has no region setting.\n  \
         No `aws:*` setting, such as `aws:region`, applies to aws-native.\n  \
         next step: give an explicit provider the argument `region`, or set the region of the stack:\n    \
         {}",
        implicit()?,
        command()
    ))
}

/// The command that sets the region of a stack.
pub(super) fn command() -> String {
    Pulumi::UNKNOWN_STACK.set_config(&[], "aws-native:region", Argument::Placeholder("REGION"))
}

/// A warning if the region changes although no `region` was edited: it was added or removed, or a profile has it.
pub fn change_warning(olds: &Map, news: &Map, fallback: Fallback<'_>) -> Option<String> {
    let in_effect = |inputs| configured(inputs).ok()?.or_else(|| Some(fallback(inputs)?.1));
    let old = in_effect(olds)?;
    let new = in_effect(news)?;
    let is_edit = [olds, news].into_iter().all(|inputs| matches!(configured(inputs), Ok(Some(_))));
    (!is_edit && !is_same(&old, &new)).then(|| {
        format!(
            "the provider's region changes from {} to {}.\n  \
             Without a `region` setting, the region comes from environment variables or the AWS profile. Existing \
             resources are still managed where they are, but new ones are created in the new region.\n  \
             next step: if you did not intend that, set the provider's `region`.",
            Reader::new(olds).shown("region", &old),
            Reader::new(news).shown("region", &new)
        )
    })
}

/// Whether two strings name the same region.
pub fn is_same(one: &str, other: &str) -> bool {
    one.trim().eq_ignore_ascii_case(other.trim())
}

pub(super) fn configured(inputs: &Map) -> Result<Option<String>, ConfigError> {
    Ok(Reader::new(inputs).text("region")?.map(|name| name.trim().to_owned()).filter(|name| !name.is_empty()))
}

fn typo_warning(inputs: &Map, origin: &str, name: &str) -> Option<String> {
    // A custom endpoint may have region names of its own, such as `local`.
    let has_endpoints = Reader::new(inputs).compound("endpoints", "").is_ok_and(|endpoints| endpoints.is_some());
    let problem = problem(name).filter(|_| !has_endpoints || normalize(name).is_some())?;
    Some(format!("{origin}: {problem}"))
}

fn problem(name: &str) -> Option<String> {
    match normalize(name) {
        Some(region) if region != name => Some(format!("{name:?} is not a region name; did you mean {region}?")),
        None if !has_region_format(name) => Some(format!("{name:?} is not a region name such as eu-west-1")),
        _ => None,
    }
}

/// The region that `name` stands for, ignoring case, separators and the suffix of an availability zone.
pub(super) fn normalize(name: &str) -> Option<String> {
    let name = name.to_lowercase();
    let (words, rest) = name.split_at(name.find(|character: char| character.is_ascii_digit())?);
    let number: u32 = rest.split(|character: char| !character.is_ascii_digit()).next()?.parse().ok()?;
    let words = words.split(|character: char| !character.is_ascii_lowercase()).filter(|word| !word.is_empty());
    let words = words.collect::<Vec<_>>().join("-").replace("north-", "north").replace("south-", "south");
    let (area, direction) =
        DIRECTIONS.iter().find_map(|direction| Some((words.strip_suffix(direction)?, direction)))?;
    Some(format!("{}-{direction}-{number}", area.trim_end_matches('-'))).filter(|region| has_region_format(region))
}

/// Two or more lower-case words and a number, separated by hyphens.
pub fn has_region_format(name: &str) -> bool {
    let is_word = |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase());
    name.rsplit_once('-').is_some_and(|(words, number)| {
        words.contains('-') && words.split('-').all(is_word) && number.parse::<u32>().is_ok()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mistyped_regions_get_a_suggestion() {
        for name in ["eu-west-1", "us-gov-west-1", "eusc-de-east-1", "ap-southeast-10", "eu-north-1", "xx-future-1"] {
            assert_eq!(problem(name), None);
        }
        for name in ["US-EAST-1", "us-east1", "useast1", "us_east_1", "us-east-1a", "us-east-1-bos-1a", "'us-east-01'"]
        {
            assert!(problem(name).unwrap().ends_with("did you mean us-east-1?"), "{name}");
        }
        assert_eq!(normalize("ap-south-east-2").unwrap(), "ap-southeast-2");
        for name in ["Ireland", "eu-west", "west-1", "é-1"] {
            assert!(problem(name).unwrap().ends_with("such as eu-west-1"), "{name}");
        }
    }
}
