// One of two emulated Hyper-V hosts with local disks dies, and the web UI recovers its VMs from their replicas. The tests run in order.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import {
  button,
  cleanUp,
  complaints,
  confirm,
  drover,
  endAgent,
  eventually,
  field,
  inspect,
  killNode,
  killZooKeeper,
  open,
  page,
  screenshot,
  shows,
  startAgent,
} from "./driver.js";
import { emulate, report, vmsOn } from "./estate.js";
import { STARTS_AFTER, VMS, logIn, previewOf, startPair } from "./pair.js";

/** A value of Hyper-V's AutomaticStartupAction. */
const START_NOTHING = 2;

const RECOVERY = "[aria-labelledby=recovery]";

const recoveries = async () => (await drover("status")).vms.map((vm) => vm.replicaRecovery);
const counters = async () => JSON.parse(await report("counters"));
const copyOn = (host, copies) => copies.find((copy) => copy.host === host);
const offered = (name) => page.locator("#problems").getByRole("button", { name });

let countersAtFailure;

before(() => startPair());
after(cleanUp);

async function cutPower() {
  await killNode("node1");
  killZooKeeper("node1");
  await emulate("power-off", { host: "hv1" });
}

test("the old copies start late without any setting, and not at all once the VMs are prepared", async () => {
  await open("Hosts");
  await open("node1");
  await eventually(async () => assert.deepEqual([...new Set((await recoveries()).map((each) => each.startAction))], ["delayed"]));
  await shows(`${RECOVERY} tbody`, "wiki");
  await page.locator(`${RECOVERY} .caution`, { hasText: "old copy" }).first().waitFor({ state: "detached" });
  assert.equal(await button("Fail over to replicas: node1").count(), 0);
  await inspect("replicas-unprepared");
  await page.getByLabel("Select all").check();
  await button("Change 10 VMs").click();
  await field("Prepared for Replica failover").selectOption("Yes");
  await confirm("Change");
  await eventually(async () => {
    const copies = Object.values(JSON.parse(await report("vms"))).flat();
    assert.deepEqual(
      copies.map((copy) => copy.AutomaticStartupAction),
      Array(2 * VMS.length).fill(START_NOTHING),
    );
  });
});

test("a sound pair is green, and its capacity promises no automatic failover", async () => {
  await open("Hosts");
  await shows(".verdict.good #verdict", "No problems. 10 VMs recoverable from replicas.");
  await inspect("replicas-sound");
  await open("Capacity");
  await shows("[aria-labelledby=manual]", /10 VMs can be recovered from replicas\s+No VM fails over automatically/);
  assert.doesNotMatch(await page.locator("main").innerText(), /tolerates|All VMs fail over/);
  await inspect("replicas-capacity");
});

test("a test failover passes, and leaves no copy behind", async () => {
  await open("VMs");
  await open("sql");
  await button("Test the replica of sql").click();
  await shows("dialog tbody", /sql\s*yes\s*node2\s*never/);
  await inspect("replicas-test");
  await confirm("Test");
  await shows(`${RECOVERY} tbody`, /sql\s*yes\s*node2\s*[\d.]+ m?s\s*passed/);
  await inspect("replicas-vm");
  assert.deepEqual(
    (await vmsOn("hv2")).map(({ name, state }) => `${name} ${state}`).sort(),
    VMS.map((vm) => `${vm} OFF`),
  );
  await open("Operations");
  await shows(".operation", /Replica test\s+completed/);
});

test("when the host has died, only an administrator is offered the failover", async () => {
  await eventually(async () => assert.ok((await recoveries()).every((each) => each.safeUntil)));
  await logIn("operator");
  await cutPower();
  countersAtFailure = await counters();
  await shows("#verdict", "node1 is down: a decision is needed for 10 VMs");
  await shows("#problems li > p", "recover its VMs from their replicas");
  await open("Open node1");
  await shows(`${RECOVERY} tbody`, "wiki");
  assert.equal(await page.getByRole("button", { name: /replica/ }).count(), 0);
  await logIn("administrator");
  await offered("Fail over to replicas").waitFor();
  await inspect("replicas-down");
});

test("nothing can fail over until the power-off is confirmed", async () => {
  await offered("Fail over to replicas").click();
  await shows("dialog .refusal", "Each VM: its host node1 is not confirmed to be off");
  assert.ok(await button("Fail over").isDisabled());
  await inspect("replicas-unconfirmed");
  await page.locator("dialog").getByRole("button", { name: "Confirm power-off of node1" }).click();
  await field("node1 is powered off and will stay off").check();
  await field("How you verified the power-off").fill("power cables pulled");
  await shows("dialog .preview", "Record that node1 is powered off");
  await button("Confirm power-off").click();
  await shows("dialog tbody", /wiki\s*yes\s*node2\s*writes after/);
  await inspect("replicas-preview");
  await screenshot("replica-failover");
  await button("Close").click();
});

test("until the failover is ordered, the VMs stay on their host's card, and none is said to start", async () => {
  await shows("[data-node=node1] .vm[data-state=Off]", "decision needed");
  assert.equal(await page.locator("[data-node=node1] .vm").count(), VMS.length);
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

test("one click has all VMs running within a minute, in order, with no more loss than the preview said", async (t) => {
  await open("Operations");
  await offered("Fail over to replicas").click();
  for (const vm of VMS) {
    const safeUntil = await previewOf(vm).locator("time").getAttribute("datetime");
    const [old, replica] = ["HV1", "HV2"].map((host) => copyOn(host, countersAtFailure[vm]));
    t.diagnostic(`${vm} loses ${old.counter - replica.counter} writes after ${replica.at}; the preview said after ${safeUntil}`);
    assert.ok(Date.parse(replica.at) >= Date.parse(safeUntil), vm);
  }
  const begun = performance.now();
  await confirm("Fail over");
  await shows(".operation", /Replica failover\s+completed\s+10 of 10 done/);
  await open("Hosts");
  await shows("#figures", "· 10 VMs running");
  const seconds = (performance.now() - begun) / 1000;
  t.diagnostic(`all VMs were running ${seconds.toFixed(1)} s after the click`);
  assert.ok(seconds < 60);

  const started = Object.fromEntries((await vmsOn("hv2")).map((vm) => [vm.name, vm]));
  for (const [vm, earlier] of Object.entries(STARTS_AFTER)) {
    assert.equal(started[vm].state, "RUNNING", vm);
    if (earlier) assert.ok(started[vm].since > started[earlier].since, `${vm} starts after ${earlier}`);
  }
  await shows(".failover", /10 VMs of node1 were recovered from replicas.*Writes after .* may be lost/s);
  await inspect("replicas-news");
});

test("the old host returns and starts none", async () => {
  await emulate("power-on", { host: "hv1" });
  startAgent("node1");
  await shows("#figures", /^\s*3 nodes in service · 10 VMs running/);
  await open("VMs");
  await open("sql");
  await shows("[aria-labelledby=replication]", "overwrites the old copy");
  await shows(".script:first-of-type", "-AsReplica");
  await shows(".script:last-of-type", "-Reverse");
  await shows(RECOVERY, "it has already failed over");
  await inspect("replicas-returned");
  const now = await counters();
  for (const vm of VMS) assert.equal(copyOn("HV1", now[vm]).at, copyOn("HV1", countersAtFailure[vm]).at, vm);
  assert.deepEqual(
    (await vmsOn("hv1")).map((vm) => vm.state),
    VMS.map(() => "OFF"),
  );
  assert.doesNotMatch(await report("truth"), /DOUBLE|LOST/);
});

test("without a coordinator, the page points at forcing quorum", async () => {
  await open("Hosts");
  await cutPower();
  await endAgent("witness", "SIGKILL");
  killZooKeeper("witness");
  await shows("#verdict", "no coordinator");
  await shows("#problems .remedy code", "drover quorum force");
  await inspect("replicas-no-quorum");
});

test("the web UI has no error", () => assert.deepEqual(complaints, []));
