//! The hand-written resources.

use super::{properties, reference};
use crate::package::{ResourceSpec, Text, TypeSpec};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The only hand-written resource in a service module.
pub(crate) const CUSTOM_RESOURCE: &str = "aws-native:cloudformation:CustomResourceEmulator";

const EXTENSION_RESOURCE: &str = "aws-native:index:ExtensionResource";

pub(super) fn all() -> BTreeMap<String, ResourceSpec> {
    [(EXTENSION_RESOURCE.to_owned(), extension_resource()), (CUSTOM_RESOURCE.to_owned(), custom_resource_emulator())]
        .into_iter()
        .collect()
}

/// Returns example inputs for each resource.
pub(crate) fn examples() -> [(&'static str, Value); 2] {
    [
        (EXTENSION_RESOURCE, json!({"type": "Example::Service::Thing", "properties": {"Name": "example"}})),
        (
            CUSTOM_RESOURCE,
            json!({
                "bucketKeyPrefix": "responses/",
                "bucketName": "example-bucket",
                "customResourceProperties": {"Name": "example"},
                "resourceType": "Custom::Thing",
                "serviceToken": "arn:aws:lambda:us-east-1:123456789012:function:example",
            }),
        ),
    ]
}

fn names(names: &[&str]) -> Vec<String> {
    names.iter().map(|name| (*name).to_owned()).collect()
}

fn extension_resource() -> ResourceSpec {
    let open = || TypeSpec::map(TypeSpec::Any);
    let strings = || TypeSpec::array(TypeSpec::String);
    let mut inputs = properties(&[
        (
            "autoNaming",
            reference("aws-native:index:AutoNaming"),
            "Auto-naming settings. By default, no name is generated.",
        ),
        ("createOnly", strings(), "Names of the properties that cannot be changed after creation."),
        ("properties", open(), "The resource's properties, under their CloudFormation names. They are sent unchanged."),
        ("tagsProperty", TypeSpec::String, "The property that holds the tags. Default: `Tags`."),
        ("tagsStyle", TypeSpec::String, "The shape of the tags: `stringMap`, `keyValueArray` or `none`."),
        ("type", TypeSpec::String, "The CloudFormation type name."),
        ("writeOnly", strings(), "Names of the properties that cannot be read back."),
    ]);
    if let Some(ty) = inputs.get_mut("type") {
        ty.replace_on_changes = true;
    }
    ResourceSpec {
        description: Some(Text::from(
            "A resource of a type that is registered with CloudFormation in your account and not part of this package.",
        )),
        inputs,
        required_inputs: names(&["type", "properties"]),
        properties: properties(&[("outputs", open(), "The properties that Cloud Control returns.")]),
        required: names(&["outputs"]),
        ..ResourceSpec::default()
    }
}

fn custom_resource_emulator() -> ResourceSpec {
    let open = || TypeSpec::map(TypeSpec::Any);
    let string = || TypeSpec::String;
    ResourceSpec {
        description: Some(Text::from(
            "Runs a CloudFormation custom resource that is backed by a Lambda function, without a stack. The function \
             receives the events that CloudFormation would send and responds through an object in an S3 bucket.",
        )),
        inputs: properties(&[
            ("bucketKeyPrefix", string(), "The key prefix for the function's responses."),
            ("bucketName", string(), "The bucket for the function's responses."),
            ("customResourceProperties", open(), "The properties passed to the function."),
            ("resourceType", string(), "The type name passed to the function, for example `Custom::Thing`."),
            ("serviceToken", string(), "The ARN of the function."),
            ("stackId", string(), "The stack ID passed to the function. Default: the name of the Pulumi stack."),
        ]),
        required_inputs: names(&[
            "bucketName",
            "bucketKeyPrefix",
            "serviceToken",
            "customResourceProperties",
            "resourceType",
        ]),
        properties: properties(&[
            ("bucket", string(), "The bucket for the function's responses."),
            ("data", open(), "The data that the function returned."),
            ("noEcho", TypeSpec::Boolean, "Whether the function marked its data as sensitive."),
            ("physicalResourceId", string(), "The identifier that the function returned."),
            ("resourceType", string(), "The type name passed to the function."),
            ("serviceToken", string(), "The ARN of the function."),
            ("stackId", string(), "The stack ID passed to the function."),
        ]),
        required: names(&["physicalResourceId", "data", "stackId", "serviceToken", "bucket", "resourceType", "noEcho"]),
        ..ResourceSpec::default()
    }
}
