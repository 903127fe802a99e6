//! Describes the findings of an audit without their secrets.
//!
//! No program has marked a value that someone has set in AWS. It therefore counts as secret if any entry of its list has a
//! secret in the same place or its other encoding, or if its entry's key or a name on its path suggests a credential.

use std::collections::HashMap;

use value::{Map, PropertyPath, Segment, Value};

use super::Loss;
use crate::compare::encodings::are_encodings;
use crate::compare::pairing::identifier_of;
use crate::diagnostics::redact::Secrets;
use crate::model::detector::mentions_credential;
use crate::model::place::{Object, Place, Shape, items};
use crate::model::resource_type::ResourceType;
use crate::state::unlisted::{HIDDEN, Labels};

/// A value in AWS that an update would undo.
pub(crate) struct LiveChange {
    pub(crate) path: String,
    /// The key of its list entry, as in `id "logs"`, because the index may differ between AWS and the program.
    pub(crate) entry: Option<String>,
    /// `None` if someone had removed the value.
    pub(crate) value: Option<String>,
    /// The path for `ignoreChanges`, if this is a single value of an entry, such as one that a service moves.
    pub(crate) ignorable: Option<String>,
}

pub(in crate::change::patch) struct Reporter<'a> {
    pub(in crate::change::patch) resource_type: ResourceType,
    /// The programs and the reads, which have secret marks.
    pub(in crate::change::patch) known: &'a [&'a Map],
}

/// What the known versions have at a path, in any entry of the lists and maps on it.
struct Peers<'a> {
    values: Vec<&'a Value>,
    is_secret: bool,
    /// The path up to the first key of a secret map.
    printable: PropertyPath,
}

/// By path, with every index set to 0. A search for each value of a long list would take quadratic time.
type PeersCache<'a> = HashMap<PropertyPath, Peers<'a>>;

fn ignorable(Loss { path, place, live, is_in_document, .. }: &Loss) -> Option<String> {
    let is_scalar = matches!(place.shape(live.as_ref()?.unsecret()), Shape::Leaf);
    let is_property = matches!(path.segments(), [.., Segment::Key(_)]);
    let steps = path.segments().iter().map(|step| match step {
        Segment::Index(_) => "*".into(),
        Segment::Key(_) => step.clone(),
    });
    (is_scalar && is_property && !is_in_document)
        .then(|| steps.collect::<PropertyPath>().to_string().replace("[\"*\"]", "[*]"))
}

impl<'a> Reporter<'a> {
    pub(in crate::change::patch) fn changes(&self, losses: &[Loss]) -> Vec<LiveChange> {
        if losses.is_empty() {
            return Vec::new();
        }

        // A value may also repeat a secret of another property.
        let secrets = Secrets::of(self.known.iter().copied());
        let mut cache = PeersCache::new();
        let name = |loss: &Loss| {
            let key = loss
                .entry
                .as_ref()
                .and_then(|(path, place, entry)| self.key(entry, *place, self.cached_peers(path, &mut cache)));
            let peers = self.cached_peers(&loss.path, &mut cache);
            let printable = loss.path.segments().iter().take(peers.printable.segments().len());
            let is_printable = printable.len() == loss.path.segments().len();
            LiveChange {
                ignorable: ignorable(loss).filter(|_| is_printable),
                path: printable.cloned().collect::<PropertyPath>().to_string(),
                entry: key.map(|key| secrets.hide(key)),
                value: loss.live.as_ref().map(|live| secrets.hide(self.value(live, loss, peers))),
            }
        };
        losses.iter().map(name).collect()
    }

    pub(in crate::change::patch) fn printable(&self, path: &PropertyPath) -> PropertyPath {
        self.peers(path).printable
    }

    fn key(&self, entry: &Value, place: Place, Peers { values, is_secret, .. }: &Peers<'_>) -> Option<String> {
        let key = identifier_of(entry, place).unwrap_or(entry);
        let mut members = entry.as_object().into_iter().flatten();
        let name = members.find(|(_, member)| std::ptr::eq(*member, key)).map_or("item", |(name, _)| name.as_str());

        let has_secret_key = |peer: &&Value| match peer.as_object() {
            Some(members) => members.get(name).is_some_and(Value::contains_secret),
            None => peer.contains_secret(),
        };
        let is_hidden = *is_secret || mentions_credential(name) || values.iter().any(has_secret_key);
        (key.as_str().is_some() && !is_hidden).then(|| format!("{name} {}", self.describe(key, place, Vec::new())))
    }

    fn value(&self, value: &Value, loss: &Loss, Peers { values, is_secret, .. }: &Peers<'_>) -> String {
        let key = loss.entry.as_ref().and_then(|(_, place, entry)| identifier_of(entry, *place)?.unsecret().as_str());
        if *is_secret || key.is_some_and(mentions_credential) {
            HIDDEN.to_owned()
        } else {
            self.describe(value, loss.place, values.clone())
        }
    }

    fn describe(&self, value: &Value, place: Place, known: Vec<&Value>) -> String {
        Labels { cfn_type: self.resource_type.cfn_type(), element: place, known, is_secret: false }.in_full(value)
    }

    fn cached_peers<'c>(&self, path: &PropertyPath, cache: &'c mut PeersCache<'a>) -> &'c Peers<'a> {
        let steps = path.segments().iter().map(|step| match step {
            Segment::Index(_) => Segment::Index(0),
            Segment::Key(_) => step.clone(),
        });
        cache.entry(steps.collect()).or_insert_with_key(|path| self.peers(path))
    }

    fn peers(&self, path: &PropertyPath) -> Peers<'a> {
        let mut peers = Peers { values: Vec::new(), is_secret: false, printable: PropertyPath::new() };
        let mut shape = Shape::Declared(Object::of(self.resource_type));
        for step in path.segments() {
            let is_map = !matches!(shape, Shape::Declared(_));
            let name = if let Segment::Key(name) = step { name.as_str() } else { "*" };
            let parents = peers.values.iter().map(|parent| parent.unsecret());
            peers.values = match step {
                _ if peers.printable.is_empty() => self.known.iter().filter_map(|known| known.get(name)).collect(),
                Segment::Index(_) => parents.flat_map(|list| items(Some(list))).collect(),
                Segment::Key(_) if is_map && peers.is_secret => break,
                Segment::Key(_) => {
                    let members = parents.filter_map(Value::as_object).flatten();
                    let may_repeat = |key: &str| is_map || are_encodings(key, name);
                    members
                        .filter(|(key, it)| *key == name || (it.is_secret() && may_repeat(key)))
                        .map(|(_, it)| it)
                        .collect()
                }
            };

            peers.printable.push(step.clone());
            peers.is_secret |= mentions_credential(name) || peers.values.iter().any(|peer| peer.is_secret());
            let below = shape.part(name).zip(peers.values.first());
            shape = below.map_or(Shape::Leaf, |(place, value)| place.shape(value.unsecret()));
        }
        peers
    }
}
