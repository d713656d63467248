"""Signing client, callback verifier and terminal loop for the chepiao agency API."""

from ._version import VERSION as __version__
from .callback import Callback, Disruption, verify_callback, verify_disruption
from .client import Client, TaskOptions
from .errors import (
    AuthenticationFailed,
    ChepiaoError,
    InsufficientFunds,
    InvalidCallback,
    InvalidRequest,
    NoResponse,
    NotFound,
    NothingChanged,
    NotPermitted,
    Refused,
    RequestIdReused,
    SetupError,
    TaskError,
    TaskFailed,
    TaskInReview,
    WaitTimeout,
)
from .signing import sign_parameters, signed_headers
from .status import TaskStatus
from .task import Operation, Task
from .terminal import Terminal

__all__ = [
    "AuthenticationFailed",
    "Callback",
    "ChepiaoError",
    "Client",
    "Disruption",
    "InsufficientFunds",
    "InvalidCallback",
    "InvalidRequest",
    "NoResponse",
    "NotFound",
    "NotPermitted",
    "NothingChanged",
    "Operation",
    "Refused",
    "RequestIdReused",
    "SetupError",
    "Task",
    "TaskError",
    "TaskFailed",
    "TaskInReview",
    "TaskOptions",
    "TaskStatus",
    "Terminal",
    "WaitTimeout",
    "__version__",
    "sign_parameters",
    "signed_headers",
    "verify_callback",
    "verify_disruption",
]
