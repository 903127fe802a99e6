//! Programs that request an earlier version of this provider work after `make install`.

use std::os::unix::fs::symlink;

use super::*;

/// Runs the script of `make install` in a checkout whose `bin` folder has the development build.
fn install(sandbox: &Sandbox) {
    let checkout = tempfile::tempdir().unwrap();
    for path in ["scripts/install.sh", &format!("bin/{PLUGIN}")] {
        let target = if path.starts_with("bin/") { built(PLUGIN).unwrap() } else { repository().join(path) };
        let link = checkout.path().join(path);
        fs::create_dir_all(link.parent().unwrap()).unwrap();
        symlink(target, link).unwrap();
    }
    let printed = output(&mut sandbox.process(&checkout.path().join("scripts/install.sh")).unwrap(), 0);
    assert!(!printed.contains("warning"), "{printed}");
}

/// Every version that has a changelog section, except 1.85.0, which the Go provider also has. A release can never leave
/// the changelog.
fn versions() -> Vec<String> {
    let changelog = fs::read_to_string(repository().join("CHANGELOG.md")).unwrap();
    let headings = changelog.lines().filter_map(|line| line.strip_prefix("## ")?.split(' ').next());
    let is_version = |word: &&str| word.starts_with(|first: char| first.is_ascii_digit());
    let mut versions: Vec<_> = headings.filter(is_version).map(str::to_owned).collect();
    assert_eq!(versions[0], VERSION, "the first release in the changelog is not the version in Cargo.toml");
    let released = (1000..=1010).rev().map(|patch| format!("1.85.{patch}")).chain(["1.85.0".to_owned()]);
    assert!(versions.ends_with(&released.collect::<Vec<_>>()), "{versions:?}");
    versions.pop();
    versions
}

#[test]
fn every_version_in_the_changelog_deploys_and_can_be_raised() {
    let Project { sandbox, cloud } = &Project::new();
    install(sandbox);
    let program = |request: &dyn Fn(&str) -> &str| {
        let queue = |version: &String| {
            let (name, version) = (version.replace('.', "-"), request(version));
            format!("  v{name}: {{type: 'aws-native:sqs:Queue', options: {{version: {version}}}}}\n")
        };
        let resources: String = versions().iter().map(queue).collect();
        sandbox.write_program(&format!("name: pinned\nruntime: yaml\nresources:\n{resources}")).unwrap();
    };
    program(&|version| version);
    let printed = sandbox.up().unwrap().all();
    assert!(!printed.contains("is expected to have"), "{printed}");
    assert_eq!(cloud.resources("AWS::SQS::Queue").unwrap().len(), versions().len());

    // Each version has its own default provider, and moving to another one must not replace a resource.
    cloud.clear_log().unwrap();
    program(&|_| VERSION);
    sandbox.up().unwrap();
    assert_eq!(cloud.mutations().unwrap().len(), 0);
}
