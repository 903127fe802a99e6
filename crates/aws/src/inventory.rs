//! The reads with which the converter discovers an account. The items are `pub` only for the converter.

use lifecycle::Failure;
use lifecycle::cloud::CloudErrorKind;
use lifecycle::model::row_paths::RULE_BUS;
use serde_json::{Map as JsonMap, Value as Json};

use super::cloud_control::api::{Api as _, RequestError};
use super::cloud_control::sdk::{SdkApi, request_error};
use super::identity::Session;
use super::rate_limit::{self, RateLimiter};
use super::service_table::Service;
use super::services::{Encoding, Services};
use crate::config::Configuration;

/// A throttled call returns early, so that the converter can slow down its service alone.
const MAX_ATTEMPTS: u32 = 3;

/// Lists and reads resources with the provider's credentials, retries and rate limiter.
pub struct Inventory {
    client: aws_sdk_cloudcontrol::Client,
    api: SdkApi,
    limiter: RateLimiter,
    services: Services,
}

/// The ids of the network resources that EC2 marks as its own. Cloud Control's models lack those marks.
#[derive(Default)]
pub struct DefaultNetwork {
    /// The default VPC.
    pub vpc: Option<String>,
    /// Its default subnets.
    pub subnets: Vec<String>,
    /// The main route table of each VPC.
    pub main_route_tables: Vec<String>,
}

impl Inventory {
    /// Creates a client in the region of `session`.
    #[must_use]
    pub fn new(session: &Session, configuration: &Configuration) -> Self {
        let config = session.cloud_control.config();
        let retries = config.retry_config().map(|it| it.clone().with_max_attempts(it.max_attempts().min(MAX_ATTEMPTS)));
        let mut builder = config.to_builder();
        builder.set_retry_config(retries);
        let client = aws_sdk_cloudcontrol::Client::from_conf(builder.build());
        Self {
            api: SdkApi::new(client.clone(), None),
            client,
            limiter: session.rate_limiter.clone(),
            services: Services::new(session, configuration),
        }
    }

    /// Returns a page of identifiers and the token of the next one. `model` is the JSON input of the list handler.
    ///
    /// The handler of `AWS::Events::Rule` lists only the default bus, so `EventBridge` lists any other `EventBusName`.
    ///
    /// # Errors
    ///
    /// Returns AWS's error after the SDK's retries.
    pub async fn list(
        &self,
        type_name: &str,
        model: Option<String>,
        token: Option<String>,
    ) -> Result<(Vec<String>, Option<String>), RequestError> {
        if type_name == RULE_BUS.cfn_type
            && let Some(model) = &model
        {
            return match serde_json::from_str::<Json>(model).unwrap_or_default()[RULE_BUS.path].as_str() {
                Some("default") | None => Ok((Vec::new(), None)),
                Some(_) if self.leaves_emulator("events") => {
                    Err(unsent("ListRules", "Cloud Control has a custom endpoint, but events has none"))
                }
                Some(bus) => Box::pin(self.services.rules_of_bus(bus, token)).await,
            };
        }
        self.limiter.acquire(rate_limit::LIST).await;
        let request = self.client.list_resources().type_name(type_name).set_resource_model(model).set_next_token(token);
        let page = Box::pin(request.send()).await.map_err(|error| request_error(rate_limit::LIST, error))?;
        let identifiers = page.resource_descriptions.into_iter().flatten().filter_map(|resource| resource.identifier);
        Ok((identifiers.filter(|it| !it.is_empty()).collect(), page.next_token.filter(|it| !it.is_empty())))
    }

    /// Returns the primary identifier and the model as JSON.
    ///
    /// # Errors
    ///
    /// Returns AWS's error after the SDK's retries.
    pub async fn read(&self, type_name: &str, identifier: &str) -> Result<(Option<String>, String), RequestError> {
        self.limiter.acquire(rate_limit::READ).await;
        self.api.get(type_name, identifier).await
    }

    /// Calls an operation of the service with this IAM prefix, and returns the body of the response.
    ///
    /// # Errors
    ///
    /// Returns AWS's error after the SDK's retries.
    pub async fn call(
        &self,
        (service, operation): (&str, &'static str),
        region: &str,
        encoding: Encoding<'_>,
        parameters: &JsonMap<String, Json>,
    ) -> Result<Vec<u8>, RequestError> {
        let service = Service::named(service).ok_or_else(|| unsent(operation, "its service is unknown"))?;
        Box::pin(self.services.read((service, operation), region, encoding, parameters)).await
    }

    /// Whether Cloud Control is redirected to an emulator, but a call to `service` would reach AWS.
    #[must_use]
    pub fn leaves_emulator(&self, service: &str) -> bool {
        self.services.leaves_emulator(service)
    }

    /// Asks EC2 for the default VPC and the main route tables.
    ///
    /// # Errors
    ///
    /// Returns AWS's error with a next step.
    pub async fn default_network(&self) -> Result<DefaultNetwork, Failure> {
        let failed = |error: super::services::ServiceError| error.into_failure("failed to describe the network");
        let (vpc, subnets) = Box::pin(self.services.default_vpc()).await.map_err(failed)?.unzip();
        let subnets = subnets.into_iter().flatten().filter(|subnet| subnet.default_for_az);
        let tables = Box::pin(self.services.main_route_tables()).await.map_err(failed)?;
        Ok(DefaultNetwork {
            vpc: vpc.map(|vpc| vpc.vpc_id),
            subnets: subnets.map(|subnet| subnet.subnet_id).collect(),
            main_route_tables: tables.into_iter().map(|table| table.route_table_id).collect(),
        })
    }

    /// Returns the ids of the associations that make route tables the main ones.
    ///
    /// # Errors
    ///
    /// Returns AWS's error with a next step.
    pub async fn main_associations(&self) -> Result<Vec<String>, Failure> {
        let tables = Box::pin(self.services.main_route_tables()).await;
        let tables = tables.map_err(|error| error.into_failure("failed to describe the route tables"))?;
        let associations = tables.into_iter().flat_map(|table| table.association_set.item);
        Ok(associations.filter(|it| it.main).map(|it| it.route_table_association_id).collect())
    }

    /// Returns the regions that the account has enabled.
    ///
    /// # Errors
    ///
    /// Returns AWS's error with a next step.
    pub async fn enabled_regions(&self) -> Result<Vec<String>, Failure> {
        Box::pin(self.services.regions()).await.map_err(|error| error.into_failure("failed to list the regions"))
    }
}

fn unsent(operation: &'static str, reason: &str) -> RequestError {
    RequestError::new(CloudErrorKind::Malformed, operation, reason)
}
