namespace: CertificateManager
arn: acm
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Certificate: "arn:{partition}:acm:{region}:{account}:certificate/{CertificateId}"
types:
  Certificate:
    reason: "Certificate ids are UUIDs (ACM API reference)."
    values:
      /properties/CertificateArn: "arn:{partition}:acm:{region}:{account}:certificate/{uuid}"
