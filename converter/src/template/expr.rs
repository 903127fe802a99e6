//! Values and intrinsic functions.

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
    /// The current item of [`super::Resource::for_each`].
    Item,
    /// Strings without a separator: `Fn::Sub`, `Fn::Join` of a written list, or text around a dynamic reference.
    Concat(Vec<Expr>),
    /// `Fn::Join` of a list that is computed or has conditional items.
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
    /// A value that has no equivalent, with a note for the reader. Its warning is already reported.
    Placeholder(String),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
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
    Secret { id: Expr, selector: String },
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
