//! Describes regions, Availability Zones, images, the default VPC and main route tables.

use std::collections::HashSet;

use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::{ServiceError, Services};
use crate::service_table::Service;

const VERSION: (&str, &str) = ("Version", "2016-11-15");
/// A page can be empty, and the public images of a region fill several hundred.
const MAX_PAGES: usize = 10_000;

/// A filter's name, and the values of which one must match.
type Filter<'a> = (&'a str, Vec<&'a str>);

pub struct ImageQuery<'a> {
    pub owners: Vec<&'a str>,
    pub executable_users: Vec<&'a str>,
    pub filters: Vec<Filter<'a>>,
    pub includes_deprecated: bool,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Image {
    pub image_id: String,
    pub name: String,
    pub description: String,
    pub architecture: String,
    /// In ISO 8601 and UTC, so that it sorts as a string.
    pub creation_date: String,
    pub deprecation_time: String,
    pub image_owner_id: String,
    pub image_state: String,
    pub platform: String,
    pub root_device_name: String,
    pub root_device_type: String,
    pub virtualization_type: String,
    pub tag_set: Set<Tag>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Tag {
    pub key: String,
    pub value: String,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Vpc {
    pub vpc_id: String,
    pub owner_id: String,
    pub cidr_block: String,
    is_default: bool,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Subnet {
    pub subnet_id: String,
    pub availability_zone: String,
    pub cidr_block: String,
    pub default_for_az: bool,
    pub map_public_ip_on_launch: bool,
}

#[derive(Default, Deserialize)]
pub struct Set<T> {
    #[serde(default = "Vec::new")]
    pub item: Vec<T>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Page<T> {
    #[serde(alias = "availabilityZoneInfo", alias = "imagesSet", alias = "vpcSet", alias = "subnetSet")]
    #[serde(alias = "routeTableSet", alias = "regionInfo")]
    items: Set<T>,
    #[serde(default)]
    next_token: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Zone {
    zone_name: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Region {
    region_name: String,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct RouteTable {
    pub(crate) route_table_id: String,
    pub(crate) association_set: Set<Association>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Association {
    pub(crate) route_table_association_id: String,
    pub(crate) main: bool,
}

impl Services {
    /// Returns the zone names in EC2's order. `region` becomes part of the host name, so it must be a DNS label.
    pub async fn availability_zones(&self, region: &str) -> Result<Vec<String>, ServiceError> {
        let request = self.request(Service::Ec2, "DescribeAvailabilityZones", region);
        let parameters = [VERSION, ("Filter.1.Name", "region-name"), ("Filter.1.Value.1", region)];
        let page: Page<Zone> = self.query(request, &parameters).await?;
        Ok(page.items.item.into_iter().map(|zone| zone.zone_name).collect())
    }

    /// Returns the enabled regions. Each is a DNS label, because it becomes part of a host name.
    pub(crate) async fn regions(&self) -> Result<Vec<String>, ServiceError> {
        let request = self.request(Service::Ec2, "DescribeRegions", &self.region);
        let page: Page<Region> = self.query(request, &[VERSION]).await?;
        Ok(page.items.item.into_iter().map(|it| it.region_name).filter(|it| super::is_host_label(it)).collect())
    }

    /// Visits the matching images page by page, because an owner such as `amazon` has tens of thousands.
    pub async fn visit_images(&self, query: &ImageQuery<'_>, visit: impl FnMut(Image)) -> Result<(), ServiceError> {
        let mut parameters = filter_parameters(&query.filters);
        parameters.extend(numbered("Owner", &query.owners).chain(numbered("ExecutableBy", &query.executable_users)));
        parameters.push(("IncludeDeprecated".to_owned(), if query.includes_deprecated { "true" } else { "false" }));
        self.describe("DescribeImages", &parameters, visit).await
    }

    /// Returns the region's default VPC and its subnets, if it has one.
    pub async fn default_vpc(&self) -> Result<Option<(Vpc, Vec<Subnet>)>, ServiceError> {
        let (mut vpcs, mut subnets) = (Vec::<Vpc>::new(), Vec::new());
        let filter = filter_parameters(&[("is-default", vec!["true"])]);
        self.describe("DescribeVpcs", &filter, |vpc| vpcs.push(vpc)).await?;
        let Some(vpc) = vpcs.into_iter().find(|vpc| vpc.is_default) else { return Ok(None) };
        let filter = filter_parameters(&[("vpc-id", vec![&vpc.vpc_id])]);
        self.describe("DescribeSubnets", &filter, |subnet| subnets.push(subnet)).await?;
        Ok(Some((vpc, subnets)))
    }

    pub(crate) async fn main_route_tables(&self) -> Result<Vec<RouteTable>, ServiceError> {
        let filter = filter_parameters(&[("association.main", vec!["true"])]);
        let mut tables = Vec::new();
        self.describe("DescribeRouteTables", &filter, |table| tables.push(table)).await?;
        Ok(tables)
    }

    async fn describe<T: DeserializeOwned>(
        &self,
        action: &'static str,
        parameters: &[(String, &str)],
        mut visit: impl FnMut(T),
    ) -> Result<(), ServiceError> {
        let (mut token, mut seen_tokens) = (String::new(), HashSet::new());
        while seen_tokens.insert(token.clone()) && seen_tokens.len() <= MAX_PAGES {
            let mut all = vec![VERSION, ("MaxResults", if action == "DescribeRouteTables" { "100" } else { "1000" })];
            all.extend(parameters.iter().map(|(name, value)| (name.as_str(), *value)));
            all.extend((!token.is_empty()).then_some(("NextToken", token.as_str())));
            let page: Page<T> = self.query(self.request(Service::Ec2, action, &self.region), &all).await?;
            page.items.item.into_iter().for_each(&mut visit);
            if page.next_token.is_empty() {
                return Ok(());
            }
            token = page.next_token;
        }
        Err(ServiceError::malformed(Service::Ec2, action))
    }
}

fn filter_parameters<'a>(filters: &[Filter<'a>]) -> Vec<(String, &'a str)> {
    let mut parameters = Vec::new();
    for (number, (name, values)) in (1..).zip(filters) {
        parameters.push((format!("Filter.{number}.Name"), *name));
        parameters.extend(numbered(&format!("Filter.{number}.Value"), values));
    }
    parameters
}

fn numbered<'a>(name: &str, values: &[&'a str]) -> impl Iterator<Item = (String, &'a str)> {
    (1..).zip(values).map(move |(number, value)| (format!("{name}.{number}"), *value))
}
