//! Points from the inputs that name an object in S3 to the resource that uploads one.

use metadata::model::{Property, Resource, Type};

pub(super) const NOTE: &str =
    "`s3.BucketObject` uploads a local file or folder; pass its outputs `bucket` and `key` here, not its `id`.";

/// The type and the input for which the companion packages have a call.
pub(super) const FUNCTION_CODE: (&str, &str) = ("AWS::Lambda::Function", "code");

pub(super) const FUNCTION_CODE_NOTE: &str = "`functionCode` of the package `aws-native-extras` (`function_code` in \
    Python) uploads a folder as an `s3.BucketObject` and returns the function's `code`.";

/// Returns the top-level inputs that have a bucket and a key, except those that name where a service writes.
pub(super) fn inputs(resource: &Resource) -> impl Iterator<Item = &Property> {
    resource.properties.iter().filter(|input| {
        let Type::Object(index) = input.ty else { return false };
        let Some(object) = resource.types.get(index as usize) else { return false };
        let has = |names: [&str; 2]| {
            object.properties.iter().any(|property| names.contains(&property.cfn_name.trim_start_matches("S3")))
        };
        input.input
            && has(["Bucket", "BucketName"])
            && has(["Key", "ObjectKey"])
            && !["Output", "Logs", "Destination"].iter().any(|word| input.cfn_name.contains(word))
    })
}
