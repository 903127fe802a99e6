//! A Unix socket and its file.

use std::fs::{self, Permissions};
use std::io;
use std::os::unix::fs::{FileTypeExt as _, PermissionsExt as _};
use std::path::PathBuf;

use tokio::net::{UnixListener, UnixStream};

/// Dropping it removes the file.
#[derive(Debug)]
pub(super) struct SocketFile {
    pub listener: UnixListener,
    pub path: PathBuf,
}

impl SocketFile {
    /// Replaces the socket of a killed server, but no other file. gRPC also writes `/a` as `///a`.
    pub(super) async fn bind(path: &str, is_shared: bool) -> io::Result<Self> {
        let path = std::path::absolute(path.strip_prefix("//").unwrap_or(path))?;
        if fs::symlink_metadata(&path).is_ok_and(|file| file.file_type().is_socket())
            && UnixStream::connect(&path).await.is_err_and(|error| error.kind() == io::ErrorKind::ConnectionRefused)
        {
            fs::remove_file(&path)?;
        }
        let socket = Self { listener: UnixListener::bind(&path)?, path };
        // A caller that connects before this still has its user ID or token checked.
        fs::set_permissions(&socket.path, Permissions::from_mode(if is_shared { 0o666 } else { 0o600 }))?;
        Ok(socket)
    }
}

impl Drop for SocketFile {
    fn drop(&mut self) {
        // If this fails, the next server replaces the stale file.
        let _ = fs::remove_file(&self.path);
    }
}
