// A dead host of a secured cluster is replaced from the web UI. The hosts are emulated. The tests run in order.
// They also take the manual's screenshots, which is why the VMs have ordinary names.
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
  confirm,
  drover,
  field,
  inspect,
  killNode,
  open,
  openTab,
  page,
  screenshot,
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
  const survivor = dead === "node2" ? "hv3" : "hv2";
  for (const vm of ["dc01", "files", "sql01"]) await emulate("vm/create", { host: "hv1", mib: 8192, vm });
  for (const vm of ["dc02", "erp", "mail"]) await emulate("vm/create", { host: survivor, mib: 4096, vm });
  await emulate("file-server", { seconds: 1 });
  await openTab();
  await page.goto((await drover("web-ui")).url);
  await shows("#figures", "8 unclustered");
  await open("Discover");
  await page.getByLabel("Select all").check();
  await page.getByLabel("Select template").uncheck();
  await button("Add 9 VMs").click();
  await confirm("Add");
  await open("Hosts");
  await shows("#verdict", "No problems. 7 VMs highly available, 1 without failover, 1 off");
  await shows("#figures", "8 of 9 VMs running");
  await shows("[aria-labelledby=votes]", "3 of 3");
  await screenshot("overview");
});

after(cleanUp);

test("the preview of a maintenance window names the VM that blocks a drain", async () => {
  await open("Operations");
  await button("Set the maintenance window").click();
  await field("Day").selectOption("Tuesday");
  await field("Repeat").selectOption("2nd");
  await field("Offset in days").selectOption("4");
  await field("Time zone").selectOption("Europe/Berlin");
  await shows("dialog .preview", new RegExp(`02:00 CES?T.*${dead}.*cad`, "s"));
  await screenshot("maintenance-window");
  await button("Close").click();
});

test("a running host is not evicted, and the VMs that are off there are listed", async () => {
  await open("Hosts");
  await open(dead);
  await button(`Evict ${dead}`).click();
  await shows("dialog .refusal", "the node is not down");
  assert.deepEqual(await remainingVms(), ["archive", "template"]);
  await button("Close").click();
});

test("a dead host keeps its events, and the VM that stays down loses uptime", async () => {
  await killNode(dead);
  await emulate("power-off", { host: emulatedHost });
  await shows("#problems", `${dead} is down`);
  await page.getByRole("region", { name: "List of VMs" }).getByRole("link", { name: "web" }).waitFor({ state: "detached" });
  await shows("[aria-labelledby=history] tbody", "cad");
  await inspect("dead-host");
  await open("Uptime");
  await shows("[aria-labelledby=outages] tr", /cad.*so far.*unplanned/s);
  await shows("[aria-label='Uptime of each VM'] tr:has(.strip .bad)", "cad");
  await inspect("downtime");
  await screenshot("uptime");
  await open("Hosts");
  await shows(".failover", "1 VM is running again");
  await shows(`.host.bad[data-node=${dead}]`, "cad");
  await screenshot("host-down");
});

test("the dead host is replaced once its power-off is confirmed", async () => {
  await assert.rejects(drover("node", "replace", dead, "--dry-run"), /confirm-dead/);
  await open(dead);
  await button(`Replace ${dead}`).click();
  await field("Name of the new host").fill("node4");
  await shows("dialog li", "Create a join token for node4");
  assert.deepEqual(await remainingVms(), ["archive", "cad", "template"]);
  await field("How you verified the power-off").fill("power cables pulled");
  assert.ok(await button("Replace").isDisabled());
  await field(`${dead} is powered off and will stay off`).check();
  await inspect("replace");
  await screenshot("replace-host");
  assert.ok(await page.getByRole("region", { name: "Remaining VMs" }).evaluate((list) => list.clientHeight >= list.scrollHeight));
  const removal = page.waitForRequest("**/RemoveNode");
  await button("Replace").click();
  token = await field("Join token").inputValue();
  assert.equal((await removal).postDataJSON().force, true, "the plan's option for unclustered VMs");
  await inspect("replaced");
  await button("Close").click();
  await shows("main", `The cluster has no host named ${dead}`);
  const certificates = (await drover("certs", "list")).filter(({ name }) => name === dead);
  assert.ok(certificates.length > 0 && certificates.every(({ revoked }) => revoked));
});

test("the new host joins with the token, and the advice for the lost VM works", async () => {
  const files = [`--config=${join(CLUSTER, "node4.yaml")}`, `--data=${join(CLUSTER, "node4")}`];
  await drover("node", "join", token, "--hypervisor=sim", "--address=127.0.0.1", `--ports=${await freePorts(5)}`, "--no-start", ...files);
  startAgent("node4");
  await open("Hosts");
  await page.locator(".host[data-node=node4][data-state=Up]").waitFor();
  await shows("#problems", /If it is lost with its host:\s*Remove/);
  await drover("vm", "remove", "cad", "--yes");
  await shows("#figures", /^\s*3 nodes in service · 7 of 8 VMs running/);
});

test("the web UI has no error", () => assert.deepEqual(complaints, []));
