//! Finds the changes between two reads in the properties that the program omits.
//!
//! Most such values are tuning, and AWS moves many of them, so reporting all would fail most healthy stacks. Two kinds count:
//!
//! - A *switch*: a boolean or an enum that can be updated, outside lists and maps. Both reads must have it, because AWS
//!   introduces properties and returns some only at times.
//! - A value with a `watch` row in the [table](crate::model::watched). Absent and empty are the same.

use std::borrow::Cow;
use std::collections::BTreeSet;

use metadata::view::Type;
use value::{Map, PropertyPath, Value};

use super::import::project_value;
use super::secrets::secret_if;
use super::shared_lists::Reads;
use crate::compare::is_equivalent;
use crate::diagnostics::redact::document;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present, unsecret_mut};
use crate::model::requests::ChangeKind;
use crate::model::resource_type::ResourceType;
use crate::model::row_paths::REPOSITORY_POLICY;
use crate::model::watched::{self, Kind, Row};

/// It has no `Debug`, because the old value may be an unmarked secret.
pub(crate) struct Change {
    /// Property names.
    names: Vec<String>,
    place: Place,
    old: Option<Value>,
    /// What has happened in AWS.
    pub(crate) kind: ChangeKind,
}

impl Change {
    pub(crate) fn path(&self) -> PropertyPath {
        self.names.iter().map(|name| name.as_str().into()).collect()
    }

    /// The top-level property.
    pub(crate) fn name(&self) -> &str {
        self.names.first().map_or("", String::as_str)
    }

    /// Whether two reads of the value mean the same.
    pub(crate) fn is_same(&self, one: &Value, other: &Value) -> bool {
        is_equivalent(one, other, self.place)
    }

    /// The old value as an input, with its secret marks.
    pub(crate) fn former(&self) -> Option<Value> {
        let old = self.old.as_ref()?;
        Some(secret_if(old.contains_secret(), project_value(old.unsecret(), self.place)?))
    }

    /// Puts the old value back into a read.
    pub(crate) fn undo(&self, mut members: &mut Map) {
        let Some((last, parents)) = self.names.split_last() else { return };
        for name in parents {
            let parent = unsecret_mut(members.entry(name.clone()).or_insert_with(|| Map::new().into()));
            let Some(parent) = parent.as_object_mut() else { return };
            members = parent;
        }
        match &self.old {
            Some(old) => members.insert(last.clone(), old.clone()),
            None => members.remove(last),
        };
    }
}

pub(crate) fn changes(resource_type: ResourceType, program: &Map, Reads { earlier, live }: Reads<'_>) -> Vec<Change> {
    if earlier == live {
        return Vec::new();
    }
    let rows = watched::of(resource_type.cfn_type());
    let has = |row: &Row| live.iter().any(|(name, value)| name.eq_ignore_ascii_case(row.path) && !is_blank(value));
    let has_switches = !rows.iter().any(|row| row.kind == Kind::Member && has(row));
    let mut search =
        Search { cfn_type: resource_type.cfn_type(), rows, has_switches, names: Vec::new(), found: Vec::new() };
    search.members([earlier, live, program], Object::of(resource_type), Context::default());
    search.found
}

struct Search<'a> {
    cfn_type: &'a str,
    rows: Vec<Row>,
    has_switches: bool,
    names: Vec<String>,
    found: Vec<Change>,
}

/// What holds for an object around a value.
#[derive(Clone, Copy, Default)]
struct Context {
    is_watched: bool,
    is_secret: bool,
}

impl Search<'_> {
    fn members(&mut self, versions: [&Map; 3], object: Object, context: Context) {
        for name in BTreeSet::from_iter(versions[0].keys().chain(versions[1].keys())) {
            let [old, new, input] = versions.map(|members| present(members.get(name)));
            let (property, place) = object.member(name);
            let is_readable_input = property.is_some_and(|property| property.input())
                && !place.is_write_only()
                && !place.marks.covered(Mark::ReadOnly);
            if old != new && is_readable_input {
                self.names.push(name.clone());
                self.value([old, new, input], place, context);
                self.names.pop();
            }
        }
    }

    fn value(&mut self, versions: [Option<&Value>; 3], place: Place, context: Context) {
        let path = self.names.join("/");
        let has_row = |kind| self.rows.iter().any(|row| row.kind == kind && row.path.eq_ignore_ascii_case(&path));
        if has_row(Kind::Quiet) {
            return;
        }
        let is_watched = context.is_watched || has_row(Kind::Watch);
        let [old, new, input] = versions.map(|value| value.map(Value::unsecret));

        let none = Map::new();
        let objects = [old, new, input].map(|value| value.map_or(Some(&none), Value::as_object));
        let is_whole = is_watched && input.is_none() && (old.is_none() || new.is_none());
        if let ([Some(old), Some(new), Some(input)], Type::Object(_), false) = (objects, place.ty, is_whole)
            && let Shape::Declared(object) = place.shape(&Map::new().into())
        {
            let is_secret = context.is_secret || versions[0].is_some_and(Value::is_secret);
            return self.members([old, new, input], object, Context { is_watched, is_secret });
        }

        let is_switch = self.has_switches && watched::is_switch(place.ty) && !place.is_immutable();
        if input.is_some() || !(is_watched || (is_switch && old.is_some() && new.is_some())) {
            return;
        }
        let kind = match [old, new].map(|value| self.significant(value?, &path)) {
            [None, None] => return,
            [Some(old), Some(new)] if is_equivalent(&old, &new, place) => return,
            _ if old.is_none() => ChangeKind::Add,
            _ if new.is_none() => ChangeKind::Delete,
            _ => ChangeKind::Update,
        };
        let old = versions[0].map(|old| secret_if(context.is_secret, old.clone()));
        self.found.push(Change { names: self.names.clone(), place, old, kind });
    }

    fn significant<'v>(&self, value: &'v Value, path: &str) -> Option<Cow<'v, Value>> {
        if self.cfn_type == REPOSITORY_POLICY.cfn_type && path == REPOSITORY_POLICY.path {
            return without_lambda(value).map(Cow::Owned);
        }
        Some(Cow::Borrowed(value)).filter(|value| !is_blank(value))
    }
}

fn is_blank(value: &Value) -> bool {
    !value.any(&|part| {
        matches!(part, Value::Bool(_) | Value::Number(_)) || part.as_str().is_some_and(|it| !it.is_empty())
    })
}

/// Lambda adds a statement to a repository's policy when a function uses an image. Anyone can copy its `Sid`, so only the
/// principal counts. Returns `None` if no other statement is left.
fn without_lambda(policy: &Value) -> Option<Value> {
    let parsed = policy.as_str().and_then(document).map(|it| value::json::from_json(&it));
    let policy = parsed.as_ref().unwrap_or(policy);
    let Some(statements) = policy.get("Statement").map(Value::unsecret) else {
        return Some(policy.clone()).filter(|policy| !is_blank(policy));
    };

    let as_list = |value: &Value| value.unsecret().as_array().map_or_else(|| vec![value.clone()], <[_]>::to_vec);
    let is_lambdas = |statement: &Value| {
        let principal = statement.get("Principal").and_then(Value::as_object).filter(|it| it.len() == 1);
        let services = principal.and_then(|principal| principal.get("Service")).map(as_list);
        statement.get("Effect").and_then(Value::as_str) == Some("Allow")
            && services.is_some_and(|services| services == ["lambda.amazonaws.com".into()])
    };
    let others = Vec::from_iter(as_list(statements).into_iter().filter(|statement| !is_lambdas(statement)));
    (!others.is_empty()).then(|| Value::object([("Statement", others.into())]))
}
