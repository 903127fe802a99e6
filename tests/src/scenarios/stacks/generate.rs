//! Draws random stack histories.

use std::collections::BTreeMap;

use super::history::{Answer, Fault, Flavor, History, Operation, Step};
use super::kind::Kind;
use super::program::{Program, Setting};
use crate::harness::random::Random;

const SLOTS: usize = 5;
const SETTINGS: [Setting; 5] = [
    Setting::DeleteBeforeReplace,
    Setting::ReplaceWith,
    Setting::DeletedWith,
    Setting::RetainOnDelete,
    Setting::SecondProvider,
];
const FAULTS: [Fault; 5] = [Fault::Denied, Fault::Denied, Fault::Halfway, Fault::DeleteDenied, Fault::Abandoned];
const KILLS: [Fault; 2] = [Fault::ProviderKilled, Fault::EngineKilled];

/// The steps that a history favors. A loss takes several particular steps, which uniform draws rarely combine.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Theme {
    General,
    Regions,
    Accounts,
    Kills,
    /// Replacements of the first resource fail and are reverted.
    Reverts,
    /// The first resource is retained, and returns to its former names.
    Retention,
}

const THEMES: [Theme; 10] = [
    Theme::General,
    Theme::General,
    Theme::General,
    Theme::Regions,
    Theme::Regions,
    Theme::Accounts,
    Theme::Kills,
    Theme::Reverts,
    Theme::Reverts,
    Theme::Retention,
];

struct Generator {
    random: Random,
    theme: Theme,
    /// The program as the edits so far leave it, if no run is reverted.
    program: Program,
    /// By slot.
    former_names: BTreeMap<usize, u8>,
    steps: Vec<Step>,
    has_objects: bool,
}

/// Draws `count` histories. The Go provider has no objects, so histories that it runs too must be without them.
#[must_use]
pub fn generate(count: usize, seed: u64, has_objects: bool) -> Vec<History> {
    let mut seeds = Random::new(seed);
    let generator = |_| {
        let mut random = Random::new(seeds.draw());
        Generator {
            theme: THEMES[random.below(THEMES.len())],
            random,
            program: Program::default(),
            former_names: BTreeMap::new(),
            steps: Vec::new(),
            has_objects,
        }
    };
    (0..count).map(generator).map(Generator::history).collect()
}

impl Generator {
    fn history(mut self) -> History {
        self.first_program();
        match self.one_in(6) {
            true => self.run(None),
            false => self.push(Step::Up(Flavor::Plain)),
        }
        let theme = self.theme;
        match theme {
            Theme::Accounts if !self.one_in(4) => self.push(Step::SecondAccount),
            Theme::Regions if self.one_in(4) => self.push(Step::ForgetLocations),
            _ => {}
        }
        let has_third_round = matches!(self.theme, Theme::General | Theme::Regions) && self.one_in(2);
        for _ in 0..2 + usize::from(has_third_round) {
            // Faults and later edits tend to meet the resource that was just edited.
            let slot = if self.favors_first() && !self.one_in(5) { 0 } else { self.slot() };
            if self.program.nodes.get(&slot).is_some_and(|node| node.kind == Kind::Bucket) && !self.one_in(3) {
                self.push(Step::Fill(slot));
            }
            let has_themed_edit = self.themed_edit(slot);
            for _ in 0..usize::from(!has_themed_edit) + self.random.below(2) {
                let slot = if self.one_in(3) { self.slot() } else { slot };
                self.edit(slot);
            }
            self.run(Some(slot));
        }
        History(self.steps)
    }

    fn first_program(&mut self) {
        let is_journal_off = match self.theme {
            Theme::Reverts => self.one_in(2),
            _ => self.one_in(8),
        };
        if is_journal_off {
            self.push(Step::JournalOff);
        }
        if self.theme == Theme::Regions && self.one_in(2) {
            self.push(Step::RegionSource);
        }
        let size = 1 + self.random.below(SLOTS - 1);
        while self.program.nodes.len() < size {
            self.add();
        }
        let theme = self.theme;
        match theme {
            Theme::Retention => self.push(Step::Toggle(0, Setting::RetainOnDelete)),
            Theme::Regions if self.one_in(3) => self.push(Step::Toggle(0, Setting::SecondProvider)),
            _ => {}
        }
        for _ in 0..self.random.below(if self.favors_first() { 2 } else { 3 }) {
            let step = Step::Toggle(self.slot(), self.pick(&SETTINGS));
            self.push(step);
        }
    }

    fn add(&mut self) {
        let slot = self.program.nodes.last_key_value().map_or(0, |(slot, _)| slot + 1);
        let target = (slot > 0).then(|| self.slot());
        let named = [Kind::Table, Kind::Queue, Kind::Logs, Kind::Function];
        let kind = match (
            target.and_then(|target| self.program.nodes.get(&target)).map(|node| node.kind),
            self.random.below(4),
        ) {
            (None, 0) if self.theme == Theme::Reverts => self.pick(&[Kind::Bucket, Kind::Bucket, Kind::Repository]),
            (None, _) if self.favors_first() => self.pick(&named),
            (Some(Kind::Role), 0 | 1) => Kind::Policy,
            (Some(Kind::Group), 0 | 1) => Kind::Airflow,
            (Some(_), 0) => Kind::Function,
            // Resources of one kind can pass a name to each other.
            (Some(kind), 2) => kind,
            _ => self.pick(&Kind::ALL),
        };
        let name = self.pick(&[0, 0, 1, 1, 1, 2]);
        if slot >= SLOTS || (kind == Kind::Object && !self.has_objects) {
            return;
        }
        self.push(Step::Add(slot, kind, name, target.filter(|_| kind.needs_target() || kind == Kind::Function)));
        match self.random.below(8) {
            0 => [Step::Edit(slot, 1), Step::Adopt(slot)].into_iter().for_each(|step| self.push(step)),
            1 | 2 => self.push(Step::Edit(slot, 1)),
            _ if kind == Kind::Policy => self.push(Step::Toggle(slot, Setting::DeletedWith)),
            _ => {}
        }
    }

    /// Returns false if it leaves the edit to chance.
    fn themed_edit(&mut self, slot: usize) -> bool {
        if self.one_in(5) {
            return false;
        }
        match self.theme {
            Theme::Regions => {
                let steps: &[Step] = match (self.program.is_region_from_shell, self.one_in(3)) {
                    (true, false) => &[Step::ShellRegion],
                    (false, false) => &[Step::Region],
                    (_, true) => &[Step::RegionSource, Step::ShellRegion],
                };
                steps.iter().for_each(|step| self.push(*step));
            }
            Theme::Reverts | Theme::Retention => {
                let Some(node) = self.program.nodes.get(&slot) else { return false };
                let step = match self.former_names.get(&slot) {
                    _ if node.kind == Kind::Repository => Step::Fixed(slot, (node.fixed + 1) % 3),
                    Some(former) if self.theme == Theme::Retention => Step::Name(slot, *former),
                    _ => Step::Name(slot, node.name % 3 + 1),
                };
                self.push(step);
                // With another version, another process deletes the replaced resources.
                if self.one_in(if self.steps.contains(&Step::JournalOff) { 2 } else { 4 }) {
                    self.push(Step::Version);
                }
            }
            // An edit that changes nothing sends no request that could be killed or reach the wrong account.
            Theme::Accounts | Theme::Kills => {
                let Some(node) = self.program.nodes.get(&slot) else { return false };
                let step = self.pick(&[Step::Name(slot, node.name % 3 + 1), Step::Edit(slot, (node.edited + 1) % 3)]);
                self.push(step);
            }
            Theme::General => return false,
        }
        true
    }

    fn edit(&mut self, slot: usize) {
        let step = match self.random.below(20) {
            0..=4 => Step::Name(slot, self.pick(&[0, 1, 1, 2, 2, 3, 3])),
            5 | 6 => Step::Fixed(slot, self.pick(&[0, 1, 2])),
            7..=10 => Step::Edit(slot, self.pick(&[0, 0, 1, 2])),
            11..=13 => Step::Rename(slot, self.pick(&[true, false])),
            14 | 15 => Step::Toggle(slot, self.pick(&SETTINGS)),
            16 => Step::Region,
            17 => Step::Version,
            18 => Step::Remove(slot),
            _ => return self.add(),
        };
        self.push(step);
    }

    /// One command, perhaps with a fault, and what others and the user do after it.
    fn run(&mut self, edited: Option<usize>) {
        let slot = edited.filter(|_| self.one_in(2)).unwrap_or_else(|| self.slot());
        // A refused preview changes nothing, so most users consent, or few replacements would fail halfway.
        let answer = if self.one_in(4) { Answer::Keep } else { Answer::Consent };
        self.push(Step::Answer(answer));
        if self.theme == Theme::Accounts && edited.is_some() && !self.one_in(3) {
            let operation = self.pick(&[Operation::Up, Operation::Up, Operation::Refresh, Operation::Destroy]);
            self.push(Step::WrongAccount(operation));
        } else {
            self.up(slot, edited);
        }
        if self.one_in(2) {
            self.push(Step::Respond);
        }
        match self.random.below(8) {
            _ if self.theme == Theme::Retention && !self.one_in(3) => self.push(Step::Neighbor(0)),
            0 | 1 => self.push(Step::Manual(slot)),
            2 => self.push(Step::Foreign(slot)),
            _ => {}
        }
        match self.random.below(8) {
            2 | 3 if self.theme == Theme::Kills => self.push(Step::Retry),
            2..=4 | 6 if self.theme == Theme::Reverts => self.push(Step::RevertKeepingVersion),
            0..=3 => self.push(Step::Revert),
            4 | 5 => self.push(Step::Retry),
            6 => self.push(Step::Destroy),
            _ => {}
        }
    }

    fn up(&mut self, slot: usize, edited: Option<usize>) {
        if self.theme == Theme::Kills && !self.one_in(4) {
            let step = Step::Fault(edited.unwrap_or(slot), self.pick(&KILLS));
            self.push(step);
        } else if edited.is_none() || self.one_in(if self.theme == Theme::Retention { 8 } else { 3 }) {
            let step = Step::Fault(slot, self.pick(&FAULTS));
            self.push(step);
        }
        let flavors = [
            Flavor::Plain,
            Flavor::Plain,
            Flavor::Plain,
            Flavor::Refresh,
            Flavor::ContinueOnError,
            Flavor::Throws,
            Flavor::Replace(slot),
        ];
        let theme = self.theme;
        let flavor = match theme {
            Theme::Reverts if self.one_in(2) => Flavor::Throws,
            Theme::Regions if self.one_in(4) => Flavor::Replace(slot),
            Theme::Retention if self.one_in(2) => Flavor::Plain,
            _ => self.pick(&flavors),
        };
        self.push(Step::Up(flavor));
    }

    fn favors_first(&self) -> bool {
        matches!(self.theme, Theme::Reverts | Theme::Retention)
    }

    fn push(&mut self, step: Step) {
        if let Step::Name(slot, _) = step {
            self.former_names.extend(self.program.nodes.get(&slot).map(|node| (slot, node.name)));
        }
        step.edit(&mut self.program);
        self.steps.push(step);
    }

    fn slot(&mut self) -> usize {
        self.program.nodes.keys().nth(self.random.below(self.program.nodes.len())).copied().unwrap_or_default()
    }

    fn one_in(&mut self, count: usize) -> bool {
        self.random.below(count) == 0
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.random.below(choices.len())]
    }
}
