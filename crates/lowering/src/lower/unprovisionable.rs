//! Deprecates the types that are in the package only because published SDKs have them.

use crate::package::deprecation::NOT_PROVISIONABLE;
use crate::source::supported::Supported;
use crate::source::tables::{self, EQUIVALENTS};
use cfn::ResourceSchema;

/// Starts the description with a deprecation notice if Cloud Control does not support the type.
///
/// A list of types is generated as it is, so that the result can be compared with the Go generator's.
pub(crate) fn deprecate(schema: &mut ResourceSchema, supported: &Supported) {
    if schema.handlers.is_provisionable() || matches!(supported, Supported::Listed(_)) {
        return;
    }
    let advice = equivalents(schema.type_name.as_str()).map(|tokens| format!(" Use {tokens} instead."));
    let description = schema.description.take().map(|description| format!("\n\n{description}"));
    schema.description =
        Some(format!("{NOT_PROVISIONABLE}{}{}", advice.unwrap_or_default(), description.unwrap_or_default()));
}

fn equivalents(cfn_type: &str) -> Option<String> {
    let tokens: Vec<_> = tables::get(&EQUIVALENTS, cfn_type)?.iter().map(|name| format!("aws-native:{name}")).collect();
    Some(tokens.join(" or "))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]
    use crate::{Input, Source, generate};
    use serde_json::{Value, json};

    /// The deprecation messages of the resource and of its getter.
    fn messages(name: &str, handlers: Value) -> [Option<String>; 2] {
        let schema = json!({
            "typeName": name,
            "description": "A policy.",
            "properties": {"Id": {"type": "string"}},
            "primaryIdentifier": ["/properties/Id"],
            "handlers": handlers,
        });
        let output = generate(Input::new(vec![Source::from_document("schema.json", schema)]));
        let (resource, package) = (&output.resources[0], serde_json::to_value(&output.package).unwrap());
        let (module, name) = resource.token.rsplit_once(':').unwrap();
        let getter = &package["functions"][format!("{module}:get{name}")];
        [(&package["resources"][&resource.token], "A policy."), (getter, "of an existing")].map(|(item, text)| {
            assert!(item["description"].as_str().unwrap().contains(text), "{item}");
            item["deprecationMessage"].as_str().map(str::to_owned)
        })
    }

    #[test]
    fn resource_and_getter_are_deprecated_and_name_the_equivalent() {
        for (name, handlers, equivalent) in [
            ("AWS::SNS::TopicPolicy", json!({"create": {}, "update": {}, "delete": {}}), "sns:TopicInlinePolicy"),
            ("AWS::SageMaker::ExperimentTrialComponent", json!({}), "sagemaker:TrialComponent"),
        ] {
            let expected = format!("{} Use aws-native:{equivalent} instead.", super::NOT_PROVISIONABLE);
            assert_eq!(messages(name, handlers), [Some(expected.clone()), Some(expected)]);
        }
    }

    #[test]
    fn type_that_gains_its_handlers_is_not_deprecated() {
        assert_eq!(messages("AWS::SNS::TopicPolicy", json!({"create": {}, "read": {}, "delete": {}})), [None, None]);
    }
}
