//! Keeps an update from sending two alternatives, if someone has selected another one since the last refresh.
//!
//! For example, the program has a rule with `action: {block: {}}`, which someone has set to `{count: {}}`. An edit of another
//! rule sends the whole list, and a merge would keep `count` beside `block`. Once the old inputs have `count`, it goes.
//!
//! If the alternative has further values beside it, only the known pairs are recognized, such as `expirationInDays` and
//! `expirationDate`. For another pair the update sends both, and AWS rejects it until the change is undone there.

use value::{Map, Value};

use crate::change::patch::Update;
use crate::compare::pairing::{By, Pairs};
use crate::compare::{choices, is_equivalent};
use crate::model::place::{Object, Place, Shape, unsecret_mut};
use crate::state::stored::StoredState;

/// Returns the old inputs with the live alternatives in the values that the update sends, or `None` if there can be none.
pub(super) fn take_over(state: &StoredState, update: Update<'_>, live: &Map, object: Object) -> Option<Map> {
    let olds = update.old?;
    let news = update.new;
    let may_be_swapped = |(name, old): (&String, &Value)| {
        news.get(name) != Some(old) && live.get(name) != Some(old) && old.any(&selects_an_object)
    };
    if !olds.iter().any(may_be_swapped) {
        return None;
    }

    let mut olds = olds.clone();
    members(&mut olds, &state.drifted(live), Some(news), Shape::Declared(object));
    Some(olds)
}

/// `drifted` is what a refresh would make of `olds`. `news` is `None` inside a list, because all of that is sent.
fn members(olds: &mut Map, drifted: &Map, news: Option<&Map>, shape: Shape) {
    for (name, old) in olds {
        let new = news.and_then(|news| news.get(name));
        if let Some((drifted, place)) = drifted.get(name).zip(shape.part(name))
            && !new.is_some_and(|new| is_equivalent(old, new, place))
        {
            value(old, drifted, new, place);
        }
    }
}

fn value(old: &mut Value, drifted: &Value, new: Option<&Value>, place: Place) {
    let old = unsecret_mut(old);
    let drifted = drifted.unsecret();
    // No plan has shown the live property, so a scalar stays: it is more likely an independent setting.
    let are_alternatives = selects_an_object(old) && selects_an_object(drifted);

    match (place.shape(old), old, drifted) {
        (Shape::Declared(object), Value::Object(olds), Value::Object(live))
            if are_alternatives && choices::displaced(olds, live, object).is_some() =>
        {
            olds.clone_from(live);
        }
        (shape, Value::Object(olds), Value::Object(live)) => {
            members(olds, live, new.and_then(|new| new.unsecret().as_object()), shape);
        }
        (Shape::Items(element), Value::Array(items), Value::Array(live)) => {
            let partners = Pairs::of(items, live, element, By::Alignment).into_second_indexes();
            for (item, partner) in items.iter_mut().zip(partners) {
                if let Some(partner) = partner {
                    value(item, &live[partner], None, element);
                }
            }
        }
        _ => {}
    }
}

/// Whether the value is an object whose only property is an object too.
fn selects_an_object(value: &Value) -> bool {
    value
        .as_object()
        .is_some_and(|members| members.len() == 1 && members.values().all(|it| it.unsecret().as_object().is_some()))
}
