//! The commands in a project of SST, which has no `Pulumi.yaml` and a plugin cache of its own.

use super::*;

#[test]
fn doctor_checks_the_cache_of_sst_and_the_other_commands_name_the_recipe() {
    let mut project = Project::new();
    let config = tempfile::tempdir().unwrap();
    project.sandbox.set_env("XDG_CONFIG_HOME", config.path().to_str().unwrap());
    project.sandbox.set_env("HOME", config.path().to_str().unwrap());
    let root = project.sandbox.program();
    fs::rename(root.join("Pulumi.yaml"), root.with_file_name("Pulumi.yaml")).unwrap();
    fs::write(root.join("sst.config.ts"), "providers: {\r\n  'aws-native': { version: '1.84.0' },\r\n}").unwrap();

    // Neither Pulumi's own cache nor a project further up counts.
    project.run(&["install", "--as", "1.84.0"], 0);
    assert_contains(&project.run(&["doctor"], 0), &["requests 1.84.0, for which SST would run the Go provider"]);
    assert_contains(&project.run(&["doctor", "--strict"], 1), &["--strict: the Go provider would run"]);

    let settings = [r#"version: "1.84.0","#, r#"region: ""#, r#"maxRetryRateTokens: "rust-provider-only""#];
    let recipe = project.run(&["switch"], 1);
    assert_contains(&recipe, &["nothing was changed", r#"protectData: "true""#, "only for lasting stages"]);
    assert_contains(&recipe, &settings);
    assert!(!recipe.lines().any(|line| line.contains("version: ") && line.contains("protectData")), "{recipe}");
    // The guide has the version of the SDK for Node.js.
    let guide = fs::read_to_string(repository().join("docs/user/beside-classic.md")).unwrap();
    assert_contains(&guide.replace("1.79.0", "1.84.0"), &settings);
    assert_contains(&project.run(&["install", "--project", "--as", "1.80.0"], 1), &["install --as 1.80.0"]);
    assert!(!project.run(&["switch", "--no-lock"], 1).contains("maxRetryRateTokens"));
    assert!(!root.join(".pulumi").exists() && !root.with_file_name(".pulumi").exists());

    let install = recipe.lines().find(|line| line.contains("PULUMI_HOME=")).unwrap();
    let other = config.path().join("sst/plugins/resource-aws-native-v1.84.5");
    fs::create_dir_all(&other).unwrap();
    fs::write(other.join(PLUGIN), "the Go plugin").unwrap();
    let printed = output(project.sandbox.process("sh".as_ref()).unwrap().args(["-c", install]), 0);
    assert_contains(
        &printed,
        &["uninstall` with the same `PULUMI_HOME`.", "Repeat this command", "install --as 1.84.5`"],
    );
    assert!(!printed.contains("--project") && !printed.contains("switch --as"), "{printed}");
    let report = project.run(&["doctor"], 0);
    assert!(report.contains("1.84.0: this provider, from SST's cache") && !report.contains("warning"), "{report}");

    project.assert_replaces_other_build(&config.path().join("sst/plugins/resource-aws-native-v1.84.0"), &["doctor"]);

    // An upgrade, of which only the installed package has the version.
    let package = root.join(".sst/platform/node_modules/@pulumi/aws-native");
    fs::create_dir_all(&package).unwrap();
    fs::write(package.join("package.json"), r#"{"version": "1.84.1"}"#).unwrap();
    fs::write(root.join("sst.config.ts"), "providers: { 'aws-native': true }").unwrap();
    assert_contains(&project.run(&["doctor"], 0), &["requests 1.84.1, for which SST would run the Go provider"]);
}
