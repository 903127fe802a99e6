use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

use super::{assert_has, check, convert};
use crate::document::MAX_BYTES;

#[track_caller]
fn check_errors(template: impl AsRef<[u8]>, expected: &[&str]) {
    let (_, messages) = convert(template);
    assert!(messages.contains("error: "), "{messages}");
    assert_has(&messages, expected);
}

#[test]
fn syntax_errors_have_a_place_and_a_fix() {
    for (template, expected) in [
        ("", ["t.yaml:1:1: the file is empty", "name a CloudFormation template"]),
        ("Resources:\n\tA: b", ["t.yaml:2:", "indent with spaces"]),
        ("Resources:\n  A: !Base64 !Sub a", ["t.yaml:2:", "long form"]),
        ("Resources:\n  A: {{resolve:ssm:a}}", ["t.yaml:2:7: expected a string as the key", "in quotes"]),
        ("Resources: {}\n---\nOutputs: {}", ["t.yaml:3:1: the file has a second YAML document", "remove"]),
        ("{\n \"Resources\": {},\n}", ["t.yaml:3:1: invalid JSON", "commas"]),
        ("{\"Resources\": \"\\ud800\"}", ["t.yaml:1:15: invalid JSON", "commas"]),
        ("{\"TemplateBody\": {}}", ["no `Resources` section", "check the spelling"]),
        ("Resources: {A: {Type: \"Custom::a\\nb\"}}", ["t.yaml:1:13: `Custom::a\\nb` has a line break", "one line"]),
        ("Transform: Explode\nResources: {}", ["t.yaml:1:1: the macro `Explode`", "--stack NAME"]),
    ] {
        check_errors(template, &expected);
    }
    check_errors(b"Resources: {}\nDescription: caf\xe9", &["t.yaml:2:17: the file is not UTF-8"]);
}

#[test]
fn one_run_reports_several_errors() {
    let template = "
Parameters: {Size: {Type: Numbr}}
Resources:
  A: {Type: 'AWS::SQS::Queue', DependsOn: B, DeletionPolicy: Delete}
  B: {Type: 'AWS::SQS::Queue', Properties: {QueueName: !Ref A}}
  Queue:
    Type: AWS::SQS::Queue
    Properties:
      QueueName: !Sub '${Queu}'
      DelaySeconds: !Joyn [a, b]
      FifoQueue: !If [Missing, a, b]
      Tags: {'Fn::Transform': {Name: 'AWS::Include'}}
  Kept: {Type: 'AWS::SQS::Queue', DeletionPolicy: retain}
  Typo: {Type: 'AWS::SQS::Queue', DeletionPolcy: Retain}";
    let expected = [
        "t.yaml:2:21: unknown parameter type `Numbr` next step: did you mean `Number`?",
        "t.yaml:4:3: circular dependency: A → B → A",
        "t.yaml:9:18: unknown parameter or resource `Queu` next step: did you mean `Queue`?",
        "t.yaml:10:21: unknown function `Fn::Joyn` next step: did you mean `Fn::Join`?",
        "t.yaml:11:23: unknown condition `Missing`",
        "t.yaml:12:14: the macro `AWS::Include`",
        "t.yaml:13:35: unknown DeletionPolicy `retain`",
        "t.yaml:14:35: unknown key `DeletionPolcy`",
    ];
    check_errors(template, &expected);
}

#[test]
fn unknown_types_attributes_and_keys_are_errors() {
    let template = "
Mappings: {Sizes: {dev: {Cpu: 1}}}
Resources:
  A: {Type: 'AWS::SQS::Queu'}
  B: {Type: 'AWS::SQS::Queue'}
Outputs:
  C: {Value: !GetAtt B.Arm}
  D: {Value: !FindInMap [Sizes, dev, cpu]}";
    let expected = ["did you mean `AWS::SQS::Queue`?", "no attribute `Arm`", "`Arn`", "no key `cpu`", "`Cpu`"];
    check_errors(template, &expected);
    let cycle = "Conditions: {A: !Not [!Condition B], B: !Not [!Condition A]}\nResources: {}";
    check_errors(cycle, &["circular dependency: A → B → A"]);
}

#[test]
fn explosions_are_rejected() {
    let aliases: String = (1..30).map(|level| format!("  a{level}: &a{level} [*a{0}, *a{0}]\n", level - 1)).collect();
    let loops =
        (0..8).fold("{}".to_owned(), |body, _| format!("{{'Fn::ForEach::L': [X, [0,1,2,3,4,5,6,7,8,9], {body}]}}"));
    let copies = (0..12).fold("x".to_owned(), |value, _| format!("!Sub ['${{a}}${{a}}${{a}}${{a}}', {{a: {value}}}]"));
    let (long, uses) = ("x".repeat(1 << 18), "!FindInMap [M, a, b], ".repeat(300));
    for template in [
        format!("Resources: {{}}\nMetadata:\n  a0: &a0 x\n{aliases}"),
        format!("Resources: {loops}"),
        format!("Mappings: {{M: {{a: {{b: {long}}}}}}}\nResources: {{}}\nOutputs: {{A: {{Value: [{uses}]}}}}"),
        format!("Resources: {{}}\nOutputs: {{A: {{Value: {copies}}}}}"),
    ] {
        check_errors(template, &["more than 1000000 values"]);
    }
    let deep = "[".repeat(10_000) + &"]".repeat(10_000);
    check_errors(format!("Resources: {deep}"), &["nested more than 100 levels"]);
    check_errors(format!("{{\"Resources\": {deep}}}"), &["nested more than 100 levels"]);
    check_errors(vec![b' '; MAX_BYTES + 1], &["larger than 16 MiB"]);
}

#[test]
fn long_chain_needs_no_deep_stack() {
    let chain: String =
        (0..5000).map(|it| format!("  Q{it}: {{Type: 'AWS::SQS::Queue', DependsOn: Q{}}}\n", it + 1)).collect();
    check(&format!("Resources:\n{chain}  Q5000: {{Type: 'AWS::SQS::Queue'}}"), &["\"q5000\"", "\"q0\""], &[]);
}

#[test]
fn mutated_templates_convert_or_report_an_error() {
    const INSERTS: [&str; 12] =
        ["", "!Ref ", "!If ", "!Sub ", "[]", "{}", "${", "}}", "{{resolve:ssm:", "é", "AWS::NoValue", "Fn::ForEach::A"];
    let originals = [
        include_str!("../../../tests/strings.yaml"),
        include_str!("../../../../../examples/cloudformation/orders.yaml"),
    ];
    let mut random = ChaCha8Rng::seed_from_u64(1);
    let mut below = |limit: usize| random.next_u32() as usize % limit;
    let mut converted = 0;
    for round in 0..1000 {
        let mut words: Vec<_> = originals[round % 2].split_inclusive([' ', '\n']).collect();
        for _ in 0..=below(3) {
            let position = below(words.len());
            words[position] = if below(2) == 0 { INSERTS[below(INSERTS.len())] } else { words[below(words.len())] };
        }
        let (program, messages) = convert(words.concat());
        assert!(!program.is_empty() || messages.contains("error: t.yaml:"), "{}", words.concat());
        converted += usize::from(!messages.contains("error: "));
    }
    assert!(converted > 100, "only {converted} mutations reached the translator");
}

#[test]
fn repeated_key_is_an_error_unless_it_repeats_the_value_or_overrides_a_merged_one() {
    let queue =
        |properties: &str| format!("Resources: {{Jobs: {{Type: 'AWS::SQS::Queue', Properties: {{{properties}}}}}}}");
    let (program, messages) = convert(queue("DelaySeconds: 1, DelaySeconds: 2"));
    assert!(program.is_empty());
    assert_has(&messages, &["error: t.yaml:1:58: the key `DelaySeconds` appears again"]);
    check(&queue("DelaySeconds: 2, DelaySeconds: 2"), &["delaySeconds = 2"], &["appears again"]);
    check(&queue("<<: {DelaySeconds: 1}, DelaySeconds: 2"), &["delaySeconds = 2"], &[]);
}
