namespace: ACMPCA
arn: acm-pca
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  CertificateAuthority: "arn:{partition}:acm-pca:{region}:{account}:certificate-authority/{CertificateAuthorityId}"
