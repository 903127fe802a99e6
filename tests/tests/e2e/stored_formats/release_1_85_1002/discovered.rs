//! Continues a discovered project whose second import skipped a queue that the program has again.

use std::fs;

use super::super::release::{assert_contains, steps};
use super::RELEASE;

const FILTERS: [&str; 3] = ["--discover", "--type", "logs:LogGroup,ssm:Parameter,sns:Topic,sqs:Queue"];

mod slow {
    use super::*;

    #[test]
    fn guard_holds_until_the_next_import_and_a_conversion_keeps_names_and_config_keys() {
        let cloud = RELEASE.cloud("discovered");
        let sandbox = RELEASE.open_project("discovered", &cloud);
        let output = sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap();
        assert!(!output.ok);
        assert_contains(&output.all(), "this discovered resource was skipped by the import");

        let import = ["import", "--from", "cloudformation", "--generate-code=false", "--yes", "--skip-preview", "--"];
        let output = sandbox.succeed(&[&import[..], &FILTERS].concat()).unwrap().all();
        assert_contains(&output, "1 imported");
        assert!(!output.contains("AWS has changed"), "{output}");

        // The stack's config is not edited, so the preview fails if the new program has another key.
        fs::remove_file(sandbox.program().join("Main.yaml")).unwrap();
        let convert = ["convert", "--from", "cloudformation", "--language", "yaml", "--out", ".", "--", "--force"];
        sandbox.succeed(&[&convert[..], &FILTERS].concat()).unwrap();
        assert_eq!(steps(&sandbox), [""; 0]);
        assert_eq!(cloud.mutations().unwrap().len(), 0);
    }
}
