//! The drift job reports changes in omitted properties, and no deployment accepts them.

use serde_json::{Value as Json, json};

use super::driver::{Fault, Outcome, Resource, Stack, resource, role};

const ADMIN: &str = "arn:aws:iam::aws:policy/AdministratorAccess";

fn mapping() -> Resource {
    resource("lambda:EventSourceMapping", json!({"functionName": "worker", "batchSize": 10}))
}

fn repository() -> Resource {
    resource("ecr:Repository", json!({"repositoryName": "images"}))
}

fn policy(principals: &[Json]) -> Json {
    let statement =
        |it| json!({"Sid": "LambdaECRImageRetrievalPolicy", "Effect": "Allow", "Principal": it, "Action": "ecr:*"});
    json!({"RepositoryPolicyText": {"Version": "2012-10-17", "Statement": Vec::from_iter(principals.iter().map(statement))}})
}

/// Deploys the program, accepts the values that AWS fills in, and changes the resource in AWS.
fn changed(program: &Resource, defaults: Json, change: Json) -> Stack {
    let mut stack = Stack::deployed(program);
    stack.cloud.change(&stack.first_id(), defaults);
    stack.refresh().succeeds();
    stack.cloud.change(&stack.first_id(), change);
    stack
}

fn disabled() -> Stack {
    changed(&mapping(), json!({"Enabled": true}), json!({"Enabled": false}))
}

fn up_with_refresh(stack: &mut Stack, program: &Resource) -> Outcome {
    stack.run().refresh().register(program).finish()
}

#[test]
fn switch_or_watched_value_fails_the_job_until_a_plain_refresh() {
    let block =
        |it: bool| json!({"PublicAccessBlockConfiguration": {"BlockPublicAcls": true, "BlockPublicPolicy": it}});
    let bucket = resource("s3:Bucket", json!({"bucketName": "files"}));
    let beside = bucket.clone().with("publicAccessBlockConfiguration", json!({"blockPublicAcls": true}));
    let queue = resource("sqs:Queue", json!({"queueName": "orders"}));
    let retention = |seconds: u32| json!({"MessageRetentionPeriod": seconds});
    let block_path = "~publicAccessBlockConfiguration.blockPublicPolicy";
    for (program, defaults, change, shown) in [
        (mapping(), json!({"Enabled": true}), json!({"Enabled": false}), "~enabled"),
        (
            super::driver::function("worker"),
            json!({}),
            json!({"ReservedConcurrentExecutions": 0}),
            "+reservedConcurrentExecutions",
        ),
        (bucket.clone(), block(true), block(false), block_path),
        (beside, block(true), block(false), block_path),
        (bucket, block(true), json!({"PublicAccessBlockConfiguration": null}), "-publicAccessBlockConfiguration"),
        (repository(), json!({}), policy(&[json!("*")]), "+repositoryPolicyText"),
        (queue, retention(345_600), retention(60), "~messageRetentionPeriod"),
        (
            role("worker").with("managedPolicyArns", json!([])),
            json!({}),
            json!({"ManagedPolicyArns": [ADMIN]}),
            "+managedPolicyArns[0]",
        ),
    ] {
        let mut stack = changed(&program, defaults, change);
        let id = stack.first_id();
        let live = stack.cloud.model(&id);
        stack.drift_job().reports_drift(&[&id]).shows(&[shown]);
        stack.preview(&program).changes_nothing();

        let name = shown[1..].split('[').next().unwrap();
        let guarded = program.clone().replaced_on_changes();
        stack
            .run()
            .refresh()
            .register(&guarded)
            .finish()
            .succeeds()
            .plans(&["update"])
            .writes(&[])
            .warns(&["neither undoes", name]);
        stack.drift_job().shows(&[shown]);

        stack.up(&program.clone().with("tags", json!([{"key": "team", "value": "a"}]))).succeeds().warns(&[name]);
        stack.drift_job().shows(&[shown]);
        let mut after = stack.cloud.model(&id);
        assert!(after.as_object_mut().unwrap().remove("Tags").is_some());
        assert_eq!(after, live);

        stack.refresh().succeeds();
        stack.drift_job().reports_drift(&[]);
    }
}

#[test]
fn values_that_move_by_themselves_or_appear_are_quiet() {
    let lambda = json!({"Service": "lambda.amazonaws.com"});
    let member = super::driver::database("db").with("dbClusterIdentifier", json!("main"));
    let upgrade = |it: bool| json!({"AutoMinorVersionUpgrade": it});
    let bucket = resource("s3:Bucket", json!({"bucketName": "files"}));
    let events =
        |it: bool| json!({"NotificationConfiguration": {"EventBridgeConfiguration": {"EventBridgeEnabled": it}}});
    for (program, defaults, change) in [
        (mapping(), json!({}), json!({"Enabled": false})),
        (mapping(), json!({"Enabled": true}), json!({"Enabled": null})),
        (mapping(), json!({"MaximumRetryAttempts": 1}), json!({"MaximumRetryAttempts": 2})),
        (mapping(), json!({}), json!({"FilterCriteria": {"Filters": []}})),
        (mapping().ignoring("enabled"), json!({"Enabled": true}), json!({"Enabled": false})),
        (repository(), json!({}), policy(std::slice::from_ref(&lambda))),
        (member, upgrade(true), upgrade(false)),
        (bucket, events(false), events(true)),
    ] {
        let mut stack = changed(&program, defaults, change);
        stack.drift_job().reports_drift(&[]);
        up_with_refresh(&mut stack, &program).changes_nothing();
    }

    // The nearest cases that must fail.
    let shared = json!({"Service": "lambda.amazonaws.com", "AWS": "*"});
    changed(&repository(), json!({}), policy(&[lambda, shared])).drift_job().shows(&["+repositoryPolicyText"]);
    changed(&super::driver::database("db"), upgrade(true), upgrade(false))
        .drift_job()
        .shows(&["~autoMinorVersionUpgrade"]);
}

#[test]
fn alarm_ends_when_the_change_is_undone_or_the_program_sets_the_value() {
    let mut stack = disabled();
    up_with_refresh(&mut stack, &mapping()).succeeds();
    stack.cloud.change(&stack.first_id(), json!({"Enabled": true}));
    stack.drift_job().reports_drift(&[]);

    for enabled in [true, false] {
        let mut stack = disabled();
        up_with_refresh(&mut stack, &mapping()).succeeds();
        stack.up(&mapping().with("enabled", json!(enabled))).succeeds().never_mentions("neither undoes");
        assert_eq!(stack.cloud.model(&stack.first_id())["Enabled"], enabled);
        stack.drift_job().reports_drift(&[]);
    }
}

#[test]
fn alarm_outlasts_a_failed_update_and_a_new_provider() {
    let edited = mapping().with("batchSize", json!(5));
    for (fault, refreshes) in [(Fault::Denied, true), (Fault::Halfway, true), (Fault::Halfway, false)] {
        let mut stack = disabled();
        stack.cloud.fail_next("update", fault);
        if refreshes { up_with_refresh(&mut stack, &edited) } else { stack.up(&edited) }.fails_with(&["denied"]);
        stack.drift_job().shows(&["~enabled"]);
        stack.up(&mapping()).succeeds();
        assert_eq!(stack.cloud.model(&stack.first_id())["Enabled"], false);
        stack.drift_job().shows(&["~enabled"]);
    }

    let mut stack = disabled();
    stack.upgrade_sdk();
    up_with_refresh(&mut stack, &mapping()).succeeds().writes(&[]);
    stack.drift_job().shows(&["~enabled"]);
}

#[test]
fn note_of_an_earlier_run_plans_nothing() {
    let mut stack = disabled();
    stack.refresh().succeeds();
    assert!(stack.current().outputs["__drift"].is_secret());
    stack.up(&mapping()).changes_nothing();
    stack.up(&mapping().with("batchSize", json!(5))).succeeds();
    assert!(!stack.current().outputs.contains_key("__drift"));
    stack.drift_job().reports_drift(&[]);
}

#[test]
fn value_that_the_program_omits_after_an_import_is_watched() {
    let mut stack = changed(&mapping(), json!({"Enabled": true}), json!({}));
    let id = stack.state.remove(0).id;
    stack.up(&mapping().importing(&id)).succeeds().writes(&[]);
    stack.drift_job().reports_drift(&[]);
    stack.cloud.change(&id, json!({"Enabled": false}));
    stack.drift_job().shows(&["~enabled"]);
}

#[test]
fn up_with_refresh_accepts_only_the_entries_of_the_stacks_own_resources() {
    let document = json!({"Statement": []});
    let worker = role("worker").with("policies", json!([])).with("managedPolicyArns", json!([])).named("worker");
    let inline = json!({"policyName": "logs", "roleName": "worker", "policyDocument": document});
    let inline = resource("iam:RolePolicy", inline).named("logs");
    let managed = resource("iam:ManagedPolicy", json!({"roles": ["worker"], "policyDocument": document})).named("data");
    let up = |stack: &mut Stack| stack.run().refresh().register(&worker).register(&inline).register(&managed).finish();

    let mut stack = Stack::new();
    up(&mut stack).succeeds();
    let arn = stack.state[2].id.clone();
    let own = json!({"PolicyName": "logs", "PolicyDocument": document});
    stack.cloud.change("worker", json!({"Policies": [own], "ManagedPolicyArns": [arn]}));
    stack.drift_job().reports_drift(&["worker"]);
    up(&mut stack).changes_nothing();
    stack.drift_job().reports_drift(&[]);

    let mut stack = Stack::new();
    up(&mut stack).succeeds();
    let other = json!({"PolicyName": "all", "PolicyDocument": document});
    stack.cloud.change("worker", json!({"Policies": [other, own], "ManagedPolicyArns": [arn, ADMIN]}));
    up(&mut stack).succeeds().writes(&[]);
    stack.drift_job().shows(&["+managedPolicyArns[1]", "+policies[0]"]);
}

#[test]
fn own_rule_is_accepted_although_its_read_has_more_than_the_groups_entry() {
    let group = resource("ec2:SecurityGroup", json!({"groupDescription": "web", "securityGroupIngress": []}));
    let group = group.named("group");
    let mut stack = Stack::deployed(&group);
    let id = stack.first_id();
    let rule = json!({"groupId": id, "ipProtocol": "tcp", "fromPort": 443, "toPort": 443, "cidrIp": "10.0.0.0/8"});
    let rule = resource("ec2:SecurityGroupIngress", rule).named("https");
    stack.run().register(&group).register(&rule).finish().succeeds();

    let entry = json!({"IpProtocol": "tcp", "FromPort": 443, "ToPort": 443, "CidrIp": "10.0.0.0/8"});
    stack.cloud.change(&id, json!({"SecurityGroupIngress": [entry]}));
    stack.cloud.change(&stack.state[1].id, json!({"SourceSecurityGroupName": "default"}));
    stack.run().refresh().register(&group).register(&rule).finish().changes_nothing();
    stack.drift_job().reports_drift(&[]);
}

#[test]
fn program_takes_over_a_changed_policy_or_list_in_a_run_with_refresh() {
    let (theirs, ours) = (policy(&[json!("*")]), policy(&[json!({"AWS": "123456789012"})]));
    let layers = |name: &str| json!({"Layers": [format!("arn:aws:lambda:us-east-1:123456789012:layer:{name}:1")]});
    for (program, (input, name), [former, change, wanted]) in [
        (repository(), ("repositoryPolicyText", "RepositoryPolicyText"), [json!({}), theirs, ours]),
        (super::driver::function("worker"), ("layers", "Layers"), ["former", "theirs", "ours"].map(layers)),
    ] {
        let mut stack = changed(&program, former, change);
        up_with_refresh(&mut stack, &program.with(input, wanted[name].clone())).succeeds();
        assert_eq!(stack.cloud.model(&stack.first_id())[name], wanted[name]);
        stack.drift_job().reports_drift(&[]);
    }
}

#[test]
fn dependents_get_the_live_value_of_an_ignored_property() {
    let program = mapping().ignoring("enabled");
    let mut stack = changed(&program, json!({"Enabled": true}), json!({"Enabled": false}));
    for program in [program.clone(), program.with("batchSize", json!(5))] {
        up_with_refresh(&mut stack, &program).succeeds();
        assert_eq!(stack.current().outputs["enabled"], false.into());
    }
}

#[test]
fn preview_with_refresh_expects_a_change() {
    disabled().preview_with(|run| run.refresh().register(&mapping())).succeeds().plans(&["update"]).writes(&[]);
}

#[test]
fn warning_gives_the_former_values_as_inputs_that_restore_them() {
    let mut stack = disabled();
    up_with_refresh(&mut stack, &mapping()).warns(&["add these inputs to the program:\n    enabled: true"]);
    up_with_refresh(&mut stack, &mapping().with("enabled", json!(true))).succeeds().never_mentions("former values");
    assert_eq!(stack.cloud.model(&stack.first_id())["Enabled"], true);

    let block = |it: bool| json!({"PublicAccessBlockConfiguration": {"BlockPublicAcls": it, "BlockPublicPolicy": it}});
    let bucket = resource("s3:Bucket", json!({"bucketName": "files"}));
    up_with_refresh(&mut changed(&bucket, block(true), block(false)), &bucket)
        .warns(&["\n    publicAccessBlockConfiguration: { blockPublicAcls: true, blockPublicPolicy: true }"]);

    let former = policy(&[json!({"Service": "codebuild.amazonaws.com"})]);
    up_with_refresh(&mut changed(&repository(), former, policy(&[json!("*")])), &repository())
        .warns(&["\n    repositoryPolicyText: {", r#""Principal":{"Service":"codebuild.amazonaws.com"}"#]);

    let worker = super::driver::function("worker");
    up_with_refresh(&mut changed(&worker, json!({}), json!({"ReservedConcurrentExecutions": 0})), &worker)
        .warns(&["These had no value, so remove them in AWS: reservedConcurrentExecutions."])
        .never_mentions("former values");
}

#[test]
fn warning_hides_a_former_value_that_is_secret() {
    let former = policy(&[json!({"Service": "canary.amazonaws.com"})]);
    let mut stack = changed(&repository(), former, policy(&[json!("*")]));
    let stored = stack.current().outputs.get_mut("repositoryPolicyText").unwrap();
    *stored = value::Value::secret(stored.clone());
    up_with_refresh(&mut stack, &repository()).warns(&["repositoryPolicyText: [secret]"]).never_mentions("canary");
}

#[test]
fn job_that_fails_on_the_stacks_own_item_names_the_command_that_accepts_it() {
    let document = json!({"Statement": []});
    let worker = role("worker").with("policies", json!([{"policyName": "inline", "policyDocument": document}]));
    let separate = json!({"policyName": "logs", "roleName": "worker", "policyDocument": document});
    let separate = resource("iam:RolePolicy", separate).named("logs");
    let mut stack = Stack::new();
    stack.run().register(&worker).register(&separate).finish().succeeds();
    let policies = ["inline", "logs"].map(|name| json!({"PolicyName": name, "PolicyDocument": document}));
    stack.cloud.change("worker", json!({"Policies": policies}));

    // An update of the role does not silence that report.
    let edited = worker.clone().with("description", json!("a"));
    for program in [&worker, &edited] {
        stack.run().register(program).register(&separate).finish().succeeds();
        let step = "`pulumi up --refresh` accepts those of this stack's own resources";
        stack.drift_job().reports_drift(&["worker"]).warns(&["in policies: logs", step]);
    }
    stack.run().refresh().register(&edited).register(&separate).finish().changes_nothing();
    stack.drift_job().reports_drift(&[]);
}
