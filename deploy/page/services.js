// A BMC and a mail server on loopback, for the tests of integrations.
import { execFileSync } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer as createHttpsServer } from "node:https";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { createServer as createTlsServer } from "node:tls";
import { redfish } from "../windows/check/redfish.mjs";
import { home } from "./driver.js";

function selfSigned(name) {
  const [key, cert] = [join(home, name + ".key"), join(home, name + ".pem")];
  const options = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -addext subjectAltName=IP:127.0.0.1".split(" ");
  execFileSync("openssl", [...options, "-subj", "/CN=" + name, "-keyout", key, "-out", cert], { stdio: "ignore" });
  return { key: readFileSync(key, "ascii"), cert: readFileSync(cert, "ascii") };
}

async function listen(server) {
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `127.0.0.1:${server.address().port}`;
}

/** Starts a BMC for the user "drover". It records the passwords that it is sent, and awaits `powerOff` before it reports off. */
export async function startBmc(serial, password, powerOff) {
  const keys = selfSigned(serial);
  const bmc = { passwords: [], isOff: false, fingerprint: new X509Certificate(keys.cert).fingerprint256.replaceAll(":", "").toLowerCase() };
  const service = redfish({
    serial,
    accepts(sent) {
      bmc.passwords.push(sent);
      return sent === password;
    },
    isOff: () => bmc.isOff,
    async reset(type) {
      if (type !== "ForceOff") return;
      await powerOff();
      bmc.isOff = true;
    },
  });
  return Object.assign(bmc, { url: "https://" + (await listen(createHttpsServer(keys, service))) });
}

/** Starts an SMTP server with TLS that requires this password. Its refusal quotes a wrong one, as a careless server might. */
export async function startMailServer(password) {
  const keys = selfSigned("mail");
  const mails = [];
  const server = createTlsServer(keys, (socket) => {
    let body;
    let isLoggedIn = false;
    const reply = (line) => {
      if (line.startsWith("EHLO")) return "250-test\r\n250 AUTH PLAIN";
      if (line.startsWith("AUTH")) {
        const sent = atob(line.split(" ")[2]).split("\0")[2];
        isLoggedIn = sent === password;
        return isLoggedIn ? "235 ok" : `535 ${sent} is wrong`;
      }
      if (!isLoggedIn) return "530 log in first";
      if (line === ".") mails.push(body.join("\n"));
      body = line === "DATA" ? [] : undefined;
      return body ? "354 go on" : "250 ok";
    };
    socket.write("220 test\r\n");
    socket.on("error", () => socket.destroy());
    createInterface({ input: socket, crlfDelay: Infinity })
      .on("line", (line) => (body && line !== "." ? body.push(line) : socket.write(reply(line) + "\r\n")))
      .on("error", () => socket.destroy());
  });
  return { mails, ca: keys.cert, address: await listen(server) };
}
