//! The functions that return secrets: a Secrets Manager value and the login of an ECR registry.

use std::collections::HashMap;

use lifecycle::{Code, Failure};
use serde_json::value::RawValue;
use value::{Map, Value};

use super::{Arguments, Context, not_found, outputs};

pub(super) async fn secret_version(arguments: Arguments<'_>, context: &Context<'_>) -> Result<Map, Failure> {
    // A misspelled `versionStage` would silently select the current version.
    arguments.allow_only(&["secretId", "versionId", "versionStage", "jsonKey"])?;
    let id = arguments.required_string("secretId")?;
    let optional = |name| arguments.string(name).map(|value| value.filter(|value| !value.is_empty()));
    let (version, stage, key) = (optional("versionId")?, optional("versionStage")?, optional("jsonKey")?);

    // The service has the same default, but a policy's condition on the stage sees only one that the request names.
    let requested_stage = stage.or(version.is_none().then_some("AWSCURRENT"));
    let found = context.services.get_secret_value(id, version, requested_stage).await.map_err(|error| {
        if !error.is_not_found() {
            return error.into_failure(&format!("reading secret '{id}'"));
        }
        let selected =
            [("version", version), ("stage", stage)].map(|(noun, it)| it.map(|it| format!(" with {noun} '{it}'")));
        not_found(
            &format!(
                "secret '{id}' has no value{}, or does not exist",
                String::from_iter(selected.into_iter().flatten())
            ),
            context,
        )
    })?;

    let mut string = found.secret_string.unwrap_or_default();
    if let Some(key) = key {
        string = select(&string, key).map_err(|problem| Failure::Refused {
            code: Code::NotFound,
            message: format!("secret '{id}' {problem}; correct 'jsonKey', or remove it to read the whole value"),
        })?;
    }

    Ok(outputs([
        ("arn", found.arn.into()),
        ("secretBinary", Value::secret(found.secret_binary.unwrap_or_default())),
        ("secretId", id.into()),
        ("secretString", Value::secret(string)),
        ("versionId", found.version_id.into()),
        ("versionStages", found.version_stages.into_iter().flatten().map(Value::from).collect()),
    ]))
}

/// Returns a string's content, or another value as it is written, so that a long number keeps its digits.
/// The error reveals nothing of the document, whose other keys are secret too.
fn select(document: &str, key: &str) -> Result<String, String> {
    let fields: HashMap<String, &RawValue> = serde_json::from_str(document).map_err(|_| "is not a JSON object")?;
    let value = fields.get(key).ok_or_else(|| format!("has no key '{key}'"))?.get();
    Ok(serde_json::from_str(value).unwrap_or_else(|_| value.to_owned()))
}

pub(super) async fn authorization_token(arguments: Arguments<'_>, context: &Context<'_>) -> Result<Map, Failure> {
    arguments.allow_only(&["registryId"])?;
    let registry = arguments.string("registryId")?.filter(|id| !id.is_empty());
    if registry.is_some_and(|id| id.len() != 12 || !id.bytes().all(|byte| byte.is_ascii_digit())) {
        return Err(Failure::invalid_argument(
            "'registryId' must be the 12 digits of an account; omit it for your own",
        ));
    }
    let login = context.services.registry_login(registry).await;
    let login = login.map_err(|error| error.into_failure("requesting an ECR authorization token"))?;
    Ok(outputs([
        ("authorizationToken", Value::secret(login.token)),
        ("expiresAt", login.expires_at.into()),
        ("password", Value::secret(login.password)),
        ("proxyEndpoint", login.endpoint.into()),
        ("userName", login.user_name.into()),
    ]))
}

#[cfg(test)]
mod tests {
    use super::select;

    #[test]
    fn json_key_selects_any_value_and_errors_reveal_nothing() {
        let document = r#"{"a": "x\"y", "pin": 12345678901234567890123, "hosts": ["h"]}"#;
        assert_eq!(select(document, "a").as_deref(), Ok("x\"y"));
        assert_eq!(select(document, "pin").as_deref(), Ok("12345678901234567890123"));
        assert_eq!(select(document, "hosts").as_deref(), Ok(r#"["h"]"#));
        assert_eq!(select(document, "b"), Err("has no key 'b'".to_owned()));
        assert_eq!(select("hunter2", "a"), Err("is not a JSON object".to_owned()));
    }
}
