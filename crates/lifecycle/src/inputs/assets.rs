//! Replaces Pulumi assets in inputs with their content, because Cloud Control accepts only JSON.
//!
//! Check does this, so the state records the content and an edited file shows up as a changed string.

use std::io;

use value::{AssetSource, Map, PropertyPath, Segment, Value};

use crate::model::requests::CheckFailure;

/// Cloud Control limits a desired state to 256 Ki characters, each of up to four bytes.
const MAX_ASSET_BYTES: u64 = 1024 * 1024;
const USE_S3: &str = "upload it with the resource aws-native:s3:BucketObject, and pass that resource's `bucket` and `key`, for \
                      example as code.s3Bucket and code.s3Key; the published SDKs lack it, so in TypeScript or Python use \
                      `BucketObject` or `functionCode` (`function_code`) from the companion package aws-native-extras";

/// Reads up to the given number of bytes from the start of the file at a path.
type ReadFile = fn(&str, u64) -> io::Result<Vec<u8>>;

/// Inlines every asset, and returns a failure for each asset or archive that cannot be inlined.
pub fn inline(inputs: &mut Map, read_file: ReadFile) -> Vec<CheckFailure> {
    let mut inliner = Inliner { read_file, path: PropertyPath::default(), failures: Vec::new() };
    inputs.iter_mut().for_each(|(name, value)| inliner.visit_child(name.as_str(), value));
    inliner.failures
}

struct Inliner {
    read_file: ReadFile,
    path: PropertyPath,
    failures: Vec<CheckFailure>,
}

impl Inliner {
    fn visit(&mut self, value: &mut Value) {
        match value {
            Value::Asset(asset) => match content(&asset.source, self.read_file) {
                Ok(content) => *value = content.into(),
                Err(problem) => self.fail(&problem),
            },
            Value::Archive(_) => self.fail(&format!("an archive cannot be sent inline; {USE_S3}")),
            Value::Secret(inner) => self.visit(inner),
            Value::Array(items) => items.iter_mut().enumerate().for_each(|(index, item)| self.visit_child(index, item)),
            Value::Object(entries) => entries.iter_mut().for_each(|(key, entry)| self.visit_child(key.as_str(), entry)),
            _ => {}
        }
    }

    fn visit_child(&mut self, segment: impl Into<Segment>, value: &mut Value) {
        self.path.push(segment);
        self.visit(value);
        self.path.pop();
    }

    fn fail(&mut self, problem: &str) {
        let property = self.path.to_string();
        self.failures.push(CheckFailure::invalid(&property, format!("{property}: {problem}")));
    }
}

fn content(source: &AssetSource, read_file: ReadFile) -> Result<String, String> {
    match source {
        AssetSource::Text(content) => Ok(content.clone()),
        AssetSource::Path(path) => file_content(path, read_file),
        AssetSource::Uri(_) | AssetSource::Elided => {
            Err("a remote asset cannot be sent inline; use a file asset or a string".to_owned())
        }
    }
}

fn file_content(path: &str, read_file: ReadFile) -> Result<String, String> {
    let bytes = read_file(path, MAX_ASSET_BYTES + 1).map_err(|error| {
        format!("failed to read the asset: {error}; check its path, which is relative to the program")
    })?;
    if bytes.len() as u64 > MAX_ASSET_BYTES {
        return Err(format!("the asset is larger than 1 MiB; {USE_S3}"));
    }
    let content =
        String::from_utf8(bytes).map_err(|_| format!("the asset is not UTF-8 text; save it as UTF-8, or {USE_S3}"))?;
    Ok(content.trim_start_matches('\u{feff}').to_owned())
}
