use serde_json::json;

use super::*;
use crate::adopt::deployed::Member;
use crate::adopt::parameters;
use crate::diagnostic::Diagnostics;

const TEMPLATE: &str = "
Parameters:
  Env: {Type: String, Default: dev}
  Ports: {Type: CommaDelimitedList}
  Password: {Type: String, NoEcho: true, Default: changeme}
Mappings:
  Sizes: {prod: {Count: 3}}
Conditions:
  IsProd: !Equals [!Ref Env, prod]
  HasPassword: !Not [!Equals [!Ref Password, '']]
  Either: !Or [!Condition HasPassword, !Condition IsProd]
  Both: !And [!Condition HasPassword, !Condition IsProd]
Resources:
  Db: {Type: AWS::RDS::DBInstance}
  Stored: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Password}}
  Copy: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !GetAtt Stored.Value}}
  Net: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: 'https://example.com/t'}}
Outputs:
  Result:
    Value: ";

const NESTED: &str = "
Parameters: {Key: {Type: String, NoEcho: true}}
Resources: {Queue: {Type: AWS::SQS::Queue}}
Outputs: {Vpc: {Value: !Ref Queue}, Key: {Value: !Sub 'a${Key}'}}";

#[track_caller]
fn evaluate(source: &str) -> Value {
    let mut deployed = Deployed::example("shop", &format!("{TEMPLATE}{source}"));
    let values = [("Env", "prod"), ("Ports", "80, 443"), ("Password", "****")];
    deployed.description.parameters = values.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    let member = Member { type_name: "AWS::RDS::DBInstance".to_owned(), physical_id: "shop-db".to_owned() };
    deployed.resources.insert("Db".to_owned(), member);
    let mut nested = Deployed::example("shop-Net", NESTED);
    nested.description.outputs = [("Vpc", "vpc-1"), ("Key", "ak")].map(|(key, it)| (key.into(), it.into())).into();
    deployed.nested.insert("Net".to_owned(), nested);
    let mut diagnostics = Diagnostics::default();
    let stack = parameters::parse(&deployed, &mut diagnostics);
    assert!(!diagnostics.has_errors(), "{:?}", diagnostics.into_sorted());
    let exports = BTreeMap::from([("prod-vpc".to_owned(), "vpc-2".to_owned())]);
    let mut scope = Scope::new(&stack, &deployed, &exports, &Map::new());
    scope.models.insert("Db".to_owned(), json!({"Endpoint": {"Port": "5432"}}));
    for name in ["Stored", "Copy"] {
        scope.models.insert(name.to_owned(), json!({"Type": "String", "Value": "hunter2"}));
    }
    scope.value(&stack.template.outputs[0].value, &UNKNOWN).unwrap()
}

#[test]
fn functions_have_the_deployed_values() {
    for (source, expected) in [
        (
            "!Sub '${AWS::StackName}-${Env}-${AWS::Region}.${AWS::URLSuffix}'",
            json!("shop-prod-eu-west-1.amazonaws.com"),
        ),
        ("!Sub 'arn:${AWS::Partition}:${AWS::AccountId}'", json!("arn:aws:111122223333")),
        ("!Sub '${Db}:${Db.Endpoint.Port}'", json!("shop-db:5432")),
        ("!Join ['+', !Ref Ports]", json!("80+443")),
        ("!Select [1, !Split [o, !Ref Env]]", json!("d")),
        ("!Select [0, [a, !Ref Password]]", json!("a")),
        ("!FindInMap [Sizes, !Ref Env, Count]", json!(3)),
        ("!Join ['', [v, 1.10, !If [IsProd, !Ref 'AWS::NoValue', x]]]", json!("v1.10")),
        ("!If [Either, a, b]", json!("a")),
        ("!GetAtt Net.Outputs.Vpc", json!("vpc-1")),
        ("{'Fn::ImportValue': !Sub '${Env}-vpc'}", json!("vpc-2")),
        ("!Select [1, !Cidr [10.0.0.0/16, 2, 8]]", json!("10.0.1.0/24")),
        ("{'Fn::Base64': !Ref Env}", json!("cHJvZA==")),
    ] {
        assert_eq!(evaluate(source), value::json::from_json(&expected), "{source}");
    }
}

#[test]
fn values_that_cannot_be_read_back_are_unknown() {
    for source in [
        "!If [Both, a, b]",
        "!Select [0, !GetAZs '']",
        "'{{resolve:ssm:/image}}'",
        "!GetAtt Db.Endpoint.Address",
        "!Select [9, !Ref Ports]",
        "!ImportValue missing",
    ] {
        assert_eq!(evaluate(source), UNKNOWN, "{source}");
    }
}

#[test]
fn secrets_spread_and_never_take_the_default() {
    for source in [
        "!Ref Password",
        "{'Fn::Base64': !Sub 'user:${Password}'}",
        "!If [HasPassword, !Ref Password, none]",
        "'a{{resolve:secretsmanager:db}}'",
        "!GetAtt Net.Outputs.Key",
    ] {
        assert_eq!(evaluate(source), Value::secret(UNKNOWN), "{source}");
    }
}

#[test]
fn an_attribute_is_as_secret_as_the_property_that_it_repeats() {
    assert_eq!(evaluate("!GetAtt Stored.Value"), Value::secret("hunter2"));
    assert_eq!(evaluate("!Sub 'a-${Copy.Value}'"), Value::secret("a-hunter2"));
    assert_eq!(evaluate("!GetAtt Stored.Type"), Value::from("String"));
}
