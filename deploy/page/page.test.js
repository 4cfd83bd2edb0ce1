// The steps of QemuIT run these tests, several in one tab and in this order. Each node has the VM with its number.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, beforeEach, test } from "node:test";
import {
  button,
  closeTab,
  confirm,
  drover,
  eventually,
  field,
  home,
  inspect,
  journey,
  open,
  openTab,
  page,
  saved,
  shows,
} from "./driver.js";

/** The node whose web UI is opened, and its address. */
const { NODE, ADDRESS } = process.env;

const MARKUP = '<img src=x onerror="alert(1)">';

async function assertShowsStatus() {
  const status = await drover("status");
  const cards = await page
    .locator(".host")
    .evaluateAll((all) =>
      all.map((card) => [
        card.dataset.node,
        card.dataset.state,
        [...card.querySelectorAll(".vm")].map((vm) => [vm.querySelector("b").textContent, vm.dataset.state]),
      ]),
    );
  assert.deepEqual(
    cards,
    status.nodes.map((node) => [node.name, node.state, status.vms.filter((vm) => vm.node === node.name).map((vm) => [vm.name, vm.state])]),
  );
  assert.equal(await page.locator("#problems details p:not(:has-text('To do'))").count(), status.problems.length);
}

before(async () => {
  await openTab();
  await page.goto(ADDRESS);
});

after(closeTab);

// A test that has failed may have left its dialog open.
beforeEach(() => page.keyboard.press("Escape"));

test("it shows what the status says", async () => {
  await shows(".contact", "Connected to " + NODE);
  await shows("[aria-labelledby=votes]", "3 of 3 voters are reachable");
  await shows("#verdict", "No problems. 3 VMs highly available.");
  await shows("#figures", "3 nodes in service · 3 VMs running");
  await eventually(assertShowsStatus);
  await inspect("hosts");
});

test("a drain is planned, confirmed by keyboard and watched to its end", async () => {
  await drover("config", "set", "migrationBandwidth=3MiB");
  await button("Drain node1").press("Enter");
  await shows("dialog tbody", "vm1");
  assert.deepEqual(
    (await drover("op", "list")).filter((operation) => operation.kind === "Drain"),
    [],
  );
  await page.getByLabel("Reason").fill("new firmware");
  await inspect("drain");
  await page.getByLabel("Reason").press("Enter");

  await shows(".vm.arriving", "from node1");
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, "moving-1280-light.png") });
  await shows(".operation", /Drain node1\s+completed\s+1 of 1 done/);
  await shows("[data-node=node1]", "new firmware");
  await eventually(assertShowsStatus);
  await drover("config", "set", "migrationBandwidth=");
  await open("Operations");
  await shows("tbody", /node1 → node/);
  await inspect("operations");
});

test("a host has a view of its own, with graphs", async () => {
  await open("Hosts");
  await open("node2");
  await shows("[aria-labelledby=guests] tbody", "vm2");
  await shows("[aria-labelledby=checks] tbody", "lab");
  await page.locator("drover-graph canvas").nth(1).waitFor();
  await page.reload();
  await shows("[aria-labelledby=load]", /Processors \d+ %/);
  await inspect("host");
});

test("a host is resumed, and its VM returns", async () => {
  await open("Hosts");
  await button("Resume node1").click();
  await field("Failback").selectOption("Fail VMs back now");
  await confirm("Resume");
  await shows(".operation", /Resume node1\s+completed/);
  await shows("[data-node=node1] .vm", "vm1");
});

test("a refusal is shown instead of a button that works", async () => {
  await open("Settings");
  await page.locator(".settings", { hasText: "Lease duration" }).locator("summary").click();
  await button("Change “Lease duration”").click();
  assert.equal(await field("New value").inputValue(), "15s");
  await shows("dialog .preview", "Change the value");
  await field("New value").fill("soon");
  await shows("dialog .refusal", "soon");
  assert.ok(await page.locator("dialog .primary").isDisabled());
  await page.keyboard.press("Escape");
});

test("rules, racks and a start order are set, and a replacement is announced", async () => {
  await open("Placement");
  for (const [kind, effect] of [
    ["Together", "together"],
    ["Separate", "in place of"],
  ]) {
    await button("Add a rule").click();
    await field("Name").fill("apart");
    await field("VMs").fill("vm2");
    await field("Add to VMs").selectOption("vm3");
    await field("Keep the VMs").selectOption(kind);
    await shows("dialog .preview", effect);
    await confirm("Add");
  }
  await shows("tbody", /apart\s*separate\s*vm2, vm3/);
  await button("Add a rack").click();
  await field("Name").fill("r1");
  await field("Add to Hosts").selectOption("node2");
  await confirm("Add");
  await button("Change rack r1").click();
  await field("Site").fill("north");
  await confirm("Change");
  await shows("tbody", /r1\s*north\s*node2/);
  await button("Add a start order").click();
  await field("VMs").fill("vm2, vm3");
  await field("Starts after").fill("vm1");
  await confirm("Add");
  await shows("[aria-labelledby=order] tbody", /vm2\s*vm1.*vm3\s*vm1/s);
  await button("Add a start order").click();
  await field("VMs").fill("vm2");
  await field("Starts after").fill("vm3");
  await shows("dialog .preview", "startAfter=vm1,vm3");
  await page.keyboard.press("Escape");
  await inspect("placement");
  await open("Capacity");
  await shows("[aria-labelledby=losses] tbody", "rack r1");
  await inspect("capacity");
});

test("the backup is one that restore reads", async () => {
  await open("Settings");
  writeFileSync(join(home, "page.backup"), await saved("Download a backup"));
  await drover("rules", "remove", "apart", "--yes");
  assert.deepEqual((await drover("restore", join(home, "page.backup"), "--yes")).effects, ["add rule apart"]);
  for (const vm of ["vm2", "vm3"]) await drover("vm", "set", vm, "startAfter=", "--yes");
});

test("automatic failover is suspended and resumed", async () => {
  await button("Suspend automatic failover").click();
  await page.getByLabel("Reason").fill(MARKUP);
  await confirm("Suspend");
  await page.locator("#problems summary", { hasText: "Automatic failover is suspended" }).click();
  await shows("#problems p", MARKUP);
  await shows("#problems p", "When the work is done, resume automatic failover");
  await shows("[aria-labelledby=automatic] .badge", "suspended");
  await inspect("settings");
  await page.locator("#problems").getByRole("button").last().click();
  await confirm("Resume");
  await shows("#verdict", "No problems");
});

test("VMs are sorted, filtered, explained, stopped and started", async () => {
  const names = () => page.locator("tbody td:first-child").allTextContents();
  await open("VMs");
  await page.locator("th a").first().click();
  await eventually(async () => assert.deepEqual(await names(), ["vm3", "vm2", "vm1"]));
  await inspect("vms");
  await page.getByLabel("Filter VMs").pressSequentially("VM1 run");
  await eventually(async () => assert.deepEqual(await names(), ["vm1"]));
  await open("vm1");
  await shows("[aria-labelledby=why]", "vm1 is running on");
  await shows("[aria-labelledby=history]", "node1");
  await shows("[aria-labelledby=uptime] tbody", /\d %/);
  await page.locator("drover-graph canvas").nth(1).waitFor();
  await inspect("vm");
  await drover("config", "set", "shutdownTimeout=2s");
  await button("Restart vm1").click();
  await confirm("Restart");
  await shows("main", "restart completed");
  await drover("config", "set", "shutdownTimeout=");
  await button("Stop vm1").click();
  await page.getByLabel("Turn off").check();
  await confirm("Stop");
  await shows(".title .badge", "off");
  await button("Start vm1").click();
  await confirm("Start");
  await shows(".title .badge", "running");
});

test("a VM's form has its present values, and several VMs change at once", async () => {
  await button("Change vm1").click();
  assert.deepEqual([await field("Priority").inputValue(), await field("Memory").inputValue()], ["medium", "64MiB"]);
  assert.equal(await page.locator("dialog .refusal").count(), 0);
  await field("Priority").selectOption("high");
  await shows("dialog .preview", "priority=high");
  await inspect("vm-settings");
  await confirm("Change");
  await open("VMs");
  await page.getByLabel("Select vm2").check();
  await page.getByLabel("Select vm3").check();
  await inspect("selected");
  await button("Change 2 VMs").click();
  await field("Priority").selectOption("low");
  await confirm("Change");
  assert.equal((await drover("vm", "list")).map((vm) => vm.priority).join(" "), "High Low Low");
  await drover("vm", "set", "vm*", "priority=medium", "--yes");
});

test("a VM outside the cluster is shown, found and added", async () => {
  const before = await drover("vm", "show", "vm2");
  await open("vm2");
  await button("Remove vm2").click();
  await shows("dialog .preview", "its guest is left as it is");
  await confirm("Remove");
  await open("Hosts");
  await open("1 unclustered VM");
  await shows("tbody tr", "host only");
  await inspect("discover");
  await button("Add vm2").click();
  await page.locator("dialog").getByLabel("Protection level").selectOption("Moved");
  await confirm("Add");
  await eventually(async () => {
    const { node, state, care, spec } = await drover("vm", "show", "vm2");
    assert.deepEqual([node, state, care, spec.bootImage], [before.node, "Running", "Moved", before.spec.bootImage]);
  });
  await drover("vm", "set", "vm2", "protection=highly-available", "--yes");
});

test("the history lists a week's events, and its export has no formula", async () => {
  await open("History");
  await page.getByLabel("Period").selectOption("Last 7 days");
  await shows(".axis", "7 days ago");
  await shows("tbody", "has suspended automatic failover");
  await inspect("history");
  await page.getByLabel("Search events").fill("SUSPENDED onerror");
  // A suspension that lasts is also logged as a problem.
  const matches = page.locator("tbody tr").filter({ hasNotText: "Automatic failover is suspended" });
  await eventually(async () => assert.equal(await matches.count(), 1));
  const text = await saved("Export as CSV");
  assert.match(text, /^\ufeff"Time","Level",/);
  assert.ok(text.includes(MARKUP.replaceAll('"', '""')));
  const formula = await page.evaluate(async () => (await import("./save.js")).csv([["=1+1", "@a", "a;=1"]]));
  assert.equal(formula, `\ufeff"'=1+1","'@a","a;'=1"\r\n`);
});

test("the uptime has the planned outage, also as a file", async () => {
  await open("Uptime");
  await shows("[aria-labelledby=outages] tbody", /vm1.*planned.*it was stopped/s);
  await inspect("uptime");
  assert.match(await saved("Export outages"), /"vm1","[^"]+","\d+","planned","stopped"/);
  assert.match(await saved("Export months"), /"vm3","\d{4}-\d\d","[\d.]+"/);
});

test("a rolling update is shown, paused and cancelled", async () => {
  const revision = Number((await drover("rolling-update", "status")).revision ?? 0) + 1;
  const maintenance = { revision, runner: "a test", pending: ["node2", "node3"], stage: "Waiting" };
  await page.request.post(new URL("/api/v1/SetMaintenance", page.url()).href, { data: { maintenance } });
  await open("Operations");
  await button("Pause the rolling update").click();
  await confirm("Pause");
  await shows("#rolling-update", "will pause after the current host");
  await inspect("maintenance");
  await button("Cancel the rolling update").click();
  await shows("dialog .preview", "end the rolling update without node2, node3");
  await confirm("Cancel");
  assert.deepEqual((await drover("rolling-update", "status")).pending, []);
});

test("a rolling update continues after the browser has left", async () => {
  await button("Start a rolling update").click();
  await shows("dialog .refusal", "no update command is configured on node1");
  await field("Add to Hosts, in this order").selectOption("node2");
  await shows("dialog .preview", "updates node2");
  await inspect("rolling-update");
  await confirm("Start");
  const address = page.url();
  await page.goto("about:blank");
  await eventually(async () => assert.deepEqual((await drover("rolling-update", "status")).done, ["node2"]));
  await page.goto(address);
  await shows("#rolling-update", "1 host updated");
  await button("Set the maintenance window").click();
  await field("Repeat").selectOption("2nd");
  await confirm("Set");
  await shows("[aria-labelledby=maintenance]", /The next maintenance window opens .*2nd sat 02:00-06:00/s);
  await inspect("updated");
  await drover("config", "set", "maintenance.window=");
});

test("typed times are confirmed, and a past one is refused", async () => {
  await open("Operations");
  await button("Start a rolling update").click();
  await field("Add to Hosts, in this order").selectOption("node2");
  await field("Start time").fill("yesterday 2am");
  await shows("dialog .refusal", "has passed");
  await field("Start time").fill("sat 10pm");
  await field("End time").fill("4:00");
  await shows("dialog .preview", /from Sat.* 22:00 .*after Sun.* 04:00 /);
  await page.keyboard.press("Escape");
});

test("a Patch Tuesday window is set and edited", async () => {
  const form = () =>
    Promise.all(["Day", "Repeat", "Offset in days", "Start time", "End time", "Time zone"].map((label) => field(label).inputValue()));
  const { node } = (await drover("status")).vms.find((vm) => vm.name === "vm3");
  await drover("vm", "set", "vm3", "possibleOwners=" + node);
  await open("Operations");
  await button("Set the maintenance window").click();
  await field("Day").selectOption("Tuesday");
  await field("Repeat").selectOption("2nd");
  await field("Offset in days").selectOption("4");
  await field("Time zone").selectOption("Europe/Berlin");
  await field("Start time").fill("01:00");
  await field("End time").fill("05:00");
  await shows("dialog .preview", /for 4h on (Sat \d{4}-\d\d-1[2-8] 01:00 CES?T.*){3}/);
  await shows("dialog .preview", `${node} could not be drained now: vm3 would stay`);
  await confirm("Set");
  await shows("[aria-labelledby=maintenance]", "2nd tue+4 01:00-05:00 Europe/Berlin");
  await page.locator("#advice summary").click();
  await shows("#advice p", "The maintenance window will pass unused");
  await inspect("advice");

  await button("Set the maintenance window").click();
  assert.deepEqual(await form(), ["tue", "2nd", "4", "01:00", "05:00", "Europe/Berlin"]);
  await field("Offset in days").selectOption("5");
  await shows("dialog .preview", /no longer uses the window 2nd tue\+4.*on Sun /s);
  await inspect("window");
  await confirm("Set");
  await shows("[aria-labelledby=maintenance]", "2nd tue+5 01:00-05:00 Europe/Berlin");

  await drover("config", "set", "maintenance.window=Last Sunday 2:00 - 4:30 CET");
  await shows("[aria-labelledby=maintenance]", "Last Sunday");
  await button("Set the maintenance window").click();
  assert.deepEqual(await form(), ["sun", "last", "0", "02:00", "04:30", "CET"]);
  await page.keyboard.press("Escape");

  await drover("config", "set", "maintenance.window=Mondays and Wednesdays 11pm-24:00 W. Europe Standard Time");
  await shows("[aria-labelledby=maintenance]", "mon,wed");
  await button("Set the maintenance window").click();
  assert.deepEqual(await form(), ["mon,wed", "", "0", "23:00", "00:00", "Europe/Berlin"]);
  await field("Repeat").selectOption("Never");
  await confirm("Set");
  await drover("vm", "set", "vm3", "possibleOwners=");
});

test("a host that a run did not update is a problem until it is dismissed", async () => {
  const revision = Number((await drover("rolling-update", "status")).revision);
  const store = (maintenance) =>
    page.request.post(new URL("/api/v1/SetMaintenance", page.url()).href, { data: { maintenance }, failOnStatusCode: true });
  await store({ revision: revision + 1, runner: "a test", pending: ["node2", "node3"] });
  await store({ revision: revision + 2, done: ["node2"], failed: [{ key: "node3", value: "the command exited with 1" }] });
  await open("Operations");
  await shows("#problems b", "node3 was not updated");
  await shows("[aria-label='Last update of each host'] tr:has(time)", "node2");
  await inspect("missed");
  await button("Dismiss the update of node3").click();
  await confirm("Dismiss");
  await shows("[aria-label='Last update of each host'] tr", /node3.*no update recorded.*dismissed/s);
  assert.doesNotMatch((await drover("status")).problems.join(), /not updated/);
});

test("it goes on with another agent when its own dies", async () => {
  await shows(".contact", "Connected to " + NODE);
  await journey("crash");

  await shows(".contact", new RegExp(`Connected to (?!${NODE})`));
  await shows("#problems b", NODE + " is");
  await eventually(assertShowsStatus);
  assert.equal(await page.locator("#problems li").count(), 1);
  await inspect("trouble");
});

test("a failover is the first thing on the page, until it is dismissed", async () => {
  await shows("main > :first-child", new RegExp(`Failover: ${NODE} failed .* (is|are) running again`));
  await shows("[aria-labelledby=recent]", "Failover from " + NODE);
  await inspect("failover");
  await open("View incident");
  await shows("#summary", new RegExp("The cluster lost [^;]*" + NODE));
  await inspect("incident");
  await open("Hosts");
  await button("Dismiss").click();
  await page.reload();
  await shows("main > :first-child", /\d problems?\./);
});
