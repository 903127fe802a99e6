//! A history and its text form: one line for the kind of resource, then one per event or command.
//!
//! | line | words |
//! |---|---|
//! | `resource KIND` | `named`, `generated`, `vpc`, `overwriting`, `function`, `extension`, `store`, `custom`, `custom-named` |
//! | `set FIELD VALUE`, `drift FIELD VALUE` | `key`, `number`, `text`, `tag-a`, `tag-b`, `secret`, `write-only`; 1 to 4 or `none` |
//! | `option NAME on`, `option NAME off` | `ignoreChanges`, `replaceOnChanges`, `deleteBeforeReplace`, `import` |
//! | an event | `remove`, `declare`, `vanish`, `foreign`, `new-home`, `keep-data`, `give-consent`, `unprotected` |
//! | `fault NAME`, optionally `on create`, `on update` or `on delete` | listed below; it applies to the next command |
//! | `pulumi COMMAND FLAGS` | `--refresh`, `--run-program`, `--continue-on-error`, `--replace`, `--target=other`, `(killed)`, `(ctrl-c)`, `(program-fails)`, `(peer)` |

use std::fmt;
use std::str::FromStr;

use anyhow::{Context, Error, Result, bail};

use super::kind::{Field, Kind, MAX_VALUE};

/// Defines an enum whose variants each have a fixed string, usually a word of the text form.
macro_rules! words {
    ($(#[$about:meta])* $name:ident { $($(#[$doc:meta])* $variant:ident = $word:literal,)* }) => {
        $(#[$about])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub(super) enum $name { $($(#[$doc])* $variant,)* }

        #[allow(dead_code, reason = "not every enum is listed or parsed")]
        impl $name {
            pub(super) const ALL: &[Self] = &[$(Self::$variant),*];

            pub(super) fn word(self) -> &'static str {
                match self { $(Self::$variant => $word,)* }
            }

            pub(super) fn parse(word: &str) -> anyhow::Result<Self> {
                let found = Self::ALL.iter().copied().find(|known| known.word() == word);
                found.ok_or_else(|| anyhow::anyhow!("unknown word {word:?}; expected one of {:?}", [$($word),*]))
            }
        }
    };
}
pub(super) use words;

words! {
    /// A resource option.
    Setting {
        /// Ignores the field `number`.
        IgnoreChanges = "ignoreChanges",
        /// Replaces on every change.
        ReplaceOnChanges = "replaceOnChanges",
        DeleteBeforeReplace = "deleteBeforeReplace",
        /// Imports a matching resource while the state has none.
        Import = "import",
    }
}

words! {
    /// What happens to the resource's first matching request in the next command.
    ///
    /// Not every fault affects every kind. For a custom resource, the last three all take effect and withhold the
    /// response.
    Fault {
        /// The handler fails without an effect.
        Fail = "fail",
        /// The handler fails after it has applied only the required fields and `number`.
        Halfway = "fail-halfway",
        /// The handler fails after the whole effect.
        FailAfter = "fail-after",
        Throttle = "throttle",
        ThrottleAfter = "throttle-after",
        /// The API rejects the call, which slows down the whole stack.
        ThrottleCall = "throttle-call",
        /// The handler succeeds without applying the field.
        IgnoreNumber = "ignore-number",
        IgnoreText = "ignore-text",
        /// The first read after a create or update shows the resource as it was before.
        StaleRead = "stale-read",
        /// The first read of a resource that the state does not list is denied.
        DenyRead = "deny-read",
        /// A foreign resource takes the name just before the create.
        Race = "race",
        /// The created resource can never be read or deleted.
        Unreadable = "unreadable",
        /// A custom resource's function responds after the timeout.
        Late = "late",
        /// Until the command is interrupted, the call does not reach AWS.
        StallBefore = "stall-before",
        /// It takes effect, but is not answered.
        StallUnanswered = "stall-unanswered",
        /// It is accepted, and has no effect yet.
        StallPending = "stall-pending",
        /// It has its effect, and stays in progress.
        StallRunning = "stall-running",
    }
}

words! {
    /// A request that changes a resource.
    Action {
        Create = "create",
        Update = "update",
        Delete = "delete",
    }
}

words! {
    /// A command of the Pulumi CLI.
    Verb {
        Up = "up",
        Preview = "preview",
        Refresh = "refresh",
        Destroy = "destroy",
        Import = "import",
    }
}

words! {
    /// A flag or circumstance that applies to all resources of a command.
    Flag {
        Refresh = "--refresh",
        RunProgram = "--run-program",
        ContinueOnError = "--continue-on-error",
        /// The program fails after its last resource, so the engine postpones deletions.
        ProgramFails = "(program-fails)",
        CtrlC = "(ctrl-c)",
        Killed = "(killed)",
        /// The Go provider runs the command.
        Peer = "(peer)",
    }
}

words! {
    /// An event without arguments.
    Event {
        /// The program no longer declares the resource.
        Remove = "remove",
        Declare = "declare",
        /// Someone deletes the resource in AWS.
        Vanish = "vanish",
        /// Someone creates a resource of this kind, with the program's `key` if the kind has one.
        Foreign = "foreign",
        /// The Pulumi home forgets the resource.
        NewHome = "new-home",
        /// From now on, the user answers a refusal to delete the current resource by undoing the change.
        KeepData = "keep-data",
        /// From now on, the user answers each refusal with its consent, as at the start.
        GiveConsent = "give-consent",
        /// `protectData: false`, for the whole stack. No random history has it, because it breaks an invariant.
        Unprotected = "unprotected",
    }
}

/// The part of a command that the histories of a stack share.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Command {
    pub(super) verb: Verb,
    /// Sorted.
    pub(super) flags: Vec<Flag>,
}

/// How a command selects the history's resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Selection {
    Included,
    Replaced,
    /// `--target` names only other resources.
    Skipped,
}

/// One line of a history. A value of 0 is an absent property.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    Set(Field, u8),
    Drift(Field, u8),
    Option(Setting, bool),
    Event(Event),
    Fault(Fault, Option<Action>),
    Run(Command, Selection),
}

/// A sequence of events and commands for one resource.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct History {
    pub(super) kind: Kind,
    pub(super) steps: Vec<Step>,
}

impl Fault {
    pub(super) fn is_stall(self) -> bool {
        self >= Self::StallBefore
    }
}

impl Command {
    pub(super) fn new(verb: Verb, flags: &[Flag]) -> Self {
        let mut flags = flags.to_vec();
        flags.sort();
        flags.dedup();
        Self { verb, flags }
    }

    pub(super) fn has(&self, flag: Flag) -> bool {
        self.flags.contains(&flag)
    }

    pub(super) fn is_interrupted(&self) -> bool {
        self.has(Flag::CtrlC) || self.has(Flag::Killed)
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Set(field, 0) => write!(f, "set {} none", field.word()),
            Self::Set(field, value) => write!(f, "set {} {value}", field.word()),
            Self::Drift(field, 0) => write!(f, "drift {} none", field.word()),
            Self::Drift(field, value) => write!(f, "drift {} {value}", field.word()),
            Self::Option(setting, is_on) => {
                write!(f, "option {} {}", setting.word(), if *is_on { "on" } else { "off" })
            }
            Self::Event(event) => f.write_str(event.word()),
            Self::Fault(fault, None) => write!(f, "fault {}", fault.word()),
            Self::Fault(fault, Some(action)) => write!(f, "fault {} on {}", fault.word(), action.word()),
            Self::Run(command, selection) => {
                let selection = match selection {
                    Selection::Included => "",
                    Selection::Replaced => " --replace",
                    Selection::Skipped => " --target=other",
                };
                write!(f, "pulumi {}{selection}", command.verb.word())?;
                command.flags.iter().try_for_each(|flag| write!(f, " {}", flag.word()))
            }
        }
    }
}

impl fmt::Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "resource {}", self.kind.word())?;
        self.steps.iter().try_for_each(|step| writeln!(f, "{step}"))
    }
}

impl FromStr for History {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let mut history: Option<Self> = None;
        for (index, line) in text.lines().enumerate() {
            let words: Vec<&str> = line.split('#').next().unwrap_or_default().split_whitespace().collect();
            let place = format!("line {}", index + 1);
            match (&mut history, words.as_slice()) {
                (_, []) => {}
                (None, ["resource", kind]) => {
                    history = Some(Self { kind: Kind::parse(kind).context(place)?, steps: Vec::new() });
                }
                (None, _) => bail!("{place}: a history starts with `resource KIND`"),
                (Some(history), words) => history.steps.push(step(history.kind, words).context(place)?),
            }
        }
        history.context("the history is empty; start it with `resource KIND`")
    }
}

fn step(kind: Kind, words: &[&str]) -> Result<Step> {
    Ok(match words {
        ["set", name, number] => Step::Set(field(kind, name)?, value(number)?),
        ["drift", name, number] => Step::Drift(field(kind, name)?, value(number)?),
        ["option", setting, switch @ ("on" | "off")] => Step::Option(Setting::parse(setting)?, *switch == "on"),
        ["fault", fault] => Step::Fault(Fault::parse(fault)?, None),
        ["fault", fault, "on", action] => Step::Fault(Fault::parse(fault)?, Some(Action::parse(action)?)),
        ["pulumi", verb, rest @ ..] => {
            let (mut flags, mut selection) = (Vec::new(), Selection::Included);
            for word in rest {
                match *word {
                    "--replace" => selection = Selection::Replaced,
                    "--target=other" => selection = Selection::Skipped,
                    word => flags.push(Flag::parse(word)?),
                }
            }
            Step::Run(Command::new(Verb::parse(verb)?, &flags), selection)
        }
        [event] => Step::Event(Event::parse(event)?),
        _ => bail!("{:?} is no event or command; tests/src/scenarios/histories/history.rs lists them", words.join(" ")),
    })
}

fn field(kind: Kind, word: &str) -> Result<Field> {
    let field = Field::parse(word)?;
    if !kind.fields().contains(&field) {
        bail!("a resource of kind {} has no field {word}", kind.word());
    }
    Ok(field)
}

fn value(word: &str) -> Result<u8> {
    match word.parse() {
        Ok(value @ 1..=MAX_VALUE) => Ok(value),
        _ if word == "none" => Ok(0),
        _ => bail!("{word:?} is no value; use none or 1 to {MAX_VALUE}"),
    }
}

#[cfg(test)]
mod tests {
    use super::History;
    use crate::scenarios::histories::generate;

    #[test]
    fn text_form_round_trips() {
        for history in generate(300, 1, true).concat() {
            assert_eq!(history.to_string().parse::<History>().unwrap(), history);
        }
    }

    #[test]
    fn errors_name_the_line() {
        let error = "resource vpc\n\nset secret 1".parse::<History>().unwrap_err();
        assert_eq!(format!("{error:#}"), "line 3: a resource of kind vpc has no field secret");
    }
}
