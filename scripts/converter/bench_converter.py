"""Measures the converter's CPU time on generated templates of 500 and 5,000 resources.

usage: bench_converter.py CONVERTER
"""

import resource
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

SIZES = (500, 5000)
ROUNDS = 7

# Five resources with the references, conditions and policies of a typical serverless application.
GROUP = """
  Queue@:
    Type: AWS::SQS::Queue
    Condition: IsProd
    Properties: {QueueName: !Sub '${AWS::StackName}-@', Tags: [{Key: env, Value: !Ref Env}]}
  Bucket@:
    Type: AWS::S3::Bucket
    DeletionPolicy: Retain
    Properties: {VersioningConfiguration: {Status: !If [IsProd, Enabled, Suspended]}}
  Role@:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: 2012-10-17
        Statement: [{Effect: Allow, Action: 'sts:AssumeRole', Principal: {Service: lambda.amazonaws.com}}]
  Policy@:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: access
      Roles: [!Ref Role@]
      PolicyDocument:
        Statement:
          - {Effect: Allow, Action: 's3:GetObject', Resource: !Sub '${Bucket@.Arn}/*'}
          - !If [IsProd, {Effect: Allow, Action: 'sqs:*', Resource: !GetAtt Queue@.Arn}, !Ref 'AWS::NoValue']
  Function@:
    Type: AWS::Lambda::Function
    DependsOn: Policy@
    Properties:
      Role: !GetAtt Role@.Arn
      Code: {S3Bucket: !ImportValue code-@, S3Key: !Join ['/', [!Ref 'AWS::Region', '@.zip']]}
      Timeout: '30'
      Environment: {Variables: {BUCKET: !Ref Bucket@}}"""
HEADER = "Parameters: {Env: {Type: String}}\nConditions: {IsProd: !Equals [!Ref Env, prod]}\nResources:"


def cpu_seconds(converter: str, template: Path) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([converter, "convert", "--force", "--out", template.with_suffix(""), template], check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main() -> None:
    with tempfile.TemporaryDirectory() as directory:
        templates = [Path(directory, f"size{size}.yaml") for size in SIZES]
        for size, template in zip(SIZES, templates, strict=True):
            template.write_text(HEADER + "".join(GROUP.replace("@", str(index)) for index in range(size // 5)))
        rounds = [[cpu_seconds(sys.argv[1], template) for template in templates] for _ in range(ROUNDS)]
    small, large = (statistics.median(times) for times in zip(*rounds, strict=True))
    print(f"{SIZES[0]} resources: {small:.3f} s; {SIZES[1]}: {large:.3f} s; ratio {large / small:.1f}")


if __name__ == "__main__":
    main()
