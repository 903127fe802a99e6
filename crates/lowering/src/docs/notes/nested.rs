//! Carries the notes on paths to the properties of nested types.
//!
//! A type has one description but can occur at several paths, in several resources. A note that is true of only some of
//! them is qualified.

use std::collections::{BTreeSet, HashMap, HashSet};

use metadata::model::{Resource, Type};

use super::facts::Facts;
use super::scope::{Note, Scope};

/// The scopes in which inputs use each object type, by token.
pub(super) struct Uses<'f>(HashMap<&'f str, Vec<Scope<'f>>>);

impl<'f> Uses<'f> {
    pub(super) fn of(resources: impl Iterator<Item = (&'f Resource, &'f Facts)>) -> Self {
        let mut uses: HashMap<_, Vec<_>> = HashMap::new();
        for (resource, facts) in resources {
            let (root, mut visited) = (facts.scope(), HashSet::new());
            let inputs = resource.properties.iter().filter(|property| property.input);
            let mut stack: Vec<_> = inputs.map(|input| (&input.ty, root.enter(&input.name))).collect();
            while let Some((ty, scope)) = stack.pop() {
                match ty {
                    Type::Array(element) | Type::Map(element) => stack.push((element, scope.enter("*"))),
                    Type::Union(arms) => stack.extend(arms.iter().map(|arm| (arm, scope.clone()))),
                    Type::Object(index) => {
                        // Paths only get shorter, so a recursive type soon repeats a scope.
                        if let Some(object) = resource.types.get(*index as usize)
                            && visited.insert((*index, scope.clone()))
                        {
                            stack.extend(object.properties.iter().map(|inner| (&inner.ty, scope.enter(&inner.name))));
                            uses.entry(object.token.as_str()).or_default().push(scope);
                        }
                    }
                    Type::Any | Type::Boolean | Type::Integer | Type::Number | Type::String | Type::Enum(_) => {}
                }
            }
        }
        Self(uses)
    }

    /// Returns the sentences for a property of an object type.
    pub(super) fn notes(&self, token: &str, name: &str) -> String {
        let by_use: Vec<_> = self.0.get(token).into_iter().flatten().map(|scope| scope.enter(name).notes()).collect();
        let distinct: BTreeSet<&Note> = by_use.iter().flatten().copied().collect();
        let (always, sometimes): (Vec<_>, Vec<_>) =
            distinct.into_iter().partition(|note| by_use.iter().all(|notes| notes.contains(note)));
        let qualifier = (!sometimes.is_empty()).then_some("Depending on the enclosing input:");
        let sentences =
            always.into_iter().map(Note::text).chain(qualifier).chain(sometimes.into_iter().map(Note::text));
        sentences.collect::<Vec<_>>().join(" ")
    }
}
