//! Lists the Availability Zones of a region.

use serde::Deserialize;

use super::endpoint::Service;
use super::{ServiceError, Services};

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct DescribeZonesResponse {
    availability_zone_info: Zones,
}

#[derive(Deserialize)]
struct Zones {
    #[serde(default)]
    item: Vec<Zone>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Zone {
    zone_name: String,
}

impl Services {
    /// Returns the zone names in EC2's order. `region` becomes part of the host name, so it must be a DNS label.
    pub(crate) async fn availability_zones(&self, region: &str) -> Result<Vec<String>, ServiceError> {
        let request = self.request(Service::Ec2, "DescribeAvailabilityZones", region);
        let parameters = [("Version", "2016-11-15"), ("Filter.1.Name", "region-name"), ("Filter.1.Value.1", region)];
        let response: DescribeZonesResponse = self.query(request, &parameters).await?;
        Ok(response.availability_zone_info.item.into_iter().map(|zone| zone.zone_name).collect())
    }
}
