//! Applies the data guard to the steps of a plan.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use anyhow::{Context, Result};
use aws::config::inherit::default_provider_package;
use aws::config::{StackSettings, consent, protection};
use lifecycle::state::{StateEntry, Summary};
use value::{Map, Urn, Value};

use super::plan::{Deletion, Plan, State};
use crate::catalog::Catalog;
use crate::cli::project::PACKAGE;
use crate::resources::{custom, extension, object};
use crate::stack::consents::{self, Delete, Purpose};
use crate::stack::plan_check::Verdict;
use crate::stack::record::Record;
use crate::stack::{self, ForceDestroy};

#[derive(Default)]
pub(super) struct Findings {
    pub(super) losses: Vec<Loss>,
    /// Losses that are uncertain, or on which no provider stops, as sentences.
    pub(super) risks: BTreeSet<String>,
    /// The names in the config's `allowDataLoss`.
    pub(super) exemptions: Vec<String>,
}

/// A loss that the deployment would refuse.
pub(super) struct Loss {
    pub(super) urn: Urn,
    pub(super) record: Record,
    pub(super) cause: Cause,
    /// Its id, or its logical name if the id may be made of a secret input.
    pub(super) label: String,
    /// The entry of `allowDataLossOnce` that allows it.
    pub(super) key: String,
    pub(super) digests: Vec<String>,
    /// Whether its logical name in the config's `allowDataLoss` would allow it, and exempt no resource that stays.
    pub(super) is_exemptible: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Cause {
    Removed,
    Replaced,
    ReplacedEarlier,
}

pub(super) struct Judge<'a> {
    plan: &'a Plan<'a>,
    catalog: Catalog,
    /// The stack's config, as the engine passes it to a plugin.
    config: String,
    /// The inputs of this plugin's providers in the state, by their URNs.
    stored_providers: HashMap<&'a str, &'a Map>,
    declared: HashMap<&'a str, &'a State<'a>>,
    kept: HashMap<(&'a str, &'a str), Vec<&'a State<'a>>>,
    verdicts: HashSet<Verdict>,
    /// The logical names of this plugin's resources that the program declares, and the URNs of their providers.
    names: HashSet<String>,
    providers: HashSet<&'a str>,
    /// The number of deleted entries of each URN.
    deleted: HashMap<&'a str, usize>,
}

impl<'a> Judge<'a> {
    pub(super) fn new(
        plan: &'a Plan<'a>,
        catalog: Catalog,
        config: &Map,
        stored_providers: HashMap<&'a str, &'a Map>,
    ) -> Self {
        let config = config.iter().filter_map(|(key, value)| Some((key, value.unsecret().as_str()?)));
        let declared = plan.declared();
        let is_own =
            |it: &State<'_>| it.token().starts_with(PACKAGE) || stored_providers.contains_key(it.provider_urn());
        let own = declared.iter().filter(|(_, state)| is_own(state));
        let mut deleted = HashMap::new();
        plan.deletions().iter().for_each(|deletion| *deleted.entry(deletion.urn).or_default() += 1);
        Self {
            plan,
            catalog,
            config: serde_json::json!(BTreeMap::from_iter(config)).to_string(),
            kept: plan.kept(),
            verdicts: plan.verdicts(),
            names: own.filter_map(|(urn, _)| Some(Urn::parse(urn).ok()?.name().to_owned())).collect(),
            providers: declared.values().map(|state| state.provider_urn()).collect(),
            stored_providers,
            declared,
            deleted,
        }
    }

    pub(super) fn run(&self) -> Result<Findings> {
        let mut findings = Findings { exemptions: self.settings("")?.into_exemptions(), ..Findings::default() };
        let (deletions, updates) = (self.plan.deletions(), self.plan.doubtful_updates());
        let providers = deletions.iter().map(|it| it.state).chain(updates.iter().copied()).map(State::provider_urn);
        let settings = BTreeSet::from_iter(providers).into_iter().map(|urn| Ok((urn, self.settings(urn)?)));
        let settings = settings.collect::<Result<HashMap<_, _>>>()?;

        for deletion in deletions.iter().filter(|deletion| !self.is_kept(deletion.state)) {
            self.judge(deletion, &settings[deletion.state.provider_urn()], &mut findings)?;
        }
        for state in updates {
            let has_class =
                self.record(state, &state.inputs(), &StateEntry::default()).is_some_and(|it| it.class.is_some());
            if has_class && is_watched(&settings[state.provider_urn()], &parse(&state.urn)?) {
                findings.risks.insert(format!("{} has an update that may need a replacement", state.urn));
            }
        }
        findings.losses.sort_by(|one, other| one.urn.as_str().cmp(other.urn.as_str()));
        Ok(findings)
    }

    fn judge(&self, deletion: &Deletion<'_>, settings: &StackSettings, findings: &mut Findings) -> Result<()> {
        let (state, urn) = (deletion.state, parse(deletion.urn)?);
        let (mut inputs, Summary { state: entry, spent, .. }) = (state.inputs(), state.summary());
        ForceDestroy::remove(state.token(), &mut inputs);
        let known = self.record(state, &inputs, &entry);
        let is_known = known.is_some();
        let record = known
            .unwrap_or_else(|| Record { class: None, ..Record::new(state.token(), &state.id, "", &inputs, &entry) });

        let own = consent::of_record(&urn, &record.id, record.created_at);
        // The verdicts concern the current entry. An old one can have the same inputs.
        let digests = [own.clone(), consent::of_inputs(&urn, &inputs)].into_iter().filter(|_| !deletion.is_old);
        let with =
            |verdict: fn(String) -> Verdict| digests.clone().find(|it| self.verdicts.contains(&verdict(it.clone())));
        let is_taken_back = deletion.is_old && self.verdicts.contains(&Verdict::taken_back(&urn, &record.id));
        if is_taken_back || with(Verdict::Gone).is_some() {
            return Ok(());
        }

        let refused = with(Verdict::Refused);
        let has_consent =
            |digest: &str| refused.as_deref() == Some(digest) || settings.consents.digests.contains(digest);
        let delete = Delete { urn: &urn, record: &record, inputs: &inputs, spent: &spent, purpose: Purpose::Up };
        let missing = delete.missing(settings, has_consent);

        let risk = if refused.is_some() {
            None
        } else if !is_known {
            is_watched(settings, &urn).then_some("is deleted or replaced, and no setting guards its type")
        } else if with(Verdict::Uncertain).is_some() {
            let is_guarded = |class| consents::is_guarded(settings, &urn, class, stack::Loss::Replacement);
            if !record.class.is_some_and(is_guarded) || record.is_unfinished || has_consent(&own) {
                return Ok(());
            }
            Some("may be replaced, and the deployment then stops")
        } else if !missing.is_empty() && self.deleted.contains_key(state.deleted_with.as_str()) {
            Some("goes with the resource in its `deletedWith`, without a call to the provider")
        } else {
            None
        };
        if let Some(risk) = risk {
            findings.risks.insert(format!("{} {risk}", deletion.urn));
            return Ok(());
        }

        let digests = if missing.is_empty() { Vec::from_iter(refused) } else { missing };
        if digests.is_empty() {
            return Ok(());
        }
        let cause = match self.declared.contains_key(deletion.urn) {
            _ if deletion.is_old => Cause::ReplacedEarlier,
            true => Cause::Replaced,
            false => Cause::Removed,
        };
        // A consent withdraws the earlier one of its key, so two records that go in one run need two keys.
        let shares_urn = deletion.is_old && self.deleted.get(deletion.urn) > Some(&1);
        let has_secret = inputs.values().any(|input| input.any(&Value::is_secret));
        findings.losses.push(Loss {
            key: consent::key(&urn) + if shares_urn { &own } else { "" },
            label: if has_secret { urn.name() } else { &record.id }.to_owned(),
            is_exemptible: settings.follows_stack && !self.names.contains(urn.name()),
            urn,
            record: Record { since: record.since.or(state.since()), ..record },
            cause,
            digests,
        });
        Ok(())
    }

    /// Whether another entry of the same resource stays, so that the provider skips this one's delete.
    fn is_kept(&self, state: &State<'_>) -> bool {
        let region = |state: &State<'_>| state.summary().region;
        let others = self.kept.get(&(state.token(), state.id.as_str())).into_iter().flatten();
        others.map(|other| region(other)).any(|other| other.is_none() || other == region(state))
    }

    /// Returns `None` for a resource that Cloud Control does not manage, such as another provider's, or whose type is secret.
    fn record(&self, state: &State<'_>, inputs: &Map, entry: &StateEntry) -> Option<Record> {
        // A package of this plugin gives AWS's types the same names.
        let (package, name) = state.token().split_once(':')?;
        let is_own = package == PACKAGE || self.stored_providers.contains_key(state.provider_urn());
        let type_name = match format!("{PACKAGE}:{name}").as_str() {
            _ if !is_own => return None,
            custom::TOKEN | object::TOKEN => return None,
            extension::TOKEN => inputs.get(extension::TYPE)?.as_str()?,
            // The token stands in for the name of a type that is not built in, and so not reviewed.
            token => (self.catalog.resource)(token).map_or(state.token(), |resource| resource.cfn_type()),
        };
        Some(Record::new(type_name, &state.id, "", inputs, entry))
    }

    /// The settings with which this provider will run. Another plugin's provider gets those of the stack.
    ///
    /// A provider's own setting is ignored if it is secret, because neither the plan nor the state shows its value.
    fn settings(&self, provider: &str) -> Result<StackSettings> {
        let urn = Urn::parse(provider).ok();
        let is_default = urn.as_ref().and_then(default_provider_package).is_some();
        let mut inputs = match self.stored_providers.get(provider) {
            // The engine configures it from the config alone.
            Some(_) if is_default && self.providers.contains(provider) => Map::new(),
            Some(stored) => self.declared.get(provider).map_or_else(|| Map::clone(stored), |state| state.inputs()),
            None => Map::new(),
        };
        inputs.retain(|key, value| protection::KEYS.contains(&key.as_str()) && !value.any(&Value::is_secret));
        let settings = StackSettings::read(&inputs, urn.as_ref(), &self.config);
        settings.context("the settings of the data guard are invalid")
    }
}

fn is_watched(settings: &StackSettings, urn: &Urn) -> bool {
    settings.protects_data != Some(false) && !settings.exempts(urn)
}

fn parse(urn: &str) -> Result<Urn> {
    Urn::parse(urn).context("the plan has an invalid URN")
}
