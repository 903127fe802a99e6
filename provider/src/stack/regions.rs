//! Finds the region in which a resource exists, and plans its move to the provider's.
//!
//! The first row that applies gives the region:
//!
//! | evidence | moves if the provider's `region` differs |
//! |---|---|
//! | the type is global | never |
//! | the state records a region | yes |
//! | the resource's own ARN has one | only if the provider's region has changed |
//! | the resource's old provider, or this one before its change, had one | yes |
//! | none: the provider's region | |
//!
//! A region from the environment moves nothing, so a wrong `AWS_REGION` cannot replace a stack. An ARN alone moves nothing
//! either, so that a switch from the Go provider plans no replacement.

use value::{Map, Urn, Value};

use super::{Entry, Stack};
use crate::config::region::{has_region_format, is_same};
use crate::model::existence;
use crate::model::requests::{Code, DiffResult, Failure};
use crate::resources::Kind;
use crate::state::stored::annotations::Annotations;

/// The engine needs the name of a property that causes a replacement.
const CAUSE: &str = "region";

pub(super) struct Location {
    pub(super) region: String,
    evidence: Evidence,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Evidence {
    Global,
    Recorded,
    /// The settings of this provider or of the one that the resource is leaving.
    Settings,
    Arn,
}

impl Stack<'_> {
    pub(super) fn home(self, type_name: Option<&str>) -> Location {
        let evidence = if type_name.is_some_and(existence::is_global) { Evidence::Global } else { Evidence::Settings };
        Location { region: self.region.to_owned(), evidence }
    }

    pub(super) fn locate(
        self,
        type_name: Option<&str>,
        urn: &Urn,
        id: &str,
        outputs: &Map,
        annotations: &Annotations,
    ) -> Result<Location, Failure> {
        let home = self.home(type_name);
        if home.evidence == Evidence::Global {
            return Ok(home);
        }
        // The name becomes part of a host name.
        let is_label =
            |region: &&String| !region.is_empty() && region.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-');
        if let Some(region) = annotations.region.as_ref().filter(is_label) {
            return Ok(Location { region: region.clone(), evidence: Evidence::Recorded });
        }
        let calls = self.memory.calls();
        let former =
            calls.switches.get(urn.as_str()).or(self.settings.former_region.as_ref()).or(calls.former_region.as_ref());
        let former = former.filter(|former| !is_same(&former.name, self.region) && is_label(&&former.name));
        match (type_name.and_then(|type_name| region_of_arn(type_name, id, outputs)), former) {
            (Some(region), None) if !is_same(region, self.region) => {
                Ok(Location { region: region.to_owned(), evidence: Evidence::Arn })
            }
            (Some(region), _) => Ok(Location { region: region.to_owned(), ..home }),
            (None, Some(former)) if former.is_guess => Err(Failure::Refused {
                code: Code::FailedPrecondition,
                message: format!(
                    "the provider's region changes, and the state does not show in which region {id} exists; deploy with \
                     the old region in `aws-native:region`, run `pulumi refresh` to record it, then change the region"
                ),
            }),
            (None, Some(former)) => Ok(Location { region: former.name.clone(), ..home }),
            (None, None) => Ok(home),
        }
    }

    /// Plans the replacement of a resource whose provider is set to another region, or warns that it stays.
    pub(super) fn plan_move(self, entry: &Entry, result: &mut DiffResult) {
        let Location { region, evidence } = &entry.location;
        if is_same(region, self.region) {
            return;
        }
        let regions = match self.settings.is_region_secret {
            true => ("their old region", "the provider's"),
            false => (region.as_str(), self.region),
        };
        match (entry.kind, evidence) {
            // An object follows its bucket.
            (Kind::Object, _) => {}
            (_, Evidence::Recorded | Evidence::Settings) if self.settings.has_region => {
                result.replaces.push(CAUSE.to_owned());
                result.stables.clear();
                // Names are regional, and a failed create in the new region then loses nothing.
                result.delete_before_replace = false;
                result.warnings_once.push(format!("regional resources move from {} to {} by replacement", regions.0, regions.1));
            }
            _ => result.warnings_once.push(format!(
                "existing resources stay in {}, although new ones are created in {}; to move one, run `pulumi up --replace` \
                 with its URN",
                regions.0, regions.1
            )),
        }
        // The old provider's settings leave the state with this run.
        result.record_only |=
            *evidence == Evidence::Settings && self.memory.calls().switches.contains_key(entry.urn.as_str());
    }

    /// Callers other than the engine keep no stack, so their outputs get a region only once it matters.
    pub(super) fn region_to_record(self, entry: &Entry) -> Option<String> {
        let is_recorded = match entry.location.evidence {
            Evidence::Global | Evidence::Arn => false,
            Evidence::Recorded => true,
            Evidence::Settings => self.journal.claims.is_deployment() || self.settings.former_region.is_some(),
        };
        is_recorded.then(|| entry.location.region.clone())
    }
}

/// The region in the identifier or in the output that has the resource's own ARN.
fn region_of_arn<'a>(type_name: &str, id: &'a str, outputs: &'a Map) -> Option<&'a str> {
    // The ARN of a subscription is in the region of its topic.
    if type_name == "AWS::SNS::Subscription" {
        return None;
    }
    let short_name = type_name.rsplit("::").next()?;
    let is_own =
        |name: &str| name.strip_suffix("Arn").map_or(name == "arn", |stem| stem.eq_ignore_ascii_case(short_name));
    let arns =
        outputs.iter().filter(|(name, _)| is_own(name)).filter_map(|(_, arn): (_, &Value)| arn.unsecret().as_str());
    [id].into_iter()
        .chain(arns)
        .find_map(|arn| arn.strip_prefix("arn:")?.split(':').nth(2).filter(|region| has_region_format(region)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_arn_of_the_resource_itself_gives_its_region() {
        for (type_name, id, name, arn, expected) in [
            ("AWS::SNS::Topic", "arn:aws:sns:eu-west-1:1:t", "arn", "", Some("eu-west-1")),
            ("AWS::Logs::LogGroup", "g", "arn", "arn:aws:logs:eu-west-1:1:log-group:g", Some("eu-west-1")),
            ("AWS::RDS::DBInstance", "d", "dbInstanceArn", "arn:aws:rds:eu-west-1:1:db:d", Some("eu-west-1")),
            ("AWS::KMS::ReplicaKey", "k", "primaryKeyArn", "arn:aws:kms:eu-west-1:1:key/k", None),
            ("AWS::S3::Bucket", "b", "arn", "arn:aws:s3:::b", None),
            ("AWS::Logs::LogGroup", "g", "arn", "arn:aws:logs:evil.example/:1:g", None),
        ] {
            assert_eq!(region_of_arn(type_name, id, &Map::from([(name.to_owned(), arn.into())])), expected, "{arn}");
        }
    }
}
