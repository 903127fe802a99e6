//! Converts a set of schemas to the package schema, runtime metadata and a report, without I/O.

mod go_members;
pub mod inventory;
pub(crate) mod metadata_json;
pub mod report;
mod shared_types;
mod widen;

use crate::compat::baseline::Baseline;
use crate::compat::names::{Claims, NameLock, Resolver};
use crate::docs::coverage::Coverage;
use crate::docs::example::written;
use crate::docs::notes::{self, PackageKind};
use crate::docs::{self, Docs};
use crate::generate::report::Report;
use crate::lower::go_metadata::RuntimeResource;
use crate::lower::resource::{self, Context, Resource};
use crate::lower::retired;
use crate::lower::trace::ResourceTrace;
use crate::lower::unordered::{self, Found};
use crate::lower::unprovisionable;
use crate::package::data::Region;
use crate::package::header;
use crate::package::rust_names::rust_names;
use crate::package::tokens::{Names, is_first_party};
use crate::package::{Package, Text};
use crate::source::availability::Availability;
use crate::source::merge::MergeReport;
use crate::source::semantics::{Effects, Semantics, Unused};
use crate::source::skip::{Skip, SkipReason};
use crate::source::supported::Supported;
use cfn::ResourceSchema;
use cfn::schema::{Fault, document, faults};
use metadata::model;
use serde_json::Value;
use std::collections::BTreeMap;

/// Limits the schemas that have their descriptions and wait to be lowered, which bounds memory use.
const MAX_QUEUED_SCHEMAS: usize = 128;

/// A parsed schema file.
#[derive(Debug)]
pub struct Source {
    /// The file's name, for messages.
    pub file: String,
    /// The schema, or why it cannot be read.
    pub schema: Result<ResourceSchema, SkipReason>,
    /// Non-fatal problems in the document.
    pub faults: Vec<Fault>,
}

impl Source {
    /// Parses a schema from a JSON value.
    pub fn from_document(file: impl Into<String>, document: Value) -> Source {
        let faults = faults(&document);
        Source { file: file.into(), schema: ResourceSchema::from_value(document).map_err(SkipReason::from), faults }
    }

    /// Parses a schema from JSON bytes.
    pub fn from_slice(file: impl Into<String>, text: &[u8]) -> Source {
        match document(text) {
            Ok((document, duplicate_keys)) => Source::from_document(file, document).with_faults(duplicate_keys),
            Err(error) => Source::unusable(file, error.into()),
        }
    }

    /// Prepends `more` to the faults.
    pub fn with_faults(self, mut more: Vec<Fault>) -> Source {
        more.extend(self.faults);
        Source { faults: more, ..self }
    }

    /// Represents a file that has no usable schema.
    pub fn unusable(file: impl Into<String>, reason: SkipReason) -> Source {
        Source { file: file.into(), schema: Err(reason), faults: Vec::new() }
    }
}

/// The inputs of [`generate()`].
#[derive(Debug)]
pub struct Input<'a> {
    /// The schemas, in any order.
    pub sources: Vec<Source>,
    /// Selects the types to generate.
    pub supported: Supported,
    /// The regions that have a description.
    pub regions: Vec<Region>,
    /// Regional availability. Regions missing from `regions` are added to the region enum.
    pub availability: Availability,
    /// Service behavior that the schemas omit.
    pub semantics: Semantics,
    /// Differences between sources, if there are several.
    pub merge: Option<MergeReport>,
    /// The documentation source, which may be empty.
    pub docs: Docs,
    /// Name of the documentation source, for the report.
    pub docs_source: String,
    /// Whether to record [`Output::traces`].
    pub trace: bool,
    /// Whether to fill [`Output::runtime`].
    pub runtime: bool,
    /// Published names and their owners. Without a lock, a new resource can take the name of another resource's type.
    pub names: Option<NameLock>,
    /// The accepted package, which is preserved. With one, the package also accepts the inputs of the published SDK, and a
    /// type that several resources share gets the properties of all of them.
    ///
    /// To preserve whole resources too, add [`Baseline::retired_schemas`] to the sources.
    pub baseline: Option<&'a Baseline>,
    /// Whether to add the programs of `cf-schemas/examples` to the descriptions.
    pub examples: bool,
}

impl Input<'_> {
    /// Creates an input with the static tables and without availability, semantics, documentation or name lock.
    pub fn new(sources: Vec<Source>) -> Self {
        Self {
            sources,
            supported: Supported::Handlers { extras: crate::package::data::supported_extras() },
            regions: crate::package::data::regions(),
            availability: Availability::default(),
            semantics: Semantics::default(),
            merge: None,
            docs: Docs::default(),
            docs_source: "the schemas alone".to_owned(),
            trace: false,
            runtime: true,
            names: None,
            baseline: None,
            examples: false,
        }
    }
}

/// The result of [`generate()`].
#[derive(Debug)]
pub struct Output {
    /// The package schema.
    pub package: Package,
    /// The runtime metadata, sorted by token.
    pub resources: Vec<model::Resource>,
    /// Metadata in the Go provider's format, by token. Empty unless [`Input::runtime`] is set.
    pub(crate) runtime: BTreeMap<String, RuntimeResource>,
    /// Skipped schemas, sorted by type name and file.
    pub skips: Vec<Skip>,
    /// Findings for maintainers.
    pub report: Report,
    /// The input's regional availability.
    pub availability: Availability,
    /// Lowering traces in processing order. Empty unless [`Input::trace`] is set.
    pub traces: Vec<ResourceTrace>,
    /// Semantics entries that had no effect, sorted by location.
    pub unused: Vec<Unused>,
    /// Owners of the types derived from schemas, by token. Restoring a type from the baseline adds no claim, nor does
    /// giving a renamed object its released token.
    pub claims: BTreeMap<String, Claims>,
    /// The input's name lock. [`NameLock::after`] updates it.
    pub names: Option<NameLock>,
}

/// Generates the package.
///
/// Schemas are processed in type name order, because a later resource can overwrite an earlier one's object type.
/// An unusable schema is recorded in [`Output::skips`] and does not stop the run.
pub fn generate(input: Input<'_>) -> Output {
    let has_baseline = input.baseline.is_some();
    let mut output = lower_all(input, PackageKind::BuiltIn);
    if has_baseline {
        widen::apply(&mut output.package, &mut output.resources);
        header::add_force_destroy(&mut output.package);
    }
    notes::append(&mut output.package, &output.resources, PackageKind::BuiltIn);
    output
}

/// Lowers every schema, without the steps that follow for only one kind of package.
pub(crate) fn lower_all(mut input: Input<'_>, kind: PackageKind) -> Output {
    let (baseline, examples) = (input.baseline, if input.examples { written::ALL } else { &[] });
    let mut sources = std::mem::take(&mut input.sources);
    sources.sort_by(|a, b| (type_name(a), &a.file).cmp(&(type_name(b), &b.file)));
    let mut siblings = docs::describe::Siblings::default();
    sources.iter().filter_map(|source| source.schema.as_ref().ok()).for_each(|schema| siblings.add(schema));
    let prepare = |mut source: Source| {
        if let Some(schema) = source.schema.as_mut().ok().filter(|schema| !retired::is_retired_resource(schema)) {
            docs::describe::describe(schema, &input.docs, &siblings);
        }
        let found = source.schema.as_ref().ok().and_then(|schema| unordered::find(schema, &input.semantics).ok());
        (source, found)
    };
    // That work does not depend on how earlier schemas were lowered, so a second thread does it ahead.
    let run = std::thread::scope(|scope| {
        let (sender, prepared) = std::sync::mpsc::sync_channel(MAX_QUEUED_SCHEMAS);
        scope.spawn(move || sources.into_iter().map(prepare).all(|source| sender.send(source).is_ok()));
        lower_in_order(prepared, &input, baseline, kind)
    });
    let output = run.finish(input.availability, &input.docs_source, &input.semantics, examples);
    Output { names: input.names, ..output }
}

fn lower_in_order(
    sources: impl IntoIterator<Item = (Source, Option<Found>)>,
    input: &Input,
    baseline: Option<&Baseline>,
    kind: PackageKind,
) -> Run {
    let mut run = Run::new(input);
    // Without a baseline, the last object of a name wins, as in the Go generator.
    let merges_types = baseline.is_some();
    let empty = Baseline::default();
    let baseline = baseline.unwrap_or(&empty);

    let mut resolver = Resolver::new(input.names.as_ref());
    let mut previous: Option<(String, String)> = None;
    for (Source { file, schema, faults }, found) in sources {
        let mut schema = match schema {
            Ok(schema) => schema,
            Err(error) => {
                run.skip(error.type_name().map(str::to_owned), file, error);
                continue;
            }
        };

        let name = schema.type_name.to_string();
        if let Some((_, first)) = previous.as_ref().filter(|(previous, _)| *previous == name) {
            run.skip(Some(name), file, SkipReason::Duplicate { first: first.clone() });
            continue;
        }
        previous = Some((name.clone(), file.clone()));

        if let Some(reason) = input.supported.skip_reason(&schema) {
            run.skip(Some(name), file, reason);
            continue;
        }
        let names = resolver.names(&schema.type_name, |names| run.owner_of_name(names).is_some());
        if let Some(first) = run.owner_of_name(&names) {
            run.skip(Some(name), file, SkipReason::NameTaken { name: names.token, first });
            continue;
        }

        unprovisionable::deprecate(&mut schema, &input.supported);
        let is_changed = retired::add_properties(&mut schema, &names.token, baseline);
        let found = found.filter(|_| !is_changed);
        let traced_file = input.trace.then_some(file.as_str());
        let context = Context {
            resolver: &resolver,
            baseline,
            earlier_types: &run.package.types,
            semantics: &input.semantics,
            kind,
        };
        match resource::assemble(&schema, names, found, context, traced_file) {
            Ok(mut resource) => {
                let to_warning = |fault: Fault| format!("{name} ({file}) at {}: {}", fault.pointer, fault.what);
                resource.findings.warnings.extend(faults.into_iter().map(to_warning));

                resolver.reserve_tokens(std::mem::take(&mut resource.substitutes));
                // As in the Go provider, a later resource may overwrite the nested types of one of AWS's own.
                if kind == PackageKind::Standalone || !is_first_party(&schema.type_name) {
                    resolver.reserve_tokens(resource.types.keys().cloned());
                }
                for (token, registered) in resource.types.iter_mut().filter(|_| merges_types) {
                    shared_types::merge(&mut registered.definition, run.package.types.get(token));
                }
                run.add(resource);
            }
            Err(error) => run.skip(Some(name), file, error.into()),
        }
    }
    if let Some(lock) = &input.names {
        run.add_aliases(lock);
    }
    run
}

fn type_name(source: &Source) -> &str {
    match &source.schema {
        Ok(schema) => schema.type_name.as_str(),
        Err(error) => error.type_name().unwrap_or_default(),
    }
}

struct Run {
    /// The import sections of descriptions, by resource token.
    imports: BTreeMap<String, String>,
    package: Package,
    namespaces: BTreeMap<String, String>,
    resources: Vec<model::Resource>,
    keeps_runtime: bool,
    runtime: BTreeMap<String, RuntimeResource>,
    skips: Vec<Skip>,
    report: Report,
    effects: Effects,
    /// CloudFormation type by generated Rust module and static.
    rust_names: BTreeMap<(String, String), String>,
    traces: Vec<ResourceTrace>,
    claims: BTreeMap<String, Claims>,
}

impl Run {
    fn new(input: &Input) -> Run {
        Run {
            imports: BTreeMap::new(),
            package: header::package(&input.availability.complete(input.regions.clone())),
            namespaces: BTreeMap::new(),
            resources: Vec::new(),
            keeps_runtime: input.runtime,
            runtime: BTreeMap::new(),
            skips: Vec::new(),
            effects: Effects::default(),
            report: Report {
                undescribed_regions: input.availability.undescribed(&input.regions),
                merge: input.merge.clone(),
                ..Report::default()
            },
            rust_names: BTreeMap::new(),
            traces: Vec::new(),
            claims: BTreeMap::new(),
        }
    }

    /// Returns the built-in token or earlier type that already uses one of `names`.
    fn owner_of_name(&self, names: &Names) -> Option<String> {
        let rust_owner = rust_names(&names.token).and_then(|rust_names| self.rust_names.get(&rust_names));
        let resource_owner = self.package.resources.contains_key(&names.token).then_some(&names.token);
        let function_owner = self.package.functions.contains_key(&names.getter).then_some(&names.getter);
        rust_owner.or(resource_owner).or(function_owner).cloned()
    }

    fn skip(&mut self, type_name: Option<String>, file: String, reason: SkipReason) {
        self.skips.push(Skip { type_name, file, reason });
    }

    fn add(&mut self, resource: Resource) {
        self.report.add(&resource);
        if let Some(rust_names) = rust_names(&resource.names.token) {
            self.rust_names.insert(rust_names, resource.model.cfn_type.clone());
        }
        let Resource { names, import, spec, getter, types, model, runtime, findings, claims, trace, .. } = resource;
        self.traces.extend(trace);
        for (token, claims) in claims {
            self.claims.entry(token).or_default().extend(claims);
        }
        self.imports.extend(import.map(|section| (names.token.clone(), section)));
        self.effects.extend(findings.effects);
        let types = types.into_iter().map(|(token, registered)| (token, registered.definition));
        self.package.types.extend(types);
        if let Some(getter) = getter {
            self.package.functions.insert(names.getter, getter);
        }
        self.namespaces.insert(names.module, names.display_module);
        self.package.resources.insert(names.token.clone(), spec);
        if self.keeps_runtime {
            self.runtime.insert(names.token, runtime);
        }
        self.resources.push(model);
    }

    fn add_aliases(&mut self, lock: &NameLock) {
        let mut owners = BTreeMap::from_iter(self.package.resources.keys().map(|token| (token.clone(), None)));
        owners.extend(self.resources.iter().map(|it| (it.token.clone(), Some(it.cfn_type.as_str()))));
        for (token, alias) in lock.aliases(owners) {
            if let Some(resource) = self.package.resources.get_mut(&token) {
                resource.set_alias(&alias);
            }
        }
    }

    /// Appends the example and import sections to resource descriptions.
    fn append_doc_sections(&mut self, examples: &[written::File]) {
        let examples = self.report.examples.sections(&self.package, examples);
        for (token, resource) in &mut self.package.resources {
            let text = resource.description.take();
            let sections = [&examples, &self.imports].map(|sections| sections.get(token).map(String::as_str));
            let description = [text.as_deref()].into_iter().chain(sections).flatten().collect::<Vec<_>>().join("\n\n");
            resource.description = Some(Text::from(description)).filter(|description| !description.is_empty());
        }
    }

    fn finish(
        mut self,
        availability: Availability,
        docs_source: &str,
        semantics: &Semantics,
        examples: &[written::File],
    ) -> Output {
        go_members::rename(&mut self.package);
        self.append_doc_sections(examples);
        self.package.language = header::language_block(&self.namespaces);
        self.resources.sort_unstable_by(|a, b| a.token.cmp(&b.token));
        self.report.count(&self.package, &self.skips);
        self.report.coverage = Coverage::of(&self.package, docs_source);
        Output {
            package: self.package,
            resources: self.resources,
            runtime: self.runtime,
            skips: self.skips,
            report: self.report,
            availability,
            traces: self.traces,
            unused: semantics.unused(&self.effects),
            claims: self.claims,
            names: None,
        }
    }
}
