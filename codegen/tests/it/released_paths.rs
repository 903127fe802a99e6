//! Every public path of the first release still resolves. This module fails to compile otherwise.
#![allow(unused_imports, reason = "the imports are the test")]

use codegen::availability::{Availability as _, is_region_name as _};
use codegen::changes::{Base as _, Change as _, Changes as _, Impact as _, Kind as _};
use codegen::data::{Region as _, regions as _, supported_extras as _};
use codegen::digest::metadata::lines as _;
use codegen::digest::table::table as _;
use codegen::digest::tokens::{PACKAGE as _, differences as _, digests as _, read as _, write as _};
use codegen::digest::{Line as _, digest as _, hexadecimal as _, lines as _};
use codegen::docs::coverage::{Counted as _, Coverage as _};
use codegen::docs::markdown::clean as _;
use codegen::docs::source::{Docs as _, DocsError as _, TypeDocs as _};
use codegen::docs::{Docs as _, DocsError as _, TypeDocs as _, UNDESCRIBED as _};
use codegen::emit::index::emit as _;
use codegen::emit::names::{Entry as _, entries as _};
use codegen::emit::regions::emit as _;
use codegen::emit::report::{changes as _, changes_json as _, emit as _, name as _, name_and_file as _};
use codegen::emit::services::emit as _;
use codegen::emit::typed::features::{ALL as _, name as _, update as _};
use codegen::emit::typed::names::{
    OTHER_MEMBER as _, OTHER_VARIANT as _, Scope as _, camel_case as _, member as _, module as _, type_name as _,
    variant as _,
};
use codegen::emit::{
    Around as _, EmitError as _, Input as _, LIST as _, MARKER as _, OutputFile as _, SchemaText as _, emit as _,
    emit_around as _,
};
use codegen::example::Examples as _;
use codegen::example::check::inputs as _;
use codegen::explain::{
    ExplainError as _, ExplainedCorrection as _, ExplainedStep as _, Explanation as _, Mark as _, explain as _,
    known_names as _,
};
use codegen::fetch::FetchError as _;
use codegen::fetch::aws::{Arrival as _, DEFAULT_REGION as _, Site as _, archive as _, ensure as _};
use codegen::fetch::contents::Need as _;
use codegen::fetch::download::{ARCHIVE as _, ensure as _, unpack as _};
use codegen::fetch::lock::{Lock as _, Registry as _};
use codegen::fetch::npm::{ARCHIVE as _, NpmPackage as _, NpmRegistry as _, ensure as _};
use codegen::fetch::origin::{AWS as _, Origin as _, Place as _};
use codegen::fetch::providers::availability as _;
use codegen::fetch::source::{
    MAX_ARCHIVE_BYTES as _, MAX_FILE_BYTES as _, SchemaFile as _, files_read as _, schema_files as _,
};
use codegen::inventory::package_schema::inventory as _;
use codegen::inventory::{
    Inventory as _, InventoryError as _, LEFT_OUT as _, Members as _, PropertyFacts as _, ResourceFacts as _,
    TypeFacts as _,
};
use codegen::json_schemas::all as _;
use codegen::list_inputs::{ListHandlerSchema as _, ListProperty as _};
use codegen::merge::{Differing as _, Merge as _, MergeReport as _, Partial as _};
use codegen::names::{
    Claim as _, Claims as _, Disagreement as _, Forgotten as _, LockedMembers as _, LockedModule as _,
    LockedResource as _, LockedType as _, Member as _, NameLock as _, NameLockError as _, TypeKind as _,
};
use codegen::overlay::{Correction as _, Overlay as _, OverlayError as _, Overlays as _};
use codegen::package::{
    Config as _, DefaultValue as _, EnumType as _, EnumValue as _, Extras as _, FunctionObject as _, FunctionSpec as _,
    ObjectType as _, Package as _, Properties as _, PropertySpec as _, ResourceSpec as _, Text as _, Token as _,
    TypeDefinition as _, TypeSpec as _,
};
use codegen::report::{Counts as _, MissedAutonaming as _, Report as _};
use codegen::runtime::{RuntimeResource as _, metadata_json as _};
use codegen::semantics::equality::{EqualityRule as _, Hint as _, TypePath as _};
use codegen::semantics::name_limits::{
    Length as _, Letters as _, NameLimit as _, Published as _, Separator as _, Suffix as _,
};
use codegen::semantics::sets::{SetException as _, SetRule as _, SetRules as _};
use codegen::semantics::{FILES as _, Semantics as _, Unused as _};
use codegen::tokens::{Names as _, PACKAGE as _};
use codegen::trace::rules::{Described as _, Rule as _};
use codegen::trace::{ListedPath as _, Member as _, PathList as _, ResourceTrace as _, Step as _};
use codegen::yaml::{Located as _, Place as _, YamlError as _, read as _};
use codegen::{
    Availability as _, Docs as _, Input as _, LowerError as _, NoGetter as _, Output as _, Skip as _, SkipReason as _,
    Source as _, Supported as _, generate as _, metadata_json as _,
};
