"""A scripted HTTP server and a clock that never waits."""

import json
import queue
import threading
import unittest
from collections import defaultdict
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace

NOW = 1795190400
HANG_UP = object()


def ok(data=None, **beside):
    return {"code": 0, "msg": "ok", "data": data, **beside}


def refused(code, msg="no", **beside):
    return {"code": code, "msg": msg, "data": None, **beside}


class FakeClock:
    def __init__(self):
        self.now = NOW
        self.beats = queue.Queue()
        self.beating = None
        self.owner = threading.current_thread()

    def time(self):
        return self.now

    uptime = time

    def sleep(self, seconds):
        self.now += seconds

    def wait(self, event, seconds):
        if threading.current_thread() is self.owner:
            self.sleep(seconds)
            return event.is_set()
        # The heartbeat thread, which beats when the test says so.
        if threading.current_thread() is self.beating:
            self.beats.task_done()
        self.beats.get()
        self.beating = threading.current_thread()
        return event.is_set()

    def beat(self):
        """Lets the heartbeat thread send one heartbeat, and waits until it has handled the response."""
        self.beats.put(None)
        self.beats.join()


class ServerTest(unittest.TestCase):
    """`replies[path]` is used up in order, then `defaults[path]` applies. A reply may be a function of the request."""

    def setUp(self):
        self.clock = FakeClock()
        self.requests = []
        self.replies = defaultdict(list)
        self.defaults = {}
        test = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self):
                raw = self.rfile.read(int(self.headers["Content-Length"]))
                path = self.path.partition("?")[0]
                body = json.loads(raw) if self.command == "POST" else None
                request = SimpleNamespace(path=path, target=self.path, headers=self.headers, raw=raw, body=body)
                test.requests.append(request)
                reply = test.replies[path].pop(0) if test.replies[path] else test.defaults[path]
                reply = reply(request) if callable(reply) else reply
                if reply is HANG_UP:
                    return
                is_envelope = isinstance(reply, dict)
                self.send_response(reply["code"] // 100 or 200 if is_envelope else reply)
                self.send_header("Location", "/elsewhere")
                self.end_headers()
                self.wfile.write(json.dumps(reply).encode() if is_envelope else b"<html>")

            do_PUT = do_POST

            def log_message(self, *_args):
                pass

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, args=(0.005,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        self.url = f"http://127.0.0.1:{server.server_port}"

    def sent(self, path):
        return [each.body for each in self.requests if each.path == path]
