//! Aliases that keep the public paths of the first release compiling. New code must not use them.
#![doc(hidden)]

pub use crate::change::{plan, predict};
pub use crate::diagnostics::{redact, regions};
pub use crate::model::{marks, place, tags, union};
pub use crate::process::log;

pub mod advice {
    pub use crate::aws::cloud_control::status::{code, for_class as code_of};
    pub use crate::diagnostics::hints::CHECK_NETWORK;
    pub use crate::lifecycle::advice::{unpatchable_properties as demanded_and_hidden, *};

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
    pub use crate::state::checkpoint::*;
    pub use crate::state_keys::{IMPORTED, INPUTS};
}

pub mod cloud {
    pub use crate::aws::cloud_control::*;

    pub mod answer {
        pub use crate::aws::cloud_control::classify::{ErrorClass as Answer, *};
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
