//! Converts the cases in `tests/pcl` and runs the result. `UPDATE_GOLDEN=1` rewrites what they expect.
//!
//! A case is `main.pp`, further files after `=== PATH` lines, and after `=== expected` the errors, or the generated
//! files and the transcript of the warnings and the run. The comment `# strict` sets that option.

use std::fs;
use std::path::{Path, PathBuf};

use protocol::pulumirpc as wire;
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng as _, SeedableRng as _};

use crate::host::{Host, assert_contains, write};

const EXPECTED: &str = "=== expected\n";
const PROJECT: &str = r#"{"runtime": {}, "name": "shop", "description": "Boxes: ${many}", "AdditionalKeys": null}"#;

fn source_directory(host: &Host) -> PathBuf {
    host.directory.with_file_name("pcl")
}

/// Converts `case` into the host's project directory.
async fn convert(host: &Host, case: &str, project: &str) -> Result<(), String> {
    for file in format!("main.pp\n{case}").split("=== ") {
        let (name, content) = file.split_once('\n').unwrap();
        write(&source_directory(host).join(name), content);
    }
    let request = wire::GenerateProjectRequest {
        source_directory: source_directory(host).display().to_string(),
        target_directory: host.directory.display().to_string(),
        project: project.to_owned(),
        strict: case.starts_with("# strict"),
        loader_target: host.request.loader_target.clone(),
        ..Default::default()
    };
    let response = host.client().generate_project(request).await;
    response.map(tonic::Response::into_inner).map_err(|status| status.message().to_owned())
}

fn files(directory: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<_> = fs::read_dir(directory).into_iter().flatten().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    paths.into_iter().flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

async fn outcome(case: &str) -> String {
    let host = Host::start(false, &[]).await;
    if let Err(errors) = convert(&host, case, PROJECT).await {
        assert!(!host.directory.exists(), "a failed conversion wrote files");
        let parent = host.directory.parent().unwrap().canonicalize().unwrap();
        return format!(
            "{}{}\nnot converted\n",
            host.engine.take_transcript(),
            errors.replace(parent.to_str().unwrap(), "")
        );
    }
    let mut outcome = String::new();
    for path in files(&host.directory) {
        let name = path.strip_prefix(&host.directory).unwrap().display();
        outcome += &format!("--- {name}\n{}", fs::read_to_string(&path).unwrap());
    }
    outcome += &format!("--- conversion\n{}", host.engine.take_transcript());
    outcome + "--- run\n" + &host.run().await
}

#[tokio::test]
#[allow(clippy::disallowed_methods, reason = "the environment configures the test")]
async fn pcl_converts_to_its_golden_project() {
    let mut differences = Vec::new();
    for path in files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/pcl")) {
        let content = fs::read_to_string(&path).unwrap().replace("\r\n", "\n");
        let (case, expected) = content.split_once(EXPECTED).unwrap_or((&content, ""));
        let actual = outcome(case).await;
        let is_error_case = path.file_name().unwrap().to_string_lossy().starts_with("error-");
        assert_eq!(is_error_case, actual.ends_with("not converted\n"), "{}:\n{actual}", path.display());
        if std::env::var_os("UPDATE_GOLDEN").is_some() {
            fs::write(&path, [case, EXPECTED, &actual].concat()).unwrap();
        } else if actual != expected {
            differences.push(format!("{}:\n{actual}", path.display()));
        }
    }
    assert!(differences.is_empty(), "unexpected results:\n{}", differences.join("\n"));
}

/// Returns the PCL of a join of random lines, and its value if `name` is `$x`.
fn random_script(rng: &mut ChaCha8Rng) -> (String, String) {
    const FRAGMENTS: [&str; 20] = [
        "$", "$$", "${", "{name}", "$HOME", "%{", "\\", "\\n", "\"", "'", "\r", "\n", " ", "\t", "\ta", "  a", "#",
        "---", "a: b", "é",
    ];
    let mut below = |bound: usize| rng.next_u32() as usize % bound;

    let (mut items, mut lines) = (Vec::new(), Vec::new());
    for _ in 0..2 + below(3) {
        let (mut pieces, mut line) = (Vec::new(), String::new());
        for _ in 0..below(5) {
            let fragment = FRAGMENTS[below(FRAGMENTS.len())];
            let escaped: String = fragment.chars().map(|it| format!("\\u{:04x}", u32::from(it))).collect();
            let (piece, value) = match below(12) {
                0 => ("name".to_owned(), "$x".to_owned()),
                1 => (format!("\"${{name}}{escaped}\""), format!("$x{fragment}")),
                _ => (format!("\"{escaped}\""), fragment.to_owned()),
            };
            pieces.push(piece);
            line += &value;
        }
        items.push(format!("join(\"\", [{}])", pieces.join(", ")));
        lines.push(line);
    }
    (format!("join(\"\\n\", [{}])", items.join(", ")), lines.join("\n"))
}

/// Changed user data can restart or replace an instance.
#[tokio::test]
async fn joined_lines_reach_the_engine_byte_for_byte() {
    let mut rng = ChaCha8Rng::seed_from_u64(0);
    let scripts: Vec<_> = (0..500).map(|_| random_script(&mut rng)).collect();
    let mut case = "name = \"$x\"\n".to_owned();
    for (index, (pcl, _)) in scripts.iter().enumerate() {
        case += &format!("output s{index} {{ value = {pcl} }}\n");
    }

    let outcome = outcome(&case).await;
    let (program, run) = outcome.split_once("--- run\n").unwrap_or_else(|| panic!("{outcome}"));
    assert!(program.matches(": |").count() > 100, "too few scripts became blocks:\n{program}");
    for (index, (_, text)) in scripts.iter().enumerate() {
        assert_contains(run, &[&format!("  s{index} = {text:?}\n")]);
    }
}

#[tokio::test]
async fn oversized_and_deep_pcl_is_rejected() {
    let host = Host::start(false, &[]).await;
    for (case, message) in [
        (format!("a = \"{}\"", "x".repeat(16 << 20)), "limit of 16 MiB"),
        (format!("a = {}", "[".repeat(100_000)), "at most 64 nested levels"),
        (format!("a = {}1", "-!".repeat(100_000)), "at most 64 nested levels"),
        (format!("a = {}", "b {\n".repeat(100_000)), "invalid PCL"),
        (format!("a = 1{}", " + 1".repeat(100_000)), "at most 128 chained binary operators"),
        (format!("a = {}1 & 1", "1 + 1 + (".repeat(60)), "chains of operators are nested"),
        (format!("a = []{}", "[*]".repeat(100_000)), "more than 200 levels"),
        ((0..100).map(|index| format!("a{index} = undefined\n")).collect(), "only the first 50 are shown"),
    ] {
        let error = convert(&host, &case, PROJECT).await.unwrap_err();
        assert_contains(&(host.engine.take_transcript() + &error), &[message]);
    }
    assert!(!host.directory.exists());
}

#[tokio::test]
async fn conversion_writes_all_files_or_none() {
    let host = Host::start(false, &[]).await;
    let error = convert(&host, "", r#"{"name": "shop", "main": "../out"}"#).await.unwrap_err();
    assert_contains(&error, &["outside the project"]);
    host.write("app", "a file in place of the program's directory");
    let error = convert(&host, "", r#"{"name": "shop", "main": "app"}"#).await.unwrap_err();
    assert_contains(&error, &["failed to write"]);
    assert_eq!(files(&host.directory), [host.directory.join("app")]);
}

#[cfg(unix)]
#[tokio::test]
async fn links_cannot_leave_the_project_or_recurse() {
    let host = Host::start(false, &[]).await;
    let source = source_directory(&host);
    write(&source.with_file_name("elsewhere").join("main.pp"), "");
    fs::create_dir(&source).unwrap();
    for (link, target, message) in [("out", "../elsewhere", "outside the project"), ("loop", ".", "32 levels")] {
        std::os::unix::fs::symlink(target, source.join(link)).unwrap();
        let error = convert(&host, &format!("component c \"./{link}\" {{}}"), PROJECT).await.unwrap_err();
        assert_contains(&error, &[message, "main.pp:1:13"]);
    }
}

async fn generate_program(host: &Host, pcl: &str) -> Result<String, tonic::Status> {
    let request = wire::GenerateProgramRequest { source: [("anonymous.pp".into(), pcl.into())].into() };
    let response = host.client().generate_program(request).await?.into_inner();
    Ok(String::from_utf8(response.source["Main.yaml"].to_vec()).unwrap())
}

#[tokio::test]
async fn imported_code_may_refer_to_the_existing_program() {
    let host = Host::start(false, &[]).await;
    let pcl = "package \"store\" {}\nresource box \"store:index:Box\" {\n  options { parent = shelf }\n}";
    let expected = "resources:\n  box:\n    type: store:index:Box\n    options:\n      parent: ${shelf}\n";
    assert_eq!(generate_program(&host, pcl).await.unwrap(), expected);
}

#[tokio::test]
async fn import_errors_fail_the_call_because_the_cli_drops_diagnostics() {
    let host = Host::start(false, &[]).await;
    let status = generate_program(&host, "resource a \"a:A\" {\n  b = md5(1)\n}").await.unwrap_err();
    assert_contains(status.message(), &["anonymous.pp:2:7", "`md5` with 1 argument cannot be expressed"]);
}
