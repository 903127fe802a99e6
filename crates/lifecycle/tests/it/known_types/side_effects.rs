//! Edits that single types would drop, and unchanged inputs that they must not get again.

use serde_json::{Value as Json, json};

use super::resource;
use crate::support::deployment::{Deployment, History, NOTHING, with};
use crate::support::fake_cloud::FakeCloud;
use crate::support::stored::Failure;

async fn deployed(token: &str, program: &Json) -> Deployment {
    let mut deployment = Deployment::undeployed(token);
    deployment.aws().resource = Some(resource(token));
    deployment.up(program).await;
    deployment.next_run();
    deployment
}

fn tagged(program: &Json) -> Json {
    with(program, &json!({"tags": [{"key": "a", "value": "b"}]}))
}

async fn preview_error(deployment: &Deployment, program: &Json) -> String {
    let record = &**deployment;
    match record.preview(&deployment.check(program).inputs, &FakeCloud::default()).await {
        Err(Failure::Refused { message, .. }) => message,
        other => panic!("{other:?}"),
    }
}

#[tokio::test]
async fn raised_version_or_size_is_reported_and_blocks_no_deployment() {
    for (token, name, cfn_name, own, higher, lower) in [
        ("rds:DbInstance", "engineVersion", "EngineVersion", json!("16.3"), json!("16.10"), json!("16.2")),
        ("rds:DbInstance", "allocatedStorage", "AllocatedStorage", json!("90"), json!("100"), json!("20")),
        ("ec2:Volume", "size", "Size", json!(8), json!(16), json!(4)),
        ("eks:Cluster", "version", "Version", json!("1.9"), json!("1.31"), json!("1.8")),
    ] {
        let program = json!({name: own});
        let mut deployment = Deployment::deployed(token, &program).await;
        deployment.set(&format!("/{cfn_name}"), higher.clone());
        deployment.next_run().refresh().await.assert_warning(&[name, "has been raised in AWS", "Updates keep the"]);
        assert_eq!(deployment.plan(&program), NOTHING);
        deployment.up(&tagged(&program)).await;
        assert_eq!(deployment.model()[cfn_name], higher);

        deployment.up(&tagged(&json!({name: higher}))).await;
        assert_eq!((deployment.cloud.patches().len(), deployment.refresh().await.warnings()), (0, String::new()));

        let mut deployment = Deployment::deployed(token, &program).await;
        deployment.set(&format!("/{cfn_name}"), lower);
        assert_eq!(deployment.refresh().await.plan(&program), [format!("Update {name}")]);
    }
}

#[tokio::test]
async fn another_alias_replaces_a_function_url_that_reads_without_it() {
    let program = |target: &str| json!({"authType": "NONE", "targetFunctionArn": target});
    for (old, new) in [("api:beta", "api:live"), ("api:beta", "api"), ("api", "api:live")] {
        let mut url =
            Deployment::created("lambda:Url", &program(old), &json!({"AuthType": "NONE", "TargetFunctionArn": "api"}))
                .await;
        assert_eq!(url.refresh().await.plan(&program(old)), NOTHING);
        assert_eq!(url.diff(&program(new)).replaces, ["targetFunctionArn"], "{old} {new}");
    }
}

#[tokio::test]
async fn order_of_instance_types_counts_only_under_the_ordered_strategies() {
    for (strategy, is_ordered) in [
        ("BEST_FIT_PROGRESSIVE_ORDERED", true),
        ("BEST_FIT_PROGRESSIVE", false),
        ("SPOT_CAPACITY_OPTIMIZED_PRIORITIZED", true),
        ("SPOT_CAPACITY_OPTIMIZED", false),
        ("SPOT_PRICE_CAPACITY_OPTIMIZED", false),
    ] {
        let program =
            |types: [&str; 2]| json!({"computeResources": {"allocationStrategy": strategy, "instanceTypes": types}});
        let mut environment = deployed("batch:ComputeEnvironment", &program(["m5", "c5"])).await;
        environment.up(&program(["c5", "m5"])).await;
        assert_eq!(environment.model()["ComputeResources"]["InstanceTypes"][0] == "c5", is_ordered);
        assert_eq!(environment.refresh().await.plan(&program(["c5", "m5"])), NOTHING);
    }
}

#[tokio::test]
async fn definition_of_an_api_is_imported_again_only_if_it_or_its_mode_changes() {
    let program = json!({"name": "shop", "body": {"openapi": "3.0.1"}});
    for (new, is_sent) in [
        (tagged(&program), false),
        (with(&program, &json!({"mode": "merge"})), true),
        (with(&program, &json!({"body": {"paths": {}}})), true),
    ] {
        let mut api = deployed("apigateway:RestApi", &program).await;
        api.up(&new).await;
        assert_eq!(api.cloud.patches()[0].to_string().contains("openapi"), is_sent, "{new}");
    }
}

#[tokio::test]
async fn preview_announces_the_reboot_of_an_unrelated_edit() {
    let users = |name: &str| json!({"users": [{"username": name, "password": "long enough"}]});
    let broker = deployed("amazonmq:Broker", &users("a")).await;
    let unrelated = with(&users("a"), &json!({"autoMinorVersionUpgrade": true}));
    for (new, warns) in [(unrelated, true), (tagged(&users("a")), false), (users("b"), false)] {
        assert_eq!(
            broker.preview(&new).await.contains("reboots the broker, because it must send the unchanged users"),
            warns
        );
    }
}

#[tokio::test]
async fn empty_document_that_the_go_provider_printed_keeps_its_content() {
    let program = json!({"tableBucketArn": "a", "resourcePolicy": {}});
    let policy = json!({"Version": "2012-10-17", "Statement": [{"Effect": "Deny"}]});
    let model = json!({"TableBucketARN": "a", "ResourcePolicy": policy});
    let mut switched = Deployment::from_go("s3tables:TableBucketPolicy", &program, model.clone());
    assert_eq!(switched.refresh().await.plan(&program), NOTHING);

    let written = with(&program, &json!({"resourcePolicy": policy}));
    let mut deployment = Deployment::created("s3tables:TableBucketPolicy", &written, &model).await;
    assert_eq!(deployment.update(&program).await.unwrap()["ResourcePolicy"], json!({}));
}

#[tokio::test]
async fn empty_document_keeps_its_content_through_an_edit_of_its_list() {
    let program =
        |model: &str| json!({"variants": [{"name": "a", "modelId": model, "additionalModelRequestFields": {}}]});
    let live = |model: &str| json!({"Variants": [{"Name": "a", "ModelId": model, "AdditionalModelRequestFields": {"top_k": 5}}]});
    let mut prompt = Deployment::from_go("bedrock:Prompt", &program("one"), live("one"));
    prompt.refresh().await;
    assert_eq!(prompt.update(&program("two")).await.unwrap(), live("two"));
}

#[tokio::test]
async fn ignored_alternative_keeps_the_one_that_someone_has_selected() {
    let rule = |name: &str, priority: u32| json!({"name": name, "priority": priority, "action": {"block": {}}});
    let program = |priority| json!({"scope": "REGIONAL", "rules": [rule("a", 0), rule("b", priority)]});
    let mut acl = Deployment::deployed("wafv2:WebAcl", &program(1)).await;
    acl.ignore_changes = vec!["rules[0].action.block".to_owned(), "rules[0].action.count".to_owned()];
    acl.set("/Rules/0/Action", json!({"Count": {}}));
    for priority in [2, 3] {
        acl.up(&program(priority)).await;
        assert_eq!(acl.model()["Rules"][0]["Action"], json!({"Count": {}}));
        assert_eq!(acl.model()["Rules"][1]["Priority"], priority);
    }
}

#[tokio::test]
async fn detector_omits_the_disabled_one_of_two_exclusive_features() {
    let feature = |name: &str, status: &str| json!({"Name": name, "Status": status});
    let own = json!({"name": "EKS_RUNTIME_MONITORING", "status": "ENABLED"});
    let program = json!({"enable": true, "features": [own]});
    let features = json!([feature("EKS_RUNTIME_MONITORING", "ENABLED"), feature("RUNTIME_MONITORING", "DISABLED")]);
    let mut detector =
        Deployment::created("guardduty:Detector", &program, &json!({"Enable": true, "Features": features})).await;
    let sent = detector.update(&with(&program, &json!({"findingPublishingFrequency": "ONE_HOUR"}))).await.unwrap();
    assert_eq!(sent["Features"], json!([features[0]]));
}

#[tokio::test]
async fn mask_is_never_sent_unless_the_program_has_it() {
    let program = |parameters: Json| json!({"stackName": "a", "parameters": parameters});
    let live = json!({"StackName": "a", "Parameters": {"Size": "1", "Password": "****"}});
    for password in ["real", "****"] {
        let mut stack = Deployment::imported("cloudformation:Stack", &live).await;
        let edited = program(json!({"Size": "2"}));
        for error in [preview_error(&stack, &edited).await, stack.stopped(&edited).await] {
            assert!(error.contains("would overwrite parameters.Password with a placeholder"), "{error}");
        }

        let complete = program(json!({"Size": "2", "Password": password}));
        stack.preview(&complete).await;
        assert_eq!(stack.update(&complete).await.unwrap()["Parameters"]["Password"], password);
    }

    // Only the update's own read has this mask.
    let mut stack = Deployment::deployed("cloudformation:Stack", &program(json!({"Size": "1"}))).await;
    stack.set("/Parameters/Password", json!("****"));
    assert!(stack.stopped(&program(json!({"Size": "2"}))).await.contains("parameters.Password"));
}

#[tokio::test]
async fn empty_credential_that_an_import_printed_is_not_sent() {
    let program = |token: &str| json!({"authType": "PERSONAL_ACCESS_TOKEN", "serverType": "GITHUB", "token": token});
    let live = json!({"AuthType": "PERSONAL_ACCESS_TOKEN", "ServerType": "GITHUB"});
    let mut credential = Deployment::imported("codebuild:SourceCredential", &live).await;
    for error in [preview_error(&credential, &program("")).await, credential.stopped(&program("")).await] {
        assert!(error.contains("would overwrite token"), "{error}");
    }
    assert_eq!(credential.update(&program("real")).await.unwrap()["Token"], "real");
}

#[tokio::test]
async fn refresh_does_not_hand_a_secret_to_another_issuer_under_ignore_changes() {
    let oidc = |issuer: &str| json!({"issuer": issuer, "clientId": "app", "clientSecret": {"$secret": "hunter22"}});
    let actions = |issuer| json!([{"type": "authenticate-oidc", "authenticateOidcConfig": oidc(issuer)}]);
    let program = |issuer, priority: u32| json!({"priority": priority, "actions": actions(issuer)});
    let token = "elasticloadbalancingv2:ListenerRule";
    let read = json!({"Priority": 1, "Actions": [{"Type": "authenticate-oidc", "AuthenticateOidcConfig": {"Issuer": "own", "ClientId": "app"}}]});
    for step in ["undo", "adopt"] {
        let mut rule = Deployment::new(History::Created, token, &program("own", 1), &read).await;
        rule.aws().resource = Some(resource(token));
        rule.ignore_changes = vec!["actions".to_owned()];
        rule.set("/Actions/0/AuthenticateOidcConfig/Issuer", json!("other"));
        rule.refresh().await;
        rule.refresh().await;
        // The engine passes the refreshed actions.
        assert!(rule.stopped(&program("other", 2)).await.contains("issuer was changed outside the program"));

        let issuer = if step == "undo" { "own" } else { "other" };
        if step == "undo" {
            rule.set("/Actions/0/AuthenticateOidcConfig/Issuer", json!("own"));
            rule.refresh().await;
        } else {
            let ignored = std::mem::take(&mut rule.ignore_changes);
            rule.up(&program("other", 1)).await;
            rule.ignore_changes = ignored;
        }
        let sent = rule.update(&program(issuer, 2)).await.unwrap();
        assert_eq!(sent["Actions"][0]["AuthenticateOidcConfig"]["Issuer"], issuer);
    }
}

#[tokio::test]
async fn alternative_that_someone_has_selected_is_removed_only_after_a_plan_has_shown_it() {
    let program = |rules: &str| json!({"ruleGroup": {"rulesSource": {"rulesString": rules}}});
    let model = |source: Json| json!({"RuleGroup": {"RulesSource": source}, "Description": "AWS's"});
    let mut group =
        Deployment::created("networkfirewall:RuleGroup", &program("a"), &model(json!({"RulesString": "a"}))).await;
    group.cloud.set(model(json!({"RulesString": "a", "StatefulRules": [{"Action": "DROP"}]})));
    assert!(group.stopped(&program("b")).await.contains("ruleGroup.rulesSource.statefulRules is"));

    assert!(
        group.refresh().await.plan(&program("b")).contains(&"Delete ruleGroup.rulesSource.statefulRules".to_owned())
    );
    assert_eq!(group.update(&program("b")).await.unwrap(), model(json!({"RulesString": "b"})));
}
