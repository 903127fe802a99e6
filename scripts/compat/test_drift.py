"""The sweep of changes by hand must fail on a fault, and its exceptions must not hide one."""

import contextlib
import io
import unittest
from types import SimpleNamespace

from drift.changes import Change
from drift.deployment import Result
from drift.oracle import History, Outcome, Trial
from drift_sweep import EXCEPTIONS, Row, parse_exceptions, report_faults
from edits.documents import Json

MODEL: Json = {"DefaultAction": {"Block": {}}}
FIREWALL = SimpleNamespace(name="acl", facts={"cf": "AWS::WAFv2::WebACL"}, declared=MODEL, live=MODEL, create_only=[])
SWAP = Trial(FIREWALL, History.CREATED, Change("swap", ("DefaultAction",), {"Allow": {}}))


def entry(outcome: Outcome, history: History = History.CREATED) -> str:
    return f"acl\t{history}\tswap\tDefaultAction\t{outcome}\treason"


def passes(outcome: Outcome, table: str = "") -> bool:
    with contextlib.redirect_stdout(io.StringIO()):
        return report_faults([Row(SWAP, Result(outcome), None)], parse_exceptions(table))


class Sweep(unittest.TestCase):
    def test_a_swap_is_repaired_only_by_the_programs_alternative_alone(self) -> None:
        self.assertEqual(SWAP.effect(MODEL), Outcome.REPAIRED)
        self.assertEqual(SWAP.effect({"DefaultAction": {"Allow": {}}}), Outcome.UNREPAIRED)
        self.assertEqual(SWAP.effect({"DefaultAction": {"Allow": {}, "Block": {}}}), Outcome.BOTH)
        self.assertEqual([outcome for outcome in Outcome if passes(outcome)], [Outcome.REPAIRED])

    def test_an_exception_accepts_only_its_outcome_of_its_trial(self) -> None:
        self.assertEqual([outcome for outcome in Outcome if passes(outcome, entry(Outcome.BOTH))], [Outcome.BOTH])
        self.assertFalse(passes(Outcome.BOTH, entry(Outcome.BOTH, History.TWICE)))
        self.assertTrue(passes(Outcome.REPAIRED, entry(Outcome.BOTH, History.TWICE)))

    def test_an_unseen_change_or_a_dropped_edit_cannot_be_listed(self) -> None:
        parse_exceptions(EXCEPTIONS.read_text())
        for line in (entry(Outcome.QUIET), entry(Outcome.NOT_REPORTED), entry(Outcome.UNREPAIRED, History.PROGRAM)):
            with self.assertRaises(SystemExit):
                parse_exceptions(line)
