//! Implements the package's functions, which the engine calls with Invoke.
//!
//! Two rules apply to all of them: an argument whose value is unknown gives an empty result without a call to AWS, and
//! a secret argument makes every value of the result secret.

use std::sync::Arc;

use aws::cloud_control::AwsCloud;
use aws::identity::Session;
use aws::partition::Partition;
use aws::services::Services;
use lifecycle::diagnostics::{ProviderFlags, registry_advice};
use lifecycle::{Code, Failure};
use metadata::view::Resource;
use value::{Map, Value};

use crate::catalog::Catalog;
use crate::registry::{LookupError, Registry, RuntimeType};
use crate::resources::{custom, extension, object};
use arguments::Arguments;
pub(crate) use permissions::actions_by_operation;
pub(crate) use results::SecretResults;

mod arguments;
mod cidr;
mod credentials;
mod filter;
mod find_resources;
mod getter;
mod images;
mod lookups;
mod permissions;
mod results;

/// The clients and type tables that functions use.
pub(crate) struct Context<'a> {
    pub session: &'a Session,
    pub services: &'a Services,
    pub cloud: &'a AwsCloud,
    pub flags: &'a ProviderFlags,
    pub secret_results: &'a SecretResults,
    pub catalog: &'a Catalog,
    pub registry: &'a Registry,
}

impl Context<'_> {
    /// Finds a built-in type by its Pulumi token or its CloudFormation name.
    fn built_in(&self, name: &str) -> Option<Resource> {
        (self.catalog.resource)(name).or_else(|| (self.catalog.resource_by_cfn_type)(name))
    }

    /// Reads a type from the registry. `name` may also be the token of its getter.
    async fn newer(&self, name: &str) -> Result<Arc<RuntimeType>, Failure> {
        if [custom::TOKEN, extension::TOKEN, object::TOKEN].contains(&name) {
            return Err(Failure::invalid_argument(format!(
                "{name} is not a Cloud Control type, so AWS cannot list it"
            )));
        }
        let found = match cfn::TypeName::parse(name) {
            Some(_) => Box::pin(self.registry.describe(name, self.services)).await,
            None => Box::pin(self.registry.find(name, self.services)).await,
        };
        found.map_err(|error| {
            let advice = match error {
                LookupError::NotFound => String::new(),
                LookupError::Unavailable(cause) => format!(". {}", registry_advice(&cause)),
            };
            Failure::invalid_argument(format!(
                "unknown resource type {name:?}; use a token such as aws-native:s3:Bucket or a type name such as AWS::S3::Bucket{advice}"
            ))
        })
    }
}

/// A function of the package.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Function {
    Cidr,
    FindResources,
    GetAccountId,
    GetAmi,
    GetAuthorizationToken,
    GetAzs,
    GetDefaultVpc,
    GetPartition,
    GetPermissions,
    GetRegion,
    GetSecretVersion,
    GetSsmParameterList,
    GetSsmParameterString,
    GetUrlSuffix,
    ImportValue,
    ListFiles,
    /// The getter of a resource type.
    Getter(Resource),
}

impl Function {
    pub(crate) fn find(token: &str, resource_by_token: impl Fn(&str) -> Option<Resource>) -> Option<Self> {
        Some(match token {
            "aws-native:cloudcontrol:findResources" => Self::FindResources,
            "aws-native:cloudcontrol:getPermissions" => Self::GetPermissions,
            "aws-native:ec2:getAmi" => Self::GetAmi,
            "aws-native:ec2:getDefaultVpc" => Self::GetDefaultVpc,
            "aws-native:ecr:getAuthorizationToken" => Self::GetAuthorizationToken,
            "aws-native:index:cidr" => Self::Cidr,
            "aws-native:index:getAccountId" => Self::GetAccountId,
            "aws-native:index:getAzs" => Self::GetAzs,
            "aws-native:index:getPartition" => Self::GetPartition,
            "aws-native:index:getRegion" => Self::GetRegion,
            "aws-native:index:getSsmParameterList" => Self::GetSsmParameterList,
            "aws-native:index:getSsmParameterString" => Self::GetSsmParameterString,
            "aws-native:index:getUrlSuffix" => Self::GetUrlSuffix,
            "aws-native:index:importValue" => Self::ImportValue,
            "aws-native:index:listFiles" => Self::ListFiles,
            "aws-native:secretsmanager:getSecretVersion" => Self::GetSecretVersion,
            _ => {
                let (module, name) = token.rsplit_once(':')?;
                let resource = resource_by_token(&format!("{module}:{}", name.strip_prefix("get")?))?;
                // Under a resource's alias, the token lacks the number that ends the getter's own.
                resource.getter().filter(|getter| getter.token.starts_with(token))?;
                Self::Getter(resource)
            }
        })
    }

    pub(crate) async fn invoke(self, arguments: &Map, context: &Context<'_>) -> Result<Map, Failure> {
        // The engine rejects unknowns in a result. It also returns an empty one for a provider that is not yet known.
        if arguments.values().any(Value::contains_unknown) {
            return Ok(Map::new());
        }
        let result = self.call(Arguments(arguments), context).await?;
        context.secret_results.learn(arguments, &result);
        Ok(match arguments.values().any(Value::contains_secret) {
            true => result.into_iter().map(|(name, value)| (name, Value::secret(value.into_unsecret()))).collect(),
            false => result,
        })
    }

    async fn call(self, arguments: Arguments<'_>, context: &Context<'_>) -> Result<Map, Failure> {
        let region = context.session.region.as_str();
        let partition = Partition::of(region);
        Ok(match self {
            Self::Cidr => outputs([("subnets", cidr::subnets(arguments)?)]),
            Self::FindResources => find_resources::find(arguments, context).await?,
            Self::GetAccountId => outputs([("accountId", lookups::account_id(context).await?)]),
            Self::GetAmi => images::find(arguments, context).await?,
            Self::GetAuthorizationToken => credentials::authorization_token(arguments, context).await?,
            Self::GetDefaultVpc => lookups::default_vpc(context).await?,
            Self::GetSecretVersion => credentials::secret_version(arguments, context).await?,
            Self::GetAzs => outputs([("azs", lookups::availability_zones(arguments, context).await?)]),
            Self::GetPartition => {
                outputs([("partition", partition.name.into()), ("dnsSuffix", partition.dns_suffix.into())])
            }
            Self::GetPermissions => Box::pin(permissions::policy(arguments, context)).await?,
            Self::GetRegion => outputs([("region", region.into())]),
            Self::GetSsmParameterList => outputs([("value", lookups::parameter_list(arguments, context).await?)]),
            Self::GetSsmParameterString => outputs([("value", lookups::parameter_string(arguments, context).await?)]),
            Self::GetUrlSuffix => outputs([("urlSuffix", partition.dns_suffix.into())]),
            Self::ImportValue => outputs([("value", lookups::export(arguments, context).await?)]),
            Self::ListFiles => {
                let files =
                    object::list_files(arguments.required_string("path")?, arguments.boolean("includePrivate")?).await;
                outputs([("files", files.map_err(Failure::invalid_argument)?.into_iter().map(Value::from).collect())])
            }
            Self::Getter(resource) => getter::get(resource, arguments, context).await?,
        })
    }
}

fn outputs<const N: usize>(values: [(&str, Value); N]) -> Map {
    values.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

/// Reports that a lookup found nothing.
fn not_found(problem: &str, context: &Context<'_>) -> Failure {
    let region = &context.session.region;
    let message = format!("{problem} in {region}; check the arguments, and the provider's region and account");
    Failure::Refused { code: Code::NotFound, message }
}
