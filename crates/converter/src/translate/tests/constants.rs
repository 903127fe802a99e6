//! Names and delimiters that come from a mapping.

use super::{assert_has, convert};

const DECLARATIONS: &str = "
Transform: AWS::LanguageExtensions
Parameters:
  ShopName: {Type: String}
  DepotName: {Type: String}
  Site: {Type: String, Default: Shop}
Mappings:
  Queues:
    Shop: {Parameter: ShopName, Prefix: Shop, Both: [ShopName, DepotName], Next: Depot}
    Depot: {Parameter: DepotName}
  Parts:
    Main: {Resource: Database, Attribute: Endpoint.Address, Path: Database.Endpoint.Port, Delimiter: /, When: IsShop}
Conditions:
  IsShop: !Equals [!Ref Site, Shop]
  Always: !Equals [a, a]
Resources:
  Database: {Type: 'AWS::RDS::DBInstance', DeletionPolicy: Delete}
";

fn queue(name: &str) -> String {
    format!("{DECLARATIONS}  Queue: {{Type: 'AWS::SQS::Queue', Properties: {{QueueName: {name}}}}}\n")
}

/// Asserts the program of a template that has no error. Parameters that it does not use get a warning.
#[track_caller]
fn check(template: &str, expected: &[&str]) -> String {
    let (program, messages) = convert(template);
    assert!(!messages.contains("error: "), "{messages}");
    assert_has(&program, expected);
    program
}

#[test]
fn reference_takes_its_name_from_a_mapping() {
    for (name, expected) in [
        ("!FindInMap [Queues, Shop, Parameter]", "shopName"),
        ("!FindInMap [Queues, !FindInMap [Queues, Shop, Next], Parameter]", "depotName"),
        ("!FindInMap [Queues, Shop, Parameter, {DefaultValue: DepotName}]", "shopName"),
        ("!FindInMap [Queues, Gone, Parameter, {DefaultValue: DepotName}]", "depotName"),
        ("!Sub ['${a}Name', {a: !FindInMap [Queues, Shop, Prefix]}]", "shopName"),
        ("!Join ['', [!FindInMap [Queues, Shop, Next], Name]]", "depotName"),
        ("!Select [1, !FindInMap [Queues, Shop, Both]]", "depotName"),
        ("!If [Always, ShopName, !FindInMap [Queues, Gone, Parameter]]", "shopName"),
    ] {
        check(&queue(&format!("{{Ref: {name}}}")), &[&format!("queueName = {expected} }}")]);
    }
}

#[test]
fn other_names_and_delimiters_convert_as_if_they_were_written() {
    for (function, key, written) in [
        ("!GetAtt [@, DBInstanceArn]", "Resource", "Database"),
        ("!GetAtt [Database, @]", "Attribute", "Endpoint.Address"),
        ("{'Fn::GetAtt': @}", "Path", "Database.Endpoint.Port"),
        ("!Join [@, [a, !Ref Site]]", "Delimiter", "/"),
        ("!Select [0, !Split [@, !Ref Site]]", "Delimiter", "/"),
        ("!If [@, a, b]", "When", "IsShop"),
    ] {
        let program = |argument: &str| check(&queue(&function.replace('@', argument)), &["queueName = "]);
        assert_eq!(program(&format!("!FindInMap [Parts, Main, {key}]")), program(written), "{function}");
    }
}

#[test]
fn loop_chooses_a_parameter_for_each_item() {
    let name = "{Ref: !FindInMap [Queues, !Ref Item, Parameter]}";
    let body = format!("{{'Queue${{Item}}': {{Type: 'AWS::SQS::Queue', Properties: {{QueueName: {name}}}}}}}");
    let template = format!("{DECLARATIONS}  Fn::ForEach::Queues: [Item, [Shop, Depot], {body}]\n");
    check(&template, &["queueName = shopName", "queueName = depotName"]);
}

#[test]
fn computed_key_is_never_folded() {
    for name in [
        "!FindInMap [Queues, !Ref Site, Parameter]",
        "!FindInMap [Queues, Shop, !Ref Site, {DefaultValue: ShopName}]",
        "!FindInMap [!Ref Site, Shop, Parameter, {DefaultValue: ShopName}]",
        "!FindInMap [Queues, !Ref 'AWS::Region', Parameter, {DefaultValue: ShopName}]",
        "!FindInMap [Queues, !If [IsShop, Shop, Depot], Parameter]",
        "!FindInMap [Queues, Shop, Both]",
    ] {
        let (program, messages) = convert(queue(&format!("{{Ref: {name}}}")));
        assert_has(&messages, &["error: ", "this name or delimiter must be a constant"]);
        assert_eq!(program, "", "{name}");
    }
    check(&queue("!GetAtt [Database, !FindInMap [Parts, !Ref Site, Attribute]]"), &["lookup(", "parts[site]"]);
}

#[test]
fn missing_value_and_unknown_name_are_reported() {
    for (keys, expected) in [
        ("Depot, Prefix", "the mapping `Queues` has no value for the keys `Depot` and `Prefix`"),
        ("Shop, Next", "unknown parameter or resource `Depot`"),
    ] {
        assert_has(&convert(queue(&format!("{{Ref: !FindInMap [Queues, {keys}]}}"))).1, &[expected]);
    }
}

#[test]
fn folded_values_count_toward_the_size_limit() {
    let (long, uses) = ("x".repeat(1 << 18), "!FindInMap [M, a, b], ".repeat(300));
    let outputs = format!("Outputs: {{A: {{Value: {{Ref: !Join ['', [{uses}]]}}}}}}");
    let (_, messages) = convert(format!("Mappings: {{M: {{a: {{b: {long}}}}}}}\nResources: {{}}\n{outputs}"));
    assert_has(&messages, &["more than 1000000 values"]);
}
