"""Screenshots, which staff request from the terminal's page."""

import base64
import logging
from collections.abc import Callable

from ._connection import Connection, encode
from .errors import ChepiaoError

log = logging.getLogger("chepiao")

Screenshot = Callable[[], bytes | str]

_TEXT_BYTES_MAX = 16 << 10


def send_screen(connection: Connection, screenshot: Screenshot | None, leases: list[str]) -> None:
    """Sends the screen in a heartbeat of its own, so that a bad picture cannot cost a lease. Never raises."""
    if screenshot is None:
        return
    try:
        body = encode({"leases": leases, "screen": _screen(screenshot())})
        connection.call("/api/v1/agent/heartbeat", body)
    except ChepiaoError as error:
        log.warning("the screenshot was not stored: %s", error)
    except Exception as error:
        log.warning("the screenshot function raised %s, or returned no PNG, JPEG or text", type(error).__name__)


def _screen(content: bytes | str) -> dict[str, str]:
    if isinstance(content, str):
        return {"kind": "text", "body": content.encode(errors="replace")[-_TEXT_BYTES_MAX:].decode(errors="ignore")}
    kind = {b"\x89P": "png", b"\xff\xd8": "jpeg"}[bytes(content[:2])]
    return {"kind": kind, "body": base64.b64encode(content).decode()}
