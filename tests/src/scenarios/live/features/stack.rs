//! Creates the resources of one check and calls functions.

use anyhow::{Result, ensure};
use serde_json::{Value as Json, json};
use value::{Map, Value};

use super::deployed::Deployed;
use super::{Finding, NotOffered};
use crate::scenarios::live::cases::Case;
use crate::scenarios::live::runner::Runner;
use crate::scenarios::live::subject::Subject;
use crate::scenarios::matrix::engine::{Engine, State};
use crate::scenarios::matrix::testbed::Testbed as _;

/// The resources of one check. All but objects are in the ledger.
pub(crate) struct Stack<'a> {
    pub(crate) runner: &'a Runner,
    pub(crate) name: &'a str,
}

impl<'a> Stack<'a> {
    pub(super) fn create(&self, type_name: &str, inputs: &Json) -> Result<Deployed<'a>> {
        let subject = self.subject(type_name)?;
        let engine = subject.engine();
        let state = subject.create(&engine, engine.check(&State::default(), &map(inputs), 1)?)?;
        Ok(Deployed { subject, state })
    }

    /// Fails with [`NotOffered`] if the region lacks the type.
    pub(super) fn subject(&self, type_name: &str) -> Result<Subject<'a>> {
        let case = Case { name: format!("f{}", self.name), type_name: type_name.to_owned(), ..Case::default() };
        let subject = Subject { runner: self.runner, resource: case.resource()?, case };
        ensure!(self.runner.aws.offers(subject.resource), NotOffered(subject.resource.cfn_type()));
        Ok(subject)
    }

    /// Runs a check that puts objects into a bucket. Only the provider's delete removes them, so it follows a failure too.
    pub(super) fn with_bucket(&self, check: impl FnOnce(&Deployed<'a>) -> Result<Finding>) -> Result<Finding> {
        let bucket = self.create("AWS::S3::Bucket", &json!({"forceDestroy": true}))?;
        let (finding, deletion) = (check(&bucket), bucket.delete());
        finding.and_then(|finding| deletion.map(|_| finding))
    }

    pub(super) fn upload(&self, bucket: &Deployed<'_>, key: &str, source: Value) -> Result<()> {
        let mut engine = self.engine("s3:BucketObject");
        engine.urn.push_str(key);
        let mut inputs = map(&json!({"bucket": bucket.state.id, "key": key}));
        inputs.insert("source".to_owned(), source);
        engine.create(engine.check(&State::default(), &inputs, 1)?).map(drop)
    }

    /// A name with the run's prefix. Generated names are the same for all of a check's resources of one type.
    pub(super) fn name_for(&self, purpose: &str) -> String {
        format!("{}-{}-{purpose}", self.runner.ledger.prefix, self.name)
    }

    /// The tags by which the ledger recognizes a resource that has no name.
    pub(super) fn name_tags(&self, purpose: &str) -> Json {
        json!([{"key": "Name", "value": self.name_for(purpose)}])
    }

    pub(super) fn engine(&self, token: &str) -> Engine<'a> {
        let urn = format!("urn:pulumi:dev::live::aws-native:{token}::{}", self.name);
        Engine { runtime: &self.runner.aws.runtime, client: &self.runner.client, urn }
    }

    pub(super) fn invoke(&self, function: &str, arguments: &Json) -> Result<Map> {
        self.engine("index:Function").invoke(&format!("aws-native:{function}"), &map(arguments))
    }

    pub(super) fn role(&self, service: &str, policies: &Json) -> Result<(Deployed<'a>, Json)> {
        let inputs = json!({"assumeRolePolicyDocument": trust_policy(service), "policies": policies});
        Ok((self.create("AWS::IAM::Role", &inputs)?, inputs))
    }

    /// Looks up the latest image of Amazon Linux for x86.
    pub(super) fn amazon_linux(&self) -> Result<Map> {
        let filters = json!([{"name": "name", "values": ["al2023-ami-2023.*-x86_64"]}]);
        self.invoke("ec2:getAmi", &json!({"owners": ["amazon"], "filters": filters, "mostRecent": true}))
    }
}

pub(super) fn map(json: &Json) -> Map {
    value::json::from_json(json).as_object().cloned().unwrap_or_default()
}

pub(super) fn document(statement: &Json) -> Json {
    json!({"Version": "2012-10-17", "Statement": [statement]})
}

/// The inline policies of a role that uses the bucket with this ARN.
pub(super) fn bucket_access(arn: &str) -> Json {
    let statement = json!({"Effect": "Allow", "Action": "s3:*", "Resource": [arn, format!("{arn}/*")]});
    json!([{"policyName": "bucket", "policyDocument": document(&statement)}])
}

pub(super) fn trust_policy(service: &str) -> Json {
    document(&json!({"Effect": "Allow", "Principal": {"Service": service}, "Action": "sts:AssumeRole"}))
}

pub(super) fn string<'m>(result: &'m Map, name: &str) -> &'m str {
    result.get(name).and_then(|value| value.unsecret().as_str()).unwrap_or_default()
}

/// The entries of a list, which a read may omit.
pub(super) fn entries(list: &Json) -> &[Json] {
    list.as_array().map_or(&[], Vec::as_slice)
}
