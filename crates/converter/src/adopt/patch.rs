//! Edits the expressions of a declaration so that they give AWS's values, and keeps every part that already does.
//!
//! For example, the template has `Variables: {QUEUE: !Ref Queue, LEVEL: info}`, and someone has set `LEVEL` to `debug`. Only
//! that constant changes. The walk has each expression with its `old` value, and the `new` value from AWS.

use lifecycle::compare::{By, InputPath, Pairs};
use lifecycle::model::{Mark, Place, Shape};
use metadata::view::Type;
use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Segment, Value};

use super::evaluate::{self, Scope, UNKNOWN, plain_json, scalar};
use super::{literal, masks};
use crate::diagnostic::Location;
use crate::template::{DynamicReference, Expr, ExprKind, Supplied};
use crate::translate::{find_property, without_hash};

/// The longest value that a comment or the report shows in full, in characters.
const MAX_SHOWN: usize = 300;

/// The text for an absent value.
pub(super) const NOTHING: &str = "nothing";
/// The text for a value that may be a mask.
pub(super) const MASK: &str = "a placeholder";

/// One path at which AWS and the template differ. The strings have no secrets.
pub(super) struct Difference {
    pub path: PropertyPath,
    pub actual: String,
    pub declared: String,
}

/// An input that has become secret config.
pub(super) struct WithheldInput {
    pub path: PropertyPath,
    pub description: String,
    pub value: Value,
}

pub(super) struct Patch<'p, 's> {
    pub scope: &'p mut Scope<'s>,
    /// The name of the resource in its template, and in the Pulumi stack.
    pub names: (&'p str, &'p str),
    /// Only unknown values are learned, and the caller discards the edits.
    pub is_learning: bool,
    pub differences: Vec<Difference>,
    /// The values that the release's template must have as text, because its own would now give another.
    pub pinned: Vec<(Location, String)>,
    pub withheld: Vec<WithheldInput>,
}

impl Patch<'_, '_> {
    /// Edits the entries of a mapping. New ones are located `at`.
    pub fn members(
        &mut self,
        entries: &mut Vec<(String, Expr)>,
        (old, new): (&Map, &Map),
        shape: Shape,
        (path, at): (&PropertyPath, &Location),
    ) {
        let name_of = |key: &str| match shape {
            Shape::Declared(object) => find_property(object.properties, key).map_or(key, |it| it.name()).to_owned(),
            _ => key.to_owned(),
        };

        entries.retain_mut(|(key, expr)| {
            let name = name_of(key);
            let path = path.join(name.as_str());
            match (old.get(&name), new.get(&name), literal::member(shape, &name).and_then(|(_, place)| place)) {
                (Some(old), Some(new), Some(place)) => self.value(expr, old, new, place, &path),
                (Some(old), None, _) if !old.is_null() => {
                    self.note(path, Some((old, expr)), None);
                    return false;
                }
                (None, Some(_), _) => return false,
                _ => {}
            }
            true
        });

        for (name, value) in new.iter().filter(|(name, _)| !old.contains_key(*name)) {
            if let Some((key, place)) = literal::member(shape, name) {
                let path = path.join(name.as_str());
                entries.push((key, self.literal(value, place, &path, at)));
                self.note(path, None, Some(value));
            }
        }
    }

    fn value(&mut self, expr: &mut Expr, old: &Value, new: &Value, place: Place, path: &PropertyPath) {
        if is_same(old, new, place) {
            return;
        }

        // Services return a policy as a string or as an object, whichever they were given.
        let document = new.unsecret().as_str().filter(|_| old.as_object().is_some());
        let document = document.and_then(|text| value::json::parse(text.as_bytes()).ok());
        let (plain, at) = (document.as_ref().unwrap_or(new.unsecret()), expr.at.clone());
        // The parts of a value that is secret as a whole are secret too.
        let mut marked = plain.clone();
        if new.is_secret() {
            marked.each_child_mut(|part| *part = Value::secret(std::mem::take(part).into_unsecret()));
        }

        let is_edited = match (&mut expr.kind, old, &marked, place.shape(old)) {
            (ExprKind::If { condition, then, otherwise }, ..) => self.scope.holds(condition).is_some_and(|holds| {
                self.value(if holds { then } else { otherwise }, old, new, place, path);
                true
            }),
            (ExprKind::Object(entries), Value::Object(old), Value::Object(new), shape) => {
                self.members(entries, (old, new), shape, (path, &at));
                true
            }
            (ExprKind::List(items), Value::Array(old), Value::Array(new), Shape::Items(element)) => {
                self.items(items, (old, new), element, (path, &at))
            }
            _ => false,
        };
        if !is_edited {
            self.whole(expr, old, new, place, path);
        }
    }

    /// Edits a written list, unless its items cannot be related to their values.
    fn items(
        &mut self,
        items: &mut Vec<Expr>,
        (old, new): (&[Value], &[Value]),
        element: Place,
        (path, at): (&PropertyPath, &Location),
    ) -> bool {
        let present: Vec<_> = (0..items.len()).filter(|at| self.scope.value(&items[*at], &UNKNOWN).is_some()).collect();
        if present.len() != old.len() {
            return false;
        }

        let pairs = Pairs::of(old, new, (element, InputPath::NOWHERE), By::Index).into_second_indexes();
        let mut sources = vec![None; new.len()];
        for (index, partner) in pairs.iter().enumerate() {
            match partner {
                Some(partner) => sources[*partner] = Some(index),
                None => self.note(path.clone(), Some((&old[index], &items[present[index]])), None),
            }
        }
        if !pairs.iter().flatten().is_sorted() {
            let [actual, declared] = ["the items in this order", "another order"].map(str::to_owned);
            self.differences.push(Difference { path: path.clone(), actual, declared });
        }

        let mut edited = Vec::new();
        for (index, (value, source)) in new.iter().zip(sources).enumerate() {
            let path = path.join(index);
            edited.push(match source {
                Some(source) => {
                    let mut item = items[present[source]].clone();
                    self.value(&mut item, &old[source], value, element, &path);
                    item
                }
                None => {
                    self.note(path.clone(), None, Some(value));
                    self.literal(value, Some(element), &path, at)
                }
            });
        }

        // An item whose condition is false keeps its position.
        let (mut edited, mut present) = (edited.into_iter(), present.into_iter().peekable());
        let slots = std::mem::take(items).into_iter().enumerate();
        *items = slots
            .filter_map(|(at, item)| if present.next_if_eq(&at).is_some() { edited.next() } else { Some(item) })
            .collect();
        items.extend(edited);
        true
    }

    fn whole(&mut self, expr: &mut Expr, old: &Value, new: &Value, place: Place, path: &PropertyPath) {
        if self.is_learning {
            return self.scope.learn(expr, new, Some(&self.place(path)));
        }
        let is_lookup = |part: &&Expr| matches!(&part.kind, ExprKind::Dynamic(it) if matches!(**it, DynamicReference::Parameter { .. }));
        let has_lookup = evaluate::parts(expr).iter().any(is_lookup);
        let new = &match new.unsecret().as_str() {
            _ if old.contains_secret() => Value::secret(new.unsecret().clone()),
            // Unless the release's template has the deployed value, the release would write today's.
            Some(text) if has_lookup && !lifecycle::model::detector::is_credential(last_key(path), text) => text.into(),
            _ => new.clone(),
        };
        self.note(path.clone(), Some((old, expr)), Some(new));
        let public = Some(new).filter(|new| !self.has_secret(new));
        // Text that the template has too, apart from its masks, is no more secret than the template.
        let text = new.unsecret().as_str().filter(|text| !old.contains_secret() && !self.scope.unknowns.leaks(text));
        let restored = text.and_then(|text| masks::restore(expr, text, self.scope));
        if restored.is_some() {
            self.pinned.extend(text.map(|text| (expr.at.clone(), text.to_owned())));
        } else if has_lookup {
            self.pinned.extend(public.and_then(scalar).map(|text| (expr.at.clone(), text)));
        }
        *expr = restored.unwrap_or_else(|| self.literal(new, Some(place), path, &expr.at));
    }

    /// Writes AWS's value, with secret config for each scalar that is or may be secret.
    fn literal(&mut self, value: &Value, place: Option<Place>, path: &PropertyPath, at: &Location) -> Expr {
        literal::typed(value, place, path, at, &mut |scalar, path| {
            if self.is_learning || !self.has_secret(scalar) {
                return None;
            }
            let name = format!("{} {}", without_hash(self.names.0), last_key(path));
            let description = format!("the value that AWS has as {}", self.place(path));
            self.withheld.push(WithheldInput {
                path: path.clone(),
                description: description.clone(),
                value: scalar.clone(),
            });
            let kind = ExprKind::Supplied(Box::new(Supplied::new(name, description, true)));
            self.scope.unknowns.supply(&Expr { at: at.clone(), kind: kind.clone() }, scalar.clone());
            Some(kind)
        })
    }

    fn place(&self, path: &PropertyPath) -> String {
        format!("the input `{path}` of `{}`", self.names.1)
    }

    fn has_secret(&self, value: &Value) -> bool {
        value.any(&|part| part.is_secret() || part.as_str().is_some_and(|text| self.scope.unknowns.leaks(text)))
    }

    fn note(&mut self, path: PropertyPath, declared: Option<(&Value, &Expr)>, actual: Option<&Value>) {
        let show = |value: Option<&Value>| match value {
            None => NOTHING.to_owned(),
            Some(value) if self.has_secret(value) => "a secret".to_owned(),
            Some(value) => shorten(plain_json(value).to_string()),
        };
        let declared = match declared {
            Some((value, expr)) if value.contains_unknown() && !value.contains_secret() => {
                shorten(format!("{:?}", expr.to_string()))
            }
            declared => show(declared.map(|(value, _)| value)),
        };
        let actual = Some(show(actual)).filter(|it| *it != declared).unwrap_or_else(|| "another value".to_owned());
        self.differences.push(Difference { path, actual, declared });
    }
}

/// In free-form JSON that differs elsewhere, `["a"]` is still `"a"`, and `1` is `"1"`. Nobody can have changed the case or the
/// white space of an immutable value.
fn is_same(old: &Value, new: &Value, place: Place) -> bool {
    let text = |value: &Value| match value.unsecret().as_array() {
        Some([only]) if matches!(place.ty, Type::Any) => scalar(only),
        _ => scalar(value),
    };
    let is_immutable = place.marks.covered(Mark::CreateOnly) || !place.marks.updatable();
    match text(old).zip(text(new)) {
        Some((old, new)) if is_immutable => old.trim().eq_ignore_ascii_case(new.trim()),
        Some((old, new)) => old == new,
        None => equal_ignoring_secrets(old, new),
    }
}

fn last_key(path: &PropertyPath) -> &str {
    let mut keys = path.segments().iter().filter_map(|it| if let Segment::Key(key) = it { Some(&**key) } else { None });
    keys.next_back().unwrap_or_default()
}

fn shorten(text: String) -> String {
    text.char_indices().nth(MAX_SHOWN).map_or_else(|| text.clone(), |(end, _)| format!("{}…", &text[..end]))
}
