//! Schema information at a property path.
//!
//! Code that traverses a value tracks a [`Place`] alongside it. Places are `Copy` and do not allocate.

use std::borrow::Cow;

use metadata::model::{EqualityHint, TagsStyle};
use metadata::view::{Properties, Property, Type};
use value::{Map, Value};

use crate::model::marks::{Cursor, Mark};
use crate::model::resource_type::ResourceType;
use crate::model::tags::TagRules;
use crate::model::union;

/// The schema's type and path marks for one position in a resource.
#[derive(Debug, Clone, Copy)]
pub struct Place {
    /// The declared type, or [`Type::Any`].
    pub ty: Type,
    /// The marks of the path.
    pub marks: Cursor,
    /// The rules for ignored tags, if this is the resource's tags property.
    pub tags: Option<&'static TagRules>,
    /// The property name. `None` for array elements, map entries and undeclared properties.
    pub name: Option<&'static str>,
}

/// A resource or nested object type with declared properties.
#[derive(Debug, Clone, Copy)]
pub struct Object {
    /// The declared properties.
    pub properties: Properties,
    marks: Cursor,
    tags: Option<(&'static str, &'static TagRules)>,
}

/// The structure of a value, which determines how to traverse it.
#[derive(Debug, Clone, Copy)]
pub enum Shape {
    /// An object with declared properties.
    Declared(Object),
    /// An object with arbitrary keys.
    Entries(Entries),
    /// An array; all elements share this place.
    Items(Place),
    /// A value without children.
    Leaf,
}

/// A map or a free-form JSON object.
#[derive(Debug, Clone, Copy)]
pub struct Entries {
    ty: Type,
    marks: Cursor,
}

impl Object {
    /// Returns the root object of a resource type.
    pub fn of(resource_type: impl Into<ResourceType>) -> Self {
        let ResourceType { resource, settings } = resource_type.into();
        let rules = &settings.ignore_tags;
        let tags = resource.tags().filter(|tags| match tags.style {
            TagsStyle::NestedKeyValueArrayWithResourceType => false,
            TagsStyle::Unknown
            | TagsStyle::Untyped
            | TagsStyle::StringMap
            | TagsStyle::KeyValueArray
            | TagsStyle::KeyValueArrayCreateOnly
            | TagsStyle::KeyValueArrayWithExtraProperties
            | TagsStyle::KeyValueArrayWithAlternateType => true,
        });
        Self {
            properties: resource.properties(),
            marks: Cursor::root(resource),
            tags: tags.map(|tags| (tags.property, rules)),
        }
    }

    /// Returns the place of a declared property.
    pub fn place(self, property: Property) -> Place {
        let name = property.name();
        let tags = self.tags.filter(|(tags, _)| *tags == name).map(|(_, rules)| rules);
        Place { ty: property.ty(), marks: self.marks.enter(name), tags, name: Some(name) }
    }

    /// Looks up a property by SDK name. An undeclared property is free-form.
    pub fn member(self, name: &str) -> (Option<Property>, Place) {
        match self.properties.get(name) {
            Some(property) => (Some(property), self.place(property)),
            None => (None, Place { ty: Type::Any, marks: self.marks.enter(name), tags: None, name: None }),
        }
    }

    /// The marks of the object itself.
    pub(crate) fn marks(self) -> Cursor {
        self.marks
    }
}

impl Entries {
    /// The place of the value under a key.
    pub fn entry(self, key: &str) -> Place {
        Place { ty: self.ty, marks: self.marks.enter_entry(key), tags: None, name: None }
    }

    /// Whether a null entry differs from an absent one.
    pub(crate) fn admits_null(self) -> bool {
        matches!(self.ty, Type::Any)
    }

    /// Looks up an entry. A null counts only where it is data.
    pub(crate) fn get<'v>(self, members: &'v Map, key: &str) -> Option<&'v Value> {
        members.get(key).filter(|value| self.admits_null() || !value.is_null())
    }
}

impl Place {
    /// Returns the shape of `value`, which must not be wrapped in a secret.
    ///
    /// The value selects the arm of a union. A value that does not match the declared type is free-form.
    pub fn shape(self, value: &Value) -> Shape {
        let ty = match self.ty {
            Type::Union(arms) => union::choose(arms, value),
            other => other,
        };
        match (value, ty) {
            (Value::Object(_), Type::Object(object)) if !object.properties().is_empty() => {
                Shape::Declared(Object { properties: object.properties(), marks: self.marks, tags: None })
            }
            (Value::Object(_), Type::Map(element)) => Shape::Entries(Entries { ty: element.get(), marks: self.marks }),
            (Value::Object(_), _) => Shape::Entries(Entries { ty: Type::Any, marks: self.marks }),
            (Value::Array(_), Type::Array(element)) => Shape::Items(self.element(element.get())),
            (Value::Array(_), _) => Shape::Items(self.element(Type::Any)),
            _ => Shape::Leaf,
        }
    }

    fn element(self, ty: Type) -> Self {
        let mut marks = self.marks.enter_element();
        marks.is_address = matches!(ty, Type::String) && self.name.is_some_and(is_address_name);
        Self { ty, marks, tags: None, name: None }
    }

    /// Whether this is an entry or element of free-form JSON, where null differs from absent.
    pub(crate) fn admits_null(self) -> bool {
        matches!(self.ty, Type::Any) && self.name.is_none()
    }

    /// Whether `input` is the `{}` that the Go provider's import prints for a document whose content it cannot hold.
    pub(crate) fn is_opaque_document(self, input: &Value) -> bool {
        let is_opaque = |ty: Type| matches!(ty, Type::Object(object) if object.properties().is_empty());
        input.unsecret().as_object().is_some_and(Map::is_empty)
            && (is_opaque(self.ty) || matches!(self.ty, Type::Union(arms) if arms.iter().any(is_opaque)))
    }

    /// Whether this is a map whose entries have declared properties.
    pub(crate) fn is_map_of_objects(self) -> bool {
        matches!(self.ty, Type::Map(entry) if matches!(entry.get(), Type::Object(_)))
    }

    /// Whether this is the resource's tags property, or a nested one that is named like it.
    pub(crate) fn holds_tags(self) -> bool {
        self.tags.is_some() || self.name.is_some_and(|name| name == "tags" || name.ends_with("Tags"))
    }

    /// Whether an array here is unordered.
    pub(crate) fn is_set(self) -> bool {
        self.tags.is_some() || self.marks.unordered()
    }

    /// Whether the map entry `key` is visible, that is, not an ignored tag.
    pub(crate) fn shows(self, key: &str) -> bool {
        self.tags.is_none_or(|rules| !rules.hides(key))
    }

    /// Whether an element of a list here is visible, like [`Self::shows`].
    pub(crate) fn shows_item(self, item: &Value) -> bool {
        self.tags.is_none_or(|rules| !rules.hides_tag(item))
    }

    /// [`Self::shows_item`] for an element as the service returns it.
    pub(crate) fn shows_json(self, item: &serde_json::Value) -> bool {
        self.tags.is_none_or(|rules| !rules.hides_json(item))
    }

    /// Normalizes two values for comparison. Null counts as absent, and so does a value that contains only ignored tags
    /// if the other side is absent.
    pub(crate) fn sides<'v>(
        self,
        one: Option<&'v Value>,
        other: Option<&'v Value>,
    ) -> (Option<&'v Value>, Option<&'v Value>) {
        match (present(one), present(other)) {
            (Some(one), Some(other)) => (Some(one), Some(other)),
            (one, other) => (one.filter(|value| !self.hides_all(value)), other.filter(|value| !self.hides_all(value))),
        }
    }

    /// Whether `value` is a non-empty collection of ignored tags.
    fn hides_all(self, value: &Value) -> bool {
        match value.unsecret() {
            _ if self.tags.is_none() => false,
            Value::Object(tags) => !tags.is_empty() && !tags.keys().any(|key| self.shows(key)),
            Value::Array(tags) => !tags.is_empty() && !tags.iter().any(|tag| self.shows_item(tag)),
            _ => false,
        }
    }

    /// Returns `value` without ignored tags. If any are removed, a secret around the collection is dropped too.
    pub fn visible(self, value: &Value) -> Cow<'_, Value> {
        match value.unsecret() {
            Value::Object(tags) if tags.keys().any(|key| !self.shows(key)) => {
                let shown = tags.iter().filter(|(key, _)| self.shows(key));
                Cow::Owned(shown.map(|(key, tag)| (key.clone(), tag.clone())).collect())
            }
            Value::Array(tags) if tags.iter().any(|tag| !self.shows_item(tag)) => {
                Cow::Owned(tags.iter().filter(|tag| self.shows_item(tag)).cloned().collect())
            }
            _ => Cow::Borrowed(value),
        }
    }

    /// Whether a value here is write-only, and so hidden from every read.
    pub fn is_write_only(self) -> bool {
        self.marks.covered(Mark::WriteOnly)
    }

    /// Whether changing a value here requires a replacement.
    pub fn is_immutable(self) -> bool {
        self.marks.covered(Mark::CreateOnly) || !self.marks.updatable()
    }

    /// Whether a value here is create-only or read-only.
    pub(crate) fn is_fixed(self) -> bool {
        self.marks.covered(Mark::CreateOnly) || self.marks.covered(Mark::ReadOnly)
    }

    /// Whether values here can be equivalent despite a different structure, and so need a comparison as a whole.
    pub(crate) fn is_document(self) -> bool {
        self.marks.hint() == Some(EqualityHint::JsonDocument)
            || self.marks.rewrite().is_some()
            || self.may_hold_policy()
            || self.accepts_cfn_names()
    }

    /// Whether keys may be CloudFormation or SDK names, because this is a union with an untyped arm, which comes first or
    /// stands beside an arm with declared properties.
    pub(crate) fn accepts_cfn_names(self) -> bool {
        let Type::Union(arms) = self.ty else { return false };
        let untyped = arms.iter().position(|arm| matches!(arm, Type::Any));
        untyped.is_some_and(|position| position == 0 || arms.iter().any(holds_objects))
    }

    /// Whether a string here is an IP address or block, judging by the name of its property or list.
    pub(crate) fn holds_addresses(self) -> bool {
        self.marks.is_address || (matches!(self.ty, Type::String) && self.name.is_some_and(is_address_name))
    }

    /// Whether the property is a description, which services store as it is written.
    pub(crate) fn is_description(self) -> bool {
        self.name.is_some_and(|name| name == "description" || name.ends_with("Description"))
    }

    /// Whether a value here may be a policy document, judging by its hint or by the name of a free-form property.
    pub(crate) fn may_hold_policy(self) -> bool {
        match self.marks.hint() {
            Some(EqualityHint::PolicyDocument) => true,
            Some(_) => false,
            None => {
                let is_free_form = match self.ty {
                    Type::Any | Type::String | Type::Map(_) | Type::Union(_) => true,
                    Type::Boolean | Type::Integer | Type::Number | Type::Enum(_) | Type::Array(_) | Type::Object(_) => {
                        false
                    }
                };
                is_free_form && self.name.is_some_and(is_policy_name)
            }
        }
    }

    /// Whether `value` contains anything at a path with this mark.
    pub fn touches(self, value: &Value, mark: Mark) -> bool {
        if self.marks.covered(mark) {
            return !value.unsecret().is_null();
        }
        self.marks.below(mark) && self.parts(value).any(|(part, place)| place.touches(part, mark))
    }

    /// Whether `value` contains anything create-only or read-only, which no patch may remove.
    pub(crate) fn holds_fixed_value(self, value: &Value) -> bool {
        self.touches(value, Mark::CreateOnly) || self.touches(value, Mark::ReadOnly)
    }

    /// Returns the children of `value` with their places.
    pub fn parts(self, value: &Value) -> impl Iterator<Item = (&Value, Self)> {
        let value = value.unsecret();
        let shape = self.shape(value);
        let members = value.as_object().into_iter().flatten();
        let items = value.as_array().into_iter().flatten();
        let members = members.filter_map(move |(key, member)| Some((member, shape.part(key)?)));
        members.chain(items.filter_map(move |item| Some((item, shape.part("*")?))))
    }
}

impl Shape {
    /// Returns the place of a child. Arrays ignore `name`.
    pub fn part(self, name: &str) -> Option<Place> {
        match self {
            Self::Declared(object) => Some(object.member(name).1),
            Self::Entries(entries) => Some(entries.entry(name)),
            Self::Items(element) => Some(element),
            Self::Leaf => None,
        }
    }
}

/// Whether a type is an object type, or a list or map of one.
fn holds_objects(ty: Type) -> bool {
    match ty {
        Type::Array(element) | Type::Map(element) => holds_objects(element.get()),
        other => matches!(other, Type::Object(_)),
    }
}

/// Whether a property of this name usually holds a policy.
pub(super) fn is_policy_name(name: &str) -> bool {
    ["policy", "policyDocument", "policyText", "accessPolicies"].contains(&name)
        || ["Policy", "PolicyDocument", "PolicyText", "PolicyBody"].iter().any(|end| name.ends_with(end))
}

/// Whether a property of this name usually holds IP addresses, as `cidrIpv6`, `addresses` and `allowedIps` do.
fn is_address_name(name: &str) -> bool {
    ["cidr", "ipv6", "address", "ipRange"].iter().any(|word| name.starts_with(word))
        || ["Cidr", "Ipv6", "IpV6", "Address", "IpRange"].iter().any(|word| name.contains(word))
        || ["ip", "ips"].contains(&name)
        || ["Ip", "Ips"].iter().any(|end| name.ends_with(end))
}

/// The value, unless it is absent or null.
pub fn present(value: Option<&Value>) -> Option<&Value> {
    value.filter(|value| !value.is_null())
}

/// The property or map entry `name`, also of a secret. A null counts as absent.
pub(crate) fn member<'v>(parent: Option<&'v Value>, name: &str) -> Option<&'v Value> {
    present(parent?.unsecret().get(name))
}

/// The elements of a list, also of a secret one. Any other value has none.
pub(crate) fn items(list: Option<&Value>) -> &[Value] {
    list.and_then(|list| list.unsecret().as_array()).unwrap_or_default()
}

/// The value under any number of secret marks.
pub(crate) fn unsecret_mut(mut value: &mut Value) -> &mut Value {
    while let Value::Secret(inner) = value {
        value = inner;
    }
    value
}

/// Removes the secret marks at any depth.
pub(crate) fn reveal(value: &mut Value) {
    if value.is_secret() {
        *value = std::mem::take(value).into_unsecret();
    }
    value.each_child_mut(reveal);
}

/// A copy without secret marks at any depth.
pub fn revealed(members: &Map) -> Map {
    let mut members = members.clone();
    members.values_mut().for_each(reveal);
    members
}

/// Returns the non-null value at a `/`-separated path, unwrapping its parents' secrets but not its own.
pub fn lookup<'v>(members: &'v Map, path: &str) -> Option<&'v Value> {
    let mut segments = path.split('/');
    let mut value = members.get(segments.next()?)?;
    for segment in segments {
        value = value.unsecret().get(segment)?;
    }
    present(Some(value))
}
