"""The terminal loop, which fetches tasks, calls the user's functions and reports their results."""

import logging
import os
import platform
import signal
import sys
import threading
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from . import _outcome
from ._clock import Clock
from ._command_line import DEFAULT_FOLDER, terminal_arguments
from ._connection import Connection, encode
from ._enrolment import enrol, load_credentials
from ._lease import Lease
from ._link import Link, Stopped
from ._reports import Reports
from ._screen import Screenshot, send_screen
from ._state import StateFile, locked_folder
from ._version import VERSION
from .errors import ChepiaoError, InvalidRequest, SetupError
from .task import READS, WRITES, Operation, Task

log = logging.getLogger("chepiao")

_WAIT_MAX = 25
# A write that is sent to the poll of a simple terminal that has just lost power goes to manual review.
_SIMPLE_WAIT_MAX = 5
_NOT_STARTED = _outcome.outcome("TRY_LATER", "终端未开始执行 / The terminal did not start the task")
_INTERRUPTED = _outcome.outcome("UNKNOWN", "终端在执行中退出 / The terminal stopped during the task")


class Terminal:
    """A terminal that carries out one task at a time. It may be killed at any moment.

    Give `server` with either a one-time `code`, or `terminal_id` and `secret`. After enrolment by code, `folder` alone
    is enough. `wait` is the length of a poll in seconds.
    """

    def __init__(
        self,
        server: str | None = None,
        *,
        code: str | None = None,
        terminal_id: str | int | None = None,
        secret: str | None = None,
        folder: str | os.PathLike[str] = DEFAULT_FOLDER,
        wait: int = _WAIT_MAX,
        plain: bool = False,
        trusted_certificates: str | None = None,
        clock: Clock | None = None,
    ) -> None:
        if not 0 <= wait <= _WAIT_MAX:
            raise SetupError(f"wait must be 0 to {_WAIT_MAX} seconds")
        if bool(terminal_id) != bool(secret):
            raise SetupError("a terminal id needs its secret; on the command line, put it in CHEPIAO_SECRET")
        # The user's functions may change the working directory.
        self._folder = Path(folder).absolute()
        self._credentials_file = StateFile(self._folder / "credentials.json")
        self._code = code
        self._credentials: dict[str, Any] | None = {"terminal_id": terminal_id, "secret": secret} if secret else None
        if not secret and not (code and server):
            self._credentials = load_credentials(self._credentials_file)
        if self._credentials and not server:
            server, plain = self._credentials.get("server"), plain or bool(self._credentials.get("plain"))
        if not server or not (code or self._credentials):
            raise SetupError(f"no terminal is enrolled in {self._folder}: start once with --server URL --code CODE")
        clock = clock or Clock()
        self._link = Link(Connection(server, plain=plain, ca_file=trusted_certificates, clock=clock), clock)
        self._reports = Reports(self._link, StateFile(self._folder / "report.json"))
        self._wait = wait
        self._is_working = False
        self._exits_on_error = False

    @classmethod
    def from_command_line(cls, argv: Sequence[str] | None = None) -> Terminal:
        """A terminal for a whole program: it reads the flags, logs to standard error, and exits on a set-up error."""
        try:
            terminal = cls(**terminal_arguments(argv))
        except SetupError as error:
            sys.exit(f"error: {error}")
        terminal._exits_on_error = True
        return terminal

    def run(
        self,
        *,
        verify: Mapping[str, Operation] | None = None,
        screenshot: Screenshot | None = None,
        booking_options: bool = False,
        refund_pnr: bool = False,
        **operations: Operation,
    ) -> None:
        """Works until `stop`, Ctrl-C or SIGTERM. Pass one function per operation, such as `book_pnr=book`.

        A function takes a Task and returns the result. It runs on this thread. If it raises NothingChanged, the task
        fails. After any other exception a read is retried, and a write is reported as possibly done.

        `verify` maps a write to a function that checks an interrupted attempt and changes nothing. It returns the
        result if the work was done, and raises NothingChanged if it certainly was not. Otherwise a person checks.

        `screenshot` returns PNG or JPEG bytes, or text. During a task it is called on another thread.

        Set `booking_options` if `book_pnr` honours a train's `product`, `promoCode`, and passengers' `type` and
        `extras`. Otherwise the terminal gets no booking that has them. Likewise, set `refund_pnr` if `cancel_pnr`
        honours `refund`.
        """
        verify = verify or {}
        _check_names(operations, READS + WRITES)
        _check_names(verify, WRITES)
        supported = {
            "booking_options": booking_options,
            "change_ticket": "change_ticket" in operations,
            "refund_pnr": refund_pnr,
        }
        features = [name for name, is_supported in supported.items() if is_supported]
        try:
            with locked_folder(self._folder), self._stopped_by_signals(), suppress(Stopped):
                self._sign_in()
                self._loop(operations, verify, screenshot, features)
        except ChepiaoError as error:
            if self._exits_on_error:
                sys.exit(f"error: {error}")
            raise

    def stop(self) -> None:
        """Makes `run` return after the current poll or task. Any thread may call it."""
        self._link.stopping.set()

    def _sign_in(self) -> None:
        connection = self._link.connection
        credentials = enrol(connection, self._credentials_file, self._code) if self._code else self._credentials or {}
        connection.sign_as(str(credentials["terminal_id"]), str(credentials["secret"]))

    def _loop(
        self,
        operations: Mapping[str, Operation],
        verify: Mapping[str, Operation],
        screenshot: Screenshot | None,
        features: list[str],
    ) -> None:
        # Before any poll: a poll tells the server that a simple terminal has given up its task.
        self._reports.deliver()
        is_simple = self._register(operations, features).get("simple")
        wait = min(self._wait, _SIMPLE_WAIT_MAX) if is_simple else self._wait
        while not self._link.stopping.is_set():
            envelope = self._poll(wait)
            if envelope["data"]:
                self._is_working = True
                self._work(envelope["data"], operations, verify, screenshot)
                self._reports.deliver()
                self._is_working = False
            if envelope["signals"].get("screenshot"):
                send_screen(self._link.connection, screenshot, [])
            if not envelope["data"]:
                # A long poll has already waited, unless the server ended it early.
                waited = self._link.clock.uptime() - self._link.sent_at
                self._link.clock.wait(self._link.stopping, max(0, envelope["nextPollMs"] / 1000 - waited))

    def _poll(self, wait: int) -> dict[str, Any]:
        try:
            return self._link.call("/api/get_task", encode({"wait": wait, "leases": []}), timeout=wait + 10)
        except Stopped:
            # The server would still hand a task to the interrupted poll. Another poll ends it.
            self.stop()
            return self._link.call("/api/get_task", encode({"leases": []}), timeout=5)

    def _register(self, operations: Mapping[str, Operation], features: list[str]) -> dict[str, Any]:
        system = f"{platform.system()} {platform.release()}"[:40] + f", Python {platform.python_version()}"
        body = {"version": f"chepiao-python {VERSION}", "system": system}
        terms: dict[str, Any] = {}
        if features:
            # An older server refuses the field, and has no tasks that need it.
            with suppress(InvalidRequest):
                terms = self._link.call("/api/v1/agent/register", encode({**body, "features": features}))["data"]
        terms = terms or self._link.call("/api/v1/agent/register", encode(body))["data"]
        if missing := [name for name in terms["types"] if name not in operations and name != "change_ticket"]:
            log.warning(
                "no function for %s: such tasks fail unless you untick them on the terminal's page", ", ".join(missing)
            )
        log.info("terminal %s is ready (office %s, PID %s)", terms["terminalId"], terms["officeNo"], terms["pid"])
        return terms

    def _work(
        self,
        given: dict[str, Any],
        operations: Mapping[str, Operation],
        verify: Mapping[str, Operation],
        screenshot: Screenshot | None,
    ) -> None:
        """Leaves the task's report on disk. At every step, the saved report is safe to send if the process dies."""
        task = Task(given["taskId"], given["type"], given["params"], given["requestId"])
        lease_id = given["leaseId"]
        lease = Lease(self._link, task, lease_id, screenshot)
        is_check = given["mode"] == "verify"
        log.info("task %s: %s%s", task.id, "verifying " if is_check else "", task.type)
        # Never "not started" first: if a power cut undid its replacement, a write would be repeated.
        self._reports.save(task.id, lease_id, _INTERRUPTED)
        if task.is_write and not is_check and not lease.confirm():
            self._reports.save(task.id, lease_id, _NOT_STARTED)
            return
        with lease.renewed():
            if is_check:
                fields = _outcome.verify(verify.get(task.type), task)
            else:
                fields = _outcome.execute(operations.get(task.type), task)
            self._reports.save(task.id, lease_id, {**fields, "log": task.commands or None})

    @contextmanager
    def _stopped_by_signals(self) -> Iterator[None]:
        """The first signal lets a task finish. A second one interrupts it."""
        if threading.current_thread() is not threading.main_thread():
            yield
            return

        def on_signal(_number: int, _frame: object) -> None:
            if self._link.stopping.is_set():
                raise KeyboardInterrupt
            if not self._is_working:
                raise Stopped
            self.stop()

        previous = {number: signal.signal(number, on_signal) for number in (signal.SIGINT, signal.SIGTERM)}
        try:
            yield
        finally:
            for number, handler in previous.items():
                signal.signal(number, handler)


def _check_names(functions: Mapping[str, Operation], known: Sequence[str]) -> None:
    for name, function in functions.items():
        if name not in known or not callable(function):
            raise TypeError(f"{name} must be a function, named one of {', '.join(known)}")
