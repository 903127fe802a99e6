//! Converts HTML tags and entities to Markdown.

use super::inline::code_spans;

/// Tags that are dropped, preserving their contents.
const DROPPED: &[&str] = &[
    "span", "div", "section", "ol", "ul", "dl", "pre", "table", "tbody", "thead", "tr", "fullname", "function", "para",
];

/// Tags that begin a paragraph.
const PARAGRAPHS: &[&str] = &["p", "br", "dt", "dd", "h1", "h2", "h3", "h4", "td", "th"];

/// Admonition tags and their labels.
const ADMONITIONS: &[(&str, &str)] =
    &[("note", "Note"), ("important", "Important"), ("warning", "Warning"), ("caution", "Caution"), ("tip", "Tip")];

/// Emphasis tags and their delimiters.
const EMPHASIS: &[(&str, &str)] = &[("i", "*"), ("em", "*"), ("b", "**"), ("strong", "**")];

/// `&#47;` is deliberately absent: it escapes comment terminators.
const ENTITIES: &[(&str, char)] = &[
    ("&lt;", '<'),
    ("&gt;", '>'),
    ("&quot;", '"'),
    ("&apos;", '\''),
    ("&#39;", '\''),
    ("&#34;", '"'),
    ("&nbsp;", ' '),
    ("&amp;", '&'),
];

/// Converts `<code>` elements, then the other tags and the entities outside code spans.
pub(super) fn to_markdown(text: &str) -> String {
    if !text.contains(['<', '&']) {
        return text.to_owned();
    }
    let text = code_elements(text);
    let is_html = ["<p>", "<ul>", "<li>", "<note>", "<br"].iter().any(|tag| text.contains(tag));
    let mut out = String::with_capacity(text.len());
    for span in code_spans(&text) {
        match span.is_code {
            true => out.push_str(span.text),
            false => prose(span.text, is_html, &mut out),
        }
    }
    out
}

/// Converts `<code>` elements to code spans.
fn code_elements(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("<code>") {
        let Some((inside, tail)) = after.split_once("</code>") else { break };
        out.push_str(before);
        out.push_str(&code_element(inside));
        rest = tail;
    }
    out.push_str(rest);
    out
}

/// Converts one `<code>` element, moving any link outside it.
fn code_element(inside: &str) -> String {
    let inside = inside.split_whitespace().collect::<Vec<_>>().join(" ");
    let (target, label) = match inside.split_once("<a href=\"").and_then(|(_, link)| link.split_once("\">")) {
        Some((target, label)) => (Some(target), label.trim_end_matches("</a>")),
        None => (None, inside.as_str()),
    };
    let label = decode(label).replace('`', "'");
    match (target, label.trim()) {
        (_, "") => String::new(),
        (Some(target), label) => format!("[`{label}`]({target})"),
        (None, label) => format!("`{label}`"),
    }
}

fn prose(text: &str, is_html: bool, out: &mut String) {
    let text = decode(text);
    let mut rest = text.as_str();
    let mut link: Option<String> = None;
    while let Some(at) = rest.find('<') {
        let (before, tail) = rest.split_at(at);
        push_text(before, is_html, out);
        let Some((tag, after)) = tail.get(1..).and_then(split_tag).filter(|(tag, _)| is_tag(tag)) else {
            out.push('<');
            rest = tail.get(1..).unwrap_or_default();
            continue;
        };
        rest = after;
        element(tag, &mut link, out);
    }
    push_text(rest, is_html, out);
    close_link(&mut link, out);
}

/// Bounds the search for the end of a tag.
const MAX_TAG_BYTES: usize = 300;

/// Splits at the next `>`, if it is near enough.
fn split_tag(text: &str) -> Option<(&str, &str)> {
    let end = text.bytes().take(MAX_TAG_BYTES + 1).position(|byte| byte == b'>')?;
    Some((text.get(..end)?, text.get(end + 1..)?))
}

/// Whether the text between angle brackets is a tag or placeholder.
fn is_tag(tag: &str) -> bool {
    let name = tag.strip_prefix('/').unwrap_or(tag);
    name.starts_with(|c: char| c.is_ascii_alphabetic())
        && !tag.contains(['<', '\n', '`'])
        && !tag.contains("://") | tag.starts_with("a ")
}

fn element(tag: &str, link: &mut Option<String>, out: &mut String) {
    let is_end = tag.starts_with('/');
    let name = tag.trim_start_matches('/').trim_end_matches('/').split_whitespace().next().unwrap_or_default();
    let name = name.to_ascii_lowercase();
    let look_up = |table: &'static [(&str, &str)]| table.iter().find(|(tag, _)| *tag == name).map(|(_, text)| *text);

    if let Some(mark) = look_up(EMPHASIS) {
        out.push_str(mark);
    } else if let Some(label) = look_up(ADMONITIONS) {
        out.push_str("\n\n");
        if !is_end {
            out.push_str(&format!("**{label}:** "));
        }
    } else if name == "li" {
        if !is_end {
            out.truncate(out.trim_end().len());
            out.push_str("\n- ");
        }
    } else if PARAGRAPHS.contains(&name.as_str()) {
        // The first paragraph of a list item or admonition stays on its line.
        if !out.ends_with("- ") && !out.ends_with(":** ") {
            out.push_str("\n\n");
        }
    } else if DROPPED.contains(&name.as_str()) {
        if ["ul", "ol"].contains(&name.as_str()) {
            out.push_str("\n\n");
        }
    } else if name == "a" {
        close_link(link, out);
        let target = tag.split_once("href=\"").and_then(|(_, rest)| rest.split_once('"')).map(|(target, _)| target);
        if let Some(target) = target.filter(|_| !is_end) {
            out.push('[');
            *link = Some(target.to_owned());
        }
    } else if name != "code" {
        // Quote a placeholder, which Markdown renderers would hide.
        out.push_str(&format!("`<{tag}>`"));
    }
}

fn close_link(link: &mut Option<String>, out: &mut String) {
    if let Some(target) = link.take() {
        out.push_str(&format!("]({target})"));
    }
}

/// Appends the text between tags, collapsing whitespace in HTML.
fn push_text(text: &str, is_html: bool, out: &mut String) {
    if !is_html {
        out.push_str(text);
        return;
    }
    for character in text.chars() {
        match character {
            ' ' | '\n' if out.ends_with([' ', '\n']) || out.is_empty() => {}
            ' ' | '\n' => out.push(' '),
            other => out.push(other),
        }
    }
}

/// Decodes entities, including multiply encoded ones.
fn decode(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(end) = rest.find(';') {
        let (before, after) = rest.split_at(end + 1);
        out.push_str(before);
        rest = after;
        // A decoded `&` may start another entity.
        if let Some((entity, character)) = ENTITIES.iter().find(|(entity, _)| out.ends_with(entity)) {
            out.truncate(out.len() - entity.len());
            out.push(*character);
        }
    }
    out.push_str(rest);
    out
}
