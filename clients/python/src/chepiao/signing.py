"""Request signatures, for programs that send their own HTTP requests."""

import base64
import hashlib
import hmac
import json
import time
from collections.abc import Mapping
from typing import Any


def signed_headers(
    method: str, target: str, body: bytes, *, key: str, secret: str, request_id: str, now: float | None = None
) -> dict[str, str]:
    """The four headers of method C. `target` is the path with its query, and `body` the exact bytes that are sent."""
    timestamp = str(int(time.time() if now is None else now))
    lines = ["CP2-HMAC-SHA256", method, target, timestamp, request_id, hashlib.sha256(body).hexdigest(), ""]
    digest = hmac.digest(secret.encode(), "\n".join(lines).encode(), "sha256")
    return {
        "X-CP-Key": key,
        "X-CP-Timestamp": timestamp,
        "X-CP-Nonce": request_id,
        "X-CP-Signature": "v1=" + base64.b64encode(digest).decode(),
    }


def sign_parameters(parameters: Mapping[str, Any], secret: str) -> str:
    """The value of `sign`: method B if `sign_type` is "HMAC-SHA256", otherwise method A in the style `kv_key`."""
    pairs = [
        f"{name}={_canonical(parameters[name])}"
        for name in sorted(parameters)
        if name != "sign" and parameters[name] not in (None, "")
    ]
    text = "&".join([*pairs, f"key={secret}"]).encode()
    if parameters.get("sign_type") == "HMAC-SHA256":
        return hmac.digest(secret.encode(), text, "sha256").hex().upper()
    return hashlib.md5(text).hexdigest().upper()


def _canonical(value: object) -> str:
    if isinstance(value, str):
        return value
    return json.dumps(value, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
