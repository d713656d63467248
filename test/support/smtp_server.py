"""An aiosmtpd server that requires STARTTLS and a password. It prints its port, then each email as a line of JSON.

Usage: smtp_server.py CERTIFICATE KEY USER PASSWORD
"""

import asyncio
import base64
import email
import email.policy
import json
import logging
import ssl
import sys

from aiosmtpd.smtp import SMTP, AuthResult


class Printer:
    async def handle_DATA(self, _server, _session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.default)
        html = message.get_body(("html",))
        fields = {
            "to": envelope.rcpt_tos[0],
            "subject": message["subject"],
            "text": message.get_body(("plain",)).get_content(),
            "html": html.get_content() if html else "",
            "attachments": [
                {"type": part.get_content_type(), "base64": base64.b64encode(part.get_payload(decode=True)).decode()}
                for part in message.walk()
                if part.is_attachment()
            ],
        }
        print(json.dumps(fields), flush=True)
        return "250 OK"


async def serve(certificate, key, user, password):
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)

    def authenticate(_server, _session, _envelope, _mechanism, given):
        return AuthResult(success=(given.login, given.password) == (user.encode(), password.encode()), handled=False)

    def session():
        return SMTP(
            Printer(),
            hostname="localhost",
            tls_context=tls,
            require_starttls=True,
            auth_required=True,
            authenticator=authenticate,
        )

    server = await asyncio.get_running_loop().create_server(session, "127.0.0.1", 0)
    print(server.sockets[0].getsockname()[1], flush=True)
    await server.serve_forever()


logging.basicConfig(level=logging.ERROR)
asyncio.run(serve(*sys.argv[1:]))
