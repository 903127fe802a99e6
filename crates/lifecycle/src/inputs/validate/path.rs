//! Property paths for validation messages.

use value::{PropertyPath, Segment};

/// The steps from the inputs to a value.
#[derive(Debug, Clone, Default)]
pub(super) struct Path<'a>(Vec<Step<'a>>);

#[derive(Debug, Clone, Copy)]
pub(super) enum Step<'a> {
    /// A declared property.
    Member(&'a str),
    /// A map key or an undeclared property.
    Key(&'a str),
    /// A key inside a secret, which no path shows.
    SecretKey(&'a str),
    Index(usize),
}

const HIDDEN: &str = "[secret]";

impl<'a> Step<'a> {
    pub(super) fn key(key: &'a str, is_secret: bool) -> Self {
        if is_secret { Self::SecretKey(key) } else { Self::Key(key) }
    }
}

impl<'a> Path<'a> {
    pub(super) fn push(&mut self, step: Step<'a>) {
        self.0.push(step);
    }

    pub(super) fn pop(&mut self) {
        self.0.pop();
    }

    /// Formats the path for an error as the Go provider does: `/` before a declared property, `.` before a key.
    pub(super) fn for_error(&self) -> String {
        self.joined("/")
    }

    /// Formats the path for a warning.
    pub(super) fn for_warning(&self) -> String {
        self.joined(".")
    }

    fn joined(&self, before_member: &str) -> String {
        let mut path = String::new();
        for step in &self.0 {
            let separator = match step {
                _ if path.is_empty() => "",
                Step::Member(_) => before_member,
                Step::Key(_) | Step::SecretKey(_) => ".",
                Step::Index(_) => "",
            };
            path.push_str(separator);
            match step {
                Step::Member(name) | Step::Key(name) => path.push_str(name),
                Step::SecretKey(_) => path.push_str(HIDDEN),
                Step::Index(index) => path.push_str(&format!("[{index}]")),
            }
        }
        path
    }

    /// The names and keys, without the positions in lists. It includes secret keys, so it must not be printed.
    pub(super) fn without_indexes(&self) -> String {
        let names = self.0.iter().filter_map(|step| match step {
            Step::Member(name) | Step::Key(name) | Step::SecretKey(name) => Some(name),
            Step::Index(_) => None,
        });
        format!("{:?}", Vec::from_iter(names))
    }

    /// The path in Pulumi's syntax.
    pub(super) fn property(&self) -> String {
        let segments = self.0.iter().map(|step| match step {
            Step::Member(name) | Step::Key(name) => Segment::Key((*name).to_owned()),
            Step::SecretKey(_) => Segment::Key(HIDDEN.to_owned()),
            Step::Index(index) => Segment::Index(*index),
        });
        segments.collect::<PropertyPath>().to_string()
    }
}
