// A Samba domain controller that serves only LDAP, on a loopback address of its own. Needs root.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { join } from "node:path";

export const DOMAIN = "corp.example";
// The port of LDAP is fixed, so each run has its own address.
export const ADDRESS = `127.85.${(process.pid >> 7) % 256}.${(process.pid % 128) + 1}`;
export const PASSWORD = "Pässword-of-3-kinds";

/** Creates the domain in a new folder. `groups` has the members of each group; those that are no group become users. */
export function startDomain(folder, groups) {
  const run = (program, ...args) => execFileSync(program, args, { stdio: "pipe" });
  const [certificate, key, config] = ["dc.pem", "dc.key", "etc/smb.conf"].map((name) => join(folder, name));
  mkdirSync(folder);
  run(
    "openssl",
    ..."req -x509 -newkey rsa:2048 -nodes -subj /CN=dc1".split(" "),
    "-addext",
    `subjectAltName=IP:${ADDRESS}`,
    "-out",
    certificate,
    "-keyout",
    key,
  );
  const options = {
    interfaces: ADDRESS + "/8",
    "bind interfaces only": "yes",
    "server services": "ldap",
    "tls certfile": certificate,
    "tls keyfile": key,
    "tls cafile": "",
    "pid directory": folder,
    "ncalrpc dir": join(folder, "rpc"),
    "log file": join(folder, "log"),
    // Whatever the file system can do.
    "vfs objects": "dfs_samba4 acl_xattr xattr_tdb",
  };
  const provision = `domain provision --realm=${DOMAIN} --domain=CORP --host-name=dc1 --host-ip=${ADDRESS} --dns-backend=NONE`;
  run(
    "samba-tool",
    ...provision.split(" "),
    `--targetdir=${folder}`,
    ...Object.entries(options).map(([name, value]) => `--option=${name}=${value}`),
  );
  const tool = (...args) => run("samba-tool", ...args, "--configfile", config);
  Object.keys(groups).forEach((group) => tool("group", "add", group));
  for (const [group, members] of Object.entries(groups)) {
    members.filter((name) => !groups[name]).forEach((user) => tool("user", "create", user, PASSWORD));
    tool("group", "addmembers", group, members.join(","));
  }
  const server = spawn("/usr/sbin/samba", ["--interactive", "--model=single", "--configfile", config], {
    stdio: ["pipe", "ignore", "inherit"],
  });
  const ended = once(server, "exit");
  return { certificate, tool, stop: () => (server.kill(), ended) };
}
