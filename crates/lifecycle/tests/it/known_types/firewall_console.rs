//! Changes that someone makes to a firewall in the console, and the same kinds of change in other types.

use lifecycle::model::Object;
use lifecycle::model::convert::to_cfn;
use serde_json::{Value as Json, json};

use super::resource;
use super::values::props;
use crate::support::deployment::{Deployment, History, NOTHING, with};
use crate::support::stored::Failure;

const FIREWALLS: [&str; 2] = ["wafv2:WebAcl", "wafv2:RuleGroup"];

fn model(token: &str, outputs: &Json) -> Json {
    to_cfn(&props(outputs.clone()), Object::of(resource(token))).unwrap()
}

fn rules(statements: &[Json]) -> Json {
    let rules = statements.iter().enumerate().map(|(at, it)| json!({"name": format!("rule{at}"), "statement": it}));
    json!({"rules": Vec::from_iter(rules)})
}

fn string_match(plain: &str, base64: &str) -> Json {
    json!({"byteMatchStatement": {"searchString": plain, "searchStringBase64": base64}})
}

fn label_match() -> Json {
    json!({"labelMatchStatement": {"key": "k"}})
}

fn all_of(statements: &[Json]) -> Json {
    json!({"andStatement": {"statements": statements}})
}

fn tagged(program: &Json) -> Json {
    with(program, &json!({"tags": [{"key": "team", "value": "a"}]}))
}

/// The debug format of a value omits its secrets.
fn in_clear(deployment: &Deployment) -> String {
    format!("{:?} {}", deployment.state, deployment.take_warnings())
}

async fn refusal(deployment: &mut Deployment, program: &Json) -> String {
    let Err(Failure::Refused { message, .. }) = deployment.update(program).await else { panic!("{program}") };
    assert_eq!(deployment.cloud.patches().len(), 0);
    message
}

#[tokio::test]
async fn foreign_string_match_stays_in_one_encoding_and_stops_only_an_edit_of_the_rules() {
    let program = rules(&[all_of(&[label_match()])]);
    let additions: [fn(Json) -> Json; 2] =
        [|added| rules(&[all_of(&[label_match()]), added]), |added| rules(&[all_of(&[label_match(), added])])];
    // Only Base64 is exact for bytes that are not text.
    let encodings = [
        (string_match("/admin", "L2FkbWlu"), json!({"searchString": "/admin"})),
        (string_match("?", "/w=="), json!({"searchStringBase64": "/w=="})),
    ];

    for (token, is_ignored) in FIREWALLS.into_iter().flat_map(|token| [(token, false), (token, true)]) {
        for (add, (read, sent)) in additions.into_iter().flat_map(|add| encodings.clone().map(|it| (add, it))) {
            let mut deployment = Deployment::new(History::Created, token, &program, &model(token, &program)).await;
            deployment.cloud.set(model(token, &add(read)));

            let mut edited = program.clone();
            edited["rules"][0]["priority"] = json!(1);
            let message = refusal(&mut deployment, &edited).await;
            assert!(message.contains("would remove"), "{message}");

            deployment.ignore_changes = Vec::from_iter(is_ignored.then(|| "rules".to_owned()));
            let expected = model(token, &tagged(&add(json!({"byteMatchStatement": sent}))));
            assert_eq!(deployment.update(&tagged(&program)).await.unwrap(), expected);
            assert_eq!(deployment.take_warnings(), "");
        }
    }
}

#[tokio::test]
async fn secret_stays_encrypted_when_its_statement_is_nested_or_unnested_and_that_is_drift() {
    let nests: [fn(Json) -> Json; 4] = [
        |inner| inner,
        |inner| json!({"notStatement": {"statement": inner}}),
        |inner| all_of(&[label_match(), inner]),
        |inner| json!({"rateBasedStatement": {"limit": 100, "scopeDownStatement": inner}}),
    ];
    let assert_hidden = |deployment: &Deployment| {
        let printed = in_clear(deployment);
        assert!(!printed.contains("canary") && !printed.contains("Y2FuYXJ5"), "{printed}");
    };

    for (token, is_updated) in FIREWALLS.into_iter().flat_map(|token| [(token, false), (token, true)]) {
        for (written, changed) in [(0, 1), (0, 2), (0, 3), (1, 0), (2, 1)] {
            let secret = json!({"byteMatchStatement": {"searchString": {"$secret": "canary"}}});
            let mut program = rules(&[nests[written](secret)]);
            let read = |nest: usize| model(token, &rules(&[nests[nest](string_match("canary", "Y2FuYXJ5"))]));
            let mut deployment = Deployment::new(History::Created, token, &program, &read(written)).await;
            deployment.cloud.set(read(changed));

            if is_updated {
                program = tagged(&program);
                deployment.update(&program).await.unwrap();
                assert_hidden(&deployment);
            }
            for _ in 0..2 {
                deployment.refresh().await;
                assert_hidden(&deployment);
                assert_ne!(deployment.plan(&program), NOTHING, "{written} {changed} {is_updated}");
            }

            assert_eq!(deployment.update(&program).await.unwrap()["Rules"], model(token, &program)["Rules"]);
            assert_hidden(&deployment);
            deployment.refresh().await;
            assert_hidden(&deployment);
            assert_eq!(deployment.plan(&program), NOTHING);
        }
    }
}

#[tokio::test]
async fn write_only_secret_or_one_at_the_top_level_leaves_its_neighbors_plain() {
    let secret = json!({"$secret": "canary"});
    let oidc =
        |config: Json| json!({"defaultActions": [{"type": "authenticate-oidc", "authenticateOidcConfig": config}]});
    for (token, program, read) in [
        (
            "elasticloadbalancingv2:Listener",
            oidc(json!({"clientId": "a", "clientSecret": secret})),
            oidc(json!({"clientId": "a", "authenticationRequestExtraParams": {"prompt": "neighbor"}})),
        ),
        ("wafv2:WebAcl", json!({"description": secret}), json!({"tokenDomains": ["neighbor"]})),
    ] {
        let mut deployment = Deployment::new(History::Created, token, &program, &model(token, &read)).await;
        deployment.refresh().await;
        let printed = in_clear(&deployment);
        assert!(printed.contains("neighbor") && !printed.contains("canary"), "{printed}");

        // Without the write-only values that the state carries over.
        let mut live = props(read);
        lifecycle::state::mark_secrets(&props(program), &mut live, Object::of(resource(token)));
        assert!(!live.values().any(value::Value::contains_secret), "{live:?}");
    }
}

#[tokio::test]
async fn entries_of_a_feed_stay_and_are_named_unless_a_known_one_is_secret() {
    type List = fn(Vec<Json>) -> Json;
    let lists: [(&str, List); 2] = [
        ("wafv2:IpSet", |keys| json!({"addresses": keys})),
        ("wafv2:RuleGroup", |keys| json!({"rules": Vec::from_iter(keys.iter().map(|key| json!({"name": key})))})),
    ];
    let addresses = |net: u8| Vec::from_iter((0..200).map(|host| json!(format!("10.{net}.0.{host}/32"))));

    for ((token, list), has_secret) in lists.into_iter().flat_map(|list| [(list, false), (list, true)]) {
        let mut own = addresses(1);
        if has_secret {
            own[199] = json!({"$secret": own[199]});
        }
        let program = list(own.clone());
        let mut deployment = Deployment::new(History::Created, token, &program, &model(token, &program)).await;
        let fed = list([addresses(1), addresses(2)].concat());
        deployment.cloud.set(model(token, &fed));

        let message = refusal(&mut deployment, &list(own[1..].to_vec())).await;
        assert_eq!((message.contains("[secret]"), message.contains("10.2.0.")), (has_secret, !has_secret), "{message}");
        assert_eq!(deployment.update(&tagged(&program)).await.unwrap(), model(token, &tagged(&fed)));
    }
}
