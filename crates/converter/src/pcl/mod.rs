//! The part of PCL, Pulumi's intermediate language, that converted programs use.

mod print;
mod text;

pub(crate) use print::print;
pub(crate) use text::text;

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Term {
    /// No value, which the translator may omit from a list or an object. It prints as `null`.
    Null,
    /// A null that is data.
    JsonNull,
    Boolean(bool),
    Number(String),
    /// Use [`text()`] for a string from a template.
    String(String),
    Interpolation(Vec<Term>),
    Name(String),
    List(Vec<Term>),
    Object(Vec<(String, Term)>),
    Attribute(Box<Term>, String),
    Index(Box<[Term; 2]>),
    Call(&'static str, Vec<Term>),
    /// The condition and both branches.
    Choice(Box<[Term; 3]>),
    Operation(Operator, Vec<Term>),
    Not(Box<Term>),
    /// A list without its null items.
    Present(Vec<Term>),
    /// A map from each string of a list to itself.
    Keyed(Box<Term>),
    /// The values of a map, as a list.
    Values(Box<Term>),
    /// From a list of objects, the second property of those whose first property equals the string.
    Matching(Box<Term>, [&'static str; 2], String),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Operator {
    Equal,
    NotEqual,
    Less,
    And,
    Or,
}

pub(crate) struct Declaration {
    pub comments: Vec<String>,
    pub body: Body,
}

pub(crate) enum Body {
    Local(String, Term),
    Block { keyword: &'static str, labels: Vec<String>, attributes: Vec<(String, Term)>, options: Vec<(String, Term)> },
}

impl Term {
    pub fn string(text: impl Into<String>) -> Self {
        Self::String(text.into())
    }

    pub fn name(name: impl Into<String>) -> Self {
        Self::Name(name.into())
    }

    pub fn choice(condition: Self, then: Self, otherwise: Self) -> Self {
        Self::Choice(Box::new([condition, then, otherwise]))
    }

    pub fn joined_by(operator: Operator, operands: Vec<Self>) -> Self {
        <[Self; 1]>::try_from(operands).map_or_else(|operands| Self::Operation(operator, operands), |[only]| only)
    }

    /// Calls a function of the provider.
    pub fn invoke(function: &str, arguments: Vec<(&str, Self)>) -> Self {
        let arguments = arguments.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
        let module = if function.contains(':') { "" } else { "index:" };
        let token = Self::String(format!("aws-native:{module}{function}"));
        Self::Call("invoke", vec![token, Self::Object(arguments)])
    }

    /// A value that fails when the program runs.
    pub fn placeholder(note: &str) -> Self {
        Self::Call("notImplemented", vec![Self::String(comment_text(note).replace(['\n', '$', '%'], " "))])
    }

    pub fn attribute(self, name: &str) -> Self {
        Self::Attribute(Box::new(self), name.to_owned())
    }

    pub fn index(self, key: Self) -> Self {
        Self::Index(Box::new([self, key]))
    }

    /// Converts a number or an untyped value. PCL has no function for that, and `"${x}"` is `x` itself.
    pub fn into_string(self) -> Self {
        Self::Call("join", vec![Self::string(""), Self::List(vec![self])])
    }

    /// Undoes [`Self::into_string`], where the context converts the value anyway.
    pub fn unconverted(self) -> Self {
        if let Self::Call("join", arguments) = &self
            && let [_, Self::List(items)] = arguments.as_slice()
            && let [only] = items.as_slice()
        {
            return only.clone();
        }
        self
    }

    /// Turns a plain value into an output. It would also remove the mark of a secret.
    pub fn into_output(self) -> Self {
        Self::Call("unsecret", vec![Self::Call("secret", vec![self])])
    }

    /// Applies an operation inside each branch of a choice: `f(c ? a : b)` becomes `c ? f(a) : f(b)`.
    ///
    /// The TypeScript generator omits the parentheses around a choice that is the receiver of a method.
    pub fn in_branches(self, operation: &dyn Fn(Self) -> Self) -> Self {
        let Self::Choice(operands) = self else { return operation(self) };
        let [condition, then, otherwise] = *operands;
        Self::choice(condition, then.in_branches(operation), otherwise.in_branches(operation))
    }

    /// Whether this term or one inside it passes a test.
    pub fn any(&self, test: &mut dyn FnMut(&Self) -> bool) -> bool {
        let children: &[Self] = match self {
            _ if test(self) => return true,
            Self::Object(entries) => return entries.iter().any(|(_, value)| value.any(test)),
            Self::Null | Self::JsonNull | Self::Boolean(_) | Self::Number(_) | Self::String(_) | Self::Name(_) => &[],
            Self::Interpolation(terms)
            | Self::List(terms)
            | Self::Call(_, terms)
            | Self::Operation(_, terms)
            | Self::Present(terms) => terms,
            Self::Attribute(term, _)
            | Self::Not(term)
            | Self::Keyed(term)
            | Self::Values(term)
            | Self::Matching(term, ..) => std::slice::from_ref(term),
            Self::Index(terms) => &terms[..],
            Self::Choice(terms) => &terms[..],
        };
        children.iter().any(|child| child.any(test))
    }

    pub fn negated(self) -> Self {
        match self {
            Self::Boolean(value) => Self::Boolean(!value),
            Self::Not(operand) => *operand,
            Self::Operation(Operator::Equal, operands) => Self::Operation(Operator::NotEqual, operands),
            Self::Operation(Operator::NotEqual, operands) => Self::Operation(Operator::Equal, operands),
            other => Self::Not(Box::new(other)),
        }
    }
}

/// Removes whatever could end a comment in a target language, except `\n`, at which the generators start a new one.
///
/// JavaScript ends a line at U+2028, `*/` ends the comment of a component's input, and Java decodes `\u000a` anywhere.
pub(crate) fn comment_text(text: &str) -> String {
    let ends_line = |it: char| it != '\n' && (it.is_control() || matches!(it, '\u{2028}' | '\u{2029}'));
    let text = text.replace(ends_line, " ").replace("*/", "* /").replace("\\u", "\\ u");
    text.trim().lines().map(str::trim_end).collect::<Vec<_>>().join("\n")
}
