//! Validates the parameters of admin requests. Unknown query keys are rejected, so that a misspelled filter does not
//! widen a request.

use super::{form, invalid};
use crate::admin::AdminError;
use crate::api::NAMES;
use crate::engine::store::Status;

/// Method, path, query keys and whether a body is accepted. A path that ends with `/` is a prefix.
type Endpoint = (&'static str, &'static str, &'static [&'static str], bool);

const SCOPE: &[&str] = &["account", "region"];
const RESOURCE: &[&str] = &["account", "region", "type", "identifier"];

const ENDPOINTS: &[Endpoint] = &[
    ("GET", "health", &[], false),
    ("GET", "ready", &[], false),
    ("GET", "info", &[], false),
    ("GET", "schemas", &["details"], false),
    ("POST", "schemas/reload", &[], false),
    ("GET", "schemas/", &[], false),
    ("POST", "generate", &[], true),
    ("GET", "log", &["operation", "type", "since"], false),
    ("DELETE", "log", &[], false),
    ("GET", "requests", &["status", "type"], false),
    ("POST", "requests/", &[], true),
    ("GET", "resources", RESOURCE, false),
    ("DELETE", "resources", RESOURCE, false),
    ("POST", "resources", &[], true),
    ("GET", "resources/", &[], false),
    ("POST", "resources/", &[], true),
    ("PATCH", "resources/", &["check"], true),
    ("DELETE", "resources/", &[], false),
    ("POST", "drift", &["check"], true),
    ("POST", "drift/random", &[], true),
    ("GET", "rules", &[], false),
    ("POST", "rules", &[], true),
    ("POST", "rules/replay", &[], true),
    ("DELETE", "rules", &[], false),
    ("DELETE", "rules/", &[], false),
    ("GET", "functions", &[], false),
    ("PUT", "functions", &[], true),
    ("PUT", "exports", SCOPE, true),
    ("PUT", "stacks", SCOPE, true),
    ("POST", "clock/advance", &[], true),
    ("GET", "snapshot", SCOPE, false),
    ("PUT", "snapshot", SCOPE, true),
    ("POST", "reset", SCOPE, false),
    ("PUT", "type-configuration/", &[], true),
    ("DELETE", "type-configuration/", &[], false),
];

/// Rejects unknown endpoints, unknown query keys and unexpected bodies.
pub(super) fn check(method: &str, endpoint: &str, query: &str, body: &[u8]) -> Result<(), AdminError> {
    let is_selected = |name: &str| name == endpoint || (name.ends_with('/') && endpoint.starts_with(name));
    let known = ENDPOINTS.iter().find(|(allowed, name, ..)| *allowed == method && is_selected(name));
    let unknown = || AdminError::NotFound { what: format!("{method} /_emu/{endpoint}") };
    let (_, _, keys, reads_body) = known.ok_or_else(unknown)?;
    if let Some((key, _)) = form::pairs(query).find(|(key, _)| !keys.contains(&key.as_str())) {
        let takes = if keys.is_empty() { "takes none".to_owned() } else { format!("takes {}", keys.join(", ")) };
        return Err(invalid(&format!("{method} /_emu/{endpoint} has no query key {key}; it {takes}")));
    }
    let is_nothing = matches!(body.trim_ascii(), b"" | b"{}");
    if *reads_body || is_nothing {
        return Ok(());
    }
    let instead = match keys {
        [] => String::new(),
        keys => format!("; {} belong in the query", keys.join(" and ")),
    };
    Err(invalid(&format!("{method} /_emu/{endpoint} takes no body{instead}")))
}

/// Resolves an operation's API name or short name to its API name.
pub(super) fn operation(text: &str) -> Result<String, AdminError> {
    let full = crate::faults::full_name(text);
    if NAMES.contains(&full) {
        return Ok(full.to_owned());
    }
    let short: Vec<&str> = NAMES.into_iter().filter_map(crate::faults::short_name).collect();
    Err(invalid(&format!("operation={text}: expected one of {}, {}", short.join(", "), NAMES.join(", "))))
}

pub(super) fn since(text: &str) -> Result<u64, AdminError> {
    text.parse().map_err(|_| invalid(&format!("since={text}: expected the id of a log entry")))
}

pub(super) fn status(text: &str) -> Result<String, AdminError> {
    let names = Status::ALL.map(Status::name);
    if names.contains(&text) {
        return Ok(text.to_owned());
    }
    Err(invalid(&format!("status={text}: expected one of {}", names.join(", "))))
}

pub(super) fn is_on(name: &str, text: Option<&str>) -> Result<bool, AdminError> {
    match text {
        None | Some("off") => Ok(false),
        Some("on") => Ok(true),
        Some(other) => Err(invalid(&format!("{name}={other}: expected on or off"))),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[test]
    fn unknown_parameters_are_rejected() {
        for (method, endpoint, query, body, expected) in [
            ("POST", "reset", "account=1&region=2", "{}", ""),
            ("POST", "reset", "", " {} \n", ""),
            ("GET", "resources/1/-/T/i", "", "", ""),
            ("POST", "reset", "acount=1", "", "POST /_emu/reset has no query key acount; it takes account, region"),
            (
                "POST",
                "reset",
                "",
                r#"{"account":"x"}"#,
                "POST /_emu/reset takes no body; account and region belong in the query",
            ),
            ("GET", "info", "x=1", "", "GET /_emu/info has no query key x; it takes none"),
            ("DELETE", "log", "", "[]", "DELETE /_emu/log takes no body"),
            ("GET", "reset", "", "", "GET /_emu/reset not found"),
        ] {
            let message = check(method, endpoint, query, body.as_bytes())
                .map_or_else(|error| error.to_string(), |()| String::new());
            assert_eq!(message, expected, "{method} {endpoint}?{query} {body}");
        }
    }

    #[test]
    fn parameter_values_are_validated() {
        assert_eq!(operation("CREATE").unwrap(), "CreateResource");
        assert_eq!(operation("create").unwrap(), "CreateResource");
        assert_eq!(operation("ListResources").unwrap(), "ListResources");
        assert!(operation("any").unwrap_err().to_string().starts_with("operation=any: expected one of create, "));
        assert_eq!(since("abc").unwrap_err().to_string(), "since=abc: expected the id of a log entry");
        assert!(status("BOGUS").unwrap_err().to_string().contains("one of PENDING, IN_PROGRESS"));
        assert_eq!(is_on("check", Some("yes")).unwrap_err().to_string(), "check=yes: expected on or off");
    }
}
