//! Proposes small changes to a program. Most are valid; the reference emulator finds those that are not.

use anyhow::{Context, Result};
use lifecycle::model::{Mark, Object, Place, Shape};
use metadata::view::{Resource, Type};
use value::{Map, PropertyPath, Segment, Value};

/// A new value for a path.
pub type Edit = (PropertyPath, Value);

/// The effect that an edit must have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Change {
    Update,
    Replacement,
}

/// A character stays within its class, so that most patterns still match. Hexadecimal letters are a class of their own.
const CHARACTER_CLASSES: [&str; 5] = ["1234567890", "abcdef", "ABCDEF", "ghijklmnopqrstuvwxyz", "GHIJKLMNOPQRSTUVWXYZ"];

/// A value at any depth of a program.
struct Node<'a> {
    path: PropertyPath,
    value: &'a Value,
    place: Place,
}

pub(super) fn apply(inputs: &Map, edits: &[Edit]) -> Result<Map> {
    let mut edited = Value::Object(inputs.clone());
    edits.iter().try_for_each(|(path, value)| path.set(&mut edited, value.clone()))?;
    edited.as_object_mut().map(std::mem::take).context("an edit replaced the whole program")
}

/// Returns the edits that change one scalar of `inputs` or add one property of `maximal`.
///
/// Names and identifiers come last, to prefer a replacement that keeps them and so can collide with the old resource.
pub(super) fn candidates(resource: Resource, inputs: &Map, maximal: &Map, change: Change) -> Vec<Edit> {
    let applies = |node: &Node<'_>| node.change() == change && !node.place.name.is_some_and(blocks_deletion);
    let present = properties(resource, inputs).flat_map(Node::descendants).filter(applies);
    let absent = properties(resource, maximal).filter(|node| node.path.get_in(inputs).is_none()).filter(applies);
    let present = present.filter(|node| !is_edit_ineffective(resource, &node.path.to_string()));
    let mut edits: Vec<Edit> = present.filter_map(Node::varied).collect();
    for Node { path, value, place } in absent {
        // A generated value is often the default, and setting a default replaces nothing.
        edits.extend((change == Change::Replacement).then(|| (path.clone(), sibling(value, place))));
        edits.push((path, value.clone()));
    }
    edits.retain(|(path, _)| !is_restore_source(resource, &path.to_string()));
    edits.sort_by_cached_key(|(path, _)| {
        let name = path.to_string();
        resource.primary_identifier().contains(&name) || resource.auto_name().is_some_and(|spec| spec.property == name)
    });
    edits
}

/// Whether an input names the origin of a database. The schema allows changing it, but AWS's handler rejects any value
/// in an update, so no such change is valid.
fn is_restore_source(resource: Resource, name: &str) -> bool {
    const INPUTS: [&str; 6] = [
        "dbSnapshotIdentifier",
        "restoreTime",
        "sourceDbInstanceAutomatedBackupsArn",
        "sourceDbInstanceIdentifier",
        "sourceDbiResourceId",
        "useLatestRestorableTime",
    ];
    resource.cfn_type() == "AWS::RDS::DBInstance" && INPUTS.contains(&name)
}

/// Whether AWS's handler would not apply an edit of an existing value as it is written.
fn is_edit_ineffective(resource: Resource, path: &str) -> bool {
    const PREFIXES: &[(&str, &str)] = &[
        // The program's copies in `verificationMessageTemplate` win.
        ("AWS::Cognito::UserPool", "emailVerification"),
        ("AWS::Cognito::UserPool", "smsVerificationMessage"),
        // A rotation is rejected beside the program's key.
        ("AWS::DocDB::DBCluster", "rotateMasterUserPassword"),
        // The handlers only add to these lists, so an edited entry stays beside the new one.
        ("AWS::ApplicationInsights::Application", "componentMonitoringSettings["),
        ("AWS::Cassandra::Table", "replicaSpecifications["),
        ("AWS::CloudFormation::StackSet", "stackInstancesGroup["),
        ("AWS::EC2::LaunchTemplate", "tagSpecifications["),
        ("AWS::ElasticBeanstalk::Environment", "optionSettings["),
        ("AWS::GameLift::GameServerGroup", "vpcSubnets["),
        ("AWS::Lex::Bot", "testBotAliasTags["),
        ("AWS::Lightsail::Database", "relationalDatabaseParameters["),
        ("AWS::NetworkFirewall::Firewall", "natGatewayCreateMappings["),
        ("AWS::OSIS::Pipeline", "vpcOptions.securityGroupIds["),
        ("AWS::OSIS::Pipeline", "vpcOptions.subnetIds["),
        ("AWS::RAM::ResourceShare", "permissionArns["),
        ("AWS::RAM::ResourceShare", "permissionTemplateParameters["),
        ("AWS::RAM::ResourceShare", "principals["),
        ("AWS::RAM::ResourceShare", "resourceArns["),
        ("AWS::RAM::ResourceShare", "sources["),
        ("AWS::RedshiftServerless::Workgroup", "configParameters["),
        ("AWS::Synthetics::Canary", "visualReferences["),
    ];
    PREFIXES.iter().any(|(type_name, prefix)| resource.cfn_type() == *type_name && path.starts_with(prefix))
}

pub(super) fn one_per_property(edits: &[Edit]) -> Vec<Edit> {
    let mut edits = edits.to_vec();
    edits.dedup_by(|(left, _), (right, _)| left.segments().first() == right.segments().first());
    edits
}

/// Returns edits that add a different element to the outermost single-element lists.
pub(super) fn second_elements(resource: Resource, inputs: &Map) -> Vec<Edit> {
    let (mut pending, mut edits) = (properties(resource, inputs).collect::<Vec<_>>(), Vec::new());
    while let Some(node) = pending.pop() {
        match (node.value.as_array(), node.place.shape(node.value)) {
            (Some([first]), Shape::Items(place)) => {
                let mut second = sibling(first, place);
                turn_off(&mut second, "deletionProtectionEnabled");
                if second != *first {
                    edits.push((node.path, vec![first.clone(), second].into()));
                }
            }
            _ => pending.extend(node.children()),
        }
    }
    edits
}

/// Returns edits that give the top-level strings of a program different values for each `copy` below six. They change a
/// character that no other edit changes, so that the copies stay distinct.
pub fn distinct_names(resource: Resource, inputs: &Map, copy: usize) -> Vec<Edit> {
    let strings = properties(resource, inputs).filter(|node| matches!(node.place.ty, Type::String));
    strings.filter_map(|node| Some((node.path, rotate(node.value.as_str()?, 2, copy)?.into()))).collect()
}

/// Returns the top-level inputs that are or contain a required property with a write-only value.
pub fn with_required_write_only(resource: Resource, inputs: &Map) -> Map {
    let is_unreadable = |object: Object, name: &str, value: &Value| {
        let (property, place) = object.member(name);
        property.is_some_and(|property| property.required()) && place.touches(value, Mark::WriteOnly)
    };
    let has_unreadable = |node: &Node<'_>| match (node.value, node.place.shape(node.value)) {
        (Value::Object(fields), Shape::Declared(object)) => {
            fields.iter().any(|(name, value)| is_unreadable(object, name, value))
        }
        _ => false,
    };
    let selected = inputs.iter().zip(properties(resource, inputs)).filter_map(|((name, value), node)| {
        let is_selected =
            is_unreadable(Object::of(resource), name, value) || node.descendants().iter().any(has_unreadable);
        is_selected.then(|| (name.clone(), value.clone()))
    });
    selected.collect()
}

/// Removes the values that are both write-only and create-only.
pub(super) fn without_unpatchable(resource: Resource, inputs: &Map) -> Map {
    without(resource, inputs, |place| place.is_write_only() && place.marks.covered(Mark::CreateOnly))
}

/// Removes the values at the selected places, at any depth.
pub fn without(resource: Resource, inputs: &Map, is_selected: impl Fn(Place) -> bool) -> Map {
    let mut remaining = Value::Object(inputs.clone());
    for node in properties(resource, inputs).flat_map(Node::descendants) {
        if is_selected(node.place) {
            node.path.delete(&mut remaining);
        }
    }
    remaining.as_object_mut().map(std::mem::take).unwrap_or_default()
}

/// Sets boolean deletion protection to false where it could be on, and omits the other kinds.
pub(super) fn allow_deletion(resource: Resource, inputs: &mut Map) {
    for property in resource.properties().iter().filter(|property| property.input() && blocks_deletion(property.name()))
    {
        let could_be_on = inputs.remove(property.name()).is_some() || property.default() == Some("true");
        if could_be_on && matches!(property.ty(), Type::Boolean) {
            inputs.insert(property.name().to_owned(), false.into());
        }
    }
    for (name, flag) in [("instances", "terminationProtected"), ("replicas", "deletionProtectionEnabled")] {
        inputs.get_mut(name).into_iter().for_each(|value| turn_off(value, flag));
    }
}

/// Sets a flag to false in an object, or in each object of a list, that has it.
fn turn_off(value: &mut Value, flag: &str) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| turn_off(item, flag)),
        Value::Object(members) => members.get_mut(flag).into_iter().for_each(|it| *it = false.into()),
        _ => {}
    }
}

/// Whether a property turns on deletion protection, with which no lifecycle can finish.
fn blocks_deletion(name: &str) -> bool {
    let name = name.to_lowercase();
    [
        "deletionprotect",
        "deleteprotection",
        "enableterminationprotection",
        "terminationprotect",
        "disableapitermination",
    ]
    .iter()
    .any(|prefix| name.starts_with(prefix))
}

/// Returns the place of the field `key` in an object of this shape.
pub(super) fn field_place(shape: Shape, key: &str) -> Option<Place> {
    match shape {
        Shape::Declared(object) => Some(object.member(key).1),
        Shape::Entries(entries) => Some(entries.entry(key)),
        Shape::Items(_) | Shape::Leaf => None,
    }
}

fn properties(resource: Resource, inputs: &Map) -> impl Iterator<Item = Node<'_>> {
    let object = Object::of(resource);
    inputs.iter().map(move |(name, value)| Node {
        path: PropertyPath::new().join(name.as_str()),
        value,
        place: object.member(name).1,
    })
}

impl Node<'_> {
    fn children(&self) -> Vec<Self> {
        let child = |segment: Segment, value, place| Self { path: self.path.join(segment), value, place };
        match (self.value, self.place.shape(self.value)) {
            (Value::Array(items), Shape::Items(place)) => {
                items.iter().enumerate().map(|(index, item)| child(index.into(), item, place)).collect()
            }
            (Value::Object(fields), shape) => fields
                .iter()
                .filter_map(|(key, field)| Some(child(key.as_str().into(), field, field_place(shape, key)?)))
                .collect(),
            _ => Vec::new(),
        }
    }

    /// This node and all below it, shallowest first.
    fn descendants(self) -> Vec<Self> {
        let (mut nodes, mut next) = (vec![self], 0);
        while let Some(node) = nodes.get(next) {
            nodes.extend(node.children());
            next += 1;
        }
        nodes
    }

    fn change(&self) -> Change {
        match self.place.marks.updatable() && !self.place.touches(self.value, Mark::CreateOnly) {
            true => Change::Update,
            false => Change::Replacement,
        }
    }

    fn varied(self) -> Option<Edit> {
        Some((self.path, vary(self.value, self.place, 0)?))
    }
}

/// Returns a copy of `element` in which the scalars outside of lists differ, where they can be varied.
fn sibling(element: &Value, place: Place) -> Value {
    let shape = place.shape(element);
    let Value::Object(fields) = element else { return vary(element, place, 1).unwrap_or_else(|| element.clone()) };
    let field =
        |key, field: &Value| field_place(shape, key).map_or_else(|| field.clone(), |place| sibling(field, place));
    fields.iter().map(|(key, value)| (key.clone(), field(key, value))).collect()
}

/// Returns a different scalar. In a string, the character at `position` from the end changes.
fn vary(value: &Value, place: Place, position: usize) -> Option<Value> {
    match (value, place.ty) {
        (Value::Bool(value), _) => Some(Value::Bool(!value)),
        (Value::Number(value), _) => Some(Value::Number(value + 1.0)),
        (Value::String(value), Type::Enum(members)) => {
            members.iter().find(|other| !other.eq_ignore_ascii_case(value)).map(Value::from)
        }
        (Value::String(value), _) => rotate(value, position, 1).map(Value::from),
        _ => None,
    }
}

/// Advances the alphanumeric character at `position` from the end by `steps` within its class.
fn rotate(string: &str, position: usize, steps: usize) -> Option<String> {
    let (offset, old) =
        string.char_indices().rev().filter(|(_, character)| character.is_ascii_alphanumeric()).nth(position)?;
    let new = CHARACTER_CLASSES.iter().find_map(|class| class.chars().cycle().nth(class.find(old)? + steps))?;
    Some(format!("{}{new}{}", &string[..offset], &string[offset + 1..]))
}
