namespace: WorkSpacesWeb
arn: workspaces-web
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  BrowserSettings: "arn:{partition}:workspaces-web:{region}:{account}:browserSettings/{BrowserSettingsId}"
  DataProtectionSettings: "arn:{partition}:workspaces-web:{region}:{account}:dataProtectionSettings/{DataProtectionSettingsId}"
  IpAccessSettings: "arn:{partition}:workspaces-web:{region}:{account}:ipAccessSettings/{IpAccessSettingsId}"
  NetworkSettings: "arn:{partition}:workspaces-web:{region}:{account}:networkSettings/{NetworkSettingsId}"
  Portal: "arn:{partition}:workspaces-web:{region}:{account}:portal/{PortalId}"
  SessionLogger: "arn:{partition}:workspaces-web:{region}:{account}:sessionLogger/{SessionLoggerId}"
  TrustStore: "arn:{partition}:workspaces-web:{region}:{account}:trustStore/{TrustStoreId}"
  UserAccessLoggingSettings: "arn:{partition}:workspaces-web:{region}:{account}:userAccessLoggingSettings/{UserAccessLoggingSettingsId}"
  UserSettings: "arn:{partition}:workspaces-web:{region}:{account}:userSettings/{UserSettingsId}"
