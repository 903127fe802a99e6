# inputs:  those that an edit of tags omits. `program` has the rest.
# edit:    a change of another input, if the type has one that can change.
# sent:    the write-only values in the patch of release 1.85.1006 for that edit, by path.
- token: amazonmq:Broker
  program: { brokerName: orders, deploymentMode: SINGLE_INSTANCE, engineType: ACTIVEMQ, hostInstanceType: mq.t3.micro, publiclyAccessible: false }
  inputs:
    users: [{ username: app, password: first-password }]
    configuration: { id: c-1, revision: 1 }
    engineVersion: "5.18"
  edit: { hostInstanceType: mq.m5.large }
  sent:
    /Users: [{ Username: app, Password: first-password }]
    /Configuration: { Id: c-1, Revision: 1 }
    /EngineVersion: "5.18"

- token: ec2:VpnConnection
  program: { customerGatewayId: cgw-12345678, vpnGatewayId: vgw-12345678, type: ipsec.1 }
  inputs: { vpnTunnelOptionsSpecifications: [{ tunnelInsideCidr: 169.254.100.0/30, preSharedKey: first_key }] }
  edit: { customerGatewayId: cgw-87654321 }
  sent:
    /VpnTunnelOptionsSpecifications:
      - TunnelInsideCidr: 169.254.100.0/30
        PreSharedKey: first_key

- token: kinesisanalyticsv2:Application
  program: { runtimeEnvironment: FLINK-1_19, serviceExecutionRole: &role "arn:aws:iam::123456789012:role/app" }
  inputs:
    applicationConfiguration:
      applicationSnapshotConfiguration: { snapshotsEnabled: true }
      environmentProperties: { propertyGroups: [{ propertyGroupId: app, propertyMap: { stage: dev } }] }
    runConfiguration: { flinkRunConfiguration: { allowNonRestoredState: true } }
  edit: { serviceExecutionRole: "arn:aws:iam::123456789012:role/other" }
  sent:
    /ApplicationConfiguration/EnvironmentProperties: { PropertyGroups: [{ PropertyGroupId: app, PropertyMap: { stage: dev } }] }
    /RunConfiguration: { FlinkRunConfiguration: { AllowNonRestoredState: true } }

- token: bedrockagentcore:ApiKeyCredentialProvider
  program: { name: search }
  inputs: { apiKey: first-key }
  edit: { apiKeySecretSource: MANAGED }
  sent: { /ApiKey: first-key }

- token: bedrockagentcore:OAuth2CredentialProvider
  program: { name: github, credentialProviderVendor: GithubOauth2 }
  inputs: { oauth2ProviderConfigInput: { githubOauth2ProviderConfig: { clientId: app, clientSecret: first-secret } } }
  sent: { /Oauth2ProviderConfigInput: { GithubOauth2ProviderConfig: { ClientId: app, ClientSecret: first-secret } } }

- token: datasync:LocationAzureBlob
  program: { azureBlobAuthenticationType: SAS, azureBlobContainerUrl: "https://shop.blob.core.windows.net/data" }
  inputs: { azureBlobSasConfiguration: { azureBlobSasToken: first-token } }
  edit: { azureAccessTier: COOL }
  sent: { /AzureBlobSasConfiguration: { AzureBlobSasToken: first-token } }

- token: appfabric:AppAuthorization
  program:
    app: OKTA
    appBundleIdentifier: 11111111-1111-1111-1111-111111111111
    authType: apiKey
    tenant: { tenantDisplayName: Shop, tenantIdentifier: shop }
  inputs: { credential: { apiKeyCredential: { apiKey: first-key } } }
  edit: { tenant: { tenantDisplayName: Store, tenantIdentifier: shop } }
  sent: { /Credential: { ApiKeyCredential: { ApiKey: first-key } } }

- token: dms:Endpoint
  program: { endpointType: source, engineName: mysql, serverName: db.example.com, port: 3306, username: app }
  inputs: { password: first-password }
  edit: { port: 3307 }
  sent: { /Password: first-password }

- token: fsx:StorageVirtualMachine
  program: { fileSystemId: fs-0123456789abcdef0, name: files }
  inputs: { svmAdminPassword: first-password }
  edit: { activeDirectoryConfiguration: { netBiosName: FILES } }
  sent: { /SvmAdminPassword: first-password }

- token: elasticbeanstalk:Environment
  program: { applicationName: shop }
  inputs: { optionSettings: [{ namespace: "aws:autoscaling:asg", optionName: MaxSize, value: "2" }] }
  edit: { versionLabel: v2 }
  sent: { /OptionSettings: [{ Namespace: "aws:autoscaling:asg", OptionName: MaxSize, Value: "2" }] }

- token: route53resolver:FirewallDomainList
  program: { name: blocked }
  inputs: { domains: [example.com.] }
  edit: { domainFileUrl: "s3://data/domains.txt" }
  sent: { /Domains: [example.com.] }

- token: synthetics:Canary
  program:
    name: ping
    artifactS3Location: s3://artifacts
    executionRoleArn: *role
    runtimeVersion: syn-nodejs-puppeteer-16.1
    schedule: { expression: rate(1 hour) }
  inputs: { code: { handler: index.handler, script: first-script } }
  edit: { failureRetentionPeriod: 7 }
  sent: { /Code/Script: first-script }
