//! The truth about one history's resources in the cloud: who owns each, what it holds, and the writes to it.

use std::collections::BTreeSet;
use std::mem::take;

use anyhow::{Context, Result};
use serde_json::{Value as Json, json};

use super::history::{Action, Fault};
use super::kind::{Field, Kind, Subject, Values};
use crate::harness::cloud::Cloud;

pub(super) const REGION: &str = "eu-west-1";

/// A resource that exists or existed in the cloud.
#[derive(Debug, Default)]
pub(super) struct Object {
    pub(super) id: String,
    pub(super) values: Values,
    pub(super) exists: bool,
    /// Someone else made it, and the user has not imported it.
    pub(super) is_foreign: bool,
    /// The fields that may differ from the program: only a refresh can reveal their value to the provider, it has
    /// reported them to the user, or `ignoreChanges` covered them.
    pub(super) excused: BTreeSet<Field>,
    /// Values of fields that no read has shown since the create, and whose write warned of them. AWS never returns some
    /// applied values, so a provider cannot call these a difference.
    pub(super) never_returned: Values,
    pub(super) has_drifted: bool,
    /// It is gone, and only a refresh can reveal that.
    pub(super) has_vanished: bool,
    /// The request token and client token of its create.
    pub(super) tokens: Vec<String>,
    /// Only the journal can know of it, because its create was killed or not answered.
    pub(super) is_unconfirmed: bool,
    /// A message has named it since the state last listed it, nothing could have, or the user tried to import it.
    pub(super) is_accounted_for: bool,
    /// Its create failed, and no run has dealt with that yet.
    pub(super) has_failed: bool,
    /// The stack has created it, and its state has never listed it without an error.
    pub(super) is_half_created: bool,
    /// A custom resource whose Create failed.
    pub(super) is_broken: bool,
    pub(super) is_unreadable: bool,
}

/// A request of the provider that reached an object in the current command.
#[derive(Debug)]
pub(super) struct Write {
    pub(super) action: Action,
    pub(super) id: String,
    /// That of its object in the ledger.
    pub(super) position: usize,
    /// Whether it made a new object or removed one.
    pub(super) changed_existence: bool,
    pub(super) changed: Vec<Field>,
    /// The fields that were excused before the request.
    pub(super) excused: BTreeSet<Field>,
    pub(super) hit_foreign: bool,
    pub(super) hit_broken: bool,
}

pub(super) struct Ledger {
    pub(super) subject: Subject,
    pub(super) objects: Vec<Object>,
    /// The ids in the state when it was last observed.
    pub(super) listed: Vec<String>,
    pub(super) armed: Option<(Fault, Option<Action>)>,
    pub(super) fired: Option<Fault>,
    /// Whether the provider is waiting for a stalled request.
    pub(super) is_stalled: bool,
    /// The response to the next read.
    pub(super) stale: Option<(u16, String)>,
    pub(super) writes: Vec<Write>,
    /// The patches of the current command, including those without an effect.
    pub(super) patches: Vec<String>,
    /// The AWS calls of the current command.
    pub(super) calls: Vec<String>,
}

impl Object {
    pub(super) fn withholds(&self, field: Field, value: u8) -> bool {
        !self.values.contains_key(&field) && self.never_returned.get(&field) == Some(&value)
    }
}

impl Ledger {
    pub(super) fn new(subject: Subject) -> Self {
        Self {
            subject,
            objects: Vec::new(),
            listed: Vec::new(),
            armed: None,
            fired: None,
            is_stalled: false,
            stale: None,
            writes: Vec::new(),
            patches: Vec::new(),
            calls: Vec::new(),
        }
    }

    /// Forgets what belongs to one command.
    pub(super) fn end_command(&mut self) {
        *self = Self { objects: take(&mut self.objects), listed: take(&mut self.listed), ..Self::new(self.subject) };
    }

    /// The latest object with this id.
    pub(super) fn object(&mut self, id: &str) -> Option<&mut Object> {
        self.objects.iter_mut().rfind(|object| object.id == id)
    }

    pub(super) fn existing(&mut self, id: &str) -> Option<&mut Object> {
        self.object(id).filter(|object| object.exists)
    }

    /// The position of the existing object with this id. A later object with the same id has another.
    pub(super) fn position(&self, id: &str) -> Option<usize> {
        self.objects.iter().rposition(|object| object.id == id).filter(|at| self.objects[*at].exists)
    }

    /// Takes the armed fault if it applies to this request.
    pub(super) fn fault(&mut self, action: Action) -> Option<Fault> {
        let applies = |(fault, only): &mut (Fault, Option<Action>)| {
            *fault != Fault::DenyRead && only.is_none_or(|only| only == action)
        };
        let (fault, _) = self.armed.take_if(applies)?;
        self.fired = Some(fault);
        Some(fault)
    }

    /// Records the effect of the provider's request. `values` is `None` if the resource no longer exists.
    pub(super) fn record(&mut self, action: Action, id: &str, values: Option<Values>) {
        let existed = self.existing(id).is_some();
        if !existed && values.is_some() {
            self.objects.push(Object { id: id.to_owned(), exists: true, is_half_created: true, ..Object::default() });
        }
        let fields = self.subject.kind.fields();
        let Some(position) = self.position(id) else { return };
        let object = &mut self.objects[position];
        object.exists = values.is_some();
        let values = values.unwrap_or_else(|| object.values.clone());
        let changed: Vec<Field> =
            fields.iter().copied().filter(|field| values.get(field) != object.values.get(field)).collect();
        let excused = object.excused.clone();
        object.excused.retain(|field| action != Action::Create && !changed.contains(field));
        object.never_returned.retain(|field, _| !changed.contains(field));
        object.values = values;
        let write = Write {
            action,
            id: id.to_owned(),
            position,
            changed_existence: existed != object.exists,
            changed,
            excused,
            hit_foreign: object.is_foreign,
            hit_broken: object.is_broken,
        };
        self.writes.push(write);
    }

    /// The object that out-of-band changes affect: the latest one that is the stack's.
    fn own(&mut self) -> Option<&mut Object> {
        self.objects.iter_mut().rfind(|object| object.exists && !object.is_foreign)
    }

    pub(super) fn drift(&mut self, cloud: &Cloud, field: Field, value: u8) -> Result<()> {
        let subject = self.subject;
        let Some(object) = self.own().filter(|_| !subject.kind.is_custom() && !field.is_required()) else {
            return Ok(());
        };
        // A value is a secret only where the program has put one.
        let is_new_secret = field.is_secret() && !object.values.contains_key(&field);
        if !is_new_secret && object.values.get(&field).copied().unwrap_or(0) != value {
            object.values = overwrite(cloud, subject, &object.id, &[(field, value)])?;
            object.excused.insert(field);
            object.has_drifted = true;
        }
        Ok(())
    }

    pub(super) fn vanish(&mut self, cloud: &Cloud) -> Result<()> {
        let kind = self.subject.kind;
        let Some(object) = self.own().filter(|_| !kind.is_custom()) else { return Ok(()) };
        (object.exists, object.has_vanished) = (false, true);
        cloud.remove(kind.type_name(), &object.id)
    }

    /// Creates someone else's resource with this key, unless one exists already, the kind is custom, or no provider
    /// could tell it from the stack's own.
    pub(super) fn add_foreign(&mut self, cloud: &Cloud, key: u8) -> Result<()> {
        let (subject, kind) = (self.subject, self.subject.kind);
        let name = subject.value(Field::Key, key);
        let is_taken = |object: &Object| match kind.is_named() {
            true => name == object.id && (object.exists || object.has_vanished || self.listed.contains(&object.id)),
            false => object.exists && object.is_foreign,
        };
        if kind.is_custom() || self.objects.iter().any(is_taken) {
            return Ok(());
        }
        let fields = kind.fields().iter().copied().filter(|field| !field.is_secret());
        let values: Values = fields.map(|field| (field, if field == Field::Key { key } else { 3 })).collect();
        let mut model = subject.model(&values);
        if matches!(kind, Kind::Generated | Kind::Function) {
            model[kind.path(Field::Key)[0]] = json!(format!("{}-by-hand{}", subject.name(), self.objects.len()));
        }
        // The emulator derives a VPC's id from its model.
        if let Some(tags) = model.get_mut("Tags").and_then(Json::as_array_mut).filter(|_| kind == Kind::Vpc) {
            tags.push(json!({"Key": "serial", "Value": self.objects.len().to_string()}));
        }
        let id = cloud.create_resource(REGION, kind.type_name(), &model)?;
        self.objects.push(Object { id, values, exists: true, is_foreign: true, ..Object::default() });
        Ok(())
    }

    /// The resource outside the state that a user with this program would import: preferably their own.
    /// `None` for a custom kind, or while the state lists a resource of this history.
    pub(super) fn importable(&self, program: &Values) -> Option<&Object> {
        let fits = |object: &&Object| {
            object.exists && !object.is_unreadable && object.values.get(&Field::Key) == program.get(&Field::Key)
        };
        let candidates = self.objects.iter().filter(fits);
        candidates
            .max_by_key(|object| !object.is_foreign)
            .filter(|_| self.listed.is_empty() && !self.subject.kind.is_custom())
    }
}

/// Changes fields in the emulator, and returns all values.
pub(super) fn overwrite(cloud: &Cloud, subject: Subject, id: &str, changes: &[(Field, u8)]) -> Result<Values> {
    let type_name = subject.kind.type_name();
    let before = cloud.model(type_name, id)?.with_context(|| format!("{id} does not exist"))?;
    let mut model = before.clone();
    let mut names = BTreeSet::new();
    for (field, value) in changes {
        subject.write(&mut model, *field, *value);
        names.insert(subject.kind.path(*field)[0]);
    }
    let mut patch = Vec::new();
    for name in names.into_iter().filter(|name| model[name] != before[name]) {
        patch.push(match &model[name] {
            Json::Null => json!({"op": "remove", "path": format!("/{name}")}),
            value => json!({"op": "add", "path": format!("/{name}"), "value": value}),
        });
    }
    if !patch.is_empty() {
        cloud.drift(type_name, id, &patch.into())?;
    }
    Ok(subject.values(&model))
}

/// The fields that a faulty handler leaves as they were.
pub(super) fn unapplied(fault: Option<Fault>, kind: Kind) -> Vec<Field> {
    let is_unapplied = |field: &Field| match fault {
        Some(Fault::Halfway) => !field.is_required() && *field != Field::Number,
        Some(Fault::IgnoreNumber) => *field == Field::Number,
        Some(Fault::IgnoreText) => *field == Field::Text,
        _ => false,
    };
    kind.fields().iter().copied().filter(is_unapplied).collect()
}
