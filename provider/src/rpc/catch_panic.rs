//! Converts panics in RPC handlers to errors, so that other calls continue.

use std::cell::RefCell;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::task::Poll;

use tonic::Status;

thread_local! {
    /// The source location of this thread's last panic.
    static LOCATION: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Installs a hook that logs the location of a panic. Its message may contain secrets and is discarded.
pub fn install_panic_hook() {
    std::panic::set_hook(Box::new(|info| {
        if lifecycle::is_panic_caught() {
            return;
        }
        let location = info.location().map_or_else(|| "an unknown location".to_owned(), ToString::to_string);
        tracing::error!(%location, "the provider panicked");
        LOCATION.with(|slot| *slot.borrow_mut() = Some(location));
    }));
}

/// Runs a handler, converting a panic to an `Internal` status.
pub(super) async fn catch_panic<T>(
    method: &str,
    about: &str,
    handler: impl Future<Output = Result<T, Status>>,
) -> Result<T, Status> {
    let mut handler = std::pin::pin!(handler);
    std::future::poll_fn(|context| match catch_unwind(AssertUnwindSafe(|| handler.as_mut().poll(context))) {
        Ok(poll) => poll,
        Err(_) => Poll::Ready(Err(panic_status(method, about))),
    })
    .await
}

fn panic_status(method: &str, about: &str) -> Status {
    let location = LOCATION.with(|slot| slot.borrow_mut().take()).unwrap_or_else(|| "an unknown location".to_owned());
    let call = if about.is_empty() { method.to_owned() } else { format!("{method} of {about:?}") };
    Status::internal(format!(
        "{call} hit a bug in the aws-native provider, version {}, at {location}; please report it with this message \
         and a program that reproduces it",
        super::VERSION
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn panic_becomes_an_internal_error() {
        let handler = async { if VALUES.is_empty() { Ok(VALUES[std::hint::black_box(0)]) } else { Ok(1) } };
        let status = catch_panic("Check", "urn:x", handler).await.err();
        let text = status.map(|status| (status.code(), status.message().to_owned()));
        assert!(
            matches!(&text, Some((tonic::Code::Internal, text)) if text.starts_with("Check of \"urn:x\" hit a bug")),
            "{text:?}"
        );
        let about_nothing = panic_status("Attach", "");
        assert!(about_nothing.message().starts_with("Attach hit a bug"), "{}", about_nothing.message());
    }

    const VALUES: &[u8] = &[];
}
