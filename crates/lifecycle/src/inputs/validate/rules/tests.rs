//! The generated rules, on the mistakes that they exist for.

use serde_json::{Value as Json, json};
use value::Unknown;

use super::*;

/// 2026-04-30, the day on which `nodejs20.x` was deprecated.
const TODAY: Duration = Duration::from_secs(1_777_507_200);

/// `{"$secret": x}` is a secret, and `"$unknown"` an unknown.
fn value(json: &Json) -> Value {
    match json {
        Json::String(text) if text == "$unknown" => Unknown::String.into(),
        Json::Object(members) => match members.get("$secret") {
            Some(inner) => Value::Secret(Box::new(value(inner))),
            None => members.iter().map(|(key, member)| (key.clone(), value(member))).collect(),
        },
        Json::Array(items) => items.iter().map(value).collect(),
        scalar => value::json::from_json(scalar),
    }
}

fn map(json: &Json) -> Map {
    value(json).as_object().unwrap().clone()
}

/// Returns the warnings, then the failures after `!`, with the rule's name shortened.
fn check(name: &str, news: &Json, strict_olds: Option<&Json>, now: Duration) -> Vec<String> {
    let cfn_type = format!("AWS::{name}");
    let layout = match news.get("properties") {
        Some(_) => Layout::Nested("properties"),
        None => Layout::Sdk(generated::resource_by_cfn(&cfn_type).unwrap().properties()),
    };
    let olds = strict_olds.map(map).unwrap_or_default();
    let strict = strict_olds.is_some();
    let subject = Subject {
        cfn_type: &cfn_type,
        layout,
        olds: Some(&olds).filter(|olds| !olds.is_empty()),
        strict,
        is_ignored: &|_| false,
        now,
    };
    let mut checked = CheckResult { inputs: map(news), ..CheckResult::default() };
    RuleSet::new(generated::RULES).check(subject, &mut checked);
    let failures = checked.failures.into_iter().map(|failure| format!("!{}", failure.reason));
    let shorten = |text: String| {
        assert!(text.chars().count() <= 400, "{text}");
        text.replace("cfn-lint rule ", "").replace(", which `ignoreRules` can silence", "")
    };
    checked.warnings.into_iter().chain(failures).map(shorten).collect()
}

fn warnings(name: &str, news: &Json) -> Vec<String> {
    check(name, news, None, TODAY)
}

fn policy(statements: &Json) -> Json {
    json!({"policyDocument": {"Version": "2012-10-17", "Statement": statements}})
}

fn machine(state: &Json) -> Json {
    json!({"definition": {"StartAt": "A", "States": {"A": state}}})
}

#[test]
fn ordinary_mistakes_get_the_path_and_the_fix() {
    let lowercase = json!({"version": "2012-10-17", "statement": []});
    let renames = r#"has 2 unknown keys; rename "statement" to "Statement", rename "version" to "Version""#;
    let fargate = |cpu: &str, memory: &str| json!({"requiresCompatibilities": ["FARGATE"], "networkMode": "awsvpc", "cpu": cpu, "memory": memory});

    let cases = [
        ("IAM::Role", json!({"assumeRolePolicyDocument": lowercase}), &*format!("assumeRolePolicyDocument: {renames} (E3530)")),
        (
            "IAM::Role",
            json!({"policies": [{"policyDocument": format!("\u{feff}{lowercase}")}]}),
            &*format!("policies[0].policyDocument: {renames} (E3510)"),
        ),
        ("IAM::Policy", json!({"properties": {"PolicyDocument": lowercase}}), &*format!("properties.PolicyDocument: {renames} (E3510)")),
        (
            "IAM::ManagedPolicy",
            policy(&json!([{"Effect": "allow", "Action": "s3:*", "Resource": "*"}])),
            r#"policyDocument.Statement[0].Effect: "allow" is not allowed; use "Allow" or "Deny" (E3510)"#,
        ),
        (
            "IAM::ManagedPolicy",
            policy(&json!({"Effect": "Allow", "Action": "s3:*", "Resource": "site"})),
            r#"policyDocument.Statement.Resource: "site" is not allowed; use "*" or an ARN: arn:PARTITION:SERVICE:REGION:ACCOUNT:RESOURCE (E3510)"#,
        ),
        (
            "S3::BucketPolicy",
            policy(&json!([{"Effect": "Allow", "Action": "s3:*", "Resource": "$unknown"}])),
            "policyDocument.Statement[0]: lacks a key; set exactly one of Principal, NotPrincipal (E3512)",
        ),
        (
            "ECR::Repository",
            json!({"repositoryPolicyText": {"Statement": [{"Action": "ecr:*", "Principal": "*"}]}}),
            "repositoryPolicyText.Statement[0].Effect: is required; set it (E3513)",
        ),
        (
            "StepFunctions::StateMachine",
            machine(&json!({"Type": "Pass"})),
            r#"definition.States.A: lacks a key when Type is "Pass"; set exactly one of Next, End (E3601)"#,
        ),
        (
            "SQS::Queue",
            json!({"fifoQueue": true, "queueName": "jobs"}),
            r#"queueName: "jobs" is not allowed when fifoQueue is true; use a name that ends in ".fifo" (E3501)"#,
        ),
        (
            "ECS::TaskDefinition",
            fargate("256", "4096"),
            r#"memory: "4096" is not allowed when cpu is "256" and requiresCompatibilities is ["FARGATE"]; use 512, 1024 or 2048 (E3047)"#,
        ),
        (
            "EC2::SecurityGroup",
            json!({"securityGroupIngress": [{"ipProtocol": "tcp"}]}),
            r#"securityGroupIngress[0]: needs fromPort and toPort when ipProtocol is "tcp"; set them (E3687)"#,
        ),
        (
            "Lambda::Function",
            json!({"environment": {"variables": {"AWS_REGION": "$unknown"}}}),
            "environment.variables.AWS_REGION: this key is not allowed; rename or remove it (E3663)",
        ),
        (
            "AutoScaling::AutoScalingGroup",
            json!({"minSize": "10", "maxSize": "9"}),
            r#"maxSize: "9" is out of range; use at least the value of minSize (E3706)"#,
        ),
        (
            "RDS::DBInstance",
            json!({"engine": "aurora-mysql", "masterUserPassword": "unmarked"}),
            r#"masterUserPassword: is not allowed when engine is "aurora-mysql"; remove it (E3682)"#,
        ),
    ]
    .map(|(name, inputs, expected)| (warnings(name, &inputs), vec![expected.to_owned()]));
    let wrong = Vec::from_iter(cases.iter().filter(|(found, expected)| found != expected));
    assert!(wrong.is_empty(), "{wrong:#?}");

    assert!(warnings("ECS::TaskDefinition", &fargate("1024", "1024"))[0].starts_with("memory: "));
    assert_eq!(warnings("ECS::TaskDefinition", &fargate("1 vCPU", "2048")), [""; 0]);
}

#[track_caller]
fn assert_warnings(cases: &[(&str, Json, &str)]) {
    let found = cases.iter().map(|(name, inputs, expected)| (warnings(name, inputs).join(" | "), *expected));
    let wrong = Vec::from_iter(found.filter(|(found, expected)| found != expected));
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn missing_selector_is_offered_as_a_second_fix() {
    assert_warnings(&[
        (
            "SQS::Queue",
            json!({"queueName": "orders.fifo", "contentBasedDeduplication": true}),
            "contentBasedDeduplication: is not allowed when fifoQueue is not set; remove it, or set fifoQueue to true (E3501)",
        ),
        (
            "SQS::Queue",
            json!({"fifoQueue": false, "contentBasedDeduplication": true}),
            "contentBasedDeduplication: is not allowed when fifoQueue is false; remove it (E3501)",
        ),
        (
            "DynamoDB::Table",
            json!({}),
            r#"provisionedThroughput: is required when billingMode is not set; set it, or set billingMode to "PAY_PER_REQUEST" (E3639)"#,
        ),
        (
            "RDS::DBCluster",
            json!({"scalingConfiguration": {"minCapacity": 1}}),
            "scalingConfiguration: is not allowed when engineMode is not set; remove it, or set engineMode (E3686)",
        ),
        (
            "ApiGateway::RestApi",
            json!({}),
            "name: is required when body is not set and bodyS3Location is not set; set it, or set body or bodyS3Location (E3660)",
        ),
        (
            "StepFunctions::StateMachine",
            machine(&json!({"Type": "Pass", "Output": 1, "End": true})),
            "definition.States.A.Output: is not allowed when QueryLanguage is not set; remove it, or set QueryLanguage (E3601)",
        ),
        (
            "StepFunctions::StateMachine",
            machine(&json!({"Type": "Choice", "Choices": [{"Variable": "$.a", "IsNull": true}]})),
            r#"definition.States.A.Choices[0].Next: is required when Type is "Choice"; set it (E3601)"#,
        ),
    ]);
}

#[test]
fn advice_names_the_property_and_the_values() {
    assert_warnings(&[
        (
            "Lambda::Function",
            json!({"packageType": "Image", "handler": "main", "layers": []}),
            r#"handler: is not allowed when packageType is "Image"; remove it (E3685)"#,
        ),
        (
            "IAM::ManagedPolicy",
            policy(&json!([{"Sid": "read-all", "Effect": "Allow", "Action": "s3:*", "Resource": "*"}])),
            r#"policyDocument.Statement[0].Sid: "read-all" is not allowed; use only letters and digits (E3510)"#,
        ),
        (
            "StepFunctions::StateMachine",
            machine(&json!({"Type": "Pass", "ResultPath": "a", "End": true})),
            r#"definition.States.A.ResultPath: "a" is not allowed when Type is "Pass"; use a path that starts with "$" (E3601)"#,
        ),
        (
            "ECS::TaskDefinition",
            json!({"requiresCompatibilities": ["FARGATE"], "cpu": "256", "memory": "512"}),
            r#"networkMode: is required when requiresCompatibilities is ["FARGATE"]; set it to "awsvpc" (E3048)"#,
        ),
    ]);
}

#[test]
fn inline_policies_of_queues_and_topics_are_checked() {
    let document = policy(&json!([{"Effect": "Allow", "Principle": "*", "Action": "*", "Resource": "*"}]));
    let expected = r#"policyDocument.Statement[0]: has an unknown key; rename "Principle" to "Principal""#;
    for (name, rule) in [("SQS::QueueInlinePolicy", "E3515"), ("SNS::TopicInlinePolicy", "E3512")] {
        assert_warnings(&[(name, document.clone(), &format!("{expected} ({rule})"))]);
    }
}

#[test]
fn restored_databases_need_no_value_that_the_source_decides() {
    let instance = |source: &str| json!({"engine": "postgres", source: "nightly", "kmsKeyId": "key"});
    let cluster =
        json!({"engine": "postgres", "snapshotIdentifier": "nightly", "dbClusterInstanceClass": "db.m6gd.large"});
    assert_warnings(&[
        ("RDS::DBInstance", instance("dbSnapshotIdentifier"), ""),
        ("RDS::DBInstance", instance("sourceDbInstanceAutomatedBackupsArn"), ""),
        ("RDS::DBCluster", cluster, ""),
    ]);
}

#[test]
fn values_that_aws_accepts_and_ignores_are_not_reported() {
    let cluster = |source: &str| json!({"engine": "aurora-postgresql", source: "nightly", "masterUsername": "boss"});
    let serverless = json!({"engine": "aurora-mysql", "engineMode": "serverless", "performanceInsightsEnabled": true});
    assert_warnings(&[
        ("RDS::DBCluster", cluster("snapshotIdentifier"), ""),
        ("RDS::DBCluster", cluster("sourceDbClusterIdentifier"), ""),
        ("RDS::DBCluster", serverless, ""),
    ]);
}

#[test]
fn task_sizes_with_units_are_not_reported() {
    let sizes = [("0.5 vCPU", "1 GB"), ("0.25 vcpu", "512"), ("1.0 vCPU", "2GB"), ("1024", "2.0 GB")];
    assert_warnings(&sizes.map(|(cpu, memory)| {
        let task =
            json!({"requiresCompatibilities": ["FARGATE"], "networkMode": "awsvpc", "cpu": cpu, "memory": memory});
        ("ECS::TaskDefinition", task, "")
    }));
}

#[test]
fn unknowns_and_placeholders_decide_nothing() {
    let task = json!({"StartAt": "A", "States": {"A": {"Type": "Task", "Resource": "${Function}", "End": true}}});
    let substituted = |map: Json| json!({"definitionString": task.to_string(), "definitionSubstitutions": map});
    for (name, inputs) in [
        ("IAM::Role", json!({"assumeRolePolicyDocument": "$unknown", "policies": ["$unknown"]})),
        ("IAM::Role", json!({"assumeRolePolicyDocument": "{not JSON"})),
        (
            "IAM::ManagedPolicy",
            policy(
                &json!([{"Effect": "$unknown", "Action": "a:b", "NotAction": "$unknown", "Resource": ["$unknown"]}]),
            ),
        ),
        ("DynamoDB::Table", json!({"billingMode": "$unknown"})),
        ("DynamoDB::Table", json!({"provisionedThroughput": "$unknown"})),
        ("SQS::Queue", json!({"contentBasedDeduplication": "$unknown"})),
        ("ElasticLoadBalancingV2::LoadBalancer", json!({"type": "$unknown", "subnets": ["a"]})),
        ("RDS::DBInstance", json!({"engine": "aurora-mysql", "masterUserPassword": "$unknown"})),
        ("ECS::TaskDefinition", json!({"containerDefinitions": [{"essential": false}, {"essential": "$unknown"}]})),
        ("AutoScaling::AutoScalingGroup", json!({"minSize": "$unknown", "maxSize": "0"})),
        ("StepFunctions::StateMachine", substituted(json!({"Function": "$unknown"}))),
        ("StepFunctions::StateMachine", substituted(json!("$unknown"))),
    ] {
        assert_eq!(warnings(name, &inputs), [""; 0], "{inputs}");
    }
    assert_eq!(warnings("StepFunctions::StateMachine", &substituted(json!({"Other": "x"}))).len(), 1);
}

#[test]
fn states_follow_the_language_of_their_machine() {
    let task = json!({
        "Type": "Task", "Resource": "arn:aws:states:::lambda:invoke", "Arguments": "{% $a %}", "TimeoutSeconds": "{% $b %}",
        "Output": [1], "End": true,
    });
    let states = json!({
        "A": {"Type": "Choice", "Choices": [{"Condition": "{% $c %}", "Next": "B"}]},
        "B": {"Type": "Parallel", "Branches": [{"StartAt": "C", "States": {"C": task}}], "End": true},
        "D": {"Type": "Pass", "Output": "{% $d %}", "End": true},
    });
    let found = |language: &str, states: &Json| {
        let definition = json!({"QueryLanguage": language, "StartAt": "A", "States": states});
        warnings("StepFunctions::StateMachine", &json!({"definition": definition}))
    };
    assert_eq!(found("JSONata", &states), [""; 0]);
    assert!(found("JSONPath", &states).concat().starts_with("definition.States.D.Output: is not allowed"));
    let path = json!({"A": {"Type": "Pass", "InputPath": "$.a", "End": true}});
    assert!(found("JSONata", &path).concat().starts_with("definition.States.A.InputPath: is not allowed"));
}

#[test]
fn secrets_are_checked_but_not_shown() {
    let document = json!({"Statement": [{"Effect": "hunter2", "hunter3": 1}]});
    let hidden = "the secret value breaks a rule; to see where, preview a copy that has no secret (E3510)";
    for (inputs, path) in [
        (json!({"policies": [{"policyDocument": {"$secret": document}}]}), "policies[0].policyDocument"),
        (json!({"policies": [{"policyDocument": {"$secret": document.to_string()}}]}), "policies[0].policyDocument"),
        (json!({"policies": {"$secret": [{"policyDocument": document.to_string()}]}}), "policies"),
    ] {
        assert_eq!(warnings("IAM::Role", &inputs), [format!("{path}: {hidden}")]);
    }
    let variables = json!({"environment": {"variables": {"$secret": {"AWS_REGION": "x"}}}});
    assert!(warnings("Lambda::Function", &variables).concat().starts_with("environment.variables: the secret value"));
    assert_eq!(
        warnings("SQS::Queue", &json!({"fifoQueue": {"$secret": true}, "queueName": {"$secret": "hunter2"}})),
        [
            r#"queueName: the secret value is not allowed when fifoQueue is set; use a name that ends in ".fifo" (E3501)"#
        ]
    );
    assert_eq!(
        warnings("Lambda::Function", &json!({"runtime": {"$secret": "python2.7"}})),
        ["runtime: the secret value is deprecated; use a newer one (W2531)"]
    );
}

#[test]
fn only_new_or_changed_values_are_reported() {
    let statement = |resource: Json| json!({"Effect": "Allow", "Action": "s3:*", "Resource": resource});
    let bad = statement(json!("old"));
    let secret = |name: &str| json!({"$secret": policy(&json!([statement(json!(name))]))["policyDocument"]});
    let old = policy(&json!([bad]));
    let old_secret = json!({"policyDocument": secret("old")});
    for (olds, news, expected) in [
        (&json!({}), old.clone(), 1),
        (&old, old.clone(), 0),
        (&old, policy(&json!([statement(json!("*")), bad])), 0),
        (&old, policy(&json!([bad, bad])), 1),
        (&old, policy(&json!([statement(json!("new"))])), 1),
        (&old_secret, old_secret.clone(), 0),
        (&old, old_secret.clone(), 0),
        (&old_secret, old.clone(), 0),
        (&old_secret, json!({"policyDocument": secret("new")}), 1),
    ] {
        let found = check("IAM::ManagedPolicy", &news, Some(olds), TODAY);
        assert!(found.len() == expected && found.iter().all(|text| text.starts_with('!')), "{news}: {found:?}");
    }
    // No old inputs do not count as a table that lacks its throughput.
    assert_eq!(check("DynamoDB::Table", &json!({"tableName": "a"}), Some(&json!({})), TODAY).len(), 1);
}

#[test]
fn runtime_warns_from_its_date_and_never_fails() {
    let function = json!({"runtime": "nodejs20.x"});
    assert_eq!(check("Lambda::Function", &function, None, TODAY - Duration::from_secs(1)), [""; 0]);
    let found = check("Lambda::Function", &function, Some(&json!({})), TODAY).concat();
    assert!(
        found.starts_with(r#"runtime: "nodejs20.x" is deprecated since 2026-04-30, and AWS blocks creates from"#),
        "{found}"
    );
    assert!(found.contains(r#"; use "nodejs"#), "{found}");
    assert_eq!(check("Lambda::Function", &function, Some(&function), TODAY), [found]);
    assert_eq!(warnings("Lambda::Function", &json!({"runtime": "nodejs99.x"})), [""; 0]);
}

#[test]
fn rule_is_skipped_only_without_the_properties_that_it_needs() {
    let rule =
        |path, json| super::Rule { name: "E0000", path, json, has_dates: false, schema: std::sync::OnceLock::new() };
    let conditional = r#"{"if": {"required": ["A", "B"]}, "then": {"required": ["C"]}}"#;
    assert!(rule("", conditional).may_apply(&["A", "B"]) && !rule("", conditional).may_apply(&["A", "C"]));
    assert!(rule("A/*/B", conditional).may_apply(&["A"]) && !rule("A/*/B", conditional).may_apply(&["B"]));
    for json in [
        r#"{"required": ["A"]}"#,
        r#"{"if": {"required": ["A"]}, "else": {"required": ["C"]}}"#,
        r#"{"if": {"not": {"required": ["A"]}}, "then": {"required": ["C"]}}"#,
        r#"{"if": {"required": ["A"]}, "then": {}, "required": ["C"]}"#,
    ] {
        assert!(rule("", json).may_apply(&[]), "{json}");
    }
}

#[test]
fn many_findings_are_counted() {
    let statements =
        Vec::from_iter((0..200).map(|_| json!({"Effect": "Allow", "Action": "s3:*", "Resource": "x".repeat(500)})));
    let found = warnings("IAM::ManagedPolicy", &policy(&statements.into()));
    assert_eq!(found.len(), MAX_REPORTED);
    assert!(found.concat().ends_with("(E3510); and 195 more in this resource"), "{found:?}");
}

/// A refresh can rename a property, or bring a pattern that the matcher lacks. Either would disable a rule silently.
#[test]
fn every_rule_can_be_evaluated() {
    fn assert_patterns_compile(json: &Json) {
        let keys =
            json.get("patternProperties").and_then(Json::as_object).into_iter().flat_map(|patterns| patterns.keys());
        for pattern in json.get("pattern").and_then(Json::as_str).into_iter().chain(keys.map(String::as_str)) {
            assert!(cfn::java_pattern::compile(pattern).is_some(), "{pattern}");
        }
        let members = json.as_object().into_iter().flat_map(|members| members.values());
        members.chain(json.as_array().into_iter().flatten()).for_each(assert_patterns_compile);
    }
    let rules = RuleSet::new(generated::RULES);
    assert!(rules.names().count() > 50);
    for resource in generated::resources() {
        for rule in rules.of_type(resource.cfn_type()).iter() {
            assert_patterns_compile(&serde_json::from_str(rule.json).unwrap());
            let name = rule.path.split('/').next().unwrap();
            assert!(name.is_empty() || resource.properties().get_cfn(name).is_some(), "{}: no {name}", rule.name);
        }
    }
    // The name of one type starts with that of the other.
    assert_eq!(Vec::from_iter(rules.of_type("AWS::S3::Bucket").iter().map(|rule| rule.name)), ["E3045"]);
}
