"""The physical IDs that CloudFormation would list for resources on the emulator. The converter's own table plays no part.

The recordings of AWS contain no physical IDs. So a physical ID is the identifier, or for a composite identifier the part that
the Go provider's metadata names as `cfRef`. The exceptions below are model-labelled, not recorded.
"""

import hashlib
from collections.abc import Mapping
from typing import Any

from compare import Facts

# The property that is the physical ID, where the metadata names none or another.
PROPERTIES = {
    "AWS::Batch::JobDefinition": "JobDefinitionArn",
    "AWS::Cognito::UserPoolDomain": "Domain",
    "AWS::ElasticBeanstalk::ApplicationVersion": "Id",
    "AWS::ElasticBeanstalk::ConfigurationTemplate": "TemplateName",
    "AWS::Events::EventBusPolicy": "StatementId",
    "AWS::Glue::Table": "TableInput.Name",
    "AWS::Lambda::Permission": "Id",
    "AWS::Logs::MetricFilter": "FilterName",
    "AWS::Route53::RecordSet": "Name",
    "AWS::SSM::MaintenanceWindowTarget": "WindowTargetId",
    "AWS::SSM::MaintenanceWindowTask": "WindowTaskId",
    "AWS::SecretsManager::SecretTargetAttachment": "SecretId",
}


def physical_id(
    facts: Facts, type_name: str, identifier: str, model: Mapping[str, Any], declared: Mapping[str, Any]
) -> str:
    """`declared` has the properties that the template sets."""
    if type_name == "AWS::Events::Rule":
        return identifier.partition(":rule/")[2].replace("/", "|")
    if type_name == "AWS::EC2::SecurityGroup" and "VpcId" not in declared:
        return str(model["GroupName"])
    path = PROPERTIES.get(type_name)
    if path is None and "|" in identifier:
        path = facts.types.get(type_name, {}).get("cfRef", {}).get("property")
    if path is None:
        return identifier
    value: Any = model
    for key in path.split("."):
        value = value.get(key, {})
    # The emulator generates a table's name without repeating it in `TableInput`.
    return str(value or identifier.rsplit("|", 1)[-1])


def opaque_id(stack: str, logical_id: str) -> str:
    """Returns an ID that reveals nothing, as CloudFormation has for `AWS::IAM::Policy` and other types without an identifier."""
    return f"{stack}-{logical_id[:20]}-{hashlib.sha256(logical_id.encode()).hexdigest()[:12].upper()}"
