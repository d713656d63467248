"""Translation of what an operation returned or raised into the fields of a report."""

import json
import logging
import traceback
from decimal import Decimal
from typing import Any

from ._connection import amount_text, encode
from .errors import NothingChanged
from .task import Operation, Task

log = logging.getLogger("chepiao")

_MESSAGE_BYTES_MAX = 4096


def outcome(status: str, message: str, code: str | None = None) -> dict[str, Any]:
    """A report of anything but success."""
    text = message.encode(errors="replace")[:_MESSAGE_BYTES_MAX].decode(errors="ignore")
    return {"status": status, "error_message": text, "result": {"code": code} if code else None}


def execute(function: Operation | None, task: Task) -> dict[str, Any]:
    """Carries out a task. Only NothingChanged lets a write fail or be retried."""
    if function is None:
        return outcome("FAILED", f"此终端不支持该操作 / This terminal does not support {task.type}")
    try:
        return _done(task, function(task))
    except NothingChanged as error:
        return outcome("TRY_LATER" if error.retry else "FAILED", str(error), error.code)
    except Exception as error:
        return outcome("UNKNOWN" if task.is_write else "TRY_LATER", _describe(task, error))


def verify(function: Operation | None, task: Task) -> dict[str, Any]:
    """Checks whether an earlier attempt had an effect."""
    try:
        result = function(task) if function else None
        # Not `is None`: a function that returns False or {} has not found the booking either.
        return (
            _done(task, result)
            if result
            else outcome("UNKNOWN", "终端无法核实结果 / The terminal cannot verify the outcome")
        )
    except NothingChanged as error:
        return outcome("NOT_DONE", str(error))
    except Exception as error:
        return outcome("UNKNOWN", _describe(task, error))


def _done(task: Task, result: object) -> dict[str, Any]:
    report: dict[str, Any] = {"status": "DONE"}
    if isinstance(result, dict):
        # The server reads these two as amounts only if they are strings.
        numbers = [name for name in ("fare", "refund") if isinstance(result.get(name), (int, float, Decimal))]
        result = {**result, **{name: amount_text(result[name]) for name in numbers}}
        if task.type == "issue_ticket":
            tickets = result.get("tickets")
            report["tickets"] = len(tickets) if isinstance(tickets, (list, tuple)) else tickets
        if task.type in ("issue_ticket", "change_ticket"):
            report["fare"] = result.get("fare")
    if "maxFare" in task.params and report.get("fare") is None:
        log.warning("task %s: the result has no fare, so staff must settle the task", task.id)
    # A value that is not JSON must raise here, where it still becomes a report.
    plain: dict[str, Any] = json.loads(encode({**report, "result": result}))
    return plain


def _describe(task: Task, error: Exception) -> str:
    # An exception's text may hold a passenger's name or a password, so only a debug log has it.
    name = type(error).__name__
    log.error("task %s raised %s\n%s", task.id, name, "".join(traceback.format_tb(error.__traceback__)).rstrip())
    log.debug("task %s: %s", task.id, error)
    return f"终端程序异常 / The terminal's program raised {name}"
