//! The methods of `lumirpc.ResourceProvider`.

use std::sync::Arc;

use protocol::lumirpc as pb;
use protocol::lumirpc::resource_provider_server::ResourceProvider;
use tokio::sync::oneshot;
use tonic::{Request, Response, Status};
use value::{Map, Value};

use super::references;
use super::resource::{Resource, from_wire, to_wire, with_unknowns};
use crate::rpc::{Provider, Reply};

pub(super) struct Service(pub(super) Arc<Provider>);

impl Service {
    async fn handle<Q, R, F>(&self, request: Request<Q>, handler: impl FnOnce(Q) -> F) -> Reply<R>
    where
        F: Future<Output = Result<R, Status>>,
    {
        self.0.delivering("", handler(request.into_inner())).await.map(Response::new)
    }
}

#[tonic::async_trait]
impl ResourceProvider for Service {
    async fn check(&self, request: Request<pb::CheckRequest>) -> Reply<pb::CheckResponse> {
        self.handle(request, async |request| {
            let mut properties = with_unknowns(from_wire(&request.properties)?, request.unknowns);
            references::resolve(&mut properties, None);
            let checked = Resource::new(&self.0, &request.r#type, &properties)?.check(&Map::new(), properties).await?;
            let failures = checked.failures.into_iter();
            let failures =
                failures.map(|failure| pb::CheckFailure { property: failure.property, reason: failure.reason });
            Ok(pb::CheckResponse { failures: failures.collect() })
        })
        .await
    }

    async fn name(&self, request: Request<pb::NameRequest>) -> Reply<pb::NameResponse> {
        self.handle(request, async |request| {
            let properties = with_unknowns(from_wire(&request.properties)?, request.unknowns);
            let name = Resource::new(&self.0, &request.r#type, &properties)?.name(&properties)?;
            Ok(pb::NameResponse { name })
        })
        .await
    }

    async fn create(&self, request: Request<pb::CreateRequest>) -> Reply<pb::CreateResponse> {
        self.handle(request, async |request| {
            let properties = from_wire(&request.properties)?;
            let resource = Resource::new(&self.0, &request.r#type, &properties)?;
            let (sender, receiver) = oneshot::channel();
            // The task outlives a client that disconnects, which would never learn the identifier.
            tokio::spawn(async move {
                let outcome = match sender.send(resource.create(properties).await) {
                    Ok(()) => return,
                    Err(Ok(id)) => resource.roll_back(&id).await,
                    Err(Err(error)) => error.message().to_owned(),
                };
                tracing::warn!("the client of a Create disconnected; {outcome}");
            });
            let id = receiver.await.map_err(|_| Status::cancelled("the call was canceled"))??;
            Ok(pb::CreateResponse { id })
        })
        .await
    }

    async fn get(&self, request: Request<pb::GetRequest>) -> Reply<pb::GetResponse> {
        self.handle(request, async |request| {
            let properties = Resource::new(&self.0, &request.r#type, &Map::new())?.get(request.id).await?;
            Ok(pb::GetResponse { properties: properties.as_ref().and_then(to_wire) })
        })
        .await
    }

    async fn inspect_change(&self, request: Request<pb::InspectChangeRequest>) -> Reply<pb::InspectChangeResponse> {
        self.handle(request, async |request| {
            let (olds, news) = (from_wire(&request.olds)?, from_wire(&request.news)?);
            let resource = Resource::new(&self.0, &request.r#type, &Map::new())?;
            let mut resolved = with_unknowns(news.clone(), request.unknowns);
            references::resolve(&mut resolved, Some(&olds));
            let (replaces, in_place) = resource.inspect(&resource.change(request.id, olds, resolved).await?).await?;
            let changes =
                in_place.iter().map(|key| (key.clone(), news.get(key).cloned().unwrap_or(Value::Null))).collect();
            Ok(pb::InspectChangeResponse { replaces, changes: to_wire(&changes) })
        })
        .await
    }

    async fn update(&self, request: Request<pb::UpdateRequest>) -> Reply<()> {
        self.handle(request, async |request| {
            let resource = Resource::new(&self.0, &request.r#type, &Map::new())?;
            let change = resource.change(request.id, from_wire(&request.olds)?, from_wire(&request.news)?).await?;
            resource.update(change).await
        })
        .await
    }

    async fn delete(&self, request: Request<pb::DeleteRequest>) -> Reply<()> {
        self.handle(request, async |request| {
            Resource::new(&self.0, &request.r#type, &Map::new())?.delete(request.id).await
        })
        .await
    }
}
