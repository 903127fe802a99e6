//! States whose inputs may be AWS's form of an unchanged program.

use serde_json::{Value as Json, json};

use super::allowances::Input;
use crate::support::deployment::{Deployment, History, with};
use crate::support::fake_cloud::Outcome;
use crate::support::values::props;

/// A program's value and a read that may be its form.
#[derive(Clone, Copy)]
struct Pair {
    input: Input,
    written: &'static str,
    read: &'static str,
}

impl Pair {
    fn program(self) -> Json {
        self.input.program(self.written)
    }

    async fn import(self) -> Deployment {
        let mut deployment = Deployment::imported(self.input.token(), &self.input.model(self.read)).await;
        deployment.next_run();
        deployment
    }

    /// A state whose checkpoint is the read.
    async fn stored(self, history: History) -> Deployment {
        self.input.deploy(history, self.read, self.read).await
    }
}

fn selection() -> Pair {
    let input = Input::new("Backup::BackupSelection", "BackupSelection/Resources/[]");
    Pair { input, written: r#""*""#, read: r#""arn:aws:ec2:*:*:volume/*""# }
}

fn container() -> Pair {
    let input = Input::new("ECS::TaskDefinition", "ContainerDefinitions/[]/Secrets/[]/ValueFrom");
    Pair { input, written: r#""token""#, read: r#""arn:aws:ssm:…:parameter/token""# }
}

fn service() -> Pair {
    let input = Input::new("ECS::Service", "TaskDefinition");
    Pair { input, written: r#""web""#, read: r#""arn:aws:ecs:…:task-definition/web:7""# }
}

fn tagged(program: &Json) -> Json {
    with(program, &json!({ "tags": [{ "key": "team", "value": "a" }] }))
}

#[track_caller]
fn assert_only_warns(deployment: &Deployment, program: &Json) {
    let diff = deployment.diff(program);
    assert!(diff.detailed.is_empty() && diff.replaces.is_empty(), "{program}: {diff:?}");
    assert!(diff.warnings.concat().contains("AWS has a different value for"), "{program}: {diff:?}");
}

#[tokio::test]
async fn import_and_go_refresh_cause_no_replacement_and_no_rollout() {
    for pair in [selection(), container(), service()] {
        for mut deployment in [pair.import().await, pair.stored(History::Switched).await] {
            assert_only_warns(&deployment, &pair.program());
            assert_eq!(deployment.plan(&pair.input.program(r#""other""#)).len(), 1);

            deployment.update(&pair.program()).await.unwrap();
            deployment.refresh().await;
            assert_eq!(deployment.cloud.patches(), [] as [Json; 0]);
            assert_eq!(deployment.plan(&pair.program()), [] as [&str; 0]);
            assert_eq!(deployment.take_warnings(), "");
        }
    }
}

#[tokio::test]
async fn imported_elements_may_have_defaults_and_another_order() {
    let live = |name: &str| json!({ "Name": name, "Cpu": 0, "Links": [format!("arn:aws:ecs:::{name}")] });
    let task =
        Deployment::imported("ecs:TaskDefinition", &json!({ "ContainerDefinitions": [live("b"), live("a")] })).await;

    let own = |name: &str| json!({ "name": name, "links": [name] });
    assert_only_warns(&task, &json!({ "containerDefinitions": [own("a"), own("b")] }));
}

#[tokio::test]
async fn proven_edit_is_applied() {
    for pair in [selection(), container(), service()] {
        for history in [History::Created, History::Imported] {
            assert!(pair.input.applies(&mut pair.stored(history).await, pair.written).await, "{}", pair.written);
        }
    }
}

#[tokio::test]
async fn edit_that_only_the_engine_has_stored_updates_but_does_not_replace() {
    for pair in [selection(), container()] {
        let mut deployment = pair.stored(History::Created).await;
        deployment.engine_inputs = Some(props(pair.program()));
        assert_only_warns(&deployment, &pair.program());
    }

    let mut deployment = service().stored(History::Created).await;
    deployment.engine_inputs = Some(props(service().program()));
    assert_eq!(deployment.plan(&service().program()), ["Update taskDefinition"]);
}

#[tokio::test]
async fn failed_write_does_not_turn_a_kept_value_into_an_edit() {
    for pair in [container(), service()] {
        for mut deployment in [pair.import().await, pair.stored(History::Switched).await] {
            let program = tagged(&pair.program());
            deployment.cloud.with(|script| script.outcome = Outcome::FailsAfterEffect);
            deployment.update(&program).await.unwrap_err();

            assert_eq!(deployment.plan(&program), [] as [&str; 0]);
            let model = deployment.update(&program).await.unwrap();
            assert_eq!(with(&model, &json!({ "Tags": null })), pair.input.model(pair.read));
        }
    }
}

#[tokio::test]
async fn after_a_failed_write_only_a_new_edit_replaces() {
    let pair = container();
    let mut task = pair.stored(History::Created).await;
    task.cloud.with(|script| script.outcome = Outcome::FailsAfterEffect);
    task.update(&tagged(&pair.input.program(pair.read))).await.unwrap_err();
    let program = tagged(&pair.program());
    assert_eq!(task.diff(&program).replaces, ["containerDefinitions"]);

    task.engine_inputs = Some(props(program.clone()));
    assert_only_warns(&task, &program);
}

#[tokio::test]
async fn one_update_settles_a_name_without_a_row_but_not_a_wildcard() {
    let input = Input::new("SSM::Parameter", "Value");
    for (written, read, is_form) in
        [(r#""reports""#, r#""arn:aws:s3:::reports""#, true), (r#""arn:aws:s3:::reports/*""#, r#""*""#, false)]
    {
        let pair = Pair { input, written, read };
        for mut deployment in [pair.import().await, pair.stored(History::Switched).await] {
            deployment.cloud.with(|script| script.outcome = Outcome::IsIgnored);
            assert!(input.applies(&mut deployment, written).await);
            let warning =
                if is_form { "again returns a value for value that differs" } else { "may have ignored the value" };
            assert!(deployment.take_warnings().contains(warning), "{written}");

            deployment.refresh().await;
            assert_eq!(deployment.plan(&pair.program()).is_empty(), is_form, "{written}");
        }
    }
}
