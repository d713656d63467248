import hashlib
import json
import logging
import os
import signal
import tempfile
from decimal import Decimal
from pathlib import Path

from chepiao import NothingChanged, SetupError, Terminal
from fakes import HANG_UP, NOW, ServerTest, ok, refused

POLL, REPORT = "/api/get_task", "/api/report_result"
ENROL, REGISTER, HEARTBEAT = (f"/api/v1/agent/{name}" for name in ("enrol", "register", "heartbeat"))
logging.getLogger("chepiao").addHandler(logging.NullHandler())


class Crash(BaseException):
    pass


def signals(**given):
    return ok(nextPollMs=3000, signals={"leases": {"L42": 30000}, "cancel": [], "screenshot": False, **given})


def raising(error):
    def function(_task):
        raise error

    return function


class Terminals(ServerTest):
    def setUp(self):
        super().setUp()
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name, "state")
        self.defaults = {
            REGISTER: ok({"terminalId": "17", "officeNo": "PEK001", "pid": "A1", "types": []}),
            HEARTBEAT: signals(),
            REPORT: ok({"standing": "counted"}),
            POLL: self.stop,
        }

    def stop(self, _request):
        self.terminal.stop()
        return signals()

    def offer(self, kind, mode="execute"):
        task = {"taskId": "T1", "type": kind, "params": {"pnr": "KQ7F3M"}, "requestId": "order-1001", "leaseId": "L42"}
        self.replies[POLL].append({**signals(), "data": {**task, "mode": mode}})

    def run_terminal(self, arguments=None, **functions):
        if arguments is None:
            arguments = {"server": self.url, "terminal_id": 17, "secret": "ts_1"}
        self.terminal = Terminal(**arguments, folder=self.folder, clock=self.clock)
        self.terminal.run(**functions)

    def report_of(self, kind, function):
        self.offer(kind)
        self.run_terminal(**{kind: function})
        return self.sent(REPORT)[-1]

    def statuses(self):
        return [each["status"] for each in self.sent(REPORT)]

    def test_a_code_is_exchanged_once_and_the_credentials_are_saved(self):
        self.replies[ENROL] = [ok({"terminalId": "17", "secret": "ts_1"})]
        for arguments in ({"server": self.url, "code": " CODE\n"}, {"server": self.url, "code": "CODE"}, {}):
            self.run_terminal(arguments)
        self.assertEqual(self.sent(ENROL), [{"code": "CODE"}])
        self.assertEqual([each.headers["X-CP-Key"] for each in self.requests if each.path == POLL], ["17"] * 3)
        if os.name == "posix":
            self.assertEqual((self.folder / "credentials.json").stat().st_mode & 0o077, 0)

    def test_set_up_errors_say_what_to_do(self):
        self.replies[ENROL] = [refused(40301)]
        self.assertRaisesRegex(SetupError, "get a new one", self.run_terminal, {"server": self.url, "code": "USED"})
        self.assertRaisesRegex(SetupError, "--code CODE", self.run_terminal, {})
        self.assertRaisesRegex(SetupError, "CHEPIAO_SECRET", self.run_terminal, {"server": self.url, "terminal_id": 1})
        self.assertRaisesRegex(TypeError, "book_pnr", self.run_terminal, book=print)
        (self.folder / "credentials.json").write_text("{")
        self.assertRaisesRegex(SetupError, "damaged", self.run_terminal, {})
        self.assertRaisesRegex(SystemExit, "damaged", Terminal.from_command_line, ["--folder", str(self.folder)])
        logging.getLogger().handlers.clear()

    def test_two_terminals_cannot_share_a_folder(self):
        def start_another(_task):
            other = Terminal(self.url, terminal_id=17, secret="ts_1", folder=self.folder)
            self.assertRaisesRegex(SetupError, "another terminal", other.run)

        self.assertEqual(self.report_of("cancel_pnr", start_another)["status"], "DONE")

    def test_tickets_fare_and_commands_are_reported(self):
        def issue(task):
            task.log(f"RT {task.pnr}", "1.ZHANG/SAN")
            return {"tickets": ["999-1", "999-2"], "fare": Decimal("2560.5")}

        report = self.report_of("issue_ticket", issue)
        self.assertEqual(
            [(each["command"], each["screen"]) for each in report.pop("log")], [("RT KQ7F3M", "1.ZHANG/SAN")]
        )
        result = {"tickets": ["999-1", "999-2"], "fare": "2560.5000"}
        expected = {"task_id": "T1", "leaseId": "L42", "status": "DONE", "tickets": 2, "fare": "2560.5000"}
        self.assertEqual(report, {**expected, "result": result})
        self.assertFalse((self.folder / "report.json").exists())

    def test_only_what_the_program_handles_is_declared(self):
        self.run_terminal(book_pnr=print)
        self.run_terminal(book_pnr=print, change_ticket=print, booking_options=True)
        self.run_terminal(cancel_pnr=print, refund_pnr=True)
        features = [each.get("features") for each in self.sent(REGISTER)]
        self.assertEqual(features, [None, ["booking_options", "change_ticket"], ["refund_pnr"]])

    def test_a_change_reports_its_surcharge_also_after_an_older_server_refused_the_features(self):
        self.replies[REGISTER] = [refused(40001)]
        self.assertEqual(self.report_of("change_ticket", lambda task: {"fare": 40})["fare"], "40.0000")
        self.assertEqual(["features" in each for each in self.sent(REGISTER)], [True, False])

    def test_the_command_log_is_bounded(self):
        report = self.report_of("extract_pnr", lambda task: [task.log(str(i), "屏" * 9000) for i in range(50)])
        self.assertEqual([each["command"] for each in report["log"]], ["48", "49"])

    def test_only_nothing_changed_lets_a_write_fail_or_be_retried(self):
        for kind, function, status in [
            ("book_pnr", raising(TimeoutError()), "UNKNOWN"),
            ("book_pnr", lambda task: {"pnr": object()}, "UNKNOWN"),
            ("issue_ticket", lambda task: {"fare": float("nan")}, "UNKNOWN"),
            ("query_av", raising(TimeoutError()), "TRY_LATER"),
            ("book_pnr", raising(NothingChanged("host busy", retry=True)), "TRY_LATER"),
        ]:
            self.assertEqual(self.report_of(kind, function)["status"], status)
        report = self.report_of("book_pnr", raising(NothingChanged("满" * 2000, code="sold_out")))
        self.assertEqual((report["status"], report["result"]), ("FAILED", {"code": "sold_out"}))
        self.assertEqual(report["error_message"], "满" * 1365)

    def test_an_exceptions_text_is_neither_logged_nor_sent(self):
        with self.assertLogs("chepiao", "INFO") as logs:
            report = self.report_of("book_pnr", raising(KeyError("E12345678")))
        for text in (str(logs.output), str(report)):
            self.assertIn("KeyError", text)
            self.assertNotIn("E12345678", text)

    def test_an_operation_without_a_function_fails(self):
        self.offer("cancel_pnr")
        self.run_terminal()
        self.assertEqual(self.statuses(), ["FAILED"])

    def test_a_write_does_not_start_without_its_lease(self):
        def after_sleep(_request):
            self.clock.now += 25
            return signals()

        for reply in (signals(leases={}), signals(cancel=["T1"]), signals(leases={"L42": 9000}), after_sleep):
            self.defaults[HEARTBEAT] = reply
            self.assertEqual(self.report_of("book_pnr", raising(Crash()))["status"], "TRY_LATER")

    def test_a_crash_in_a_write_is_reported_as_unknown_before_the_next_poll(self):
        self.assertRaises(Crash, self.report_of, "book_pnr", raising(Crash()))
        self.requests.clear()
        self.run_terminal(book_pnr=raising(Crash()))
        self.assertEqual((self.requests[0].path, self.statuses()), (REPORT, ["UNKNOWN"]))

    def test_a_write_is_saved_as_not_started_only_once_it_is_given_up(self):
        saved = []

        def stop_and_hang_up(_request):
            saved.append(json.loads((self.folder / "report.json").read_bytes())["status"])
            self.terminal.stop()
            return HANG_UP

        self.defaults[HEARTBEAT] = stop_and_hang_up
        self.report_of("book_pnr", raising(Crash()))
        self.assertEqual((saved, self.statuses()), (["UNKNOWN"], ["TRY_LATER"]))

    def test_an_unsent_report_survives_a_restart(self):
        def book(_task):
            self.terminal.stop()
            return {"pnr": "KQ7F3M"}

        self.replies[REPORT] = [HANG_UP]
        first = self.report_of("book_pnr", book)
        self.run_terminal()
        self.run_terminal()
        self.assertEqual(self.sent(REPORT), [first, first])

    def test_outages_and_refusals_are_waited_out(self):
        self.replies[POLL] = [HANG_UP, 503, refused(42901), refused(40101)]
        self.replies[REPORT] = [HANG_UP, refused(50001)]
        self.report_of("cancel_pnr", lambda task: None)
        self.assertEqual(self.statuses(), ["DONE"] * 3)
        self.assertGreater(self.clock.now, NOW + 60)
        self.assertEqual(len({each.headers["X-CP-Nonce"] for each in self.requests}), len(self.requests))

    def test_a_refused_report_becomes_unknown_and_keeps_the_pnr(self):
        self.replies[REPORT] = [refused(40001, "result")]
        report = self.report_of("book_pnr", lambda task: {"pnr": "KQ7F3M"})
        self.assertEqual(self.statuses(), ["DONE", "UNKNOWN"])
        self.assertIn("KQ7F3M", report["error_message"])

    def test_a_long_result_is_uploaded(self):
        stored = bytearray()

        def store(request):
            self.assertIn(f"offset={len(stored)}&sha256={hashlib.sha256(request.raw).hexdigest()}", request.target)
            stored.extend(request.raw)
            return ok({"bytes": len(stored)})

        self.defaults["/api/v1/agent/tasks/T1/result"] = store
        report = self.report_of("extract_pnr", lambda task: "x" * 600_000)
        self.assertEqual(json.loads(stored), "x" * 600_000)
        self.assertEqual(report["upload"], {"bytes": 600_002, "sha256": hashlib.sha256(stored).hexdigest()})

    def test_verifying_never_runs_the_operation(self):
        for check in (
            None,
            lambda task: None,
            lambda task: False,
            raising(OSError()),
            raising(NothingChanged()),
            lambda task: {"pnr": "KQ7F3M"},
        ):
            self.offer("book_pnr", "verify")
            self.run_terminal(book_pnr=raising(Crash()), verify={"book_pnr": check} if check else None)
        self.assertEqual(self.statuses(), [*["UNKNOWN"] * 4, "NOT_DONE", "DONE"])

    def test_heartbeats_renew_the_lease_and_carry_signals(self):
        def slow(task):
            seen = []
            for _ in range(3):
                self.clock.beat()
                seen.append(task.is_cancelled)
            return seen

        self.replies[HEARTBEAT] = [HANG_UP, signals(screenshot=True), signals(), signals(cancel=["T1"])]
        self.offer("query_av")
        self.run_terminal(query_av=slow, screenshot=lambda: b"\x89PNG")
        self.assertEqual(self.sent(REPORT)[0]["result"], [False, False, True])
        self.assertEqual([each["leases"] for each in self.sent(HEARTBEAT)], [["L42"]] * 4)
        self.assertEqual(self.sent(HEARTBEAT)[2]["screen"], {"kind": "png", "body": "iVBORw=="})

    def test_an_idle_terminal_sends_its_screen_and_survives_a_bad_one(self):
        screens = [b"BM", b"\xff\xd8", "屏幕"]
        self.replies[POLL] = [signals(screenshot=True)] * 3
        self.run_terminal(screenshot=lambda: screens.pop(0))
        self.assertEqual([each["screen"]["kind"] for each in self.sent(HEARTBEAT)], ["jpeg", "text"])

    def test_ctrl_c_lets_the_task_finish(self):
        self.report_of("cancel_pnr", lambda task: signal.raise_signal(signal.SIGINT))
        self.assertEqual((self.statuses(), len(self.sent(POLL))), (["DONE"], 1))

    def test_ctrl_c_ends_the_waiting_poll_and_does_the_task_that_this_brings(self):
        def interrupt(_request):
            signal.raise_signal(signal.SIGINT)
            return HANG_UP

        self.replies[POLL] = [interrupt]
        self.report_of("cancel_pnr", lambda task: None)
        self.assertEqual((self.statuses(), [each.get("wait") for each in self.sent(POLL)]), (["DONE"], [25, None]))

    def test_a_simple_terminal_keeps_its_polls_short(self):
        self.defaults[REGISTER]["data"]["simple"] = True
        self.run_terminal()
        self.assertEqual(self.sent(POLL)[0]["wait"], 5)

    def test_a_code_may_begin_with_a_dash(self):
        self.replies[ENROL] = [ok({"terminalId": "17", "secret": "ts_1"})]
        self.terminal = Terminal.from_command_line(
            ["--code", "-x_1", "--server", self.url, "--folder", str(self.folder)]
        )
        logging.getLogger().handlers.clear()
        self.terminal.run()
        self.assertEqual(self.sent(ENROL), [{"code": "-x_1"}])
