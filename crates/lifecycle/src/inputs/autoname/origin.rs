//! Decides whether the program or the provider chose a resource's name.
//!
//! Checked inputs do not record that, and the spelling can mislead: a program may pin `web-dd5306f`, and a
//! `pulumi:autonaming` pattern may propose `web`. Check sees the program, and the engine sends every request of one
//! step to one process, so Check passes its result to that step's Diff, Update or Create. The origin is not carried
//! from one run to the next.

use metadata::model::{NameForm, Separator};
use metadata::view::AutoName;
use value::{Map, Urn, Value};

use super::{has_generated_name, looks_random, variants};

/// The source of a name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NameOrigin {
    /// The program sets it.
    Program,
    /// Check took it from the old inputs, or the engine enforced it.
    Supplied,
    /// Check chose it for a new resource, possibly from the engine's proposal or the journal of an interrupted create.
    Generated,
}

impl NameOrigin {
    /// Whether the provider chose the name in `inputs`. Without a result from Check, the spelling decides.
    pub(crate) fn is_automatic(checked: Option<Self>, spec: AutoName, urn: &Urn, inputs: &Map) -> bool {
        checked.map_or_else(|| has_generated_name(spec, urn, inputs), |origin| origin != Self::Program)
    }
}

/// The name that a Check returned.
#[derive(Debug, Clone)]
pub struct CheckedName {
    /// The input that has the name.
    pub property: String,
    /// The name, which may be secret.
    pub name: Value,
    /// Where it comes from.
    pub origin: NameOrigin,
}

impl CheckedName {
    /// The origin of the name in `inputs`, if it is this one.
    pub(crate) fn origin_in(&self, inputs: &Map) -> Option<NameOrigin> {
        (inputs.get(&self.property)?.unsecret() == self.name.unsecret()).then_some(self.origin)
    }

    /// The property and the name, if Check generated it for a new resource.
    pub fn generated(&self) -> Option<(String, String)> {
        let name = self.name.as_str().filter(|_| self.origin == NameOrigin::Generated)?;
        Some((self.property.clone(), name.to_owned()))
    }

    /// The generated name, if it has a recognizable random suffix. An engine's pattern may have no random part.
    pub fn random(&self, urn: &str) -> Option<String> {
        self.generated().map(|(_, name)| name).filter(|name| is_random(name, urn))
    }
}

/// Whether a name, or a part of it between `|`, `:` or `/`, is the resource's logical name, possibly sanitized,
/// followed by a random suffix. Trimmed names are not recognized.
fn is_random(name: &str, urn: &str) -> bool {
    let Ok(urn) = Urn::parse(urn) else { return false };
    let separators = [(Separator::Dash, '-'), (Separator::Underscore, '_')];
    separators.into_iter().any(|(separator, character)| {
        let stems = variants(NameForm { lower_case: false, separator }, urn.name());
        name.split(['|', ':', '/']).any(|name| {
            let random = stems.iter().filter_map(|stem| name.strip_prefix(stem.as_str())?.strip_prefix(character));
            let mut random = random.map(|random| random.strip_suffix(".fifo").unwrap_or(random));
            random.any(|random| random.bytes().all(|byte| byte.is_ascii_hexdigit()) && looks_random(random))
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_generated_name_with_a_random_part_is_unique() {
        const URN: &str = "urn:pulumi:dev::p::aws-native:sqs:Queue::orders";
        for (name, origin, is_unique) in [
            ("orders-0a1b2c3", NameOrigin::Generated, true),
            // Copied from another stack into the program.
            ("orders-0a1b2c3", NameOrigin::Program, false),
            // Proposed by the engine's naming pattern, without a random part.
            ("orders-123456789012", NameOrigin::Generated, false),
            ("orders-20240131", NameOrigin::Generated, false),
            ("orders-db", NameOrigin::Generated, false),
        ] {
            let checked = CheckedName { property: "name".to_owned(), name: name.into(), origin };
            assert_eq!(checked.random(URN).is_some(), is_unique, "{name} {origin:?}");
            assert_eq!(checked.origin_in(&Map::from([("name".to_owned(), name.into())])), Some(origin));
            assert_eq!(checked.origin_in(&Map::from([("name".to_owned(), "other".into())])), None);
        }
    }
}
