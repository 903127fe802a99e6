//! Runs `expand.py`, which describes the response.

use std::io::{self, Seek as _, Write as _};
use std::process::{Command, Output};

use crate::diagnostic::{Diagnostic, Location, error};
use crate::document::{self, Node};

const SCRIPT: &str = include_str!("expand.py");
const INTERPRETER: &str = if cfg!(windows) { "python" } else { "python3" };
const DEFAULT_REGION: &str = "us-east-1";
const PROCESSED_TEMPLATE: &str = "convert the deployed stack with `--stack NAME`, or the output of \
    `aws cloudformation get-template --stack-name NAME --template-stage Processed --query TemplateBody`";

/// Returns the response of the script. `at` is the location of the transform.
pub(super) fn translate(template: &Node, region: Option<&str>, at: &Location) -> Result<Node, Diagnostic> {
    let output =
        run(template, region).map_err(|cause| missing(at, &format!("failed to run {INTERPRETER}: {cause}")))?;
    if !output.status.success() {
        let stderr = String::from_utf8_lossy(&output.stderr);
        let cause = stderr.lines().last().map_or_else(|| output.status.to_string(), str::to_owned);
        let help =
            format!("check the template with `sam validate`, upgrade aws-sam-translator, or {PROCESSED_TEMPLATE}");
        return Err(error(at, format!("the SAM translator failed: {cause}"), help));
    }
    let unusable = |cause: &str| {
        error(at, format!("failed to read the output of the SAM translator: {cause}"), PROCESSED_TEMPLATE)
    };
    let response =
        document::read(&at.file, &output.stdout, &mut Default::default()).map_err(|cause| unusable(&cause.message))?;
    if let Some(cause) = response.get("missing") {
        return Err(missing(at, cause.text()?));
    }
    if response.get("template").or(response.get("errors")).is_none() {
        return Err(unusable("it has no template"));
    }
    Ok(response)
}

fn missing(at: &Location, cause: &str) -> Diagnostic {
    error(
        at,
        format!("a SAM template needs AWS's translator, which is not installed ({cause})"),
        format!("run `pip install aws-sam-translator` in an active virtual environment, or {PROCESSED_TEMPLATE}"),
    )
}

fn run(template: &Node, region: Option<&str>) -> io::Result<Output> {
    // Unlike a pipe, a file cannot block this thread if the script ends early.
    let mut input = tempfile::tempfile()?;
    input.write_all(document::to_json(template, false).as_bytes())?;
    input.rewind()?;
    // The translator creates a boto3 session only for its region, which must not depend on the user's profile.
    Command::new(INTERPRETER)
        .args(["-c", SCRIPT])
        .env("AWS_DEFAULT_REGION", region.unwrap_or(DEFAULT_REGION))
        .env_remove("AWS_PROFILE")
        .env_remove("AWS_DEFAULT_PROFILE")
        .stdin(input)
        .output()
}
