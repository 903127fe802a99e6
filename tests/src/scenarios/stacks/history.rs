//! A stack history, and its text form: one step per line, as JSON, and comments after `#`.

use std::fmt;
use std::str::FromStr;

use anyhow::Context;
use serde::{Deserialize, Serialize};

use super::exception::Exception;
use super::kind::Kind;
use super::program::{Node, Program, Setting};

/// Edits, faults and commands. A step that does not apply, or would make the program invalid, is skipped.
#[derive(Debug, Clone)]
pub struct History(pub(super) Vec<Step>);

/// The first number of a step is a slot of the program.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Step {
    /// With a name and the slot that it refers to.
    Add(usize, Kind, u8, Option<usize>),
    Remove(usize),
    Name(usize, u8),
    Fixed(usize, u8),
    Edit(usize, u8),
    /// Another logical name, with an alias or without.
    Rename(usize, bool),
    Toggle(usize, Setting),
    /// Another region in the stack's config.
    Region,
    /// Another `AWS_REGION`.
    ShellRegion,
    /// The providers start or stop taking their region from `AWS_REGION`.
    RegionSource,
    Version,
    JournalOff,
    /// The state loses its record of regions and accounts, like that of the Go provider.
    ForgetLocations,
    /// Someone stores an object in the bucket.
    Fill(usize),
    /// Another stack imports and changes a resource of this slot's kind that the stack has released.
    Neighbor(usize),
    /// Another stack deploys the resources with explicit names in the second account.
    SecondAccount,
    /// A command with the credentials of the second account.
    WrongAccount(Operation),
    /// Someone changes the resource by hand.
    Manual(usize),
    /// Someone creates a resource with the name in this slot.
    Foreign(usize),
    /// The same, and the program imports it in the next run.
    Adopt(usize),
    /// It applies to the next run.
    Fault(usize, Fault),
    Up(Flavor),
    /// How the user answers refusals from now on.
    Answer(Answer),
    /// After a run that ended with a refusal: the same as `Retry`.
    Respond,
    /// `protectData: false`. No random history has it, because it breaks the invariant about consents.
    Unprotected,
    /// After a failure: the last program that deployed, following the advice.
    Revert,
    /// The same, but an upgrade of the SDK stays.
    RevertKeepingVersion,
    /// After a failure: the same program, following the advice.
    Retry,
    Destroy,
    /// How often a saved history needs an exception.
    Expect(Exception, usize),
}

/// The answer to a refusal to delete a resource of the last program that deployed. Any other resource has no data yet,
/// so the user consents to its loss.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Answer {
    /// Pastes the printed consent, and leaves it in the config. A history starts with this answer.
    Consent,
    /// Undoes the change, and follows the step that keeps the data. Every revert has this answer.
    Keep,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Operation {
    Up,
    Refresh,
    Destroy,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Fault {
    /// A create or update fails without an effect.
    Denied,
    /// A create fails after AWS has made the resource.
    Halfway,
    DeleteDenied,
    /// The user presses Ctrl-C during a create, which later fails without an effect.
    Abandoned,
    /// The providers die during a create, update or delete, which AWS then completes.
    ProviderKilled,
    /// The same, together with the engine.
    EngineKilled,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Flavor {
    Plain,
    Refresh,
    ContinueOnError,
    /// The program fails after its last resource.
    Throws,
    Replace(usize),
    Target(usize),
}

impl Fault {
    pub(super) fn is_kill(self) -> bool {
        matches!(self, Self::ProviderKilled | Self::EngineKilled)
    }
}

impl Flavor {
    pub(super) fn is_replace(&self) -> bool {
        matches!(self, Self::Replace(_))
    }

    pub(super) fn is_target(&self) -> bool {
        matches!(self, Self::Target(_))
    }
}

impl Step {
    /// Applies an edit of the program. Other steps change nothing.
    pub(super) fn edit(self, program: &mut Program) {
        let mut edited = program.clone();
        let mut change = |slot: usize, change: &dyn Fn(&mut Node)| edited.nodes.get_mut(&slot).map(change);
        match self {
            Self::Name(slot, name) => _ = change(slot, &|node| node.name = name),
            Self::Fixed(slot, fixed) => _ = change(slot, &|node| node.fixed = fixed),
            Self::Edit(slot, value) => _ = change(slot, &|node| node.edited = value),
            Self::Rename(slot, has_alias) => {
                change(slot, &|node| {
                    node.alias = has_alias.then(|| node.label.clone());
                    node.label.push('x');
                });
            }
            Self::Toggle(slot, setting) => {
                change(slot, &|node| _ = node.settings.remove(&setting) || node.settings.insert(setting));
            }
            Self::Add(slot, kind, name, target) => {
                _ = edited.nodes.entry(slot).or_insert(Node::new(slot, kind, name, target))
            }
            Self::Remove(slot) => _ = edited.nodes.remove(&slot),
            Self::Region => {
                edited.has_other_region ^= true;
                edited.advised_regions.clear();
            }
            Self::RegionSource => {
                edited.is_region_from_shell ^= true;
                edited.advised_regions.clear();
            }
            Self::ShellRegion => edited.has_other_shell_region ^= true,
            Self::Version => edited.has_other_version ^= true,
            _ => {}
        }
        // An import names one resource in one region.
        let imported = |program: &Program, slot| {
            let node = program.nodes.get(slot).filter(|node| node.import.is_some())?;
            Some((program.region_of(node).to_owned(), node.name, node.fixed))
        };
        if edited.is_valid() && edited.nodes.keys().all(|slot| imported(&edited, slot) == imported(program, slot)) {
            *program = edited;
        }
    }
}

impl fmt::Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|step| writeln!(f, "{}", serde_json::to_string(step).map_err(|_| fmt::Error)?))
    }
}

impl FromStr for History {
    type Err = anyhow::Error;

    fn from_str(text: &str) -> anyhow::Result<Self> {
        let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim).enumerate();
        let lines = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
        let steps =
            lines.map(|(index, line)| serde_json::from_str(line).with_context(|| format!("line {}", index + 1)));
        steps.collect::<anyhow::Result<_>>().map(Self)
    }
}
