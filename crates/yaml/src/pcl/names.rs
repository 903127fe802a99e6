//! Chooses the YAML names of declarations, loop variables and added variables, so that none captures another.

use std::collections::{HashMap, HashSet};

use hcl_edit::{Decorated, Ident};

use super::Translator;
use super::term::{Kind, Term, is_simple_name};
use crate::diagnostic::Result;

/// The names of a program or component.
pub(super) struct Names {
    /// The YAML key and the kind of each PCL name.
    declared: HashMap<String, (String, Kind)>,
    taken: HashSet<String>,
    /// The last suffix tried for a name, which keeps many uses of one name linear.
    suffixes: HashMap<String, usize>,
    /// The variable that holds each spelling of `fn::`. An object key with that prefix is written `${keyPrefix}rest`,
    /// so that it is not read as a function.
    pub key_prefixes: HashMap<String, String>,
}

pub(super) struct Local {
    /// The PCL name. The variables of a repeated resource are `range.key` and `range.value`.
    pub source_name: String,
    pub name: String,
    pub used: bool,
}

impl Names {
    /// Takes the PCL name and the logical name of each declaration. The latter becomes the key if it can.
    pub fn new(declarations: &[(&str, Option<&str>)]) -> Self {
        let mut taken: HashSet<_> = declarations.iter().map(|(name, _)| (*name).to_owned()).collect();
        taken.insert("pulumi".to_owned());
        let mut names =
            Self { declared: HashMap::new(), taken, suffixes: HashMap::new(), key_prefixes: HashMap::new() };
        for (name, logical_name) in declarations {
            let key = match logical_name {
                Some(logical) if is_simple_name(logical) && names.taken.insert((*logical).to_owned()) => {
                    (*logical).to_owned()
                }
                _ if *name == "pulumi" => names.add(name, &[]),
                _ => (*name).to_owned(),
            };
            names.declared.insert((*name).to_owned(), (key, Kind::Unknown));
        }
        names
    }

    pub fn key<'n>(&'n self, name: &'n str) -> &'n str {
        self.declared.get(name).map_or(name, |(key, _)| key)
    }

    pub fn set_kind(&mut self, name: &str, kind: Kind) {
        if let Some(declared) = self.declared.get_mut(name) {
            declared.1 = kind;
        }
    }

    /// Reserves an unused name that starts with `hint`.
    fn add(&mut self, hint: &str, locals: &[Local]) -> String {
        let mut name = hint.to_owned();
        while !self.is_free(&name, locals) {
            let suffix = self.suffixes.entry(hint.to_owned()).or_insert(1);
            *suffix += 1;
            name = format!("{hint}{suffix}");
        }
        self.taken.insert(name.clone());
        name
    }

    fn is_free(&self, name: &str, locals: &[Local]) -> bool {
        !self.taken.contains(name) && locals.iter().all(|local| local.name != name)
    }
}

impl Translator<'_> {
    pub(super) fn variable(&mut self, name: &Decorated<Ident>) -> Result<Term> {
        if let Some(local) = self.local(name.as_str()) {
            return Ok(local);
        }
        if name.as_str() == "range"
            && let (Some(key), Some(value)) = (self.local("range.key"), self.local("range.value"))
        {
            return Ok(Term::mapping([("key", key), ("value", value)]));
        }
        match self.names.declared.get(name.as_str()) {
            Some((key, kind)) => Ok(Term::Path(key.clone(), *kind)),
            None if self.request.project.is_none() => Ok(Term::Path(name.as_str().to_owned(), Kind::Unknown)),
            None => {
                let undefined = self.error(name, format!("`{}` is not defined", name.as_str())).help("declare it");
                // The search for a suggestion is linear, so it stops when errors are no longer shown.
                let limit = if self.request.diagnostics.is_full() { 0 } else { usize::MAX };
                Err(undefined.suggest(name.as_str(), self.names.declared.keys().map(String::as_str).take(limit)))
            }
        }
    }

    pub(super) fn local(&mut self, source_name: &str) -> Option<Term> {
        let local = self.locals.iter_mut().rfind(|local| local.source_name == source_name)?;
        local.used = true;
        Some(Term::Path(local.name.clone(), Kind::Unknown))
    }

    /// Brings a loop variable into scope, named `hint` if that name is free.
    pub(super) fn push_local(&mut self, source_name: &str, hint: &str) {
        // These two names are not reserved, so that the next loop can use them again.
        let mut candidates = [hint.to_owned(), format!("{hint}2")].into_iter();
        let free = candidates.find(|name| self.names.is_free(name, &self.locals));
        let name = free.unwrap_or_else(|| self.names.add(hint, &self.locals));
        self.locals.push(Local { source_name: source_name.to_owned(), name, used: false });
    }

    /// Moves `term` to a new variable, and returns the variable's name.
    pub(super) fn add_variable(&mut self, hint: &str, term: Term, origin: &impl hcl_edit::Span) -> String {
        let name = self.names.add(if is_simple_name(hint) { hint } else { "value" }, &self.locals);
        let item = self.item(origin, term.into_yaml(), String::new());
        self.variables.push((name.clone(), item));
        name
    }

    /// Replaces a call, list or object with a reference to a new variable, if it can move. Other terms are unchanged.
    pub(super) fn reference(&mut self, term: Term, origin: &impl hcl_edit::Span) -> Term {
        match term {
            Term::Other(_, kind) if self.movable => {
                Term::Path(self.add_variable(&self.name_hint.clone(), term, origin), kind)
            }
            _ => term,
        }
    }
}

/// Joins two names in camel case.
pub(super) fn camel_case(first: &str, second: &str) -> String {
    let mut rest = second.chars();
    first.chars().chain(rest.next().into_iter().flat_map(char::to_uppercase)).chain(rest).collect()
}
