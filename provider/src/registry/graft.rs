//! Adds the properties of a newer schema to a type's metadata.
//!
//! The newer schema cannot take its place, because only the built-in metadata has the overlays, the properties that AWS
//! has retired and the other forms that published SDKs send. So a new input changes nothing about the known ones, except
//! that they may become optional or settable.

use std::collections::HashSet;

use lifecycle::model::{freeze_coverage, intern_type};
use metadata::model::{self, Handlers, ObjectType, Property, Type};
use metadata::view::Resource;

pub(crate) fn graft(base: Resource, newer: Resource) -> Resource {
    let (known, newer) = (base.to_model(), newer.to_model());
    let mut grafted = known.clone();
    freeze_coverage(&mut grafted);

    // The newer object types follow the known ones, so that an added property can refer to them.
    let offset = u32::try_from(grafted.types.len()).unwrap_or(u32::MAX);
    let moved = |properties: &[Property]| -> Vec<Property> {
        properties.iter().map(|it| Property { ty: shifted(&it.ty, offset), ..it.clone() }).collect()
    };
    let types = newer.types.iter().map(|it| ObjectType { token: it.token.clone(), properties: moved(&it.properties) });
    grafted.types.extend(types);
    let mut merge = Merge { types: &mut grafted.types, seen: HashSet::new(), pending: Vec::new() };
    merge.properties(&mut grafted.properties, &moved(&newer.properties));
    merge.objects();

    let is_new = |path: &str| !declares(&known, path);
    let has_become_input = |path: &String| {
        let is_input = |it: &model::Resource| it.properties.iter().any(|own| own.name == *path && own.input);
        is_input(&newer) && !is_input(&known)
    };
    grafted.read_only.retain(|path| !has_become_input(path));
    for (paths, added) in [
        (&mut grafted.create_only, &newer.create_only),
        (&mut grafted.conditional_create_only, &newer.conditional_create_only),
        (&mut grafted.read_only, &newer.read_only),
        (&mut grafted.write_only, &newer.write_only),
        (&mut grafted.unordered, &newer.unordered),
    ] {
        paths.extend(added.iter().filter(|path| is_new(path) || has_become_input(path)).cloned());
        paths.sort_unstable();
        paths.dedup();
    }
    grafted.property_transforms.extend(newer.property_transforms.iter().filter(|(path, _)| is_new(path)).cloned());
    grafted.property_transforms.sort_by(|one, other| one.0.cmp(&other.0));
    // A schema can name a path that neither version declares.
    grafted.property_transforms.dedup_by(|one, other| one.0 == other.0);
    grafted.equality.extend(newer.equality.iter().filter(|(path, _)| is_new(path)).cloned());
    grafted.equality.sort_by(|one, other| one.0.cmp(&other.0));

    if known.tags.as_ref().is_none_or(|tags| is_new(&tags.property)) {
        grafted.tags = newer.tags.filter(|tags| is_new(&tags.property)).or(grafted.tags);
    }
    grafted.auto_name = grafted.auto_name.or(newer.auto_name.filter(|name| is_new(&name.property)));
    // A new input may need a new permission, or the type's first update handler.
    let (old, new) = (grafted.handlers, newer.handlers);
    grafted.handlers = Handlers {
        create: new.create.or(old.create),
        read: new.read.or(old.read),
        update: new.update.or(old.update),
        delete: new.delete.or(old.delete),
        list: new.list.or(old.list),
    };
    // If the result does not fit the format, the new inputs stay unknown, and Check says so.
    intern_type(&grafted).unwrap_or(base)
}

struct Merge<'a> {
    types: &'a mut Vec<ObjectType>,
    /// Pairs of a known and a newer object type. Types can be recursive.
    seen: HashSet<(u32, u32)>,
    pending: Vec<(u32, u32)>,
}

impl Merge<'_> {
    fn objects(&mut self) {
        while let Some((known, newer)) = self.pending.pop() {
            let (mut properties, added) = (self.members(known).to_vec(), self.members(newer).to_vec());
            self.properties(&mut properties, &added);
            if let Some(object) = self.types.get_mut(known as usize) {
                object.properties = properties;
            }
        }
    }

    fn properties(&mut self, known: &mut Vec<Property>, newer: &[Property]) {
        for new in newer {
            match known.iter_mut().find(|own| own.name == new.name || own.cfn_name == new.cfn_name) {
                Some(own) => {
                    own.input |= new.input;
                    own.required &= new.required;
                    self.ty(&mut own.ty, &new.ty);
                }
                // The program's SDK may be older than this schema, whose own validation still warns.
                None => known.push(Property { required: false, ..new.clone() }),
            }
        }
        known.sort_by(|one, other| one.name.cmp(&other.name));
    }

    /// Merges each arm into the most similar known one. An object that resembles none becomes another arm.
    fn ty(&mut self, known: &mut Type, newer: &Type) {
        let mut arms = arms_of(known).to_vec();
        let count = arms.len();
        for new in arms_of(newer) {
            let scores = arms[..count].iter().enumerate().filter_map(|(at, own)| Some((self.likeness(own, new)?, at)));
            let Some((likeness, at)) = scores.max_by_key(|(likeness, at)| (*likeness, count - at)) else { continue };
            match (&mut arms[at], new) {
                (Type::Object(_), Type::Object(_)) if likeness == 0 && matches!(newer, Type::Union(_)) => {
                    arms.push(new.clone());
                }
                (Type::Object(own), Type::Object(new)) => {
                    self.pending.extend(self.seen.insert((*own, *new)).then_some((*own, *new)));
                }
                (Type::Array(own), Type::Array(new)) | (Type::Map(own), Type::Map(new)) => self.ty(own, new),
                _ => {}
            }
        }
        *known = if let [only] = &arms[..] { only.clone() } else { Type::Union(arms) };
    }

    /// The number of shared names, or `None` if the two cannot be merged. An object without properties is free-form.
    fn likeness(&self, known: &Type, newer: &Type) -> Option<usize> {
        match (known, newer) {
            (Type::Object(known), Type::Object(newer)) => {
                let (known, newer) = (self.members(*known), self.members(*newer));
                let shared = newer.iter().filter(|new| known.iter().any(|own| own.name == new.name));
                (!known.is_empty() && !newer.is_empty()).then(|| shared.count())
            }
            (Type::Array(known), Type::Array(newer)) | (Type::Map(known), Type::Map(newer)) => {
                Some(self.likeness(known, newer).unwrap_or_default())
            }
            _ => None,
        }
    }

    fn members(&self, object: u32) -> &[Property] {
        members(self.types, object)
    }
}

fn members(types: &[ObjectType], object: u32) -> &[Property] {
    types.get(object as usize).map_or(&[], |object| &object.properties)
}

fn arms_of(ty: &Type) -> &[Type] {
    if let Type::Union(arms) = ty { arms } else { std::slice::from_ref(ty) }
}

fn shifted(ty: &Type, offset: u32) -> Type {
    match ty {
        Type::Object(index) => Type::Object(index.saturating_add(offset)),
        Type::Array(element) => Type::Array(Box::new(shifted(element, offset))),
        Type::Map(element) => Type::Map(Box::new(shifted(element, offset))),
        Type::Union(arms) => Type::Union(arms.iter().map(|arm| shifted(arm, offset)).collect()),
        scalar => scalar.clone(),
    }
}

/// Whether the type has every property on the path. It has all that lie in free-form JSON.
fn declares(resource: &model::Resource, path: &str) -> bool {
    let mut objects = vec![&resource.properties[..]];
    for name in path.split('/').filter(|name| *name != "*") {
        if objects.is_empty() {
            return true;
        }
        let found = objects.iter().copied().flatten().filter(|property| property.name == name);
        let mut types = Vec::from_iter(found.map(|property| &property.ty));
        if types.is_empty() {
            return false;
        }
        let mut indexes = HashSet::new();
        while let Some(ty) = types.pop() {
            match ty {
                Type::Object(index) => _ = indexes.insert(*index),
                Type::Array(element) | Type::Map(element) => types.push(element),
                Type::Union(arms) => types.extend(arms),
                _ => {}
            }
        }
        objects = indexes.into_iter().map(|it| members(&resource.types, it)).filter(|it| !it.is_empty()).collect();
    }
    true
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests panic on failure")]

    use metadata::view::Operation;
    use serde_json::{Value as Json, json};

    use super::*;
    use crate::catalog::{Catalog, SEMANTICS};

    fn lower(schema: Json) -> Option<Resource> {
        let model = lowering::single::metadata(&cfn::ResourceSchema::from_value(schema).unwrap(), &SEMANTICS);
        Some(intern_type(&model.ok()?).unwrap())
    }

    #[test]
    fn newer_schema_only_adds_and_relaxes() {
        let text = json!({"type": "string"});
        let object = |name: &str| json!({"type": "object", "properties": {name: text}});
        let mut schema = json!({
            "typeName": "AWS::Lantern::Vault",
            "properties": {"Id": text, "Oil": text, "Size": text, "Retired": text, "Wick": {"oneOf": [object("Cotton"), object("Hemp")]}},
            "required": ["Oil"],
            "primaryIdentifier": ["/properties/Id"],
            "readOnlyProperties": ["/properties/Id", "/properties/Size"],
            "handlers": {"create": {}, "read": {}, "delete": {}},
        });
        let base = lower(schema.clone()).unwrap();
        let change = json!({
            "properties": {
                "Oil": {"type": "integer"},
                "Retired": null,
                "Name": text,
                "Tags": {"type": "object", "patternProperties": {".*": text}},
                "Wick": {"oneOf": [object("Cotton"), object("Hemp"), object("Glass")]},
            },
            "required": ["Name"],
            "readOnlyProperties": ["/properties/Id"],
            "createOnlyProperties": ["/properties/Oil", "/properties/Name", "/properties/Size"],
            "writeOnlyProperties": ["/properties/Wick/Glass", "/properties/Wick/Hemp"],
            "handlers": {"update": {}},
        });
        json_patch::merge(&mut schema, &change);
        let grafted = graft(base, lower(schema).unwrap());

        let inputs = grafted.properties().iter().filter(|it| it.input() && !it.required()).map(|it| it.name());
        assert_eq!(Vec::from_iter(inputs), ["name", "oil", "retired", "size", "tags", "wick"]);
        assert!(matches!(grafted.properties().get("oil").unwrap().ty(), metadata::view::Type::String));
        let model = grafted.to_model();
        assert_eq!(model.create_only, ["name", "size"]);
        assert_eq!(model.read_only, ["awsId"]);
        assert_eq!(model.write_only, ["wick/glass"]);
        assert!(declares(&model, "wick/glass"));
        assert_eq!((grafted.tags().unwrap().property, grafted.auto_name().unwrap().property), ("tags", "name"));
        assert!(grafted.handler(Operation::Update).is_some());
    }

    mod slow {
        use super::*;

        #[test]
        fn schema_without_anything_new_changes_no_built_in_type() {
            for base in generated::resources().step_by(3) {
                let json = (Catalog::built_in().schema)(base.cfn_type()).unwrap();
                let Some(newer) = lower(serde_json::from_str(&json).unwrap()) else { continue };
                let (known, mut grafted) = (base.to_model(), graft(base, newer).to_model());
                assert!(grafted.types.len() > known.types.len(), "{}", known.token);
                grafted.types.truncate(known.types.len());
                assert_eq!(grafted, known);
            }
        }
    }
}
