//! Judges the entries of lists and maps that an update removed, and that AWS still returns.
//!
//! Such a survivor is normally a removal that AWS ignored, and stays drift. But AWS returns some entries whether or not
//! anyone writes them. Once an import or the Go provider's refresh has copied one to the inputs, no update would end that
//! drift. For example, a load balancer's `access_logs.s3.prefix=""` joins AWS's form when it survives, whereas
//! `waf.fail_open.enabled=true` does not.
//!
//! So the first refresh after a switch can report false drift, which one update usually ends. The drift returns if the
//! Go provider's refresh has stored a value as AWS spells it. The program must then use that spelling: `rate(1 hour)`
//! for `rate(60 minutes)`, CORS headers in lower case, a public key with its final newline, or a trail's default event
//! selector.

use std::borrow::Cow;

use value::{Map, Segment, Value};

use super::{Forms, LastWrite};
use crate::compare::pairing::{By, Pairs, identifier_of};
use crate::compare::{is_equivalent, satisfies};
use crate::model::place::{Object, Place, Shape, member, unsecret_mut};
use crate::model::resource_type::ResourceType;
use crate::model::{rejected_entries, writes};

/// A successful update that may have removed entries.
pub(crate) struct Removal<'a> {
    pub(crate) resource_type: ResourceType,
    pub(crate) olds: &'a Map,
    pub(crate) news: &'a Map,
    /// The read afterward, with its secret marks.
    pub(crate) after: &'a Map,
    /// The stored read, in the first update of the Go provider's state. `olds` may be a copy of it.
    pub(crate) switched_read: Option<Cow<'a, Map>>,
}

/// The survivors in one top-level property.
pub(crate) struct Survivors {
    pub(crate) property: String,
    /// Their keys, or else their positions. Those that only state that a feature is off are accepted without mention.
    pub(crate) labels: Vec<String>,
    pub(crate) verdict: Verdict,
    /// AWS's form of the property with the accepted survivors, if there are any.
    form: Option<Value>,
}

/// What becomes of the survivors that have a label.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// They count as AWS's own.
    Accepted,
    /// They stay drift until the program lists them, because an attribute cannot be removed.
    UnlistedAttribute,
    Drift,
}

/// The values at one path.
#[derive(Clone, Copy)]
struct Versions<'a> {
    old: &'a Value,
    new: &'a Value,
    after: &'a Value,
    is_secret: bool,
}

struct Search {
    verdict: Verdict,
    labels: Vec<String>,
    has_accepted: bool,
}

impl LastWrite {
    /// Adds the accepted survivors to the record of that update.
    pub(crate) fn with_survivors(mut self, removal: &Removal<'_>) -> Self {
        for Survivors { property, form, .. } in self.survivors(removal) {
            if let Some((input, output)) = removal.news.get(&property).zip(form.as_ref()) {
                self.confirmed.insert(&property, Forms { input, output });
            }
        }
        self
    }

    /// Searches the changed properties in which AWS is known to have entries of its own.
    pub(crate) fn survivors(&self, removal: &Removal<'_>) -> Vec<Survivors> {
        let Removal { resource_type, olds, news, after, .. } = *removal;
        let mut found = Vec::new();
        for (name, new) in news {
            let Some((old, after)) = olds.get(name).filter(|old| *old != new).zip(after.get(name)) else { continue };
            let rejected = rejected_entries::positions(resource_type.resource, name, after, news);
            let place = Object::of(resource_type).member(name).1;
            let verdict = removal.verdict(name, old, place);
            if verdict == Verdict::Drift && rejected.is_empty() {
                continue;
            }

            let mut form = self.confirmed_forms(name).map_or(new, |forms| forms.output).clone();
            let mut search = Search { verdict, labels: Vec::new(), has_accepted: false };
            search.value(&mut form, Versions { old, new, after, is_secret: false }, place, &rejected);

            let form = search.has_accepted.then_some(form);
            found.push(Survivors { property: name.clone(), labels: search.labels, verdict, form });
        }
        found
    }

    /// Whether a write of this provider has shown that AWS adds entries to a property.
    pub(crate) fn has_extended_form(&self, resource_type: ResourceType) -> bool {
        self.confirmed.iter().any(|(name, _)| writes::is_extended(resource_type.cfn_type(), name))
    }
}

impl Removal<'_> {
    fn verdict(&self, name: &str, old: &Value, place: Place) -> Verdict {
        let cfn_type = self.resource_type.cfn_type();
        let read = self.switched_read.as_ref().and_then(|read| read.get(name));
        let may_be_copied = || read.is_some_and(|read| has_as_many_entries(old, read, place));
        if writes::is_extended(cfn_type, name) && !writes::is_extended_by_users(cfn_type, name) && may_be_copied() {
            Verdict::Accepted
        } else if writes::attribute_lists(cfn_type).contains(&name) {
            Verdict::UnlistedAttribute
        } else {
            Verdict::Drift
        }
    }
}

/// Whether each list and map in `input` is as long as in `read`. If not, no refresh has copied AWS's entries to it.
fn has_as_many_entries(input: &Value, read: &Value, place: Place) -> bool {
    let input = input.unsecret();
    match (input, read.unsecret(), place.shape(input)) {
        (Value::Array(inputs), Value::Array(reads), Shape::Items(element)) => {
            let agrees = |(input, read): (&Value, Option<&Value>)| {
                read.is_none_or(|read| has_as_many_entries(input, read, element))
            };
            inputs.len() == reads.len() && Pairs::of(inputs, reads, element, By::Alignment).iter().all(agrees)
        }
        (Value::Object(inputs), Value::Object(reads), shape) => {
            let agrees = |(name, input): (&String, &Value)| {
                reads
                    .get(name)
                    .zip(shape.part(name))
                    .is_none_or(|(read, place)| has_as_many_entries(input, read, place))
            };
            (matches!(shape, Shape::Declared(_)) || inputs.len() == reads.len()) && inputs.iter().all(agrees)
        }
        _ => true,
    }
}

impl Search {
    /// Adds the accepted survivors to `form`. The entries of the read at `rejected` are accepted under any verdict.
    fn value(&mut self, form: &mut Value, mut versions: Versions<'_>, place: Place, rejected: &[Segment]) {
        versions.is_secret |= [versions.old, versions.new, versions.after].into_iter().any(Value::is_secret);
        match (unsecret_mut(form), place.shape(versions.new.unsecret())) {
            (Value::Object(form), shape) => self.members(form, versions, shape, rejected),
            (Value::Array(form), Shape::Items(element)) => self.list(form, versions, element, rejected),
            _ => {}
        }
    }

    fn members(&mut self, form: &mut Map, versions: Versions<'_>, shape: Shape, rejected: &[Segment]) {
        for (key, after) in versions.after.unsecret().as_object().into_iter().flatten() {
            let [old, new] = [versions.old, versions.new].map(|side| member(Some(side), key));
            let Some((old, place)) = old.zip(shape.part(key)) else { continue };

            if let Some(new) = new {
                if let Some(form) = form.get_mut(key) {
                    self.value(form, Versions { old, new, after, ..versions }, place, &[]);
                }
            } else if matches!(shape, Shape::Entries(_)) && satisfies(old, after, place) {
                let label = if versions.is_secret { "[secret]".to_owned() } else { format!("{key:?}") };
                if self.accepts(label, rejected.contains(&key.as_str().into())) {
                    form.insert(key.clone(), after.clone());
                }
            }
        }
    }

    fn list(&mut self, form: &mut Vec<Value>, versions: Versions<'_>, element: Place, rejected: &[Segment]) {
        let [olds, news, afters] =
            [versions.old, versions.new, versions.after].map(|list| list.unsecret().as_array().unwrap_or_default());
        let [new_to_old, new_to_after] = [olds, afters].map(|other| Pairs::of(news, other, element, By::Alignment));
        let in_form = Pairs::of(news, form, element, By::Alignment).into_second_indexes();
        for (index, (new, at)) in news.iter().zip(in_form).enumerate() {
            if let (Some(old), Some(after), Some(at)) = (new_to_old.second_of(index), new_to_after.second_of(index), at)
            {
                self.value(&mut form[at], Versions { old, new, after, ..versions }, element, &[]);
            }
        }

        let length = form.len();
        for at in new_to_after.unpaired_seconds() {
            let entry = &afters[at];
            let Some(old) = olds.iter().find(|old| satisfies(old, entry, element)) else { continue };

            // The Go provider's refresh stores `{}` for most entries, so only the read has their keys.
            let hides_key = |it: &Value| it.is_secret() || identifier_of(it, element).is_some_and(Value::is_secret);
            let is_printable = !versions.is_secret && !hides_key(old) && !hides_key(entry);
            let key = identifier_of(entry, element).and_then(Value::as_str).filter(|_| is_printable);
            let label = key.map_or_else(|| format!("the item at index {at}"), |key| format!("{key:?}"));
            if self.accepts(label, rejected.contains(&at.into()))
                && !form[..length].iter().any(|known| is_equivalent(known, entry, element))
            {
                form.push(entry.clone());
            }
        }

        // The list was sent whole, so the order of the read is AWS's too.
        if form.len() > length {
            let positions = Pairs::of(form, afters, element, By::Alignment).into_second_indexes();
            let mut entries: Vec<_> = positions.into_iter().zip(form.drain(..)).collect();
            entries.sort_by_key(|(at, _)| *at);
            form.extend(entries.into_iter().map(|(_, entry)| entry));
        }
    }

    /// Notes a survivor, and returns whether it is AWS's own.
    fn accepts(&mut self, label: String, is_rejected: bool) -> bool {
        if !is_rejected {
            self.labels.push(label);
        }
        let is_accepted = is_rejected || self.verdict == Verdict::Accepted;
        self.has_accepted |= is_accepted;
        is_accepted
    }
}
