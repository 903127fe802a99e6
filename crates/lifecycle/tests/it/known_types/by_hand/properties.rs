//! Random changes by hand, each followed by a random edit of something else.
//!
//! Every value of a trial is unique, so the oracle only looks for it in the JSON that AWS ends up with. No trial both
//! removes and adds an entry, because that cannot be told from a rename.

use serde_json::{Value as Json, json};

use super::{BEHAVIORS, COLUMNS, ENDPOINTS, ERROR_PAGES, EXITS, HISTORIES, List, RULES, STRATEGY};
use crate::support::rng::Random;

const TRIALS: u64 = 400;

#[derive(Clone, Copy)]
enum Member {
    Text(&'static str),
    Number(&'static str),
}
use Member::{Number, Text};

impl Member {
    fn name(self) -> &'static str {
        let (Text(name) | Number(name)) = self;
        name
    }
}

struct Family {
    list: List,
    key: Member,
    /// The program sets these.
    written: &'static [Member],
    /// Only a person sets this.
    foreign: Option<Member>,
    write_only: Option<Member>,
}

#[rustfmt::skip]
const FAMILIES: [Family; 7] = [
    Family { list: EXITS, key: Text("OnExitCode"), written: &[Text("OnReason")],
        foreign: Some(Text("OnStatusReason")), write_only: None },
    Family { list: RULES, key: Text("Id"), written: &[Number("ExpirationInDays"), Text("Prefix")],
        foreign: Some(Text("ObjectSizeLessThan")), write_only: Some(Number("NoncurrentVersionExpirationInDays")) },
    Family { list: BEHAVIORS, key: Text("PathPattern"), written: &[Text("TargetOriginId"), Text("CachePolicyId")],
        foreign: Some(Text("ResponseHeadersPolicyId")), write_only: None },
    Family { list: ERROR_PAGES, key: Number("ErrorCode"), written: &[Text("ResponsePagePath"), Number("ResponseCode")],
        foreign: Some(Number("ErrorCachingMinTTL")), write_only: None },
    Family { list: COLUMNS, key: Text("Name"), written: &[Text("Type")],
        foreign: Some(Text("Comment")), write_only: None },
    Family { list: ENDPOINTS, key: Text("EndpointId"), written: &[Number("Weight")],
        foreign: None, write_only: Some(Text("AttachmentArn")) },
    Family { list: STRATEGY, key: Text("CapacityProvider"), written: &[Number("Weight")],
        foreign: Some(Number("Base")), write_only: None },
];

struct Generator {
    random: Random,
    family: &'static Family,
    serial: u32,
}

impl Generator {
    fn value(&mut self, member: Member) -> Json {
        self.serial += 1;
        match member {
            Text(_) => json!(format!("v{}", self.serial)),
            Number(_) => json!(self.serial),
        }
    }

    fn entry(&mut self) -> Json {
        let Family { key, written, write_only, .. } = *self.family;
        let write_only = write_only.filter(|_| self.random.once_in(2));
        let members = written.iter().copied().chain([key]).chain(write_only);
        members.map(|member| (member.name(), self.value(member))).collect()
    }

    /// Makes up to one change of the list's structure and one of its values.
    fn edited(&mut self, mut entries: Vec<Json>) -> Vec<Json> {
        match self.random.below(4) {
            0 => entries.insert(self.random.below(entries.len() + 1), self.entry()),
            1 => _ = entries.remove(self.random.below(entries.len())),
            2 => entries.rotate_left(1),
            _ => {}
        }

        let member = *self.random.pick(self.family.written);
        let [one, other] = [(); 2].map(|()| self.random.below(entries.len()));
        match self.random.below(3) {
            0 => entries[one][member.name()] = self.value(member),
            1 => {
                let value = entries[one][member.name()].clone();
                entries[one][member.name()] = std::mem::replace(&mut entries[other][member.name()], value);
            }
            _ => {}
        }
        entries
    }
}

struct Trial {
    key: &'static str,
    old: Vec<Json>,
    new: Vec<Json>,
    before: Vec<Json>,
    /// The changed entry, and the name of its changed property.
    changed: (Json, &'static str),
    after: Result<Json, String>,
    warnings: String,
}

impl Trial {
    async fn run(seed: u64) -> Self {
        let mut random = Random::new(seed);
        let family = random.pick(&FAMILIES);
        let mut generator = Generator { random: Random::new(!seed), family, serial: 1000 };
        let old: Vec<_> = (0..2 + random.below(3)).map(|_| generator.entry()).collect();
        let mut scene = family.list.deploy(*random.pick(&HISTORIES), json!(old)).await;

        let mut before = old.clone();
        let member = family.foreign.filter(|_| random.once_in(2)).unwrap_or(*random.pick(family.written));
        let entry = &mut before[random.below(old.len())];
        entry[member.name()] = generator.value(member);
        let changed = (entry.clone(), member.name());
        before.rotate_left(usize::from(random.once_in(4)));
        scene.by_hand(json!(before));

        let new = if random.once_in(4) { old.clone() } else { generator.edited(old.clone()) };
        scene.revision += 1;
        let after = scene.edit(json!(new)).await;
        Self { key: family.key.name(), old, new, before, changed, after, warnings: scene.deployment.take_warnings() }
    }

    /// The version of `entry` in another list.
    fn find<'j>(&self, entries: &'j [Json], entry: &Json) -> Option<&'j Json> {
        entries.iter().find(|other| other[self.key] == entry[self.key])
    }

    fn describe(&self) -> String {
        json!({"old": self.old, "before": self.before, "new": self.new, "after": self.after, "warnings": self.warnings})
            .to_string()
    }
}

#[tokio::test]
async fn a_changed_value_stays_unless_the_plan_shows_it_or_the_run_stops() {
    let (mut kept, mut stopped) = (0, 0);
    for seed in 0..TRIALS {
        let trial = Trial::run(seed).await;
        let (entry, name) = &trial.changed;
        let value_in = |entries: &[Json]| trial.find(entries, entry).map(|entry| entry[name].clone());
        let is_planned = value_in(&trial.old) != value_in(&trial.new);

        match &trial.after {
            Ok(after) if value_in(after.as_array().unwrap()).as_ref() == Some(&entry[name]) => kept += 1,
            _ if trial.old == trial.new => panic!("seed {seed} edits no entry: {}", trial.describe()),
            Err(_) => stopped += 1,
            Ok(_) => assert!(is_planned, "seed {seed}: {}", trial.describe()),
        }
    }
    // Stopping every time would satisfy the property too.
    assert!(kept > TRIALS / 2 && stopped > 0, "{kept} kept, {stopped} stopped");
}

#[tokio::test]
async fn no_value_moves_to_an_entry_with_another_key() {
    for seed in TRIALS..2 * TRIALS {
        let trial = Trial::run(seed).await;
        let Ok(Json::Array(after)) = &trial.after else { continue };
        assert_eq!(after.len(), trial.new.len(), "seed {seed}: {}", trial.describe());

        for entry in after {
            let [new, before] = [&trial.new, &trial.before].map(|entries| trial.find(entries, entry));
            let has_own_values = entry
                .as_object()
                .unwrap()
                .iter()
                .all(|(name, value)| new.into_iter().chain(before).any(|own| own[name] == *value));
            let is_complete = new.unwrap().as_object().unwrap().keys().all(|name| entry.get(name).is_some());
            assert!(has_own_values && is_complete, "seed {seed}: {}", trial.describe());
        }
    }
}
