//! `cf2pulumi LANGUAGE TEMPLATE`, which prints a program like the Go provider's tool of that name.
//!
//! The generators belong to Pulumi's language plugins, so this runs `pulumi convert` on the PCL in a temporary directory.

mod go;

use std::ffi::OsString;
use std::io;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

use crate::conversion::{self, Source, output};
use crate::diagnostic::{Diagnostic, Diagnostics, error, warning};
use crate::translate::Project;

pub(super) const PROGRAM: &str = "cf2pulumi";

/// Prints a CloudFormation template as a Pulumi program.
#[derive(clap::Parser)]
#[command(name = PROGRAM, version, after_help = "`pulumi convert --from cloudformation` writes a complete project.")]
pub(super) struct Arguments {
    /// The language of the program. All but `pcl` need the Pulumi CLI and its plugin for the language
    language: Language,
    /// The template, in YAML or JSON
    template: String,
}

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Language {
    #[value(alias = "csharp")]
    Dotnet,
    Go,
    Java,
    #[value(alias = "typescript")]
    Nodejs,
    #[value(alias = "pulumi")]
    Pcl,
    Python,
    Yaml,
}

struct Syntax {
    /// The name in `pulumi-language-NAME`.
    runtime: &'static str,
    extension: &'static str,
    comment: &'static str,
}

impl Language {
    fn syntax(self) -> Syntax {
        let (runtime, extension, comment) = match self {
            Self::Dotnet => ("dotnet", ".cs", "//"),
            Self::Go => ("go", ".go", "//"),
            Self::Java => ("java", ".java", "//"),
            Self::Nodejs => ("nodejs", ".ts", "//"),
            Self::Pcl => ("pcl", ".pp", "//"),
            Self::Python => ("python", ".py", "#"),
            Self::Yaml => ("yaml", ".yaml", "#"),
        };
        Syntax { runtime, extension, comment }
    }
}

pub(super) async fn run(arguments: Arguments, diagnostics: &mut Diagnostics) -> Option<()> {
    let source = Source { template: Some(arguments.template), ..Source::default() };
    let mut files = conversion::convert(source, &env::current_dir().unwrap_or_default(), None, diagnostics).await?;
    let syntax = arguments.language.syntax();
    if arguments.language != Language::Pcl {
        files = diagnostics.check(generate(&files, &syntax))?;
    }
    files.retain(|file, _| file.ends_with(syntax.extension) && file != "Pulumi.yaml");
    if arguments.language == Language::Go {
        for text in files.values_mut() {
            *text = go::correct(text);
        }
    }

    if files.len() > 1 {
        let message = format!("the program has {} files, each printed below a comment with its name", files.len());
        diagnostics.report(warning(
            None,
            message,
            "split them, or write them with `pulumi convert --from cloudformation`",
        ));
    }
    diagnostics.check(output::to_stdout("program", &concatenate(&files, &syntax)))
}

fn concatenate(files: &Project, syntax: &Syntax) -> String {
    if files.len() == 1 {
        return files.values().map(String::as_str).collect();
    }
    let sections: Vec<_> =
        files.iter().map(|(file, text)| format!("{} File: {file}\n{text}", syntax.comment)).collect();
    sections.join("\n")
}

/// Returns the source files that Pulumi generates from a PCL project.
fn generate(project: &Project, syntax: &Syntax) -> Result<Project, Diagnostic> {
    let temporary = tempfile::tempdir().map_err(temporary_files_error)?;
    let (pcl, out) = (temporary.path().join("pcl"), temporary.path().join("out"));
    output::write(project, &pcl)?;

    let mut command = Command::new("pulumi");
    command.args(["convert", "--from", "pcl", "--generate-only", "--language", syntax.runtime, "--out", "../out"]);
    command.current_dir(pcl).envs(search_path().map(|path| ("PATH", path)));
    command.env("PULUMI_SKIP_UPDATE_CHECK", "true").env("PULUMI_HIDE_NOTIFICATIONS", "true");
    let result = command.output().map_err(|cause| {
        let help = "install the Pulumi CLI and put it on PATH, or choose the language `pcl`, which does not need it";
        error(None, format!("failed to run `pulumi`: {cause}"), help)
    })?;

    // Omit progress messages, such as "Converting from pcl...".
    for line in String::from_utf8_lossy(&result.stderr).lines().filter(|line| !line.starts_with("Converting ")) {
        output::print(&line);
    }
    if !result.status.success() {
        let help = format!(
            "fix the error above; Pulumi needs `pulumi-language-{}` beside it or on PATH, and the provider, which \
             `pulumi-resource-aws-native install` installs",
            syntax.runtime
        );
        return Err(error(None, format!("Pulumi failed to generate the {} program", syntax.runtime), help));
    }

    let mut files = Project::new();
    read_sources(&out, "", syntax.extension, &mut files).map_err(temporary_files_error)?;
    Ok(files)
}

/// Returns PATH with this executable's directory first, where a build or release has the provider and the YAML host.
#[allow(clippy::disallowed_methods, reason = "the command line reads the environment")]
fn search_path() -> Option<OsString> {
    let own = env::current_exe().ok()?.parent()?.to_owned();
    let inherited = env::var_os("PATH").unwrap_or_default();
    // Pulumi runs in another directory.
    let inherited = env::split_paths(&inherited).filter_map(|directory| std::path::absolute(directory).ok());
    env::join_paths([own].into_iter().chain(inherited)).ok()
}

fn read_sources(directory: &Path, prefix: &str, extension: &str, files: &mut Project) -> io::Result<()> {
    for entry in fs::read_dir(directory)? {
        let entry = entry?;
        let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
        if entry.file_type()?.is_dir() {
            read_sources(&entry.path(), &format!("{name}/"), extension, files)?;
        } else if name.ends_with(extension) {
            files.insert(name, fs::read_to_string(entry.path())?);
        }
    }
    Ok(())
}

fn temporary_files_error(cause: io::Error) -> Diagnostic {
    error(None, format!("failed to use a temporary directory: {cause}"), "set TMPDIR to a directory with free space")
}
