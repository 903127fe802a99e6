//! String templates and heredocs.

use hcl_edit::Span as _;
use hcl_edit::template::{Directive, Element, HeredocTemplate, StringTemplate, Strip, Template};

use super::Translator;
use super::operators::choice;
use super::term::{Kind, Term};
use crate::diagnostic::Result;
use crate::packages::types::Ty;

/// How the literal parts of a template are read.
#[derive(Clone, Copy)]
enum Style {
    Quoted,
    /// With the number of characters to remove from the start of each line.
    Heredoc(usize),
}

/// Whether a `~` before and after a piece of a template removes the adjacent whitespace.
type Trim = (bool, bool);

impl Translator<'_> {
    pub(super) fn quoted_template(&mut self, template: &StringTemplate) -> Result<Term> {
        match template.as_single_element() {
            // `"${x}"` is `x` itself, with its type.
            Some(Element::Interpolation(only)) => self.expr(&only.expr, &Ty::Any),
            _ => self.template(template, Style::Quoted, (false, false)),
        }
    }

    pub(super) fn heredoc(&mut self, heredoc: &HeredocTemplate) -> Result<Term> {
        let mut indent = 0;
        if self.written(heredoc).starts_with("<<-") {
            let mut indents = Vec::new();
            self.collect_indents(&heredoc.template, &mut indents);
            indent = indents.into_iter().min().unwrap_or_default();
        }
        self.template(&heredoc.template, Style::Heredoc(indent), (false, false))
    }

    fn template(&mut self, template: &Template, style: Style, outer: Trim) -> Result<Term> {
        let elements: Vec<_> = template.iter().collect();
        let mut parts = Vec::new();
        for (index, element) in elements.iter().enumerate() {
            parts.push(match element {
                Element::Literal(literal) => {
                    let text = match style {
                        Style::Quoted => literal.value().clone(),
                        Style::Heredoc(indent) => self.heredoc_text(element, indent),
                    };
                    let start = index.checked_sub(1).map_or(outer.0, |before| strips(elements[before]).1);
                    let end = elements.get(index + 1).map_or(outer.1, |after| strips(after).0);
                    Term::Text(trim(&text, (start, end), style).to_owned())
                }
                Element::Interpolation(interpolation) => self.expr(&interpolation.expr, &Ty::Any)?,
                Element::Directive(directive) => self.directive(directive, style)?,
            });
        }

        Ok(self.concatenate(parts, template))
    }

    fn directive(&mut self, directive: &Directive, style: Style) -> Result<Term> {
        let between = |before: Strip, after: Strip| (before.strip_end(), after.strip_start());
        match directive {
            Directive::If(directive) => {
                let (start, end) = (&directive.if_expr, directive.endif_expr.strip);
                let condition = self.expr(&start.cond_expr, &Ty::Boolean)?;
                let middle = directive.else_expr.as_ref().map_or(end, |branch| branch.strip);
                let then = self.in_place(|it| it.template(&start.template, style, between(start.strip, middle)))?;
                let otherwise = match &directive.else_expr {
                    Some(branch) => self.in_place(|it| it.template(&branch.template, style, between(middle, end)))?,
                    None => Term::Text(String::new()),
                };
                Ok(choice(condition, then, otherwise))
            }
            Directive::For(directive) => {
                let (start, end) = (&directive.for_expr, directive.endfor_expr.strip);
                let items = self.each(&start.collection_expr, start.key_var.as_ref(), &start.value_var, |it| {
                    Ok(vec![("value", it.template(&start.template, style, between(start.strip, end))?)])
                })?;
                Ok(join(items))
            }
        }
    }

    /// Interpolates references, and uses `fn::join` for the other parts if they cannot move to variables.
    pub(super) fn concatenate(&mut self, parts: Vec<Term>, origin: &impl hcl_edit::Span) -> Term {
        let mut items = Vec::new();
        let mut run = Vec::new();
        let is_alone = parts.len() == 1;
        for part in parts {
            let part = match part {
                Term::Scalar(text, _) => Term::Text(text),
                Term::Other(..) if !is_alone => self.reference(part, origin),
                _ => part,
            };
            match part {
                Term::Text(text) if text.is_empty() => {}
                Term::Other(..) => {
                    items.extend(interpolate(std::mem::take(&mut run)).into_iter().chain([to_string(part)]))
                }
                _ => run.push(part),
            }
        }
        items.extend(interpolate(run));

        match <[Term; 1]>::try_from(items) {
            Ok([only]) => only,
            Err(items) if items.is_empty() => Term::Text(String::new()),
            Err(items) => join(Term::list(items)),
        }
    }

    fn written(&self, syntax: &impl hcl_edit::Span) -> &str {
        syntax.span().and_then(|range| self.source.text.get(range)).unwrap_or_default()
    }

    fn starts_line(&self, element: &Element) -> bool {
        element.span().and_then(|range| self.source.text.get(..range.start)).is_some_and(|it| it.ends_with('\n'))
    }

    /// Collects the indentation of each line that is not blank.
    ///
    /// The parser's own result is not used, because it cuts text from an unindented line: `a ${b}\n  c`.
    fn collect_indents(&self, template: &Template, indents: &mut Vec<usize>) {
        for element in template {
            if let Element::Literal(_) = element {
                let lines = self.written(element).split_inclusive('\n').skip(usize::from(!self.starts_line(element)));
                let lines = lines.filter(|line| !is_blank(line));
                indents.extend(lines.map(|line| line.chars().take_while(|it| it.is_whitespace()).count()));
                continue;
            }
            indents.extend(self.starts_line(element).then_some(0));
            match element.as_directive() {
                Some(Directive::If(directive)) => {
                    self.collect_indents(&directive.if_expr.template, indents);
                    directive.else_expr.iter().for_each(|branch| self.collect_indents(&branch.template, indents));
                }
                Some(Directive::For(directive)) => self.collect_indents(&directive.for_expr.template, indents),
                None => {}
            }
        }
    }

    fn heredoc_text(&self, literal: &Element, indent: usize) -> String {
        let mut text = String::new();
        for (index, line) in self.written(literal).split_inclusive('\n').enumerate() {
            let is_indented = (index > 0 || self.starts_line(literal)) && !is_blank(line);
            text.extend(line.chars().skip(if is_indented { indent } else { 0 }));
        }
        text.replace("$${", "${").replace("%%{", "%{")
    }
}

fn is_blank(line: &str) -> bool {
    line.ends_with('\n') && line.trim().is_empty()
}

fn strips(element: &Element) -> Trim {
    let (start, end) = match element {
        Element::Literal(_) => return (false, false),
        Element::Interpolation(interpolation) => (interpolation.strip, interpolation.strip),
        Element::Directive(directive) => match &**directive {
            Directive::If(directive) => (directive.if_expr.strip, directive.endif_expr.strip),
            Directive::For(directive) => (directive.for_expr.strip, directive.endfor_expr.strip),
        },
    };
    (start.strip_start(), end.strip_end())
}

/// In a heredoc, a `~` reaches only to the end of the adjacent line.
fn trim(mut text: &str, (start, end): Trim, style: Style) -> &str {
    let is_heredoc = matches!(style, Style::Heredoc(_));
    if start {
        let line = text.split_inclusive('\n').next().filter(|_| is_heredoc).unwrap_or(text);
        text = &text[line.len() - line.trim_start().len()..];
    }
    if end {
        let line = text.split_inclusive('\n').next_back().filter(|_| is_heredoc).unwrap_or(text);
        text = &text[..text.len() - (line.len() - line.trim_end().len())];
    }
    text
}

/// Merges text and references into one string.
fn interpolate(run: Vec<Term>) -> Option<Term> {
    let run = match <[Term; 1]>::try_from(run) {
        Ok([only]) => return Some(to_string(only)),
        Err(run) => run,
    };

    let (mut constant, mut escaped, mut has_reference) = (String::new(), String::new(), false);
    for part in &run {
        has_reference |= !matches!(part, Term::Text(_));
        match part {
            Term::Text(text) => {
                constant += text;
                escaped += &text.replace('$', "$$");
            }
            Term::Path(path, _) => escaped.extend(["${", path, "}"]),
            Term::Template(text) => escaped += text,
            Term::Scalar(..) | Term::Other(..) => {}
        }
    }

    (!run.is_empty()).then_some(if has_reference { Term::Template(escaped) } else { Term::Text(constant) })
}

fn to_string(term: Term) -> Term {
    match term.kind() {
        Kind::Unknown | Kind::Remote => Term::call("pulumi:toString", term, Kind::String),
        _ => term.convert(&Ty::String),
    }
}

fn join(items: Term) -> Term {
    Term::call("join", Term::list([Term::Text(String::new()), items]), Kind::String)
}
