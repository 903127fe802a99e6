//! Formats a page for a terminal.

use super::page::{Page, Section};

const MAX_COLUMNS: usize = 80;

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
        out += "\nTo see nested types, add --nested or select a property:\n";
        out += &format!("  explain {}.{}\n", page.token, property.name);
    }
    out
}

fn push_section(out: &mut String, heading: &str, section: &Section) {
    *out += &format!("\n{heading}\n");
    push_markdown(out, &section.text, 2);
    for property in &section.properties {
        let required = if property.required { " (required)" } else { "" };
        *out += &format!("\n  {}: {}{required}\n", property.name, property.r#type);
        push_markdown(out, &property.text, 6);
    }
}

/// Wraps prose. Fenced code is only indented, so that it can be copied.
fn push_markdown(out: &mut String, markdown: &str, indent: usize) {
    let mut in_code = false;
    // Both escapes protect the comments of SDKs.
    for line in markdown.replace("\u{2060}", "").replace("*&#47;", "*/").lines() {
        if line.trim_start().strip_prefix("```").is_some_and(|language| !language.contains('`')) {
            in_code = !in_code;
        } else if line.is_empty() {
            out.push('\n');
        } else if in_code {
            *out += &format!("{:indent$}  {line}\n", "");
        } else {
            push_wrapped(out, &without_links(line), indent);
        }
    }
}

fn push_wrapped(out: &mut String, line: &str, indent: usize) {
    let mut content = line;
    while let Some(rest) = [" ", "- ", "> "].iter().find_map(|marker| content.strip_prefix(marker)) {
        content = rest;
    }
    let markers = line.strip_suffix(content).unwrap_or_default();
    *out += &format!("{:indent$}{markers}", "");
    let margin = indent + markers.len();
    let mut column = margin;
    for word in content.split(' ') {
        let width = word.chars().count();
        if column > margin && column + 1 + width > MAX_COLUMNS {
            *out += &format!("\n{:margin$}", "");
            column = margin;
        } else if column > margin {
            out.push(' ');
            column += 1;
        }
        out.push_str(word);
        column += width;
    }
    out.push('\n');
}

/// Replaces each link with its label. Patterns in code spans can look like links, and stay.
fn without_links(line: &str) -> String {
    let mut parts = line.split("](http");
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let in_code = out.matches('`').count() % 2 == 1;
        match (out.rfind('['), part.split_once(')')) {
            (Some(start), Some((_, rest))) if !in_code => {
                out.remove(start);
                out += rest;
            }
            _ => out += &format!("](http{part}"),
        }
    }
    out
}
