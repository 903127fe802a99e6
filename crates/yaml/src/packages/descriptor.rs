//! Package descriptors, and the declaration files that `pulumi package add` stores them in.

use std::collections::{BTreeMap, BTreeSet};

use base64::prelude::{BASE64_STANDARD, Engine as _};
use bytes::Bytes;
use package_schema::Header;

use crate::ast::{Declaration, LOCAL_PACKAGE, Pin, Program};
use crate::diagnostic::{Result, error};
use crate::syntax::Node;
use crate::syntax::writer::quote;

/// The key that identifies a package declaration. Its value is the format version, 1.
pub(crate) const MARKER: &str = "packageDeclarationVersion";

/// Identifies a package: a plugin and at most one parameter.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Descriptor {
    pub plugin: String,
    pub pin: Pin,
    /// Adds types to the namespace of the plugin.
    pub extension: Option<Parameter>,
    /// Replaces the package of the plugin with one in a new namespace.
    pub parameterization: Option<Parameter>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Parameter {
    pub name: String,
    pub version: String,
    pub value: Bytes,
}

impl Descriptor {
    pub fn plain(plugin: &str, pin: Pin) -> Self {
        Self { plugin: plugin.to_owned(), pin, ..Self::default() }
    }

    pub fn parameter(&self) -> Option<&Parameter> {
        self.parameterization.as_ref().or(self.extension.as_ref())
    }

    pub fn name(&self) -> &str {
        self.parameter().map_or(&self.plugin, |parameter| &parameter.name)
    }

    pub fn version(&self) -> Option<&str> {
        self.parameter().map(|parameter| parameter.version.as_str()).or(self.pin.version.as_deref())
    }

    /// Whether the tokens of the package may start with `namespace`.
    pub fn serves(&self, namespace: &str) -> bool {
        self.name() == namespace || (self.extension.is_some() && self.plugin == namespace)
    }
}

/// Returns the packages to search for a token in `namespace`. `pin` overrides their declarations.
pub(super) fn for_namespace(declared: &[Descriptor], namespace: &str, pin: &Pin) -> Vec<Descriptor> {
    let mut found: Vec<_> = declared.iter().filter(|descriptor| descriptor.serves(namespace)).cloned().collect();
    if found.iter().all(|descriptor| descriptor.name() != namespace) {
        found.push(Descriptor::plain(namespace, Pin::default()));
    }
    for descriptor in &mut found {
        descriptor.pin.version = pin.version.clone().or(descriptor.pin.version.take());
        descriptor.pin.download_url = pin.download_url.clone().or(descriptor.pin.download_url.take());
    }
    found
}

/// Returns the packages that a program uses. An undeclared package has the pin of its first use.
pub(crate) fn required(program: &Program, declared: &[Descriptor]) -> BTreeSet<Descriptor> {
    let mut pins = BTreeMap::new();
    let components = program.components.iter().chain(&program.local_components);
    for body in [&program.body].into_iter().chain(components.map(|component| &component.body)) {
        for target in body.declarations.iter().flat_map(Declaration::targets).filter(|it| it.component.is_none()) {
            pins.entry(target.package()).or_insert_with(|| body.pin(target));
        }
    }
    pins.remove("pulumi");
    if !program.local_components.is_empty() {
        pins.remove(LOCAL_PACKAGE);
    }
    let descriptors = |(namespace, pin)| {
        let found: Vec<_> = declared.iter().filter(|descriptor| descriptor.serves(namespace)).cloned().collect();
        if found.is_empty() { vec![Descriptor::plain(namespace, pin)] } else { found }
    };
    pins.into_iter().flat_map(descriptors).collect()
}

pub(crate) fn parse_declaration(root: &Node) -> Result<Descriptor> {
    let descriptor = Descriptor {
        plugin: required_field(root, "name")?.string()?.to_owned(),
        pin: Pin {
            version: root.get("version").filter(|node| node.string() != Ok("")).map(parse_version).transpose()?,
            download_url: root.get("downloadUrl").map(Node::string).transpose()?.map(str::to_owned),
        },
        extension: root.get("extension").map(parse_parameter).transpose()?,
        parameterization: root.get("parameterization").map(parse_parameter).transpose()?,
    };
    if descriptor.extension.is_some() && descriptor.parameterization.is_some() {
        return Err(error(root.span, "a package cannot have both `parameterization` and `extension`"));
    }
    Ok(descriptor)
}

fn parse_parameter(node: &Node) -> Result<Parameter> {
    let decode =
        |value: &Node| BASE64_STANDARD.decode(value.string()?).map_err(|_| error(value.span, "invalid base64"));
    Ok(Parameter {
        name: required_field(node, "name")?.string()?.to_owned(),
        version: parse_version(required_field(node, "version")?)?,
        value: node.get("value").map(decode).transpose()?.unwrap_or_default().into(),
    })
}

fn parse_version(node: &Node) -> Result<String> {
    let version = semver::Version::parse(node.string()?);
    Ok(version.map_err(|cause| error(node.span, format!("invalid version: {cause}")))?.to_string())
}

fn required_field<'n>(node: &'n Node, key: &str) -> Result<&'n Node> {
    node.get(key).ok_or_else(|| error(node.span, format!("the package declaration has no `{key}`")))
}

/// Returns the file name and content of a package's declaration, formatted as the reference host formats it.
pub(crate) fn emit_declaration(header: &Header) -> Result<(String, String), String> {
    let version = header.version.as_deref().map(|version| version.trim_start_matches('v')).filter(|it| !it.is_empty());
    let parameter = header.parameterization.as_ref().map(|parameter| ("parameterization", parameter));
    let parameter = parameter.or(header.extension_parameterization.as_ref().map(|parameter| ("extension", parameter)));
    let base = parameter.map(|(_, parameter)| &parameter.base_provider);
    let line = |key: &str, value: Option<&str>| value.map(|it| format!("{key}: {}\n", quote(it))).unwrap_or_default();
    let mut content = format!("{MARKER}: 1\n");
    content += &line("name", Some(base.map_or(&header.name, |base| &base.name)));
    content += &line("version", base.map(|base| base.version.as_str()).or(version));
    content += &line("downloadUrl", header.plugin_download_url.as_deref().filter(|url| !url.is_empty()));
    if let Some((key, parameter)) = parameter {
        content += &format!("{key}:\n");
        content += &line("    name", Some(&header.name));
        content += &line("    version", Some(version.ok_or("a parameterized package needs a version")?));
        content += &line("    value", Some(parameter.parameter.as_deref().unwrap_or_default()));
    }
    let stem = version.map_or_else(|| header.name.clone(), |version| format!("{}-{version}", header.name));
    if stem.contains(['/', '\\', ':']) {
        return Err(format!("`{stem}` is not a valid package name and version"));
    }
    Ok((format!("{stem}.yaml"), content))
}
