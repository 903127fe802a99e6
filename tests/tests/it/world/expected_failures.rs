//! Expected failures.

/// Type, message prefix (`*` matches anything) and reason. An unused row fails the test.
pub const KNOWN: [[&str; 3]; 12] = [
    ["AWS::ApiGatewayV2::Route", "check: ", "the package has a list where the schema has an object with `items`"],
    ["AWS::MediaPackage::Asset", "check: ", "required properties are read-only"],
    ["AWS::CloudWatch::View", "create: ", "no generated name fits the pattern: it begins with `view.`"],
    ["AWS::IoTManagedIntegrations::ManagedThing", "create: ", "no generated name fits the pattern: letters alone"],
    ["AWS::S3Express::AccessPoint", "create: ", "no generated name fits the pattern: it ends with a zone"],
    ["AWS::S3Express::DirectoryBucket", "create: ", "no generated name fits the pattern: it ends with a zone"],
    ["AWS::IAM::WorkloadIdentityTemplate", "create: ", "`templateDefinition` excludes the generated name"],
    ["AWS::EC2::EIP", "after import", "the service always returns `vpc`"],
    ["AWS::EC2::Volume", "after import", "a KMS alias cannot be matched to its key"],
    ["AWS::RDS::DBCluster", "after import", "a KMS alias cannot be matched to its key"],
    ["AWS::RDS::DBInstance", "after import", "a KMS alias cannot be matched to its key"],
    ["AWS::ElastiCache::CacheCluster", "after import", "the service truncates the version"],
];
