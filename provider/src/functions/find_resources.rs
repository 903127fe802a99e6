//! Finds resources of one type by property values and tags.
//!
//! Only a search with a filter reads the listed resources. It skips those that were deleted meanwhile, the buckets of
//! other regions and the associations of main route tables. A search without a filter returns whatever AWS lists.
//!
//! The result is partial only at a limit that the caller has set, because few programs read `truncated`.

use futures_util::future::try_join_all;
use lifecycle::{Code, Failure};
use metadata::view::Resource;
use value::{Map, Value};

use super::filter::Filter;
use super::{Arguments, Context, getter, outputs};
use crate::list::{Cursor, Query};

/// The upper bound of both `limit` and `maxScanned`, and the most that a search without them examines.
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
    let bound = |name| arguments.integer(name, 1..=MAX_RESOURCES).map(|bound| bound.map(|bound| bound as usize));
    let limit = bound("limit")?.unwrap_or(usize::MAX);
    // Only one more resource shows that the listing has not ended.
    let max_scanned = bound("maxScanned")?.unwrap_or(MAX_RESOURCES as usize + 1);
    let filter = Filter::new(resource, arguments.object("properties")?, arguments.object("tags")?)?;
    let mut cursor = Cursor::new(Query::new(resource, arguments.object("query")?.clone(), schema)?);

    // ListResources returns little more than identifiers for most types, so filtering needs a read of each resource.
    let is_match = async |id: &str| -> Result<bool, Failure> {
        Ok(filter.is_empty()
            || getter::read_listed(resource, id, context).await?.is_some_and(|outputs| filter.matches(&outputs)))
    };
    let (mut ids, mut scanned, mut empty_pages) = (Vec::new(), 0, 0);
    while !cursor.is_finished() && ids.len() < limit && scanned < max_scanned {
        cursor.fill(context.cloud, None).await?;
        let batch = cursor.take(MAX_CONCURRENT_READS.min(max_scanned - scanned));
        scanned += batch.len();
        empty_pages += usize::from(batch.is_empty());
        let matches = try_join_all(batch.iter().map(|id| is_match(id))).await?;
        ids.extend(batch.into_iter().zip(matches).filter_map(|(id, is_match)| is_match.then_some(id)));

        if scanned > MAX_RESOURCES as usize && ids.len() < limit {
            let cause = format!("has more than {MAX_RESOURCES} resources");
            return Err(incomplete(resource, &cause, "or set `maxScanned` to accept a part of the result"));
        }
        if empty_pages > MAX_EMPTY_PAGES {
            let cause = format!("has more than {MAX_EMPTY_PAGES} empty pages");
            return Err(incomplete(resource, &cause, "or look the resource up by its id"));
        }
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

fn incomplete(resource: Resource, cause: &str, alternative: &str) -> Failure {
    let cfn_type = resource.cfn_type();
    let message =
        format!("the search is incomplete: the list of {cfn_type} {cause}; narrow it with `query`, {alternative}");
    Failure::Refused { code: Code::FailedPrecondition, message }
}
