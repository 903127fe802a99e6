//! STS: caller identity and temporary credentials, over AWS Query.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::Value;

use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall};
use crate::api::scope::{Scope, is_account};
use crate::codec::{date, json};
use crate::wire::caller::Principal;
use crate::wire::response::Reply;
use crate::wire::session::Session;
use crate::wire::{form, xml};

const NAMESPACE: &str = "https://sts.amazonaws.com/doc/2011-06-15/";

/// Durations of role sessions. The maximum is also the default for GetSessionToken.
const MIN_SESSION_SECONDS: u64 = 900;
const MAX_SESSION_SECONDS: u64 = 43_200;
const DEFAULT_SESSION_SECONDS: u64 = 3_600;

const MAX_USER_SESSION_SECONDS: u64 = 129_600;

pub(super) struct Sts;

impl Service for Sts {
    fn name(&self) -> &'static str {
        "sts"
    }

    fn protocol(&self) -> Protocol {
        Protocol::Query { namespace: NAMESPACE, version: "2011-06-15" }
    }

    fn operations(&self) -> &'static [&'static str] {
        &["GetCallerIdentity", "AssumeRole", "AssumeRoleWithWebIdentity", "GetSessionToken"]
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let result = match call.operation {
            "AssumeRole" => assume_role(call)?,
            "AssumeRoleWithWebIdentity" => assume_role_with_web_identity(call)?,
            "GetSessionToken" => session_token(call)?,
            "GetCallerIdentity" => caller_identity(call),
            _ => return Err(super::unsupported(call, self)),
        };
        Ok(Reply::Now(xml::result(call.operation, NAMESPACE, &result, call.request.id)))
    }
}

fn caller_identity(call: &ServiceCall<'_>) -> String {
    let account = &call.request.caller.scope.account;
    let Principal { arn, user_id } = &call.request.caller.principal;
    format!("<Arn>{}</Arn><UserId>{user_id}</UserId><Account>{account}</Account>", xml::escape(arn))
}

fn assume_role(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let role = Role::from_call(call)?;
    let seconds = duration(call, MIN_SESSION_SECONDS, MAX_SESSION_SECONDS, DEFAULT_SESSION_SECONDS)?;
    let (principal, role_id) = role.principal(call)?;
    let (key, session) = Session::issue(&mut call.txn(), &role.account, &principal, seconds, tags(call)?);
    Ok(format!("{}{}", assumed(&principal, &role_id), credentials(&key, &session)))
}

fn assume_role_with_web_identity(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let role = Role::from_call(call)?;
    let seconds = duration(call, MIN_SESSION_SECONDS, MAX_SESSION_SECONDS, DEFAULT_SESSION_SECONDS)?;
    let token = call.parameter("WebIdentityToken").ok_or_else(|| missing("webIdentityToken"))?;
    let claims = claims(&token).ok_or_else(|| {
        let text = "The ID Token provided is not a valid JWT. (You may see this error if you sent an Access Token)";
        ServiceError::new(400, "InvalidIdentityToken", text)
    })?;
    let claim = |name: &str| {
        let value = claims.get(name).map(|value| value.as_array().and_then(|list| list.first()).unwrap_or(value));
        xml::escape(value.and_then(Value::as_str).unwrap_or_default())
    };

    let (principal, role_id) = role.principal(call)?;
    let (key, session) = Session::issue(&mut call.txn(), &role.account, &principal, seconds, Vec::new());
    Ok(format!(
        "{}{}<SubjectFromWebIdentityToken>{}</SubjectFromWebIdentityToken><Audience>{}</Audience><Provider>{}</Provider>",
        assumed(&principal, &role_id),
        credentials(&key, &session),
        claim("sub"),
        claim("aud"),
        claim("iss").trim_start_matches("https://"),
    ))
}

fn session_token(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let seconds = duration(call, MIN_SESSION_SECONDS, MAX_USER_SESSION_SECONDS, MAX_SESSION_SECONDS)?;
    let caller = call.request.caller;
    let account = &caller.scope.account;
    let (key, session) = Session::issue(&mut call.txn(), account, &caller.principal, seconds, Vec::new());
    Ok(credentials(&key, &session))
}

fn assumed(principal: &Principal, role_id: &str) -> String {
    let session = principal.user_id.rsplit_once(':').map_or("", |(_, name)| name);
    format!(
        "<AssumedRoleUser><AssumedRoleId>{role_id}:{session}</AssumedRoleId><Arn>{}</Arn></AssumedRoleUser>",
        xml::escape(&principal.arn)
    )
}

fn credentials(key: &str, session: &Session) -> String {
    let Session { secret, token, expires, .. } = session;
    format!(
        "<Credentials><AccessKeyId>{key}</AccessKeyId><SecretAccessKey>{secret}</SecretAccessKey>\
         <SessionToken>{token}</SessionToken><Expiration>{}</Expiration></Credentials>",
        date::iso(*expires)
    )
}

/// A role to assume.
struct Role {
    arn: String,
    account: String,
    /// Without its path.
    name: String,
    session: String,
}

impl Role {
    fn from_call(call: &ServiceCall<'_>) -> Result<Role, ServiceError> {
        let arn = call.parameter("RoleArn").ok_or_else(|| missing("roleArn"))?;
        let session = call.parameter("RoleSessionName").ok_or_else(|| missing("roleSessionName"))?;

        let fields: Vec<&str> = arn.splitn(6, ':').collect();
        let ["arn", _, "iam", "", account, role] = fields.as_slice() else { return Err(invalid_role(&arn)) };
        let name = role.strip_prefix("role/").and_then(|path| path.rsplit('/').next()).unwrap_or_default();
        if !is_account(account) || name.is_empty() {
            return Err(invalid_role(&arn));
        }

        let is_name = |byte: u8| byte.is_ascii_alphanumeric() || b"_+=,.@-".contains(&byte);
        if !(2..=64).contains(&session.len()) || !session.bytes().all(is_name) {
            let text = "Value at 'roleSessionName' failed to satisfy constraint: Member must satisfy regular expression \
                        pattern: [\\w+=,.@-]* and have length from 2 to 64";
            return Err(invalid(text));
        }

        let (account, name) = ((*account).to_owned(), name.to_owned());
        Ok(Role { arn, account, name, session })
    }

    /// Returns the assumed-role principal and the role ID, which comes from the role's resource if it exists.
    fn principal(&self, call: &ServiceCall<'_>) -> Result<(Principal, String), ServiceError> {
        let scope = Scope::new(self.account.as_str(), call.request.caller.scope.region.clone());
        let table = call.core.table_key(&scope, "AWS::IAM::Role");
        let model = call.txn().resource(&table, &self.name).map(|role| role.model.clone());
        let model = model.map(|model| json::stored(&model));
        let known = model.as_ref().and_then(|model| model.get("RoleId")).and_then(Value::as_str);
        let generated = || format!("AROA{}", crate::entropy::Entropy::new(&["role", &self.arn]).upper(17));
        let role_id = known.map_or_else(generated, str::to_owned);
        let arn =
            format!("arn:{}:sts::{}:assumed-role/{}/{}", scope.partition(), self.account, self.name, self.session);
        let user_id = format!("{role_id}:{}", self.session);
        Ok((Principal { arn: arn.into(), user_id: user_id.into() }, role_id))
    }
}

fn duration(call: &ServiceCall<'_>, min: u64, max: u64, default: u64) -> Result<u64, ServiceError> {
    let Some(text) = call.parameter("DurationSeconds") else { return Ok(default) };
    match text.parse() {
        Ok(seconds) if (min..=max).contains(&seconds) => Ok(seconds),
        Ok(seconds) => {
            let (side, bound) = if seconds < min { ("greater", min) } else { ("less", max) };
            Err(invalid(&format!(
                "Value '{seconds}' at 'durationSeconds' failed to satisfy constraint: Member must have value {side} than \
                 or equal to {bound}"
            )))
        }
        Err(_) => Err(ServiceError::new(400, "MalformedInput", "DurationSeconds is not an integer")),
    }
}

/// Parses up to 50 session tags.
fn tags(call: &ServiceCall<'_>) -> Result<Vec<(String, String)>, ServiceError> {
    let form = call.form();
    let tag = |number: usize| {
        let key = form::get(&form, &format!("Tags.member.{number}.Key"))?;
        Some((key, form::get(&form, &format!("Tags.member.{number}.Value")).unwrap_or_default()))
    };
    let tags: Vec<_> = (1..=51).map_while(tag).collect();
    if tags.len() > 50 {
        return Err(invalid(
            "Value at 'tags' failed to satisfy constraint: Member must have length less than or equal to 50",
        ));
    }
    Ok(tags)
}

/// Decodes the claims of a JWT without verifying its signature. `None` if it is malformed or has no string `sub`.
fn claims(token: &str) -> Option<Value> {
    let parts: Vec<&str> = token.split('.').collect();
    let [_, claims, _] = parts.as_slice() else { return None };
    let text = URL_SAFE_NO_PAD.decode(claims.trim_end_matches('=')).ok()?;
    let claims = json::parse(std::str::from_utf8(&text).ok()?).ok()?;
    claims.get("sub")?.is_string().then_some(claims)
}

fn missing(member: &str) -> ServiceError {
    invalid(&format!("Value null at '{member}' failed to satisfy constraint: Member must not be null"))
}

fn invalid(text: &str) -> ServiceError {
    ServiceError::new(400, "ValidationError", format!("1 validation error detected: {text}"))
}

fn invalid_role(arn: &str) -> ServiceError {
    ServiceError::new(400, "ValidationError", format!("{arn} is invalid"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn jwt_claims_are_decoded_without_verification() {
        let token = |claims: &str| format!("e30.{}.x", URL_SAFE_NO_PAD.encode(claims));
        let claims_of = |text: &str| claims(&token(text)).map(|claims| claims.to_string());
        assert_eq!(claims_of(r#"{"sub":"me"}"#).as_deref(), Some(r#"{"sub":"me"}"#));
        for bad in ["{}", r#"{"sub":1}"#, "no json"] {
            assert_eq!(claims_of(bad), None, "{bad}");
        }
        assert_eq!(claims("one"), None);
        assert_eq!(claims("a.!.c"), None);
    }
}
