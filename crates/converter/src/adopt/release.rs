//! Writes the script that deletes a stack and keeps its resources. The converter never runs it.

use std::collections::BTreeSet;

use super::deployed::{Deployed, url_suffix};
use super::retain::{self, FILE, MAX_BODY_BYTES};
use crate::diagnostic::{Diagnostics, warning};
use crate::stack_config::IMPORT_COMMAND;
use crate::template::Stack;
use crate::translate::Project;

const DIRECTORY: &str = "release";
/// Lists the words that the script refuses to deploy. They are not in the script, which a warning prints.
const MASKED_WORDS: &str = "masked-words.txt";
/// Stands for the user's bucket in a `TemplateURL`. No bucket has this name, so a template that still has it fails.
const BUCKET_MARKER: &str = "PULUMI-RELEASE-BUCKET";
/// The length of a time in ISO 8601 up to the seconds. The AWS CLI reformats the rest.
const TIME_PREFIX_LENGTH: usize = 19;

const CHECKS: &str = r#"fail() { echo "$1" >&2; exit 1; }
retains() {
  test "$(cfn get-template --stack-name "$1" --template-stage Processed --output text \
    --query "length(values(TemplateBody.Resources)[?DeletionPolicy != 'Retain'])")" = 0
}
unchanged() {
  time=$(cfn describe-stacks --stack-name "$1" --output text --query 'Stacks[0].LastUpdatedTime || Stacks[0].CreationTime')
  case $time in "$2"*) ;; *) fail "$1 was updated after the conversion; convert it again" ;; esac
}"#;

/// An update resolves `{{resolve:ssm:…}}` again, so even an unchanged template can replace a resource.
const NO_REPLACEMENT: &str = concat!(
    r#"{"Statement":[{"Effect":"Allow","Action":"Update:*","Principal":"*","Resource":"*"},"#,
    r#"{"Effect":"Deny","Action":["Update:Replace","Update:Delete"],"Principal":"*","Resource":"*"}]}"#,
);

/// A stack with its retaining template.
struct Step<'a> {
    stack: &'a Deployed,
    /// Relative to the script.
    path: String,
    template: String,
}

/// Returns the retaining templates and the script, and shows the script and the import command in warnings.
/// `ids` are strings that the state has after the import, best first. `masked` are words that may have lost characters.
pub(super) fn files(
    stack: &Stack,
    root: &Deployed,
    (profile, ids, masked): (Option<&str>, &[String], &BTreeSet<String>),
    diagnostics: &mut Diagnostics,
) -> Project {
    let account = root.description.account();
    let host = format!("https://s3.{}.{}", account.region, url_suffix(&account));
    let mut steps = Vec::new();
    collect(stack, root, &format!("{host}/{BUCKET_MARKER}/{}", key_prefix(root)), "", &mut steps);
    let needs_bucket = steps.len() > 1 || steps.iter().any(|step| step.template.len() > MAX_BODY_BYTES);
    let mut preconditions = preconditions(root, ids);
    preconditions.extend((!masked.is_empty()).then(|| masked_check(&steps)));
    let commands = script(root, &steps, needs_bucket.then_some(&host), profile, &preconditions);

    let usage = format!("sh {DIRECTORY}/release.sh{}", if needs_bucket { " BUCKET" } else { "" });
    diagnostics.report(warning(
        &root.template.at,
        format!("CloudFormation manages the resources of `{}` until you release them", root.description.name),
        format!("after `pulumi import` and `pulumi up`, run `{usage}`, which contains these commands:\n\n{commands}"),
    ));

    let mut import = format!("--stack {} --region {}", quote(&root.description.name), quote(&account.region));
    import.extend(profile.map(|profile| format!(" --profile {}", quote(profile))));
    diagnostics.conclude(warning(
        &root.template.at,
        "the resources must be imported before the first `pulumi up`",
        format!("replace STACK with the name of your Pulumi stack, and run `{IMPORT_COMMAND} {import}`"),
    ));

    let mut files: Project =
        steps.into_iter().map(|step| (format!("{DIRECTORY}/{}", step.path), step.template)).collect();
    files.insert(format!("{DIRECTORY}/release.sh"), format!("#!/bin/sh\n{commands}"));
    if !masked.is_empty() {
        files.insert(format!("{DIRECTORY}/{MASKED_WORDS}"), masked.iter().flat_map(|word| [word, "\n"]).collect());
    }
    files
}

/// Returns the command that stops the script while a template has a word that may have lost characters.
fn masked_check(steps: &[Step<'_>]) -> String {
    let templates = Vec::from_iter(steps.iter().map(|step| quote(&step.path))).join(" ");
    format!(
        r#"words=$(cat {MASKED_WORDS} 2>/dev/null | tr -d '\r' | grep .) || true
if test -n "$words" && grep -l -F -e "$words" {templates} >&2; then
  fail 'the templates above have a word of {MASKED_WORDS}, whose ? may stand for a character outside ASCII; correct them, or delete each word that is right from that file'
fi"#
    )
}

/// Lists the stacks in the order of deletion: a parent first, and a stack before the siblings that it depends on.
fn collect<'a>(stack: &Stack, deployed: &'a Deployed, url: &str, directory: &str, steps: &mut Vec<Step<'a>>) {
    steps.push(Step { stack: deployed, path: format!("{directory}{FILE}"), template: retain::template(deployed, url) });
    for name in stack.template.resources.iter().rev().map(|resource| &resource.name) {
        if let Some((stack, deployed)) = stack.nested.get(name).zip(deployed.nested.get(name)) {
            collect(stack, deployed, &format!("{url}/{name}"), &format!("{directory}{name}/"), steps);
        }
    }
}

/// Returns the commands that stop the script before its first change: the import needs the stack, and an export in use
/// would fail the deletion after termination protection is off.
fn preconditions(root: &Deployed, ids: &[String]) -> Vec<String> {
    let mut lines = Vec::new();
    // JSON may escape other characters.
    let is_plain = |id: &&String| id.chars().all(|it| it.is_ascii_alphanumeric() || "-_./:|".contains(it));
    lines.extend(ids.iter().find(is_plain).map(|id| {
        format!(
            r#"if test -z "${{SKIP_IMPORT_CHECK-}}"; then
  command -v pulumi >/dev/null || fail 'cannot check the import; put pulumi on PATH, or set SKIP_IMPORT_CHECK=1'
  pulumi stack export --non-interactive | grep -F -e {} >/dev/null ||
    fail 'the selected Pulumi stack lacks the resources; import them first, or set SKIP_IMPORT_CHECK=1'
fi"#,
            quote(&format!("\"{id}\""))
        )
    }));

    let stacks = root.tree();
    let exports: Vec<_> = stacks.iter().flat_map(|stack| &stack.description.exports).map(|name| quote(name)).collect();
    let own: String = stacks.iter().map(|stack| format!(" -e {}", quote(&stack.description.name))).collect();
    lines.extend((!exports.is_empty()).then(|| {
        format!(
            r#"for export in {}; do
  if cfn list-imports --export-name "$export" --query Imports --output text 2>/dev/null |
    tr '\t' '\n' | grep -vxF -e '' -e None{own} >&2; then
    fail "the stacks above import $export; migrate them first"
  fi
done"#,
            exports.join(" ")
        )
    }));
    lines
}

/// `s3_host` is set if the templates are passed through a bucket.
fn script(
    root: &Deployed,
    steps: &[Step<'_>],
    s3_host: Option<&String>,
    profile: Option<&str>,
    preconditions: &[String],
) -> String {
    let mut options = format!("--region {}", quote(&root.description.account().region));
    options.extend(profile.map(|profile| format!(" --profile {}", quote(profile))));
    let mut lines = vec![
        "# Deletes a CloudFormation stack and keeps its resources. A failed step stops the script.".to_owned(),
        "set -eu".to_owned(),
        r#"cd "$(dirname "$0")""#.to_owned(),
        "export AWS_CLI_FILE_ENCODING=UTF-8 AWS_PAGER=".to_owned(),
        format!(r#"cfn() {{ aws cloudformation "$@" {options}; }}"#),
        CHECKS.to_owned(),
    ];
    lines.extend_from_slice(preconditions);
    let mut source = format!("--template-body file://{FILE}");
    if let Some(host) = s3_host {
        let prefix = quote(&key_prefix(root));
        lines.push(format!(
            r#"bucket=${{1:?pass an S3 bucket in the region of the stack, for the templates}}
upload() {{
  text=$(sed "s|{BUCKET_MARKER}|$bucket|g" "$1")
  printf '%s' "$text" | aws s3 cp - "s3://$bucket/"{prefix}"/$1" {options}
}}"#
        ));
        source = format!(r#"--template-url {}"/$bucket/"{prefix}/{FILE}"#, quote(host));
    }
    let ids: Vec<String> = steps.iter().map(|step| quote(&step.stack.description.id)).collect();
    lines.push(format!("all_retain() {{\n  retains {}\n}}", ids.join(" &&\n    retains ")));

    lines.push("\n# Retain every resource. The temporary stack policy rejects a replacement.".to_owned());
    // The query fails for a template in YAML, which is then not the retaining one.
    lines.push("if ! all_retain 2>/dev/null; then".to_owned());
    for (step, id) in steps.iter().zip(&ids) {
        let time = step.stack.description.changed_at.as_ref().and_then(|time| time.get(..TIME_PREFIX_LENGTH));
        lines.extend(time.map(|time| format!("  unchanged {id} {}", quote(time))));
    }
    lines.extend(steps.iter().filter(|_| s3_host.is_some()).map(|step| format!("  upload {}", quote(&step.path))));
    let root_id = quote(&root.description.id);
    lines.push(update(root, &source));
    lines.push(format!("  cfn wait stack-update-complete --stack-name {root_id}\nfi"));
    lines.push("all_retain || fail 'not every resource is retained, so no stack was deleted'".to_owned());

    lines.push("\n# Delete each stack. A nested one is retained by its parent, and follows it.".to_owned());
    if root.description.is_protected {
        lines.push(format!(
            "cfn update-termination-protection --no-enable-termination-protection --stack-name {root_id}"
        ));
    }
    for id in &ids {
        lines.push(format!("cfn delete-stack --stack-name {id}\ncfn wait stack-delete-complete --stack-name {id}"));
    }
    lines.join("\n") + "\n"
}

fn update(root: &Deployed, source: &str) -> String {
    let description = &root.description;
    let mut lines = vec![
        format!("  cfn update-stack --stack-name {}", quote(&description.id)),
        source.to_owned(),
        "--capabilities CAPABILITY_IAM CAPABILITY_NAMED_IAM CAPABILITY_AUTO_EXPAND".to_owned(),
        format!("--stack-policy-during-update-body '{NO_REPLACEMENT}'"),
    ];
    // A pinned parameter takes its new default. Its previous value is the name of the SSM parameter.
    let unpinned = description.parameters.keys().filter(|name| !description.resolved.contains_key(*name));
    for (index, name) in unpinned.enumerate() {
        let option = if index == 0 { "--parameters" } else { " " };
        lines.push(format!("{option} {}", quote(&format!("ParameterKey={name},UsePreviousValue=true"))));
    }
    lines.join(" \\\n    ")
}

fn key_prefix(root: &Deployed) -> String {
    format!("pulumi-release/{}", root.description.name)
}

fn quote(text: &str) -> String {
    // Quoting fails only for a NUL, which no argument can contain.
    shlex::try_quote(&text.replace('\0', "")).map(String::from).unwrap_or_default()
}

#[cfg(test)]
#[allow(clippy::disallowed_methods, reason = "the tests run the script with a stub of the AWS CLI")]
mod tests {
    use std::process::Command;

    use super::*;
    use crate::adopt::parameters;

    const QUEUE: &str = "Resources: {Queue: {Type: AWS::SQS::Queue}}";
    /// Logs each call. The stacks retain their resources after an update, unless `$UPDATE_IS_LOST` is set.
    const AWS_STUB: &str = r#"aws() {
  printf '%s\n' "$*" >> "$LOG"
  case $2 in
    "$FAILING") return 1 ;;
    cp) cat >> "$LOG.s3" ;;
    describe-stacks) echo "$CHANGED_AT" ;;
    list-imports) printf '%s\n' "$IMPORTERS" ;;
    get-template) if grep -q update-stack "$LOG" && test -z "$UPDATE_IS_LOST"; then echo 0; else echo 1; fi ;;
  esac
}
pulumi() { echo "{\"id\": \"$IMPORTED\"}"; }
cd "$(dirname "$0")" && eval "${BEFORE-}"
. "$0""#;

    struct Run {
        succeeded: bool,
        calls: Vec<String>,
        uploaded: String,
    }

    impl Run {
        /// Returns the command and the stack or object of each call that changes something.
        fn changes(&self) -> Vec<String> {
            let calls = self.calls.iter().map(|call| call.split(' ').collect::<Vec<_>>());
            let changes =
                calls.filter(|words| !["get-template", "describe-stacks", "list-imports", "wait"].contains(&words[1]));
            let target = |words: &[&str]| words.iter().find(|word| word.contains(':')).unwrap().replace(ARN, "");
            changes.map(|words| format!("{} {}", words[1], target(&words))).collect()
        }
    }

    const ARN: &str = "arn:aws:cloudformation:eu-west-1:111122223333:stack/";

    fn run(root: &Deployed, environment: &[(&str, &str)]) -> Run {
        let (directory, mut diagnostics) = (tempfile::tempdir().unwrap(), Diagnostics::default());
        let stack = parameters::parse(root, &mut diagnostics);
        let (ids, masked) = (["a<b", "queue-1"].map(String::from), ["Gr??e", "J?rg"].map(String::from).into());
        for (path, text) in files(&stack, root, (Some("it's $HOME"), &ids, &masked), &mut diagnostics) {
            let path = directory.path().join(path);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, text).unwrap();
        }
        let log = directory.path().join("log");
        let output = Command::new("sh")
            .args(["-c", AWS_STUB])
            .arg(directory.path().join("release/release.sh"))
            .arg("my-bucket")
            .envs([("FAILING", ""), ("UPDATE_IS_LOST", ""), ("CHANGED_AT", "2026-01-02T03:04:05.678000+00:00")])
            .envs([("IMPORTED", "queue-1"), ("IMPORTERS", "shop")])
            .envs(environment.iter().copied())
            .env("LOG", &log)
            .output()
            .unwrap();
        Run {
            succeeded: output.status.success(),
            calls: std::fs::read_to_string(&log).unwrap_or_default().lines().map(str::to_owned).collect(),
            uploaded: std::fs::read_to_string(log.with_extension("s3")).unwrap_or_default(),
        }
    }

    fn shop() -> Deployed {
        let mut stack = Deployed::example("shop", QUEUE);
        stack.description.is_protected = true;
        stack.description.exports = vec!["shop-queue".to_owned()];
        stack.description.changed_at = Some("2026-01-02T03:04:05.678Z".to_owned());
        stack.description.parameters =
            ["Image", "Password", "Size"].map(|name| (name.to_owned(), "*".to_owned())).into();
        stack.description.resolved.insert("Image".to_owned(), "ami-1".to_owned());
        stack
    }

    #[test]
    fn stack_is_updated_then_unprotected_then_deleted() {
        let run = run(&shop(), &[]);
        assert!(run.succeeded);
        assert_eq!(
            run.changes(),
            ["update-stack shop/1", "update-termination-protection shop/1", "delete-stack shop/1"]
        );
        assert!(run.calls.iter().all(|call| call.ends_with(" --region eu-west-1 --profile it's $HOME")));
        let update = run.calls.iter().find(|call| call.contains("update-stack")).unwrap();
        let kept =
            "--parameters ParameterKey=Password,UsePreviousValue=true ParameterKey=Size,UsePreviousValue=true --";
        assert!(update.contains(kept) && update.contains("--template-body file://template.json"), "{update}");
    }

    #[test]
    fn failed_step_stops_before_the_delete() {
        for (variable, expected) in [
            (("FAILING", "describe-stacks"), &[][..]),
            (("IMPORTERS", "shop\tstorefront"), &[]),
            (("IMPORTED", "queue-12"), &[]),
            (("CHANGED_AT", "2026-02-02T00:00:00+00:00"), &[]),
            (("FAILING", "update-stack"), &["update-stack shop/1"]),
            (("FAILING", "wait"), &["update-stack shop/1"]),
            (("FAILING", "get-template"), &["update-stack shop/1"]),
            (("UPDATE_IS_LOST", "yes"), &["update-stack shop/1"]),
        ] {
            let run = run(&shop(), &[variable]);
            assert!(!run.succeeded, "{variable:?}");
            assert_eq!(run.changes(), expected, "{variable:?}");
        }
    }

    #[test]
    fn import_check_needs_pulumi_unless_it_is_skipped() {
        let without_pulumi = ("BEFORE", "unset -f pulumi; PATH=/usr/bin:/bin");
        let stopped = run(&shop(), &[without_pulumi]);
        assert!(!stopped.succeeded && stopped.changes().is_empty());
        assert!(run(&shop(), &[without_pulumi, ("SKIP_IMPORT_CHECK", "1")]).succeeded);
    }

    #[test]
    fn masked_word_stops_the_release_until_it_is_corrected_or_accepted() {
        let root = Deployed::example("shop", &format!("{QUEUE}\nMetadata: {{Text: 'Gr??e'}}"));
        for (edit, is_released) in [
            ("", false),
            (r"printf '\r\nGr??e\r\n' > masked-words.txt", false),
            (r"printf '\nJ?rg\n' > masked-words.txt", true),
            ("rm masked-words.txt", true),
            ("sed s/Gr??e/Grüße/ template.json > new && mv new template.json", true),
        ] {
            let run = run(&root, &[("BEFORE", edit)]);
            assert_eq!((run.succeeded, !run.changes().is_empty()), (is_released, is_released), "{edit}");
        }
    }

    #[test]
    fn nested_stacks_go_through_s3_and_are_deleted_after_their_dependents() {
        let parent = "
Resources:
  Net: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: 'https://example.com/t'}}
  Web: {Type: AWS::CloudFormation::Stack, DependsOn: Net, Properties: {TemplateURL: 'https://example.com/t'}}";
        let mut root = Deployed::example("shop", parent);
        root.nested = ["Net", "Web"].map(|name| (name.to_owned(), Deployed::example(name, QUEUE))).into();
        let run = run(&root, &[]);
        let expected = [
            "cp s3://my-bucket/pulumi-release/shop/template.json",
            "cp s3://my-bucket/pulumi-release/shop/Web/template.json",
            "cp s3://my-bucket/pulumi-release/shop/Net/template.json",
            "update-stack shop/1",
            "delete-stack shop/1",
            "delete-stack Web/1",
            "delete-stack Net/1",
        ];
        assert_eq!(run.changes(), expected);
        let url = "https://s3.eu-west-1.amazonaws.com/my-bucket/pulumi-release/shop";
        assert!(run.uploaded.contains(&format!("\"{url}/Net/template.json\"")), "{}", run.uploaded);
        assert!(run.calls.iter().any(|call| call.contains(&format!("--template-url {url}/template.json "))));
    }

    #[test]
    fn oversized_template_goes_through_s3() {
        let template = format!("{QUEUE}\nMetadata: {{Text: {}}}", "x".repeat(MAX_BODY_BYTES));
        let run = run(&Deployed::example("shop", &template), &[("FAILING", "cp")]);
        assert!(!run.succeeded);
        assert_eq!(run.changes(), ["cp s3://my-bucket/pulumi-release/shop/template.json"]);
    }
}
