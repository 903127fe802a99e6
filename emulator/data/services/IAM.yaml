namespace: IAM
global: true
reason: "Resources are global and their ARNs have no region."
arns: # the service authorization reference
  Group: "arn:{partition}:iam::{account}:group/{GroupNameWithPath}"
  InstanceProfile: "arn:{partition}:iam::{account}:instance-profile/{InstanceProfileNameWithPath}"
  ManagedPolicy: "arn:{partition}:iam::{account}:policy/{PolicyNameWithPath}"
  OIDCProvider: "arn:{partition}:iam::{account}:oidc-provider/{OidcProviderName}"
  Policy: "arn:{partition}:iam::{account}:policy/{PolicyNameWithPath}"
  Role: "arn:{partition}:iam::{account}:role/{RoleNameWithPath}"
  SAMLProvider: "arn:{partition}:iam::{account}:saml-provider/{SamlProviderName}"
  ServerCertificate: "arn:{partition}:iam::{account}:server-certificate/{CertificateNameWithPath}"
  User: "arn:{partition}:iam::{account}:user/{UserNameWithPath}"
  VirtualMFADevice: "arn:{partition}:iam::{account}:mfa/{MfaTokenIdWithPath}"
types:
  Group:
    reason: "The path is part of the ARN (IAM user guide)."
    values:
      /properties/Arn: "arn:{partition}:iam::{account}:group{Path|/}{GroupName}"
  InstanceProfile:
    reason: "The path is part of the ARN (IAM user guide)."
    values:
      /properties/Arn: "arn:{partition}:iam::{account}:instance-profile{Path|/}{InstanceProfileName}"
  ManagedPolicy:
    reason: "Unique ids of managed policies begin with ANPA; the path is part of the ARN; versions are numbered from v1 (IAM user guide)."
    values:
      /properties/ManagedPolicyName: "ManagedPolicy-{lower:12}"
      /properties/PolicyArn: "arn:{partition}:iam::{account}:policy{Path|/}{ManagedPolicyName}"
      /properties/PolicyId: "ANPA{upper:17}"
      /properties/DefaultVersionId: "v1"
      /properties/IsAttachable: "true"
  OIDCProvider:
    reason: "The ARN is the URL without its scheme (IAM user guide)."
    values:
      /properties/Arn:
        - { value: "arn:{partition}:iam::{account}:oidc-provider/{after:https://:Url}" }
        - { value: "arn:{partition}:iam::{account}:oidc-provider/{Url}" }
  Role:
    reason: "Unique ids of roles begin with AROA (IAM user guide); the path is part of the ARN."
    values:
      /properties/Arn: "arn:{partition}:iam::{account}:role{Path|/}{RoleName}"
      /properties/RoleId: "AROA{upper:17}"
  SAMLProvider:
    reason: "ARNs of SAML providers have no path (IAM user guide)."
    values:
      /properties/Name: "SAMLProvider-{lower:12}"
      /properties/Arn: "arn:{partition}:iam::{account}:saml-provider/{Name}"
  ServerCertificate:
    reason: "The path is part of the ARN (IAM user guide)."
    values:
      /properties/Arn: "arn:{partition}:iam::{account}:server-certificate{Path|/}{ServerCertificateName}"
  User:
    reason: "The path is part of the ARN (IAM user guide)."
    values:
      /properties/Arn: "arn:{partition}:iam::{account}:user{Path|/}{UserName}"
  VirtualMFADevice:
    reason: "The serial number of a virtual device is its ARN (IAM user guide)."
    values:
      /properties/VirtualMfaDeviceName: "VirtualMFADevice-{lower:12}"
      /properties/SerialNumber: "arn:{partition}:iam::{account}:mfa{Path|/}{VirtualMfaDeviceName}"
