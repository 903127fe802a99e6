//! The rule that only one folder deploys a stack, and the stack tags that name that folder.

use std::collections::BTreeMap;

use url::Url;

use crate::artifact::{Manifest, digest};
use crate::error::{Error, Result};

pub(crate) type Tags = BTreeMap<String, String>;

/// The absolute path of the folder that claimed the stack.
pub(crate) const FOLDER_TAG: &str = "ubx:folder";
/// The same folder in its repository. The tag's name ends with a digest of the absolute path, so the tag becomes void
/// when a release that does not know it moves the stack.
pub(crate) const REPOSITORY_TAG_PREFIX: &str = "ubx:repository:";
/// The value of `moved_from` that matches every folder.
const ANY_FOLDER: &str = "*";

#[derive(Clone, Copy)]
pub(crate) struct Owner<'a> {
    folder: &'a str,
    repository: Option<&'a str>,
}

/// The result of an accepted request.
#[derive(Default)]
pub(crate) struct Claim {
    /// The owner's tags after an Apply, or `None` if they stay as they are.
    pub tags: Option<Tags>,
    pub warning: Option<String>,
}

impl<'a> Owner<'a> {
    pub(crate) fn from_tags(tags: &'a Tags) -> Option<Self> {
        let folder = tags.get(FOLDER_TAG)?;
        Some(Self { folder, repository: tags.get(&repository_tag(folder)).map(String::as_str) })
    }

    fn to_tags(self) -> Option<Tags> {
        let repository = self.repository.map(|name| (repository_tag(self.folder), name.to_owned()));
        let tags = repository.into_iter().chain([(FOLDER_TAG.to_owned(), self.folder.to_owned())]);
        (!self.folder.is_empty()).then(|| tags.collect())
    }

    fn name(self) -> &'a str {
        self.repository.unwrap_or(self.folder)
    }

    /// An equal path is not enough if both repositories are known: build machines check out all of them in one place.
    fn is(self, other: Self) -> bool {
        self.name() == other.name() || self.folder == other.folder && self.repository.and(other.repository).is_none()
    }
}

/// Rejects an artifact from another folder than the owner's, unless `moved_from` allows it.
pub(crate) fn claim(owner: Option<Owner<'_>>, manifest: &Manifest) -> Result<Claim> {
    let caller = manifest.folder.as_deref().map(|folder| Owner { folder, repository: manifest.repository.as_deref() });
    let take_over = |warning| Ok(Claim { tags: caller.and_then(Owner::to_tags), warning });
    let Some(owner) = owner else { return take_over(None) };

    let owned = format!("stack {:?} was deployed from {:?}", manifest.stack, owner.name());
    let Some(caller) = caller else {
        let warning = format!("{owned}, and this artifact is too old to name its folder; run Compile again");
        return Ok(Claim { tags: None, warning: Some(warning) });
    };

    match manifest.moved_from.as_deref() {
        _ if owner.is(caller) && owner.repository.is_some() => Ok(Claim::default()),
        moved_from if owner.is(caller) || moved_from == Some(ANY_FOLDER) => take_over(None),
        Some(old) if old == owner.name() || old == owner.folder && caller.folder != old => {
            take_over(Some(format!("{owned}, and moves to {:?}", caller.name())))
        }
        _ => Err(Error::invalid(
            "stack_dir",
            format!(
                "{owned}, not from {:?}; give this stack another name or backend, or, if the folder has moved, add \
                 \"moved_from\": {} to the IR",
                caller.name(),
                serde_json::json!(owner.name())
            ),
        )),
    }
}

/// Returns the name that all checkouts have for the folder `path` of a repository: `HOST/REPOSITORY/PATH`, or an
/// absolute path if the origin is a folder. The protocol, port and credentials vary between checkouts and are omitted.
pub(crate) fn repository_folder(origin: &str, path: &str) -> Option<String> {
    let (host, repository) = if origin.starts_with('/') {
        (String::new(), origin.to_owned())
    } else if origin.contains("://") {
        let url = Url::parse(origin).ok().filter(|url| !url.path().contains('@'))?;
        (url.host_str().unwrap_or_default().to_owned(), url.path().to_owned())
    } else {
        // The notation of scp, `USER@HOST:PATH`.
        let (host, repository) = origin.rsplit('@').next()?.split_once(':')?;
        (host.to_owned(), repository.to_owned())
    };
    let segments = repository.trim_end_matches('/').trim_end_matches(".git").split('/').chain(path.split('/'));
    let segments = segments.filter(|segment| !matches!(*segment, "" | "."));
    Some(segments.fold(host.to_ascii_lowercase(), |name, segment| format!("{name}/{segment}")))
}

fn repository_tag(folder: &str) -> String {
    format!("{REPOSITORY_TAG_PREFIX}{:.16}", digest([folder]))
}
