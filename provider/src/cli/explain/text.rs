//! Formats a page for a terminal.

use super::markdown;
use super::page::{Page, Section};

pub(super) fn render(page: &Page) -> String {
    let cfn_type = page.cfn_type.map(|name| format!(", {name}")).unwrap_or_default();
    let mut out = format!("{} ({}{cfn_type})\n", page.token, page.kind);
    push_markdown(&mut out, &page.text, 2);
    for section in &page.sections {
        push_section(&mut out, &section.title.to_ascii_uppercase(), section);
    }
    for section in &page.types {
        push_section(&mut out, &format!("TYPE {}", section.title), section);
    }
    if let Some(property) = page.properties().find(|property| page.missing_types(property).next().is_some()) {
        let name = page.cfn_type.filter(|_| property.cfn_name.is_some()).unwrap_or(&page.token);
        out += "\nTo see nested types, add --nested or select a property:\n";
        out += &format!("  explain {}.{}\n", name, property.name);
    }
    out
}

fn push_section(out: &mut String, heading: &str, section: &Section) {
    *out += &format!("\n{heading}\n");
    push_markdown(out, &section.text, 2);
    for property in &section.properties {
        let required = if property.required { " (required)" } else { "" };
        let cfn_name = property.cfn_name.map(|name| format!(", in CloudFormation: {name}")).unwrap_or_default();
        *out += &format!("\n  {}: {}{required}{cfn_name}\n", property.name, property.r#type);
        push_markdown(out, &property.text, 6);
    }
}

/// A link to AWS's documentation becomes its label.
fn push_markdown(out: &mut String, text: &str, indent: usize) {
    // Both escapes protect the comments of SDKs.
    let text = text.replace("\u{2060}", "").replace("*&#47;", "*/");
    markdown::push(out, &text, indent, |label, target| target.starts_with("http").then(|| label.to_owned()));
}
