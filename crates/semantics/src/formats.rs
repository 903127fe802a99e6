//! The smaller tables.

use std::collections::BTreeMap;

use crate::declare::{choices, records};
use crate::names::{CfnType, Condition, Member, Path, Refers, Template};

choices! {
    /// `seen` if the source reports the behavior on AWS, `handler` if it was read in the handler's source.
    Evidence { Seen, Handler, Inferred }
    /// What is lost with a resource.
    Class { Store, Identity, Machine }
}

records! {
    /// A row of `equivalents.yaml`.
    Equivalent {
        /// Resources of this package as MODULE:TYPE, or inputs of them as MODULE:TYPE.INPUT.
        r#use: Vec<String>,
        source: String,
        evidence: Evidence,
    }

    /// `existence.yaml`.
    #[derive(Default)]
    Existence {
        global: Vec<CfnType>,
        organization_wide: Vec<CfnType>,
        stateful: BTreeMap<CfnType, Class>,
        stateless_with: BTreeMap<CfnType, Path>,
        must_be_empty: Vec<CfnType>,
        deletion_protections: BTreeMap<Path, Vec<String>>,
        derived_identifiers: BTreeMap<CfnType, Template>,
        name_or_arn_parts: BTreeMap<CfnType, Template>,
        creation_stamps: Vec<StampCall>,
        stateless: BTreeMap<String, Vec<String>>,
    }
    StampCall { r#type: CfnType, service: String, request: StampRequest, result: String }

    /// A row of `names.yaml`.
    NameRule {
        /// A Java regular expression that a name must match, in addition to the schema's and the one in service-names.tsv.
        pattern: Option<String>,
        /// Inputs, as NAME or NAME=VALUE, beside which no name is generated.
        excluded_by: Vec<Condition> = default,
        /// The path of an input that also names the resource. If it is set, no name is generated, and changing it replaces the resource.
        nested: Option<Path>,
        /// An input that the name must equal, if it is set.
        copy_of: Option<Path>,
        /// The input with the zone id, or with a name that contains it, which precedes the suffix in the schema's pattern.
        zone_of: Option<Path>,
        source: String,
        evidence: Evidence,
    }

    /// `replacement.yaml`.
    #[derive(Default)]
    Replacement {
        unconstrained: Vec<CfnType>,
        singletons: Vec<CfnType>,
        singleton_suffixes: Vec<String>,
        exclusive_by_default: Vec<Path>,
        exclusive: BTreeMap<CfnType, Vec<Path>>,
    }

    /// A row of `shared-lists.yaml`.
    SharedList {
        r#type: CfnType,
        path: Path,
        key: Vec<Member> = default,
        caseless: Vec<Member> = default,
        filled_in: Option<Member>,
        alias: Option<Member>,
        ip_permission: bool = default,
        default: Vec<BTreeMap<Member, String>> = default,
        secret: Vec<Member> = default,
        filled_by: Vec<CfnType>,
        separate: Option<(CfnType, Path)>,
        source: String,
        evidence: Evidence,
    }

    /// `stable-outputs.yaml`.
    #[derive(Default)]
    StableOutputs { always: Vec<Path>, fixed: BTreeMap<CfnType, Vec<Path>>, dependent: BTreeMap<CfnType, Dependent> }
    Dependent { outputs: Vec<Path>, inputs: Vec<Path> }
}

/// A request of the AWS JSON protocol, or a GET.
#[derive(serde::Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(untagged, deny_unknown_fields, expecting = "`target`, `version` and `body`, or `action` and `path`")]
#[allow(missing_docs, reason = "the table explains its fields")]
pub enum StampRequest {
    Json { target: String, version: String, body: String },
    Get { action: String, path: String },
}

impl Refers for StampRequest {}
