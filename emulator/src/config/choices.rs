//! Enumerated switch values.

macro_rules! choice {
    ($(#[$about:meta])* $name:ident { $($(#[$doc:meta])* $variant:ident = $text:literal),+ $(,)? }) => {
        $(#[$about])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
        pub enum $name {
            $($(#[$doc])* $variant,)+
        }

        impl $name {
            /// The names of all values, the default first.
            pub const NAMES: &[&str] = &[$($text),+];

            /// Parses a value's name.
            pub fn parse(text: &str) -> Option<$name> {
                match text {
                    $($text => Some($name::$variant),)+
                    _ => None,
                }
            }

            /// The name of the value.
            pub fn name(self) -> &'static str {
                match self {
                    $($name::$variant => $text,)+
                }
            }
        }

        impl<'de> serde::Deserialize<'de> for $name {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<$name, D::Error> {
                let text = <String as serde::Deserialize>::deserialize(deserializer)?;
                $name::parse(&text).ok_or_else(|| {
                    serde::de::Error::custom(format!("expected one of {}", $name::NAMES.join(", ")))
                })
            }
        }

        impl Default for $name {
            fn default() -> $name {
                [$($name::$variant),+][0]
            }
        }
    };
}

choice! {
    /// Handling of types that lack a create, read or delete handler, or are marked NON_PROVISIONABLE.
    Unprovisionable {
        /// Rejects all operations.
        Reject = "reject",
        /// Allows the operations that have handlers.
        Allow = "allow",
    }
}

choice! {
    /// Handling of scalars with the wrong JSON type.
    Coerce {
        /// Fails validation.
        Off = "off",
        /// Converts between strings, numbers and booleans, as CloudFormation does.
        Cfn = "cfn",
    }
}

choice! {
    /// Handling of nulls in a desired state.
    Nulls {
        /// Fails validation.
        Reject = "reject",
        /// Removes them.
        Strip = "strip",
        /// Fails the request with InternalFailure.
        Crash = "crash",
    }
}

choice! {
    /// Handling of read-only properties in a desired state.
    OnReadOnly {
        /// Rejects the create.
        Reject = "reject",
        /// Removes them.
        Ignore = "ignore",
    }
}

choice! {
    /// The way a duplicate or missing resource is reported.
    ConflictReporting {
        /// As a FAILED event.
        Async = "async",
        /// As an API error.
        Sync = "sync",
    }
}

choice! {
    /// The defaults that reads return.
    Defaults {
        /// Schema defaults, documented service defaults and those of the profile's model facts.
        Full = "full",
        /// Schema defaults only.
        Schema = "schema",
        /// None.
        Off = "off",
    }
}

choice! {
    /// The level of detail of models in lists and events.
    Detail {
        /// Depends on the type, as on AWS.
        Mixed = "mixed",
        /// All readable properties.
        Full = "full",
        /// Identifier properties only.
        Identifier = "identifier",
    }
}

choice! {
    /// Handling of changes to conditionally create-only properties.
    Conditional {
        /// The change is accepted.
        Accept = "accept",
        /// The request fails.
        Reject = "reject",
        /// The property's rule in the service data decides.
        Rule = "rule",
    }
}

choice! {
    /// Handling of references between resources, starting with the delete of a referenced one.
    References {
        /// References are not checked.
        Off = "off",
        /// The delete succeeds and a warning is logged.
        Warn = "warn",
        /// The request fails.
        Enforce = "enforce",
        /// So does a create or an update that refers to a missing resource.
        Strict = "strict",
    }
}

choice! {
    /// The status of the first event.
    FirstStatus {
        /// The handler has started, unless the `concurrency` limit queues the request.
        InProgress = "IN_PROGRESS",
        /// The handler has not started.
        Pending = "PENDING",
        /// Either status, depending on the request's content.
        Mixed = "mixed",
    }
}

choice! {
    /// The `RetryAfter` field of events.
    RetryAfter {
        /// A time in the future.
        On = "on",
        /// Omitted.
        Off = "off",
        /// A time in the past.
        Past = "past",
    }
}

choice! {
    /// The level of signature checking.
    Auth {
        /// Signatures are ignored.
        Accept = "accept",
        /// A well-formed signature is required.
        Require = "require",
        /// A valid signature is required.
        Verify = "verify",
    }
}

choice! {
    /// The failures that acknowledged writes survive.
    Durability {
        /// Process crashes.
        Os = "os",
        /// Process crashes and power loss.
        Fsync = "fsync",
        /// None: only a clean shutdown preserves all writes.
        None = "none",
    }
}

impl Detail {
    /// Whether a type returns full models. For `Mixed`, service data decides; without any, one type in `sparse_of` is
    /// sparse.
    pub(crate) fn is_full(self, type_name: &str, known: Option<Detail>, sparse_of: u32) -> bool {
        let hash = type_name.bytes().fold(0u32, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
        match if self == Detail::Mixed { known.unwrap_or(self) } else { self } {
            Detail::Identifier => false,
            Detail::Full => true,
            Detail::Mixed => hash % sparse_of != 0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn service_data_applies_only_in_mixed_mode() {
        for (selected, known, expected) in [
            (Detail::Mixed, Some(Detail::Full), true),
            (Detail::Mixed, Some(Detail::Identifier), false),
            (Detail::Full, Some(Detail::Identifier), true),
            (Detail::Identifier, Some(Detail::Full), false),
        ] {
            assert_eq!(selected.is_full("A::B::C", known, 1), expected, "{selected:?} {known:?}");
        }
        // Without service data, a fraction of the types is sparse.
        let types: Vec<String> = (0..300).map(|number| format!("A::B::C{number}")).collect();
        let sparse = types.iter().filter(|name| !Detail::Mixed.is_full(name, None, 3)).count();
        assert!((80..120).contains(&sparse), "{sparse}");
    }
}
