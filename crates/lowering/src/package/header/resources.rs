//! The hand-written resources, and the hand-written input of a bucket.

use super::{described, properties, reference};
use crate::package::{ASSET, Package, ResourceSpec, Text, TypeSpec};
use std::collections::BTreeMap;

/// The hand-written resources in service modules.
pub(super) const IN_SERVICE_MODULES: [&str; 2] = [CUSTOM_RESOURCE, BUCKET_OBJECT];

const BUCKET_OBJECT: &str = "aws-native:s3:BucketObject";
const CUSTOM_RESOURCE: &str = "aws-native:cloudformation:CustomResourceEmulator";
const EXTENSION_RESOURCE: &str = "aws-native:index:ExtensionResource";

pub(super) fn all() -> BTreeMap<String, ResourceSpec> {
    BTreeMap::from([
        (EXTENSION_RESOURCE.to_owned(), extension_resource()),
        (CUSTOM_RESOURCE.to_owned(), custom_resource_emulator()),
        (BUCKET_OBJECT.to_owned(), bucket_object()),
    ])
}

/// The resource and the name of an input that the provider implements, and that no metadata has.
pub(crate) const FORCE_DESTROY: (&str, &str) = ("aws-native:s3:Bucket", "forceDestroy");

/// Adds the input that the provider implements itself. The runtime metadata lacks it, so it never reaches Cloud Control.
pub(crate) fn add_force_destroy(package: &mut Package) {
    let description = "Whether deleting or replacing the bucket first deletes all of its objects, with every version. \
                       This cannot be undone. A change takes effect once it is deployed.";
    if let Some(bucket) = package.resources.get_mut(FORCE_DESTROY.0) {
        bucket.inputs.insert(FORCE_DESTROY.1.to_owned(), described(TypeSpec::Boolean, description));
    }
}

fn names(names: &[&str]) -> Vec<String> {
    names.iter().map(|name| (*name).to_owned()).collect()
}

fn extension_resource() -> ResourceSpec {
    let untyped_map = || TypeSpec::map(TypeSpec::Any);
    let strings = || TypeSpec::array(TypeSpec::String);
    let mut inputs = properties(&[
        (
            "autoNaming",
            reference("aws-native:index:AutoNaming"),
            "Auto-naming settings. By default, no name is generated.",
        ),
        ("createOnly", strings(), "Names of the properties that cannot be changed after creation."),
        (
            "properties",
            untyped_map(),
            "The resource's properties, under their CloudFormation names. They are sent unchanged.",
        ),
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
        properties: properties(&[("outputs", untyped_map(), "The properties that Cloud Control returns.")]),
        required: names(&["outputs"]),
        ..ResourceSpec::default()
    }
}

fn custom_resource_emulator() -> ResourceSpec {
    let untyped_map = || TypeSpec::map(TypeSpec::Any);
    let string = || TypeSpec::String;
    ResourceSpec {
        description: Some(Text::from(
            "Runs a CloudFormation custom resource that is backed by a Lambda function, without a stack. The function \
             receives the events that CloudFormation would send and responds through an object in an S3 bucket.",
        )),
        inputs: properties(&[
            ("bucketKeyPrefix", string(), "The key prefix for the function's responses."),
            ("bucketName", string(), "The bucket for the function's responses."),
            ("customResourceProperties", untyped_map(), "The properties passed to the function."),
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
            ("data", untyped_map(), "The data that the function returned."),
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

fn bucket_object() -> ResourceSpec {
    let string = || TypeSpec::String;
    ResourceSpec {
        description: Some(Text::from(
            "An S3 object with the content of an asset or archive, such as the code of a Lambda function. It never \
             overwrites or deletes an object that it did not create or import. Its `id`, which is also the import \
             ID, is `BUCKET/KEY` and not the key; other resources take the output `key`.",
        )),
        inputs: properties(&[
            ("bucket", string(), "The name of the bucket, which must be in the provider's region."),
            ("acl", string(), "A canned ACL, such as `bucket-owner-full-control`."),
            ("bucketKeyEnabled", TypeSpec::Boolean, "Whether KMS encryption uses an S3 Bucket Key."),
            ("cacheControl", string(), "The `Cache-Control` header."),
            ("contentDisposition", string(), "The `Content-Disposition` header."),
            ("contentEncoding", string(), "The `Content-Encoding` header. The source must already be encoded."),
            ("contentLanguage", string(), "The `Content-Language` header."),
            ("contentType", string(), "The media type. By default, the extension of the key or the file selects it."),
            (
                "exclude",
                TypeSpec::array(string()),
                "Patterns of the files to omit from a folder or an asset archive, such as `.venv` or `*.pyc`. Each is a \
                 line of a `.gitignore` file at the root of the zip file.",
            ),
            ("expires", string(), "The `Expires` header, such as `Thu, 01 Jan 2032 00:00:00 GMT`."),
            (
                "metadata",
                TypeSpec::map(string()),
                "User-defined metadata, with lowercase keys and without `x-amz-meta-`.",
            ),
            ("storageClass", string(), "The storage class, such as `STANDARD_IA`."),
            ("tags", TypeSpec::map(string()), "Up to ten tags. The provider's default tags do not apply."),
            ("websiteRedirect", string(), "The path or URL to which the bucket's website redirects a request."),
            ("key", string(), "The object's key. By default it is generated, and changes whenever the content does."),
            ("kmsKeyId", string(), "The KMS key that encrypts the object. It implies `aws:kms` encryption."),
            ("serverSideEncryption", string(), "`AES256`, `aws:kms` or `aws:kms:dsse`. Default: the bucket's setting."),
            (
                "source",
                reference(ASSET),
                "The content: an asset, or an archive to upload as a zip file. Required unless the object is imported.",
            ),
        ]),
        required_inputs: names(&["bucket"]),
        properties: properties(&[
            ("bucket", string(), "The name of the bucket."),
            ("key", string(), "The object's key."),
            ("sha256", string(), "The SHA-256 of the object in Base64, the format of Lambda's `codeSha256`."),
            ("versionId", string(), "The object's version, if the bucket has versioning enabled."),
        ]),
        required: names(&["bucket", "key", "sha256"]),
        ..ResourceSpec::default()
    }
}
