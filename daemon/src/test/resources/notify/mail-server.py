"""Three mail servers on loopback: mail-server.py KEY_AND_CERTIFICATE INBOX

Prints the ports of STARTTLS, TLS and plain text, and ends with its standard input.
"""
import asyncio
import base64
import email
import email.policy
import ssl
import sys

from aiosmtpd.smtp import SMTP, AuthResult


class Inbox:
    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith("nobody@"):
            return "550 no such user"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def auth_XOAUTH2(self, server, arguments):
        is_right = base64.b64decode(arguments[1]) == b"user=drover\1auth=Bearer t0ken\1\1"
        return AuthResult(success=is_right, handled=False)

    async def handle_DATA(self, server, session, envelope):
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        with open(sys.argv[2], "w", encoding="utf-8") as inbox:
            print(*envelope.rcpt_tos, "login" if session.authenticated else "anonymous", file=inbox)
            print(mail["Subject"], mail.get_content(), sep="\n", file=inbox)
        return "250 OK"


def login(server, session, envelope, mechanism, given):
    return AuthResult(success=(given.login, given.password) == (b"drover", b"s3cret"), handled=False)


async def main():
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(sys.argv[1])
    loop = asyncio.get_running_loop()

    async def serve(whole=None, **options):
        server = await loop.create_server(
            lambda: SMTP(Inbox(), hostname="mail", authenticator=login, **options), "127.0.0.1", 0, ssl=whole)
        return server.sockets[0].getsockname()[1]

    print(await serve(tls_context=tls, require_starttls=True, auth_required=True),
          await serve(tls, auth_require_tls=False),
          await serve(auth_require_tls=False),
          flush=True)
    await loop.run_in_executor(None, sys.stdin.read)


asyncio.run(main())
