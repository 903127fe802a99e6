//! `updates.yaml`. A new field of a section is also one of `Row` in `lifecycle::model::updates`, without further code.

use std::collections::BTreeMap;

use crate::declare::{choices, records, rows};
use crate::names::{Member, Path, Refers, Scope, Sibling};

records! {
    #[derive(Default)]
    Updates {
        not_resent: Vec<NotResent>,
        resent: Vec<Resent>,
        actions: Vec<Action>,
        protective: Vec<String>,
        not_protective: Vec<NotProtective>,
        removed: Vec<Removed>,
        granting: Vec<Granting>,
        superseded: Vec<Superseded>,
        request_options: Vec<String>,
        formats: Vec<Format>,
        unchangeable: Vec<Unchangeable>,
        conditional: Vec<Conditional>,
        accepted: Vec<Accepted>,
        excluded: Vec<Excluded>,
        rejected_empty: Vec<RejectedEmpty>,
        rejected_items: Vec<RejectedItems>,
        rejected_defaults: Vec<RejectedDefault>,
        kept: Vec<Kept>,
        growing: Vec<Growing>,
        ordered: Vec<Ordered>,
        independent: Vec<Independent>,
        not_imported: Vec<NotImported>,
    }
}

rows! {
    NotResent {
        paths: Vec<Path>,
        unless_changed: Vec<Path> = default,
        if_ignored: bool = default,
        assumed: bool = default,
        one_time: bool = default,
        when: Option<Path>,
        is: Vec<String> = default,
        rejected: bool = default,
        tags_only: bool = default,
        beside: Vec<Path> = default,
        effect: Option<String>,
    }
    Resent { paths: Vec<Path> }
    Action { paths: Vec<Path> }
    NotProtective { paths: Vec<Path> }
    Removed {
        paths: Vec<Path>,
        reset: Option<String>,
        advice: Option<String>,
        when: Option<Path>,
        is: Vec<String> = default,
        entries: bool = default,
        identity: Vec<Member> = default,
        fails: bool = default,
    }
    Format { paths: Vec<Path>, of: Path, unless_changed: Vec<Path> = default }
    Unchangeable {
        paths: Vec<Path>,
        when: Option<Path>,
        is: Vec<String> = default,
        only: Vec<Only> = default,
        unless_changed: Vec<Path> = default,
        advice: Option<String>,
    }
    Conditional { paths: Vec<Path>, only: Vec<Only> = default }
    Accepted { paths: Vec<Path>, only: Vec<Only> = default, when: Option<Path>, is: Vec<String> = default }
    Excluded {
        paths: Vec<Path>,
        when: Option<OneOrMore>,
        is: Vec<String> = default,
        on_change: bool = default,
        if_changed: Vec<Path> = default,
        only: Vec<Only> = default,
        except_tags: bool = default,
        even_if_set: bool = default,
        reset: Option<String>,
        entry: BTreeMap<Member, String> = default,
        key: Option<Member>,
        items: Vec<String> = default,
        value: Option<String>,
        not_imported: bool = default,
    }
    RejectedEmpty { paths: Vec<Path> }
    RejectedItems { paths: Vec<Path>, items: Vec<String> }
    RejectedDefault { paths: Vec<Path>, value: String, mentions: String }
    Kept { paths: Vec<Path> }
    Growing { paths: Vec<Path> }
    Ordered { paths: Vec<Path>, when: Path, is: Vec<String> }
    Independent { paths: Vec<Path>, key: Member }
    NotImported { paths: Vec<Path>, entry: BTreeMap<Member, String>, key: Option<Member> }
}

rows! {
    without a source:
    Granting { paths: Vec<Path>, is: Vec<String>, instead: String }
    Superseded { paths: Vec<Path>, when: Vec<Path>, is: Vec<String> = default }
}

choices! {
    /// A kind of change to which a row is limited.
    Only { First, Removal, Existing }
}

/// One path or a list of paths.
#[derive(serde::Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(untagged, expecting = "a path or a list of paths")]
#[allow(missing_docs, reason = "the names suffice")]
pub enum OneOrMore {
    One(Sibling),
    More(Vec<Sibling>),
}

impl OneOrMore {
    pub(crate) fn as_slice(&self) -> &[Sibling] {
        match self {
            Self::One(path) => std::slice::from_ref(path),
            Self::More(paths) => paths,
        }
    }
}

impl Refers for OneOrMore {
    fn refer(&self, scope: &mut Scope) {
        self.as_slice().iter().for_each(|path| path.refer(scope));
    }
}
