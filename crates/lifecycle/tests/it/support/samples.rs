//! Samples that set every property of a resource type.

use std::collections::HashSet;

use metadata::view::{Properties, Property, Resource, Type};
use value::{Map, Value};

const MAX_ARMS: usize = 32;
/// Guards against types that require themselves.
const MAX_DEPTH: usize = 24;

/// One sample for each arm that a union of the type has, at least one.
pub fn samples_of(resource: Resource, wanted: fn(Property) -> bool) -> impl Iterator<Item = Map> {
    let mut arms = 1;
    let mut arm = 0;
    std::iter::from_fn(move || {
        if arm == arms {
            return None;
        }
        let mut sampler = Sampler { arm, arms: 1, visited: HashSet::new(), wanted, depth: 0 };
        let sample = sampler.props(resource.properties(), wanted);
        // Another arm may lead to unions with more or fewer arms.
        arms = arms.max(sampler.arms);
        assert!(arms <= MAX_ARMS, "{}: a union with {arms} arms", resource.token());
        arm += 1;
        Some(sample)
    })
}

struct Sampler {
    /// The arm to take in each union, modulo its arm count.
    arm: usize,
    /// The largest arm count seen.
    arms: usize,
    /// Object types already expanded in full. Later occurrences get only required properties, which keeps recursive
    /// types finite.
    visited: HashSet<usize>,
    wanted: fn(Property) -> bool,
    depth: usize,
}

impl Sampler {
    fn props(&mut self, properties: Properties, wanted: impl Fn(Property) -> bool) -> Map {
        let chosen = properties.iter().filter(|property| wanted(*property));
        chosen
            .filter_map(|property| Some((property.name().to_owned(), self.value(property.name(), property.ty())?)))
            .collect()
    }

    /// A value of the type; `None` below the deepest level.
    fn value(&mut self, name: &str, ty: Type) -> Option<Value> {
        Some(match ty {
            Type::Any => Value::object([("UPPERKey", Value::object([("n", 1.0.into()), ("aB", true.into())]))]),
            Type::Boolean => true.into(),
            Type::Integer => 9_007_199_254_740_992.0.into(),
            Type::Number => 1.5.into(),
            Type::String => format!("{name}-v").into(),
            Type::Enum(values) => values.iter().next().unwrap_or("text").into(),
            Type::Array(element) => Value::Array(vec![self.value(name, element.get())?]),
            Type::Map(element) => Value::object([("Key-1/a~b", self.value(name, element.get())?)]),
            Type::Object(object) if object.properties().is_empty() => Value::object([("UPPERKey", "v".into())]),
            Type::Object(object) => {
                if self.depth == MAX_DEPTH {
                    return None;
                }

                self.depth += 1;
                let (first, wanted) = (self.visited.insert(object.index()), self.wanted);
                let mut props = self.props(object.properties(), |field| wanted(field) && (first || field.required()));
                // A `mapKey` turns the list into a map, which no read returns: the input is write-only.
                if object.token() == "aws-native:apigatewayv2:RouteParameterConstraints" {
                    props.remove("mapKey");
                }
                self.depth -= 1;
                Value::Object(props)
            }
            Type::Union(arms) => {
                self.arms = self.arms.max(arms.len());
                let arm = arms.iter().cycle().nth(self.arm)?;
                self.value(name, arm)?
            }
        })
    }
}
