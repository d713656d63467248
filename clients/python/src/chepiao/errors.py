"""The package's exceptions."""

from .status import TaskStatus


class ChepiaoError(Exception):
    """Base class of every exception in this package."""


class SetupError(ChepiaoError):
    """A wrong server address, certificate, credential or state folder. Retrying does not help."""


class NoResponse(ChepiaoError):
    """A request without a final response. It may have taken effect: repeat it with the same `request_id`."""

    def __init__(self, reason: str, request_id: str = "") -> None:
        super().__init__(f"{reason} (request {request_id})" if request_id else reason)
        self.reason = reason
        self.request_id = request_id


class Refused(ChepiaoError):
    """A request that the server refused. `code` is its five-digit response code."""

    hint = "the server refused the request"

    def __init__(self, code: int, message: str) -> None:
        super().__init__(f"{code}: {self.hint}: {message}")
        self.code = code
        self.message = message


class InvalidRequest(Refused):
    """Code 40001. The message names the parameter."""

    hint = "invalid parameter"


class AuthenticationFailed(Refused):
    """Code 40101. The server does not say which check failed."""

    hint = "wrong or disabled key, wrong secret, or an IP address that is not allowed"


class NotPermitted(Refused):
    """Codes 40301 and 40302."""

    hint = "not permitted, or no price is set"


class NotFound(Refused):
    """Codes 40401 and 40402."""

    hint = "not found"


class RequestIdReused(Refused):
    """Code 40901."""

    hint = "the request id belongs to a different request"


class InsufficientFunds(Refused):
    """Code 42201."""

    hint = "the balance is too low"


_REFUSALS: dict[int, type[Refused]] = {
    40001: InvalidRequest,
    40101: AuthenticationFailed,
    40301: NotPermitted,
    40302: NotPermitted,
    40401: NotFound,
    40402: NotFound,
    40901: RequestIdReused,
    42201: InsufficientFunds,
}


def refusal(code: int, message: str) -> Refused:
    """The exception for a response code."""
    return _REFUSALS.get(code, Refused)(code, message)


class TaskError(ChepiaoError):
    """A task that `Client.wait` did not see succeed. `status` is its last known status."""

    def __init__(self, status: TaskStatus) -> None:
        # The terminal's message may name a passenger, so it stays out of tracebacks.
        super().__init__(f"task {status.task_id} is {status.state} (code {status.code})")
        self.status = status


class TaskFailed(TaskError):
    """A task that failed, expired or was cancelled."""


class TaskInReview(TaskError):
    """A task whose outcome a person must check. It may have been carried out: do not submit it again."""


class WaitTimeout(TaskError):
    """A task that is still open. It may yet be carried out: do not submit it again."""


class InvalidCallback(ChepiaoError):
    """A callback that is forged, damaged or too old."""


class NothingChanged(ChepiaoError):
    """An operation's statement that it certainly changed nothing in the reservation system.

    The task fails with `message` and `code`, such as "sold_out". With `retry`, it may be tried again later.
    Raised by a verify function, it means that the earlier attempt certainly had no effect.
    """

    def __init__(self, message: str = "", *, code: str | None = None, retry: bool = False) -> None:
        super().__init__(message)
        self.code = code
        self.retry = retry
