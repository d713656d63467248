"""Delivery of reports, which are on disk until the server has them."""

import hashlib
import logging
from typing import Any

from ._connection import encode
from ._link import Link
from ._outcome import outcome
from ._state import StateFile
from .errors import Refused

log = logging.getLogger("chepiao")

_PART_BYTES = 256 << 10


class Reports:
    """The one report that a terminal owes. Each `save` replaces it with what is known by then."""

    def __init__(self, link: Link, file: StateFile) -> None:
        self._link = link
        self._file = file

    def save(self, task_id: str, lease_id: str, fields: dict[str, Any]) -> None:
        self._file.save({"task_id": task_id, "leaseId": lease_id, **fields})

    def deliver(self) -> None:
        """Sends the saved report, if there is one, until the server responds."""
        report = self._file.load("task_id", "leaseId", "status")
        if report is None:
            return
        try:
            self._send(report)
        except Refused as error:
            log.error("task %s: the report was refused: %s", report["task_id"], error)
            self._send_unknown(report, error)
        self._file.remove()

    def _send(self, report: dict[str, Any]) -> None:
        result = encode(report.get("result"))
        if len(result) > _PART_BYTES:
            # The server does not look for the PNR in an upload.
            pnr = report["result"].get("pnr") if isinstance(report["result"], dict) else None
            report = {**report, "result": None, "pnr": pnr, "upload": self._upload(report, result)}
        data = self._link.call("/api/report_result", encode(report))["data"]
        log.info("task %s: reported %s (%s)", report["task_id"], report["status"], data["standing"])

    def _upload(self, report: dict[str, Any], result: bytes) -> dict[str, Any]:
        offset = 0
        while offset < len(result):
            part = result[offset : offset + _PART_BYTES]
            query = f"lease={report['leaseId']}&offset={offset}&sha256={hashlib.sha256(part).hexdigest()}"
            target = f"/api/v1/agent/tasks/{report['task_id']}/result?{query}"
            offset = self._link.call(target, part, method="PUT")["data"]["bytes"]
        return {"bytes": len(result), "sha256": hashlib.sha256(result).hexdigest()}

    def _send_unknown(self, report: dict[str, Any], refusal: Refused) -> None:
        """Says why there is no result. Whoever reviews the task needs the PNR most."""
        result = report.get("result")
        pnr = f", PNR {result['pnr']}" if isinstance(result, dict) and "pnr" in result else ""
        message = f"结果被拒绝 / The report {report['status']}{pnr} was refused: {refusal.message}"
        try:
            self._send({"task_id": report["task_id"], "leaseId": report["leaseId"], **outcome("UNKNOWN", message)})
        except Refused as error:
            log.error("task %s: giving up the report: %s", report["task_id"], error)
