//! Tracks the position of a compared value in the inputs, for property transforms that read other properties.

use super::transforms::Transforms;

/// A path segment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step<'p> {
    /// A property name or map key.
    Key(&'p str),
    /// An array index.
    Index(usize),
}

/// A position in one operation's inputs, built as a linked list on the stack.
#[derive(Debug, Clone, Copy)]
pub struct InputPath<'p> {
    transforms: Option<&'p Transforms<'p>>,
    path: Path<'p>,
}

#[derive(Debug, Clone, Copy)]
enum Path<'p> {
    From(&'p [Step<'p>]),
    Below(&'p Path<'p>, Step<'p>),
}

impl<'p> InputPath<'p> {
    /// No position: the value is not an input, or is compared without property transforms.
    pub const NOWHERE: InputPath<'static> = InputPath { transforms: None, path: Path::From(&[]) };

    /// The root of inputs.
    pub(crate) fn root(transforms: &'p Transforms<'p>) -> Self {
        Self::at(transforms, &[])
    }

    /// Returns the position at `steps` from the root.
    pub(crate) fn at(transforms: &'p Transforms<'p>, steps: &'p [Step<'p>]) -> Self {
        Self { transforms: Some(transforms), path: Path::From(steps) }
    }

    /// Descends by one segment.
    pub(crate) fn step<'b>(&'b self, step: Step<'b>) -> InputPath<'b> {
        InputPath { transforms: self.transforms, path: Path::Below(&self.path, step) }
    }

    /// Descends to a property or map entry.
    pub(crate) fn key<'b>(&'b self, key: &'b str) -> InputPath<'b> {
        self.step(Step::Key(key))
    }

    /// Descends to an array element.
    pub(crate) fn index(&self, index: usize) -> InputPath<'_> {
        self.step(Step::Index(index))
    }

    pub(super) fn transforms(&self) -> Option<&'p Transforms<'p>> {
        self.transforms
    }

    /// Returns the inputs' transforms and the path from the root.
    pub(super) fn transforms_and_steps(&self) -> Option<(&'p Transforms<'p>, Vec<Step<'p>>)> {
        let transforms = self.transforms?;
        let mut steps = Vec::new();
        let mut path = self.path;
        while let Path::Below(above, step) = path {
            steps.push(step);
            path = *above;
        }
        if let Path::From(root) = path {
            steps.extend(root.iter().rev().copied());
        }
        steps.reverse();
        Some((transforms, steps))
    }
}

/// The positions of both compared values.
#[derive(Debug, Clone, Copy)]
pub(crate) struct At<'p> {
    /// The first value.
    pub(crate) first: InputPath<'p>,
    /// The second value.
    pub(crate) second: InputPath<'p>,
}

impl<'p> At<'p> {
    /// Neither position is known.
    pub(crate) const NOWHERE: At<'static> = At { first: InputPath::NOWHERE, second: InputPath::NOWHERE };

    /// The positions for comparing an input with a live value.
    pub(crate) fn live(first: InputPath<'p>) -> Self {
        Self { first, second: InputPath::NOWHERE }
    }

    /// Descends to `key` on both sides.
    pub(crate) fn key<'b>(&'b self, key: &'b str) -> At<'b> {
        At { first: self.first.key(key), second: self.second.key(key) }
    }

    /// Descends to an element on each side.
    pub(crate) fn indexes(&self, first: usize, second: usize) -> At<'_> {
        At { first: self.first.index(first), second: self.second.index(second) }
    }

    /// Descends to an element that either side may lack.
    pub(crate) fn elements(&self, first: Option<usize>, second: Option<usize>) -> At<'_> {
        At {
            first: first.map_or(InputPath::NOWHERE, |index| self.first.index(index)),
            second: second.map_or(InputPath::NOWHERE, |index| self.second.index(index)),
        }
    }
}

#[cfg(test)]
mod tests {
    use value::Map;

    use super::super::transforms::Constants;
    use super::*;

    #[test]
    fn steps_start_at_the_root() {
        let resource: metadata::view::Resource =
            metadata::encode(&metadata::model::Resource::default()).expect("a well-formed model").leak().into();
        let inputs = Map::new();
        let transforms = Transforms::of(resource, &inputs, Constants::Refused);
        let begin = [Step::Key("a"), Step::Index(1)];
        let at = InputPath::at(&transforms, &begin);
        let (below, name) = (at.key("b"), "c".to_owned());
        let leaf = below.key(&name);
        let steps = leaf.index(2).transforms_and_steps().map(|(_, steps)| steps);
        let expected = vec![Step::Key("a"), Step::Index(1), Step::Key("b"), Step::Key("c"), Step::Index(2)];
        assert_eq!(steps, Some(expected));
        assert!(InputPath::NOWHERE.key("a").transforms_and_steps().is_none());
    }
}
