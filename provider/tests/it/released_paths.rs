//! Imports every public path of the first release. Removing one makes this module fail to compile.
#![allow(unused_imports)]

use provider::advice::interrupted::{AGAIN as _, LOOK as _, PICKED_UP as _, REFRESH_FIRST as _, way_on as _};
use provider::advice::{
    CHECK_NETWORK as _, cannot_be_patched as _, check_id as _, check_recorded_id as _, code as _, code_of as _,
    create as _, delete as _, demanded_and_hidden as _, id_format as _, no_update as _, partly_created as _, read as _,
    refused as _, unsettled_update as _, update as _,
};
use provider::autoname::{
    Naming as _, NamingError as _, is_drawn_freely as _, looks_generated as _, looks_generated_by as _, stems as _,
};
use provider::baseline::hidden::carry as _;
use provider::baseline::partners::{Guess as _, owned as _, partners as _};
use provider::baseline::projection::{project as _, project_value as _, unreadable as _};
use provider::baseline::refresh::{Refreshed as _, refresh as _};
use provider::baseline::secrets::{mark as _, mark_value as _};
use provider::baseline::unsure::Unsure as _;
use provider::baseline::{outputs as _, outputs_of as _};
use provider::checkpoint::{
    IMPORTED as _, INPUTS as _, canonical as _, canonical_inputs as _, heal as _, heal_members as _, inputs as _,
    is_imported as _, put as _,
};
use provider::cloud::answer::{Answer as _, Blame as _};
use provider::cloud::api::{Api as _, Mutation as _, RequestError as _};
use provider::cloud::awaiter::{Awaiter as _, End as _, Step as _};
use provider::cloud::backoff::{READ_WINDOW as _, poll_delay as _, retry_delay as _};
use provider::cloud::client::Client as _;
use provider::cloud::error::{CloudError as _, CloudErrorKind as _, CreateFailure as _, UpdateFailure as _};
use provider::cloud::event::{Event as _, Hook as _, Status as _};
use provider::cloud::failure::{Context as _, HOOKS as _, Location as _, seconds as _, words as _};
use provider::cloud::model::parse as _;
use provider::cloud::notices::{NoticeKind as _, Notices as _, Once as _};
use provider::cloud::retry::{Retry as _, blames_a_new_role as _, verdict as _};
use provider::cloud::sdk::SdkApi as _;
use provider::cloud::tap::{Observed as _, Seen as _, Tapped as _, observing as _, said as _};
use provider::cloud::{
    CloudControl as _, CloudError as _, CloudErrorKind as _, CreateFailure as _, Created as _, Model as _,
    Operation as _, UpdateFailure as _,
};
use provider::config::check::failures as _;
use provider::config::keys::{KEYS as _, closest as _, is_engine_key as _};
use provider::config::{
    AccountGuard as _, AssumeRole as _, ConfigDiff as _, ConfigError as _, Configuration as _, Credentials as _,
    DEFAULT_MAX_ATTEMPTS as _, Endpoints as _, Environment as _, NOT_SENDABLE as _, REGION_DESCRIPTION as _,
    Secret as _, WebIdentity as _, WebToken as _, diff as _, read as _, sendable as _, shown_url as _, warnings as _,
};
use provider::convert::from_cfn::from_cfn as _;
use provider::convert::to_cfn::{EXACT as _, Select as _, kind_name as _, to_cfn as _, value_to_cfn as _};
use provider::convert::{
    ConvertError as _, EXACT as _, MAX_DEPTH as _, Select as _, from_cfn as _, kind_name as _, to_cfn as _,
    value_to_cfn as _,
};
use provider::equality::arn::{
    are_cut_to as _, have_in_common as _, is_arn as _, is_dropped as _, may_be_alias_of as _, same_thing as _,
};
use provider::equality::defaults::is_default as _;
use provider::equality::document::equivalent as _;
use provider::equality::leaf::{as_declared as _, as_text as _, is_text_of as _, same as _};
use provider::equality::matching::{BUDGET as _, hash as _, pair as _};
use provider::equality::meaning::{self as _};
use provider::equality::policy::equivalent as _;
use provider::equality::printed::{is_form_of as _, is_listed as _};
use provider::equality::rewrites::budget::Budget as _;
use provider::equality::rewrites::evaluate::{
    LONGEST_TEXT as _, TIME as _, Unreadable as _, evaluate as _, evaluate_within as _,
};
use provider::equality::rewrites::locate::{Context as _, Leaf as _, known as _};
use provider::equality::rewrites::report::{ended as _, unreadable as _};
use provider::equality::rewrites::split::{Alternative as _, alternatives as _};
use provider::equality::rewrites::{Constants as _, Rewrites as _};
use provider::equality::written::{At as _, Step as _, Written as _};
use provider::equality::{
    Against as _, Comparison as _, Hidden as _, Item as _, Secrecy as _, is_default as _, visible as _,
};
use provider::identity::credentials::explain as _;
use provider::identity::http::{
    AnswerError as _, ConnectionClassifier as _, client as _, never_connected as _, unanswered as _,
};
use provider::identity::{IdentityError as _, Lack as _, Session as _, connect as _};
use provider::journal::decide::{
    Resume as _, forsaken as _, left_behind as _, made_before as _, of_another as _, picked_up as _, resume as _,
    waited_for as _,
};
use provider::journal::entry::{Entry as _, LIFETIME as _, next_token as _};
use provider::journal::names::Draw as _;
use provider::journal::place::{Place as _, VARIABLE as _, folder as _};
use provider::journal::{Entry as _, Journal as _, Outcome as _, Place as _};
use provider::left_out::{LeftOut as _, all as _, find as _};
use provider::lifecycle::{
    Absence as _, AutoNamingSettings as _, ChangeKind as _, CheckAnswer as _, CheckFailure as _, CheckRequest as _,
    Code as _, CreateAnswer as _, CreateRequest as _, DEFAULT_DEADLINE as _, DeleteRequest as _, DiffAnswer as _,
    DiffRequest as _, EngineNaming as _, EngineNamingMode as _, Facts as _, Failure as _, ReadAnswer as _,
    ReadFound as _, ReadRequest as _, Settings as _, UpdateAnswer as _, UpdateRequest as _, check as _,
    check_with as _, create as _, delete as _, diff as _, read as _, update as _,
};
use provider::log::{install as _, subscriber as _};
use provider::marks::{Cursor as _, Mark as _, Marks as _, Rule as _};
use provider::patch::document::Patch as _;
use provider::patch::verify::{Misfit as _, applied as _};
use provider::patch::{Update as _, patch as _};
use provider::place::{Entries as _, Object as _, Place as _, Shape as _, lookup as _, present as _};
use provider::plan::emit::{self as _};
use provider::plan::evidence::{self as _};
use provider::plan::ignore::reset as _;
use provider::plan::replacement::deletes_first as _;
use provider::plan::sets::{self as _};
use provider::plan::walk::{self as _};
use provider::plan::{Plan as _, Recorded as _};
use provider::predict::stable::{BOUND as _, BY_TYPE as _, Stable as _};
use provider::predict::{create as _, update as _};
use provider::redact::Secrets as _;
use provider::regions::{named as _, not_offered as _, offering as _};
use provider::requests::{
    AutoNamingSettings as _, ChangeKind as _, CheckAnswer as _, CheckFailure as _, CheckRequest as _, Code as _,
    CreateAnswer as _, CreateRequest as _, DeleteRequest as _, DiffAnswer as _, DiffRequest as _, EngineNaming as _,
    EngineNamingMode as _, Failure as _, ReadAnswer as _, ReadFound as _, ReadRequest as _, Settings as _,
    UpdateAnswer as _, UpdateRequest as _,
};
use provider::rpc::functions::instead as _;
use provider::rpc::schema::open as _;
use provider::rpc::{
    Catalog as _, Cloud as _, InFlight as _, Knowledge as _, Provider as _, ReadVariable as _, VERSION as _,
    install_panic_hook as _,
};
use provider::subject::Subject as _;
use provider::tags::defaults::{TagsError as _, merge as _, replacement_warning as _};
use provider::tags::ignored::warnings as _;
use provider::tags::{DefaultTags as _, TagRules as _, is_managed as _, key as _};
use provider::union::{choose as _, choose_cfn as _, exclude_each_other as _};
use provider::validate::{Characters as _, Given as _, Schema as _, Schemas as _, Validation as _};
