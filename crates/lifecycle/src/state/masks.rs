//! Finds the masks in a read: placeholders that a service returns instead of a value that it keeps secret.
//!
//! A mask counts as not returned, so the program's value stands in for it, as for a write-only one. For example, a stack
//! with the parameter `Password: "hunter22"` reads as `Password: "****"`, and its outputs get `hunter22`. Tags and
//! policies have no masks: AWS returns them as they are, and asterisks in a policy are wildcards.

use std::borrow::Cow;

use serde_json::Value as Json;
use value::{Map, PropertyPath, Segment, Value};

use super::secrets::secret_if;
use crate::compare::pairing::{By, Pairs};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};

const STARS: &str = "****";
const STATEMENT: &str = "Statement";
const REDACTED: &str = "REDACTED";

/// Whether the whole value is a placeholder.
pub fn is_mask(value: &Value) -> bool {
    let is_stars = |text: &str| text.starts_with(STARS) && text.bytes().all(|byte| byte == b'*');
    value.unsecret().as_str().is_some_and(|text| text == REDACTED || is_stars(text))
}

/// Whether `live` masks all of `input`, or a part as in `https://user:****@host`. No input that is a mask is masked.
pub(crate) fn hides(input: &Value, live: &Value) -> bool {
    let (input, live) = (input.unsecret(), live.unsecret());
    let is_partly_hidden = || input.as_str().zip(live.as_str()).is_some_and(|(input, live)| fits(input, live));
    input != live && !is_mask(input) && (is_mask(live) || is_partly_hidden())
}

/// Whether `input` has the parts of `live` that lie between its masks.
fn fits(input: &str, live: &str) -> bool {
    let Some((start, masked)) = live.split_once(STARS).filter(|_| !input.contains(STARS)) else { return false };
    let mut parts: Vec<_> = masked.split(STARS).map(|part| part.trim_start_matches('*')).collect();
    let rest = parts.pop().and_then(|end| input.strip_prefix(start)?.strip_suffix(end));
    rest.and_then(|rest| parts.into_iter().try_fold(rest, |rest, part| Some(rest.split_once(part)?.1))).is_some()
}

/// Whether a live value can have masks. Many settings are named like a policy, so only statements make it one.
pub(crate) fn is_maskable(place: Place, live: &Value) -> bool {
    let live = live.unsecret();
    let has_statements = || live.get(STATEMENT).is_some() || live.as_str().is_some_and(|text| text.contains(STATEMENT));
    !(place.holds_tags() || (place.may_hold_policy() && has_statements()))
}

/// A quick test that spares most values the traversal.
pub(crate) fn may_have_any(value: &Value) -> bool {
    value.any(&|part| part.as_str().is_some_and(|text| text == REDACTED || text.contains(STARS)))
}

/// [`may_have_any`] for a model.
pub(crate) fn is_in(model: &Json) -> bool {
    match model {
        Json::String(text) => text == REDACTED || text.contains(STARS),
        Json::Array(items) => items.iter().any(is_in),
        Json::Object(members) => members.values().any(is_in),
        _ => false,
    }
}

/// Replaces the masks in `live` with the values of `inputs`.
pub(crate) fn fill(inputs: &Map, live: &mut Map, object: Object) {
    Search::default().root(inputs, live, object);
}

/// [`fill`] for a borrowed read.
pub(crate) fn filled<'m>(inputs: &Map, live: &'m Map, object: Object) -> Cow<'m, Map> {
    Search::default().copy(inputs, live, object)
}

/// Like [`filled`], without secret marks.
pub(crate) fn filled_plain<'m>(inputs: &Map, live: &'m Map, object: Object) -> Cow<'m, Map> {
    Search { is_plain: true, ..Search::default() }.copy(inputs, live, object)
}

/// Like [`filled`], only for the values that no update can change.
pub(super) fn filled_if_immutable<'m>(inputs: &Map, live: &'m Map, object: Object) -> Cow<'m, Map> {
    Search { only_immutable: true, ..Search::default() }.copy(inputs, live, object)
}

/// Like [`filled`], and removes the masks for which `inputs` has no value, so that none can become an input.
pub(crate) fn resolved<'m>(inputs: &Map, live: &'m Map, object: Object) -> Cow<'m, Map> {
    Search { removes: true, ..Search::default() }.copy(inputs, live, object)
}

/// The updatable parts of `inputs` that `live` masks. A list or a secret counts as a whole.
pub(super) fn hidden(inputs: &Map, live: &Map, object: Object) -> Map {
    fn differing(inputs: &Map, masked: &Map, filled: &Map) -> Map {
        let parts = inputs.iter().filter_map(|(name, input)| match (input, masked.get(name)?, filled.get(name)?) {
            (_, masked, filled) if masked == filled => None,
            (Value::Object(inputs), Value::Object(masked), Value::Object(filled)) => {
                Some((name.clone(), Value::Object(differing(inputs, masked, filled))))
            }
            _ => Some((name.clone(), input.clone())),
        });
        parts.collect()
    }
    differing(inputs, &filled_if_immutable(inputs, live, object), &filled(inputs, live, object))
}

/// The paths of the updatable masks for which `inputs` has no value, as far as the paths are not secret.
pub(crate) fn unknown(inputs: &Map, live: &Map, object: Object) -> Vec<String> {
    let mut search = Search::default();
    search.copy(inputs, live, object);
    search.unknown.dedup();
    search.unknown
}

#[derive(Default)]
struct Search {
    only_immutable: bool,
    is_plain: bool,
    removes: bool,
    unknown: Vec<String>,
}

/// A position in the read.
#[derive(Clone, Default)]
struct Site<'a> {
    input: Option<&'a Value>,
    path: PropertyPath,
    is_input_secret: bool,
    is_live_secret: bool,
}

impl Search {
    fn copy<'m>(&mut self, inputs: &Map, live: &'m Map, object: Object) -> Cow<'m, Map> {
        let mut live = Cow::Borrowed(live);
        if live.values().any(may_have_any) {
            self.root(inputs, live.to_mut(), object);
        }
        live
    }

    fn root(&mut self, inputs: &Map, live: &mut Map, object: Object) {
        self.members(Some(inputs), live, Shape::Declared(object), &Site::default());
    }

    fn members(&mut self, inputs: Option<&Map>, live: &mut Map, shape: Shape, parent: &Site<'_>) {
        live.retain(|name, member| {
            let Some(place) = may_have_any(member).then(|| shape.part(name)).flatten() else { return true };
            let site = parent.below(name.as_str(), inputs.and_then(|inputs| present(inputs.get(name))));
            !(self.value(member, place, site) && self.removes)
        });
    }

    /// Returns whether the value is a mask for which the inputs have none.
    fn value(&mut self, live: &mut Value, place: Place, site: Site<'_>) -> bool {
        if !is_maskable(place, live) || site.input.is_some_and(Value::is_unknown) {
            return false;
        }
        let input = site.input.map(Value::unsecret);
        match (place.shape(live), live) {
            (_, Value::Secret(inner)) => return self.value(inner, place, Site { is_live_secret: true, ..site }),
            (shape, Value::Object(members)) => self.members(input.and_then(Value::as_object), members, shape, &site),
            (Shape::Items(element), Value::Array(items)) => {
                let inputs = input.and_then(Value::as_array).unwrap_or_default();
                let owners = Pairs::of(inputs, items, element, By::Alignment).into_first_indexes();
                for (index, (item, owner)) in items.iter_mut().zip(owners).enumerate() {
                    self.value(item, element, site.below(index, owner.map(|owner| &inputs[owner])));
                }
            }
            (_, live) => match input {
                Some(input) if hides(input, live) && (place.is_immutable() || !self.only_immutable) => {
                    *live = secret_if(site.is_input_secret && !site.is_live_secret && !self.is_plain, input.clone());
                }
                None if is_mask(live) => {
                    let is_sent = !place.is_immutable() && !place.marks.covered(Mark::ReadOnly);
                    self.unknown.extend(is_sent.then(|| site.path.to_string()));
                    return true;
                }
                _ => {}
            },
        }
        false
    }
}

impl Site<'_> {
    fn below<'a>(&self, segment: impl Into<Segment>, input: Option<&'a Value>) -> Site<'a> {
        let is_secret = self.is_input_secret || self.is_live_secret;
        Site {
            input,
            path: if is_secret { self.path.clone() } else { self.path.join(segment) },
            is_input_secret: self.is_input_secret || input.is_some_and(Value::is_secret),
            is_live_secret: self.is_live_secret,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_placeholders_hide_a_value() {
        for (input, live, expected) in [
            ("hunter22", "****", true),
            ("hunter22", "********", true),
            ("hunter22", "REDACTED", true),
            ("hunter22", "*****22", true),
            ("https://u:pw@host/a", "https://u:****@host/a", true),
            ("a=1;b=2;c=3", "a=****;b=2;c=****", true),
            ("https://u:pw@host/a", "https://u:****@other/a", false),
            ("a=1;b=3;c=3", "a=****;b=2;c=****", false),
            ("aba", "ab****ba", false),
            ("hunter22", "*", false),
            ("hunter22", "***", false),
            ("hunter22", "redacted", false),
            ("****", "REDACTED", false),
            ("a **** b c", "a **** c", false),
        ] {
            assert_eq!(hides(&input.into(), &live.into()), expected, "{input} {live}");
        }
    }
}
