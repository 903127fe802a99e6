//! Compares `doctor` and `install` with the plugin that the real engine starts.

use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::Path;

use super::*;

/// Creates a plugin that records its own path and exits.
fn stub(directory: &Path) -> PathBuf {
    let binary = directory.join(PLUGIN);
    fs::create_dir_all(directory).unwrap();
    fs::write(&binary, format!("#!/bin/sh\necho '{}' > \"$PULUMI_HOME/started\"\nexit 1\n", binary.display())).unwrap();
    fs::set_permissions(&binary, fs::Permissions::from_mode(0o755)).unwrap();
    binary
}

impl Project {
    fn cached(&self, version: &str) -> PathBuf {
        stub(&self.sandbox.home().join(format!("plugins/resource-aws-native-v{version}")))
    }

    fn local(&self, directory: &str) -> PathBuf {
        stub(&self.sandbox.program().join(directory))
    }

    /// Writes a program that requests `version`, or none if that is empty.
    fn request(&self, version: &str, project: &str) {
        let options = if version.is_empty() { String::new() } else { format!(", options: {{version: {version}}}") };
        let resources = format!("resources:\n  queue: {{type: 'aws-native:sqs:Queue'{options}}}");
        self.sandbox.write_program(&format!("name: pinned\nruntime: yaml\n{resources}\n{project}\n")).unwrap();
    }

    fn prepend_to_path(&mut self, directory: &Path) {
        let command = self.sandbox.command(&[]).unwrap();
        let path = command.get_envs().find(|(name, _)| *name == "PATH").unwrap().1.unwrap();
        self.sandbox.set_env("PATH", &format!("{}:{}", directory.display(), path.display()));
    }

    /// Asserts that the engine starts `expected` for a request, and that `doctor` names it.
    #[track_caller]
    fn assert_loads(&self, version: &str, project: &str, expected: Option<&Path>) {
        self.request(version, project);
        let started = self.write_to_home("started", "");
        let preview = self.sandbox.run(&["preview"]).unwrap().all();
        let expected = expected.map(|binary| binary.display().to_string());
        assert_eq!(fs::read_to_string(started).unwrap().trim(), expected.as_deref().unwrap_or(""), "{preview}");

        let report = self.run(&["doctor"], 0);
        let request = if version.is_empty() { "no version" } else { version };
        let mut requests = [request, "any "].into_iter().map(|request| format!("that request {request}"));
        let line = requests.find_map(|request| report.lines().find(|line| line.contains(&request))).unwrap();
        assert!(line.contains(expected.as_deref().unwrap_or(": none;")), "{report}");
    }
}

#[test]
fn project_entries_precede_path_and_the_cache() {
    let mut project = Project::new();
    let cached = project.cached("1.84.0");
    let [package, declared, ambient] = ["package", "declared", "ambient"].map(|name| project.local(name));
    project.assert_loads("1.84.0", "packages: {aws-native: ./package}", Some(&package));
    assert_contains(&project.run(&["install"], 0), &["remove it from the project file's `packages`"]);
    project.assert_loads("1.84.0", "packages: {aws-native: aws-native@1.80.0}", Some(&cached));

    // The packages of a local component count too, relative to the project.
    project.local("component");
    let component = "runtime: yaml\npackages: {aws-native: {source: ./package}}\n";
    fs::write(project.sandbox.program().join("component/PulumiPlugin.yaml"), component).unwrap();
    project.assert_loads("1.84.0", "packages: {component: ./component}", Some(&package));

    let both = "packages: {aws-native: ./package}
plugins: {providers: [{name: aws-native, path: declared, version: 1.80.0}]}";
    for (version, expected) in [("1.80.0", &declared), ("", &declared), ("1.84.0", &package)] {
        project.assert_loads(version, both, Some(expected));
    }

    project.prepend_to_path(ambient.parent().unwrap());
    project.assert_loads("1.84.0", "packages: {aws-native: ./package}", Some(&package));
    project.assert_loads("1.84.0", "", Some(&ambient));
    project.sandbox.set_env("PULUMI_IGNORE_AMBIENT_PLUGINS", "TRUE");
    // The switch also hides our YAML host, and a CLI that is built from source bundles none.
    let host = built("pulumi-language-yaml").unwrap().with_file_name("");
    project.assert_loads("1.84.0", &format!("plugins: {{languages: [{{name: yaml, path: {host:?}}}]}}"), Some(&cached));
    project.sandbox.set_env("PULUMI_IGNORE_AMBIENT_PLUGINS", "yes");
    project.prepend_to_path(Path::new("declared"));
    project.assert_loads("1.84.0", "", Some(&cached));
    fs::set_permissions(declared, fs::Permissions::from_mode(0o644)).unwrap();
    project.assert_loads("1.84.0", "", Some(&ambient));
}

#[test]
fn versions_in_the_cache_are_selected_as_by_the_engine() {
    let mut project = Project::new();
    project.assert_loads("", "", None);
    let [old, short, stable, _, _] =
        ["1.80.0", "1.82", "1.84.0", "1.86.0", "2.0.0-alpha.1"].map(|it| project.cached(it));
    project.write_to_home("plugins/resource-aws-native-v1.86.0.partial", "");
    symlink(old.parent().unwrap(), project.sandbox.home().join("plugins/resource-aws-native-v1.87.0")).unwrap();
    for (version, expected) in [("1.80.0", Some(&old)), ("1.82.0", Some(&short)), ("", Some(&stable)), ("1.86.0", None)]
    {
        project.assert_loads(version, "", expected.map(PathBuf::as_path));
    }
    project.request("1.87.0", "");
    assert_contains(&project.sandbox.run(&["preview"]).unwrap().all(), &["no resource plugin"]);
    assert!(!project.run(&["doctor"], 0).contains("1.87.0"));
    project.sandbox.set_env("PULUMI_ENABLE_LEGACY_PLUGIN_SEARCH", "1");
    project.assert_loads("1.80.0", "", Some(&stable));
    let notices = ["unset PULUMI_ENABLE_LEGACY_PLUGIN_SEARCH", "request no version get 1.84.0"];
    assert_contains(&project.run(&["install", "--as", "1.80.0"], 0), &notices);
}

#[test]
fn doctor_fails_where_the_engine_can_start_no_plugin() {
    let mut project = Project::new();
    project.cached("1.84.0");
    project.local("local");
    let entry = "{name: aws-native, path: local, version: 1.84.0}";
    for (entries, cause) in [
        ("packages: {other: ./absent}".to_owned(), "absent is not a directory"),
        (format!("plugins: {{providers: [{{name: aws-native, path: local/{PLUGIN}}}]}}"), "is not a directory"),
        ("plugins: {providers: [{name: aws-native, path: .}]}".to_owned(), "is missing or not executable"),
        (format!("plugins: {{providers: [{}]}}", entry.replace("1.84.0", "v1.84")), "needs a full version"),
        (format!("plugins: {{providers: [{entry}, {entry}]}}"), "is listed twice"),
    ] {
        project.request("1.84.0", &entries);
        assert!(!project.sandbox.run(&["preview"]).unwrap().ok, "{entries}");
        assert!(!project.sandbox.home().join("started").exists(), "{entries}");
        assert_contains(&project.run(&["doctor"], 1), &["plugin       FAILED", cause]);
    }
    project.request("1.84.0", "");
    project.sandbox.set_env("PULUMI_DEBUG_PROVIDERS", "other:1,aws-native:port");
    assert_contains(&project.run(&["doctor"], 1), &["invalid port"]);
    // `doctor` does not connect to it.
    project.sandbox.set_env("PULUMI_DEBUG_PROVIDERS", "other:1,aws-native:12345");
    assert_contains(&project.run(&["doctor"], 0), &["any version: the provider that listens on port 12345"]);
}

#[test]
fn install_announces_the_engines_warning_about_a_newer_version() {
    let project = Project::new();
    for (version, warns) in [("1.84.0", false), ("1.990.0", true)] {
        let warning = format!("is expected to have version >={version}");
        project.request(version, "");
        assert_eq!(project.run(&["install", "--as", version], 0).contains(&warning), warns);
        assert_eq!(project.sandbox.succeed(&["preview"]).unwrap().all().contains(&warning), warns);
    }
}

#[test]
fn hints_select_this_provider() {
    let project = Project::new();
    let preview = project.sandbox.run(&["preview"]).unwrap().all();
    assert_contains(&preview, &["run `pulumi-resource-aws-native switch --as 1.84.0`"]);

    // Without the version, `package add` takes the newest plugin in the cache.
    let pinned = format!("aws-native@{VERSION}");
    for file in ["docs/user/generator.md", "examples/package/Pulumi.yaml"] {
        let text = fs::read_to_string(repository().join(file)).unwrap();
        assert!(text.contains(&pinned) && !text.contains(" aws-native --"), "{file} must use {pinned}");
    }
    project.run(&["install"], 0);
    project.cached("1.990.0");
    let schemas = repository().join("examples/package/schemas");
    let arguments = ["package", "get-schema", &pinned, "--", "--name", "acme", schemas.to_str().unwrap()];
    assert_contains(&project.sandbox.succeed(&arguments).unwrap().out, &["acme:acmestatus:Monitor"]);
}
