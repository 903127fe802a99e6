//! The `pulumi-converter-cloudformation` executable.

fn main() -> std::process::ExitCode {
    converter::cli::main()
}
