//! Values that only reads add, and that fail or undo an update which sends them back.

use serde_json::json;

use super::realistic::realistic;
use super::subject::Subject;

#[test]
fn custom_headers_are_read_in_a_format_that_an_update_rejects() {
    let client = realistic();
    let headers = "customHeaders:\n  - pattern: '**'\n";
    let app = Subject::new(&client, "AWS::Amplify::App", json!({"CustomHeaders": headers}));
    app.needs_removal(json!({"/Description": "shop"}), "Invalid spec", &["/CustomHeaders"]);
    assert_eq!(app.read()["CustomHeaders"], r#"[{"pattern":"**"}]"#);
    assert_eq!(app.update(json!({"/CustomHeaders": "not: [yaml"})), "SUCCESS");
    assert_eq!(app.read()["CustomHeaders"], "not: [yaml");
}

#[test]
fn only_a_lite_user_pool_rejects_its_own_levels() {
    let client = realistic();
    let pool = Subject::new(&client, "AWS::Cognito::UserPool", json!({}));
    assert_eq!(pool.update(json!({"/UserPoolTags": {"team": "shop"}})), "SUCCESS");
    pool.needs_removal(json!({"/UserPoolTier": "LITE"}), "InvalidRequest", &["/AcrConfiguration"]);
    pool.needs_removal(json!({"/UserPoolTags": {"team": "web"}}), "InvalidRequest", &["/AcrConfiguration"]);
}

#[test]
fn a_release_is_rejected_only_if_it_stays_while_the_version_changes() {
    let client = realistic();
    let group = Subject::new(&client, "AWS::EKS::Nodegroup", json!({"Version": "1.35"}));
    assert_eq!(group.update(json!({"/Labels": {"team": "shop"}})), "SUCCESS");
    group.needs_removal(json!({"/Version": "1.36"}), "release version", &["/ReleaseVersion"]);
    assert_eq!(group.update(json!({"/Version": "1.37", "/ReleaseVersion": "1.37.0-20270101"})), "SUCCESS");
}

#[test]
fn a_copy_undoes_an_edit_unless_the_update_removes_it() {
    let client = realistic();
    let settings = json!({"EngineName": "mongodb", "MongoDbSettings": {"ServerName": "old"}});
    let endpoint = Subject::new(&client, "AWS::DMS::Endpoint", settings);
    let names =
        || ["/ServerName", "/MongoDbSettings/ServerName"].map(|at| endpoint.read().pointer(at).unwrap().clone());
    assert_eq!(endpoint.update(json!({"/MongoDbSettings/ServerName": "new"})), "SUCCESS");
    assert_eq!(names(), ["old", "old"]);
    assert_eq!(endpoint.update(json!({"/MongoDbSettings/ServerName": "new", "/ServerName": null})), "SUCCESS");
    assert_eq!(names(), ["new", "new"]);
}

#[test]
fn a_count_undoes_the_removal_of_its_list_but_not_an_edit() {
    let client = realistic();
    let prefixes = json!([{"Ipv4Prefix": "10.0.0.16/28"}, {"Ipv4Prefix": "10.0.0.32/28"}]);
    let interface = Subject::new(&client, "AWS::EC2::NetworkInterface", json!({"Ipv4Prefixes": prefixes}));
    for (changes, count) in [
        (json!({"/Ipv4Prefixes": null}), 2),
        (json!({"/Ipv4Prefixes": [prefixes[0]]}), 1),
        (json!({"/Ipv4Prefixes": null, "/Ipv4PrefixCount": null}), 0),
    ] {
        assert_eq!(interface.update(changes), "SUCCESS");
        assert_eq!(interface.read()["Ipv4PrefixCount"], count);
    }
}
