//! Finds resources of one type by property values and tags.
//!
//! Only a search with a filter reads the listed resources. It skips those that were deleted meanwhile, the buckets of
//! other regions and the associations of main route tables. A search without a filter returns whatever AWS lists.

use futures_util::future::try_join_all;
use lifecycle::model::requests::Failure;
use value::{Map, Value};

use super::filter::Filter;
use super::{Arguments, Context, getter, outputs};
use crate::list::{Cursor, Query};

const DEFAULT_LIMIT: u32 = 100;
const DEFAULT_MAX_SCANNED: u32 = 1000;
/// The upper bound of both `limit` and `maxScanned`.
const MAX_RESOURCES: u32 = 10_000;
/// Cloud Control throttles reads at a low rate, so more would only cause retries.
const MAX_CONCURRENT_READS: usize = 8;
/// Services may return empty pages, which do not count towards `maxScanned`.
const MAX_EMPTY_PAGES: usize = 1000;

pub(super) async fn find(arguments: Arguments<'_>, context: &Context<'_>) -> Result<Map, Failure> {
    arguments.allow_only(&["type", "query", "properties", "tags", "limit", "maxScanned"])?;
    let name = arguments.required_string("type")?;
    let (resource, json) = match context.built_in(name) {
        Some(resource) => (resource, None),
        None => context.newer(name).await.map(|newer| (newer.resource, Some(newer.json.clone())))?,
    };
    let schema = |cfn_type: &str| json.or_else(|| (context.catalog.schema)(cfn_type));
    let limit = arguments.integer("limit", 1..=MAX_RESOURCES)?.unwrap_or(DEFAULT_LIMIT);
    let max_scanned = arguments.integer("maxScanned", 1..=MAX_RESOURCES)?.unwrap_or(DEFAULT_MAX_SCANNED.max(limit));
    let (limit, max_scanned) = (limit as usize, max_scanned as usize);
    let filter = Filter::new(resource, arguments.object("properties")?, arguments.object("tags")?)?;
    let mut cursor = Cursor::new(Query::new(resource, arguments.object("query")?.clone(), schema)?);

    // ListResources returns little more than identifiers for most types, so filtering needs a read of each resource.
    let is_match = async |id: &str| -> Result<bool, Failure> {
        Ok(filter.is_empty()
            || getter::read_listed(resource, id, context).await?.is_some_and(|outputs| filter.matches(&outputs)))
    };
    let (mut ids, mut scanned, mut empty_pages) = (Vec::new(), 0, 0);
    while !cursor.is_finished() && ids.len() < limit && scanned < max_scanned && empty_pages < MAX_EMPTY_PAGES {
        cursor.fill(context.cloud, None).await?;
        let batch = cursor.take(MAX_CONCURRENT_READS.min(max_scanned - scanned));
        scanned += batch.len();
        empty_pages += usize::from(batch.is_empty());
        let matches = try_join_all(batch.iter().map(|id| is_match(id))).await?;
        ids.extend(batch.into_iter().zip(matches).filter_map(|(id, is_match)| is_match.then_some(id)));
    }
    // AWS lists in no fixed order, and an output that changes between runs would cause diffs.
    ids.sort_unstable();
    ids.dedup();
    let truncated = ids.len() > limit || !cursor.is_finished();
    Ok(outputs([
        ("ids", ids.into_iter().take(limit).map(Value::from).collect()),
        ("token", resource.token().into()),
        ("truncated", truncated.into()),
    ]))
}
