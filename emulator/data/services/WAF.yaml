namespace: WAF
arn: waf
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ByteMatchSet: "arn:{partition}:waf::{account}:bytematchset/{Id}"
  IPSet: "arn:{partition}:waf::{account}:ipset/{Id}"
  Rule: "arn:{partition}:waf::{account}:rule/{Id}"
  SizeConstraintSet: "arn:{partition}:waf::{account}:sizeconstraintset/{Id}"
  SqlInjectionMatchSet: "arn:{partition}:waf::{account}:sqlinjectionset/{Id}"
  WebACL: "arn:{partition}:waf::{account}:webacl/{Id}"
  XssMatchSet: "arn:{partition}:waf::{account}:xssmatchset/{Id}"
