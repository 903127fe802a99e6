//! Checks the table against resources that CloudFormation created on AWS, in `$FACTS/reference/live-models.jsonl.gz`.
//!
//! A recording has the evaluated template properties (`declared`) and the model (`live`), but not the physical id.
//! That appears only where another recorded resource declares it.

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader};
use std::path::PathBuf;

use super::*;

struct Recording {
    name: String,
    resource: Resource,
    declared: Json,
    live: Json,
    identifier: String,
}

impl Recording {
    /// Returns `None` if the table does not know the physical id.
    fn physical_id(&self) -> Option<String> {
        let parts = parts(self.resource, &|name| self.declared.get(name).is_some())?;
        // Without an identifier to fall back on, as in a program's outputs.
        for part in &parts {
            if let Part::Property(name) = part {
                assert!(scalar(&self.live, name).is_some(), "{}: AWS did not return {name}", self.name);
            }
        }
        evaluate(self.resource, &parts, &self.identifier, &self.live)
    }
}

#[allow(clippy::disallowed_methods, reason = "the recordings are located through the environment")]
fn recordings() -> Vec<Recording> {
    let folder = std::env::var("FACTS").expect("set FACTS=DIR; see docs/dev/testing.md");
    let path = PathBuf::from(folder).join("reference/live-models.jsonl.gz");
    let file = std::fs::File::open(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let mut recordings = Vec::new();
    for line in BufReader::new(flate2::read::MultiGzDecoder::new(file)).lines() {
        let mut record: Json = serde_json::from_str(&line.unwrap()).unwrap();
        let name = record["id"].as_str().unwrap().to_owned();
        let resource = generated::resource_by_cfn(record["type"].as_str().unwrap()).expect(&name);
        let parts: Option<Vec<_>> =
            identifier_properties(resource).iter().map(|path| scalar(&record["live"], path)).collect();
        let identifier = parts.expect(&name).join("|");
        recordings.push(Recording {
            name,
            resource,
            declared: record["declared"].take(),
            live: record["live"].take(),
            identifier,
        });
    }
    recordings
}

#[test]
#[ignore = "needs FACTS=DIR"]
#[allow(clippy::print_stdout, reason = "reports the counts")]
fn recorded_resources_are_found_by_their_physical_id() {
    let recordings = recordings();
    let (mut direct, mut differing, mut listed, mut unknown) = (0, 0, Vec::new(), Vec::new());
    for recording in &recordings {
        let Recording { name, resource, declared, live, identifier } = recording;
        let physical_id = recording.physical_id().unwrap_or_else(|| {
            unknown.push(resource.cfn_type());
            "app-Generated-1A2B3C".to_owned()
        });
        differing += usize::from(physical_id != *identifier);
        let mut account = account();
        if let ["arn", _, _, region, id, ..] = *identifier.split(':').collect::<Vec<_>>() {
            (account.region, account.id) = (region.to_owned(), id.to_owned());
        }
        if identifiers(*resource, &physical_id, &|path| scalar(declared, path), &account).first() == Some(identifier) {
            direct += 1;
        } else {
            assert!(matches(*resource, &physical_id, identifier, live), "{name}: {physical_id} is not {identifier}");
            listed.push(resource.cfn_type());
        }
        for other in recordings.iter().filter(|other| other.resource.cfn_type() == resource.cfn_type()) {
            let is_match = matches(*resource, &physical_id, &other.identifier, &other.live);
            assert!(!is_match || other.identifier == *identifier, "{name} matches {}", other.name);
        }
    }
    println!(
        "{} recordings, {differing} with another physical id, {direct} found by the first candidate",
        recordings.len()
    );
    assert_eq!(listed, ["AWS::EC2::SecurityGroup"], "found only by listing");
    assert_eq!(unknown, [""; 0], "unknown physical id");
}

/// Compares the table with values of `Ref` that CloudFormation resolved, such as the `ResourceId` of a method.
#[test]
#[ignore = "needs FACTS=DIR"]
#[allow(clippy::print_stdout, reason = "reports the counts")]
fn recorded_references_use_the_physical_id() {
    let recordings = recordings();
    let mut confirmed = BTreeSet::new();
    for target in recordings.iter().filter(|target| target.resource.primary_identifier().len() > 1) {
        let Some(physical_id) = target.physical_id().filter(|id| *id != target.identifier) else { continue };
        for source in recordings.iter().filter(|source| source.resource.cfn_type() != target.resource.cfn_type()) {
            let declared = source.declared.to_string();
            assert!(!declared.contains(&target.identifier), "{} has the identifier of {}", source.name, target.name);
            // A value from the target's own template could be a literal in both places.
            let is_generated = physical_id.len() > 5 && !target.declared.to_string().contains(&physical_id);
            if is_generated && declared.contains(&physical_id) {
                confirmed.insert(target.resource.cfn_type());
            }
        }
    }
    println!("confirmed by references: {confirmed:?}");
    assert!(confirmed.contains("AWS::ApiGateway::Resource"), "{confirmed:?}");
}
