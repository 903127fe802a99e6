use time::OffsetDateTime;

use crate::engine::lock::{Acquisition, describe_lease, lease_name, lease_prefix, listed_in, parse};

#[test]
fn lock_belongs_to_an_engine_only_if_host_id_and_time_match() {
    let error = "the stack is currently locked by 1 lock(s).\n  s3://b/.pulumi/locks/x/1.json?region=r: created by \
                 a@b@host (pid 7) at 1970-01-01T01:10:00+01:00";
    let line = listed_in(error).unwrap();
    let (name, lock) = parse(&line).unwrap();
    assert_eq!(name, "1");
    let holds = |host: &str, pid, after, before| Acquisition { host: host.to_owned(), pid, after, before }.is(&lock);
    assert!(holds("host", 7, 599, 600));
    assert!(!holds("other", 7, 599, 600) && !holds("host", 8, 599, 600));
    assert!(!holds("host", 7, 601, 602) && !holds("host", 7, 598, 599));
    assert_eq!(parse("1: created by a@host (pid -1) at 1970-01-01T00:00:00Z"), None);
    assert_eq!(parse("../1: created by a@host (pid 1) at 1970-01-01T00:00:00Z"), None);
}

#[test]
fn lease_name_is_a_stack_name_that_sorts_by_age_and_describes_its_holder() {
    let at = |seconds| OffsetDateTime::from_unix_timestamp(seconds).unwrap();
    let (old, new) = (lease_name("net", at(9), "zé.example", &[255; 16]), lease_name("net", at(10), "a", &[0; 16]));
    assert!(old < new && new.starts_with(&lease_prefix("net")) && !new.starts_with(&lease_prefix("net2")));
    assert_eq!(describe_lease(&old), format!("{old}: created by a server on z--example at 1970-01-01T00:00:09Z"));
    assert!(lease_name("net", at(9), &"h".repeat(255), &[0; 16]).len() <= 100);
}
