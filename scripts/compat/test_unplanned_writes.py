"""The sweep of unplanned writes must fail on a silent overwrite, and on a value that its baseline kept."""

import contextlib
import io
import unittest
from types import SimpleNamespace
from unittest import mock

import live_models
from drift.changes import GONE
from edits.documents import Json
from unplanned import oracle, results
from unplanned.deployment import Run
from unplanned.oracle import Outcome
from unplanned.resource import Resource, Site
from unplanned.scenario import Scenario
from unplanned.trials import History, Trial

LOGS: Json = {"Id": "logs"}
TEMP: Json = {"Id": "temp"}
SHORT: Json = {"Days": 30}
LONG: Json = {"Days": 3650}
PATH = ("Rules", 0, "Days")
FACTS = {"cf": "AWS::S3::Bucket", "primaryIdentifier": []}


def append_rule(declared: Json, sent: list[Json], planned: str = "tags", warning: str = "") -> results.Row:
    """The days of a rule were raised by hand, and the program appends another rule."""
    old, new = {"Rules": [declared]}, {"Rules": [declared, TEMP]}
    created, before = {"Rules": [LOGS | SHORT]}, {"Rules": [LOGS | LONG]}
    recording = SimpleNamespace(name="bucket", facts=FACTS, declared=old, live=created, create_only=[], write_only=[])

    site = Site({}, PATH, PATH, declared.get("Days", GONE), 30)
    trial = Trial(Resource(recording), History.CREATED, "set" if site.is_declared else "filled", site, 3650, "append")
    scenario = Scenario(old, new, created, before, PATH, PATH, PATH)
    run = Run({"rules[1]": "ADD", planned: "UPDATE"}, [], [], {"Rules": sent}, "", [warning])
    return results.Row(trial, scenario, run, oracle.rule(trial, scenario), oracle.outcome(trial, scenario, run))


class Sweep(unittest.TestCase):
    def setUp(self) -> None:
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.enterContext(mock.patch.dict(live_models.FACTS, types={}))

    def check(self, row: results.Row, outcome: Outcome, *, passes: bool) -> None:
        self.assertEqual((row.outcome, results.report_faults([row])), (outcome, passes))

    def test_a_reset_passes_only_if_the_plan_or_a_warning_names_the_value(self) -> None:
        rule = LOGS | SHORT
        self.check(append_rule(rule, [rule, TEMP], planned="rules[0].days"), Outcome.PLANNED, passes=True)
        self.check(append_rule(rule, [rule, TEMP], planned="rules[0]"), Outcome.RESET, passes=False)
        self.check(append_rule(rule, [rule, TEMP], warning="resets rules[0].days"), Outcome.RESET, passes=False)
        self.check(append_rule(rule, [rule, TEMP], warning="resets rules"), Outcome.RESET, passes=False)

    def test_an_omitted_value_must_stay_on_its_own_entry(self) -> None:
        self.check(append_rule(LOGS, [TEMP, LOGS | LONG]), Outcome.KEPT, passes=True)
        self.check(append_rule(LOGS, [LOGS, TEMP]), Outcome.LOST, passes=False)
        self.check(append_rule(LOGS, [LOGS, TEMP | LONG], warning="days"), Outcome.MOVED, passes=False)
        self.check(append_rule(LOGS, [LOGS | LONG, TEMP | LONG]), Outcome.MOVED, passes=False)

    def test_a_value_that_the_baseline_kept_allows_no_stop_and_no_skip(self) -> None:
        kept, stopped = append_rule(LOGS, [LOGS | LONG, TEMP]), append_rule(LOGS, [LOGS | LONG])
        trial = kept.trial
        self.check(stopped, Outcome.STOPPED, passes=True)

        self.assertTrue(results.report_changes([trial], [kept], {trial.name: Outcome.KEPT}))
        self.assertTrue(results.report_changes([trial], [stopped], {trial.name: Outcome.LOST}))
        self.assertFalse(results.report_changes([trial], [stopped], {trial.name: Outcome.KEPT}))
        self.assertFalse(results.report_changes([trial], [], {trial.name: Outcome.KEPT}))

    def test_a_sweep_without_trials_fails(self) -> None:
        self.assertFalse(results.report_faults([]))
