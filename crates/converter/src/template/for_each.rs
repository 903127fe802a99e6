//! Expands `Fn::ForEach`. It runs before parsing, because a loop declares logical ids.

use std::borrow::Cow;
use std::collections::{HashMap, HashSet};

use crate::diagnostic::{Diagnostic, Diagnostics, Location, error, warning};
use crate::document::{Budget, Kind, MAX_BYTES, Node};

const PREFIX: &str = "Fn::ForEach";

/// Also returns the parameters whose defaults have decided the items.
pub(crate) fn expand<'n>(
    root: &'n Node,
    diagnostics: &mut Diagnostics,
) -> Result<(Cow<'n, Node>, HashSet<String>), Diagnostic> {
    if !has_loop(root) {
        return Ok((Cow::Borrowed(root), HashSet::new()));
    }
    let parameters = root.get("Parameters").and_then(|it| it.entries().ok()).unwrap_or_default();
    let parameters = parameters.iter().map(|(name, declaration)| (name.as_str(), declaration)).collect();
    let (variables, looped) = (Vec::new(), HashSet::new());
    let mut expander = Expander { root, parameters, diagnostics, variables, looped, budget: Budget::default() };
    Ok((Cow::Owned(expander.node(root, false)?), expander.looped))
}

fn has_loop(node: &Node) -> bool {
    match &node.kind {
        Kind::List(items) => items.iter().any(has_loop),
        Kind::Mapping(entries) => entries.iter().any(|(key, value)| key.starts_with(PREFIX) || has_loop(value)),
        _ => false,
    }
}

fn reject_duplicates(entries: &[(String, Node)]) -> Result<(), Diagnostic> {
    let mut keys = HashSet::new();
    let Some((key, value)) = entries.iter().find(|(key, _)| !keys.insert(key)) else { return Ok(()) };
    Err(error(&value.at, format!("a loop declares `{key}` twice"), "use the loop's variable in the key"))
}

struct Expander<'n, 'd> {
    root: &'n Node,
    parameters: HashMap<&'n str, &'n Node>,
    diagnostics: &'d mut Diagnostics,
    /// The name and current value of each enclosing loop's variable.
    variables: Vec<(&'n str, String)>,
    looped: HashSet<String>,
    budget: Budget,
}

impl<'n> Expander<'n, '_> {
    /// Copies a node. `is_sub` marks the argument of `Fn::Sub`, the only string value that may have `${NAME}`.
    fn node(&mut self, node: &'n Node, is_sub: bool) -> Result<Node, Diagnostic> {
        let kind = match &node.kind {
            Kind::String(text) if is_sub => Kind::String(self.substitute(text, true, &node.at)?),
            Kind::List(items) => match items.as_slice() {
                [text, own] if is_sub => {
                    // A variable of `Fn::Sub` hides that of a loop.
                    let outer = self.variables.clone();
                    self.variables.retain(|(name, _)| own.get(name).is_none());
                    let text = self.node(text, true);
                    self.variables = outer;
                    Kind::List(vec![text?, self.node(own, false)?])
                }
                _ => Kind::List(items.iter().map(|item| self.node(item, is_sub)).collect::<Result<_, _>>()?),
            },
            Kind::Mapping(entries) => match self.referenced_variable(node) {
                Some(value) => Kind::String(value.to_owned()),
                None => {
                    let mut expanded = Vec::new();
                    self.entries(entries, &mut expanded)?;
                    reject_duplicates(&expanded)?;
                    Kind::Mapping(expanded)
                }
            },
            scalar => scalar.clone(),
        };

        self.budget.count(if let Kind::String(text) = &kind { text } else { "" }, 0, &node.at)?;
        Ok(Node { at: node.at.clone(), kind })
    }

    fn entries(&mut self, entries: &'n [(String, Node)], into: &mut Vec<(String, Node)>) -> Result<(), Diagnostic> {
        for (key, value) in entries {
            if !key.starts_with(PREFIX) {
                let name = self.substitute(key, false, &value.at)?;
                self.budget.count(&name, 0, &value.at)?;
                into.push((name, self.node(value, key == "Fn::Sub")?));
                continue;
            }
            let [variable, collection, body] = value.items()? else {
                let help = "write [NAME, COLLECTION, {KEY: VALUE}]";
                return Err(error(&value.at, "`Fn::ForEach` takes a list of three items", help));
            };
            for item in self.collection(collection)? {
                // An empty body adds no node, but its iterations still take time.
                self.budget.count("", 0, &value.at)?;
                self.variables.push((variable.text()?, item));
                self.entries(body.entries()?, into)?;
                self.variables.pop();
            }
        }
        Ok(())
    }

    fn referenced_variable(&self, node: &Node) -> Option<&str> {
        let ("Ref", name) = node.single_entry()? else { return None };
        self.variable(name.text().ok()?)
    }

    fn variable(&self, name: &str) -> Option<&str> {
        self.variables.iter().rev().find(|(known, _)| *known == name).map(|(_, value)| value.as_str())
    }

    /// Replaces `${NAME}` by the value, and `&{NAME}` by its letters and digits.
    fn substitute(&self, text: &str, is_sub: bool, at: &Location) -> Result<String, Diagnostic> {
        let mut result = String::new();
        for piece in text.split_inclusive('}') {
            let found = piece.strip_suffix('}').and_then(|it| it.rsplit_once('{'));
            let found = found.and_then(|(before, name)| Some((before, self.variable(name)?)));
            match found.and_then(|(before, value)| Some((before.strip_suffix(['$', '&'])?, before, value))) {
                Some((text, marked, value)) if marked.ends_with('&') => {
                    result.extend(text.chars().chain(value.chars().filter(char::is_ascii_alphanumeric)));
                }
                Some((text, _, value)) if is_sub => result.extend([text, &value.replace("${", "${!")]),
                Some((text, _, value)) => result.extend([text, value]),
                None => result.push_str(piece),
            }
            if result.len() > MAX_BYTES {
                return Err(error(at, "a loop makes this string larger than a template may be", "use shorter items"));
            }
        }
        Ok(result)
    }

    fn collection(&mut self, written: &'n Node) -> Result<Vec<String>, Diagnostic> {
        let collection = self.node(written, false)?;
        let list = self.resolve(&collection)?;
        match &list.kind {
            Kind::List(items) => items.iter().map(|item| Ok(self.resolve(item)?.text()?.to_owned())).collect(),
            Kind::String(_) | Kind::Number(_) if collection.single_entry().is_some() => {
                Ok(list.text()?.split(',').map(|item| item.trim().to_owned()).collect())
            }
            _ => Err(list.expected("a list")),
        }
    }

    /// Replaces a parameter by its default, and `Fn::FindInMap` by its result.
    fn resolve<'r>(&mut self, node: &'r Node) -> Result<&'r Node, Diagnostic>
    where
        'n: 'r,
    {
        let found = match node.single_entry() {
            None => Some(node),
            Some(("Ref", name)) => {
                let name = name.text()?;
                // The default of an SSM-typed parameter is a name, not the value.
                let is_ssm_name =
                    |it: &Node| it.get("Type").and_then(|it| it.text().ok()).is_some_and(|it| it.contains("::Value<"));
                let default = self.parameters.get(name).filter(|it| !is_ssm_name(it)).and_then(|it| it.get("Default"));
                if default.is_some() {
                    self.looped.insert(name.to_owned());
                    let message = format!("the loop is expanded for the default value of `{name}`");
                    self.diagnostics.report(warning(&node.at, message, "change the default before you convert"));
                }
                default
            }
            Some(("Fn::FindInMap", arguments)) => {
                let mut found = self.root.get("Mappings");
                for key in arguments.items()?.iter().take(3) {
                    let key = self.resolve(key)?.text()?;
                    found = found.and_then(|mapping| mapping.get(key));
                }
                found.or_else(|| arguments.items().ok()?.get(3)?.get("DefaultValue"))
            }
            Some(_) => None,
        };

        let help = "write a list, a mapping with constant keys, or a parameter that has a default";
        found.ok_or_else(|| error(&node.at, "the items of this loop are not known before the deployment", help))
    }
}
