//! AWS as a test sees it: it inspects and changes resources, and injects faults.

use std::sync::{Arc, Mutex, MutexGuard};

use serde_json::Value as Json;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use super::world::{Key, World};
use crate::support::server::Server;

pub const ACCOUNT: &str = "123456789012";
pub const OTHER_ACCOUNT: &str = "210987654321";
pub const REGION: &str = "eu-west-1";
pub const OTHER_REGION: &str = "eu-west-2";

/// How a write fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// Without an effect.
    Denied,
    /// Without an effect, and with this message of the service.
    Rejected(&'static str),
    /// After its effect.
    Halfway,
    /// It succeeds, but the provider is killed before the response.
    Killed,
    /// The user presses Ctrl-C after its effect, while it is still in progress.
    Interrupted,
}

/// Methods that take an identifier need it to be unique among all types and locations.
pub struct Cloud {
    world: Arc<Mutex<World>>,
    server: Server,
}

impl Cloud {
    pub(super) async fn start() -> Self {
        let world = Arc::new(Mutex::new(World::default()));
        let shared = world.clone();
        Self { world, server: Server::handling(move |request| shared.lock().unwrap().respond(request)).await }
    }

    /// Makes the next `create`, `update` or `delete` fail.
    pub fn fail_next(&self, operation: &'static str, fault: Fault) {
        self.world().faults.insert(operation, fault);
    }

    /// Denies the reads of an identifier, or all calls of an operation such as `describetable`.
    pub fn deny(&self, name: &str) {
        self.world().denied.insert(name.to_owned());
    }

    /// Lets an operation fail with an error that clients retry.
    pub fn make_unavailable(&self, operation: &'static str) {
        self.world().unavailable = Some(operation);
    }

    pub fn allow(&self, name: &str) {
        assert!(self.world().denied.remove(name));
    }

    /// Adds a schema to the registry, which is empty at first, or replaces the one of its type.
    pub fn publish(&self, schema: Json) {
        self.world().schemas.insert(schema["typeName"].as_str().unwrap().to_owned(), schema);
    }

    /// Makes each read return the identifier as it was requested.
    pub fn repeat_identifiers(&self) {
        self.world().repeats_identifiers = true;
    }

    /// Every resource, as in `orders` or `orders in eu-west-2`.
    pub fn resources(&self) -> Vec<String> {
        self.world().resources.keys().map(Key::to_string).collect()
    }

    pub fn model(&self, id: &str) -> Json {
        let world = self.world();
        world.resources[&world.key(id)].model.clone()
    }

    /// Changes a resource outside the stack, with a JSON merge patch.
    pub fn change(&self, id: &str, patch: Json) {
        let mut world = self.world();
        let key = world.key(id);
        json_patch::merge(&mut world.resources.get_mut(&key).unwrap().model, &patch);
    }

    /// Deletes a resource outside the stack.
    pub fn delete(&self, id: &str) {
        let mut world = self.world();
        let key = world.key(id);
        world.resources.remove(&key);
    }

    /// Creates a resource with the same name and properties in `account`. In its own account, it replaces the resource.
    pub fn create_namesake(&self, id: &str, account: &str) {
        let model = self.model(id);
        let mut world = self.world();
        let key = Key { account: account.to_owned(), ..world.key(id) };
        world.insert(key, model);
    }

    /// The number of requests for an operation such as `getcalleridentity`.
    pub fn count(&self, operation: &str) -> usize {
        self.server.count(operation)
    }

    pub fn url(&self) -> &str {
        &self.server.url
    }

    pub(super) fn take_writes(&self) -> Vec<String> {
        std::mem::take(&mut self.world().writes)
    }

    /// Returns a token that the next [`Fault::Killed`] cancels.
    pub(super) fn next_kill(&self) -> CancellationToken {
        let token = CancellationToken::new();
        self.world().kill = token.clone();
        token
    }

    /// Returns the signal of [`Fault::Interrupted`].
    pub(super) fn interrupt(&self) -> Arc<Notify> {
        self.world().interrupt.clone()
    }

    fn world(&self) -> MutexGuard<'_, World> {
        self.world.lock().unwrap()
    }
}
