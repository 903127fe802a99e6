//! Custom resources, and resources that cannot be imported.

use std::sync::mpsc::{self, Receiver};

use tests::harness::endpoint::{Endpoint, Reply};

use super::*;

const HANDLER: &str = "arn:aws:lambda:eu-west-1:123456789012:function:handler";

impl Templates {
    /// Answers every event of a custom resource with success, and returns those events.
    fn serve_events(&self) -> Receiver<Json> {
        let (sender, events) = mpsc::channel();
        let function = Endpoint::scripted(move |_, body| {
            let event: Json = serde_json::from_str(body).unwrap();
            let response = json!({"Status": "SUCCESS", "Data": {"Host": "db.internal", "Token": "issued-token"}});
            sender.send(event.clone()).unwrap();
            ureq::put(event["ResponseURL"].as_str().unwrap()).send_json(response).unwrap();
            Reply::Says(200, "application/json", "null".to_owned())
        });
        let rules = json!([{"name": "handler", "then": {"forward": format!("{}/", function.unwrap().url())}}]);
        ureq::put(format!("{}/_emu/functions", self.cloud.url())).send_json(rules).unwrap();
        self.create("AWS::S3::Bucket", &json!({"BucketName": "responses"}));
        events
    }
}

#[test]
fn custom_resource_gets_no_event_until_the_program_changes() {
    let account = Templates::new(&[]);
    let events = account.serve_events();
    let template = format!(
        "
Parameters: {{Password: {{Type: String, NoEcho: true}}}}
Resources:
  User:
    Type: Custom::DatabaseUser
    Properties: {{ServiceToken: '{HANDLER}', Name: app, Password: !Ref Password, Version: 1.10, Grants: [{{Read: true}}]}}
  Grant: {{Type: Custom::Grant, Properties: {{ServiceToken: '{HANDLER}', User: !Ref User, Id: !GetAtt User.Id}}}}
  Token: {{Type: AWS::SSM::Parameter, Properties: {{Type: String, Value: !GetAtt User.Token}}}}
Outputs: {{Host: {{Value: !Sub 'db://${{User.Host}}'}}}}"
    );
    let rest = json!({
        "parameters": {"Password": {"value": PASSWORD, "noEcho": true}},
        "outputs": {"Host": {"value": "db://db.internal"}},
        "resources": {"User": member("Custom::DatabaseUser", "user-app"), "Grant": member("Custom::Grant", "grant-1")},
    });
    let models = [("Token", "AWS::SSM::Parameter", json!({"Type": "String", "Value": "issued-token"}))];
    account.place_stack(&template, &models, rest);
    let warnings = account.adopt(&[("password", PASSWORD), ("userId", "7"), ("customResourceBucket", "responses")]);
    assert_contains(&warnings, &["the attribute Id of `User`", "pulumi config set --secret userId"]);
    assert_eq!(
        account.sandbox.succeed(&["stack", "output", "Host", "--show-secrets"]).unwrap().out.trim(),
        "db://db.internal"
    );
    for text in [account.read("Main.yaml"), account.sandbox.export().unwrap().to_string()] {
        assert!(!text.contains("issued-token") && !text.contains(PASSWORD), "{text}");
    }
    assert_eq!(events.try_iter().count(), 0);

    account.sandbox.configure("password", "another-password", true).unwrap();
    account.sandbox.up().unwrap();
    let [update] = Vec::from_iter(events.try_iter()).try_into().unwrap();
    assert_eq!([&update["RequestType"], &update["PhysicalResourceId"]], ["Update", "user-app"]);
    assert_eq!(update["OldResourceProperties"]["Password"], PASSWORD);

    // The state of `Grant` has never been written since the import.
    account.sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
    let deleted = Vec::from_iter(
        events
            .try_iter()
            .map(|it| json!([it["RequestType"], it["PhysicalResourceId"], it["ResourceProperties"]["Id"]])),
    );
    assert_eq!(deleted, [json!(["Delete", "grant-1", "7"]), json!(["Delete", "user-app", null])]);
}

#[test]
fn resources_that_cannot_be_imported_are_never_created() {
    let account = Templates::new(&[]);
    let template = "
Resources:
  Base: {Type: AWS::Logs::LogGroup}
  App: {Type: AWS::Pinpoint::App, Properties: {Name: !Ref Base}}
  Gone: {Type: AWS::Logs::LogGroup}
  Key: {Type: AWS::IAM::AccessKey, Properties: {UserName: ana}}
  ByTopic: {Type: Custom::Thing, Properties: {ServiceToken: 'arn:aws:sns:eu-west-1:123456789012:events'}}
  Vendor: {Type: Acme::Monitor::Check}
  Names: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Sub '${App} ${App.Arn} ${Gone} ${ByTopic} ${Vendor} ${Base}'}}
Outputs: {Secret: {Value: !GetAtt Key.SecretAccessKey}, Arn: {Value: !GetAtt App.Arn}}";
    let resources = json!({
        "App": member("AWS::Pinpoint::App", "app-1"),
        "Gone": member("AWS::Logs::LogGroup", "gone"),
        "Key": member("AWS::IAM::AccessKey", "AKIA1"),
        "ByTopic": member("Custom::Thing", "thing-1"),
        "Vendor": member("Acme::Monitor::Check", "check-1"),
    });
    let models = [
        ("Base", "AWS::Logs::LogGroup", json!({"LogGroupName": "base"})),
        ("Names", "AWS::SSM::Parameter", json!({"Type": "String", "Value": "app-1 arn:app gone thing-1 check-1 base"})),
    ];
    let outputs = json!({"Secret": {"value": PASSWORD}, "Arn": {"value": "arn:app"}});
    account.place_stack(template, &models, json!({"resources": resources, "outputs": outputs}));
    let warnings = account.adopt(&[("keySecretAccessKey", PASSWORD)]);
    assert_eq!(warnings.matches("is omitted from the program").count(), 5, "{warnings}");
    assert_eq!(account.imported().into_keys().collect::<Vec<_>>(), ["Base", "Names"]);
    let (program, report) = (account.read("Main.yaml"), account.read("adoption.txt"));
    assert_contains(&program, &["app-1 arn:app gone thing-1 check-1 ${"]);
    assert_contains(&report, &["App (AWS::Pinpoint::App, app-1)\n    Cloud Control does not manage its type"]);
    assert!([program, report, warnings].iter().all(|text| !text.contains(PASSWORD)));
}
