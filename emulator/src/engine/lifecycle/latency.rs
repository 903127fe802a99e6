//! Chooses the duration of an operation from its latency class.

use std::time::Duration;

use super::plan::Submission;
use crate::config::Profile;
use crate::config::service_data::file::{Latencies, TypeFacts};
use crate::engine::core::Core;
use crate::engine::store::Operation;
use crate::entropy::Entropy;
use crate::faults::action::Class;
use crate::schema::{Handler, ResourceType};

/// The timing of an operation, after scaling.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Timing {
    pub(crate) duration: Duration,
    /// The maximum `RetryAfter` delay, and the minimum time that a PENDING request waits.
    pub(crate) interval: Duration,
}

/// Returns the minimum duration, maximum duration and maximum poll interval of a class, in seconds.
fn bounds(class: Class) -> (f64, f64, f64) {
    match class {
        Class::Instant => (0.0, 0.0, 1.0),
        Class::Fast => (0.2, 1.0, 1.0),
        Class::Normal => (1.0, 5.0, 2.0),
        Class::Slow => (10.0, 60.0, 5.0),
        Class::Glacial => (300.0, 1_800.0, 30.0),
    }
}

fn handler(operation: Operation) -> Handler {
    match operation {
        Operation::Create => Handler::Create,
        Operation::Update => Handler::Update,
        Operation::Delete => Handler::Delete,
    }
}

/// Selects the latency class from the profile, then the service data, then the handler's timeout.
///
/// A handler with a long timeout may still be quick, so a timeout alone never implies `Glacial`.
fn class(profile: &Profile, facts: &TypeFacts, resource: &ResourceType, operation: Operation) -> Class {
    let of = |latencies: Latencies| match operation {
        Operation::Create => latencies.create,
        Operation::Update => latencies.update,
        Operation::Delete => latencies.delete,
    };
    let known = profile.latency(&resource.name).and_then(of).or_else(|| of(facts.latency));
    let by_timeout = || match resource.timeout(handler(operation)).as_secs() / 60 {
        0..=5 => Class::Fast,
        6..=120 => Class::Normal,
        _ => Class::Slow,
    };
    known.unwrap_or_else(by_timeout)
}

pub(crate) fn timing(core: &Core, submission: &Submission<'_>, mut entropy: Entropy) -> Timing {
    let facts = core.service_data.for_type(&submission.resource.name);
    let (min, max, interval) = bounds(class(&core.options.profile, &facts, submission.resource, submission.operation));
    let scale = core.options.time_scale();
    Timing { duration: seconds(entropy.log_normal(min, max) * scale), interval: seconds(interval * scale) }
}

/// Samples a scaled duration from a class.
pub(crate) fn random(class: Class, scale: f64, mut entropy: Entropy) -> Duration {
    let (min, max, _) = bounds(class);
    seconds(entropy.log_normal(min, max) * scale)
}

/// Returns the handler's scaled timeout.
pub(crate) fn limit(core: &Core, resource: &ResourceType, operation: Operation) -> Duration {
    seconds(resource.timeout(handler(operation)).as_secs_f64() * core.options.time_scale())
}

/// Rounds seconds to a duration in whole milliseconds. Invalid values become zero.
pub(crate) fn seconds(seconds: f64) -> Duration {
    Duration::try_from_secs_f64((seconds * 1000.0).round() / 1000.0).unwrap_or(Duration::ZERO)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn classes_follow_data_and_limits() {
        let slow_create = TypeFacts {
            latency: crate::config::service_data::file::Latencies {
                create: Some(Class::Glacial),
                ..Default::default()
            },
            ..TypeFacts::default()
        };
        for (minutes, operation, facts, expected) in [
            (json!(null), Operation::Create, TypeFacts::default(), Class::Normal),
            (json!(2), Operation::Create, TypeFacts::default(), Class::Fast),
            (json!(5), Operation::Update, TypeFacts::default(), Class::Fast),
            (json!(6), Operation::Delete, TypeFacts::default(), Class::Normal),
            (json!(120), Operation::Delete, TypeFacts::default(), Class::Normal),
            (json!(2160), Operation::Delete, TypeFacts::default(), Class::Slow),
            (json!(2), Operation::Create, slow_create.clone(), Class::Glacial),
            (json!(2), Operation::Delete, slow_create, Class::Fast),
        ] {
            let handlers = ["create", "update", "delete"].map(|name| (name, json!({"timeoutInMinutes": minutes})));
            let schema = json!({"handlers": handlers.into_iter().collect::<std::collections::BTreeMap<_, _>>()});
            let resource = ResourceType::new("A::B::C".to_owned(), schema);
            assert_eq!(class(&Profile::default(), &facts, &resource, operation), expected, "{minutes} {operation:?}");
        }
        assert_eq!(seconds(-1.0), Duration::ZERO);
        assert_eq!(seconds(0.0015), Duration::from_millis(2));
    }
}
