//! Recognizes a read that returned another resource than the one that was requested.
//!
//! Some read handlers pass the name to an API that searches by prefix, and return the first result. If the metric
//! filter `errors` does not exist, its read returns `errors-5xx`. That counts as NotFound.
//!
//! A wrong NotFound would drop a live resource from the state, and services respell identifiers in many ways: a name
//! becomes an ARN, `/hostedzone/` is removed, a user's email address becomes a UUID. The rule therefore covers only
//! what a prefix search can return: the resource's own name is longer, and the rest of the identifier is the same.

use lifecycle::cloud::Model;
use metadata::view::Resource;
use serde_json::Value as Json;

/// Whether `model` belongs to a resource whose name only starts with the one in `identifier`.
pub(super) fn is_lookalike(resource: Resource, identifier: &str, model: &Model) -> bool {
    let Some(name) = resource.auto_name().and_then(|spec| resource.properties().get(spec.property)) else {
        return false;
    };
    let returned = model.get(name.cfn_name()).and_then(Json::as_str);
    let requested = requested_name(resource, name.name(), identifier, model);
    requested.zip(returned).is_some_and(|(requested, returned)| is_longer_name(&requested, returned))
}

/// The part of the identifier for the property `name`, if the model has all other parts.
fn requested_name(resource: Resource, name: &str, identifier: &str, model: &Model) -> Option<String> {
    let parts = resource.primary_identifier().iter().map(|part| Some(resource.properties().get(part)?.cfn_name()));
    let parts: Vec<&str> = parts.collect::<Option<_>>()?;
    let position = resource.primary_identifier().iter().position(|part| part == name)?;
    if let Ok(Json::Object(mut fields)) = serde_json::from_str(identifier) {
        let requested = fields.remove(parts[position])?.as_str()?.to_owned();
        return fields.iter().all(|(part, value)| model.get(part) == Some(value)).then_some(requested);
    }
    // The name may contain the separator, so the other parts are removed from both ends.
    let value = |part: &&str| model.get(part)?.as_str();
    let mut rest = identifier;
    for part in &parts[..position] {
        rest = rest.strip_prefix(value(part)?)?.strip_prefix('|')?;
    }
    for part in parts[position + 1..].iter().rev() {
        rest = rest.strip_suffix(value(part)?)?.strip_suffix('|')?;
    }
    Some(rest.to_owned())
}

/// Whether `returned` extends `requested` by more than a qualifier (`:1`), a final dot or slash, or an ARN's suffix.
fn is_longer_name(requested: &str, returned: &str) -> bool {
    let Some(suffix) = returned.strip_prefix(requested) else { return false };
    let is_name = !requested.is_empty() && !requested.starts_with("arn:");
    is_name && !matches!(suffix, "" | "." | "/") && !suffix.starts_with(':')
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn check(type_name: &str, identifier: &str, model: &Model) -> bool {
        let resource = generated::resource_by_cfn(type_name).unwrap_or_else(|| unreachable!("{type_name}"));
        is_lookalike(resource, identifier, model)
    }

    #[test]
    fn result_of_a_prefix_search_is_another_resource() {
        for returned in ["errors-5xx", "errors2", "errors.5xx", "errors/api", "errors|4xx", "errors_"] {
            let model = json!({"LogGroupName": "/app", "FilterName": returned, "DestinationName": returned});
            for (type_name, identifier) in [
                ("AWS::Logs::MetricFilter", "/app|errors"),
                ("AWS::Logs::MetricFilter", r#"{"LogGroupName":"/app","FilterName":"errors"}"#),
                ("AWS::Logs::SubscriptionFilter", "errors|/app"),
                ("AWS::Logs::Destination", "errors"),
            ] {
                assert!(check(type_name, identifier, &model), "{type_name} {identifier} {returned}");
            }
        }
        let model = json!({"LogGroupName": "app", "FilterName": "4xx|5xx-api"});
        assert!(check("AWS::Logs::MetricFilter", "app|4xx|5xx", &model));
    }

    #[test]
    fn other_spellings_are_the_same_resource() {
        let filter = |group: &str, name: Json| json!({"LogGroupName": group, "FilterName": name});
        let arn = "arn:aws:lambda:eu-west-1:111122223333:function:api";
        for (type_name, identifier, model) in [
            ("AWS::Logs::MetricFilter", "app|errors", filter("app", json!("errors"))),
            ("AWS::Logs::MetricFilter", "app|4xx|5xx", filter("app", json!("4xx|5xx"))),
            // The parts are in another order, or missing, or not strings.
            ("AWS::Logs::MetricFilter", "app-errors|app", filter("app", json!("app-errors"))),
            ("AWS::Logs::MetricFilter", "app", filter("app", json!("app-errors"))),
            ("AWS::Logs::MetricFilter", "app|", filter("app", json!("errors"))),
            ("AWS::Logs::MetricFilter", "app|errors", json!({})),
            ("AWS::Logs::MetricFilter", "app|1", filter("app", json!(10))),
            ("AWS::RDS::DBSubnetGroup", "Mixed-Case", json!({"DBSubnetGroupName": "mixed-case"})),
            ("AWS::Lambda::Function", arn, json!({"FunctionName": "api"})),
            ("AWS::Lambda::Function", "api", json!({"FunctionName": arn})),
            ("AWS::Lambda::Function", "api", json!({"FunctionName": "api:1"})),
            ("AWS::Lambda::Function", "api:live", json!({"FunctionName": "api"})),
            ("AWS::Lambda::Function", arn, json!({"FunctionName": format!("{arn}-AbCdEf")})),
            ("AWS::Logs::LogGroup", "example.com", json!({"LogGroupName": "example.com."})),
            ("AWS::Logs::LogGroup", r#"{"Arn":"app"}"#, json!({"LogGroupName": "app-2", "Arn": "app"})),
            // The name is not part of the identifier.
            ("AWS::SQS::Queue", "jobs", json!({"QueueName": "jobs.fifo", "QueueUrl": "https://sqs/1/jobs.fifo"})),
            ("AWS::Route53::HostedZone", "/hostedzone/Z1", json!({"Id": "Z1", "Name": "example.com."})),
            ("AWS::MediaConnect::BridgeOutput", "b|out", json!({"BridgeArn": "b", "Name": "Output:out"})),
            ("AWS::Cognito::UserPoolUser", "p|a@example.com", json!({"UserPoolId": "p", "Username": "a4f1"})),
        ] {
            assert!(!check(type_name, identifier, &model), "{type_name} {identifier} {model}");
        }
    }
}
