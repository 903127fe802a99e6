//! Reads the resources of Pulumi states.

use std::collections::{HashMap, HashSet};
use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use lifecycle::compare::{is_arn, same_resource};
use lifecycle::model::existence;
use lifecycle::state::Whereabouts;
use metadata::view::Operation;
use serde::Deserialize;
use serde_json::Value as Json;
use value::Urn;

use super::found::{Found, is_own, noun, service};
use super::twins;
use crate::diagnostic::{Diagnostic, error};

const MAX_BYTES: u64 = 256 << 20;
const EXPORT_HELP: &str = "write it with `pulumi stack export --file FILE`";

/// The file that lists each resource.
#[derive(Default)]
pub(super) struct States {
    entries: Vec<Listed>,
    /// The positions of the entries, by the last segment of each part of their id and of their ARN.
    by_tail: HashMap<String, Vec<usize>>,
    /// The same by the whole id. All records of a zone share a tail, so this is tried first.
    by_id: HashMap<String, Vec<usize>>,
}

pub(super) struct Listed {
    file: String,
    pub name: String,
    /// It has no parent but the stack.
    pub is_top_level: bool,
    /// It was replaced, and waits for its deletion.
    pub is_obsolete: bool,
    /// The type, if the entry is this provider's.
    native: Option<&'static str>,
    pub token: String,
    pub id: String,
    arn: Option<String>,
    region: Option<String>,
}

/// An export, or a checkpoint of a DIY backend.
#[derive(Deserialize)]
struct Export {
    deployment: Option<Deployment>,
    checkpoint: Option<Checkpoint>,
}

#[derive(Deserialize)]
struct Checkpoint {
    #[serde(default)]
    latest: Deployment,
}

#[derive(Default, Deserialize)]
struct Deployment {
    resources: Option<Vec<Entry>>,
}

#[derive(Deserialize)]
struct Entry {
    r#type: String,
    #[serde(default)]
    id: String,
    /// It is only read, with `get`.
    #[serde(default)]
    external: bool,
    outputs: Option<Whereabouts>,
    #[serde(default)]
    delete: bool,
    urn: String,
}

impl States {
    pub fn read(directory: &Path, files: &[PathBuf]) -> Result<Self, Diagnostic> {
        let mut states = Self::default();
        for file in files {
            let (name, mut bytes) = (file.display().to_string(), Vec::new());
            let too_large =
                || error(None, format!("the state {name} is larger than {} MiB", MAX_BYTES >> 20), EXPORT_HELP);
            let unreadable = |cause| error(None, format!("failed to read the state {name}: {cause}"), EXPORT_HELP);
            let opened = File::open(directory.join(file)).map_err(unreadable)?;
            if opened.metadata().is_ok_and(|metadata| metadata.len() > MAX_BYTES) {
                return Err(too_large());
            }
            if opened.take(MAX_BYTES + 1).read_to_end(&mut bytes).map_err(unreadable)? as u64 > MAX_BYTES {
                return Err(too_large());
            }
            states.add(&name, &bytes)?;
        }
        Ok(states)
    }

    pub fn add(&mut self, file: &str, bytes: &[u8]) -> Result<(), Diagnostic> {
        // A BOM selects the encoding, as after a redirection in Windows PowerShell.
        let (text, ..) = encoding_rs::UTF_8.decode(bytes);
        // serde's message can quote a value, which may be secret.
        let export: Export = serde_json::from_str(&text).map_err(|cause| {
            let fault =
                if cause.is_data() { "does not have the structure of a Pulumi state" } else { "is not valid JSON" };
            error(None, format!("{file}:{}:{}: the file {fault}", cause.line(), cause.column()), EXPORT_HELP)
        })?;
        let Some(deployment) = export.deployment.or(export.checkpoint.map(|it| it.latest)) else {
            return Err(error(
                None,
                format!("{file} is not a Pulumi state, because it has no `deployment`"),
                EXPORT_HELP,
            ));
        };

        for entry in deployment.resources.into_iter().flatten().filter(|it| !it.external && !it.id.is_empty()) {
            let outputs = entry.outputs.unwrap_or_default();
            let [arn, region] = [&outputs.arn, &outputs.region].map(|it| it.as_str().map(str::to_owned));
            let extension = || generated::resource_by_cfn(outputs.r#type.as_str()?);
            let native = generated::resource(&entry.r#type).or_else(extension).map(|it| it.cfn_type());
            let tails: HashSet<_> = entry.id.split('|').chain(arn.as_deref()).map(tail).collect();
            tails.into_iter().for_each(|tail| self.by_tail.entry(tail).or_default().push(self.entries.len()));
            self.by_id.entry(entry.id.clone()).or_default().push(self.entries.len());

            let urn = Urn::parse(&entry.urn).ok();
            self.entries.push(Listed {
                file: file.to_owned(),
                name: urn.as_ref().map(|it| it.name().to_owned()).unwrap_or_default(),
                is_top_level: urn.is_some_and(|it| it.qualified_type() == entry.r#type),
                is_obsolete: entry.delete,
                native,
                token: entry.r#type,
                id: entry.id,
                arn,
                region,
            });
        }
        Ok(())
    }

    pub fn entries(&self) -> &[Listed] {
        &self.entries
    }

    /// Returns this provider's entries with their types, except those that belong to another region.
    pub fn native(&self, region: Option<&str>) -> impl Iterator<Item = (&'static str, &Listed)> {
        self.entries.iter().filter_map(move |listed| {
            let is_elsewhere = listed.region.as_deref().zip(region).is_some_and(|(its, wanted)| its != wanted);
            Some((listed.native.filter(|it| !is_elsewhere || spans_regions(it, listed))?, listed))
        })
    }

    /// Returns the file that lists a resource.
    pub fn file_of(&self, found: &Found, model: &Json, account: &str, region: &str) -> Option<&str> {
        self.find(found, model, account, region).map(|it| it.file.as_str())
    }

    /// Returns the entry of a resource. One with the same name in another account or region does not count.
    pub fn find(&self, found: &Found, model: &Json, account: &str, region: &str) -> Option<&Listed> {
        let arn = found.arn(model).map(without_wildcard);
        let is_here = |listed: &&Listed| {
            let field = |position| listed.arn.as_deref()?.split(':').nth(position).filter(|it| !it.is_empty());
            let is_in_region = listed.region.as_deref().or(field(3)).is_none_or(|it| it == region);
            let is_in_place =
                (is_in_region || spans_regions(found.type_name(), listed)) && field(4).is_none_or(|it| it == account);
            is_in_place || (arn.is_some() && listed.arn.as_deref().map(without_wildcard) == arn)
        };
        let exact = self.by_id.get(&found.identifier).into_iter().flatten().map(|it| &self.entries[*it]);
        let exact = exact.filter(is_here).find(|it| it.token == found.resource.token() && !it.is_obsolete);
        if exact.is_some() {
            return exact;
        }
        let positions = found.identifier.split('|').chain(arn).filter_map(|it| self.by_tail.get(&tail(it))).flatten();
        let candidates = positions.map(|it| &self.entries[*it]).filter(is_here);
        let listed = candidates.filter(|listed| match listed.native {
            Some(native) => {
                twins::of(found.type_name()).contains(&native) && has_same_parts(&listed.id, &found.identifier)
            }
            None => listed.is_foreign_entry_of(found, arn),
        });
        listed.min_by_key(|it| (it.token != found.resource.token(), it.id != found.identifier, it.is_obsolete))
    }
}

impl Listed {
    /// Another provider's id is often a mere name, so the service must agree, and the ARN if both have one.
    fn is_foreign_entry_of(&self, found: &Found, arn: Option<&str>) -> bool {
        let own_arn = self.arn.as_deref().or(Some(self.id.as_str()).filter(|it| is_arn(it))).map(without_wildcard);
        let has_same_noun =
            self.token.rsplit(':').next().is_some_and(|it| it.eq_ignore_ascii_case(noun(found.type_name())));
        match own_arn.zip(arn) {
            Some((one, other)) if one == other => return true,
            Some(_) if !has_same_noun => return false,
            _ => {}
        }
        let is_key = |part: &str| is_same(&self.id, part) || own_arn.is_some_and(|it| is_same(it, part));
        let parts: Vec<_> = found.identifier.split('|').collect();
        // Many APIs have a stage `prod`, so the own key of a child counts only together with the keys of its parents.
        let has_all = parts.iter().all(|part| self.id.contains(part) || own_arn.is_some_and(|it| it.contains(part)));
        let mut named = found.resource.primary_identifier().iter().zip(&parts);
        let is_match =
            named.any(|(name, part)| is_key(part) && (parts.len() == 1 || has_all || !is_own(found.resource, name)));
        is_match && (self.has_service_of(found) || is_generated(&self.id))
    }

    /// Compares the module of `aws:route53/zone:Zone`, and the service in the ARN, with the type's service and IAM prefixes.
    fn has_service_of(&self, found: &Found) -> bool {
        let module = self.token.split([':', '/']).nth(1).unwrap_or_default();
        let of_arn = self.arn.as_deref().and_then(|it| it.split(':').nth(2)).unwrap_or(module);
        let own = service(found.type_name()).to_ascii_lowercase();
        let actions = found.resource.handler(Operation::List).into_iter().flat_map(|it| it.permissions.iter());
        let mut prefixes = actions.filter_map(|it| it.split(':').next()).chain([own.as_str()]);
        module.starts_with(&own)
            || prefixes.any(|it| it.eq_ignore_ascii_case(module) || it.eq_ignore_ascii_case(of_arn))
    }
}

fn spans_regions(type_name: &str, listed: &Listed) -> bool {
    existence::is_global(type_name) || listed.native == Some("AWS::DynamoDB::GlobalTable")
}

/// Whether an id looks like `rtb-0a1b2c3d`.
fn is_generated(id: &str) -> bool {
    id.rsplit_once('-').is_some_and(|(_, it)| it.len() >= 8 && it.bytes().all(|it| it.is_ascii_hexdigit()))
}

/// A create can return an ARN where a list returns the name.
fn has_same_parts(one: &str, other: &str) -> bool {
    one.split('|').count() == other.split('|').count()
        && one.split('|').zip(other.split('|')).all(|(a, b)| is_same(a, b))
}

fn is_same(one: &str, other: &str) -> bool {
    one == other || same_resource(one, other)
}

/// Cloud Control ends the ARN of a log group with `:*`.
fn without_wildcard(arn: &str) -> &str {
    arn.trim_end_matches(":*")
}

fn tail(text: &str) -> String {
    without_wildcard(text).rsplit(['/', ':']).next().unwrap_or_default().to_lowercase()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::found::example;
    use super::*;

    fn lists(entry: &Json) -> bool {
        let model = json!({"LogGroupName": "app", "Arn": "arn:aws:logs:eu-west-1:1:log-group:app:*"});
        lists_resource(entry, &example("Logs::LogGroup", "app", &model))
    }

    fn lists_resource(entry: &Json, found: &Found) -> bool {
        let mut entry = entry.clone();
        entry["urn"] = "urn".into();
        let text = json!({"version": 3, "deployment": {"resources": [entry]}}).to_string();
        let utf16: Vec<_> = format!("\u{feff}{text}\r\n").encode_utf16().flat_map(u16::to_le_bytes).collect();
        let mut states = States::default();
        states.add("prod.json", &utf16).unwrap();
        states.file_of(found, &found.model(), "1", "eu-west-1").is_some()
    }

    #[test]
    fn identifiers_are_compared_part_by_part() {
        const SERVICE: &str = "arn:aws:ecs:eu-west-1:1:service/main/web";
        let classic = |token: &str, id: &str, arn: &str| json!({"type": token, "id": id, "outputs": {"arn": arn}});
        let zone = classic("aws:route53/zone:Zone", "Z1", "arn:aws:route53:::hostedzone/Z1");
        let api = classic("aws:apigateway/restApi:RestApi", "abc", "arn:aws:apigateway:eu-west-1::/restapis/abc");
        let stage = classic(
            "aws:apigateway/stage:Stage",
            "ags-abc-prod",
            "arn:aws:apigateway:eu-west-1::/restapis/abc/stages/prod",
        );
        let subnets = classic("aws:rds/subnetGroup:SubnetGroup", "db", "arn:aws:rds:eu-west-1:1:subgrp:db");
        let service =
            json!({"type": "aws-native:ecs:Service", "id": format!("{SERVICE}|arn:aws:ecs:eu-west-1:1:cluster/main")});
        for (entry, type_name, id, expected) in [
            (&zone, "Route53::HostedZone", "Z1", true),
            (&api, "ApiGateway::RestApi", "abc", true),
            (&api, "ApiGateway::Method", "abc|r1|GET", true),
            (&api, "S3::Bucket", "abc", false),
            (&stage, "ApiGateway::Stage", "abc|prod", true),
            (&stage, "ApiGateway::Stage", "xyz|prod", false),
            (&subnets, "Neptune::DBSubnetGroup", "db", true),
            (&json!({"type": "aws-native:rds:DbSubnetGroup", "id": "db"}), "DocDB::DBSubnetGroup", "db", true),
            (&service, "ECS::Service", &format!("{SERVICE}|main"), true),
            (&service, "ECS::Service", &format!("{SERVICE}2|main"), false),
        ] {
            assert_eq!(lists_resource(entry, &example(type_name, id, &json!({}))), expected, "{type_name} {id}");
        }
    }

    #[test]
    fn a_state_lists_a_resource_by_id_or_arn() {
        let native = "aws-native:logs:LogGroup";
        let classic = "aws:cloudwatch/logGroup:LogGroup";
        for (entry, expected) in [
            (json!({"type": native, "id": "app"}), true),
            (json!({"type": native, "id": "app", "external": true}), false),
            (json!({"type": native, "id": "app", "outputs": {"__region": "us-east-1"}}), false),
            (
                json!({"type": native, "id": "app", "outputs": {"arn": "arn:aws:logs:eu-west-1:2:log-group:app:*"}}),
                false,
            ),
            (
                json!({"type": "aws-native:index:ExtensionResource", "id": "app", "outputs": {"type": "AWS::Logs::LogGroup"}}),
                true,
            ),
            (json!({"type": classic, "id": "app", "outputs": {"arn": "arn:aws:logs:eu-west-1:1:log-group:app"}}), true),
            (json!({"type": "aws:s3/bucket:Bucket", "id": "app", "outputs": {"arn": {"ciphertext": "x"}}}), false),
        ] {
            assert_eq!(lists(&entry), expected, "{entry}");
        }
    }

    #[test]
    fn errors_have_the_place_and_no_value() {
        for (text, expected) in [
            ("{\n\"deployment\": ", "s.json:2:14: the file is not valid JSON"),
            (
                r#"{"deployment": {"resources": "hunter2"}}"#,
                "s.json:1:38: the file does not have the structure of a Pulumi state",
            ),
            (r#"{"resources": []}"#, "s.json is not a Pulumi state, because it has no `deployment`"),
        ] {
            assert_eq!(States::default().add("s.json", text.as_bytes()).unwrap_err().message, expected);
        }
    }
}
