#!/usr/bin/python3
"""Stands before an emulated Hyper-V host as WinRM's port 5985 does, with other people's cryptography and framing.

It takes logins with Kerberos or NTLM, refuses clear bodies, decrypts requests with MIT's library and pywinrm, passes them
on with Basic, and encrypts the answers. It needs Debian's python3-gssapi, python3-winrm and gss-ntlmssp.

    deploy/bin/drover-sim hyperv-hosts --hosts 1 --http --basic        # prints http://localhost:PORT/wsman
    echo 'HV1:Administrator:secret' >users                             # DOMAIN:USER:PASSWORD
    NTLM_USER_FILE=users deploy/testing/winrm_front.py http://localhost:PORT/wsman
    drover inspect http://localhost:FRONT --user 'HV1\\Administrator' --password-file FILE      # on Windows

For Kerberos, set KRB5_KTNAME to a keytab with HTTP/<host>, and KRB5_CONFIG. The front listens on --address (127.0.0.1)
and --port (any), and runs until it is ended. Its first line is "listening FRONT". Then it prints a line for each event:
"login NAME", "refused login", "refused body", or "unsealed" with the bytes of the header and of the text.
"""

import argparse
import base64
import http.client
import struct
import sys
import traceback
import urllib.parse
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace

import gssapi
from gssapi.raw import IOV, GSSError, IOVBufferType, unwrap_iov, wrap_iov
from winrm.encryption import Encryption
from winrm.exceptions import WinRMError

NTLM_HEADER = 16
NTLM = gssapi.OID.from_int_seq("1.3.6.1.4.1.311.2.2.10")
SOAP = "application/soap+xml;charset=UTF-8"
SEALED = 'multipart/encrypted;protocol="application/HTTP-SPNEGO-session-encrypted";boundary="Encrypted Boundary"'
BEFORE_HEADER = b"application/octet-stream\r\n"
BEFORE_END = -len(b"--Encrypted Boundary--\r\n") - 1
BASIC = "Basic " + base64.b64encode(b"drover:drover").decode()


def say(line: str) -> None:
    sys.stdout.write(line + "\n")
    sys.stdout.flush()


class Login:
    """One connection's context. pywinrm frames the messages, and calls the two methods that have its name."""

    def __init__(self) -> None:
        self.context = gssapi.SecurityContext(usage="accept")
        self.framing = Encryption(SimpleNamespace(auth=self), "kerberos")

    def wrap_winrm(self, _host: str, plain: bytes) -> tuple[bytes, bytes]:
        if self.context.mech == NTLM:
            token = self.context.wrap(plain, True).message
            return token[NTLM_HEADER:], token[:NTLM_HEADER]
        parts = IOV(IOVBufferType.header, plain, IOVBufferType.padding, std_layout=False)
        wrap_iov(self.context, parts, confidential=True)
        return parts[1].value + (parts[2].value or b""), parts[0].value

    def unwrap_winrm(self, _host: str, data: bytes, header: bytes) -> bytes:
        if self.context.mech == NTLM:
            plain, is_encrypted, _ = self.context.unwrap(header + data)
        else:
            parts = IOV((IOVBufferType.header, False, header), data, std_layout=False)
            is_encrypted = unwrap_iov(self.context, parts).encrypted
            plain = parts[1].value
        if not is_encrypted or plain == data:
            raise WinRMError("the request is only signed")
        say(f"unsealed {len(header)} {len(plain)}")
        return plain

    def unseal(self, body: bytes) -> bytes:
        return self.framing._decrypt_response(SimpleNamespace(content=body), "")

    def seal(self, plain: bytes) -> bytes:
        return self.framing._encrypt_message(plain, "") + b"--Encrypted Boundary--\r\n"


def with_next_number(sealed: bytes) -> bytes:
    """Raises the sequence number in the clear header of a Kerberos token, so that an old answer looks like the next."""
    at = sealed.index(BEFORE_HEADER) + len(BEFORE_HEADER) + 4 + 8
    (number,) = struct.unpack_from(">Q", sealed, at)
    return sealed[:at] + struct.pack(">Q", number + 1) + sealed[at + 8 :]


class Connection(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    options: argparse.Namespace
    login: Login | None = None
    last_answer = b""

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", "0")))
        scheme, _, token = self.headers.get("Authorization", "").partition(" ")
        if body:
            self.relay(body)
        elif scheme == "Negotiate":
            self.log_in(base64.b64decode(token))
        else:
            self.reply(401)

    def log_in(self, token: bytes) -> None:
        if self.login is None or self.login.context.complete:
            self.login = Login()
        context = self.login.context
        try:
            answer = context.step(token) or b""
            # python-gssapi first returns a token that tells of an error, and raises that error here.
            is_complete = context.complete
        except GSSError as error:
            self.refuse("login", error)
            return
        if is_complete:
            say("login " + str(context.initiator_name).rstrip("\0"))
        self.reply(200 if is_complete else 401, token=answer)

    def relay(self, body: bytes) -> None:
        if self.login is None or not self.login.context.complete or self.headers["Content-Type"] != SEALED:
            self.refuse("body", "it is clear, or its connection has no login")
            return
        try:
            request = self.login.unseal(body)
        except (GSSError, WinRMError, IndexError, ValueError, struct.error) as error:
            self.refuse("body", error)
            return
        status, answer = self.ask_host(request)
        sealed = self.login.seal(answer)
        match self.options.spoil:
            case "clear":
                self.reply(status, answer)
            case "change":
                changed = bytearray(sealed)
                changed[BEFORE_END] ^= 1
                self.reply(status, bytes(changed), SEALED)
            case "replay" if self.last_answer:
                self.reply(status, with_next_number(self.last_answer), SEALED)
            case _:
                self.reply(status, sealed, SEALED)
        self.last_answer = sealed

    def ask_host(self, request: bytes) -> tuple[int, bytes]:
        address = urllib.parse.urlsplit(self.options.host)
        host = http.client.HTTPConnection(address.netloc)
        try:
            host.request("POST", "/wsman", request, {"Content-Type": SOAP, "Authorization": BASIC})
            response = host.getresponse()
            return response.status, response.read()
        finally:
            host.close()

    def refuse(self, what: str, why: object) -> None:
        self.login = None
        say(f"refused {what}: {why}")
        self.reply(401)

    def reply(self, status: int, body: bytes = b"", content_type: str = SOAP, token: bytes = b"") -> None:
        self.send_response_only(status)
        if token or status == 401:
            self.send_header("WWW-Authenticate", f"Negotiate {base64.b64encode(token).decode()}".strip())
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


class Front(ThreadingHTTPServer):
    request_queue_size = 64

    def handle_error(self, request: object, client_address: object) -> None:
        """A client resets the connection of a login that it drops."""
        if not isinstance(sys.exception(), ConnectionResetError):
            traceback.print_exc()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("host", help="the address of an emulated host that takes Basic over HTTP")
    parser.add_argument("--address", default="127.0.0.1")
    parser.add_argument("--port", type=int, default=0)
    parser.add_argument("--spoil", choices=["clear", "change", "replay"], help="what to do to the answers")
    Connection.options = parser.parse_args()
    with Front((Connection.options.address, Connection.options.port), Connection) as front:
        say(f"listening {front.server_port}")
        front.serve_forever()


if __name__ == "__main__":
    main()
