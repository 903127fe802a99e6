use crate::engine::lock::{Process, parse};

#[test]
fn lock_belongs_to_an_engine_only_if_host_id_and_time_match() {
    let line = "  s3://b/.pulumi/locks/x/1.json?region=r: created by a@b@host (pid 7) at 1970-01-01T01:10:00+01:00";
    let (file, lock) = parse(line).unwrap();
    assert_eq!(file, "1.json");
    let holds = |host: &str, pid, time| Process { host: host.to_owned(), pid, time }.is_holder(&lock);
    assert!(holds("host", 7, 599));
    assert!(!holds("other", 7, 599) && !holds("host", 8, 599) && !holds("host", 7, 601) && !holds("host", 7, 0));
    assert_eq!(parse("file:///x/1.json: created by a@host (pid -1) at 1970-01-01T00:00:00Z"), None);
}
