# The result of each `propertyTransform` expression on an object: a value, nothing, or a regular expression that matches
# `finds` but not `misses`. `partial` marks an incomplete string, which is unusable. Written from the
# JSONata reference and the intent of each expression.

- expression: "$uppercase(AuthenticationStrategy)"
  cases:
    - { on: {"AuthenticationStrategy": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(DataReplicationMode)"
  cases:
    - { on: {"DataReplicationMode": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(DeploymentMode)"
  cases:
    - { on: {"DeploymentMode": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(EngineType)"
  cases:
    - { on: {"EngineType": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(MaintenanceWindowStartTime.DayOfWeek)"
  cases:
    - { on: {"MaintenanceWindowStartTime": {"DayOfWeek": "Ab-9_Cd.E"}}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(StorageType)"
  cases:
    - { on: {"StorageType": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "InstanceId? AutoScalingGroupName : LaunchConfigurationName"
  cases:
    - { on: {"InstanceId": "i-1", "AutoScalingGroupName": "g", "LaunchConfigurationName": "l"}, value: "g" }
    - { on: {"AutoScalingGroupName": "g", "LaunchConfigurationName": "l"}, value: "l" }
- expression: "$substringAfter(GuardrailIdentifier, \"/\")"
  cases:
    - { on: {"GuardrailIdentifier": "arn:a/B-1"}, value: "B-1" }
    - { on: {"GuardrailIdentifier": "B-1"}, value: "B-1" }
- expression: "GuardrailIdentifier"
  cases:
    - { on: {"GuardrailIdentifier": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(ColumnType)"
  cases:
    - { on: {"ColumnType": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(FieldType)"
  cases:
    - { on: {"FieldType": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(HeaderName)"
  cases:
    - { on: {"HeaderName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-3]{1}:[0-9]{12}[:]{1}key\\/\", KmsKeyId])"
  cases:
    - { on: {"KmsKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-3]{1}:[0-9]{12}[:]{1}key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
- expression: "KMSKeyId"
  cases:
    - { on: {"KMSKeyId": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-3]{1}:[0-9]{12}[:]{1}key\\/\", KMSKeyId])"
  cases:
    - { on: {"KMSKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-3]{1}:[0-9]{12}[:]{1}key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
- expression: "$join([\"(^arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-3]{1}:[0-9]{12}[:]{1}(key\\/)?|^)\", KmsKeyId])"
  cases:
    - { on: {"KmsKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "(^arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-3]{1}:[0-9]{12}[:]{1}(key/)?|^)1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
    - { on: {"KmsKeyId": "alias/a"}, pattern: "(^arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-3]{1}:[0-9]{12}[:]{1}(key/)?|^)alias/a", finds: "alias/a", misses: "alias/b" }
- expression: "$join([\"[[]CFN-[0-9A-Z]{8}[]] \", Description])"
  cases:
    - { on: {"Description": "d"}, pattern: "[[]CFN-[0-9A-Z]{8}[]] d", finds: "[CFN-0A1B2C3D] d", misses: "d" }
- expression: "'custom:' & '' & Name"
  cases:
    - { on: {"Name": "n"}, value: "custom:n" }
- expression: "ComplianceResourceTypes ? ComplianceResourceTypes : []"
  cases:
    - { on: {"ComplianceResourceTypes": ["AWS::S3::Bucket"]}, value: ["AWS::S3::Bucket"] }
    - { on: {}, value: [] }
- expression: "Source.Owner=\"CUSTOM_LAMBDA\" ? ($count(Source.SourceDetails[MessageType=\"ConfigurationItemChangeNotification\"]) > 0 and $count(Source.SourceDetails[MessageType=\"OversizedConfigurationItemChangeNotification\"]) = 0) ? $ ~> | $.Source | {\"SourceDetails\" : [SourceDetails, {\"EventSource\": \"aws.config\", \"MessageType\": \"OversizedConfigurationItemChangeNotification\"}]} | : ($count(Source.SourceDetails[MessageType=\"ConfigurationItemChangeNotification\"]) = 0 and $count(Source.SourceDetails[MessageType=\"OversizedConfigurationItemChangeNotification\"]) > 0) ? $ ~> | $.Source | {\"SourceDetails\" : [SourceDetails, {\"EventSource\": \"aws.config\", \"MessageType\": \"ConfigurationItemChangeNotification\" }]} | : Source : Source"
  cases:
    - { on: {"Source": {"Owner": "CUSTOM_LAMBDA", "SourceDetails": [{"EventSource": "aws.config", "MessageType": "ConfigurationItemChangeNotification"}]}, "ConfigRuleName": "r"}, value: {"Source": {"Owner": "CUSTOM_LAMBDA", "SourceDetails": [{"EventSource": "aws.config", "MessageType": "ConfigurationItemChangeNotification"}, {"EventSource": "aws.config", "MessageType": "OversizedConfigurationItemChangeNotification"}]}, "ConfigRuleName": "r"} }
    - { on: {"Source": {"Owner": "CUSTOM_LAMBDA", "SourceDetails": [{"EventSource": "aws.config", "MessageType": "OversizedConfigurationItemChangeNotification"}]}, "ConfigRuleName": "r"}, value: {"Source": {"Owner": "CUSTOM_LAMBDA", "SourceDetails": [{"EventSource": "aws.config", "MessageType": "OversizedConfigurationItemChangeNotification"}, {"EventSource": "aws.config", "MessageType": "ConfigurationItemChangeNotification"}]}, "ConfigRuleName": "r"} }
    - { on: {"Source": {"Owner": "CUSTOM_LAMBDA", "SourceDetails": [{"EventSource": "aws.config", "MessageType": "ConfigurationItemChangeNotification"}, {"EventSource": "aws.config", "MessageType": "OversizedConfigurationItemChangeNotification"}]}, "ConfigRuleName": "r"}, value: {"Owner": "CUSTOM_LAMBDA", "SourceDetails": [{"EventSource": "aws.config", "MessageType": "ConfigurationItemChangeNotification"}, {"EventSource": "aws.config", "MessageType": "OversizedConfigurationItemChangeNotification"}]} }
    - { on: {"Source": {"Owner": "CUSTOM_LAMBDA", "SourceDetails": [{"EventSource": "aws.config", "MessageType": "ScheduledNotification"}]}, "ConfigRuleName": "r"}, value: {"Owner": "CUSTOM_LAMBDA", "SourceDetails": [{"EventSource": "aws.config", "MessageType": "ScheduledNotification"}]} }
    - { on: {"Source": {"Owner": "AWS", "SourceDetails": [{"EventSource": "aws.config", "MessageType": "ConfigurationItemChangeNotification"}]}, "ConfigRuleName": "r"}, value: {"Owner": "AWS", "SourceDetails": [{"EventSource": "aws.config", "MessageType": "ConfigurationItemChangeNotification"}]} }
- expression: "$join([\"^\", ViewArn, \":[0-9]*$\"])"
  cases:
    - { on: {"ViewArn": "arn:aws:connect:eu-west-1:1:view/v"}, pattern: "^arn:aws:connect:eu-west-1:1:view/v:[0-9]*$", finds: "arn:aws:connect:eu-west-1:1:view/v:7", misses: "arn:aws:connect:eu-west-1:1:view/v" }
- expression: "$lowercase(SubnetGroupName)"
  cases:
    - { on: {"SubnetGroupName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\".*\",ExtraConnectionAttributes,\".*\"])"
  cases:
    - { on: {"ExtraConnectionAttributes": "a=b"}, pattern: ".*a=b.*", finds: "x=y;a=b;", misses: "a=c" }
- expression: "$replace(MongoDbSettings.AuthMechanism, '-', '_')"
  cases:
    - { on: {"MongoDbSettings": {"AuthMechanism": "a-b-c"}}, value: "a_b_c" }
    - { on: {}, nothing: true }
- expression: "$uppercase(OracleSettings.CharLengthSemantics)"
  cases:
    - { on: {"OracleSettings": {"CharLengthSemantics": "Ab-9_Cd.E"}}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$replace(PostgreSqlSettings.PluginName, '-', '_')"
  cases:
    - { on: {"PostgreSqlSettings": {"PluginName": "a-b-c"}}, value: "a_b_c" }
    - { on: {}, nothing: true }
- expression: "$uppercase(S3Settings.DatePartitionSequence)"
  cases:
    - { on: {"S3Settings": {"DatePartitionSequence": "Ab-9_Cd.E"}}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase($substringAfter(LagId, \"/\"))"
  cases:
    - { on: {"LagId": "arn:aws:directconnect:eu-west-1:111122223333:x/Dx-AB12"}, value: "dx-ab12" }
    - { on: {"LagId": "DX-AB12"}, value: "dx-ab12" }
- expression: "\"^[a-zA-Z0-9-]+$\""
  cases:
    - { on: {}, pattern: "^[a-zA-Z0-9-]+$", finds: "EqDC2", misses: "Eq DC2" }
- expression: "$lowercase($substringAfter(AssociatedGatewayId, \"/\"))"
  cases:
    - { on: {"AssociatedGatewayId": "arn:aws:directconnect:eu-west-1:111122223333:x/Dx-AB12"}, value: "dx-ab12" }
    - { on: {"AssociatedGatewayId": "DX-AB12"}, value: "dx-ab12" }
- expression: "$substringAfter(DirectConnectGatewayId, \"/\")"
  cases:
    - { on: {"DirectConnectGatewayId": "arn:a/B-1"}, value: "B-1" }
    - { on: {"DirectConnectGatewayId": "B-1"}, value: "B-1" }
- expression: "$lowercase($substringAfter(ConnectionId, \"/\"))"
  cases:
    - { on: {"ConnectionId": "arn:aws:directconnect:eu-west-1:111122223333:x/Dx-AB12"}, value: "dx-ab12" }
    - { on: {"ConnectionId": "DX-AB12"}, value: "dx-ab12" }
- expression: "$lowercase($substringAfter(VirtualGatewayId, \"/\"))"
  cases:
    - { on: {"VirtualGatewayId": "arn:aws:directconnect:eu-west-1:111122223333:x/Dx-AB12"}, value: "dx-ab12" }
    - { on: {"VirtualGatewayId": "DX-AB12"}, value: "dx-ab12" }
- expression: "$lowercase(GlobalClusterIdentifier)"
  cases:
    - { on: {"GlobalClusterIdentifier": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "GlobalTableSettingsReplicationMode"
  cases:
    - { on: {"GlobalTableSettingsReplicationMode": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "($exists(GlobalTableSettingsReplicationMode) ? null : \"DISABLED\")"
  cases:
    - { on: {}, value: "DISABLED" }
    - { on: {"GlobalTableSettingsReplicationMode": "ENABLED"}, value: null }
- expression: "($exists(GlobalTableSettingsReplicationMode) ? null : \"ENABLED_WITH_OVERRIDES\")"
  cases:
    - { on: {}, value: "ENABLED_WITH_OVERRIDES" }
    - { on: {"GlobalTableSettingsReplicationMode": "ENABLED"}, value: null }
- expression: "$split(KMSMasterKeyId, '/')[-1]"
  cases:
    - { on: {"KMSMasterKeyId": "arn:x/y/z"}, value: "z" }
    - { on: {"KMSMasterKeyId": "z"}, value: "z" }
    - { on: {}, nothing: true }
- expression: "$join([\"arn:aws(-[a-z]{1,4}){0,2}:kms:[a-z]{2,4}(-[a-z]{1,4})?-[a-z]{1,10}-[0-9]:[0-9]{12}:key\\/\", SSESpecification.KMSMasterKeyId])"
  cases:
    - { on: {"SSESpecification": {"KMSMasterKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}}, pattern: "arn:aws(-[a-z]{1,4}){0,2}:kms:[a-z]{2,4}(-[a-z]{1,4})?-[a-z]{1,10}-[0-9]:[0-9]{12}:key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
- expression: "$join([\"arn:aws(-[a-z]{1,4}){0,2}:kms:[a-z]{2,4}(-[a-z]{1,4})?-[a-z]{1,10}-[0-9]:[0-9]{12}:key\\/\", KMSMasterKeyId])"
  cases:
    - { on: {"KMSMasterKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "arn:aws(-[a-z]{1,4}){0,2}:kms:[a-z]{2,4}(-[a-z]{1,4})?-[a-z]{1,10}-[0-9]:[0-9]{12}:key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
- expression: "\"vpc\""
  cases:
    - { on: {}, value: "vpc" }
    - { on: {"Domain": "standard"}, value: "vpc" }
- expression: "$lowercase(AddressFamily)"
  cases:
    - { on: {"AddressFamily": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([PublicKeyMaterial, \"\n\"])"
  cases:
    - { on: {"PublicKeyMaterial": "ssh-rsa AAAA"}, value: "ssh-rsa AAAA\n" }
- expression: "($mapVal := $lookup({'1': 'icmp','6': 'tcp','17': 'udp','58': 'icmpv6'}, IpProtocol);$ipProtocol := $mapVal ? $mapVal : $lowercase(IpProtocol);$ipProtocol in ['icmp', 'tcp', 'udp', 'icmpv6'] ? FromPort : -1)"
  cases:
    - { on: {"IpProtocol": "6", "FromPort": 80}, value: 80 }
    - { on: {"IpProtocol": "UDP", "FromPort": 53}, value: 53 }
    - { on: {"IpProtocol": "-1", "FromPort": 5}, value: -1 }
    - { on: {"IpProtocol": "icmp", "FromPort": 8}, value: 8 }
    - { on: {"IpProtocol": "tcp"}, nothing: true }
- expression: "($mapVal := $lookup({'1': 'icmp','6': 'tcp','17': 'udp','58': 'icmpv6'}, IpProtocol);$mapVal ? $mapVal : $lowercase(IpProtocol))"
  cases:
    - { on: {"IpProtocol": "6"}, value: "tcp" }
    - { on: {"IpProtocol": "58"}, value: "icmpv6" }
    - { on: {"IpProtocol": "TCP"}, value: "tcp" }
    - { on: {"IpProtocol": "-1"}, value: "-1" }
- expression: "($mapVal := $lookup({'1': 'icmp','6': 'tcp','17': 'udp','58': 'icmpv6'}, IpProtocol);$ipProtocol := $mapVal ? $mapVal : $lowercase(IpProtocol);$ipProtocol in ['icmp', 'tcp', 'udp', 'icmpv6'] ? ToPort : -1)"
  cases:
    - { on: {"IpProtocol": "6", "ToPort": 80}, value: 80 }
    - { on: {"IpProtocol": "UDP", "ToPort": 53}, value: 53 }
    - { on: {"IpProtocol": "-1", "ToPort": 5}, value: -1 }
    - { on: {"IpProtocol": "icmp", "ToPort": 8}, value: 8 }
    - { on: {"IpProtocol": "tcp"}, nothing: true }
- expression: "CidrBlock~>function($cidr){$split($cidr,\"/\")~>function($split_cidr){$number($split_cidr[1])~>function($sub_mask){$split($split_cidr[0],/[.]/).$number()~>function($octets){($octets.$formatBase($,2).$pad(-8,\"0\")~>$join())~>function($ip_bin_str){$substring($ip_bin_str,0,$sub_mask).$pad(32,\"0\")~>function($canon_ip_bin_str){$map($map([0..3],function($i){$substring($canon_ip_bin_str,$i*8,8)}),function($s){$split($s,\"\")})~>function($canon_octet_arrs){$map($canon_octet_arrs,function($section){$sum($map([0..7],function($bit){$number($section[$bit])*$power(2,7-$bit)}))})~>function($canon_octets){($canon_octets.$string()~>$join(\".\"))&\"/\"&$sub_mask}}}}}}}}"
  cases:
    - { on: {"CidrBlock": "10.0.1.17/24"}, value: "10.0.1.0/24" }
    - { on: {"CidrBlock": "10.0.0.0/16"}, value: "10.0.0.0/16" }
    - { on: {"CidrBlock": "192.168.77.130/26"}, value: "192.168.77.128/26" }
    - { on: {"CidrBlock": "172.31.255.255/20"}, value: "172.31.240.0/20" }
- expression: "Ipv6CidrBlock~>function($c){$split($c,\"/\")~>function($p){$number($p[1])~>function($n){$split($p[0],\":\")~>function($r){($map([0,1,2,3,4,5,6,7],function($i){$pad($r[$i],-4,\"0\")~>function($h){($i<$floor($n/16)?$h:($i=$floor($n/16)?$floor(($n%16)/4)~>function($k){($h~>$substring(0,$k))&$substring(\"0000\",0,4-$k)}:\"0000\"))~>$replace(/^0{1,3}/,\"\")}})~>$join(\":\")~>$replace(/(:0)+$/,\"::\"))&\"/\"&$p[1]}}}}"
  cases:
    - { on: {"Ipv6CidrBlock": "2001:0db8:1234:1a00::/64"}, value: "2001:db8:1234:1a00::/64" }
    - { on: {"Ipv6CidrBlock": "2001:db8:1234:1aff::/56"}, value: "2001:db8:1234:1a00::/56" }
- expression: "$join([$match($replace(Ipv6CidrBlock, /(^|:)(0{1,4})([0-9a-fA-F]{1,4})/, \"$1$3\"), /^([0-9a-fA-F]{1,4}:){4}/).match, \":/64\"])"
  cases:
    - { on: {"Ipv6CidrBlock": "2001:db8:1234:1a00::/64"}, value: "2001:db8:1234:1a00::/64" }
    - { on: {"Ipv6CidrBlock": "2001:0db8:1234:1a00::/64"}, value: "2001:db8:1234:1a00::/64" }
    - { on: {"Ipv6CidrBlock": "2001:db8:1234:1a00:0:0:0:0/64"}, value: "2001:db8:1234:1a00::/64" }
- expression: "$count($split(DestinationPortRange, \"-\")) = 2 and $split(DestinationPortRange, \"-\")[0] = $split(DestinationPortRange, \"-\")[1] ? $split(DestinationPortRange, \"-\")[0] : DestinationPortRange"
  cases:
    - { on: {"DestinationPortRange": "80-80"}, value: "80" }
    - { on: {"DestinationPortRange": "80-90"}, value: "80-90" }
    - { on: {"DestinationPortRange": "80"}, value: "80" }
    - { on: {}, nothing: true }
- expression: "$count($split(SourcePortRange, \"-\")) = 2 and $split(SourcePortRange, \"-\")[0] = $split(SourcePortRange, \"-\")[1] ? $split(SourcePortRange, \"-\")[0] : SourcePortRange"
  cases:
    - { on: {"SourcePortRange": "80-80"}, value: "80" }
    - { on: {"SourcePortRange": "80-90"}, value: "80-90" }
    - { on: {"SourcePortRange": "80"}, value: "80" }
    - { on: {}, nothing: true }
- expression: "$split(AutoScalingGroupProvider.AutoScalingGroupArn, \"autoScalingGroupName/\")[-1]"
  cases:
    - { on: {"AutoScalingGroupProvider": {"AutoScalingGroupArn": "arn:aws:autoscaling:eu-west-1:1:autoScalingGroup:u:autoScalingGroupName/g"}}, value: "g" }
    - { on: {"AutoScalingGroupProvider": {"AutoScalingGroupArn": "g"}}, value: "g" }
- expression: "$split(AutoScalingGroupArn, \"autoScalingGroupName/\")[-1]"
  cases:
    - { on: {"AutoScalingGroupArn": "arn:aws:autoscaling:eu-west-1:1:autoScalingGroup:u:autoScalingGroupName/g"}, value: "g" }
    - { on: {"AutoScalingGroupArn": "g"}, value: "g" }
- expression: "FargateEphemeralStorageKmsKeyId"
  cases:
    - { on: {"FargateEphemeralStorageKmsKeyId": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:aws[-a-z]*:kms:[a-z0-9-]+:[0-9]{12}:key/\", FargateEphemeralStorageKmsKeyId])"
  cases:
    - { on: {"FargateEphemeralStorageKmsKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "arn:aws[-a-z]*:kms:[a-z0-9-]+:[0-9]{12}:key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
- expression: "ExecutionRoleArn"
  cases:
    - { on: {"ExecutionRoleArn": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:(aws)[-]{0,1}[a-z]{0,3}[-]{0,1}[a-z]{0,3}:iam::[0-9]{12}[:]role/\", ExecutionRoleArn])"
  cases:
    - { on: {"ExecutionRoleArn": "r"}, pattern: "arn:(aws)[-]{0,1}[a-z]{0,3}[-]{0,1}[a-z]{0,3}:iam::[0-9]{12}[:]role/r", finds: "arn:aws:iam::111122223333:role/r", misses: "arn:aws:iam::111122223333:role/s" }
- expression: "TaskRoleArn"
  cases:
    - { on: {"TaskRoleArn": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$split(TaskRoleArn, \"role/\")[-1]"
  cases:
    - { on: {"TaskRoleArn": "arn:aws:iam::1:role/r"}, value: "r" }
- expression: "$join([\"arn:(aws)[-]{0,1}[a-z]{0,3}[-]{0,1}[a-z]{0,3}:iam::[0-9]{12}[:]role/\", TaskRoleArn])"
  cases:
    - { on: {"TaskRoleArn": "r"}, pattern: "arn:(aws)[-]{0,1}[a-z]{0,3}[-]{0,1}[a-z]{0,3}:iam::[0-9]{12}[:]role/r", finds: "arn:aws:iam::111122223333:role/r", misses: "arn:aws:iam::111122223333:role/s" }
- expression: "Cluster"
  cases:
    - { on: {"Cluster": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:(aws)[-]{0,1}[a-z]{0,3}[-]{0,1}[a-z]{0,3}:ecs:[a-z0-9-]+:[0-9]{12}:cluster/\", Cluster])"
  cases:
    - { on: {"Cluster": "c"}, pattern: "arn:(aws)[-]{0,1}[a-z]{0,3}[-]{0,1}[a-z]{0,3}:ecs:[a-z0-9-]+:[0-9]{12}:cluster/c", finds: "arn:aws:ecs:eu-west-1:111122223333:cluster/c", misses: "c" }
- expression: "Role"
  cases:
    - { on: {"Role": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:(aws)[-]{0,1}[a-z]{0,3}[-]{0,1}[a-z]{0,3}:iam::[0-9]{12}[:]role/{1}\", Role])"
  cases:
    - { on: {"Role": "r"}, pattern: "arn:(aws)[-]{0,1}[a-z]{0,3}[-]{0,1}[a-z]{0,3}:iam::[0-9]{12}[:]role/{1}r", finds: "arn:aws:iam::111122223333:role/r", misses: "r" }
- expression: "TaskDefinition"
  cases:
    - { on: {"TaskDefinition": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:(aws)[-]{0,1}[a-z]{0,3}[-]{0,1}[a-z]{0,3}:ecs:[a-z0-9-]+:[0-9]{12}:task-definition/\", $contains(TaskDefinition,\":\")?TaskDefinition:$join([TaskDefinition, \":[0-9]+\"])])"
  cases:
    - { on: {"TaskDefinition": "web"}, pattern: "arn:(aws)[-]{0,1}[a-z]{0,3}[-]{0,1}[a-z]{0,3}:ecs:[a-z0-9-]+:[0-9]{12}:task-definition/web:[0-9]+", finds: "arn:aws:ecs:eu-west-1:111122223333:task-definition/web:3", misses: "arn:aws:ecs:eu-west-1:111122223333:task-definition/web" }
    - { on: {"TaskDefinition": "web:2"}, pattern: "arn:(aws)[-]{0,1}[a-z]{0,3}[-]{0,1}[a-z]{0,3}:ecs:[a-z0-9-]+:[0-9]{12}:task-definition/web:2", finds: "arn:aws:ecs:eu-west-1:111122223333:task-definition/web:2", misses: "arn:aws:ecs:eu-west-1:111122223333:task-definition/web:3" }
- expression: "Encrypted and Encrypted"
  cases:
    - { on: {"Encrypted": true}, value: true }
    - { on: {"Encrypted": false}, value: false }
- expression: "true"
  cases:
    - { on: {}, value: true }
- expression: "$uppercase(FileSystemProtection.ReplicationOverwriteProtection)='DISABLED' ? 'REPLICATING' : $uppercase(FileSystemProtection.ReplicationOverwriteProtection)"
  cases:
    - { on: {"FileSystemProtection": {"ReplicationOverwriteProtection": "disabled"}}, value: "REPLICATING" }
    - { on: {"FileSystemProtection": {"ReplicationOverwriteProtection": "Enabled"}}, value: "ENABLED" }
- expression: "\"arn:aws[-a-z]*:kms:[a-z0-9-]+:[0-9]{12}:key/[a-zA-Z0-9-]+\""
  cases:
    - { on: {}, pattern: "arn:aws[-a-z]*:kms:[a-z0-9-]+:[0-9]{12}:key/[a-zA-Z0-9-]+", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "1234abcd-12ab-34cd-56ef-1234567890ab" }
- expression: "$split(FileSystemId, \"/\")[-1]"
  cases:
    - { on: {"FileSystemId": "arn:x/y/z"}, value: "z" }
    - { on: {"FileSystemId": "z"}, value: "z" }
    - { on: {}, nothing: true }
- expression: "$replace(ConfigurationValues, /\n$/, '')"
  cases:
    - { on: {"ConfigurationValues": "{}\n"}, value: "{}" }
    - { on: {"ConfigurationValues": "a\nb"}, value: "a\nb" }
- expression: "$join($split(EngineVersion, \".\", 2), \".\")"
  cases:
    - { on: {"EngineVersion": "1.6.22"}, value: "1.6" }
    - { on: {"EngineVersion": "7"}, value: "7" }
    - { on: {}, nothing: true }
- expression: "$lowercase(ReplicationGroupId)"
  cases:
    - { on: {"ReplicationGroupId": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "KmsKeyIdentifier"
  cases:
    - { on: {"KmsKeyIdentifier": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-3]{1}:[0-9]{12}[:]{1}key\\/\", KmsKeyIdentifier])"
  cases:
    - { on: {"KmsKeyIdentifier": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-3]{1}:[0-9]{12}[:]{1}key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
- expression: "$contains(Cost, \".\") ? Cost : Cost & \".0\""
  cases:
    - { on: {"Cost": "5"}, value: "5.0" }
    - { on: {"Cost": "5.25"}, value: "5.25" }
- expression: "($exists(LocationConfiguration.OnDemandCapacity) ? LocationConfiguration.OnDemandCapacity : 0) + LocationConfiguration.AlwaysOnCapacity"
  cases:
    - { on: {"LocationConfiguration": {"OnDemandCapacity": 3, "AlwaysOnCapacity": 4}}, value: 7 }
    - { on: {"LocationConfiguration": {"AlwaysOnCapacity": 4}}, value: 4 }
- expression: "$exists(LocationConfiguration.MaximumCapacity) ? (LocationConfiguration.MaximumCapacity - LocationConfiguration.AlwaysOnCapacity) : 0"
  cases:
    - { on: {"LocationConfiguration": {"MaximumCapacity": 10, "AlwaysOnCapacity": 4}}, value: 6 }
    - { on: {"LocationConfiguration": {"AlwaysOnCapacity": 4}}, value: 0 }
- expression: "$join([\"^\", $replace($replace(Version, \".\", \"\\\\.\"), \"x\", \"[0-9]+\"), \"$\"])"
  cases:
    - { on: {"Version": "1.0.x"}, pattern: "^1\\.0\\.[0-9]+$", finds: "1.0.12", misses: "1.10" }
    - { on: {"Version": "1.2.3"}, pattern: "^1\\.2\\.3$", finds: "1.2.3", misses: "1x2x3" }
- expression: "Permissions=[] ? null : Permissions"
  cases:
    - { on: {"Permissions": []}, value: null }
    - { on: {"Permissions": ["ALL"]}, value: ["ALL"] }
    - { on: {}, nothing: true }
- expression: "PermissionsWithGrantOption=[] ? null : PermissionsWithGrantOption"
  cases:
    - { on: {"PermissionsWithGrantOption": []}, value: null }
    - { on: {"PermissionsWithGrantOption": ["ALL"]}, value: ["ALL"] }
    - { on: {}, nothing: true }
- expression: "$split(FunctionName, \":\")[-1]"
  cases:
    - { on: {"FunctionName": "arn:aws:lambda:eu-west-1:1:function:f"}, value: "f" }
    - { on: {"FunctionName": "f"}, value: "f" }
- expression: "FunctionName"
  cases:
    - { on: {"FunctionName": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"((arn:.*:lambda:.*:[0-9]{12}:function)|([0-9]{12}:function)):\", $split(FunctionName, \":\")[-1]])"
  cases:
    - { on: {"FunctionName": "orders"}, pattern: "((arn:.*:lambda:.*:[0-9]{12}:function)|([0-9]{12}:function)):orders", finds: "arn:aws:lambda:eu-west-1:111122223333:function:orders", misses: "arn:aws:lambda:eu-west-1:111122223333:function:other" }
    - { on: {"FunctionName": "111122223333:function:orders"}, pattern: "((arn:.*:lambda:.*:[0-9]{12}:function)|([0-9]{12}:function)):orders", finds: "111122223333:function:orders", misses: "orders" }
- expression: "StartingPositionTimestamp * 1000"
  cases:
    - { on: {"StartingPositionTimestamp": 1700000000}, value: 1700000000000 }
    - { on: {"StartingPositionTimestamp": 1.5}, value: 1500 }
- expression: "$split(LayerName, \":\")[-1]"
  cases:
    - { on: {"LayerName": "arn:aws:lambda:eu-west-1:1:function:f"}, value: "f" }
    - { on: {"LayerName": "f"}, value: "f" }
- expression: "LayerName"
  cases:
    - { on: {"LayerName": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"^arn:aws[a-zA-Z-]*:iam::\",Principal,\":[a-zA-Z-]*\"])"
  cases:
    - { on: {"Principal": "111122223333"}, pattern: "^arn:aws[a-zA-Z-]*:iam::111122223333:[a-zA-Z-]*", finds: "arn:aws-cn:iam::111122223333:root", misses: "arn:aws:iam::444455556666:root" }
- expression: "$join([\".*AWS.*[\", Principal, \"].*\"])"
  cases:
    - { on: {"Principal": "123"}, pattern: ".*AWS.*[123].*", finds: "{\"AWS\": \"1\"}", misses: "1" }
- expression: "$replace(Principal, /^arn:aws[a-zA-Z-]*:/, \"arn:aws[a-zA-Z-]*:\")"
  cases:
    - { on: {"Principal": "arn:aws:iam::111122223333:root"}, pattern: "arn:aws[a-zA-Z-]*:iam::111122223333:root", finds: "arn:aws-cn:iam::111122223333:root", misses: "arn:aws:iam::444455556666:root" }
- expression: "Principal"
  cases:
    - { on: {"Principal": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lookup($match(TargetFunctionArn,/(arn:(aws[a-zA-Z-]*)?:lambda:)?([a-z]{2}(-gov)?-[a-z]+-[0-9]{1}:)?([0-9]{12}:)?(function:)?([a-zA-Z0-9-_]+)(:((?![0-9]+)[0-9a-zA-Z-_]+))?/)['groups'], 'groups')[6]"
  cases:
    - { on: {"TargetFunctionArn": "arn:aws:lambda:eu-west-1:111122223333:function:orders"}, value: "orders" }
    - { on: {"TargetFunctionArn": "orders"}, value: "orders" }
    - { on: {"TargetFunctionArn": "arn:aws:lambda:eu-west-1:111122223333:function:orders:live"}, value: "orders" }
    - { on: {"TargetFunctionArn": "111122223333:function:orders"}, value: "orders" }
- expression: "$lowercase(PreferredMaintenanceWindow)"
  cases:
    - { on: {"PreferredMaintenanceWindow": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"Output:\",Name])"
  cases:
    - { on: {"Name": "n"}, value: "Output:n" }
- expression: "$join([\"Source:\",Name])"
  cases:
    - { on: {"Name": "n"}, value: "Source:n" }
- expression: "($groups := $match(Time, /^([0-9]{2}):([0-9]{2})(?::([0-9]{2})(?:\\.[0-9]+)?)?(?:Z|([+\\-][0-9]{2}:[0-9]{2}))?$/).groups;$seconds := $groups[2] ? $groups[2] : \"00\";$timezone := $groups[3] ? $groups[3] : \"+00:00\";$join([$groups[0], \":\", $groups[1], \":\", $seconds, \"Z\"]);)"
  cases:
    - { on: {"Time": "02:30"}, value: "02:30:00Z" }
    - { on: {"Time": "02:30:15"}, value: "02:30:15Z" }
    - { on: {"Time": "02:30:15.5Z"}, value: "02:30:15Z" }
    - { on: {"Time": "02:30+01:00"}, value: "02:30:00Z" }
- expression: "$lowercase(DBClusterIdentifier)"
  cases:
    - { on: {"DBClusterIdentifier": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(DBClusterParameterGroupName)"
  cases:
    - { on: {"DBClusterParameterGroupName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(DBSubnetGroupName)"
  cases:
    - { on: {"DBSubnetGroupName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(SnapshotIdentifier)"
  cases:
    - { on: {"SnapshotIdentifier": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(SourceDBClusterIdentifier)"
  cases:
    - { on: {"SourceDBClusterIdentifier": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(Name)"
  cases:
    - { on: {"Name": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(DBInstanceIdentifier)"
  cases:
    - { on: {"DBInstanceIdentifier": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(DBParameterGroupName)"
  cases:
    - { on: {"DBParameterGroupName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(DBSnapshotIdentifier)"
  cases:
    - { on: {"DBSnapshotIdentifier": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(SubscriptionName)"
  cases:
    - { on: {"SubscriptionName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(GraphId)"
  cases:
    - { on: {"GraphId": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(GraphName)"
  cases:
    - { on: {"GraphName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(GraphIdentifier)"
  cases:
    - { on: {"GraphIdentifier": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$split(CloudExadataInfrastructureId, \"cloud-exadata-infrastructure/\")[-1]"
  cases:
    - { on: {"CloudExadataInfrastructureId": "arn:aws:odb:eu-west-1:1:cloud-exadata-infrastructure/exa_1"}, value: "exa_1" }
- expression: "CloudExadataInfrastructureId"
  cases:
    - { on: {"CloudExadataInfrastructureId": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$split(OdbNetworkId, \"odb-network/\")[-1]"
  cases:
    - { on: {"OdbNetworkId": "arn:aws:odb:eu-west-1:1:odb-network/net_1"}, value: "net_1" }
- expression: "OdbNetworkId"
  cases:
    - { on: {"OdbNetworkId": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$split(EncryptionAtRestOptions.KmsKeyId, \"/\")[-1]"
  cases:
    - { on: {"EncryptionAtRestOptions": {"KmsKeyId": "arn:x/y/z"}}, value: "z" }
    - { on: {"EncryptionAtRestOptions": {"KmsKeyId": "z"}}, value: "z" }
    - { on: {}, nothing: true }
- expression: "EncryptionAtRestOptions.KmsKeyId"
  cases:
    - { on: {"EncryptionAtRestOptions": {"KmsKeyId": "As-Given"}}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(EventType)"
  cases:
    - { on: {"EventType": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(MetricName)"
  cases:
    - { on: {"MetricName": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(Engine)"
  cases:
    - { on: {"Engine": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(EngineVersion)"
  cases:
    - { on: {"EngineVersion": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:.+?:kms:.+?:.+?:key\\/\", KMSKeyId])"
  cases:
    - { on: {"KMSKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "arn:.+?:kms:.+?:.+?:key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
- expression: "$lowercase($string(EngineMode)) = 'serverless' ? EnableHttpEndpoint : ($lowercase($string(Engine)) in ['aurora-postgresql', 'aurora-mysql'] ? EnableHttpEndpoint : false )"
  cases:
    - { on: {"EngineMode": "Serverless", "EnableHttpEndpoint": true, "Engine": "aurora"}, value: true }
    - { on: {"Engine": "Aurora-MySQL", "EnableHttpEndpoint": true}, value: true }
    - { on: {"Engine": "mysql", "EnableHttpEndpoint": true}, value: false }
    - { on: {"Engine": "aurora-mysql"}, nothing: true }
- expression: "$join([$string(EngineVersion), \".*\"])"
  cases:
    - { on: {"EngineVersion": "8.0"}, pattern: "8.0.*", finds: "8.0.45", misses: "9.0" }
- expression: "$join([\"arn:.+?:kms:.+?:.+?:key\\/\", KmsKeyId])"
  cases:
    - { on: {"KmsKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "arn:.+?:kms:.+?:.+?:key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
- expression: "$join([\"arn:.+?:kms:.+?:.+?:key\\/\", MasterUserSecret.KmsKeyId])"
  cases:
    - { on: {"MasterUserSecret": {"KmsKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}}, pattern: "arn:.+?:kms:.+?:.+?:key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
- expression: "$lowercase(NetworkType)"
  cases:
    - { on: {"NetworkType": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:.+?:kms:.+?:.+?:key\\/\", PerformanceInsightsKmsKeyId])"
  cases:
    - { on: {"PerformanceInsightsKmsKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "arn:.+?:kms:.+?:.+?:key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
- expression: "$lowercase(StorageType)"
  cases:
    - { on: {"StorageType": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(DBClusterSnapshotIdentifier)"
  cases:
    - { on: {"DBClusterSnapshotIdentifier": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(DBName)"
  cases:
    - { on: {"DBName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(DBName)"
  cases:
    - { on: {"DBName": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(DBSystemId)"
  cases:
    - { on: {"DBSystemId": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(OptionGroupName)"
  cases:
    - { on: {"OptionGroupName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:.+?:kms:.+?:.+?:key\\/\", PerformanceInsightsKMSKeyId])"
  cases:
    - { on: {"PerformanceInsightsKMSKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "arn:.+?:kms:.+?:.+?:key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
- expression: "$lowercase(SourceDBInstanceAutomatedBackupsArn)"
  cases:
    - { on: {"SourceDBInstanceAutomatedBackupsArn": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(SourceDBInstanceIdentifier)"
  cases:
    - { on: {"SourceDBInstanceIdentifier": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(DBProxyName)"
  cases:
    - { on: {"DBProxyName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(DBProxyEndpointName)"
  cases:
    - { on: {"DBProxyEndpointName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(TargetGroupName)"
  cases:
    - { on: {"TargetGroupName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(DBShardGroupIdentifier)"
  cases:
    - { on: {"DBShardGroupIdentifier": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(SourceArn)"
  cases:
    - { on: {"SourceArn": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$split(Group, \"/\")[1] & \"/\" & $split(Group, \"/\")[2]"
  cases:
    - { on: {"Group": "arn:aws:resource-groups:eu-west-1:1:group/g/u"}, value: "g/u" }
    - { on: {"Group": "g"}, partial: true }
- expression: "Group"
  cases:
    - { on: {"Group": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$replace(CrlData, /\\s+$/, '')"
  cases:
    - { on: {"CrlData": "-----END-----\n \n"}, value: "-----END-----" }
    - { on: {"CrlData": "a b"}, value: "a b" }
- expression: "$contains(X509CertificateData, '-----BEGIN') ? $replace(X509CertificateData, /\\s+$/, '') : '-----BEGIN CERTIFICATE-----\\n' & $join($map([0..$floor(($length($replace(X509CertificateData, /\\s/, '')) - 1) / 64)], function($i) { $substring($replace(X509CertificateData, /\\s/, ''), $i * 64, 64) }), '\\n') & '\\n-----END CERTIFICATE-----'"
  cases:
    - { on: {"X509CertificateData": "-----BEGIN-----\n \n"}, value: "-----BEGIN-----" }
- expression: "$join([\"arn:.+?:rds:.+?:.+?:cluster:\", $lowercase(SourceDBClusterIdentifier)])"
  cases:
    - { on: {"SourceDBClusterIdentifier": "Orders"}, pattern: "arn:.+?:rds:.+?:.+?:cluster:orders", finds: "arn:aws:rds:eu-west-1:111122223333:cluster:orders", misses: "arn:aws:rds:eu-west-1:111122223333:cluster:other" }
- expression: "$lowercase($string(Action))"
  cases:
    - { on: {"Action": "Retry"}, value: "retry" }
- expression: "$uppercase($string(Action))"
  cases:
    - { on: {"Action": "Retry"}, value: "RETRY" }
- expression: "Action"
  cases:
    - { on: {"Action": "Retry"}, value: "Retry" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$replace(Expression, /^rate\\(0 minutes?\\)$/, \"rate(0 hour)\")"
  cases:
    - { on: {"Expression": "rate(0 minute)"}, value: "rate(0 hour)" }
    - { on: {"Expression": "rate(10 minutes)"}, value: "rate(10 minutes)" }
- expression: "$replace(Expression, /^rate\\(60 minutes?\\)$/, \"rate(1 hour)\")"
  cases:
    - { on: {"Expression": "rate(60 minutes)"}, value: "rate(1 hour)" }
    - { on: {"Expression": "rate(6 minutes)"}, value: "rate(6 minutes)" }
- expression: "Expression"
  cases:
    - { on: {"Expression": "rate(5 minutes)"}, value: "rate(5 minutes)" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "Name"
  cases:
    - { on: {"Name": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([Name, \".\"])"
  cases:
    - { on: {"Name": "example.com"}, value: "example.com." }
- expression: "$lowercase($join([Name, \".\"]))"
  cases:
    - { on: {"Name": "Example.COM"}, value: "example.com." }
- expression: "$join([DNSName, \".\"])"
  cases:
    - { on: {"DNSName": "example.com"}, value: "example.com." }
- expression: "$lowercase($replace(Name, /(.*)\\.$/, \"$1\"))"
  cases:
    - { on: {"Name": "Www.Example.com."}, value: "www.example.com" }
    - { on: {"Name": "WWW.example.com"}, value: "www.example.com" }
- expression: "$join([DomainName, \".\"])"
  cases:
    - { on: {"DomainName": "example.com"}, value: "example.com." }
- expression: "DomainName"
  cases:
    - { on: {"DomainName": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$replace(Name, \"prefix\", \"Prefix\")"
  cases:
    - { on: {"Name": "prefix"}, value: "Prefix" }
    - { on: {"Name": "Prefix"}, value: "Prefix" }
- expression: "$replace(Name, \"suffix\", \"Suffix\")"
  cases:
    - { on: {"Name": "suffix"}, value: "Suffix" }
    - { on: {"Name": "Suffix"}, value: "Suffix" }
- expression: "FileSystemId"
  cases:
    - { on: {"FileSystemId": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(EmailIdentity)"
  cases:
    - { on: {"EmailIdentity": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "EmailIdentity"
  cases:
    - { on: {"EmailIdentity": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(FromAddress)"
  cases:
    - { on: {"FromAddress": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "FromAddress"
  cases:
    - { on: {"FromAddress": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$lowercase(AppImageConfigName)"
  cases:
    - { on: {"AppImageConfigName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "AppImageConfigName"
  cases:
    - { on: {"AppImageConfigName": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"(^arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-9]{1}:[0-9]{12}[:]{1}(key\\/)?|^)\", KmsKeyId])"
  cases:
    - { on: {"KmsKeyId": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "(^arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-9]{1}:[0-9]{12}[:]{1}(key/)?|^)1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/0000" }
    - { on: {"KmsKeyId": "alias/a"}, pattern: "(^arn:(aws)[-]{0,1}[a-z]{0,2}[-]{0,1}[a-z]{0,3}:kms:[a-z]{2}[-]{1}[a-z]{3,10}[-]{0,1}[a-z]{0,10}[-]{1}[1-9]{1}:[0-9]{12}[:]{1}(key/)?|^)alias/a", finds: "alias/a", misses: "alias/b" }
- expression: "$lowercase(StudioLifecycleConfigName)"
  cases:
    - { on: {"StudioLifecycleConfigName": "Ab-9_Cd.E"}, value: "ab-9_cd.e" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "StudioLifecycleConfigName"
  cases:
    - { on: {"StudioLifecycleConfigName": "As-Given"}, value: "As-Given" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(MaximumDuration)"
  cases:
    - { on: {"MaximumDuration": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$replace(Certificate, /\\s+$/, '')"
  cases:
    - { on: {"Certificate": "-----END-----\n \n"}, value: "-----END-----" }
    - { on: {"Certificate": "a b"}, value: "a b" }
- expression: "$replace(CertificateChain, /\\s+$/, '')"
  cases:
    - { on: {"CertificateChain": "-----END-----\n \n"}, value: "-----END-----" }
    - { on: {"CertificateChain": "a b"}, value: "a b" }
- expression: "$join([CedarJson, \"{}\"])"
  cases:
    - { on: {"CedarJson": "{\"A\":1}"}, value: "{\"A\":1}{}" }
- expression: "$split(TargetGroupIdentifier, \"/\")[-1]"
  cases:
    - { on: {"TargetGroupIdentifier": "arn:x/y/z"}, value: "z" }
    - { on: {"TargetGroupIdentifier": "z"}, value: "z" }
    - { on: {}, nothing: true }
- expression: "$split(HealthCheckConfig.HealthCheckSourceId, \"/\")[-1]"
  cases:
    - { on: {"HealthCheckConfig": {"HealthCheckSourceId": "1234abcd-12ab-34cd-56ef-1234567890ab"}}, value: "1234abcd-12ab-34cd-56ef-1234567890ab" }
    - { on: {"HealthCheckConfig": {"HealthCheckSourceId": "source/1234abcd-12ab-34cd-56ef-1234567890ab"}}, value: "1234abcd-12ab-34cd-56ef-1234567890ab" }
- expression: "$split(HealthCheckSourceId, \"/\")[-1]"
  cases:
    - { on: {"HealthCheckSourceId": "1234abcd-12ab-34cd-56ef-1234567890ab"}, value: "1234abcd-12ab-34cd-56ef-1234567890ab" }
    - { on: {"HealthCheckSourceId": "source/1234abcd-12ab-34cd-56ef-1234567890ab"}, value: "1234abcd-12ab-34cd-56ef-1234567890ab" }
- expression: "KmsKey"
  cases:
    - { on: {"KmsKey": "1234abcd-12ab-34cd-56ef-1234567890ab"}, value: "1234abcd-12ab-34cd-56ef-1234567890ab" }
- expression: "$join([\"arn:aws(-[a-z]{1,4}){0,2}:kms:[a-z]{2,4}(-[a-z]{1,4})?-[a-z]{1,10}-[0-9]:[0-9]{12}:key\\/\", KmsKey])"
  cases:
    - { on: {"KmsKey": "1234abcd-12ab-34cd-56ef-1234567890ab"}, pattern: "arn:aws(-[a-z]{1,4}){0,2}:kms:[a-z]{2,4}(-[a-z]{1,4})?-[a-z]{1,10}-[0-9]:[0-9]{12}:key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/other" }
- expression: "EncryptionConfiguration.KmsKey"
  cases:
    - { on: {"EncryptionConfiguration": {"KmsKey": "1234abcd-12ab-34cd-56ef-1234567890ab"}}, value: "1234abcd-12ab-34cd-56ef-1234567890ab" }
- expression: "$join([\"arn:aws(-[a-z]{1,4}){0,2}:kms:[a-z]{2,4}(-[a-z]{1,4})?-[a-z]{1,10}-[0-9]:[0-9]{12}:key\\/\", EncryptionConfiguration.KmsKey])"
  cases:
    - { on: {"EncryptionConfiguration": {"KmsKey": "1234abcd-12ab-34cd-56ef-1234567890ab"}}, pattern: "arn:aws(-[a-z]{1,4}){0,2}:kms:[a-z]{2,4}(-[a-z]{1,4})?-[a-z]{1,10}-[0-9]:[0-9]{12}:key/1234abcd-12ab-34cd-56ef-1234567890ab", finds: "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab", misses: "arn:aws:kms:eu-west-1:111122223333:key/other" }
- expression: "$substringAfter(FunctionName, \":web-function/\")"
  cases:
    - { on: {"FunctionName": "arn:aws:lambda:eu-west-1:111122223333:web-function/site"}, value: "site" }
    - { on: {"FunctionName": "site"}, value: "site" }
- expression: "$replace(HostedZoneId, /^\\/hostedzone\\//, \"\")"
  cases:
    - { on: {"HostedZoneId": "/hostedzone/Z123"}, value: "Z123" }
    - { on: {"HostedZoneId": "Z123"}, value: "Z123" }
- expression: "$lowercase($replace(RecordName, /(.*)\\.$/, \"$1\"))"
  cases:
    - { on: {"RecordName": "WWW.Example.com."}, value: "www.example.com" }
- expression: "$uppercase(RecordType)"
  cases:
    - { on: {"RecordType": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$split(DnsConfig.NamespaceId, \"/\")[-1]"
  cases:
    - { on: {"DnsConfig": {"NamespaceId": "ns-0123456789abcdef"}}, value: "ns-0123456789abcdef" }
    - { on: {"DnsConfig": {"NamespaceId": "arn:aws:servicediscovery:eu-west-1:111122223333:namespace/ns-0123456789abcdef"}}, value: "ns-0123456789abcdef" }
- expression: "DnsConfig.NamespaceId"
  cases:
    - { on: {"DnsConfig": {"NamespaceId": "ns-0123456789abcdef"}}, value: "ns-0123456789abcdef" }
- expression: "$split(NamespaceId, \"/\")[-1]"
  cases:
    - { on: {"NamespaceId": "ns-0123456789abcdef"}, value: "ns-0123456789abcdef" }
    - { on: {"NamespaceId": "arn:aws:servicediscovery:eu-west-1:111122223333:namespace/ns-0123456789abcdef"}, value: "ns-0123456789abcdef" }
- expression: "NamespaceId"
  cases:
    - { on: {"NamespaceId": "ns-0123456789abcdef"}, value: "ns-0123456789abcdef" }
- expression: "Queue"
  cases:
    - { on: {"Queue": "jobs"}, value: "jobs" }
- expression: "$join([\"arn:aws[-a-z]*:mediaconvert:[a-z0-9-]+:[0-9]{12}:queues/\", Queue])"
  cases:
    - { on: {"Queue": "jobs"}, pattern: "arn:aws[-a-z]*:mediaconvert:[a-z0-9-]+:[0-9]{12}:queues/jobs", finds: "arn:aws:mediaconvert:eu-west-1:111122223333:queues/jobs", misses: "arn:aws:mediaconvert:eu-west-1:111122223333:queues/other" }
- expression: "Durability = 'default' ? 'disabled' : Durability"
  cases:
    - { on: {"Durability": "default"}, value: "disabled" }
    - { on: {"Durability": "sync"}, value: "sync" }
- expression: "Field"
  cases:
    - { on: {"Field": "host"}, value: "host" }
- expression: "(Field = \"host\" ? \"instanceId\" : ($lowercase(Field) in [\"cpu\", \"memory\", \"gpu\"] ? $uppercase(Field) : Field))"
  cases:
    - { on: {"Field": "host"}, value: "instanceId" }
    - { on: {"Field": "cpu"}, value: "CPU" }
    - { on: {"Field": "attribute:zone"}, value: "attribute:zone" }
- expression: "'https://' & $substringAfter($substringAfter('/' & $lowercase($substringBefore($substringAfter($substringBefore($substringBefore($substringBefore($substringAfter(ProviderEndpoint, '://'), '/'), '?'), '#'), '@'), ':')), '/api.'), '/')"
  cases:
    - { on: {"ProviderEndpoint": "https://API.Example.com:443/path"}, value: "https://example.com" }
    - { on: {"ProviderEndpoint": "https://git.example.com/"}, value: "https://git.example.com" }
- expression: "\".*\""
  cases:
    - { on: {"Value": "${emr.clusterId}"}, pattern: ".*", finds: "j-1ABC", misses: "two\nlines" }
- expression: "$uppercase(NamespaceType)"
  cases:
    - { on: {"NamespaceType": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(Packaging)"
  cases:
    - { on: {"Packaging": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(Type)"
  cases:
    - { on: {"Type": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(BatchReportMode)"
  cases:
    - { on: {"BatchReportMode": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$join([\"arn:.*[:]\", EncryptionKey])"
  cases:
    - { on: {"EncryptionKey": "alias/builds"}, pattern: "arn:.*[:]alias/builds", finds: "arn:aws:kms:eu-west-1:111122223333:alias/builds", misses: "arn:aws:kms:eu-west-1:111122223333:other" }
- expression: "$uppercase(ImagePullCredentialsType)"
  cases:
    - { on: {"ImagePullCredentialsType": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(CredentialProvider)"
  cases:
    - { on: {"CredentialProvider": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(Status)"
  cases:
    - { on: {"Status": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
- expression: "$uppercase(BuildType)"
  cases:
    - { on: {"BuildType": "Ab-9_Cd.E"}, value: "AB-9_CD.E" }
    - { on: {"Other": "x"}, nothing: true }
