"""Signed HTTP calls to the server, with retries."""

import datetime
import http.client
import ipaddress
import json
import random
import re
import ssl
import urllib.error
import urllib.parse
import urllib.request
import uuid
from collections.abc import Iterator
from decimal import Decimal
from typing import Any

from ._clock import Clock
from ._version import VERSION
from .errors import AuthenticationFailed, NoResponse, SetupError, refusal
from .signing import signed_headers

_RESPONSE_BYTES_MAX = 8 << 20
_TEMPORARY_CODES = (40902, 42901, 50001)
_CLOCK_ERROR_MAX = 3


def encode(value: object) -> bytes:
    """Compact UTF-8 JSON. Amounts and dates become the strings that the API expects."""
    text = json.dumps(value, ensure_ascii=False, allow_nan=False, separators=(",", ":"), default=_as_text)
    return text.encode(errors="replace")


def _as_text(value: object) -> str:
    if isinstance(value, Decimal):
        return format(value, "f")
    if isinstance(value, (datetime.date, datetime.time)):
        return value.isoformat()
    raise TypeError(f"{type(value).__name__} cannot be sent as JSON")


def amount_text(amount: str | float | Decimal) -> str:
    """An amount as a decimal string. Rounding to the server's unit removes a float's binary error."""
    if isinstance(amount, str):
        return amount
    if not Decimal(amount).is_finite():
        raise ValueError("an amount must be a finite number")
    return format(round(Decimal(amount), 4), "f")


def pauses(longest: float = 5) -> Iterator[float]:
    """Seconds between retries. The jitter keeps a hundred terminals from returning together."""
    pause = 0.25
    while True:
        yield random.uniform(pause / 2, pause)
        pause = min(pause * 2, longest)


def new_request_id() -> str:
    return uuid.uuid4().hex


class _NoRedirects(urllib.request.HTTPRedirectHandler):
    """Redirect handler that follows none, because the signed headers would go to the new address."""

    def redirect_request(self, *_args: object, **_kwargs: object) -> None:
        return None


class Connection:
    """A server's address and the credentials for it. Threads may share one."""

    def __init__(self, server: str, *, plain: bool, ca_file: str | None, clock: Clock) -> None:
        self.server = server.strip().rstrip("/")
        self._key = ""
        self._secret = ""
        self._clock = clock
        self._clock_offset = 0.0
        try:
            url = urllib.parse.urlsplit(self.server)
            is_valid = url.scheme in ("http", "https") and url.hostname and url.port != 0 and not url.username
        except ValueError:
            is_valid = False
        if not is_valid or url.query or url.fragment:
            raise SetupError("the server's address must look like https://tickets.example.org")
        is_local = _is_loopback(url.hostname or "")
        if url.scheme == "http" and not is_local and not plain:
            raise SetupError(
                "http:// sends passenger data unencrypted: use https://, or allow it with --plain (plain=True)"
            )
        handlers: list[urllib.request.BaseHandler] = [_NoRedirects()]
        if is_local:
            handlers.append(urllib.request.ProxyHandler({}))
        if url.scheme == "https":
            try:
                handlers.append(urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=ca_file)))
            except OSError as error:
                raise SetupError(f"cannot read the certificates in {ca_file}: {error}") from error
        self._opener = urllib.request.build_opener(*handlers)

    def sign_as(self, key: str, secret: str) -> None:
        """Sets the credentials. Pasted values often come with a line break."""
        self._key, self._secret = key.strip(), secret.strip()
        if not self._secret or not re.fullmatch(r"[!-~]+", self._key):
            raise SetupError("the key or terminal id is empty or malformed, or the secret is empty")

    def call(
        self, target: str, body: bytes, *, method: str = "POST", request_id: str | None = None, timeout: float = 15
    ) -> dict[str, Any]:
        """Makes one call and returns the response's envelope. Raises NoResponse if it is worth repeating."""
        offset = self._clock_offset
        try:
            return self._send(method, target, body, request_id or new_request_id(), timeout)
        except AuthenticationFailed:
            if offset == self._clock_offset:
                raise
        # This machine's clock is wrong, and the refusal said by how much.
        return self._send(method, target, body, request_id or new_request_id(), timeout)

    def call_with_retries(
        self, target: str, body: bytes, *, seconds: float, request_id: str | None = None, timeout: float = 15
    ) -> dict[str, Any]:
        """Repeats a call, newly signed, for `seconds`. Without a `request_id`, every attempt gets a new one."""
        deadline = self._clock.uptime() + seconds
        waits = pauses()
        is_repeat = False
        while True:
            try:
                return self.call(target, body, request_id=request_id, timeout=timeout)
            except NoResponse as error:
                pause = next(waits)
                if self._clock.uptime() + pause > deadline:
                    raise NoResponse(error.reason, request_id or "") from error
            except AuthenticationFailed as error:
                if is_repeat and request_id:  # The refusal says nothing about the earlier attempt.
                    raise NoResponse("the key was refused after an attempt without a response", request_id) from error
                raise
            is_repeat = True
            self._clock.sleep(pause)

    def _send(self, method: str, target: str, body: bytes, request_id: str, timeout: float) -> dict[str, Any]:
        headers = {
            "Content-Type": "application/json" if method == "POST" else "application/octet-stream",
            "User-Agent": f"chepiao-python/{VERSION}",
        }
        if self._key:
            now = self._clock.time() + self._clock_offset
            headers |= signed_headers(
                method, target, body, key=self._key, secret=self._secret, request_id=request_id, now=now
            )
        status, content = self._exchange(
            urllib.request.Request(self.server + target, body, headers, method=method), timeout
        )
        try:
            envelope = json.loads(content)
        except ValueError:
            envelope = None
        if not isinstance(envelope, dict) or not isinstance(envelope.get("code"), int):
            if status == 413:
                raise refusal(40001, "the request is too large")
            raise NoResponse(f"HTTP {status} from {self.server} is not a response of the agency API")
        self._adjust_clock(envelope.get("serverTime"))
        if envelope["code"] == 0:
            return envelope
        refused = refusal(envelope["code"], str(envelope.get("msg", "")))
        if refused.code in _TEMPORARY_CODES:
            raise NoResponse(f"the server is busy (code {refused.code})") from refused
        raise refused

    def _exchange(self, request: urllib.request.Request, timeout: float) -> tuple[int, bytes]:
        try:
            try:
                response = self._opener.open(request, timeout=timeout)
            except urllib.error.HTTPError as error:
                response = error
            with response:
                return response.status, response.read(_RESPONSE_BYTES_MAX)
        except (OSError, http.client.HTTPException) as error:
            raise NoResponse(f"no response from {self.server}: {getattr(error, 'reason', error)}") from error

    def _adjust_clock(self, server_time: object) -> None:
        if isinstance(server_time, int):
            offset = server_time - self._clock.time()
            if abs(offset - self._clock_offset) > _CLOCK_ERROR_MAX:
                self._clock_offset = offset


def _is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"
