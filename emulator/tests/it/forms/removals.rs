//! The rows of `data/removals.tsv`: removals that a handler ignores or rejects.

use serde_json::{Value, json};

use super::realistic::realistic;
use super::start;
use super::subject::{Subject, assert_contains, tags};

#[test]
fn a_removed_value_stays_only_in_the_realistic_profile() {
    let key = json!({"Description": "shop", "Enabled": true});
    for (client, expected) in [(realistic(), json!("shop")), (start(&[]), Value::Null)] {
        let key = Subject::new(&client, "AWS::ApiGateway::ApiKey", key.clone());
        assert_eq!(key.update(json!({"/Description": null, "/Enabled": false})), "SUCCESS");
        assert_eq!((&key.read()["Description"], &key.read()["Enabled"]), (&expected, &json!(false)));
    }
}

#[test]
fn other_removed_values_are_reset() {
    let client = realistic();
    for (type_name, name, value) in
        [("AWS::IAM::Role", "Description", json!("shop")), ("AWS::SQS::Queue", "MaximumMessageSize", json!(2048))]
    {
        let subject = Subject::new(&client, type_name, json!({name: value}));
        assert_eq!(subject.update(json!({format!("/{name}"): null})), "SUCCESS");
        assert_ne!(subject.read()[name], value);
    }
}

#[test]
fn an_empty_string_or_list_clears_a_value_that_would_stay() {
    let client = realistic();
    let config = json!({"CachePolicyConfig": {"Comment": "shop"}});
    let policy = Subject::new(&client, "AWS::CloudFront::CachePolicy", config);
    for (sent, expected) in [(Value::Null, "shop"), (json!(""), "")] {
        assert_eq!(policy.update(json!({"/CachePolicyConfig/Comment": sent})), "SUCCESS");
        assert_eq!(policy.read()["CachePolicyConfig"]["Comment"], expected);
    }
    let registries = json!([{"ContainerName": "web"}]);
    let service = Subject::new(&client, "AWS::ECS::Service", json!({"ServiceRegistries": registries}));
    for (sent, expected) in [(Value::Null, registries), (json!([]), json!([]))] {
        assert_eq!(service.update(json!({"/ServiceRegistries": sent})), "SUCCESS");
        assert_eq!(service.read()["ServiceRegistries"], expected);
    }
}

#[test]
fn a_value_does_not_stay_beside_the_one_that_takes_its_place() {
    let client = realistic();
    let secure = json!({"Protocol": "HTTPS", "Port": 443, "SslPolicy": "strict"});
    let listener = Subject::new(&client, "AWS::ElasticLoadBalancingV2::Listener", secure);
    assert_eq!(listener.update(json!({"/SslPolicy": null})), "SUCCESS");
    assert_eq!(listener.read()["SslPolicy"], "strict");
    let plain = json!({"/Protocol": "TCP", "/SslPolicy": null, "/MutualAuthentication": null});
    assert_eq!(listener.update(plain), "SUCCESS");
    assert_ne!(listener.read()["SslPolicy"], "strict");
}

#[test]
fn a_condition_sees_write_only_values_that_the_update_omits() {
    let client = realistic();
    for (code, stays) in [(json!({"ZipFile": "inline"}), true), (json!({"S3Bucket": "code", "S3Key": "a"}), false)] {
        let function = Subject::new(&client, "AWS::Lambda::Function", json!({"Code": code, "Runtime": "nodejs18.x"}));
        assert_eq!(function.update(json!({"/Runtime": null})), "SUCCESS");
        assert_eq!(function.read()["Runtime"] == "nodejs18.x", stays, "{code}");
    }
}

#[test]
fn removed_entries_stay_and_edited_ones_change() {
    let client = realistic();
    let arns = ["a", "b"].map(|id| format!("arn:aws:ec2:eu-west-1:123456789012:subnet/subnet-{id}"));
    let share = Subject::new(&client, "AWS::RAM::ResourceShare", json!({"ResourceArns": arns}));
    assert_eq!(share.update(json!({"/ResourceArns": [arns[0]]})), "SUCCESS");
    let stored = share.stored()["ResourceArns"].take();
    assert!(stored == json!(arns) || stored == json!([arns[1], arns[0]]), "{stored}");

    let tag = |key: &str, value: &str| json!({"Key": key, "Value": value});
    let specifications = |tags: Value| json!([{"ResourceType": "launch-template", "Tags": tags}]);
    let both = specifications(json!([tag("a", "1"), tag("b", "1")]));
    let template = Subject::new(&client, "AWS::EC2::LaunchTemplate", json!({"TagSpecifications": both}));
    let data = template.stored()["LaunchTemplateData"].take();
    let edit = json!({"/LaunchTemplateData": data, "/TagSpecifications": specifications(json!([tag("b", "2")]))});
    assert_eq!(template.update(edit), "SUCCESS");
    let stored = template.stored();
    let mut tags = stored["TagSpecifications"][0]["Tags"].as_array().unwrap().clone();
    tags.sort_by_key(|tag| tag["Key"].to_string());
    assert_eq!(tags, [tag("a", "1"), tag("b", "2")], "{stored}");
}

#[test]
fn a_removal_fails_while_its_conditions_hold() {
    let client = realistic();
    let scheduled = json!({"Type": "SCHEDULED", "Schedule": "cron(0 8 * * ? *)"});
    let trigger = Subject::new(&client, "AWS::Glue::Trigger", scheduled);
    assert_contains(&trigger.update(json!({"/Schedule": null})), "InvalidRequest: Invalid request provided: Schedule");
    assert_eq!(trigger.read()["Schedule"], "cron(0 8 * * ? *)");

    let filters =
        json!([{"ImageTagMutabilityExclusionFilterType": "WILDCARD", "ImageTagMutabilityExclusionFilterValue": "a"}]);
    let excluding =
        json!({"ImageTagMutability": "MUTABLE_WITH_EXCLUSION", "ImageTagMutabilityExclusionFilters": filters});
    let repository = Subject::new(&client, "AWS::ECR::Repository", excluding);
    assert_contains(&repository.update(json!({"/ImageTagMutabilityExclusionFilters": null})), "is required");
    let both = json!({"/ImageTagMutabilityExclusionFilters": null, "/ImageTagMutability": "MUTABLE"});
    assert_eq!(repository.update(both), "SUCCESS");
}

#[test]
fn a_needed_write_only_value_must_be_sent_again() {
    let client = realistic();
    let profile = json!({"Password": "Sample-12345", "PasswordResetRequired": true});
    let user = Subject::new(&client, "AWS::IAM::User", json!({"LoginProfile": profile}));
    assert_contains(&user.update(json!({"/Tags": tags()})), "Password");
    assert_eq!(user.update(json!({"/Tags": tags(), "/LoginProfile": profile})), "SUCCESS");
    assert_eq!(user.update(json!({"/LoginProfile": null})), "SUCCESS");
    assert_eq!(user.stored().get("LoginProfile"), None);
}

#[test]
fn a_tag_needs_the_iops_of_a_gp3_volume_and_tolerates_those_of_gp2() {
    let client = realistic();
    let volume = |kind: &str| Subject::new(&client, "AWS::EC2::Volume", json!({"VolumeType": kind, "Size": 8}));
    let (gp2, gp3) = (volume("gp2"), volume("gp3"));
    assert_contains(&gp3.update(json!({"/Tags": tags(), "/Iops": null})), "No modifications specified");
    assert_eq!(gp3.update(json!({"/Tags": tags()})), "SUCCESS");
    assert_eq!(gp2.update(json!({"/Tags": tags()})), "SUCCESS");
    gp2.needs_removal(json!({"/Size": 9}), "iops is not supported", &["/Iops"]);
}
