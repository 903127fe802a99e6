//! Checks whose resources cost money. They run only on request.

use anyhow::{Context, Result, ensure};
use serde_json::{Value as Json, json};

use super::Finding;
use super::deployed::{Deployed, ensure_in_place, mentions};
use super::network::Network;
use super::rejected_reads::control;
use super::stack::{Stack, entries, string, trust_policy};

/// Consecutive Kubernetes versions, both of which EKS must still offer. `live/README.md` names them too.
const OLD_VERSION: &str = "1.35";
const NEW_VERSION: &str = "1.36";

const NODE_POLICIES: [&str; 3] =
    ["AmazonEKSWorkerNodePolicy", "AmazonEKS_CNI_Policy", "AmazonEC2ContainerRegistryReadOnly"];

/// The instance accepts no traffic: its subnet has no route to the gateway, which the address only needs to exist.
pub(super) fn elastic_ip(stack: &Stack<'_>) -> Result<Finding> {
    let network = Network::create(stack)?;
    let subnets = network.subnets(1, false)?;
    network.gateway()?;
    let inputs = json!({
        "imageId": string(&stack.amazon_linux()?, "id"),
        "instanceType": "t3.micro",
        "networkInterfaces": [{"deviceIndex": "0", "subnetId": subnets.first(), "associatePublicIpAddress": false}],
        "tags": stack.name_tags("instance"),
    });
    let mut instance = stack.create("AWS::EC2::Instance", &inputs)?;
    let address = json!({"domain": "vpc", "instanceId": instance.state.id, "tags": stack.name_tags("address")});
    stack.create("AWS::EC2::EIP", &address)?;
    let is_public =
        |model: Json| entries(&model["NetworkInterfaces"]).iter().any(|it| it["AssociatePublicIpAddress"] == true);
    let is_visible = instance.eventually(|| Ok(instance.read()?.is_some_and(is_public)))?;

    let warnings = instance.refresh()?;
    ensure_in_place(&instance.plan(&inputs)?)?;
    if !is_visible {
        return Ok(Finding::Untested("the address does not change AssociatePublicIpAddress in a read".into()));
    }
    ensure!(mentions(&warnings, "networkInterfaces"), "the refresh did not warn about the changed interface");
    Ok(Finding::Passed)
}

/// The load balancer is internal and has no targets. Reads return each path and host condition in two formats.
pub(super) fn listener_rule(stack: &Stack<'_>) -> Result<Finding> {
    let network = Network::create(stack)?;
    let create = |name: &str, inputs: &Json| stack.create(&format!("AWS::ElasticLoadBalancingV2::{name}"), inputs);
    let group = |purpose: &str| -> Result<String> {
        let inputs = json!({"name": stack.name_for(purpose), "vpcId": network.vpc, "protocol": "HTTP", "port": 80});
        Ok(create("TargetGroup", &inputs)?.state.id)
    };
    let (first, second) = (group("first")?, group("second")?);
    let balancer = json!({
        "name": stack.name_for("idle"),
        "scheme": "internal",
        "subnets": network.subnets(2, false)?,
        "securityGroups": [network.security_group()?],
    });
    let listener = json!({
        "loadBalancerArn": create("LoadBalancer", &balancer)?.state.id,
        "protocol": "HTTP",
        "port": 80,
        "defaultActions": [{"type": "fixed-response", "fixedResponseConfig": {"statusCode": "404"}}],
    });
    let mut inputs = json!({
        "listenerArn": create("Listener", &listener)?.state.id,
        "priority": 10,
        "actions": [{"type": "forward", "targetGroupArn": first}],
        "conditions": [
            {"field": "path-pattern", "pathPatternConfig": {"values": ["/shop/*"]}},
            {"field": "host-header", "values": ["example.com"]},
            {"field": "http-header", "httpHeaderConfig": {"httpHeaderName": "X-Stage", "values": ["blue"]}},
        ],
    });
    let mut rule = create("ListenerRule", &inputs)?;

    inputs["actions"][0]["targetGroupArn"] = second.as_str().into();
    rule.update(&inputs)?;
    rule.await_model("the new target group", |model| model["Actions"][0]["TargetGroupArn"] == second)?;
    inputs["priority"] = 20.into();
    rule.update(&inputs)?;
    let conditions = rule.await_model("the new priority", |model| model["Priority"] == 20)?["Conditions"].to_string();
    ensure!(["/shop/*", "example.com", "blue"].iter().all(|it| conditions.contains(it)), "the edits lost a condition");
    rule.expect_no_drift(&inputs)?;
    control(&rule, "/Priority", &json!(30))
}

/// A private service supports no endpoint policy. Its load balancer is internal and has no listeners.
///
/// The edit changes the security group, because private DNS would need a verified domain.
pub(super) fn private_endpoint(stack: &Stack<'_>) -> Result<Finding> {
    let network = Network::create(stack)?;
    let subnets = network.subnets(1, false)?;
    let (first, second) = (network.named_security_group("first")?, network.named_security_group("second")?);
    let balancer = json!({"name": stack.name_for("idle"), "type": "network", "scheme": "internal", "subnets": subnets});
    let service = json!({
        "networkLoadBalancerArns": [stack.create("AWS::ElasticLoadBalancingV2::LoadBalancer", &balancer)?.state.id],
        "acceptanceRequired": false,
        "tags": stack.name_tags("service"),
    });
    let service = stack.create("AWS::EC2::VPCEndpointService", &service)?.state.id;
    let mut inputs = json!({
        "vpcId": network.vpc,
        "vpcEndpointType": "Interface",
        "serviceName": format!("com.amazonaws.vpce.{}.{service}", stack.runner.aws.session.region),
        "subnetIds": subnets,
        "securityGroupIds": [first],
        "tags": stack.name_tags("endpoint"),
    });
    let mut endpoint = stack.create("AWS::EC2::VPCEndpoint", &inputs)?;
    let policy = endpoint.await_model("the new endpoint", |_| true)?["PolicyDocument"].take();

    let patch = |group: &str| json!([{"op": "add", "path": "/SecurityGroupIds", "value": [group]}]);
    let rejection = endpoint.try_patch(&patch(&second))?;
    let observation = match (&rejection, &policy) {
        (Some(reason), Json::Null) => format!("a read has no policy, and Cloud Control rejects the update ({reason})"),
        (Some(reason), _) => format!("Cloud Control rejects an update that keeps the policy {policy} ({reason})"),
        (None, Json::Null) => "a read has no policy, and Cloud Control accepts the update".to_owned(),
        (None, _) => format!("Cloud Control also accepts an update that keeps the policy {policy}"),
    };
    if rejection.is_none() {
        endpoint.patch(&patch(&first))?;
        endpoint.await_model("the first group", |model| model["SecurityGroupIds"] == json!([first]))?;
    }

    inputs["securityGroupIds"] = json!([second]);
    endpoint.update(&inputs).context(observation.clone())?;
    let model = endpoint.await_model("the new group", |model| model["SecurityGroupIds"] == json!([second]))?;
    let kept = &model["PolicyDocument"];
    ensure!(kept.is_null() || *kept == policy, "the update changed the policy to {kept}");
    Ok(Finding::Observed(observation))
}

/// A new group must have its cluster's version, so the cluster is upgraded between their creation and their upgrade.
pub(super) fn node_groups(stack: &Stack<'_>) -> Result<Finding> {
    // Looked up first, so that a version that the region lacks costs nothing.
    let old_release = release(stack, OLD_VERSION)?;
    let new_release = release(stack, NEW_VERSION)?;
    let network = Network::create(stack)?;
    // The groups are empty, but EKS may start a node to test one, and that node must reach the cluster.
    let subnets = network.subnets(2, true)?;
    network.route_to_internet(&subnets)?;
    let node_role = role(stack, "ec2", &NODE_POLICIES)?;
    let data = json!({"metadataOptions": {"httpTokens": "required"}});
    let template = json!({"launchTemplateName": stack.name_for("template"), "launchTemplateData": data});
    let template = stack.create("AWS::EC2::LaunchTemplate", &template)?.state.id;
    let mut cluster_inputs = json!({
        "name": stack.name_for("cluster"),
        "version": OLD_VERSION,
        "roleArn": role(stack, "eks", &["AmazonEKSClusterPolicy"])?,
        "resourcesVpcConfig": {"subnetIds": subnets},
    });
    let mut cluster = stack.create("AWS::EKS::Cluster", &cluster_inputs)?;

    let group_inputs = |purpose: &str, version: &str| {
        json!({
            "nodegroupName": stack.name_for(purpose),
            "clusterName": stack.name_for("cluster"),
            "version": version,
            "nodeRole": node_role,
            "subnets": subnets,
            "amiType": "AL2023_x86_64_STANDARD",
            "instanceTypes": ["t3.small"],
            "scalingConfig": {"minSize": 0, "desiredSize": 0, "maxSize": 1},
        })
    };
    // Reads add the template's name to its ID, and EKS accepts only one of them.
    let templated_inputs = |version: &str, release: &str| {
        let mut inputs = group_inputs("templated", version);
        inputs["launchTemplate"] = json!({"id": template, "version": "1"});
        inputs["releaseVersion"] = release.into();
        inputs
    };
    let mut templated = stack.create("AWS::EKS::Nodegroup", &templated_inputs(OLD_VERSION, &old_release))?;
    // Reads add the release of the old version, and after an import the state does not show that AWS chose it.
    let mut imported = stack.create("AWS::EKS::Nodegroup", &group_inputs("imported", OLD_VERSION))?;
    imported.import(&group_inputs("imported", OLD_VERSION))?;

    cluster_inputs["version"] = NEW_VERSION.into();
    cluster.update(&cluster_inputs).context("the cluster")?;
    // The cluster is expensive, so one failure does not hide the other result.
    let results = [
        upgrade(&mut templated, &templated_inputs(NEW_VERSION, &new_release)).context("the group with a template"),
        upgrade(&mut imported, &group_inputs("imported", NEW_VERSION)).context("the imported group"),
    ];
    let failures: Vec<_> = results.into_iter().filter_map(Result::err).map(|error| format!("{error:#}")).collect();
    ensure!(failures.is_empty(), "{}", failures.join("; "));
    Ok(Finding::Passed)
}

fn upgrade(group: &mut Deployed<'_>, inputs: &Json) -> Result<()> {
    group.update(inputs)?;
    let model = group.await_model("the new version", |model| model["Version"] == NEW_VERSION)?;
    if let Some(release) = model["ReleaseVersion"].as_str() {
        ensure!(release.starts_with(NEW_VERSION), "the group still has the release {release}");
    }
    ensure!(model["LaunchTemplate"]["Id"] == inputs["launchTemplate"]["id"], "the group has another launch template");
    Ok(())
}

/// The recommended release of the node image for a Kubernetes version.
fn release(stack: &Stack<'_>, version: &str) -> Result<String> {
    let image = format!("/aws/service/eks/optimized-ami/{version}/amazon-linux-2023/x86_64/standard");
    let arguments = json!({"name": format!("{image}/recommended/release_version")});
    Ok(string(&stack.invoke("index:getSsmParameterString", &arguments)?, "value").to_owned())
}

/// Creates a role with AWS's managed policies for a service, and returns its ARN.
fn role(stack: &Stack<'_>, service: &str, policies: &[&str]) -> Result<String> {
    let found = stack.invoke("index:getPartition", &json!({}))?;
    let partition = string(&found, "partition");
    let arns: Vec<_> = policies.iter().map(|name| format!("arn:{partition}:iam::aws:policy/{name}")).collect();
    let inputs = json!({
        "roleName": stack.name_for(service),
        "assumeRolePolicyDocument": trust_policy(&format!("{service}.amazonaws.com")),
        "managedPolicyArns": arns,
    });
    stack.create("AWS::IAM::Role", &inputs)?.output("arn")
}
