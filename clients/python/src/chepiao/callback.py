"""Verification of callbacks by their Standard Webhooks headers."""

import base64
import hmac
import json
import re
import time
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, Protocol

from .errors import InvalidCallback, SetupError
from .status import TaskStatus


class Headers(Protocol):
    """A dict, or the request headers of http.server, Flask, Django or Starlette."""

    def items(self) -> Iterable[tuple[str, str]]: ...


@dataclass(frozen=True)
class Callback:
    """A verified callback. It can arrive more than once, always with the same `id`."""

    id: str
    request_id: str
    type: str
    status: TaskStatus


@dataclass(frozen=True)
class Disruption:
    """A verified disruption callback. For one `reference`, the highest `number` says what holds now."""

    id: str
    number: int
    event: str
    reference: str
    """The PNR, or else the booking's reference."""
    details: dict[str, Any]
    """The whole body."""


def verify_callback(
    headers: Headers, body: bytes, webhook_secret: str, *, tolerance: float = 300, now: float | None = None
) -> Callback:
    """Checks the signature and the age of a callback, then parses it. `body` is the bytes as received.

    Raises InvalidCallback if it is forged, or was signed more than `tolerance` seconds before or after `now`.
    """
    callback_id = _verified_id(headers, body, webhook_secret, tolerance, now)
    try:
        data = json.loads(body)
        return Callback(callback_id, data["requestId"], data["type"], TaskStatus.from_json(data))
    except (ValueError, KeyError, TypeError) as error:
        raise InvalidCallback("the body is not a task's callback") from error


def verify_disruption(
    headers: Headers, body: bytes, webhook_secret: str, *, tolerance: float = 300, now: float | None = None
) -> Disruption:
    """As `verify_callback`, for the address that is subscribed to disruptions."""
    callback_id = _verified_id(headers, body, webhook_secret, tolerance, now)
    try:
        data = json.loads(body)
        number = int(data["disruptionId"])
        return Disruption(callback_id, number, data["event"], data.get("pnr") or data["bookingReference"], data)
    except (ValueError, KeyError, TypeError) as error:
        raise InvalidCallback("the body is not a disruption's callback") from error


def _verified_id(headers: Headers, body: bytes, webhook_secret: str, tolerance: float, now: float | None) -> str:
    key = _key_of(webhook_secret)
    given = {name.lower(): value for name, value in headers.items()}
    callback_id, timestamp, signatures = (
        _header(given, f"webhook-{name}") for name in ("id", "timestamp", "signature")
    )
    digest = hmac.digest(key, f"{callback_id}.{timestamp}.".encode() + body, "sha256")
    expected = "v1," + base64.b64encode(digest).decode()
    # There are two signatures while a secret is being replaced.
    if not any(hmac.compare_digest(each, expected) for each in signatures.split()):
        raise InvalidCallback("wrong signature: pass the unparsed body and the key's webhook_secret")
    current = time.time() if now is None else now
    if not re.fullmatch(r"\d{1,12}", timestamp) or abs(current - int(timestamp)) > tolerance:
        raise InvalidCallback("the callback is too old, or this machine's clock is wrong")
    return callback_id


def _header(headers: dict[str, str], name: str) -> str:
    value = headers.get(name, "")
    if not value or not value.isascii():
        raise InvalidCallback(f"the header {name} is missing or malformed")
    return value


def _key_of(secret: str) -> bytes:
    match = re.fullmatch(r"whsec_([A-Za-z0-9+/]{16,})=*", secret.strip())
    if not match or len(match[1]) % 4 == 1:
        raise SetupError("a webhook_secret is whsec_ followed by base64; it is not the secret that signs requests")
    return base64.b64decode(match[1] + "=" * (-len(match[1]) % 4))
