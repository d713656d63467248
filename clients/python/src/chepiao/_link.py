"""A terminal's calls to the server, repeated through outages."""

import logging
import threading
from typing import Any

from ._clock import Clock
from ._connection import Connection, pauses
from .errors import AuthenticationFailed, NoResponse

log = logging.getLogger("chepiao")

_REFUSED_PAUSE = 60


class Stopped(BaseException):
    """A request to stop that interrupts a wait. Like KeyboardInterrupt, it passes through `except Exception`."""


class Link:
    """A connection that repeats a call until the server responds or `stopping` is set."""

    def __init__(self, connection: Connection, clock: Clock) -> None:
        self.connection = connection
        self.clock = clock
        self.stopping = threading.Event()
        self.sent_at = 0.0
        """When the last call's successful attempt began. Leases count from then."""

    def call(self, target: str, body: bytes, *, method: str = "POST", timeout: float = 30) -> dict[str, Any]:
        waits = pauses()
        last_problem = ""
        while True:
            self.sent_at = self.clock.uptime()
            try:
                envelope = self.connection.call(target, body, method=method, timeout=timeout)
            except NoResponse as error:
                problem, pause = str(error), next(waits)
            except AuthenticationFailed:
                problem = "the server refuses this terminal: it is disabled or deleted, or its secret is wrong"
                pause = _REFUSED_PAUSE
            else:
                if last_problem:
                    log.info("connected again")
                return envelope
            if problem != last_problem:
                log.warning("%s; retrying", problem)
            last_problem = problem
            if self.clock.wait(self.stopping, pause):
                raise Stopped
