//! The `switch` command, which checks everything before its first write. It deploys nothing and writes no state.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Seek, SeekFrom, Write};

use anyhow::{Context, Result, anyhow, bail, ensure};
use aws::config::lock::{self, Setting};
use aws::config::old_sdk;
use lifecycle::diagnostics::Argument;
use semver::Version;

use super::plugin_cache::{binary_in, is_this_provider};
use super::project::{PACKAGE, Project};
use super::project_file::Insertion;
use super::stack::{Lock, Stack};
use super::{PROGRAM, VERSION, doctor, parse_version, project_file, project_install};
use crate::catalog::Catalog;

#[derive(Debug, clap::Args)]
pub(super) struct Arguments {
    /// A stack to lock; repeatable [default: the selected stack]
    #[arg(long = "stack", short, value_name = "NAME")]
    stacks: Vec<String>,
    /// The version of the aws-native SDK, such as 1.84.0 [default: the version in the state, or for YAML this binary's]
    #[arg(long = "as", value_name = "VERSION", value_parser = parse_version)]
    version: Option<Version>,
    /// Do not set the lock, which makes the Go provider fail wherever Pulumi would still use it
    #[arg(long)]
    no_lock: bool,
}

/// The writes below the project.
struct Plan {
    /// The version of the copy. `None` if the project file selects a binary in a folder of the user's own.
    copy: Option<Version>,
    edit: Option<Edit>,
}

/// The addition to the project file. It is written in place, which keeps links and permissions.
struct Edit {
    file: File,
    old: Vec<u8>,
    insertion: Insertion,
}

impl Edit {
    fn write(mut self) -> io::Result<()> {
        let Insertion { offset, bytes } = &self.insertion;
        let rest = self.old.get(*offset..).unwrap_or_default();
        let mut write = |bytes: &[u8]| {
            self.file.seek(SeekFrom::Start(*offset as u64))?;
            self.file.write_all(bytes)?;
            self.file.set_len((offset + bytes.len()) as u64)
        };
        // A full disk must not leave half a block.
        write(&[bytes, rest].concat()).inspect_err(|_| drop(write(rest)))
    }
}

pub(super) async fn run(arguments: &Arguments, catalog: Catalog, out: &mut impl Write) -> Result<()> {
    let project = project_install::find_project(arguments.version.as_ref(), !arguments.no_lock)?;
    let checked = async {
        let stacks = read_stacks(arguments).await?;
        let plan = Plan::of(&project, &stacks, arguments.version.as_ref())?;
        anyhow::Ok((stacks, plan))
    };
    let (mut stacks, plan) = checked.await.context("nothing was changed")?;

    // A closed pipe must not end the command between two writes.
    let mut printed = Vec::new();
    let written = plan.apply(&project, arguments.version.as_ref(), &mut printed);
    let unlocked = match written {
        Ok(()) if !arguments.no_lock => lock_stacks(&mut stacks, &mut printed).await?,
        _ => Vec::new(),
    };
    let _ = out.write_all(&printed);
    written?;

    let _ = report(&stacks, catalog, out).await;
    ensure!(
        unlocked.is_empty(),
        "the project is switched, but these stacks remain unlocked:\n  {}\nCorrect the cause, and run this command again.",
        unlocked.join("\n  ")
    );
    Ok(())
}

async fn read_stacks(arguments: &Arguments) -> Result<Vec<Stack>> {
    let mut seen = BTreeSet::new();
    let mut names =
        Vec::from_iter(arguments.stacks.iter().filter(|name| seen.insert(*name)).map(|it| Some(it.as_str())));
    if names.is_empty() {
        names.push(None);
    }

    let mut stacks = Vec::new();
    for name in names {
        // The CLI takes an empty name, as from an unset variable, for the selected stack.
        ensure!(name != Some(""), "`--stack` has an empty name");
        let stack = Stack::read(name, true).await;
        let error = stack.state.as_ref().err().or_else(|| stack.settings.as_ref()?.as_ref().err());
        match (error, &stack.name) {
            (None, Some(_)) => stacks.push(stack),
            // A new project needs no stack for these steps.
            (Some(_), None) if arguments.no_lock && arguments.version.is_some() => {}
            (Some(error), Some(name)) => bail!("cannot read the stack {name}: {error:#}"),
            (Some(error), None) => bail!("{error:#}, or name it with `--stack`"),
            (None, None) => bail!("cannot determine the selected stack; name it with `--stack`"),
        }
    }
    Ok(stacks)
}

impl Plan {
    fn of(project: &Project, stacks: &[Stack], requested: Option<&Version>) -> Result<Self> {
        if let Some(entry) = project.entry().filter(|entry| entry.serves_every_version())
            && project.declared_version().is_none()
            && is_this_provider(&binary_in(&project.directory.join(&entry.path))).unwrap_or(false)
        {
            return Ok(Self { copy: None, edit: None });
        }

        let sdk = match requested.cloned().or_else(|| project.declared_version()) {
            Some(version) => version,
            None => deployed_version(project, stacks)?,
        };
        let version = project_install::folder_version(project, &[sdk])?;
        if project_install::is_selected(project, &version) {
            return Ok(Self { copy: Some(version), edit: None });
        }

        let file = project.file.display();
        let old = fs::read(&project.file).with_context(|| format!("failed to read {file}"))?;
        let Some(insertion) = project_file::insertion(&old, &project_install::block(project, &version)) else {
            bail!(
                "the `plugins` block cannot be added, because the project file has that key already, is not YAML in \
                 block style, or ends inside a `|` or `>` value.\n{}\n\nThen run this command again.",
                project_install::edit_by_hand(project, &version)
            );
        };
        let file = File::options().write(true).open(&project.file).with_context(|| format!("cannot write {file}"))?;
        Ok(Self { copy: Some(version), edit: Some(Edit { file, old, insertion }) })
    }

    /// Copies first, because Pulumi fails while the block names a missing folder.
    fn apply(self, project: &Project, requested: Option<&Version>, out: &mut Vec<u8>) -> Result<()> {
        if let Some(version) = &self.copy {
            project_install::copy(project, version, requested, out)?;
        }
        if let Some(warning) = requested.and_then(old_sdk::of_version) {
            writeln!(out, "warning: {warning}")?;
        }

        let name = project.file.display();
        let Some(edit) = self.edit else {
            return Ok(writeln!(out, "{name} already selects this provider.")?);
        };
        edit.write().with_context(|| format!("failed to write {name}"))?;
        Ok(writeln!(out, "Added the `plugins` block to {name}")?)
    }
}

fn deployed_version(project: &Project, stacks: &[Stack]) -> Result<Version> {
    let states = stacks.iter().filter_map(|stack| stack.state.as_ref().ok());
    let versions: BTreeSet<_> = states.flat_map(|state| state.versions()).collect();
    let found = match Vec::from_iter(versions)[..] {
        [version] => return old_sdk::of_version(version).map_or_else(|| Ok(version.clone()), |it| Err(anyhow!(it))),
        // A YAML program has no SDK.
        [] if project.is_yaml() => return Ok(VERSION.parse()?),
        [] => "no version".to_owned(),
        ref several => {
            format!("the versions {}", Vec::from_iter(several.iter().map(ToString::to_string)).join(", "))
        }
    };
    bail!(
        "the state has {found} of the {PACKAGE} SDK; add `--as VERSION` with the program's version, which \
         `pulumi about` lists"
    )
}

/// Returns the stacks that could not be locked, each with the cause.
async fn lock_stacks(stacks: &mut [Stack], out: &mut Vec<u8>) -> Result<Vec<String>> {
    let (key, mut failures) = (format!("{PACKAGE}:{}", lock::KEY), Vec::new());
    for stack in stacks {
        let name = stack.name.clone().unwrap_or_default();
        match stack.configured_lock() {
            Some(Setting::Lock) => {}
            Some(Setting::Other) => writeln!(
                out,
                "warning: the stack {name} keeps its own value of {key}, so it stays unlocked. To lock it, remove \
                 that setting and run this command again."
            )?,
            Some(Setting::Unset) | None => match stack.set_lock().await {
                Ok(()) => writeln!(out, "Set {key} to {} in the stack {name}", lock::VALUE)?,
                Err(error) => failures.push(format!("{name}: {error:#}")),
            },
        }
    }
    Ok(failures)
}

async fn report(stacks: &[Stack], catalog: Catalog, out: &mut impl Write) -> Result<()> {
    writeln!(out, "The `plugins` block switches every stack of this project, but each stack has its own lock.")?;
    for stack in stacks {
        writeln!(
            out,
            "  {}: {}",
            stack.name.as_deref().unwrap_or_default(),
            stack.lock().map_or("unknown", Lock::name)
        )?;
    }

    writeln!(out)?;
    let outcome = doctor::report(stacks, catalog, out).await;

    writeln!(out, "\nNext steps:")?;
    for (index, step) in next_steps(stacks, &outcome).iter().enumerate() {
        writeln!(out, "{}. {step}", index + 1)?;
    }
    Ok(())
}

fn next_steps(stacks: &[Stack], outcome: &doctor::Outcome) -> Vec<String> {
    let line = |command: String| format!("\n     {command}");
    let deployments: String =
        stacks.iter().flat_map(|stack| ["preview", "up"].map(|name| stack.commands().plain(name))).map(line).collect();
    let unset = stacks.iter().filter(|stack| stack.protection().is_some_and(|(flag, _)| flag.is_none()));
    let protect = |stack: &Stack| stack.commands().set_config(&[], "aws-native:protectData", Argument::Known("true"));
    let protections: String = unset.map(protect).map(line).collect();

    let pending = stacks.iter().filter(|stack| stack.lock() == Some(Lock::Pending));
    let refreshes: String = pending.map(|stack| line(stack.commands().refresh())).collect();
    let has_pending = !refreshes.is_empty();
    let reason = if has_pending { " The Go provider can still destroy a stack whose lock is pending." } else { "" };

    let mut steps = Vec::new();
    if outcome.has_errors {
        steps.push("Correct what has FAILED above.".to_owned());
    }
    if outcome.has_gaps {
        steps.push("Read the line `resources` above, because not every resource was checked.".to_owned());
    }
    if outcome.has_steps {
        steps.push("Read each `step` above. Some are due before the first `pulumi up`, or in it.".to_owned());
    }
    if !protections.is_empty() {
        steps.push(format!(
            "`pulumi up` now needs consent to delete data. If a stack's data must also survive `pulumi destroy`, block \
             that too.{protections}"
        ));
    }
    steps.push(format!("Read a preview and run `pulumi up`.{reason}{deployments}"));
    if has_pending {
        steps.push(format!(
            "Refresh once, without `--diff`, to encrypt any secret that the Go provider left in clear. Read its preview \
             first, and decline it if it deletes a resource that exists: the region or the account is then wrong. \
             The `up` after it encrypts the stack's outputs.\
             {refreshes}"
        ));
    }
    steps.push(format!(
        "Commit the project's and the stacks' files. On other machines and in CI, run `{PROGRAM} install --project`."
    ));
    steps.push("To lock another stack of the project, run `switch --stack NAME`.".to_owned());
    steps
}
