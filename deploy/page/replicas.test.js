// The web UI shows and tests Hyper-V replicas, and recovers VMs from them. ReplicaPairIT runs each test at its stage.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { button, closeTab, confirm, eventually, field, inspect, journey, open, openTab, page, screenshot, shows } from "./driver.js";
import { CHAIN, RECOVERY, logIn, previewOf } from "./pair.js";

const offered = (name) => page.locator("#problems").getByRole("button", { name });

before(openTab);
after(closeTab);

test("a sound pair is green, and its capacity promises no automatic failover", async () => {
  await logIn("administrator");
  await shows(".verdict.good #verdict", "No problems. 4 VMs recoverable from replicas.");
  await inspect("replicas-sound");
  await open("Capacity");
  await shows("[aria-labelledby=manual]", /4 VMs can be recovered from replicas\s+No VM fails over automatically/);
  assert.doesNotMatch(await page.locator("main").innerText(), /tolerates|All VMs fail over/);
  await inspect("replicas-capacity");
});

test("a host's page shows its replicas, and offers no failover while it is up", async () => {
  await open("Hosts");
  await open("node1");
  await shows(`${RECOVERY} tbody`, "sql");
  await page.locator(`${RECOVERY} .caution`, { hasText: "old copy" }).first().waitFor({ state: "detached" });
  assert.equal(await button("Fail over to replicas: node1").count(), 0);
  await inspect("replicas-host");
});

test("a test failover passes", async () => {
  await open("VMs");
  await open("sql");
  await button("Test the replica of sql").click();
  await shows("dialog tbody", /sql\s*yes\s*node2\s*never/);
  await inspect("replicas-test");
  await confirm("Test");
  await shows(`${RECOVERY} tbody`, /sql\s*yes\s*node2\s*[\d.]+ m?s\s*passed/);
  await inspect("replicas-vm");
  await open("Operations");
  await shows(".operation", /Replica test\s+completed/);
});

test("when the host has died, only an administrator is offered the failover", async () => {
  await logIn("operator");
  await shows("#verdict", "node1 is down: a decision is needed for 3 VMs");
  await shows("#problems li > p", "recover its VMs from their replicas");
  await open("Open node1");
  await shows(`${RECOVERY} tbody`, "sql");
  assert.equal(await page.getByRole("button", { name: /replica/ }).count(), 0);
  await logIn("administrator");
  await offered("Fail over to replicas").click();
  for (const vm of CHAIN)
    await previewOf(vm)
      .filter({ hasText: /yes\s*node2\s*writes after/ })
      .waitFor();
  await inspect("replicas-preview");
  await screenshot("replica-failover");
  await button("Close").click();
});

test("until the failover is ordered, the VMs stay on their host's card, and none is said to start", async () => {
  await shows("[data-node=node1] .vm[data-state=Off]", "decision needed");
  assert.equal(await page.locator("[data-node=node1] .vm").count(), CHAIN.length);
  assert.doesNotMatch(await page.locator("main").innerText(), /start pending|restarted|Failover from/);
  await inspect("replicas-undecided");
});

test("the preview for one VM names the VM that it would wait for", async () => {
  await open("VMs");
  await open("sql");
  await button("Fail over to replica: sql").click();
  await shows("dialog .caution", "sql: it starts after dc");
  assert.equal(await page.locator("dialog tbody tr").count(), 1);
  await inspect("replicas-one");
  await button("Close").click();
});

test("the news says what may be lost", async () => {
  await logIn("administrator");
  await shows("#figures", /^\s*2 nodes in service · 4 VMs running/);
  await shows(".failover", /3 VMs of node1 were recovered from replicas.*Writes after .* may be lost/s);
  await inspect("replicas-news");
});

test("after the return, a VM's page has the scripts that reverse its replication", async () => {
  await open("VMs");
  await open("sql");
  await shows("[aria-labelledby=replication]", "overwrites the old copy");
  await shows(".script:first-of-type", "-AsReplica");
  await shows(".script:last-of-type", "-Reverse");
  await shows(RECOVERY, "it has already failed over");
  await inspect("replicas-returned");
});

test("one script for each host reverses all VMs", async () => {
  await open("Hosts");
  await open("node2");
  await shows("[aria-labelledby=reversal] .script:first-of-type", /app.*sql.*-AsReplica/s);
  await shows("[aria-labelledby=reversal] .script:last-of-type", /app.*sql.*-Reverse/s);
  assert.equal(await page.locator("[aria-labelledby=reversal] .script").count(), 2);
  await inspect("replicas-reversal");
});

test("nothing can fail over until the power-off is confirmed, and then one click does it", async () => {
  // The cluster takes nobody's word for a host that has just shown signs of life.
  const preview = () => journey("drover", "node", "confirm-dead", "node2", "--reason", "a test", "--dry-run");
  await eventually(async () => assert.equal((await preview()).code, 0));
  await logIn("administrator", "node1");
  await open("node2");
  await button("Fail over to replicas: node2").click();
  await shows("dialog .refusal", "its host node2 is not confirmed to be off");
  assert.ok(await button("Fail over").isDisabled());
  await inspect("replicas-unconfirmed");
  await page.locator("dialog").getByRole("button", { name: "Confirm power-off of node2" }).click();
  await field("node2 is powered off and will stay off").check();
  await field("How you verified the power-off").fill("power cables pulled");
  await shows("dialog .preview", "Record that node2 is powered off");
  await button("Confirm power-off").click();
  await shows("dialog tbody", /print\s*yes\s*node1/);
  await confirm("Fail over");
  await open("Operations");
  await shows(".operation", /Replica failover\s+completed\s+1 of 1 done/);
});
