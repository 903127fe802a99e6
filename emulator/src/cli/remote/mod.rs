//! The `drift` and `rules` subcommands, which call the admin endpoints of a running emulator.

mod send;
mod trust;

use std::path::Path;

use axum::http::Method;
use clap::{Args, Subcommand};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};

use self::send::{AdminRequest, Remote, call};

/// An optional account and region.
#[derive(Debug, Args)]
pub(crate) struct Scope {
    /// The account [default: any].
    #[arg(long)]
    account: Option<String>,
    /// The region [default: any]. Global types match every region.
    #[arg(long)]
    region: Option<String>,
}

/// Out-of-band changes to resources.
#[derive(Debug, Subcommand)]
pub(crate) enum Drift {
    /// Changes properties of a resource, including write-only and create-only ones.
    Set {
        #[command(flatten)]
        remote: Remote,
        #[command(flatten)]
        scope: Scope,
        /// The CloudFormation type.
        type_name: String,
        /// The primary identifier.
        identifier: String,
        /// Adds or replaces the property at a JSON pointer. The value is JSON or a plain string.
        #[arg(long, value_name = "/PATH=VALUE")]
        set: Vec<String>,
        /// Removes a property.
        #[arg(long, value_name = "/PATH")]
        remove: Vec<String>,
        /// Validates the result against the type's schema.
        #[arg(long)]
        check: bool,
    },
    /// Removes a resource.
    Remove {
        #[command(flatten)]
        remote: Remote,
        #[command(flatten)]
        scope: Scope,
        /// The CloudFormation type.
        type_name: String,
        /// The primary identifier.
        identifier: String,
    },
    /// Creates a resource out of band.
    Create {
        #[command(flatten)]
        remote: Remote,
        /// The account.
        #[arg(long, default_value = "123456789012")]
        account: String,
        /// The region.
        #[arg(long, default_value = "us-east-1")]
        region: String,
        /// The CloudFormation type.
        type_name: String,
        /// The model as JSON [default: generated].
        #[arg(long, value_name = "JSON")]
        model: Option<String>,
    },
    /// Changes random mutable properties to other valid values.
    Random {
        #[command(flatten)]
        remote: Remote,
        #[command(flatten)]
        scope: Scope,
        /// Only resources of this type.
        #[arg(long = "type", value_name = "TYPE")]
        type_name: Option<String>,
        /// The number of properties to change.
        #[arg(long, default_value_t = 1)]
        count: u64,
        /// The seed that selects the changes.
        #[arg(long, default_value_t = 1)]
        seed: u64,
    },
}

/// Fault rule management.
#[derive(Debug, Subcommand)]
pub(crate) enum Rules {
    /// Lists the active rules and their counters.
    List {
        #[command(flatten)]
        remote: Remote,
    },
    /// Adds a rule or a list of rules, in profile syntax.
    Add {
        #[command(flatten)]
        remote: Remote,
        /// A file name or an inline rule.
        rule: String,
    },
    /// Removes one rule, or all rules if no id is given.
    Remove {
        #[command(flatten)]
        remote: Remote,
        /// The rule's id.
        id: Option<String>,
    },
}

/// Runs a `drift` subcommand and returns the response as JSON lines.
pub(crate) fn drift(subcommand: Drift) -> Result<String, String> {
    let (remote, request): (Remote, AdminRequest) = match subcommand {
        Drift::Set { remote, scope, type_name, identifier, set, remove, check } => {
            let patch = patch(&set, &remove)?;
            let endpoint = if check { "drift?check=on" } else { "drift" };
            let body = with_resource_filter(&scope, &type_name, &identifier, json!({"patch": patch}));
            (remote, (Method::POST, endpoint.to_owned(), body))
        }
        Drift::Remove { remote, scope, type_name, identifier } => {
            let pairs = [
                ("account", scope.account),
                ("region", scope.region),
                ("type", Some(type_name)),
                ("identifier", Some(identifier)),
            ];
            let given = pairs
                .into_iter()
                .filter_map(|(name, value)| Some(format!("{name}={}", utf8_percent_encode(&value?, NON_ALPHANUMERIC))));
            let query = given.collect::<Vec<_>>().join("&");
            (remote, (Method::DELETE, format!("resources?{query}"), String::new()))
        }
        Drift::Create { remote, account, region, type_name, model } => {
            let mut body = json!({"account": account, "region": region, "type": type_name});
            if let (Some(model), Some(fields)) = (model, body.as_object_mut()) {
                let model: Value =
                    serde_json::from_str(&model).map_err(|error| format!("--model is not valid JSON: {error}"))?;
                fields.insert("model".to_owned(), model);
            }
            (remote, (Method::POST, "resources".to_owned(), body.to_string()))
        }
        Drift::Random { remote, scope, type_name, count, seed } => {
            let body = json!({"account": scope.account, "region": scope.region, "type": type_name, "count": count, "seed": seed});
            (remote, (Method::POST, "drift/random".to_owned(), body.to_string()))
        }
    };

    call(&remote, request)
}

/// Runs a `rules` subcommand and returns the response as JSON lines.
pub(crate) fn rules(subcommand: Rules) -> Result<String, String> {
    let (remote, request) = match subcommand {
        Rules::List { remote } => (remote, (Method::GET, "rules".to_owned(), String::new())),
        Rules::Add { remote, rule } => {
            let text = match Path::new(&rule).is_file() {
                true => {
                    std::fs::read(&rule).and_then(emulator::decode_text).map_err(|error| format!("{rule}: {error}"))?
                }
                // Every inline rule contains a colon.
                false if !rule.contains(':') => {
                    return Err(format!("{rule}: no such file; expected a file or an inline rule like 'then: twice'"));
                }
                false => rule,
            };
            (remote, (Method::POST, "rules".to_owned(), text))
        }
        Rules::Remove { remote, id } => {
            let endpoint = id.map_or_else(
                || "rules".to_owned(),
                |id| format!("rules/{}", utf8_percent_encode(&id, NON_ALPHANUMERIC)),
            );
            (remote, (Method::DELETE, endpoint, String::new()))
        }
    };
    call(&remote, request)
}

/// Converts `--set` and `--remove` to patch operations.
fn patch(set: &[String], remove: &[String]) -> Result<Vec<Value>, String> {
    let mut operations = Vec::new();
    for text in set {
        let (path, value) = text.split_once('=').ok_or_else(|| format!("--set {text}: expected /PATH=VALUE"))?;
        let value = match serde_json::from_str(value) {
            Ok(value) => value,
            Err(error) if value.trim_start().starts_with(['{', '[', '"']) => {
                return Err(format!("--set {text}: the value is not valid JSON: {error}"));
            }
            Err(_) => Value::from(value),
        };
        operations.push(json!({"op": "add", "path": path, "value": value}));
    }
    operations.extend(remove.iter().map(|path| json!({"op": "remove", "path": path})));
    if operations.is_empty() { Err("nothing to change: pass --set or --remove".to_owned()) } else { Ok(operations) }
}

/// Adds the fields that select a resource to a request body.
fn with_resource_filter(scope: &Scope, type_name: &str, identifier: &str, mut body: Value) -> String {
    if let Some(fields) = body.as_object_mut() {
        let given = [
            ("account", scope.account.as_deref()),
            ("region", scope.region.as_deref()),
            ("type", Some(type_name)),
            ("identifier", Some(identifier)),
        ];
        fields.extend(given.into_iter().filter_map(|(name, value)| Some((name.to_owned(), json!(value?)))));
    }
    body.to_string()
}
