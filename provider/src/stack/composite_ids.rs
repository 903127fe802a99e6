//! Finds a composite `id`, such as `z27ncx|mx72kwk4y5`, in an input that takes one of its parts.
//!
//! Two kinds of evidence count: the input contains the whole id of a resource of this run, or it is named like a part of
//! an identifier and has that identifier's shape. Neither is proof, so the result is only ever a warning. It quotes no value.

use aws::config::COMPOSITE_ID_RULE;
use std::collections::{BTreeMap, HashMap};
use std::sync::{Mutex, PoisonError};

use lifecycle::model::{Object, Place, Shape};
use metadata::view::{Resource, Type};
use value::{Map, PropertyPath, Urn, Value};

/// The ends of the names of inputs in which any text is right: prose, tags and patterns, and the inputs that take a whole id.
const EXEMPT: [&str; 7] = ["comment", "description", "pattern", "patterns", "regex", "scalingtargetid", "tags"];

/// The ends of the names of inputs whose values never contain a `|`. A user name, for example, often does.
const GENERATED: [&str; 3] = ["arn", "id", "identifier"];

/// The composite ids of the resources that a run has handled, by the words around their first `|`.
#[derive(Default)]
pub(crate) struct KnownIds(Mutex<HashMap<String, BTreeMap<String, Owner>>>);

#[derive(Clone)]
struct Owner {
    resource: Resource,
    logical_name: String,
}

impl KnownIds {
    pub(crate) fn add(&self, resource: Resource, urn: &Urn, id: &str) {
        if let Some(at) = id.find('|').filter(|_| resource.primary_identifier().iter().nth(1).is_some()) {
            let owner = Owner { resource, logical_name: urn.name().to_owned() };
            let mut ids = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            ids.entry(junction(id, at).to_owned()).or_default().insert(id.to_owned(), owner);
        }
    }

    /// The owner of the longest id at the first `|` that belongs to one.
    fn owner_within(&self, text: &str) -> Option<Owner> {
        let ids = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        text.match_indices('|').find_map(|(at, _)| {
            let is_here = |id: &str| {
                id.split_once('|')
                    .is_some_and(|(head, tail)| text[..at].ends_with(head) && text[at + 1..].starts_with(tail))
            };
            let candidates = ids.get(junction(text, at))?.iter().filter(|(id, _)| is_here(id));
            candidates.max_by_key(|(id, _)| id.len()).map(|(_, owner)| owner.clone())
        })
    }
}

/// The `|` at this offset, with the letters and digits on both sides.
fn junction(text: &str, at: usize) -> &str {
    let start = text[..at].trim_end_matches(char::is_alphanumeric).len();
    let end = text.len() - text[at + 1..].trim_start_matches(char::is_alphanumeric).len();
    &text[start..end]
}

/// Returns a warning for each such input of a resource.
pub(crate) fn warnings(resource: Resource, inputs: &Map, known: &KnownIds) -> Vec<String> {
    let mut search = Search { resource, inputs, known, warnings: Vec::new() };
    let root = Site { path: PropertyPath::new(), label: "", is_free: false, is_secret: false };
    search.members(inputs, Shape::Declared(Object::of(resource)), &root);
    search.warnings.dedup();
    search.warnings
}

struct Search<'a> {
    resource: Resource,
    inputs: &'a Map,
    known: &'a KnownIds,
    warnings: Vec<String>,
}

struct Site<'a> {
    /// It ends at a secret, whose keys are secret too.
    path: PropertyPath,
    /// The name that describes the value.
    label: &'a str,
    /// Whether the program defines the meaning of the value, as in an environment variable. A whole id may be intended.
    is_free: bool,
    is_secret: bool,
}

impl Search<'_> {
    fn members(&mut self, members: &Map, shape: Shape, outer: &Site<'_>) {
        let pair_name = members.iter().find(|(key, _)| key.eq_ignore_ascii_case("name"));
        let pair_name = pair_name.and_then(|(_, label)| label.unsecret().as_str());
        for (name, member) in members.iter().filter(|(_, member)| member.any(&has_separator)) {
            let folded = fold(name);
            let is_exempt = |place: &Place| place.tags.is_some() || EXEMPT.iter().any(|end| folded.ends_with(end));
            let Some(place) = shape.part(name).filter(|place| !is_exempt(place)) else { continue };
            let is_entry = matches!(shape, Shape::Entries(_)) && !matches!(place.ty, Type::Any);
            let site = Site {
                path: if outer.is_secret { outer.path.clone() } else { outer.path.join(name.as_str()) },
                label: pair_name.filter(|_| folded == "value").unwrap_or(name),
                is_free: is_entry || folded == "value",
                is_secret: outer.is_secret,
            };
            self.value(member, place, site);
        }
    }

    fn value(&mut self, value: &Value, place: Place, mut site: Site<'_>) {
        site.is_secret |= value.is_secret();
        let value = value.unsecret();
        match (value, place.shape(value)) {
            (Value::Object(members), shape) => self.members(members, shape, &site),
            (Value::Array(items), Shape::Items(element)) => {
                for (index, item) in items.iter().enumerate().filter(|(_, item)| item.any(&has_separator)) {
                    let path = if site.is_secret { site.path.clone() } else { site.path.join(index) };
                    self.value(item, element, Site { path, ..site });
                }
            }
            (Value::String(text), _) => {
                let warning = self.known_id(text, &site).or_else(|| self.lookalike(text, &site));
                self.warnings.extend(warning);
            }
            _ => {}
        }
    }

    fn known_id(&self, text: &str, site: &Site<'_>) -> Option<String> {
        let Owner { resource, logical_name } = self.known.owner_within(text)?;
        let label = fold(site.label);
        let named = parts(resource).find(|part| is_named_like(&label, resource, part));
        if site.is_free && named.is_none() {
            return None;
        }
        Some(format!(
            "{} contains the `id` of {logical_name:?}, which is `{}`; pass its {} output instead ({COMPOSITE_ID_RULE})",
            site.path,
            id_format(resource),
            outputs(resource, named, &label)
        ))
    }

    /// Judges by the name and the shape alone, for the ids of other providers and stacks.
    fn lookalike(&self, text: &str, site: &Site<'_>) -> Option<String> {
        if site.is_free || text.split('|').any(str::is_empty) || text.contains(char::is_whitespace) {
            return None;
        }
        let label = fold(site.label);
        let singular = label.strip_suffix('s').unwrap_or(&label);
        let is_generated = GENERATED.iter().any(|end| singular.ends_with(end));
        let is_other_input = |part: &str| self.inputs.values().any(|input| input.unsecret().as_str() == Some(part));
        if !is_generated && !text.split('|').any(is_other_input) {
            return None;
        }
        let count = text.split('|').count();
        let candidates = generated::resources().filter(|resource| parts(*resource).count() == count);
        let matches = candidates.filter_map(|resource| {
            let part = parts(resource).find(|part| is_exact_name(singular, resource, part))?;
            let is_confirmed = self.repeats_a_part(resource, text);
            let is_related = service(resource) == service(self.resource);
            let is_own_part = singular.starts_with(&fold(type_name(resource)));
            (is_generated || is_confirmed).then_some(([is_related, is_own_part, is_confirmed], resource, part))
        });
        let (_, resource, part) = matches.min_by_key(|(rank, ..)| std::cmp::Reverse(*rank))?;
        Some(format!(
            "{} looks like a composite `id`, such as `{}` of {}; pass the resource's {} output instead ({COMPOSITE_ID_RULE})",
            site.path,
            id_format(resource),
            resource.token(),
            outputs(resource, Some(part), singular)
        ))
    }

    /// Whether another input has the name and the value of one of the parts, as a `restApiId` beside a `stageName`.
    fn repeats_a_part(&self, resource: Resource, text: &str) -> bool {
        let input = |name: &str| self.inputs.get(name)?.unsecret().as_str();
        parts(resource).zip(text.split('|')).any(|(name, value)| input(name) == Some(value))
    }
}

fn has_separator(value: &Value) -> bool {
    value.as_str().is_some_and(|text| text.contains('|'))
}

/// Keeps the letters and digits, in lower case.
fn fold(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|character| character.to_ascii_lowercase()).collect()
}

fn parts(resource: Resource) -> impl Iterator<Item = &'static str> {
    resource.primary_identifier().iter()
}

fn service(resource: Resource) -> Option<&'static str> {
    resource.cfn_type().split("::").nth(1)
}

fn type_name(resource: Resource) -> &'static str {
    resource.cfn_type().rsplit("::").next().unwrap_or_default()
}

/// The format of a type's `id`, such as `deploymentId|restApiId`.
pub(crate) fn id_format(resource: Resource) -> String {
    parts(resource).map(|part| part.replace('/', ".")).collect::<Vec<_>>().join("|")
}

fn is_read_only(resource: Resource, part: &str) -> bool {
    resource.read_only().iter().any(|path| path == part)
}

/// Whether a folded name is that of the part, or calls the part that AWS generates by its type, as `userPoolClientId` does.
fn is_exact_name(label: &str, resource: Resource, part: &str) -> bool {
    let is_own_id = || label.strip_suffix("id") == Some(fold(type_name(resource)).as_str());
    label.eq_ignore_ascii_case(part) || (part.ends_with("Id") && is_read_only(resource, part) && is_own_id())
}

/// Like [`is_exact_name`], but allows a prefix, as in `COGNITO_CLIENT_ID`. A part that is a single word, such as `name`,
/// would match too much that way.
fn is_named_like(label: &str, resource: Resource, part: &str) -> bool {
    is_exact_name(label, resource, part) || (part.contains(char::is_uppercase) && label.ends_with(&fold(part)))
}

/// Lists the outputs that an input may want: the part that it is named like, or else the resource's own parts, not its parents'.
fn outputs(resource: Resource, named: Option<&'static str>, label: &str) -> String {
    let own_prefix = fold(type_name(resource));
    let is_own = |part: &&str| is_read_only(resource, part) || *part == "name" || fold(part).starts_with(&own_prefix);
    let mut names: Vec<_> = named.map_or_else(|| parts(resource).filter(is_own).collect(), |part| vec![part]);
    if names.is_empty() {
        names.extend(parts(resource));
    }
    // Some inputs that are called an id take the ARN, such as a distribution's `webAclId`.
    if named.is_none_or(|part| !label.ends_with(&fold(part))) {
        let is_arn =
            |name: &&str| fold(name).strip_suffix("arn").is_some_and(|rest| rest.is_empty() || rest == own_prefix);
        let arn = resource.properties().iter().map(|property| property.name()).find(is_arn);
        match arn.filter(|arn| !names.contains(arn)) {
            Some(arn) if label.ends_with("arn") => names = vec![arn],
            arn => names.extend(arn),
        }
    }
    format!("`{}`", names.join("` or `").replace('/', "."))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value as Json, json};

    use super::*;

    fn resource(token: &str) -> Resource {
        generated::resource(&format!("aws-native:{token}")).unwrap_or_else(|| unreachable!("{token}"))
    }

    fn known() -> KnownIds {
        let known = KnownIds::default();
        for (token, id) in [
            ("apigateway:Deployment", "z27ncx|mx72kwk4y5"),
            ("apigateway:Stage", "mx72kwk4y5|prod"),
            ("apigatewayv2:Integration", "a1b2c3|i4j5k6"),
            ("applicationautoscaling:ScalableTarget", "table/t|dynamodb:table:ReadCapacityUnits|dynamodb"),
            ("cognito:UserPoolClient", "eu-west-1_abc|client1"),
            ("ecs:Service", "arn:aws:ecs:eu-west-1:1:service/c/web|c"),
            ("logs:LogStream", "error|warn"),
            ("wafv2:WebAcl", "edge|0a1b|CLOUDFRONT"),
        ] {
            let urn = Urn::new("dev", "test", None, "aws-native:test:Thing", "source");
            known.add(resource(token), &urn.unwrap_or_else(|error| unreachable!("{error}")), id);
        }
        known
    }

    fn check(token: &str, inputs: impl Into<Value>, known: &KnownIds) -> String {
        let inputs = inputs.into().as_object().cloned().unwrap_or_default();
        warnings(resource(token), &inputs, known).join("\n")
    }

    fn value(json: &Json) -> Value {
        value::json::from_json(json)
    }

    #[test]
    fn known_id_names_the_output_to_use() {
        let variables = json!({"environment": {"variables": {"COGNITO_CLIENT_ID": "eu-west-1_abc|client1"}}});
        let acl = json!({"distributionConfig": {"webAclId": "edge|0a1b|CLOUDFRONT"}});
        let parameter = json!({"name": "/shop/client-id", "value": "eu-west-1_abc|client1"});
        let target = json!({"resourceId": "service/c/arn:aws:ecs:eu-west-1:1:service/c/web|c"});
        for (token, inputs, path, output) in [
            ("apigatewayv2:Route", json!({"target": "integrations/a1b2c3|i4j5k6"}), "target", "`integrationId`"),
            (
                "apigateway:UsagePlan",
                json!({"apiStages": [{"stage": "mx72kwk4y5|prod"}]}),
                "apiStages[0].stage",
                "`stageName`",
            ),
            ("lambda:Function", variables, "environment.variables.COGNITO_CLIENT_ID", "`clientId`"),
            ("cloudfront:Distribution", acl, "distributionConfig.webAclId", "`awsId` or `arn`"),
            ("ssm:Parameter", parameter, "value", "`clientId`"),
            ("applicationautoscaling:ScalableTarget", target, "resourceId", "`serviceArn`"),
        ] {
            let found = check(token, value(&inputs), &known());
            assert!(found.starts_with(&format!("{path} contains")), "{found}");
            assert!(found.ends_with(&format!("pass its {output} output instead ({COMPOSITE_ID_RULE})")), "{found}");
        }
        assert_eq!(
            check("apigateway:Stage", value(&json!({"deploymentId": "z27ncx|mx72kwk4y5"})), &known()),
            "deploymentId contains the `id` of \"source\", which is `deploymentId|restApiId`; pass its `deploymentId` \
             output instead (composite-id)"
        );
    }

    #[test]
    fn id_from_elsewhere_is_found_by_name_and_shape() {
        let cognito = json!({"defaultActions": [{"authenticateCognitoConfig": {"userPoolClientId": "pool|client"}}]});
        for (token, inputs, source, output) in [
            ("apigateway:Stage", json!({"deploymentId": "d|r"}), "apigateway:Deployment", "deploymentId"),
            ("apigatewayv2:Stage", json!({"deploymentId": "a|d"}), "apigatewayv2:Deployment", "deploymentId"),
            ("ec2:NatGateway", json!({"allocationId": "192.0.2.1|eipalloc-1"}), "ec2:Eip", "allocationId"),
            ("elasticloadbalancingv2:Listener", cognito, "cognito:UserPoolClient", "clientId"),
            (
                "apigateway:Deployment",
                json!({"restApiId": "r", "stageName": "r|prod"}),
                "apigateway:Stage",
                "stageName",
            ),
        ] {
            let found = check(token, value(&inputs), &KnownIds::default());
            assert!(
                found.ends_with(&format!(
                    "{source}; pass the resource's `{output}` output instead ({COMPOSITE_ID_RULE})"
                )),
                "{found}"
            );
        }
    }

    #[test]
    fn legitimate_separators_get_no_warning() {
        let id = "z27ncx|mx72kwk4y5";
        let target = "table/t|dynamodb:table:ReadCapacityUnits|dynamodb";
        for (token, inputs) in [
            (
                "apigateway:Stage",
                json!({"description": format!("of {id}"), "tags": [{"key": "deploymentId", "value": id}]}),
            ),
            ("applicationautoscaling:ScalingPolicy", json!({"scalingTargetId": target, "policyName": "up|down"})),
            ("cognito:UserPoolUser", json!({"userPoolId": "pool", "username": "auth0|123"})),
            ("ecs:TaskDefinition", json!({"containerDefinitions": [{"name": "a|b", "command": ["ls|wc", "|", "é|"]}]})),
            ("lambda:Function", json!({"environment": {"variables": {"IMPORT": id, "CLIENT_ID": "a|b"}}})),
            ("logs:MetricFilter", json!({"filterPattern": "%error|warn%", "filterName": "errors|warnings"})),
            ("route53:RecordSet", json!({"setIdentifier": "blue|green"})),
            ("ssm:Parameter", json!({"name": "/shop/deployment", "value": id})),
            ("apigatewayv2:Route", json!({"target": "integrations/xa1b2c3|i4j5k6"})),
        ] {
            assert_eq!(check(token, value(&inputs), &known()), "", "{token}");
        }
        let unknown = Value::object([("deploymentId", value::Unknown::String.into())]);
        assert_eq!(check("apigateway:Stage", unknown, &known()), "");
    }

    #[test]
    fn secret_values_and_keys_are_not_quoted() {
        let variables = Value::secret(value(&json!({"canary_client_id": "eu-west-1_abc|client1"})));
        let inputs = Value::object([("environment", Value::object([("variables", variables)]))]);
        let found = check("lambda:Function", inputs, &known());
        assert!(found.starts_with("environment.variables contains"), "{found}");
        assert!(!found.contains("canary") && !found.contains("client1"), "{found}");
    }
}
