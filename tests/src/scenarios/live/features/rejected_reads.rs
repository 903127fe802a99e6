//! Checks of types whose update handler rejects a value that their own read adds.

use anyhow::Result;
use serde_json::{Value as Json, json};

use super::Finding;
use super::deployed::Deployed;
use super::stack::{Stack, bucket_access, entries};

/// The edit of the description omits the deployment preference, and that of the version omits the routing.
pub(super) fn alias(stack: &Stack<'_>) -> Result<Finding> {
    let role = stack.role("states.amazonaws.com", &Json::Null)?.0.output("arn")?;
    let machine_inputs = |step: &str| {
        let definition = json!({"StartAt": step, "States": {step: {"Type": "Succeed"}}});
        json!({"roleArn": role, "definitionString": definition.to_string()})
    };
    let publish = |machine: &Deployed<'_>| -> Result<String> {
        let inputs = json!({"stateMachineArn": machine.state.id});
        Ok(stack.create("AWS::StepFunctions::StateMachineVersion", &inputs)?.state.id)
    };
    // Both versions precede the alias, because the clean-up cannot delete one that is in use.
    let mut machine = stack.create("AWS::StepFunctions::StateMachine", &machine_inputs("First"))?;
    let first = publish(&machine)?;
    machine.update(&machine_inputs("Second"))?;
    let second = publish(&machine)?;

    let inputs = |version: &str, description: &str| {
        let preference = json!({"type": "ALL_AT_ONCE", "stateMachineVersionArn": version});
        json!({"name": stack.name_for("current"), "description": description, "deploymentPreference": preference})
    };
    let mut alias = stack.create("AWS::StepFunctions::StateMachineAlias", &inputs(&first, "first"))?;
    let routes_to = |model: &Json, version: &str| {
        entries(&model["RoutingConfiguration"]).iter().map(|route| &route["StateMachineVersionArn"]).eq([version])
    };
    alias.update(&inputs(&first, "second"))?;
    alias.await_model("the new description and the same version", |model| {
        model["Description"] == "second" && routes_to(model, &first)
    })?;
    alias.update(&inputs(&second, "second"))?;
    alias.await_model("the new version", |model| routes_to(model, &second))?;
    Ok(Finding::Passed)
}

/// The task never runs. After an import, the state does not show that AWS added the empty schedule.
/// The edit of an option omits that schedule.
pub(super) fn transfer_task(stack: &Stack<'_>) -> Result<Finding> {
    stack.with_bucket(|bucket| {
        let arn = bucket.output("arn")?;
        let role = stack.role("datasync.amazonaws.com", &bucket_access(&arn))?.0.output("arn")?;
        let location = |folder: &str| -> Result<String> {
            let inputs = json!({"s3BucketArn": arn, "subdirectory": folder, "s3Config": {"bucketAccessRoleArn": role}});
            Ok(stack.create("AWS::DataSync::LocationS3", &inputs)?.state.id)
        };
        let mut inputs = json!({
            "name": stack.name_for("idle"),
            "sourceLocationArn": location("/from")?,
            "destinationLocationArn": location("/to")?,
            "options": {"verifyMode": "ONLY_FILES_TRANSFERRED"},
        });
        let mut task = stack.create("AWS::DataSync::Task", &inputs)?;
        task.import(&inputs)?;

        inputs["options"]["verifyMode"] = "NONE".into();
        task.update(&inputs)?;
        task.await_model("the new option", |model| model["Options"]["VerifyMode"] == "NONE")?;
        control(&task, "/Options/VerifyMode", &json!("ONLY_FILES_TRANSFERRED"))
    })
}

/// After an import, the edit of the description omits the empty `resourceTags`.
pub(super) fn image_infrastructure(stack: &Stack<'_>) -> Result<Finding> {
    let (role, _) = stack.role("ec2.amazonaws.com", &Json::Null)?;
    let profile = json!({"instanceProfileName": stack.name_for("profile"), "roles": [role.state.id]});
    let profile = stack.create("AWS::IAM::InstanceProfile", &profile)?.state.id;
    let mut inputs = json!({"name": stack.name_for("idle"), "instanceProfileName": profile, "description": "first"});
    let mut configuration = stack.create("AWS::ImageBuilder::InfrastructureConfiguration", &inputs)?;
    configuration.import(&inputs)?;

    inputs["description"] = "second".into();
    configuration.update(&inputs)?;
    configuration.await_model("the new description", |model| model["Description"] == "second")?;
    control(&configuration, "/Description", &json!("control"))
}

/// The bus gets no events, so nothing is logged. The edit of a tag omits the settings for S3.
pub(super) fn log_delivery(stack: &Stack<'_>) -> Result<Finding> {
    let bus = stack.create("AWS::Events::EventBus", &json!({"name": stack.name_for("bus")}))?.output("arn")?;
    let group = json!({"logGroupName": format!("/aws/vendedlogs/{}", stack.name_for("group"))});
    let group = stack.create("AWS::Logs::LogGroup", &group)?.output("arn")?;
    let source = json!({"name": stack.name_for("source"), "resourceArn": bus, "logType": "ERROR_LOGS"});
    let destination = json!({"name": stack.name_for("destination"), "destinationResourceArn": group});
    let mut inputs = json!({
        "deliverySourceName": stack.create("AWS::Logs::DeliverySource", &source)?.state.id,
        "deliveryDestinationArn": stack.create("AWS::Logs::DeliveryDestination", &destination)?.output("arn")?,
    });
    let mut delivery = stack.create("AWS::Logs::Delivery", &inputs)?;

    delivery.add_tag(&mut inputs)?;
    control(&delivery, "/Tags/-", &json!({"Key": "control", "Value": "added"}))
}

/// Sets one value without the provider, to report whether AWS still needs the provider's correction.
pub(super) fn control(deployed: &Deployed<'_>, pointer: &str, value: &Json) -> Result<Finding> {
    Ok(Finding::Observed(match deployed.try_patch(&json!([{"op": "add", "path": pointer, "value": value}]))? {
        Some(reason) => format!("Cloud Control rejects an update that keeps the rest of the read ({reason})"),
        None => "Cloud Control also accepts an update that keeps the rest of the read".into(),
    }))
}
