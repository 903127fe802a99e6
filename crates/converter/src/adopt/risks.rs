//! Warns about what the release from CloudFormation would lose or change.

use std::collections::{BTreeSet, HashSet};

use super::deployed::Deployed;
use super::masks;
use super::survey::{Finding, Survey, logical_id, qualified};
use crate::diagnostic::{Diagnostic, Diagnostics, warning};
use crate::template::Stack;

/// Reports the risks in a stack and its nested stacks. `deployed` has the templates of the release.
/// Returns the words in them that may have lost characters.
pub(super) fn report(
    (stack, deployed, survey): (&Stack, &Deployed, &Survey),
    parent: Option<&str>,
    diagnostics: &mut Diagnostics,
) -> BTreeSet<String> {
    let mut masked = BTreeSet::new();
    let declared: HashSet<&str> = stack.template.resources.iter().map(logical_id).collect();
    for (name, member) in deployed.resources.iter().filter(|(name, _)| !declared.contains(name.as_str())) {
        if member.type_name != "AWS::CDK::Metadata" {
            let (name, type_name, id) = (qualified(parent, name), &member.type_name, &member.physical_id);
            diagnostics.report(warning(
                None,
                format!("`{name}` ({type_name}, `{id}`) is in the stack but not in the program"),
                "add it to the program and import it, or delete it; the release retains only what the template declares",
            ));
        }
    }

    let declarations = deployed.template.get("Resources").and_then(|it| it.entries().ok()).unwrap_or_default();
    let declarations: std::collections::HashMap<_, _> = declarations.iter().map(|(id, it)| (id.as_str(), it)).collect();
    for resource in &stack.template.resources {
        let name = qualified(parent, &resource.name);
        let confirmed = match survey.get(&resource.name) {
            None => continue,
            Some(Finding::Native(found)) => found.read.model.to_string(),
            Some(Finding::Repeated(all)) => {
                all.iter().flat_map(|(_, it)| it).map(|it| it.read.model.to_string()).collect()
            }
            Some(Finding::Nested(survey)) => {
                let Some((child, deployed)) = stack.nested.get(&resource.name).zip(deployed.nested.get(&resource.name))
                else {
                    continue;
                };
                masked.extend(report((child, deployed, survey), Some(&name), diagnostics));
                deployed.description.parameters.values().cloned().collect()
            }
            Some(Finding::Custom | Finding::Omitted(_)) => String::new(),
        };

        let properties = declarations.get(logical_id(resource)).and_then(|it| it.get("Properties"));
        let mut words = Vec::new();
        properties.into_iter().for_each(|properties| masks::unconfirmed(properties, &confirmed, &mut words));
        masked.extend(words.iter().map(|(_, word)| (*word).to_owned()));
        if let Some((node, _)) = words.first() {
            diagnostics.report(warning(
                &node.at,
                format!("a `?` in `{name}` may stand for a character outside ASCII, and AWS does not return the value"),
                "compare it with your source, and correct it in the release's template; `release.sh` stops until then",
            ));
        }
    }
    masked
}

/// `ListImports` does not show who reads an output with `Fn::GetStackOutput`.
pub(super) fn outputs(root: &Deployed) -> Option<Diagnostic> {
    let description = &root.description;
    (!description.outputs.is_empty()).then(|| {
        let message =
            format!("the outputs of `{}` vanish with it, and AWS does not list their readers", description.name);
        warning(None, message, "before the release, migrate the stacks that read them with `Fn::GetStackOutput`")
    })
}

/// Describes the fate of an export. `importers` are stack names, and `own` are those of the stacks being adopted.
pub(super) fn export(name: &str, importers: &[String], own: &HashSet<&str>) -> Diagnostic {
    let others: Vec<&str> = importers.iter().map(String::as_str).filter(|it| !own.contains(it)).collect();
    let (fate, help) = if !others.is_empty() {
        (
            format!("is in use by {}, so CloudFormation will not delete the stack", others.join(", ")),
            "before the release, migrate those stacks or pass them the value as a parameter",
        )
    } else if !importers.is_empty() {
        (
            format!("vanishes with the stack, but the component for {} looks it up", importers.join(", ")),
            "before the release, replace `importValue` in the program with a reference to the value",
        )
    } else {
        (
            "vanishes with the stack; no other stack imports it".to_owned(),
            "if a script or a Pulumi program looks it up, let that read the Pulumi stack's output",
        )
    };
    warning(None, format!("the export `{name}` {fate}"), help)
}
