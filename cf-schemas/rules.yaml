# Corrections to cfn-lint's rules on single resources; see docs/dev/refreshing-schemas.md.
#
# omitted     A rule's name and the reason. If a rule contradicts a recording or AWS's descriptions of its properties,
#             omit it in preference to patching it.
# reviewed    The rules whose own code only rewords findings, or is replaced by a row of `adjusted`.
# successors  For each unsupported type, the types that take over its locations; [] if there are none.
# expected    For a pattern of any rule, the description that messages show in its place.
# adjusted    Rows with `rules` and a `reason`, and optionally these fields:
#   types          The types to which the row applies.
#   patch          A JSON Patch of the rule's schema. A document that the schema refers to, such as `policy`, is under
#                  /definitions/policy. The keyword `expected` describes the allowed values of one subschema.
#   file           The data file, if the rule's module loads several.
#   at             The properties below the rule's location that hold the document.
#   substitutions  The property that declares placeholders.
#   lifecycle      Marks a table of deprecation dates.
omitted:
  E2531: W2531 reports all dates of a runtime
  E2533: W2531 reports all dates of a runtime
  E3051: its code parses YAML and skips some document types
  E3062: instance classes age
  E3674: AWS returns the primary address in both properties (recordings EC2.Instance.HuntM5 and EC2.NetworkInterface.Eni)
  E3690: engine versions age
  E3691: engine versions age
  E3692: >-
    it demands AllocatedStorage of a restored cluster and forbids it for a replica, although AWS's description requires it
    only to create a cluster
  E3695: engine versions age
  E3720: AWS's description of StorageEncrypted says to omit it beside DBSnapshotIdentifier or SourceDBInstanceAutomatedBackupsArn
reviewed: [E3046, E3048, E3501, E3512, E3515, E3601, E3663, E3671, E3681, E3682, E3683, E3684, E3693, E3704, E3719,
  E3721, W2531]
successors:
  AWS::FSx::FileSystem: []
  AWS::IAM::Policy: [AWS::IAM::GroupPolicy, AWS::IAM::RolePolicy, AWS::IAM::UserPolicy]
  AWS::OpsWorks::Instance: []
  # Its rules also name AWS::Route53::RecordSet, which has the properties at another path.
  AWS::Route53::RecordSetGroup: []
  AWS::SNS::TopicPolicy: [AWS::SNS::TopicInlinePolicy]
  AWS::SQS::QueuePolicy: [AWS::SQS::QueueInlinePolicy]
expected:
  '^(nodejs.*|python.*)$': a Node.js or Python runtime
  '^.*\.fifo$': a name that ends in ".fifo"
  '^.{1,128}$': 1 to 128 characters
  '^/.*$': a path that starts with "/"
  '^[A-Za-z0-9]*\Z': only letters and digits
  '^\$': a path that starts with "$"
  '^ephemeral([0-9]|[1][0-9]|[2][0-3])$': '"ephemeral0" to "ephemeral23"'
adjusted:
  - rules: [W2531]
    reason: The file lists the dates of each runtime.
    lifecycle: true
  - rules: [E3671]
    reason: The code selects the file by resource type.
    types: [AWS::EC2::Instance, AWS::EC2::Volume]
    file: aws_ec2_instance/blockdevicemappings.json
  - rules: [E3671]
    reason: The code selects the file by resource type.
    types: [AWS::AutoScaling::LaunchConfiguration]
    file: aws_autoscaling_launchconfiguration/blockdevicemappings.json
  - rules: [E3601]
    reason: The code applies the schema to these properties, and skips strings with a declared placeholder.
    at: [Definition, DefinitionString]
    substitutions: DefinitionSubstitutions
  - rules: [E3601]
    reason: >-
      The file describes JSONPath, and the code derives a second schema for JSONata. One schema serves both if a field
      that can hold an expression accepts a string, and only the top-level states are compared with the machine's language.
    patch:
      - {op: move, from: /definitions/common/allOf/1, path: /definitions/notJsonata}
      - op: add
        path: /allOf
        value:
          - if: {required: [QueryLanguage], properties: {QueryLanguage: {const: JSONata}}}
            then: {properties: {States: {additionalProperties: {$ref: "#/definitions/common/allOf/0/then"}}}}
            else: {properties: {States: {additionalProperties: {$ref: "#/definitions/notJsonata"}}}}
      - op: replace
        path: /definitions/choice/allOf/1/then/properties/Choices/items
        value:
          if: {required: [Condition]}
          then: {$ref: "#/definitions/choice/definitions/JSONataChoice"}
          else: {$ref: "#/definitions/choice/definitions/Operator"}
          required: [Next]
      - {op: replace, path: /definitions/choice/definitions/JSONataChoice/required, value: [Condition]}
      - {op: replace, path: /definitions/map/properties/ItemSelector/type, value: [object, string]}
      - {op: replace, path: /definitions/map/properties/MaxConcurrency/type, value: string}
      - {op: replace, path: /definitions/map/properties/ToleratedFailureCount/type, value: string}
      - {op: replace, path: /definitions/map/properties/ToleratedFailurePercentage/type, value: string}
      - {op: replace, path: /definitions/task/properties/HeartbeatSeconds/type, value: string}
      - {op: replace, path: /definitions/task/properties/TimeoutSeconds/type, value: string}
      - {op: replace, path: /definitions/wait/properties/Seconds/type, value: string}
      - {op: replace, path: /definitions/parallel/properties/Arguments, value: {}}
      - {op: replace, path: /definitions/task/properties/Arguments, value: {}}
      # A branch is not a machine: it has no language of its own.
      - op: replace
        path: /definitions/parallel/properties/Branches/items
        value:
          type: object
          required: [StartAt, States]
          properties: {States: {$ref: "#/properties/States"}}
  - rules: [E3512]
    reason: The code accepts repeated statement IDs in a bucket policy, and rule E3514 demands ARNs as its resources.
    types: [AWS::S3::BucketPolicy]
    patch:
      - {op: remove, path: /properties/Statement/uniqueKeys}
      - {op: replace, path: /definitions/Resource, value: {$ref: "#/definitions/policy/definitions/Resource"}}
  - rules: [E3601]
    reason: The States Language allows Parameters in a Parallel state, and any JSON value as an Output.
    patch:
      - {op: add, path: /definitions/parallel/properties/Parameters, value: {type: object}}
      - {op: replace, path: /definitions/choice/properties/Output, value: {}}
      - {op: replace, path: /definitions/map/properties/Output, value: {}}
      - {op: replace, path: /definitions/parallel/properties/Output, value: {}}
      - {op: replace, path: /definitions/pass/properties/Output, value: {}}
      - {op: replace, path: /definitions/task/properties/Output, value: {}}
      - {op: replace, path: /definitions/wait/properties/Output, value: {}}

  # What AWS's accepted models contradict.
  - rules: [E3510, E3512, E3513, E3515]
    reason: >-
      AWS's managed policies have a variable as the account (AmazonTimestreamInfluxDBServiceRolePolicy) and an empty
      resource (AmazonDevOpsGuruOrganizationsAccess).
    patch:
      - op: replace
        path: /definitions/policy/definitions/AwsArn/pattern
        value: '^(arn:(aws[A-Za-z\-]*|\*):[^:]+:[^:]*(:(\d{12}|\*|aws|\$\{[^}]+\})?:.*)?|\*)$'
  - rules: [E3682]
    reason: >-
      AWS returns all these properties but the password for an Aurora instance (recording
      RDS.DBInstance.HuntAuroraPgSv2writerCC5B6A4E), and public templates set CopyTagsToSnapshot.
    patch:
      - {op: replace, path: /then/not, value: {required: [MasterUserPassword]}}
  - rules: [E3693]
    reason: AWS returns AllocatedStorage for an Aurora cluster (recording RDS.DBCluster.HuntAuroraMysql).
    patch:
      - {op: remove, path: /then/properties/AllocatedStorage}
  - rules: [E3719]
    reason: AWS returns BackupRetentionPeriod for a member of a cluster (recording RDS.DBInstance.Clusterreader2204550C.sv2).
    patch:
      - {op: test, path: /allOf/0/then, value: {properties: {BackupRetentionPeriod: false}}}
      - {op: remove, path: /allOf/0}

  # Equivalent spellings.
  - rules: [E3047]
    reason: ECS converts sizes such as "0.5 vCPU" and "1 GB", of which the patterns know only some spellings.
    patch:
      - {op: add, path: /if/properties/Cpu/pattern, value: '^\d+$'}
      - {op: add, path: /if/properties/Memory/pattern, value: '^\d+$'}
  - rules: [E3048]
    reason: As for E3047.
    patch:
      - {op: remove, path: /then/allOf/2/then/properties/Cpu/else}

  # The same constraint, in the form that gives the usual message.
  - rules: [E3048]
    reason: A missing property is reported with the values that its own schema lists.
    patch:
      - {op: test, path: /then/allOf/0/then/properties/NetworkMode/enum, value: [awsvpc]}
      - {op: replace, path: /then/allOf/0, value: {required: [NetworkMode], properties: {NetworkMode: {enum: [awsvpc]}}}}
  - rules: [E3685]
    reason: The finding is about the excluded property.
    patch:
      - {op: test, path: /then, value: {dependentExcluded: {PackageType: [Handler, Runtime, Layers]}}}
      - {op: replace, path: /then, value: {properties: {Handler: false, Runtime: false, Layers: false}}}

  # Descriptions that messages show in place of a pattern.
  - rules: [E3510, E3512, E3513, E3515]
    reason: The patterns are too long to read.
    patch:
      - {op: add, path: /definitions/policy/definitions/AwsArn/expected, value: '"*" or an ARN: arn:PARTITION:SERVICE:REGION:ACCOUNT:RESOURCE'}
      - {op: add, path: /definitions/policy/definitions/AwsPrincipalArn/expected, value: '"*", an account ID, or the ARN of an account root, user, role or session'}
  - rules: [E3530]
    reason: The patterns are too long to read.
    patch:
      - {op: add, path: /definitions/TrustAwsPrincipalArn/expected, value: '"*", an account ID, or the ARN of an account root, user, role or session'}
  - rules: [E3023]
    reason: The patterns are too long to read.
    patch:
      - {op: add, path: /definitions/CAARecord/expected, value: 'flags (0 or 128), a tag and a quoted value, as in 0 issue "amazon.com"'}
      - {op: add, path: /definitions/CNAMERecord/expected, value: a domain name}
      - {op: add, path: /definitions/DomainName/expected, value: a domain name}
      - {op: add, path: /definitions/MXRecord/expected, value: 'a priority and a domain name, as in 10 mail.example.com'}
      - {op: add, path: /definitions/TXTRecord/expected, value: 'strings of at most 255 characters, each in double quotes'}
  - rules: [E3601]
    reason: The pattern is too long to read.
    patch:
      - {op: add, path: /definitions/task/properties/Resource/expected, value: 'the ARN of a function, an activity or a service integration'}
