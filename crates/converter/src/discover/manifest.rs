//! `discovery.json`, which lists the resources of a generated program, so that the import adds no others.

use std::collections::HashSet;
use std::path::Path;

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use value::{Map, Value};

use super::found::Found;
use crate::diagnostic::{Diagnostic, error};
use crate::stack_config::IMPORT_COMMAND;
use crate::withheld::{Earlier, Record};

pub(super) const FILE: &str = "discovery.json";
const VERSION: u32 = 1;

#[derive(Serialize, Deserialize)]
pub(super) struct Manifest {
    version: u32,
    pub account: String,
    pub region: String,
    /// The flags of the conversion, for messages.
    pub filters: Vec<String>,
    pub resources: Vec<Entry>,
    /// The config key of each withheld input. A stored manifest may have none.
    #[serde(default)]
    pub config: Option<Record>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct Entry {
    pub name: String,
    pub r#type: String,
    pub id: String,
    pub checksum: String,
    /// The number of the import guard that it depends on. A stored manifest may have none.
    #[serde(default)]
    pub guard: Option<u32>,
}

impl Entry {
    pub fn new(name: &str, found: &Found, inputs: &Map, guard: u32) -> Self {
        let (name, id) = (name.to_owned(), found.identifier.clone());
        Self { name, r#type: found.type_name().to_owned(), id, checksum: checksum(inputs), guard: Some(guard) }
    }
}

impl Manifest {
    pub fn new(account: &str, region: &str, filters: Vec<String>, resources: Vec<Entry>) -> Self {
        Self {
            version: VERSION,
            account: account.to_owned(),
            region: region.to_owned(),
            filters,
            resources,
            config: None,
        }
    }

    /// Returns the config keys of the program. `current` has its resources as AWS has them now.
    pub fn keys(&self, current: &[Entry]) -> Earlier {
        if let Some(record) = &self.config {
            return Earlier::Recorded(record.clone());
        }
        let earlier: HashSet<_> = self.resources.iter().map(|it| (&it.name, &it.checksum)).collect();
        let unchanged = current.iter().filter(|it| earlier.contains(&(&it.name, &it.checksum)));
        Earlier::Numbered(unchanged.map(|it| it.name.clone()).collect())
    }

    /// Fails if the program is for another account or region, where the same ids would be other resources.
    pub fn require_place(&self, account: &str, region: &str) -> Result<(), Diagnostic> {
        if self.account == account && self.region == region {
            return Ok(());
        }
        let message =
            format!("according to {FILE}, the program is for account {} and region {}", self.account, self.region);
        Err(error(None, message, "select them with --profile and --region, or convert into a new directory"))
    }

    /// Returns the names of the resources that the user has not removed from the program in `directory`.
    pub fn declared_in(&self, directory: &Path) -> HashSet<&str> {
        crate::load::declared::among(&self.resources.iter().map(|entry| entry.name.as_str()).collect(), directory)
    }

    pub fn import_command(&self) -> String {
        self.command(IMPORT_COMMAND)
    }

    pub fn convert_command(&self) -> String {
        self.command("pulumi convert --from cloudformation --language LANGUAGE --out . -- --force")
    }

    fn command(&self, start: &str) -> String {
        let flags = self.filters.iter().map(|flag| shlex::try_quote(flag).unwrap_or_default());
        Vec::from_iter([start.into(), "--discover".into()].into_iter().chain(flags)).join(" ")
    }

    pub fn parse(text: &str) -> Result<Self, Diagnostic> {
        let help = "restore the file; without it, a new conversion may rename resources";
        match serde_json::from_str::<Self>(text) {
            Ok(manifest) if manifest.version == VERSION => Ok(manifest),
            Ok(_) => Err(error(None, format!("{FILE} is from a newer converter"), "upgrade the converter")),
            Err(cause) => Err(error(None, format!("{FILE} is damaged: {cause}"), help)),
        }
    }

    pub fn text(&self) -> String {
        serde_json::to_string_pretty(self).unwrap_or_default() + "\n"
    }
}

/// A digest of a short secret would give it away, so secrets do not count.
pub(super) fn checksum(inputs: &Map) -> String {
    fn hide(value: &mut Value) {
        if value.is_secret() || value.is_unknown() {
            *value = Value::Null;
        }
        value.each_child_mut(hide);
    }
    let mut inputs = Value::from(inputs.clone());
    hide(&mut inputs);
    hex::encode(&Sha256::digest(value::json::to_json(&inputs).unwrap_or_default().to_string())[..8])
}
