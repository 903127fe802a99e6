//! Formats the commands and resource options that messages print, so that each acts only on what it names.
//!
//! Commands are for a POSIX shell, and have no backticks, so that a message can put one on a line of its own.
//!
//! A value that the provider does not know, or must not print, is a placeholder such as `<STACK>`. It is unquoted and ends
//! the command, so the shell rejects the whole line. A bare `STACK` would be a valid name: in a terminal, `up`, `config`
//! and `state` offer to create that stack, and `config set` stores any value.

use std::fmt;
use std::path::Path;
use std::sync::OnceLock;

use value::Urn;

use super::hints::shell_quote;
use super::manual::PROGRAM;

const UNKNOWN_STACK_FLAG: &str = "--stack <STACK>";

/// The step for a resource that may have changed. [`Pulumi::fill_in`] names the stack.
pub(crate) const REFRESH_FIRST: &str =
    "run `pulumi refresh --stack <STACK>`, then retry; the provider will wait for the request if it is still running";

/// Formats the `pulumi` commands for one stack. Without `--stack`, they would act on the selected one.
#[derive(Debug, Clone, Copy)]
pub struct Pulumi<'a> {
    stack: Option<&'a str>,
}

/// An argument of a command.
#[derive(Debug, Clone, Copy)]
pub enum Argument<'a> {
    Known(&'a str),
    /// The name of a value that the user must fill in.
    Placeholder(&'a str),
}

/// The reason why a flag cannot select one resource: the engine reads `*` in a URN as a wildcard, and has no escape.
/// It displays as a sentence.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Wildcard {
    flag: &'static str,
}

/// The flags with which a command reaches the resources of one provider.
#[derive(Debug, Clone)]
pub struct ProviderFlags {
    is_explicit: bool,
    /// The flags of the AWS CLI.
    location: String,
}

impl<'a> Pulumi<'a> {
    /// For a call whose URN comes from the state, such as a Delete or a refresh. After `pulumi stack import --force`, that
    /// URN names another stack.
    pub const UNKNOWN_STACK: Self = Self { stack: None };

    pub fn for_stack(stack: Option<&'a str>) -> Self {
        Self { stack }
    }

    /// For a call whose URN comes from the program: a Check, the Diff after it, a Create, an Update or an import.
    pub fn for_step(urn: &'a Urn) -> Self {
        Self::for_stack(Some(urn.stack()))
    }

    /// Names this stack in the commands of a message that was formatted with [`Self::UNKNOWN_STACK`].
    pub fn fill_in(self, message: &str) -> String {
        message.replace(UNKNOWN_STACK_FLAG, &self.stack_flag())
    }

    /// A command that takes no value, such as `preview`.
    pub fn plain(self, command: &str) -> String {
        format!("pulumi {command} {}", self.stack_flag())
    }

    /// A command of this binary that takes no value, such as `check-plan`.
    pub fn own(self, command: &str) -> String {
        own(&format!("{command} {}", self.stack_flag()))
    }

    pub fn refresh(self) -> String {
        self.plain("refresh")
    }

    /// Leaves the drift of other resources unrecorded, unless no flag can select this one.
    pub(crate) fn refresh_one(self, urn: &Urn) -> String {
        self.selecting("refresh", "--target", urn).unwrap_or_else(|_| self.refresh())
    }

    pub fn replace(self, urn: &Urn) -> Result<String, Wildcard> {
        self.selecting("up", "--replace", urn)
    }

    /// For a message that applies to several resources.
    pub fn replace_any(self) -> String {
        self.command("up", "--replace <URN>")
    }

    /// Deploys one resource, and creates no other.
    pub(crate) fn update(self, urn: &Urn) -> Result<String, Wildcard> {
        self.selecting("up", "--target", urn)
    }

    /// Refreshes one resource and deploys it.
    pub(crate) fn refresh_and_update(self, urn: &Urn) -> Result<String, Wildcard> {
        self.selecting("up --refresh", "--target", urn)
    }

    /// Deploys everything but one resource and its dependents.
    pub(crate) fn exclude(self, urn: &Urn) -> Result<String, Wildcard> {
        Ok(self.command("up", &format!("{} --exclude-dependents", selection("--exclude", urn)?)))
    }

    pub(crate) fn destroy(self, urn: &Urn) -> Result<String, Wildcard> {
        self.selecting("destroy", "--target", urn)
    }

    /// Removes a resource from the state and leaves it in AWS. This command takes a `*` literally.
    pub fn state_delete(self, urn: Option<&Urn>) -> String {
        let urn = urn.map_or(Argument::Placeholder("URN"), |urn| Argument::Known(urn.as_str()));
        self.command("state delete", &urn.to_string())
    }

    /// Always has the placeholder: it is advised for a copy of a stack, and must never reach the source.
    pub fn empty_state() -> String {
        Self::UNKNOWN_STACK.command("state delete", "--all")
    }

    /// Imports `id` as the resource `urn`.
    ///
    /// A URN has only the type of its parent. The provider's is a placeholder too, because the import would give a
    /// provider that the state lacks no settings, and so look in the default region.
    pub(crate) fn import(self, urn: &Urn, id: Argument<'_>, provider: &ProviderFlags) -> String {
        let is_child = urn.qualified_type() != urn.type_token();
        let options = [(is_child, " --parent <PARENT_URN>"), (provider.is_explicit, " --provider <PROVIDER_URN>")];
        let options: String = options.into_iter().filter_map(|(applies, option)| applies.then_some(option)).collect();
        let resource = format!("{} {} {id}", word(urn.type_token()), word(urn.name()));

        // Quotes do not keep the CLI from reading such an argument as a flag.
        if urn.name().starts_with('-') || matches!(id, Argument::Known(id) if id.starts_with('-')) {
            return format!("pulumi import {}{options} -- {resource}", self.stack_flag());
        }
        self.command("import", &format!("{resource}{options}"))
    }

    /// Imports the resources that `source` selects. The CLI does not pass its own `--stack` to the converter.
    pub fn import_converted(self, source: &str) -> String {
        let stack = self.stack.map_or_else(|| "<STACK>".to_owned(), word);
        format!(
            "pulumi import --stack {stack} --from cloudformation --generate-code=false -- --config-stack {stack} {source}"
        )
    }

    /// `flags` are those of `config set`, such as `--path`.
    pub fn set_config(self, flags: &[&str], key: &str, value: Argument<'_>) -> String {
        let flags: String = flags.iter().flat_map(|flag| [*flag, " "]).collect();
        self.command("config set", &format!("{flags}{} {value}", shell_quote(key)))
    }

    /// Gives `key` the value of `source`, which appears neither in the message nor among a process's arguments.
    pub fn copy_config(self, source: &str, key: &str, is_secret: bool) -> String {
        let flag = if is_secret { "--secret" } else { "--plaintext" };
        let set = self.command("config set", &format!("{flag} {}", shell_quote(key)));
        format!("{} | {set}", self.command("config get", &shell_quote(source)))
    }

    pub fn remove_config(self, key: &str) -> String {
        self.command("config rm", &shell_quote(key))
    }

    fn selecting(self, name: &str, flag: &'static str, urn: &Urn) -> Result<String, Wildcard> {
        Ok(self.command(name, &selection(flag, urn)?))
    }

    fn command(self, name: &str, arguments: &str) -> String {
        match ends_with_placeholder(arguments) {
            true => format!("{} {arguments}", self.plain(name)),
            false => self.plain(&format!("{name} {arguments}")),
        }
    }

    fn stack_flag(self) -> String {
        self.stack.map_or_else(|| UNKNOWN_STACK_FLAG.to_owned(), |stack| format!("--stack {}", word(stack)))
    }
}

impl fmt::Display for Argument<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Known(value) => formatter.write_str(&shell_quote(value)),
            Self::Placeholder(name) => write!(formatter, "<{name}>"),
        }
    }
}

impl fmt::Display for Wildcard {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Avoid `{}`: this URN's `*` would also match other names.", self.flag)
    }
}

impl ProviderFlags {
    pub fn new(is_explicit: bool, region: Argument<'_>, profile: Option<Argument<'_>>) -> Self {
        let flag = |name: &str, argument: Argument<'_>| match argument {
            Argument::Known(value) => format!("--{name} {}", word(value)),
            Argument::Placeholder(_) => format!("--{name} {argument}"),
        };

        let mut flags = vec![flag("region", region)];
        flags.extend(profile.map(|profile| flag("profile", profile)));
        flags.sort_by_key(|flag| ends_with_placeholder(flag));
        Self { is_explicit, location: flags.join(" ") }
    }

    /// The command that shows how a request has ended, or lists all recent requests.
    pub fn request_status(&self, request_token: Option<&str>) -> String {
        match request_token {
            Some(token) => {
                self.aws(&format!("cloudcontrol get-resource-request-status --request-token {}", word(token)))
            }
            None => self.aws("cloudcontrol list-resource-requests"),
        }
    }

    /// A command of the AWS CLI, such as `ec2 create-default-vpc`, with the provider's region and profile.
    pub fn aws(&self, command: &str) -> String {
        format!("aws {command} {}", self.location)
    }

    /// [`Pulumi::import`] for the unparsed URN of a Create. Without a valid one, this only names the command.
    pub fn import_created(&self, urn: &str, id: Option<&str>) -> String {
        let id = id.map_or(Argument::Placeholder("ID"), Argument::Known);
        Urn::parse(urn).map_or_else(|_| "pulumi import".to_owned(), |urn| Pulumi::for_step(&urn).import(&urn, id, self))
    }
}

/// For a caller that has not configured a provider.
impl Default for ProviderFlags {
    fn default() -> Self {
        Self::new(false, Argument::Placeholder("REGION"), None)
    }
}

/// A command of the AWS CLI that concerns a profile and no region, such as `sso login`.
pub fn aws_for_profile(command: &str, profile: &str) -> String {
    format!("aws {command} --profile {}", word(profile))
}

/// The first word of this binary's commands.
static INVOCATION: OnceLock<String> = OnceLock::new();

/// Gives the commands of this binary its path, because a plugin is not on `PATH`. Only the first call counts.
pub fn set_executable(executable: &Path, home: Option<&Path>) {
    INVOCATION.get_or_init(|| invocation(executable, home));
}

/// A command of this binary, such as `explain E34`.
pub fn own(arguments: &str) -> String {
    format!("{} {arguments}", INVOCATION.get().map_or(PROGRAM, String::as_str))
}

/// The step that sets the resource option `import`. Every stack runs the program, and would take the same resource.
pub fn import_option(id: &str) -> String {
    format!(
        "set the resource option `import: {}` for one run in this stack only (others would adopt it)",
        yaml_string(id)
    )
}

/// The first word of a command that starts `executable`. A file that was renamed gets the plain name.
fn invocation(executable: &Path, home: Option<&Path>) -> String {
    let is_plugin = executable.file_stem().is_some_and(|stem| stem == PROGRAM);
    let (start, path) = match home.filter(|home| home.is_absolute()).map(|home| executable.strip_prefix(home)) {
        // The engine stores some errors, and they need not have the user's name.
        Some(Ok(path)) => ("~/", path),
        Some(Err(_)) | None => ("", executable),
    };

    // The shells of Windows accept slashes too, which need no quotes.
    match path.to_str().filter(|_| is_plugin) {
        Some(path) => format!("{start}{}", word(&path.replace(std::path::MAIN_SEPARATOR, "/"))),
        None => PROGRAM.to_owned(),
    }
}

/// A flag with the URN that it selects.
fn selection(flag: &'static str, urn: &Urn) -> Result<String, Wildcard> {
    if urn.as_str().contains('*') {
        return Err(Wildcard { flag });
    }
    Ok(format!("{flag} {}", shell_quote(urn.as_str())))
}

/// Quotes an argument only if the shell would interpret it.
fn word(text: &str) -> String {
    let is_plain = !text.is_empty() && text.chars().all(|it| it.is_alphanumeric() || "-_./:@+,".contains(it));
    if is_plain { text.to_owned() } else { shell_quote(text) }
}

/// Any other `>` is inside quotes.
fn ends_with_placeholder(arguments: &str) -> bool {
    arguments.ends_with('>')
}

/// Quotes a string unless YAML would read it as the same string.
fn yaml_string(text: &str) -> String {
    const KEYWORDS: [&str; 9] = ["true", "false", "null", "yes", "no", "on", "off", "y", "n"];
    let is_plain = text.starts_with(|it: char| it.is_ascii_alphabetic() || it == '/')
        && text.chars().all(|it| it.is_ascii_alphanumeric() || "-_./:|".contains(it))
        && !text.ends_with(':')
        && !KEYWORDS.iter().any(|keyword| keyword.eq_ignore_ascii_case(text));

    if is_plain {
        text.to_owned()
    } else if text.contains(|it: char| it == '\'' || it.is_control()) {
        // Redaction recognizes a secret in JSON's escapes, but not one with doubled quotes.
        serde_json::Value::from(text).to_string()
    } else {
        format!("'{text}'")
    }
}

#[cfg(test)]
mod tests;
