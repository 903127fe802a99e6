//! Turns a source into a digest or a stream of parts, on a blocking thread and in bounded memory.
//!
//! The digest of an asset or a zip file is its SHA-256. That of another archive covers the names, modes and contents of
//! its files, so it does not depend on the compressor. It ends in [`LINKED`] if it holds only for that [`Layout`].

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::path::Path;

use bytes::Bytes;
use sha2::{Digest as _, Sha256};
use tokio::sync::mpsc;
use tokio::task::JoinHandle;
use tokio_util::sync::{CancellationToken, DropGuard};
use value::Archive;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime, System, ZipWriter};

use super::exclude::Patterns;
use super::files::{self, File, Mode};
use super::host::Host;
use super::inputs::Source;
use super::links::Reach;
use super::notes::Note;
use super::walk::{self, Layout, Rules, Visited, Visitor};

/// The smallest part that S3 accepts.
const MIN_PART_BYTES: u64 = 5 << 20;
/// S3 allows 10,000 parts. The rest is room for a zip file that is larger than its files.
const MAX_PARTS: u64 = 9000;
/// Files of this size need Zip64 fields, since compression can also make them larger.
const LARGE_FILE_BYTES: u64 = 3 << 30;
const LINKED: &str = "-linked";
const MAX_LISTED_FILES: usize = 100_000;
/// The names that hold credentials or history, which a site must not publish.
const PRIVATE: [&str; 5] = [".aws", ".env*", ".git", ".git-credentials", ".ssh"];
const CANCELED: &str = "the call was canceled";

/// A part that is not the last one.
pub(super) struct Part {
    pub content: Bytes,
    /// The share of the source that has been read.
    pub percent: u64,
}

/// The end of the content.
pub(super) struct Tail {
    /// The last part, which is the whole object if it is small.
    pub content: Bytes,
    pub sha256: [u8; 32],
    pub digest: String,
}

/// Work on a blocking thread. Dropping it stops the work.
pub(super) struct Task<T> {
    thread: JoinHandle<Result<T, String>>,
    _stop: DropGuard,
}

impl<T: Send + 'static> Task<T> {
    fn spawn(work: impl FnOnce(&CancellationToken) -> Result<T, String> + Send + 'static) -> Self {
        let stop = CancellationToken::new();
        Self { _stop: stop.clone().drop_guard(), thread: tokio::task::spawn_blocking(move || work(&stop)) }
    }

    pub(super) async fn finish(mut self) -> Result<T, String> {
        (&mut self.thread).await.map_err(|error| error.to_string())?
    }
}

/// Returns the digest, and the notes for a warning.
pub(super) async fn digest(source: Source) -> Result<(String, BTreeSet<Note>), String> {
    let task = Task::spawn(move |stop| match open(&source)? {
        Content::File(mut file) => {
            Ok((hex::encode(copy(&mut file, &mut io::sink(), stop, &mut |_| {})?), BTreeSet::new()))
        }
        // A member below a linked folder needs copies.
        Content::Tree(tree) => tree_digest(tree, Layout::Linked, stop)
            .or_else(|problem| tree_digest(tree, Layout::Copied, stop).map_err(|_| problem)),
    });
    task.finish().await
}

fn tree_digest(tree: Tree<'_>, layout: Layout, stop: &CancellationToken) -> Result<(String, BTreeSet<Note>), String> {
    let mut manifest = Manifest::default();
    let visited = tree.visit(layout, &mut |mut file| {
        let hash = copy(&mut file, &mut io::sink(), stop, &mut |_| {})?;
        manifest.add(&file, hash);
        Ok(())
    })?;
    Ok((manifest.digest(visited.is_linked), visited.notes))
}

/// Returns the sorted paths of the files below a folder. A link counts as its target, as for a file asset.
///
/// Such a list usually becomes a public site, so `.git` and `.env*` are in it only on request.
pub(crate) async fn list_files(folder: &str, includes_private: bool) -> Result<Vec<String>, String> {
    let path = folder.to_owned();
    let task = Task::spawn(move |stop| {
        // A trailing separator keeps a folder named `site.zip` from being read as a zip file.
        let (archive, mut names) = (Archive::path(format!("{path}/")), Vec::new());
        if path.is_empty() || !Path::new(&path).is_dir() {
            return Err(format!("{path:?} is not a folder; check the path, which is relative to the program"));
        }
        let exclude = Patterns::of(if includes_private { &[] } else { &PRIVATE });
        let rules = Rules { host: Host::NATIVE, layout: Layout::Copied, exclude: &exclude, reach: &Reach::Folder };
        walk::visit(&archive, rules, &mut |file| {
            names.push(file.name);
            match names.len() > MAX_LISTED_FILES {
                _ if stop.is_cancelled() => Err(CANCELED.to_owned()),
                true => Err(format!("{path} has more than {MAX_LISTED_FILES} files; list a smaller folder")),
                false => Ok(()),
            }
        })?;
        names.sort_unstable();
        Ok(names)
    });
    task.finish().await
}

/// Starts to produce the object that has this digest. The parts end early on an error, which the task then returns.
pub(super) fn stream(source: Source, digest: &str) -> (mpsc::Receiver<Part>, Task<Tail>) {
    let layout = if digest.ends_with(LINKED) { Layout::Linked } else { Layout::Copied };
    let (sender, parts) = mpsc::channel(1);
    let task = Task::spawn(move |stop| {
        let content = open(&source)?;
        let (total, bytes_read) = (content.size(layout)?, std::cell::Cell::new(0));
        let part_size = usize::try_from(MIN_PART_BYTES.max(total / MAX_PARTS)).unwrap_or(usize::MAX);
        let percent = || (bytes_read.get() * 100 / total.max(1)).min(100);
        let mut parts = Parts { sender, part_size, buffer: Vec::new(), hash: Sha256::new(), percent: &percent };
        let mut on_read = |bytes| bytes_read.set(bytes_read.get() + bytes);
        let digest = match content {
            Content::File(mut file) => hex::encode(copy(&mut file, &mut parts, stop, &mut on_read)?),
            Content::Tree(tree) => write_zip(tree, layout, &mut parts, stop, &mut on_read)?,
        };
        Ok(Tail { content: parts.buffer.into(), sha256: parts.hash.finalize().into(), digest })
    });
    (parts, task)
}

enum Content<'a> {
    /// Uploaded unchanged.
    File(File<'a>),
    /// Uploaded as a zip file.
    Tree(Tree<'a>),
}

#[derive(Clone, Copy)]
struct Tree<'a> {
    archive: &'a Archive,
    exclude: &'a Patterns,
}

impl Tree<'_> {
    fn visit(self, layout: Layout, visitor: &mut Visitor<'_>) -> Result<Visited, String> {
        // The engine starts the provider in the program's folder.
        let reach = Reach::of_project(Path::new("."));
        walk::visit(self.archive, Rules { host: Host::NATIVE, layout, exclude: self.exclude, reach: &reach }, visitor)
    }
}

fn open(source: &Source) -> Result<Content<'_>, String> {
    match source {
        Source::Asset(asset) => files::open_asset(asset).map(Content::File),
        Source::Archive(archive, exclude) => match files::zip_path(archive) {
            Some(path) => files::open(Path::new(path)).map(Content::File),
            None => Ok(Content::Tree(Tree { archive, exclude })),
        },
    }
}

impl Content<'_> {
    fn size(&self, layout: Layout) -> Result<u64, String> {
        let mut total = 0_u64;
        match self {
            Self::File(file) => total = file.size,
            Self::Tree(tree) => {
                tree.visit(layout, &mut |file| {
                    total = total.saturating_add(file.size);
                    Ok(())
                })?;
            }
        }
        Ok(total)
    }
}

#[derive(Default)]
struct Manifest(Sha256);

impl Manifest {
    fn add(&mut self, file: &File<'_>, content_hash: [u8; 32]) {
        self.0.update(Sha256::digest(&file.name));
        self.0.update([file.mode as u8]);
        self.0.update(content_hash);
    }

    /// `zip` keeps an empty archive apart from an empty file.
    fn digest(self, is_linked: bool) -> String {
        hex::encode(self.0.chain_update("zip").finalize()) + if is_linked { LINKED } else { "" }
    }
}

/// Writes a reproducible zip file, with fixed times and modes, and returns the digest of its files.
fn write_zip(
    tree: Tree<'_>,
    layout: Layout,
    to: &mut dyn Write,
    stop: &CancellationToken,
    on_read: &mut dyn FnMut(u64),
) -> Result<String, String> {
    // The earliest possible date, in 1980, turns into an invalid one in some time zones.
    let time = DateTime::from_date_and_time(1990, 1, 1, 0, 0, 0).unwrap_or_default();
    let options = SimpleFileOptions::default()
        .compression_method(CompressionMethod::Deflated)
        .system(System::Unix)
        .last_modified_time(time);

    let (mut zip, mut manifest) = (ZipWriter::new_stream(to), Manifest::default());
    let visited = tree.visit(layout, &mut |mut file| {
        let options = match file.mode {
            Mode::Plain => options.unix_permissions(0o644),
            Mode::Executable => options.unix_permissions(0o755),
            // `add_symlink` writes an uncompressed entry, whose end a reader of the stream cannot find.
            Mode::Link => options.external_attributes(0o120_777 << 16),
        };
        let options = options.large_file(file.size >= LARGE_FILE_BYTES);
        zip.start_file(&file.name, options).map_err(unwritable)?;
        let hash = copy(&mut file, &mut zip, stop, on_read)?;
        manifest.add(&file, hash);
        Ok(())
    })?;

    zip.finish().map_err(unwritable)?;
    Ok(manifest.digest(visited.is_linked))
}

/// Copies a file and returns its SHA-256.
fn copy(
    file: &mut File<'_>,
    to: &mut dyn Write,
    stop: &CancellationToken,
    on_read: &mut dyn FnMut(u64),
) -> Result<[u8; 32], String> {
    let (mut hash, mut buffer) = (Sha256::new(), [0; 64 * 1024]);
    while !stop.is_cancelled() {
        let length = match file.content.read(&mut buffer) {
            Ok(0) => return Ok(hash.finalize().into()),
            Ok(length) => length,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            Err(error) => return Err(files::unreadable(&file.name, error)),
        };
        hash.update(&buffer[..length]);
        to.write_all(&buffer[..length]).map_err(unwritable)?;
        on_read(length as u64);
    }
    Err(CANCELED.to_owned())
}

fn unwritable(error: impl std::fmt::Display) -> String {
    format!("failed to build the zip file: {error}")
}

/// Cuts the content into parts. A full part is sent only when more follows, so the last one stays in the buffer.
struct Parts<'a> {
    sender: mpsc::Sender<Part>,
    part_size: usize,
    buffer: Vec<u8>,
    hash: Sha256,
    percent: &'a dyn Fn() -> u64,
}

impl Write for Parts<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.buffer.len() == self.part_size && !bytes.is_empty() {
            let part = Part { content: std::mem::take(&mut self.buffer).into(), percent: (self.percent)() };
            // The caller drops the task along with the receiver. An error here would make `ZipWriter` print to stderr.
            let _ = self.sender.blocking_send(part);
            self.buffer.reserve_exact(self.part_size);
        }
        let accepted = &bytes[..bytes.len().min(self.part_size - self.buffer.len())];
        self.hash.update(accepted);
        self.buffer.extend_from_slice(accepted);
        Ok(accepted.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
