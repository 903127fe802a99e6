Description: Names that PCL, a target language or a generated `apply` uses.
Parameters:
  DomainName: {Type: String, Default: given-DomainName}
  Arn: {Type: String, Default: given-Arn}
  SiteArn: {Type: String, Default: given-SiteArn}
  Id: {Type: String, Default: given-Id}
  Az: {Type: String, Default: given-Az}
  Region: {Type: String, Default: given-Region}
  Value: {Type: String, Default: given-Value}
  Token: {Type: String, Default: given-Token}
  Delay: {Type: Number, Default: 5}
  Roles: {Type: CommaDelimitedList, Default: 'one,two'}
Resources:
  Site: {Type: AWS::S3::Bucket}
  Other: {Type: AWS::S3::Bucket}
  Policy: {Type: AWS::IAM::Policy, Properties: {PolicyName: p, PolicyDocument: {Statement: []}, Roles: !Ref Roles}}
  Queue: {Type: AWS::SQS::Queue, DependsOn: Policy, Properties: {DelaySeconds: !Ref Delay}}
  Hidden:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub '${DomainName} -> ${Site.DomainName}'
      Description: !Sub '${Arn} ${SiteArn} ${Site.Arn} ${Other.Arn} ${Id} ${Site} ${Region} ${AWS::Region}'
      AllowedPattern: !Join ['\', [!Ref Az, !Select [0, !GetAZs ''], !Ref Value, '{{resolve:ssm:/value}}']]
  Wrapped: {Type: AWS::Pinpoint::App, Properties: {Name: !Sub '"${Value}" ${Site}'}}
  Document:
    Type: AWS::Lex::ResourcePolicy
    Properties: {ResourceArn: a, Policy: {Statement: [{Resource: !GetAtt Site.Arn, snake_case: !Ref Value}]}}
  Nested:
    Type: AWS::CloudFormation::Stack
    Properties:
      TemplateURL: names-nested.yaml
      Parameters: {Token: !Ref Token, Source: !Ref Site}
  Returned:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Join
        - ' '
        - - !GetAtt Nested.Outputs.Token
          - !GetAtt Nested.Outputs.Options
          - !GetAtt Nested.Outputs.Source
          - !GetAtt Nested.Outputs.Range
          - !GetAtt Nested.Outputs.Urn
          - !GetAtt Nested.Outputs.Id
          - !GetAtt Nested.Outputs.Name
          - !GetAtt Nested.Outputs.Args
          - !GetAtt Nested.Outputs.Opts
          - !GetAtt Nested.Outputs.Self
          - !GetAtt Nested.Outputs.Parent
          - !GetAtt Nested.Outputs.Type
          - !GetAtt Nested.Outputs.Config
          - !GetAtt Nested.Outputs.Output
          - !GetAtt Nested.Outputs.Resource
          - !GetAtt Nested.Outputs.Component
          - !GetAtt Nested.Outputs.Provider
          - !GetAtt Nested.Outputs.Version
          - !GetAtt Nested.Outputs.Class
          - !GetAtt Nested.Outputs.Def
          - !GetAtt Nested.Outputs.Lambda
          - !GetAtt Nested.Outputs.Import
          - !GetAtt Nested.Outputs.From
          - !GetAtt Nested.Outputs.Default
          - !GetAtt Nested.Outputs.Function
          - !GetAtt Nested.Outputs.Var
          - !GetAtt Nested.Outputs.New
          - !GetAtt Nested.Outputs.Delete
          - !GetAtt Nested.Outputs.Return
          - !GetAtt Nested.Outputs.Pass
          - !GetAtt Nested.Outputs.None
          - !GetAtt Nested.Outputs.Super
          - !GetAtt Nested.Outputs.This
          - !GetAtt Nested.Outputs.Arguments
          - !GetAtt Nested.Outputs.Await
          - !GetAtt Nested.Outputs.Async
          - !GetAtt Nested.Outputs.Static
          - !GetAtt Nested.Outputs.Print
          - !GetAtt Nested.Outputs.List
          - !GetAtt Nested.Outputs.Dict
          - !GetAtt Nested.Outputs.Map
          - !GetAtt Nested.Outputs.String
          - !GetAtt Nested.Outputs.Number
          - !GetAtt Nested.Outputs.Object
          - !GetAtt Nested.Outputs.Error
          - !GetAtt Nested.Outputs.Func
          - !GetAtt Nested.Outputs.Package
          - !GetAtt Nested.Outputs.Interface
          - !GetAtt Nested.Outputs.Export
          - !GetAtt Nested.Outputs.Global
          - !GetAtt Nested.Outputs.Yield
          - !GetAtt Nested.Outputs.Enum
          - !GetAtt Nested.Outputs.Const
          - !GetAtt Nested.Outputs.Let
          - !GetAtt Nested.Outputs.With
          - !GetAtt Nested.Outputs.Constructor
          - !GetAtt Nested.Outputs.Json
          - !GetAtt Nested.Outputs.Key
          - !GetAtt Nested.Outputs.Value
