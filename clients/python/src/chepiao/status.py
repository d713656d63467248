"""The status of a submitted task."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True)
class TaskStatus:
    """A task as its submitter sees it. `state` is the API's `statusCode`, such as "RUNNING" or "DONE"."""

    task_id: str
    state: str
    code: int = 0
    terminal_id: str | None = None
    office: str | None = None
    pnr: str | None = None
    price: str | None = None
    parts: tuple[str, ...] = ()
    """With `for_each`, the ids of the tasks that have the results."""
    # These two may name passengers.
    message: str = field(default="", repr=False)
    result: Any = field(default=None, repr=False)

    @property
    def is_done(self) -> bool:
        """Whether the task succeeded."""
        return self.state == "DONE"

    @property
    def is_finished(self) -> bool:
        """Whether the task has ended, successfully or not."""
        return self.state in ("DONE", "FAILED", "CANCELLED", "EXPIRED")

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> TaskStatus:
        """Reads the `data` of a response, or the body of a callback."""
        return cls(
            task_id=data["taskId"],
            # Under load the server accepts a task without saying more.
            state=data.get("statusCode", "PENDING"),
            code=data.get("code", 0),
            terminal_id=data.get("terminalId"),
            office=data.get("officeNo"),
            pnr=data.get("pnr"),
            price=data.get("price"),
            parts=tuple(data.get("parts", ())),
            message=data.get("msg", ""),
            result=data.get("result"),
        )
