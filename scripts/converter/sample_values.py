"""Plausible values for what a template expects from outside: parameters, exports and SSM parameters."""

import hashlib
import re
from collections.abc import Mapping
from typing import Any

ACCOUNT = "123456789012"
REGION = "us-east-1"
UUID = "{hex8}-1234-4234-8234-123456789012"

# The first pattern that matches the name or the type gives the value. `{hex8}` and `{octet}` depend on the name, so
# that a mix-up of two values shows.
BY_NAME = [
    (r"email", "user{hex8}@example.com"),
    (r"pass?word", "Password-{hex8}"),
    (r"parent\w*stack$", "parent-{hex8}"),
    (r"url$", "https://example.com/{hex8}"),
    (r"role_?arn|fnrole|executionrole", f"arn:aws:iam::{ACCOUNT}:role/role-{{hex8}}"),
    (r"boundary", f"arn:aws:iam::{ACCOUNT}:policy/policy-{{hex8}}"),
    (r"topic_?arn", f"arn:aws:sns:{REGION}:{ACCOUNT}:topic-{{hex8}}"),
    (r"queue_?arn", f"arn:aws:sqs:{REGION}:{ACCOUNT}:queue-{{hex8}}"),
    (r"secret_?arn", f"arn:aws:secretsmanager:{REGION}:{ACCOUNT}:secret:secret-{{hex8}}-AbCdEf"),
    (r"key_?arn|kmskey$", f"arn:aws:kms:{REGION}:{ACCOUNT}:key/{UUID}"),
    (r"keyid$", UUID),
    (r"certificate(arn)?$", f"arn:aws:acm:{REGION}:{ACCOUNT}:certificate/{UUID}"),
    (r"userpoolarn", f"arn:aws:cognito-idp:{REGION}:{ACCOUNT}:userpool/{REGION}_{{hex8}}"),
    (r"signerarn", f"arn:aws:signer:{REGION}:{ACCOUNT}:/signing-profiles/profile/{{hex8}}ab"),
    (r"listener$", f"arn:aws:elasticloadbalancing:{REGION}:{ACCOUNT}:listener/app/lb/{{hex8}}/{{hex8}}"),
    (r"webacl$", f"arn:aws:wafv2:{REGION}:{ACCOUNT}:regional/webacl/acl/{UUID}"),
    (r"layer.*[0-9A-F]{8}$", f"arn:aws:lambda:{REGION}:{ACCOUNT}:layer:layer-{{hex8}}:1"),
    (r"arns?([0-9A-F]{8})?$", "arn:aws:s3:::bucket-{hex8}"),
    (r"accountid|ownerid", ACCOUNT),
    (r"region$", REGION),
    (r"availabilityzone|az(s|[a-c]|list)?$", f"{REGION}a"),
    (r"cidr", "10.{octet}.0.0/16"),
    (r"ipaddress|dnsserver", "10.0.0.{octet}"),
    (r"subnet(?!group)", "subnet-{hex8}012345678"),
    (r"securitygroup|sgid", "sg-{hex8}012345678"),
    (r"routetable", "rtb-{hex8}012345678"),
    (r"peeringconnection", "pcx-{hex8}012345678"),
    (r"vpc(::)?(id)?>?$", "vpc-{hex8}012345678"),
    (r"image::id|imageid|ami(id)?$", "ami-{hex8}012345678"),
    (r"directoryid", "d-{hex8}01"),
    (r"hostedzone(::)?id", "Z0123456789{octet}"),
    (r"domainname|dnsname|zonename|directoryname|endpoint$", "host{hex8}.example.com"),
    (r"runtime$", "python3.12"),
    (r"handler$", "index.handler"),
    (r"billingmode", "PAY_PER_REQUEST"),
    (r"aliasname", "alias{hex8}"),
    (r"clusterversion", "1.31"),
]
DEFAULT = "value{hex8}"


def for_name(name: str) -> str:
    """Returns a value for an export or an SSM parameter. A plural, such as `vpc-SubnetsPrivate`, gets a list of three."""
    if re.search(r"(subnets|routetables)(private|public)$", name, re.IGNORECASE):
        return ",".join(_fill(_form(name), f"{name}{index}") for index in range(3))
    if name.lower().endswith(("azs", "azlist")):
        return _zones()
    return _fill(_form(name), name)


def for_secret(key: str) -> str:
    """Returns the value of a key in any Secrets Manager secret, or of the whole secret if `key` is empty."""
    return for_name(f"secret {key}")


def for_parameter(name: str, declaration: Mapping[str, Any]) -> str:
    """Returns a value for a parameter without a default. A list is separated by commas, as CloudFormation takes it."""
    kind = str(declaration.get("Type", "String"))
    if declaration.get("AllowedValues"):
        return text(declaration["AllowedValues"][0])
    if kind.startswith("AWS::SSM::Parameter::"):
        return f"/parameters/{name}"
    if "Number" in kind:
        return text(declaration.get("MinValue", 1))
    form = _form(kind if "AWS::" in kind else name)
    if kind == "List<AWS::EC2::AvailabilityZone::Name>":
        return _zones()
    if "List" in kind:
        return ",".join(_fill(form, f"{name}{index}") for index in range(3))
    candidates = [_fill(other, name) for other in (form, DEFAULT, *(other for _, other in BY_NAME))]
    return next((value for value in candidates if _is_allowed(value, declaration)), candidates[0])


def text(scalar: object) -> str:
    """Converts a scalar to a string as CloudFormation does."""
    return str(scalar).lower() if isinstance(scalar, bool) else str(scalar)


def _zones() -> str:
    return ",".join(REGION + letter for letter in "abc")


def _form(name: str) -> str:
    return next((form for pattern, form in BY_NAME if re.search(pattern, name, re.IGNORECASE)), DEFAULT)


def _fill(form: str, name: str) -> str:
    digest = hashlib.sha256(name.encode())
    return form.format(hex8=digest.hexdigest()[:8], octet=1 + digest.digest()[0] % 250)


def _is_allowed(value: str, declaration: Mapping[str, Any]) -> bool:
    if not int(declaration.get("MinLength", 0)) <= len(value) <= int(declaration.get("MaxLength", len(value))):
        return False
    try:
        return re.fullmatch(declaration.get("AllowedPattern", ".*"), value) is not None
    except re.error:
        # Patterns are in Java's dialect.
        return True
