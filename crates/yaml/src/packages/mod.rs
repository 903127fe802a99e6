//! Resolves tokens to schema definitions, loading each package once per run.

pub(crate) mod descriptor;
pub(crate) mod methods;
mod replace_on_changes;
mod suggest;
pub(crate) mod types;

use std::cell::RefCell;
use std::collections::HashMap;
use std::hash::Hash;
use std::rc::Rc;

use bytes::Bytes;
use descriptor::Descriptor;
use package_schema::{Package, Returns, classic_hint};
use types::{FunctionType, ObjectType, ResourceType, Ty};

use crate::ast::{LOCAL_PACKAGE, Pin, Target};
use crate::diagnostic::{Diagnostic, Result, Span, error};

pub(crate) const STACK_REFERENCE: &str = "pulumi:pulumi:StackReference";

const AWS_NATIVE: &str = "aws-native";

/// The schema of the engine's built-in package, `pulumi`.
const BUILTIN_SCHEMA: &str = include_str!("pulumi.json");

/// Types that are implemented inside language SDKs and not by the provider, with their replacements.
const SDK_ONLY_TYPES: &[(&str, &str)] = &[
    ("docker:image:Image", "docker:index:Image"),
    ("kubernetes:apiextensions.k8s.io:CustomResource", "kubernetes:yaml/v2:ConfigGroup"),
    ("kubernetes:helm.sh/v2:Chart", "kubernetes:helm.sh/v3:Release"),
    ("kubernetes:helm.sh/v3:Chart", "kubernetes:helm.sh/v3:Release"),
    ("kubernetes:kustomize:Directory", "kubernetes:kustomize/v2:Directory"),
    ("kubernetes:yaml:ConfigFile", "kubernetes:yaml/v2:ConfigFile"),
    ("kubernetes:yaml:ConfigGroup", "kubernetes:yaml/v2:ConfigGroup"),
];

pub(crate) trait SchemaSource {
    /// Returns the schema JSON of a package, blocking until it is available.
    fn schema(&self, descriptor: &Descriptor) -> Result<Bytes, String>;

    /// Whether asking for the schema could make the engine download a plugin.
    fn may_download(&self, _: &Descriptor) -> bool {
        false
    }
}

pub(crate) struct LoadedPackage {
    pub descriptor: Descriptor,
    schema: Package,
}

impl LoadedPackage {
    pub fn resource_token(&self, written: &str) -> Option<String> {
        self.schema.resources.resolve(written).map(str::to_owned)
    }

    fn classic_hint(&self, written: &str) -> Option<String> {
        let Package { resources, functions, .. } = &self.schema;
        // A function that is used as a resource, or the reverse, must not be suggested for itself.
        let is_absent = resources.resolve(written).or(functions.resolve(written)).is_none();
        classic_hint(written, &Vec::from_iter(resources.tokens().chain(functions.tokens()))).filter(|_| is_absent)
    }
}

pub(crate) struct Packages<'a> {
    source: &'a dyn SchemaSource,
    pub declared: &'a [Descriptor],
    /// The components that the program declares, if any.
    local: Option<Rc<LoadedPackage>>,
    loaded: Cache<Descriptor, Result<Rc<LoadedPackage>, String>>,
    resources: Cache<DefinitionId, Result<Rc<ResourceType>, String>>,
    named_types: Cache<DefinitionId, Ty>,
}

/// A package, which stays at its address in `Packages::loaded` or `Packages::local`, and a canonical token.
type DefinitionId = (*const LoadedPackage, String);

type Cache<K, V> = RefCell<HashMap<K, V>>;

fn cached<K: Eq + Hash, V: Clone>(cache: &Cache<K, V>, key: K, compute: impl FnOnce() -> V) -> V {
    if let Some(value) = cache.borrow().get(&key) {
        return value.clone();
    }
    let value = compute();
    cache.borrow_mut().insert(key, value.clone());
    value
}

impl<'a> Packages<'a> {
    pub fn new(source: &'a dyn SchemaSource, declared: &'a [Descriptor]) -> Self {
        Self {
            source,
            declared,
            local: None,
            loaded: Cache::default(),
            resources: Cache::default(),
            named_types: Cache::default(),
        }
    }

    /// Adds the schema of the program's own components.
    pub fn with_local(self, schema: &serde_json::Value) -> Result<Self> {
        let schema = Package::parse(schema.to_string()).map_err(|cause| error(None, cause.to_string()))?;
        let descriptor = Descriptor::plain(LOCAL_PACKAGE, Pin::default());
        let has_components = schema.resources.tokens().next().is_some();
        Ok(Self { local: has_components.then(|| Rc::new(LoadedPackage { descriptor, schema })), ..self })
    }

    /// Returns the package of the program's own components if `target` is one of them, or a misspelling of one.
    fn local_package(&self, target: &Target) -> Option<&Rc<LoadedPackage>> {
        self.local.as_ref().filter(|_| target.component.is_some() || target.package() == LOCAL_PACKAGE)
    }

    pub fn resource(&self, target: &Target, pin: &Pin) -> Result<Rc<ResourceType>> {
        let (written, span) = (target.token.text.as_str(), target.token.span);
        if let Some((_, replacement)) = SDK_ONLY_TYPES.iter().find(|(token, _)| *token == written) {
            return Err(
                error(span, format!("`{written}` is not available in YAML")).help(format!("use `{replacement}`"))
            );
        }
        let packages = self.candidates(target, pin)?;
        for package in &packages {
            let token = match target.provided_package() {
                _ if self.local_package(target).is_some() => target.component.map(|_| written),
                Some(name) => (package.descriptor.name() == name).then_some(written),
                None => package.schema.resources.resolve(written),
            };
            if let Some(token) = token {
                return self.resource_type(package, token).map_err(|cause| error(span, cause));
            }
        }
        let similar = packages.iter().find_map(|it| it.schema.resources.suggest(written));
        let tokens = packages.iter().flat_map(|it| it.schema.resources.tokens());
        Err(not_found("resource type", target, &packages, &suggest::alternatives(written, similar, tokens)))
    }

    pub fn function(&self, target: &Target, pin: &Pin) -> Result<FunctionType> {
        let (written, span) = (target.token.text.as_str(), target.token.span);
        let packages = self.candidates(target, pin)?;
        for package in &packages {
            if let Some(token) = package.schema.functions.resolve(written)
                && let Some(function) = self.function_type(package, token, span)?
            {
                return Ok(function);
            }
        }
        let similar = packages.iter().find_map(|it| it.schema.functions.suggest(written));
        Err(not_found("function", target, &packages, similar.as_slice()))
    }

    fn function_type(&self, package: &Rc<LoadedPackage>, token: &str, span: Span) -> Result<Option<FunctionType>> {
        let function = package.schema.functions.get(token).map_err(|cause| error(span, cause.to_string()))?;
        let Some(function) = function else { return Ok(None) };
        let result = function.returns.as_ref().map(|returns| match returns {
            Returns::Object(object) => Ty::Object(ObjectType::new(package, token, object)),
            Returns::Type(ty) => self.resolve_type(package, ty),
        });
        Ok(Some(FunctionType { arguments: ObjectType::new(package, token, &function.inputs), result }))
    }

    /// Loads the packages that may define the token of `target`: a base package and its extensions.
    pub fn candidates(&self, target: &Target, pin: &Pin) -> Result<Vec<Rc<LoadedPackage>>> {
        if let Some(local) = self.local_package(target) {
            return Ok(vec![Rc::clone(local)]);
        }
        let load = |descriptor: &Descriptor| {
            self.load(descriptor).map_err(|cause| {
                let install = match (descriptor.plugin.as_str(), &descriptor.pin.version) {
                    // `pulumi plugin install` would download the Go provider.
                    ("aws-native", Some(version)) => {
                        format!("pulumi-resource-aws-native switch --as {version}")
                    }
                    ("aws-native", None) => {
                        format!("pulumi-resource-aws-native switch --as {}", env!("CARGO_PKG_VERSION"))
                    }
                    (plugin, Some(version)) => format!("pulumi plugin install resource {plugin} {version}"),
                    (plugin, None) => format!("pulumi plugin install resource {plugin}"),
                };
                error(target.token.span, format!("failed to load package `{}`: {cause}", descriptor.name()))
                    .help(format!("check the package name; if the plugin is missing, run `{install}`"))
            })
        };
        descriptor::for_namespace(self.declared, target.package(), pin).iter().map(load).collect()
    }

    /// Returns an error that names the equivalent in `aws-native` of a target whose package failed to load.
    pub fn classic_alternative(&self, target: &Target) -> Option<Diagnostic> {
        let (written, package) = (target.token.text.as_str(), target.package());
        // In a token with two parts, such as `lb:Listener`, the package may be meant as a module.
        if package == AWS_NATIVE || package != "aws" && written.matches(':').count() != 1 {
            return None;
        }
        let descriptors = descriptor::for_namespace(self.declared, AWS_NATIVE, &Pin::default());
        let installed = descriptors.iter().find(|it| it.name() == AWS_NATIVE && !self.source.may_download(it));
        let hint = match installed.and_then(|descriptor| self.load(descriptor).ok()) {
            Some(native) => native.classic_hint(written),
            None => classic_hint(written, &[]),
        };
        Some(error(target.token.span, format!("`{written}` needs the package `{package}`")).help(hint?))
    }

    fn load(&self, descriptor: &Descriptor) -> Result<Rc<LoadedPackage>, String> {
        cached(&self.loaded, descriptor.clone(), || {
            let json =
                if descriptor.plugin == "pulumi" { BUILTIN_SCHEMA.into() } else { self.source.schema(descriptor)? };
            let schema = Package::parse(json).map_err(|cause| cause.to_string())?;
            Ok(Rc::new(LoadedPackage { descriptor: descriptor.clone(), schema }))
        })
    }
}

/// Ends the help for a name that `aws-native` lacks.
pub(crate) const IF_NEWER: &str =
    "(if it is newer than the provider, see \"Newer types and inputs\" in the manual's generator.md)";

fn not_found(kind: &str, target: &Target, packages: &[Rc<LoadedPackage>], alternatives: &[&str]) -> Diagnostic {
    let native = packages.iter().find(|package| package.descriptor.name() == AWS_NATIVE);
    let classic = native.and_then(|native| native.classic_hint(&target.token.text));
    let is_guess = classic.is_none();
    let help = classic.unwrap_or_else(|| match alternatives {
        [] => format!("check the name, and the installed version of package `{}`", target.package()),
        [token] => format!("did you mean `{token}`?"),
        tokens => format!("did you mean one of `{}`?", tokens.join("`, `")),
    });
    let help = if native.is_some() && is_guess { format!("{help} {IF_NEWER}") } else { help };
    error(target.token.span, format!("unknown {kind} `{}`", target.token.text)).help(help)
}
