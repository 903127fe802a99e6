//! The `compiler` runtime option: a command that prints the program.

use std::path::Path;
use std::process::Command;
use std::rc::Rc;

use super::files::add_source;
use crate::diagnostic::{Diagnostics, Result, Source, error};

pub(crate) struct Compiler {
    /// Split into words as a POSIX shell would, but not run by one.
    pub command: String,
    /// Variables for the command. Those of the host's own environment take precedence.
    pub environment: Vec<(&'static str, String)>,
}

impl Compiler {
    pub(super) fn run(&self, directory: &Path, diagnostics: &Diagnostics) -> Result<Rc<Source>> {
        let failed = |cause: &str| {
            error(None, format!("compiler `{}` failed: {}", self.command, cause.trim_end()))
                .help("check `runtime.options.compiler` in Pulumi.yaml")
        };
        let words = shlex::split(&self.command).unwrap_or_default();
        let (program, arguments) =
            words.split_first().ok_or_else(|| failed("the command is empty or has an open quote"))?;
        let output = Command::new(if program.contains('/') { directory.join(program) } else { program.into() })
            .args(arguments)
            .current_dir(directory)
            .envs(self.environment.iter().cloned())
            .envs(std::env::vars_os())
            .output()
            .map_err(|cause| failed(&cause.to_string()))?;
        if !output.status.success() {
            return Err(failed(&format!("{}\n{}", output.status, String::from_utf8_lossy(&output.stderr))));
        }
        add_source(&format!("<output of {program}>"), &output.stdout, diagnostics)
    }
}
