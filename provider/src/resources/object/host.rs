//! Gives the files of an archive the names and modes on Windows that the same checkout has on Unix.
//!
//! The same commit can still have another digest on Windows. Git may convert line endings (`core.autocrlf`) or write
//! links as plain files (`core.symlinks`), and a script that starts with `#!` may lack the executable bit in Git, which
//! `git update-index --chmod` sets. Any other executable needs a zip file that the user builds.

use std::collections::BTreeMap;
use std::io::{self, Cursor, Read};

const ELF_MAGIC: &[u8] = b"\x7fELF";

/// The kind of system that reads the files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Host {
    Unix,
    /// Files have no executable bit, and a backslash separates folders.
    Windows,
}

impl Host {
    pub(super) const NATIVE: Self = if cfg!(unix) { Self::Unix } else { Self::Windows };

    /// Returns the members of an archive with `/` as the separator, sorted by those names.
    pub(super) fn members<T>(self, members: &BTreeMap<String, T>) -> Vec<(String, &T)> {
        let portable = |name: &str| match self {
            Self::Unix => name.to_owned(),
            Self::Windows => name.replace('\\', "/"),
        };
        let mut members: Vec<_> = members.iter().map(|(name, member)| (portable(name), member)).collect();
        members.sort_by(|(one, _), (other, _)| one.cmp(other));
        members
    }
}

/// Whether a file without a mode is a script. `bootstrap` is the entry point of a custom Lambda runtime.
pub(super) fn is_script(name: &str, start: &[u8]) -> bool {
    start.starts_with(b"#!") || name.ends_with("/bootstrap")
}

/// Returns whether a file without a mode is a script or a Linux binary, and its whole content.
pub(super) fn infer_executable<R: Read>(name: &str, mut content: R) -> io::Result<(bool, impl Read + use<R>)> {
    let mut start = Vec::new();
    content.by_ref().take(ELF_MAGIC.len() as u64).read_to_end(&mut start)?;
    Ok((is_script(name, &start) || start == ELF_MAGIC, Cursor::new(start).chain(content)))
}

/// Like Git, this looks only at the owner's bit, so that the umask of a checkout does not matter.
#[cfg(unix)]
pub(super) fn has_executable_bit(metadata: &std::fs::Metadata) -> bool {
    std::os::unix::fs::PermissionsExt::mode(&metadata.permissions()) & 0o100 != 0
}

#[cfg(not(unix))]
pub(super) fn has_executable_bit(_: &std::fs::Metadata) -> bool {
    false
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;

    use value::{Archive, ArchiveMember, Asset};

    use super::super::content::digest;
    use super::super::exclude::Patterns;
    use super::super::files::Mode;
    use super::super::inputs::Source;
    use super::super::links::Reach;
    use super::super::walk::{Layout, Rules, visit};
    use super::Host;

    /// In the order of the walk, which compares the bytes of the names in each folder.
    const FILES: [(&str, &str, Mode); 9] = [
        ("README", "#", Mode::Plain),
        ("bin/run", "#!/bin/sh\n", Mode::Executable),
        ("bin/tool", "\x7fELF\x02", Mode::Executable),
        ("bin.js", "", Mode::Plain),
        ("bootstrap", "exec bin/tool", Mode::Executable),
        ("index.js", "exports.handler = 1", Mode::Plain),
        ("lib/bootstrap/a.css", "a {}", Mode::Plain),
        ("no-bootstrap", "x #!", Mode::Plain),
        ("ü.js", "ü", Mode::Plain),
    ];

    /// Writes the files without executable bits.
    fn checkout() -> tempfile::TempDir {
        let folder = tempfile::tempdir().unwrap();
        for (name, content, _) in FILES {
            let path = folder.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, content).unwrap();
        }
        folder
    }

    fn archive_of(folder: &Path) -> Archive {
        Archive::path(folder.to_str().unwrap())
    }

    fn listing(host: Host, archive: &Archive) -> Vec<(String, String, Mode)> {
        let mut files = Vec::new();
        let exclude = super::super::exclude::tests::patterns(&["/omitted/*.md"]);
        let rules = Rules { host, layout: Layout::Linked, exclude: &exclude, reach: &Reach::Folder };
        let result = visit(archive, rules, &mut |file| {
            files.push((file.name, std::io::read_to_string(file.content).unwrap(), file.mode));
            Ok(())
        });
        assert!(!result.unwrap().is_linked, "inferred modes must not change the digest's suffix");
        files
    }

    #[test]
    fn windows_infers_the_modes_of_a_folder() {
        let expected = FILES.map(|(name, content, mode)| (name.to_owned(), content.to_owned(), mode));
        let folder = checkout();
        assert_eq!(listing(Host::Windows, &archive_of(folder.path())), expected);
        assert!(listing(Host::Unix, &archive_of(folder.path())).iter().all(|(.., mode)| *mode == Mode::Plain));
    }

    #[test]
    fn windows_infers_the_modes_and_separators_of_members() {
        let folder = checkout();
        let member = |name: &str, file: &str| {
            (name.to_owned(), ArchiveMember::Asset(Asset::path(folder.path().join(file).to_str().unwrap())))
        };
        let archive =
            Archive::members([member("bin\\x", "bin/tool"), member("bin2", "index.js"), member("bootstrap", "README")]);
        let modes =
            |host| Vec::from_iter(listing(host, &archive).iter().map(|(name, _, mode)| format!("{name} {mode:?}")));
        assert_eq!(modes(Host::Windows), ["bin/x Executable", "bin2 Plain", "bootstrap Executable"]);
        assert_eq!(modes(Host::Unix), ["bin2 Plain", "bin\\x Plain", "bootstrap Plain"]);
        let archive = Archive::members([member("a", "README"), member("omitted\\a.md", "README")]);
        assert_eq!(listing(Host::Windows, &archive).len(), 1, "a pattern has `/` on every system");
    }

    #[tokio::test]
    async fn checkout_has_one_digest_on_every_system() {
        let folder = checkout();
        #[cfg(unix)]
        for (name, ..) in FILES.iter().filter(|(.., mode)| *mode == Mode::Executable) {
            fs::set_permissions(folder.path().join(name), std::os::unix::fs::PermissionsExt::from_mode(0o755)).unwrap();
        }
        let (digest, _) = digest(Source::Archive(archive_of(folder.path()), Patterns::default())).await.unwrap();
        assert_eq!(digest, "cd8545a9ac272d62c27848b96747e63a1a7ac6ea31a288aa664d33e1bed6d1b8");
    }
}
