//! Presents a discovery as a table, as JSON, or as the warnings of a conversion.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle::model::existence;
use serde_json::{Value as Json, json};

use super::Discovery;
use super::cause::Cause;
use super::coverage::Status;
use super::found::{SECRET_ID, service};
use super::reasons::Reason;
use super::record::Record;
use super::selection::Owner;
use crate::diagnostic::{Diagnostics, warning};
use crate::template::stack_name;

const MAX_EXAMPLES_LENGTH: usize = 60;
/// The most problems that a conversion warns about one by one.
const MAX_WARNINGS: usize = 20;

impl Discovery {
    fn left_out(&self) -> impl Iterator<Item = (&Record, &Reason)> {
        let selected = self.records.iter().filter(|it| it.verdict.is_selected);
        selected.filter_map(|it| Some((it, it.verdict.left_out.as_ref()?)))
    }

    pub(crate) fn json(&self) -> Json {
        let kept = self.kept().map(|position| {
            let Record { found, name, .. } = &self.records[position];
            json!({"type": found.type_name(), "token": found.resource.token(), "id": found.identifier, "name": name})
        });
        let left_out = self.left_out().map(|(Record { found, verdict, .. }, Reason { owner, detail, is_inherited, .. })| {
            let id = if verdict.has_secret_id { SECRET_ID } else { &found.identifier };
            json!({"type": found.type_name(), "id": id, "owner": owner, "detail": detail, "throughParent": is_inherited})
        });
        json!({
            "account": self.account,
            "region": self.region,
            "complete": self.is_complete(),
            "stopped": self.stopped,
            "resources": kept.collect::<Json>(),
            "leftOut": left_out.collect::<Json>(),
            "problems": Vec::from_iter(self.open_problems()),
            "types": self.coverage(),
            "notSearched": {"unlisted": self.plan.unlisted, "onRequest": self.plan.on_request, "unsupported": self.selection.unsupported},
            "deniedRegions": self.denied_regions,
        })
    }

    pub(crate) fn table(&self) -> String {
        let mut types = BTreeMap::<_, Vec<_>>::new();
        self.kept().for_each(|it| {
            types.entry(self.records[it].found.type_name()).or_default().push(self.records[it].name.as_str())
        });
        let width = types.keys().map(|name| name.len()).max().unwrap_or_default();
        let mut lines = Vec::from_iter((!types.is_empty()).then(|| format!("{:width$}  Count  Names", "Type")));
        lines
            .extend(types.iter().map(|(name, names)| format!("{name:width$}  {:5}  {}", names.len(), examples(names))));
        lines.extend((!types.is_empty()).then(String::new));

        let (account, region) = (&self.account, &self.region);
        lines.push(format!("Found {} in account {account}, region {region}.", count(self.kept().count(), "resource")));

        let reasons = self.reasons();
        if !reasons.is_empty() {
            lines.push("\nLeft out:".to_owned());
            lines.extend(reasons.iter().map(|line| format!("  {line}")));
        }

        let unsearched = self.unsearched(true);
        if !unsearched.is_empty() {
            lines.push("\nNot searched:".to_owned());
            lines.extend(unsearched.iter().map(|line| format!("  {line}")));
        }

        let unused = self.problems.iter().filter(|it| it.cause == Cause::Unavailable);
        let unused =
            Vec::from_iter(unused.filter_map(|it| it.subject.type_name()).map(service).collect::<BTreeSet<_>>());
        if !unused.is_empty() {
            lines.push(format!("\nNot enabled in this account: {}. `--json` has their errors.", unused.join(", ")));
        }
        lines.extend(self.denied_regions().map(|line| format!("\nNot in use: {line}.")));

        let gaps = self.gaps();
        if !gaps.is_empty() {
            lines.push("\nNo search finds more of these; add what is missing with `--resource TYPE=ID`:".to_owned());
            lines.extend(gaps.iter().map(|line| format!("  {line}")));
        }

        if !self.is_complete() {
            lines.push("\nThe result is partial:".to_owned());
            lines.extend(self.stopped.iter().map(|cause| format!("  The search stopped early: {cause}")));
            lines.extend(self.open_problems().map(|it| format!("  {}\n    next step: {}", it.summary(), it.help())));
        }

        lines.join("\n") + "\n"
    }

    /// Returns a line for each cause that keeps types from being searched. A type of `--type` is among the gaps instead.
    fn unsearched(&self, with_requests: bool) -> Vec<String> {
        let unsupported = Vec::from_iter(self.selection.unsupported.iter().copied());
        let mut groups =
            vec![(&self.plan.unlisted, "cannot be listed"), (&unsupported, "Cloud Control does not manage")];
        if with_requests {
            groups.push((&self.plan.on_request, "`--type` must name"));
        }
        let mut lines = Vec::new();
        for (types, cause) in groups {
            let types = Vec::from_iter(types.iter().copied().filter(|it| !self.selection.named_types.contains(it)));
            if !types.is_empty() {
                let names =
                    if self.selection.is_whole { "`discover --json` lists them".to_owned() } else { types.join(", ") };
                lines.push(format!("{} that {cause}: {names}", count(types.len(), "type")));
            }
        }
        lines
    }

    fn denied_regions(&self) -> Option<String> {
        if self.denied_regions.is_empty() {
            return None;
        }
        Some(format!("a service control policy denies the list of stacks in {}", self.denied_regions.join(", ")))
    }

    /// Returns a line for each type with a gap that neither permissions nor another run can close.
    fn gaps(&self) -> Vec<String> {
        let gaps = self.coverage().into_iter().filter(|it| it.needs_a_line);
        let status = |status| if status == Status::Partly { "partly searched" } else { "not searched" };
        gaps.map(|it| format!("{}: {}: {}", it.r#type, status(it.status), it.reason.unwrap_or_default())).collect()
    }

    /// Returns a line for each reason, with the flag or the command that gets those resources.
    fn reasons(&self) -> Vec<String> {
        let mut counts = BTreeMap::<_, (usize, usize)>::new();
        for (_, reason) in self.left_out() {
            let (all, inherited) = counts.entry((reason.owner, &reason.detail)).or_default();
            (*all, *inherited) = (*all + 1, *inherited + usize::from(reason.is_inherited));
        }

        let line = |((owner, detail), (all, inherited)): ((Owner, &String), (usize, usize))| {
            let parts =
                if inherited > 0 { format!(", {inherited} of them as parts of its resources") } else { String::new() };
            match owner {
                Owner::Aws => format!("{all} created by AWS: {detail} (--include aws)"),
                Owner::Account => format!("{all} for {detail}{parts} (--include account)"),
                Owner::Controller => format!("{all} run by {detail}{parts} (--include controller)"),
                Owner::Region => format!("{all} in {detail} (--region)"),
                Owner::Excluded => format!("{all} with the tag {detail}{parts} (--exclude-tag)"),
                Owner::Unsupported => format!("{all} that no program can declare: {detail}"),
                Owner::Pulumi => format!("{all} in the Pulumi state {detail}{parts} (--include pulumi)"),
                Owner::Cloudformation => format!(
                    "{all} owned by the stack {}{parts}; adopt it with `pulumi convert --from cloudformation --language \
                     LANGUAGE --out DIR -- --stack {}{}`",
                    stack_name(detail),
                    shlex::try_quote(detail).unwrap_or_default(),
                    if detail.starts_with("arn:") { String::new() } else { format!(" --region {}", self.region) },
                ),
            }
        };
        counts.into_iter().map(line).collect()
    }

    /// Warns about whatever makes a program or an import differ from the selection.
    pub(super) fn warn(&self, diagnostics: &mut Diagnostics) {
        let reasons = self.reasons();
        if !reasons.is_empty() {
            let message = format!("some resources are left out:\n  {}", reasons.join("\n  "));
            diagnostics.report(warning(
                None,
                message,
                "to manage them here, use the flag or the command on their line",
            ));
        }

        let shared = self.kept().filter(|it| self.records[*it].verdict.shared_with.is_some());
        let shared: Vec<_> = shared.map(|it| self.records[it].name.as_str()).collect();
        if !shared.is_empty() {
            let message = format!(
                "another stack or owner also manages {}: {}",
                count(shared.len(), "resource"),
                shared.join(", ")
            );
            let help = "retain and remove them there, or a deletion in either stack deletes them for both";
            diagnostics.report(warning(None, message, help));
        }

        let gaps = self.gaps();
        if !gaps.is_empty() {
            let message = format!("the search may have missed resources:\n  {}", gaps.join("\n  "));
            diagnostics.report(warning(None, message, "add each with `--resource TYPE=ID`"));
        }

        let unsearched = self.unsearched(false);
        if !unsearched.is_empty() {
            let message = format!("some types were not searched:\n  {}", unsearched.join("\n  "));
            diagnostics.report(warning(
                None,
                message,
                "add a resource that cannot be listed with `--resource TYPE=ID`",
            ));
        }

        if let Some(message) = self.denied_regions()
            && self.kept().any(|it| existence::is_global(self.records[it].found.type_name()))
        {
            let help = "if a stack there is older than the policy, remove its global resources, such as roles, from the program";
            diagnostics.report(warning(None, message, help));
        }

        for problem in self.open_problems().take(MAX_WARNINGS) {
            diagnostics.report(warning(None, problem.summary(), problem.help()));
        }
        if !self.is_complete() {
            let cause = self.stopped.clone().unwrap_or_else(|| count(self.open_problems().count(), "problem"));
            let help = "`pulumi-converter-cloudformation discover` with the same filters lists every problem";
            diagnostics.conclude(warning(None, format!("the discovery is partial: {cause}"), help));
        }
    }
}

pub(super) fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

/// Lists the first few names.
pub(super) fn examples(names: &[&str]) -> String {
    let mut length = 0;
    let fits = |name: &&&str| {
        length += name.len() + ", ".len();
        length <= MAX_EXAMPLES_LENGTH
    };
    let shown = names.iter().take_while(fits).count().max(1).min(names.len());
    names[..shown].join(", ") + if shown < names.len() { ", …" } else { "" }
}
