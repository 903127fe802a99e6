//! Writes the kept resources as a template, for the translator, and as imports.

use std::collections::{BTreeMap, HashMap, HashSet};

use provider::adopted::Adopted;
use provider::model::place::Object;
use value::{Map, PropertyPath, Segment, Value};

use super::cycles::{self, Edge};
use super::index::Index;
use super::inputs::{self, Inputs};
use super::links::{Linker, Reference};
use super::shared_lists::{self, Filler};
use super::{Discovery, manifest};
use crate::adopt::{Import, ignored, literal};
use crate::diagnostic::{Diagnostics, Location, warning};
use crate::template::{Expr, ExprKind, Resource, Supplied, Template};

/// Builds the declarations of one discovery.
pub(super) struct Builder<'a> {
    discovery: &'a Discovery,
    /// The keys of the kept resources.
    index: Index,
}

impl<'a> Builder<'a> {
    pub fn new(discovery: &'a Discovery) -> Self {
        let mut index = Index::default();
        for position in discovery.kept() {
            let found = &discovery.found[position];
            let mut live = found.live();
            inputs::mark_secrets(found.resource, &mut live);
            index.add(position, found.resource, &live);
        }
        Self { discovery, index }
    }

    fn inputs(&self, position: usize) -> Inputs {
        let Discovery { found: all, families, verdicts, .. } = self.discovery;
        let (found, mut model) = (&all[position], all[position].model());
        let fillers = families[position]
            .fillers
            .iter()
            .filter(|(it, _)| verdicts[*it].is_selected || verdicts[*it].left_out.is_some());
        let fillers: Vec<_> = fillers
            .map(|&(it, is_entry)| Filler {
                type_name: all[it].type_name(),
                identifier: all[it].identifier.clone(),
                model: all[it].model(),
                is_entry,
            })
            .collect();
        shared_lists::remove_entries(found.type_name(), &mut model, &fillers, &|id| self.index.unique(id).is_some());
        inputs::of(found, &model)
    }

    /// Returns the import of a resource, and the checksum of its inputs.
    pub fn import(&self, position: usize, name: &str) -> (Import, String) {
        let (found, checked) = (&self.discovery.found[position], self.inputs(position).checked);
        let (checksum, mut live) = (manifest::checksum(&checked), found.live());
        inputs::mark_secrets(found.resource, &mut live);
        let Adopted { inputs, outputs } = Adopted::resource(found.resource, checked, live, &self.discovery.region);
        let (token, id) = (found.resource.token().to_owned(), Some(found.identifier.clone()));
        (Import { token, name: name.to_owned(), id, parent: None, inputs, outputs }, checksum)
    }

    /// Returns the template, and its resources for the manifest.
    pub fn template(&self, diagnostics: &mut Diagnostics) -> (Template, Vec<manifest::Entry>) {
        let Discovery { found: all, names, relations, .. } = self.discovery;
        let linker = Linker { index: &self.index, relations };
        let (mut drafts, mut entries) = (HashMap::new(), Vec::new());
        let mut edges: Vec<Vec<Edge>> = all.iter().map(|_| Vec::new()).collect();
        let mut users = HashSet::new();
        for position in self.discovery.kept() {
            let (found, name) = (&all[position], &names[position]);
            let Inputs { program, checked, failures, lacks_keys } = self.inputs(position);
            entries.push(manifest::Entry::new(name, found, &checked));
            for failure in failures {
                let message = format!("the provider will reject a value that AWS returned for `{name}`: {failure}");
                diagnostics.report(warning(None, message, "correct or remove that input in the program"));
            }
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
            drafts.insert(position, (program, references));
        }
        let mut resources = Vec::new();
        for position in cycles::order(self.discovery.kept(), &mut edges) {
            let Some((program, mut references)) = drafts.remove(&position) else { continue };
            let dropped: Vec<_> =
                edges[position].iter().filter(|edge| edge.is_dropped).map(|edge| edge.target).collect();
            references.retain(|reference| dropped.binary_search(&reference.link.target).is_err());
            let mut resource = self.declaration(position, &program, &references);
            let cycles = dropped
                .iter()
                .map(|it| format!("Names {} by value, because a reference would form a cycle.", names[*it]));
            resource.comments.extend(cycles);
            let is_used_by = |type_name: &str| users.contains(&(position, type_name));
            for (path, manager) in ignored::paths(&resource.type_name, &program.into(), &|_| false, &is_used_by) {
                resource.comments.push(ignored::comment(&path, manager));
                resource.ignored.push(path);
            }
            resources.push(resource);
        }
        if let Some(first) = resources.first_mut() {
            first.comments.insert(0, "These resources exist. Import them before the first `pulumi up`.".to_owned());
        }
        (Template { resources, ..Template::default() }, entries)
    }

    fn declaration(&self, position: usize, program: &Map, references: &[Reference]) -> Resource {
        let (found, name) = (&self.discovery.found[position], &self.discovery.names[position]);
        let at = Location { file: manifest::FILE.into(), line: 1, column: 1 };
        let mut by_path = HashMap::<_, Vec<_>>::new();
        references.iter().for_each(|reference| by_path.entry(reference.path.to_string()).or_default().push(reference));
        let mut replace = |value: &Value, path: &PropertyPath| {
            if value.is_secret() || value.is_unknown() {
                return Some(config(found.resource, name, path, value));
            }
            Some(self.with_references(value.as_str()?, by_path.get(&path.to_string())?, &at))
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
        Resource {
            name: name.clone(),
            type_name: found.type_name().to_owned(),
            origin: None,
            condition: None,
            for_each: None,
            properties,
            depends_on: Vec::new(),
            // The default would retain a database, as CloudFormation does.
            deletion_policy: Some(Expr { at: at.clone(), kind: ExprKind::String("Delete".to_owned()) }),
            update_replace_policy: None,
            unsupported: Vec::new(),
            comments,
            ignored: Vec::new(),
            is_protected: true,
            at,
        }
    }

    /// `references` are in the order of their ranges.
    fn with_references(&self, text: &str, references: &[&Reference], at: &Location) -> ExprKind {
        let (mut parts, mut start) = (Vec::new(), 0);
        for Reference { range, link, .. } in references {
            parts.extend((range.start > start).then(|| literal::string(&text[start..range.start], at)));
            parts.push(ExprKind::Attribute(self.discovery.names[link.target].clone(), link.attribute.to_string()));
            start = range.end;
        }
        parts.extend((start < text.len()).then(|| literal::string(&text[start..], at)));
        let concat =
            |parts: Vec<_>| ExprKind::Concat(parts.into_iter().map(|kind| Expr { at: at.clone(), kind }).collect());
        <[ExprKind; 1]>::try_from(parts).map_or_else(concat, |[only]| only)
    }
}

/// Returns the secret config for a value that is secret or that AWS does not return.
fn config(resource: metadata::view::Resource, name: &str, path: &PropertyPath, value: &Value) -> ExprKind {
    let mut keys =
        path.segments().iter().filter_map(|it| if let Segment::Key(key) = it { Some(key.as_str()) } else { None });
    let last = keys.next_back().unwrap_or_default();
    let is_optional =
        value.is_unknown() && path.segments().len() == 1 && inputs::passwords(resource).any(|it| it == last);
    let description = match (value.is_unknown(), is_optional) {
        (false, _) => format!("the value that AWS has as the input `{path}` of `{name}`"),
        (true, false) => format!("the current value of `{path}` of `{name}`, which AWS does not return"),
        (true, true) => format!("the current value of `{path}` of `{name}`, if it has one and you want to manage it"),
    };
    ExprKind::Supplied(Box::new(Supplied { name: format!("{name} {last}"), description, is_secret: true, is_optional }))
}
