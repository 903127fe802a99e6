//! The type that a property expects, and CloudFormation's conversions of constants to it.

use metadata::view::{Properties, Property, Type};

use crate::document::is_number;
use crate::pcl::{self, Term};
use crate::template::{Expr, ExprKind};

#[derive(Clone)]
pub(super) enum Shape {
    /// Free-form JSON, whose keys and scalars stay as written.
    Any,
    Boolean,
    Integer,
    Number,
    String,
    List(Box<Shape>),
    Map(Box<Shape>),
    Object(Properties),
    Union(Vec<Shape>),
}

impl From<Type> for Shape {
    fn from(ty: Type) -> Self {
        match ty {
            Type::Any => Self::Any,
            Type::Boolean => Self::Boolean,
            Type::Integer => Self::Integer,
            Type::Number => Self::Number,
            Type::String | Type::Enum(_) => Self::String,
            Type::Array(item) => Self::List(Box::new(item.get().into())),
            Type::Map(value) => Self::Map(Box::new(value.get().into())),
            Type::Object(object) if object.properties().is_empty() => Self::Any,
            Type::Object(object) => Self::Object(object.properties()),
            Type::Union(arms) => Self::Union(arms.iter().map(Self::from).collect()),
        }
    }
}

impl Shape {
    pub fn strings() -> Self {
        Self::List(Box::new(Self::String))
    }

    pub fn is_numeric(&self) -> bool {
        matches!(self, Self::Integer | Self::Number)
    }

    /// Returns the arm of a union that fits a written value best. Other shapes return themselves.
    pub fn arm(&self, value: &Expr) -> &Self {
        match self {
            Self::Union(arms) => arms.iter().rev().max_by_key(|arm| arm.fit(value)).map_or(self, |arm| arm.arm(value)),
            _ => self,
        }
    }

    /// Scores this shape as a union's arm for a value. Higher is better, and 0 means that nothing matches.
    fn fit(&self, value: &Expr) -> usize {
        // An object that declares every key beats a map, which beats an object that declares only some, however many.
        // Both leave room for the lists around them.
        const ALL_KEYS_DECLARED: usize = usize::MAX / 2;
        const ANY_KEYS: usize = usize::MAX / 4;
        // A scalar's own type beats free-form JSON, which beats a conversion, such as that of "1" to an integer.
        const SAME_SCALAR: usize = 3;
        const FREE_FORM: usize = 2;
        const CONVERTIBLE: usize = 1;
        // Added to the score of the contents: the number of declared keys, or the fit of the first element.
        const SAME_CONTAINER: usize = 1;

        match (self, &value.kind) {
            (Self::Union(arms), _) => arms.iter().map(|arm| arm.fit(value)).max().unwrap_or_default(),
            (_, ExprKind::If { then, otherwise, .. }) => self.fit(then).max(self.fit(otherwise)),
            (Self::Object(properties), ExprKind::Object(entries)) => {
                let known = entries.iter().filter(|(key, _)| properties.get_cfn(key).is_some()).count();
                if known == entries.len() { ALL_KEYS_DECLARED } else { SAME_CONTAINER + known }
            }
            (Self::Any | Self::Map(_), ExprKind::Object(_)) => ANY_KEYS,
            (Self::List(item), ExprKind::List(items)) => {
                SAME_CONTAINER + items.first().map_or(CONVERTIBLE, |first| item.fit(first))
            }
            (Self::Boolean, ExprKind::Boolean(_))
            | (Self::Integer | Self::Number, ExprKind::Number(_))
            | (Self::String, ExprKind::String(_)) => SAME_SCALAR,
            (Self::Any, _) => FREE_FORM,
            _ => value.constant().and_then(|text| self.scalar(text)).map_or(0, |_| CONVERTIBLE),
        }
    }

    /// Converts the text of a scalar, or returns `None` if it is not a value of this shape.
    pub fn scalar(&self, text: &str) -> Option<Term> {
        match self {
            Self::Any | Self::String => Some(pcl::text(vec![Term::string(text)])),
            Self::Boolean => text.trim().to_ascii_lowercase().parse().ok().map(Term::Boolean),
            Self::Integer | Self::Number => {
                let text = text.trim();
                match (text.parse::<i64>(), text.parse::<f64>()) {
                    (Ok(integer), _) => Some(Term::Number(integer.to_string())),
                    _ if is_number(text) && matches!(self, Self::Number) => Some(Term::Number(text.to_owned())),
                    (_, Ok(number))
                        if number.is_finite() && (matches!(self, Self::Number) || number.fract() == 0.0) =>
                    {
                        Some(Term::Number(number.to_string()))
                    }
                    _ => None,
                }
            }
            Self::List(_) | Self::Map(_) | Self::Object(_) | Self::Union(_) => None,
        }
    }

    /// Describes the shape for a message.
    pub fn noun(&self) -> &'static str {
        match self {
            Self::Boolean => "a boolean",
            Self::Integer => "an integer",
            Self::Number => "a number",
            Self::String => "a string",
            Self::List(_) => "a list",
            Self::Map(_) | Self::Object(_) => "a mapping",
            Self::Any | Self::Union(_) => "another type",
        }
    }
}

/// Finds a property by its name in a template. Older handlers of AWS ignore case.
pub(crate) fn find_property(properties: Properties, name: &str) -> Option<Property> {
    properties.get_cfn(name).or_else(|| properties.iter().find(|it| it.cfn_name().eq_ignore_ascii_case(name)))
}
