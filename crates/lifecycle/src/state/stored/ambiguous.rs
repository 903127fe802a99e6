//! Differences that may be an edit, or only AWS's form of an unchanged input.
//!
//! An import and the Go provider's refresh store a read as the inputs. If the program has a name and AWS returns its ARN,
//! an unchanged program then looks edited. Usually one update settles that. But it must cause neither a replacement nor
//! a rollout, so there the state takes the program's value, and Diff warns that nothing is sent.
//!
//! For example, sending `web` for the task definition `web:7` would select the latest revision, and the create-only `*`
//! may be short for `arn:aws:s3:::reports/*`. Once this provider has created or updated the resource, such an edit is
//! planned like any other. Until then, `up --refresh` can still send `web`.

use std::collections::BTreeSet;

use value::equality::equal_ignoring_secrets;
use value::{Map, Value};

use super::{Source, StoredState};
use crate::compare::input_context::InputPath;
use crate::compare::pairing::{By, Pairs};
use crate::compare::transforms::{Constants, Transforms};
use crate::compare::{Comparison, Hidden, Leniency, Tolerance, is_equivalent};
use crate::model::place::{Place, Shape, member, present, unsecret_mut};
use crate::state::immutable;

/// The top-level inputs with a difference that is not planned.
#[derive(Default)]
pub(crate) struct Ambiguous {
    pub(crate) immutable: BTreeSet<String>,
    pub(crate) updatable: BTreeSet<String>,
    /// A value has become secret, which only an update can store.
    pub(crate) has_new_secret: bool,
}

/// The earlier inputs, as the engine has sent them.
#[derive(Clone, Copy)]
pub(crate) struct Earlier<'a> {
    /// Unlike the parsed state, it lacks the edits that only the engine has recorded.
    pub(crate) checkpoint: Option<&'a Map>,
    pub(crate) engine: Option<&'a Map>,
}

/// The values at one path.
#[derive(Clone, Copy)]
struct Versions<'a> {
    new: &'a Value,
    read: &'a Value,
    checkpoint: Option<&'a Value>,
    engine: Option<&'a Value>,
}

struct Search<'a> {
    source: Source,
    is_written: bool,
    /// The state lacks `__written`, although this provider would have stored it.
    is_from_earlier_provider: bool,
    /// The top-level input that is being searched.
    name: &'a str,
    found: Ambiguous,
}

impl StoredState {
    /// Gives the inputs the program's value wherever a difference is ambiguous.
    pub(crate) fn take_ambiguous(&mut self, news: &Map, earlier: Earlier<'_>) -> Ambiguous {
        let object = self.object();
        let Some(inputs) = &mut self.inputs else { return Ambiguous::default() };
        let has_transforms = self.resource_type.property_transforms().next().is_some();
        let may_be_ambiguous = |name: &str| has_transforms || immutable::may_replace(object.member(name).1);
        let old = |name: &str| present(earlier.checkpoint.or(earlier.engine)?.get(name));
        let mut changed = news.iter().filter(|(name, new)| old(name) != Some(new) && may_be_ambiguous(name)).peekable();
        if changed.peek().is_none() {
            return Ambiguous::default();
        }

        let is_from_earlier_provider = !self.is_written && immutable::any_can_drift(self.resource_type.resource);
        let mut search = Search {
            source: self.source,
            is_written: self.is_written,
            is_from_earlier_provider,
            name: "",
            found: Ambiguous::default(),
        };
        let transforms = Transforms::of(self.resource_type, news, Constants::Refused);
        let root = InputPath::root(&transforms);
        for (name, new) in changed {
            let Some(read) = self.outputs.get(name) else { continue };
            let engine = earlier.engine.and_then(|engine| engine.get(name));
            let versions = Versions { new, read, checkpoint: old(name), engine };
            search.name = name;
            if search.visit(inputs.get_mut(name), versions, object.member(name).1, root.key(name)) {
                inputs.insert(name.clone(), new.clone());
            }
        }
        search.found
    }

    /// Notes the last read as a tentative form of each edited input that it resembles. If the update then leaves the read
    /// as it is, the form is confirmed, with a warning. Otherwise every refresh would plan that update again.
    pub(crate) fn with_possible_forms(mut self, news: &Map) -> Self {
        let (object, comparison) = (self.object(), Comparison::live(Hidden::Assumed).tolerating(Tolerance::GUESSES));
        let resembles_read = |(name, new): &(&String, &Value)| {
            self.inputs.as_ref().and_then(|inputs| inputs.get(*name)) != Some(new)
                && self.outputs.get(*name).is_some_and(|read| comparison.matches(new, read, object.member(name).1))
        };
        let edited: Map = news.iter().filter(resembles_read).map(|(name, new)| (name.clone(), new.clone())).collect();

        if !edited.is_empty() {
            self.last_write =
                Some(self.last_write(&self.outputs).with_tentative(self.resource_type, &edited, &self.outputs));
        }
        self
    }
}

impl Search<'_> {
    /// Takes the ambiguous parts of the new value into `input`. Returns true if the caller must take all of it.
    fn visit(&mut self, input: Option<&mut Value>, versions: Versions<'_>, place: Place, at: InputPath<'_>) -> bool {
        let new = versions.new.unsecret();
        match (input.map(unsecret_mut), new, place.shape(new)) {
            (Some(Value::Object(inputs)), Value::Object(news), shape) if !place.is_document() => {
                for (name, new) in news {
                    if let Some((versions, place)) = versions.member(name).zip(shape.part(name))
                        && self.visit(inputs.get_mut(name), versions, place, at.key(name))
                    {
                        inputs.insert(name.clone(), new.clone());
                    }
                }
                false
            }
            // Imported elements have defaults that the program omits, so the lists as a whole would never match.
            (Some(Value::Array(inputs)), Value::Array(news), Shape::Items(element))
                if self.source == Source::Import =>
            {
                let partners = Pairs::of(news, inputs, (element, at), By::Alignment).into_second_indexes();
                for (index, partner) in partners.into_iter().enumerate() {
                    let Some(input) = partner.and_then(|partner| inputs.get_mut(partner)) else { continue };
                    let (new, read) = (&news[index], &input.clone());
                    let versions = Versions { new, read, checkpoint: Some(read), engine: None };
                    if self.visit(Some(input), versions, element, at.index(index)) {
                        *input = new.clone();
                    }
                }
                false
            }
            _ => self.note_if_ambiguous(versions, place, at),
        }
    }

    fn note_if_ambiguous(&mut self, versions: Versions<'_>, place: Place, at: InputPath<'_>) -> bool {
        let Versions { new, read, checkpoint, .. } = versions;
        let (tolerance, strict) = (self.tolerance(versions), Tolerance::default());
        if tolerance == strict || checkpoint.is_some_and(|old| is_equivalent(old, new, place)) {
            return false;
        }

        // This is how the plan recognizes an edit that is already applied.
        let is_applied = |tolerance| {
            let comparison = match checkpoint {
                Some(_) => Comparison::exactly(),
                None => Comparison::live(Hidden::Missing),
            };
            comparison.tolerating(tolerance).finds_applied(checkpoint, new, read, place, at)
        };
        if !is_applied(tolerance) || is_applied(strict) {
            return false;
        }

        let is_updatable = is_applied(Tolerance { immutable: Leniency::Strict, ..tolerance });
        let names = if is_updatable { &mut self.found.updatable } else { &mut self.found.immutable };
        names.insert(self.name.to_owned());
        self.found.has_new_secret |= new.contains_secret() && !checkpoint.is_some_and(Value::contains_secret);
        true
    }

    /// Tolerates nothing where the history of the state proves an edit.
    fn tolerance(&self, versions: Versions<'_>) -> Tolerance {
        let is_unedited = versions.engine.is_some_and(|old| equal_ignoring_secrets(old, versions.new));
        // Until an import's first update, its checkpoint is a read, which a refresh also copies to the engine's inputs.
        let is_imported = self.source != Source::Program;

        let mut tolerance = Tolerance::default();
        if !self.is_written || is_imported || is_unedited {
            tolerance.immutable = Leniency::Guesses;
        }
        if self.is_from_earlier_provider || self.source == Source::Import || (is_imported && is_unedited) {
            tolerance.updatable = Leniency::Patterns;
        }
        tolerance
    }
}

impl Versions<'_> {
    fn member(self, name: &str) -> Option<Self> {
        Some(Self {
            new: member(Some(self.new), name)?,
            read: member(Some(self.read), name)?,
            checkpoint: member(self.checkpoint, name),
            engine: member(self.engine, name),
        })
    }
}
