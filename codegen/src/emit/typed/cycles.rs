//! Finds the fields of recursive types that must be boxed.

use foldhash::HashSet;
use metadata::model::{self, Type};

/// Returns (container, contained) pairs of type indices that break every cycle. Lists and maps already break cycles.
pub(super) fn boxed(types: &[model::ObjectType]) -> HashSet<(u32, u32)> {
    let contained: Vec<Vec<u32>> = types
        .iter()
        .map(|object| {
            let mut contained = Vec::new();
            for property in &object.properties {
                inline_objects(&property.ty, &mut contained);
            }
            contained
        })
        .collect();
    let mut boxed = HashSet::default();
    let mut state = vec![State::New; types.len()];
    for start in 0..types.len() {
        if state.get(start) == Some(&State::New) {
            walk(start, &contained, &mut state, &mut boxed);
        }
    }
    boxed
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    New,
    /// On the current search path.
    Open,
    Done,
}

/// Depth-first search with an explicit stack, because the path can include every type.
fn walk(start: usize, contained: &[Vec<u32>], state: &mut [State], boxed: &mut HashSet<(u32, u32)>) {
    let mut stack = vec![(start, 0_usize)];
    state[start] = State::Open;
    while let Some((at, next)) = stack.last_mut() {
        let Some(&target) = contained.get(*at).and_then(|list| list.get(*next)) else {
            state[*at] = State::Done;
            stack.pop();
            continue;
        };
        *next += 1;
        match state.get(target as usize) {
            Some(State::Open) => {
                boxed.insert((u32::try_from(*at).unwrap_or(u32::MAX), target));
            }
            Some(State::New) => {
                state[target as usize] = State::Open;
                stack.push((target as usize, 0));
            }
            Some(State::Done) | None => {}
        }
    }
}

/// Collects the object types stored inline in `ty`.
fn inline_objects(ty: &Type, found: &mut Vec<u32>) {
    match ty {
        Type::Object(index) => found.push(*index),
        Type::Union(arms) => arms.iter().for_each(|arm| inline_objects(arm, found)),
        Type::Any
        | Type::Boolean
        | Type::Integer
        | Type::Number
        | Type::String
        | Type::Enum(_)
        | Type::Array(_)
        | Type::Map(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_field_per_cycle_is_boxed() {
        let list = |ty: Type| Type::Array(Box::new(ty));
        check("no cycle", &[&[Type::Object(1)], &[Type::String]], &[]);
        check("itself", &[&[Type::Object(0)]], &[(0, 0)]);
        check("by way of another", &[&[Type::Object(1)], &[Type::Object(0)]], &[(1, 0)]);
        check("through a list", &[&[list(Type::Object(1))], &[Type::Object(0)]], &[]);
        check("in a union", &[&[Type::Union(vec![Type::String, Type::Object(0)])]], &[(0, 0)]);
        check(
            "two cycles",
            &[&[Type::Object(1), Type::Object(2)], &[Type::Object(0)], &[Type::Object(0)]],
            &[(1, 0), (2, 0)],
        );
        check("no such type", &[&[Type::Object(7)]], &[]);
    }

    #[track_caller]
    fn check(what: &str, types: &[&[Type]], expected: &[(u32, u32)]) {
        let types: Vec<_> = types
            .iter()
            .map(|members| model::ObjectType {
                token: String::new(),
                properties: members
                    .iter()
                    .map(|ty| model::Property { ty: ty.clone(), ..model::Property::default() })
                    .collect(),
            })
            .collect();
        assert_eq!(boxed(&types), expected.iter().copied().collect(), "{what}");
    }
}
