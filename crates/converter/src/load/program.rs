//! Reads the source files of a Pulumi program.

use std::path::Path;

const EXTENSIONS: [&str; 10] = ["cs", "fs", "go", "java", "js", "mjs", "mts", "pp", "py", "ts"];
/// A YAML program has no other files.
const YAML_FILES: [&str; 4] = ["Main.yaml", "Main.yml", "Pulumi.yaml", "Pulumi.yml"];
/// The directories of dependencies and build results.
const SKIPPED: [&str; 7] = ["bin", "node_modules", "obj", "sdks", "site-packages", "target", "venv"];
const MAX_DEPTH: usize = 12;

/// Visits the text of each source file in and below `directory`. Links to directories are not followed.
pub(crate) fn visit_sources(directory: &Path, visit: &mut dyn FnMut(&str)) {
    let mut open = vec![(directory.to_owned(), 0)];
    while let Some((directory, depth)) = open.pop() {
        for entry in std::fs::read_dir(&directory).into_iter().flatten().flatten() {
            let path = entry.path();
            let name = entry.file_name().to_string_lossy().into_owned();
            if name.starts_with('.') || SKIPPED.contains(&name.as_str()) {
                continue;
            }
            if entry.file_type().is_ok_and(|it| it.is_dir()) {
                // A directory with a project file has another program.
                open.extend((depth < MAX_DEPTH && !path.join("Pulumi.yaml").exists()).then_some((path, depth + 1)));
            } else if (YAML_FILES.contains(&name.as_str())
                || EXTENSIONS.iter().any(|it| path.extension().is_some_and(|own| own == *it)))
                && let Some(text) = super::text_in(&directory, &name)
            {
                visit(&text);
            }
        }
    }
}
