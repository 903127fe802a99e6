//! The profiles of the shared config and credentials files.

use std::collections::BTreeMap;
use std::io::ErrorKind;

use lifecycle::diagnostics::closest;

use super::ini::{self, Section};
use crate::identity::MissingCredentials;

/// The number of profile names that an error lists.
const MAX_LISTED_PROFILES: usize = 8;

/// Both files, merged.
#[derive(Default)]
pub(super) struct Profiles {
    profiles: BTreeMap<String, Section>,
    /// The other sections, such as `sso-session` and `services`, by header.
    sections: BTreeMap<String, Section>,
    /// The files that exist.
    paths: Vec<String>,
    missing_paths: Vec<String>,
    /// Warnings about unreadable files and malformed lines, which were ignored.
    pub(super) problems: Vec<String>,
}

/// A profile or another section. Empty values count as unset.
#[derive(Clone, Copy)]
pub(super) struct Profile<'a> {
    pub(super) name: &'a str,
    values: &'a Section,
}

impl<'a> Profile<'a> {
    pub(super) fn get(self, key: &str) -> Option<&'a str> {
        self.values.get(key).map(String::as_str).filter(|value| !value.is_empty())
    }

    pub(super) fn owned(self, key: &str) -> Option<String> {
        self.get(key).map(str::to_owned)
    }
}

impl Profiles {
    /// Reads both files. A missing or unreadable file counts as empty, and the credentials file takes precedence.
    pub(super) fn load(config_path: &str, credentials_path: &str) -> Self {
        let mut merged = Self::default();
        // Headers are sorted, so `[profile default]` replaces `[default]`.
        for (header, values) in merged.read(config_path) {
            match header.strip_prefix("profile ").or((header == "default").then_some("default")) {
                Some(name) => merged.profiles.insert(name.to_owned(), values),
                None => merged.sections.insert(header, values),
            };
        }
        for (header, values) in merged.read(credentials_path) {
            let target = match header.split_once(' ') {
                // The `profile` prefix is valid only in the config file.
                Some(("profile", _)) => continue,
                Some(("sso-session" | "services", _)) => &mut merged.sections,
                _ => &mut merged.profiles,
            };
            target.entry(header).or_default().extend(values);
        }
        merged
    }

    fn read(&mut self, path: &str) -> BTreeMap<String, Section> {
        let bytes = match std::fs::read(path) {
            Ok(bytes) => bytes,
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {
                self.missing_paths.push(path.to_owned());
                return BTreeMap::new();
            }
            Err(error) => {
                self.problems.push(format!("ignored the shared AWS file {path}: {error}"));
                Vec::new()
            }
        };
        self.paths.push(path.to_owned());
        let document = ini::parse(&ini::decode(&bytes));
        if let Some(line) = document.skipped_line {
            self.problems
                .push(format!("ignored line {line} of {path}: expected a [section] or a key = value inside one"));
        }
        document.sections
    }

    pub(super) fn get(&self, name: &str) -> Option<Profile<'_>> {
        self.profiles.get_key_value(name).map(|(name, values)| Profile { name, values })
    }

    /// The section with the header `[kind name]`.
    pub(super) fn section(&self, kind: &str, name: &str) -> Option<Profile<'_>> {
        self.sections.get_key_value(&format!("{kind} {name}")).map(|(name, values)| Profile { name, values })
    }

    /// The paths of both files and their problems, for error messages.
    pub(super) fn describe(&self) -> String {
        let missing = self.missing_paths.iter().map(|path| format!("{path} (not found)"));
        self.with_problems(&Vec::from_iter(self.paths.iter().cloned().chain(missing)))
    }

    fn with_problems(&self, paths: &[String]) -> String {
        let paths = paths.join(" and ");
        if self.problems.is_empty() { paths } else { format!("{paths} ({})", self.problems.join("; ")) }
    }

    /// The error for a profile that `setting` names and neither file defines.
    pub(super) fn not_found(&self, name: &str, setting: &str) -> MissingCredentials {
        let names = || self.profiles.keys().map(String::as_str);
        let listed = names().take(MAX_LISTED_PROFILES).collect::<Vec<_>>().join(", ");
        let available = match self.profiles.len() {
            0 => "no profiles".to_owned(),
            1..=MAX_LISTED_PROFILES => format!("the profiles {listed}"),
            count => format!("the profiles {listed} and {} more", count - MAX_LISTED_PROFILES),
        };
        let cause = match self.paths.len() {
            0 => format!("there is no file {}", self.missing_paths.join(" or ")),
            1 => format!("{} defines {available}", self.with_problems(&self.paths)),
            _ => format!("{} define {available}", self.with_problems(&self.paths)),
        };

        MissingCredentials::new(
            format!("AWS profile `{name}` (`{setting}`) not found: {cause}"),
            match closest(name, names()) {
                Some(closest) => {
                    format!("did you mean `{closest}`? Correct `{setting}`, or create the profile with `aws configure`")
                }
                None => format!("correct `{setting}`, or create the profile with `aws configure`"),
            },
        )
    }
}
