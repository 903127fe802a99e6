//! Settings of the SDK generators.

use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Returns the `language` block. `namespaces` holds C# namespaces by module.
pub(crate) fn block(namespaces: &BTreeMap<String, String>) -> Value {
    let mut namespaces = namespaces.clone();
    namespaces.insert("aws-native".to_owned(), "AwsNative".to_owned());
    json!({
        "csharp": {
            "namespaces": namespaces,
            "packageReferences": {"Pulumi": "3.*"},
            "respectSchemaVersion": true
        },
        "go": {
            "importBasePath": "github.com/pulumi/pulumi-aws-native/sdk/go/aws",
            "packageImportAliases": {
                // Without it, a generated program imports the root package as `awsnative` but names its types `aws.Tag`.
                "github.com/pulumi/pulumi-aws-native/sdk/go/aws": "aws",
                "github.com/pulumi/pulumi-aws-native/sdk/go/aws/aws-native": "aws"
            },
            "respectSchemaVersion": true
        },
        "java": {"packages": {"aws-native": "awsnative"}},
        "nodejs": {"respectSchemaVersion": true},
        "python": {"pyproject": {"enabled": true}, "respectSchemaVersion": true}
    })
}
