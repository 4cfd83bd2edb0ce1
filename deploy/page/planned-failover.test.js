// The web UI moves replicated VMs between two Hyper-V hosts by planned failovers. ReplicaPairIT runs the tests, in order.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { button, closeTab, confirm, drover, eventually, field, inspect, journey, open, openTab, page, shows } from "./driver.js";
import { CHAIN, logIn, previewOf } from "./pair.js";
import { isOnFirstScreen } from "./reading.js";

before(openTab);
after(closeTab);

test("the preview of a drain is in sight with its button, and advises what works", async () => {
  await logIn("administrator");
  await shows("#verdict", "4 VMs recoverable from replicas");
  await button("Drain node1").click();
  await shows("dialog .refusal", /Save them.*Change plannedFailover/s);
  assert.doesNotMatch(await page.locator("dialog").innerText(), /--|localFolder/);
  for (const element of [previewOf("app"), page.locator("dialog .primary")]) assert.ok(await isOnFirstScreen(element));
  await inspect("replicas-drain");
  await page.locator("dialog").getByRole("button", { name: "Save them" }).first().click();
  assert.equal(await field("VMs that cannot be migrated").inputValue(), "Save");
  await button("Close").click();
});

test("a drain moves the VMs, once that is allowed and tested", async () => {
  await open("VMs");
  await page.getByLabel("Select all").check();
  await button("Change 4 VMs").click();
  await field("Planned failover").selectOption("Yes");
  await confirm("Change");
  await open("Hosts");
  await button("Drain node1").click();
  const command = page.locator("dialog .refusal code", { hasText: "test-failover" }).first();
  await command.waitFor();
  await inspect("planned-untested");
  await drover(...(await command.innerText()).split(" ").slice(1), "--yes");
  await button("Close").click();
  await eventually(async () => assert.match(JSON.stringify(await drover("node", "drain", "node1", "--dry-run")), /no data is lost/));
  await button("Drain node1").click();
  await shows("dialog tbody tr", /sql\s*restart\s*node2.*no data is lost/s);
  await inspect("planned-drain");
  await confirm("Drain");
  await shows(".operation", /Drain node1\s+completed\s+3 of 3 done/);
  await shows("#figures", "· 4 VMs running");
  await journey("checkDrained");
});

test("that was neither a problem nor a recovery, and the outages were planned", async () => {
  await shows("#verdict", "No problems");
  assert.equal(await page.locator(".failover").count(), 0);
  await inspect("planned-drained");
  await open("Uptime");
  for (const vm of CHAIN) await shows("[aria-labelledby=outages] tr", new RegExp(`${vm}.*planned`, "s"));
  assert.doesNotMatch(await page.locator("[aria-labelledby=outages] tbody").innerText(), /unplanned/);
  await inspect("planned-uptime");
});

test("a VM's page moves it to its replica's host", async () => {
  await open("Hosts");
  await button("Resume node1").click();
  await confirm("Resume");
  await button("Fail back to node1").waitFor();
  await open("VMs");
  await open("dc");
  await button("Planned failover: dc").click();
  await shows("dialog .preview", "restarts on node1 from its replica; no data is lost");
  await inspect("planned-one");
  await confirm("Fail over");
  await shows("[aria-labelledby=console]", "administrator of node1");
  await shows("main .title .badge", "running");
});

test("VMs that a resume has left away can fail back later", async () => {
  await open("Hosts");
  await button("Fail back to node1").waitFor();
  await inspect("planned-away");
  await button("Fail back to node1").click();
  await shows("dialog tbody tr", /sql\s*restart\s*node1/s);
  await inspect("planned-failback");
  await confirm("Fail back");
  await shows(".operation", /Resume node1\s+completed\s+2 of 2 done/);
  await button("Fail back to node1").waitFor({ state: "detached" });
});
