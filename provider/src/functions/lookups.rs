//! Looks up the account, Availability Zones, the default VPC, SSM parameters and CloudFormation exports.

use aws::identity::IdentityError;
use aws::partition::Partition;
use aws::services::is_host_label;
use lifecycle::{Code, Failure};
use value::{Map, Value};

use super::{Arguments, Context, not_found, outputs};

pub(super) async fn account_id(context: &Context<'_>) -> Result<Value, Failure> {
    context.session.account().await.map(Value::from).map_err(|error| {
        let is_outage = matches!(error, IdentityError::Account { credentials: false, .. });
        let code = if is_outage { Code::Unavailable } else { Code::Unauthenticated };
        Failure::Refused { code, message: error.to_string() }
    })
}

/// Returns the zones unsorted and unfiltered, as the Go provider does: programs pick zones by index, and a different
/// list would replace their subnets.
pub(super) async fn availability_zones(arguments: Arguments<'_>, context: &Context<'_>) -> Result<Value, Failure> {
    // In `Fn::GetAZs`, the empty string means the current region.
    let region = arguments.string("region")?.filter(|region| !region.is_empty()).unwrap_or(&context.session.region);
    if !is_host_label(region) {
        return Err(Failure::invalid_argument(format!(
            "'region' must be a region name such as eu-west-1, found {region:?}"
        )));
    }
    match context.services.availability_zones(region).await {
        Ok(zones) => Ok(zones.into_iter().map(Value::from).collect()),
        Err(error) => Err(error.into_failure(&format!("listing the Availability Zones of {region}"))),
    }
}

/// `subnetIds` omits the subnets that someone added, perhaps this program: they would move the others to new indexes.
pub(super) async fn default_vpc(context: &Context<'_>) -> Result<Map, Failure> {
    let region = &context.session.region;
    let found = context.services.default_vpc().await.map_err(|error| error.into_failure("reading the default VPC"))?;
    let (vpc, mut subnets) = found.ok_or_else(|| Failure::Refused {
        code: Code::NotFound,
        message: format!(
            "the account has no default VPC in {region}; create one with `{}`, or search for another VPC by its tags \
             with aws-native:cloudcontrol:findResources",
            context.flags.aws("ec2 create-default-vpc")
        ),
    })?;

    subnets.sort_by_cached_key(|it| (!it.default_for_az, it.availability_zone.clone(), it.subnet_id.clone()));
    let ids =
        subnets.iter().filter(|subnet| subnet.default_for_az).map(|it| Value::from(it.subnet_id.as_str())).collect();
    let subnets = subnets.into_iter().map(|subnet| {
        Value::Object(outputs([
            ("availabilityZone", subnet.availability_zone.into()),
            ("cidrBlock", subnet.cidr_block.into()),
            ("defaultForAz", subnet.default_for_az.into()),
            ("id", subnet.subnet_id.into()),
            ("mapPublicIpOnLaunch", subnet.map_public_ip_on_launch.into()),
        ]))
    });

    let arn = format!("arn:{}:ec2:{region}:{}:vpc/{}", Partition::of(region).name, vpc.owner_id, vpc.vpc_id);
    Ok(outputs([
        ("arn", arn.into()),
        ("cidrBlock", vpc.cidr_block.into()),
        ("id", vpc.vpc_id.into()),
        ("ownerId", vpc.owner_id.into()),
        ("subnetIds", ids),
        ("subnets", subnets.collect()),
    ]))
}

pub(super) async fn parameter_string(arguments: Arguments<'_>, context: &Context<'_>) -> Result<Value, Failure> {
    let name = arguments.required_string("name")?;
    match parameter(name, context).await? {
        Value::Array(_) => {
            Err(Failure::invalid_argument(format!("parameter '{name}' is not a string; use getSsmParameterList")))
        }
        string => Ok(string),
    }
}

pub(super) async fn parameter_list(arguments: Arguments<'_>, context: &Context<'_>) -> Result<Value, Failure> {
    let name = arguments.required_string("name")?;
    match parameter(name, context).await? {
        list @ Value::Array(_) => Ok(list),
        _ => Err(Failure::invalid_argument(format!(
            "parameter '{name}' is not a string list; use getSsmParameterString"
        ))),
    }
}

async fn parameter(name: &str, context: &Context<'_>) -> Result<Value, Failure> {
    let parameter = context.services.get_parameter(name).await.map_err(|error| match error.code() {
        Some("ParameterNotFound") => {
            not_found(&format!("ParameterNotFound: parameter '{name}' does not exist"), context)
        }
        _ => error.into_failure(&format!("reading parameter '{name}'")),
    })?;
    Ok(match parameter.r#type.as_str() {
        "String" => parameter.value.into(),
        "StringList" => parameter.value.split(',').map(Value::from).collect(),
        _ => Value::secret(parameter.value),
    })
}

pub(super) async fn export(arguments: Arguments<'_>, context: &Context<'_>) -> Result<Value, Failure> {
    let name = arguments.required_string("name")?;
    match context.services.find_export(name).await {
        Ok(Some(value)) => Ok(value.into()),
        Ok(None) => Err(not_found(&format!("unknown export '{name}'"), context)),
        Err(error) => Err(error.into_failure(&format!("reading export '{name}'"))),
    }
}
