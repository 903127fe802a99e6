//! The path of the value being decoded, tracked on the stack and only formatted for errors.

use value::{PropertyPath, Segment};

#[derive(Clone, Copy)]
pub(super) enum Step<'a> {
    Key(&'a str),
    Index(usize),
}

#[derive(Clone, Copy)]
pub(super) struct Location<'a> {
    parent: Option<&'a Location<'a>>,
    step: Step<'a>,
    depth: usize,
}

impl<'a> Location<'a> {
    /// The location of a top-level property.
    pub(super) fn root(key: &'a str) -> Self {
        Self { parent: None, step: Step::Key(key), depth: 2 }
    }

    /// The location of a child value.
    pub(super) fn to<'b>(&'b self, step: Step<'b>) -> Location<'b> {
        Location { parent: Some(self), step, depth: self.depth + 1 }
    }

    /// The nesting depth, where the root object is 1.
    pub(super) fn depth(&self) -> usize {
        self.depth
    }

    /// The nearest property name.
    pub(super) fn key(&self) -> &str {
        let mut location = self;
        loop {
            match (location.step, location.parent) {
                (Step::Key(key), _) => return key,
                (Step::Index(_), Some(parent)) => location = parent,
                (Step::Index(_), None) => return "",
            }
        }
    }

    /// Formats the path, eliding the middle if it is long.
    pub(super) fn path(&self) -> String {
        const SHOWN: usize = 8;
        let mut segments = Vec::new();
        let mut next = Some(self);
        while let Some(location) = next {
            segments.push(match location.step {
                Step::Key(key) => Segment::from(key),
                Step::Index(index) => Segment::from(index),
            });
            next = location.parent;
        }
        segments.reverse();
        match segments.len() > 2 * SHOWN {
            false => PropertyPath::from(segments).to_string(),
            true => {
                let tail = PropertyPath::from(segments.split_off(segments.len() - SHOWN));
                segments.truncate(SHOWN);
                format!("{}…{tail}", PropertyPath::from(segments))
            }
        }
    }
}
