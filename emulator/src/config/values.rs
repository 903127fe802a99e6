//! Parsers for the values of switches and options.

use std::fmt;
use std::time::Duration;

use crate::api::scope::is_region;
use crate::faults::Throttling;

/// A rate limit.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Throttle {
    /// Average calls per second.
    pub rate: f64,
    /// The burst size.
    pub burst: f64,
}

impl Throttle {
    /// Parses `RATE[/BURST]` or `off`. The burst defaults to the rate, but at least 1.
    pub(super) fn parse(text: &str) -> Result<Option<Throttle>, String> {
        if text == "off" {
            return Ok(None);
        }
        let (rate, burst) = text.split_once('/').map_or((text, None), |(rate, burst)| (rate, Some(burst)));
        let number = |text: &str| text.parse::<f64>().ok().filter(|number| number.is_finite() && *number > 0.0);
        let burst = burst.map_or_else(|| number(rate).map(Throttling::default_burst), number);
        match (number(rate), burst.filter(|burst| *burst >= 1.0)) {
            (Some(rate), Some(burst)) => Ok(Some(Throttle { rate, burst })),
            _ => Err("expected off or RATE[/BURST] with a positive rate and a burst of at least 1".to_owned()),
        }
    }
}

impl fmt::Display for Throttle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.rate, self.burst)
    }
}

pub(super) fn time_scale(text: &str) -> Result<f64, String> {
    let is_scale = |scale: &f64| (0.0..=1000.0).contains(scale);
    text.parse().ok().filter(is_scale).ok_or_else(|| "expected a number from 0 to 1000".to_owned())
}

pub(super) fn one_of(names: &[&str]) -> String {
    format!("expected one of {}", names.join(", "))
}

pub(super) fn on_off(text: &str) -> Result<bool, String> {
    match text {
        "on" => Ok(true),
        "off" => Ok(false),
        _ => Err(one_of(&["on", "off"])),
    }
}

pub(super) fn minutes(text: &str) -> Result<Duration, String> {
    let minutes: u64 = text.parse().map_err(|_| "expected an integer number of minutes".to_owned())?;
    Ok(Duration::from_secs(minutes.saturating_mul(60)))
}

pub(super) fn count(text: &str) -> Result<usize, String> {
    text.parse().ok().filter(|count| *count > 0).ok_or_else(|| "expected a positive integer".to_owned())
}

pub(super) fn fraction(text: &str) -> Result<f64, String> {
    let is_fraction = |fraction: &f64| (0.0..=1.0).contains(fraction);
    text.parse().ok().filter(is_fraction).ok_or_else(|| "expected a number from 0 to 1".to_owned())
}

pub(super) fn region(text: &str) -> Result<String, String> {
    let invalid =
        || format!("{text:?} is not a valid region: expected lowercase letters, digits and hyphens, like eu-west-1");
    if is_region(text) { Ok(text.to_owned()) } else { Err(invalid()) }
}

pub(super) fn regions(text: &str) -> Result<Vec<String>, String> {
    names(text).iter().map(|name| region(name)).collect()
}

pub(super) fn names(text: &str) -> Vec<String> {
    text.split(',').map(str::trim).filter(|name| !name.is_empty()).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn throttles_allow_at_least_one_call() {
        for (text, expected) in [
            ("off", Ok(None)),
            ("5", Ok(Some((5.0, 5.0)))),
            ("5/2", Ok(Some((5.0, 2.0)))),
            ("0.5", Ok(Some((0.5, 1.0)))),
            ("0.5/0.5", Err(())),
            ("0", Err(())),
            ("inf", Err(())),
            ("-1/2", Err(())),
            ("5/", Err(())),
        ] {
            let parsed = Throttle::parse(text).map_err(drop);
            assert_eq!(parsed.map(|limit| limit.map(|throttle| (throttle.rate, throttle.burst))), expected, "{text}");
        }
    }

    #[test]
    fn regions_are_listed_with_commas() {
        assert_eq!(regions("eu-west-1, us-east-1"), Ok(vec!["eu-west-1".to_owned(), "us-east-1".to_owned()]));
        assert_eq!(regions(""), Ok(Vec::new()));
        assert!(regions("a b").is_err_and(|message| message.starts_with("\"a b\" is not a valid region: ")));
    }
}
