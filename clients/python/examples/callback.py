import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from chepiao import InvalidCallback, verify_callback


class Receiver(BaseHTTPRequestHandler):
    timeout = 15

    def do_POST(self) -> None:
        length = self.headers.get("Content-Length", "")
        body = self.rfile.read(min(int(length), 1 << 20) if length.isdecimal() else 0)
        try:
            callback = verify_callback(self.headers, body, os.environ["CHEPIAO_WEBHOOK_SECRET"])
        except InvalidCallback:
            self.send_error(401)
            return
        # Store the result before you respond, and ignore a callback.id that you have stored before.
        print(f"{callback.id} {callback.request_id} {callback.status.state}", flush=True)
        self.send_response(204)
        self.end_headers()


address = os.environ.get("CALLBACK_HOST", "127.0.0.1"), int(os.environ.get("CALLBACK_PORT", "8443"))
ThreadingHTTPServer(address, Receiver).serve_forever()
