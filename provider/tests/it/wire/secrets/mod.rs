//! Checks every output of the process for leaked secrets: verbose stderr, engine logs, responses, the RPC log and the
//! journal.
//!
//! Types and values are random. Their schemas reject every value, and the cloud quotes secrets in every message.

use std::collections::BTreeMap;

use protocol::codec::{EncodeOptions, encode};
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use tonic::Request;
use value::{Map, Value};

use crate::wire::random::Case;
use harness::{CANCELED, Harness};
use values::{CANARY, PINS, PLAIN, cases, inputs};

mod harness;
mod values;

/// Samples per type.
const VALUES: u64 = 2;

fn structure(map: &Map) -> Option<bytes::Bytes> {
    Some(encode(map, EncodeOptions::KEEP))
}

/// Runs one resource through its lifecycle.
async fn run_lifecycle(harness: &mut Harness, case: &Case, number: u64, count: &mut u32) {
    let (old, new) = (inputs(case, number, count), inputs(case, number + VALUES, count));
    let resource = case.resource;
    let urn = || format!("urn:pulumi:dev::p::{}::q{number}", resource.token());
    // Polling takes real time, so few cases use it.
    let seed = number + u64::from(*count);
    let scenario = |step: u64| if (seed + step) % 36 == 3 { 3 } else { [0, 1, 2, 4][((seed + step) % 4) as usize] };

    harness.script_responses(0, resource, &[&old]);
    let check = pb::CheckRequest { urn: urn(), news: structure(&old), ..Default::default() };
    let response = harness.provider.check(Request::new(check)).await;
    if let Ok(response) = &response {
        let failures = response.get_ref().failures.iter().map(|failure| failure.reason.as_str());
        harness.responses.extend(failures);
    }
    harness.record_response("Check", response, |response| vec![response.inputs]);

    harness.script_responses(scenario(0), resource, &[&old]);
    let create = pb::CreateRequest { urn: urn(), properties: structure(&old), ..Default::default() };
    let response = harness.provider.create(Request::new(create)).await;
    let state = harness.record_response("Create", response, |response| vec![response.properties]);
    let checkpoint = || [("__inputs".to_owned(), Value::secret(Value::Object(old.clone())))].into();
    let state: Map = state.filter(|state| state.contains_key("__inputs")).unwrap_or_else(checkpoint);

    let diff = pb::DiffRequest {
        urn: urn(),
        id: "n".to_owned(),
        olds: structure(&state),
        news: structure(&new),
        ..Default::default()
    };
    let response = harness.provider.diff(Request::new(diff)).await;
    if let Ok(response) = &response {
        harness.responses.push_str(&format!("{:?}", response.get_ref()));
    }
    harness.record_response("Diff", response, |_| Vec::new());

    harness.script_responses(scenario(1), resource, &[&old]);
    let read = pb::ReadRequest {
        urn: urn(),
        id: "n".to_owned(),
        properties: structure(&state),
        inputs: structure(&old),
        ..Default::default()
    };
    let response = harness.provider.read(Request::new(read)).await;
    harness.record_response("Read", response, |response| vec![response.properties, response.inputs]);

    for (step, preview) in [(2, true), (2, false), (3, false)] {
        harness.script_responses(scenario(step), resource, &[&old, &new]);
        let update = pb::UpdateRequest {
            urn: urn(),
            id: "n".to_owned(),
            olds: structure(&state),
            news: structure(&new),
            preview,
            ..Default::default()
        };
        let response = harness.provider.update(Request::new(update)).await;
        harness.record_response("Update", response, |response| vec![response.properties]);
    }

    harness.script_responses(scenario(4), resource, &[&new]);
    let delete = pb::DeleteRequest {
        urn: urn(),
        id: "n".to_owned(),
        properties: structure(&state),
        old_inputs: structure(&new),
        ..Default::default()
    };
    let response = harness.provider.delete(Request::new(delete)).await;
    harness.record_response("Delete", response, |()| Vec::new());
}

/// A creation that is interrupted and cannot be stopped.
async fn interrupt(harness: &mut Harness, case: &Case, count: &mut u32) {
    let mut inputs = inputs(case, 0, count);
    inputs.insert("alpha".to_owned(), Value::secret(format!("last-{CANARY}")));
    // The fake engine and service share this thread, so the wait below must yield.
    harness.script_responses(CANCELED, case.resource, &[&inputs]);
    let urn = format!("urn:pulumi:dev::p::{}::last", case.resource.token());
    let create = pb::CreateRequest { urn, properties: structure(&inputs), ..Default::default() };
    let requested = harness.server.count("getresourcerequeststatus");
    let cancel = async {
        while harness.server.count("getresourcerequeststatus") == requested {
            tokio::task::yield_now().await;
        }
        harness.provider.cancel(Request::new(())).await.unwrap();
    };
    let (response, ()) = tokio::join!(harness.provider.create(Request::new(create)), cancel);
    harness.record_response("interrupted Create", response, |response| vec![response.properties]);
    assert!(harness.server.count("cancelresourcerequest") > 0);
}

/// Returns the lines that contain a secret.
fn leaks(captured: &BTreeMap<String, String>) -> Vec<String> {
    // A secret number has nine digits. Its first five also occur in random request tokens.
    let is_pin = |rest: &str| rest.bytes().take_while(u8::is_ascii_digit).count() >= 9;
    let pin = |line: &str| line.match_indices(PINS).map(|(at, _)| at).find(|at| is_pin(&line[*at..]));
    let sink = |line: &str| line.find(CANARY).or_else(|| pin(line));
    let leaks = captured.iter().flat_map(|(name, text)| {
        text.lines().filter_map(move |line| {
            let at = sink(line)?;
            let from = line.floor_char_boundary(at.saturating_sub(200));
            let to = line.ceil_char_boundary((at + 100).min(line.len()));
            Some(format!("{name}: {}", &line[from..to]))
        })
    });
    leaks.collect()
}

#[tokio::test]
async fn no_output_leaks_a_secret() {
    let (mut count, mut found, mut everything) = (0, Vec::new(), BTreeMap::<String, String>::new());
    for case in cases().values() {
        let mut harness = Harness::new().await;
        for number in 0..VALUES {
            run_lifecycle(&mut harness, case, number, &mut count).await;
        }
        if case.resource.cfn_type() == PLAIN {
            interrupt(&mut harness, case, &mut count).await;
        }
        let captured = harness.captured();
        found.extend(leaks(&captured).into_iter().map(|leak| format!("{}: {leak}", case.resource.token())));
        captured.into_iter().for_each(|(name, text)| everything.entry(name).or_default().push_str(&text));
    }
    assert!(found.is_empty(), "{} times:\n{}", found.len(), found[..found.len().min(8)].join("\n"));

    // Verify that the output did include patches, schema warnings and service messages.
    for (sink, part, min_count) in [
        ("stderr", "updating", 50),
        ("stderr", "operations=", 50),
        ("stderr", "[secret]", 50),
        ("stderr", "failed to cancel the request", 1),
        ("engine", "the secret value", 30),
        ("answers", "[secret]", 50),
        ("answers", "Acme::Guard", 2),
        ("rpc.jsonl", "[secret ", 300),
    ] {
        let count = everything.get(sink).map_or(0, |text| text.matches(part).count());
        assert!(count >= min_count, "{sink} has {part:?} {count} times");
    }
    let is_journal = |name: &String| !["stderr", "engine", "answers", "rpc.jsonl"].contains(&name.as_str());
    assert!(everything.keys().any(is_journal), "no journal in {:?}", everything.keys());
}
