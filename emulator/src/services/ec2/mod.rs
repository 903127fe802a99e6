//! EC2: regions, availability zones, account attributes, public images, the default VPC, and the ids of other resources.

pub(crate) mod default_vpc;
mod images;
mod listings;

use std::sync::LazyLock;

use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall};
use crate::api::scope::Scope;
use crate::engine::core::Core;
use crate::entropy::Entropy;
use crate::faults::Glob;
use crate::wire::response::Reply;
use crate::wire::{form, xml};

const NAMESPACE: &str = "http://ec2.amazonaws.com/doc/2016-11-15/";

static OPERATIONS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let own = [
        "DescribeAvailabilityZones",
        "DescribeRegions",
        "DescribeAccountAttributes",
        "DescribeImages",
        "DescribeVpcs",
        "DescribeSubnets",
        "DescribeRouteTables",
    ];
    own.into_iter().chain(listings::ALL.map(|(operation, ..)| operation)).collect()
});

pub(super) struct Ec2;

impl Service for Ec2 {
    fn name(&self) -> &'static str {
        "ec2"
    }

    fn protocol(&self) -> Protocol {
        Protocol::Ec2
    }

    fn operations(&self) -> &'static [&'static str] {
        &OPERATIONS
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let result = match call.operation {
            "DescribeAvailabilityZones" => zones(call)?,
            "DescribeRegions" => regions(call)?,
            "DescribeAccountAttributes" => attributes(call),
            "DescribeImages" => images::describe(call)?,
            "DescribeVpcs" => default_vpc::vpcs(call)?,
            "DescribeSubnets" => default_vpc::subnets(call)?,
            "DescribeRouteTables" => default_vpc::route_tables(call)?,
            operation => match listings::ALL.iter().find(|(name, ..)| *name == operation) {
                Some(listing) => listings::describe(call, listing)?,
                None => return Err(super::unsupported(call, self)),
            },
        };

        let (operation, id) = (call.operation, call.request.id);
        Ok(Reply::Now(xml::document(
            200,
            format!(
                "<{operation}Response xmlns=\"{NAMESPACE}\"><requestId>{id}</requestId>{result}</{operation}Response>"
            ),
        )))
    }
}

fn zones(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let form = call.form();
    let region = &*call.request.caller.scope.region;
    let (names, ids) = (form::list(&form, "ZoneName"), form::list(&form, "ZoneId"));
    let all = call.core.service_data.regions.zones(region);
    let unknown = |name: &&String| !all.iter().any(|zone| zone.name == **name || zone.id == **name);
    if let Some(name) = names.iter().chain(&ids).find(unknown) {
        return Err(invalid(format!("Invalid availability zone: [{name}]")));
    }

    let filters = Filters::read(&form);
    let mut items = String::new();
    for zone in &all {
        let values = [
            ("zone-name", zone.name.as_str()),
            ("zone-id", zone.id.as_str()),
            ("region-name", region),
            ("group-name", region),
            ("network-border-group", region),
            ("state", "available"),
            ("zone-type", "availability-zone"),
            ("opt-in-status", "opt-in-not-required"),
        ];
        let is_named = (names.is_empty() && ids.is_empty()) || names.contains(&zone.name) || ids.contains(&zone.id);
        if filters.pass(&values)? && is_named {
            items += &format!(
                "<item><zoneName>{}</zoneName><zoneState>available</zoneState><regionName>{region}</regionName>\
                 <messageSet/><zoneId>{}</zoneId><groupName>{region}</groupName>\
                 <networkBorderGroup>{region}</networkBorderGroup><optInStatus>opt-in-not-required</optInStatus>\
                 <zoneType>availability-zone</zoneType></item>",
                zone.name, zone.id
            );
        }
    }
    Ok(format!("<availabilityZoneInfo>{items}</availabilityZoneInfo>"))
}

fn regions(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let form = call.form();
    let scope = &call.request.caller.scope;
    let names = form::list(&form, "RegionName");
    let all = call.core.service_data.regions.in_partition(scope);
    if let Some(name) = names.iter().find(|name| !all.contains(&name.as_str())) {
        return Err(invalid(format!("Invalid region name: [{name}]")));
    }

    let filters = Filters::read(&form);
    let mut items = String::new();
    for region in all.into_iter().filter(|it| call.core.regions.exists(it)) {
        let endpoint = format!("ec2.{region}.{}", scope.suffix());
        let values = [("region-name", region), ("endpoint", &endpoint), ("opt-in-status", "opt-in-not-required")];
        if filters.pass(&values)? && (names.is_empty() || names.iter().any(|name| name == region)) {
            items += &format!(
                "<item><regionName>{region}</regionName><regionEndpoint>{endpoint}</regionEndpoint>\
                 <optInStatus>opt-in-not-required</optInStatus></item>"
            );
        }
    }
    Ok(format!("<regionInfo>{items}</regionInfo>"))
}

fn attributes(call: &ServiceCall<'_>) -> String {
    let vpc = default_vpc::id(call.core, &call.request.caller.scope);
    let all = [
        ("default-vpc", vpc.as_str()),
        ("supported-platforms", "VPC"),
        ("vpc-max-elastic-ips", "5"),
        ("vpc-max-security-groups-per-interface", "5"),
    ];

    let names = form::list(&call.form(), "AttributeName");
    let selected = all.iter().filter(|(name, _)| names.is_empty() || names.iter().any(|wanted| wanted == name));
    let item = |(name, value): &(&str, &str)| {
        format!(
            "<item><attributeName>{name}</attributeName><attributeValueSet><item>\
             <attributeValue>{value}</attributeValue></item></attributeValueSet></item>"
        )
    };
    format!("<accountAttributeSet>{}</accountAttributeSet>", selected.map(item).collect::<String>())
}

/// `Filter.N.Name` and `Filter.N.Value.M`. Every filter must match at least one of its values, which are patterns.
struct Filters(Vec<(String, Vec<String>)>);

impl Filters {
    fn read(form: &str) -> Filters {
        let filter = |number: usize| {
            let name = form::get(form, &format!("Filter.{number}.Name"))?;
            Some((name, form::list(form, &format!("Filter.{number}.Value"))))
        };
        Filters((1..=200).map_while(filter).collect())
    }

    /// Whether the attributes match all filters. Filtering by an unknown attribute is an error.
    fn pass(&self, values: &[(&str, &str)]) -> Result<bool, ServiceError> {
        for (name, expected) in &self.0 {
            let known = values.iter().find(|(known, _)| known == name);
            let (_, value) = known.ok_or_else(|| invalid(format!("The filter '{name}' is invalid")))?;
            if !expected.iter().any(|expected| Glob::new(expected).matches(value)) {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

/// Derives a stable ID, which differs between regions.
fn identifier(core: &Core, scope: &Scope, prefix: &str, name: &str) -> String {
    let parts = [prefix, &core.options.seed.to_string(), &scope.region, name];
    format!("{prefix}-{}", Entropy::new(&parts).hex(17))
}

fn invalid(text: String) -> ServiceError {
    ServiceError::new(400, "InvalidParameterValue", text)
}
