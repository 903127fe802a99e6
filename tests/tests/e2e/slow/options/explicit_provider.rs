//! Settings of an explicit provider, which the YAML host checks against the package schema.

use super::stack;

#[test]
fn an_explicit_provider_uses_web_identity_role_chains_and_strict_validation() {
    // The account guard passes only with the credentials of the last role.
    let (_cloud, sandbox) = stack(
        "  aws:
    type: pulumi:providers:aws-native
    properties:
      region: eu-west-1
      assumeRoleWithWebIdentity:
        roleArn: arn:aws:iam::111111111111:role/ci
        webIdentityToken: eyJhbGciOiJSUzI1NiJ9.eyJpc3MiOiJjaSIsInN1YiI6ImEiLCJhdWQiOiJiIn0.token-canary
      assumeRoles:
        - { roleArn: 'arn:aws:iam::222222222222:role/hub', sourceIdentity: ann }
        - { roleArn: 'arn:aws:iam::333333333333:role/deploy' }
      allowedAccountIds: ['333333333333']
      insecure: true
      maxRetryRateTokens: 500
      strictValidation: true
      verifyDeletes: true
  logs:
    type: aws-native:logs:LogGroup
    properties: { logGroupName: orders }
    options: { provider: '${aws}' }
",
    );
    let state = sandbox.succeed(&["stack", "export"]).unwrap().out;
    assert!(state.contains(":333333333333:log-group:orders"), "{state}");
    assert!(!state.contains("token-canary"), "the token is stored as a secret");

    sandbox.edit("logGroupName: orders", "logGroupName: 'not valid!'").unwrap();
    let strict = sandbox.run(&["preview"]).unwrap();
    assert!(!strict.ok && strict.all().contains("logGroupName"), "{}", strict.all());
    sandbox.edit("strictValidation: true", "strictValidation: false").unwrap();
    sandbox.allow_losses().unwrap();
    sandbox.preview().unwrap();
    sandbox.succeed(&["destroy", "--yes"]).unwrap();
}
