//! Reads the output of `pulumi stack export`. No error quotes it, because it has the stack's values.

use std::path::Path;

use anyhow::{Context, Result, bail};
use serde_json::Value;

const HINT: &str = "write it with `pulumi stack export --file FILE`";

/// Returns the entries of the state.
pub fn read(path: &Path) -> Result<Vec<Value>> {
    let text = super::files::read_text(path).with_context(|| format!("{}: cannot read; {HINT}", path.display()))?;
    let mut export: Value =
        serde_json::from_str(&text).with_context(|| format!("{}: invalid JSON; {HINT}", path.display()))?;
    match export.get_mut("deployment").and_then(Value::as_object_mut).map(|it| it.remove("resources")) {
        Some(Some(Value::Array(resources))) => Ok(resources),
        Some(None) => Ok(Vec::new()),
        _ => bail!("{}: not an exported stack; {HINT}", path.display()),
    }
}
