//! Lists and reads resources, from parents to children. Every call here is a read.
//!
//! Lists and reads have separate rate limits, so each has its own queue, and both run at once. A throttled request is
//! queued again for as long as any other request gets a response.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::pin::Pin;
use std::time::Duration;

use aws::Inventory;
use aws::cloud_control::api::RequestError;
use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;
use indicatif::ProgressBar;
use lifecycle::cloud::CloudErrorKind;
use lifecycle::model::convert;
use metadata::view::{Operation, Resource};
use serde_json::Value as Json;
use tokio::time::{Instant, sleep_until, timeout};

use super::aws_created;
use super::cause::Cause;
use super::found::{self, Found, Key, Origin, SECRET_ID, service};
use super::plan::Plan;
use super::problem::{Problem, Subject};
use super::queue::Queue;
use super::selection::{Owner, Selection};
use super::sources::Source;
use crate::diagnostic::{Diagnostic, error};

/// The most resources of one run, with those that are left out.
const MAX_RESOURCES: usize = 25_000;
/// The most pages of one list, and the most in a row without a new resource. Handlers filter after paging.
const MAX_PAGES: usize = 5_000;
const MAX_IDLE_PAGES: usize = 200;
const MAX_LISTS: usize = 16;
const MAX_READS: usize = 48;
/// A type is given up after so many requests that were slow.
const MAX_STALLS: usize = 3;
/// The run stops after so many requests in a row that reached no endpoint.
const MAX_UNREACHABLE: usize = 32;

pub(super) struct Walk<'a> {
    selection: &'a Selection,
    account: &'a str,
    /// The identifiers that are listed, but have no model.
    unreadable: &'a [String],
    /// The longest wait for a response, and for one that is not throttled.
    limit: Duration,
    /// The time of the last response that was not throttled.
    progressed_at: Instant,
    /// The sources that each type is the parent of.
    children: HashMap<&'static str, Vec<(Resource, &'a Source)>>,
    lists: Queue<List>,
    reads: Queue<Read>,
    seen: HashSet<Key>,
    /// The number of listed identifiers.
    listed: usize,
    stalls: HashMap<&'static str, usize>,
    unreachable: usize,
    found: Vec<Found>,
    problems: BTreeMap<(Subject, Cause), Problem>,
    stopped: Option<String>,
}

pub(super) struct Walked {
    /// In the order of their keys.
    pub found: Vec<Found>,
    pub problems: Vec<Problem>,
    /// The reason for an early end.
    pub stopped: Option<String>,
}

struct List {
    resource: Resource,
    origin: Origin,
    token: Option<String>,
    used_tokens: HashSet<String>,
    idle_pages: usize,
    /// See [`Source::is_optional`].
    is_optional: bool,
}

struct Read {
    resource: Resource,
    identifier: String,
    origin: Origin,
}

/// A request that has a queue of its own.
trait Queued: Sized {
    const OPERATION: Operation;
    fn resource(&self) -> Resource;
    fn queue<'w>(walk: &'w mut Walk<'_>) -> &'w mut Queue<Self>;
}

impl Queued for List {
    const OPERATION: Operation = Operation::List;

    fn resource(&self) -> Resource {
        self.resource
    }

    fn queue<'w>(walk: &'w mut Walk<'_>) -> &'w mut Queue<Self> {
        &mut walk.lists
    }
}

impl Queued for Read {
    const OPERATION: Operation = Operation::Read;

    fn resource(&self) -> Resource {
        self.resource
    }

    fn queue<'w>(walk: &'w mut Walk<'_>) -> &'w mut Queue<Self> {
        &mut walk.reads
    }
}

/// `None` stands for a timeout.
type Response<T> = Option<Result<T, RequestError>>;

/// The circumstances that decide what a failed request means.
#[derive(Clone, Copy)]
struct Attempt {
    operation: Operation,
    may_be_absent: bool,
    /// See [`Cause::of`].
    is_in_use: bool,
    /// Any failure leaves the result partial.
    is_required: bool,
}

enum Done {
    List(List, Response<(Vec<String>, Option<String>)>),
    Read(Read, Response<(Option<String>, String)>),
}

impl<'a> Walk<'a> {
    pub fn new(
        plan: &'a Plan,
        selection: &'a Selection,
        account: &'a str,
        unreadable: &'a [String],
        limit: Duration,
    ) -> Self {
        let mut walk = Self {
            selection,
            account,
            unreadable,
            limit,
            progressed_at: Instant::now(),
            children: HashMap::new(),
            lists: Queue::new(),
            reads: Queue::new(),
            seen: HashSet::new(),
            listed: 0,
            stalls: HashMap::new(),
            unreachable: 0,
            found: Vec::new(),
            problems: BTreeMap::new(),
            stopped: None,
        };

        for (name, identifier) in &selection.resources {
            let resource = generated::resource_by_cfn(name);
            resource.into_iter().for_each(|it| _ = walk.add_read(it, identifier.clone(), Origin::default()));
        }

        for (name, sources) in &plan.sources {
            let Some(resource) = generated::resource_by_cfn(name) else { continue };
            for source in sources {
                match source.parent {
                    Some(parent) => walk.children.entry(parent).or_default().push((resource, source)),
                    None => walk.start(resource, source, None, &Json::Null),
                }
            }
        }
        walk
    }

    /// Ends early, with what it has, when `interrupt` completes.
    pub async fn run(
        mut self,
        client: &Inventory,
        progress: &ProgressBar,
        mut interrupt: Pin<&mut impl Future>,
    ) -> Result<Walked, Diagnostic> {
        let (mut lists, mut reads) = (FuturesUnordered::new(), FuturesUnordered::new());
        let limit = self.limit;
        while self.stopped.is_none() {
            while lists.len() < MAX_LISTS
                && let Some(list) = self.lists.pop(Instant::now())
            {
                lists.extend(self.admits(list.resource).then(|| send_list(client, list, limit)));
            }
            while reads.len() < MAX_READS
                && let Some(read) = self.reads.pop(Instant::now())
            {
                reads.extend(self.admits(read.resource).then(|| send_read(client, read, limit)));
            }

            let open = self.lists.len() + self.reads.len() + lists.len() + reads.len();
            if open == 0 {
                break;
            }
            progress.set_message(format!("Found {} resources; {open} requests to go", self.found.len()));

            let due = [
                self.lists.due().filter(|_| lists.len() < MAX_LISTS),
                self.reads.due().filter(|_| reads.len() < MAX_READS),
            ];
            let due = due.into_iter().flatten().min();
            let done = tokio::select! {
                () = sleep_until(due.unwrap_or_else(Instant::now)), if due.is_some() => continue,
                Some(done) = lists.next() => done,
                Some(done) = reads.next() => done,
                _ = &mut interrupt => {
                    self.stopped = Some(super::INTERRUPTED.to_owned());
                    break;
                }
            };

            match done {
                Done::List(list, Some(Err(error))) if is_throttled(&error) => self.requeue(list, &error),
                Done::Read(read, Some(Err(error))) if is_throttled(&error) => self.requeue(read, &error),
                Done::List(list, response) => self.accept_page(list, response)?,
                Done::Read(read, response) => self.accept_model(read, response),
            }
        }

        self.found.sort_by_cached_key(|it| (it.key(), !it.origin.is_named));
        self.found.dedup_by(|one, other| one.key() == other.key());
        Ok(Walked { found: self.found, problems: self.problems.into_values().collect(), stopped: self.stopped })
    }

    /// Queues a throttled request again, or gives up its service if nothing else has had a response for too long.
    fn requeue<T: Queued>(&mut self, request: T, error: &RequestError) {
        let service = service(request.resource().cfn_type());
        T::queue(self).throttled(service, request, Instant::now());
        if self.progressed_at.elapsed() > self.limit {
            for abandoned in T::queue(self).abandon(service) {
                self.report_error(abandoned.resource(), T::OPERATION, Cause::Throttled, error);
            }
        }
    }

    fn start(&mut self, resource: Resource, source: &Source, parent: Option<Key>, model: &Json) {
        for inputs in source.requests(model, self.account) {
            let origin = Origin { parent: parent.clone(), inputs, ..Origin::default() };
            if resource.handler(Operation::List).is_some() {
                let is_optional = source.is_optional;
                let list =
                    List { resource, origin, token: None, used_tokens: HashSet::new(), idle_pages: 0, is_optional };
                self.lists.push(service(resource.cfn_type()), list);
            } else {
                let parts: Vec<_> = origin.inputs.iter().map(|(_, value)| value.as_str()).collect();
                self.add_read(resource, parts.join("|"), origin);
            }
        }
    }

    /// Returns whether the identifier is new.
    fn add_read(&mut self, resource: Resource, identifier: String, origin: Origin) -> bool {
        let key = (resource.cfn_type(), identifier.clone());
        // AWS has more than a thousand managed policies, and their identifiers suffice to count them.
        let is_counted_only = !self.selection.include.contains(&Owner::Aws)
            && !self.selection.resources.contains(&key)
            && aws_created::by_identifier(resource.cfn_type(), &identifier).is_some();
        let is_counted_only = is_counted_only && !self.children.contains_key(resource.cfn_type());
        let is_new = self.seen.insert(key);
        if is_new && (is_counted_only || self.unreadable.contains(&identifier)) {
            self.found.push(Found { resource, identifier, text: "{}".into(), origin });
        } else if is_new {
            self.reads.push(service(resource.cfn_type()), Read { resource, identifier, origin });
        }
        is_new
    }

    /// Counts a request for a type that was given up.
    fn admits(&mut self, resource: Resource) -> bool {
        let name = resource.cfn_type();
        let is_given_up = self.stalls.get(name).is_some_and(|stalls| *stalls >= MAX_STALLS);
        if let Some(problem) = self.problems.get_mut(&(Subject::Type(name), Cause::Slow)).filter(|_| is_given_up) {
            problem.requests += 1;
        }
        !is_given_up
    }

    fn accept_page(
        &mut self,
        mut list: List,
        response: Response<(Vec<String>, Option<String>)>,
    ) -> Result<(), Diagnostic> {
        // Handlers report a function without a policy, for example, as not found.
        let may_be_absent = list.origin.parent.is_some() && list.token.is_none();
        let is_in_use = list.origin.parent.is_some() || list.token.is_some();
        // A later page can fail because its token has expired.
        let attempt =
            Attempt { operation: Operation::List, may_be_absent, is_in_use, is_required: list.token.is_some() };

        self.lists.accepted(service(list.resource.cfn_type()));
        let is_rejection = |error: &RequestError| {
            error.code().is_some() && matches!(Cause::of(error, false), Cause::Refused | Cause::Failed)
        };
        if list.is_optional && list.token.is_none() && matches!(&response, Some(Err(error)) if is_rejection(error)) {
            return Ok(());
        }
        let Some((identifiers, token)) = self.check(list.resource, attempt, response) else { return Ok(()) };

        let before = self.listed;
        for identifier in identifiers {
            self.listed += usize::from(self.add_read(list.resource, identifier, list.origin.clone()));
        }
        if self.listed > MAX_RESOURCES {
            let name = list.resource.cfn_type();
            let message = format!("the list of {name} brings the search above its limit of {MAX_RESOURCES} resources");
            return Err(error(
                None,
                message,
                "search in several runs with `--type` or `--service`; `--tag` does not help",
            ));
        }

        let Some(token) = token else { return Ok(()) };
        list.idle_pages = if self.listed > before { 0 } else { list.idle_pages + 1 };
        let fault = match list.used_tokens.insert(token.clone()) {
            false => "ListResources returned the same page token twice".to_owned(),
            true if list.idle_pages >= MAX_IDLE_PAGES => {
                format!("ListResources returned {MAX_IDLE_PAGES} pages in a row without a new resource")
            }
            true if list.used_tokens.len() >= MAX_PAGES => {
                format!("ListResources returned more than {MAX_PAGES} pages")
            }
            true => {
                self.lists.push(service(list.resource.cfn_type()), List { token: Some(token), ..list });
                return Ok(());
            }
        };
        self.report(Problem::of_type(list.resource, Operation::List, Cause::Failed, &fault));
        Ok(())
    }

    fn accept_model(&mut self, read: Read, response: Response<(Option<String>, String)>) {
        let Read { resource, identifier, origin } = read;
        let is_named = self.selection.resources.contains(&(resource.cfn_type(), identifier.clone()));
        self.reads.accepted(service(resource.cfn_type()));
        if !is_named && matches!(&response, Some(Err(error)) if error.is_redirect()) {
            let origin = Origin { is_redirected: true, ..origin };
            return self.found.push(Found { resource, identifier, text: "{}".into(), origin });
        }

        let attempt =
            Attempt { operation: Operation::Read, may_be_absent: !is_named, is_in_use: true, is_required: is_named };
        let Some((primary, text)) = self.check(resource, attempt, response) else { return };
        let model = serde_json::from_str::<Json>(&text).unwrap_or_default();
        if !model.is_object() || convert::from_cfn(&model, resource.properties()).is_err() {
            let shown = if found::is_secret(resource.cfn_type(), &identifier) { SECRET_ID } else { &identifier };
            let message = format!("the model of `{shown}` does not have the structure of its schema");
            return self.report(Problem::of_type(
                resource,
                Operation::Read,
                if is_named { Cause::Failed } else { Cause::Refused },
                &message,
            ));
        }

        // A read by another identifier returns the primary one, which the state needs.
        let (identifier, origin) = (primary.unwrap_or(identifier), Origin { is_named, ..origin });
        let found = Found { resource, identifier, text: text.into(), origin };
        if let Some(children) = self.children.get(resource.cfn_type()).cloned() {
            let model = found.model();
            children.into_iter().for_each(|(child, source)| self.start(child, source, Some(found.key()), &model));
        }
        self.found.push(found);
    }

    fn check<T>(&mut self, resource: Resource, attempt: Attempt, response: Response<T>) -> Option<T> {
        let is_unreachable = matches!(&response, Some(Err(error)) if error.kind == CloudErrorKind::Unreachable);
        self.unreachable = if is_unreachable { self.unreachable + 1 } else { 0 };

        let Some(response) = response else {
            *self.stalls.entry(resource.cfn_type()).or_default() += 1;
            let message = format!("no result within {} s", self.limit.as_secs());
            self.report(Problem::of_type(resource, attempt.operation, Cause::Slow, &message));
            return None;
        };

        self.progressed_at = Instant::now();
        match response {
            Ok(result) => return Some(result),
            Err(error) if attempt.may_be_absent && error.is_gone() => {}
            Err(RequestError { kind: CloudErrorKind::Credentials { next }, call, message, .. }) => {
                self.stopped = Some(format!("{call} failed: {message}; {next}"));
            }
            Err(error) => {
                self.stopped = (self.unreachable >= MAX_UNREACHABLE).then(|| describe(&error));
                let cause = Cause::of(&error, attempt.is_in_use);
                let cause = if attempt.is_required && cause.is_permanent() { Cause::Failed } else { cause };
                self.report_error(resource, attempt.operation, cause, &error);
            }
        }
        None
    }

    fn report_error(&mut self, resource: Resource, operation: Operation, cause: Cause, error: &RequestError) {
        self.report(Problem::of_type(resource, operation, cause, &describe(error)));
    }

    fn report(&mut self, problem: Problem) {
        let empty = || Problem { requests: 0, actions: Vec::new(), ..problem.clone() };
        let known = self.problems.entry((problem.subject, problem.cause)).or_insert_with(empty);
        known.requests += 1;
        known.actions.extend(problem.actions);
        known.actions.sort();
        known.actions.dedup();
    }
}

fn is_throttled(error: &RequestError) -> bool {
    Cause::of(error, true) == Cause::Throttled
}

fn describe(error: &RequestError) -> String {
    format!("{} failed: {}", error.call, error.message)
}

async fn send_list(client: &Inventory, list: List, limit: Duration) -> Done {
    let inputs = &list.origin.inputs;
    let model = (!inputs.is_empty()).then(|| inputs.iter().cloned().collect::<Json>().to_string());
    let response = timeout(limit, client.list(list.resource.cfn_type(), model, list.token.clone())).await;
    Done::List(list, response.ok())
}

async fn send_read(client: &Inventory, read: Read, limit: Duration) -> Done {
    let mut response = timeout(limit, client.read(read.resource.cfn_type(), &read.identifier)).await;
    if let Ok(Err(error)) = &mut response
        && found::is_secret(read.resource.cfn_type(), &read.identifier)
    {
        // AWS quotes the identifier or its parts.
        let parts = read.identifier.split('|').filter(|part| !part.is_empty());
        error.message = parts.fold(error.message.clone(), |message, part| message.replace(part, SECRET_ID));
    }
    Done::Read(read, response.ok())
}
