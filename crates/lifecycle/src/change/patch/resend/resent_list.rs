//! Builds a list that the program leaves unchanged, and that is sent only for the write-only values in it.
//!
//! The plan does not show that list, so the update must not undo what someone has changed there. For example, one
//! lifecycle rule has the write-only `expiredObjectDeleteMarker`, and someone has raised another's expiration from 30 to
//! 3650 days. An update of the tags sends the marker and 3650.
//!
//! Each part that reads as it was written is built from the program, as for a changed list. Any other part starts from
//! the read, and gets only the values that a read cannot show.

use serde_json::{Map as JsonMap, Value as Json};
use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Segment, Value};

use crate::change::patch::cfn_member;
use crate::change::patch::conflict::{Conflict, ConflictKind};
use crate::change::patch::edit::{lookalikes, whole};
use crate::change::patch::live::{Found, LiveValue};
use crate::change::patch::merge::Merge;
use crate::compare::input_context::{At, InputPath};
use crate::compare::pairing::{By, Pairs};
use crate::compare::{Comparison, Hidden, choices, satisfies};
use crate::model::convert::{ConvertError, Select, value_to_cfn};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::marks::Mark;
use crate::model::place::{Place, Shape, items, member, present};
use crate::state::import::project_value;
use crate::state::origins::Origins;
use crate::state::stored::Evidence;
use crate::state::write_only::has_write_only_secret;
use crate::state::write_only::is_all_write_only;
use crate::state::{masks, reads, refresh};

/// The history of one value of the program.
#[derive(Clone)]
pub(super) struct Site<'a> {
    evidence: &'a Evidence,
    ignore_changes: &'a IgnoreChanges,
    /// The value that the stored read has returned, or should have returned.
    returned: Option<&'a Value>,
    /// The value as AWS returned it after the write, if that differs from the input.
    form: Option<&'a Value>,
    origins: &'a Origins,
    path: PropertyPath,
}

pub(super) enum Obstacle {
    Conflict(Conflict),
    Unconvertible(ConvertError),
}

impl From<ConvertError> for Obstacle {
    fn from(error: ConvertError) -> Self {
        Self::Unconvertible(error)
    }
}

impl<'a> Site<'a> {
    /// The site at a path that leads through no list. Returns `None` without a state.
    pub(super) fn at(merge: &'a Merge<'_>, path: &PropertyPath) -> Option<Self> {
        let evidence = merge.evidence(&merge.unmasked)?;
        let Evidence { returned, form, tentative_form, .. } = evidence;
        let keys =
            path.segments().iter().filter_map(|step| if let Segment::Key(key) = step { Some(key) } else { None });
        Some(Self {
            evidence,
            ignore_changes: merge.options.ignore_changes,
            returned: reads::value_at(returned, path),
            form: reads::value_at(form, path).or_else(|| reads::value_at(tentative_form, path)),
            origins: keys.fold(merge.origins(&merge.unmasked), |origins, key| origins.part(key)),
            path: path.clone(),
        })
    }

    fn member(&self, name: &str) -> Self {
        let [returned, form] = [self.returned, self.form].map(|side| member(side, name));
        Self { returned, form, origins: self.origins.part(name), path: self.path.join(name), ..*self }
    }

    fn conflict(&self, kind: ConflictKind) -> Obstacle {
        Obstacle::Conflict(Conflict { kind, path: self.path.clone() })
    }

    /// Whether someone has removed a value that the read lacks.
    pub(super) fn was_removed(&self, new: &Value, place: Place) -> bool {
        !is_all_write_only(new, place) && !self.is_as_written(new, place, None, InputPath::NOWHERE)
    }

    /// Whether the program's value is what AWS made of our write: a refresh accepts it, or AWS did not apply the write.
    fn is_as_written(&self, new: &Value, place: Place, actual: Found<'_>, at: InputPath<'_>) -> bool {
        let live = actual.map(|actual| actual.live);
        self.evidence.was_unapplied(&self.path)
            || refresh::part(new, live, self.returned, place, at).is_some_and(|it| equal_ignoring_secrets(&it, new))
            || self.form.zip(live).is_some_and(|(form, live)| reads::are_same(form, live, place))
    }

    fn is_as_returned(&self, place: Place, live: &Value) -> bool {
        self.returned.is_some_and(|returned| reads::are_same(returned, live, place))
    }

    fn is_under_ignore_changes(&self) -> bool {
        self.ignore_changes.overlaps(&self.path)
    }

    /// The value to send for `new`. Returns `None` if nothing can be sent.
    pub(super) fn value(
        &self,
        new: &Value,
        place: Place,
        actual: LiveValue<'_>,
        at: InputPath<'_>,
    ) -> Result<Option<Json>, Obstacle> {
        let LiveValue { model, live } = actual;
        let new = new.unsecret();
        let shape = place.shape(new);
        let from_program = || Ok(whole::merged(place, Some(new), new, actual, at)?);
        if place.is_write_only() || place.marks.covered(Mark::CreateOnly) {
            return from_program();
        }

        // An ignored path keeps even AWS's spelling.
        let is_as_written = self.is_as_written(new, place, Some(actual), at);
        let is_live_wanted = self.is_under_ignore_changes()
            && !Comparison::live(Hidden::Assumed).matches_at(new, live, place, At::live(at));
        let has_foreign_values = !matches!(shape, Shape::Leaf)
            && (matches!(self.origins, Origins::Parts(_)) || !self.is_as_returned(place, live));
        if is_as_written && !is_live_wanted && !has_foreign_values {
            return from_program();
        }

        let has_hidden_values = place.touches(new, Mark::WriteOnly) || has_mask(model);
        match (new, live, model, shape) {
            _ if !has_hidden_values && !matches!(shape, Shape::Declared(_)) => Ok(Some(model.clone())),
            (Value::Object(members), Value::Object(read), Json::Object(model), _)
                if !is_another_alternative(new, live, place) =>
            {
                Ok(Some(self.members(members, shape, (model, read), at)?.into()))
            }
            (Value::Array(items), Value::Array(read), Json::Array(model), Shape::Items(element)) => {
                match self.items(items, element, (model, read), at) {
                    // AWS itself adds properties, also to entries that only their position tells apart.
                    Err(Obstacle::Conflict(_)) if is_as_written && self.has_only_grown(place, live) => from_program(),
                    list => Ok(Some(list?.into())),
                }
            }
            _ if is_as_written => from_program(),
            // Someone has selected another alternative, which has no place for the hidden values.
            _ => Ok(Some(model.clone())),
        }
    }

    fn has_only_grown(&self, place: Place, live: &Value) -> bool {
        let returned = self.returned.and_then(|returned| project_value(returned, place));
        returned.is_none_or(|returned| satisfies(&returned, live, place))
    }

    fn members(
        &self,
        new: &Map,
        shape: Shape,
        (model, live): (&JsonMap<String, Json>, &Map),
        at: InputPath<'_>,
    ) -> Result<JsonMap<String, Json>, Obstacle> {
        let has_secret = has_write_only_secret(new, shape);

        let mut sent = model.clone();
        for (name, value) in new.iter().filter(|(_, value)| !value.is_null()) {
            let Some((cfn_name, place)) = cfn_member(shape, name) else { continue };
            let actual = LiveValue::of(model.get(cfn_name), present(live.get(name)));
            let site = self.member(name);
            if has_secret && site.has_changed(value, place, actual, at.key(name)) {
                return Err(site.conflict(ConflictKind::ChangedBesideSecret));
            }

            let json = match actual {
                Some(actual) => site.value(value, place, actual, at.key(name))?,
                None if site.is_unreadable(value, place, shape) => value_to_cfn(value, place, Select::Updatable)?,
                None => None,
            };
            sent.extend(json.map(|json| (cfn_name.to_owned(), json)));
        }
        Ok(sent)
    }

    /// The Go provider's state does not show which numbers and booleans AWS has adjusted, so the stored read decides.
    fn has_changed(&self, new: &Value, place: Place, actual: Found<'_>, at: InputPath<'_>) -> bool {
        let may_be_adjusted = matches!(new.unsecret(), Value::Number(_) | Value::Bool(_))
            && actual.is_some_and(|actual| self.is_as_returned(place, actual.live));
        !may_be_adjusted && !place.is_write_only() && !self.is_as_written(new, place, actual, at)
    }

    /// Whether the read lacks a member of `parent` because no read has it, rather than because someone has removed it.
    fn is_unreadable(&self, new: &Value, place: Place, parent: Shape) -> bool {
        if place.touches(new, Mark::WriteOnly) {
            return !self.was_removed(new, place);
        }
        // The state does not remember the keys that a map has lost.
        let was_never_returned = self.returned.is_none() && matches!(parent, Shape::Declared(_));
        was_never_returned || (self.evidence.was_unapplied(&self.path) && !self.is_under_ignore_changes())
    }

    /// The live elements in their order, each with the hidden values of the program's element that it clearly is.
    fn items(
        &self,
        new: &[Value],
        element: Place,
        (model, live): (&[Json], &[Value]),
        at: InputPath<'_>,
    ) -> Result<Vec<Json>, Obstacle> {
        let [returned, form] = [self.returned, self.form].map(items);
        let new_to_returned = Pairs::of(new, returned, element, By::SimilarityOrOrder);
        let new_to_form = Pairs::of(new, form, element, By::Alignment);

        // If AWS respells a key, only its form connects the input to the live element.
        let direct = Pairs::of(new, live, (element, at), By::ContentOrKey);
        let form_to_live = Pairs::of(form, live, element, By::ContentOrKey);
        let new_to_live = direct.fill(|index| form_to_live.second_index(new_to_form.second_index(index)?));
        let strangers = new_to_live.unpaired_seconds();
        let has_masked_stranger = strangers.iter().filter_map(|at| model.get(*at)).any(has_mask);
        let has_lookalike = lookalikes::among(new, element);

        let mut sent = model.to_vec();
        let mut missing = Vec::new();
        for (index, item) in new.iter().enumerate() {
            let partner = new_to_live.second_index(index);
            let site = Site {
                returned: new_to_returned.second_of(index),
                form: new_to_form.second_of(index),
                origins: partner.map_or(self.origins, |at| self.origins.part(&at.to_string())),
                path: self.path.join(index),
                ..*self
            };
            let was_never_returned =
                (self.form.is_some() && site.form.is_none()) || self.evidence.was_unapplied(&site.path);
            let may_be_stranger =
                has_masked_stranger || (!strangers.is_empty() && element.touches(item, Mark::WriteOnly));
            // A lookalike is sent in place of its partner, which must therefore not be someone else's entry.
            let is_own = |at: usize| {
                site.is_as_returned(element, &live[at]) || (strangers.is_empty() && satisfies(item, &live[at], element))
            };
            if (has_lookalike[index] && !partner.is_some_and(is_own)) || (partner.is_none() && may_be_stranger) {
                return Err(site.conflict(ConflictKind::UnmatchedEntry));
            }

            match partner.and_then(|at| Some((at, LiveValue::of(model.get(at), live.get(at))?))) {
                Some((partner, actual))
                    if has_lookalike[index] && !lookalikes::is_identified(item, element, actual) =>
                {
                    sent[partner] = whole::unmerged(element, item, actual, at.index(index))?;
                }
                Some((partner, actual)) => {
                    if let Some(json) = site.value(item, element, actual, at.index(index))? {
                        sent[partner] = json;
                    }
                }
                None if was_never_returned && strangers.is_empty() => {
                    missing.extend(value_to_cfn(item, element, Select::Updatable)?.map(|json| (index, json)));
                }
                None => {}
            }
        }

        for (index, json) in missing {
            sent.insert(index.min(sent.len()), json);
        }
        Ok(sent)
    }
}

/// Whether someone has selected another alternative, to which the program's properties must not be added.
fn is_another_alternative(new: &Value, live: &Value, place: Place) -> bool {
    let is_displaced = match (new, live, place.shape(new)) {
        (Value::Object(new), Value::Object(live), Shape::Declared(object)) => {
            choices::displaced(new, live, object).is_some()
        }
        _ => false,
    };
    is_displaced || whole::is_of_another_arm(place, live, new)
}

fn has_mask(model: &Json) -> bool {
    masks::may_have_any(&value::json::from_json(model))
}
