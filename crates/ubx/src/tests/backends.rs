use std::path::Path;

use serde_json::{Value as Json, json};

use super::assert_error;
use crate::backend::{Connection, from_ir, select};
use crate::error::Result;

fn url(backend: Json) -> Result<Option<String>> {
    from_ir(&serde_json::from_value(backend).unwrap(), Path::new("/stacks/dev"))
}

#[test]
fn ir_backends_map_to_engine_urls() {
    assert_eq!(url(json!({"type": "local"})).unwrap(), None);
    for (backend, expected) in [
        (json!({"type": "file", "path": "my state"}), "file:///stacks/dev/my state"),
        (json!({"type": "s3", "bucket": "b", "key": "a/b?c", "region": "r&x"}), "s3://b/a/b%3Fc?region=r%26x"),
        (json!({"type": "gs", "bucket": "b"}), "gs://b"),
        (
            json!({"type": "azblob", "container": "c", "key": "k", "storage_account": "a"}),
            "azblob://c/k?storage_account=a",
        ),
    ] {
        assert_eq!(url(backend).unwrap().unwrap(), expected);
    }
}

#[test]
fn request_overrides_the_backend_but_keeps_options_for_the_same_location() {
    let configured = "s3://b/k?region=r";
    for (requested, expected) in [
        ("", configured),
        ("s3://b/k", configured),
        ("gs://other", "gs://other"),
        ("postgres://me@db/state?sslmode=disable&table=t", "postgres://me@db/state?sslmode=disable&table=t"),
        ("https://api.example.com", "https://api.example.com"),
        ("file://./my%20state", "file:///dev/my state"),
    ] {
        assert_eq!(select(requested, Some(configured.to_owned()), Path::new("/dev")).unwrap().unwrap(), expected);
    }
}

#[test]
fn escaping_paths_and_credentials_are_rejected() {
    assert_error(url(json!({"type": "file", "path": "../x"})), "backend.path: the path contains `..`");
    assert_error(url(json!({"type": "gs", "bucket": "b", "key": "a/../x"})), "backend.key: the path contains `..`");
    assert_error(url(json!({"type": "s3", "bucket": "b/k"})), "put any path in `key`");
    for (uri, expected) in [
        ("file:///a/%2e%2e/b", "contains `..`"),
        ("file://./../b", "contains `..`"),
        ("--help", "expected file:///FOLDER"),
        ("s3://user:hunter@b", "contains credentials"),
        ("postgres://me:hunter@db/state", "such as PGPASSWORD"),
        ("postgres://db/state?password=hunter", "such as PGPASSWORD"),
        ("postgres://me:1/hunter@db/state", "percent-encode the password"),
        ("azblob://c?sig=hunter", r#"unknown option "sig""#),
    ] {
        assert_error(select(uri, None, Path::new("/dev")), expected);
    }
}

#[test]
fn only_the_engine_gets_the_credentials_of_the_variable() {
    let parse = |value| Connection::from_variable(value, |path| format!("/server/{path}"));
    for (value, expected) in [
        ("postgres://me:hun%74er@db/state?table=t", "postgres://me@db/state?table=t"),
        ("postgres://db/state?password=hunter", "postgres://db/state"),
        ("azblob://c?sig=hunter&storage_account=a", "azblob://c?storage_account=a"),
    ] {
        let connection = parse(value).unwrap();
        assert_eq!((&*connection.url, &*connection.engine_url), (expected, value));
        assert_eq!(connection.redact(&format!("{value}: hunter")), format!("{expected}: [secret]"));
    }
    assert_eq!(parse("file://state?no_tmp_dir=true").unwrap().url, "file:///server/state");
    assert_error(parse("mysql://me:hunter@db"), "PULUMI_BACKEND_URL: expected file:///FOLDER");
}
