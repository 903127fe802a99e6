//! A soak test client that performs random operations and tracks the expected state.

use std::collections::BTreeMap;
use std::time::Instant;

use anyhow::{Result, bail};
use serde_json::{Value as Json, json};

use super::calls::MAX_ATTEMPTS;
use super::kind::{KINDS, Kind};

const MAX_RESOURCES: usize = 25;

pub(super) struct Client {
    pub(super) agent: ureq::Agent,
    pub(super) url: String,
    pub(super) index: u64,
    pub(super) random: u64,
    /// Counts names and tokens.
    pub(super) sequence: u64,
    /// By identifier: the kind, and the value of its property.
    pub(super) held: BTreeMap<String, (usize, Json)>,
    pub(super) operations: usize,
    pub(super) repeated: usize,
    pub(super) remnants: usize,
}

impl Client {
    pub(super) fn new(url: &str, seed: u64, index: u64) -> Self {
        let agent = ureq::Agent::config_builder().http_status_as_error(false).build().into();
        Self {
            agent,
            url: url.to_owned(),
            index,
            random: seed.wrapping_mul(0x9e37_79b9_7f4a_7c15).wrapping_add(index + 1),
            sequence: 0,
            held: BTreeMap::new(),
            operations: 0,
            repeated: 0,
            remnants: 0,
        }
    }

    /// A number below `below`, from the upper bits of a linear congruential generator.
    fn random_below(&mut self, below: u64) -> u64 {
        self.random = self.random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.random >> 33) % below.max(1)
    }

    pub(super) fn work(mut self, until: Instant) -> Result<Self> {
        while Instant::now() < until {
            let at = self.random_below(self.held.len() as u64) as usize;
            let known = self.held.iter().nth(at).map(|(identifier, (kind, _))| (identifier.clone(), *kind));
            match (self.random_below(10), known) {
                (0..=4, Some(_)) | (_, None) if self.held.len() < MAX_RESOURCES => self.create()?,
                (0..=7, Some((identifier, kind))) => self.update(&identifier, kind)?,
                (_, Some((identifier, kind))) => self.delete(&identifier, kind)?,
                (_, None) => {}
            }
        }
        Ok(self)
    }

    fn create(&mut self) -> Result<()> {
        self.sequence += 1;
        let kind = self.random_below(KINDS.len() as u64) as usize;
        let random_value = self.random_below(1_000_000);
        let Kind { type_name, name, property, rest, value } = &KINDS[kind];
        let value = value(random_value);
        let mut desired = rest();
        desired[*name] = json!(format!("soak-{}-{}", self.index, self.sequence));
        desired[*property] = value.clone();
        let body = json!({"TypeName": type_name, "DesiredState": desired.to_string()});
        for _ in 0..MAX_ATTEMPTS {
            let event = self.submit_and_wait("CreateResource", &body)?;
            match (event["OperationStatus"].as_str(), event["ErrorCode"].as_str(), event["Identifier"].as_str()) {
                (Some("SUCCESS"), _, Some(identifier)) => {
                    self.read(type_name, identifier)?;
                    self.held.insert(identifier.to_owned(), (kind, value));
                    self.operations += 1;
                    return Ok(());
                }
                (_, Some("NotStabilized"), Some(identifier)) => {
                    self.remnants += 1;
                    self.remove(type_name, identifier)?;
                }
                (_, Some("ServiceInternalError" | "Throttling"), _) => {}
                other => bail!("a create of {type_name} ended with {other:?}: {event}"),
            }
            self.repeated += 1;
        }
        bail!("a create of {type_name} did not finish")
    }

    fn update(&mut self, identifier: &str, kind: usize) -> Result<()> {
        let random_value = self.random_below(1_000_000);
        let Kind { type_name, property, value, .. } = &KINDS[kind];
        let value = value(random_value);
        let patch = json!([{"op": "add", "path": format!("/{property}"), "value": value}]).to_string();
        let body = json!({"TypeName": type_name, "Identifier": identifier, "PatchDocument": patch});
        for _ in 0..MAX_ATTEMPTS {
            let event = self.submit_and_wait("UpdateResource", &body)?;
            match (event["OperationStatus"].as_str(), event["ErrorCode"].as_str()) {
                (Some("SUCCESS"), _) => {
                    self.held.insert(identifier.to_owned(), (kind, value));
                    self.operations += 1;
                    return Ok(());
                }
                (_, Some("ServiceInternalError" | "Throttling")) => self.repeated += 1,
                other => bail!("an update of {type_name} {identifier} ended with {other:?}: {event}"),
            }
        }
        bail!("an update of {type_name} did not finish")
    }

    fn delete(&mut self, identifier: &str, kind: usize) -> Result<()> {
        self.remove(KINDS[kind].type_name, identifier)?;
        self.held.remove(identifier);
        self.operations += 1;
        Ok(())
    }

    fn remove(&mut self, type_name: &str, identifier: &str) -> Result<()> {
        let body = json!({"TypeName": type_name, "Identifier": identifier});
        for _ in 0..MAX_ATTEMPTS {
            let event = self.submit_and_wait("DeleteResource", &body)?;
            match (event["OperationStatus"].as_str(), event["ErrorCode"].as_str()) {
                (Some("SUCCESS"), _) | (_, Some("NotFound")) => return Ok(()),
                (_, Some("ServiceInternalError" | "Throttling")) => self.repeated += 1,
                other => bail!("a delete of {type_name} {identifier} ended with {other:?}: {event}"),
            }
        }
        bail!("a delete of {type_name} did not finish")
    }
}
