//! `cf2pulumi LANGUAGE TEMPLATE`.

use std::os::unix::fs::symlink;

use tests::harness::binaries::{built, tools};

use super::nested::parent_of;
use super::{CONVERTER, QUEUE, Templates, assert_contains, assert_fails};

#[test]
fn files_of_components_are_printed_with_their_names() {
    let templates = Templates::new(&[("app.yaml", &parent_of(&["jobs.yaml"])), ("jobs.yaml", QUEUE)]);
    let output = templates.command(&["cf2pulumi", "pcl", "app.yaml"]);
    assert_contains(&output.out, &["// File: main.pp\n", "-component/main.pp\n", "aws-native:sqs:Queue"]);
    assert_contains(&output.err, &["the program has 2 files"]);
}

#[test]
fn missing_tools_are_named() {
    let mut templates = Templates::new(&[("jobs.yaml", QUEUE)]);
    assert_fails(&templates.command(&["cf2pulumi", "rust", "jobs.yaml"]), &["dotnet, go, java, nodejs, pcl"]);

    // A `pulumi` that lacks its language plugins, whatever the real one has beside it.
    templates.write("bin/pulumi", "#!/bin/sh\necho \"error: no language plugin\" >&2; exit 255\n");
    assert!(templates.execute("chmod".as_ref(), &["+x", "bin/pulumi"]).ok);
    templates.sandbox.set_env("PATH", "bin");
    let output = templates.command(&["cf2pulumi", "csharp", "jobs.yaml"]);
    assert_fails(&output, &["error: no language plugin", "needs `pulumi-language-dotnet`"]);

    templates.sandbox.set_env("PATH", "absent");
    let output = templates.command(&["cf2pulumi", "python", "jobs.yaml"]);
    assert_fails(&output, &["failed to run `pulumi`", "install the Pulumi CLI"]);
    assert_eq!(output.out, "");
}

mod slow {
    use super::*;

    #[test]
    fn link_prints_only_the_program_in_each_language() {
        let templates = Templates::new(&[("jobs.yaml", QUEUE)]);
        let on_path = templates.sandbox.home().with_file_name("host");
        symlink(built(CONVERTER).unwrap(), on_path.join("cf2pulumi")).unwrap();
        for language in ["go", "nodejs", "python"] {
            symlink(tools().unwrap().join("gen-sdk"), on_path.join(format!("pulumi-language-{language}"))).unwrap();
        }
        for (language, start, queue) in [
            ("go", "package main", "sqs.NewQueue(ctx, \"Jobs\""),
            ("nodejs", "import ", "sqs.Queue(\"Jobs\", {delaySeconds: 5}"),
            ("python", "import ", "sqs.Queue(\"Jobs\", delay_seconds=5"),
            ("yaml", "resources:", "type: aws-native:sqs:Queue"),
            ("pulumi", "resource ", "\"aws-native:sqs:Queue\""),
        ] {
            let output = templates.execute(&on_path.join("cf2pulumi"), &[language, "jobs.yaml"]);
            assert!(output.ok && output.out.starts_with(start) && output.out.contains(queue), "{}", output.all());
            assert!(!output.err.contains("Converting"), "{}", output.err);
        }
        assert_eq!(std::fs::read_dir(templates.sandbox.program()).unwrap().count(), 1);
    }

    #[test]
    fn go_passes_no_map_to_functions_without_inputs() {
        let note = "\
Resources:
  Note:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Name: !Sub '${AWS::Partition}-${AWS::Region}-${AWS::AccountId}-${AWS::URLSuffix}'
      Description: !Select [0, !GetAZs '']
      Value: 'f(ctx, map[string]interface{}{}, nil)'
";
        let templates = Templates::new(&[("app.yaml", &parent_of(&["note.yaml"])), ("note.yaml", note)]);
        let on_path = templates.sandbox.home().with_file_name("host");
        symlink(tools().unwrap().join("gen-sdk"), on_path.join("pulumi-language-go")).unwrap();

        let program = templates.command(&["cf2pulumi", "go", "note.yaml"]);
        assert!(program.ok, "{}", program.all());
        assert_contains(
            &program.out,
            &["GetPartition(ctx)", "GetRegion(ctx)", "GetAccountId(ctx)", "GetUrlSuffix(ctx)"],
        );
        assert_contains(
            &program.out,
            &["GetAzs(ctx, &aws.GetAzsArgs{}, nil)", "\"f(ctx, map[string]interface{}{}, nil)\""],
        );

        let nested = templates.command(&["cf2pulumi", "go", "app.yaml"]);
        assert_contains(&nested.out, &["GetRegion(ctx, pulumi.Parent(&componentResource))"]);
    }
}
