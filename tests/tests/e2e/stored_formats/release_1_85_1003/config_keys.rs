//! Continues converted projects whose import stored the withheld values as config.

use std::fs;

use tests::harness::cloud::Cloud;

use super::super::release::steps;
use super::RELEASE;

/// A preview fails if the program reads a key that the stack's config lacks.
fn check(folder: &str, cloud: &Cloud, source: &[&str]) {
    let sandbox = RELEASE.open_project(folder, cloud);

    // An import into another stack stores the values under the keys of the release's program.
    sandbox.succeed(&["stack", "init", "next"]).unwrap();
    let import = ["import", "--from", "cloudformation", "--generate-code=false", "--yes", "--skip-preview"];
    sandbox.succeed(&[&import[..], &["--", "--config-stack", "next"], source].concat()).unwrap();
    sandbox.up().unwrap();

    // A new program reads the keys that the release's import stored.
    sandbox.succeed(&["stack", "select", "dev"]).unwrap();
    fs::remove_file(sandbox.program().join("Main.yaml")).unwrap();
    let convert = ["convert", "--from", "cloudformation", "--language", "yaml", "--out", ".", "--", "--force"];
    sandbox.succeed(&[&convert[..], source].concat()).unwrap();
    assert_eq!(steps(&sandbox), [""; 0]);
    assert_eq!(cloud.mutations().unwrap().len(), 0);
}

mod slow {
    use super::*;

    #[test]
    fn discovery_keeps_its_config_keys() {
        check("discovered", &RELEASE.cloud("discovered"), &["--discover", "--type", "ecs:TaskDefinition"]);
    }

    #[test]
    fn adoption_keeps_its_config_keys() {
        let cloud = RELEASE.cloud("adopted");
        let url = format!("{}/_emu/stacks?account=123456789012&region=eu-west-1", cloud.url());
        ureq::put(url).send_json(RELEASE.json("adopted/stacks.json")).unwrap();
        check("adopted", &cloud, &["--stack", "shop"]);
    }
}
