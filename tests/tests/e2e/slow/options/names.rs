//! Names in replacements and of resources that exist already.

use super::{order, planned, stack};

#[test]
fn a_group_with_a_fixed_name_is_deleted_before_its_replacement() {
    // The second name looks generated, but the program gives it.
    for name in ["web", "web-dd5306f"] {
        let (cloud, sandbox) = stack(&format!(
            "  web:
    type: aws-native:ec2:SecurityGroup
    properties: {{ groupName: {name}, groupDescription: one }}
"
        ));
        sandbox.edit("groupDescription: one", "groupDescription: two").unwrap();
        sandbox.up().unwrap();
        assert_eq!(order(&cloud), ["DeleteResource AWS::EC2::SecurityGroup", "CreateResource AWS::EC2::SecurityGroup"]);
        let groups = cloud.resources("AWS::EC2::SecurityGroup").unwrap();
        assert_eq!(groups.iter().map(|(_, group)| &group["GroupDescription"]).collect::<Vec<_>>(), ["two"]);
    }
}

#[test]
fn resources_that_aws_named_are_not_replaced_once_names_are_generated() {
    let (cloud, sandbox) = planned(
        "  table:
    type: aws-native:dynamodb:GlobalTable
    properties:
      billingMode: PAY_PER_REQUEST
      attributeDefinitions: [{ attributeName: pk, attributeType: S }]
      keySchema: [{ attributeName: pk, keyType: HASH }]
      replicas: [{ region: eu-west-1 }]
  bare:
    type: aws-native:s3:Bucket
",
    );
    sandbox.succeed(&["config", "set", "--path", "pulumi:autonaming.mode", "disabled"]).unwrap();
    sandbox.up().unwrap();
    cloud.clear_log().unwrap();
    for mode in ["verbatim", "default"] {
        sandbox.succeed(&["config", "set", "--path", "pulumi:autonaming.mode", mode]).unwrap();
        sandbox.succeed(&["up", "--yes", "--skip-preview", "--expect-no-changes"]).unwrap();
    }
    assert_eq!(order(&cloud), Vec::<String>::new());
}
