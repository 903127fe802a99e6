//! Tags and list entries that neither the old nor the new program has.

use serde_json::{Value as Json, json};
use value::Value;

use crate::support::deployment::{Deployment, History, NOTHING, with};
use crate::support::fake_cloud::Outcome;
use crate::support::stored::Failure;
use crate::support::values::urn;

fn add(deployment: &Deployment, pointer: &str, entry: Json) {
    deployment.cloud.with(|script| {
        script.model.as_mut().unwrap().pointer_mut(pointer).unwrap().as_array_mut().unwrap().push(entry)
    });
}

fn tags(pairs: &[(&str, &str)]) -> Json {
    pairs.iter().map(|(key, value)| json!({"key": key, "value": value})).collect()
}

fn read_tags(pairs: &[(&str, &str)]) -> Json {
    pairs.iter().map(|(key, value)| json!({"Key": key, "Value": value})).collect()
}

#[tokio::test]
async fn a_tag_that_a_service_needs_is_never_removed() {
    for (token, key) in [("autoscaling:AutoScalingGroup", "AmazonECSManaged"), ("wafv2:WebAcl", "FMManaged")] {
        let program = |team| json!({"tags": tags(&[("team", team)])});
        let live = json!({"Tags": read_tags(&[("team", "a")])});
        let mut deployment = Deployment::new(History::Created, token, &program("a"), &live).await;
        add(&deployment, "/Tags", json!({"Key": key, "Value": ""}));
        assert_eq!(deployment.update(&program("b")).await.unwrap()["Tags"], read_tags(&[("team", "b"), (key, "")]));
        deployment.refresh().await;
        assert_eq!((deployment.plan(&program("b")), deployment.take_warnings()), (vec![], String::new()));
        // The Go provider's refresh puts it into the inputs.
        deployment.store_inputs(json!({"tags": tags(&[("team", "b"), (key, "")])}));
        assert_eq!(deployment.plan(&program("b")), NOTHING);
        assert_eq!(deployment.update(&json!({})).await.unwrap()["Tags"], read_tags(&[(key, "")]));
    }
}

#[tokio::test]
async fn a_program_can_set_the_tag_of_a_service() {
    let mut deployment =
        Deployment::new(History::Created, "autoscaling:AutoScalingGroup", &json!({}), &json!({})).await;
    let model = deployment.update(&json!({"tags": tags(&[("AmazonECSManaged", "1")])})).await.unwrap();
    assert_eq!(model["Tags"], read_tags(&[("AmazonECSManaged", "1")]));
}

/// Covers a list, a map, untyped tags and nested ones.
#[tokio::test]
async fn a_foreign_tag_survives_edits_until_a_plan_shows_it() {
    type Shape = fn(&[(&str, &str)]) -> Json;
    fn map(pairs: &[(&str, &str)]) -> Json {
        pairs.iter().map(|(key, value)| ((*key).to_owned(), json!(value))).collect()
    }
    let shapes: [(&str, Shape, Shape); 4] = [
        ("logs:LogGroup", |it| json!({"tags": tags(it)}), |it| json!({"Tags": read_tags(it)})),
        ("apigatewayv2:Api", |it| json!({"tags": map(it)}), |it| json!({"Tags": map(it)})),
        ("mwaa:Environment", |it| json!({"tags": map(it)}), |it| json!({"Tags": map(it)})),
        (
            "dynamodb:GlobalTable",
            |it| json!({"replicas": [{"region": "r", "tags": tags(it)}]}),
            |it| json!({"Replicas": [{"Region": "r", "Tags": read_tags(it)}]}),
        ),
    ];

    for (token, program, live) in shapes {
        let untagged = |shape: Shape| if token.starts_with("dynamodb") { shape(&[]) } else { json!({}) };
        for is_first_tag in [false, true] {
            let [old, read] =
                [program, live].map(|shape| if is_first_tag { untagged(shape) } else { shape(&[("team", "a")]) });
            let mut deployment = Deployment::new(History::Created, token, &old, &read).await;
            deployment.cloud.set(live(&[("team", "a"), ("backup", "daily")][usize::from(is_first_tag)..]));
            if is_first_tag && !token.starts_with("dynamodb") {
                deployment.refresh().await;
            }

            for team in ["b", "c"] {
                let model = deployment.update(&program(&[("team", team)])).await.unwrap();
                assert_eq!(model, live(&[("team", team), ("backup", "daily")]), "{token} {is_first_tag}");
                assert_eq!(deployment.take_warnings(), "", "{token}");
            }

            deployment.refresh().await;
            let program = program(&[("team", "c")]);
            assert!(deployment.plan(&program).concat().starts_with("Delete"), "{token} {is_first_tag}");
            assert_eq!(deployment.update(&program).await.unwrap(), live(&[("team", "c")]), "{token}");
        }
    }
}

fn table(protects: bool) -> Json {
    json!({"replicas": [{"region": "eu-west-1", "deletionProtectionEnabled": protects}]})
}

async fn deployed_table() -> Deployment {
    let live = json!({"Replicas": [{"Region": "eu-west-1", "DeletionProtectionEnabled": false}]});
    Deployment::new(History::Created, "dynamodb:GlobalTable", &table(false), &live).await
}

/// Expects an update to stop at the named entries, and returns its model after the advised refresh.
async fn stopped_then_refreshed(deployment: &mut Deployment, program: &Json, named: &str) -> Json {
    let sent = deployment.cloud.patches().len();
    let Err(Failure::Refused { message, .. }) = deployment.update(program).await else { panic!("{program}") };
    let step = "They were added outside the program or by an interrupted run.\n  \
         next step: add each item to the program or delete it in AWS, then run `pulumi up` again.\n  \
         Or let Pulumi remove them:\n    \
         pulumi up --refresh ";
    assert!(
        message.contains(&format!("in {named}.\n  {step}")) && message.contains(urn("thing").as_str()),
        "{message}"
    );
    assert!(
        message.contains("or by an interrupted run") && message.contains("reverts every other change"),
        "{message}"
    );
    assert_eq!(deployment.cloud.patches().len(), sent);
    deployment.refresh().await;
    deployment.update(program).await.unwrap()
}

#[tokio::test]
async fn a_new_entry_of_an_unordered_list_stops_the_update() {
    let mut deployment = deployed_table().await;
    add(&deployment, "/Replicas", json!({"Region": "us-east-1"}));
    let model = stopped_then_refreshed(&mut deployment, &table(true), "replicas: \"us-east-1\"").await;
    assert_eq!(model, json!({"Replicas": [{"Region": "eu-west-1", "DeletionProtectionEnabled": true}]}));
}

#[tokio::test]
async fn the_error_names_every_entry_that_stops_the_update() {
    let live = json!({"Addresses": ["10.0.0.0/8"]});
    let mut deployment =
        Deployment::new(History::Created, "wafv2:IpSet", &json!({"addresses": ["10.0.0.0/8"]}), &live).await;
    let added = Vec::from_iter((0..60).map(|index| format!("192.0.2.{index}/32")));
    added.iter().for_each(|address| add(&deployment, "/Addresses", json!(address)));

    let error = format!("{:?}", deployment.update(&json!({"addresses": ["10.0.0.0/9"]})).await.unwrap_err());
    assert!(added.iter().all(|address| error.contains(address)), "{error}");
}

#[tokio::test]
async fn an_entry_that_appears_after_a_failed_update_stops_the_next_one() {
    let mut deployment = deployed_table().await;
    deployment.cloud.with(|script| script.outcome = Outcome::FailsAfterEffect);
    deployment.update(&table(true)).await.unwrap_err();
    add(&deployment, "/Replicas", json!({"Region": "us-east-1"}));
    let model = stopped_then_refreshed(&mut deployment, &table(false), "replicas: \"us-east-1\"").await;
    assert_eq!(model["Replicas"].as_array().unwrap().len(), 1);
}

/// A list of strings, of objects without a required identifier, or inside another list.
struct List {
    token: &'static str,
    path: &'static str,
    program: fn(&[&str]) -> Json,
    live: fn(&[&str]) -> Json,
}

fn lists() -> [List; 4] {
    fn entries(cidrs: &[&str], [cidr, description]: [&str; 2]) -> Json {
        cidrs.iter().map(|it| json!({cidr: it, description: "access"})).collect()
    }

    [
        List {
            token: "wafv2:IpSet",
            path: "addresses",
            program: |it| json!({"addresses": it}),
            live: |it| json!({"Addresses": it}),
        },
        List {
            token: "elasticloadbalancingv2:LoadBalancer",
            path: "securityGroups",
            program: |it| json!({"securityGroups": it}),
            live: |it| json!({"SecurityGroups": it}),
        },
        List {
            token: "ec2:PrefixList",
            path: "entries",
            program: |it| json!({"entries": entries(it, ["cidr", "description"])}),
            live: |it| json!({"Entries": entries(it, ["Cidr", "Description"])}),
        },
        List {
            token: "s3:Bucket",
            path: "corsConfiguration.corsRules[0].allowedOrigins",
            program: |it| json!({"corsConfiguration": {"corsRules": [{"id": "r", "allowedOrigins": it}]}}),
            live: |it| json!({"CorsConfiguration": {"CorsRules": [{"Id": "r", "AllowedOrigins": it}]}}),
        },
    ]
}

/// The program drops the entry that someone has swapped, which leaves nothing else to patch, or replaces it.
#[tokio::test]
async fn a_swapped_entry_neither_stays_nor_joins_its_successor() {
    for List { token, path, program, live } in lists() {
        for (edit, has_other_update) in [(&["a"][..], false), (&["a", "c"], false), (&["a", "c"], true)] {
            let mut deployment =
                Deployment::new(History::Created, token, &program(&["a", "b"]), &live(&["a", "b"])).await;
            deployment.cloud.set(live(&["a", "x"]));
            let other = if has_other_update { json!({"tags": tags(&[("k", "v")])}) } else { json!({}) };
            if has_other_update {
                deployment.update(&with(&program(&["a", "b"]), &other)).await.unwrap();
            }
            let named = format!("{path}: \"x\"");
            let model = stopped_then_refreshed(&mut deployment, &with(&program(edit), &other), &named).await;
            assert_eq!(with(&model, &json!({"Tags": null})), live(edit), "{token}");
        }
    }
}

#[tokio::test]
async fn a_program_can_repeat_a_change_made_by_hand() {
    for List { token, program, live, .. } in lists() {
        for edit in [&["a", "x"][..], &["a", "x", "c"]] {
            let mut deployment =
                Deployment::new(History::Created, token, &program(&["a", "b"]), &live(&["a", "b"])).await;
            deployment.cloud.set(live(&["a", "x"]));
            assert_eq!(deployment.update(&program(edit)).await.unwrap(), live(edit), "{token}");
            assert_eq!(deployment.take_warnings(), "", "{token}");
        }
    }
}

#[tokio::test]
async fn an_edited_entry_with_an_optional_identifier_is_no_new_entry() {
    let entry = |cidr: &str| json!({"cidr": cidr, "description": "own"});
    let live = |cidr: &str| json!({"Cidr": cidr, "Description": "own"});
    let (old, read) = (json!({"entries": [entry("a")]}), json!({"Entries": [live("a")]}));
    let mut deployment = Deployment::new(History::Created, "ec2:PrefixList", &old, &read).await;
    deployment.set("/Entries/0/Description", "edited".into());
    let error = deployment.stopped(&json!({"entries": [entry("a"), entry("b")]})).await;
    assert!(error.contains("entries[0].description (cidr \"a\") is \"edited\""), "{error}");
}

#[tokio::test]
async fn an_entry_of_an_unchanged_inner_list_stops_an_update_of_the_outer_one() {
    let program =
        |age: u32| json!({"corsConfiguration": {"corsRules": [{"id": "r", "allowedOrigins": ["a"], "maxAge": age}]}});
    let live =
        |age: u32| json!({"CorsConfiguration": {"CorsRules": [{"Id": "r", "AllowedOrigins": ["a"], "MaxAge": age}]}});
    let mut deployment = Deployment::new(History::Created, "s3:Bucket", &program(1), &live(1)).await;
    deployment.set("/CorsConfiguration/CorsRules/0/AllowedOrigins", json!(["*"]));
    let named = "corsConfiguration.corsRules[0].allowedOrigins: \"*\"";
    assert_eq!(stopped_then_refreshed(&mut deployment, &program(2), named).await, live(2));
}

#[tokio::test]
async fn an_entry_that_aws_filled_in_does_not_stop_the_update() {
    let program = |value: &str| json!({"targetGroupAttributes": tags(&[("own", value)])});
    let live = json!({"TargetGroupAttributes": read_tags(&[("own", "1"), ("filled", "1")])});
    for history in [History::Created, History::Switched] {
        let mut deployment = Deployment::new(history, "elasticloadbalancingv2:TargetGroup", &program("1"), &live).await;
        add(&deployment, "/TargetGroupAttributes", json!({"Key": "launched later", "Value": "1"}));
        assert_eq!(
            deployment.update(&program("2")).await.unwrap()["TargetGroupAttributes"],
            read_tags(&[("own", "2")])
        );
    }
}

#[tokio::test]
async fn a_new_entry_of_an_ordered_list_stops_the_update() {
    let program = |days: u32| json!({"lifecycleConfiguration": {"rules": [{"id": "own", "status": "Enabled", "expirationInDays": days}]}});
    let live =
        json!({"LifecycleConfiguration": {"Rules": [{"Id": "own", "Status": "Enabled", "ExpirationInDays": 1}]}});
    for edit in [program(2), json!({})] {
        let mut deployment = Deployment::new(History::Created, "s3:Bucket", &program(1), &live).await;
        add(&deployment, "/LifecycleConfiguration/Rules", json!({"Id": "theirs", "Status": "Enabled"}));
        // An update that leaves the list alone is not stopped, and does not make the entry removable.
        let unrelated = json!({"tags": tags(&[("a", "b")])});
        deployment.update(&with(&program(1), &unrelated)).await.unwrap();
        let edit = with(&edit, &unrelated);
        let model = stopped_then_refreshed(&mut deployment, &edit, "lifecycleConfiguration.rules: \"theirs\"").await;
        assert!(!model.to_string().contains("theirs"));
    }
}

#[tokio::test]
async fn the_preview_names_the_entries_that_first_setting_a_list_removes() {
    let program = json!({"replicaRegions": [{"region": "eu-west-1"}]});
    let live = json!({"ReplicaRegions": [{"Region": "us-east-1"}]});
    // AWS has filled in what a create returns.
    for (history, is_named) in [(History::Switched, true), (History::Created, false)] {
        let mut deployment = Deployment::new(history, "secretsmanager:Secret", &json!({}), &live).await;
        assert_eq!(deployment.preview(&program).await.contains("in replicaRegions: \"us-east-1\""), is_named);
        assert_eq!(deployment.update(&program).await.unwrap(), json!({"ReplicaRegions": [{"Region": "eu-west-1"}]}));
    }
}

#[tokio::test]
async fn an_entry_that_no_later_refresh_would_show_stops_the_update() {
    for (token, [old, new], live, pointer, now) in [
        // An entry of an ordered list is swapped.
        (
            "lambda:Function",
            [json!({"layers": ["a", "b"]}), json!({"layers": ["c", "b"]})],
            json!({"Layers": ["a", "b"]}),
            "/Layers",
            json!(["a", "x"]),
        ),
        // The program stops setting an unordered list.
        (
            "rds:DbSubnetGroup",
            [json!({"subnetIds": ["a"]}), json!({})],
            json!({"SubnetIds": ["a"]}),
            "/SubnetIds",
            json!(["a", "x"]),
        ),
    ] {
        let mut deployment = Deployment::new(History::Created, token, &old, &live).await;
        deployment.set(pointer, now);
        let name = old.as_object().unwrap().keys().next().unwrap();
        let model = stopped_then_refreshed(&mut deployment, &new, &format!("{name}: \"x\"")).await;
        assert!(!model.to_string().contains("\"x\""), "{token}");
    }
}

#[tokio::test]
async fn the_lists_inside_a_removed_entry_are_not_named() {
    let program = json!({"corsConfiguration": {"corsRules": [{"id": "own", "allowedMethods": ["GET"]}]}});
    let live = json!({"CorsConfiguration": {"CorsRules": [{"Id": "theirs", "AllowedMethods": ["PUT"]}]}});
    let deployment = Deployment::new(History::Switched, "s3:Bucket", &json!({}), &live).await;
    let warnings = deployment.preview(&program).await;
    assert!(warnings.contains("\"theirs\"") && warnings.replace("\n  ", " ").lines().count() == 1, "{warnings}");
}

#[tokio::test]
async fn a_secret_list_is_reported_without_its_values() {
    let program = |id: &str| json!({"subnetIds": {"$secret": [id]}});
    let mut deployment =
        Deployment::new(History::Created, "rds:DbSubnetGroup", &program("a"), &json!({"SubnetIds": ["a"]})).await;
    add(&deployment, "/SubnetIds", json!("canary"));
    stopped_then_refreshed(&mut deployment, &program("b"), "subnetIds: [secret] (AWS's entry 1)").await;
}

#[tokio::test]
async fn success_is_checked_against_what_was_sent() {
    let variables = |value: &str| json!({"environment": {"variables": {"A": value, "B": "1"}}});
    let labels = |value: &str| json!({"labels": {"A": value, "B": "1"}});
    for (token, [old, new, ignored], live, pointer) in [
        (
            "lambda:Function",
            ["1", "2", "3"].map(variables),
            json!({"Environment": {"Variables": {"A": "1", "B": "1"}}}),
            "/Environment/Variables",
        ),
        ("eks:Nodegroup", ["1", "2", "3"].map(labels), json!({"Labels": {"A": "1", "B": "1"}}), "/Labels"),
    ] {
        let mut deployment = Deployment::new(History::Created, token, &old, &live).await;
        deployment.set(&format!("{pointer}/B"), "changed".into());
        deployment.set(&format!("{pointer}/C"), "added".into());
        deployment.update(&new).await.unwrap();
        assert_eq!(deployment.take_warnings(), "", "{token}");
        deployment.cloud.with(|script| script.outcome = Outcome::IsIgnored);
        deployment.update(&ignored).await.unwrap();
        assert!(deployment.take_warnings().contains("does not return the program's value"), "{token}");
    }
}

#[tokio::test]
async fn restricting_egress_removes_both_default_rules() {
    let defaults = json!([{"IpProtocol": "-1", "CidrIp": "0.0.0.0/0"}, {"IpProtocol": "-1", "CidrIpv6": "::/0", "FromPort": -1, "ToPort": -1}]);
    let rule = json!({"ipProtocol": "tcp", "fromPort": 443, "toPort": 443, "cidrIp": "10.0.0.0/8"});
    for (rules, remaining) in [(json!([rule]), 1), (json!([]), 0)] {
        let mut deployment = Deployment::new(
            History::Created,
            "ec2:SecurityGroup",
            &json!({}),
            &json!({"SecurityGroupEgress": defaults}),
        )
        .await;
        deployment.refresh().await;
        assert_eq!(deployment.take_warnings(), "");
        let model = deployment.update(&json!({ "securityGroupEgress": rules })).await.unwrap();
        assert_eq!(model["SecurityGroupEgress"].as_array().unwrap().len(), remaining);
        let warnings = deployment.take_warnings();
        assert!(warnings.contains("0.0.0.0/0") && warnings.contains("::/0"), "{warnings}");
    }
}

#[tokio::test]
async fn a_foreign_entry_of_a_shared_list_gets_one_warning() {
    let ssh = json!({"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "CidrIp": "0.0.0.0/0"});
    let policies =
        json!({"Policies": [{"PolicyName": "admin"}], "ManagedPolicyArns": ["arn:aws:iam::aws:policy/Billing"]});
    for (token, foreign, named) in
        [("ec2:SecurityGroup", json!({"SecurityGroupIngress": [ssh]}), "fromPort: 22"), ("iam:Role", policies, "admin")]
    {
        for is_seen_by_update in [false, true] {
            let mut deployment = Deployment::new(History::Created, token, &json!({}), &json!({})).await;
            deployment.cloud.set(foreign.clone());
            match is_seen_by_update {
                true => _ = deployment.update(&json!({"tags": tags(&[("a", "b")])})).await.unwrap(),
                false => _ = deployment.refresh().await,
            }
            let warnings = deployment.take_warnings();
            assert!(warnings.contains(named) && warnings.replace("\n  ", " ").lines().count() == 1, "{warnings}");
            assert_eq!(deployment.cloud.with(|script| script.information.concat()), "");
            deployment.refresh().await;
            assert_eq!(deployment.take_warnings(), "");
            assert!(deployment.cloud.with(|script| script.information.concat().contains(named)));
        }
    }
}

#[tokio::test]
async fn the_secret_of_a_foreign_entry_is_marked() {
    let hook = json!({"LifecycleHookName": "h", "NotificationMetadata": "canary"});
    for (token, foreign) in [
        ("sns:Topic", json!({"Subscription": [{"Protocol": "email", "Endpoint": "canary@example.com"}]})),
        ("autoscaling:AutoScalingGroup", json!({"LifecycleHookSpecificationList": [hook]})),
    ] {
        for is_seen_by_update in [false, true] {
            let mut deployment = Deployment::new(History::Created, token, &json!({}), &json!({})).await;
            deployment.cloud.set(foreign.clone());
            match is_seen_by_update {
                true => _ = deployment.update(&json!({"tags": tags(&[("a", "b")])})).await.unwrap(),
                false => _ = deployment.refresh().await,
            }
            let has_canary =
                |value: &Value| value.any(&|part| part.as_str().is_some_and(|text| text.contains("canary")));
            assert!(deployment.state.values().any(has_canary), "{token}");
            // `Debug` hides exactly the marked values.
            assert!(!format!("{:?} {}", deployment.state, deployment.take_warnings()).contains("canary"), "{token}");
        }
    }
}

#[tokio::test]
async fn deleting_the_entry_in_aws_ends_the_stop_and_keeps_other_changes() {
    let program = |groups: &[&str]| json!({"desiredCount": 2, "networkConfiguration": {"awsvpcConfiguration": {"securityGroups": groups}}});
    let live = |count: u32, groups: &[&str]| json!({"DesiredCount": count, "NetworkConfiguration": {"AwsvpcConfiguration": {"SecurityGroups": groups}}});
    let mut deployment = Deployment::new(History::Created, "ecs:Service", &program(&["a"]), &live(2, &["a"])).await;
    deployment.cloud.set(live(20, &["a", "debug"]));
    deployment.update(&program(&["a", "b"])).await.unwrap_err();

    deployment.cloud.set(live(20, &["a"]));
    assert_eq!(deployment.update(&program(&["a", "b"])).await.unwrap(), live(20, &["a", "b"]));
}

#[tokio::test]
async fn an_entry_without_a_key_is_named_by_its_values() {
    let program = |age: u32| {
        let rule = json!({"allowedMethods": ["GET"], "allowedOrigins": ["own"], "maxAge": age});
        json!({"bucketName": {"$secret": "canary"}, "corsConfiguration": {"corsRules": [rule]}})
    };
    let rule = json!({"AllowedMethods": ["GET"], "AllowedOrigins": ["own"], "MaxAge": 1});
    let live = json!({"BucketName": "canary", "CorsConfiguration": {"CorsRules": [rule]}});
    let mut deployment = Deployment::new(History::Created, "s3:Bucket", &program(1), &live).await;
    let origins = ["https://user:password@example.com/token", "canary"];
    add(
        &deployment,
        "/CorsConfiguration/CorsRules",
        json!({"AllowedMethods": ["PUT"], "AllowedOrigins": origins, "MaxAge": 9}),
    );

    let named = r#"{allowedMethods: ["PUT"], allowedOrigins: ["https://example.com/…", "[secret]"], maxAge: 9}"#;
    stopped_then_refreshed(&mut deployment, &program(2), &format!("corsConfiguration.corsRules: {named}")).await;
}

#[tokio::test]
async fn a_value_is_hidden_where_another_entry_has_a_secret() {
    for (secret, named) in [("value", r#""THEIRS""#), ("name", r#"{name: [secret], value: "theirs"}"#)] {
        let mut own = json!({"name": "OWN", "value": "first"});
        own[secret] = json!({"$secret": own[secret]});
        let live = json!({"EnvironmentVariables": [{"Name": "OWN", "Value": "first"}]});
        let mut deployment =
            Deployment::new(History::Created, "amplify:App", &json!({"environmentVariables": [own]}), &live).await;
        add(&deployment, "/EnvironmentVariables", json!({"Name": "THEIRS", "Value": "theirs"}));

        let edited = json!({"environmentVariables": [own, {"name": "NEW", "value": "new"}]});
        stopped_then_refreshed(&mut deployment, &edited, &format!("environmentVariables: {named}")).await;
    }
}

#[tokio::test]
async fn a_credential_that_no_program_has_marked_is_hidden() {
    let program = |group: &str| json!({"actions": [{"type": "forward", "targetGroupArn": group}]});
    let live = json!({"Actions": [{"Type": "forward", "TargetGroupArn": "a"}]});
    let mut deployment =
        Deployment::new(History::Created, "elasticloadbalancingv2:ListenerRule", &program("a"), &live).await;
    let login = json!({"ClientId": "c", "AuthenticationRequestExtraParams": {"api_key": "canary"}});
    add(&deployment, "/Actions", json!({"Type": "authenticate-oidc", "AuthenticateOidcConfig": login}));

    let Err(Failure::Refused { message, .. }) = deployment.update(&program("b")).await else { panic!("no stop") };
    assert!(message.contains(r#"{api_key: [secret]}, clientId: "c""#) && !message.contains("canary"), "{message}");
}
