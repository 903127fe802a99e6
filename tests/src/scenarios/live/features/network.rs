//! A VPC for one check. Nothing in it costs money.

use anyhow::{Context, Result, bail};
use serde_json::json;
use value::Value;

use super::stack::Stack;

/// Zones in which EKS creates no clusters. The first also lacks current instance types.
const LIMITED_ZONE_IDS: [&str; 3] = ["use1-az3", "usw1-az2", "cac1-az3"];

pub(super) struct Network<'s> {
    stack: &'s Stack<'s>,
    pub(super) vpc: String,
}

impl<'s> Network<'s> {
    pub(super) fn create(stack: &'s Stack<'s>) -> Result<Self> {
        let inputs = json!({"cidrBlock": "10.214.0.0/16", "enableDnsHostnames": true, "tags": stack.name_tags("vpc")});
        Ok(Self { stack, vpc: stack.create("AWS::EC2::VPC", &inputs)?.state.id })
    }

    /// Creates subnets in different zones, and returns their IDs.
    pub(super) fn subnets(&self, count: usize, has_public_addresses: bool) -> Result<Vec<String>> {
        let region = &self.stack.runner.aws.session.region;
        let found = self.stack.invoke("index:getAzs", &json!({}))?;
        let zones = found.get("azs").and_then(Value::as_array).context("getAzs returned no zones")?;
        // Local and Wavelength Zones have longer names.
        let zones = zones.iter().filter_map(Value::as_str).filter(|zone| zone.len() == region.len() + 1);
        let mut ids = Vec::new();
        for (index, zone) in zones.enumerate() {
            let inputs = json!({
                "vpcId": self.vpc,
                "availabilityZone": zone,
                "cidrBlock": format!("10.214.{index}.0/24"),
                "mapPublicIpOnLaunch": has_public_addresses,
                "tags": self.stack.name_tags(zone),
            });
            // Each account maps the names to other zones, so only the subnet shows which one this is.
            let subnet = self.stack.create("AWS::EC2::Subnet", &inputs)?;
            if !LIMITED_ZONE_IDS.contains(&subnet.output("availabilityZoneId")?.as_str()) {
                ids.push(subnet.state.id);
            }
            if ids.len() == count {
                return Ok(ids);
            }
        }
        bail!("the region has fewer than {count} usable zones")
    }

    /// Creates a group that admits no traffic, and returns its ID.
    pub(super) fn security_group(&self) -> Result<String> {
        self.named_security_group("group")
    }

    /// Like [`Self::security_group`], for a check that needs several.
    pub(super) fn named_security_group(&self, purpose: &str) -> Result<String> {
        let inputs =
            json!({"groupName": self.stack.name_for(purpose), "groupDescription": "closed", "vpcId": self.vpc});
        self.stack.create("AWS::EC2::SecurityGroup", &inputs)?.output("groupId")
    }

    /// Attaches a new internet gateway, and returns its ID.
    pub(super) fn gateway(&self) -> Result<String> {
        let inputs = json!({"tags": self.stack.name_tags("gateway")});
        let gateway = self.stack.create("AWS::EC2::InternetGateway", &inputs)?.state.id;
        self.stack
            .create("AWS::EC2::VPCGatewayAttachment", &json!({"vpcId": self.vpc, "internetGatewayId": gateway}))?;
        Ok(gateway)
    }

    pub(super) fn route_to_internet(&self, subnets: &[String]) -> Result<()> {
        let gateway = self.gateway()?;
        let inputs = json!({"vpcId": self.vpc, "tags": self.stack.name_tags("routes")});
        let table = self.stack.create("AWS::EC2::RouteTable", &inputs)?.state.id;
        let route = json!({"routeTableId": table, "destinationCidrBlock": "0.0.0.0/0", "gatewayId": gateway});
        self.stack.create("AWS::EC2::Route", &route)?;
        for subnet in subnets {
            let association = json!({"routeTableId": table, "subnetId": subnet});
            self.stack.create("AWS::EC2::SubnetRouteTableAssociation", &association)?;
        }
        Ok(())
    }
}
