//! Measures how long a Pulumi command takes to show the cause of an ordinary mistake, and to fail.
//!
//! The runs start one after another, each when the previous one has shown its cause, so only their waits overlap.

use std::path::Path;
use std::thread::{Scope, ScopedJoinHandle};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use serde_json::json;

use super::programs;
use super::stack::Stack;
use crate::harness::engine::Engine;

const SAMPLE_INTERVAL: Duration = Duration::from_millis(10);
/// The share of its duration after which a handler fails. Like a rejection by a service, that comes before the emulator
/// reports a generated identifier, which would prevent the retries.
const FAILS_AT: f64 = 0.25;

/// A program, and the handler that always fails on it.
#[derive(Debug, Clone, Copy)]
pub struct Mistake {
    name: &'static str,
    /// Tokens and properties. Names are explicit, so that each provider meets the same handler durations.
    resources: &'static [(&'static str, &'static str)],
    /// Whether a delete fails, instead of a create.
    is_delete: bool,
    type_name: &'static str,
    code: &'static str,
    /// AWS's message, all of which must be shown.
    message: &'static str,
}

const LOG_GROUP: (&str, &str) = ("logs:LogGroup", "logGroupName: app");

/// Those that are retried longest come first, so that the others run during their waits.
pub const MISTAKES: [Mistake; 5] = [
    Mistake {
        name: "A function's role is mistyped",
        resources: &[(
            "lambda:Function",
            "functionName: app, role: 'arn:aws:iam::123456789012:role/hnadler', runtime: nodejs22.x, \
             handler: index.run, code: { zipFile: 'exports.run = () => 1' }",
        )],
        is_delete: false,
        type_name: "AWS::Lambda::Function",
        code: "InvalidRequest",
        message: "The role defined for the function cannot be assumed by Lambda.",
    },
    Mistake {
        name: "A handler reports an input as an internal error",
        resources: &[(
            "cloudfront:OriginAccessControl",
            "originAccessControlConfig: \
             { name: app, originAccessControlOriginType: s3, signingBehavior: always, signingProtocol: sigv4 }",
        )],
        is_delete: false,
        type_name: "AWS::CloudFront::OriginAccessControl",
        code: "ServiceInternalError",
        message: "Internal error reported from downstream service during operation \
                  'AWS::CloudFront::OriginAccessControl'.",
    },
    Mistake {
        name: "Another stack still uses a subnet, in a destroy",
        // The provider retries this only after it has deleted something else.
        resources: &[("ec2:Subnet", "vpcId: vpc-0123456789abcdef0, cidrBlock: 10.0.0.0/24"), LOG_GROUP],
        is_delete: true,
        type_name: "AWS::EC2::Subnet",
        code: "InvalidRequest",
        message: "The subnet 'subnet-0123456789abcdef0' has dependencies and cannot be deleted.",
    },
    Mistake {
        name: "A bucket notifies a mistyped queue",
        resources: &[(
            "s3:Bucket",
            "bucketName: uploads, notificationConfiguration: { queueConfigurations: \
             [{ event: 's3:ObjectCreated:*', queue: 'arn:aws:sqs:eu-west-1:123456789012:uplaods' }] }",
        )],
        is_delete: false,
        type_name: "AWS::S3::Bucket",
        code: "InvalidRequest",
        message: "Unable to validate the following destination configurations",
    },
    Mistake {
        name: "A permissions boundary denies the caller, after a new role",
        resources: &[
            ("iam:Role", "roleName: app, assumeRolePolicyDocument: { Version: '2012-10-17', Statement: [] }"),
            LOG_GROUP,
        ],
        is_delete: false,
        type_name: "AWS::Logs::LogGroup",
        code: "AccessDenied",
        message: "User: arn:aws:iam::123456789012:user/emulator is not authorized to perform: logs:CreateLogGroup \
                  because no permissions boundary allows the logs:CreateLogGroup action",
    },
];

/// The results of one mistake.
#[derive(Debug, Clone)]
pub struct Outcome {
    /// A description of the mistake.
    pub name: &'static str,
    /// The run of each provider.
    pub providers: Vec<Failure>,
}

/// One failed command. Times are in seconds since its start.
#[derive(Debug, Clone, Copy)]
pub struct Failure {
    /// The time until the engine printed AWS's message.
    pub cause: f64,
    /// The time until the engine exited.
    pub end: f64,
    /// The number of times that the handler failed.
    pub attempts: usize,
}

/// Runs each mistake with each provider.
///
/// A run starts when the previous one has shown its cause. After that a run only waits and retries, which needs almost no
/// CPU, so the waits overlap without delaying the next cause.
pub fn compare(mistakes: &[Mistake], providers: &[impl AsRef<Path>]) -> Result<Vec<Outcome>> {
    std::thread::scope(|scope| {
        let mut running = Vec::new();
        for mistake in mistakes {
            let runs = providers.iter().map(|provider| mistake.start(provider.as_ref(), scope));
            running.push((mistake.name, runs.collect::<Result<Vec<_>>>().context(mistake.name)?));
        }
        let mut outcomes = Vec::new();
        for (name, runs) in running {
            let failures = runs.into_iter().map(|run| run.join().ok().context("the run's thread panicked")?);
            outcomes.push(Outcome { name, providers: failures.collect::<Result<_>>().context(name)? });
        }
        Ok(outcomes)
    })
}

impl Mistake {
    /// Runs the command until it shows the cause, and leaves the rest to a thread.
    fn start<'scope>(
        self,
        provider: &Path,
        scope: &'scope Scope<'scope, '_>,
    ) -> Result<ScopedJoinHandle<'scope, Result<Failure>>> {
        let stack = self.stack(provider)?;
        let command = if self.is_delete { "destroy" } else { "up" };
        let started = Instant::now();
        let mut engine = Engine::start(&stack.sandbox, &[command, "--yes", "--skip-preview"])?;
        wait_for(self.message, &mut engine).with_context(|| format!("running {}", provider.display()))?;
        let cause = started.elapsed().as_secs_f64();
        Ok(scope.spawn(move || {
            let output = engine.wait()?;
            let end = started.elapsed().as_secs_f64();
            ensure!(!output.ok, "expected pulumi {command} to fail:\n{}", output.all());
            Ok(Failure { cause, end, attempts: stack.failed_handlers()? })
        }))
    }

    fn stack(self, provider: &Path) -> Result<Stack> {
        let program = programs::sequence(self.resources);
        let stack = Stack::new(provider, &program, &json!({"extends": "realistic"}), self.resources.len(), true)?;
        if self.is_delete {
            stack.measure("up")?;
        }
        let operation = if self.is_delete { "delete" } else { "create" };
        stack.cloud.rule(&json!({
            "when": {"operation": operation, "type": self.type_name},
            "then": {"fail": {"code": self.code, "message": self.message, "service": true, "at": FAILS_AT}},
        }))?;
        Ok(stack)
    }
}

/// Returns as soon as the engine has printed `message`, and fails if it exits without it.
fn wait_for(message: &str, engine: &mut Engine) -> Result<()> {
    loop {
        let is_running = engine.progress()?.is_some();
        let printed = engine.printed()?;
        if printed.contains(message) {
            return Ok(());
        }
        ensure!(is_running, "pulumi exited without showing {message:?}:\n{printed}");
        std::thread::park_timeout(SAMPLE_INTERVAL);
    }
}
