//! The types with a failing step, with reasons. A listed type that passes, or fails differently, fails the matrix.

use super::report::Step;

pub struct ExpectedFailure {
    pub types: &'static [&'static str],
    step: Step,
    /// A part of the error message.
    message: &'static str,
    pub reason: &'static str,
}

pub const ALL: &[ExpectedFailure] = &[
    ExpectedFailure {
        types: &["AWS::SageMaker::ExperimentTrialComponent"],
        step: Step::Create,
        message: "does not support CREATE",
        reason: "the type is in published SDKs but has no handlers",
    },
    ExpectedFailure {
        types: &["AWS::SNS::TopicPolicy"],
        step: Step::Create,
        message: "does not support CREATE",
        reason: "the type is in published SDKs, but Cloud Control rejects types without a read handler",
    },
    ExpectedFailure {
        types: &["AWS::ElasticLoadBalancingV2::TargetGroup"],
        step: Step::Update,
        message: "the cloud has targetGroupAttributes",
        reason: "without a protocol, the emulator adds the default attributes in a create but not in an update",
    },
    ExpectedFailure {
        types: &["AWS::CloudFront::KeyValueStore"],
        step: Step::Update,
        message: "is not updatable",
        reason: "the edit changes importSource, which the handler accepts only in a create",
    },
    ExpectedFailure {
        types: &["AWS::RDS::DBCluster", "AWS::RDS::DBInstance"],
        step: Step::Adopt,
        message: "kmsKeyId",
        reason: "a KMS alias cannot be matched to the key that the service returns",
    },
    ExpectedFailure {
        types: &["AWS::EC2::EIP"],
        step: Step::Adopt,
        message: "Update of domain",
        reason: "the service returns the domain vpc for any input",
    },
    ExpectedFailure {
        types: &["AWS::ElastiCache::CacheCluster"],
        step: Step::Adopt,
        message: "Update of engineVersion",
        reason: "the service truncates the engine version",
    },
    ExpectedFailure {
        types: &["AWS::CloudFront::PublicKey"],
        step: Step::Adopt,
        message: "Update of publicKeyConfig.encodedKey",
        reason: "the service appends a newline to the key",
    },
];

pub fn find(type_name: &str) -> Option<&'static ExpectedFailure> {
    ALL.iter().find(|expected| expected.types.contains(&type_name))
}

impl ExpectedFailure {
    pub fn matches(&self, step: Step, message: &str) -> bool {
        step == self.step && message.contains(self.message)
    }
}
