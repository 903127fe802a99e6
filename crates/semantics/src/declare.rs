//! The macros that declare a format. A field is required unless it is an `Option` or ends with `= default`.

/// Declares structs that reject unknown fields, and that pass the [names](crate::names) in them to `Tables::paths`.
macro_rules! records {
    ($($(#[$meta:meta])* $name:ident { $($(#[$doc:meta])* $field:ident: $ty:ty $(= $default:ident)?),* $(,)? })*) => {$(
        $(#[$meta])*
        #[derive(serde::Deserialize)]
        #[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
        #[serde(deny_unknown_fields, rename_all = "kebab-case")]
        #[allow(missing_docs, reason = "the table explains its fields")]
        pub struct $name {
            $($(#[$doc])* $(#[serde($default)])? pub $field: $ty,)*
        }

        impl $crate::names::Refers for $name {
            fn refer(&self, scope: &mut $crate::names::Scope) {
                $(scope.field(stringify!($field), &self.$field);)*
            }
        }
    )*};
}

/// Declares [`Row`](crate::fields::Row)s: records that also have a `type`, a `source` and an `evidence`.
/// The last two are omitted if the comment of a section gives one source for all its rows.
macro_rules! rows {
    (without a source: $($name:ident $fields:tt)*) => {
        $($crate::declare::rows! { @row $name $fields {} })*
    };
    ($($name:ident $fields:tt)*) => {
        $($crate::declare::rows! { @row $name $fields { source: String, evidence: $crate::formats::Evidence, } })*
    };
    (@row $name:ident { $($field:ident: $ty:ty $(= $default:ident)?),* $(,)? } { $($credit:tt)* }) => {
        $crate::declare::records! {
            $name {
                r#type: $crate::names::CfnType,
                $($field: $ty $(= $default)?,)*
                $($credit)*
            }
        }

        impl $crate::fields::Row for $name {
            fn fields(&self) -> Vec<(&'static str, $crate::fields::Field<'_>)> {
                use $crate::fields::AsField;
                vec![("cfn_type", self.r#type.as_field()), $((stringify!($field), self.$field.as_field())),*]
            }
        }
    };
}

/// Declares enums without data.
macro_rules! choices {
    ($($(#[$meta:meta])* $name:ident { $($variant:ident),* })*) => {$(
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Deserialize)]
        #[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
        #[serde(rename_all = "kebab-case")]
        #[allow(missing_docs, reason = "the table explains the values")]
        pub enum $name { $($variant),* }

        impl $crate::names::Refers for $name {}
    )*};
}

pub(crate) use {choices, records, rows};
