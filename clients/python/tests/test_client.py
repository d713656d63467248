import base64
import datetime
import json
from decimal import Decimal

import chepiao
from fakes import HANG_UP, NOW, ServerTest, ok, refused

ACCEPTED = ok({"statusCode": "ASSIGNED", "price": "0.5000"}, taskId="T17")
CANCEL = "/api/cancel_pnr"
STATUS = "/api/task_status"


def status(state, **fields):
    return ok({"taskId": "T17", "statusCode": state, **fields})


class Clients(ServerTest):
    def setUp(self):
        super().setUp()
        self.client = chepiao.Client(self.url + "/", " ak_1\n", "secret\n", clock=self.clock)

    def nonces(self):
        return [each.headers["X-CP-Nonce"] for each in self.requests]

    def test_each_operation_is_signed_and_sent_to_its_path(self):
        people = [{"name": "张三"}]
        for name, arguments, body in [
            ("query_av", [{"date": datetime.date(2026, 11, 25)}], {"date": "2026-11-25"}),
            ("book_pnr", [{"passengers": people}], {"passengers": people}),
            ("extract_pnr", ["KQ7F3M"], {"pnr": "KQ7F3M"}),
            ("cancel_passenger", ["KQ7F3M", people], {"pnr": "KQ7F3M", "passengers": people}),
            ("cancel_pnr", ["KQ7F3M"], {"pnr": "KQ7F3M"}),
            ("issue_ticket", ["KQ7F3M", 1280.1], {"pnr": "KQ7F3M", "maxFare": "1280.1000"}),
            ("issue_ticket", ["KQ7F3M", Decimal(0)], {"pnr": "KQ7F3M", "maxFare": "0.0000"}),
            ("change_ticket", ["KQ7F3M", {"train": "G3"}, 20], {"train": "G3", "pnr": "KQ7F3M", "maxFare": "20.0000"}),
            ("extract_ticket_no", ["KQ7F3M"], {"pnr": "KQ7F3M"}),
            ("authorize_pnr", ["KQ7F3M", "SHA002"], {"pnr": "KQ7F3M", "office": "SHA002"}),
        ]:
            self.defaults[f"/api/{name}"] = ACCEPTED
            task = getattr(self.client, name)(*arguments, request_id="order-1001")
            self.assertEqual((task.task_id, task.state, task.price), ("T17", "ASSIGNED", "0.5000"))
            sent = self.requests[-1]
            self.assertEqual((sent.path, sent.body), (f"/api/{name}", body))
            signed = chepiao.signed_headers(
                "POST", sent.path, sent.raw, key="ak_1", secret="secret", request_id="order-1001", now=NOW
            )
            self.assertEqual({header: sent.headers[header] for header in signed}, signed)

    def test_a_cancellation_may_refund(self):
        self.defaults[CANCEL] = ACCEPTED
        self.client.cancel_pnr("KQ7F3M", refund=True)
        self.assertEqual(self.sent(CANCEL), [{"pnr": "KQ7F3M", "refund": True}])

    def test_options(self):
        self.defaults[CANCEL] = ACCEPTED
        self.client.cancel_pnr("KQ7F3M", terminals=[1, "2"], for_each=True, callback_url="https://a.example/cb")
        self.client.cancel_pnr("KQ7F3M", terminals="17", office=None)
        self.assertEqual(
            self.sent(CANCEL),
            [
                {"pnr": "KQ7F3M", "terminals": ["1", "2"], "for_each": True, "callbackUrl": "https://a.example/cb"},
                {"pnr": "KQ7F3M", "terminals": ["17"]},
            ],
        )
        self.assertRaises(TypeError, self.client.cancel_pnr, "KQ7F3M", requestid="order-1001")
        self.assertRaises(TypeError, self.client.authorize_pnr, "KQ7F3M", "SHA002", office="PEK001")
        self.assertRaises(chepiao.InvalidRequest, self.client.cancel_pnr, "KQ7F3M", request_id="订单1001\r\n")

    def test_retries_keep_the_request_id(self):
        self.replies[CANCEL] = [HANG_UP, 502, refused(42901), refused(50001), ok(None, taskId="T17")]
        self.assertEqual(self.client.cancel_pnr("KQ7F3M").task_id, "T17")
        self.assertEqual(self.nonces(), self.nonces()[:1] * 5)

    def test_giving_up_names_the_request_id(self):
        self.defaults[CANCEL] = HANG_UP
        with self.assertRaises(chepiao.NoResponse) as caught:
            self.client.cancel_pnr("KQ7F3M")
        self.assertEqual({caught.exception.request_id}, set(self.nonces()))
        self.assertTrue(NOW + 25 <= self.clock.now <= NOW + 30)

    def test_a_refused_key_after_a_lost_response_is_not_a_refusal(self):
        self.replies[CANCEL] = [HANG_UP, refused(40101)]
        self.assertRaises(chepiao.NoResponse, self.client.cancel_pnr, "KQ7F3M")

    def test_refusals_have_their_own_exceptions_and_are_not_retried(self):
        for code, kind in [
            (40001, chepiao.InvalidRequest),
            (40101, chepiao.AuthenticationFailed),
            (40302, chepiao.NotPermitted),
            (40401, chepiao.NotFound),
            (40901, chepiao.RequestIdReused),
            (42201, chepiao.InsufficientFunds),
            (42299, chepiao.Refused),
        ]:
            self.replies[CANCEL] = [refused(code, "pnr")]
            with self.assertRaises(kind) as caught:
                self.client.cancel_pnr("KQ7F3M")
            self.assertEqual((caught.exception.code, caught.exception.message), (code, "pnr"))
        self.assertEqual(len(self.requests), 7)

    def test_a_wrong_clock_is_corrected(self):
        self.replies[CANCEL] = [refused(40101, serverTime=NOW - 3600), ACCEPTED]
        self.client.cancel_pnr("KQ7F3M")
        self.assertEqual([int(each.headers["X-CP-Timestamp"]) for each in self.requests], [NOW, NOW - 3600])

    def test_redirects_are_not_followed(self):
        self.defaults[CANCEL] = 302
        self.assertRaisesRegex(chepiao.NoResponse, "HTTP 302", self.client.cancel_pnr, "KQ7F3M")

    def test_waiting_outlasts_an_outage_and_never_reuses_an_id(self):
        self.replies[STATUS] = [status("RUNNING"), *[HANG_UP] * 20, status("UNCERTAIN"), status("DONE", result=[1])]
        self.assertEqual(self.client.wait("T17").result, [1])
        self.assertEqual(len(set(self.nonces())), 23)

    def test_a_task_for_each_terminal_names_its_parts(self):
        self.defaults[STATUS] = status("DONE", parts=["T18", "T19"])
        self.assertEqual(self.client.wait("T17").parts, ("T18", "T19"))

    def test_waiting_tells_failure_from_uncertainty(self):
        for state, kind in [
            ("FAILED", chepiao.TaskFailed),
            ("EXPIRED", chepiao.TaskFailed),
            ("CANCELLED", chepiao.TaskFailed),
            ("MANUAL", chepiao.TaskInReview),
            ("RUNNING", chepiao.WaitTimeout),
        ]:
            self.defaults[STATUS] = status(state, code=42202, msg="张三")
            with self.assertRaises(kind) as caught:
                self.client.wait("T17", timeout=3)
            self.assertEqual((caught.exception.status.state, caught.exception.status.message), (state, "张三"))
            self.assertNotIn("张三", str(caught.exception))

    def test_a_long_result_is_fetched_in_parts(self):
        content = json.dumps({"name": "张三"}, ensure_ascii=False).encode()
        parts = [
            ok({"part": base64.b64encode(part).decode(), "next": end})
            for part, end in [(content[:11], 11), (content[11:], None)]
        ]
        self.replies[STATUS] = [status("DONE", result=None, resultBytes=len(content)), *parts]
        self.assertEqual(self.client.task_status("T17").result, {"name": "张三"})
        self.assertEqual([each.get("offset") for each in self.sent(STATUS)], [None, 0, 11])

    def test_bad_addresses_are_refused_before_any_request(self):
        for server in (
            "tickets.example.org",
            "ftp://a.example",
            "https://a.example:x",
            "https://u:p@a.example",
            "http://a.example",
        ):
            self.assertRaises(chepiao.SetupError, chepiao.Client, server, "ak", "secret")
        chepiao.Client("http://a.example", "ak", "secret", plain=True)
