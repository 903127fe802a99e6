//! Stands between the provider and the emulator. It gives each history its own faults and records every effect.

mod cloud_control;
mod function;
mod request;

use std::collections::BTreeMap;
use std::io::{self, BufReader, Write as _};
use std::net::TcpStream;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, Weak};

use anyhow::Result;
use serde_json::json;

use super::ledger::Ledger;
use crate::harness::cloud::Cloud;
use crate::harness::http::{Message, listen};
use request::Request;

/// The outcome of a call.
enum Answer {
    /// A status and a body.
    Now(u16, String),
    /// The connection stays silent until the stalls end, and is then closed.
    Never,
}

pub(super) struct Gateway {
    world: Mutex<World>,
    released: Condvar,
}

/// The cloud and what is known about it.
pub(super) struct World {
    pub(super) cloud: Cloud,
    pub(super) ledgers: Vec<Ledger>,
    /// Whether requests may stall, because the command is going to be interrupted.
    pub(super) stalls: bool,
    /// The number of Cloud Control and Lambda calls, apart from polls and cancellations.
    pub(super) activity: usize,
    /// The first failure of the gateway itself.
    pub(super) failure: Option<anyhow::Error>,
    requests: Vec<Request>,
    /// The responses of custom resources by path, and whether each is still withheld.
    responses: BTreeMap<String, (String, bool)>,
}

impl Gateway {
    /// Starts an emulator, and returns the gateway with its URL.
    pub(super) fn start(ledgers: Vec<Ledger>) -> Result<(Arc<Self>, String)> {
        let (requests, responses) = Default::default();
        let world =
            World { cloud: Cloud::start()?, ledgers, stalls: false, activity: 0, failure: None, requests, responses };
        let gateway = Arc::new(Self { world: Mutex::new(world), released: Condvar::new() });
        // The server outlives the stack, and must not keep its emulator running.
        let weak = Arc::downgrade(&gateway);
        let url = listen(move |client| serve(client, &weak))?;
        Ok((gateway, url))
    }

    pub(super) fn world(&self) -> MutexGuard<'_, World> {
        self.world.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Lets every stalled request finish and every late response arrive.
    pub(super) fn release(&self) -> Result<()> {
        let mut world = self.world();
        world.stalls = false;
        self.released.notify_all();
        world.responses.values_mut().for_each(|(_, is_withheld)| *is_withheld = false);
        world.finish_requests()
    }

    fn answer(&self, call: &Message) -> Option<(u16, String)> {
        let mut world = self.world();
        match world.answer(call) {
            Ok(Answer::Now(status, body)) => return Some((status, body)),
            Ok(Answer::Never) => drop(self.released.wait_while(world, |world| world.stalls)),
            Err(error) => drop(world.failure.get_or_insert(error)),
        }
        None
    }
}

impl World {
    fn answer(&mut self, call: &Message) -> Result<Answer> {
        let (method, path) = call.method_and_path();
        if let Some(operation) = call.header("x-amz-target").and_then(|target| target.strip_prefix("CloudApiService."))
        {
            return self.cloud_control(operation, &serde_json::from_slice(&call.body)?);
        }
        if path.ends_with("/invocations") {
            return self.invoke(&serde_json::from_slice(&call.body)?);
        }
        if path.starts_with("/responses") {
            return Ok(self.storage(method, path));
        }
        let headers = ["authorization", "content-type"].map(|name| (name, call.header(name).unwrap_or_default()));
        let (status, body) = self.cloud.post(&headers, &call.body)?;
        Ok(Answer::Now(status, body))
    }
}

fn serve(mut client: &TcpStream, gateway: &Weak<Gateway>) -> io::Result<()> {
    let mut requests = BufReader::new(client);
    while let Ok(call) = Message::read(&mut requests)
        && let Some((status, body)) = gateway.upgrade().and_then(|gateway| gateway.answer(&call))
    {
        let head = format!("HTTP/1.1 {status} Answer\r\ncontent-length: {}\r\n\r\n", body.len());
        let body = if call.head.starts_with("HEAD ") { "" } else { &body };
        client.write_all((head + body).as_bytes())?;
    }
    Ok(())
}

fn error(code: &str, message: &str) -> (u16, String) {
    (400, json!({"__type": code, "Message": message}).to_string())
}
