//! Schema types with their references resolved. The property types of an object are resolved on demand.

use std::cell::OnceCell;
use std::fmt;
use std::rc::Rc;
use std::sync::Arc;

use package_schema::{NamedType, Object, Resource, Type, TypeRef};
use value::Value;

use super::{LoadedPackage, Packages, cached, descriptor};
use crate::ast::Pin;

#[derive(Clone)]
pub(crate) enum Ty {
    /// Compatible with every type. Also stands for a type that could not be determined.
    Any,
    Boolean,
    Number,
    String,
    Asset,
    Archive,
    List(Rc<Ty>),
    Map(Rc<Ty>),
    Union(Rc<[Ty]>),
    Enum(Rc<EnumType>),
    Object(Rc<ObjectType>),
    Resource(Rc<ResourceType>),
    AnyResource,
    AnyProvider,
}

pub(crate) struct EnumType {
    pub token: String,
    pub base: Ty,
    pub values: Vec<Value>,
}

/// An object type, or the inputs or outputs of a resource or function.
pub(crate) struct ObjectType {
    pub package: Rc<LoadedPackage>,
    /// The canonical token of the type, resource or function.
    pub token: String,
    pub schema: Object,
}

pub(crate) struct ResourceType {
    pub inputs: Rc<ObjectType>,
    pub outputs: Rc<ObjectType>,
    pub schema: Arc<Resource>,
    pub(super) replace_on_changes: OnceCell<Vec<String>>,
}

pub(crate) struct FunctionType {
    pub arguments: Rc<ObjectType>,
    pub result: Option<Ty>,
}

impl Ty {
    pub fn list(self) -> Self {
        Self::List(Rc::new(self))
    }

    pub fn map(self) -> Self {
        Self::Map(Rc::new(self))
    }

    /// Returns the type of the items of a list that has this type.
    pub fn item(&self) -> Self {
        match self {
            Self::List(item) => (**item).clone(),
            Self::Union(members) => members.iter().find(|it| matches!(it, Self::List(_))).map_or(Self::Any, Self::item),
            _ => Self::Any,
        }
    }
}

impl fmt::Display for Ty {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Any => f.write_str("any"),
            Self::Boolean => f.write_str("boolean"),
            Self::Number => f.write_str("number"),
            Self::String => f.write_str("string"),
            Self::Asset => f.write_str("asset"),
            Self::Archive => f.write_str("archive"),
            Self::List(item) => write!(f, "list<{item}>"),
            Self::Map(item) => write!(f, "map<{item}>"),
            Self::Union(members) => f.write_str(&members.iter().map(Self::to_string).collect::<Vec<_>>().join(" or ")),
            Self::Enum(enumeration) => enumeration.base.fmt(f),
            Self::Object(object) => write!(f, "object `{}`", object.token),
            Self::Resource(resource) => write!(f, "resource `{}`", resource.token()),
            Self::AnyResource => f.write_str("resource"),
            Self::AnyProvider => f.write_str("provider"),
        }
    }
}

impl ObjectType {
    pub(super) fn new(package: &Rc<LoadedPackage>, token: &str, schema: &Object) -> Rc<Self> {
        Rc::new(Self { package: Rc::clone(package), token: token.to_owned(), schema: schema.clone() })
    }
}

impl ResourceType {
    pub fn token(&self) -> &str {
        &self.inputs.token
    }

    pub fn is_provider(&self) -> bool {
        self.token().starts_with("pulumi:providers:")
    }
}

impl Packages<'_> {
    /// Returns the type of the property `name` of an object that has the type `ty`.
    pub fn field_type(&self, ty: &Ty, name: &str) -> Ty {
        match ty {
            Ty::Map(item) => (**item).clone(),
            Ty::Object(object) => self.property_type(object, name).unwrap_or(Ty::Any),
            Ty::Union(members) => {
                let mut types = members.iter().map(|member| self.field_type(member, name));
                types.find(|ty| !matches!(ty, Ty::Any)).unwrap_or(Ty::Any)
            }
            _ => Ty::Any,
        }
    }

    pub fn property_type(&self, object: &ObjectType, name: &str) -> Option<Ty> {
        object.schema.properties.get(name).map(|property| self.resolve_type(&object.package, &property.ty))
    }

    /// Resolves a type of `package`. Published schemas have dangling references; those become [`Ty::Any`].
    pub(super) fn resolve_type(&self, package: &Rc<LoadedPackage>, ty: &Type) -> Ty {
        match ty {
            Type::Any => Ty::Any,
            Type::Boolean => Ty::Boolean,
            Type::Integer | Type::Number => Ty::Number,
            Type::String => Ty::String,
            Type::Asset => Ty::Asset,
            Type::Archive => Ty::Archive,
            Type::Array(item) => self.resolve_type(package, item).list(),
            Type::Map(item) => self.resolve_type(package, item).map(),
            Type::Union(members) => {
                Ty::Union(members.iter().map(|member| self.resolve_type(package, member)).collect())
            }
            Type::Named(name) => {
                self.owner(package, name).map_or(Ty::Any, |owner| self.named_type(&owner, &name.token))
            }
            Type::Resource(name) => {
                let resource = self.owner(package, name).and_then(|owner| self.resource_type(&owner, &name.token).ok());
                resource.map_or(Ty::Any, Ty::Resource)
            }
        }
    }

    pub(super) fn resource_type(&self, package: &Rc<LoadedPackage>, token: &str) -> Result<Rc<ResourceType>, String> {
        cached(&self.resources, (Rc::as_ptr(package), token.to_owned()), || {
            let schema = match package.schema.resources.get(token).map_err(|cause| cause.to_string())? {
                Some(schema) => schema,
                None if token.starts_with("pulumi:providers:") => Arc::clone(&package.schema.provider),
                None => return Err(format!("unknown resource type `{token}`")),
            };
            let inputs = ObjectType::new(package, token, &schema.inputs);
            let outputs = ObjectType::new(package, token, &schema.outputs);
            Ok(Rc::new(ResourceType { inputs, outputs, schema, replace_on_changes: OnceCell::new() }))
        })
    }

    fn named_type(&self, package: &Rc<LoadedPackage>, token: &str) -> Ty {
        cached(&self.named_types, (Rc::as_ptr(package), token.to_owned()), || {
            match package.schema.types.get(token).ok().flatten().as_deref() {
                // Published schemas use such a type for free-form JSON, as in the definition of a state machine.
                Some(NamedType::Object(object)) if object.properties.is_empty() => Ty::Any.map(),
                Some(NamedType::Object(object)) => Ty::Object(ObjectType::new(package, token, object)),
                Some(NamedType::Enum {
                    base: base @ (Type::Boolean | Type::Integer | Type::Number | Type::String),
                    values,
                }) => {
                    let values = values.iter().map(value::json::from_json).collect();
                    Ty::Enum(Rc::new(EnumType {
                        token: token.to_owned(),
                        base: self.resolve_type(package, base),
                        values,
                    }))
                }
                Some(NamedType::Enum { .. }) | None => Ty::Any,
            }
        })
    }

    /// Returns the package that a reference in `package` points into.
    fn owner(&self, package: &Rc<LoadedPackage>, name: &TypeRef) -> Option<Rc<LoadedPackage>> {
        let Some(external) = name.package.as_ref().filter(|external| external.name != package.descriptor.name()) else {
            return Some(Rc::clone(package));
        };
        let candidates = descriptor::for_namespace(self.declared, &external.name, &Pin::default());
        let mut owner = candidates.into_iter().find(|descriptor| descriptor.name() == external.name)?;
        owner.pin.version.get_or_insert_with(|| external.version.clone());
        self.load(&owner).ok()
    }
}
