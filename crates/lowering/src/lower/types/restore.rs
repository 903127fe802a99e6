//! Rebuilds released types that the schema no longer describes, or now describes differently.

use super::{TypeBuilder, Typed};
use crate::compat::inventory::{Members, TypeFacts};
use crate::lower::model::Registered;
use crate::lower::retired;
use crate::package::rules::Rule;
use crate::package::{EnumType, EnumValue, Token, TypeDefinition, TypeSpec, tags};
use crate::source::error::LowerError;
use cfn::Node;
use cfn::schema::JsonType;
use litemap::LiteMap;
use metadata::model;

impl TypeBuilder<'_> {
    /// Registers the released types that no property refers to any more, because programs may still import them.
    pub(crate) fn restore_unreferenced_types(&mut self) -> Result<(), LowerError> {
        let referenced = self.view.len();
        for token in self.baseline.types_of(&self.names.token) {
            if self.lookup(token).is_none() {
                self.type_as(Some(TypeSpec::Ref(token.clone())), "", &retired::placeholder())?;
            }
        }
        self.view.truncate(referenced);
        Ok(())
    }

    /// Rebuilds a released type and registers the named types in it.
    pub(super) fn restore(&mut self, released: &TypeSpec) -> Result<Typed, LowerError> {
        self.note(Rule::NameLocked);
        Ok(match released {
            TypeSpec::Any => Typed::any(),
            TypeSpec::Boolean => Typed::of(JsonType::Boolean),
            TypeSpec::Integer => Typed::of(JsonType::Integer),
            TypeSpec::Number => Typed::of(JsonType::Number),
            TypeSpec::String | TypeSpec::Region => Typed::of(JsonType::String),
            TypeSpec::Array(items) => Typed::array(self.restore(items)?),
            TypeSpec::Map(values) => Typed::map(self.restore(values)?),
            TypeSpec::Union(arms) => match self.baseline.enum_token(released) {
                Some(token) => Typed::new(released.clone(), self.restore(&TypeSpec::Ref(token.clone()))?.view),
                None => Typed::union(arms.iter().map(|arm| self.restore(arm)).collect::<Result<_, _>>()?),
            },
            TypeSpec::Ref(token) => match self.baseline.named_type(token) {
                Some(TypeFacts::Enum(members)) => Typed::new(released.clone(), self.restore_enum(token, members)),
                Some(TypeFacts::Object(properties)) => {
                    let (token, properties) = self.own_tag_type(token, properties).unwrap_or((token, properties));
                    let (token, properties) = (token.clone(), properties.clone());
                    Typed::new(released.clone(), model::Type::Object(self.restore_object(&token, &properties)?))
                }
                None => Typed::any(),
            },
        })
    }

    /// Finds the resource's own type behind a shared tag type. The runtime metadata and the typed modules use it.
    fn own_tag_type(&self, token: &str, shared: &Members) -> Option<(&Token, &Members)> {
        let own = self.baseline.types_of(&self.names.token).iter().filter(|own| own.contains("Tag"));
        let mut objects = own.filter_map(|own| Some((own, self.baseline.unshared_object(own)?)));
        tags::is_shared(token).then(|| objects.find(|(_, properties)| properties.keys().eq(shared.keys())))?
    }

    fn restore_enum(&mut self, token: &Token, members: &LiteMap<String, String>) -> model::Type {
        let member =
            |(value, name)| EnumValue { description: None, name: String::clone(name), value: String::clone(value) };
        let values = members.iter().map(member).collect();
        self.register_restored(token, TypeDefinition::Enum(EnumType { description: None, values }));
        model::Type::Enum(members.keys().cloned().collect())
    }

    /// Returns the object's index in the runtime metadata.
    fn restore_object(&mut self, token: &Token, properties: &Members) -> Result<u32, LowerError> {
        if let Some(index) = self.view_by_token.get(&**token).and_then(|indexes| indexes.first()) {
            return Ok(*index);
        }
        let index = self.reserve(token);
        self.restored.insert(token.clone(), index);
        let required = properties.values().filter(|facts| facts.required).map(|facts| facts.cfn_name.clone());
        let node = Node { required: required.collect(), ..Node::default() };
        let (object, members) = self.object(token, "", &node, Some(properties))?;
        self.register_restored(token, TypeDefinition::Object(object));
        self.fill(index, members);
        Ok(index)
    }

    /// Registers a type unless this or an earlier resource already has.
    fn register_restored(&mut self, token: &Token, definition: TypeDefinition) {
        if self.lookup(token).is_none() {
            self.registered.insert(token.clone(), Registered { definition, inline: false });
            self.trace_registered(token);
        }
    }
}
