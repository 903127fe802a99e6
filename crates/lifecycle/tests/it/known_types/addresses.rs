//! Lists of IPv6 addresses, which AWS returns in its own spelling and order.

use std::net::Ipv6Addr;

use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, History, NOTHING};

struct List {
    token: &'static str,
    pointer: &'static str,
    program: fn(&[String]) -> Json,
    model: fn(&[String]) -> Json,
}

const LISTS: [List; 2] = [
    List {
        token: "wafv2:IpSet",
        pointer: "/Addresses",
        program: |blocks| json!({"scope": "REGIONAL", "ipAddressVersion": "IPV6", "addresses": blocks}),
        model: |blocks| json!({"Scope": "REGIONAL", "IPAddressVersion": "IPV6", "Addresses": blocks}),
    },
    List {
        token: "ec2:PrefixList",
        pointer: "/Entries",
        program: |blocks| json!({"addressFamily": "IPv6", "entries": entries("cidr", blocks)}),
        model: |blocks| json!({"AddressFamily": "IPv6", "Entries": entries("Cidr", blocks)}),
    },
];

fn entries(name: &str, blocks: &[String]) -> Json {
    blocks.iter().map(|block| json!({name: block})).collect()
}

fn blocks(count: usize) -> Vec<String> {
    (0..count).map(|at| format!("2001:DB8:1:A{at:03X}::/64")).collect()
}

/// Expands every block, and sorts the lists from the highest down.
fn respell(json: &mut Json) {
    match json {
        Json::Object(members) => members.values_mut().for_each(respell),
        Json::Array(items) => {
            items.iter_mut().for_each(respell);
            items.sort_by_key(|item| std::cmp::Reverse(item.to_string()));
        }
        Json::String(text) => {
            if let Some(Ok(address)) = text.strip_suffix("/64").map(str::parse::<Ipv6Addr>) {
                *text = format!("{}/64", address.segments().map(|it| format!("{it:04x}")).join(":"));
            }
        }
        _ => {}
    }
}

impl List {
    fn read(&self, blocks: &[String]) -> Json {
        let mut model = (self.model)(blocks);
        respell(&mut model);
        model
    }

    async fn deploy(&self, history: History) -> Deployment {
        let deployment =
            Deployment::new(history, self.token, &(self.program)(&blocks(20)), &self.read(&blocks(20))).await;
        deployment.respell(respell);
        deployment
    }

    fn add_by_hand(&self, deployment: &Deployment, block: &str) {
        let all = [blocks(20), vec![block.to_owned()]].concat();
        deployment.set(self.pointer, self.read(&all).pointer(self.pointer).unwrap().clone());
    }
}

#[tokio::test]
async fn respelled_list_is_updated_repeatedly_without_a_warning_or_drift() {
    for (list, history) in LISTS.iter().flat_map(|list| [(list, History::Created), (list, History::Switched)]) {
        let mut deployment = list.deploy(history).await;
        for count in [21, 22, 19] {
            let program = (list.program)(&blocks(count));
            deployment.update(&program).await.unwrap();
            assert_eq!(deployment.model(), list.read(&blocks(count)), "{} {history:?}", list.token);
            assert_eq!(deployment.take_warnings(), "", "{} {history:?}", list.token);
        }

        deployment.refresh().await;
        assert_eq!(deployment.plan(&(list.program)(&blocks(19))), NOTHING, "{} {history:?}", list.token);
    }
}

#[tokio::test]
async fn foreign_address_stops_the_update_until_a_refresh_shows_its_removal() {
    for list in &LISTS {
        let mut deployment = list.deploy(History::Created).await;
        list.add_by_hand(&deployment, "2001:db8:ffff::/64");
        let program = (list.program)(&blocks(21));

        let error = format!("{:?}", deployment.update(&program).await.unwrap_err());
        assert!(error.contains("2001:0db8:ffff") && !error.contains("0001:a0"), "{error}");
        assert_eq!(deployment.cloud.patches().len(), 0);

        deployment.refresh().await;
        deployment.update(&program).await.unwrap();
        assert_eq!(deployment.model(), list.read(&blocks(21)), "{}", list.token);
    }
}

#[tokio::test]
async fn respelled_address_is_an_edit_where_any_text_may_stand() {
    let (short, long) = ("2001:db8::/64", "2001:0db8:0::/64");
    let tags = |value: &str| json!({"tags": [{"key": "cidr", "value": value}]});
    let variables = |value: &str| json!({"environment": {"variables": {"address": value}}});
    let patterns = |value: &str| json!({"regularExpressionList": [value]});
    for (token, [old, new], model) in [
        ("logs:LogGroup", [short, long].map(tags), json!({"Tags": [{"Key": "cidr", "Value": short}]})),
        ("lambda:Function", [short, long].map(variables), json!({"Environment": {"Variables": {"address": short}}})),
        ("wafv2:RegexPatternSet", [short, long].map(patterns), json!({"RegularExpressionList": [short]})),
    ] {
        let mut deployment = Deployment::new(History::Created, token, &old, &model).await;
        let sent = deployment.update(&new).await.unwrap().to_string();
        assert!(sent.contains(long) && !sent.contains(short), "{token}: {sent}");
    }
}
