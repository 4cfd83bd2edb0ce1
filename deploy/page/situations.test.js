// What an administrator sees in everyday situations, with a mixed estate on emulated Hyper-V hosts. SituationSteps.java runs the tests.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import {
  LAPTOP,
  PHONE,
  button,
  closeTab,
  confirm,
  drover,
  eventually,
  flawsOn,
  inspect,
  journey,
  open,
  openTab,
  page,
  shows,
  visit,
} from "./driver.js";
import { LONG_NAME, createEstate, emulate, registeredOn } from "./estate.js";
import { cutNames, isOnFirstScreen, repeatedSentences, wrappedNames } from "./reading.js";

let returnedAt;

const said = (text) => page.locator(".verdict").getByText(text);
const offered = (name) => page.locator(".verdict :is(a, button)", { hasText: name });
const row = (vm) => page.locator("main tbody tr", { hasText: vm });
const hostCard = (node, mood) => page.locator(`.host.${mood}[data-node=${node}]`);

/** Reads a view on a dark phone and on a light laptop. `atOnce` are the elements that must be on the first screen. */
async function assertReadable(name, view, atOnce) {
  await open(view);
  await page
    .locator(view === "Hosts" ? ".host" : "tbody tr")
    .first()
    .waitFor();
  const flaws = [];
  for (const screen of [PHONE, LAPTOP]) {
    flaws.push(...(await flawsOn(screen, screen === PHONE ? "dark" : "light", `${name}-${view.toLowerCase()}`)));
    const at = `${view} at ${screen.width} px`;
    for (const element of atOnce) if (!(await isOnFirstScreen(element))) flaws.push(`${at}: not on the first screen: ${element}`);
    flaws.push(...(await repeatedSentences()).map((text) => `${at}: told twice: ${text}`));
    flaws.push(...(await cutNames()).filter((vm) => vm !== LONG_NAME).map((vm) => `${at}: cut short: ${vm}`));
    flaws.push(...(await wrappedNames()).filter((vm) => vm !== LONG_NAME).map((vm) => `${at}: wrapped: ${vm}`));
  }
  assert.deepEqual(flaws, []);
}

/** No other host has the key of its TPM, which is a problem for as long as the VM is meant to migrate. */
const pinTheVmWithATpm = () => drover("vm", "set", "Win11 Empfang", "liveMigratable=false", "--yes");

/** Adds the estate to the cluster, unless the test of the quiet day has done so. */
async function addEstate() {
  await eventually(async () => {
    if ((await drover("status")).vms.length === 20) return;
    await drover("vm", "add", "--all", "--yes");
    assert.fail("not all VMs are in the cluster");
  });
  await pinTheVmWithATpm();
  await shows("#verdict", "No problems. 14 VMs highly available");
}

before(async () => {
  if (!(await registeredOn("hv2")).includes("Lokal")) await createEstate();
  await openTab();
  await visit("node1");
});

after(closeTab);

test("before any VM is added, it says that none is highly available and offers to add them", async () => {
  await shows("#verdict", "19 VMs are not highly available");
  await assertReadable("new", "Discover", [
    said("19 VMs are not highly available"),
    page.getByLabel("Select all"),
    button("Add .NET Build"),
  ]);
  assert.doesNotMatch(await page.locator("#figures").innerText(), /0 VMs running/);
  assert.match(await row("Dev/Test").innerText(), /in the cluster: Dev_Test/);
});

test("on a quiet day, it counts the VMs that are not highly available and warns of nothing", async () => {
  await page.getByLabel("Select all").check();
  await button("Add 20 VMs").click();
  await confirm("Add");
  await shows(".verdict", "node1 cannot be drained");
  await pinTheVmWithATpm();
  await shows("#figures", "19 of 20 VMs running");
  const verdict = said("No problems. 14 VMs highly available, 5 without failover, 1 off.");
  await assertReadable("quiet", "Hosts", [verdict]);
  assert.equal(await page.locator(".host.good").count(), 3);
  await assertReadable("quiet", "VMs", [verdict]);
  assert.match(await row("Template 2022").innerText(), /node1/);
  const { vms } = await drover("validate");
  assert.match(vms.find((vm) => vm.name === "Win11 Empfang").failover.why, /no other host could start it/);
  assert.deepEqual(
    vms.map((vm) => vm.name).filter((name) => name.startsWith("web")),
    ["web1", "web2", "web10"],
  );
});

test("a VM's page offers its console on its current host, and resumes it after a pause in Hyper-V", async () => {
  await open("VMs");
  await open("web1");
  for (const node of ["node3", "node2"]) {
    await drover("vm", "migrate", "web1", "--to", node, "--wait", "--yes");
    await shows("[aria-labelledby=console]", `administrator of ${node}`);
  }
  const { hypervisorId } = (await drover("status")).vms.find((vm) => vm.name === "web1").spec;
  await shows("code", `vmconnect 127.0.0.1 -G ${hypervisorId}`);
  const [file] = await Promise.all([page.waitForEvent("download"), button("Download .rdp file").click()]);
  assert.equal(file.suggestedFilename(), "web1.rdp");
  const settings = readFileSync(await file.path(), "utf8").split("\r\n");
  assert.deepEqual(settings.slice(0, 3), ["full address:s:127.0.0.1", "server port:i:2179", `pcb:s:${hypervisorId}`]);
  for (const screen of [PHONE, LAPTOP]) assert.deepEqual(await flawsOn(screen, "light", "console"), []);

  await emulate("vm/state", { vm: "web1", to: "paused" });
  await button("Start web1").click();
  await confirm("Start");
  await shows("main .title .badge", "running");
});

test("a failed drain and a hardware fault are one line each, with the button that helps", async () => {
  await addEstate();
  await open("Hosts");
  await button("Drain node1").click();
  await confirm("Drain");
  await shows(".operation", /Drain node1\s+failed/);
  await emulate("host/event", { host: "hv3", source: "Microsoft-Windows-WHEA-Logger", code: 18 });
  await shows(".operation", /Evacuate node3\s+failed/);
  const atOnce = [
    said("node3 has a hardware fault"),
    said("Drain the host and repair it"),
    page.locator(".verdict").getByRole("button", { name: "Drain node3" }),
    said("node1 still has VMs after its drain"),
    said(/CAD GPU was not migrated: .* a device of its host/),
    offered("Remaining VMs"),
    offered("Drain again"),
  ];
  await assertReadable("drain", "Hosts", atOnce);
  assert.equal(await page.locator("#problems li").count(), 2);
  assert.ok(await hostCard("node1", "warn").isVisible());
  assert.ok(await hostCard("node3", "bad").isVisible());
  const inShort = [said("node3 has a hardware fault"), offered("1 more problem")];
  await assertReadable("drain", "VMs", inShort);
  await assertReadable("drain", "node1", inShort);
});

test("a dead host is one problem, however many of its VMs wait", async () => {
  await addEstate();
  await journey("crash", "node2");
  await shows("#problems", "file server");
  const atOnce = [
    said("node2 is down"),
    said(/waiting for the file server/),
    said("Start the host and its agent; it rejoins by itself."),
    said("If one more voter fails, the cluster loses quorum."),
    offered("View incident"),
  ];
  await assertReadable("down", "Hosts", atOnce);
  assert.equal(await page.locator("#problems li").count(), 1);
  await assertReadable("down", "VMs", [said("node2 is down"), offered("View incident")]);
  assert.match(await row("web10").innerText(), /start pending.*waiting for the file server/s);
});

test("after the host has returned, only the failover is told, and its VMs could fail over to it", async () => {
  await open("Hosts");
  await drover("config", "set", "failover.closeHandles=true", "--yes");
  await said(/VMs are running again/).waitFor();
  returnedAt = new Date();
  await journey("revive", "node2");
  await eventually(async () => assert.deepEqual(await registeredOn("hv2"), ["Lokal"]));
  await shows("#figures", "19 of 20 VMs running");
  await shows("#verdict", "No problems");
  await open("VMs");
  await row("to node2").first().waitFor();
  const atOnce = [said(/node2 failed .* VMs are running again/), offered("View incident"), said("No problems")];
  await assertReadable("returned", "VMs", [said("No problems")]);
  await assertReadable("returned", "Hosts", atOnce);
});

// Hyper-V itself restarts the VM on local disks, which keeps its automatic start action.
test("the host's return has raised no warning", async () => {
  const events = (await drover("events", "--limit", "500")).filter(({ at }) => new Date(at) > returnedAt);
  assert.ok(events.some(({ text }) => text.includes("its stale registration is removed")));
  // The outcome of the failover is logged with a delay. On a busy machine, a ZooKeeper server really is slow to start.
  const warnings = events.filter(({ severity, text }) => severity !== "Info" && !/^node2 (is|was) down|ZooKeeper server/.test(text));
  assert.deepEqual(
    warnings.map(({ subject, text }) => `${subject} ${text}`),
    [],
  );
});

test("an overdue Hyper-V replica is a problem, with its peer and age", async () => {
  await addEstate();
  await emulate("vm/copy", { vm: "wsus", to: "hv1", as: "replica" });
  await emulate("vm/replication", { vm: "wsus", seconds: 3 * 3600 });
  await open("VMs");
  await shows("td[data-label=Replication]", /failing\s+3\.0 h ago/);
  await inspect("replica-vms");
  await open("Open wsus");
  await shows("[aria-labelledby=replication] tbody", /failing\s*primary\s*replicating\s*HV1\s*3\.0 h ago\s*5 min/);
  await shows("[aria-labelledby=replication]", "Measure-VMReplication");
  await inspect("replica-vm");
});

test("a promoted replica is a conflicting copy until a button keeps it", async () => {
  await emulate("vm/replication", { vm: "wsus", host: "hv1", do: "failover" });
  await emulate("vm/state", { vm: "wsus", host: "hv1", to: "running" });
  await shows("#problems b", "wsus has conflicting copies");
  await assertReadable("conflict", "Hosts", [offered("Keep wsus on node1"), offered("Keep wsus on node3")]);
  await emulate("vm/state", { vm: "wsus", host: "hv3", to: "off" });
  await button("Keep wsus on node1").click();
  await shows("dialog .preview", "rejected copy on node3");
  await inspect("keep");
  await confirm("Keep");
  await shows("[data-node=node1] .vm[data-state=Running]", "wsus");
  await said("wsus has conflicting copies").first().waitFor({ state: "detached" });
});
