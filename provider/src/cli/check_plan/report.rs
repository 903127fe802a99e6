//! The text that `check-plan` prints.

use std::collections::BTreeSet;

use aws::config::consent;
use lifecycle::diagnostics::{Argument, Pulumi};

use super::judge::{Cause, Findings, Loss};
use crate::cli::project::PACKAGE;
use crate::stack::data_loss;

pub(super) fn format(findings: &Findings, stack: Option<&str>, is_strict: bool) -> String {
    let Findings { losses, risks, exemptions } = findings;
    let severity = if is_strict { "error" } else { "warning" };
    let mut lines = Vec::from_iter(risks.iter().map(|risk| format!("{severity}: {risk}")));
    if is_strict && !risks.is_empty() {
        lines.push(format!("To accept such a risk, list the resource's logical name in `{PACKAGE}:allowDataLoss`."));
    }
    if losses.is_empty() {
        lines.push("No consent is missing.".to_owned());
        return lines.join("\n") + "\n";
    }

    let pulumi = Pulumi::for_stack(stack);
    lines.extend(losses.iter().map(describe));
    lines.push(String::new());
    let causes = [Cause::Removed, Cause::Replaced, Cause::ReplacedEarlier];
    let causes = causes.into_iter().filter(|cause| losses.iter().any(|loss| loss.cause == *cause));
    lines.extend(causes.map(|cause| how_to_keep(cause, pulumi)));
    lines.push("Otherwise, run the command of each loss that you accept, and commit the stack's file:".to_owned());
    lines.extend(losses.iter().map(|loss| format!("    {}", command(loss, pulumi))));

    let mut names = BTreeSet::from_iter(losses.iter().filter(|loss| loss.is_exemptible).map(|loss| loss.urn.name()));
    if !names.is_empty() {
        names.extend(exemptions.iter().map(String::as_str));
        lines.push(format!(
            "\nTo allow the removals in every stack instead, put this under `config` in Pulumi.yaml until all have \
             deployed it:\n    {PACKAGE}:allowDataLoss: {{value: {}}}\n\
             A stack's own `allowDataLoss` hides that list, so add the names there too.",
            serde_json::json!(names)
        ));
        if !losses.iter().all(|loss| loss.is_exemptible) {
            lines.push("The losses that the list omits still need their commands.".to_owned());
        }
    }
    lines.join("\n") + "\n"
}

fn describe(Loss { urn, record, cause, label, .. }: &Loss) -> String {
    let cause = match cause {
        Cause::Removed => format!("The program no longer declares {label}."),
        Cause::Replaced => format!("The plan replaces {label}."),
        Cause::ReplacedEarlier => format!("An earlier run replaced {label}, and this one deletes it."),
    };
    let facts = [
        data_loss::unreviewed(&record.type_name).filter(|_| record.class.is_some()),
        record.since.and_then(data_loss::age),
        record.missing_snapshot.map(data_loss::no_snapshot),
    ];
    let facts: String = facts.into_iter().flatten().flat_map(|fact| [" ".to_owned(), fact]).collect();
    format!("error: data at risk in {}\n  {cause}{facts}", urn.as_str())
}

fn how_to_keep(cause: Cause, pulumi: Pulumi<'_>) -> String {
    match cause {
        Cause::Removed => format!(
            "To keep a removed resource, restore its declaration. If AWS no longer has it, run `{}`.\n\
             A rename needs `aliases`. If a failed run has already created the new resource, an alias no longer helps: \
             restore the old name, and run this command again. Give only the consent that it then prints for the new \
             resource, deploy, and rename afterward.",
            pulumi.refresh()
        ),
        Cause::Replaced => {
            format!("To keep a replaced resource, undo the change that `{}` shows.", pulumi.plain("preview --diff"))
        }
        Cause::ReplacedEarlier => {
            format!("To return to an old resource, take the step that `{}` prints.", pulumi.own("doctor"))
        }
    }
}

fn command(Loss { label, key, digests, .. }: &Loss, pulumi: Pulumi<'_>) -> String {
    let value = consent::format(label, &Vec::from_iter(digests.iter().map(String::as_str)));
    pulumi.set_config(&["--path"], &format!("{PACKAGE}:{}.{key}", consent::SETTING), Argument::Known(&value))
}
