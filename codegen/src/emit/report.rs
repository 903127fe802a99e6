//! Renders the generator report and the change report.

use std::fmt::Write as _;

use serde::Serialize;

use super::{EmitError, OutputFile};
use lowering::compat::changes::Review;
use lowering::docs::coverage::Coverage;
use lowering::generate::report::Report;
use lowering::source::merge::MergeReport;
use lowering::source::skip::Skip;

use lowering::source::skip::name;

/// An entry of `skips.json`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SkipEntry<'a> {
    /// CloudFormation type name, or the name of a file that has none.
    #[serde(rename = "type")]
    name: &'a str,
    /// The schema file, if it is defective.
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<&'a str>,
    reason: String,
    /// Whether the schema is defective, as opposed to unlisted or unsupported by Cloud Control.
    defect: bool,
}

/// Renders the generator report: JSON files and a Markdown summary in `report/`.
///
/// # Errors
///
/// [`EmitError::Json`] if serialization fails.
pub(crate) fn emit(report: &Report, skips: &[Skip]) -> Result<Vec<OutputFile>, EmitError> {
    let skips: Vec<SkipEntry<'_>> = skips
        .iter()
        .map(|skip| {
            let defect = skip.reason.is_defect();
            let file = defect.then_some(skip.file.as_str());
            SkipEntry { name: name(skip), file, reason: skip.reason.to_string(), defect }
        })
        .collect();
    let mut files = vec![
        json_file("report/skips.json", &skips)?,
        json_file("report/autonaming-gaps.json", &report.missed_autonaming)?,
        json_file("report/tag-shapes.json", &report.unexpected_tag_shapes)?,
        json_file("report/unmarked-create-only.json", &report.unmarked_create_only)?,
        json_file("report/renamed-types.json", &report.renamed_types)?,
        json_file("report/warnings.json", &report.warnings)?,
        json_file("report/undescribed-regions.json", &report.undescribed_regions)?,
        json_file("report/descriptions.json", &report.coverage)?,
        json_file("report/examples.json", &report.examples)?,
        OutputFile::new("report/summary.md", summary(report, &skips)),
    ];
    if let Some(merge) = &report.merge {
        files.push(json_file("report/regions.json", merge)?);
    }
    Ok(files)
}

/// Renders `report/changes.*`. `None` means that there is no baseline.
///
/// # Errors
///
/// [`EmitError::Json`] if serialization fails.
pub fn review(review: Option<&Review>) -> Result<Vec<OutputFile>, EmitError> {
    let markdown = match review {
        Some(review) => review.markdown(),
        None => "# Changes\n\nThere was no inventory to compare with.\n".to_owned(),
    };
    Ok(vec![json_file("report/changes.json", &review)?, OutputFile::new("report/changes.md", markdown)])
}

/// Returns a skipped schema's type name, if known, and file name.
pub fn name_and_file(skip: &Skip) -> String {
    match &skip.type_name {
        Some(type_name) => format!("{type_name} ({})", skip.file),
        None => skip.file.clone(),
    }
}

pub(super) fn json_file(path: &str, value: &impl Serialize) -> Result<OutputFile, EmitError> {
    let mut text = serde_json::to_string_pretty(value)?;
    text.push('\n');
    Ok(OutputFile::new(path, text))
}

fn summary(report: &Report, skips: &[SkipEntry<'_>]) -> String {
    let counts = &report.counts;
    let mut text = "# Generator report\n\n| item | count |\n|---|---:|\n".to_owned();
    for (what, count) in [
        ("resources", counts.resources),
        ("functions", counts.functions),
        ("object types", counts.object_types),
        ("enum types", counts.enum_types),
        ("skipped types that Cloud Control does not manage", counts.not_provisionable),
        ("skipped defective schemas", counts.defective),
        ("resources without automatic naming (autonaming-gaps.json)", report.missed_autonaming.len()),
        ("tags properties of unknown shape (tag-shapes.json)", report.unexpected_tag_shapes.len()),
        (
            "resources with create-only paths that only the runtime knows (unmarked-create-only.json)",
            report.unmarked_create_only.len(),
        ),
        ("types renamed to avoid a collision (renamed-types.json)", report.renamed_types.len()),
        ("resources with an example", report.examples.unchecked.len()),
        ("resources without an example (examples.json)", report.examples.without.len()),
        ("resources with schema warnings (warnings.json)", report.warnings.len()),
        ("regions without a description (undescribed-regions.json)", report.undescribed_regions.len()),
    ] {
        let _ = writeln!(text, "| {what} | {count} |");
    }

    if let Some(merge) = &report.merge {
        text.push_str(&merged(merge));
    }
    text.push_str(&descriptions(&report.coverage));

    if !skips.is_empty() {
        text.push_str("\n## Skipped\n\n| type | reason |\n|---|---|\n");
        for skip in skips {
            let file =
                skip.file.filter(|file| *file != skip.name).map_or_else(String::new, |file| format!(" ({file})"));
            let _ = writeln!(text, "| {}{} | {} |", cell(skip.name), cell(&file), cell(&skip.reason));
        }
    }
    text
}

/// Renders the differences between sources.
fn merged(merge: &MergeReport) -> String {
    let mut text =
        format!("\n## Sources (regions.json)\n\nSources in order of precedence: {}.\n", merge.sources.join(", "));
    if !merge.differing.is_empty() {
        text.push_str("\n| type | source used | differs in |\n|---|---|---|\n");
        for differing in &merge.differing {
            let _ =
                writeln!(text, "| {} | {} | {} |", differing.type_name, differing.used, differing.otherwise.join(", "));
        }
    }
    if !merge.partial.is_empty() {
        text.push_str("\n| type | only in |\n|---|---|\n");
        for partial in &merge.partial {
            let _ = writeln!(text, "| {} | {} |", partial.type_name, partial.sources.join(", "));
        }
    }
    text
}

/// Renders the description coverage.
fn descriptions(coverage: &Coverage) -> String {
    let mut text = format!("\n## Descriptions\n\nDescriptions come from {}.\n\n", coverage.source);
    text.push_str("| properties | with a description | of | % |\n|---|---:|---:|---:|\n");
    for (what, counted) in [("inputs of resources", &coverage.inputs), ("nested inputs", &coverage.nested)] {
        let _ = writeln!(text, "| {what} | {} | {} | {:.1} |", counted.described(), counted.total, counted.percent());
    }
    text.push_str("\ndescriptions.json lists the undocumented properties.\n");
    text
}

/// Escapes a Markdown table cell.
fn cell(text: &str) -> String {
    text.replace('|', "\\|").replace('\n', " ")
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;
    use lowering::source::skip::SkipReason;

    #[test]
    fn report_lists_every_skip() {
        let skip = |type_name: Option<&str>, reason| Skip {
            type_name: type_name.map(str::to_owned),
            file: "b.json".to_owned(),
            reason,
        };
        let skips = [
            skip(Some("AWS::Some::Type"), SkipReason::NotProvisionable { missing: "create | read".to_owned() }),
            skip(Some("AWS::Other::Type"), SkipReason::Duplicate { first: "a.json".to_owned() }),
            skip(None, SkipReason::Duplicate { first: "a.json".to_owned() }),
        ];

        let files = emit(&Report::default(), &skips).unwrap();
        let text = |index: usize| String::from_utf8(files[index].bytes.clone()).unwrap();
        assert_eq!(
            serde_json::from_str::<serde_json::Value>(&text(0)).unwrap(),
            serde_json::json!([
                {"type": "AWS::Some::Type", "reason": "not provisionable: no create | read handler", "defect": false},
                {"type": "AWS::Other::Type", "file": "b.json", "reason": "#/typeName: a.json describes the same type; remove one of the two files", "defect": true},
                {"type": "b.json", "file": "b.json", "reason": "#/typeName: a.json describes the same type; remove one of the two files", "defect": true},
            ])
        );
        assert_eq!(text(1), "{}\n");

        let summary = files.iter().position(|file| file.path == "report/summary.md").map(text).unwrap_or_default();
        assert!(summary.starts_with("# Generator report\n\n| item | count |\n|---|---:|\n| resources | 0 |\n"));
        assert!(summary.contains("\n| AWS::Some::Type | not provisionable: no create \\| read handler |\n"));
        assert!(summary.contains("\n| AWS::Other::Type (b.json) | #/typeName: a.json describes the same type; remove one of the two files |\n"));
        assert!(
            summary
                .contains("\n| b.json | #/typeName: a.json describes the same type; remove one of the two files |\n")
        );
    }
}
