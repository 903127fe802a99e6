//! Applies JSON Patch (RFC 6902) as Cloud Control does: atomically, with optional leading slashes, and comparing
//! numbers by value.

use json_patch::PatchOperation;
use serde_json::Value;

use crate::codec::json;

/// Limits the serialized result, which `copy` could double with every operation.
const MAX_RESULT_BYTES: usize = 1 << 20;

/// Limits the data that one patch may copy, traverse or shift, and thereby its running time. Ordinary patches stay far
/// below it.
const MAX_WORK_BYTES: usize = 16 << 20;

/// The number of shifted array elements that count as one byte of work.
const SHIFTS_PER_BYTE: usize = 4;

/// Applies a patch document. Errors name the operation, path and reason, but never a value.
pub(crate) fn apply(document: &str, model: &Value) -> Result<Value, String> {
    let mut operations = match json::parse(document) {
        Ok(Value::Array(operations)) => operations,
        Ok(_) => return Err("Invalid patch update: the patch document is not an array of operations".to_owned()),
        Err(error) => return Err(format!("Invalid patch update: the patch document is {error}")),
    };
    let mut patched = Patched { model: model.clone(), size: size(model), work: 0 };
    for (index, operation) in operations.iter_mut().enumerate() {
        add_leading_slashes(operation);
        patched.apply(operation).map_err(|reason| {
            let string_field = |field: &str| operation.get(field).and_then(Value::as_str).unwrap_or("?").to_owned();
            format!(
                "Invalid patch update: operation {index} ({} {}) {reason}",
                string_field("op"),
                string_field("path")
            )
        })?;
    }
    Ok(patched.model)
}

/// Splits a path into unescaped segments. The leading slash is optional.
pub(crate) fn steps(path: &str) -> Vec<String> {
    let path = path.strip_prefix('/').unwrap_or(path);
    let steps = path.split('/').map(cfn::unescape_token);
    steps.filter(|_| !path.is_empty()).collect()
}

fn add_leading_slashes(operation: &mut Value) {
    for field in ["path", "from"] {
        if let Some(Value::String(path)) = operation.get_mut(field)
            && !path.is_empty()
            && !path.starts_with('/')
        {
            path.insert(0, '/');
        }
    }
}

/// A model being patched, with its resource usage.
struct Patched {
    model: Value,
    /// The approximate serialized size in bytes.
    size: usize,
    /// The bytes copied, traversed and shifted so far.
    work: usize,
}

impl Patched {
    fn apply(&mut self, operation: &Value) -> Result<(), String> {
        // Discard serde's message, which may quote secrets.
        let operation: PatchOperation = serde::Deserialize::deserialize(operation)
            .map_err(|_| "is not a valid operation of RFC 6902".to_owned())?;
        match &operation {
            PatchOperation::Test(test) => {
                let found = self.model.pointer(test.path.as_str()).ok_or("failed: there is no value at the path")?;
                let is_equal = json::equal(found, &test.value);
                return if is_equal { Ok(()) } else { Err("failed: the value differs".to_owned()) };
            }
            PatchOperation::Add(add) => self.charge_add(add.path.as_str(), &add.value)?,
            PatchOperation::Replace(replace) => {
                self.credit_removal(replace.path.as_str());
                self.charge_value(replace.path.as_str(), &Footprint::of(&replace.value))?;
            }
            PatchOperation::Remove(remove) => {
                self.charge_shift(remove.path.as_str())?;
                self.credit_removal(remove.path.as_str());
            }
            PatchOperation::Copy(copy) => self.charge_copy(copy.from.as_str(), copy.path.as_str())?,
            PatchOperation::Move(moved) => {
                let (from, path) = (moved.from.as_str(), moved.path.as_str());
                if path.starts_with(&format!("{from}/")) {
                    return Err("cannot move a value into itself".to_owned());
                }
                self.charge_shift(from)?;
                self.charge_copy(from, path)?;
                self.credit_removal(from);
            }
        }

        json_patch::patch(&mut self.model, &[operation]).map_err(|error| format!("cannot be applied: {}", error.kind))
    }

    /// Accounts for copying `from` to `path`. A missing source is reported when the operation is applied.
    fn charge_copy(&mut self, from: &str, path: &str) -> Result<(), String> {
        self.model.pointer(from).map(Footprint::of).map_or(Ok(()), |footprint| self.charge_insert(path, &footprint))
    }

    fn charge_add(&mut self, path: &str, value: &Value) -> Result<(), String> {
        self.charge_insert(path, &Footprint::of(value))
    }

    /// Accounts for an insertion, which replaces an object property or shifts array elements.
    fn charge_insert(&mut self, path: &str, footprint: &Footprint) -> Result<(), String> {
        self.charge_shift(path)?;
        if !parent(&self.model, path).is_some_and(Value::is_array) {
            self.credit_removal(path);
        }
        self.charge_value(path, footprint)
    }

    /// Checks a new value against the limits before it is added.
    fn charge_value(&mut self, path: &str, footprint: &Footprint) -> Result<(), String> {
        self.charge_work(footprint.size)?;
        if footprint.depth > 0 && path_depth(path) + footprint.depth > json::DEPTH_LIMIT {
            return Err(format!("makes the model {}", json::JsonError::TooDeep));
        }
        self.size += footprint.size + name_size(path);
        if self.size > MAX_RESULT_BYTES {
            return Err(format!("makes the model larger than {MAX_RESULT_BYTES} bytes"));
        }
        Ok(())
    }

    fn credit_removal(&mut self, path: &str) {
        if let Some(value) = self.model.pointer(path) {
            self.size = self.size.saturating_sub(Footprint::of(value).size + name_size(path));
        }
    }

    /// Accounts for shifting the elements of the parent array.
    fn charge_shift(&mut self, path: &str) -> Result<(), String> {
        let elements = parent(&self.model, path).and_then(Value::as_array).map_or(0, Vec::len);
        self.charge_work(elements / SHIFTS_PER_BYTE)
    }

    fn charge_work(&mut self, work: usize) -> Result<(), String> {
        self.work += work;
        if self.work > MAX_WORK_BYTES {
            return Err(format!(
                "exceeds the limit of {MAX_WORK_BYTES} copied or moved bytes per patch; split the patch"
            ));
        }
        Ok(())
    }
}

fn parent<'m>(model: &'m Value, path: &str) -> Option<&'m Value> {
    model.pointer(path.rsplit_once('/')?.0)
}

fn path_depth(path: &str) -> usize {
    path.bytes().filter(|byte| *byte == b'/').count()
}

/// Estimates the overhead of a property: name, quotes, colon and comma.
fn name_size(path: &str) -> usize {
    path.rsplit('/').next().unwrap_or_default().len() + 4
}

/// The serialized size and nesting depth of a value.
struct Footprint {
    size: usize,
    depth: usize,
}

impl Footprint {
    fn of(value: &Value) -> Footprint {
        Footprint { size: size(value), depth: json::depth(value, json::DEPTH_LIMIT) }
    }
}

/// Returns the serialized size in bytes.
fn size(value: &Value) -> usize {
    struct Counted(usize);
    impl std::io::Write for Counted {
        fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
            self.0 += bytes.len();
            Ok(bytes.len())
        }
        fn flush(&mut self) -> std::io::Result<()> {
            Ok(())
        }
    }
    let mut counted = Counted(0);
    // Serializing a `Value` to a counter cannot fail.
    let _ = serde_json::to_writer(&mut counted, value);
    counted.0
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn patches_apply_fully_or_not_at_all() {
        let model = json!({"A": 1, "L": [1, 2], "O": {"x/y": {"z": true}}});
        for (document, expected) in [
            (json!([]), Ok(model.clone())),
            (
                json!([{"op": "replace", "path": "A", "value": 2}]),
                Ok(json!({"A": 2, "L": [1, 2], "O": {"x/y": {"z": true}}})),
            ),
            (
                json!([{"op": "add", "path": "/L/-", "value": 3}, {"op": "remove", "path": "/O"}]),
                Ok(json!({"A": 1, "L": [1, 2, 3]})),
            ),
            (
                json!([{"op": "test", "path": "/A", "value": 1.0}, {"op": "move", "from": "/A", "path": "/B"}]),
                Ok(json!({"B": 1, "L": [1, 2], "O": {"x/y": {"z": true}}})),
            ),
            (
                json!([{"op": "copy", "from": "/O/x~1y", "path": "/O/c"}, {"op": "remove", "path": "/O/x~1y"}]),
                Ok(json!({"A": 1, "L": [1, 2], "O": {"c": {"z": true}}})),
            ),
            (json!([{"op": "add", "path": "", "value": {"N": 1}}]), Ok(json!({"N": 1}))),
            (json!([{"op": "replace", "path": "/None", "value": 1}]), Err("(replace /None) cannot be applied")),
            (
                json!([{"op": "remove", "path": "/A"}, {"op": "test", "path": "/A", "value": 1}]),
                Err("operation 1 (test /A) failed: there is no value"),
            ),
            (json!([{"op": "test", "path": "/A", "value": "1"}]), Err("failed: the value differs")),
            (json!([{"op": "add", "path": "/L/5", "value": 1}]), Err("cannot be applied")),
            (json!([{"op": "move", "from": "/O", "path": "/O/in"}]), Err("cannot move a value into itself")),
            (json!([{"op": "frob", "path": "/A"}]), Err("not a valid operation")),
            (json!({"op": "add"}), Err("not an array")),
        ] {
            match (apply(&document.to_string(), &model), expected) {
                (Ok(patched), Ok(expected)) => assert_eq!(patched, expected, "{document}"),
                (Err(text), Err(part)) => assert!(text.contains(part), "{document}: {text}"),
                (result, expected) => assert_eq!(result, expected.map_err(str::to_owned), "{document}"),
            }
        }
    }

    #[test]
    fn a_patch_cannot_grow_a_model_without_bound() {
        let copy = r#"{"op":"copy","from":"","path":"/A"}"#;
        let document = format!("[{}]", vec![copy; 300].join(","));
        let text = apply(&document, &json!({"A": "x".repeat(1000), "B": "y".repeat(1000)}));
        assert!(matches!(&text, Err(text) if text.contains("makes the model")), "{text:?}");
        assert!(apply("not json \"secret\"", &json!({})).is_err_and(|text| !text.contains("secret")));
    }

    #[test]
    fn work_per_patch_is_bounded() {
        let model = json!({"A": vec!["x"; 60_000], "L": [], "D": {"E": {}}});
        let long: Vec<u32> = (0..60_000).collect();
        let lists = json!({"A": long, "B": [1]});
        for (about, operation, model) in [
            ("copies over each other", r#"{"op":"copy","from":"/A","path":"/L"}"#, &model),
            ("copies that stay", r#"{"op":"copy","from":"/A","path":"/L/-"}"#, &model),
            ("inserts", r#"{"op":"add","path":"/A/0","value":1}"#, &lists),
            ("moves within a list", r#"{"op":"move","from":"/A/0","path":"/A/-"}"#, &lists),
            (
                "moves down and up",
                r#"{"op":"move","from":"/A","path":"/D/E/A"},{"op":"move","from":"/D/E/A","path":"/A"}"#,
                &model,
            ),
            ("values that are replaced", r#"{"op":"add","path":"/L","value":[]}"#, &model),
        ] {
            let document = format!("[{}]", vec![operation; 6_000].join(","));
            let began = std::time::Instant::now();
            let outcome = apply(&document, model);
            let took = began.elapsed();
            assert!(took.as_secs() < 30, "{about}: {took:?}");
            match outcome {
                Ok(_) => assert_eq!(about, "values that are replaced"),
                Err(text) => {
                    let is_reported = text.contains("split the patch") || text.contains("makes the model larger");
                    assert!(is_reported, "{about}: {text}");
                }
            }
        }
    }

    #[test]
    fn limits_apply_to_the_result() {
        let nested = |depth: usize| (0..depth).fold(json!([]), |inner, _| json!([inner]));
        let add = |path: &str, value: Value| json!([{"op": "add", "path": path, "value": value}]).to_string();
        let deep = json!({"A": {"B": nested(100)}, "C": {"D": {}}});
        for (document, expected) in [
            (add("/A/B", nested(125)), None),
            (add("/A/B", nested(126)), Some("nested deeper than 128 levels")),
            (json!([{"op": "move", "from": "/A/B", "path": "/C/D/E"}]).to_string(), None),
            (json!([{"op": "copy", "from": "", "path": "/C/D/E"}]).to_string(), None),
            (
                json!([{"op": "copy", "from": "", "path": "/C/D/E"}, {"op": "move", "from": "/C", "path": "/A/B/-"}])
                    .to_string(),
                None,
            ),
            (
                json!(vec![json!({"op": "copy", "from": "", "path": "/C/D"}); 20]).to_string(),
                Some("nested deeper than 128 levels"),
            ),
        ] {
            let outcome = apply(&document, &deep).err();
            assert_eq!(outcome.is_some(), expected.is_some(), "{document}: {outcome:?}");
            assert!(outcome.is_none_or(|text| text.contains(expected.unwrap_or_default())), "{document}");
        }
        // Freed space is credited, so a large value can be replaced repeatedly.
        let value = "x".repeat(200_000);
        for operations in [
            json!([{"op": "replace", "path": "/V", "value": value}]),
            json!([{"op": "add", "path": "/V", "value": value}]),
            json!([{"op": "replace", "path": "/L/0", "value": value}]),
            json!([{"op": "remove", "path": "/L/0"}, {"op": "add", "path": "/L/0", "value": value}]),
            json!([{"op": "move", "from": "/V", "path": "/O/V"}, {"op": "move", "from": "/O/V", "path": "/V"}]),
            json!([{"op": "copy", "from": "/V", "path": "/O/V"}]),
        ] {
            let repeated: Vec<&Value> = (0..20).flat_map(|_| operations.as_array().unwrap()).collect();
            let model = json!({"V": value, "L": [1], "O": {}});
            let outcome = apply(&json!(repeated).to_string(), &model);
            assert!(outcome.is_ok(), "{:?}", outcome.err());
        }
    }
}
