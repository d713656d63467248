import base64
import hashlib
import hmac
import http.client
import json
import os
import time
import urllib.request
import uuid
from pathlib import Path

import reservations  # Yours: perform(task_id, type, params) returns the result or raises Rejected.

SERVER, TERMINAL, SECRET = (os.environ[f"CHEPIAO_{name}"] for name in ("SERVER", "TERMINAL", "SECRET"))
UNSENT = Path(f"report-{TERMINAL}.json")


def call(path: str, fields: dict) -> dict:
    """Signs and sends a request until the server accepts it, or refuses it for good."""
    body = json.dumps({"terminal_id": TERMINAL, **fields}).encode()
    while True:
        now, nonce = str(int(time.time())), uuid.uuid4().hex
        text = "\n".join(["CP2-HMAC-SHA256", "POST", path, now, nonce, hashlib.sha256(body).hexdigest(), ""])
        signature = base64.b64encode(hmac.digest(SECRET.encode(), text.encode(), "sha256")).decode()
        headers = {"X-CP-Key": TERMINAL, "X-CP-Timestamp": now, "X-CP-Nonce": nonce}
        headers |= {"X-CP-Signature": f"v1={signature}", "Content-Type": "application/json"}
        try:
            with urllib.request.urlopen(urllib.request.Request(SERVER + path, body, headers), timeout=15) as response:
                return json.load(response)["data"]
        except (OSError, http.client.HTTPException) as error:
            status = getattr(error, "code", None)
            print(path, "failed:", error, flush=True)
            if status in (400, 403, 404, 413):
                time.sleep(5)
                return {}
            time.sleep(60 if status == 401 else 1)


def save(report: dict) -> None:
    with open(f"{UNSENT}.new", "w") as file:
        json.dump(report, file)
        file.flush()
        os.fsync(file.fileno())
    os.replace(f"{UNSENT}.new", UNSENT)


while True:
    if UNSENT.exists():  # Report before polling: a poll gives up the task in hand.
        call("/api/report_result", json.loads(UNSENT.read_text()))
        UNSENT.unlink()
    if task := call("/api/get_task", {"wait": 3}):
        try:
            report = {"status": "DONE", "result": reservations.perform(task["taskId"], task["type"], task["params"])}
        except reservations.Rejected as error:  # Only if you are sure that nothing was changed.
            report = {"status": "FAILED", "error_message": str(error)}
        except Exception as error:
            report = {"status": "UNKNOWN", "error_message": type(error).__name__}
        save({"task_id": task["taskId"], **report})
