//! Runs `examples/queue.rs` on the emulator. `make test` builds both.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use serde_json::Value;

/// A process, because a dependency on `emulator` would compile that crate again with this test's features.
struct Emulator(Child);

impl Drop for Emulator {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Repeats the harness's function, because a dependency on the harness would compile the provider again.
fn built(name: &str) -> PathBuf {
    let test = std::env::current_exe().unwrap();
    let default_folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../target/debug");
    let folders = test.ancestors().take(6).chain([default_folder.as_path()]);
    folders.map(|folder| folder.join(name)).find(|path| path.is_file()).expect("run this test with `make test`")
}

#[test]
fn example_creates_reads_updates_and_deletes_a_queue() {
    let process = Command::new(built("cloudcontrol-emulator")).args(["--port", "0"]).stdout(Stdio::piped()).spawn();
    let mut emulator = Emulator(process.unwrap());
    let ready = BufReader::new(emulator.0.stdout.as_mut().unwrap()).lines().next().unwrap().unwrap();
    let ready: Value = serde_json::from_str(&ready).unwrap();
    let url = ready["url"].as_str().unwrap();

    let output = Command::new(built("examples/queue"))
        .env_clear()
        .envs([("AWS_ENDPOINT_URL", url), ("AWS_REGION", "eu-west-1"), ("AWS_EC2_METADATA_DISABLED", "true")])
        .envs([("AWS_ACCESS_KEY_ID", "111122223333"), ("AWS_SECRET_ACCESS_KEY", "any")])
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let printed = String::from_utf8(output.stdout).unwrap();
    assert!(printed.contains("\nread: visibility timeout 60\nupdated: visibility timeout 120\ndeleted "), "{printed}");

    let host = url.trim_start_matches("http://");
    let mut admin = TcpStream::connect(host).unwrap();
    write!(admin, "GET /_emu/resources HTTP/1.0\r\nHost: {host}\r\n\r\n").unwrap();
    let mut remaining = String::new();
    admin.read_to_string(&mut remaining).unwrap();
    assert!(remaining.contains("200 OK") && !remaining.contains("AWS::SQS::Queue"), "{remaining}");
}
