//! Kills an emulator repeatedly under load and checks that no acknowledged write is lost.
//!
//! Each round runs four clients, kills the process after a random number of responses and restarts it. Finished
//! requests must be unchanged, open ones must finish, retries must be idempotent, and the resources must match the
//! clients' records. `EMULATOR_KILLS` sets the number of rounds and `EMULATOR_KILLS_SEED` the seed.

#![allow(clippy::unwrap_used, reason = "tests may panic")]
#![cfg(unix)]

mod check;
mod client;
mod connection;
mod process;
mod rng;

use check::{check_requests, check_resources};
use client::{Client, Recovery, work};
use connection::Connection;
use rng::Rng;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::{self, Write};

/// Rounds per state directory. Starting afresh keeps rounds short.
const ROUNDS_PER_DIRECTORY: u64 = 25;

/// The default number of rounds.
const ROUNDS: u64 = 15;

const CLIENTS: u64 = 4;

#[test]
#[allow(clippy::disallowed_methods, reason = "the environment configures this test")]
fn acknowledged_writes_survive_kills() {
    let number = |name: &str| std::env::var(name).ok().and_then(|text| text.parse().ok());
    let rounds = number("EMULATOR_KILLS").unwrap_or(ROUNDS);
    let mut rng = Rng(number("EMULATOR_KILLS_SEED").unwrap_or(1));
    let schemas = tempfile::tempdir().unwrap();
    for (name, schema) in schemas_of_the_types() {
        std::fs::write(schemas.path().join(name), schema.to_string()).unwrap();
    }
    let (mut answers, mut repeated, mut resumed) = (0, 0, 0);
    let mut folder = tempfile::tempdir().unwrap();
    let mut clients: Vec<Client> = Vec::new();
    for round in 0..rounds {
        if round % ROUNDS_PER_DIRECTORY == 0 {
            folder = tempfile::tempdir().unwrap();
            clients = (0..CLIENTS).map(|number| Client::new(number, rng.next())).collect();
        }
        let durability = if round % 10 == 9 { "fsync" } else { "os" };
        let (mut process, port) = process::start(schemas.path(), folder.path(), durability);
        let until = 1 + rng.below(150);
        clients = work(clients, port, || process.kill(), until);

        let (mut process, port) = process::start(schemas.path(), folder.path(), durability);
        let mut connection = Connection::open(port).unwrap();
        for client in &mut clients {
            client.check_history(&mut connection);
        }
        check_resources(&clients, &mut connection, round);
        for client in &mut clients {
            match client.recover(&mut connection) {
                Recovery::Nothing => {}
                Recovery::Repeated => repeated += 1,
                Recovery::Resumed => resumed += 1,
            }
        }
        check_resources(&clients, &mut connection, round);
        check_requests(&clients, &mut connection);
        process.kill();
        answers += clients.iter_mut().map(|client| std::mem::take(&mut client.answers)).sum::<u64>();
        if (round + 1) % 50 == 0 || round + 1 == rounds {
            let killed = round + 1;
            let line = format!(
                "{killed} kills, {answers} acknowledged answers, 0 lost, 0 half; \
                 {repeated} lost answers repeated, {resumed} requests resumed"
            );
            writeln!(io::stderr(), "{line}").unwrap();
        }
    }
    assert!(answers > rounds, "the clients got something done");
}

/// One type with a caller-chosen name, one with a generated name and one without updates.
fn schemas_of_the_types() -> Vec<(&'static str, Value)> {
    let schema = |name: &str, read_only: &[&str], handlers: &[&str]| {
        let handlers: BTreeMap<&str, Value> = handlers.iter().map(|handler| (*handler, json!({}))).collect();
        json!({
            "typeName": name, "primaryIdentifier": ["/properties/Id"], "readOnlyProperties": read_only,
            "properties": {"Id": {"type": "string", "pattern": "^(id|named)-[0-9a-f-]{16}$"}, "Value": {"type": "string"}},
            "handlers": handlers
        })
    };
    let all = ["create", "read", "update", "delete", "list"];
    vec![
        ("named.json", schema(TYPES[0], &[], &all)),
        ("chosen.json", schema(TYPES[1], &["/properties/Id"], &all)),
        ("fixed.json", schema(TYPES[2], &["/properties/Id"], &["create", "read", "delete", "list"])),
    ]
}

const TYPES: [&str; 3] = ["AA::Kill::Named", "AA::Kill::Chosen", "AA::Kill::Fixed"];
