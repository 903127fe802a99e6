//! Turns the strings of the stack configuration into values.

use std::collections::BTreeMap;

use value::{Map, Value};

use crate::ast::{Body, Config, ConfigType, DeclarationKind, ExprKind, Name};
use crate::diagnostic::{Diagnostics, Result, error, warning};
use crate::marks::Marks;
use crate::settings::Settings;

/// One value of the stack configuration. Lists and objects are JSON.
pub(crate) struct RawConfig {
    pub text: String,
    pub secret: bool,
}

/// The values that a body gets from outside: the stack configuration, or the inputs of a component.
#[derive(Default)]
pub(crate) struct Inputs {
    pub project: String,
    /// The values by [`Inputs::local_name`].
    pub values: Map,
    /// The second meaning of each ambiguous value. If `8443` is read as a number, this has the string; if it is
    /// declared as a string, this has the number that the reference host would infer.
    pub other_readings: Map,
}

impl Inputs {
    /// Converts values by their declared type, or else by their spelling. Reports missing and invalid values.
    ///
    /// With `legacy_values`, the type is ignored for a key that is set under its declared name.
    pub fn from_stack(
        project: &str,
        stack_name: &str,
        stack: &BTreeMap<String, RawConfig>,
        body: &Body,
        settings: Settings,
        diagnostics: &Diagnostics,
    ) -> Self {
        let mut inputs = Self { project: project.to_owned(), ..Self::default() };
        let stack: BTreeMap<_, _> = stack.iter().map(|(key, raw)| (inputs.local_name(key), raw)).collect();
        for (key, raw) in &stack {
            inputs.insert(key, raw.mark(infer(&raw.text)), raw, settings);
        }

        for declaration in &body.declarations {
            let DeclarationKind::Config(config) = &declaration.kind else { continue };
            let name = inputs.local_name(&declaration.name.text);
            let key = config.key.as_ref().map_or(name, |key| inputs.local_name(&key.text));
            let raw = match (stack.get(name), stack.get(key)) {
                (Some(_), _) if settings.legacy_values => continue,
                (Some(raw), _) | (_, Some(raw)) => Ok(raw),
                (None, None) if config.default.is_some() => continue,
                (None, None) => {
                    // A default would put the secret into the program.
                    let alternative = if config.secret { "" } else { ", or add a `default`" };
                    let help = format!("run `{}`{alternative}", set_command(stack_name, key, config.secret));
                    Err(error(declaration.name.span, format!("missing required config `{key}`")).help(help))
                }
            };

            let Some(raw) = diagnostics.recover(raw) else { continue };
            let set_key = if stack.contains_key(name) { name } else { key };
            let correction = set_command(stack_name, set_key, config.secret || raw.secret);
            let converted = raw.convert(config, &declaration.name);
            let converted =
                converted.map_err(|cause| cause.help(format!("correct it with `{correction}`, or change the `type`")));
            if let Some(value) = diagnostics.recover(converted) {
                if matches!((value.unsecret(), infer(&raw.text)), (Value::String(ours), Value::String(theirs)) if *ours != theirs)
                {
                    let quoted =
                        format!("config `{key}` keeps the quotes around its value, which the reference host removes");
                    let help = format!("remove them with `{correction}`, or set PULUMI_YAML_LEGACY_VALUES=true");
                    diagnostics.report(warning(declaration.name.span, quoted).help(help));
                }
                inputs.insert(name, value, raw, settings);
                if !matches!(config.ty, ConfigType::Any | ConfigType::String) {
                    inputs.other_readings.remove(name);
                }
            }
        }

        inputs
    }

    fn insert(&mut self, name: &str, value: Value, raw: &RawConfig, settings: Settings) {
        let guess = infer(&raw.text);
        if !settings.legacy_values && !matches!(guess, Value::String(_) | Value::Null) {
            let other = if value.unsecret().as_str().is_some() { guess } else { raw.text.as_str().into() };
            self.other_readings.insert(name.to_owned(), other);
        }
        self.values.insert(name.to_owned(), value);
    }

    /// Removes the project's own namespace from a config key.
    pub fn local_name<'k>(&self, key: &'k str) -> &'k str {
        key.strip_prefix(&self.project).and_then(|rest| rest.strip_prefix(':')).unwrap_or(key)
    }

    pub fn get(&self, key: &str) -> Option<&Value> {
        self.values.get(self.local_name(key))
    }
}

impl RawConfig {
    fn mark(&self, value: Value) -> Value {
        if self.secret { Value::secret(value) } else { value }
    }

    fn convert(&self, config: &Config, name: &Name) -> Result<Value> {
        let text = self.text.as_str();
        let default = config.default.as_ref().map(|default| &default.kind);
        let value = match config.ty {
            // A string default implies `type`. The CLI passes it as text, so `"1.30"` would become a number.
            ConfigType::Any if matches!(default, Some(ExprKind::Literal(Value::String(_)))) => Some(text.into()),
            ConfigType::Any => return Ok(self.mark(infer(text))),
            ConfigType::String => Some(text.into()),
            ConfigType::Number | ConfigType::Integer => parse_number(text),
            ConfigType::Boolean => parse_boolean(text),
            ConfigType::Object | ConfigType::List(_) => value::json::parse(text.as_bytes()).ok(),
        };
        let value = value.filter(|value| has_type(value, &config.ty)).ok_or_else(|| {
            error(name.span, format!("the stack's value for `{}` does not have the declared type", name.text))
        })?;
        let typed = matches!(value, Value::Bool(_) | Value::Number(_));
        Ok(Marks { secret: self.secret, typed, ..Marks::default() }.apply(value))
    }
}

/// The command that sets a key, for a POSIX shell. Without `--stack`, it would act on the selected stack. `<VALUE>` is
/// unquoted and last, so the shell rejects the line until it is filled in.
fn set_command(stack: &str, key: &str, is_secret: bool) -> String {
    let secret = if is_secret { " --secret" } else { "" };
    // Quotes do not keep the CLI from reading such a key as a flag.
    let end_of_flags = if key.starts_with('-') { " --" } else { "" };
    let [stack, key] = [stack, key].map(|word| shlex::try_quote(word).unwrap_or_default());
    format!("pulumi config set --stack {stack}{secret}{end_of_flags} {key} <VALUE>")
}

pub(crate) fn has_type(value: &Value, ty: &ConfigType) -> bool {
    match (ty, value) {
        (ConfigType::Integer, Value::Number(number)) => number.fract() == 0.0,
        (ConfigType::List(ty), Value::Array(items)) => items.iter().all(|item| item.is_null() || has_type(item, ty)),
        // `pulumi config set --path` stores list items that look like numbers or booleans as such.
        (ConfigType::String, Value::String(_) | Value::Number(_) | Value::Bool(_))
        | (ConfigType::Number, Value::Number(_))
        | (ConfigType::Boolean, Value::Bool(_))
        // The reference host's code generator declares every untyped value as `object`.
        | (ConfigType::Object, Value::Object(_) | Value::Array(_))
        | (ConfigType::Any, _) => true,
        _ => false,
    }
}

/// Infers a type from the spelling, as the reference host does. Digits with a leading zero stay a string.
fn infer(text: &str) -> Value {
    if text.len() > 1 && text.starts_with('0') && !text.starts_with("0.") {
        return text.into();
    }
    let parsed = parse_number(text).or_else(|| parse_boolean(text));
    parsed.or_else(|| value::json::parse(text.as_bytes()).ok()).unwrap_or_else(|| text.into())
}

pub(crate) fn parse_number(text: &str) -> Option<Value> {
    text.parse().ok().filter(|number: &f64| number.is_finite()).map(Value::Number)
}

fn parse_boolean(text: &str) -> Option<Value> {
    match text {
        "1" | "t" | "T" | "true" | "True" | "TRUE" => Some(true.into()),
        "0" | "f" | "F" | "false" | "False" | "FALSE" => Some(false.into()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::set_command;

    #[test]
    fn command_passes_any_key_as_one_argument() {
        for (key, is_secret, arguments) in [
            ("aws-native:region", false, "aws-native:region"),
            ("db password", true, "--secret 'db password'"),
            ("it's $HOME", false, r#""it's "'$HOME'"#),
            ("-sdev", true, "--secret -- -sdev"),
        ] {
            let expected = format!("pulumi config set --stack prod {arguments} <VALUE>");
            assert_eq!(set_command("prod", key, is_secret), expected);
        }
    }
}
