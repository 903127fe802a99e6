//! Catches panics in third-party code and treats them as failed calls.

use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind};

thread_local! {
    /// Whether this thread is inside [`caught`].
    static IS_CATCHING: Cell<bool> = const { Cell::new(false) };
}

/// Runs `code` and returns `None` if it panics. The panic hook does not report such a panic as a bug.
pub(crate) fn caught<T>(code: impl FnOnce() -> T) -> Option<T> {
    let was_catching = IS_CATCHING.replace(true);
    let result = catch_unwind(AssertUnwindSafe(code));
    IS_CATCHING.set(was_catching);
    result.ok()
}

/// Whether a panic on this thread would be handled by [`caught`].
pub fn is_caught() -> bool {
    IS_CATCHING.get()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn panic_returns_none_and_catching_ends_with_the_call() {
        let empty: &[u8] = &[];
        let at = std::hint::black_box(0);
        assert_eq!(caught(is_caught), Some(true));
        assert_eq!(caught(|| empty[at]), None);
        assert!(!is_caught());
        // A nested call restores the outer state.
        assert_eq!(caught(|| (caught(|| empty[at]), is_caught())), Some((None, true)));
        assert!(!is_caught());
    }
}
