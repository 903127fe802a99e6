//! The declarations of a program.

mod expr;
mod operation;
mod options;
mod repetition;

use std::collections::BTreeMap;

pub(crate) use expr::{Access, Accessor, Builtin, Expr, ExprKind, Field, Invoke, Method, Object, Part, Step};
pub(crate) use operation::{Arithmetic, Comparison, Comprehension, EXTENSION_PREFIX, INVALID_CONFIG, Loop, Operator};
pub(crate) use options::{OptionName, Pin, Target};
pub(crate) use repetition::{MAX_INSTANCES, Repetition};

use crate::diagnostic::{Result, Span, error};

/// The default package in the token of a component that a program declares. Pulumi's code generators use the same.
pub(crate) const LOCAL_PACKAGE: &str = "components";

/// A string and its location.
#[derive(Debug, Clone)]
pub(crate) struct Name {
    pub text: String,
    pub span: Span,
}

/// A program or a component plugin.
#[derive(Default)]
pub(crate) struct Program {
    pub name: Option<Name>,
    pub description: Option<Name>,
    pub namespace: Option<Name>,
    pub version: Option<Name>,
    pub body: Body,
    pub components: Vec<Component>,
    /// The components of a program, which `project` moves here. The host constructs them without a plugin.
    pub local_components: Vec<Component>,
    /// The paths in `fn::pulumi:include`, until `project` has merged their files.
    pub includes: Vec<Name>,
    /// The top-level keys that the parser does not know.
    pub other_keys: Vec<Name>,
}

pub(crate) struct Component {
    pub name: Name,
    pub description: Option<Name>,
    /// The inputs are its config declarations.
    pub body: Body,
}

/// One scope of names. A declaration is identified by its index.
#[derive(Default)]
pub(crate) struct Body {
    pub declarations: Vec<Declaration>,
    /// The resources marked `defaultProvider`, by package.
    pub default_providers: BTreeMap<String, DefaultProvider>,
}

pub(crate) struct DefaultProvider {
    pub declaration: usize,
    pub pin: Pin,
}

pub(crate) struct Declaration {
    pub name: Name,
    pub kind: DeclarationKind,
}

pub(crate) enum DeclarationKind {
    Config(Config),
    RequiredVersion(Expr),
    Resource(Box<Resource>),
    Variable(Expr),
    Output(Expr),
}

#[derive(Default)]
pub(crate) struct Config {
    pub ty: ConfigType,
    /// The key in the stack configuration, if it differs from the declared name.
    pub key: Option<Name>,
    pub secret: bool,
    pub default: Option<Expr>,
}

#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) enum ConfigType {
    #[default]
    Any,
    String,
    Number,
    Integer,
    Boolean,
    Object,
    List(Box<ConfigType>),
}

pub(crate) struct Resource {
    pub target: Target,
    /// The name in the URN, before a component's prefix and an instance's key are added.
    pub logical_name: String,
    /// `properties`, or `get.state` if `get_id` is set.
    pub properties: Option<Expr>,
    pub get_id: Option<Expr>,
    pub repetition: Option<Repetition>,
}

impl Component {
    /// Returns the type of a local component, which is its name if that is a whole token.
    pub fn local_token(&self) -> String {
        let name = &self.name.text;
        if name.contains(':') { name.clone() } else { format!("{LOCAL_PACKAGE}:index:{name}") }
    }

    /// Expands a short form of `components:index:NAME`. The module can be omitted, and the project can be the package.
    pub fn short_token(written: &str, project: Option<&str>) -> Option<String> {
        let (package, rest) = written.split_once(':')?;
        let name = rest.strip_prefix("index:").unwrap_or(rest);
        let is_local = (package == LOCAL_PACKAGE || Some(package) == project) && !name.contains(':');
        is_local.then(|| format!("{LOCAL_PACKAGE}:index:{name}"))
    }
}

impl Resource {
    /// Returns the expressions that are evaluated for each instance.
    pub fn instance_exprs(&self) -> impl Iterator<Item = &Expr> {
        self.properties.iter().chain(&self.get_id).chain(self.target.options.values())
    }
}

impl Body {
    pub fn add_default_provider(&mut self, package: String, provider: DefaultProvider, span: Span) -> Result<()> {
        if self.default_providers.contains_key(&package) {
            let duplicate = error(span, format!("package `{package}` already has a default provider"));
            return Err(duplicate.help("set `defaultProvider` on only one of them"));
        }
        self.default_providers.insert(package, provider);
        Ok(())
    }

    /// Returns the default provider that applies to `target`.
    pub fn default_provider(&self, target: &Target) -> Option<&DefaultProvider> {
        self.fallback_provider(target).filter(|_| !target.options.contains_key(&OptionName::Provider))
    }

    /// Returns the default provider that applies to `target` if its option `provider` is absent or null.
    pub fn fallback_provider(&self, target: &Target) -> Option<&DefaultProvider> {
        self.default_providers.get(target.package()).filter(|_| target.provided_package().is_none())
    }

    /// Returns the pin of `target`, with the version of its default provider filled in.
    pub fn pin(&self, target: &Target) -> Pin {
        let inherited = self.default_provider(target).and_then(|provider| provider.pin.version.clone());
        Pin { version: target.pin.version.clone().or(inherited), ..target.pin.clone() }
    }
}

impl Declaration {
    pub fn as_resource(&self) -> Option<&Resource> {
        if let DeclarationKind::Resource(resource) = &self.kind { Some(resource) } else { None }
    }

    /// Returns the outermost expressions.
    pub fn exprs(&self) -> Vec<&Expr> {
        match &self.kind {
            DeclarationKind::Config(config) => config.default.iter().collect(),
            DeclarationKind::Resource(resource) => {
                resource.repetition.iter().flat_map(Repetition::exprs).chain(resource.instance_exprs()).collect()
            }
            DeclarationKind::RequiredVersion(expr)
            | DeclarationKind::Variable(expr)
            | DeclarationKind::Output(expr) => vec![expr],
        }
    }

    /// Visits every expression, children before their parent.
    pub fn walk<'a>(&'a self, visit: &mut dyn FnMut(&'a Expr)) {
        self.exprs().into_iter().for_each(|expr| expr.walk(visit));
    }

    /// Returns the resource type and the functions that the declaration uses.
    pub fn targets(&self) -> Vec<&Target> {
        let mut targets = Vec::from_iter(self.as_resource().map(|resource| &resource.target));
        self.walk(&mut |expr| {
            if let ExprKind::Invoke(invoke) = &expr.kind {
                targets.push(&invoke.target);
            }
        });
        targets
    }
}
