#!/usr/bin/python3 -B
"""Logs in to a WinRM port for HTTP with the tickets of kinit, and asks on that connection with and without encryption.

    deploy/testing/winrm_caller.py NAME ADDRESS:PORT

It prints the HTTP status of each step, and the decrypted answer. MIT's library and pywinrm do the work, as in the front.
"""

import base64
import http.client
import sys

import gssapi
from winrm_front import SEALED, SOAP, Login

IDENTIFY = (
    b'<s:Envelope xmlns:s="http://www.w3.org/2003/05/soap-envelope"><s:Header/><s:Body>'
    b'<Identify xmlns="http://schemas.dmtf.org/wbem/wsman/identity/1/wsmanidentity.xsd"/></s:Body></s:Envelope>'
)


def main(name: str, address: str) -> None:
    host = http.client.HTTPConnection(address)
    login = Login()
    login.context = gssapi.SecurityContext(name=gssapi.Name("HTTP@" + name, gssapi.NameType.hostbased_service))

    def post(step: str, body: bytes, headers: dict[str, str]) -> tuple[bytes, str]:
        host.request("POST", "/wsman", body, headers)
        response = host.getresponse()
        print(step, response.status)
        return response.read(), response.getheader("WWW-Authenticate", "")

    _, proof = post("login", b"", {"Authorization": "Negotiate " + base64.b64encode(login.context.step()).decode()})
    login.context.step(base64.b64decode(proof.removeprefix("Negotiate ")))
    answer, _ = post("encrypted", login.seal(IDENTIFY), {"Content-Type": SEALED})
    print(login.unseal(answer).decode())
    post("clear", IDENTIFY, {"Content-Type": SOAP})


if __name__ == "__main__":
    main(*sys.argv[1:])
