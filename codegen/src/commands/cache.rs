//! Skips a run whose options, inputs and outputs match the previous run's stamp.

use anyhow::Result;
use codegen::emit::OutputFile;

use super::console::Console;
use super::output::Destination;
use super::stamp::{self, Files, Paths, Stamp};
use super::summary::Summary;
use super::workspace::Workspace;
use super::{InputArgs, inputs, output, ownership};

/// Prefixes the stamp keys that are relative to the checkout rather than the output folder.
const CHECKOUT: &str = "checkout:";

pub struct Cache<'a> {
    dest: Destination<'a>,
    options: String,
    /// `None` if the run cannot be cached.
    inputs: Option<Files>,
}

impl<'a> Cache<'a> {
    pub fn new(workspace: &Workspace, input: &InputArgs, dest: Destination<'a>, options: String) -> Result<Self> {
        let known = Stamp::read(dest.folder).map(|stamp| stamp.inputs).unwrap_or_default();
        let mut cache = Self { dest, options, inputs: Some(known) };
        cache.rescan(workspace, input)?;
        Ok(cache)
    }

    /// Updates the fingerprints of the inputs.
    pub fn rescan(&mut self, workspace: &Workspace, input: &InputArgs) -> Result<()> {
        if let Some(known) = &self.inputs {
            self.inputs = inputs::list(workspace, input)?.map(|paths| stamp::scan(&paths, known));
        }
        Ok(())
    }

    pub fn disable(&mut self) {
        self.inputs = None;
    }

    /// Returns the previous run's summary if its outputs are still current.
    pub fn lookup(&self, console: &Console) -> Result<Option<Summary>> {
        let Some(inputs) = &self.inputs else { return Ok(None) };
        let Destination { folder, checkout } = self.dest;
        let is_match = |last: &Stamp| last.options == self.options && stamp::is_same(&last.inputs, inputs);
        let matching_stamp = || Stamp::read(folder).filter(is_match);
        if matching_stamp().is_none() {
            return Ok(None);
        }
        let _lock = ownership::lock(folder, console)?;
        // Another run may have held the lock and changed the outputs.
        let Some(last) = matching_stamp() else { return Ok(None) };
        let path = |key: &str| key.strip_prefix(CHECKOUT).map_or_else(|| folder.join(key), |path| checkout.join(path));
        let paths: Paths = last.outputs.keys().map(|key| (key.clone(), path(key))).collect();
        let outputs = stamp::scan(&paths, &last.outputs);
        let has_orphans = output::files_in_output_folders(folder)?.iter().any(|path| !outputs.contains_key(path));
        if has_orphans || !stamp::is_same(&outputs, &last.outputs) {
            return Ok(None);
        }
        // Store the file metadata so that the next run can skip hashing.
        Stamp::new(last.options, inputs.clone(), outputs, last.summary.clone()).write(folder)?;
        stamp::touch(folder)?;
        Ok(Some(last.summary))
    }

    /// Records a finished run. The caller must hold the folder's lock.
    pub fn store(self, files: &[OutputFile], committed: &[OutputFile], summary: &Summary) -> Result<()> {
        let Some(mut inputs) = self.inputs else { return Ok(()) };
        let mut outputs: Files =
            files.iter().map(|file| (file.path.clone(), stamp::of_contents(&file.bytes))).collect();
        for file in committed {
            let fingerprint = stamp::of_contents(&file.bytes);
            // These files are also inputs, and their new contents produce the same outputs.
            if let Some(input) = self.dest.checkout.join(&file.path).to_str().and_then(|path| inputs.get_mut(path)) {
                *input = fingerprint.clone();
            }
            outputs.insert(format!("{CHECKOUT}{}", file.path), fingerprint);
        }
        Stamp::new(self.options, inputs, outputs, summary.clone()).write(self.dest.folder)
    }
}
