// One of two Hyper-V hosts without a witness has died, and the web UI of the other has no quorum. ReplicaPairIT runs the tests.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { closeTab, inspect, open, openTab, page, shows } from "./driver.js";
import { CHAIN, RECOVERY, logIn } from "./pair.js";

before(openTab);
after(closeTab);

test("the survivor names the lost host, and shows both hosts with the time of its knowledge", async () => {
  await logIn("administrator");
  await shows("#verdict", "node1 does not answer, and quorum is lost");
  await shows("#problems .remedy code", "drover quorum force");
  await shows("#known", "as it was at");
  await shows(".host[data-node=node1]", "sql");
  await shows(".host.good[data-node=node2] .badge", "up");
  await inspect("survivor-hosts");
});

test("it shows what a failover would lose before quorum is forced", async () => {
  await open("What a failover would lose");
  await shows(`${RECOVERY} th`, "Possible data loss");
  assert.equal(await page.locator(`${RECOVERY} tbody tr`).count(), CHAIN.length);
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
