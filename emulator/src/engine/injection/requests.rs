//! Injects faults into the plans of asynchronous requests.

use std::time::Duration;

use super::Subject;
use super::call_errors::{INJECTED, trailer};
use super::rules::{Fired, evaluate};
use crate::api::handler_error::HandlerErrorCode;
use crate::engine::lifecycle::latency::{random, seconds};
use crate::engine::lifecycle::plan::{EventIdentifier, HookRun, Outcome, PartialEffect, Plan};
use crate::engine::store::{ReadLag, Status, Txn};
use crate::faults::action::{Action, Hook, Slow, Stuck, StuckIn};
use crate::faults::stage::Stage;
use crate::faults::{Named, Part, Remnant};

/// Longer than any handler timeout.
const FOREVER: Duration = Duration::from_secs(365 * 86_400);

/// Applies the matching rules to the plan of a newly accepted request.
pub(crate) fn modify_plan(txn: &mut Txn<'_>, subject: &Subject<'_>, plan: &mut Plan) {
    let scale = txn.core().options.time_scale();
    for fired in evaluate(txn, Stage::Plan, subject) {
        plan.rules.push(fired.id.clone());
        apply(subject, plan, fired, scale);
    }
}

fn apply(subject: &Subject<'_>, plan: &mut Plan, fired: Fired, scale: f64) {
    let Fired { id, then, mut entropy } = fired;
    match then {
        Action::Fail(failure) => {
            let code = failure.code;
            // Only some default messages have a placeholder for a reason.
            let has_detail =
                code.text(&subject.message_context(), "").len() != code.text(&subject.message_context(), "x").len();
            let base_message =
                failure.message.or_else(|| has_detail.then(|| code.text(&subject.message_context(), INJECTED)));
            let message = match failure.service {
                false => base_message,
                true => {
                    let text = base_message.unwrap_or_else(|| code.text(&subject.message_context(), ""));
                    Some(text + &trailer(subject.type_name, code, &mut entropy))
                }
            };
            let (left, identifier) = (failure.left.into(), failure.identifier.into());
            plan.outcome = Outcome::Failed { code, message, at: failure.at, left, identifier };
        }
        Action::AlreadyExistsLie(lie) => {
            plan.outcome = Outcome::Failed {
                code: HandlerErrorCode::AlreadyExists,
                message: None,
                at: lie.at,
                left: PartialEffect::Everything,
                // A real AlreadyExists event also names the conflicting resource.
                identifier: EventIdentifier::Ghost,
            }
        }
        Action::Drop(discarded) => plan.outcome = Outcome::Dropped { paths: discarded.paths },
        Action::NotFoundAfterCreate(lag) => {
            let read_lag = plan.read_lag.get_or_insert_with(ReadLag::default);
            read_lag.missing_until = lag.lasting.millis();
            read_lag.missing_reads = lag.reads;
            read_lag.unlisted_until = lag.list_for.millis();
            read_lag.rule = Some(id);
        }
        Action::StaleRead(stale) => {
            let read_lag = plan.read_lag.get_or_insert_with(ReadLag::default);
            read_lag.stale_until = stale.lasting.millis();
            read_lag.rule = Some(id);
        }
        Action::Stuck(Stuck { status, timeout }) => {
            if status == StuckIn::Pending {
                plan.first = Status::Pending;
            }
            if timeout {
                plan.duration = FOREVER;
            } else {
                plan.stuck = true;
            }
        }
        Action::Hook(hook) => add_hook(subject, plan, hook),
        Action::Slow(Slow { factor, class }) => {
            if let Some(class) = class {
                plan.duration = random(class, scale, entropy.within("duration"));
            }
            plan.duration = seconds(plan.duration.as_secs_f64() * factor.max(0.0));
            plan.identifier_at = plan.duration.mul_f64(0.3);
        }
        Action::Sparse => plan.is_sparse = true,
        // These apply at other stages.
        Action::Throttle(_)
        | Action::Error(_)
        | Action::RejectReadback(_)
        | Action::Reorder
        | Action::Recase(_)
        | Action::PollError(_)
        | Action::Delay(_)
        | Action::Hang(_)
        | Action::Reset(_)
        | Action::Truncate(_)
        | Action::Twice => {}
    }
}

/// Adds a hook to the plan. A failing hook ends the request before its handler starts.
fn add_hook(subject: &Subject<'_>, plan: &mut Plan, hook: Hook) {
    let action = subject.message_context().action;
    if hook.fails() {
        plan.outcome = Outcome::Failed {
            code: HandlerErrorCode::GeneralServiceException,
            message: Some(format!("The following hook(s) failed: [{}]", hook.type_name)),
            at: 0.0,
            left: PartialEffect::Nothing,
            identifier: EventIdentifier::AsReal,
        };
    }
    plan.hooks.push(HookRun {
        point: hook.point.unwrap_or_else(|| format!("{action}_PRE_PROVISION")),
        type_name: hook.type_name,
        status: hook.status.name().to_owned(),
        failure_mode: hook.failure_mode.name().to_owned(),
        message: hook.message,
    });
}

impl From<Remnant> for PartialEffect {
    fn from(remnant: Remnant) -> PartialEffect {
        match remnant {
            Remnant::Nothing => PartialEffect::Nothing,
            Remnant::Everything => PartialEffect::Everything,
            Remnant::Part(Part { fraction, status }) => PartialEffect::Part { fraction, status },
        }
    }
}

impl From<Named> for EventIdentifier {
    fn from(named: Named) -> EventIdentifier {
        match named {
            Named::AsReal => EventIdentifier::AsReal,
            Named::Ghost => EventIdentifier::Ghost,
            Named::Nobody => EventIdentifier::Nobody,
        }
    }
}
