import base64
import hmac
import json
import unittest

from chepiao import InvalidCallback, SetupError, verify_callback, verify_disruption
from fakes import NOW

KEY = bytes(range(32))
SECRET = "whsec_" + base64.b64encode(KEY).decode()
FIELDS = {"requestId": "order-1001", "taskId": "T17", "type": "book_pnr", "statusCode": "DONE", "pnr": "KQ7F3M"}
BODY = json.dumps({**FIELDS, "result": {"name": "张三"}}, ensure_ascii=False).encode()


def headers_for(body=BODY, timestamp=NOW):
    signature = base64.b64encode(hmac.digest(KEY, f"cb-17.{timestamp}.".encode() + body, "sha256")).decode()
    return {"Webhook-Id": "cb-17", "WEBHOOK-TIMESTAMP": str(timestamp), "webhook-signature": f"v1,{signature}"}


class Callbacks(unittest.TestCase):
    def assert_invalid(self, headers, body=BODY, why="", now=NOW):
        with self.assertRaisesRegex(InvalidCallback, why):
            verify_callback(headers, body, SECRET, now=now)

    def test_a_genuine_callback_is_parsed(self):
        callback = verify_callback(headers_for(), BODY, SECRET + "\n", now=NOW)
        self.assertEqual((callback.id, callback.request_id, callback.type), ("cb-17", "order-1001", "book_pnr"))
        self.assertTrue(callback.status.is_done)
        self.assertEqual(callback.status.result, {"name": "张三"})
        self.assertNotIn("张三", repr(callback))

    def test_a_disruption_is_verified_and_parsed(self):
        body = json.dumps({"type": "disruption", "disruptionId": "9", "event": "moved", "pnr": "KQ7F3M"}).encode()
        told = verify_disruption(headers_for(body), body, SECRET, now=NOW)
        self.assertEqual((told.number, told.event, told.reference), (9, "moved", "KQ7F3M"))
        with self.assertRaisesRegex(InvalidCallback, "wrong signature"):
            verify_disruption(headers_for(), body, SECRET, now=NOW)
        with self.assertRaisesRegex(InvalidCallback, "not a disruption's callback"):
            verify_disruption(headers_for(), BODY, SECRET, now=NOW)

    def test_one_of_two_signatures_is_enough(self):
        headers = headers_for()
        headers["webhook-signature"] = "v1,b2xk " + headers["webhook-signature"]
        self.assertEqual(verify_callback(headers, BODY, SECRET, now=NOW).id, "cb-17")

    def test_any_change_breaks_the_signature(self):
        self.assert_invalid(headers_for(), BODY + b" ", "wrong signature")
        for name, value in [("Webhook-Id", "cb-18"), ("WEBHOOK-TIMESTAMP", str(NOW + 1)), ("webhook-signature", "v1,")]:
            self.assert_invalid({**headers_for(), name: value}, why="wrong signature")

    def test_missing_and_malformed_headers(self):
        for name in headers_for():
            self.assert_invalid({key: value for key, value in headers_for().items() if key != name}, why="missing")
            self.assert_invalid({**headers_for(), name: "é"}, why="malformed")
        self.assert_invalid(headers_for(timestamp="soon"), why="too old")

    def test_the_time_window_has_two_ends(self):
        for offset in (-300, 300):
            self.assertEqual(verify_callback(headers_for(), BODY, SECRET, now=NOW + offset).id, "cb-17")
        for offset in (-301, 301):
            self.assert_invalid(headers_for(), why="too old", now=NOW + offset)

    def test_a_signed_body_that_is_no_callback(self):
        for body in (b"[]", b"{}", b"\xff"):
            self.assert_invalid(headers_for(body), body, "not a task's callback")

    def test_an_empty_or_wrong_kind_of_secret_verifies_nothing(self):
        for secret in ("", "whsec_", "sk_0123456789abcdefghij"):
            with self.assertRaises(SetupError):
                verify_callback(headers_for(), BODY, secret, now=NOW)
