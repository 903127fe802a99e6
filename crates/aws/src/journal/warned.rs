//! Picks the one provider process of a run that warns about the engine.
//!
//! A single file names the latest engine that was warned, so killed processes leave nothing to clean up. Runs that
//! overlap may each warn again.

use std::fs::File;
use std::io::{self, Read as _, Seek as _, Write as _};
use std::path::Path;

use super::files;

const FILE: &str = "warned-engine";
const SDK_FILE: &str = "warned-sdk";

/// Records the engine with this address in the journal's folder. Returns whether it is new, or cannot be recorded.
pub fn is_first(folder: &Path, engine: &str) -> bool {
    record(folder, FILE, engine).unwrap_or(true)
}

/// Like [`is_first`], for the warning about an old SDK, which only some processes of a run may have.
pub fn is_first_with_old_sdk(folder: &Path, engine: &str) -> bool {
    record(folder, SDK_FILE, engine).unwrap_or(true)
}

fn record(folder: &Path, name: &str, engine: &str) -> io::Result<bool> {
    files::create_folder(folder)?;
    let mut file = File::options().read(true).write(true).create(true).truncate(false).open(folder.join(name))?;
    file.lock()?;
    let mut latest = Vec::new();
    file.read_to_end(&mut latest)?;
    if latest == engine.as_bytes() {
        return Ok(false);
    }
    file.set_len(0)?;
    file.rewind()?;
    file.write_all(engine.as_bytes())?;
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::is_first;

    #[test]
    fn one_process_of_each_engine_is_first() {
        let home = tempfile::tempdir().unwrap();
        let folder = home.path().join("journal");
        for engine in ["127.0.0.1:10000", "127.0.0.1:9"] {
            let firsts = std::thread::scope(|scope| {
                let processes = [(); 8].map(|()| scope.spawn(|| is_first(&folder, engine)));
                processes.map(|process| process.join().unwrap())
            });
            assert_eq!(firsts.into_iter().filter(|first| *first).count(), 1, "{engine}");
        }
    }

    #[test]
    fn unwritable_folder_suppresses_no_warning() {
        let file = tempfile::NamedTempFile::new().unwrap();
        assert_eq!([(); 2].map(|()| is_first(file.path(), "127.0.0.1:9")), [true; 2]);
    }
}
