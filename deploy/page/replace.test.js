// A dead host of a secured cluster is replaced from the web UI. The hosts are emulated. The tests run in order.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:net";
import { join } from "node:path";
import { after, before, test } from "node:test";
import {
  CLUSTER,
  button,
  cleanUp,
  complaints,
  drover,
  endAgent,
  eventually,
  field,
  inspect,
  open,
  openTab,
  page,
  shows,
  startAgent,
  startCluster,
} from "./driver.js";
import { emulate } from "./estate.js";

let dead, emulatedHost, token;

const remainingVms = () => page.locator("dialog td:first-child").allInnerTexts();

async function freePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const ports = servers.map((server) => server.address().port);
  servers.forEach((server) => server.close());
  return ports;
}

before(async () => {
  await startCluster("--tls", "--hypervisor=hyperv-emulated", "--vms=0");
  // Only a coordinator that has heard from a host knows its unclustered VMs that are off.
  dead = (await drover("status")).coordinator === "node2" ? "node3" : "node2";
  emulatedHost = dead.replace("node", "hv");
  for (const vm of [
    { vm: "web" },
    { vm: "cad", with: "dda" },
    { vm: "archive", folder: "D:\\VMs\\archive", on: false },
    { vm: "template", on: false },
  ]) {
    await emulate("vm/create", { host: emulatedHost, mib: 1024, ...vm });
  }
  await emulate("file-server", { seconds: 1 });
  await openTab();
  await page.goto((await drover("page")).url);
  for (const vm of ["web", "cad", "archive"]) await eventually(() => drover("vm", "add", vm, "--yes"));
  await shows("#verdict", "1 VM protected, 1 not, 1 off");
});

after(cleanUp);

test("a running host is not evicted, and the VMs that are off there are listed", async () => {
  await open(dead);
  await button(`Evict ${dead}`).click();
  await shows("dialog .refusal", "it is running");
  assert.deepEqual(await remainingVms(), ["archive", "template"]);
  await button("Close").click();
});

test("a dead host with an unprotected VM is replaced once its power-off is confirmed", async () => {
  await endAgent(dead, "SIGKILL");
  await emulate("power-off", { host: emulatedHost });
  await shows("#problems", `${dead} is down`);
  await assert.rejects(drover("node", "replace", dead, "--dry-run"), /confirm-dead/);
  await page.getByRole("region", { name: "List of VMs" }).getByRole("link", { name: "web" }).waitFor({ state: "detached" });
  await button(`Replace ${dead}`).click();
  await field("Name of the new host").fill("node4");
  await shows("dialog li", "Create a join token for node4");
  assert.deepEqual(await remainingVms(), ["archive", "cad", "template"]);
  await field("How you made sure").fill("power cables pulled");
  assert.ok(await button("Replace").isDisabled());
  await field(`${dead} is powered off and stays off`).check();
  await inspect("replace");
  assert.ok(await page.getByRole("region", { name: "Remaining VMs" }).evaluate((list) => list.clientHeight >= list.scrollHeight));
  await button("Replace").click();
  token = await field("Join token").inputValue();
  await inspect("replaced");
  await button("Close").click();
  await shows("main", `There is no host ${dead}`);
  const certificates = (await drover("certs", "list")).filter(({ name }) => name === dead);
  assert.ok(certificates.length > 0 && certificates.every(({ revoked }) => revoked));
});

test("the new host joins with the token, and the advice for the lost VM works", async () => {
  const files = [`--config=${join(CLUSTER, "node4.yaml")}`, `--data=${join(CLUSTER, "node4")}`];
  await drover("node", "join", token, "--hypervisor=sim", "--address=127.0.0.1", `--ports=${await freePorts(5)}`, "--no-start", ...files);
  startAgent("node4");
  await open("Hosts");
  await page.locator(".host[data-node=node4][data-state=Up]").waitFor();
  await shows("#problems", "drover vm remove cad");
  await drover("vm", "remove", "cad", "--yes");
  await shows("#figures", /^\s*3 hosts in service · 1 of 2 VMs running/);
});

test("the page has no error", () => assert.deepEqual(complaints, []));
