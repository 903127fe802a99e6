namespace: WAFRegional
arn: waf-regional
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ByteMatchSet: "arn:{partition}:waf-regional:{region}:{account}:bytematchset/{Id}"
  GeoMatchSet: "arn:{partition}:waf-regional:{region}:{account}:geomatchset/{Id}"
  IPSet: "arn:{partition}:waf-regional:{region}:{account}:ipset/{Id}"
  RateBasedRule: "arn:{partition}:waf-regional:{region}:{account}:ratebasedrule/{Id}"
  RegexPatternSet: "arn:{partition}:waf-regional:{region}:{account}:regexpatternset/{Id}"
  Rule: "arn:{partition}:waf-regional:{region}:{account}:rule/{Id}"
  SizeConstraintSet: "arn:{partition}:waf-regional:{region}:{account}:sizeconstraintset/{Id}"
  SqlInjectionMatchSet: "arn:{partition}:waf-regional:{region}:{account}:sqlinjectionset/{Id}"
  WebACL: "arn:{partition}:waf-regional:{region}:{account}:webacl/{Id}"
  XssMatchSet: "arn:{partition}:waf-regional:{region}:{account}:xssmatchset/{Id}"
