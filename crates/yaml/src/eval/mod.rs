//! Evaluates a checked program.
//!
//! Each declaration is a future that starts when its dependencies have finished, so independent resources register
//! concurrently and expressions only see resolved values. The dependents of a failed declaration never start.
//! The price is that a variable which refers to two resources waits for both, even if a condition selects one.
//! A repeated resource is one declaration, and each instance of a component has a graph of its own.
//!
//! Resolved does not mean known: in a preview, a resource that is yet to be created has unknown outputs. Every
//! operation must also pass on whether its operands were secret and which resources they came from, because the engine
//! learns both only from the request. For example, `"https://${db.host}"` starts after `db` has registered. In the
//! first preview it is unknown, and in a deployment it is a string, secret if `host` is. Either way it depends on `db`,
//! and so does a resource that uses it. [`Marks`] carries these facts.

mod access;
mod aliases;
mod budget;
mod builtins;
mod collections;
mod component;
pub(crate) mod effects;
mod equality;
mod expr;
mod format;
pub(crate) mod inputs;
mod invoke;
mod loops;
mod method;
mod missing;
mod operand;
mod operation;
mod options;
mod readings;
mod repetition;
mod resource;
mod scope;
mod shared;
mod size;
mod state;
mod strings;
mod wrong_text;

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::{BTreeMap, HashMap, HashSet};
use std::rc::Rc;

use effects::{Failure, Files, Monitor, Outcome};
use futures_util::stream::{FuturesUnordered, StreamExt as _};
use operand::Operand;
use repetition::Instance;
use scope::Scope;
use shared::Shared;
use state::ResourceState;
use value::{Map, Urn, Value};

use crate::ast::{Component, Config, ConfigType, Declaration, DeclarationKind, Expr, Name};
use crate::diagnostic::{Diagnostic, Diagnostics, Severity, error};
use crate::graph::Graph;
use crate::marks::Marks;
use crate::packages::Packages;
use crate::packages::descriptor::Descriptor;
use crate::packages::types::Ty;
use crate::settings::Settings;

/// The deployment that a body runs in.
#[cfg_attr(test, derive(Default))]
pub(crate) struct Deployment {
    pub organization: String,
    pub project: String,
    pub stack: String,
    pub root_directory: String,
    pub program_directory: String,
    pub preview: bool,
    pub settings: Settings,
}

/// The default parent of a body's resources: the stack or a component instance.
pub(crate) struct Root {
    pub urn: Urn,
    pub is_component: bool,
    /// The component is declared in the program.
    pub is_local: bool,
    /// Provider references by package.
    pub providers: BTreeMap<String, String>,
}

impl Root {
    /// Returns the name in the URN of a resource of this body. In a component, it starts with the instance's name.
    fn child_name(&self, name: &str) -> String {
        if self.is_component { format!("{}-{name}", self.urn.name()) } else { name.to_owned() }
    }
}

/// Everything that an evaluation reads or calls.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub graph: &'a Graph<'a>,
    pub components: &'a [Component],
    pub packages: &'a Packages<'a>,
    pub deployment: &'a Deployment,
    pub root: &'a Root,
    pub monitor: &'a dyn Monitor,
    pub files: &'a dyn Files,
    pub diagnostics: &'a Diagnostics,
}

/// Evaluates a body and returns its outputs. Succeeds only if every declaration did.
pub(crate) async fn evaluate(ctx: Context<'_>) -> Outcome<Map> {
    let mut package_refs = HashMap::new();
    for descriptor in ctx.packages.declared {
        package_refs.insert(descriptor.clone(), ctx.monitor.register_package(descriptor).await?);
    }
    budget::start_run();
    let (root, is_extended) = (ctx.root.urn.to_string(), ctx.diagnostics.has_extensions());
    let registry = Rc::new(Registry { root, is_extended, package_refs, ..Registry::default() });
    let outputs = Evaluator::new(ctx, Rc::clone(&registry)).run_body().await;
    registry.missing_keys.report(ctx.diagnostics);
    outputs
}

/// The evaluation of a body, seen from one scope. Clones are cheap.
#[derive(Clone)]
struct Evaluator<'a> {
    run: Rc<Run<'a>>,
    scope: Scope,
}

impl<'a> std::ops::Deref for Evaluator<'a> {
    type Target = Run<'a>;

    fn deref(&self) -> &Run<'a> {
        &self.run
    }
}

/// The state of the evaluation of a body.
struct Run<'a> {
    ctx: Context<'a>,
    registry: Rc<Registry>,
    logical_names: HashSet<&'a str>,
    /// The value of each declaration that has succeeded. Resources in it are references.
    values: Vec<OnceCell<Shared>>,
    /// Config or the inputs of a component, by local name.
    inputs: HashMap<&'a str, Shared>,
    /// The outputs that have been read, by URN and name, so that all uses share them.
    outputs: RefCell<HashMap<(String, String), Shared>>,
    /// The keys that the body's references name, once they are needed.
    keys_read: OnceCell<HashSet<&'a str>>,
    /// Whether this body has declared or fetched a resource that is yet to be created.
    has_pending: Cell<bool>,
}

/// The state that a body shares with the local components below it.
#[derive(Default)]
struct Registry {
    /// The URN of the outermost root.
    root: String,
    /// The program uses an extension. Any other makes exactly the reference host's calls.
    is_extended: bool,
    package_refs: HashMap<Descriptor, String>,
    missing_keys: missing::MissingKeys,
    wrong_texts: wrong_text::WrongTexts,
    /// The number of resources that loops and local components have started.
    instances: Cell<usize>,
    /// Resources by URN.
    resources: RefCell<HashMap<String, Rc<ResourceState>>>,
    /// The stacks that `fn::stackReference` reads, by name.
    stack_references: RefCell<HashMap<String, Rc<SharedRead>>>,
}

type SharedRead = tokio::sync::OnceCell<Outcome<Rc<ResourceState>>>;

impl<'a> Evaluator<'a> {
    fn new(ctx: Context<'a>, registry: Rc<Registry>) -> Self {
        let declarations = &ctx.graph.body.declarations;
        let run = Run {
            ctx,
            registry,
            logical_names: declarations
                .iter()
                .filter_map(Declaration::as_resource)
                .map(|it| &*it.logical_name)
                .collect(),
            values: vec![OnceCell::new(); declarations.len()],
            inputs: readings::share_inputs(ctx.graph.inputs),
            outputs: RefCell::default(),
            keys_read: OnceCell::new(),
            has_pending: Cell::new(false),
        };
        Self { run: Rc::new(run), scope: Scope::default() }
    }

    /// Reports a warning. An error fails the declaration, and `try` does not catch it.
    fn raise(&self, problem: Diagnostic) -> Outcome<()> {
        if problem.severity == Severity::Error {
            return Err(Failure::Fatal(problem));
        }
        self.ctx.diagnostics.report(problem);
        Ok(())
    }

    async fn run_body(&self) -> Outcome<Map> {
        self.run_all().await;
        let mut outputs = Map::new();
        for (declaration, value) in self.ctx.graph.body.declarations.iter().zip(&self.values) {
            let value = value.get().ok_or(Failure::Reported)?;
            if let DeclarationKind::Output(_) = declaration.kind {
                outputs.insert(declaration.name.text.clone(), value.to_value());
            }
        }
        Ok(outputs)
    }

    async fn run_all(&self) {
        let graph = self.ctx.graph;
        let mut waiting_for: Vec<_> = graph.dependencies.iter().map(BTreeMap::len).collect();
        let mut dependents = vec![Vec::new(); waiting_for.len()];
        for &index in &graph.order {
            for &dependency in graph.dependencies[index].keys() {
                dependents[dependency].push(index);
            }
        }

        let start = |index: usize| async move { (index, self.declaration(&graph.body.declarations[index]).await) };
        let ready = graph.order.iter().copied().filter(|index| waiting_for[*index] == 0);
        let mut running: FuturesUnordered<_> = ready.map(start).collect();

        while let Some((index, outcome)) = running.next().await {
            match outcome {
                Ok(value) => {
                    self.values[index].get_or_init(|| value);
                    for &dependent in &dependents[index] {
                        waiting_for[dependent] -= 1;
                        if waiting_for[dependent] == 0 {
                            running.push(start(dependent));
                        }
                    }
                }
                Err(failure) => failure.report(self.ctx.diagnostics),
            }
        }
    }

    async fn declaration(&self, declaration: &Declaration) -> Outcome<Shared> {
        match &declaration.kind {
            DeclarationKind::Config(config) => self.config(&declaration.name, config).await,
            DeclarationKind::RequiredVersion(range) => self.require_version(range).await.map(Shared::from),
            DeclarationKind::Resource(resource) => match &resource.repetition {
                Some(repetition) => Box::pin(self.repeated(&declaration.name, resource, repetition)).await,
                None => {
                    Box::pin(self.resource(&declaration.name, resource, Instance::default())).await.map(Shared::from)
                }
            },
            DeclarationKind::Variable(expr) | DeclarationKind::Output(expr) => self.share(expr).await,
        }
    }

    async fn config(&self, name: &Name, config: &Config) -> Outcome<Shared> {
        let value = match (self.input(&name.text), &config.default) {
            (Some(value), None) if value.is_null() && self.ctx.root.is_local => {
                let mut marks = Marks::default();
                value.peel(&mut marks);
                Shared::missing().marked(marks)
            }
            (Some(value), _) => value,
            (None, Some(default)) => self.share(default).await?,
            (None, None) => {
                let missing = error(name.span, format!("missing required input `{}`", name.text));
                return Err(missing.help("set it in the component's `properties`, or add a `default`").into());
            }
        };
        // Like typed stack config, a typed input of a local component converts to the type of the receiving property.
        let typed = self.ctx.root.is_local
            && matches!(config.ty, ConfigType::Boolean | ConfigType::Integer | ConfigType::Number);
        Ok(value.marked(Marks { secret: config.secret, typed, ..Marks::default() }))
    }

    async fn require_version(&self, range: &Expr) -> Outcome<Value> {
        let value = Marks::default().flatten(&self.eval(range, &Ty::String).await?);
        self.ctx.monitor.require_version(Operand::new(&value, range.span).string()?, range.span).await?;
        Ok(Value::Null)
    }
}
