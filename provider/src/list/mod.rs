//! Lists the identifiers of one resource type, a page at a time.

use std::sync::Arc;

use aws::cloud_control::AwsCloud;
use lifecycle::{Code, Failure, advice};

pub(crate) use query::{Query, unsupported};
use sessions::Position;
pub(crate) use sessions::Sessions;

mod query;
mod sessions;

/// The largest `MaxResults` that Cloud Control accepts.
const MAX_PAGE_SIZE: usize = 100;

pub(crate) struct ListRequest {
    pub query: Query,
    /// The maximum number of identifiers over all pages. Only that of the first request counts, because the CLI sends the
    /// number that is still missing with each later one.
    pub limit: Option<usize>,
    pub page_size: Option<usize>,
    pub continuation_token: Option<String>,
}

#[derive(Clone)]
pub(crate) struct ListResponse {
    pub ids: Vec<String>,
    pub continuation_token: Option<String>,
}

/// Returns one page. A continuation token names a position, so a request can be repeated whether or not it failed.
pub(crate) async fn list(request: ListRequest, sessions: &Sessions, cloud: &AwsCloud) -> Result<ListResponse, Failure> {
    let ListRequest { query, limit, page_size, continuation_token } = request;
    let Some(token) = continuation_token else {
        return page(Position { cursor: Cursor::new(query), returned: 0, limit }, page_size, sessions, cloud).await;
    };
    let (position, cached) = sessions.resume(&token, &query, page_size)?;
    match cached {
        Some(response) => Ok(response),
        None => Ok(sessions.record(&token, page_size, page(position, page_size, sessions, cloud).await?)),
    }
}

async fn page(
    mut position: Position,
    page_size: Option<usize>,
    sessions: &Sessions,
    cloud: &AwsCloud,
) -> Result<ListResponse, Failure> {
    let page_size = position.remaining().into_iter().chain(page_size).min().map(|size| size.min(MAX_PAGE_SIZE));
    position.cursor.fill(cloud, page_size).await?;
    let ids = position.cursor.take(page_size.unwrap_or(usize::MAX));
    position.returned += ids.len();
    Ok(ListResponse { ids, continuation_token: sessions.suspend(position) })
}

/// A position in a listing. It buffers at most one Cloud Control page, which can be longer than requested.
#[derive(Clone)]
pub(crate) struct Cursor {
    query: Query,
    /// Shared by the positions within one page.
    buffer: Arc<[String]>,
    taken: usize,
    next_token: Option<String>,
    has_more_pages: bool,
}

impl Cursor {
    pub(crate) fn new(query: Query) -> Self {
        Self { query, buffer: Arc::default(), taken: 0, next_token: None, has_more_pages: true }
    }

    pub(crate) fn is_finished(&self) -> bool {
        self.buffer.is_empty() && !self.has_more_pages
    }

    /// Requests the next page if the buffer is empty. The page may be empty even though more follow.
    pub(crate) async fn fill(&mut self, cloud: &AwsCloud, page_size: Option<usize>) -> Result<(), Failure> {
        if !self.buffer.is_empty() || !self.has_more_pages {
            return Ok(());
        }
        let Query { resource, model } = &self.query;
        let in_context = |problem: &str| format!("listing {} ({}): {problem}", resource.token(), resource.cfn_type());
        let page = cloud.list(resource.cfn_type(), model.as_deref(), self.next_token.as_deref(), page_size).await;
        let page = page.map_err(|error| advice::to_failure(&error, in_context(&advice::list(*resource, &error))))?;
        if page.next_token.is_some() && page.next_token == self.next_token {
            let message = in_context("AWS returned the same page token twice; restart the listing");
            return Err(Failure::Refused { code: Code::Aborted, message });
        }
        self.buffer = page.identifiers.into();
        self.has_more_pages = page.next_token.is_some();
        self.next_token = page.next_token;
        Ok(())
    }

    /// Removes up to `count` identifiers from the buffer.
    pub(crate) fn take(&mut self, count: usize) -> Vec<String> {
        let ids: Vec<_> = self.buffer.iter().skip(self.taken).take(count).cloned().collect();
        self.taken += ids.len();
        if self.taken == self.buffer.len() {
            (self.buffer, self.taken) = (Arc::default(), 0);
        }
        ids
    }
}
