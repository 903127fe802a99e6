"""Sets inputs that accept a list or something else."""

import pulumi_aws_native as aws

attributes = [{"attribute_name": "pk", "attribute_type": "S"}]
for name, key in [
    ("dict", {"attribute_name": "pk", "key_type": "HASH"}),
    ("class", aws.dynamodb.TableKeySchemaArgs(attribute_name="pk", key_type="HASH")),
]:
    aws.dynamodb.Table(name, key_schema=[key], attribute_definitions=attributes, billing_mode="PAY_PER_REQUEST")

aws.apigatewayv2.Route(
    "route",
    api_id="a1b2c3",
    route_key="$connect",
    request_parameters=[{"map_key": "route.request.querystring.token", "required": True}],
)
