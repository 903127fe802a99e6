//! The dependents of a resource that is deleted before it is replaced.

use super::stack;

const PROGRAM: &str = "
  group:
    type: aws-native:ec2:SecurityGroup
    properties: { groupName: airflow, groupDescription: first }
  airflow:
    type: aws-native:mwaa:Environment
    properties:
      dagS3Path: dags
      sourceBucketArn: arn:aws:s3:::airflow-dags
      executionRoleArn: arn:aws:iam::123456789012:role/airflow
      networkConfiguration:
        securityGroupIds: ['${group.groupId}']
        subnetIds: [subnet-0a1, subnet-0b2]
    options: { protect: true }
";

#[test]
fn reference_beside_a_create_only_property_updates_the_dependent() {
    let (cloud, sandbox) = stack(PROGRAM);
    sandbox.edit("groupDescription: first", "groupDescription: second").unwrap();
    let plan = sandbox.preview().unwrap();
    assert!(plan.step("update", "airflow").is_some() && plan.step("replace", "airflow").is_none(), "{plan:?}");
    sandbox.up().unwrap();
    let calls = cloud.mutations().unwrap().into_iter().map(|call| format!("{} {}", call.operation, call.type_name));
    assert_eq!(
        Vec::from_iter(calls),
        [
            "DeleteResource AWS::EC2::SecurityGroup",
            "CreateResource AWS::EC2::SecurityGroup",
            "UpdateResource AWS::MWAA::Environment"
        ]
    );
}
