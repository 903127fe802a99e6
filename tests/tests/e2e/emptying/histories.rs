//! Random histories of two buckets in the real engine. Before each command, someone writes an object into every bucket.
//!
//! `EMPTYING_HISTORIES` and `EMPTYING_SEED` select more or other histories.

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::random::Random;
use tests::harness::sandbox::Sandbox;

const STEPS: usize = 6;

#[derive(Clone, Default)]
struct Node {
    label: String,
    name: usize,
    force_destroy: Option<bool>,
    /// Changes an input that Cloud Control updates.
    revision: usize,
    options: serde_json::Map<String, Json>,
}

impl Node {
    fn edit(&mut self, random: &mut Random) {
        self.options.retain(|option, _| option == "deleteBeforeReplace");
        match random.below(9) {
            0..=2 => self.force_destroy = [None, Some(false), Some(true), Some(true)][random.below(4)],
            3 | 4 => self.name = random.below(3),
            5 => self.revision += 1,
            6 => drop(self.options.insert("deleteBeforeReplace".into(), true.into())),
            _ => {
                let aliases = json!([{"name": self.label}]);
                self.label.push('x');
                match random.below(3) {
                    0 => self.options.extend([("aliases".to_owned(), aliases)]),
                    // Another entry takes the bucket over, without the input.
                    1 => {
                        (self.force_destroy, self.options) =
                            (None, [("import".to_owned(), self.bucket().into())].into_iter().collect())
                    }
                    _ => {}
                }
            }
        }
    }

    fn bucket(&self) -> String {
        format!("bucket{}", self.name)
    }

    fn declaration(&self) -> (String, Json) {
        let tags = json!([{"key": "revision", "value": self.revision.to_string()}]);
        let properties = json!({"bucketName": self.bucket(), "forceDestroy": self.force_destroy, "tags": tags});
        (self.label.clone(), json!({"type": "aws-native:s3:Bucket", "properties": properties, "options": self.options}))
    }
}

/// Runs one history, and returns how often a bucket was emptied, and how often a delete spared one.
fn run(random: &mut Random) -> (usize, usize) {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_text("name: buckets\nruntime: yaml\n", cloud.url()).unwrap();
    let node =
        |name| Node { label: format!("r{name}"), name, force_destroy: Some(random.below(2) == 0), ..Node::default() };
    let (mut nodes, mut transcript, mut counts) = ([0, 1].map(node), String::new(), (0, 0));
    for step in 0..STEPS {
        let (slot, previous) = (random.below(2), nodes.clone());
        (0..=random.below(2)).filter(|_| step > 0).for_each(|_| nodes[slot].edit(random));
        let resources = Json::from_iter(nodes.iter().map(Node::declaration));
        sandbox.write_program(&format!("name: buckets\nruntime: yaml\nresources: {resources}\n")).unwrap();
        let replaced = format!("**::{}", nodes[slot].label);
        let command = match random.below(8) {
            _ if step == STEPS - 1 => vec!["destroy", "--continue-on-error"],
            0 => vec!["up", "--refresh"],
            1 if step > 0 => vec!["up", "--replace", &replaced],
            // With this flag, the engine never answers a registration whose delete before the replacement has failed.
            2 if nodes.iter().all(|node| !node.options.contains_key("deleteBeforeReplace")) => {
                vec!["up", "--continue-on-error"]
            }
            _ => vec!["up"],
        };
        cloud.clear_rules().unwrap();
        if random.below(4) == 0 {
            let (operation, left) =
                [("create", "everything"), ("update", "nothing"), ("delete", "nothing")][random.below(3)];
            let fail = json!({"fail": {"code": "AccessDenied", "left": left}});
            cloud.rule(&json!({"when": {"operation": operation, "times": 1}, "then": fail})).unwrap();
            transcript += &format!("the {operation} fails\n");
        }
        let buckets = Vec::from_iter(cloud.resources("AWS::S3::Bucket").unwrap().into_iter().map(|(id, _)| id));
        let object = |bucket: &str| format!("{}/{bucket}/foreign{step}", cloud.url());
        buckets.iter().for_each(|bucket| drop(ureq::put(object(bucket)).send("data").unwrap()));
        let state = sandbox.state().unwrap();
        cloud.clear_log().unwrap();
        let output = sandbox.run(&[&command[..], &["--yes", "--skip-preview"]].concat()).unwrap();
        transcript += &format!("{resources}\n{command:?}\n{}\n", output.all());
        for bucket in buckets.iter().filter(|bucket| ureq::get(object(bucket)).call().is_err()) {
            let requests = |entry: &Json| entry["id"] == **bucket && entry["inputs"]["forceDestroy"] == true;
            assert!(state.iter().any(requests), "{bucket} was emptied without the input:\n{transcript}");
            let is_imported = |node: &Node| node.options.get("import").is_some_and(|id| id == bucket);
            assert!(
                !(output.ok && command[0] == "up" && nodes.iter().any(is_imported)),
                "{bucket} was imported and emptied:\n{transcript}"
            );
            counts.0 += 1;
        }
        counts.1 += usize::from(output.all().contains(super::NOT_EMPTY));
        if !output.ok && random.below(2) == 0 {
            nodes = previous;
        }
    }
    counts
}

mod slow {
    use super::*;

    #[test]
    #[allow(clippy::disallowed_methods, reason = "the test's own settings")]
    fn bucket_without_the_input_is_never_emptied() {
        let setting = |name, default| std::env::var(name).map_or(default, |value: String| value.parse().unwrap());
        let mut random = Random::new(setting("EMPTYING_SEED", 1));
        let counts = Vec::from_iter((0..setting("EMPTYING_HISTORIES", 4)).map(|_| run(&mut random)));
        let (emptied, spared): (usize, usize) =
            (counts.iter().map(|it| it.0).sum(), counts.iter().map(|it| it.1).sum());
        println!("{} histories: {emptied} buckets were emptied, and {spared} commands spared one", counts.len());
        assert!(emptied > 0 && spared > 0);
    }
}
