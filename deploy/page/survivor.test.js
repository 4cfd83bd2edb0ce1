// One of two emulated Hyper-V hosts without a witness dies, and the web UI of the other leads from the alert to the reversal.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { cleanUp, complaints, confirm, drover, inspect, killNode, killZooKeeper, open, page, shows, startAgent } from "./driver.js";
import { emulate } from "./estate.js";
import { VMS, startPair } from "./pair.js";

const RECOVERY = "[aria-labelledby=recovery]";

before(() => startPair({ hasWitness: false }));
after(cleanUp);

test("the survivor names the lost host, and shows both hosts with the time of its knowledge", async () => {
  await open("Hosts");
  await shows("#verdict", "10 VMs recoverable from replicas");
  await killNode("node1");
  killZooKeeper("node1");
  await emulate("power-off", { host: "hv1" });
  await shows("#verdict", "node1 does not answer, and quorum is lost");
  await shows("#known", "as it was at");
  await shows(".host[data-node=node1]", "sql");
  await shows(".host.good[data-node=node2] .badge", "up");
  await inspect("survivor-hosts");
});

test("it shows what a failover would lose before quorum is forced", async () => {
  await open("What a failover would lose");
  await shows(`${RECOVERY} th`, "Possible data loss");
  assert.equal(await page.locator(`${RECOVERY} tbody tr`).count(), VMS.length);
  assert.equal(await page.locator(`${RECOVERY} button`).count(), 0);
  await inspect("survivor-lost-host");
});

test("it has the VMs and their history", async () => {
  await open("VMs");
  await shows("tbody tr", /sql.*unmonitored/is);
  await inspect("survivor-vms");
  await open("sql");
  await shows("[aria-labelledby=history]", "sql");
  await inspect("survivor-vm");
  await open("Uptime");
  await shows("tbody tr", "sql");
  await inspect("survivor-uptime");
});

test("once quorum is forced, the VMs fail over", async () => {
  await drover("quorum", "force", "--reason", "power cables removed", "--yes");
  await open("Hosts");
  await page.locator("#problems").getByRole("button", { name: "Fail over to replicas: node1" }).click();
  await confirm("Fail over");
  await shows("#figures", "· 10 VMs running");
  await inspect("survivor-recovered");
});

test("after the return, one script for each host reverses all VMs", async () => {
  await emulate("power-on", { host: "hv1" });
  startAgent("node1");
  await shows("#figures", /^\s*2 nodes in service/);
  await open("node2");
  await shows("[aria-labelledby=reversal] .script:first-of-type", /app1.*wiki.*-AsReplica/s);
  await shows("[aria-labelledby=reversal] .script:last-of-type", /app1.*wiki.*-Reverse/s);
  assert.equal(await page.locator("[aria-labelledby=reversal] .script").count(), 2);
  await inspect("survivor-reversal");
});

test("the web UI has no error", () => assert.deepEqual(complaints, []));
