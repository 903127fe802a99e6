//! Renders the report on one stack as plain text.

use std::fmt::Write as _;

use super::{Finding, StackReport};
use crate::compat::changes::Kind;
use crate::compat::changes::behavior::BehaviorKind;
use crate::compat::changes::deployment::DeploymentKind;
use crate::compat::changes::review::{Category, Entry};
use crate::package::text::visible;

/// The most resources that one line names.
const MAX_NAMES: usize = 3;

const TRANSFORM: &str = "by a rule of AWS";

const HEADINGS: [&str; 4] = [
    "Can replace a resource, or stop managing it",
    "Needs a change to the program",
    "Can fail on AWS",
    "Behaves differently",
];

impl StackReport {
    /// `versions` names the two versions of the schemas.
    pub fn text(&self, versions: &str) -> String {
        let mut text = format!("{versions}, {}\n", counted(self.resources, "resource", ""));
        for (index, heading) in HEADINGS.iter().enumerate() {
            let lines = self.changes.iter().filter(|it| heading_of(&it.entry) == index).map(Finding::line);
            let lines = Vec::from_iter(lines).join("\n  ");
            if !lines.is_empty() {
                let _ = write!(text, "\n{heading}\n  {lines}");
            }
        }
        text += if self.changes.is_empty() { "\nNo listed change affects this stack.\n\n" } else { "\n\n" };

        if self.met > 0 {
            let _ = writeln!(text, "Your values satisfy {}.", counted(self.met, "changed constraint", ""));
        }
        let unchecked = [
            (self.unchecked_rules, "changed rule", " about types or combinations"),
            (self.unchecked_secrets, "change", " to secret inputs"),
            (self.unchecked_extensions, "ExtensionResource", ""),
        ];
        let unchecked =
            unchecked.into_iter().filter(|it| it.0 > 0).map(|(count, noun, rest)| counted(count, noun, rest));
        let unseen = "lookups and code that stops compiling, which the state does not show".to_owned();
        let _ = writeln!(text, "Not checked: {}.", Vec::from_iter(unchecked.chain([unseen])).join("; "));
        text.extend(self.limits.map(|limits| format!("{limits}\n")));
        text
    }
}

impl Finding {
    fn line(&self) -> String {
        let Self { entry, resource_type, urns } = self;
        let names = urns.iter().take(MAX_NAMES).map(|urn| urn.splitn(4, "::").last().unwrap_or_default());
        let mut line = Vec::from_iter(names).join(", ");
        line.extend((urns.len() > MAX_NAMES).then(|| format!(" and {} more", urns.len() - MAX_NAMES)));
        let _ = write!(line, " ({})", resource_type.trim_start_matches("aws-native:"));

        let owner = entry.token.rsplit(':').next().filter(|_| entry.token != *resource_type && !is_rename(entry));
        let path = entry.path.iter().flat_map(|path| path.split('/')).filter(|name| *name != "*");
        let place = Vec::from_iter(owner.into_iter().chain(path)).join(".");
        line.extend((!place.is_empty()).then(|| format!(" {place}")));

        let _ = write!(line, ": {}", entry.label());
        let values = [&entry.before, &entry.after].map(|value| match entry.kind {
            Category::Deployment(DeploymentKind::ComparisonChanged) => value.as_deref().map(comparison),
            _ => value.as_deref(),
        });
        let _ = match values.into() {
            (Some(TRANSFORM), Some(TRANSFORM)) => write!(line, ", by another of AWS's rules"),
            (Some(before), Some(after)) => write!(line, ", {before} → {after}"),
            (Some(before), None) => write!(line, ", was {before}"),
            (None, Some(after)) => write!(line, ", {after}"),
            (None, None) => Ok(()),
        };
        visible(&line).into_owned()
    }
}

/// Puts a stored fact about comparison into words.
fn comparison(fact: &str) -> &str {
    match fact {
        "none" => "exact",
        "equality CaseInsensitive" => "without case",
        _ if fact.starts_with("transform ") => TRANSFORM,
        _ => fact,
    }
}

fn is_rename(entry: &Entry) -> bool {
    entry.kind == Category::Api(Kind::ResourceRenamed)
}

/// Returns a position in [`HEADINGS`].
fn heading_of(entry: &Entry) -> usize {
    use DeploymentKind::{ConstraintChanged, LimitTightened, RemovedByAws, RequiredByAws, ValuesLost};
    match entry.kind {
        Category::Api(
            Kind::ResourceRemoved | Kind::ResourceRenamed | Kind::IdentifierChanged | Kind::NewlyCreateOnly,
        )
        | Category::Behavior(
            BehaviorKind::ResourceRetired | BehaviorKind::HandlerRemoved | BehaviorKind::MayNowReplace,
        ) => 0,
        Category::Api(kind) if kind != Kind::NewlyWriteOnly => 1,
        Category::Deployment(RequiredByAws | RemovedByAws | ValuesLost | LimitTightened | ConstraintChanged) => 2,
        _ => 3,
    }
}

fn counted(count: usize, noun: &str, rest: &str) -> String {
    format!("{count} {noun}{}{rest}", if count == 1 { "" } else { "s" })
}
