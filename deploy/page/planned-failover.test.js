// The web UI moves replicated VMs between two emulated Hyper-V hosts by planned failovers. The tests run in order.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { button, cleanUp, complaints, confirm, drover, field, inspect, open, page, shows } from "./driver.js";
import { report, vmsOn } from "./estate.js";
import { VMS, previewOf, startPair } from "./pair.js";
import { isOnFirstScreen } from "./reading.js";

before(() => startPair());
after(cleanUp);

test("the preview of a drain is in sight with its button, and advises what works", async () => {
  await open("Hosts");
  await shows("#verdict", "10 VMs recoverable from replicas");
  await button("Drain node1").click();
  await shows("dialog .refusal", /Save them.*Change plannedFailover/s);
  assert.doesNotMatch(await page.locator("dialog").innerText(), /--|localFolder/);
  for (const element of [previewOf("app1"), page.locator("dialog .primary")]) assert.ok(await isOnFirstScreen(element));
  await inspect("replicas-drain");
  await page.locator("dialog").getByRole("button", { name: "Save them" }).first().click();
  assert.equal(await field("VMs that cannot be migrated").inputValue(), "Save");
  await button("Close").click();
});

test("a VM's page moves it to its replica's host", async () => {
  await open("VMs");
  await open("print");
  await button("Planned failover: print").click();
  await shows("dialog .preview", "restarts on node2 from its replica; no data is lost");
  await inspect("planned-one");
  await confirm("Fail over");
  await shows("[aria-labelledby=console]", "administrator of node2");
  await shows("main .title .badge", "running");
});

test("a drain moves the other VMs, once that is allowed and tested", async () => {
  await open("VMs");
  await page.getByLabel("Select all").check();
  await button("Change 10 VMs").click();
  await field("Planned failover").selectOption("Yes");
  await confirm("Change");
  await open("Hosts");
  await button("Drain node1").click();
  const command = page.locator("dialog .refusal code").first();
  await command.waitFor();
  await inspect("planned-untested");
  await drover(...(await command.innerText()).split(" ").slice(1), "--yes");
  await button("Close").click();
  await button("Drain node1").click();
  await shows("dialog tbody tr", /sql\s*restart\s*node2.*no data is lost/s);
  await inspect("planned-drain");
  await confirm("Drain");
  await shows(".operation", /Drain node1\s+completed\s+9 of 9 done/);
  await shows("#figures", "· 10 VMs running");
  assert.deepEqual(
    (await vmsOn("hv2")).map(({ name, state }) => `${name} ${state}`).sort(),
    VMS.map((vm) => `${vm} RUNNING`),
  );
  assert.doesNotMatch(await report("truth"), /DOUBLE|LOST/);
});

test("that was neither a problem nor a recovery, and the outages were planned", async () => {
  await shows("#verdict", "No problems");
  assert.equal(await page.locator(".failover").count(), 0);
  await inspect("planned-drained");
  await open("Uptime");
  for (const vm of VMS) await shows("[aria-labelledby=outages] tr", new RegExp(`${vm}.*planned`, "s"));
  assert.doesNotMatch(await page.locator("[aria-labelledby=outages] tbody").innerText(), /unplanned/);
  await inspect("planned-uptime");
});

test("VMs that a resume has left away can fail back later", async () => {
  await open("Hosts");
  await button("Resume node1").click();
  await confirm("Resume");
  await button("Fail back to node1").waitFor();
  await inspect("planned-away");
  await button("Fail back to node1").click();
  await shows("dialog tbody tr", /sql\s*restart\s*node1/s);
  await inspect("planned-failback");
  await confirm("Fail back");
  await shows(".operation", /Resume node1\s+completed\s+9 of 9 done/);
  assert.equal(await button("Fail back to node1").count(), 0);
});

test("the web UI has no error", () => assert.deepEqual(complaints, []));
