//! Logging at the level set by `-v`: to stderr, or to stdout for the 2017 engine.
//!
//! Events of the AWS SDK and the HTTP stack are never logged: they include bodies and headers, which contain secrets.

use std::sync::atomic::{AtomicBool, Ordering};

use tracing::Subscriber;
use tracing::level_filters::LevelFilter;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::fmt::MakeWriter;
use tracing_subscriber::fmt::writer::EitherWriter;
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::util::SubscriberInitExt as _;

/// The prefixes of the logged targets. A bare `aws` would also match the SDK's crates.
const LOGGED_CRATES: [&str; 5] = ["aws::", "lifecycle::", "provider", "protocol", "pulumi_resource_aws_native"];

static USES_STDOUT: AtomicBool = AtomicBool::new(false);

/// Installs the global subscriber, unless one is already installed.
pub fn install(verbosity: u8) {
    let writer = || match USES_STDOUT.load(Ordering::Relaxed) {
        true => EitherWriter::A(std::io::stdout()),
        false => EitherWriter::B(std::io::stderr()),
    };
    let _ = subscriber(verbosity, writer).try_init();
}

/// Sends later events to stdout, whose first line must already have announced the port.
pub(crate) fn use_stdout() {
    USES_STDOUT.store(true, Ordering::Relaxed);
}

/// Returns a subscriber that logs to `writer` at the given `-v` level.
pub fn subscriber<W>(verbosity: u8, writer: W) -> impl Subscriber + Send + Sync
where
    W: for<'w> MakeWriter<'w> + Send + Sync + 'static,
{
    let targets = LOGGED_CRATES.map(|target| (target, level(verbosity)));
    let lines = tracing_subscriber::fmt::layer().with_writer(writer).with_ansi(false).with_target(false);
    tracing_subscriber::registry().with(Targets::new().with_targets(targets)).with(lines)
}

fn level(verbosity: u8) -> LevelFilter {
    match verbosity {
        0 => LevelFilter::WARN,
        1..=3 => LevelFilter::INFO,
        4..=8 => LevelFilter::DEBUG,
        9.. => LevelFilter::TRACE,
    }
}

#[cfg(test)]
mod tests {
    use tracing::Level;

    #[test]
    fn our_crates_are_logged_and_the_sdk_is_not() {
        let _guard = tracing::subscriber::set_default(super::subscriber(9, std::io::sink));
        assert!(tracing::enabled!(target: "aws::cloud_control", Level::TRACE));
        assert!(tracing::enabled!(target: "lifecycle::operations", Level::TRACE));
        assert!(!tracing::enabled!(target: "aws_smithy_runtime::client", Level::ERROR));
        assert!(!tracing::enabled!(target: "aws_sdk_cloudcontrol", Level::ERROR));
    }
}
