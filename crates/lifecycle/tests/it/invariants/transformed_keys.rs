//! Edits of a list whose keys a property transform rewrites, and which AWS and the program both reorder.

use metadata::model::Type::{Integer, String as Text};
use serde_json::{Value as Json, json};

use super::driver::Driver;
use crate::support::models::{list, object, paths, prop, resource};
use crate::support::values::props;

/// Sets `property` of the entry `alpha` to 100 in AWS, and deploys each edit of each kind of list. Only `alpha` may have
/// that value afterward. If it does not stay, the run must name it and nothing else.
#[track_caller]
fn check(property: &str, ignore_changes: &[&str], stays: bool) {
    let program = |hosts: &[&str]| {
        let entries: Json = hosts.iter().map(|host| json!({ "host": host, "port": 80, "size": 1 })).collect();
        props(json!({ "entries": entries }))
    };
    let entry = |host: &str| json!({ "Host": host, "Port": 80, "Size": 1 });
    let edits: [&[&str]; 2] = [&["gamma", "beta", "alpha", "delta"], &["beta", "alpha"]];

    for (is_set, hosts) in [false, true].into_iter().flat_map(|is_set| edits.map(|hosts| (is_set, hosts))) {
        let driver = driver(is_set);
        let read = ["custom-beta", "custom-gamma", "custom-alpha"].map(entry);
        let mut live = json!({ "Entries": read });
        driver.cloud.with(|script| script.dictated = Some(live.clone()));
        let record = driver.created(&program(&["alpha", "beta", "gamma"]));
        live["Entries"][2][property] = 100.into();
        driver.cloud.with(|script| (script.model, script.dictated, script.warnings) = (Some(live), None, Vec::new()));

        let result = driver.try_update(&record, &program(hosts), ignore_changes).map(drop);

        let context = format!("{hosts:?}, unordered: {is_set}: {result:?}");
        if stays {
            let mut expected: Json = hosts.iter().copied().map(entry).collect();
            expected[hosts.iter().position(|host| *host == "alpha").unwrap()][property] = 100.into();
            assert_eq!(driver.cloud.model()["Entries"], expected, "{context}");
        } else {
            let error = result.unwrap_err().to_string();
            let named: Vec<_> = error.lines().map(str::trim).filter(|line| line.starts_with("entries[")).collect();
            assert_eq!(named, [format!("entries[2].{} is 100 in AWS", property.to_lowercase())], "{context}");
        }
    }
}

fn driver(is_set: bool) -> Driver {
    Driver::of(resource(|model| {
        let entry =
            object(model, [prop("host", Text), prop("port", Integer), prop("size", Integer), prop("weight", Integer)]);
        model.properties = vec![prop("entries", list(entry))];
        model.property_transforms = vec![
            ("entries/*/host".to_owned(), "'custom-' & Host".to_owned()),
            ("entries/*/port".to_owned(), "Port + 1".to_owned()),
        ];
        if is_set {
            model.unordered = paths(&["entries"]);
        }
    }))
}

#[test]
fn value_that_the_merge_keeps_is_not_reported_as_overwritten() {
    check("Weight", &[], true);
}

#[test]
fn overwritten_value_is_reported() {
    check("Size", &[], false);
}

#[test]
fn overwritten_value_that_its_transform_does_not_explain_is_reported() {
    check("Port", &[], false);
}

#[test]
fn ignored_input_keeps_its_live_value_in_its_own_entry() {
    check("Size", &["entries[*].size"], true);
}

#[test]
fn ignored_value_that_the_program_lacks_is_not_copied_to_another_entry() {
    check("Weight", &["entries[*].weight"], true);
}
