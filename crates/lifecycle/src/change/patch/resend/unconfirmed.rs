//! Sends the program's unchanged values that the live model does not show, because the handler would write what it shows.
//!
//! | the read | example | sent |
//! |---|---|---|
//! | has a mask | a stack's `NoEcho` parameter | always, because the handler would store the mask |
//! | has AWS's spelling of a secret | a digest | unless it is under `ignoreChanges` |
//! | has another value at a write-only path | `HIDDEN_DUE_TO_SECURITY_REASONS` | the same |
//! | has never had the value | `DestinationRegion`, which only the update handler applies | the same |
//! | showed that our write was not applied | `State: ENABLED` of a workgroup that was created as disabled | the same, until it reads differently |
//!
//! A value that has changed since the read after our write is drift, and stays. A create-only value is never sent. One
//! that is conditionally create-only, or that has a row against sending it, is sent only in place of a mask.

use metadata::view::Type;
use serde_json::Value as Json;
use value::equality::equal_ignoring_secrets;
use value::{PropertyPath, Value};

use super::omit::{Verdict, Verdicts};
use crate::change::patch::document::{Patch, child, overlap};
use crate::change::patch::edit::{walk, whole};
use crate::change::patch::live::{Found, LiveObject, LiveValue};
use crate::change::patch::merge::Merge;
use crate::change::patch::{cfn_member, verify};
use crate::compare::input_context::At;
use crate::compare::pairing::{By, Pairs};
use crate::compare::{Comparison, Hidden};
use crate::model::convert::{ConvertError, Select, value_to_cfn};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::marks::Mark;
use crate::model::place::{Place, Shape, items, member, present};
use crate::model::updates::{self, ACTIONS, CONDITIONAL, Only, UNCHANGEABLE};
use crate::state::masks;
use crate::state::stored::Evidence;

/// A value of the new program.
#[derive(Clone)]
struct Site<'a> {
    new: &'a Value,
    /// The value that a read has returned or should have returned.
    returned: Option<&'a Value>,
    /// AWS's form of it.
    form: Option<&'a Value>,
    path: PropertyPath,
    is_secret: bool,
    is_maskable: bool,
    /// A row says that the handler keeps this value, or one around it, if it does not get it.
    is_omitted: bool,
}

struct Sender<'a> {
    verdicts: &'a Verdicts,
    evidence: Option<&'a Evidence>,
    ignore_changes: &'a IgnoreChanges,
    /// The pointers of the values that are not sent again, without the leading `/`.
    exempt: Vec<&'static str>,
}

/// Adds the values to a patch that changes something else. Without a state, only masks are found.
pub(super) fn add(merge: &Merge<'_>, patch: &mut Patch, verdicts: &Verdicts) -> Result<(), ConvertError> {
    let (resource, object, actual) = (merge.resource(), merge.object(), merge.masked.root());

    // A property needs no visit if the patch already sets it or the read confirms it.
    let is_open = |(name, new): &(&String, &Value)| {
        let is_sent = object.member(name).0.is_some_and(|property| patch.sets(&child("", property.cfn_name())));
        !is_sent && !actual.live.get(*name).is_some_and(|live| equal_ignoring_secrets(new, live))
    };
    let open: Vec<_> = merge.new.iter().filter(is_open).collect();
    if open.is_empty() {
        return Ok(());
    }

    let evidence = merge.evidence(&merge.masked);
    let tables = [&ACTIONS[..], &CONDITIONAL, &UNCHANGEABLE];
    let sender = Sender {
        verdicts,
        evidence,
        ignore_changes: merge.options.ignore_changes,
        exempt: tables
            .into_iter()
            .flat_map(|table| updates::rows(table, resource))
            // An addition that AWS has not applied can still succeed.
            .filter(|row| !row.only.contains(&Only::Existing))
            .flat_map(|row| row.paths)
            .chain(&verdicts.not_resent)
            .copied()
            .collect(),
    };

    for (name, new) in open {
        let (Some(property), place) = object.member(name) else { continue };
        let site = Site {
            new,
            returned: evidence.map_or(Some(new), |evidence| present(evidence.returned.get(name))),
            form: evidence.and_then(|evidence| evidence.form.get(name)),
            path: PropertyPath::new().join(name.as_str()),
            is_secret: false,
            is_maskable: true,
            is_omitted: false,
        };
        let found = actual.get(property.cfn_name(), name);
        patch.at(property.cfn_name(), |patch| sender.value(patch, place, site, found))?;
    }
    Ok(())
}

impl Sender<'_> {
    fn was_unapplied(&self, path: &PropertyPath) -> bool {
        self.evidence.is_some_and(|evidence| evidence.was_unapplied(path))
    }

    /// Applies the module's table to one value, or else to its children.
    fn value(
        &self,
        patch: &mut Patch,
        place: Place,
        mut site: Site<'_>,
        actual: Found<'_>,
    ) -> Result<(), ConvertError> {
        let new = site.new.unsecret();
        let is_confirmed = actual.is_some_and(|actual| equal_ignoring_secrets(new, actual.live));
        if new.is_null() || place.is_fixed() || is_confirmed || patch.is_set() || patch.is_removed() {
            return Ok(());
        }

        // The children inherit these.
        site.is_secret |= site.new.is_secret();
        site.is_maskable &= masks::is_maskable(place, actual.map_or(new, |actual| actual.live));
        site.is_omitted |= self.verdicts.at(patch.pointer()) == Some(Verdict::Omit);

        let pointer = patch.pointer().trim_start_matches('/');
        let is_exempt = site.is_omitted || self.exempt.iter().any(|path| overlap(path, pointer));
        let is_ignored = self.ignore_changes.overlaps(&site.path);
        let may_send = !is_exempt && !is_ignored && !place.touches(new, Mark::Conditional);

        let was_unapplied = self.was_unapplied(&site.path);
        let is_unconfirmed = match actual {
            None => (was_unapplied || site.returned.is_none()) && !place.touches(new, Mark::WriteOnly),
            Some(_) => was_unapplied && (place.is_document() || matches!(place.shape(new), Shape::Leaf)),
        };
        if may_send && is_unconfirmed {
            return walk::set(patch, place, None, new, actual, At::NOWHERE);
        }

        let Some(found) = actual else { return Ok(()) };
        let live = found.live;
        let is_masked = site.is_maskable && masks::hides(new, live);
        if is_masked && site.is_omitted {
            // The handler would store the mask, but keeps the real value if it gets none.
            patch.remove();
            return Ok(());
        }

        let is_resendable_write_only =
            place.is_write_only() && !site.is_omitted && !is_ignored && !place.marks.covered(Mark::Conditional);
        let is_sent = match place.shape(new) {
            _ if is_masked => true,
            _ if is_resendable_write_only => !Comparison::live(Hidden::Missing).matches(new, live, place),
            Shape::Leaf => may_send && site.is_secret && site.form.is_some_and(|form| form.unsecret() == live),
            Shape::Items(element) => return self.items(patch, place, element, &site, may_send, found),
            // Values of one union arm must not be added to another.
            _ if whole::is_of_another_arm(place, live, new) => false,
            shape => return self.members(patch, place, shape, &site, actual),
        };
        if is_sent && let Some(json) = value_to_cfn(new, place, Select::Updatable)? {
            patch.add(json);
        }
        Ok(())
    }

    fn members(
        &self,
        patch: &mut Patch,
        place: Place,
        shape: Shape,
        site: &Site<'_>,
        actual: Found<'_>,
    ) -> Result<(), ConvertError> {
        let (Some(members), Some(actual)) = (site.new.unsecret().as_object(), LiveObject::object(actual)) else {
            return Ok(());
        };

        // AWS rewrites documents, so a missing key shows nothing.
        let is_document = matches!(shape, Shape::Entries(_)) && !matches!(place.ty, Type::Map(_));
        for (name, new) in members.iter().filter(|(name, _)| place.shows(name)) {
            let Some((step, below)) = cfn_member(shape, name) else { continue };

            let [returned, form] = [site.returned, site.form].map(|side| member(side, name));
            let returned = if is_document { Some(new) } else { returned };
            let site = Site { new, returned, form, path: site.path.join(name.as_str()), ..*site };
            patch.at(step, |patch| self.value(patch, below, site, actual.get(step, name)))?;
        }
        Ok(())
    }

    /// The list is sent whole, because Cloud Control applies the patch to its own read, which may have another order.
    fn items(
        &self,
        patch: &mut Patch,
        place: Place,
        element: Place,
        site: &Site<'_>,
        may_send: bool,
        actual: LiveValue<'_>,
    ) -> Result<(), ConvertError> {
        let LiveValue { model, live } = actual;
        let [new, live, returned, form] = [Some(site.new), Some(live), site.returned, site.form].map(items);
        let [new_to_live, new_to_returned, new_to_form] =
            [live, returned, form].map(|other| Pairs::of(new, other, element, By::Alignment));

        // `inner` patches the live elements, relative to the list. `missing` has the elements that AWS did not apply.
        let mut inner = Patch::default();
        let mut missing = Vec::new();
        for (index, item) in new.iter().enumerate() {
            let Some(at) = new_to_live.second_index(index) else {
                if self.was_unapplied(&site.path.join(index))
                    && may_send
                    && place.shows_item(item)
                    && let Some(json) = value_to_cfn(item, element, Select::Updatable)?
                {
                    missing.push((index, json));
                }
                continue;
            };

            let returned = new_to_returned.second_of(index).or(Some(item));
            let site =
                Site { new: item, returned, form: new_to_form.second_of(index), path: site.path.join(index), ..*site };
            let found = LiveValue::of(model.get(at), live.get(at));
            inner.at(&at.to_string(), |inner| self.value(inner, element, site, found))?;
        }

        // An `add` at an index would insert an element.
        let Ok(Json::Array(mut list)) = verify::applied(model, &inner.replacing(model)) else { return Ok(()) };
        for (index, json) in missing {
            list.insert(index.min(list.len()), json);
        }
        if model.as_array() != Some(&list) {
            patch.replace(list.into());
        }
        Ok(())
    }
}
