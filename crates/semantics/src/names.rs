//! The strings that name a resource type or a property. A field of such a type is checked against the resource schemas,
//! and the report of a refresh lists its row if that property changes.
//!
//! A property belongs to the type that precedes it, as an earlier field of its row or as its key in a map.

use std::borrow::Borrow;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::ops::Deref;

use serde::Deserialize;
use serde_saphyr::Spanned;

/// A type or a property that a table names.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Reference {
    /// The table's file name.
    pub file: &'static str,
    /// The one-based line that has the type, or 0 without a type.
    pub line: u64,
    /// A type or a service, such as `AWS::IAM`. It is `None` for a property of any type.
    pub cfn_type: Option<String>,
    /// CloudFormation or SDK names with `/` between them, or nothing for the type itself.
    /// `*` is a list element, which some tables imply, and a leading `**` is any depth.
    pub path: String,
}

/// A CloudFormation type name.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(with = "String"))]
#[serde(transparent)]
pub struct CfnType(Spanned<String>);

/// Declares strings, each with the function that returns its paths, given the `path` or `paths` of its row.
macro_rules! properties {
    ($($(#[$doc:meta])* $name:ident => $paths:expr;)*) => {$(
        $(#[$doc])*
        #[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
        #[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
        pub struct $name(String);

        impl Deref for $name {
            type Target = str;
            fn deref(&self) -> &str {
                &self.0
            }
        }

        impl Borrow<str> for $name {
            fn borrow(&self) -> &str {
                self
            }
        }

        impl Text for $name {}

        impl Refers for $name {
            fn refer(&self, scope: &mut Scope) {
                let paths: fn(&str, &[String]) -> Vec<String> = $paths;
                paths(self, &scope.targets).into_iter().for_each(|path| scope.add(path));
            }
        }
    )*};
}

properties! {
    /// A property, by its path from the top of the resource.
    Path => |path, _| vec![path.to_owned()];
    /// A path from the top of the resource, which `=VALUE` may follow.
    Condition => |condition, _| Vec::from_iter(condition.split('=').next().map(str::to_owned));
    /// The name of a property at any depth.
    Name => |name, _| vec![format!("**/{name}")];
    /// A path from the parent of each of the row's paths.
    Sibling => |path, targets| Vec::from_iter(targets.iter().map(|target| {
        format!("{}{path}", target.trim_end_matches(|letter| letter != '/'))
    }));
    /// A path from an entry of each of the row's lists. `.` is the entry itself.
    Member => |path, targets| {
        Vec::from_iter(targets.iter().filter(|_| path != ".").map(|target| format!("{target}/*/{path}")))
    };
    /// A string with placeholders in braces. Those that start with a capital are top-level properties.
    Template => |template, _| {
        let names = template.split('{').skip(1).filter_map(|rest| rest.split(['=', '}']).next());
        names.filter(|name| name.starts_with(char::is_uppercase)).map(str::to_owned).collect()
    };
}

/// Any string of a table.
pub(crate) trait Text: Borrow<str> {}

impl Text for String {}
impl Text for CfnType {}

/// A part of a table, which may have names in it.
pub(crate) trait Refers {
    fn refer(&self, _scope: &mut Scope) {}
}

/// Collects the references of one table.
#[derive(Default)]
pub(crate) struct Scope {
    /// The current file, line and type.
    owner: Reference,
    /// The `path` or `paths` of the current row.
    targets: Vec<String>,
    found: Vec<Reference>,
}

impl Scope {
    pub(crate) fn collect(file: &'static str, table: &impl Refers) -> Vec<Reference> {
        let mut scope = Self { owner: Reference { file, ..Reference::default() }, ..Self::default() };
        table.refer(&mut scope);
        scope.found
    }

    pub(crate) fn field(&mut self, name: &str, value: &dyn Refers) {
        let start = self.found.len();
        value.refer(self);
        if matches!(name, "path" | "paths") {
            self.targets = self.found.iter().skip(start).map(|found| found.path.clone()).collect();
        }
    }

    /// Visits one element of a collection. A type in it applies to nothing after it.
    fn element(&mut self, parts: &[&dyn Refers]) {
        let owner = self.owner.clone();
        parts.iter().for_each(|part| part.refer(self));
        self.owner = owner;
    }

    fn add(&mut self, path: String) {
        self.found.push(Reference { path, ..self.owner.clone() });
    }
}

impl Refers for CfnType {
    fn refer(&self, scope: &mut Scope) {
        (scope.owner.line, scope.owner.cfn_type) = (self.0.referenced.line(), Some(self.0.value.clone()));
        scope.add(String::new());
    }
}

impl Refers for bool {}
impl Refers for String {}

impl<T: Refers> Refers for Option<T> {
    fn refer(&self, scope: &mut Scope) {
        self.iter().for_each(|value| scope.element(&[value]));
    }
}

impl<T: Refers> Refers for Vec<T> {
    fn refer(&self, scope: &mut Scope) {
        self.iter().for_each(|item| scope.element(&[item]));
    }
}

impl<K: Refers, V: Refers> Refers for BTreeMap<K, V> {
    fn refer(&self, scope: &mut Scope) {
        self.iter().for_each(|(key, value)| scope.element(&[key, value]));
    }
}

impl<A: Refers, B: Refers> Refers for (A, B) {
    fn refer(&self, scope: &mut Scope) {
        scope.element(&[&self.0, &self.1]);
    }
}

// A type compares as its name, whatever its line.

impl Deref for CfnType {
    type Target = str;
    fn deref(&self) -> &str {
        &self.0.value
    }
}

impl AsRef<str> for CfnType {
    fn as_ref(&self) -> &str {
        self
    }
}

impl Borrow<str> for CfnType {
    fn borrow(&self) -> &str {
        self
    }
}

impl<T: AsRef<str> + ?Sized> PartialEq<T> for CfnType {
    fn eq(&self, other: &T) -> bool {
        self.0.value == other.as_ref()
    }
}

impl Eq for CfnType {}

impl PartialOrd for CfnType {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for CfnType {
    fn cmp(&self, other: &Self) -> Ordering {
        self.0.value.cmp(&other.0.value)
    }
}
