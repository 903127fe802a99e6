//! The evaluator's interface to the engine and the file system.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::LocalBoxFuture;
use value::{Map, Value};

use crate::ast::Pin;
use crate::diagnostic::{Diagnostic, Diagnostics, Result, Span};
use crate::packages::descriptor::Descriptor;

pub(crate) type Outcome<T> = Result<T, Failure>;
pub(crate) type Pending<'a, T> = LocalBoxFuture<'a, Outcome<T>>;

#[derive(Debug, Clone)]
pub(crate) enum Failure {
    Unreported(Diagnostic),
    /// A failure of the engine, a provider, a file or a limit, or `notImplemented`. `try` does not catch it, so that
    /// an outage cannot select a fallback and thereby change a deployment.
    Fatal(Diagnostic),
    /// The cause is among the diagnostics, or the engine shows it itself.
    Reported,
}

impl Failure {
    pub fn report(self, diagnostics: &Diagnostics) {
        if let Self::Unreported(diagnostic) | Self::Fatal(diagnostic) = self {
            diagnostics.report(diagnostic);
        }
    }
}

impl From<Diagnostic> for Failure {
    fn from(diagnostic: Diagnostic) -> Self {
        Self::Unreported(diagnostic)
    }
}

/// The engine. Spans locate the errors.
pub(crate) trait Monitor {
    /// Returns the reference that selects the package in later requests.
    fn register_package<'a>(&'a self, descriptor: &'a Descriptor) -> Pending<'a, String>;
    fn register(&self, request: ResourceRequest, span: Span) -> Pending<'_, ResourceResponse>;
    fn register_outputs(&self, urn: &str, outputs: &Map) -> Pending<'_, ()>;
    fn read(&self, id: String, request: ResourceRequest, span: Span) -> Pending<'_, ResourceResponse>;
    /// Returns `None` if the result is unknown.
    fn invoke(&self, request: InvokeRequest, span: Span) -> Pending<'_, Option<Map>>;
    fn call(&self, route: Route, arguments: Properties, span: Span) -> Pending<'_, Map>;
    fn require_version<'a>(&'a self, range: &'a str, span: Span) -> Pending<'a, ()>;
}

pub(crate) trait Files {
    fn read(&self, path: &FilePath<'_>) -> Result<Vec<u8>>;
}

/// The argument of a file function.
pub(crate) struct FilePath<'a> {
    pub text: &'a str,
    pub span: Span,
    /// The path is written as a literal.
    pub constant: bool,
    pub secret: bool,
}

/// A token and the provider instance or plugin that handles it.
#[derive(Clone, Default)]
pub(crate) struct Route {
    pub token: String,
    /// `URN::ID`, or `None` to let the engine choose.
    pub provider: Option<String>,
    pub package_ref: Option<String>,
    pub pin: Pin,
}

#[derive(Default)]
pub(crate) struct ResourceRequest {
    pub route: Route,
    pub name: String,
    pub is_component: bool,
    /// The host constructs the component itself.
    pub is_local: bool,
    pub properties: Properties,
    pub options: Options,
}

/// Values that are ready to send, and the URNs that each depends on.
#[derive(Default)]
pub(crate) struct Properties {
    pub values: Map,
    pub dependencies: BTreeMap<String, BTreeSet<String>>,
    /// The URNs that come first although no value derives from them.
    pub ordering: BTreeSet<String>,
}

/// Evaluated resource options. Resources are URNs.
#[derive(Default)]
pub(crate) struct Options {
    pub additional_secret_outputs: Vec<String>,
    pub aliases: Vec<Alias>,
    pub custom_timeouts: Timeouts,
    pub delete_before_replace: Option<bool>,
    pub deleted_with: String,
    pub depends_on: BTreeSet<String>,
    pub env_var_mappings: BTreeMap<String, String>,
    /// Aliases that are plain names, and so still lack the prefix and suffix of the registered name.
    pub former_names: Vec<String>,
    pub hide_diffs: Vec<String>,
    pub ignore_changes: Vec<String>,
    pub import: String,
    pub parent: String,
    pub protect: Option<bool>,
    /// The package and reference of `provider` or the default provider. It handles the resource itself.
    pub provider: Option<(String, String)>,
    /// Provider references by package, including inherited ones. They handle the children, and the resource itself if
    /// `provider` does not.
    pub providers: BTreeMap<String, String>,
    pub replace_on_changes: Vec<String>,
    pub replace_with: Vec<String>,
    pub replacement_trigger: Option<Value>,
    pub retain_on_delete: Option<bool>,
}

#[derive(Default)]
pub(crate) struct Timeouts {
    pub create: String,
    pub read: String,
    pub update: String,
    pub delete: String,
}

/// A former identity: a whole URN, or the parts that differed. Empty strings are unset.
#[derive(Clone, Default)]
pub(crate) struct Alias {
    pub urn: String,
    pub name: String,
    pub token: String,
    pub stack: String,
    pub project: String,
    pub parent: String,
    pub no_parent: bool,
}

pub(crate) struct ResourceResponse {
    pub urn: String,
    /// Empty if the resource has no ID. An unknown ID is empty or the unknown sentinel.
    pub id: String,
    pub outputs: Map,
    /// The engine skipped the step.
    pub unknown: bool,
}

pub(crate) struct InvokeRequest {
    pub route: Route,
    pub arguments: Map,
    pub depends_on: BTreeSet<String>,
}
