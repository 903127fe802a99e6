name: shop
runtime: yaml
resources:
  custom:
    type: aws-native:cloudformation:CustomResourceEmulator
    properties: {"bucketName": "files", "bucketKeyPrefix": "responses", "resourceType": "Custom::Thing", "serviceToken": "arn:aws:lambda:eu-west-1:123456789012:function:handler", "customResourceProperties": {"Name": "custom", "Size": "1"}}
  data:
    type: aws-native:iam:RolePolicy
    properties: {"roleName": "held", "policyName": "data", "policyDocument": {"Statement": []}}
  default-tags:
    type: aws-native:ec2:PlacementGroup
    properties: {"strategy": "cluster"}
    options: {"provider": "${tagging}"}
  emptied:
    type: aws-native:s3:Bucket
    properties: {"bucketName": "emptied", "forceDestroy": true}
  expected:
    type: aws-native:logs:LogGroup
    properties: {"logGroupName": "expected", "retentionInDays": 14, "kmsKeyId": "arn:aws:kms:eu-west-1:123456789012:key/fake-key"}
  extension:
    type: aws-native:index:ExtensionResource
    properties: {"type": "AWS::Logs::LogGroup", "createOnly": ["LogGroupName"], "properties": {"LogGroupName": "extension"}}
  failed-create:
    type: aws-native:secretsmanager:Secret
    properties: {"name": "failed-create", "description": "first", "secretString": {"fn::secret": "fake-password"}}
  failed-update:
    type: aws-native:secretsmanager:Secret
    properties: {"name": "failed-update", "description": "second", "secretString": {"fn::secret": "second-password"}, "kmsKeyId": "arn:aws:kms:eu-west-1:123456789012:key/fake-key"}
  held:
    type: aws-native:iam:Role
    properties: {"roleName": "held", "assumeRolePolicyDocument": {"Statement": []}, "policies": [{"policyName": "logs", "policyDocument": {"Statement": []}}, {"policyName": "audit", "policyDocument": {"Statement": []}}]}
  hidden:
    type: pulumi:providers:aws-native
    properties: {"region": {"fn::secret": "eu-north-1"}}
  ignored:
    type: aws-native:athena:WorkGroup
    properties: {"name": "ignored", "state": "DISABLED", "description": "first"}
  imported:
    type: aws-native:logs:LogGroup
    properties: {"logGroupName": "imported", "retentionInDays": 7}
  imported-secret:
    type: aws-native:secretsmanager:Secret
    properties: {"name": "imported-secret", "secretString": {"fn::secret": "new-password"}}
  missing:
    type: aws-native:logs:LogGroup
    properties: {"logGroupName": "missing"}
    options: {"customTimeouts": {"create": "5s"}}
  network:
    type: aws-native:ec2:Vpc
    properties: {"cidrBlock": "10.0.0.0/16"}
  object:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "key": "object.txt", "source": {"fn::stringAsset": "first"}, "cacheControl": "no-cache", "metadata": {"team": "shop"}, "tags": {"stage": "dev"}}
  open-create:
    type: aws-native:ecs:Cluster
    properties: {"clusterName": "open-create"}
    options: {"customTimeouts": {"create": "2s"}}
  open-update:
    type: aws-native:logs:LogGroup
    properties: {"logGroupName": "open-update", "retentionInDays": 7, "kmsKeyId": "arn:aws:kms:eu-west-1:123456789012:key/fake-key"}
    options: {"customTimeouts": {"update": "2s"}}
  renamed-object:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "key": "renamed.txt", "source": {"fn::stringAsset": "first"}}
    options: {"aliases": ["urn:pulumi:dev::shop::aws-native:s3:BucketObject::old-object"]}
  renamed-table:
    type: aws-native:dynamodb:Table
    properties: {"attributeDefinitions": [{"attributeName": "id", "attributeType": "S"}], "billingMode": "PAY_PER_REQUEST", "keySchema": [{"attributeName": "id", "keyType": "HASH"}], "tableName": "orders-v2"}
  repeated:
    type: aws-native:logs:LogGroup
    properties: {"logGroupName": "repeated", "retentionInDays": 7, "bearerTokenAuthenticationEnabled": false, "deletionProtectionEnabled": false, "logGroupClass": "STANDARD"}
  replicas:
    type: aws-native:dynamodb:GlobalTable
    properties: {"attributeDefinitions": [{"attributeName": "id", "attributeType": "S"}], "billingMode": "PAY_PER_REQUEST", "keySchema": [{"attributeName": "id", "keyType": "HASH"}], "streamSpecification": {"streamViewType": "KEYS_ONLY"}, "replicas": [{"region": "eu-west-1", "pointInTimeRecoverySpecification": {"pointInTimeRecoveryEnabled": true}}, {"region": "eu-west-2", "pointInTimeRecoverySpecification": {"pointInTimeRecoveryEnabled": true}}]}
  resolved:
    type: aws-native:ec2:SecurityGroup
    properties: {"groupName": "resolved", "groupDescription": "resolved", "securityGroupIngress": [{"sourceSecurityGroupName": "web", "fromPort": 22, "toPort": 22, "ipProtocol": "tcp"}]}
  reverted:
    type: aws-native:logs:LogGroup
    properties: {"retentionInDays": 7}
  rewritten:
    type: aws-native:secretsmanager:Secret
    properties: {"name": "rewritten", "description": "first"}
  secret-emptied:
    type: aws-native:s3:Bucket
    properties: {"bucketName": "secret-emptied", "forceDestroy": {"fn::secret": true}}
  secret-network:
    type: aws-native:ec2:Vpc
    properties: {"cidrBlock": "10.1.0.0/16"}
    options: {"provider": "${hidden}"}
  secret-table:
    type: aws-native:dynamodb:Table
    properties: {"attributeDefinitions": [{"attributeName": "id", "attributeType": "S"}], "billingMode": "PAY_PER_REQUEST", "keySchema": [{"attributeName": "id", "keyType": "HASH"}], "pointInTimeRecoverySpecification": {"pointInTimeRecoveryEnabled": true}, "tags": [{"key": "token", "value": {"fn::secret": "fake-token"}}]}
  suspects:
    type: aws-native:ec2:SecurityGroup
    properties: {"groupName": "suspects", "groupDescription": "suspects", "securityGroupIngress": [{"cidrIp": "10.0.0.0/8", "fromPort": 22, "toPort": 22, "ipProtocol": "tcp"}]}
  tagging:
    type: pulumi:providers:aws-native
    properties: {"region": "eu-west-1", "defaultTags": {"tags": {"team": "shop"}}}
  verified:
    type: aws-native:iam:Role
    properties: {"roleName": "verified", "assumeRolePolicyDocument": {"Statement": []}, "policies": [{"policyName": "logs", "policyDocument": {"Statement": []}}, {"policyName": "audit", "policyDocument": {"Statement": []}}]}
