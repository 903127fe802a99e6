//! Converts between protobuf messages and the crate's own types.

use protocol::ubx as pb;
use protocol::ubx::progress_event::Event as WireEvent;

use crate::operations::StackMeta;
use crate::report::progress::{Event, Operation, ResourceEvent, Severity, Status};

// Each enum's variants in the order of their wire numbers, which start at 1.
const OPERATIONS: [Operation; 5] =
    [Operation::Create, Operation::Update, Operation::Delete, Operation::Same, Operation::Replace];
const STATUSES: [Status; 3] = [Status::Pending, Status::Complete, Status::Failed];
const SEVERITIES: [Severity; 3] = [Severity::Info, Severity::Warning, Severity::Error];

impl StackMeta {
    pub(super) fn from_wire(meta: Option<pb::StackMeta>) -> Self {
        let pb::StackMeta { name, backend_uri } = meta.unwrap_or_default();
        Self { name, backend_uri }
    }

    pub(super) fn into_wire(self) -> Option<pb::StackMeta> {
        Some(pb::StackMeta { name: self.name, backend_uri: self.backend_uri })
    }
}

impl Event {
    /// Returns `None` for an event that this version does not know.
    pub(super) fn from_wire(event: pb::ProgressEvent) -> Option<Self> {
        Some(match event.event? {
            WireEvent::Phase(pb::PhaseEvent { name, detail }) => Self::Phase { name, detail },
            WireEvent::Resource(event) => Self::Resource(ResourceEvent {
                token: event.resource_type,
                name: event.resource_name,
                operation: variant(&OPERATIONS, event.operation)?,
                status: variant(&STATUSES, event.status)?,
                elapsed_ms: event.elapsed_ms,
            }),
            WireEvent::Diagnostic(pb::DiagnosticEvent { severity, message }) => {
                Self::Diagnostic { severity: variant(&SEVERITIES, severity).unwrap_or(Severity::Info), message }
            }
            WireEvent::Summary(pb::SummaryEvent { success, error, duration_ms }) => {
                Self::Summary { success, error, duration_ms }
            }
        })
    }

    pub(super) fn into_wire(self) -> pb::ProgressEvent {
        let event = match self {
            Self::Phase { name, detail } => WireEvent::Phase(pb::PhaseEvent { name, detail }),
            Self::Resource(event) => WireEvent::Resource(pb::ResourceEvent {
                resource_type: event.token,
                resource_name: event.name,
                operation: number(&OPERATIONS, &event.operation),
                status: number(&STATUSES, &event.status),
                elapsed_ms: event.elapsed_ms,
            }),
            Self::Diagnostic { severity, message } => {
                WireEvent::Diagnostic(pb::DiagnosticEvent { severity: number(&SEVERITIES, &severity), message })
            }
            Self::Summary { success, error, duration_ms } => {
                WireEvent::Summary(pb::SummaryEvent { success, error, duration_ms })
            }
        };
        pb::ProgressEvent { event: Some(event) }
    }
}

fn number<T: PartialEq>(variants: &[T], value: &T) -> i32 {
    variants.iter().zip(1..).find(|(variant, _)| *variant == value).map_or(0, |(_, number)| number)
}

fn variant<T: Copy>(variants: &[T], value: i32) -> Option<T> {
    variants.iter().zip(1..).find(|(_, number)| *number == value).map(|(variant, _)| *variant)
}
