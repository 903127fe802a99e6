//! The effects of a stack's inline template on its reads. The template's resources are not created.

use serde_json::{Value, json};

/// CloudFormation returns this for a `NoEcho` parameter.
pub(crate) const MASK: &str = "****";

/// Masks the `NoEcho` parameters of a model and adds its outputs, which CloudFormation does not mask.
pub(crate) fn apply(template: &Value, model: &mut Value) {
    let parsed = template.as_str().and_then(|body| crate::codec::json::parse(body).ok());
    let template = parsed.as_ref().unwrap_or(template);
    let outputs: Vec<Value> = section(template, "Outputs")
        .filter_map(|(key, output)| Some(json!({"OutputKey": key, "OutputValue": evaluate(output, template, model)?})))
        .collect();
    if let Some(fields) = model.as_object_mut().filter(|_| !outputs.is_empty()) {
        fields.insert("Outputs".to_owned(), outputs.into());
    }
    for (name, declaration) in section(template, "Parameters") {
        if (declaration["NoEcho"] == true || declaration["NoEcho"] == "true")
            && let Some(value) = model.get_mut("Parameters").and_then(|parameters| parameters.get_mut(name))
        {
            *value = MASK.into();
        }
    }
}

fn section<'t>(template: &'t Value, name: &str) -> impl Iterator<Item = (&'t String, &'t Value)> {
    template[name].as_object().into_iter().flatten()
}

/// Returns the value of an output that is a string or a reference to a parameter.
fn evaluate<'v>(output: &'v Value, template: &'v Value, model: &'v Value) -> Option<&'v str> {
    match output["Value"]["Ref"].as_str() {
        Some(name) => model["Parameters"][name].as_str().or(template["Parameters"][name]["Default"].as_str()),
        None => output["Value"].as_str(),
    }
}
