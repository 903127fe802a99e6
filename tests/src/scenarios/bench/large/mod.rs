//! Measures a provider's CPU time for a deployment of one large resource, over gRPC against a scripted Cloud Control.
//!
//! | Kind | Entries | In every scenario, the cloud | In the last scenario, it also |
//! |---|---|---|---|
//! | `ipv4-set` | A WAF IP set's addresses | | Reorders them |
//! | `ipv6-set` | The same for IPv6 | Expands them | Reorders them |
//! | `method-settings` | An API Gateway stage's method settings | | Fills in defaults, and reorders them |
//! | `guardrail-words` | A Bedrock guardrail's words | | Fills in defaults, and reorders them |
//! | `state-machine` | The states in a `definitionString` | | Reformats the JSON |
//! | `suricata-rules` | The lines of a Network Firewall `rulesString` | | |
//! | `dashboard` | The widgets in a `dashboardBody` | | Reformats the JSON |
//! | `cache-behaviors` | A CloudFront distribution's cache behaviors | Fills in defaults | Omits a value of each |
//! | `firewall-domains` | A DNS Firewall list's domains | Omits the list, which is write-only | |
//! | `glue-columns` | A Glue table's columns | Lowercases their names | Fills in a default |
//! | `security-group` | A security group's ingress rules | | Omits a value of each, and reorders them |
//!
//! | Scenario | Change to the program |
//! |---|---|
//! | `unchanged` | None |
//! | `one-edited` | An edit of the entry in the middle |
//! | `all-edited` | An edit of every entry; only for lists of objects |
//! | `inserted` | A new first entry |
//! | `reordered`, `completed`, `omitted` or `reformatted` | The edit of `one-edited`; only for kinds with an entry in the last column above |
//!
//! Each run creates a new resource, and then measures Check, Diff, the preview's Update and the Update if there is a
//! change, and a refresh's Read.
//! The time is the sum of the threads' nanosecond clocks, from an idle process to an idle process.
//! A figure is the median of three runs, in which the sizes and the providers take turns.
//! One process serves all rows, and deploys a small resource of each kind first.
//!
//! The RPCs come over gRPC, without an engine.
//! Cloud Control is a script, whose handlers succeed in the response to the submission, and which rejects a desired
//! state or a patch over 262,144 characters.
//! Its alterations stand for those of services; not all are recorded for these types.
//! A run is complete if it ends within 60 s, Diff does not contradict the scenario, and the cloud has the program's
//! entries at the end.
//! Otherwise the report shows a dash, and the reason follows its table.
//! The Go provider has a Glue table only if it is built from recent schemas.

mod alteration;
mod cloud;
mod kinds;
mod session;
mod stopwatch;

use std::fmt;
use std::path::PathBuf;

use anyhow::Result;
use serde_json::Value as Json;

use super::median;
use alteration::Alteration;
use kinds::{Entry, KINDS, Kind};
use session::Subject;

/// CPU milliseconds, or the reason why the provider did not complete the deployment.
pub type Cost = Result<f64, String>;

/// A kind of resource in one scenario. It is displayed as `kind/scenario`.
#[derive(Clone, Copy)]
pub struct Case {
    kind: &'static Kind,
    scenario: Scenario,
}

/// The providers under measurement. Each keeps its process from case to case.
pub struct Providers(Vec<Subject>);

#[derive(Clone, Copy, PartialEq)]
enum Scenario {
    Unchanged,
    /// The entry in the middle is edited.
    OneEdited,
    AllEdited,
    /// A new entry comes first.
    Inserted,
    /// Like `OneEdited`, and the cloud also applies [`Kind::altered`].
    Altered,
}

/// The large value in two successive programs.
struct Values {
    old: Json,
    new: Json,
}

impl Case {
    /// Every kind, in each scenario that applies to it.
    pub fn all() -> impl Iterator<Item = Self> {
        let scenarios =
            [Scenario::Unchanged, Scenario::OneEdited, Scenario::AllEdited, Scenario::Inserted, Scenario::Altered];
        let cases = KINDS.iter().flat_map(move |kind| scenarios.map(|scenario| Self { kind, scenario }));
        cases.filter(|case| match case.scenario {
            Scenario::Unchanged | Scenario::OneEdited | Scenario::Inserted => true,
            Scenario::AllEdited => case.values(1).old[0].is_object(),
            Scenario::Altered => !case.kind.altered.is_empty(),
        })
    }

    /// The largest number of entries to measure, which is a multiple of ten.
    #[must_use]
    pub fn size(self) -> usize {
        self.kind.size
    }

    fn values(self, size: usize) -> Values {
        let old: Vec<_> = (1..=size).map(|number| Entry { number, edits: 0 }).collect();

        let mut new = old.clone();
        match self.scenario {
            Scenario::Unchanged => {}
            Scenario::OneEdited | Scenario::Altered => new[size / 2].edits = 1,
            Scenario::AllEdited => new.iter_mut().for_each(|entry| entry.edits = 1),
            Scenario::Inserted => new.insert(0, Entry { number: 0, edits: 0 }),
        }

        Values { old: (self.kind.value)(&old), new: (self.kind.value)(&new) }
    }

    /// Turns the large value as it was written into the value that the cloud returns.
    fn alter(self, value: &mut Json) {
        let altered: &[Alteration] = if self.scenario == Scenario::Altered { self.kind.altered } else { &[] };
        for alteration in self.kind.always.iter().chain(altered) {
            alteration.apply(value);
        }
    }
}

impl fmt::Display for Case {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let alterations: Vec<_> = self.kind.altered.iter().map(Alteration::name).collect();
        let alterations = alterations.join("+");
        let scenario = match self.scenario {
            Scenario::Unchanged => "unchanged",
            Scenario::OneEdited => "one-edited",
            Scenario::AllEdited => "all-edited",
            Scenario::Inserted => "inserted",
            Scenario::Altered => alterations.as_str(),
        };
        write!(formatter, "{}/{scenario}", self.kind.name)
    }
}

impl Providers {
    /// Starts no process yet.
    #[must_use]
    pub fn new(binaries: &[PathBuf]) -> Self {
        Self(binaries.iter().cloned().map(Subject::new).collect())
    }

    /// Returns each provider's median cost, for each of `sizes`. A size is a number of entries, and at least 1.
    ///
    /// The sizes and the providers take turns, so all see the same machine speed.
    ///
    /// # Errors
    ///
    /// A provider cannot be started or configured.
    pub async fn measure<const N: usize>(
        &mut self,
        case: Case,
        sizes: [usize; N],
        runs: usize,
    ) -> Result<[Vec<Cost>; N]> {
        let values = sizes.map(|size| case.values(size));
        let mut by_size: [Vec<Result<Vec<f64>, String>>; N] = sizes.map(|_| vec![Ok(Vec::new()); self.0.len()]);

        for _ in 0..runs {
            for (values, by_provider) in values.iter().zip(&mut by_size) {
                for (provider, samples) in self.0.iter_mut().zip(by_provider) {
                    let Ok(completed) = &mut *samples else { continue };
                    match provider.run(case, values).await? {
                        Ok(milliseconds) => completed.push(milliseconds),
                        Err(reason) => *samples = Err(reason),
                    }
                }
            }
        }

        Ok(by_size.map(|by_provider| by_provider.into_iter().map(|samples| samples.map(median)).collect()))
    }
}
