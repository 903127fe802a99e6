"""Tests `.ci/run`, with stand-ins for the programs that it calls."""

import os
import re
import unittest

from test_release import SCRIPTS, InFolder


@unittest.skipUnless(os.uname().sysname == "Linux", "the script needs a newer bash than macOS has")
class Stages(InFolder):
    def setUp(self) -> None:
        super().setUp()
        for name in ("run", "steps.sh", "turns", "turns.tsv", "recordings.sha256"):
            self.write(f".ci/{name}", (SCRIPTS.parent / ".ci" / name).read_text())
        for tool in ("cargo", "sha256sum", "chromium", "shellcheck", "javac", "mvn", "initdb"):
            self.write(f"path/{tool}", "#!/bin/sh\n")
        for program in ("target/debug/matrix", "scripts/go.sh", "scripts/tools.sh"):
            self.write(program, "#!/bin/sh\n")
        self.write("path/git", '#!/bin/sh\n[ "$1" != rev-parse ] || echo "${COMMIT:-1234567}"\n')
        self.write("path/make", '#!/bin/sh\ncase " $FAILING " in *" $1 "*) exit 2 ;; esac\n')
        self.write("facts/reference/file", "")

    def output(self, stage: str, status: int = 0, **variables: str) -> str:
        defaults = {"STAGE": stage, "FULL": "1" if stage in ("", "turns") else "0", "TURN": "", "FACTS": "facts"}
        return self.execute(".ci/run", status=status, **defaults | variables)

    def steps(self, stage: str, status: int = 0, **variables: str) -> list[str]:
        return re.findall(r"^==> (.*)", self.output(stage, status, **variables), re.MULTILINE)

    def test_jobs_of_the_workflow_run_every_check_once(self) -> None:
        workflow = (SCRIPTS.parent / ".github/workflows/check.yml").read_text()
        (stages,) = re.findall(r"stage: \[(.*)\]", workflow)
        steps = [step for stage in stages.split(", ") for step in self.steps(stage)]
        everything = self.steps("")

        self.assertEqual(set(steps), set(everything))
        self.assertLessEqual({"make lint", "make test", "make replay", "make parity"}, set(steps))
        self.assertLessEqual({"make test-slow PART=provider", "make test-slow PART=programs"}, set(steps))
        for step in set(steps):
            if not step.startswith(("make generate", "make pulumi", "make target/", "scripts/tools.sh", "cargo build")):
                self.assertEqual(steps.count(step), 1, step)

    def test_failed_check_fails_its_stage(self) -> None:
        checks = [
            ("lint", "check-changes"),
            ("test", "check-published"),
            ("slow", "test-slow"),
            ("programs", "test-slow"),
            ("recordings", "replay"),
        ]
        for stage, check in [*checks, ("recordings", "drift"), ("turns", "conformance")]:
            for selected in (stage, ""):
                with self.subTest(check=check, selected=selected):
                    self.steps(selected, status=1, FAILING=check)

    def test_every_failed_check_is_reported_with_its_command(self) -> None:
        # A step of the foreground, of each job in the background, and of a turn.
        failing = "lint test real-edits check-published check-static"
        self.assertEqual(sorted(self.steps("", status=1, FAILING=failing)), sorted(self.steps("")))

        output = self.execute("sh", "-c", ".ci/run 2>&1", status=1, FULL="1", FACTS="facts", FAILING=failing)
        report = output.split("Failed steps.")[1]
        export, *commands = re.findall(r"^  (.*)", report, re.MULTILINE)
        seed = 0x1234567
        expected = ["check-published", "check-static", "lint", f"real-edits SAMPLE={seed}", "test"]
        self.assertEqual(sorted(commands), [f"make {arguments}" for arguments in expected])
        variables = self.execute("bash", "-c", f'{export}; echo "$POSTGRES $FACTS"')
        self.assertEqual(variables, f"required {self.work}/facts\n")

    def test_failure_in_the_background_is_printed_while_the_run_continues(self) -> None:
        # The slow tier ends only once the run has printed the failure.
        make = """#!/bin/sh
            case $1 in
                replay) echo "from an earlier step" ;;
                live-models) seq 100; echo "the cause" >&2; exit 2 ;;
                test-slow) timeout 60 sh -c 'until grep -q "^  make live-models" printed; do sleep 0.05; done' ;;
            esac
        """
        self.write("path/make", make)
        self.execute("sh", "-c", ".ci/run >printed 2>&1", status=1, STAGE="slow,recordings", FACTS="facts")
        printed = (self.work / "printed").read_text()
        self.assertNotIn("make test-slow PART=provider  FAILED", printed)

        early, late = printed.split("==> make replay")
        last_lines = "".join(f"  | {line}\n" for line in [*range(62, 101), "the cause"])
        self.assertIn(f"failed in the background: make live-models\n{last_lines}To repeat it:\n  export ", early)
        self.assertIn("==> make live-models\n1\n2\n", late)

    def test_printed_failure_has_only_the_output_of_its_step(self) -> None:
        self.write("path/make", '#!/bin/sh\necho "from $1"\n[ "$1" != live-models ]\n')
        output = self.output("recordings", status=1)
        self.assertEqual(re.findall(r"^  \| (.*)", output, re.MULTILINE), ["from live-models"])

    def test_failure_in_the_foreground_is_printed_before_the_next_step(self) -> None:
        output = self.execute("sh", "-c", ".ci/run 2>&1", status=1, STAGE="lint", FAILING="lint")
        self.assertRegex(output, r"\nfailed: make lint\nTo repeat it:\n  export .*\n  make lint\n==> make check-ch")

    def test_scripts_are_tested_before_the_programs_are_built(self) -> None:
        self.assertIn("make test-scripts", self.steps("lint"))
        steps = self.steps("")
        self.assertLess(steps.index("make test-scripts"), steps.index("cargo build --quiet --workspace --bins"))

    def test_failed_build_ends_the_run_and_keeps_earlier_failures(self) -> None:
        for build in ("generate", "pulumi"):
            self.assertNotIn("make test", self.steps("", status=1, FAILING=build))

        self.write("path/cargo", "#!/bin/sh\nexit 101\n")
        output = self.output("", status=1, FAILING="check-credentials")
        self.assertNotIn("==> make test\n", output)
        self.assertRegex(
            output, r"(?s)ended early.*\n  make check-credentials\n  cargo build --quiet --workspace --bins\n"
        )

    def test_step_that_a_signal_ends_is_reported_and_its_job_continues(self) -> None:
        self.write("target/debug/matrix", "#!/bin/sh\nkill -KILL $$\n")
        output = self.output("test,recordings", status=1)
        self.assertIn("==> make replay", output)
        self.assertRegex(output, r"(?s)Failed steps.*\n  target/debug/matrix --percent")

    def test_interrupted_run_says_so(self) -> None:
        self.write("path/make", '#!/bin/sh\n[ "$1" != lint ] || kill -TERM "$RUN"\n')
        output = self.execute("sh", "-c", "RUN=$$ exec .ci/run", status=143, STAGE="lint", FACTS="facts")
        self.assertIn("The run was interrupted", output)
        self.assertNotIn("==> make check-changes", output)

    def test_options_of_make_in_the_environment_narrow_no_check(self) -> None:
        self.write("path/make", '#!/bin/sh\n[ -z "$ONLY$UPDATE" ]\n')
        self.assertIn("make test", self.steps("", ONLY="s3", UPDATE="1"))

    def test_turn_without_commands_fails(self) -> None:
        self.write(".ci/turns.tsv", "ruby\ttools/ruby\n")
        self.assertIn("the turn ruby has no commands", self.output("turns", status=1))
        self.assertFalse((self.work / "target/turns/ruby").exists())

    def test_pass_counts_only_for_the_files_and_commands_that_were_tested(self) -> None:
        def passes(**variables: str) -> bool:
            return "The turn sst passed" in self.output("turns", 0, FULL="0", TURN="sst", **variables)

        git = ["git", "-c", "user.name=test", "-c", "user.email=test@example.com"]
        (self.work / "path/git").unlink()
        self.write("scripts/check-sst.sh", "broken")
        for command in (["init"], ["add", ".ci", "scripts"], ["commit", "--message=first"]):
            self.execute(*git, *command)

        self.write("scripts/check-sst.sh", "repaired")
        self.assertEqual([passes(), passes(RESUME="1")], [False, True])
        self.write("scripts/check-sst.sh", "broken")
        self.assertEqual([passes(RESUME="1"), passes(RESUME="1")], [False, True])
        self.write(".ci/run", (self.work / ".ci/run").read_text().replace("check-sst", "check-sst COUNT=2"))
        self.assertFalse(passes(RESUME="1"))

    def test_plain_run_omits_the_other_programs_and_a_base_adds_them(self) -> None:
        plain = self.steps("", FULL="0")
        self.assertIn("make test-slow PART=provider", plain)
        self.assertNotIn("make test-slow PART=programs", plain)
        self.assertIn("make test-slow PART=programs", self.steps("", FULL="0", BASE="main"))

    def test_no_turn_runs_by_default(self) -> None:
        self.assertEqual(self.steps("turns", FULL="0"), [])
        turns = set(self.steps("turns")) - set(self.steps("", FULL="0"))
        expected = {"make check-clients", "make check-types", "make emulator-differential", "make check-sst"}
        self.assertLessEqual(expected, turns)

    def test_resumed_run_repeats_only_the_failed_turns_with_their_samples(self) -> None:
        def checks(status: int = 0, **variables: str) -> list[str]:
            steps = self.steps("turns", status, **variables)
            builds = ("make generate", "make pulumi", "make target/replay", "cargo")
            return sorted(step for step in steps if not step.startswith(builds))

        everything = checks(status=1, FAILING="conformance check-discovery")
        (released,) = re.findall(r"^RELEASED=(.{7})", (self.work / ".ci/run").read_text(), re.MULTILINE)
        failed = [f"make check-discovery COUNT=4 SEED={int(released, 16)}", "make conformance", "make interop-yaml"]
        self.assertEqual(checks(RESUME="1", COMMIT="89abcde"), failed)
        self.assertEqual(checks(RESUME="1"), [])

        # A later failure withdraws a pass.
        checks(status=1, FULL="0", TURN="sst", FAILING="check-sst")
        self.assertEqual(checks(RESUME="1"), ["make check-sst"])
        self.assertEqual(checks(), everything)

    def test_later_commit_changes_the_samples_of_the_stages_but_of_no_turn(self) -> None:
        def samples(stage: str, **variables: str) -> set[str]:
            return {step for step in self.steps(stage, 0, **variables) if re.search("SEED=|SAMPLE=|--seed", step)}

        first = samples("turns")
        self.assertEqual(len(first), 3)
        self.assertEqual(samples("turns", COMMIT="89abcde"), first)
        self.assertEqual(samples("turns", COMMIT="89abcde", FULL="0", TURN="templates,discovery"), first)

        first, later = samples("test,recordings"), samples("test,recordings", COMMIT="89abcde")
        self.assertEqual(len(first - later), 8)

    def test_turn_that_was_skipped_has_not_passed(self) -> None:
        self.steps("", FACTS="")
        resumed = self.steps("turns", RESUME="1")
        self.assertIn("make parity", resumed)
        self.assertNotIn("make check-sst", resumed)

    def test_stage_that_cannot_run_is_rejected(self) -> None:
        self.assertIn("unknown STAGE 'tests'", self.execute(".ci/run", status=2, STAGE="lint,tests"))
        self.assertIn("unknown STAGE 'tests'", self.execute(".ci/run", status=2, STAGE="lint\ntests"))
        self.assertIn("unknown TURN 'og'", self.execute(".ci/run", status=2, TURN="go\nog"))
        for selection in ({"TURN": "go"}, {"FULL": "1"}):
            self.assertIn("add `turns` to STAGE", self.execute(".ci/run", status=2, STAGE="test", **selection))
        self.assertIn("needs FACTS", self.execute(".ci/run", status=1, STAGE="recordings", FACTS=""))
        self.assertIn("typo/reference is not a directory", self.execute(".ci/run", status=1, FACTS="typo"))
        self.assertNotIn("make replay", self.steps("", FACTS=""))
