//! Config that the program cannot honor.

use super::*;

fn queue(parameter: &str, rest: &str, properties: &str) -> String {
    format!(
        "Transform: AWS::LanguageExtensions\nParameters: {{Env: {parameter}}}\n{rest}\n\
         Resources: {{Queue: {{Type: 'AWS::SQS::Queue', Properties: {{{properties}}}}}}}"
    )
}

const STAGES: &str = "{Type: String, AllowedValues: [dev, prod]}";
const IS_PROD: &str = "Conditions: {IsProd: !Equals [!Ref Env, prod]}";
const CHOICE: &str = "QueueName: !If [IsProd, a, b]";
const STAGE_CHECK: &str = r#"envIsValid = (env == "dev") || (env == "prod") ? true : notImplemented("invalid config: env must be dev or prod")"#;

#[test]
fn allowed_values_are_checked_before_a_condition_or_a_mapping_reads_them() {
    check(&queue(STAGES, IS_PROD, CHOICE), &[STAGE_CHECK, r#"isProd = env == "prod""#], &[]);
    let mapping = "Mappings: {Names: {Queue: {dev: a, prod: b}}}";
    check(&queue(STAGES, mapping, "QueueName: !FindInMap [Names, Queue, !Ref Env]"), &[STAGE_CHECK], &[]);
}

#[test]
fn config_that_decides_nothing_or_allows_anything_is_not_checked() {
    let many = format!("{{Type: String, AllowedValues: {:?}}}", Vec::from_iter(0..101));
    for template in [
        queue(STAGES, "", "QueueName: !Ref Env"),
        queue("{Type: String, Default: dev}", IS_PROD, CHOICE),
        queue(&many, IS_PROD, CHOICE),
    ] {
        assert!(!check(&template, &[], &[]).contains("notImplemented"), "{template}");
    }
}

#[test]
fn default_outside_the_allowed_values_is_admitted() {
    let template = queue("{Type: String, AllowedValues: [prod], Default: ''}", IS_PROD, CHOICE);
    check(&template, &[r#"(env == "prod") || (env == "") ? true"#, "env must be prod or empty"], &[]);
}

#[test]
fn number_is_compared_as_a_number() {
    let conditions = "Conditions: {IsProd: !Equals [!Ref Env, 3]}";
    let template =
        queue("{Type: Number, AllowedValues: [2, 3]}", conditions, &format!("{CHOICE}, DelaySeconds: !Ref Env"));
    check(&template, &[r#"config "env" "int""#, "(env == 2) || (env == 3) ? true"], &[]);
}

#[test]
fn boolean_has_only_the_spellings_that_the_program_reads() {
    let flag = "SqsManagedSseEnabled: !Ref Env";
    check(&queue("{Type: String}", "", flag), &["env must be true or false", r#"= env == "true""#], &[]);
    let capitalized = ["env must be true, false or False", r#"(env == "True") || (env == "true")"#];
    check(&queue("{Type: String, Default: 'False'}", "", flag), &capitalized, &[]);

    let conditions = "Conditions: {IsAuto: !Equals [!Ref Env, auto]}";
    let optional = "SqsManagedSseEnabled: !If [IsAuto, !Ref 'AWS::NoValue', !Ref Env]";
    check(&queue("{Type: String}", conditions, optional), &["env must be true, false or auto"], &[]);
}

#[test]
fn parameter_of_a_loop_must_keep_its_default() {
    let template = |parameter: &str, items: &str| {
        format!(
            "Transform: AWS::LanguageExtensions\nParameters: {{Env: {parameter}}}\n\
             Mappings: {{Queues: {{dev: {{Names: [A]}}, prod: {{Names: [A, B]}}}}}}\n\
             Resources: {{'Fn::ForEach::Queues': [Name, {items}, {{'Queue${{Name}}': {{Type: 'AWS::SQS::Queue'}}}}]}}"
        )
    };
    let warnings = ["the loop is expanded for the default value of `Env`"];
    let by_mapping = template("{Type: String, Default: dev}", "!FindInMap [Queues, !Ref Env, Names]");
    check(&by_mapping, &[r#"config "env""#, r#"env == "dev" ? true"#, "env must be dev, for which a loop"], &warnings);
    let by_list = template("{Type: CommaDelimitedList, Default: 'A, B'}", "!Ref Env");
    check(&by_list, &[r#"join(",", env) == "A,B" ? true"#], &warnings);
}

#[test]
fn parent_and_component_each_check_their_own_values() {
    let mut diagnostics = Diagnostics::default();
    let instance = "{Type: 'AWS::CloudFormation::Stack', Properties: {TemplateURL: c, Parameters: {Env: !Ref Env}}}";
    let parent = format!("Parameters: {{Env: {STAGES}}}\nResources: {{Child: {instance}}}");
    let mut parent = stack("p.yaml", parent.as_bytes(), &mut diagnostics);
    let child = queue("{Type: String}", "", "SqsManagedSseEnabled: !Ref Env");
    parent.nested.insert("Child".to_owned(), stack("c.yaml", child.as_bytes(), &mut diagnostics));
    let (project, _) = finish(&parent, diagnostics);
    assert_has(&project["main.pp"], &[STAGE_CHECK]);
    let spellings = ["env must be true, false, True, False, TRUE or FALSE", r#"(env == "True")"#];
    assert_has(&project["child-component/main.pp"], &spellings);
}

#[test]
fn lookup_that_can_miss_its_last_key_is_checked_before_any_resource_or_in_its_branch() {
    let rest = format!("Mappings: {{Names: {{Queue: {{dev: a, prod: b}}, Topic: {{dev: c}}}}}}\n{IS_PROD}");
    let convert = |parameter, value: &str| check(&queue(parameter, &rest, &format!("QueueName: {value}")), &[], &[]);
    let stop = r#"notImplemented("invalid config: the mapping Names has no value for Queue and the config env")"#;

    let lookup = "!FindInMap [Names, Queue, !Ref Env]";
    let exists = r#"names["Queue"][env] != null ?"#;
    assert_has(&convert("{Type: String}", lookup), &[exists, "true :", stop, r#"queueName = names["Queue"][env]"#]);
    assert_has(
        &convert("{Type: String}", &format!("!If [IsProd, {lookup}, x]")),
        &["queueName =", exists, "env :", stop],
    );
    assert_has(
        &convert("{Type: String}", "!FindInMap [Names, !Ref Env, prod]"),
        &["has no value for the config env and"],
    );

    for (parameter, complete) in [
        (STAGES, lookup),
        ("{Type: String}", "!FindInMap [Names, !Ref Env, dev]"),
        ("{Type: String}", "!FindInMap [Names, Queue, !Ref Env, {DefaultValue: x}]"),
    ] {
        assert!(!convert(parameter, complete).contains("has no value"), "{complete}");
    }
}

#[test]
fn configured_list_must_have_the_selected_item() {
    let select =
        |index: u32| queue("{Type: CommaDelimitedList}", "", &format!("QueueName: !Select [{index}, !Ref Env]"));
    check(&select(2), &["2 < length(env) ? true", "env has too few items", "queueName = env[2]"], &[]);
    assert!(!check(&select(0), &[], &[]).contains("notImplemented"));
}

#[test]
fn computed_attribute_must_exist() {
    let output = "Outputs: {Value: {Value: !GetAtt [Queue, !Ref Env]}}";
    check(&queue("{Type: String}", output, ""), &[r#"env == "Arn""#, "the attribute of Queue must be Arn,"], &[]);
}

#[test]
fn default_moves_to_the_project_if_an_empty_value_has_a_meaning() {
    let convert = |parameter, compared: &str| {
        let template = queue(parameter, &IS_PROD.replace("prod]", &format!("{compared}]")), CHOICE);
        let mut diagnostics = Diagnostics::default();
        let (project, _) = finish(&stack("t.yaml", template.as_bytes(), &mut diagnostics), diagnostics);
        (project["main.pp"].contains("default ="), project["Pulumi.yaml"].contains("  \"env\":\n    value: \"dev\"\n"))
    };
    assert_eq!(convert("{Type: String, Default: dev}", "''"), (false, true));
    assert_eq!(convert("{Type: String, Default: dev}", "prod"), (true, false));
    assert_eq!(convert("{Type: String, Default: ''}", "''"), (true, false));
}

#[test]
fn config_for_a_pseudo_parameter_must_match_the_provider() {
    for (pseudo, key, result, noun) in [
        ("AccountId", "awsAccountId", "currentAccountId.accountId", "account id"),
        ("Partition", "awsPartition", "currentPartition.partition", "partition"),
        ("Region", "awsRegion", "currentRegion.region", "region"),
        ("URLSuffix", "awsUrlSuffix", "currentUrlSuffix.urlSuffix", "url suffix"),
    ] {
        let conditions = format!("Conditions: {{IsProd: !Equals [!Ref 'AWS::{pseudo}', x]}}");
        let test = format!("{key}IsValid = {key} == {result} ? true");
        let note = format!("invalid config: {key} must be the {noun} that this stack deploys to");
        check(
            &queue("{Type: String}", &conditions, "QueueName: !If [IsProd, !Ref Env, b]"),
            &[&test, &note],
            &["needs"],
        );

        let in_property = queue("{Type: String}", "", &format!("QueueName: !Sub '${{Env}}${{AWS::{pseudo}}}'"));
        assert!(!check(&in_property, &[result], &[]).contains("notImplemented"));
    }
}

/// Returns the project of a parent with the nested stack `Child`, which also has `properties`.
fn nested(child: &str, properties: &str, options: &Options) -> Project {
    let mut diagnostics = Diagnostics::default();
    let parent = format!(
        "Resources: {{Child: {{Type: 'AWS::CloudFormation::Stack', Properties: {{TemplateURL: c, {properties}}}}}}}"
    );
    let mut parent = stack("p.yaml", parent.as_bytes(), &mut diagnostics);
    parent.nested.insert("Child".to_owned(), stack("c.yaml", child.as_bytes(), &mut diagnostics));
    let project = translate(&parent, options, &mut diagnostics);
    assert!(!diagnostics.has_errors());
    project
}

#[test]
fn program_checks_the_region_for_its_components() {
    let conditions = "Conditions: {IsProd: !Equals [!Ref 'AWS::Region', x]}";
    let project = nested(&queue("{Type: String, Default: a}", conditions, CHOICE), "", &Options::default());
    assert_has(&project["main.pp"], &["awsRegion == currentRegion.region ? true"]);
    assert!(!project["child-component/main.pp"].contains("notImplemented"));
}

#[test]
fn setup_and_stack_tags_that_would_be_lost_stop_a_new_program_but_not_an_adopted_one() {
    let plain = "Resources: {Web: {Type: 'AWS::EC2::Instance'}}";
    let with_init = plain.replace("Instance'", "Instance', Metadata: {'AWS::CloudFormation::Init': {config: {}}}");
    let tags = "Tags: [{Key: team, Value: shop}]";

    let new = nested(&with_init, tags, &Options::default());
    assert_has(&new["main.pp"], &["stackTags = notImplemented(", "dependsOn = [stackTags]"]);
    assert_has(&new["child-component/main.pp"], &["cfnInit = notImplemented(", "dependsOn = [cfnInit]"]);

    let running = Options { running: Some(super::super::RunningStack::default()), ..Options::default() };
    let harmless = "TimeoutInMinutes: 5, Tags: [{Key: 'lambda:createdBy', Value: SAM}]";
    for project in [nested(&with_init, tags, &running), nested(plain, harmless, &Options::default())] {
        assert!(project.values().all(|text| !text.contains("notImplemented")), "{project:?}");
    }
}
