//! Clients that create, update and delete resources and record the responses.

use super::TYPES;
use super::connection::Connection;
use super::rng::Rng;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io;
use std::sync::mpsc::{Sender, channel};

/// Runs each client on its own thread and calls `kill` after `until` responses.
pub(crate) fn work(clients: Vec<Client>, port: u16, kill: impl FnOnce(), until: u64) -> Vec<Client> {
    let (sender, receiver) = channel();
    let threads: Vec<_> = clients
        .into_iter()
        .map(|mut client| {
            let sender = sender.clone();
            std::thread::spawn(move || {
                // A connection error ends the round.
                let _ = Connection::open(port).and_then(|mut connection| client.work(&mut connection, &sender));
                client
            })
        })
        .collect();
    drop(sender);
    let answered = receiver.iter().take(usize::try_from(until).unwrap()).count();
    assert!(answered > 0, "the emulator did not respond");
    kill();
    threads.into_iter().map(|thread| thread.join().unwrap()).collect()
}

/// The effect of a request.
#[derive(Clone)]
pub(crate) enum Change {
    Create { value: String },
    Update { identifier: String, value: String },
    Delete { identifier: String },
}

/// A sent call and the responses received so far.
#[derive(Clone)]
pub(crate) struct Sent {
    pub(crate) operation: &'static str,
    pub(crate) body: Value,
    pub(crate) type_name: &'static str,
    pub(crate) change: Change,
    pub(crate) token: Option<String>,
}

pub(crate) enum Recovery {
    Nothing,
    Repeated,
    Resumed,
}

/// A sequential client with its expected state.
pub(crate) struct Client {
    pub(crate) number: u64,
    pub(crate) rng: Rng,
    pub(crate) count: u64,
    pub(crate) answers: u64,
    /// Type and identifier to value.
    pub(crate) resources: BTreeMap<(&'static str, String), String>,
    pub(crate) open: Option<Sent>,
    /// Every finished request with its last event.
    pub(crate) history: Vec<(String, Value)>,
}

impl Client {
    pub(crate) fn new(number: u64, seed: u64) -> Client {
        Client {
            number,
            rng: Rng(seed),
            count: 0,
            answers: 0,
            resources: BTreeMap::new(),
            open: None,
            history: Vec::new(),
        }
    }

    fn work(&mut self, connection: &mut Connection, reported: &Sender<()>) -> io::Result<()> {
        loop {
            if self.open.is_none() {
                self.open = Some(self.next());
            }
            self.resume(connection, Some(reported))?;
        }
    }

    /// Chooses the next call.
    fn next(&mut self) -> Sent {
        self.count += 1;
        let (client, count) = (self.number, self.count);
        let client_token = format!("client-{client}-{count}");
        let sampled = usize::try_from(self.rng.below(self.resources.len().max(1) as u64)).unwrap();
        let known = self.resources.keys().nth(sampled).cloned();
        let value = format!("value-{client}-{count}");
        match (self.rng.below(4), known) {
            (0, Some((type_name, identifier))) if type_name != TYPES[2] => {
                let patch = json!([{"op": "replace", "path": "/Value", "value": value}]).to_string();
                let body = json!({"TypeName": type_name, "Identifier": identifier, "PatchDocument": patch, "ClientToken": client_token});
                let change = Change::Update { identifier, value };
                Sent { operation: "UpdateResource", body, type_name, change, token: None }
            }
            (1, Some((type_name, identifier))) => {
                let body = json!({"TypeName": type_name, "Identifier": identifier, "ClientToken": client_token});
                let change = Change::Delete { identifier };
                Sent { operation: "DeleteResource", body, type_name, change, token: None }
            }
            _ => {
                let type_name = TYPES[usize::try_from(self.rng.below(3)).unwrap()];
                // Identical inputs must still get distinct generated names.
                let value = if type_name == TYPES[0] { value } else { "equal".to_owned() };
                let mut desired = json!({"Value": value});
                if type_name == TYPES[0] {
                    desired["Id"] = json!(format!("named-{client:04}-{count:011}"));
                }
                let body =
                    json!({"TypeName": type_name, "DesiredState": desired.to_string(), "ClientToken": client_token});
                Sent { operation: "CreateResource", body, type_name, change: Change::Create { value }, token: None }
            }
        }
    }

    /// Drives the open request to completion.
    fn resume(&mut self, connection: &mut Connection, reported: Option<&Sender<()>>) -> io::Result<()> {
        let sent = self.open.as_mut().unwrap();
        let mut note = || {
            self.answers += 1;
            // The receiver is gone after the kill.
            let _ = reported.map(|reported| reported.send(()));
        };
        if sent.token.is_none() {
            let event = connection.event(sent.operation, &sent.body)?;
            note();
            sent.token = Some(event["RequestToken"].as_str().unwrap().to_owned());
        }
        let token = sent.token.clone().unwrap();
        for _ in 0..20 {
            let event = connection.event("GetResourceRequestStatus", &json!({"RequestToken": token}))?;
            note();
            if event["OperationStatus"] == "IN_PROGRESS" {
                continue;
            }
            assert_eq!(event["OperationStatus"], "SUCCESS", "{} {}: {event}", sent.operation, sent.body);
            let name = event["Identifier"].as_str().unwrap().to_owned();
            let (type_name, change) = (sent.type_name, sent.change.clone());
            match change {
                Change::Create { value } => {
                    let before = self.resources.insert((type_name, name.clone()), value);
                    assert_eq!(before, None, "{type_name} {name} was created twice");
                }
                Change::Update { identifier, value } => drop(self.resources.insert((type_name, identifier), value)),
                Change::Delete { identifier } => drop(self.resources.remove(&(type_name, identifier))),
            }
            self.history.push((token, event));
            self.open = None;
            return Ok(());
        }
        Err(io::Error::other(format!("{token} does not end")))
    }

    /// Asserts that finished requests still have their final events.
    pub(crate) fn check_history(&self, connection: &mut Connection) {
        // Covers this round and part of earlier ones.
        for (token, reported) in self.history.iter().rev().take(100) {
            let event = connection.event("GetResourceRequestStatus", &json!({"RequestToken": token})).unwrap();
            assert_eq!(event, *reported);
        }
    }

    /// Resolves the request that was open at the kill.
    pub(crate) fn recover(&mut self, connection: &mut Connection) -> Recovery {
        let Some(sent) = &self.open else { return Recovery::Nothing };
        let settled = if sent.token.is_some() { Recovery::Resumed } else { Recovery::Repeated };
        // Retrying with the client token yields one request, whether or not the first call arrived.
        let event = connection.event(sent.operation, &sent.body).unwrap();
        let again = connection.event(sent.operation, &sent.body).unwrap();
        assert_eq!(event["RequestToken"], again["RequestToken"]);
        if let Some(token) = &sent.token {
            assert_eq!(event["RequestToken"], **token, "an accepted request was forgotten");
        }
        self.resume(connection, None).unwrap();
        settled
    }
}
