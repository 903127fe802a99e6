namespace: WAFv2
arn: wafv2
reason: "The service segment of ARNs comes from the service authorization reference."
types:
  IPSet:
    reason: "ARNs contain regional, or global for CloudFront (service authorization reference)."
    values:
      /properties/Id: "{uuid}"
      /properties/Arn:
        - { value: "arn:{partition}:wafv2:{region}:{account}:global/ipset/{Name}/{Id}", when: { path: /properties/Scope, is: CLOUDFRONT } }
        - { value: "arn:{partition}:wafv2:{region}:{account}:regional/ipset/{Name}/{Id}" }
  RegexPatternSet:
    reason: "ARNs contain regional, or global for CloudFront (service authorization reference)."
    values:
      /properties/Id: "{uuid}"
      /properties/Arn:
        - { value: "arn:{partition}:wafv2:{region}:{account}:global/regexpatternset/{Name}/{Id}", when: { path: /properties/Scope, is: CLOUDFRONT } }
        - { value: "arn:{partition}:wafv2:{region}:{account}:regional/regexpatternset/{Name}/{Id}" }
  RuleGroup:
    reason: "ARNs contain regional, or global for CloudFront; label namespaces are the account and the name (WAF developer guide)."
    link: https://docs.aws.amazon.com/waf/latest/developerguide/waf-rule-label-requirements.html
    values:
      /properties/Id: "{uuid}"
      /properties/LabelNamespace: "awswaf:{account}:rulegroup:{Name}:"
      /properties/Arn:
        - { value: "arn:{partition}:wafv2:{region}:{account}:global/rulegroup/{Name}/{Id}", when: { path: /properties/Scope, is: CLOUDFRONT } }
        - { value: "arn:{partition}:wafv2:{region}:{account}:regional/rulegroup/{Name}/{Id}" }
  WebACL:
    reason: "ARNs contain regional, or global for CloudFront; label namespaces are the account and the name (WAF developer guide)."
    link: https://docs.aws.amazon.com/waf/latest/developerguide/waf-rule-label-requirements.html
    values:
      /properties/Id: "{uuid}"
      /properties/LabelNamespace: "awswaf:{account}:webacl:{Name}:"
      /properties/Arn:
        - { value: "arn:{partition}:wafv2:{region}:{account}:global/webacl/{Name}/{Id}", when: { path: /properties/Scope, is: CLOUDFRONT } }
        - { value: "arn:{partition}:wafv2:{region}:{account}:regional/webacl/{Name}/{Id}" }
