//! Checks the tutorials for TypeScript and Python against the examples that `tests/extras/test_guide.py` deploys.

use std::fs;

use crate::harness::binaries::repository;

const TYPESCRIPT: &str = "examples/typescript-function/README.md";
const PYTHON: &str = "examples/python-function/README.md";

fn read(path: &str) -> String {
    fs::read_to_string(repository().join(path)).unwrap()
}

fn dependencies(example: &str) -> [serde_json::Value; 2] {
    let manifest: serde_json::Value = serde_json::from_str(&read(&format!("examples/{example}/package.json"))).unwrap();
    ["dependencies", "devDependencies"].map(|section| manifest[section].clone())
}

#[test]
fn code_blocks_are_the_files_of_the_examples() {
    for (tutorial, files) in [
        (TYPESCRIPT, ["typescript-function/index.ts", "typescript-function/code/index.mjs"]),
        (PYTHON, ["python-function/__main__.py", "python-function/code/index.py"]),
    ] {
        let page = read(tutorial);
        let blocks = page.split("```").skip(1).step_by(2).map(|block| block.split_once('\n').unwrap());
        let shown = Vec::from_iter(blocks.filter(|(language, _)| *language != "sh").map(|(_, code)| code));
        assert_eq!(shown.len(), files.len(), "each block of {tutorial}, except shell commands, needs a file");
        for (code, file) in shown.into_iter().zip(files) {
            assert_eq!(code, read(&format!("examples/{file}")), "{tutorial} differs from examples/{file}");
        }
    }
}

#[test]
fn workflow_of_the_manual_is_the_linted_one() {
    let workflow = read("examples/ci/deploy.yml");
    assert!(read("docs/user/ci.md").contains(&format!("```yaml\n{workflow}```")), "ci.md differs from deploy.yml");
}

/// The tests install the SDKs of `examples/typescript` and `examples/python`.
#[test]
fn commands_and_manifests_name_the_tested_sdks() {
    let packages = dependencies("typescript");
    let requirements = read("examples/python/requirements.txt");
    assert_eq!(dependencies("typescript-function"), packages);
    assert_eq!(read("examples/python-function/requirements.txt"), requirements);

    let nodejs = packages[0]["@pulumi/aws-native"].as_str().unwrap();
    let python = requirements.lines().find_map(|line| line.strip_prefix("pulumi-aws-native==")).unwrap();
    for (page, expected) in [
        ("docs/user/getting-started.md", format!(" @pulumi/aws-native@{nodejs}\n")),
        (TYPESCRIPT, format!(" @pulumi/aws-native@{nodejs} ")),
        (TYPESCRIPT, format!(" switch --as {nodejs}\n")),
        (PYTHON, format!(" pulumi-aws-native=={python} ")),
        (PYTHON, format!(" switch --as {python}\n")),
    ] {
        assert!(read(page).contains(&expected), "{page} lacks {expected:?}");
    }
}
