"""The system's clocks, behind a class that tests replace."""

import sys
import threading
import time


class Clock:
    def time(self) -> float:
        return time.time()

    def uptime(self) -> float:
        """Seconds on a clock that is never set and keeps running while the machine sleeps, as a lease does."""
        if sys.platform == "linux":
            return time.clock_gettime(time.CLOCK_BOOTTIME)
        elif sys.platform == "darwin":
            return time.clock_gettime(time.CLOCK_MONOTONIC)
        else:
            return time.monotonic()

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def wait(self, event: threading.Event, seconds: float) -> bool:
        """Sleeps until the event is set, at most `seconds`. Returns whether it is set."""
        return event.wait(seconds)
