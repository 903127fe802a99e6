encryptionsalt: v1:bWsZYZs1AB19AclKA8kYCg==:v1:EVncr5rpSXeT/8HG:XtN4oDq5nWklIGSfZROgCCyzyEOZFA==
config:
  aws-native:region: eu-west-1
  aws-native:allowDataLossOnce:
    urn519c1d09: inputs@iec149dbc11a4e342
    urn416aa06d: orders@e58ffbbab17dd2b0
