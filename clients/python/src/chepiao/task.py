"""A task as a terminal's functions receive it."""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from ._connection import encode

_LOG_BYTES_MAX = 64 << 10

READS = ("query_av", "extract_pnr", "extract_ticket_no")
WRITES = ("book_pnr", "cancel_passenger", "cancel_pnr", "issue_ticket", "authorize_pnr", "change_ticket")


@dataclass
class Task:
    """One task to carry out or to verify.

    `id` is the same in every attempt: store it in the booking, so that a verify function can find it.
    `is_cancelled` becomes true when the task is withdrawn or taken away while the function runs.
    """

    id: str
    type: str
    params: dict[str, Any] = field(repr=False)
    request_id: str = ""
    is_cancelled: bool = False
    commands: list[dict[str, str]] = field(default_factory=list, init=False, repr=False)

    def log(self, command: str, screen: str = "") -> None:
        """Adds a command and its response to the log on the task's page. The oldest entries make room."""
        at = datetime.now(UTC).isoformat(timespec="seconds")
        self.commands.append({"command": str(command)[:4096], "screen": str(screen)[:8192], "at": at})
        while len(encode(self.commands)) > _LOG_BYTES_MAX:
            del self.commands[0]

    @property
    def pnr(self) -> str:
        """The booking that the task is about. Empty for query_av and book_pnr."""
        return str(self.params.get("pnr", ""))

    @property
    def is_write(self) -> bool:
        """Whether the task changes something. A type that this release does not know is assumed to."""
        return self.type not in READS


Operation = Callable[[Task], Any]
