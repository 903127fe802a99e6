//! The kinds of API change.

use serde::Serialize;

/// The effect of a change on programs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Impact {
    /// A working program or stack can fail or lose data.
    Breaking,
    /// Existing programs keep working.
    Compatible,
}

macro_rules! kinds {
    ($($(#[$doc:meta])* $name:ident, $impact:ident, $label:literal, $why:literal;)*) => {
        /// A kind of API change.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
        #[serde(rename_all = "kebab-case")]
        pub enum Kind {
            $($(#[$doc])* $name,)*
        }

        impl Kind {
            /// All kinds, breaking ones first.
            pub const ALL: &[Kind] = &[$(Kind::$name,)*];

            /// Whether programs break. A `Retyped` change that only widens the type overrides this.
            pub fn impact(self) -> Impact {
                match self { $(Kind::$name => Impact::$impact,)* }
            }

            /// Returns a short label.
            pub fn label(self) -> &'static str {
                match self { $(Kind::$name => $label,)* }
            }

            /// Returns the consequence for users.
            pub fn why(self) -> &'static str {
                match self { $(Kind::$name => $why,)* }
            }
        }
    };
}

kinds! {
    /// A resource was removed.
    ResourceRemoved, Breaking, "resource removed",
        "Programs that declare it no longer compile, and stacks that have it can no longer manage it.";
    /// A CloudFormation type has another token.
    ResourceRenamed, Breaking, "resource renamed",
        "Programs must use the new name, and without an alias the engine replaces what they manage.";
    /// A function was removed.
    FunctionRemoved, Breaking, "function removed", "Programs that call it no longer compile.";
    /// An object or enum type was removed.
    TypeRemoved, Breaking, "type removed", "Typed programs that name it no longer compile.";
    /// The same type has another token.
    TypeRenamed, Breaking, "type renamed", "Typed programs that name it must use the new name.";
    /// An object became an enum, or vice versa.
    TypeReplaced, Breaking, "object and enum swapped", "Values of the old kind are no longer accepted.";
    /// A property was removed.
    PropertyRemoved, Breaking, "property removed", "Programs that set it are rejected, and those that read it get nothing.";
    /// The same CloudFormation property has another SDK name.
    PropertyRenamed, Breaking, "property renamed", "Programs must use the new name.";
    /// An SDK name maps to a different CloudFormation property.
    PropertyRedirected, Breaking, "property redirected",
        "Programs still compile but set a different property of the service.";
    /// A property has another type.
    Retyped, Breaking, "type changed", "Programs that set or read it in a typed language no longer compile.";
    /// A new property must be set.
    RequiredPropertyAdded, Breaking, "required property added", "Programs that do not set it are rejected.";
    /// A property must be set now.
    NewlyRequired, Breaking, "newly required", "Programs that do not set it are rejected.";
    /// A change replaces the resource now.
    NewlyCreateOnly, Breaking, "newly create-only",
        "Changing it used to update the resource and now replaces it, which can destroy data.";
    /// The value is not read back any more.
    NewlyWriteOnly, Breaking, "newly write-only",
        "The service no longer returns it, so refresh, import and getters do not see it.";
    /// Programs may not set it any more.
    NewlyReadOnly, Breaking, "newly read-only", "Programs that set it are rejected.";
    /// It is no longer an input, without being read-only.
    NoLongerInput, Breaking, "no longer an input", "Programs that set it are rejected.";
    /// It may be absent now.
    NoLongerAlways, Breaking, "no longer always present", "Typed SDKs make it optional, so programs that read it may not compile.";
    /// The identifier has other parts.
    IdentifierChanged, Breaking, "identifier changed",
        "Ids in existing stacks and in import commands have the old format, which the service rejects.";
    /// An enum value was removed.
    MemberRemoved, Breaking, "enum member removed", "Typed programs that name it no longer compile.";
    /// An enum value has another name.
    MemberRenamed, Breaking, "enum member renamed", "Typed programs must use the new name.";
    /// A resource is new.
    ResourceAdded, Compatible, "resource added", "It can be managed now.";
    /// A function is new.
    FunctionAdded, Compatible, "function added", "It can be called now.";
    /// A type is new.
    TypeAdded, Compatible, "type added", "New properties use it; nothing that exists depends on it.";
    /// A property is new.
    PropertyAdded, Compatible, "property added", "It can be set or read now.";
    /// A property need not be set.
    NoLongerRequired, Compatible, "no longer required", "It is optional now.";
    /// A change updates in place now.
    NoLongerCreateOnly, Compatible, "no longer create-only", "Changing it updates the resource in place.";
    /// The value is read back now.
    NoLongerWriteOnly, Compatible, "no longer write-only", "Refresh, import and getters see it now.";
    /// Programs may set it now.
    NoLongerReadOnly, Compatible, "no longer read-only", "It can be set now.";
    /// It became an input, without having been read-only.
    BecameInput, Compatible, "became an input", "It can be set now.";
    /// It always has a value now.
    NowAlways, Compatible, "now always present", "It has a value whenever the resource exists.";
    /// An enum value is new.
    MemberAdded, Compatible, "enum member added", "It has a name in typed languages now.";
}
