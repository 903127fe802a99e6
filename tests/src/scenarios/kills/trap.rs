//! Triggers a kill when the chosen call reaches the chosen phase.

use std::sync::mpsc::{Sender, channel};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use super::point::{Moment, Point, Victim};
use crate::harness::engine::{family, plugin_behind, plugins, signal};
use crate::harness::proxy::{Call, Listener, Phase, Verdict};

/// The maximum delay of [`Moment::Later`].
const MAX_DELAY: Duration = Duration::from_millis(50);

/// Counts Cloud Control calls since it was set, and kills at the configured point.
#[derive(Default)]
pub struct Trap {
    state: Mutex<State>,
    changed: Condvar,
}

#[derive(Default)]
struct State {
    point: Option<Point>,
    engine: Option<u32>,
    calls: usize,
    /// The proxy's sequence number of the target call.
    target: Option<usize>,
    fired: bool,
    /// The victim gets SIGINT instead of SIGKILL.
    graceful: bool,
    /// Wakes the [`Moment::Later`] thread when the next call arrives.
    next: Option<Sender<()>>,
    /// Plugins that outlive their engine.
    orphans: Vec<u32>,
}

impl Trap {
    /// The callback for the proxy.
    #[must_use]
    pub fn listener(trap: &Arc<Self>) -> Listener {
        let trap = Arc::clone(trap);
        Arc::new(move |call, phase| trap.on_call(call, phase))
    }

    /// Resets the count. With `None`, calls are only counted.
    pub fn set(&self, point: Option<Point>) {
        *self.lock() = State { point, ..State::default() };
    }

    /// Interrupts the victim of the current point instead of killing it, so that the provider still returns its errors.
    pub fn interrupt_only(&self) {
        self.lock().graceful = true;
    }

    /// Sets the engine's process ID. If a point is set, calls block until then.
    pub fn engine(&self, pid: u32) {
        self.lock().engine = Some(pid);
        self.changed.notify_all();
    }

    /// Disarms the trap. Returns the call count, whether it fired, and any orphaned plugins.
    pub fn end(&self) -> (usize, bool, Vec<u32>) {
        let mut state = self.lock();
        state.point = None;
        (state.calls, state.fired, std::mem::take(&mut state.orphans))
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn on_call(&self, call: &Call, phase: Phase) -> Verdict {
        if call.operation.is_empty() {
            return Verdict::Go;
        }
        let mut state = self.lock();
        while state.engine.is_none() && state.point.is_some() {
            state = self.changed.wait(state).unwrap_or_else(PoisonError::into_inner);
        }
        if phase == Phase::Arrived {
            state.calls += 1;
            if state.point.is_some_and(|point| point.call == state.calls) {
                state.target = Some(call.number);
            }
            if let Some(next) = state.next.take() {
                // The waiting thread performs the kill.
                let _ = next.send(());
            }
        }
        let is_target = state.target == Some(call.number) && !state.fired;
        let Some(point) = state.point.filter(|_| is_target) else { return Verdict::Go };
        let wanted = match point.moment {
            Moment::BeforeTheCloud => Phase::Arrived,
            Moment::BeforeTheAnswer => Phase::Answered,
            Moment::AfterTheAnswer | Moment::Later => Phase::Delivered,
        };
        if phase != wanted {
            return Verdict::Go;
        }
        state.fired = true;
        let (victims, orphans) = victims(point.victim, state.engine.unwrap_or_default(), plugin_behind(call.peer));
        if state.graceful {
            // The first victim is the provider or the engine itself. It may have ended already.
            state.fired = victims.first().is_some_and(|pid| signal("INT", &pid.to_string()).is_ok());
            return Verdict::Go;
        }
        state.orphans = orphans;
        if point.moment == Moment::Later {
            let (sender, receiver) = channel();
            state.next = Some(sender);
            std::thread::spawn(move || {
                let _ = receiver.recv_timeout(MAX_DELAY);
                kill(&victims);
            });
            return Verdict::Go;
        }
        kill(&victims);
        Verdict::Drop
    }
}

/// Returns the processes to kill and the plugins to spare. The language host dies with the engine.
fn victims(victim: Victim, engine: u32, plugin: Option<u32>) -> (Vec<u32>, Vec<u32>) {
    if victim == Victim::Provider {
        return (plugin.into_iter().collect(), Vec::new());
    }
    let plugins = plugins(engine);
    let is_spared = |pid: &u32| victim == Victim::EngineAlone && plugins.contains(pid);
    let (spared, mut killed): (Vec<u32>, Vec<u32>) = family(engine).into_iter().partition(is_spared);
    // Kill the engine first, so that it cannot react.
    killed.sort_by_key(|pid| *pid != engine);
    (killed, spared)
}

fn kill(victims: &[u32]) {
    for pid in victims {
        // The process may have exited already.
        let _ = signal("KILL", &pid.to_string());
    }
}
