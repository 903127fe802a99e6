//! Writes the kept resources as a template, for the translator, and as imports.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use lifecycle::model::Object;
use provider::adopted::Adopted;
use value::{Map, PropertyPath, Value};

use super::cycles::{self, Edge};
use super::index::Index;
use super::inputs::{self, Inputs};
use super::links::{Linker, Reference};
use super::record::Record;
use super::selection::Owner;
use super::shared_lists::{self, Filler};
use super::{Discovery, config, guard, manifest};
use crate::adopt::{self, Import, ignored, literal};
use crate::diagnostic::{Diagnostics, Location, warning};
use crate::template::{Expr, ExprKind, Resource, Stack, Template};
use crate::translate::{Options, RunningStack};
use crate::withheld::Withheld;

const HEADER: &str = concat!(
    "These resources exist. Outside YAML, this program needs the SDK of aws-native ",
    env!("CARGO_PKG_VERSION"),
    ", which its `make sdk` generates. A published SDK may lack types and inputs."
);

/// The input of the translator.
pub(super) struct Program {
    pub stack: Stack,
    pub options: Options,
    /// For the manifest.
    pub entries: Vec<manifest::Entry>,
    pub withheld: Vec<Withheld>,
}

/// Builds the declarations of one discovery.
pub(super) struct Builder<'a> {
    discovery: &'a Discovery,
    /// The keys of the kept resources.
    index: Index,
    identifiers: HashSet<&'a str>,
}

impl<'a> Builder<'a> {
    pub fn new(discovery: &'a Discovery) -> Self {
        let mut index = Index::default();
        for position in discovery.kept() {
            let found = &discovery.records[position].found;
            let mut live = found.live();
            inputs::mark_secrets(found.resource, &mut live, &|_| true);
            index.add(position, found.resource, &live);
        }
        let identifiers = discovery.kept().map(|it| discovery.records[it].found.identifier.as_str()).collect();
        Self { discovery, index, identifiers }
    }

    fn is_reference(&self, text: &str) -> bool {
        self.index.unique(text).is_some() || self.identifiers.contains(text)
    }

    fn inputs(&self, position: usize) -> Inputs {
        let records = &self.discovery.records;
        let Record { found, family, .. } = &records[position];
        let mut model = found.model();
        let fillers = family.fillers.iter().filter(|(it, _)| records[*it].verdict.is_accounted_for());
        let fillers: Vec<_> = fillers
            .map(|&(it, is_entry)| Filler {
                type_name: records[it].found.type_name(),
                identifier: records[it].found.identifier.clone(),
                model: records[it].found.model(),
                is_entry,
            })
            .collect();
        shared_lists::remove_entries(found.type_name(), &mut model, &fillers, &|id| self.index.unique(id).is_some());
        if !self.discovery.selection.include.contains(&Owner::Controller) {
            shared_lists::remove_controlled(found.type_name(), &mut model);
        }
        inputs::of(found, model, &|text| self.is_reference(text))
    }

    /// Returns the import of a resource, the checksum of its inputs, and those that are config.
    pub fn import(&self, position: usize, name: &str) -> (Import, String, Vec<Withheld>) {
        let found = &self.discovery.records[position].found;
        let Inputs { program, checked, .. } = self.inputs(position);
        let withheld = config::withheld(name, found.resource, &program, &location());
        let (checksum, mut live) = (manifest::checksum(&checked), found.live());
        inputs::mark_secrets(found.resource, &mut live, &|text| self.is_reference(text));
        let (inputs, outputs) = Adopted::resource(found.resource, checked, live, &self.discovery.region)
            .without_secret_inputs(|name| ignored::may_be_ignored(found.type_name(), name))
            .encode();
        let (token, id) = (found.resource.token().to_owned(), Some(found.identifier.clone()));
        (Import { token, name: name.to_owned(), id, parent: None, inputs, outputs }, checksum, withheld)
    }

    /// `guard_of` returns the number of a resource's import guard.
    pub fn program(&self, project: &str, guard_of: &dyn Fn(&str) -> u32, diagnostics: &mut Diagnostics) -> Program {
        let Discovery { records, relations, .. } = self.discovery;
        let linker = Linker { index: &self.index, relations };

        let (mut drafts, mut entries) = (HashMap::new(), Vec::new());
        let mut edges: Vec<Vec<Edge>> = records.iter().map(|_| Vec::new()).collect();
        let mut users = super::scalers::of_records(records);
        let mut withheld = Vec::new();
        for position in self.discovery.kept() {
            let Record { found, name, .. } = &records[position];
            let Inputs { program, checked, failures, rejected, masked, passwords, lacks_keys } = self.inputs(position);
            withheld.extend(config::withheld(name, found.resource, &program, &location()));
            entries.push(manifest::Entry::new(name, found, &checked, guard_of(name)));

            for failure in failures {
                let message =
                    format!("the provider will reject a value that AWS returned for `{name}`: {}", failure.reason);
                diagnostics.report(warning(None, message, "correct or remove that input in the program"));
            }

            let mut comments = Vec::new();
            for path in rejected {
                let message = format!("`{name}` omits `{path}`, because the SDK or the provider rejects AWS's value");
                diagnostics.report(warning(
                    None,
                    message,
                    "it stays in AWS, but a replacement or a copy would lack it",
                ));
                comments.push(format!("{path}: omitted, because the SDK or the provider rejects AWS's value."));
            }
            for path in masked {
                let message = format!("`{name}` omits `{path}`, because AWS returns only a placeholder for it");
                let help = "add it to the program with its real value, which may be that placeholder; a replacement or a \
                            copy would otherwise lack it";
                diagnostics.report(warning(None, message, help));
                comments.push(format!("{path}: omitted, because AWS returns only a placeholder."));
            }
            comments.extend(passwords.iter().map(|it| format!("AWS does not return {it}. If it is set, add it as a secret before you replace or copy this resource.")));
            if lacks_keys {
                let message = format!("`{name}` has a key with a line break, which a generated program cannot contain");
                diagnostics.report(warning(None, message, "add it by hand if you want to manage it; it stays in AWS"));
            }

            let references = linker.references((position, found.resource), &program);
            let mut strengths = BTreeMap::new();
            for Reference { link, strength, .. } in &references {
                let known = strengths.entry(link.target).or_insert(*strength);
                *known = (*known).max(*strength);
                users.insert((link.target, found.type_name()));
            }
            edges[position] =
                strengths.into_iter().map(|(target, strength)| Edge { target, strength, is_dropped: false }).collect();
            drafts.insert(position, (program, references, comments));
        }

        let guards: BTreeSet<_> = entries.iter().filter_map(|entry| entry.guard).collect();
        let mut resources: Vec<_> =
            guards.into_iter().map(|number| adopt::guard::declaration(guard::name(number), location())).collect();
        for position in cycles::order(self.discovery.kept(), &mut edges) {
            let Some((program, mut references, comments)) = drafts.remove(&position) else { continue };
            let dropped: Vec<_> =
                edges[position].iter().filter(|edge| edge.is_dropped).map(|edge| edge.target).collect();
            references.retain(|reference| dropped.binary_search(&reference.link.target).is_err());

            let mut resource = self.declaration(position, &program, &references);
            let cycles = dropped
                .iter()
                .map(|it| format!("Names {} by value, because a reference would form a cycle.", records[*it].name));
            resource.comments.extend(comments.into_iter().chain(cycles));
            resource.depends_on.push(guard::name(guard_of(&resource.name)));

            let is_used_by = |type_name: &str| users.contains(&(position, type_name));
            for (path, manager) in ignored::paths(&resource.type_name, &program.into(), &|_| false, &is_used_by) {
                resource.comments.push(ignored::comment(&path, manager));
                resource.ignored.push(path);
            }
            resources.push(resource);
        }

        if let Some(first) = resources.first_mut() {
            first.comments.insert(0, HEADER.to_owned());
        }
        let stack =
            Stack { template: Template { resources, ..Template::default() }, nested: BTreeMap::new(), id: None };
        let running = RunningStack { region: self.discovery.region.clone(), ..RunningStack::default() };
        Program { stack, options: Options { project: project.to_owned(), running: Some(running) }, entries, withheld }
    }

    fn declaration(&self, position: usize, program: &Map, references: &[Reference]) -> Resource {
        let Record { found, name, .. } = &self.discovery.records[position];
        let at = location();
        let mut by_path = HashMap::<_, Vec<_>>::new();
        references.iter().for_each(|reference| by_path.entry(reference.path.to_string()).or_default().push(reference));
        let mut replace = |value: &Value, path: &PropertyPath| {
            config::expression(name, found.resource, value, path, &at)
                .or_else(|| Some(self.with_references(value.as_str()?, by_path.get(&path.to_string())?, &at)))
        };

        let (mut properties, mut comments) = (Vec::new(), Vec::new());
        for (key, value) in program {
            let (Some(property), place) = Object::of(found.resource).member(key) else { continue };
            let path = PropertyPath::new().join(key.as_str());
            properties
                .push((property.cfn_name().to_owned(), literal::typed(value, Some(place), &path, &at, &mut replace)));
            let is_hidden = found.resource.write_only().iter().any(|path| path.split('/').next() == Some(key));
            if is_hidden && value.as_object().is_some_and(Map::is_empty) {
                comments.push(format!(
                    "AWS does not return the value of {key}. Add it before you replace or copy this resource."
                ));
            }
        }

        // The name comes first, where a reader looks for it.
        let own = found.resource.auto_name().and_then(|name| found.resource.properties().get(name.property));
        properties.sort_by_key(|(key, _)| own.is_none_or(|own| own.cfn_name() != key));
        Resource { properties, comments, ..Resource::protected(name.clone(), found.type_name(), at.clone()) }
    }

    /// `references` are in the order of their ranges.
    fn with_references(&self, text: &str, references: &[&Reference], at: &Location) -> ExprKind {
        let (mut parts, mut start) = (Vec::new(), 0);
        for Reference { range, link, .. } in references {
            parts.extend((range.start > start).then(|| literal::string(&text[start..range.start], at)));
            parts.push(ExprKind::Attribute(
                self.discovery.records[link.target].name.clone(),
                link.attribute.to_string(),
            ));
            start = range.end;
        }
        parts.extend((start < text.len()).then(|| literal::string(&text[start..], at)));
        let concat =
            |parts: Vec<_>| ExprKind::Concat(parts.into_iter().map(|kind| Expr { at: at.clone(), kind }).collect());
        <[ExprKind; 1]>::try_from(parts).map_or_else(concat, |[only]| only)
    }
}

fn location() -> Location {
    Location { file: manifest::FILE.into(), line: 1, column: 1 }
}
