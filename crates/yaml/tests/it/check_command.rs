//! `pulumi-language-yaml check`.

use std::process::Command;

use crate::host::{BINARY, assert_contains, write};

/// Returns whether the check passed, and its output.
fn check(files: &[(&str, &str)], flags: &[&str]) -> (bool, String) {
    let directory = tempfile::tempdir().unwrap();
    files.iter().for_each(|(name, content)| write(&directory.path().join(name), content));
    let output = Command::new(BINARY)
        .args(["check", "--schema", concat!(env!("CARGO_MANIFEST_DIR"), "/tests/store.json")])
        .args(flags)
        .current_dir(&directory)
        .env("PULUMI_HOME", directory.path())
        .output()
        .unwrap();
    (output.status.success(), String::from_utf8(output.stderr).unwrap())
}

#[test]
fn valid_program_passes_without_config_values() {
    let program = "config: {a: {type: string}}\nresources: {box: {type: 'store:Box', properties: {label: '${a}${b}${c}${aws:d}'}}}";
    let manifest = "name: shop\nmain: src\nconfig: {b: 1}";
    let files = [("Pulumi.yaml", manifest), ("Pulumi.dev.yaml", "config: {'shop:c': 1}"), ("src/Main.yaml", program)];
    assert_eq!(check(&files, &[]), (true, String::new()));
}

#[test]
fn short_format_has_one_line_per_error() {
    let (passed, output) =
        check(&[("Pulumi.yaml", "resources:\n  a: {type: 'store:Bax'}\n  b: {type: 'absent:B'}")], &["--short"]);
    assert_eq!((passed, output.lines().count()), (false, 2), "{output}");
    assert_contains(&output, &["Pulumi.yaml:2:13: error: unknown resource type", "its plugin is not installed"]);
}

#[test]
fn classic_name_gets_its_equivalent_only_if_the_aws_package_is_missing() {
    let schema = r#"{"name": "aws", "resources": {"aws:iam/rolePolicyAttachment:RolePolicyAttachment": {}}}"#;
    let files = [("Pulumi.yaml", "resources: {a: {type: 'aws:iam:RolePolicyAttachment'}}"), ("aws.json", schema)];
    assert_eq!(check(&files, &["--strict", "--schema", "aws.json"]), (true, String::new()));
    let expected = ["pulumi plugin install resource aws", "`managedPolicyArns` of `aws-native:iam:Role`"];
    assert_contains(&check(&files, &[]).1, &expected);
    let dotted = [("Pulumi.yaml", "resources: {a: {type: aws.sns.TopicSubscription}}")];
    assert_contains(&check(&dotted, &[]).1, &["invalid token", "`aws-native:sns:Subscription`"]);
}

#[test]
fn schema_is_read_as_editors_and_powershell_save_it() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let schema = "\u{feff}{\"name\": \"own\", \"resources\": {\"own:index:Thing\": {}}}\r\n";
    for bytes in [schema.into(), Vec::from_iter(schema.encode_utf16().flat_map(u16::to_le_bytes))] {
        std::fs::write(&file, bytes).unwrap();
        let flags = ["--strict", "--schema", file.path().to_str().unwrap()];
        assert_eq!(check(&[("Pulumi.yaml", "resources: {a: {type: 'own:Thing'}}")], &flags), (true, String::new()));
    }
}

#[test]
fn warnings_fail_only_in_strict_mode() {
    let files = [("Pulumi.yaml", "outputs: {a: 012}")];
    assert!(check(&files, &[]).0 && !check(&files, &["--strict"]).0);
}

#[test]
fn components_of_a_plugin_are_checked() {
    let (_, output) = check(&[("PulumiPlugin.yaml", "name: p\ncomponents: {A: {outputs: {a: '${b}'}}}")], &[]);
    assert_contains(&output, &["PulumiPlugin.yaml:2:", "is named `b`"]);
}

#[test]
fn other_yaml_files_of_a_plugin_may_have_several_documents() {
    let plugin = ("PulumiPlugin.yaml", "name: p\ncomponents: {A: {}}");
    assert_eq!(check(&[plugin, ("lint.yaml", "output: {a: !env b}\n---\nkind: Job")], &[]), (true, String::new()));
    let (passed, output) = check(&[plugin, ("b.yaml", "components: {B: {}}\n---\ncomponents: {C: {}}")], &[]);
    assert!(!passed && output.contains("only one YAML document"), "{output}");
}

#[test]
fn missing_program_and_compiler_are_errors() {
    assert_contains(&check(&[], &["absent"]).1, &["no program in absent"]);
    assert_contains(
        &check(&[("Pulumi.yaml", "runtime: {options: {compiler: cue}}")], &[]).1,
        &["does not run compilers"],
    );
}

#[test]
fn cloudformation_tags_are_errors() {
    let (passed, output) = check(&[("Pulumi.yaml", "outputs: {a: !Ref b, c: !!str 1}")], &["--short"]);
    assert_eq!((passed, output.lines().count()), (false, 1), "{output}");
    assert_contains(&output, &["tag before this value is not supported"]);
}

#[test]
fn portable_mode_reports_each_extension() {
    let program = r#"
config:
  a: {type: string, default: "${text}"}
  b: {type: string, default: null}
variables:
  text: &text x
  copy: *text
  merged: {<<: {a: 1}}
  least: {fn::min: [1]}
  sum: {fn::pulumi:add: [1, {fn::pulumi:add: [1, 1]}]}
  found: {fn::invoke: {function: store:lookup, arguments: "${arguments}"}}
  arguments: {label: x}
  asset: {fn::stringAsset: x}
  archive: {fn::assetArchive: {f: "${asset}"}}
resources:
  portable: {type: store:Box, options: {ignoreChanges: [label], protect: true, aliases: []}}
  box:
    type: store:Box
    options:
      dependsOn: ${portable}
      import: ${b}
      deletedWith: ${later}
      replaceWith: ["${portable}"]
  later: {type: store:Box}
outputs:
"#;
    let files = [("Pulumi.yaml", program)];
    assert_eq!(check(&files, &["--strict"]), (true, String::new()));
    let (passed, output) = check(&files, &["--portable", "--short"]);
    let lines: Vec<_> = output.lines().map(|line| line.split(':').nth(1).unwrap()).collect();
    assert!(!passed && output.matches("is an extension").count() == lines.len(), "{output}");
    assert_eq!(lines.join(" "), "3 4 7 8 9 10 10 11 14 20 21 22 25", "{output}");
}

#[test]
fn portable_mode_reports_the_extensions_for_resources() {
    let program = r#"components: {Empty: {}}
resources:
  fn::pulumi:include: more.yaml
  many: {fn::pulumi:for: {in: 2, as: i, resource: {type: components:Empty}}}
  maybe: {fn::pulumi:if: [true, {type: store:Shelf}]}
  renamed: {type: store:Box, options: {aliases: [old]}}
"#;
    let more = r#"outputs: {a: {fn::pulumi:call: {self: "${maybe}", function: find}}}"#;
    let files = [("Pulumi.yaml", program), ("more.yaml", more)];
    assert_eq!(check(&files, &["--strict"]), (true, String::new()));
    let (_, output) = check(&files, &["--portable", "--short"]);
    let places =
        ["Pulumi.yaml:1:", "Pulumi.yaml:3:", "Pulumi.yaml:4:", "Pulumi.yaml:5:", "Pulumi.yaml:6:", "more.yaml:1:"];
    assert_contains(&output, &places);
    assert_eq!(output.lines().count(), places.len(), "{output}");
}

#[test]
fn portable_mode_has_no_limit_and_accepts_the_interop_program() {
    let program = format!("outputs: {{a: [{}]}}", "{fn::pulumi:not: true}, ".repeat(80));
    assert_eq!(check(&[("Pulumi.yaml", &program)], &["--portable", "--short"]).1.lines().count(), 80);
    let (_, output) = check(&[("Pulumi.yaml", include_str!("../interop/Pulumi.yaml"))], &["--portable"]);
    assert!(!output.contains("is an extension"), "{output}");
}

#[test]
fn loop_over_a_list_without_a_key_gets_a_warning() {
    let program = "config: {names: {type: array, items: {type: string}}}
resources: {box: {fn::pulumi:for: {in: '${names}', as: name, resource: {type: 'store:Box'}}}}";
    let (passed, output) = check(&[("Pulumi.yaml", program)], &[]);
    assert!(passed);
    assert_contains(&output, &["`key: ${name}`", "`aliases: [{name: \"box-${index}\"}]`"]);
    let keyed = program.replace("as: name", "as: [index, name], key: '${index}'");
    assert_eq!(check(&[("Pulumi.yaml", &keyed)], &[]), (true, String::new()));
}
