//! Checks that we suppress the same diffs as the Go provider's property transforms, using its recorded RPCs.
//!
//! Set `FACTS` to the directory that contains `reference/recorded.jsonl.gz`.
#![allow(clippy::unwrap_used, clippy::panic, clippy::disallowed_methods, reason = "tests panic on failure")]
#![allow(clippy::print_stdout, reason = "prints counts")]

use std::collections::BTreeSet;

use lifecycle::state::refresh;
use protocol::codec::{DecodeOptions, EncodeOptions, decode, encode};
use serde_json::Value as Json;
use value::Map;

use crate::support::recording::records;

const CONSTANT: &str = "the transform is a constant that matches neither value";
const WRITE_ONLY: &str = "the schema calls it write-only, and yet it is returned";
const MEANINGLESS: &str = "both values transform to the same meaningless string";
const SIBLINGS: &str = "the rule's result does not depend on the value";
const CASE: &str = "an unanchored pattern, and a difference in case";
const REVERSED: &str = "the transform turns an ARN into an id, but here the read of an updatable id is the ARN";

/// Diffs that the Go provider suppresses and we report, with reasons.
const NOT_SUPPRESSED: [(&str, &str); 31] = [
    ("directconnect:Connection/transform-lagId", REVERSED),
    ("directconnect:PrivateVirtualInterface/transform-connectionId", REVERSED),
    ("directconnect:PublicVirtualInterface/transform-connectionId", REVERSED),
    ("directconnect:TransitVirtualInterface/transform-connectionId", REVERSED),
    ("efs:FileSystem/transform-replicationConfiguration.destinations.*.fileSystemId", REVERSED),
    ("directconnect:Connection/transform-location", CONSTANT),
    ("directconnect:Lag/transform-location", CONSTANT),
    ("dms:Endpoint/transform-extraConnectionAttributes", CASE),
    ("ec2:Eip/transform-domain", CONSTANT),
    ("ec2:SecurityGroupEgress/transform-fromPort", SIBLINGS),
    ("ec2:SecurityGroupEgress/transform-toPort", SIBLINGS),
    ("ec2:SecurityGroupIngress/transform-fromPort", SIBLINGS),
    ("ec2:SecurityGroupIngress/transform-toPort", SIBLINGS),
    ("ec2:SubnetCidrBlock/transform-ipv6CidrBlock", MEANINGLESS),
    ("efs:FileSystem/transform-kmsKeyId", CONSTANT),
    (
        "kinesisanalyticsv2:Application/transform-applicationConfiguration.applicationEncryptionConfiguration.keyId",
        CONSTANT,
    ),
    ("mediaconnect:RouterInput/transform-maintenanceConfiguration.preferredDayTime.time", MEANINGLESS),
    ("mediaconnect:RouterOutputResource/transform-maintenanceConfiguration.preferredDayTime.time", MEANINGLESS),
    ("neptune:DbCluster/transform-snapshotIdentifier", WRITE_ONLY),
    ("neptune:DbCluster/transform-sourceDbClusterIdentifier", WRITE_ONLY),
    ("neptune:DbInstance/transform-dbSnapshotIdentifier", WRITE_ONLY),
    ("rds:DbCluster/transform-enableHttpEndpoint", SIBLINGS),
    ("rds:DbCluster/transform-snapshotIdentifier", WRITE_ONLY),
    ("rds:DbCluster/transform-sourceDbClusterIdentifier", WRITE_ONLY),
    ("rds:DbInstance/transform-dbSnapshotIdentifier", WRITE_ONLY),
    ("rds:DbInstance/transform-sourceDbInstanceAutomatedBackupsArn", WRITE_ONLY),
    ("rds:DbInstance/transform-sourceDbInstanceIdentifier", WRITE_ONLY),
    ("rds:Integration/transform-kmsKeyId", MEANINGLESS),
    ("redshift:Integration/transform-kmsKeyId", MEANINGLESS),
    ("route53:RecordSet/transform-aliasTarget.dnsName", MEANINGLESS),
    ("s3files:FileSystem/transform-kmsKeyId", CONSTANT),
];

#[test]
#[ignore = "needs FACTS=DIR"]
fn suppresses_the_same_diffs_as_the_go_provider() {
    let records = records("{\"id\":\"diff/");
    let (mut explained, mut left, mut used) = (0, Vec::new(), BTreeSet::new());
    for record in records.filter(|record| record["id"].as_str().unwrap().contains("/transform-")) {
        let (id, request) = (record["id"].as_str().unwrap(), &record["req"]);
        let Some(resource) = generated::resource(id.split('/').nth(1).unwrap()) else { continue };
        if record["res"]["ok"]["changes"] != "DIFF_NONE" {
            continue;
        }
        let (inputs, mut live) = (decoded(&request["old_inputs"]), decoded(&request["olds"]));
        live.remove("__inputs");
        if refresh(resource, &inputs, &live, &live).inputs == inputs {
            explained += 1;
            continue;
        }
        let path = id.rsplit_once('-').unwrap().0.trim_start_matches("diff/aws-native:");
        match NOT_SUPPRESSED.iter().find(|(known, _)| *known == path) {
            Some((known, _)) => drop(used.insert(*known)),
            None => left.push(id.to_owned()),
        }
    }
    println!("{explained} explained");
    assert!(left.is_empty(), "{left:#?}");
    assert!(explained >= 222, "{explained}");
    for (path, _) in NOT_SUPPRESSED {
        assert!(used.contains(path), "stale entry {path}");
    }
}

/// Decodes a recorded struct, including secrets and unknowns.
fn decoded(json: &Json) -> Map {
    let props = value::json::from_json(json).as_object().cloned().unwrap_or_default();
    decode(&encode(&props, EncodeOptions::KEEP), DecodeOptions::KEEP).unwrap()
}
