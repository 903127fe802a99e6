//! The admin endpoints under `/_emu`, which expose [`Admin`] over HTTP. `emulator/docs/admin.md` lists them.
//!
//! Write-only values are masked unless `--show-secrets` is set. Snapshots are never masked.

mod parameters;
mod resources;
mod rules;
mod schemas;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::http::Method;
use axum::http::request::Parts;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::http::route::Target;
use crate::admin::{Admin, AdminError, CallFilter, Check, RequestFilter, ResourceFilter};
use crate::codec::{json, typed};
use crate::config::function_rule::FunctionRule;
use crate::engine::core::Core;
use crate::model::synthesize::sample::Size;
use crate::wire::form;
use crate::wire::response::Response;

/// Newline-delimited JSON.
const NDJSON: &str = "application/x-ndjson";

/// Checks the bearer token, if one is configured. Health checks need no token.
pub(super) fn is_allowed(core: &Core, parts: &Parts, target: &Target) -> bool {
    let Some(token) = &core.options.admin_token else { return true };
    if is_health_check(target) {
        return true;
    }
    let given = parts.headers.get("authorization").and_then(|value| value.to_str().ok());
    let given = given.and_then(|value| value.strip_prefix("Bearer "));
    // Never accept an empty token. Compare digests, so that timing does not reveal a matching prefix.
    given.is_some_and(|given| !given.is_empty() && crate::entropy::digest(&[given]) == crate::entropy::digest(&[token]))
}

pub(super) fn is_health_check(target: &Target) -> bool {
    matches!(target, Target::Admin(endpoint) if endpoint == "health" || endpoint == "ready")
}

/// Handles a request for `/_emu/{endpoint}`.
pub(super) fn handle(core: &Arc<Core>, parts: &Parts, endpoint: &str, body: &[u8]) -> Response {
    let (method, query) = (&parts.method, parts.uri.query().unwrap_or_default());
    let parameter = |name: &str| form::get(query, name).filter(|value| !value.is_empty());
    if let Err(error) = parameters::check(method.as_str(), endpoint, query, body) {
        return error_response(&error);
    }
    match (method.as_str(), endpoint) {
        ("GET", "ready") => ready(core),
        ("GET", "log") => log(core, parts, parameter).unwrap_or_else(|error| error_response(&error)),
        _ => handle_json(core, parts, endpoint, body)
            .map_or_else(|error| error_response(&error), |(status, value)| Response::json(status, &value)),
    }
}

fn error_response(error: &AdminError) -> Response {
    Response::json(error.status(), &json!({"error": error.to_string()}))
}

/// Returns the call log as a JSON array or as newline-delimited JSON.
fn log(core: &Arc<Core>, parts: &Parts, parameter: impl Fn(&str) -> Option<String>) -> Result<Response, AdminError> {
    let filter = CallFilter {
        operation: parameter("operation").map(|text| parameters::operation(&text)).transpose()?,
        type_name: parameter("type"),
        since: parameter("since").map(|text| parameters::since(&text)).transpose()?.unwrap_or_default(),
    };
    let calls = Admin::for_http(Arc::clone(core)).log(&filter);
    let entries: Vec<Value> = calls.into_iter().map(|call| call.entry).collect();
    let accepted = parts.headers.get("accept").map(|accept| accept.as_bytes()).unwrap_or_default();
    Ok(match accepted.starts_with(NDJSON.as_bytes()) {
        true => Response::new(200, NDJSON, entries.iter().map(|entry| format!("{entry}\n")).collect::<String>()),
        false => Response::json(200, &Value::Array(entries)),
    })
}

/// Handles the endpoints that return a status and one JSON document.
fn handle_json(core: &Arc<Core>, parts: &Parts, endpoint: &str, body: &[u8]) -> Result<(u16, Value), AdminError> {
    let admin = Admin::for_http(Arc::clone(core));
    let (method, query) = (&parts.method, parts.uri.query().unwrap_or_default());
    let parameter = |name: &str| form::get(query, name).filter(|value| !value.is_empty());
    let is_on = |name: &str| parameters::is_on(name, parameter(name).as_deref());
    let check = || is_on("check").map(|is_on| if is_on { Check::On } else { Check::Off });
    let mut status = 200;

    let value = match (method.as_str(), endpoint) {
        ("GET", "health") => Ok(json!({"status": "ok"})),
        ("GET", "info") => Ok(info(core)),
        ("GET", "schemas") => is_on("details").map(|details| schemas::list(&admin, core, details)),
        ("POST", "schemas/reload") => schemas::reload(&admin),
        ("GET", endpoint) if endpoint.starts_with("schemas/") => {
            schemas::one(&admin, endpoint.trim_start_matches("schemas/"))
        }
        ("POST", "generate") => generate(&admin, body),
        ("DELETE", "log") => {
            admin.clear_log();
            Ok(json!({}))
        }
        ("GET", "requests") => {
            let status_filter = parameter("status").map(|text| parameters::status(&text)).transpose()?;
            let filter = RequestFilter { status: status_filter, type_name: parameter("type") };
            Ok(admin.requests(&filter).iter().map(|request| request.to_json()).collect())
        }
        ("GET", "resources") => {
            Ok(admin.resources(&filter(parameter)).iter().map(|resource| resource.to_json()).collect())
        }
        ("DELETE", "resources") => resources::remove(&admin, &filter(parameter)),
        ("POST", "resources") => {
            status = 201;
            resources::create(&admin, body)
        }
        (method, endpoint) if endpoint.starts_with("resources/") => {
            status = if method == "POST" { 201 } else { 200 };
            resources::at_path(&admin, method, endpoint, check()?, body)
        }
        ("POST", "drift") => resources::change(&admin, check()?, body),
        ("POST", "drift/random") => resources::random(&admin, body),
        ("GET", "rules") => Ok(json!(admin.rules())),
        ("POST", "rules") => {
            status = 201;
            rules::add_rules(&admin, body)
        }
        ("POST", "rules/replay") => {
            status = 201;
            rules::replay(&admin, body)
        }
        ("DELETE", "rules") => Ok(json!({"removed": admin.remove_rules(None)})),
        ("DELETE", endpoint) if endpoint.starts_with("rules/") => rules::remove_rule(&admin, endpoint),
        ("POST", endpoint) if endpoint.starts_with("requests/") => rules::drive(&admin, endpoint, body),
        ("GET", "functions") => Ok(json!(admin.functions())),
        ("PUT", "functions") => set_functions(&admin, body),
        ("PUT", "exports") => set_exports(&admin, query, body),
        ("PUT", "stacks") => set_stacks(&admin, query, body),
        ("POST", "clock/advance") => advance(&admin, core, body),
        ("GET", "snapshot") => scope(query).map(|scope| admin.export(borrowed(&scope))),
        ("PUT", "snapshot") => scope(query).and_then(|scope| {
            let imported = admin.import_json(json_text(body)?, borrowed(&scope))?;
            Ok(json!({"resources": imported.resources, "requests": imported.requests}))
        }),
        ("POST", "reset") => scope(query).map(|scope| {
            admin.reset(borrowed(&scope));
            json!({})
        }),
        ("PUT" | "DELETE", endpoint) if endpoint.starts_with("type-configuration/") => {
            configure(&admin, method, endpoint, body)
        }
        _ => Err(AdminError::NotFound { what: format!("{method} /_emu/{endpoint}") }),
    };

    value.map(|value| (status, value))
}

fn ready(core: &Core) -> Response {
    let failed = core.backend.durable().borrow().failed.clone();
    match failed {
        None => Response::json(200, &json!({"ready": true})),
        Some(reason) => Response::json(503, &json!({"ready": false, "reason": &*reason})),
    }
}

fn info(core: &Core) -> Value {
    let options = &core.options;
    let switches: serde_json::Map<String, Value> =
        options.switches.all().map(|(name, text)| (name.to_owned(), Value::from(text))).collect();
    let library = core.library();
    let mut names: Vec<&str> = library.type_names().collect();
    names.sort_unstable();
    json!({
        "version": env!("CARGO_PKG_VERSION"),
        "seed": options.seed,
        "profile": options.profile.name,
        "timeScale": options.time_scale(),
        "switches": switches,
        "schemas": {"types": names.len(), "digest": crate::entropy::digest(&names).to_string()},
        "account": options.account,
        "region": options.region,
        "now": crate::engine::lifecycle::event::timestamp(core.now()),
    })
}

fn filter(parameter: impl Fn(&str) -> Option<String>) -> ResourceFilter {
    let [account, region, type_name, identifier] = ["account", "region", "type", "identifier"].map(parameter);
    ResourceFilter { account, region, type_name, identifier }
}

/// Parses `account` and `region`, which must be given together. An empty value is rejected: it may come from an unset
/// shell variable and must not select everything.
fn scope(query: &str) -> Result<Option<(String, String)>, AdminError> {
    match (form::get(query, "account"), form::get(query, "region")) {
        (Some(text), _) | (_, Some(text)) if text.is_empty() => Err(invalid("account and region must not be empty")),
        (None, None) => Ok(None),
        (Some(account), Some(region)) => Ok(Some((account, region))),
        _ => Err(AdminError::Invalid { reason: "account and region must be given together".to_owned() }),
    }
}

fn borrowed(scope: &Option<(String, String)>) -> Option<(&str, &str)> {
    scope.as_ref().map(|(account, region)| (account.as_str(), region.as_str()))
}

fn generate(admin: &Admin, body: &[u8]) -> Result<Value, AdminError> {
    #[derive(Deserialize)]
    struct Body {
        r#type: String,
        size: Option<String>,
    }
    let Body { r#type: type_name, size } = &read_body(body)?;
    let size = match size.as_deref() {
        None | Some("minimal") => Size::Minimal,
        Some("maximal") => Size::Maximal,
        Some(_) => return Err(AdminError::Invalid { reason: "size must be minimal or maximal".to_owned() }),
    };
    let desired = admin.generate(type_name, size)?;
    Ok(json!({"type": type_name, "desiredState": desired, "handlers": admin.handlers(type_name)}))
}

fn invalid(reason: &str) -> AdminError {
    AdminError::Invalid { reason: reason.to_owned() }
}

fn configure(admin: &Admin, method: &Method, endpoint: &str, body: &[u8]) -> Result<Value, AdminError> {
    let type_name = endpoint.rsplit('/').next().unwrap_or_default();
    let configuration = if *method == Method::PUT { Some(read_body(body)?) } else { None };
    admin.configure_type(type_name, configuration.as_ref())?;
    Ok(json!({"type": type_name, "isSet": configuration.is_some()}))
}

fn set_functions(admin: &Admin, body: &[u8]) -> Result<Value, AdminError> {
    let rules: Vec<FunctionRule> = read_body(body)?;
    admin.set_functions(&rules)?;
    Ok(json!({"rules": rules.len()}))
}

fn set_exports(admin: &Admin, query: &str, body: &[u8]) -> Result<Value, AdminError> {
    let exports: BTreeMap<String, String> = read_body(body)?;
    admin.set_exports(&exports, borrowed(&scope(query)?))?;
    Ok(json!({"exports": exports.len()}))
}

fn set_stacks(admin: &Admin, query: &str, body: &[u8]) -> Result<Value, AdminError> {
    let ids = admin.set_stacks(&read_body(body)?, borrowed(&scope(query)?))?;
    Ok(json!({"stacks": ids}))
}

fn advance(admin: &Admin, core: &Core, body: &[u8]) -> Result<Value, AdminError> {
    #[derive(Deserialize)]
    struct Body {
        seconds: f64,
    }
    let duration = Duration::try_from_secs_f64(read_body::<Body>(body)?.seconds);
    admin.advance(duration.map_err(|_| invalid("seconds: expected a non-negative number below 2^64"))?);
    Ok(json!({"now": crate::engine::lifecycle::event::timestamp(core.now())}))
}

fn read_body<T: DeserializeOwned>(body: &[u8]) -> Result<T, AdminError> {
    typed::from_str(json_text(body)?).map_err(|reason| invalid(&format!("invalid request body: {reason}")))
}

/// Checks that a body is well-formed JSON and strips its byte order mark.
fn json_text(body: &[u8]) -> Result<&str, AdminError> {
    if body.trim_ascii().is_empty() {
        return Err(invalid("expected a JSON body"));
    }
    let text = utf8(body)?;
    json::parse(text).map_err(|error| invalid(&format!("the request body is {error}")))?;
    Ok(text)
}

fn utf8(body: &[u8]) -> Result<&str, AdminError> {
    let text = std::str::from_utf8(body).map_err(|_| invalid("the request body is not UTF-8"))?;
    Ok(text.trim_start_matches('\u{feff}'))
}
