//! `pulumi-language-yaml`: the language host that the Pulumi engine starts for YAML programs.

fn main() -> std::process::ExitCode {
    yaml::cli::main()
}
