//! Draws random histories.
//!
//! The histories of a stack share their commands. Each stack and each history uses only a random subset of the commands
//! and events, because a bug often needs a long stretch without, for example, a refresh.

use super::history::{Action, Command, Event, Fault, Flag, History, Selection, Setting, Step, Verb};
use super::kind::{Field, Kind, MAX_VALUE, Values};
use crate::harness::random::Random;

/// The histories in one stack. A larger one makes the checkpoints of killed runs expensive.
pub(super) const STACK_SIZE: usize = 100;
const COMMANDS: usize = 10;
/// A history is left out of at most this many commands by `--target`.
const MAX_SKIPPED: usize = 2;

/// Draws `count` histories, grouped by stack. With `switching`, the Go provider runs some of the commands.
#[must_use]
pub fn generate(count: usize, seed: u64, switching: bool) -> Vec<Vec<History>> {
    let mut seeds = Random::new(seed);
    let mut stacks = Vec::new();
    for start in (0..count).step_by(STACK_SIZE) {
        let mut random = Random::new(seeds.draw());
        let rounds = rounds(&mut random, switching);
        stacks.push((start..count.min(start + STACK_SIZE)).map(|_| history(&mut random, &rounds)).collect());
    }
    stacks
}

/// A command and what may happen in it.
struct Round {
    command: Command,
    is_targeted: bool,
    /// Whether to allow the faults that make the whole stack wait.
    is_slow: bool,
}

fn chance(random: &mut Random, percent: usize) -> bool {
    random.below(100) < percent
}

fn pick<T: Copy>(random: &mut Random, items: &[T]) -> T {
    items[random.below(items.len())]
}

fn rounds(random: &mut Random, switching: bool) -> Vec<Round> {
    let refreshes = pick(random, &[0, 10, 25]);
    let first_of_peer = random.below(COMMANDS - 2);
    let of_peer = first_of_peer..first_of_peer + 1 + random.below(3);
    // Most stacks have both kinds of interruption, early enough for consequences to show.
    let (killed, ctrl_c) = (random.below(COMMANDS - 3), random.below(COMMANDS - 2));
    let mut rounds = Vec::new();
    for index in 0..COMMANDS {
        let verb = match random.below(100) {
            _ if [0, killed, ctrl_c].contains(&index) => Verb::Up,
            0..5 => Verb::Preview,
            5..12 => Verb::Destroy,
            12..18 => Verb::Import,
            _ if chance(random, refreshes) => Verb::Refresh,
            _ => Verb::Up,
        };
        let writes = matches!(verb, Verb::Up | Verb::Destroy);
        let mut flags = Vec::new();
        match random.below(100) {
            _ if switching && of_peer.contains(&index) => flags.push(Flag::Peer),
            _ if index == killed => flags.push(Flag::Killed),
            _ if index == ctrl_c => flags.push(Flag::CtrlC),
            0..8 if writes => flags.push(Flag::Killed),
            8..14 if writes => flags.push(Flag::CtrlC),
            14..32 if verb == Verb::Up => flags.push(Flag::ProgramFails),
            _ => {}
        }
        if writes && (!flags.is_empty() || chance(random, 90)) {
            flags.push(Flag::ContinueOnError);
        }
        if !matches!(verb, Verb::Refresh | Verb::Import) && chance(random, refreshes) {
            flags.push(Flag::Refresh);
        }
        if verb != Verb::Import && chance(random, 25) {
            flags.push(Flag::RunProgram);
        }
        let command = Command::new(verb, &flags);
        let is_slow = !command.is_interrupted() && chance(random, 25);
        rounds.push(Round { command, is_targeted: index > 0 && chance(random, 20), is_slow });
    }
    rounds
}

/// The percentage of commands before which an event happens: `percent`, or 0 in about half of the histories.
fn rate(random: &mut Random, percent: usize) -> usize {
    if chance(random, 45) { percent } else { 0 }
}

fn history(random: &mut Random, rounds: &[Round]) -> History {
    let kind = pick(random, Kind::ALL);
    let mut writer = Writer { kind, steps: Vec::new(), values: Values::new(), earlier: Vec::new() };
    let [drifts, replaces, removes, options] = [45, 15, 15, 15].map(|percent| rate(random, percent));
    let events = [(Event::Vanish, 8), (Event::Foreign, 20), (Event::NewHome, 30)];
    let events = events.map(|(event, percent)| (event, rate(random, percent)));
    let faults = pick(random, &[0, 25, 50]);
    let favorite = pick(random, kind.fields());
    for field in kind.fields() {
        if !field.is_required() && chance(random, 60) {
            writer.set(*field, 1 + random.below(3) as u8);
        }
    }
    let mut settings = Vec::new();
    let (mut is_declared, mut was_faulty, mut keeps_data, mut skipped) = (true, false, false, 0);
    for (index, round) in rounds.iter().enumerate() {
        let Round { command, is_targeted, .. } = round;
        // Most bugs show in the command after trouble, and the worst trouble is an interrupted create.
        let boost = if index > 0 && rounds[index - 1].command.is_interrupted() || was_faulty { 20 } else { 0 };
        let is_before_interruption = rounds.get(index + 1).is_some_and(|next| next.command.is_interrupted());
        if chance(
            random,
            if !is_declared {
                85
            } else if is_before_interruption {
                35
            } else {
                removes
            },
        ) {
            is_declared = !is_declared;
            writer.steps.push(Step::Event(if is_declared { Event::Declare } else { Event::Remove }));
        }
        if chance(random, if index == 0 { 3 * options } else { options }) {
            let setting = pick(random, Setting::ALL);
            let is_on = !settings.contains(&setting);
            settings.retain(|known| *known != setting);
            settings.extend(is_on.then_some(setting));
            writer.steps.push(Step::Option(setting, is_on));
        }
        if index > 0 && !kind.is_custom() && chance(random, drifts + boost / 2) {
            writer.drift(random, favorite);
        }
        while index > 0 && chance(random, 50) {
            writer.edit(random, favorite);
        }
        if kind.holds_data() && chance(random, if keeps_data { 40 } else { 15 }) {
            keeps_data = !keeps_data;
            writer.steps.push(Step::Event(if keeps_data { Event::KeepData } else { Event::GiveConsent }));
        }
        let imports = command.verb == Verb::Import || settings.contains(&Setting::Import);
        for (event, percent) in events {
            let percent = if event == Event::Foreign && imports { 60 } else { percent };
            if !kind.is_custom() && chance(random, percent) {
                writer.steps.push(Step::Event(event));
            }
        }
        let writes = matches!(command.verb, Verb::Up | Verb::Destroy) && !command.has(Flag::Peer);
        was_faulty = writes && chance(random, if command.is_interrupted() { 60 } else { faults });
        if was_faulty {
            if index > 0 && chance(random, 70) {
                writer.edit(random, favorite);
            }
            let action = chance(random, 10).then(|| pick(random, Action::ALL));
            writer.steps.push(Step::Fault(fault(random, kind, round), action));
        }
        let mut selection = Selection::Included;
        if *is_targeted && skipped < MAX_SKIPPED && chance(random, 30) {
            (selection, skipped) = (Selection::Skipped, skipped + 1);
        } else if index > 0 && matches!(command.verb, Verb::Up | Verb::Preview) && chance(random, replaces + boost) {
            selection = Selection::Replaced;
        }
        writer.steps.push(Step::Run(command.clone(), selection));
    }
    History { kind, steps: writer.steps }
}

fn fault(random: &mut Random, kind: Kind, round: &Round) -> Fault {
    use Fault::*;
    if round.command.is_interrupted() && chance(random, 85) {
        return pick(random, &[StallBefore, StallUnanswered, StallPending, StallRunning, StallRunning]);
    }
    if round.is_slow && chance(random, if kind.is_custom() { 70 } else { 3 }) {
        return if kind.is_custom() { Late } else { ThrottleCall };
    }
    if kind.is_custom() {
        return pick(random, &[Fail, Halfway, FailAfter]);
    }
    let failures = [Fail, Fail, Halfway, Halfway, FailAfter, Throttle, ThrottleAfter];
    pick(random, &[&failures[..], &[IgnoreNumber, IgnoreText, StaleRead, DenyRead, Race]].concat())
}

struct Writer {
    kind: Kind,
    steps: Vec<Step>,
    values: Values,
    /// The program's earlier values, and drifted values. Some edits reuse them, to revert a change or to accept drift.
    earlier: Vec<(Field, u8)>,
}

impl Writer {
    fn field(&self, random: &mut Random, favorite: Field) -> Field {
        if chance(random, 40) { favorite } else { pick(random, self.kind.fields()) }
    }

    fn set(&mut self, field: Field, value: u8) {
        let old = self.values.insert(field, value).unwrap_or(field.is_required().into());
        if old != value {
            self.earlier.push((field, old));
            self.steps.push(Step::Set(field, value));
        }
    }

    fn edit(&mut self, random: &mut Random, favorite: Field) {
        if chance(random, 40)
            && let Some((field, value)) = self.earlier.pop()
        {
            return self.set(field, value);
        }
        let field = self.field(random, favorite);
        self.set(field, pick(random, &[0, 0, 1, 2, 3]).max(field.is_required().into()));
    }

    fn drift(&mut self, random: &mut Random, favorite: Field) {
        let field = self.field(random, favorite);
        if !field.is_required() {
            let value = pick(random, &[0, 0, 1, 2, 3, MAX_VALUE]);
            self.earlier.extend((value < MAX_VALUE).then_some((field, value)));
            self.steps.push(Step::Drift(field, value));
        }
    }
}
