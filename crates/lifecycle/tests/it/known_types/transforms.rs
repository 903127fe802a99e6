//! Property transforms of real types.

use serde_json::json;

use super::{assert_drift, assert_equivalent, changes, refreshed, resource};

#[test]
fn transformed_values_of_known_types_have_no_diff() {
    let key = "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab";
    assert_equivalent(
        "rds:DbCluster",
        json!({ "dbClusterIdentifier": "MyDB" }),
        json!({ "DBClusterIdentifier": "mydb" }),
    );
    assert_equivalent("rds:DbCluster", json!({ "engineVersion": "13" }), json!({ "EngineVersion": "13.7" }));
    assert_drift("rds:DbCluster", json!({ "engineVersion": "13" }), json!({ "EngineVersion": "14.1" }));
    assert_equivalent(
        "rds:DbCluster",
        json!({ "kmsKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab" }),
        json!({ "KmsKeyId": key }),
    );

    assert_equivalent("ec2:Subnet", json!({ "cidrBlock": "10.0.1.17/24" }), json!({ "CidrBlock": "10.0.1.0/24" }));
    assert_drift("ec2:Subnet", json!({ "cidrBlock": "10.0.1.17/24" }), json!({ "CidrBlock": "10.0.2.0/24" }));
    assert_equivalent("route53:HostedZone", json!({ "name": "Example.com" }), json!({ "Name": "example.com." }));

    let rule = |protocol: &str, port: i32| json!({ "ipProtocol": protocol, "fromPort": port, "toPort": port, "cidrIp": "10.0.0.0/8" });
    let held = |protocol: &str, port: i32| json!({ "IpProtocol": protocol, "FromPort": port, "ToPort": port, "CidrIp": "10.0.0.0/8" });
    assert_equivalent(
        "ec2:SecurityGroup",
        json!({ "securityGroupIngress": [rule("6", 80), rule("-1", 0)] }),
        json!({ "SecurityGroupIngress": [held("-1", -1), held("tcp", 80)] }),
    );
    assert_drift(
        "ec2:SecurityGroup",
        json!({ "securityGroupIngress": [rule("6", 80)] }),
        json!({ "SecurityGroupIngress": [held("tcp", 81)] }),
    );
}

#[test]
fn key_alias_matches_its_arn_only_in_a_refresh() {
    let arn = "arn:aws:kms:eu-west-1:111122223333:alias/mine";
    for (token, name, cfn_name) in
        [("cloudtrail:Trail", "kmsKeyId", "KMSKeyId"), ("sqs:Queue", "kmsMasterKeyId", "KmsMasterKeyId")]
    {
        let (inputs, model) = (json!({ name: "alias/mine" }), json!({ cfn_name: arn }));
        assert_eq!(refreshed(resource(token), &inputs, &model), inputs);
        changes(token, json!({ name: arn }), inputs, model);
        assert_drift(token, json!({ name: arn }), json!({ cfn_name: "alias/mine" }));
    }
}

#[test]
fn nested_transforms_use_cloudformation_names() {
    let key = "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab";
    assert_equivalent(
        "dynamodb:Table",
        json!({ "sseSpecification": { "sseEnabled": true, "kmsMasterKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab" } }),
        json!({ "SSESpecification": { "SSEEnabled": true, "KMSMasterKeyId": key } }),
    );
    assert_drift(
        "dynamodb:Table",
        json!({ "sseSpecification": { "kmsMasterKeyId": "0234abcd-12ab-34cd-56ef-1234567890ab" } }),
        json!({ "SSESpecification": { "KMSMasterKeyId": key } }),
    );

    let detail =
        |of: &str| json!({ "eventSource": "aws.config", "messageType": format!("{of}ItemChangeNotification") });
    let held = |of: &str| json!({ "EventSource": "aws.config", "MessageType": format!("{of}ItemChangeNotification") });
    let inputs = |owner: &str| {
        let details = [detail("Configuration")];
        json!({ "source": { "owner": owner, "sourceIdentifier": "f", "sourceDetails": details } })
    };
    let model = |owner: &str| {
        let details = [held("Configuration"), held("OversizedConfiguration")];
        json!({ "Source": { "Owner": owner, "SourceIdentifier": "f", "SourceDetails": details } })
    };
    assert_equivalent("configuration:ConfigRule", inputs("CUSTOM_LAMBDA"), model("CUSTOM_LAMBDA"));
    assert_drift("configuration:ConfigRule", inputs("AWS"), model("AWS"));

    // The transform spells the property name differently from the schema.
    let id = "1234abcd-12ab-34cd-56ef-1234567890ab";
    assert_equivalent("rds:Integration", json!({ "kmsKeyId": id }), json!({ "KMSKeyId": key }));
    assert_drift("rds:Integration", json!({ "kmsKeyId": &id[1..] }), json!({ "KMSKeyId": key }));

    // A look-ahead in a regular expression.
    let url = |arn: &str| json!({ "targetFunctionArn": arn });
    let function = "arn:aws:lambda:eu-west-1:111122223333:function:orders";
    assert_equivalent("lambda:Url", url("orders"), json!({ "TargetFunctionArn": function }));
    assert_drift("lambda:Url", url("others"), json!({ "TargetFunctionArn": function }));
    assert_drift("lambda:Url", url(&format!("{function}-2")), json!({ "TargetFunctionArn": function }));
}

#[test]
fn phone_numbers_match_their_arn_suffix() {
    let arn = |id: &str| format!("arn:aws:sms-voice:eu-west-1:111122223333:phone-number/{id}");
    assert_equivalent(
        "smsvoice:Pool",
        json!({ "originationIdentities": [arn("phone-2"), arn("phone-1")] }),
        json!({ "OriginationIdentities": ["phone-1", "phone-2"] }),
    );
    assert_drift(
        "smsvoice:Pool",
        json!({ "originationIdentities": [arn("phone-2")] }),
        json!({ "OriginationIdentities": ["phone-1"] }),
    );
}

#[test]
fn suffix_transforms_hide_no_change() {
    let key = |key: &str| json!({ "replicas": [{ "region": "r", "sseSpecification": { "kmsMasterKeyId": key } }] });
    let held = |key: &str| json!({ "Replicas": [{ "Region": "r", "SSESpecification": { "KMSMasterKeyId": key } }] });
    changes("dynamodb:GlobalTable", key("alias/k"), key("key/k"), held("k"));
    let name = |account: &str| json!({ "functionName": format!("{account}:function:f") });
    for live in ["f", "111122223333:function:f"] {
        let (old, new) = (name("111122223333"), name("444455556666"));
        changes("lambda:Version", old, new, json!({ "FunctionName": live }));
    }
    assert_equivalent("lambda:Version", name("111122223333"), json!({ "FunctionName": "f" }));
}

#[test]
fn constant_transforms_of_known_types_hide_no_change() {
    let key = |account: &str| format!("arn:aws:kms:eu-west-1:{account}:key/1234abcd-12ab-34cd-56ef-1234567890ab");
    let (one, other) = (key("111122223333"), key("444455556666"));
    changes("efs:FileSystem", json!({ "kmsKeyId": one }), json!({ "kmsKeyId": other }), json!({ "KmsKeyId": one }));
    changes("ec2:Eip", json!({ "domain": "vpc" }), json!({ "domain": "standard" }), json!({ "Domain": "vpc" }));
    changes(
        "directconnect:Connection",
        json!({ "location": "a" }),
        json!({ "location": "b" }),
        json!({ "Location": "a" }),
    );
    changes("s3files:FileSystem", json!({ "kmsKeyId": one }), json!({ "kmsKeyId": other }), json!({ "KmsKeyId": one }));
    // If the program is unchanged, they still suppress drift.
    let eip = resource("ec2:Eip");
    let inputs = json!({ "domain": "standard" });
    assert_eq!(refreshed(eip, &inputs, &json!({ "Domain": "vpc" })), inputs);
    let inputs = json!({ "kmsKeyId": "alias/mine" });
    assert_eq!(refreshed(resource("efs:FileSystem"), &inputs, &json!({ "KmsKeyId": one })), inputs);
}
