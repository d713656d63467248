"""The lease on the task in progress."""

import logging
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from ._connection import encode
from ._link import Link, Stopped
from ._screen import Screenshot, send_screen
from .errors import ChepiaoError
from .task import Task

log = logging.getLogger("chepiao")

_HEARTBEAT = "/api/v1/agent/heartbeat"
_HEARTBEAT_SECONDS = 5
_SECONDS_FOR_A_WRITE = 10
_CONFIRMATIONS_MAX = 3


class Lease:
    """Confirms a lease before a write, and renews it while the operation runs."""

    def __init__(self, link: Link, task: Task, lease_id: str, screenshot: Screenshot | None) -> None:
        self._link = link
        self._task = task
        self._id = lease_id
        self._screenshot = screenshot
        self._body = encode({"leases": [lease_id]})

    def confirm(self) -> bool:
        """Whether the task is still wanted, and this terminal's for long enough to begin a write."""
        for _ in range(_CONFIRMATIONS_MAX):
            try:
                signals = self._note(self._link.call(_HEARTBEAT, self._body))
            except Stopped:
                return False
            if self._task.is_cancelled:
                return False
            elapsed = self._link.clock.uptime() - self._link.sent_at
            if signals["leases"][self._id] / 1000 - elapsed >= _SECONDS_FOR_A_WRITE:
                return True
        return False

    @contextmanager
    def renewed(self) -> Iterator[None]:
        finished = threading.Event()
        # Not joined: a heartbeat that hangs must not delay saving the report.
        threading.Thread(target=self._beat, args=(finished,), name="chepiao-heartbeat", daemon=True).start()
        try:
            yield
        finally:
            finished.set()

    def _beat(self, finished: threading.Event) -> None:
        while not self._link.clock.wait(finished, _HEARTBEAT_SECONDS):
            try:
                signals = self._note(self._link.connection.call(_HEARTBEAT, self._body, timeout=_HEARTBEAT_SECONDS))
            except ChepiaoError as error:
                log.warning("task %s: heartbeat failed: %s", self._task.id, error)
                continue
            if signals.get("screenshot"):
                send_screen(self._link.connection, self._screenshot, [self._id])

    def _note(self, envelope: dict[str, Any]) -> dict[str, Any]:
        signals: dict[str, Any] = envelope["signals"]
        if self._task.id in signals["cancel"] or self._id not in signals["leases"]:
            self._task.is_cancelled = True
        return signals
