namespace: Cognito
arn: cognito-idp
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  IdentityPool: "arn:{partition}:cognito-identity:{region}:{account}:identitypool/{IdentityPoolId}"
  UserPool: "arn:{partition}:cognito-idp:{region}:{account}:userpool/{UserPoolId}"
types:
  IdentityPool:
    reason: "Pool ids are the region and a UUID (Cognito developer guide)."
    values:
      /properties/Id: "{region}:{uuid}"
      /properties/Name: [{ value: "{IdentityPoolName}" }, { value: "IdentityPool_{lower:12}" }]
  UserPool:
    reason: "Pool ids begin with the region; the provider is named like the issuer of its tokens (Cognito developer guide)."
    values:
      /properties/UserPoolId: "{region}_{lower:9}"
      /properties/Arn: "arn:{partition}:cognito-idp:{region}:{account}:userpool/{UserPoolId}"
      /properties/ProviderName: "cognito-idp.{region}.{suffix}/{UserPoolId}"
      /properties/ProviderURL: "https://cognito-idp.{region}.{suffix}/{UserPoolId}"
  UserPoolClient:
    reason: "Client ids have twenty-six lowercase letters and digits; a secret exists only if requested (Cognito developer guide)."
    values:
      /properties/ClientId: "{lower:26}"
      /properties/Name: [{ value: "{ClientName}" }, { value: "UserPoolClient-{lower:12}" }]
      /properties/ClientSecret:
        - { value: "{lower:51}", when: { path: /properties/GenerateSecret, is: true } }
  UserPoolDomain:
    reason: "Custom domains are served by a CloudFront distribution (Cognito developer guide)."
    values:
      /properties/CloudFrontDistribution: "d{lower:13}.cloudfront.net"
