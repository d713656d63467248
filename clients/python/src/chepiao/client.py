"""The signing client, which submits tasks and waits for their results."""

import base64
import json
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from decimal import Decimal
from typing import Any, TypedDict, Unpack

from ._clock import Clock
from ._connection import Connection, amount_text, encode, new_request_id, pauses
from .errors import InvalidRequest, NoResponse, TaskFailed, TaskInReview, WaitTimeout
from .status import TaskStatus


class TaskOptions(TypedDict, total=False):
    """Keyword arguments of all operations."""

    request_id: str
    """Identifies the task for good. Pass your own to repeat a call safely after your program has restarted."""
    callback_url: str
    priority: int
    """From 1 (most urgent) to 5."""
    office: str
    terminals: Sequence[str | int]
    """The terminals that may do the task."""
    for_each: bool
    """Have every one of `terminals` do it."""
    group: str
    kind: str
    """Either "air" or "rail". Needed only if you work for offices of both kinds."""
    extra: Mapping[str, Any]
    """Passed to the terminal unchanged."""


class Client:
    """A client for one API key. Threads may share it.

    A call without a response is repeated for `retry_seconds` with the same request id, so it creates at most one task.
    After that it raises NoResponse. A call that the server refuses raises a subclass of Refused.
    """

    def __init__(
        self,
        server: str,
        api_key: str,
        secret: str,
        *,
        callback_url: str | None = None,
        retry_seconds: float = 30,
        plain: bool = False,
        trusted_certificates: str | None = None,
        clock: Clock | None = None,
    ) -> None:
        self._clock = clock or Clock()
        self._connection = Connection(server, plain=plain, ca_file=trusted_certificates, clock=self._clock)
        self._connection.sign_as(api_key, secret)
        self._callback_url = callback_url
        self._retry_seconds = retry_seconds

    def query_av(self, params: Mapping[str, Any], **options: Unpack[TaskOptions]) -> TaskStatus:
        """Searches for seats. `params` has `from`, `to` and `date`, or `segments`."""
        return self._submit("query_av", params, options)

    def book_pnr(self, params: Mapping[str, Any], **options: Unpack[TaskOptions]) -> TaskStatus:
        """Books seats. `params` has the journey and `passengers`."""
        return self._submit("book_pnr", params, options)

    def extract_pnr(self, pnr: str, **options: Unpack[TaskOptions]) -> TaskStatus:
        """Reads a booking."""
        return self._submit("extract_pnr", {"pnr": pnr}, options)

    def cancel_passenger(
        self, pnr: str, passengers: Sequence[Mapping[str, Any]], **options: Unpack[TaskOptions]
    ) -> TaskStatus:
        """Removes passengers from a booking."""
        return self._submit("cancel_passenger", {"pnr": pnr, "passengers": passengers}, options)

    def cancel_pnr(self, pnr: str, *, refund: bool = False, **options: Unpack[TaskOptions]) -> TaskStatus:
        """Cancels a booking. A train's issued tickets need `refund`, which returns their fares less the fees."""
        return self._submit("cancel_pnr", {"pnr": pnr, "refund": True} if refund else {"pnr": pnr}, options)

    def issue_ticket(
        self, pnr: str, max_fare: str | float | Decimal | None = None, **options: Unpack[TaskOptions]
    ) -> TaskStatus:
        """Issues a booking's tickets for at most `max_fare`. The default is the fare reported at booking."""
        limit = {} if max_fare is None else {"maxFare": amount_text(max_fare)}
        return self._submit("issue_ticket", {"pnr": pnr, **limit}, options)

    def change_ticket(
        self,
        pnr: str,
        params: Mapping[str, Any],
        max_fare: str | float | Decimal | None = None,
        **options: Unpack[TaskOptions],
    ) -> TaskStatus:
        """Changes rail tickets to the ride in `params`, for a surcharge of at most `max_fare`. The default is 0."""
        limit = {} if max_fare is None else {"maxFare": amount_text(max_fare)}
        return self._submit("change_ticket", {**params, "pnr": pnr, **limit}, options)

    def extract_ticket_no(self, pnr: str, **options: Unpack[TaskOptions]) -> TaskStatus:
        """Reads a booking's ticket numbers."""
        return self._submit("extract_ticket_no", {"pnr": pnr}, options)

    def authorize_pnr(self, pnr: str, to_office: str, **options: Unpack[TaskOptions]) -> TaskStatus:
        """Lets another office read a booking. The API has no choice of `office` here: choose `terminals`."""
        return self._submit("authorize_pnr", {"pnr": pnr, "office": to_office}, options)

    def task_status(self, task: TaskStatus | str) -> TaskStatus:
        """The current status of a task or task id. A result that needs several calls is fetched whole."""
        task_id = task if isinstance(task, str) else task.task_id
        data = self._status({"task_id": task_id})
        if data.get("result") is None and data.get("resultBytes"):
            data["result"] = self._long_result(task_id)
        return TaskStatus.from_json(data)

    def wait(self, task: TaskStatus | str, timeout: float = 600) -> TaskStatus:
        """Polls until the task is done. Otherwise raises TaskFailed, TaskInReview or WaitTimeout."""
        deadline = self._clock.uptime() + timeout
        waits = pauses(longest=2)
        status = TaskStatus(task if isinstance(task, str) else task.task_id, "PENDING")
        while True:
            # The task outlives an outage, so only the caller's timeout ends the wait.
            with suppress(NoResponse):
                status = self.task_status(status)
            if status.is_done:
                return status
            if status.is_finished:
                raise TaskFailed(status)
            if status.state == "MANUAL":
                raise TaskInReview(status)
            left = deadline - self._clock.uptime()
            if left <= 0:
                raise WaitTimeout(status)
            self._clock.sleep(min(next(waits), left))

    def _submit(self, operation: str, params: Mapping[str, Any], options: TaskOptions) -> TaskStatus:
        given: dict[str, Any] = {name: value for name, value in options.items() if value is not None}
        for name in given:
            if name not in TaskOptions.__optional_keys__ or name in params:
                raise TypeError(f"{operation}() cannot take the keyword argument {name!r} here")
        request_id = given.pop("request_id", None) or new_request_id()
        if not re.fullmatch(r"[A-Za-z0-9_:.-]{8,64}", request_id):
            raise InvalidRequest(40001, "request_id must be 8 to 64 letters, digits or _ - : .")
        if callback_url := given.pop("callback_url", self._callback_url):
            given["callbackUrl"] = callback_url
        if "terminals" in given:
            chosen = given["terminals"]
            given["terminals"] = [str(each) for each in ([chosen] if isinstance(chosen, (str, int)) else chosen)]
        envelope = self._connection.call_with_retries(
            f"/api/{operation}", encode({**given, **params}), seconds=self._retry_seconds, request_id=request_id
        )
        return TaskStatus.from_json({**(envelope["data"] or {}), "taskId": envelope["taskId"]})

    def _status(self, body: dict[str, Any]) -> dict[str, Any]:
        envelope = self._connection.call_with_retries("/api/task_status", encode(body), seconds=self._retry_seconds)
        return dict(envelope["data"])

    def _long_result(self, task_id: str) -> object:
        content = bytearray()
        offset = 0
        while offset is not None:
            data = self._status({"task_id": task_id, "offset": offset})
            content += base64.b64decode(data["part"])
            offset = data["next"]
        try:
            return json.loads(content or b"null")
        except ValueError:  # An upload need not be JSON.
            return content.decode(errors="replace")
