//! DynamoDB, Kinesis, CloudWatch Logs, SQS and Step Functions: one call each, which returns only a resource's name and what
//! shows when it was created.

use serde_json::{Value, json};

use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall, json_reply};
use crate::wire::response::Reply;

/// A service with a single call that looks up a Cloud Control resource.
pub(super) struct Lookup {
    name: &'static str,
    targets: &'static [&'static str],
    operations: &'static [&'static str],
    type_names: &'static [&'static str],
    /// The field of the request that has the identifier.
    field: &'static str,
    /// Builds the response from the identifier and, if the resource exists, its creation time in Unix milliseconds.
    respond: fn(&str, Option<u64>) -> Result<Value, ServiceError>,
}

pub(super) const DYNAMODB: Lookup = Lookup {
    name: "dynamodb",
    targets: &["DynamoDB_20120810"],
    operations: &["DescribeTable"],
    type_names: &["AWS::DynamoDB::Table", "AWS::DynamoDB::GlobalTable"],
    field: "TableName",
    respond: |name, created| {
        let text = format!("Requested resource not found: Table: {name} not found");
        let created = created.ok_or_else(|| ServiceError::new(400, "ResourceNotFoundException", text))?;
        let id = format!("00000000-0000-4000-8000-{created:012x}");
        Ok(json!({"Table": {"TableName": name, "TableId": id, "CreationDateTime": created / 1000}}))
    },
};

pub(super) const KINESIS: Lookup = Lookup {
    name: "kinesis",
    targets: &["Kinesis_20131202"],
    operations: &["DescribeStreamSummary"],
    type_names: &["AWS::Kinesis::Stream"],
    field: "StreamName",
    respond: |name, created| {
        let missing = ServiceError::new(400, "ResourceNotFoundException", format!("Stream {name} not found."));
        let created = timestamp(created.ok_or(missing)?);
        Ok(json!({"StreamDescriptionSummary": {"StreamName": name, "StreamCreationTimestamp": created}}))
    },
};

/// The prefix matches only a whole name.
pub(super) const LOGS: Lookup = Lookup {
    name: "logs",
    targets: &["Logs_20140328"],
    operations: &["DescribeLogGroups"],
    type_names: &["AWS::Logs::LogGroup"],
    field: "logGroupNamePrefix",
    respond: |name, created| {
        let groups = Vec::from_iter(created.map(|created| json!({"logGroupName": name, "creationTime": created})));
        Ok(json!({"logGroups": groups}))
    },
};

pub(super) const SQS: Lookup = Lookup {
    name: "sqs",
    targets: &["AmazonSQS"],
    operations: &["GetQueueAttributes"],
    type_names: &["AWS::SQS::Queue"],
    field: "QueueUrl",
    respond: |_, created| {
        let missing = ServiceError::new(400, "QueueDoesNotExist", "The specified queue does not exist.");
        Ok(json!({"Attributes": {"CreatedTimestamp": (created.ok_or(missing)? / 1000).to_string()}}))
    },
};

pub(super) const STEP_FUNCTIONS: Lookup = Lookup {
    name: "states",
    targets: &["AWSStepFunctions"],
    operations: &["DescribeStateMachine"],
    type_names: &["AWS::StepFunctions::StateMachine"],
    field: "stateMachineArn",
    respond: |arn, created| {
        let missing =
            ServiceError::new(400, "StateMachineDoesNotExist", format!("State Machine Does Not Exist: '{arn}'"));
        Ok(json!({"stateMachineArn": arn, "creationDate": timestamp(created.ok_or(missing)?)}))
    },
};

impl Service for Lookup {
    fn name(&self) -> &'static str {
        self.name
    }

    fn targets(&self) -> &'static [&'static str] {
        self.targets
    }

    fn protocol(&self) -> Protocol {
        Protocol::Json
    }

    fn operations(&self) -> &'static [&'static str] {
        self.operations
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let request = call.json()?;
        let identifier = request[self.field].as_str();
        let identifier = identifier.ok_or_else(|| ServiceError::validation(format!("{} is required", self.field)))?;
        let created = self.type_names.iter().find_map(|type_name| created(call, type_name, identifier));
        Ok(json_reply(&(self.respond)(identifier, created)?))
    }
}

/// The creation time of the caller's resource in Unix milliseconds, if it exists.
pub(super) fn created(call: &ServiceCall<'_>, type_name: &str, identifier: &str) -> Option<u64> {
    let table = call.core.table_key(&call.request.caller.scope, type_name);
    call.txn().resource(&table, identifier).map(|found| found.created)
}

/// Converts Unix milliseconds to a timestamp of the JSON protocols.
pub(super) fn timestamp(millis: u64) -> f64 {
    millis as f64 / 1000.0
}
