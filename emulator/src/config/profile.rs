//! Profiles. Their file format is in [`profile_file`](super::profile_file).

use std::path::Path;
use std::sync::Arc;

use super::profile_file::{self, ProfileError};
use super::{Switches, values};
use crate::config::function_rule::FunctionRule;
use crate::config::recorded_facts::ModelFacts;
use crate::config::service_data::file::Latencies;
use crate::faults::{Glob, Rule};

/// A named set of latencies, fault rules and switches.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct Profile {
    /// The profile's name.
    pub name: String,
    /// The seed, unless one is set explicitly.
    pub seed: Option<u64>,
    /// The duration multiplier.
    pub time_scale: f64,
    /// The number of polls that a request waits for, for at most two seconds after its work is done.
    pub looks: u32,
    /// Switch names and values. Later entries win.
    pub switches: Vec<(String, String)>,
    /// Latency classes by type, overriding service data. The longest matching pattern wins.
    pub latency: Vec<(Glob, Latencies)>,
    /// Fault rules in evaluation order.
    pub rules: Vec<Rule>,
    /// Lambda function rules, evaluated after those in the options.
    pub functions: Vec<FunctionRule>,
    /// Recorded service behavior. Its presence also enables general defaults, unique keys and the handler rules that
    /// are not marked `always`.
    pub(crate) model_facts: Option<Arc<ModelFacts>>,
}

impl Profile {
    /// The names of the built-in profiles, the default first.
    pub const NAMES: &[&str] = &["test", "fast", "realistic", "chaos"];

    /// No waiting: a request is in progress on the first poll and finished on the second.
    pub fn test() -> Profile {
        Profile::named("test").unwrap_or_default()
    }

    /// A hundredth of realistic durations.
    pub fn fast() -> Profile {
        Profile::named("fast").unwrap_or_default()
    }

    /// Realistic durations, mostly one to five seconds, and models as AWS returns them.
    pub fn realistic() -> Profile {
        Profile::named("realistic").unwrap_or_default()
    }

    /// Short durations with occasional faults of many kinds.
    pub fn chaos() -> Profile {
        Profile::named("chaos").unwrap_or_default()
    }

    /// Looks up a built-in profile.
    pub fn named(name: &str) -> Option<Profile> {
        profile_file::built_in(name)
    }

    /// Parses a duration multiplier.
    ///
    /// # Errors
    ///
    /// Fails unless it is a number from 0 to 1000.
    pub fn read_time_scale(text: &str) -> Result<f64, String> {
        values::time_scale(text)
    }

    /// Reads a profile from a file.
    ///
    /// # Errors
    ///
    /// [`ProfileError`], with line and column if available.
    pub fn read(path: &Path) -> Result<Profile, ProfileError> {
        profile_file::read(path)
    }

    /// Parses a profile from YAML. It can extend only built-in profiles.
    ///
    /// # Errors
    ///
    /// See [`Profile::read`].
    pub fn parse(name: &str, text: &str) -> Result<Profile, ProfileError> {
        profile_file::parse(name, text, None)
    }

    /// Applies the profile's switch values.
    ///
    /// # Errors
    ///
    /// Fails on the first unknown switch or invalid value.
    pub fn apply(&self, switches: &mut Switches) -> Result<(), String> {
        self.switches.iter().try_for_each(|(name, text)| switches.set(name, text))
    }

    pub(crate) fn latency(&self, type_name: &str) -> Option<Latencies> {
        let matching = self.latency.iter().filter(|(glob, _)| glob.matches(type_name));
        matching.max_by_key(|(glob, _)| glob.as_str().len()).map(|(_, latencies)| *latencies)
    }
}

impl Default for Profile {
    fn default() -> Profile {
        Profile {
            name: "test".to_owned(),
            seed: None,
            time_scale: 0.0,
            looks: 2,
            switches: Vec::new(),
            latency: Vec::new(),
            rules: Vec::new(),
            functions: Vec::new(),
            model_facts: None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn built_in_profiles_are_found_by_name() {
        for name in Profile::NAMES {
            assert_eq!(Profile::named(name).map(|profile| profile.name).as_deref(), Some(*name));
        }
        assert_eq!(Profile::named("none"), None);
        assert_eq!(Profile::test(), Profile::default());
        let (fast, chaos) = (Profile::fast(), Profile::chaos());
        assert_eq!((fast.time_scale, fast.looks, chaos.time_scale, chaos.rules.len()), (0.01, 0, 0.01, 5));
    }
}
