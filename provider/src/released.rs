//! Aliases that keep the public paths of the first release compiling. New code must not use them.
#![doc(hidden)]

pub use crate::change::{plan, predict};
pub use crate::diagnostics::{redact, regions};
pub use crate::model::{marks, place, tags, union};
pub use crate::process::log;

pub mod advice {
    pub use crate::aws::cloud_control::status::{code, for_class as code_of};
    pub use crate::diagnostics::hints::CHECK_NETWORK;
    pub use crate::lifecycle::advice::{to_failure as refused, unpatchable_properties as demanded_and_hidden, *};

    pub mod interrupted {
        pub use crate::lifecycle::advice::interrupted::{
            CHECK_REQUESTS as LOOK, RESUME as PICKED_UP, RETRY as AGAIN, next_step as way_on, *,
        };
    }
}

pub mod autoname {
    pub use crate::inputs::autoname::{looks_random as is_drawn_freely, *};
}

pub mod baseline {
    pub use crate::state::{element_matching as partners, import as projection, write_only as hidden, *};

    pub mod unsure {
        pub use crate::state::interrupted_update::InterruptedUpdate as Unsure;
    }
}

pub mod checkpoint {
    pub use crate::state::checkpoint::{collapse_secrets as heal, collapse_secrets_in as heal_members, *};
    pub use crate::state_keys::{IMPORTED, INPUTS};
}

pub mod cloud {
    pub use crate::aws::cloud_control::*;

    pub mod answer {
        pub use crate::aws::cloud_control::classify::{ErrorClass as Answer, *};
    }

    pub mod tap {
        pub use crate::aws::cloud_control::tap::{record_message as said, *};
    }

    pub mod failure {
        pub use crate::aws::cloud_control::failure::{summary as words, *};
    }
}

pub mod convert {
    pub use crate::model::convert::{MAX_EXACT_INTEGER as EXACT, *};

    pub mod to_cfn {
        pub use crate::model::convert::to_cfn::{MAX_EXACT_INTEGER as EXACT, *};
    }
}

pub mod equality {
    pub use crate::compare::{equivalence as meaning, hints as leaf, scalars as printed, *};

    pub mod arn {
        pub use crate::compare::arn::{
            same_resource as same_thing, share_only_segment as are_cut_to, share_only_suffix as have_in_common, *,
        };
    }

    pub mod rewrites {
        pub use crate::compare::transforms::{Transforms as Rewrites, *};

        pub mod evaluate {
            pub use crate::compare::transforms::evaluate::{
                MAX_STRING_BYTES as LONGEST_TEXT, ParseError as Unreadable, TIMEOUT_MILLIS as TIME, *,
            };
        }
    }

    pub mod written {
        pub use crate::compare::input_context::{InputPath as Written, *};
    }
}

pub mod identity {
    pub use crate::aws::identity::{MissingCredentials as Lack, *};

    pub mod http {
        pub use crate::aws::identity::http::{
            RejectedResponse as AnswerError, describe_transport_error as unanswered, *,
        };
    }
}

pub mod journal {
    pub use crate::aws::journal::{location as place, *};

    pub mod decide {
        pub use crate::aws::journal::decide::{
            abandoned_warning as forsaken, different_inputs_error as made_before, other_provider_warning as of_another,
            resumed_status as picked_up, unresumable_warning as left_behind, waiting_status as waited_for, *,
        };
    }

    pub mod names {
        pub use crate::aws::journal::names::NameTracker as Draw;
    }
}

pub mod left_out {
    pub use crate::diagnostics::unsupported_types::{UnsupportedType as LeftOut, *};
}

pub mod patch {
    pub use crate::change::patch::*;

    pub mod verify {
        pub use crate::change::patch::verify::{PatchError as Misfit, *};
    }
}

pub mod requests {
    pub use crate::model::requests::{
        CheckResult as CheckAnswer, CreateResult as CreateAnswer, DiffResult as DiffAnswer, ReadResult as ReadAnswer,
        UpdateResult as UpdateAnswer, *,
    };
}

pub mod subject {
    pub use crate::model::resource_type::ResourceType as Subject;
}

pub mod validate {
    pub use crate::inputs::validate::{NamePattern as Characters, *};
}

#[doc(hidden)]
impl journal::Journal {
    pub fn picks_up(&self, urn: &str) -> bool {
        self.can_resume(urn)
    }

    pub fn of_another(&self, urn: &str) -> Option<journal::Entry> {
        self.entry_of_other_provider(urn)
    }

    pub fn is_of_another(&self, entry: &journal::Entry) -> bool {
        self.is_from_other_provider(entry)
    }

    pub fn settle_answered(&self) {
        self.settle_delivered();
    }

    pub fn saw(&self, urn: &str) {
        self.infer_stack(urn);
    }

    pub fn forsaken(&self) -> Vec<journal::Entry> {
        self.abandoned()
    }

    pub fn was_picked_up(&self, urn: &str, identifier: &str) -> bool {
        self.was_resumed(urn, identifier)
    }
}

#[doc(hidden)]
impl journal::Entry {
    pub fn is_of_another(&self, provider: Option<&str>) -> bool {
        self.is_from_other_provider(provider)
    }
}

#[doc(hidden)]
impl cloud::event::Event {
    pub fn under_way(request_token: &str) -> Self {
        Self::in_progress(request_token)
    }
}

#[doc(hidden)]
impl<A: cloud::api::Api> cloud::client::Client<A> {
    pub fn saying_once(self, once: std::sync::Arc<cloud::notices::Once>) -> Self {
        self.with_warning_filter(once)
    }
}

#[doc(hidden)]
impl equality::rewrites::Rewrites<'_> {
    pub fn budget_has_ended(&self) -> bool {
        self.is_budget_exhausted()
    }

    pub fn refuses_constants(&self) -> bool {
        self.rejects_constants()
    }
}

#[doc(hidden)]
impl crate::rpc::InFlight {
    pub fn last_words(&self) -> Vec<String> {
        self.shutdown_warnings()
    }
}

#[doc(hidden)]
impl crate::rpc::Provider {
    pub fn knowing(self, knowledge: crate::rpc::Knowledge) -> Self {
        self.with_knowledge(knowledge)
    }
}

#[doc(hidden)]
impl crate::model::place::Place {
    pub fn hidden(self) -> bool {
        self.is_write_only()
    }
}

#[doc(hidden)]
impl crate::inputs::validate::NamePattern<'_> {
    pub fn take(self, text: &str) -> bool {
        self.matches(text)
    }
}

#[doc(hidden)]
impl crate::inputs::validate::Schema {
    pub fn characters(&self, cfn_name: &str) -> Option<crate::inputs::validate::NamePattern<'_>> {
        self.name_pattern(cfn_name)
    }
}
