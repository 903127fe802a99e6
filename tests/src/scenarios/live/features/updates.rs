//! Checks of updates whose live model has entries or properties that the program did not write.

use anyhow::{Result, ensure};
use serde_json::{Value as Json, json};

use super::Finding;
use super::deployed::mentions;
use super::network::Network;
use super::stack::{Stack, entries, string};

/// ECS adds this tag to the group of a capacity provider, and cannot scale the group without it.
const ECS_TAG: &str = "AmazonECSManaged";

/// Not `AUTO`, the default, so that a reset is visible.
const ATHENA_ENGINE: &str = "Athena engine version 3";

pub(super) fn group_tags(stack: &Stack<'_>) -> Result<Finding> {
    let subnets = Network::create(stack)?.subnets(1, false)?;
    let data = json!({"imageId": string(&stack.amazon_linux()?, "id"), "instanceType": "t3.micro"});
    let template = json!({"launchTemplateName": stack.name_for("template"), "launchTemplateData": data});
    let template = stack.create("AWS::EC2::LaunchTemplate", &template)?.state.id;
    let inputs = |team: &str| {
        json!({
            "autoScalingGroupName": stack.name_for("empty"),
            "minSize": "0",
            "maxSize": "0",
            "launchTemplate": {"launchTemplateId": template, "version": "1"},
            "vpcZoneIdentifier": subnets,
            "tags": [{"key": "team", "value": team, "propagateAtLaunch": false}],
        })
    };
    let mut group = stack.create("AWS::AutoScaling::AutoScalingGroup", &inputs("first"))?;

    // Reads add properties to each tag that the schema forbids. An appended tag shows whether an update may keep them.
    let foreign = json!({"Key": ECS_TAG, "Value": "", "PropagateAtLaunch": true});
    let rejection = group.try_patch(&json!([{"op": "add", "path": "/Tags/-", "value": foreign}]))?;
    if rejection.is_some() {
        let own = json!({"Key": "team", "Value": "first", "PropagateAtLaunch": false});
        group.patch(&json!([{"op": "replace", "path": "/Tags", "value": [own, foreign]}]))?;
    }
    group.await_model("the tag of ECS", |model| tag(model, ECS_TAG).is_some())?;

    group.update(&inputs("second"))?;
    let model =
        group.await_model("the new tag", |model| tag(model, "team").is_some_and(|it| it["Value"] == "second"))?;
    ensure!(tag(&model, ECS_TAG).is_some(), "the edit removed {ECS_TAG}");
    group.expect_no_drift(&inputs("second"))?;
    Ok(Finding::Observed(match rejection {
        Some(reason) => format!("Cloud Control rejects the tags as a read returns them ({reason})"),
        None => "Cloud Control accepts the tags as a read returns them".into(),
    }))
}

fn tag<'m>(model: &'m Json, key: &str) -> Option<&'m Json> {
    entries(&model["Tags"]).iter().find(|tag| tag["Key"] == key)
}

pub(super) fn dual_stack_egress(stack: &Stack<'_>) -> Result<Finding> {
    let vpc = Network::create(stack)?.vpc;
    stack.create("AWS::EC2::VPCCidrBlock", &json!({"vpcId": vpc, "amazonProvidedIpv6CidrBlock": true}))?;
    let mut inputs = json!({"groupName": stack.name_for("group"), "groupDescription": "dual stack", "vpcId": vpc});
    let mut group = stack.create("AWS::EC2::SecurityGroup", &inputs)?;
    let allows = |model: &Json, property: &str, range: &str| {
        entries(&model["SecurityGroupEgress"]).iter().any(|rule| rule[property] == range)
    };

    // Not every new group gets the IPv6 rule, but EC2 also adds it to existing ones when their VPC gets a range.
    let created = group.await_model("the default rule for IPv4", |model| allows(model, "CidrIp", "0.0.0.0/0"))?;
    let has_both = allows(&created, "CidrIpv6", "::/0");
    if !has_both {
        let rule = json!({"IpProtocol": "-1", "FromPort": -1, "ToPort": -1, "CidrIpv6": "::/0"});
        group.patch(&json!([{"op": "add", "path": "/SecurityGroupEgress/-", "value": rule}]))?;
        group.await_model("the default rule for IPv6", |model| allows(model, "CidrIpv6", "::/0"))?;
        group.refresh()?;
    }

    inputs["securityGroupEgress"] =
        json!([{"ipProtocol": "tcp", "fromPort": 443, "toPort": 443, "cidrIp": "10.0.0.0/8"}]);
    group.update(&inputs)?;
    let model = group.await_model("the new rule in place of the default for IPv4", |model| {
        allows(model, "CidrIp", "10.0.0.0/8") && !allows(model, "CidrIp", "0.0.0.0/0")
    })?;
    ensure!(!allows(&model, "CidrIpv6", "::/0"), "the group still allows all traffic to ::/0");
    let origin = if has_both { "AWS added both" } else { "AWS added only the one for IPv4, and the check the other" };
    Ok(Finding::Observed(origin.into()))
}

pub(super) fn automatic_stage(stack: &Stack<'_>) -> Result<Finding> {
    let api = json!({"name": stack.name_for("api"), "protocolType": "HTTP"});
    let api = stack.create("AWS::ApiGatewayV2::Api", &api)?.state.id;
    let inputs = |rate: u32| {
        let settings = json!({"throttlingRateLimit": rate, "throttlingBurstLimit": 1});
        json!({"apiId": api, "stageName": stack.name_for("auto"), "autoDeploy": true, "defaultRouteSettings": settings})
    };
    let mut stage = stack.create("AWS::ApiGatewayV2::Stage", &inputs(1))?;

    // A new route makes AWS deploy the stage. It accepts only signed requests, and the check sends none.
    let backend = json!({
        "apiId": api,
        "integrationType": "HTTP_PROXY",
        "integrationMethod": "GET",
        "integrationUri": "https://example.com",
        "payloadFormatVersion": "1.0",
    });
    let backend = stack.create("AWS::ApiGatewayV2::Integration", &backend)?.output("integrationId")?;
    let target = format!("integrations/{backend}");
    let route = json!({"apiId": api, "routeKey": "GET /check", "authorizationType": "AWS_IAM", "target": target});
    stack.create("AWS::ApiGatewayV2::Route", &route)?;
    if !stage.eventually(|| Ok(stage.read()?.is_some_and(|model| model["DeploymentId"].is_string())))? {
        return Ok(Finding::Untested("a read does not return a deployment id".into()));
    }

    let rejection = stage.try_patch(&json!([{"op": "add", "path": "/Description", "value": "control"}]))?;
    stage.update(&inputs(2))?;
    stage.await_model("the new rate limit on a stage that is still deployed", |model| {
        model["DefaultRouteSettings"]["ThrottlingRateLimit"].as_f64() == Some(2.0) && model["DeploymentId"].is_string()
    })?;
    Ok(Finding::Observed(match rejection {
        Some(reason) => format!("Cloud Control rejects an update that keeps the deployment id ({reason})"),
        None => "Cloud Control also accepts an update that keeps the deployment id".into(),
    }))
}

/// A workgroup's `EngineVersion` has the read-only `EffectiveEngineVersion`.
pub(super) fn object_removal(stack: &Stack<'_>) -> Result<Finding> {
    let inputs = |purpose: &str| {
        let engine = json!({"selectedEngineVersion": ATHENA_ENGINE});
        let configuration = json!({"enforceWorkGroupConfiguration": false, "engineVersion": engine});
        json!({"name": stack.name_for(purpose), "description": "first", "workGroupConfiguration": configuration})
    };
    let engine = |model: &Json| model["WorkGroupConfiguration"]["EngineVersion"].clone();
    let control = stack.create("AWS::Athena::WorkGroup", &inputs("control"))?;
    if engine(&control.await_model("the new workgroup", |_| true)?)["EffectiveEngineVersion"].is_null() {
        return Ok(Finding::Untested("a read does not return the read-only property".into()));
    }
    let rejection = control.try_patch(&json!([{"op": "remove", "path": "/WorkGroupConfiguration/EngineVersion"}]))?;

    let mut inputs = inputs("edited");
    let mut workgroup = stack.create("AWS::Athena::WorkGroup", &inputs)?;
    inputs["description"] = "second".into();
    inputs["workGroupConfiguration"] = json!({"enforceWorkGroupConfiguration": false});
    let warnings = workgroup.update(&inputs)?;
    let model = workgroup.await_model("the new description", |model| model["Description"] == "second")?;
    judge_removal(rejection.as_deref(), &engine(&model), mentions(&warnings, "engineVersion")).map(Finding::Observed)
}

/// `rejection` is Cloud Control's response to a direct removal, and `object` what is left after the provider's.
fn judge_removal(rejection: Option<&str>, object: &Json, has_warned: bool) -> Result<String> {
    let selected = &object["SelectedEngineVersion"];
    ensure!(object.is_null() || !selected.is_null(), "the update left the object with only its read-only property");
    let has_stayed = selected == ATHENA_ENGINE;
    ensure!(!has_stayed || has_warned, "the object stayed without a warning");
    Ok(match rejection {
        Some(reason) => {
            ensure!(has_stayed, "Cloud Control rejects the removal ({reason}), but the update changed the object");
            format!("Cloud Control rejects the removal ({reason}), so the provider left the object and warned")
        }
        None if has_stayed => {
            "Cloud Control accepts the removal, but Athena kept the value and the provider warned".into()
        }
        None => "Cloud Control accepts the removal".into(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn removal_passes_only_if_the_object_is_gone_or_reported_as_whole() {
        let whole = json!({"SelectedEngineVersion": ATHENA_ENGINE, "EffectiveEngineVersion": ATHENA_ENGINE});
        let reset = json!({"SelectedEngineVersion": "AUTO", "EffectiveEngineVersion": ATHENA_ENGINE});
        let hollow = json!({"EffectiveEngineVersion": ATHENA_ENGINE});
        for (rejection, object, has_warned, passes) in [
            (None, &Json::Null, false, true),
            (None, &reset, false, true),
            (None, &whole, true, true),
            (None, &whole, false, false),
            (None, &hollow, true, false),
            (Some("read-only"), &whole, true, true),
            (Some("read-only"), &whole, false, false),
            (Some("read-only"), &reset, true, false),
            (Some("read-only"), &hollow, true, false),
        ] {
            assert_eq!(
                judge_removal(rejection, object, has_warned).is_ok(),
                passes,
                "{rejection:?} {object} {has_warned}"
            );
        }
    }
}
