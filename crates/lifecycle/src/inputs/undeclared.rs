//! Finds the inputs that a type's metadata lacks, and that a newer schema may have.

use metadata::view::{Properties, Property, Type};
use value::{Map, Value};

use super::python_keys;
use crate::model::names::is_reserved;
use crate::model::union;

/// Where inputs come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// An output counts as lacking, because AWS may have made it an input.
    Program,
    /// Earlier providers stored outputs among the inputs, and names in another case.
    State,
}

/// Returns the top-level input that holds each such value, once for each.
pub fn find(properties: Properties, inputs: &Map, origin: Origin) -> Vec<&str> {
    let walk = Walk { origin, is_in_union: false };
    let own = inputs.iter().filter(|(name, _)| !is_reserved(name));
    own.flat_map(|(name, value)| std::iter::repeat_n(name.as_str(), walk.member(properties, name, value))).collect()
}

#[derive(Clone, Copy)]
struct Walk {
    origin: Origin,
    /// Python's SDK does not translate the keys there.
    is_in_union: bool,
}

impl Walk {
    fn member(self, properties: Properties, name: &str, value: &Value) -> usize {
        match self.property(properties, name) {
            Some(property) => self.value(value, property.ty()),
            None => usize::from(!value.unsecret().is_null()),
        }
    }

    fn property(self, properties: Properties, name: &str) -> Option<Property> {
        let name = if self.is_in_union { python_keys::sdk_name(properties, name).unwrap_or(name) } else { name };
        let is_respelled = |it: &Property| [it.name(), it.cfn_name()].iter().any(|own| own.eq_ignore_ascii_case(name));
        match self.origin {
            Origin::Program => properties.get(name).filter(|property| property.input()),
            Origin::State => properties.get(name).or_else(|| properties.iter().find(is_respelled)),
        }
    }

    fn value(self, value: &Value, ty: Type) -> usize {
        match (ty, value.unsecret()) {
            (Type::Object(object), Value::Object(members)) if !object.properties().is_empty() => {
                let properties = object.properties();
                members.iter().map(|(name, member)| self.member(properties, name, member)).sum()
            }
            (Type::Array(element), Value::Array(items)) => items.iter().map(|it| self.value(it, element.get())).sum(),
            (Type::Map(element), Value::Object(members)) => {
                members.values().map(|it| self.value(it, element.get())).sum()
            }
            // An untyped arm takes what the others lack.
            (Type::Union(arms), plain @ (Value::Object(_) | Value::Array(_)))
                if !arms.iter().any(|arm| matches!(arm, Type::Any)) =>
            {
                let covering = plain.as_object().and_then(|_| python_keys::arm_of(arms, plain));
                Self { is_in_union: true, ..self }.value(plain, covering.unwrap_or_else(|| union::choose(arms, plain)))
            }
            _ => 0,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_values_that_need_a_newer_schema_are_found() {
        let key = json!([{"AttributeName": "id", "KeyType": "HASH"}]);
        let rule = json!({"status": "Enabled", "glow": 1, "hue": 2});
        let twice = "lifecycleConfiguration lifecycleConfiguration";
        for (token, inputs, of_program, of_state) in [
            ("sqs:Queue", json!({"glow": 1, "hue": null, "__listed2": 1, "delaySeconds": 1}), "glow", "glow"),
            ("sqs:Queue", json!({"redriveAllowPolicy": {"redrivePermission": "denyAll"}}), "", ""),
            ("sqs:Queue", json!({"arn": "a", "KMSMasterKeyId": "k"}), "KMSMasterKeyId arn", ""),
            ("s3:Bucket", json!({"lifecycleConfiguration": {"rules": [rule]}}), twice, twice),
            ("lambda:Function", json!({"environment": {"variables": {"glow": "1"}}}), "", ""),
            ("dynamodb:Table", json!({"keySchema": key}), "", ""),
            ("dynamodb:Table", json!({"keySchema": [{"attribute_name": "id", "key_type": "HASH"}]}), "", ""),
        ] {
            let resource = generated::resource(&format!("aws-native:{token}")).unwrap_or_else(|| unreachable!());
            let Value::Object(inputs) = value::json::from_json(&inputs) else { unreachable!() };
            for (origin, expected) in [(Origin::Program, of_program), (Origin::State, of_state)] {
                assert_eq!(find(resource.properties(), &inputs, origin).join(" "), expected, "{token} {origin:?}");
            }
        }
    }
}
