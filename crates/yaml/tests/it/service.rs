//! The RPCs around `Run`, cancellation and loss of the engine.

use protocol::pulumirpc as wire;
use protocol::pulumirpc::engine_server::EngineServer;
use tokio::net::{TcpListener, TcpStream};
use tonic::Status;

use crate::fake_engine::FakeEngine;
use crate::host::{Host, assert_contains, serve};

const BLOCKING_PROGRAM: &str = "resources:\n  paired: {type: 'store:Box'}";

#[tokio::test]
async fn two_runs_overlap_in_one_process() {
    let host = Host::with_program(BLOCKING_PROGRAM).await;
    let (first, second) = tokio::join!(host.run(), host.run());
    assert!(first.ends_with("succeeded\n") && second.ends_with("succeeded\n"), "{first}{second}");
}

#[tokio::test]
async fn cancel_fails_the_current_run_but_not_the_next() {
    let host = Host::with_program(BLOCKING_PROGRAM).await;
    let cancel = async {
        host.engine.waiting.notified().await;
        host.client().cancel(()).await.unwrap();
    };
    assert_contains(&tokio::join!(host.run(), cancel).0, &["failed"]);
    host.write("Pulumi.yaml", "{}");
    assert_eq!(host.run().await, "succeeded\n");
}

#[tokio::test]
async fn lost_monitor_fails_the_run_at_the_pending_resource() {
    let mut host = Host::with_program(BLOCKING_PROGRAM).await;
    let proxy = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let monitor = std::mem::replace(&mut host.request.monitor_address, proxy.local_addr().unwrap().to_string());
    let forward_until_blocked = async {
        let (mut client, mut server) = (proxy.accept().await.unwrap().0, TcpStream::connect(monitor).await.unwrap());
        tokio::select! {
            _ = tokio::io::copy_bidirectional(&mut client, &mut server) => {}
            () = host.engine.waiting.notified() => {}
        }
    };
    let (transcript, ()) = tokio::join!(host.run(), forward_until_blocked);
    assert_contains(&transcript, &["Pulumi.yaml:2:3", "connection to the Pulumi engine was lost", "\nfailed\n"]);
}

#[tokio::test]
async fn call_that_the_engine_cancels_fails_the_run_without_a_second_error() {
    let resource = "resources: {box: {type: 'store:Box'}}";
    let function = "outputs: {found: {fn::invoke: {function: 'store:lookup', arguments: {label: a}}}}";
    for (program, status, is_shown) in [
        (resource, Status::cancelled("context canceled"), false),
        (resource, Status::unavailable("resource monitor shut down while waiting on step's done channel"), false),
        (function, Status::cancelled("Invoke: getProviderFromSource: context canceled"), false),
        // These errors are a provider's own.
        (resource, Status::unknown("context canceled"), true),
        (resource, Status::cancelled("uploading the box: context canceled"), true),
        (function, Status::cancelled("invocation of store:index:lookup returned an error: context canceled"), true),
    ] {
        let host = Host::with_program(program).await;
        *host.engine.error.lock().unwrap() = Some(status.clone());

        let transcript = host.run().await;
        assert!(transcript.ends_with("\nfailed\n"), "{transcript}");
        assert_eq!(transcript.contains("Error: "), is_shown, "{transcript}");
        assert_eq!(transcript.contains(status.message()), is_shown, "{transcript}");
    }
}

#[tokio::test]
async fn handshake_attaches_another_engine() {
    let (host, other) = (Host::with_program("outputs: 1").await, FakeEngine::new(false));
    let engine_address = serve(EngineServer::from_arc(other.clone())).await;
    host.client().handshake(wire::LanguageHandshakeRequest { engine_address }).await.unwrap();
    assert_eq!(host.run().await, "failed\n");
    assert_contains(&other.take_transcript(), &["expected a mapping"]);
}

#[tokio::test]
async fn required_packages_are_those_used_even_in_a_broken_program() {
    let program =
        "resources: {a: {type: 'geo:A'}, b: {type: 'b:B', options: {version: v2}}, c: {type: 'pulumi:Stash'}, d: 1}";
    let host = Host::with_program(program).await;
    let parameter =
        r#""parameterization": {"baseProvider": {"name": "bridge", "version": "0.9.1"}, "parameter": "e30="}"#;
    for schema in [format!(r#"{{"name": "geo", "version": "3.2.0", {parameter}}}"#), r#"{"name": "unused"}"#.into()] {
        let directory = host.directory.join("sdks").display().to_string();
        host.client()
            .generate_package(wire::GeneratePackageRequest { directory, schema, ..Default::default() })
            .await
            .unwrap();
    }
    let request = wire::GetRequiredPackagesRequest { info: host.request.info.clone() };
    let packages = host.client().get_required_packages(request).await.unwrap().into_inner().packages;
    assert_eq!(
        Vec::from_iter(packages.iter().map(|it| (&*it.name, &*it.version))),
        [("b", "2.0.0"), ("bridge", "0.9.1")]
    );
    let geo = wire::Parameterization { name: "geo".into(), version: "3.2.0".into(), value: "{}".into() };
    assert_eq!(packages[1].parameterization, Some(geo));
}

#[cfg(unix)]
#[tokio::test]
async fn compiler_output_is_the_program() {
    let mut host = Host::with_program("{}").await;
    for (command, expected) in [
        (r#"sh -c 'echo "outputs: {a: $PULUMI_STACK}"'"#, ["a = \"dev\"", "succeeded"]),
        ("echo [", ["invalid YAML", "<output of echo>:"]),
        ("sh -c 'echo broken >&2; exit 3'", ["exit status: 3", " broken\n"]),
    ] {
        let options = protocol::codec::encode(&[("compiler".into(), command.into())].into(), Default::default());
        host.request.info.as_mut().unwrap().options = Some(options);
        assert_contains(&host.run().await, &expected);
    }
}

#[cfg(unix)]
#[tokio::test]
async fn only_constant_absolute_paths_leave_the_project() {
    let host = Host::with_program("{}").await;
    let outside = host.directory.with_file_name("outside");
    host.write("../outside", "text");
    std::os::unix::fs::symlink(&outside, host.directory.join("link")).unwrap();
    for (path, expected) in [
        (outside.to_str().unwrap(), "a = \"text\""),
        ("${pulumi.cwd}/../outside", "is outside the project"),
        ("link", "is outside the project"),
        ("absent", "failed to read `absent`"),
    ] {
        host.write("Pulumi.yaml", format!("outputs:\n  a:\n    fn::readFile: {path}"));
        assert_contains(&host.run().await, &[expected]);
    }
}
