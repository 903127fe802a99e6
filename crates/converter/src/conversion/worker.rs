//! Runs a conversion on its own thread, which has a stack for the deepest allowed template and contains panics.

use std::sync::{Mutex, PoisonError};

use crate::diagnostic::{Diagnostic, Diagnostics, error};

const STACK_BYTES: usize = 128 << 20;

/// The source location of the last panic.
static PANIC_LOCATION: Mutex<String> = Mutex::new(String::new());

/// Installs a hook that records the location of a panic. Its message may contain secrets and is discarded.
pub(crate) fn install_panic_hook() {
    std::panic::set_hook(Box::new(|info| {
        let location = info.location().map(|location| format!(" at {location}")).unwrap_or_default();
        *PANIC_LOCATION.lock().unwrap_or_else(PoisonError::into_inner) = location;
    }));
}

/// Blocks until `work` ends. Returns its result, unless there was an error, and its diagnostics.
pub(crate) fn run<T: Send>(
    work: impl AsyncFnOnce(&mut Diagnostics) -> Option<T> + Send,
) -> (Option<T>, Vec<Diagnostic>) {
    let mut diagnostics = Diagnostics::default();
    let outcome = std::thread::scope(|scope| {
        let thread = std::thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
            let result = runtime.block_on(work(&mut diagnostics));
            // A name lookup that timed out must not delay the result.
            runtime.shutdown_background();
            Ok(result)
        });
        match thread {
            Ok(thread) => thread.join().map_err(|_| bug())?.map_err(failed_start),
            Err(cause) => Err(failed_start(cause)),
        }
    });
    let result = diagnostics.check(outcome).flatten().filter(|_| !diagnostics.has_errors());
    (result, diagnostics.into_sorted())
}

fn failed_start(cause: std::io::Error) -> Diagnostic {
    error(
        None,
        format!("failed to start the conversion: {cause}"),
        "check the limits on memory, threads and open files",
    )
}

fn bug() -> Diagnostic {
    let location = PANIC_LOCATION.lock().unwrap_or_else(PoisonError::into_inner);
    let message = format!("the converter, version {}, hit a bug{location}", env!("CARGO_PKG_VERSION"));
    error(None, message, "please report it with this message and the template")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::warning;

    #[test]
    fn panic_becomes_an_error_after_earlier_diagnostics() {
        let (result, diagnostics) = run::<()>(async |diagnostics| {
            diagnostics.report(warning(None, "earlier", "none"));
            panic!("a secret")
        });
        let messages: Vec<_> = diagnostics.iter().map(|it| it.message.as_str()).collect();
        assert_eq!(result, None);
        assert!(matches!(messages[..], ["earlier", bug] if bug.contains("hit a bug") && !bug.contains("secret")));
    }

    #[test]
    fn error_discards_the_result() {
        let (result, _) = run(async |diagnostics| {
            diagnostics.report(error(None, "wrong", "fix it"));
            Some(1)
        });
        assert_eq!(result, None);
    }
}
