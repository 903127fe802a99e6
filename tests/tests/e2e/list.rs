//! Tests List over gRPC.

use protocol::pulumirpc::ListRequest;
use protocol::pulumirpc::list_response::Response;
use serde_json::{Value as Json, json};
use tests::harness::endpoint::{Endpoint, Reply};
use tests::harness::provider::structure;
use tests::scenarios::bench::memory_kib;
use tonic::{Code, Status};

use crate::support::{Provider, REGION, assert_error};

pub fn request(token: &str, query: &Json) -> ListRequest {
    ListRequest { token: token.to_owned(), query: Some(structure(query)), ..ListRequest::default() }
}

/// Returns the ids of one page and the request for the next one.
pub async fn page(provider: &Provider, request: ListRequest) -> Result<(Vec<String>, Option<ListRequest>), Status> {
    let mut stream = provider.client().list(request.clone()).await?.into_inner();
    let (mut ids, mut next) = (Vec::new(), None);
    while let Some(message) = stream.message().await? {
        match message.response.unwrap() {
            Response::Result(result) => ids.push(result.id),
            Response::Continuation(more) => {
                next = Some(ListRequest { continuation_token: more.continuation_token, ..request.clone() })
            }
            Response::Computed(_) => panic!("the query has no unknowns"),
        }
    }
    Ok((ids, next))
}

#[tokio::test]
async fn children_of_a_parent_are_listed_in_pages_with_ids_that_import() {
    const STAGE: &str = "aws-native:apigateway:Stage";
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    for (api, stage) in [("other", "a"), ("api", "a"), ("api", "b"), ("api", "c"), ("api", "d")] {
        cloud
            .create_resource(REGION, "AWS::ApiGateway::Stage", &json!({"RestApiId": api, "StageName": stage}))
            .unwrap();
    }
    assert_error(page(&provider, request(STAGE, &json!({}))).await, "missing required property restApiId");

    let first = ListRequest { limit: 3, page_size: 2, ..request(STAGE, &json!({"restApiId": "api"})) };
    let (first_ids, next) = page(&provider, first).await.unwrap();
    let next = next.unwrap();
    let other_query = ListRequest { query: request(STAGE, &json!({"restApiId": "other"})).query, ..next.clone() };
    assert_error(page(&provider, other_query).await, "different query");
    // The first limit stays in force.
    let (last_ids, end) = page(&provider, ListRequest { limit: 4, ..next.clone() }).await.unwrap();
    assert_eq!((first_ids.len(), last_ids.len(), end), (2, 1, None));
    let unknown = ListRequest { continuation_token: "other".to_owned(), ..next };
    assert_error(page(&provider, unknown).await, "invalid or expired continuation_token");
    for id in first_ids.iter().chain(&last_ids) {
        assert_eq!(provider.resource("apigateway:Stage").import(id).await.unwrap().inputs["restApiId"], "api");
    }
}

#[tokio::test]
async fn scalable_targets_and_their_policies_are_listed_by_namespace() {
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    for (name, inputs) in [
        ("ScalableTarget", json!({"MinCapacity": 1, "MaxCapacity": 2})),
        ("ScalingPolicy", json!({"PolicyName": "steps", "PolicyType": "StepScaling"})),
    ] {
        let create = |namespace: &str, id: &str, dimension: &str| {
            let mut model = inputs.clone();
            model["ServiceNamespace"] = json!(namespace);
            model["ResourceId"] = json!(id);
            model["ScalableDimension"] = json!(dimension);
            cloud.create_resource(REGION, &format!("AWS::ApplicationAutoScaling::{name}"), &model).unwrap()
        };
        let service = create("ecs", "service/shop/web", "ecs:service:DesiredCount");
        create("dynamodb", "table/orders", "dynamodb:table:ReadCapacityUnits");

        let token = format!("aws-native:applicationautoscaling:{name}");
        let (ids, _) = page(&provider, request(&token, &json!({"serviceNamespace": "ecs"}))).await.unwrap();
        assert_eq!(ids, [service]);
        assert_error(page(&provider, request(&token, &json!({}))).await, "missing required property serviceNamespace");
    }
}

#[tokio::test]
async fn limit_may_be_the_number_that_is_still_missing() {
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    for number in 0..160 {
        cloud.create_resource(REGION, "AWS::Logs::LogGroup", &json!({"LogGroupName": format!("g{number}")})).unwrap();
    }

    let mut ids = std::collections::BTreeSet::new();
    let mut next = Some(request("aws-native:logs:LogGroup", &json!({})));
    while let Some(request) = next {
        let limit = (150 - ids.len()).try_into().unwrap();
        let (found, rest) = page(&provider, ListRequest { limit, ..request }).await.unwrap();
        ids.extend(found);
        next = rest;
    }
    assert_eq!(ids.len(), 150);
}

#[tokio::test]
async fn repeated_list_request_returns_the_same_page() {
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    let create = |name| cloud.create_resource(REGION, "AWS::Logs::LogGroup", &json!({"LogGroupName": name})).unwrap();
    let all: Vec<_> = (10..50).map(|index| create(format!("group-{index}"))).collect();
    let mut next = Some(ListRequest { page_size: 2, ..request("aws-native:logs:LogGroup", &json!({})) });
    let mut pages = Vec::new();
    while let Some(request) = next {
        let (one, other) =
            tokio::try_join!(page(&provider, request.clone()), page(&provider, request.clone())).unwrap();
        assert_eq!(one.0, other.0);
        if !pages.is_empty() {
            assert_eq!((&other, &page(&provider, request.clone()).await.unwrap()), (&one, &one));
        }
        next = one.1;
        pages.push((request, one.0));
    }
    let mut listed: Vec<_> = pages.iter().flat_map(|(_, ids)| ids.clone()).collect();
    listed.sort();
    assert_eq!(listed, all);
    // The first responses are no longer in memory.
    for (request, ids) in pages {
        assert_eq!(page(&provider, request).await.unwrap().0, ids);
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn listing_ten_thousand_resources_uses_bounded_memory_and_survives_a_failed_page() {
        let mut calls = 0;
        // The identifiers alone add up to 10 MB.
        let endpoint = Endpoint::scripted(move |_, body| {
            calls += 1;
            if calls == 50 {
                return Reply::Says(400, "application/json", json!({"__type": "AccessDeniedException"}).to_string());
            }
            let request: Json = serde_json::from_str(body).unwrap();
            let start: u64 = request["NextToken"].as_str().map_or(0, |token| token.parse().unwrap());
            let end = start + request["MaxResults"].as_u64().unwrap();
            let resources: Json = (start..end).map(|index| json!({"Identifier": format!("{index:01000}")})).collect();
            let response =
                json!({"ResourceDescriptions": resources, "NextToken": (end < 10_000).then(|| end.to_string())});
            Reply::Says(200, "application/json", response.to_string())
        })
        .unwrap();
        let provider = Provider::start_with(endpoint.url(), json!({}), &[]).await;
        let mut next = Some(ListRequest { page_size: 5000, ..request("aws-native:sqs:Queue", &json!({})) });
        let (mut count, mut memory) = (0, Vec::new());
        while let Some(request) = next.clone() {
            match page(&provider, request).await {
                Ok((ids, following)) => {
                    assert_eq!((ids.len(), ids[0].parse()), (100, Ok(count)));
                    (count, next) = (count + ids.len(), following);
                    memory.push(memory_kib(provider.0.id(), "RssAnon"));
                }
                Err(status) => assert_eq!((status.code(), count), (Code::PermissionDenied, 4900)),
            }
        }
        assert_eq!(count, 10_000);
        eprintln!("heap after 1,000 resources: {} KiB; after 10,000: {} KiB", memory[9], memory[99]);
        assert!(memory[9] > 0 && memory[99] < memory[9] + 6 * 1024, "{memory:?}");
    }
}
