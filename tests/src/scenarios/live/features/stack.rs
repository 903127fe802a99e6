//! Creates the resources of one check and calls functions.

use anyhow::Result;
use serde_json::{Value as Json, json};
use value::Map;

use super::deployed::Deployed;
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
        let case = Case { name: format!("f{}", self.name), type_name: type_name.to_owned(), ..Case::default() };
        let subject = Subject { runner: self.runner, resource: case.resource()?, case };
        let engine = subject.engine();
        let state = subject.create(&engine, engine.check(&State::default(), &map(inputs), 1)?)?;
        Ok(Deployed { subject, state })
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
