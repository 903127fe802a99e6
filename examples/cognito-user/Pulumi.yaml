name: accounts
runtime: yaml
resources:
  pool:
    type: aws-native:cognito:UserPool
  alice:
    type: aws-native:cognito:UserPoolUser
    properties:
      userPoolId: ${pool.userPoolId}
      username: alice
      userAttributes: [{name: email, value: alice@example.com}]
      messageAction: SUPPRESS
