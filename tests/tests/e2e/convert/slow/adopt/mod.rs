//! Adoption of running stacks, with the Pulumi CLI and stacks that are placed on the emulator.

mod config;
mod drift;
mod omitted;

use std::collections::BTreeMap;

use serde_json::{Value as Json, json};
use tests::harness::cloud::ACCOUNT;
use tests::harness::sandbox::CliOutput;
use tests::scenarios::discover::without_guards;

use super::{REGION, Templates, assert_contains, assert_fails};

const PASSWORD: &str = "correct-horse-battery";

const SHOP: &str = "
Parameters:
  Env: {Type: String, Default: dev}
  Password: {Type: String, NoEcho: true, Default: changeme}
  Days: {Type: 'AWS::SSM::Parameter::Value<String>', Default: /shop/days}
Conditions:
  IsProd: !Equals [!Ref Env, prod]
  IsDev: !Not [!Condition IsProd]
Resources:
  Logs:
    Type: AWS::Logs::LogGroup
    Condition: IsProd
    DeletionPolicy: Retain
    Properties: {RetentionInDays: !Ref Days}
  Scratch: {Type: AWS::Logs::LogGroup, Condition: IsDev}
  Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}
  Stage: {Type: AWS::ApiGatewayV2::Stage, Properties: {ApiId: !Ref Api, StageName: !Ref Env}}
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: 'sts:AssumeRole', Principal: {Service: lambda.amazonaws.com}}]}
  Policy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: logs
      Roles: [!Ref Role]
      PolicyDocument: {Statement: [{Effect: Allow, Action: 'logs:*', Resource: '*'}]}
  Handler:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt Role.Arn
      Runtime: python3.12
      Handler: index.handle
      Code: {S3Bucket: shop-code, S3Key: !Sub '${Env}.zip'}
      Environment: {Variables: {DB_PASSWORD: !Ref Password}}
Outputs:
  ApiId: {Value: !Ref Api, Export: {Name: shop-api}}
  RoleName: {Value: !Ref Role, Export: {Name: shop-role}}";

const NETWORK: &str = "
Parameters: {Block: {Type: String}}
Resources:
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: !Ref Block}}
  Address: {Type: AWS::EC2::EIP, Properties: {Domain: vpc}}
Outputs: {VpcId: {Value: !Ref Vpc}}";

const PARENT: &str = "
Resources:
  Network:
    Type: AWS::CloudFormation::Stack
    Properties: {TemplateURL: 'https://example.com/network.yaml', Parameters: {Block: 10.0.0.0/16}}
  Subnet: {Type: AWS::EC2::Subnet, Properties: {VpcId: !GetAtt Network.Outputs.VpcId, CidrBlock: 10.0.1.0/24}}";

const LOGS: &str = "Resources: {Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: orders}}}";

impl Templates {
    fn model(&self, type_name: &str, identifier: &str) -> Json {
        self.cloud.resources(type_name).unwrap().into_iter().find(|(id, _)| id == identifier).unwrap().1
    }

    fn place(&self, stacks: &Json) {
        ureq::put(format!("{}/_emu/stacks?account={ACCOUNT}&region={REGION}", self.cloud.url()))
            .send_json(stacks)
            .unwrap();
    }

    /// Converts the stack `shop` to a YAML project with a stack, and returns the warnings.
    fn convert_stack(&self) -> String {
        let output = self.convert(&["--stack", "shop"]);
        assert!(output.ok, "{}", output.all());
        self.sandbox.init_stack().unwrap();
        output.all()
    }

    fn start_empty_project(&self) {
        self.sandbox.write_program("name: shop\nruntime: yaml\n").unwrap();
        self.sandbox.init_stack().unwrap();
    }

    fn import(&self) -> CliOutput {
        let options = ["--yes", "--skip-preview", "--generate-code=false", "--", "--stack", "shop"];
        self.sandbox.run(&[&["import", "--from", "cloudformation"][..], &options].concat()).unwrap()
    }

    /// Follows the manual with the secrets in `config`, and returns the warnings of the conversion.
    #[track_caller]
    fn adopt(&self, config: &[(&str, &str)]) -> String {
        let warnings = self.convert_and_import(config);
        self.assert_first_up_changes_nothing();
        warnings
    }

    #[track_caller]
    fn convert_and_import(&self, config: &[(&str, &str)]) -> String {
        let warnings = self.convert_stack();
        config.iter().for_each(|(key, value)| self.sandbox.configure(key, value, true).unwrap());
        let output = self.import();
        assert!(output.ok && !output.all().contains("failed to validate"), "{}", output.all());
        warnings
    }

    /// Creates the resources, and the stack `shop` with their identifiers as physical ids. `rest` has its other fields.
    fn place_stack(&self, template: &str, models: &[(&str, &str, Json)], mut rest: Json) {
        for (name, type_name, model) in models {
            rest["resources"][name] = member(type_name, &self.create(type_name, model));
        }
        rest["template"] = template.into();
        self.place(&json!({"shop": rest}));
    }

    fn edit_program(&self, from: &str, to: &str) {
        let program = self.read("Main.yaml");
        assert!(program.contains(from), "{program}");
        self.write("Main.yaml", &program.replacen(from, to, 1));
    }

    /// Returns the id of each resource in the state by name.
    fn imported(&self) -> BTreeMap<String, String> {
        let state = without_guards(self.sandbox.state().unwrap());
        let name = |resource: &Json| resource["urn"].as_str().unwrap().rsplit("::").next().unwrap().to_owned();
        state.iter().map(|resource| (name(resource), resource["id"].as_str().unwrap().to_owned())).collect()
    }

    #[track_caller]
    fn assert_first_up_changes_nothing(&self) {
        let plan = self.sandbox.preview().unwrap();
        assert!(plan.steps.iter().all(|step| !step.token.starts_with("aws-native:")), "{plan:?}");
        self.sandbox.up().unwrap();
        assert_eq!(self.sandbox.preview().unwrap().steps, []);
        let mutations = self.cloud.mutations().unwrap();
        assert!(mutations.is_empty(), "{mutations:?}");
    }
}

fn member(type_name: &str, physical_id: &str) -> Json {
    json!({"type": type_name, "physicalId": physical_id})
}

fn ids<const N: usize>(entries: [(&str, &str); N]) -> BTreeMap<String, String> {
    entries.map(|(name, id)| (name.to_owned(), id.to_owned())).into()
}

/// Deploys [`SHOP`] as CloudFormation would, and returns the id of its API.
fn place_shop(account: &Templates) -> String {
    let tags = json!([{"Key": "team", "Value": "sales"}]);
    let logs = json!({"LogGroupName": "shop-Logs-1AB", "RetentionInDays": 30, "Tags": tags});
    account.create("AWS::Logs::LogGroup", &logs);
    let api = json!({"Name": "shop", "ProtocolType": "HTTP", "Tags": {"team": "sales"}});
    // Another API has a stage with the same physical id.
    let [_, api] = [(); 2].map(|()| {
        let id = account.create("AWS::ApiGatewayV2::Api", &api);
        account.create("AWS::ApiGatewayV2::Stage", &json!({"ApiId": id, "StageName": "prod", "Tags": api["Tags"]}));
        id
    });
    let trust =
        json!({"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}});
    let role = json!({"RoleName": "shop-Role-2CD", "AssumeRolePolicyDocument": {"Statement": [trust]}, "Tags": tags});
    let role = account.create("AWS::IAM::Role", &role);
    let document = json!({"Statement": [{"Effect": "Allow", "Action": "logs:*", "Resource": "*"}]});
    account
        .create("AWS::IAM::RolePolicy", &json!({"PolicyName": "logs", "RoleName": role, "PolicyDocument": document}));
    let handler = json!({
        "FunctionName": "shop-Handler-3EF",
        "Role": account.model("AWS::IAM::Role", &role)["Arn"],
        "Runtime": "python3.12",
        "Handler": "index.handle",
        "Code": {"S3Bucket": "shop-code", "S3Key": "prod.zip"},
        "Environment": {"Variables": {"DB_PASSWORD": PASSWORD}},
        "Tags": tags,
    });
    account.create("AWS::Lambda::Function", &handler);
    account.place(&json!({
        "shop": {
            "template": "Transform: Unexpanded",
            "processedTemplate": SHOP,
            "parameters": {
                "Env": {"value": "prod"},
                "Password": {"value": PASSWORD, "noEcho": true},
                "Days": {"value": "/shop/days", "resolvedValue": "30"},
            },
            "outputs": {
                "ApiId": {"value": api, "exportName": "shop-api"},
                "RoleName": {"value": role, "exportName": "shop-role"},
            },
            "tags": {"team": "sales"},
            "terminationProtection": true,
            "resources": {
                "Logs": member("AWS::Logs::LogGroup", "shop-Logs-1AB"),
                "Api": member("AWS::ApiGatewayV2::Api", &api),
                "Stage": member("AWS::ApiGatewayV2::Stage", "prod"),
                "Role": member("AWS::IAM::Role", &role),
                "Policy": member("AWS::IAM::Policy", "shop-Polic-4GH"),
                "Handler": member("AWS::Lambda::Function", "shop-Handler-3EF"),
            },
        },
        "storefront": {"template": LOGS, "imports": ["shop-api"]},
    }));
    api
}

#[test]
fn stack_is_adopted_without_a_write() {
    let account = Templates::new(&[]);
    let api = place_shop(&account);
    let warnings = account.convert_stack();
    let expected = [
        "pulumi config set --secret password",
        "no longer follows the SSM parameter `/shop/days`",
        "the export `shop-api` is in use by storefront",
        "the export `shop-role` vanishes with the stack",
        "migrate the stacks that read them with `Fn::GetStackOutput`",
        "ParameterKey=Password,UsePreviousValue=true",
        "--no-enable-termination-protection",
    ];
    assert_contains(&warnings, &expected);
    assert_contains(&account.read("release/release.sh"), &["cfn delete-stack"]);
    let retaining: Json = serde_json::from_str(&account.read("release/template.json")).unwrap();
    assert!(retaining["Resources"].as_object().unwrap().values().all(|it| it["DeletionPolicy"] == "Retain"));
    assert_eq!(retaining["Parameters"]["Days"], json!({"Type": "String", "Default": "30"}));

    account.sandbox.configure("password", PASSWORD, true).unwrap();
    let output = account.import();
    assert!(output.ok, "{}", output.all());
    let expected = ids([
        ("Api", &api),
        ("Handler", "shop-Handler-3EF"),
        ("Logs", "shop-Logs-1AB"),
        ("Policy", "logs|shop-Role-2CD"),
        ("Role", "shop-Role-2CD"),
        ("Stage", &format!("{api}|prod")),
    ]);
    assert_eq!(account.imported(), expected);
    assert!(account.sandbox.state().unwrap().iter().all(|resource| resource["protect"] == true));
    for text in [warnings, output.all(), account.sandbox.export().unwrap().to_string()] {
        assert!(!text.contains(PASSWORD), "{text}");
    }

    account.assert_first_up_changes_nothing();
    let state = without_guards(account.sandbox.state().unwrap());
    let retained: Vec<_> = state.iter().filter(|it| it["retainOnDelete"] == true).map(|it| &it["id"]).collect();
    assert_eq!(retained, ["shop-Logs-1AB"]);
}

#[test]
fn nested_stack_is_imported_as_a_component() {
    let account = Templates::new(&[]);
    let vpc = account.create("AWS::EC2::VPC", &json!({"CidrBlock": "10.0.0.0/16"}));
    let subnet = account.create("AWS::EC2::Subnet", &json!({"VpcId": vpc, "CidrBlock": "10.0.1.0/24"}));
    // The physical id of an address is only a part of its identifier, so it is found by listing.
    let [_, address] = [(); 2].map(|()| account.create("AWS::EC2::EIP", &json!({"Domain": "vpc"})));
    let public_ip = account.model("AWS::EC2::EIP", &address)["PublicIp"].as_str().unwrap().to_owned();
    account.place(&json!({
        "shop": {"template": PARENT, "resources": {
            "Network": member("AWS::CloudFormation::Stack", "shop-Network-1AB"),
            "Subnet": member("AWS::EC2::Subnet", &subnet),
        }},
        "shop-Network-1AB": {
            "template": NETWORK,
            "parameters": {"Block": {"value": "10.0.0.0/16"}},
            "outputs": {"VpcId": {"value": vpc}},
            "resources": {"Vpc": member("AWS::EC2::VPC", &vpc), "Address": member("AWS::EC2::EIP", &public_ip)},
        },
    }));
    assert_contains(&account.convert_stack(), &["sh release/release.sh BUCKET"]);
    assert_contains(&account.read("release/template.json"), &["/pulumi-release/shop/Network/template.json"]);
    assert_contains(&account.read("release/Network/template.json"), &["\"DeletionPolicy\": \"Retain\""]);
    let refused = account.sandbox.run(&["up", "--yes", "--skip-preview", "--continue-on-error"]).unwrap();
    assert_contains(&refused.all(), &["importTheStackFirst", "not imported yet", "--config-stack dev --stack <NAME>"]);
    assert!(!refused.ok && account.cloud.mutations().unwrap().is_empty());

    let output = account.import();
    assert!(output.ok, "{}", output.all());
    assert_eq!(account.imported(), ids([("Network-Address", &address), ("Network-Vpc", &vpc), ("Subnet", &subnet)]));
    let state = account.sandbox.state().unwrap();
    assert_eq!(state.iter().filter(|it| it["parent"].as_str().unwrap().ends_with("::Network")).count(), 2);
    account.assert_first_up_changes_nothing();
}

#[test]
fn guard_blocks_neither_a_stack_that_was_adopted_without_one_nor_a_new_stack() {
    let account = Templates::new(&[]);
    account.place_stack(LOGS, &[("Logs", "AWS::Logs::LogGroup", json!({"LogGroupName": "orders"}))], json!({}));
    account.convert_stack();
    let guarded = account.read("Main.yaml");
    account.write(
        "Main.yaml",
        "resources: {Logs: {type: 'aws-native:logs:LogGroup', properties: {logGroupName: orders}}}",
    );
    assert!(account.import().ok);
    assert_eq!(account.sandbox.state().unwrap().len(), 1);
    account.assert_first_up_changes_nothing();

    account.write("Main.yaml", &guarded);
    assert!(account.import().ok);
    account.assert_first_up_changes_nothing();

    account.sandbox.succeed(&["stack", "init", "copy"]).unwrap();
    account.edit_program("logGroupName: orders", "logGroupName: copy");
    let flags = ["--yes", "--skip-preview", "--generate-code=false", "--", "--new-stack"];
    account.sandbox.succeed(&[&["import", "--from", "cloudformation"][..], &flags].concat()).unwrap();
    account.sandbox.succeed(&["up", "--yes", "--skip-preview"]).unwrap();
    assert_eq!(account.cloud.resources("AWS::Logs::LogGroup").unwrap().len(), 2);
}

#[test]
fn every_page_is_imported_despite_throttling() {
    let account = Templates::new(&[]);
    let (mut template, mut resources) = ("Resources:\n".to_owned(), serde_json::Map::new());
    for index in 0..105 {
        let id = account.create("AWS::Logs::LogGroup", &json!({"LogGroupName": format!("logs-{index}")}));
        template.push_str(&format!("  Logs{index}: {{Type: AWS::Logs::LogGroup}}\n"));
        resources.insert(format!("Logs{index}"), member("AWS::Logs::LogGroup", &id));
    }
    account.place(&json!({"shop": {"template": template, "resources": resources}}));
    account.cloud.rule(&json!({"when": {"operation": "read", "times": 3}, "then": {"throttle": {}}})).unwrap();
    account.start_empty_project();
    let output = account.import();
    assert!(output.ok, "{}", output.all());
    assert_eq!(account.imported(), (0..105).map(|index| (format!("Logs{index}"), format!("logs-{index}"))).collect());
    assert!(account.cloud.requests().unwrap().iter().all(|call| call.operation == "GetResource"));
}

#[test]
fn import_into_another_project_names_what_it_omits_and_what_differs() {
    let account = Templates::new(&[]);
    let template = "
Resources:
  Drifted: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
  Gone: {Type: AWS::Logs::LogGroup}
  Seed: {Type: Custom::Seed, Properties: {ServiceToken: 'arn:aws:lambda:eu-west-1:123456789012:function:seed'}}";
    let vpc = account.create("AWS::EC2::VPC", &json!({"CidrBlock": "10.9.0.0/16"}));
    account.create("AWS::Logs::LogGroup", &json!({"LogGroupName": "shop-Gone-of-another-stack"}));
    account.place(&json!({"shop": {"template": template, "resources": {
        "Drifted": member("AWS::EC2::VPC", &vpc),
        "Gone": member("AWS::Logs::LogGroup", "shop-Gone"),
        "Seed": member("Custom::Seed", "seed-1"),
    }}}));
    account.start_empty_project();
    let expected = [
        "a program with the template's values would write to `Drifted`",
        "`Gone` (AWS::Logs::LogGroup) is not imported, so a program that declares it would create it",
    ];
    assert_contains(&account.import().all(), &expected);
    assert_eq!(account.imported(), ids([("Drifted", &vpc), ("Seed", "seed-1")]));
}

#[test]
fn denied_read_imports_nothing() {
    let account = Templates::new(&[]);
    place_shop(&account);
    let denial = json!({"error": {"code": "AccessDeniedException"}});
    account.cloud.rule(&json!({"when": {"operation": "read", "type": "AWS::IAM::Role"}, "then": denial})).unwrap();
    account.start_empty_project();
    let output = account.import();
    assert!(!output.ok);
    assert_contains(&output.all(), &["failed to read `Role`", "iam:GetRole"]);
    assert_eq!(account.imported(), BTreeMap::new());
}

#[test]
fn unsuitable_stack_is_an_error_with_a_next_step() {
    let account = Templates::new(&[]);
    let with_status = |status: &str| json!({"template": LOGS, "status": status});
    let parent_of = |child: &str| json!({"template": PARENT, "resources": {"Network": member("AWS::CloudFormation::Stack", child)}});
    for (stacks, expected) in [
        (json!({}), ["the stack `shop` does not exist in eu-west-1", "--region"]),
        (json!({"shop": with_status("UPDATE_IN_PROGRESS")}), ["`shop` is being changed", "wait until"]),
        (json!({"shop": with_status("ROLLBACK_COMPLETE")}), ["failed to be created", "delete the stack"]),
        (json!({"shop": with_status("DELETE_FAILED")}), ["partly deleted", "pulumi import"]),
        (json!({"shop": with_status("UPDATE_ROLLBACK_FAILED")}), ["may differ", "continue-update-rollback"]),
        (
            json!({"shop": parent_of("net"), "net": with_status("UPDATE_COMPLETE_CLEANUP_IN_PROGRESS")}),
            ["`net` is being changed", "wait until"],
        ),
        (json!({"mall": parent_of("shop"), "shop": {"template": LOGS}}), ["`shop` is a nested stack", "--stack mall"]),
    ] {
        account.place(&stacks);
        assert_fails(&account.command(&["convert", "--stack", "shop", "--out", "rejected"]), &expected);
        assert!(!account.has("rejected"), "{stacks}");
    }
}

#[test]
fn empty_name_selects_no_stack() {
    let account = Templates::new(&[]);
    account.place(&json!({"shop": {"template": LOGS}}));
    assert_fails(&account.command(&["convert", "--stack", "", "--name", "shop", "--out", "rejected"]), &["--stack"]);
}
