//! Collects the IR's declarations and resolves their types in the package schemas.

use std::collections::HashMap;
use std::sync::Arc;

use package_schema::Package;

use super::Packages;
use crate::error::{Error, Result};
use crate::ir::{self, Ir};
use crate::program::{NodeId, PROVIDER_PREFIX};

#[derive(Default)]
pub(super) struct Scope<'a> {
    /// Indexed by [`NodeId`].
    pub declarations: Vec<Declaration<'a>>,
    ids: HashMap<(Namespace, String), NodeId>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Namespace {
    Input,
    Local,
    Provider,
    Resource,
}

pub(super) struct Declaration<'a> {
    pub name: String,
    /// The path in the IR, for errors.
    pub location: String,
    pub source: Source<'a>,
}

pub(super) enum Source<'a> {
    Input(&'a ir::Input),
    Local(&'a ir::Operand),
    Provider(&'a ir::Provider, ResourceType<'a>),
    Resource(&'a ir::Resource, ResourceType<'a>),
}

pub(super) struct ResourceType<'a> {
    pub token: String,
    pub package: &'a Package,
    pub schema: Arc<package_schema::Resource>,
}

impl Namespace {
    fn noun(self) -> &'static str {
        match self {
            Self::Input => "input",
            Self::Local => "local",
            Self::Provider => "provider",
            Self::Resource => "resource",
        }
    }

    fn location(self, name: &str) -> String {
        format!("{}s[{name:?}]", self.noun())
    }
}

impl<'a> Scope<'a> {
    pub(super) fn new(ir: &'a Ir, packages: &'a Packages) -> Result<Self> {
        let mut scope = Self::default();
        for input in ir.inputs.iter().flatten() {
            scope.declare(Namespace::Input, input.name.clone(), Source::Input(input))?;
        }
        for group in ir.locals.iter().flatten() {
            for local in group.bindings.iter().flatten() {
                scope.declare(
                    Namespace::Local,
                    qualified(&group.name, Some(&local.key)),
                    Source::Local(&local.value),
                )?;
            }
        }

        for provider in ir.providers.iter().flatten() {
            let package = package(packages, &provider.name, &Namespace::Provider.location(&provider.name))?;
            let token = format!("{PROVIDER_PREFIX}{}", package.header.name);
            let source = Source::Provider(provider, ResourceType { token, package, schema: package.provider.clone() });
            scope.declare(Namespace::Provider, qualified(&package.header.name, provider.alias.as_deref()), source)?;
        }

        for resource in &ir.resources {
            let source = Source::Resource(resource, resource_type(resource, packages)?);
            scope.declare(Namespace::Resource, resource.name.clone(), source)?;
        }
        Ok(scope)
    }

    pub(super) fn get(&self, namespace: Namespace, name: &str) -> Option<NodeId> {
        self.ids.get(&(namespace, name.to_owned())).copied()
    }

    pub(super) fn resolve(&self, namespace: Namespace, name: &str, location: &str) -> Result<NodeId> {
        let known = self.ids.keys().filter(|(other, _)| *other == namespace).map(|(_, name)| name.as_str());
        self.get(namespace, name).ok_or_else(|| Error::unknown(location, namespace.noun(), name, known))
    }

    fn declare(&mut self, namespace: Namespace, name: String, source: Source<'a>) -> Result<()> {
        let location = namespace.location(&name);
        // `::` separates the parts of a URN, and `*` is a wildcard in the engine's targets.
        if !(1..=255).contains(&name.len()) || name.contains("::") || name.contains(['*', '\0']) {
            return Err(Error::invalid(location, "expected a name of 1 to 255 bytes without `::`, `*` or NUL"));
        }
        if self.ids.insert((namespace, name.clone()), self.declarations.len()).is_some() {
            return Err(duplicate(&location));
        }
        self.declarations.push(Declaration { name, location, source });
        Ok(())
    }
}

/// Returns the name of a local (`group.key`) or provider (`package` or `package.alias`).
pub(super) fn qualified(prefix: &str, suffix: Option<&str>) -> String {
    suffix.map_or_else(|| prefix.to_owned(), |suffix| format!("{prefix}.{suffix}"))
}

pub(super) fn duplicate(location: &str) -> Error {
    Error::invalid(location, "duplicate name; rename or remove one of them")
}

pub(super) fn package_name(written: &str) -> &str {
    if written == "aws" { "aws-native" } else { written }
}

fn package<'a>(packages: &'a Packages, written: &str, location: &str) -> Result<&'a Package> {
    let name = package_name(written);
    packages.get(name).map(Arc::as_ref).ok_or_else(|| {
        let hint = match name {
            // `pulumi plugin install` would download the Go provider.
            "aws-native" => "install its plugin with `pulumi-resource-aws-native install`",
            _ => "check the spelling, or install its plugin with `pulumi plugin install resource`",
        };
        Error::invalid(location, format!("unknown package {name:?}; {hint}"))
    })
}

fn resource_type<'a>(resource: &ir::Resource, packages: &'a Packages) -> Result<ResourceType<'a>> {
    let location = Namespace::Resource.location(&resource.name) + ".type_path";
    let Some((first, rest @ ([_] | [_, _]))) = resource.type_path.split_first() else {
        return Err(Error::invalid(location, r#"expected package, module and type, such as ["aws", "ec2", "Vpc"]"#));
    };
    let package = package(packages, first, &location)?;
    let (types, written) = (&package.resources, format!("{}:{}", package.header.name, rest.join(":")));
    let token = types.resolve(&written).or_else(|| types.resolve(&written.replace('_', ""))).unwrap_or(&written);
    match types.get(token)? {
        None => Err(Error::unknown(location, "type", token, types.tokens())),
        Some(schema) if schema.is_component => {
            Err(Error::invalid(location, format!("{token} is a component; declare its resources instead")))
        }
        Some(schema) => Ok(ResourceType { token: token.to_owned(), package, schema }),
    }
}
