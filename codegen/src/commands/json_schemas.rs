//! The `json-schemas` command.

use anyhow::Result;

use super::console::Console;
use super::files;
use super::workspace::Workspace;

pub fn write(workspace: &Workspace, console: &Console) -> Result<()> {
    let folder = workspace.json_schemas();
    let schemas = codegen::json_schemas::all();
    for (name, text) in &schemas {
        files::write_file(&folder.join(name), text.as_bytes())?;
    }
    console.summary(&format!("{}: {} JSON schemas", folder.display(), schemas.len()));
    Ok(())
}
