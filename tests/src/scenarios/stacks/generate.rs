//! Draws random stack histories.

use super::history::{Fault, Flavor, History, Step};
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

struct Generator {
    random: Random,
    /// The program as the edits so far leave it, if no run is reverted.
    program: Program,
    steps: Vec<Step>,
    has_objects: bool,
}

/// Draws `count` histories. The Go provider has no objects, so histories that it runs too must be without them.
#[must_use]
pub fn generate(count: usize, seed: u64, has_objects: bool) -> Vec<History> {
    let mut seeds = Random::new(seed);
    let generator = |_| Generator {
        random: Random::new(seeds.draw()),
        program: Program::default(),
        steps: Vec::new(),
        has_objects,
    };
    (0..count).map(generator).map(Generator::history).collect()
}

impl Generator {
    fn history(mut self) -> History {
        let size = 1 + self.random.below(SLOTS - 1);
        while self.program.nodes.len() < size {
            self.add();
        }
        for _ in 0..self.random.below(3) {
            let step = Step::Toggle(self.slot(), self.pick(&SETTINGS));
            self.push(step);
        }
        match self.random.below(6) {
            0 => self.run(None),
            _ => self.push(Step::Up(Flavor::Plain)),
        }
        for _ in 0..2 + self.random.below(2) {
            // Faults and later edits tend to meet the resource that was just edited.
            let slot = self.slot();
            for _ in 0..1 + self.random.below(2) {
                let slot = if self.random.below(3) == 0 { self.slot() } else { slot };
                self.edit(slot);
            }
            self.run(Some(slot));
        }
        History(self.steps)
    }

    fn add(&mut self) {
        let slot = self.program.nodes.last_key_value().map_or(0, |(slot, _)| slot + 1);
        let target = (slot > 0).then(|| self.slot());
        let kind = match (
            target.and_then(|target| self.program.nodes.get(&target)).map(|node| node.kind),
            self.random.below(4),
        ) {
            (Some(Kind::Role), 0 | 1) => Kind::Policy,
            (Some(Kind::Group), 0 | 1) => Kind::Airflow,
            (Some(_), 0) => Kind::Function,
            // Resources of one kind can pass a name to each other.
            (Some(kind), 2) => kind,
            _ => self.pick(&Kind::ALL),
        };
        let name = self.pick(&[0, 1, 1, 2]);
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

    fn edit(&mut self, slot: usize) {
        let step = match self.random.below(20) {
            0..=4 => Step::Name(slot, self.pick(&[1, 2, 3])),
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

    /// One command, perhaps with a fault, and what the user does if it fails.
    fn run(&mut self, edited: Option<usize>) {
        let slot = edited.filter(|_| self.random.below(2) == 0).unwrap_or_else(|| self.slot());
        let faults = [Fault::Denied, Fault::Denied, Fault::Halfway, Fault::DeleteDenied, Fault::Abandoned];
        if edited.is_none() || self.random.below(3) == 0 {
            let step = Step::Fault(slot, self.pick(&faults));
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
        let flavor = self.pick(&flavors);
        self.push(Step::Up(flavor));
        match self.random.below(8) {
            0 | 1 => self.push(Step::Manual(slot)),
            2 => self.push(Step::Foreign(slot)),
            _ => {}
        }
        match self.random.below(8) {
            0..=3 => self.push(Step::Revert),
            4 | 5 => self.push(Step::Retry),
            6 => self.push(Step::Destroy),
            _ => {}
        }
    }

    fn push(&mut self, step: Step) {
        step.edit(&mut self.program);
        self.steps.push(step);
    }

    fn slot(&mut self) -> usize {
        self.program.nodes.keys().nth(self.random.below(self.program.nodes.len())).copied().unwrap_or_default()
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.random.below(choices.len())]
    }
}
