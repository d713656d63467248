"""A terminal's credentials: from a one-time code, or saved by an earlier start."""

import hashlib
from typing import Any

from ._connection import Connection, encode
from ._state import StateFile
from .errors import Refused, SetupError

_RETRY_SECONDS = 30


def load_credentials(file: StateFile) -> dict[str, Any] | None:
    return file.load("server", "terminal_id", "secret")


def enrol(connection: Connection, file: StateFile, code: str) -> dict[str, Any]:
    """Exchanges the code for credentials and saves them, unless it was exchanged here before."""
    digest = hashlib.sha256(code.strip().encode()).hexdigest()
    saved = load_credentials(file)
    # A start-up script passes the same code every time, and the server accepts it only once.
    if saved and saved.get("code_sha256") == digest:
        return saved
    try:
        body = encode({"code": code.strip()})
        data = connection.call_with_retries("/api/v1/agent/enrol", body, seconds=_RETRY_SECONDS)["data"]
    except Refused as error:
        raise SetupError("the code is wrong, used or expired: get a new one on the terminal's page") from error
    credentials = {
        "server": connection.server,
        "plain": connection.server.startswith("http:"),
        "terminal_id": data["terminalId"],
        "secret": data["secret"],
        "code_sha256": digest,
    }
    file.save(credentials)
    return credentials
