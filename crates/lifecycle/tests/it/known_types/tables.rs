//! The values in `cf-schemas/semantics/` against the resource schemas.

use serde_json::{Value as Json, json};

use super::{json_of, outputs};
use crate::support::deployment::Deployment;

fn table(text: &str) -> Json {
    serde_saphyr::from_str(text).unwrap()
}

fn items(list: &Json) -> &[Json] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// What Check says about one value at a path of CloudFormation names.
fn complaints(cfn_type: &Json, path: &str, value: Json) -> Vec<String> {
    let resource = generated::resource_by_cfn(cfn_type.as_str().unwrap()).unwrap();
    let model =
        path.rsplit('/').fold(value, |value, name| if name == "*" { json!([value]) } else { json!({name: value}) });
    let stack = Deployment::undeployed(resource.token().trim_start_matches("aws-native:"));
    let result = stack.check(&json_of(outputs(resource, &model)));
    let failures = result.failures.iter().map(|failure| format!("{}: {}", failure.property, failure.reason));
    // The other inputs of the resource are missing, so only a message that starts with the path counts.
    let prefix = path.replace("/*", "[0]").replace('/', ".").to_lowercase();
    let is_about_value = |text: &String| text.to_lowercase().starts_with(&prefix) && !text.contains(" requires ");
    failures.chain(result.warnings.iter().cloned()).filter(is_about_value).collect()
}

#[test]
fn every_value_passes_check() {
    assert_eq!(complaints(&json!("AWS::ApplicationInsights::Application"), "LogPatternSets", json!([])).len(), 1);
    let updates = table(include_str!("../../../../../cf-schemas/semantics/updates.yaml"));
    let mut values = Vec::new();
    for row in updates.as_object().unwrap().values().flat_map(items) {
        for path in items(&row["paths"]).iter().filter_map(Json::as_str) {
            values.extend(
                row["reset"]
                    .as_str()
                    .map(|reset| (&row["type"], path.to_owned(), serde_json::from_str(reset).unwrap())),
            );
            let parent = path.rfind('/').map_or("", |end| &path[..=end]);
            // Check takes no outputs, on which a row may depend too.
            let resource = generated::resource_by_cfn(row["type"].as_str().unwrap()).unwrap();
            let when = row["when"].as_str().and_then(|when| resource.properties().get_cfn(when));
            if parent.is_empty() && when.is_some_and(|property| !property.input()) {
                continue;
            }
            let inputs = match &row["when"] {
                Json::Null => vec![path.to_owned()],
                Json::String(when) => vec![format!("{parent}{when}")],
                whens => items(whens).iter().map(|when| when.as_str().unwrap().to_owned()).collect(),
            };
            for text in items(&row["is"]).iter().chain([&row["instead"]]).filter_map(Json::as_str) {
                let value: Json = serde_json::from_str(text).unwrap_or_else(|_| text.into());
                values.extend(inputs.iter().map(|input| (&row["type"], input.clone(), value.clone())));
            }
        }
    }
    let lists = table(include_str!("../../../../../cf-schemas/semantics/shared-lists.yaml"));
    for row in items(&lists).iter().filter(|row| row["default"].is_array()) {
        values.push((&row["type"], row["path"].as_str().unwrap().to_owned(), row["default"].clone()));
    }
    assert!(values.len() > 40, "{}", values.len());
    let all = values.into_iter().flat_map(|(cfn_type, path, value)| complaints(cfn_type, &path, value));
    assert_eq!(all.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn delete_option_of_the_classic_provider_is_rejected_with_the_effect_of_a_delete() {
    let reason = |token: &str, name: &str| {
        let result = Deployment::undeployed(token).check(&json!({name: "x"}));
        result.failures.iter().find(|failure| failure.property == name).map(|failure| failure.reason.clone())
    };
    for (token, name, effect) in [
        ("rds:DbInstance", "skipFinalSnapshot", ", which always takes a final snapshot, except of a read replica"),
        ("rds:DbCluster", "finalSnapshotIdentifier", ", which always takes a final snapshot"),
        ("redshift:Cluster", "skip_final_snapshot", ", which takes no final snapshot"),
        ("docdb:DbCluster", "skipFinalSnapshot", ", which takes no final snapshot"),
        ("secretsmanager:Secret", "recoveryWindowInDays", ", which is permanent"),
        ("logs:LogGroup", "skipDestroy", "; remove the input, and use the resource option `retainOnDelete`"),
    ] {
        let expected = format!("unknown property {name}: Cloud Control has no options for a delete{effect}");
        let found = reason(token, name).unwrap();
        assert!(found.starts_with(&expected), "{found}");
    }
    assert_eq!(reason("memorydb:Cluster", "finalSnapshotName"), None, "this type has the input");
}
