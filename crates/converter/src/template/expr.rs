//! Values and intrinsic functions.

use std::fmt;

use crate::diagnostic::Location;

#[derive(Debug, Clone)]
pub(crate) struct Expr {
    pub at: Location,
    pub kind: ExprKind,
}

#[derive(Debug, Clone)]
pub(crate) enum ExprKind {
    /// `AWS::NoValue`, which removes the property or list item.
    NoValue,
    /// A written null, which is data in free-form JSON.
    Null,
    Boolean(bool),
    /// In JSON syntax.
    Number(String),
    String(String),
    List(Vec<Expr>),
    Object(Vec<(String, Expr)>),
    Parameter(String),
    Pseudo(Pseudo),
    /// `Ref` of the resource with this name.
    Ref(String),
    /// `Fn::GetAtt` of a resource and an attribute, which may contain dots.
    Attribute(String, String),
    ComputedAttribute(String, Box<Expr>),
    /// The current item of [`super::Resource::for_each`].
    Item,
    /// Strings without a separator, as from `Fn::Sub`, `Fn::Join` of a written list or text around a dynamic reference.
    Concat(Vec<Expr>),
    /// `Fn::Join` of a list that is computed or has items that may be absent.
    Join(String, Box<Expr>),
    Split(String, Box<Expr>),
    Select {
        index: Box<Expr>,
        list: Box<Expr>,
    },
    If {
        condition: Condition,
        then: Box<Expr>,
        otherwise: Box<Expr>,
    },
    FindInMap {
        mapping: String,
        keys: Box<[Expr; 2]>,
        default: Option<Box<Expr>>,
    },
    Base64(Box<Expr>),
    /// The block, the count and the number of host bits.
    Cidr(Box<[Expr; 3]>),
    /// The region, which is empty for that of the stack.
    GetAzs(Box<Expr>),
    ImportValue(Box<Expr>),
    Length(Box<Expr>),
    ToJsonString(Box<Expr>),
    /// `{{resolve:…}}`.
    Dynamic(Box<DynamicReference>),
    /// A value that the program cannot compute or must not contain, and reads from config.
    Supplied(Box<Supplied>),
    /// Stands for a value whose error is reported.
    Invalid,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Pseudo {
    AccountId,
    NotificationArns,
    Partition,
    Region,
    StackId,
    StackName,
    UrlSuffix,
}

#[derive(Debug, Clone)]
pub(crate) enum DynamicReference {
    /// `ssm` or `ssm-secure`. The name may end in `:VERSION`.
    Parameter { name: Expr, is_secure: bool },
    /// `secretsmanager`. `selector` is the rest after the secret id, such as `SecretString:password`.
    /// `fields` are its parts after `SecretString`: the JSON key, the version stage and the version id.
    Secret { id: Expr, selector: String, fields: Vec<Expr> },
}

#[derive(Debug, Clone)]
pub(crate) struct Supplied {
    /// Words for the key of the config.
    pub name: String,
    /// A noun phrase. Equal descriptions share their config.
    pub description: String,
    pub is_secret: bool,
    /// The only values that the program honors, or none if it honors any.
    pub values: Vec<String>,
}

impl Supplied {
    pub fn new(name: String, description: String, is_secret: bool) -> Self {
        Self { name, description, is_secret, values: Vec::new() }
    }
}

#[derive(Debug, Clone)]
pub(crate) enum Condition {
    Constant(bool),
    /// An entry of `Conditions`.
    Named(String),
    /// Compares the text of both values, so `1` equals `"1"`.
    Equals(Box<[Expr; 2]>),
    Not(Box<Condition>),
    And(Vec<Condition>),
    Or(Vec<Condition>),
}

impl Pseudo {
    pub const ALL: [(&str, Self); 7] = [
        ("AWS::AccountId", Self::AccountId),
        ("AWS::NotificationARNs", Self::NotificationArns),
        ("AWS::Partition", Self::Partition),
        ("AWS::Region", Self::Region),
        ("AWS::StackId", Self::StackId),
        ("AWS::StackName", Self::StackName),
        ("AWS::URLSuffix", Self::UrlSuffix),
    ];

    pub fn name(self) -> &'static str {
        Self::ALL.iter().find(|(_, pseudo)| *pseudo == self).map_or("", |(name, _)| name)
    }
}

impl Expr {
    /// Returns another expression at the same location.
    pub fn with(&self, kind: ExprKind) -> Self {
        Self { at: self.at.clone(), kind }
    }

    /// Returns the text of a constant scalar.
    pub fn constant(&self) -> Option<&str> {
        match &self.kind {
            ExprKind::String(text) | ExprKind::Number(text) => Some(text),
            ExprKind::Boolean(value) => Some(if *value { "true" } else { "false" }),
            _ => None,
        }
    }

    /// Returns the entries of a written mapping, and none for other values.
    pub fn entries(&self) -> &[(String, Self)] {
        if let ExprKind::Object(entries) = &self.kind { entries } else { &[] }
    }

    /// Whether the value is `AWS::NoValue`, or has it as a branch or a lookup's default. A parameter does not count.
    pub fn may_be_absent(&self) -> bool {
        match &self.kind {
            ExprKind::NoValue => true,
            ExprKind::If { then, otherwise, .. } => then.may_be_absent() || otherwise.may_be_absent(),
            ExprKind::FindInMap { default: Some(default), .. } => default.may_be_absent(),
            _ => false,
        }
    }

    /// Calls `visit` for this expression and all inside it, except those in conditions.
    pub fn walk<'e>(&'e self, visit: &mut dyn FnMut(&'e Self)) {
        visit(self);
        match &self.kind {
            ExprKind::List(items) | ExprKind::Concat(items) => items.iter().for_each(|item| item.walk(visit)),
            ExprKind::Object(entries) => entries.iter().for_each(|(_, value)| value.walk(visit)),
            ExprKind::Join(_, argument)
            | ExprKind::ComputedAttribute(_, argument)
            | ExprKind::Split(_, argument)
            | ExprKind::Base64(argument)
            | ExprKind::GetAzs(argument)
            | ExprKind::ImportValue(argument)
            | ExprKind::Length(argument)
            | ExprKind::ToJsonString(argument) => argument.walk(visit),
            ExprKind::Select { index: first, list: second } | ExprKind::If { then: first, otherwise: second, .. } => {
                first.walk(visit);
                second.walk(visit);
            }
            ExprKind::FindInMap { keys, default, .. } => {
                keys.iter().chain(default.as_deref()).for_each(|it| it.walk(visit));
            }
            ExprKind::Cidr(arguments) => arguments.iter().for_each(|argument| argument.walk(visit)),
            ExprKind::Dynamic(reference) => match &**reference {
                DynamicReference::Parameter { name, .. } => name.walk(visit),
                DynamicReference::Secret { id, fields, .. } => {
                    [id].into_iter().chain(fields).for_each(|it| it.walk(visit))
                }
            },
            ExprKind::NoValue
            | ExprKind::Null
            | ExprKind::Boolean(_)
            | ExprKind::Number(_)
            | ExprKind::String(_)
            | ExprKind::Parameter(_)
            | ExprKind::Pseudo(_)
            | ExprKind::Ref(_)
            | ExprKind::Attribute(..)
            | ExprKind::Item
            | ExprKind::Supplied(_)
            | ExprKind::Invalid => {}
        }
    }

    /// Replaces the expressions for which `replacement` has one, outermost first. It skips conditions, as [`Self::walk`] does.
    pub fn replace(&mut self, replacement: &mut dyn FnMut(&Self) -> Option<ExprKind>) {
        if let Some(kind) = replacement(self) {
            self.kind = kind;
            return;
        }

        let parts: Vec<&mut Self> = match &mut self.kind {
            ExprKind::List(items) | ExprKind::Concat(items) => items.iter_mut().collect(),
            ExprKind::Object(entries) => entries.iter_mut().map(|(_, value)| value).collect(),
            ExprKind::Join(_, argument)
            | ExprKind::ComputedAttribute(_, argument)
            | ExprKind::Split(_, argument)
            | ExprKind::Base64(argument)
            | ExprKind::GetAzs(argument)
            | ExprKind::ImportValue(argument)
            | ExprKind::Length(argument)
            | ExprKind::ToJsonString(argument) => vec![argument],
            ExprKind::Select { index: first, list: second } | ExprKind::If { then: first, otherwise: second, .. } => {
                vec![first, second]
            }
            ExprKind::FindInMap { keys, default, .. } => keys.iter_mut().chain(default.as_deref_mut()).collect(),
            ExprKind::Cidr(arguments) => arguments.iter_mut().collect(),
            ExprKind::Dynamic(reference) => match &mut **reference {
                DynamicReference::Parameter { name, .. } => vec![name],
                DynamicReference::Secret { id, fields, .. } => [id].into_iter().chain(fields).collect(),
            },
            _ => Vec::new(),
        };
        parts.into_iter().for_each(|part| part.replace(replacement));
    }

    /// Returns the names of the resources that the expression reads, in order and with repetitions.
    pub fn resources(&self) -> Vec<&str> {
        let mut names = Vec::new();
        self.walk(&mut |expr| {
            if let ExprKind::Ref(name) | ExprKind::Attribute(name, _) | ExprKind::ComputedAttribute(name, _) =
                &expr.kind
            {
                names.push(name.as_str());
            }
        });
        names
    }
}

impl Condition {
    /// Calls `visit` for this condition and all inside it. It does not follow names.
    pub fn walk<'c>(&'c self, visit: &mut dyn FnMut(&'c Self)) {
        visit(self);
        match self {
            Self::Not(operand) => operand.walk(visit),
            Self::And(operands) | Self::Or(operands) => operands.iter().for_each(|operand| operand.walk(visit)),
            Self::Equals(values) => values.iter().for_each(|value| {
                value.walk(&mut |expr| {
                    if let ExprKind::If { condition, .. } = &expr.kind {
                        condition.walk(visit);
                    }
                });
            }),
            Self::Constant(_) | Self::Named(_) => {}
        }
    }
}

/// Describes a string for comments and messages, in the syntax of `Fn::Sub`.
impl fmt::Display for Expr {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.kind {
            ExprKind::Concat(parts) => parts.iter().try_for_each(|part| part.fmt(formatter)),
            ExprKind::Parameter(name) | ExprKind::Ref(name) => write!(formatter, "${{{name}}}"),
            ExprKind::Pseudo(pseudo) => write!(formatter, "${{{}}}", pseudo.name()),
            ExprKind::Attribute(name, attribute) => write!(formatter, "${{{name}.{attribute}}}"),
            ExprKind::Dynamic(reference) => match &**reference {
                DynamicReference::Parameter { name, is_secure } => {
                    write!(formatter, "{{{{resolve:ssm{}:{name}}}}}", if *is_secure { "-secure" } else { "" })
                }
                DynamicReference::Secret { id, selector, .. } => {
                    let separator = if selector.is_empty() { "" } else { ":" };
                    write!(formatter, "{{{{resolve:secretsmanager:{id}{separator}{selector}}}}}")
                }
            },
            ExprKind::Select { index, list } if matches!(list.kind, ExprKind::GetAzs(_)) => {
                write!(formatter, "${{item {index} of Fn::GetAZs}}")
            }
            ExprKind::Supplied(supplied) => write!(formatter, "${{{}}}", supplied.description),
            _ => match self.constant() {
                Some(text) => formatter.write_str(text),
                None => write!(formatter, "${{the value at {}:{}}}", self.at.line, self.at.column),
            },
        }
    }
}
