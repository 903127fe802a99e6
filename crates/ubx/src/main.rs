//! `ubx-pulumi`: the UbxPlugin server and its command-line client.

fn main() -> std::process::ExitCode {
    ubx::cli::main()
}
