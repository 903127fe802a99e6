//! Collects violations, worded as on AWS. Messages never contain values, which may be secret.

use serde_json::Value;

use super::scalar::found_type;

/// A location in the instance.
#[derive(Debug, Default)]
pub(crate) struct Location {
    steps: Vec<String>,
}

impl Location {
    pub(crate) fn root() -> Location {
        Location::default()
    }

    pub(crate) fn steps(&self) -> &[String] {
        &self.steps
    }

    /// Runs `check` with a segment appended.
    pub(crate) fn within<R>(&mut self, step: impl Into<String>, check: impl FnOnce(&mut Location) -> R) -> R {
        self.steps.push(step.into());
        let result = check(self);
        self.steps.pop();
        result
    }
}

impl std::fmt::Display for Location {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("#")?;
        self.steps.iter().try_for_each(|step| write!(f, "/{}", cfn::escape_token(step)))
    }
}

/// Maps message fragments to schema keywords, for metrics.
const KEYWORD_BY_MESSAGE: [(&str, &str); 17] = [
    ("expected type: ", "type"),
    ("required key [", "required"),
    ("extraneous key [", "additionalProperties"),
    ("expected minLength: ", "minLength"),
    ("expected maxLength: ", "maxLength"),
    ("expected minimum item count: ", "minItems"),
    ("expected maximum item count: ", "maxItems"),
    ("array items are not unique", "uniqueItems"),
    ("expected at least one array item", "contains"),
    ("minimum size: ", "minProperties"),
    ("maximum size: ", "maxProperties"),
    ("property [", "dependencies"),
    ("only ", "allOf"),
    ("no subschema matched", "anyOf"),
    ("subschemas matched instead of one", "oneOf"),
    ("failed validation constraint for keyword [pattern]", "pattern"),
    ("failed validation constraint for keyword [", "other"),
];

/// Returns the violated keywords in a validation message, with `other` for those that are not tracked separately.
/// Empty for any other kind of message.
pub(crate) fn keywords(message: &str) -> Vec<&'static str> {
    let Some((_, lines)) = message.split_once("Model validation failed (") else { return Vec::new() };
    let keyword = |line: &str| {
        let (_, what) = line.split_once(": ")?;
        KEYWORD_BY_MESSAGE.iter().find(|(text, _)| what.contains(text)).map(|(_, keyword)| *keyword)
    };
    lines.lines().filter_map(keyword).collect()
}

/// Further violations are only counted, since the message is truncated at 2,048 characters.
const MAX_DESCRIBED: usize = 64;

/// The violations of one check, in the order in which they were found.
#[derive(Debug, Default)]
pub(crate) struct Violations {
    lines: Vec<String>,
    count: usize,
}

impl Violations {
    pub(crate) fn is_empty(&self) -> bool {
        self.count == 0
    }

    pub(crate) fn len(&self) -> usize {
        self.count
    }

    pub(crate) fn add(&mut self, location: &Location, what: std::fmt::Arguments<'_>) {
        self.count += 1;
        if self.lines.len() < MAX_DESCRIBED {
            self.lines.push(format!("{location}: {what}"));
        }
    }

    pub(crate) fn append(&mut self, other: Violations) {
        self.count += other.count;
        self.lines.extend(other.lines);
        self.lines.truncate(MAX_DESCRIBED);
    }

    pub(crate) fn keyword(&mut self, location: &Location, keyword: &str) {
        self.add(location, format_args!("failed validation constraint for keyword [{keyword}]"));
    }

    pub(crate) fn wrong_type(&mut self, location: &Location, expected: &str, value: &Value) {
        let expected = match expected {
            "string" => "String",
            "integer" => "Integer",
            "number" => "Number",
            "boolean" => "Boolean",
            "array" => "JSONArray",
            "object" => "JSONObject",
            "null" => "Null",
            other => other,
        };
        self.add(location, format_args!("expected type: {expected}, found: {}", found_type(value)));
    }

    pub(crate) fn some_of(&mut self, location: &Location, matching: usize, all: usize) {
        self.add(location, format_args!("only {matching} subschema matches out of {all}"));
    }

    pub(crate) fn none_of(&mut self, location: &Location, all: usize) {
        self.add(location, format_args!("no subschema matched out of the total {all} subschemas"));
    }

    pub(crate) fn not_one_of(&mut self, location: &Location, matching: usize) {
        self.add(location, format_args!("{matching} subschemas matched instead of one"));
    }

    /// Returns one line per violation, up to `MAX_DESCRIBED`, or `None` if there are none.
    pub(crate) fn text(&self) -> Option<String> {
        (self.count > 0).then(|| self.lines.join("\n"))
    }

    pub(crate) fn into_result(self) -> Result<(), String> {
        self.text().map_or(Ok(()), |text| Err(format!("Model validation failed ({text})")))
    }
}

#[cfg(test)]
mod tests {
    use super::keywords;

    #[test]
    fn violated_keywords_are_extracted_from_messages() {
        let message = "Model validation failed (#/A: expected type: String, found: Integer\n#: required key [property [x]] not found\n\
                       #/B: failed validation constraint for keyword [pattern]\n#/C: failed validation constraint for keyword [enum])";
        assert_eq!(keywords(message), ["type", "required", "pattern", "other"]);
        assert_eq!(keywords("The type 'X' cannot be found."), [] as [&str; 0]);
    }
}
