//! Parses PCL files within limits.

use std::cell::Cell;
use std::collections::HashMap;
use std::rc::Rc;

use hcl_edit::structure::Body;

use super::backtracking::{MAX_NESTED_CHAINS, find_excess};
use crate::diagnostic::{Diagnostics, Result, Source, error};

/// The total size of the PCL of one conversion. The parser itself limits nesting to 64 levels.
const MAX_MEBIBYTES: usize = 16;

pub(crate) struct File {
    pub source: Rc<Source>,
    pub body: Body,
}

/// The directories of a PCL program.
pub(crate) trait Tree {
    /// Parses the PCL files that are directly in `directory`, a relative path without `.` and `..`.
    fn read(&self, directory: &str) -> Result<Vec<File>>;
}

/// Parses the files of one conversion, and limits their total size.
#[derive(Default)]
pub(crate) struct Reader {
    bytes: Cell<usize>,
}

impl Reader {
    pub fn parse(&self, source: Rc<Source>) -> Result<File> {
        self.bytes.set(self.bytes.get().saturating_add(source.text.len()));
        if self.bytes.get() > MAX_MEBIBYTES << 20 {
            let message = format!("with {}, the PCL is larger than the limit of {MAX_MEBIBYTES} MiB", source.name);
            return Err(error(None, message).help("move large values to files, or split the program"));
        }
        if let Some(offset) = find_excess(&source.text) {
            let message = format!("chains of operators are nested more than {MAX_NESTED_CHAINS} levels deep");
            return Err(error(source.span(offset, offset), message).help("move parts of the expression to variables"));
        }
        match hcl_edit::parser::parse_body(&source.text) {
            Ok(body) => Ok(File { source, body }),
            Err(cause) => {
                let offset = cause.location().offset().min(source.text.len());
                Err(error(source.span(offset, offset), format!("invalid PCL: {}", cause.message()))
                    .help("correct the file, or report this to the tool that generated it"))
            }
        }
    }
}

/// PCL by file name, as `GenerateProgram` receives it.
pub(crate) struct InMemory<'a> {
    pub files: &'a HashMap<String, String>,
    pub reader: Reader,
    pub diagnostics: &'a Diagnostics,
}

impl Tree for InMemory<'_> {
    fn read(&self, directory: &str) -> Result<Vec<File>> {
        let is_child = |name: &str| name.rsplit_once('/').map_or("", |(parent, _)| parent) == directory;
        let mut files: Vec<_> = self.files.iter().filter(|(name, _)| is_child(name)).collect();
        files.sort();
        files.into_iter().map(|(name, text)| self.reader.parse(self.diagnostics.add_source(name, text))).collect()
    }
}
