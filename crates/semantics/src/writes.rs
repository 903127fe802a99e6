//! `writes.yaml`.

use std::collections::BTreeMap;

use crate::declare::{records, rows};
use crate::names::{CfnType, Name, Path};

records! {
    #[derive(Default)]
    Writes {
        overwriting: Vec<TypeRow>,
        one_at_a_time: Vec<Parent>,
        data_access: Vec<TypeRow>,
        crashes_under_new_parent: Vec<Parent>,
        irreparable: Vec<TypeRow>,
        unrelated_statuses: BTreeMap<CfnType, Vec<Path>>,
        adjusted: BTreeMap<CfnType, Vec<Name>>,
        inapplicable: BTreeMap<CfnType, Vec<Name>>,
        extended: BTreeMap<CfnType, Vec<Path>>,
        attributes: BTreeMap<CfnType, Vec<Path>>,
        extended_by_users: BTreeMap<CfnType, Vec<Path>>,
        copies: Vec<Copies>,
        not_documents: Vec<Name>,
        echoes: Vec<Echo>,
        delete_only: Vec<DeleteOnly>,
        unreadable: Vec<Unreadable>,
        pitfalls: Vec<Pitfall>,
        captures: Vec<Capture>,
        deletes: Vec<Delete>,
    }
    Copies { r#type: CfnType, names: (Name, Name), filled: Vec<String> = default }
}

rows! {
    TypeRow {}
    Parent { within: Path }
    Echo { input: Path, output: Path }
    DeleteOnly { property: Path, assumed: Option<String>, advice: String, snapshot: bool = default }
    Unreadable { property: Path, assumed: Option<String>, advice: String }
    Pitfall { property: Path, note: String }
    Delete { effect: String }
}

rows! {
    without a source:
    Capture { of: String, advice: Option<String> }
}
