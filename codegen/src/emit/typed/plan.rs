//! Chooses the names and types of the items in a resource's typed module.

use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};
use metadata::model::{self, Property, Type};

use super::cycles;
use super::marks::Marks;
use super::names::{self, Scope};
use lowering::compat::widened;
use lowering::docs::UNDESCRIBED;
use lowering::package::{Package, PropertySpec, TypeDefinition, TypeSpec};

/// The module of one resource.
#[derive(Debug)]
pub(super) struct Module<'a> {
    pub name: String,
    pub cfn_type: &'a str,
    pub token: &'a str,
    /// The struct of the resource itself.
    pub resource: String,
    /// The resource first, then the types that it uses.
    pub items: Vec<Item<'a>>,
}

/// A type of a module.
#[derive(Debug)]
pub(super) enum Item<'a> {
    Struct(Struct<'a>),
    /// An open string enum.
    Enum(Enum<'a>),
    Union(Union),
}

#[derive(Debug)]
pub(super) struct Struct<'a> {
    pub name: String,
    pub doc: Option<String>,
    pub members: Vec<Member<'a>>,
}

#[derive(Debug)]
pub(super) struct Member<'a> {
    pub name: String,
    pub cfn_name: &'a str,
    pub doc: String,
    pub ty: RustType,
}

#[derive(Debug)]
pub(super) struct Enum<'a> {
    pub name: String,
    pub doc: Option<String>,
    /// Variant and value.
    pub values: Vec<(String, &'a str)>,
}

#[derive(Debug)]
pub(super) struct Union {
    pub name: String,
    /// Variant and payload type.
    pub arms: Vec<(String, RustType)>,
}

/// The type of a field.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) enum RustType {
    Value,
    Bool,
    Integer,
    Number,
    String,
    /// A type of the module.
    Named(String),
    /// The same, boxed.
    Boxed(String),
    List(Box<RustType>),
    Map(Box<RustType>),
}

/// The module of `resource`; `None` when its token has no name.
pub(super) fn module<'a>(resource: &'a model::Resource, package: &'a Package) -> Option<Module<'a>> {
    let published = resource.token.rsplit(':').next().filter(|name| !name.is_empty())?;
    let mut scope = Scope::default();
    let name = scope.claim(names::type_name(published), "");
    let mut planner = Planner {
        resource,
        package,
        prefix: published,
        boxed: cycles::boxed(&resource.types),
        marks: Marks::of(resource),
        scope,
        objects: HashMap::new(),
        enums: HashMap::new(),
        pending: Vec::new(),
        items: Vec::new(),
    };
    planner.resource_struct(&name);
    while let Some((index, name)) = planner.pending.pop() {
        planner.object_struct(index, name);
    }
    Some(Module {
        name: names::module(published),
        cfn_type: &resource.cfn_type,
        token: &resource.token,
        resource: name,
        items: planner.items,
    })
}

struct Planner<'a> {
    resource: &'a model::Resource,
    package: &'a Package,
    /// The resource name, which prefixes its own types.
    prefix: &'a str,
    boxed: HashSet<(u32, u32)>,
    marks: Marks<'a>,
    scope: Scope,
    /// Names of object types by index.
    objects: HashMap<u32, String>,
    /// Names of enums by wanted name and values.
    enums: HashMap<(String, &'a [String]), String>,
    /// Referenced object types that are not yet planned.
    pending: Vec<(u32, String)>,
    items: Vec<Item<'a>>,
}

/// The context in which a type is used.
struct Site<'a> {
    /// The object type that stores it inline. `None` in the resource, a list or a map.
    owner: Option<u32>,
    /// The name for an anonymous type.
    name: String,
    /// The package type, if known.
    spec: Option<&'a TypeSpec>,
}

impl<'a> Site<'a> {
    /// An element of a list or map.
    fn element(&self, suffix: &str, spec: Option<&'a TypeSpec>) -> Site<'a> {
        Site { owner: None, name: format!("{}{suffix}", self.name), spec }
    }

    /// An alternative of a union.
    fn arm(&self, number: usize, spec: Option<&'a TypeSpec>) -> Site<'a> {
        Site { owner: self.owner, name: format!("{}{number}", self.name), spec }
    }
}

impl<'a> Planner<'a> {
    fn resource_struct(&mut self, name: &str) {
        let published = self.package.resources.get(&self.resource.token);
        let specs = published.map(|published| &published.properties);
        let doc = published.and_then(|published| summary(published.description.as_deref()));
        let spec_of = |name: &str| specs.and_then(|specs| specs.get(name));
        self.structure(None, name.to_owned(), doc, &self.resource.properties, spec_of);
    }

    fn object_struct(&mut self, index: u32, name: String) {
        let resource = self.resource;
        let Some(object) = resource.types.get(index as usize) else { return };
        let published = match self.package.types.get(object.token.as_str()) {
            Some(TypeDefinition::Object(published)) => Some(published),
            Some(TypeDefinition::Enum(_)) | None => None,
        };
        let doc = published.and_then(|published| summary(published.description.as_deref()));
        let spec_of = |name: &str| published.and_then(|published| published.properties.get(name));
        self.structure(Some(index), name, doc, &object.properties, spec_of);
    }

    fn structure(
        &mut self,
        owner: Option<u32>,
        name: String,
        doc: Option<String>,
        properties: &'a [Property],
        spec: impl Fn(&str) -> Option<&'a PropertySpec>,
    ) {
        let position = self.items.len();
        self.items.push(Item::Struct(Struct { name: name.clone(), doc, members: Vec::new() }));

        let first_pending = self.pending.len();
        let mut scope = Scope::default();
        let mut members = Vec::with_capacity(properties.len());
        for property in properties {
            let spec = spec(&property.name);
            let (ty, sdk_type) = self.without_widening(owner, property, spec.map(|spec| &spec.ty));
            let site = Site { owner, name: format!("{name}{}", names::camel_case(&property.cfn_name)), spec: sdk_type };
            let ty = self.rust_type(ty, &site);
            members.push(Member {
                name: scope.claim(names::member(&property.cfn_name), "_"),
                cfn_name: &property.cfn_name,
                doc: self.member_doc(owner, property, spec),
                ty,
            });
        }
        if let Some(Item::Struct(structure)) = self.items.get_mut(position) {
            structure.members = members;
        }

        // Reverse the stack so that types appear in field order.
        self.pending[first_pending..].reverse();
    }

    /// Formats `` `CfnName` (required, create-only): summary ``.
    fn member_doc(&self, owner: Option<u32>, property: &'a Property, spec: Option<&PropertySpec>) -> String {
        let mut doc = format!("`{}`", property.cfn_name);
        let mut marks = Vec::new();
        if property.required {
            marks.push("required");
        }
        marks.extend(self.marks.get(owner, &property.name));
        if !marks.is_empty() {
            doc.push_str(" (");
            doc.push_str(&marks.join(", "));
            doc.push(')');
        }
        if let Some(text) = spec.and_then(|spec| summary(spec.description.as_deref())) {
            doc.push_str(": ");
            doc.push_str(&text);
        }
        doc
    }

    /// Returns a property's runtime and SDK types. A widened union gives its first arm, so the Rust type is stable.
    fn without_widening(
        &self,
        owner: Option<u32>,
        property: &'a Property,
        spec: Option<&'a TypeSpec>,
    ) -> (&'a Type, Option<&'a TypeSpec>) {
        let object = owner.and_then(|index| self.resource.types.get(index as usize));
        let token = object.map_or(&self.resource.token, |object| &object.token);
        match (&property.ty, spec) {
            (Type::Union(arms), Some(spec)) if widened::find(token, &property.name).is_some() => {
                let first = if let TypeSpec::Union(specs) = spec { specs.first() } else { Some(spec) };
                (arms.first().unwrap_or(&property.ty), first)
            }
            // The class of a free-form document follows an untyped arm that only the SDKs have.
            (Type::Union(arms), Some(TypeSpec::Union(specs)))
                if matches!((arms.first(), specs.first()), (Some(Type::Object(_)), Some(TypeSpec::Any))) =>
            {
                (&Type::Any, None)
            }
            unchanged => unchanged,
        }
    }

    fn rust_type(&mut self, ty: &'a Type, site: &Site<'a>) -> RustType {
        match ty {
            Type::Any => RustType::Value,
            Type::Boolean => RustType::Bool,
            Type::Integer => RustType::Integer,
            Type::Number => RustType::Number,
            Type::String => RustType::String,
            Type::Enum(values) => self.enumeration(values, site),
            Type::Array(items) => {
                let spec = match site.spec {
                    Some(TypeSpec::Array(items)) => Some(&**items),
                    _ => None,
                };
                RustType::List(Box::new(self.rust_type(items, &site.element("Item", spec))))
            }
            Type::Map(values) => {
                let spec = match site.spec {
                    Some(TypeSpec::Map(values)) => Some(&**values),
                    _ => None,
                };
                RustType::Map(Box::new(self.rust_type(values, &site.element("Value", spec))))
            }
            Type::Object(index) => self.object(*index, site.owner),
            Type::Union(arms) => match (arms.first(), site.spec) {
                (None, _) | (_, None | Some(TypeSpec::Union(_))) => self.union(arms, site),
                // Only the provider accepts the other JSON types that the schema lists.
                (Some(first), Some(_)) => self.rust_type(first, site),
            },
        }
    }

    fn object(&mut self, index: u32, owner: Option<u32>) -> RustType {
        let Some(object) = self.resource.types.get(index as usize) else { return RustType::Value };
        if object.properties.is_empty() {
            return RustType::Value;
        }
        let name = match self.objects.get(&index) {
            Some(name) => name.clone(),
            None => {
                let published = object.token.rsplit(':').next().unwrap_or_default();
                let name = self.scope.claim(names::type_name(published), "");
                self.objects.insert(index, name.clone());
                self.pending.push((index, name.clone()));
                name
            }
        };
        let boxed = owner.is_some_and(|owner| self.boxed.contains(&(owner, index)));
        if boxed { RustType::Boxed(name) } else { RustType::Named(name) }
    }

    fn enumeration(&mut self, values: &'a [String], site: &Site<'a>) -> RustType {
        // Use the package's name only if it has this resource's prefix; another resource may change its enum.
        let token = site.spec.and_then(|spec| match spec {
            TypeSpec::Union(open_enum) => open_enum.first()?.token(),
            other => other.token(),
        });
        let published = token.map(|token| token.rsplit(':').next().unwrap_or_default());
        let published = published.filter(|published| published.starts_with(self.prefix));
        let wanted = published.map_or_else(|| names::type_name(&site.name), names::type_name);
        let key = (wanted.clone(), values);
        if let Some(name) = self.enums.get(&key) {
            return RustType::Named(name.clone());
        }
        let name = self.scope.claim(wanted, "");
        let doc = match token.and_then(|token| self.package.types.get(token)) {
            Some(TypeDefinition::Enum(published)) => summary(published.description.as_deref()),
            Some(TypeDefinition::Object(_)) | None => None,
        };
        let mut scope = Scope::default();
        let mut known = HashSet::with_capacity(values.len());
        let distinct = values.iter().filter(|value| known.insert(value.as_str()));
        let values = distinct.map(|value| (scope.claim(names::variant(value), ""), value.as_str())).collect();
        self.items.push(Item::Enum(Enum { name: name.clone(), doc, values }));
        self.enums.insert(key, name.clone());
        RustType::Named(name)
    }

    fn union(&mut self, types: &'a [Type], site: &Site<'a>) -> RustType {
        let specs = match site.spec {
            Some(TypeSpec::Union(specs)) if specs.len() == types.len() => Some(specs),
            _ => None,
        };
        let name = self.scope.claim(names::type_name(&site.name), "");
        let mut scope = Scope::default();
        scope.claim(names::OTHER_VARIANT.to_owned(), "");
        let mut arms: Vec<(String, RustType)> = Vec::with_capacity(types.len());
        let mut known = HashSet::with_capacity(types.len());
        for (number, ty) in types.iter().enumerate() {
            let spec = specs.and_then(|specs| specs.get(number));
            let ty = self.rust_type(ty, &site.arm(number, spec));
            // `Other` covers untyped arms.
            if ty != RustType::Value && known.insert(ty.clone()) {
                arms.push((scope.claim(variant_of(&ty).to_owned(), ""), ty));
            }
        }
        self.items.push(Item::Union(Union { name: name.clone(), arms }));
        RustType::Named(name)
    }
}

/// Returns the variant name for a payload type.
fn variant_of(ty: &RustType) -> &str {
    match ty {
        RustType::Value => names::OTHER_VARIANT,
        RustType::Bool => "Bool",
        RustType::Integer => "Integer",
        RustType::Number => "Number",
        RustType::String => "String",
        RustType::Named(name) | RustType::Boxed(name) => name,
        RustType::List(_) => "List",
        RustType::Map(_) => "Map",
    }
}

/// Abbreviations whose period does not end a sentence.
const ABBREVIATIONS: &[&str] = &["e.g", "i.e", "etc", "vs", "approx", "max", "min", "incl", "no"];

/// Returns the first sentence on one line, so that rustdoc sees no code block. Ignores placeholders and examples.
fn summary(text: Option<&str>) -> Option<String> {
    let lines = text?.lines().map(str::trim).skip_while(|line| line.is_empty()).take_while(|line| !line.is_empty());
    let mut paragraph = String::new();
    for line in lines {
        if !paragraph.is_empty() {
            paragraph.push(' ');
        }
        paragraph.push_str(line);
    }
    let end = paragraph.match_indices(". ").map(|(at, _)| at).find(|at| {
        let before = paragraph.get(..*at).unwrap_or_default();
        let word = before.rsplit([' ', '(', ',']).next().unwrap_or_default();
        !ABBREVIATIONS.iter().any(|known| word.eq_ignore_ascii_case(known))
    });
    if let Some(end) = end {
        paragraph.truncate(end + 1);
    }
    let is_text = !paragraph.is_empty() && paragraph != UNDESCRIBED && !paragraph.starts_with(['#', '{']);
    is_text.then_some(paragraph)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn summaries() {
        for (text, expected) in [
            ("", None),
            (" \n\n", None),
            ("The name", Some("The name")),
            ("The name. More.", Some("The name.")),
            ("\nA size (e.g. 5 GB)\nof a disk. Default: 8.\n\n    code", Some("A size (e.g. 5 GB) of a disk.")),
            ("Version 1.5 of it", Some("Version 1.5 of it")),
            (UNDESCRIBED, None),
            ("{{% examples %}}\n## Example Usage\n", None),
            (&format!("{UNDESCRIBED}\n\nAllowed values: `A`."), None),
        ] {
            assert_eq!(summary(Some(text)).as_deref(), expected, "{text:?}");
        }
        assert_eq!(summary(None), None);
    }
}
