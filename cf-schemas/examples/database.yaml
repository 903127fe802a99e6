title: A private, encrypted PostgreSQL database whose password stays in Secrets Manager
types: [rds:DbInstance]
edits:
  - { from: "Period: 7", to: "Period: 14" }
steps: { database: update }
---
config:
  dbSubnetGroupName:
    type: string
  securityGroupId:
    type: string
resources:
  database:
    type: aws-native:rds:DbInstance
    properties:
      engine: postgres
      dbInstanceClass: db.t4g.micro
      allocatedStorage: "20"
      storageType: gp3
      storageEncrypted: true
      backupRetentionPeriod: 7
      masterUsername: postgres
      manageMasterUserPassword: true
      publiclyAccessible: false
      dbSubnetGroupName: ${dbSubnetGroupName}
      vpcSecurityGroups:
        - ${securityGroupId}
