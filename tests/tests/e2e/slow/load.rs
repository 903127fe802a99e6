//! Smoke tests of the emulator's load generator.

use std::sync::Arc;
use tests::harness::binaries::built;
use tests::scenarios::load::phases::Load;
use tests::scenarios::load::{EmulatorProcess, Latencies};

#[track_caller]
fn calls(latencies: &Latencies, count: usize) {
    assert_eq!(latencies.count(), count);
    assert!(latencies.rate() > 0.0 && latencies.within(1.0) > 0.0, "the calls were not timed");
}

#[tokio::test]
async fn load_phases_work_across_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let program = built("cloudcontrol-emulator").unwrap();
    let flags = ["--state", folder.path().to_str().unwrap()];
    let emulator = EmulatorProcess::start(&program, &flags).unwrap();
    assert!(emulator.memory_kib() > 0);
    let load = Load { address: emulator.address, connections: 4 };
    let (created, tokens) = load.create(200, "load").await.unwrap();
    assert_eq!(tokens.len(), 200);
    calls(&created, 200);
    let (_, identifiers) = load.finish(tokens).await.unwrap();
    emulator.stop().unwrap();

    let emulator = EmulatorProcess::start(&program, &flags).unwrap();
    let load = Load { address: emulator.address, ..load };
    calls(&load.read(Arc::new(identifiers), 400).await.unwrap(), 400);
    calls(&load.list(10).await.unwrap(), 4);
    emulator.stop().unwrap();
}

#[tokio::test]
async fn a_thousand_requests_are_open_at_once() {
    let program = built("cloudcontrol-emulator").unwrap();
    let emulator =
        EmulatorProcess::start(&program, &["--profile", "realistic", "--time-scale", "1000", "--throttle", "off"])
            .unwrap();
    let load = Load { address: emulator.address, connections: 16 };
    let (_, tokens) = load.create(1_000, "open").await.unwrap();
    let (looks, ended) = load.look(tokens, 2).await.unwrap();
    calls(&looks, 2_000);
    assert_eq!(ended, [None], "all are still open");
    emulator.stop().unwrap();
}
