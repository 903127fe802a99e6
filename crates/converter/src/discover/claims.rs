//! Asks services for the owner or manager of resources, with the calls of `data/owner-calls.yaml`.

use std::collections::{BTreeSet, HashMap};
use std::sync::LazyLock;

use futures_util::StreamExt as _;
use serde::Deserialize;
use serde_json::{Map, Value as Json};

use super::calls::{Call, CallError, Client, text_at};
use super::found::Found;
use super::place::is_account;
use super::problem::{Problem, Subject};
use super::{aws_created, conditions};

const TABLE: &str = include_str!("../../data/owner-calls.yaml");
const MAX_CONCURRENT_CALLS: usize = 4;

#[allow(clippy::expect_used, reason = "the table is a constant, which a test parses")]
static ROWS: LazyLock<Vec<Row>> = LazyLock::new(|| serde_saphyr::from_str(TABLE).expect("invalid owner-calls.yaml"));

/// The table describes the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Row {
    types: Vec<String>,
    action: String,
    #[serde(default)]
    path: String,
    #[serde(default)]
    parameters: Map<String, Json>,
    each: Option<String>,
    items: String,
    id: String,
    account: Option<String>,
    manager: Option<String>,
    managed_if: Option<String>,
    region: Option<String>,
}

/// The statement of a service about one resource.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Claim {
    pub account: Option<String>,
    pub manager: Option<Manager>,
    /// The region of the original.
    pub region: Option<String>,
}

#[derive(Debug, PartialEq)]
pub(super) enum Manager {
    /// A service runs it in this account, and may be named.
    Service(Option<String>),
    /// It is published to every account.
    Publisher(String),
}

/// By the action and the id of the item.
#[derive(Default)]
pub(super) struct Claims(HashMap<(&'static str, String), Claim>);

impl Claims {
    pub fn of(&self, found: &Found) -> Option<&Claim> {
        let action = action(found.type_name())?;
        found.identifier.split('|').find_map(|part| self.0.get(&(action, part.to_owned())))
    }
}

/// Returns the IAM action that reveals the owners of a type.
pub(super) fn action(type_name: &str) -> Option<&'static str> {
    ROWS.iter().find(|row| row.covers(type_name)).map(|row| row.action.as_str())
}

/// Sends one list for each type that was found. The resources of a failed list have no claim.
pub(super) async fn gather(client: Client<'_>, all: &[Found]) -> (Claims, Vec<Problem>) {
    let is_open =
        |it: &&Found| !it.origin.is_named && aws_created::by_identifier(it.type_name(), &it.identifier).is_none();
    let mut requests = Vec::new();
    for row in ROWS.iter() {
        let resources: Vec<_> = all.iter().filter(|it| row.covers(it.type_name())).filter(is_open).collect();
        if let Some(first) = resources.first() {
            requests.push(row.ask(client, first.type_name(), row.calls(&resources)));
        }
    }
    let results: Vec<_> = futures_util::stream::iter(requests).buffered(MAX_CONCURRENT_CALLS).collect().await;
    let mut claims = Claims::default();
    let mut problems = Vec::new();
    for (found, problem) in results {
        claims.0.extend(found.0);
        problems.extend(problem);
    }
    (claims, problems)
}

impl Row {
    fn covers(&self, type_name: &str) -> bool {
        self.types.iter().any(|it| type_name.strip_prefix("AWS::") == Some(it.as_str()))
    }

    fn calls(&'static self, resources: &[&Found]) -> Vec<Call> {
        let parameter = |found: &&Found| {
            let name = self.each.as_ref()?;
            Some((name.clone(), text_at(&found.model(), name)?.to_owned()))
        };
        let call = |parameter: Option<(String, String)>| {
            let mut parameters = self.parameters.clone();
            parameters.extend(parameter.map(|(name, value)| (name, value.into())));
            Call { action: &self.action, path: &self.path, parameters, items: &self.items }
        };
        resources.iter().map(parameter).collect::<BTreeSet<_>>().into_iter().map(call).collect()
    }

    /// Returns the claims, and the first failure as a problem of `type_name`.
    async fn ask(
        &'static self,
        client: Client<'_>,
        type_name: &'static str,
        calls: Vec<Call>,
    ) -> (Claims, Option<Problem>) {
        let mut claims = Claims::default();
        let mut failure: Option<CallError> = None;
        for call in &calls {
            let add = |item: &Json| {
                claims.0.extend(self.claim(item).map(|(id, claim)| ((self.action.as_str(), id), claim)));
            };
            let result = client.list(call, add).await;
            failure = failure.or(result.err());
        }
        (claims, failure.map(|it| it.problem(Subject::Owners(type_name), &[self.action.as_str()])))
    }

    /// Returns the id and the claim of an item, unless it states nothing.
    fn claim(&self, item: &Json) -> Option<(String, Claim)> {
        let text = |path: &Option<String>| text_at(item, path.as_ref()?).map(str::to_owned);
        let is_managed = self.managed_if.as_ref().is_some_and(|it| conditions::hold(it, item, &[]));
        let mut claim = Claim { region: text(&self.region), ..Claim::default() };
        match text(&self.account) {
            Some(owner) if !is_account(&owner) => claim.manager = Some(Manager::Publisher(owner)),
            account => claim.account = account,
        }
        let manager = text(&self.manager);
        if is_managed || manager.is_some() {
            claim.manager = Some(Manager::Service(manager));
        }
        if claim == Claim::default() {
            return None;
        }
        let id = text_at(item, &self.id)?;
        // Route 53 returns `/hostedzone/ID`.
        let id = if id.starts_with('/') { id.rsplit('/').next()? } else { id };
        Some((id.to_owned(), claim))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn every_row_names_known_types_once_and_states_something() {
        let mut seen = BTreeSet::new();
        for row in ROWS.iter() {
            for name in &row.types {
                let resource = generated::resource_by_cfn(&format!("AWS::{name}")).unwrap_or_else(|| panic!("{name}"));
                assert!(seen.insert(name), "{name}");
                assert!(row.each.iter().all(|it| resource.properties().get_cfn(it).is_some()), "{name}");
            }
            assert!(row.account.is_some() || row.manager.is_some() || row.managed_if.is_some(), "{}", row.action);
        }
    }

    #[test]
    fn item_names_an_account_a_publisher_or_a_service() {
        let manager = |manager| Some(Claim { manager: Some(manager), ..Claim::default() });
        let account = Some(Claim { account: Some("999999999999".to_owned()), ..Claim::default() });
        for (type_name, item, expected) in [
            ("SSM::Document", json!({"Name": "a", "Owner": "999999999999"}), account),
            (
                "SSM::Document",
                json!({"Name": "a", "Owner": "Vendor"}),
                manager(Manager::Publisher("Vendor".to_owned())),
            ),
            ("KMS::Key", json!({"TargetKeyId": "a", "AliasName": "alias/aws/s3"}), manager(Manager::Service(None))),
            ("KMS::Key", json!({"TargetKeyId": "a", "AliasName": "alias/awsome"}), None),
            ("EC2::Volume", json!({"volumeId": "a", "operator": {"managed": "false", "principal": ""}}), None),
        ] {
            let row = ROWS.iter().find(|row| row.covers(&format!("AWS::{type_name}"))).unwrap();
            assert_eq!(row.claim(&item).map(|(_, claim)| claim), expected, "{item}");
        }
    }
}
