//! The entries of `docs/user/errors.md` that errors point to, and the next step that precedes such a pointer.

use std::fmt;

use super::commands;

/// The name by which the engine finds the plugin, and by which people run it.
pub const PROGRAM: &str = "pulumi-resource-aws-native";

/// The number of an entry. It displays as the last line of an error.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Topic(pub u16);

macro_rules! topics {
    ($($name:ident = $number:literal,)*) => {
        impl Topic {
            $(pub const $name: Self = Self($number);)*
            /// Every entry that an error points to.
            pub const ALL: &[Self] = &[$(Self::$name),*];
        }
    };
}

topics! {
    SERVICE_ERROR = 25,
    ACCESS_DENIED = 34,
    INTERRUPTED = 39,
    NOT_RECORDED = 40,
    REPLACEMENT = 41,
    INVALID_ID = 44,
    UNEXPECTED_RESPONSE = 45,
    UNKNOWN_OUTCOME = 53,
    TYPE_NOT_FOUND = 84,
    UNSUPPORTED_TYPE = 85,
    CREDENTIALS = 88,
    UNREADABLE = 145,
    NAME_TAKEN = 146,
    FOREIGN_OBJECT = 214,
    FAILED_DELETE = 220,
    NOT_EMPTY = 221,
    PROTECTED_DATA = 222,
    NOT_DELETED = 223,
    ORIGINAL = 224,
    OTHER_LOCATION = 225,
    PATCH_SIZE = 226,
    VANISHED = 227,
    UNPLANNED_REMOVAL = 228,
    HELD_STACK = 229,
    FAILED_STATUS = 230,
    COPIED_STACK = 231,
    INVALID_SUCCESSOR = 232,
    GUESSED_SECRET = 233,
    UNLISTED_ITEM = 234,
    CLASSIC_SETTINGS = 235,
    KEPT_VALUE = 236,
    LASTING_VALUE = 237,
}

impl fmt::Display for Topic {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "\n  more: run `{}` (errors.md)", commands::own(&format!("explain E{}", self.0)))
    }
}

/// The end of an error: a next step if a fact supports one, and the entry with the other cases.
#[derive(Debug, Clone)]
pub struct Advice {
    pub step: Option<String>,
    pub topic: Topic,
}

impl Topic {
    pub fn step(self, step: impl Into<String>) -> Advice {
        Advice { step: Some(step.into()), topic: self }
    }

    /// For an error of which only the code is known.
    pub fn alone(self) -> Advice {
        Advice { step: None, topic: self }
    }
}

impl fmt::Display for Advice {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.step.iter().try_for_each(|step| write!(formatter, "\n  next step: {step}"))?;
        write!(formatter, "{}", self.topic)
    }
}
