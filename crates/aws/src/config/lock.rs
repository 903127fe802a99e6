//! The lock, which makes the Go provider fail instead of running unnoticed.
//!
//! None of our code runs where Pulumi picks the Go provider, and that ignores the settings that it does not know. But its
//! Configure parses `maxRetryRateTokens` as an integer before it calls AWS, and quotes any other value in its error.
//!
//! A stack is *pending* until `pulumi up` has stored the value with every `aws-native` provider in its state, and
//! *locked* from then on. A refresh does not store it. These are the results of the Go provider 1.74.1, with Pulumi
//! 3.253.0 and 3.274.1. Where it fails, it changes none of its resources.
//!
//! | The Go provider gets | Pending | Locked |
//! |---|---|---|
//! | `preview` or `up` in the project, also with a replacement that deletes first | fails | fails |
//! | `refresh` | runs | fails |
//! | `destroy`, also in an empty folder or with `--continue-on-error` | deletes everything | fails |
//! | `up` of an empty program | deletes everything | fails |
//! | `up` without the setting in the configuration, as from an older checkout | runs | runs, and unlocks the state |
//!
//! The lock has these limits:
//!
//! - A run that fails on it may already have changed the resources of other providers, including those of an SDK
//!   version for which the engine finds this provider.
//! - On an explicit provider it stops a destroy and a refresh, but not an `up`, which takes the program's arguments and
//!   so removes the lock. The argument `skipRequestingAccountId: false` stops that too, as the Go provider rejects it.
//! - Adding it to an explicit provider is one update, which fails `--expect-no-changes` until it is deployed.
//! - A number in the setting is never overwritten. In the configuration it leaves the stack unlocked, and on an
//!   explicit provider it leaves the stack pending. ubx accepts only a number, so its stacks cannot be locked.
//! - A later Go provider may parse the setting differently.
//! - Removing it takes an `up` with this provider. If the preview fails on a type that this provider lacks,
//!   `up --skip-preview` fails too, but can still unlock the stack.
//!
//! The Automation API of Node.js and Python removes the `plugins` block when it saves project settings. That of other
//! languages has not been tried.

use std::collections::BTreeMap;

use value::{Map, Urn, Value};

use super::ConfigError;
use super::parse::Reader;

pub const KEY: &str = "maxRetryRateTokens";
pub const VALUE: &str = "rust-provider-only";

/// The content of [`KEY`] in a configuration or in a provider's inputs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Setting {
    Unset,
    Lock,
    /// A number, or a mistake. It is never overwritten.
    Other,
}

impl Setting {
    pub fn of(value: Option<&Value>) -> Self {
        match value.map(Value::unsecret) {
            None | Some(Value::Null) => Self::Unset,
            Some(Value::String(text)) if text.is_empty() => Self::Unset,
            Some(Value::String(text)) if text == VALUE => Self::Lock,
            Some(_) => Self::Other,
        }
    }
}

/// Reads the setting as a number. The lock counts as unset.
pub(super) fn retry_rate_tokens(reader: &Reader<'_>) -> Result<Option<i64>, ConfigError> {
    if Setting::of(reader.get(KEY)) == Setting::Lock { Ok(None) } else { reader.integer(KEY) }
}

/// Whether CheckConfig adds the lock to a provider's inputs. An explicit provider gets none of the stack's configuration,
/// which is `stack_json`, so the Go provider could otherwise destroy its resources.
pub fn is_missing(urn: &str, inputs: &Map, stack_json: &str) -> bool {
    let is_locked = || {
        let config: BTreeMap<String, String> = serde_json::from_str(stack_json).unwrap_or_default();
        config.get(KEY).is_some_and(|value| value == VALUE)
    };
    // The Go provider cannot serve a parameterized package in any case.
    Urn::parse(urn).is_ok_and(|urn| urn.type_token() == "pulumi:providers:aws-native")
        && Setting::of(inputs.get(KEY)) == Setting::Unset
        && is_locked()
}

#[cfg(test)]
mod tests {
    use super::super::{check, inherit, read};
    use super::*;

    fn inputs(value: Option<Value>) -> Map {
        Map::from_iter(value.map(|value| (KEY.to_owned(), value)))
    }

    #[test]
    fn only_the_exact_value_counts_as_unset() {
        let mut inherited = Map::new();
        inherit::apply(&mut inherited, &format!(r#"{{"{KEY}": "{VALUE}"}}"#));

        for (value, expected) in [
            (Value::from(VALUE), Some(None)),
            (Value::secret(VALUE), Some(None)),
            (inherited[KEY].clone(), Some(None)),
            (Value::from("500"), Some(Some(500))),
            (Value::from("Rust-Provider-Only"), None),
            (Value::from("rust-provider-only "), None),
            (Value::from("rust-provider"), None),
        ] {
            let args = inputs(Some(value));
            let tokens = read(&args, &BTreeMap::new(), None, &|_| None).ok().map(|it| it.retry_rate_tokens);
            assert_eq!((tokens, check::failures(&args).is_empty()), (expected, expected.is_some()), "{args:?}");
        }

        let variables = BTreeMap::from([(format!("aws-native:config:{KEY}"), VALUE.to_owned())]);
        assert!(read(&Map::new(), &variables, None, &|_| None).is_ok());
        assert_eq!(check::failures(&Map::from([("maxRetries".to_owned(), Value::from(VALUE))])).len(), 1);
    }

    #[test]
    fn explicit_provider_gets_the_lock_of_its_stack_unless_it_has_a_value() {
        for (package, own, configured, expected) in [
            ("aws-native", None, VALUE, true),
            ("aws-native", Some(Value::Null), VALUE, true),
            ("aws-native", Some(Value::Number(0.0)), VALUE, false),
            ("aws-native", Some(Value::secret("500")), VALUE, false),
            ("aws-native", Some(value::Unknown::String.into()), VALUE, false),
            ("aws-native", None, "500", false),
            ("acme", None, VALUE, false),
        ] {
            let urn = format!("urn:pulumi:dev::shop::pulumi:providers:{package}::east");
            let stack_json = format!(r#"{{"{KEY}": "{configured}"}}"#);
            assert_eq!(is_missing(&urn, &inputs(own.clone()), &stack_json), expected, "{package} {own:?} {configured}");
        }
    }
}
