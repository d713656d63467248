import unittest

from chepiao import sign_parameters, signed_headers

KEY = "md5k_test_0123456789"
PARAMETERS = {
    "username": "agency01",
    "api_key": "ak_7Q2mVb1x",
    "requestId": "20261120-000001",
    "callbackUrl": "https://agency.example/cb",
    "from": "BJP",
    "to": "SHH",
    "date": "2026-11-25",
}


class SigningVectors(unittest.TestCase):
    def test_method_c(self):
        body = b'{"from":"BJP","to":"SHH","date":"2026-11-25"}'
        for target, signature in [
            ("/api/v1/tasks", "Unt7JShUufpOZjeXCnSK95tnQrv1X7/jB2ycFOr/bFE="),
            ("/api/query_av", "48VSC4vA6pP1B1uiPmdDmfi+KxSlVQPzH0nQ9VhTarc="),
        ]:
            self.assertEqual(
                signed_headers(
                    "POST", target, body, key="ak", secret="secret_test", request_id="20261120-000003", now=1795190400.9
                ),
                {
                    "X-CP-Key": "ak",
                    "X-CP-Timestamp": "1795190400",
                    "X-CP-Nonce": "20261120-000003",
                    "X-CP-Signature": f"v1={signature}",
                },
            )

    def test_method_b(self):
        parameters = {**PARAMETERS, "sign_type": "HMAC-SHA256", "timestamp": 1795190400, "sign": "left out"}
        self.assertEqual(
            sign_parameters(parameters, KEY), "5A89B12B76DE162DF90499E441CBF720D41C8F61154C6102119FCACFDFC98344"
        )

    def test_method_a(self):
        self.assertEqual(sign_parameters(PARAMETERS, KEY), "BE40D2B0D54728AE60B90B03A0CCF0AC")

    def test_nested_values_are_sorted_and_empty_ones_left_out(self):
        passengers = [{"name": "张三", "idNo": "110101199001011237"}, {"name": "李四", "idNo": "110101199202023456"}]
        parameters = {"username": "agency01", "api_key": "ak_7Q2mVb1x", "requestId": "20261120-000002", "train": "G1"}
        parameters |= {"callbackUrl": "", "contact": None, "passengers": passengers}
        self.assertEqual(sign_parameters(parameters, KEY), "AFF803280A79D1EA313B3B2DF087A6C5")
