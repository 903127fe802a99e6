//! The order of a replacement, as Diff plans it and as the advice after a failed update needs it.

use metadata::view::Resource;
use value::{Map, Urn};

use super::advice::replacement::Order;
use super::sides::Sides;
use crate::change::plan::replacement;
use crate::inputs::autoname::origin::NameOrigin;
use crate::model::existence;
use crate::model::names::{NameRule, value_at};
use crate::state::entry::Creation;

/// Whether a planned replacement deletes the old resource first. `origin` is that of the new name, if Check has found it.
pub(super) fn deletes_first(resource: Resource, urn: &Urn, origin: Option<NameOrigin>, sides: &Sides<'_>) -> bool {
    let (actual, news) = (actual(sides), &*sides.news);
    // A replacement reuses a name that the program pins, even one that looks generated.
    let name_of = |properties: &Map| Some(properties.get(resource.auto_name()?.property)?.unsecret().clone());
    (origin == Some(NameOrigin::Program) && name_of(&actual) == name_of(news))
        || replacement::deletes_first(resource, urn, &actual, news)
}

pub(super) fn of(resource: Resource, urn: &Urn, origin: Option<NameOrigin>, sides: &Sides<'_>) -> Order {
    if holds_data(resource, sides) {
        return Order::HoldsData;
    }
    if !deletes_first(resource, urn, origin, sides) {
        return Order::CreatesFirst;
    }

    let is_automatic =
        resource.auto_name().is_some_and(|spec| NameOrigin::is_automatic(origin, spec, urn, &sides.news));
    if keeps_given_name(resource, is_automatic, sides) {
        Order::SameName
    } else if is_automatic {
        Order::DeletesFirst
    } else {
        Order::MayCollide
    }
}

/// Whether a replacement would lose something. The engine has given no dependent a resource whose create is unfinished.
pub(super) fn holds_data(resource: Resource, sides: &Sides<'_>) -> bool {
    let state = &sides.state;
    state.creation() == Creation::Complete
        && existence::holds_data(resource.cfn_type(), state.inputs().unwrap_or(state.outputs()))
}

/// Whether the program gives the resource's present name, or its whole identifier.
fn keeps_given_name(resource: Resource, is_automatic: bool, sides: &Sides<'_>) -> bool {
    let (actual, news) = (actual(sides), &*sides.news);
    let name = resource.auto_name().map_or("name", |spec| spec.property);
    let is_given = |path: &str| {
        !(is_automatic && path == name) && value_at(news, path).is_some_and(|new| value_at(&actual, path) == Some(new))
    };

    let identifier = resource.primary_identifier();
    is_given(name)
        || NameRule::of(resource).and_then(|rule| rule.nested).is_some_and(is_given)
        || (!identifier.is_empty() && identifier.iter().all(is_given))
}

/// The old inputs, with the names and addresses that AWS chose for the resource.
fn actual(sides: &Sides<'_>) -> Map {
    let mut actual = sides.state.outputs().clone();
    actual.extend(sides.recorded().inputs.cloned().unwrap_or_default());
    actual
}
