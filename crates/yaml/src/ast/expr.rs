//! Expressions.

use std::collections::BTreeMap;

use value::Value;

use super::{Comprehension, Name, Operator, Target};
use crate::diagnostic::Span;

pub(crate) struct Expr {
    pub span: Span,
    pub kind: ExprKind,
}

pub(crate) enum ExprKind {
    Literal(Value),
    /// A string that is exactly one `${…}`. The value keeps its type.
    Reference(Access),
    /// A string that mixes text and `${…}`.
    Template(Vec<Part>),
    List(Vec<Expr>),
    Object(Object),
    /// A built-in function, with as many arguments as [`Builtin::pair`] implies.
    Call(Builtin, Vec<Expr>),
    Invoke(Box<Invoke>),
    Method(Box<Method>),
    /// An operator, with as many arguments as [`Operator::argument_list`] implies.
    Operation(Operator, Vec<Expr>),
    For(Box<Comprehension>),
}

pub(crate) enum Part {
    Text(String),
    Access(Access),
}

/// The content of a `${…}`.
pub(crate) struct Access {
    pub root: Name,
    /// The root is a variable of an enclosing loop.
    pub is_local: bool,
    pub steps: Vec<Step>,
}

pub(crate) struct Step {
    pub accessor: Accessor,
    pub span: Span,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Accessor {
    Key(String),
    Index(usize),
}

#[derive(Default)]
pub(crate) struct Object {
    pub fields: BTreeMap<String, Field>,
    /// Entries whose key contains `${…}`.
    pub computed: Vec<(Expr, Expr)>,
}

pub(crate) struct Field {
    pub key_span: Span,
    /// The field takes the place of one that `<<` would merge in.
    pub overrides_merged: bool,
    pub value: Expr,
}

/// A call of a provider function.
pub(crate) struct Invoke {
    pub target: Target,
    pub arguments: Option<Expr>,
    /// The property of the result that `return` selects.
    pub selected: Option<Name>,
}

/// A call of a resource's method.
pub(crate) struct Method {
    pub receiver: Expr,
    pub function: Name,
    pub arguments: Option<Expr>,
    /// The property of the result that `return` selects.
    pub selected: Option<Name>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Builtin {
    AssetArchive,
    FileArchive,
    FileAsset,
    FileBase64,
    FileBase64Sha256,
    FromBase64,
    Join,
    Length,
    Max,
    Min,
    ReadFile,
    RemoteArchive,
    RemoteAsset,
    ResourceName,
    ResourceType,
    Secret,
    Select,
    Sha1,
    SingleOrNone,
    Split,
    StackReference,
    StringAsset,
    ToBase64,
    ToJson,
    Unsecret,
}

impl Builtin {
    /// The functions by their name after `fn::`.
    pub const ALL: &[(&str, Self)] = &[
        ("assetArchive", Self::AssetArchive),
        ("fileArchive", Self::FileArchive),
        ("fileAsset", Self::FileAsset),
        ("filebase64", Self::FileBase64),
        ("filebase64sha256", Self::FileBase64Sha256),
        ("fromBase64", Self::FromBase64),
        ("join", Self::Join),
        ("length", Self::Length),
        ("max", Self::Max),
        ("min", Self::Min),
        ("pulumiResourceName", Self::ResourceName),
        ("pulumiResourceType", Self::ResourceType),
        ("readFile", Self::ReadFile),
        ("remoteArchive", Self::RemoteArchive),
        ("remoteAsset", Self::RemoteAsset),
        ("secret", Self::Secret),
        ("select", Self::Select),
        ("sha1", Self::Sha1),
        ("singleOrNone", Self::SingleOrNone),
        ("split", Self::Split),
        ("stackReference", Self::StackReference),
        ("stringAsset", Self::StringAsset),
        ("toBase64", Self::ToBase64),
        ("toJSON", Self::ToJson),
        ("unsecret", Self::Unsecret),
    ];

    /// Looks up a function, ignoring case, and returns it with its canonical name.
    pub fn find(name: &str) -> Option<(&'static str, Self)> {
        Self::ALL.iter().copied().find(|(known, _)| known.eq_ignore_ascii_case(name))
    }

    /// Returns the usage of a function that takes two arguments. All others take one.
    pub fn pair(self) -> Option<&'static str> {
        match self {
            Self::Join => Some("[DELIMITER, LIST]"),
            Self::Select => Some("[INDEX, LIST]"),
            Self::Split => Some("[DELIMITER, STRING]"),
            Self::StackReference => Some("[STACK, OUTPUT]"),
            _ => None,
        }
    }
}

impl Expr {
    /// Returns the expressions that are directly inside this one.
    pub fn children(&self) -> Vec<&Expr> {
        match &self.kind {
            ExprKind::Literal(_) | ExprKind::Reference(_) | ExprKind::Template(_) => Vec::new(),
            ExprKind::List(items) | ExprKind::Call(_, items) | ExprKind::Operation(_, items) => items.iter().collect(),
            ExprKind::Object(object) => {
                let computed = object.computed.iter().flat_map(|(key, value)| [key, value]);
                object.fields.values().map(|field| &field.value).chain(computed).collect()
            }
            ExprKind::Invoke(invoke) => invoke.arguments.iter().chain(invoke.target.options.values()).collect(),
            ExprKind::Method(method) => [&method.receiver].into_iter().chain(&method.arguments).collect(),
            ExprKind::For(each) => each.header.exprs().chain(&each.key).chain([&each.value]).collect(),
        }
    }

    /// Returns the place of the value of a field, or of the whole expression if the field is computed.
    pub fn field_span(&self, key: &str) -> Span {
        let field = if let ExprKind::Object(object) = &self.kind { object.fields.get(key) } else { None };
        field.map_or(self.span, |field| field.value.span)
    }

    /// Visits this expression and those inside it, children before their parent.
    pub fn walk<'a>(&'a self, visit: &mut dyn FnMut(&'a Expr)) {
        self.children().into_iter().for_each(|child| child.walk(visit));
        visit(self);
    }

    /// Returns each `${…}` of a string expression.
    pub fn all_accesses(&self) -> Vec<&Access> {
        match &self.kind {
            ExprKind::Reference(access) => vec![access],
            ExprKind::Template(parts) => parts.iter().filter_map(Part::as_access).collect(),
            _ => Vec::new(),
        }
    }

    /// Returns those that do not start at a local.
    pub fn accesses(&self) -> Vec<&Access> {
        self.all_accesses().into_iter().filter(|access| !access.is_local).collect()
    }
}

impl Part {
    pub fn as_access(&self) -> Option<&Access> {
        if let Self::Access(access) = self { Some(access) } else { None }
    }
}

impl Expr {
    /// Returns the note of a `notImplemented`, if it rejects a value of the config.
    pub fn as_config_error(&self) -> Option<&str> {
        let ExprKind::Literal(note) = &self.kind else { return None };
        note.as_str().filter(|note| note.starts_with(super::INVALID_CONFIG))
    }
}
