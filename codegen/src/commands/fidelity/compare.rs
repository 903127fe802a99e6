//! Walks the package's types beside the source schemas, and collects the values that they cannot hold.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::ptr;

use cfn::naming::to_sdk;
use cfn::path::top_level_sdk_name;
use codegen::Output;
use codegen::package::{EnumType, Package, Properties, ResourceSpec, TypeDefinition, TypeSpec};
use serde_json::Value;

use super::allowed::{
    self, ANY, ARRAY, BOOLEAN, FRACTION, INTEGER, Kinds, LISTED_STRING, OBJECT, OTHER_STRING, Schema,
};
use super::{Gap, Kind};

/// Exceeds the work for any published schema a hundredfold. Unions of recursive types can multiply it without end.
const MAX_STEPS: usize = 5_000_000;

/// Compares every resource for which `schema` returns the JSON text, given its CloudFormation type.
pub(super) fn gaps<'s>(output: &Output, schema: impl Fn(&str) -> Option<&'s str>) -> BTreeSet<Gap> {
    let (package, mut gaps) = (&output.package, BTreeSet::new());
    for resource in &output.resources {
        let root = schema(&resource.cfn_type).and_then(|text| serde_json::from_str(text).ok());
        let (Some(root), Some(spec)) = (root, package.resources.get(&resource.token)) else { continue };
        let getter = resource.getter.as_ref().and_then(|getter| package.functions.get(&getter.token));
        let mut walk = Walk { package, schema: Schema::new(&root), pending: Vec::new(), gaps: &mut gaps };
        walk.resource(&resource.token, &root, spec, getter.map(|getter| &getter.outputs.properties));
        walk.transforms(&resource.token, &root, spec);
        walk.finish(&resource.token);
    }
    gaps
}

/// A property of a resource or a class, by its token and name. Elements of a list or map have their property's place.
type Place<'a> = (&'a str, &'a str);

/// A value with its subschemas, and the types that the package has for it. Each arm of a union can add one of both.
struct Position<'a> {
    place: Place<'a>,
    declarations: Vec<&'a Value>,
    types: Vec<&'a TypeSpec>,
}

/// The arms of a value's types, by what they hold.
#[derive(Default)]
struct Arms<'a> {
    kinds: Kinds,
    is_untyped: bool,
    enums: Vec<&'a EnumType>,
    classes: Vec<(&'a str, &'a Properties)>,
    items: Vec<&'a TypeSpec>,
    entries: Vec<&'a TypeSpec>,
}

impl<'a> Arms<'a> {
    fn of(types: &[&'a TypeSpec], package: &'a Package) -> Self {
        let mut arms = Self::default();
        types.iter().for_each(|ty| arms.add(ty, package));
        arms
    }

    fn add(&mut self, ty: &'a TypeSpec, package: &'a Package) {
        self.kinds |= match ty {
            TypeSpec::Union(arms) => return arms.iter().for_each(|arm| self.add(arm, package)),
            TypeSpec::Boolean => BOOLEAN,
            TypeSpec::Integer => INTEGER,
            TypeSpec::Number => INTEGER | FRACTION,
            TypeSpec::String | TypeSpec::Region => LISTED_STRING | OTHER_STRING,
            TypeSpec::Any => {
                self.is_untyped = true;
                ANY
            }
            TypeSpec::Array(item) => {
                self.items.push(item);
                ARRAY
            }
            TypeSpec::Map(entry) => {
                self.entries.push(entry);
                OBJECT
            }
            TypeSpec::Ref(token) => match package.types.get(token) {
                Some(TypeDefinition::Enum(values)) => {
                    self.enums.push(values);
                    LISTED_STRING
                }
                Some(TypeDefinition::Object(class)) => {
                    self.classes.push((token, &class.properties));
                    OBJECT
                }
                None => 0,
            },
        };
    }

    /// Returns the place of a property in the first class that has it, and its types in all classes and maps.
    fn member(&self, name: &str) -> (Option<Place<'a>>, Vec<&'a TypeSpec>) {
        let fields = Vec::from_iter(self.classes.iter().filter_map(|(token, fields)| field(token, fields, name)));
        let types = fields.iter().map(|(_, ty)| *ty).chain(self.entries.iter().copied());
        (fields.first().map(|(place, _)| *place), types.collect())
    }

    /// Whether a string would have to be a member of an enum, and is not.
    fn lacks_string(&self, text: &str) -> bool {
        let is_member = |values: &&EnumType| values.values.iter().any(|member| member.value == text);
        self.kinds & OTHER_STRING == 0 && !self.enums.is_empty() && !self.enums.iter().any(is_member)
    }
}

fn field<'a>(token: &'a str, fields: &'a Properties, name: &str) -> Option<(Place<'a>, &'a TypeSpec)> {
    let (name, property) = fields.get_indexed(fields.find_index(name).ok()?)?;
    Some(((token, name), &property.ty))
}

struct Walk<'a, 'g> {
    package: &'a Package,
    schema: Schema<'a>,
    pending: Vec<Position<'a>>,
    gaps: &'g mut BTreeSet<Gap>,
}

impl<'a> Walk<'a, '_> {
    /// Queues each property as an input, an output and an output of the getter, which returns only some of them.
    fn resource(&mut self, token: &'a str, root: &'a Value, spec: &'a ResourceSpec, getter: Option<&'a Properties>) {
        let read_only = root["readOnlyProperties"].as_array().into_iter().flatten();
        let read_only: HashSet<_> = read_only.filter_map(|path| path.as_str()?.strip_prefix("/properties/")).collect();
        for (cfn_name, declarations) in properties(&self.schema.expand(&[root])) {
            let name = top_level_sdk_name(cfn_name);
            let (input, output) = (field(token, &spec.inputs, &name), field(token, &spec.properties, &name));
            if output.is_none() || (input.is_none() && !read_only.contains(cfn_name)) {
                self.report(Kind::MissingMember, (token, &name), None);
            }
            let mut fields = Vec::from_iter([input, output, getter.and_then(|it| field(token, it, &name))]);
            fields.dedup();
            for (place, ty) in fields.into_iter().flatten() {
                self.pending.push(Position { place, declarations: declarations.clone(), types: vec![ty] });
            }
        }
    }

    /// Checks the strings that property transforms name as AWS's form of an input.
    fn transforms(&mut self, token: &'a str, root: &'a Value, spec: &'a ResourceSpec) {
        for (path, expression) in allowed::members(root, "propertyTransform") {
            let mut segments = path.trim_start_matches("/properties/").split('/');
            let first = top_level_sdk_name(segments.next().unwrap_or_default());
            let Some((mut place, ty)) = field(token, &spec.properties, &first) else { continue };
            let mut arms = Arms::of(&[ty], self.package);
            for segment in segments {
                let (inner, mut types) = arms.member(&to_sdk(segment));
                types.extend(arms.items.iter().filter(|_| segment == "*"));
                (place, arms) = (inner.unwrap_or(place), Arms::of(&types, self.package));
            }
            let results = allowed::transform_results(expression.as_str().unwrap_or_default());
            for text in results.into_iter().filter(|text| arms.lacks_string(text)) {
                self.report(Kind::MissingEnumValue, place, Some(text));
            }
        }
    }

    fn finish(&mut self, token: &str) {
        let (mut seen, mut steps) = (HashSet::new(), 0);
        while let Some(position) = self.pending.pop() {
            let arms = Arms::of(&position.types, self.package);
            if arms.is_untyped {
                continue;
            }
            let nodes = self.schema.expand(&position.declarations);
            let kinds = self.schema.kinds(&position.declarations);
            self.value(position.place, kinds, &nodes, &arms);

            // Many properties lead to one class and its definition, and some of those are recursive.
            let is_new = || {
                let nodes = nodes.iter().filter(|node| node.get("$ref").is_none()).map(|node| ptr::from_ref(*node));
                let classes = arms.classes.iter().map(|(token, _)| *token);
                let entries = arms.entries.iter().map(|ty| ptr::from_ref(*ty));
                seen.insert((BTreeSet::from_iter(nodes), BTreeSet::from_iter(classes), BTreeSet::from_iter(entries)))
            };
            if (kinds & arms.kinds & OBJECT != 0).then(is_new) == Some(true) {
                self.members(position.place, &nodes, &arms);
            }

            steps += nodes.len() + position.types.len();
            if steps > MAX_STEPS {
                return self.report(Kind::NotChecked, (token, "*"), None);
            }
        }
    }

    /// Checks the value itself, and queues its elements.
    fn value(&mut self, place: Place<'a>, kinds: Kinds, nodes: &[&'a Value], arms: &Arms<'a>) {
        let shared = kinds & arms.kinds;
        if shared & OBJECT != 0 {
            let entries = Vec::from_iter(nodes.iter().flat_map(|node| allowed::entries(node)));
            // An object with declared properties is meant to have only those, even if it does not forbid others.
            let is_closed = |node: &&Value| {
                node["additionalProperties"] == false || allowed::members(node, "properties").next().is_some()
            };
            if !entries.is_empty() || !nodes.iter().any(is_closed) {
                if !arms.entries.is_empty() {
                    self.pending.push(Position { place, declarations: entries, types: arms.entries.clone() });
                } else if arms.classes.iter().all(|(_, fields)| fields.is_empty()) {
                    // Whatever else the schema allows here has the same cause.
                    return self.report(Kind::ClassWithoutFields, place, None);
                } else {
                    self.report(Kind::MissingMember, place, Some("*"));
                }
            }
        }
        if shared & ARRAY != 0 {
            let declarations = nodes.iter().flat_map(|node| allowed::items(node)).collect();
            self.pending.push(Position { place, declarations, types: arms.items.clone() });
        }
        if shared & LISTED_STRING != 0 && arms.kinds & OTHER_STRING == 0 {
            let values = nodes.iter().flat_map(|node| allowed::listed_values(node).chain(node.get("default")));
            let members: HashSet<_> = arms.enums.iter().flat_map(|it| &it.values).map(|it| &*it.value).collect();
            for text in values.filter_map(Value::as_str).filter(|text| !members.contains(text)) {
                self.report(Kind::MissingEnumValue, place, Some(text));
            }
        }
        if shared & INTEGER != 0
            && arms.kinds & FRACTION == 0
            && nodes.iter().any(|it| allowed::allows_large_integer(it))
        {
            self.report(Kind::LargeInteger, place, None);
        }

        let mut missing = kinds & !arms.kinds;
        for (name, covered) in allowed::TYPES {
            if missing & covered != 0 {
                self.report(Kind::MissingType, place, Some(name));
                missing &= !covered;
            }
        }
    }

    /// Queues the declared properties of an object.
    fn members(&mut self, outer: Place<'a>, nodes: &[&'a Value], arms: &Arms<'a>) {
        for (cfn_name, declarations) in properties(nodes) {
            let name = to_sdk(cfn_name);
            let (place, types) = arms.member(&name);
            match arms.classes.first() {
                Some((class, _)) if types.is_empty() => self.report(Kind::MissingMember, (class, &name), None),
                Some(_) | None => self.pending.push(Position { place: place.unwrap_or(outer), declarations, types }),
            }
        }
    }

    fn report(&mut self, kind: Kind, (token, name): Place<'_>, missing: Option<&str>) {
        let owner = token.split_once(':').map_or(token, |(_, rest)| rest);
        let missing = missing.map(|text| format!(" {text}")).unwrap_or_default();
        self.gaps.insert(Gap { kind, place: format!("{owner}.{name}{missing}") });
    }
}

/// Groups the declarations of properties by name.
fn properties<'a>(nodes: &[&'a Value]) -> BTreeMap<&'a str, Vec<&'a Value>> {
    let mut properties = BTreeMap::<_, Vec<_>>::new();
    for (name, declaration) in nodes.iter().flat_map(|node| allowed::members(node, "properties")) {
        properties.entry(name.as_str()).or_default().push(declaration);
    }
    properties
}
