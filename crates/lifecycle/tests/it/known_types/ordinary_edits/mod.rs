//! Everyday edits that AWS would reject, repeat or undo if the handler got its own read and every write-only input.
//!
//! Programs and edits use CloudFormation names, so that they compare with the model. Edits are JSON merge patches.

use serde_json::{Value as Json, json};

use super::{json_of, outputs, resource};
use crate::support::deployment::{Deployment, with};
use crate::support::handler::without;

mod copies;
mod refused_reads;
mod resent_inputs;
mod units;

/// The provider that has written the state.
#[derive(Debug, Clone, Copy)]
enum Writer {
    Rust,
    Go,
}

const WRITERS: [Writer; 2] = [Writer::Rust, Writer::Go];

#[derive(Clone)]
struct Case {
    token: &'static str,
    program: Json,
    /// The changes that AWS makes in a read of the program.
    filled: Json,
    /// The changes that someone makes after the deployment.
    drift: Json,
}

fn case(token: &'static str, program: Json) -> Case {
    Case { token, program, filled: json!({}), drift: json!({}) }
}

fn tag() -> Json {
    json!({"Tags": [{"Key": "team", "Value": "shop"}]})
}

impl Case {
    fn filled(self, filled: Json) -> Self {
        Self { filled, ..self }
    }

    fn drifted(self, drift: Json) -> Self {
        Self { drift, ..self }
    }

    /// The same resource with a program that has these changes.
    fn setting(&self, inputs: Json) -> Self {
        Self { program: with(&self.program, &inputs), ..self.clone() }
    }

    /// The edited program under SDK names.
    fn edited(&self, edit: &Json) -> Json {
        json_of(outputs(resource(self.token), &with(&self.program, edit)))
    }

    fn read(&self) -> Json {
        let resource = resource(self.token);
        with(&without(&self.program, resource, resource.write_only()), &self.filled)
    }

    async fn deployed(&self, writer: Writer) -> Deployment {
        let program = self.edited(&json!({}));
        let mut deployment = match writer {
            Writer::Rust => Deployment::created(self.token, &program, &self.read()).await,
            Writer::Go => Deployment::from_go(self.token, &program, self.read()),
        };
        deployment.aws().model = Some(with(&self.read(), &self.drift));
        deployment.aws().resource = Some(resource(self.token));
        deployment.next_run();
        deployment
    }

    /// Asserts that the handler gets the read with the `edit` and these other changes, in one request.
    async fn sends(&self, edit: Json, others: Json) {
        for writer in WRITERS {
            let mut deployment = self.deployed(writer).await;
            let expected = with(&with(&deployment.model(), &edit), &others);
            let sent = deployment.update(&self.edited(&edit)).await.map_err(|failure| format!("{failure:?}"));
            assert_eq!(sent, Ok(expected), "{} {edit} {writer:?}", self.token);
            assert_eq!(deployment.cloud.patches().len(), 1, "{} {edit} {writer:?}", self.token);
        }
    }

    async fn sends_only(&self, edit: Json) {
        self.sends(edit, json!({})).await;
    }

    /// The same as [`Self::sends`] for the program that an import prints.
    async fn sends_after_import(&self, edit: Json, others: Json) {
        let mut deployment = Deployment::imported(self.token, &self.read()).await;
        let program = with(&json_of(deployment.inputs()), &json_of(outputs(resource(self.token), &edit)));
        let expected = with(&with(&self.read(), &edit), &others);
        assert_eq!(deployment.update(&program).await.unwrap(), expected, "{} {edit}", self.token);
    }
}
